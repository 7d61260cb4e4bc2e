/* One combination of the dials starts a lottery, in which some tickets block Last. */
#define N 9
byte dial[N], tone; bit ticket[3]; bool frozen;
active [N] proctype Turner() {
end: do :: d_step { !frozen && (dial[_pid] < 3 || dial[(_pid + 1) % N] != 1) -> dial[_pid] = (dial[_pid] + 1) % 4 } od
}
active proctype Last() { end: d_step { dial[0] == 3 &&
  dial[1] == 2 &&
  dial[2] == 2 &&
  dial[3] == 3 &&
  dial[4] == 2 &&
  dial[5] == 2 &&
  dial[6] == 3 &&
  dial[7] == 2 &&
  dial[8] == 2 -> frozen = true }; atomic { skip; if :: ticket[0] = 0 :: ticket[0] = 1 fi;
  if :: ticket[1] = 0 :: ticket[1] = 1 fi;
  if :: ticket[2] = 0 :: ticket[2] = 1 fi;
  }; !(ticket[0] && ticket[2]) }

never counting { int k; do :: !frozen -> k++ :: dial[0] > 3 -> break od }
