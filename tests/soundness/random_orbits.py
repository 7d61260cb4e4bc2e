#!/usr/bin/env python3
"""Compares symmetry reduction with the unreduced search on random liveness properties, mostly under fairness.

    random_orbits.py [--cairn PROGRAM] [--count N] [--first SEED] [--jobs N] [--show]

Models are drawn until --count of them are small enough. Each has three formulas. Their verdicts and that for safety
must be the same under `--plan none` and under each of searches(), and every trail must replay, which tests that its
cycle is fair. A sample fails too if few formulas were checked with a group, if few of those have either verdict, or if
few proofs need the fairness.
"""
import functools
import os
import shlex
import sys
from collections import Counter

from differential import Failure, drive, replay, search
from orbit_models import THEMES, orbit_model

MAX_STATES = 20000  # of a product with a formula
MIN_SAMPLE = 60  # models, before shares are judged
# The least share of the models with each note. All but the first describe a formula that was checked with a group.
SHARES = {"group under the plan": 0.3, "group": 0.7, "verified": 0.35, "violated": 0.45, "needs fairness": 0.25,
          "fairness: marks": 0.25, "fairness: weak": 0.04, "fairness: strong": 0.04, "fairness: premises": 0.06,
          "fairness: none": 0.04, "data": 0.1, "over 64 conditions": 0.02, "odd one": 0.04,
          **{theme.__name__: 0.02 for theme in THEMES}}

model_of = functools.lru_cache(64)(orbit_model)
notes = []  # what was true of each model that passed
verdicts = []  # of the formulas that were checked with a group


def verdicts_of(answer):
    return {claim["name"] or "": claim["verdict"] for claim in answer["claims"]}


def searches(seed, model, names):
    """The options of the reduced searches. A result names only one group, so each formula first gets its own run.
    To save time, most other methods check everything only in every fifth model, and otherwise one formula."""
    yield from (["--reduce", "symmetry", "--claim", name] for name in names)
    yield ["--reduce", "symmetry", "--check", "symmetry"]
    methods = [["--reduce", "auto"], ["--plan-after", "1", "--threads", "1"]]
    if model.fairness != "strong":
        methods.append(["--reduce", "symmetry,por"])
    for turn, options in enumerate(methods, seed):
        yield options + ([] if turn % 5 == 0 else ["--claim", names[turn % len(names)]])
    if model.fairness == "none":
        yield from (["--reduce", "symmetry", "--cycles", method] for method in ("ndfs", "scc", "owcty"))


def replay_new(cairn, folder, answer, seen):
    """Several searches often write the same trail, which is replayed once."""
    for claim in answer["claims"]:
        if claim["verdict"] == "violated":
            with open(os.path.join(folder, claim["trail"]), encoding="utf-8") as file:
                trail = file.read()
            if trail not in seen:
                seen.add(trail)
                replay(cairn, folder, {"claims": [claim]})


def needs_fairness(cairn, folder, model, names):
    """True if one of these verified formulas is violated without marks, premises and --fairness."""
    if not names or model.fairness == "none":
        return False
    folder = os.path.join(folder, "careless")
    os.mkdir(folder)
    with open(os.path.join(folder, "m.pml"), "w", encoding="utf-8") as file:
        file.write(model.careless)
    answer, _ = search(cairn, folder, "--plan", "none", *(word for name in names for word in ("--claim", name)))
    return "violated" in verdicts_of(answer).values()


def compare(cairn, folder, seed):
    """Returns the verdicts, or None if the model is too large."""
    model = model_of(seed)
    plain, _ = search(cairn, folder, "--plan", "none", "--max-states", str(MAX_STATES), *model.options)
    expected = verdicts_of(plain)
    if any(claim["verdict"] == "inconclusive" and claim["stored"] >= MAX_STATES for claim in plain["claims"]):
        return None
    if "inconclusive" in expected.values() or len(expected) < 4:
        raise Failure(f"safety and three formulas must be decided, but the unreduced search gives {expected}")
    noted, renamed, seen = set(), [], set()
    for options in searches(seed, model, sorted({name.split("/")[0] for name in expected if name})):
        name = options[-1] if "--claim" in options else None
        try:
            answer, _ = search(cairn, folder, *options, *model.options)
            found = verdicts_of(answer)
            if found != {key: verdict for key, verdict in expected.items() if name in (None, key.split("/")[0])}:
                raise Failure(f"{found}, but unreduced {expected}")
            replay_new(cairn, folder, answer, seen)
        except Failure as failure:
            raise Failure(f"{shlex.join(options + model.options)}: {failure}") from None
        if answer["symmetry"]["applied"] and options == ["--reduce", "symmetry", "--claim", name]:
            renamed.append((name, answer["verdict"]))
            noted |= {"group", answer["verdict"], "fairness: " + model.fairness, *model.features}
            noted |= {"data" for c in answer["symmetry"]["classes"] if not c["processes"]}
        elif answer["symmetry"]["applied"] and "--plan-after" in options:
            noted.add("group under the plan")
    if needs_fairness(cairn, folder, model, [name for name, verdict in renamed if verdict == "verified"]):
        noted.add("needs fairness")
    notes.append(noted)
    verdicts.extend(verdict for _, verdict in renamed)
    return [expected[name] for name in sorted(expected)]


def judge_sample():
    """False if the sample tests too little."""
    counts = Counter(note for noted in notes for note in noted)
    print(f"formulas with a group: {verdicts.count('verified')} verified, {verdicts.count('violated')} violated")
    print("models: " + ", ".join(f"{counts[note]} {note}" for note in sorted(counts)))
    rare = [note for note, share in SHARES.items() if counts[note] < share * len(notes)]
    if rare and len(notes) >= MIN_SAMPLE:
        print("FAIL: too few models with " + "; ".join(rare))
        return False
    return counts["verified"] > 0 and counts["violated"] > 0


def text_of(seed):
    model = model_of(seed)
    return f"{model.text}/* {shlex.join(model.options)} */\n"


if __name__ == "__main__":
    status = drive("the comparison", text_of, compare)
    sys.exit(status if "--show" in sys.argv or judge_sample() else 1)
