#!/usr/bin/env python3
"""In a small memory budget, the plan gets as far as a search without it, and a lossy store takes over."""

import sys
from pathlib import Path

from harness import huge, large, main

INPUTS = Path(__file__).resolve().parents[2] / "faults/inputs"
DIALS = str(INPUTS / "dials-with-marks-lossy.pml")
CLERKS = str(INPUTS / "clerks-and-belts-small-plan.pml")
SEARCHES = [[DIALS], [CLERKS, "--no-deadlock"], [DIALS, "--ltl", "[]<>(dial[0] < 9)", "--disk", "0"],
            [DIALS, "--threads", "2"]]

# The first states share nearly all of their parts, and the others none.
LATE = """int n; byte mark[40];
active proctype P() { int h; byte i; do :: d_step { n < 150000 -> n++; h = n;
  if :: n > 45000 -> for (i : 0 .. 39) { h = h * 1103515245 + 12345; mark[i] = h >> 16 } :: else fi; h = 0; i = 0 }
  :: else -> break od }
"""


def ends_by_memory(answer):
    return answer["verdict"] == "inconclusive" and "memory" in answer["reason"]


def expect_as_far(t, searches, rooms, seconds):
    """Returns the number of budgets in which the plan has run out of memory. Beside the search, it keeps little."""
    exhausted = 0
    for words, room in ((words, room) for words in searches for room in rooms):
        limits = [*words, "--memory", t.room(room), "--time", str(seconds)]
        planned = t.check(*limits, status=3)
        if ends_by_memory(planned):
            plain = t.check(*limits, "--plan", "none", status=3)
            assert ends_by_memory(plain), (limits, planned["reason"], plain["reason"])
            assert planned["states"]["stored"] > 0.9 * plain["states"]["stored"], (limits, planned["reason"])
            exhausted += 1
    return exhausted


@large
def check_the_plan_gets_as_far_as_none(t):
    assert expect_as_far(t, SEARCHES[:3], [3, 4.5], 2.5) == 2


@huge
def check_the_plan_gets_as_far_in_every_budget(t):
    """Only the search for cycles may not go to the disk, so it is compared in finer steps too."""
    exhausted = expect_as_far(t, SEARCHES, [3 + quarter / 4 for quarter in range(24)], 3)
    assert exhausted + expect_as_far(t, SEARCHES[2:3], [3.05 + tenth / 10 for tenth in range(17)], 3) > 20


@large
def check_a_lossy_store_follows_where_tree_is_too_large(t):
    answer = t.check(DIALS, "--memory", t.room(8), "--allow-lossy", "--plan", "none", status=3)
    assert [move["to"] for move in answer["moves"]] == ["compact"] and answer["states"]["stored"] == 9 ** 6, answer


@large
def check_a_lossy_store_follows_after_a_wrong_estimate(t):
    done = t.run("check", t.file("m.pml", LATE), "--memory", t.room(8), "--allow-lossy", "--plan", "none", status=3)
    assert "again without the store tree" in done.stderr and "no error in 150,003 states" in done.stdout, done


@large
def check_the_disk_follows_where_no_lossy_store_fits(t):
    """The queue would have to hold whole states."""
    model = t.file("m.pml", "byte a[60]; active [9] proctype P() { a[_pid]++; a[_pid + 20]++; a[_pid + 40]++ }")
    done = t.run("check", model, "--memory", t.room(3), "--allow-lossy", "--plan", "none")
    assert "again with exact stores" in done.stderr and "349,525 states (exact)" in done.stdout, done


if __name__ == "__main__":
    sys.exit(main(globals()))
