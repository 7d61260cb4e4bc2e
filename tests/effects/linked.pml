c_decl { int twice(int); }
init { assert(c_expr { twice(2) == 4 }) }
