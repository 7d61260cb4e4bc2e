// expect: verified
// Reports print the propositions of a macro from the syntax tree, where P[0]:_p is pc_value(0).
#define sane ([] (P[0]:_p >= 0))
active proctype P() { skip; skip }
ltl p { sane }
