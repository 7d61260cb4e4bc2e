byte x;
init { x = 1; x = 2 }
never { if :: x == 0 -> false :: d_step { else; skip } fi }
