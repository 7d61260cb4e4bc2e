// expect: violated assertion
// As in Spin, the target of a `run` is evaluated once the new process exists.
byte a[2];
proctype Q() { byte v = 1; end: v == 7 }
init { a[Q[1]:v] = run Q(); assert(a[0] == 1) }
