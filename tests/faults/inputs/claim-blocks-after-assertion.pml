byte x;
init { x = 1; x = 2 }
never { do :: atomic { assert(x != 2); x < 2 } od }
