// rule: A run must not rest within a trace, whether or not channels must be empty.
// cairn: violated invalid-end-state 3 2
// cairn --spin: verified 3 2
// spin: 3 3 1
// asks: --property safety --end-queues empty
// note: pan -q allows that
// script: spin -a m.pml && cc -w -o pan pan.c && ./pan -q
// script prints: errors: 0
chan c = [1] of { bit };
active proctype P() { c!1; c?1; end: false }
trace { c!1; c!0 }
