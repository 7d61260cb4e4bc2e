// expect: violated model-error length=3
// also: cc
byte a[2], i = 1;
active proctype P() { _ = a[i]; i++; _ = a[i] }
