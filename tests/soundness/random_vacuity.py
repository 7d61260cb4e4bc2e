#!/usr/bin/env python3
"""Compares what Cairn calls vacuous with a naive evaluation over all states of random models.

    random_vacuity.py [--cairn PROGRAM] [--count N] [--first SEED] [--jobs N] [--show]

Each model is checked without reductions, and with those of the plan or of `--reduce`. The findings for each verified
property must be exactly those of vacuity_models.py. So must the verdict of --reachable, whose witness must replay,
and the numbers of values in the profile of the plain search.
"""
import functools
import random
import shlex
import sys
from collections import Counter

from differential import Failure, drive, run, search
from vacuity_models import vacuity_model

MIN_SAMPLE = 100
REDUCED = [[], [], ["--threads", "2"], ["--reduce", "auto"], ["--reduce", "por,slice,dead,symmetry"],
           ["--reduce", "auto", "--order", "dfs", "--store", "collapse"]]

model_of = functools.lru_cache(64)(vacuity_model)
counts = Counter()


def compare_findings(answer, model):
    if not answer["vacuity"]["complete"]:
        raise Failure("the test of vacuity is not complete")
    for claim in answer["claims"]:
        found = {"initial" if f["kind"] == "initial-state" else f["message"]
                 for f in answer["vacuity"]["findings"] if f["claim"] == claim["name"]}
        expected = model.findings.get(claim["name"], set()) if claim["verdict"] == "verified" else set()
        if found != expected:
            raise Failure(f"{claim['name']}: {sorted(found - expected)} too many, {sorted(expected - found)} missing")
        if claim["verdict"] == "verified" and claim["name"] in model.findings and claim["name"] and not found:
            counts["genuine"] += 1
    counts.update(f["kind"] for f in answer["vacuity"]["findings"])


def compare_goals(cairn, folder, answer, model):
    for name, is_reachable in model.reachable.items():
        claim, = [c for c in answer["claims"] if c["name"] == name]
        if claim["verdict"] != ("verified" if is_reachable else "violated"):
            raise Failure(f"{name} is {claim['verdict']}")
        if is_reachable:
            run(cairn, folder, (0,), "trail", "m.pml", claim["trail"])
        counts["reachable" if is_reachable else "unreachable"] += 1


def compare_profile(answer, model):
    found = {row["name"]: row["values"] for row in answer["profile"]["rows"] if row["name"] in model.values}
    if found != {name: n for name, n in model.values.items() if n > 1}:
        raise Failure(f"the profile has {found}, not {model.values}")


def compare(cairn, folder, seed):
    model = model_of(seed)
    verdicts = []
    for options in (["--plan", "none", "--profile"], ["--plan-after", "1", *random.Random(seed).choice(REDUCED)]):
        answer, _ = search(cairn, folder, *options, *model.options)
        verdicts.append([claim["verdict"] for claim in answer["claims"]])
        try:
            compare_findings(answer, model)
            compare_goals(cairn, folder, answer, model)
            if "--profile" in options:
                compare_profile(answer, model)
            if verdicts[0] != verdicts[-1]:
                raise Failure(f"{verdicts[-1]}, but unreduced {verdicts[0]}")
        except Failure as failure:
            raise Failure(f"{shlex.join(options + model.options)}: {failure}") from None
    return verdicts[0]


def judge_sample():
    """False if the sample tests too little."""
    print("results: " + ", ".join(f"{counts[kind]} {kind}" for kind in sorted(counts)))
    kinds = ["condition", "initial-state", "label", "assertion", "genuine", "reachable", "unreachable"]
    return all(counts[kind] for kind in kinds) or counts["reachable"] + counts["unreachable"] < 2 * MIN_SAMPLE


if __name__ == "__main__":
    status = drive("the comparison", lambda seed: f"{model_of(seed).text}/* {shlex.join(model_of(seed).options)} */\n",
                   compare)
    sys.exit(status if "--show" in sys.argv or judge_sample() else 1)
