byte x;
init { x = 1; x = 2 }
never { if :: if :: x == 1 :: else fi :: x == 0 -> false fi }
