/* The assertion failed when C's definition was another variable. */
hidden int h;
c_decl { int h = 3; }
active proctype P() { h = 7; assert(c_expr { h == 7 }) }
