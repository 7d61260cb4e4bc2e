chan c = [1] of { byte }, d = [1] of { byte };
byte a, b, at[2];
init {
  a = (a > b ? a : b);
  assert(a ? b : 1);
  at[a ? 0 : 1] = 2;
  a = (c == d ? 1 : 2)
}
