/* Going backward tries each value of x, up to the largest that an int has. */
int x = 2147483647;
byte y;
active proctype P() {
  do
  :: x = 2147483647 - (y & 127)
  :: d_step { y < 9; y++ }
  :: d_step { x % 7 == 1; x = 2147483647; y = 0 }
  od
}
