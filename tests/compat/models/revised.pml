/* Each case has another meaning under revision 2 of the rules. Without ALARM, only that finds an error. */
chan meet = [0] of { byte };
chan lone[1] = [1] of { byte };
byte i, laps;
#if CASE == 6
chan copy = meet;
#endif
active proctype P()
#if CASE == 3
priority 3
#endif
{
#if CASE == 3
  byte saved = _priority;
#endif
  for (laps : 1 .. 100) { i = 1 };
#if CASE == 1
here: assert(!P[0]@here);
#elif CASE == 2
  byte late[2] = i; assert(late[0] == 0);
#elif CASE == 3
  assert(saved == 1);
#elif CASE == 4
  if :: meet?<i> :: skip fi;
#elif CASE == 5
  lone[i]!1;
#elif CASE == 6
  meet = copy; assert(meet == 0);
#elif CASE == 7
  if :: d_step { meet!1; i++ } :: skip fi;
#endif
#ifdef ALARM
  assert(false)
#endif
}
