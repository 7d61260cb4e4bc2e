/* The flag is set before any checkpoint is written, and read after it. */
c_decl { int flag; }
short n;
active proctype P() { c_code { flag = 1; }; do :: n < 3000 -> n++ :: else -> break od; assert(!c_expr { flag }) }
