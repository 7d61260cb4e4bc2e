// rule: select takes any of its values, but a d_step makes no choice.
// cairn: rejected
// spin: 4 4 0
byte x;
active proctype P() { d_step { select (x : 0 .. 2) }; assert(x != 1) }
