/* Starved is disabled only if `g = 0` comes before `h = 1`, and these two commute. */
bit g = 1, h, done;
chan ready = [1] of { bit }, cleared = [1] of { bit };
active proctype Starved() { g || h; done = 1 }
active proctype P() { do :: ready?_; g = 0; cleared!0; ready?_; g = 1; cleared!0 od }
active proctype Q() { do :: ready!0; h = 1; cleared?_; ready!0; cleared?_; h = 0 od }
ltl served { <> done }
