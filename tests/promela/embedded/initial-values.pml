// Initial values that C computes from globals, parameters and the number of the process.
int g = 4;
chan b = [1] of { bit };
chan c = [1] of { bit };
byte row[2] = 3;
c_code { int twice(void) { return 2 * now.g; } }
c_state "int first" "Global" "now.g + now.row[1]"
c_state "int outside" "Hidden" "now.g"
c_state "int own" "Local P" "PP->a + now.g + PP->_pid"
c_state "int called" "Global" "twice() + now.c"
c_state "int me" "Local P" "((P0 *)_this)->_pid"
active [2] proctype P(int a) {
  int x = c_expr { ((P0 *)_this)->_pid };
  int y = c_expr { PP->a };
  int seen = g;
  assert(x == _pid && y == a && c_expr { PP->me == PP->x });
  assert(c_expr { PP->own == PP->a + PP->seen + PP->x })
}
init { assert(c_expr { now.first == 7 && outside == 4 && now.called == 8 + now.c }); g = 9; run P(5) }
