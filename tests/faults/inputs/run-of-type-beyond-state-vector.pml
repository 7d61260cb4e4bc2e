/* No instance of Small or Owner has a place in the state vector. */
proctype Large() { int log[7000]; end: log[0] == 2 }
proctype Small() { byte x; end: x }
proctype Owner() { chan c = [1] of { bit }; end: c?_ }
init { run Large(); run Large(); run Large(); run Small(); run Owner() }
