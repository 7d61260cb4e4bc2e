/* The initial value of a global c_state may change the globals of the model. */
byte g = 2;
c_state "int k" "Global" "now.g++"
active proctype P() { do :: g > 0 -> g-- :: else -> break od; assert(c_expr { now.k == 2 }) }
