/* The sender never repeats its message, and an intruder may take it from the link. Fairness for all processes
 * hides that flaw, because it makes the intruder put the message back.
 *
 * cairn test: --fairness weak --expect verified
 * cairn test: --fairness weak --unfair intruder --expect violated */
chan link = [1] of { bit };
bool delivered;

active proctype sender() { link!1 }

active proctype receiver() {
  do
  :: link?_ -> delivered = true
  :: empty(link) /* it polls */
  od
}

active proctype intruder() {
end: link?_;
  link!1
}

ltl arrives { <> delivered }
