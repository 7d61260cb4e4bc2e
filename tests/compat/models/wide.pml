/* Wide states, of which few bits vary. The default store encodes them. */
int a, b, copy[8];
active proctype A() { end: do :: d_step { a = (a + 1) % 150; copy[0] = a * 1000 } od }
active proctype B() { end: do :: d_step { b = (b + 1) % 150; copy[7] = -b } od }
