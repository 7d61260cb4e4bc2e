/* With the claim, a packed state has 63 bits, and its lower 32 are all set. */
int a = -1;
unsigned b : 30 = 1;
active proctype P() { do :: b = 3 - b :: a == 0 -> a = b od }
ltl zero { <> (a == 0) }
