/* Local steps that can be merged, next to a rendezvous, a timeout and a step that may fail. */
#ifndef LIMIT
#define LIMIT 99
#endif
chan c = [0] of { byte };
byte a, b, seen[4];
active proctype Server() {
  byte x, y;
  do
  :: c?x -> y = x; y = y % 4; seen[y] = 1; y = 8 / (y + 1); assert(a + b < LIMIT)
  :: timeout -> y = 0; x = 0
  od
}
active proctype A() { byte t; do :: t = a; t++; a = t % 4; t = 0; c!a od }
active proctype B() { byte t; do :: c!b; t = b; t++; progress: b = t % 3 od }
