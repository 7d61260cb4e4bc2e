byte x;
init { x = 1; x = 2 }
never { { true } unless { if :: x == 1 :: else -> false fi } }
