/* C's definition and the hidden global are one variable. */
c_decl { typedef int number; number level; int too_high(void) { return level > 5; } }
hidden int level;
active proctype P() { atomic { level = 7; assert(!c_expr { too_high() }) } }
