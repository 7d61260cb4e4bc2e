byte x;
active proctype P() { skip; atomic { { L: x = 1 } unless { x == 4 }; skip } }
init { assert(!P@L) }
