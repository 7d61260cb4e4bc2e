/* Each case has another meaning under revision 3 of the rules. Only that finds an error, or with ALARM only the earlier. */
chan c = [1] of { bit };
byte i, laps;
#ifdef ALARM
#define NOT
#else
#define NOT !
#endif
inline rest() { end: do :: i == 9 od }
inline pass() { end: i == 1 }
inline test(given) { byte own = 7; assert(NOT (given != 7)) }
inline step() { skip; byte x = 7; done: skip }
active proctype P() {
  for (laps : 1 .. 100) { i = 1 };
#if CASE == 1 && defined ALARM
  rest()
#elif CASE == 1
  pass(); false
#elif CASE == 2
  byte own; test(own)
#elif CASE == 3
  if :: { else -> i = 2 } :: true fi; assert(NOT (i == 1))
#elif CASE == 4
  step(); byte x; assert(NOT (P[0]:x == 0))
#elif CASE == 5
  c!1; end: false
#elif CASE == 6
  byte late[2] = i; rest() /* revision 2 applies too */
#endif
}
#if CASE == 5
trace { c!1; c!0 }
#endif
