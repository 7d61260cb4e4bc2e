/* The number of visitors is in C memory without c_track. The hundredth breaks the assertion. */
c_decl { static int visitors; }
active proctype door() {
  do
  :: c_code { visitors++; }; assert(c_expr { visitors < 100 })
  :: c_expr { visitors > 0 } -> c_code { visitors--; }
  od
}
