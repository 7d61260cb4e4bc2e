/* Card payments, stage 5 of docs/start/modelling.md: answers have numbers too.
 *
 * cairn test: --expect verified
 * cairn test: -D LOSSES=3 --vary SALES=1..4 --expect verified */
#ifndef SALES
#define SALES 2
#endif
#ifndef LOSSES
#define LOSSES 2
#endif

mtype = { pay, ok };
chan to_bank = [2] of { mtype, byte };
chan to_till = [2] of { mtype, byte };
byte sold, charged;

active proctype till() {
  byte number;
  do
  :: sold < SALES ->
     to_bank!pay, sold + 1;
     do
     :: to_till?ok, number ->
        if
        :: number == sold + 1 -> break
        :: else /* a late answer to an earlier sale */
        fi
     :: to_bank!pay, sold + 1 /* the timer expires */
     od;
     sold++;
     assert(charged == sold)
  :: else -> break
  od;
end:
  do
  :: to_till?_, _ /* late answers must not block the bank */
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
     to_till!ok, number
  od
}

active proctype network() {
  byte lost;
end:
  do
  :: atomic { lost < LOSSES && nempty(to_bank) -> to_bank?_, _; lost++ }
  :: atomic { lost < LOSSES && nempty(to_till) -> to_till?_, _; lost++ }
  od
}

ltl never_twice { [] (charged <= sold + 1 && charged <= SALES) }
ltl finishes { <> (sold == SALES) }
