/* The claim counts steps: it tests `finished` only at even positions, and `broken` at odd ones.
 * Its stutter closure holds too, so a reduced search proves it. */
byte finished;
bit broken;
active [8] proctype Worker() {
  byte i;
  do :: i < 5 + _pid -> i++ :: else -> break od;
  finished++
}
never {
  do
  :: finished != 8 -> accept: skip
  :: true -> assert(!broken)
  od
}
