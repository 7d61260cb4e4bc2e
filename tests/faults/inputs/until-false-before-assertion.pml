byte x;
init { x = 1; x = 2; assert(x == 0); x = 5 }
ltl f { (x < 2) U (x == 5) }
