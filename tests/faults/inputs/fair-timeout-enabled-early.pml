/* Starved is disabled only if Q's local step comes after `g = 0`; then a timeout enables it. */
bit g = 1, done;
chan c = [1] of { bit };
active proctype Starved() { if :: g :: timeout fi; done = 1 }
active proctype Q() { bit x; do :: c?_; x = 1 - x od }
active proctype P() { do :: atomic { c!0; skip }; g = 0; atomic { timeout -> g = 1 } od }
ltl served { <> done }
