/* Writing element 6 does not overwrite element 70. */
hidden byte carried[100], fresh[100];
active proctype P() {
  carried[70] = 1;
  d_step { carried[6] = 0; fresh[70] = 1; assert(carried[70] != fresh[70]) }
}
