/* Card payments, stage 3 of docs/start/modelling.md: the till asks again.
 *
 * cairn test: --expect violated
 *          The customer is charged twice. */
#define SALES 2
#define LOSSES 2

mtype = { pay, ok };
chan to_bank = [2] of { mtype };
chan to_till = [2] of { mtype };
byte sold, charged;

active proctype till() {
  do
  :: sold < SALES ->
     to_bank!pay;
     do
     :: to_till?ok -> break
     :: to_bank!pay /* the timer expires */
     od;
     sold++;
     assert(charged == sold)
  :: else -> break
  od
}

active proctype bank() {
end:
  do
  :: to_bank?pay -> charged++; to_till!ok
  od
}

active proctype network() {
  byte lost;
end:
  do
  :: atomic { lost < LOSSES && nempty(to_bank) -> to_bank?_; lost++ }
  :: atomic { lost < LOSSES && nempty(to_till) -> to_till?_; lost++ }
  od
}
