/* One event begins a process and moves it: before it v is 0, which it never is while P lives. */
chan c = [0] of { bit };
proctype P() { bit v = 1; c?v }
init { atomic { run P(); c!1 } }
