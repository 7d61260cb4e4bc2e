// rule: X is an operator of formulas.
// cairn: verified 2 1
// spin: refused
// asks: --claim f
bit x;
active proctype P() { x = 1 }
ltl f { X (x == 1) }
