// rule: No macro depends on the machine.
// cairn: verified 3 2
// spin: refused
byte linux;
active proctype P() { linux = 1 }
