byte x;
init { x = 1; x = 2 }
never { atomic { true; end: x == 7 } }
