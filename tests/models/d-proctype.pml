// Two options are executable at once.
// options: --keep-going
// expect: violated states=9 events=10 errors=2
byte x;
active D_proctype A() {
  do
  :: x < 3 -> x++
  :: x < 2 -> x = 7
  :: else -> break
  od
}
