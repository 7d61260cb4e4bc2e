/* A sender repeats a message over a link that may lose it (docs/tasks/patterns.md#lossy-links).
 *
 * cairn test: --claim arrives --fairness strong --expect violated
 *          The link may lose every copy, even under strong fairness.
 * cairn test: --claim if_fair --fairness weak --fail-vacuous --expect verified
 *          The premise says that the link does not.
 * cairn test: -D ONCE --claim if_fair --fairness weak --expect violated
 *          The premise does not excuse a sender that never repeats its message.
 * cairn test: -D ONCE --claim none --ltl '([] <> network@passed) -> <> done' --fairness weak --expect verified
 *          This premise is too strong. No run meets it, so the pass is vacuous. */
chan link = [1] of { bit };
chan inbox = [1] of { bit };
bool done;

active proctype sender() {
#ifdef ONCE
  link!1
#else
  do
  :: !done -> link!1
  :: done -> break /* this stands for an acknowledgement */
  od
#endif
}

active proctype network() {
end:
  do
  :: link?_ ->
     if
     :: true -> passed: inbox!1
     :: true -> lost: skip
     fi
  od
}

active proctype receiver() {
end:
  do
  :: inbox?_ -> done = true
  od
}

#define FAIR_LINK ([] <> network@lost -> [] <> network@passed)
ltl arrives { <> done }
ltl if_fair { FAIR_LINK -> <> done }
