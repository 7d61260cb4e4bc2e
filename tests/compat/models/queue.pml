#include "queue.h"
chan q = [SIZE] of { byte };
hidden byte scratch;
proctype Sender(byte n) { byte i; for (i : 1 .. n) { q!i } }
init { byte n; select (n : 2 .. 3); run Sender(n); q?scratch; run Sender(1) }
