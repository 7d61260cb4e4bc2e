// Each declarator of a c_state is part of the state.
c_state "int a, b" "Global"
c_state "short c[2], d[2]" "Local P"
active proctype P() {
  if :: c_code { now.a = 1; } :: c_code { now.b = 1; } :: skip fi;
  if :: c_code { PP->c[1] = 1; } :: c_code { PP->d[1] = 1; } :: skip fi;
  assert(c_expr { now.a + PP->d[1] < 2 })
}
