/* N users take turns (README.md).
 *
 * cairn test: --expect verified */
#define N 3
byte turn; bool inside[N];
active [N] fair proctype user() {
  do :: turn == _pid -> inside[_pid] = true; inside[_pid] = false; turn = (turn + 1) % N od
}
ltl served { forall (i : 0 .. N - 1) { [] <> inside[i] } }
