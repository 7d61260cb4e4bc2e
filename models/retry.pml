/* A sender repeats a message over a link that may lose it (docs/tasks/patterns.md#lossy-links).
 *
 * cairn test: --fail-vacuous --expect verified
 * cairn test: -D strongly= --expect violated
 *          If its option is only weakly fair, the link may lose every copy.
 * cairn test: -D ONCE --expect violated
 *          The mark does not excuse a sender that never repeats its message. */
chan link = [1] of { bit };
chan inbox = [1] of { bit };
bool done;

active fair proctype sender() {
#ifdef ONCE
  link!1
#else
  do
  :: !done -> link!1
  :: done -> break /* this stands for an acknowledgement */
  od
#endif
}

active fair proctype network() {
end:
  do
  :: link?_ ->
     if
     :: strongly fair inbox!1
     :: skip /* it loses the message */
     fi
  od
}

active fair proctype receiver() {
end:
  do
  :: inbox?_ -> done = true
  od
}

ltl arrives { <> done }
