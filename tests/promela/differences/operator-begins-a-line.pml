// rule: A line that begins with a binary operator continues the one before.
// cairn: verified 4 3
// spin: refused
byte x;
active proctype P() {
  x = 1
    + 2;
  assert(x == 3)
}
