/* A loop inside an atomic sequence that need not end. */
byte a, b;
active proctype A() { bit i; do :: a = (a + 1) % 12; atomic { do :: i = 1 - i :: break od } od }
active proctype B() { do :: b = (b + 1) % 12 od }
