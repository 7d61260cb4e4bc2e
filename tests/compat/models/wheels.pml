byte a, b;
active proctype P() { end: do :: d_step { a + b < 126 -> a = (a + 1) % 61; b = (b + 1) % 67 } od }
ltl ends { <> (a + b == 126) }
