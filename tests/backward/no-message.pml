/* Only pairs know that there never is a message: compiled code must not count one either. */
chan c = [2] of { bit };
active proctype P() { do :: c?_ od }
active proctype Q() { bit v; do :: c?_; c!1 :: v = 1 - v od }
