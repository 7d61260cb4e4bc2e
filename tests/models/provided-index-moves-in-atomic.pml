// expect: violated assertion
// The sequence is interrupted only if Closer has cleared the element that it moves on to.
bit open[2] = 1;
bit inside;
proctype P(byte me) provided (open[me]) { end: atomic { inside = 1; me = 1; inside = 0; me = 0 } }
active proctype Closer() { open[1] = 0; open[1] = 1 }
active proctype Watcher() { end: inside -> assert(false) }
init { run P(0) }
