/* Both loops look bounded, but one counter wraps around and the other is reset. Neither may
 * postpone Other forever. */
bit done;
active proctype Other() { done = 1 }
#ifdef RESET
active proctype Loop() { byte i; do :: i < 3 -> i++; i == 1 -> i = 0 od }
#else
active proctype Loop() { byte i; do :: i <= 255 -> i++ :: else -> break od }
#endif
ltl never_done { [] !done }
