/* Card payments, stage 1 of docs/start/modelling.md: a perfect network.
 *
 * cairn test: --expect violated
 *          The idle bank lacks an end label.
 * cairn test: --no-deadlock --expect verified */
#define SALES 2

mtype = { pay, ok };
chan to_bank = [2] of { mtype };
chan to_till = [2] of { mtype };
byte sold, charged;

active proctype till() {
  do
  :: sold < SALES ->
     to_bank!pay;
     to_till?ok;
     sold++;
     assert(charged == sold)
  :: else -> break
  od
}

active proctype bank() {
  do
  :: to_bank?pay -> charged++; to_till!ok
  od
}
