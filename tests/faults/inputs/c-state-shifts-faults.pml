/* The assertion had another number when a constant initial value was no fragment. */
c_state "int k" "Local P" "5"
byte a[2];
active [2] proctype P() { c_code { PP->k++; }; assert(c_expr { PP->k == 5 }) }
