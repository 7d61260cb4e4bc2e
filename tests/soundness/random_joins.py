#!/usr/bin/env python3
"""Compares the joining of paths through atomic sequences with the unreduced search on random Promela models.

    random_joins.py [--cairn PROGRAM] [--count N] [--first SEED] [--jobs N] [--show]

Models are drawn until joining has saved events in --count of them. In all models, the self-check must pass. In those
that count, the verdicts for safety and two formulas must be the same under `--plan none`, `--reduce join` or
`--reduce auto`, and the plan, with one and two threads or with fairness, and the trails must replay.
"""
import random
import re
import sys

from differential import Failure, drive, replay, search
from join_models import join_model

MAX_STATES = 150


def verdicts(answer, has_faults):
    """A claim need not follow the runs that lead to a fault, so only safety is compared in a model that has one."""
    found = [claim["verdict"] for claim in answer["claims"]]
    return found[:1] if has_faults else found


def compare(cairn, folder, seed):
    """Returns the verdicts, or None if no paths are joined or the model is too large."""
    checked, said = search(cairn, folder, "--check", "join", "--property", "safety", "--no-deadlock",
                           "--max-states", str(MAX_STATES))
    joined, events = map(int, re.search(r"in (\d+) of (\d+) events", said).groups())
    if joined == events or checked["verdict"] == "inconclusive":
        return None
    has_faults = checked["verdict"] == "violated"
    fairness = ["--fairness", ("weak", "strong")[seed // 3 % 2]] if seed % 3 == 0 else []
    one, two = ("1", "1") if fairness else ("1", "2") if seed % 2 else ("2", "1")
    order = ["--order", "dfs"] if one == "1" and seed % 5 == 0 else []
    expected = verdicts(search(cairn, folder, "--plan", "none", *fairness)[0], has_faults)
    for turn, options in enumerate((["--reduce", "join" if seed % 7 < 2 else "auto", "--threads", one, *order],
                                    ["--plan-after", "1", "--threads", two])):
        answer, _ = search(cairn, folder, *options, *fairness)
        if verdicts(answer, has_faults) != expected:
            raise Failure(f"{' '.join(options + fairness)}: {verdicts(answer, has_faults)}, but unreduced {expected}")
        if turn == seed // 2 % 2:
            replay(cairn, folder, answer)
    return expected


if __name__ == "__main__":
    sys.exit(drive("joining", lambda seed: join_model(random.Random(seed)), compare))
