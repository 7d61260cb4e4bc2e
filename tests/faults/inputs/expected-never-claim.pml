byte x;
init { x = 1; x = 2; x = 3; assert(false) }
never bad { do :: true :: x == 1 -> break od }
