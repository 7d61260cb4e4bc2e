#!/usr/bin/env python3
"""Compares symmetry reduction with the unreduced search on random replicated models in Promela and DVE.

    random_symmetry.py [--cairn PROGRAM] [--count N] [--first SEED] [--jobs N] [--show]

Models are drawn until --count of them are small enough. The verdicts for safety, the formulas and non-progress cycles
must be the same under `--plan none`, `--reduce symmetry`, and `--reduce auto` or the plan. Threads, order and store
vary with the seed. The trails must replay, and the unreached statements must agree. In every third model,
`--check symmetry` takes the place of `--reduce symmetry`. A sample in which few models have a group, or nearly all have
one verdict, fails too.
"""
import functools
import random
import shlex
import sys
from collections import Counter

from differential import Failure, drive, replay, search
from symmetry_models import symmetry_model

MAX_STATES = 4000
MIN_SAMPLE = 100  # models, before shares are judged
METHODS = [[], [], ["--order", "dfs"], ["--order", "dfs"], ["--threads", "2"], ["--threads", "3"], ["--store", "tree"],
           ["--store", "collapse"], ["--store", "comback"], ["--store", "collapse", "--threads", "2"],
           ["--cycles", "scc"], ["--cycles", "ndfs"], ["--cycles", "owcty"]]

model_of = functools.lru_cache(64)(symmetry_model)
notes = []  # what was true of each model that passed


def results_of(answer):
    """One result for each property, safety first."""
    return sorted(answer["claims"], key=lambda claim: claim["name"] or "")


def agree(found, expected, has_faults):
    """A search for a claim ends at a fault of the model if it meets one, which depends on its order."""
    verdicts = {found["verdict"], expected["verdict"]}
    if "inconclusive" not in verdicts:
        return len(verdicts) == 1
    return has_faults and all(c["error"] is not None for c in (found, expected) if c["verdict"] == "inconclusive")


def compare_unreached(answer, plain):
    """True if both searches list the unreached statements."""
    if answer["unreached"] is None or plain["unreached"] is None:
        return False
    for keys in (["unreached"], ["unreached", "never_possible"]):
        found, expected = ({(s["process"], s["line"], s["column"]) for key in keys for s in result[key]}
                           for result in (answer, plain))
        if found != expected and not (answer.get("unreached_incomplete") and found < expected):
            raise Failure(f"{keys[-1]}: {sorted(found - expected)} too many, {sorted(expected - found)} missing")
    return True


def fairness(seed):
    return ["--fairness", ("weak", "strong")[seed // 23 % 3 == 0]] if seed % 23 == 0 else []


def searches(seed):
    """The options of the reduced searches. Fairness rules out symmetry, except for safety and in a first pass."""
    r = random.Random(-seed)
    if fairness(seed):
        return [["--reduce", "auto"], ["--plan-after", "1", "--threads", "1"]]
    named = ["--reduce", r.choice(["symmetry", "symmetry", "symmetry,por"]), *r.choice(METHODS)]
    automatic = r.choice([["--reduce", "auto", *r.choice(METHODS)],
                          ["--plan-after", r.choice(["1", "1", "8"]), "--threads", r.choice("112")]])
    return [["--check", "symmetry"] if seed % 3 == 0 else named, automatic]


def compare(cairn, folder, seed):
    """Returns the verdicts, or None if the model is too large."""
    model = model_of(seed)
    common = model.options + fairness(seed)
    plain, _ = search(cairn, folder, "--plan", "none", "--max-states", str(MAX_STATES), *common)
    expected = results_of(plain)
    if any(claim["verdict"] == "inconclusive" and claim["error"] is None for claim in expected):
        return None
    if len(expected) < 2 or expected[0]["name"] is not None:
        raise Failure("safety and a claim must be checked")
    has_faults = expected[0]["verdict"] == "violated"
    noted = {"changed" if seed % 2 else "unchanged", model.suffix}
    for turn, options in enumerate(searches(seed)):
        answer, _ = search(cairn, folder, *options, *common)
        found = results_of(answer)
        try:
            if len(found) != len(expected) or not all(agree(a, b, has_faults) for a, b in zip(found, expected)):
                raise Failure(f"{[c['verdict'] for c in found]}, but unreduced {[c['verdict'] for c in expected]}")
            has_lists = compare_unreached(answer, plain)
            has_group = answer["symmetry"]["applied"]
            if has_group or turn == seed // 2 % 2:
                replay(cairn, folder, {"claims": found})
        except Failure as failure:
            raise Failure(f"{shlex.join(options + common)}: {failure}") from None
        if has_group:
            noted |= {"group", "group under " + options[0], *(c["kind"] for c in answer["symmetry"]["classes"])}
            noted |= {"group and unreached lists"} if has_lists else set()
    if "group" in noted:
        noted |= {"group in changed" if seed % 2 else "group in unchanged", "group in " + model.suffix,
                  "group and safety " + expected[0]["verdict"],
                  *("group and a claim " + claim["verdict"] for claim in expected[1:])}
    notes.append(noted)
    return [claim["verdict"] for claim in expected]


def judge_sample():
    """False if the sample tests too little."""
    counts = Counter(note for noted in notes for note in noted)
    print("models: " + ", ".join(f"{counts[note]} {note}" for note in sorted(counts)))
    shares = {"group": 0.3, "group under --reduce": 0.2, "group under --plan-after": 0.03,
              "group and safety verified": 0.1, "group and safety violated": 0.02,
              "group and a claim verified": 0.1, "group and a claim violated": 0.1}
    rare = [note for note, share in shares.items() if counts[note] < share * len(notes)]
    if rare and len(notes) >= MIN_SAMPLE:
        print("FAIL: too few models with " + "; ".join(rare))
        return False
    return counts["group"] > 0


def text_of(seed):
    model = model_of(seed)
    return f"{model.text}/* {shlex.join(model.options)} */\n"


if __name__ == "__main__":
    status = drive("the comparison", text_of, compare, lambda seed: model_of(seed).suffix)
    sys.exit(status if "--show" in sys.argv or judge_sample() else 1)
