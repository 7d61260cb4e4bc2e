/* The backward jump of Clock is merged into the step before it. B violates [] (g == 0). */
byte g;
active proctype Clock() { byte x, y; L: x = (x + 1) % 250; y = x; goto L }
active proctype B() { g = 1 }
