// expect: violated model-error length=0
// options: --keep-going
// expect: violated model-error states=1 events=0 errors=1
// also: cc
// The initial value of the third process is out of range.
byte a[2];
active [3] proctype P() { byte x = a[_pid]; x++ }
