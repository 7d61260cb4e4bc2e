/* Card payments, stage 4 of docs/start/modelling.md: requests have numbers.
 *
 * cairn test: --expect violated
 *          The till takes a late answer for that of the next sale. */
#define SALES 2
#define LOSSES 2

mtype = { pay, ok };
chan to_bank = [2] of { mtype, byte };
chan to_till = [2] of { mtype };
byte sold, charged;

active proctype till() {
  do
  :: sold < SALES ->
     to_bank!pay, sold + 1;
     do
     :: to_till?ok -> break
     :: to_bank!pay, sold + 1 /* the timer expires */
     od;
     sold++;
     assert(charged == sold)
  :: else -> break
  od
}

active proctype bank() {
  byte number, last;
end:
  do
  :: to_bank?pay, number ->
     if
     :: number != last -> charged++; last = number
     :: else /* a repeated request */
     fi;
     to_till!ok
  od
}

active proctype network() {
  byte lost;
end:
  do
  :: atomic { lost < LOSSES && nempty(to_bank) -> to_bank?_, _; lost++ }
  :: atomic { lost < LOSSES && nempty(to_till) -> to_till?_; lost++ }
  od
}
