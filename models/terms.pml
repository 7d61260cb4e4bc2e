/* A voter elects at most one leader in each term, and there is no last term (docs/tasks/patterns.md#counters).
 *
 * cairn test: --expect verified
 *          Instead of its term, a vote has a bit that says whether that term is the current one.
 * cairn test: -D TRUSTING --expect violated
 *          That is enough to find the bug of a candidate that does not look at the term.
 * cairn test: -D MODULO=4 --expect violated
 *          A false alarm: a term that counts modulo 4 returns while an old vote is on its way.
 * cairn test: --reachable 'leads[0]' --reachable 'leads[1]' --expect verified */
bool on_its_way[2]; /* a vote for this candidate */
bool leads[2];      /* in the current term */

#ifdef MODULO
byte term, term_of[2];
#define STAMP(c) term_of[c] = term
#define IS_CURRENT(c) (term_of[c] == term)
#define NEXT_TERM term = (term + 1) % MODULO
#else
bool current[2];
#define STAMP(c) current[c] = true
#define IS_CURRENT(c) current[c]
#define NEXT_TERM each (c in candidate) { current[c] = false }
#endif

#ifdef TRUSTING
#define COUNTS(c) true
#else
#define COUNTS(c) IS_CURRENT(c)
#endif

active [2] proctype candidate() {
  do
  :: atomic {
       on_its_way[_pid] -> on_its_way[_pid] = false;
       if
       :: COUNTS(_pid) -> leads[_pid] = true; assert(!leads[1 - _pid])
       :: else
       fi
     }
  od
}

active proctype voter() {
  bool voted;
  do
  :: any (c in candidate) atomic { !voted && !on_its_way[c] -> voted = true; on_its_way[c] = true; STAMP(c) }
  :: atomic { NEXT_TERM; voted = false; each (c in candidate) { leads[c] = false } }
  od
}
