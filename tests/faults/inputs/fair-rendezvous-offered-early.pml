/* Starved is disabled only while both receivers are at their local steps. */
chan c = [0] of { bit };
bit done;
active proctype Starved() { c!1; done = 1 }
active proctype Sender() { do :: c!0 od }
active [2] proctype Receiver() { bit x; do :: c?_; x = 1 - x; x = 1 - x od }
ltl served { <> done }
