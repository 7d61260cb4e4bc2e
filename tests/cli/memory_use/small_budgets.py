#!/usr/bin/env python3
"""In a small memory budget, the plan gets as far as a search without it."""

import sys
from pathlib import Path

from harness import huge, large, main

INPUTS = Path(__file__).resolve().parents[2] / "faults/inputs"
DIALS = str(INPUTS / "dials-with-marks-lossy.pml")
CLERKS = str(INPUTS / "clerks-and-belts-small-plan.pml")
SEARCHES = [[DIALS], [CLERKS, "--no-deadlock"], [DIALS, "--ltl", "[]<>(dial[0] < 9)", "--disk", "0"],
            [DIALS, "--threads", "2"]]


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


if __name__ == "__main__":
    sys.exit(main(globals()))
