// expect: violated model-error
// also: cc
// The clause fails only between two statements of an atomic sequence.
bit open[2] = 1;
byte turn;
active proctype P() provided (open[turn]) { atomic { skip; turn = 2; turn = 0 } }
