#!/usr/bin/env python3
"""--store auto: which stores it takes and when, and that reduction is as strong in them.

    migration.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import sys

from harness import MIXED, huge, large, main

# 16 ** 5 states: 20 MiB in full, and 3 MiB in tree.
GRID = "".join(f"process P{i} {{ int n; state a; init a; trans a -> a {{ guard n < 15; effect n = n + 1; }}; }}\n"
               for i in range(5)) + "system async;\n"
GRID_STATES = 16 ** 5
GRID_EVENTS = 5 * 15 * 16 ** 4


def migrations(answer):
    return [(move["to"], move["states"]) for move in answer["moves"]]


def stores(answer):
    return [move["to"] for move in answer["moves"]]


def check_reduction_is_as_strong_in_smaller_stores(t):
    for model, states in [("lossy.dve", 1684), ("lossy.pml", 217)]:
        search = [f"{t.source}/models/{model}", "--reduce", "por:always"]
        for words in ["--store full", "--store tree", "--store collapse", f"--move-after {states // 2 + 1}"]:
            assert t.check(*search, *words.split())["states"]["stored"] == states, (model, words)
        for words in ["--store sorted", "--move-after 1", "--move-after 100"]:  # which has another proviso
            assert t.check(*search, *words.split())["states"]["stored"] <= states, (model, words)


def check_reduction_is_as_strong_after_resuming(t):
    model = f"{t.source}/models/lossy.dve"
    for words, visits in [("--store tree", "600"), ("--move-after 850", "1000"), ("--move-after 1000", "600")]:
        t.check(model, "--reduce", "por:always", *words.split(), "--checkpoint", "saved,0.000001",
                "--max-visits", visits, status=3)
        assert t.check(model, "--resume", "saved")["states"]["stored"] == 1684, words
        (t.folder / "saved").unlink()


@large
def check_tree_is_kept_while_it_fits(t):
    answer = t.check(t.file("m.dve", GRID), "--memory", t.room(13))
    assert stores(answer) == ["tree"] and answer["states"]["stored"] == GRID_STATES, answer


@large
def check_a_smaller_store_follows_when_tree_runs_short(t):
    t.file("m.dve", GRID)
    t.check("m.dve", "--memory", t.room(4), "--store", "tree", status=3)
    answer = t.check("m.dve", "--memory", t.room(4))
    assert stores(answer) == ["tree", "sorted"], answer
    assert (answer["states"]["stored"], answer["events"]) == (GRID_STATES, GRID_EVENTS), answer


@large
def check_errors_are_found_after_two_migrations(t):
    t.file("m.dve", GRID)
    answer = t.check("m.dve", "--memory", t.room(4), "--plan", "none", "--property", "deadlock", status=1)
    assert stores(answer) == ["tree", "sorted"] and len(answer["counterexample"]["steps"]) == 75, answer


@large
def check_a_search_that_cannot_sort_gets_as_far_as_tree(t):
    t.file("m.dve", MIXED)
    answer, in_tree = (t.check("m.dve", "--memory", t.room(14), "--disk", "0", "--reduce", "edge-lean",
                               "--store", store, status=3) for store in ["auto", "tree"])
    assert stores(answer) == ["tree"], answer
    assert answer["states"]["stored"] > 0.9 * in_tree["states"]["stored"], (answer, in_tree)


@huge
def check_equal_runs_migrate_at_the_same_states(t):
    t.file("m.dve", GRID)
    search = ["m.dve", "--memory", t.room(6)]
    first = migrations(t.check(*search))
    assert len(first) == 2, first
    assert migrations(t.check(*search, "--compiler", "tcc")) == first
    t.environment["PADDING"] = "x" * 100000  # a larger process at the start
    assert migrations(t.check(*search)) == first


if __name__ == "__main__":
    sys.exit(main(globals()))
