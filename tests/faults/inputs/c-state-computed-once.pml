/* The assertion failed when the initial value was computed once for all instances. */
c_decl { int n; int next(void) { return ++n; } }
c_track "&n" "sizeof n"
c_state "int k" "Local P" "next()"
active [2] proctype P() { assert(c_expr { PP->k == PP->_pid + 1 }) }
