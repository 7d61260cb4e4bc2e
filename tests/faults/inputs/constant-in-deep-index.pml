/* The constant v lies deeper than ranges are followed. Slicing must not add a check there. */
bit z; byte a[26], x;
active proctype P() { bit v = 1; z = 1; x = a[v + z + z + z + z + z + z + z + z + z + z + z + z + z + z + z + z + z + z + z + z + z + z + z + z];
  assert(x == 5);
  assert(x == 0) }
