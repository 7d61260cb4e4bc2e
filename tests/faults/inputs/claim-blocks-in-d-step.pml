byte x;
init { x = 1; x = 2 }
never { d_step { x == 0; x == 7 } }
