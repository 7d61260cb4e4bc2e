/* Spin finds a cycle through this label. */
byte x, y;
active proctype P() {
  do
  :: atomic { y = 0; accept: x == 0; y = 1 }
  od
}
