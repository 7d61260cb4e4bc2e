/* The backward jump of A is the last step of an atomic sequence. */
byte g;
active proctype B() { g = 1 }
active proctype A() { byte x, y; do :: atomic { x = 1 - x; y = x } od }
ltl stays_zero { [] (g == 0) }
