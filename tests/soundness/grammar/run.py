#!/usr/bin/env python3
"""Tests the reductions on random Promela and DVE models that are derived from the grammars.

    run.py [--cairn PROGRAM] [--count N] [--first SEED] [--jobs N] [--family NAME [--subject NAME]]
           [--keep-going] [--no-shrink] [--show]

A seed fixes a model and its searches. The self-checks and the audit must pass, and the verdicts, errors and unreached
statements must be those of the unreduced search. The first model that fails is shrunk and printed. A sample fails too
if many of its models are rejected or too large, or if few exercise some reduction. tests/README.md has more.
"""
import argparse
import os
import random
import re
import sys
import tempfile
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import collisions
import dve
import forms
import idioms
import positions
import promela
from searches import Failure, Searches, Unusable

FAMILIES = {"collisions": collisions.derive, "promela": promela.general, "replicated-promela": promela.replicated,
            "dve": dve.general, "replicated-dve": dve.replicated, "positions": positions.reference,
            "idioms": idioms.derive, "forms": forms.derive}
RARE = ["positions", "replicated-dve", "promela", "positions", "replicated-dve", "dve", "positions", "replicated-dve"]
TURNS = [name for rare in RARE for name in ["collisions", "collisions", "replicated-promela"] * 2 + [rare]]
TURNS += ["idioms"] * 4
THOROUGH = 0.06  # the share of the small and the replicated models that get all trials
MAX_UNUSABLE = 0.08
# The share of the models in which each must be seen. They are about half of what a large sample has.
MIN_SHARES = {"por:alone": 0.1, "por:chosen": 0.1, "por:stubborn": 0.1, "merged": 0.06, "cleared": 0.1,
              "symmetry": 0.08, "safety verified": 0.05, "safety violated": 0.03, "claim verified": 0.03,
              "claim violated": 0.03}
MIN_SAMPLE = 150  # models, before shares are judged
SHRINK_TRIES = 400

STRATEGIES = ["por:always", "por:always", "por:stubborn", "por:stubborn", "por:stubborn", "por:chosen", "por:alone"]
ALL = ["--reduce", "auto,slice,join,calls"]  # with --keep-going, `auto` leaves out what merges errors
REWRITTEN = re.compile(r"\bu\b|spare")  # a private global, or many channels: for the reductions that change the model
COUNTS = re.compile(r"^never |\bX ", re.M)  # a claim that may count steps
METHODS = [[], [], [], ["--order", "dfs"], ["--order", "dfs"], ["--threads", "2"], ["--store", "tree"],
           ["--store", "collapse"], ["--store", "comback"]]
PRUNINGS = [["edge-lean"], ["sleep:2", "--order", "dfs"], ["por,edge-lean"], ["merge,dead,edge-lean"],
            ["merge,por,edge-lean"]]


def safety_trials(r, model):
    """A trial is the name of a method of Searches, and its arguments."""
    is_promela = model.suffix == ".pml"
    useful = ["dead", "slice"] + ["merge"] * is_promela + ["join"] * ("atomic" in model.text)
    useful += ["calls"] * ("run " in model.text)
    check = r.choice(useful + ["independence"])
    fairness = "--fairness" in model.options
    yield "all_errors", ["--check", check] + ["--self-check"] * (r.random() < 0.3 and not fairness)
    yield "compare_safety", [["--check", "por", "--reduce", r.choice(STRATEGIES), *r.choice(METHODS[:6])]]
    if model.is_replicated and not fairness:
        named = r.choice(["symmetry", "auto,slice,join,symmetry"])
        yield "compare_safety", [["--check", "symmetry", "--reduce", named]]
    else:
        yield "compare_safety", [ALL if "run " in model.text and r.random() < 0.6
                                 else ["--check", "por", "--reduce", "auto,slice,join"]]
    named = [",".join(r.sample(useful + ["por"], r.choice([1, 1, 2, 3])))]
    if r.random() < 0.5:
        yield "compare_errors", [["--reduce", *r.choice([named] * 4 + [r.choice(PRUNINGS)])]]


def verdict_trials(r, model):
    common = ["--no-deadlock"] * (r.random() < 0.6 and "safety,deadlock" not in model.options)
    as_options = "ltl " in model.text and r.random() < 0.3
    is_fair = "--fairness" in model.options
    ways = [["--reduce", "auto", *r.choice(METHODS[:5] if is_fair else METHODS[:6] if model.has_claims else METHODS)],
            ["--plan-after", r.choice("114"), "--threads", r.choice("1" if is_fair else "1112")]]
    if model.has_claims and "strong" not in model.options:
        yield "compare_verdicts", [["--check", "por"], common, as_options]
    if model.has_claims and model.is_replicated and not is_fair:
        yield "compare_verdicts", [["--check", "symmetry"], common, as_options]
    if model.has_claims or r.random() < 0.25:
        yield "compare_verdicts", [r.choice(ways), common, as_options, r.random() < 0.3]
    if as_options:
        yield "compare_formulas", [common]


def idiom_trials(r, model):
    """The self-check, and a search that is audited, merges and shares."""
    checked = ["--check", "symmetry", "--reduce", r.choice(["symmetry", "merge,symmetry", "auto,symmetry"])]
    audited = r.choice([["--reduce", "auto,symmetry", *r.choice(METHODS[:6])], ["--plan-after", "1", "--threads", "1"]])
    common = ["--no-deadlock"] * (r.random() < 0.6)
    return [("compare_verdicts", [checked, common]) if model.has_claims else ("compare_safety", [checked]),
            ("compare_verdicts", [audited, common, False, True])]


def trials(r, family, model):
    """Most small models get only the one or two searches that are most likely to show a fault."""
    if family == "idioms":
        return idiom_trials(r, model)
    if family in ("promela", "dve", "forms") or r.random() < THOROUGH:
        return [*safety_trials(r, model), *verdict_trials(r, model)]
    if not model.is_replicated:
        strategy = r.choice(STRATEGIES + ["por:stubborn"] * 10 * (":: skip :: skip" in model.text))
        strategy += ",merge" * (r.random() < (0.7 if model.has_claims else 0.2) and not COUNTS.search(model.text))
        found = [("self_check", [["--check", "por", "--reduce", strategy], ALL])]
        if "strong" in model.options or (model.has_claims and r.random() < 0.15):
            return [("compare_verdicts", [["--reduce", "auto"]])]
        return found + [("compare_safety", [ALL])] * (r.random() < (0.7 if REWRITTEN.search(model.text) else 0.03))
    way = ["--reduce", "auto"] if "--fairness" in model.options else ["--check", "symmetry"]
    if model.has_claims:
        return [("compare_verdicts", [way, ["--no-deadlock"] * (model.suffix == ".pml"), r.random() < 0.3])]
    return [("compare_safety", [way])]


def family_of(args, seed):
    return args.family or TURNS[seed % len(TURNS)]


def shrunk(args, folder, model, trial, failure, kind=Searches):
    def failure_of(smaller):
        try:
            getattr(kind(args.cairn, folder, smaller, set()), trial[0])(*trial[1])
        except Failure as other:
            return other if other.kind == failure.kind else None
        except Unusable:
            pass
        return None

    model = model.shrunk(failure_of, 0 if args.no_shrink else SHRINK_TRIES)
    return f"{failure_of(model) or failure}\n{model.text}"


def test(args, seed):
    """Returns what the model has exercised. That includes "unusable" or "failed" unless it passes."""
    family, notes = family_of(args, seed), set()
    with tempfile.TemporaryDirectory() as folder:
        model = trial = None
        try:
            if family == "positions":
                positions.compare(seed, args.subject, lambda placed: Searches(args.cairn, folder, placed, notes))
                return notes
            model, r = FAMILIES[family](seed, args.subject), random.Random(f"trials {seed}")
            searches = Searches(args.cairn, folder, model, notes)
            for trial in trials(r, family, model):
                getattr(searches, trial[0])(*trial[1])
            return notes
        except Unusable as why:
            if args.keep_going:
                print(f"seed {seed}: {why}", flush=True)
            return {"unusable"}
        except Failure as failure:
            print(f"FAIL seed {seed} ({family}): {str(failure).splitlines()[0]}", flush=True)
            print(failure if model is None else shrunk(args, folder, model, trial, failure), flush=True)
            return {"failed"}


def judge(counts, total, is_mixed):
    """What is wrong with the sample as a whole."""
    if counts["unusable"] > total / 3 or (total >= MIN_SAMPLE and counts["unusable"] > MAX_UNUSABLE * total):
        yield f"{counts['unusable']} of {total} models are rejected or too large"
    for note, share in MIN_SHARES.items() if total >= MIN_SAMPLE and is_mixed else []:
        if counts[note] < share * total:
            yield f"only {counts[note]} of {total} models have: {note}"


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn", type=os.path.abspath)
    parser.add_argument("--count", type=int, default=1000)
    parser.add_argument("--first", type=int, default=1)
    parser.add_argument("--jobs", type=int, default=1)
    parser.add_argument("--family", choices=FAMILIES)
    parser.add_argument("--subject", help="of the family")
    parser.add_argument("--keep-going", action="store_true", help="go on after a failure, and list unusable models")
    parser.add_argument("--no-shrink", action="store_true")
    parser.add_argument("--show", action="store_true", help="print the first model")
    args = parser.parse_args()
    if args.show:
        print(FAMILIES[family_of(args, args.first)](args.first, args.subject).text)
        return 0
    counts, total = Counter(), 0
    with ThreadPoolExecutor(args.jobs) as pool:
        while total < args.count and (args.keep_going or not counts["failed"]):
            seeds = range(args.first + total, args.first + min(total + 8 * args.jobs - 7, args.count))
            total += len(seeds)
            for notes in pool.map(lambda seed: test(args, seed), seeds):
                counts.update(notes)
    print("models with: " + ", ".join(f"{note} {counts[note]}" for note in sorted(counts)))
    complaints = [] if counts["failed"] else list(judge(counts, total, args.family is None))
    for complaint in complaints:
        print("FAIL: " + complaint)
    print(f"{total - counts['unusable'] - counts['failed']} passed, {counts['failed']} failed")
    return 1 if counts["failed"] or complaints else 0


if __name__ == "__main__":
    sys.exit(main())
