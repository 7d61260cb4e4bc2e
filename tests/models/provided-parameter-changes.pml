// expect: violated model-error
// also: cc
// Only the clause reads `me`, which is thus not dead, and fails before the process ends.
bit open[2] = 1;
proctype P(byte me) provided (open[me]) { me = 1; me = 2 }
init { run P(0) }
