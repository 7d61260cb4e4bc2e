byte zero;
init { byte x = 4 / zero; do :: x++ od }
