#!/usr/bin/env python3
"""The idioms that symmetry reduction has rules for, and the near misses of each."""

import json
import sys

from harness import main
from symmetry import replays, stored, unreached

CHECKED = ["--check", "symmetry", "--reduce", "merge,symmetry"]
WAYS = [CHECKED, ["--reduce", "auto,symmetry"], ["--plan-after", "1"]]


def verdicts(answer):
    return [answer["verdict"]] + [claim["verdict"] for claim in answer["claims"]]


def agrees(t, text, order, *words, status=0):
    """The model has a group of this order, and all searches have the results of the unreduced one."""
    t.file("m.pml", text)
    plain = t.check("m.pml", "--plan", "none", *words, "--force", status=status)
    for way in reversed(WAYS):
        answer = t.check("m.pml", *way, *words, "--force", status=status)
        assert verdicts(answer) == verdicts(plain) and not (answer["audit"] or {}).get("failed"), (text, way, answer)
        if status == 0 and not answer["claims"]:
            assert unreached(answer) == unreached(plain), (text, way)
        elif status == 1:
            replays(t, "m.pml", answer)
    assert (answer["symmetry"]["order"] if answer["symmetry"]["applied"] else 1) == order, (text, answer["symmetry"])
    return answer


def obstacle(t):
    found = json.loads(t.run("info", "m.pml", "--json", "-").stdout)["symmetry"]["obstacle"]
    return found["cause"], found["line"]


# ---- broadcasts ----

BROADCAST = """chan c[3] = [2] of { byte }; chan q = [3] of { byte }; bit got[3]; byte who = 3;
active [3] proctype P() { byte v; end: do :: c[_pid]?v -> got[_pid] = 1; who = _pid :: q?v -> got[_pid] = (v == _pid) od }
active proctype Sender() { byte i; end: do :: empty(c[0]) && empty(c[1]) && empty(c[2]) && empty(q) -> q!who; empty(q);
  STEP { GUARD; for (i : 0 .. 2) { BODY }; i = 0 } od }
"""


def broadcast(step, body, guard="skip"):
    return BROADCAST.replace("STEP", step).replace("BODY", body).replace("GUARD", guard)


def check_a_broadcast_is_one_step(t):
    for step, body, guard in [("d_step", "c[i]!1", "skip"), ("d_step", "c[i]!who", "skip"),
                              ("d_step", "if :: i != who -> c[i]!got[i] :: else fi", "skip"),
                              ("d_step", "c[i]!1; got[i] = len(c[i]) > 1", "skip"),
                              ("atomic", "if :: c[i]!1 :: else fi", "skip"),
                              ("atomic", "if :: len(c[i]) < 2 -> c[i]!1 :: else fi", "skip"),
                              ("atomic", "c[i]!1", "nfull(c[0]) && nfull(c[1]) && nfull(c[2])")]:
        agrees(t, broadcast(step, body, guard), 6)
    agrees(t, broadcast("atomic", "c[i]!1"), 6, "--send-full", "lose")


def check_rounds_that_do_not_commute(t):
    for body in ["if :: q!i :: else fi", "c[i]!len(c[(i + 1) % 3])", "c[i]!1; if :: got[i] -> break :: else fi",
                 "c[i]!1; got[i] = c[(i + 1) % 3]?[1]"]:
        agrees(t, broadcast("d_step", body), 1)


def check_a_broadcast_may_block_halfway(t):
    """Only the first channel can get a second message while another is full."""
    text = """chan c[2] = [1] of { bit }; byte n[2], ahead = 2;
active [2] proctype P() { end: do :: atomic { c[_pid]?_ -> n[_pid]++; ahead = (n[_pid] > n[1 - _pid] + 1 -> _pid : 2) };
  assert(ahead != _pid) od }
active proctype Sender() { byte i, round;
  for (round : 1 .. 2) { atomic { for (i : 0 .. 1) {
    c[i]!1 }; i = 0 } } }
"""
    agrees(t, text, 1, status=1)
    assert obstacle(t) == ("a loop over the ids may block at a send, or sends twice to one channel", 6), obstacle(t)
    assert agrees(t, text.replace("atomic { for", "d_step { for"), 2, status=1)["error"]["kind"] == "model-error"


if __name__ == "__main__":
    sys.exit(main(globals()))
