/* The assertion fails only under rules before revision 3, where C's initial values read 0. */
int g = 4;
c_state "int first" "Global" "now.g"
c_state "int a, b" "Local P" "now.g"
active proctype P() { assert(c_expr { now.first + PP->b != 0 }) }
