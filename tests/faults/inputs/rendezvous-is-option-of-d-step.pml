chan c = [0] of { bit };
active proctype P() { end: d_step { if :: c!0 :: c!1 fi } }
