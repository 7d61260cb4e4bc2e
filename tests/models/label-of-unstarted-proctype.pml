// options: --invariant '!P[one]@L'
// expect: verified states=3
// also: cc
// No process is ever a P.
byte one = 1;
proctype P() { L: skip }
init { if :: one == 0 -> run P() :: else fi }
