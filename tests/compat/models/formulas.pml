byte a, b;
active proctype A() { byte t; do :: t = a; a = (t + 1) % 12 od }
active proctype B() { do :: b = (b + 1) % 24 od }
ltl named { [] (a < 12) }
ltl { []<> (a == 3) -> []<> (a > 2) }
ltl { [] (a + b < 33) }
ltl { []<> (b == 1) }
