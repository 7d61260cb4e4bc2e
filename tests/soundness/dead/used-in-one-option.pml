/* `v` stays live in one option, and is dead from the start of the other. */
byte out;
active proctype P() {
  byte v;
  if :: v = 1 :: v = 2 fi;
  if
  :: out = 3; out = v; assert(out == 1)
  :: out = 4; out = 5
  fi
}
