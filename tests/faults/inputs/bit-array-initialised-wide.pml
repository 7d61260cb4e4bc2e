bit a[2] = 2;
init { assert(a[0] == 0) }
