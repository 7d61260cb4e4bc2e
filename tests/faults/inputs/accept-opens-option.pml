/* The process passes the label forever, although it never stops in front of its statement. */
byte x, y;
active proctype P() {
  do
  :: accept: x == 0 -> y = 1 - y
  od
}
