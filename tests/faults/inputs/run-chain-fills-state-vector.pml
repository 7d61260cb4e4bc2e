/* The layout grows twice before the state vector is full. */
proctype Node() { int log[300]; log[0] = 1; run Node() }
init { run Node() }
