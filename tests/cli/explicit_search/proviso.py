#!/usr/bin/env python3
"""Breadth-first search checks the queue proviso with the batch, and replaces the reduced sets that fail it.

    proviso.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import sys

from harness import main

POR = ["--reduce", "por", "--engine", "explicit", "--no-audit", "--force"]
# P's steps are local, so Q moves only where the proviso refuses them.
IGNORED = """int x;
active proctype P() { bit b; end: do :: %s od }
active proctype Q() { %s }
"""
TOGGLES = "b = !b"


def ignored(t, local, rest):
    return t.file("m.pml", IGNORED % (local, rest))


def violated(t, model, *options):
    answer = t.check(model, *POR, *options, status=1)
    assert answer["reduced"]["refused"] > 0, answer["reduced"]
    t.run("trail", model, answer["trail"])
    return answer


def check_no_process_is_ignored(t):
    for local in "b = 0", TOGGLES:
        for store in "full", "collapse":
            violated(t, ignored(t, local, "x = 1; assert(x == 0)"), "--store", store)


def check_a_replacement_has_several_batches(t):
    model = ignored(t, TOGGLES, "atomic { select (x : 1 .. 500); assert(x % 100 != 0) }")
    assert violated(t, model, "--keep-going")["errors"] == 5


def check_an_error_ends_a_replacement(t):
    model = ignored(t, TOGGLES, "atomic { select (x : 1 .. 1000); assert(x != 300) }")
    assert violated(t, model)["events"] < 500


def check_a_limit_ends_a_replacement(t):
    model = ignored(t, TOGGLES, "atomic { select (x : 1 .. 500) }; assert(x > 0)")
    for limit in ["--max-states", "300"], ["--max-depth", "1"]:
        t.check(model, *POR, *limit, status=3)


def check_the_states_migrate_between_two_sets(t):
    """Both sets of the batch fail. The states migrate while the first is replaced, and the second hides the error."""
    model = ignored(t, TOGGLES, "if :: x = -1; atomic { select (x : 1 .. 500) } :: x = -2; assert(x > 0) fi")
    for after, stores in ("300", ["tree"]), ("100", ["tree", "sorted"]):
        moves = violated(t, model, "--move-after", after)["moves"]
        assert [move["to"] for move in moves if move["states"] < 500] == stores, moves


if __name__ == "__main__":
    sys.exit(main(globals()))
