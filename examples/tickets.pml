/* The model of tickets.c. Each critical section is one atomic step, and prints the same line. */
#define CLERKS 2
#define SEATS 2

byte left = SEATS;

active [CLERKS] proctype clerk() {
  do
  :: atomic { left == 0 -> printf("clerk %d closes\n", _pid) };
     break
  :: atomic { left > 0 -> printf("clerk %d offers a seat\n", _pid) };
     if
     :: atomic { left > 0 -> printf("clerk %d sells seat %d\n", _pid, left); left-- }
     :: atomic { left == 0 -> printf("clerk %d refunds\n", _pid) }
     fi
  od
}
