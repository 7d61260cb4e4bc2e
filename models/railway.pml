/* Absolute block signalling on a railway line (docs/background/search.md). A signaller lets a train
 * into a section only after the signaller at its far end has accepted it.
 *
 * cairn test: --expect verified
 *          No section ever holds two trains.
 * Try:     cairn check models/railway.pml -D SECTIONS=12 --engine symbolic
 *          has far too many states to visit one by one. Each step concerns at most two
 *          neighbouring sections, so their decision diagram is small.
 *          With -D HASTY, a section is reported as free before its train has left:
 * cairn test: -D HASTY --expect violated */
#ifndef SECTIONS
#define SECTIONS 2
#endif
#define HERE (_pid % SECTIONS)

mtype = { idle, offered, accepted, entered, cancelled };

mtype instrument[SECTIONS] = idle; /* shared by the signallers at both ends */
bool green[SECTIONS];              /* the signal at the entrance */
byte trains[SECTIONS];

active [SECTIONS] proctype entrance() {
  do
  :: instrument[HERE] == idle -> instrument[HERE] = offered;
     instrument[HERE] == accepted -> green[HERE] = true;
     if
     :: !green[HERE] -> instrument[HERE] = entered
     :: atomic { green[HERE] -> green[HERE] = false }; /* no train has come */
        instrument[HERE] = cancelled
     fi
  od
}

active [SECTIONS] proctype far_end() {
  do
  :: instrument[HERE] == offered -> instrument[HERE] = accepted
  :: instrument[HERE] == cancelled -> instrument[HERE] = idle
  :: instrument[HERE] == entered ->
#ifndef HASTY
     trains[HERE] == 0;
#endif
     instrument[HERE] = idle
  od
}

/* A train that passes a signal puts it back to red. */
active [SECTIONS] proctype track() {
  do
  :: atomic {
       green[HERE] && (HERE == 0 || trains[HERE - 1] > 0) ->
       green[HERE] = false;
       if :: HERE > 0 -> trains[HERE - 1]-- :: else fi;
       trains[HERE]++;
       assert(trains[HERE] == 1)
     }
  :: atomic { HERE == SECTIONS - 1 && trains[HERE] > 0 -> trains[HERE]-- }
  od
}

/* Trains can follow each other, a signal is green only into an empty section, and the line clears:
 * cairn test: --reachable 'trains[0] && trains[1]' --invariant '!green[0] || !trains[0]' --ltl '[] <> (instrument[1] == idle)' --fairness weak */
