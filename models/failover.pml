/* A backup takes over when it suspects that the primary has crashed (docs/tasks/patterns.md#failure-detectors).
 *
 * cairn test: -D PERFECT --expect verified
 *          A detector that is never wrong hides the flaw of the design.
 * cairn test: --expect violated
 *          A primary that is only slow writes after the backup has.
 * cairn test: -D FENCING --expect verified
 *          The disk refuses a write from an earlier term.
 * cairn test: -D FENCING --ltl '[] (crashed -> <> (newest == 2))' --expect verified
 *          After a crash, the backup does take over. */
chan to_disk = [0] of { byte }; /* the writer's term: 1 for the primary, 2 for the backup */
bool crashed, suspected;
byte newest;

active proctype primary() {
  do
  :: to_disk!1
  :: crashed = true; break
  od
}

active proctype detector() {
#ifndef PERFECT
  if
  :: suspected = true /* wrongly, if the primary is only slow */
  :: skip
  fi;
#endif
  crashed -> suspected = true
}

active proctype backup() {
  suspected -> to_disk!2
}

active proctype disk() {
  byte term;
end:
  do
  :: to_disk?term ->
     if
#ifdef FENCING
     :: term < newest /* refused */
#endif
     :: else -> assert(term >= newest); newest = term
     fi
  od
}
