// Two options are executable at once.
// expect: model-error
byte x;
active D_proctype A() {
  do
  :: x < 3 -> x++
  :: x < 2 -> x = 7
  :: else -> break
  od
}
