/* The number of processes has no static bound, so the state layout grows during the search. */
byte n;
proctype P() { n++; assert(n < 20); run P(); end: false }
init { run P() }
