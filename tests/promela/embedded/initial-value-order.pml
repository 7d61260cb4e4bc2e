/* A local c_state is still 0 while the Promela variables of its process get their values. */
c_state "int k" "Local P" "5"
active proctype P() { int early = c_expr { PP->k }; assert(early == 5); assert(c_expr { PP->k == 5 }) }
