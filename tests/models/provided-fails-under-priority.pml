// expect: violated model-error
// also: cc
bit open[2] = 1;
byte turn;
active proctype High() priority 2 provided (open[turn]) { end: false }
active proctype Low() { turn = 2; turn = 0 }
