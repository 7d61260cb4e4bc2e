/* Bit fields of a c_state are part of the state. */
c_state "unsigned a : 2, b" "Global"
active proctype P() { do :: c_code { now.a++; } :: c_code { now.b = !now.b; } :: assert(c_expr { now.a + now.b < 4 }) od }
