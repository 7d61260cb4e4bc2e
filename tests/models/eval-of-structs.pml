// expect: verified
// also: cc
// eval of a structure compares every field, in each kind of receive.
typedef Inner { byte v[2] }
typedef Key { byte hi; Inner inner }
chan box = [2] of { Key, byte };
chan pipe = [0] of { Key };
Key keys[2];
active proctype Sender() { end: keys[1].inner.v[1] == 4 -> pipe!keys[1] }
init {
  byte x, i = 1;
  keys[1].inner.v[1] = 4;
  box!keys[0], 1;
  box!keys[1], 2;
  assert(box?[eval(keys[0]), 1] && !box?[eval(keys[i]), _] && box??[eval(keys[i]), 2]);
  box??<eval(keys[i]), x>;
  assert(x == 2 && len(box) == 2);
  box??_, eval(keys[i].inner), x;
  box?eval(keys[0]), x;
  assert(x == 1);
  if
  :: pipe?eval(keys[0]) -> assert(false)
  :: pipe?eval(keys[i])
  fi
}
