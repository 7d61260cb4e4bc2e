/* Formulas: names that are not there or are taken, and a missing parenthesis. */
byte x;
init { end1: x = 1 }
proctype P() { byte y; L: skip }
ltl unknown { [] (z == 1) }
ltl open { [] (x == 1 }
ltl same { true }
ltl same { true }
