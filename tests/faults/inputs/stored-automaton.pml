/* The checkpoint of this name trusted the false stutter-invariant of late-grant-counts-steps.hoa. */
bool go, p;
active proctype A() { go = true; p = true }
active [2] proctype B() { short i; do :: i < 150 -> i++ :: else -> break od }
