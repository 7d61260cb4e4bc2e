// expect: violated model-error length=2
// options: --keep-going
// expect: violated model-error states=6 events=5 errors=2
// also: cc
// As in Spin the run goes on after each error, also inside a d_step.
byte a[2], i = 1;
active proctype P() { i++; printf("%d %d\n", i, a[i]); d_step { i = 0; printm(1 / i) }; printf("%d\n", a[i]) }
