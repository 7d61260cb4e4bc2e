// rule: An initial value sees those declared before it.
// cairn: verified 3 2
// note: goes by their types
// spin: 3 3 1
int wide = 3;
byte narrow = wide;
init { assert(narrow == 3) }
