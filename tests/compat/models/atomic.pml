/* Loops inside atomic sequences; all of them end. */
byte a, b;
active proctype A() {
  byte i;
  do :: a = (a + 1) % 12; atomic { i = 0; do :: i < 3 -> i++ :: else -> break od }; i = 0 od
}
active proctype B() {
  byte i;
  do :: b = (b + 1) % 12; d_step { i = 0; do :: i < 2 -> i++ :: else -> break od; skip }; i = 0 od
}
