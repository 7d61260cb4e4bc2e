// rule: xr lasts for the life of its process.
// cairn: verified 12 11
// spin: refused
chan c = [1] of { bit };
proctype A() { xr c; c?1 }
proctype B() { xr c; c?1 }
init { run A(); c!1; _nr_pr == 1; skip; run B(); c!1 }
