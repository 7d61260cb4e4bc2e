// rule: xr may name a rendezvous channel.
// cairn: verified 4 3
// spin: 4 4 0
// script: spin -a m.pml && cc -w -o pan pan.c && ./pan
// script prints: cannot be used for rv
chan c = [0] of { bit };
active proctype A() { xr c; end: c?1 }
active proctype C() { c!1 }
