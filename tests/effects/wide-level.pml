// Each state of the last level has two predecessors: one that has been fired, and one in its own level.
// So none may be dropped while it is open, since it would return at a greater depth.
byte a, b, c;
active proctype P() {
  atomic { select (a : 0 .. 15) };
  atomic { select (b : 0 .. 15) };
  atomic { select (c : 0 .. 63) };
  do :: c = (c + 1) % 64 od
}
