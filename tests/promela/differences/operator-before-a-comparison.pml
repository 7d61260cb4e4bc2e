// rule: a temporal operator takes a whole comparison.
// asks: --claim f
// cairn: verified 5 6
// note: Spin applies it to the first operand only
// spin: 3 4 3
byte x;
active proctype P() { do :: x = 1; x = 2 od }
ltl f { [] <> x == 2 }
