// C sees the variable of the process, and not that of an earlier block.
active proctype P() { { byte n = 1 }; byte n = 2; c_code { PP->n += 5; }; assert(n == 7) }
