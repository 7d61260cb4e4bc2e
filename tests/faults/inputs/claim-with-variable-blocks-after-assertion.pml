byte x;
init { x = 1; x = 2 }
never { bit b; do :: atomic { b = 1; assert(x != 2); x < 2 } od }
