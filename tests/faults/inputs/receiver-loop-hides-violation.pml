/* The receiver closes its cycle in the steps that follow the rendezvous. */
chan c = [0] of { bit };
byte g;
active proctype B() { g = 1; end: false }
active proctype Sender() { end: do :: c!1 od }
active proctype Receiver() { bit x, y; end: c?x; y = 1 - y; x = y; goto end }
ltl stays_zero { [] (g == 0) }
