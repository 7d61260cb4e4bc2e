c_code { int total; }
c_track "&total" "sizeof(int)"
c_state "int last" "Global"
byte a, b;
active proctype A() { do :: c_code { now.a = (now.a + 1) % 8; total = (total + now.b) % 3; } od }
active proctype B() {
  byte k;
  do :: b = (b + 1) % 8; c_code { PB->k = now.b; now.last = total; }; assert(c_expr { now.a + PB->k + total < 16 }) od
}
