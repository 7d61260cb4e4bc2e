/* The second call can begin before the first process is removed. FIRST, SECOND or MAIN notices that. */
#ifndef FIRST
#define FIRST skip
#endif
#ifndef SECOND
#define SECOND skip
#endif
#ifndef MAIN
#define MAIN skip
#endif
chan back = [1] of { bit }, post = [1] of { chan }, kept;
proctype First() { chan own = [1] of { bit }; FIRST; back!0 }
proctype Second() { chan own = [1] of { bit }; SECOND; back!0 }
init {
  byte number;
  run First(); back?0;
  number = run Second(); back?0;
  MAIN
}
