byte a;
active proctype A() { do :: a = (a + 1) % 3 od }
never { do :: skip :: a == 2 -> break od; accept: do :: a < 3 od }
