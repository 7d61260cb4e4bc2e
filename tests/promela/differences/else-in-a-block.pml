// rule: An else waits until no other option is executable, also within braces.
// cairn: verified 3 2
// cairn --spin: violated assertion 3 3
// spin: 3 4 1
// note: this else waits
byte x;
active proctype P() { if :: atomic { else -> assert(false) } :: x == 0 fi }
