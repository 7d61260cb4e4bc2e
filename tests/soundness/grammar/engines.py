#!/usr/bin/env python3
"""Compares the symbolic engine with the unreduced explicit search, on the random models of run.py.

    engines.py [--cairn PROGRAM] [--count N] [--first SEED] [--jobs N] [--keep-going] [--no-shrink]

Verdicts must agree and trails must replay. Without an error, so must the unreached statements, and without reductions
the counts. The switches of STRESS take turns, and the caller's CAIRN_SYMBOLIC adds to them.
Each model also goes through the plain command with scaled thresholds: on two cores with either engine first,
and on one.
"""
import argparse
import os
import sys
import tempfile
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import run
from model import Model
from searches import Failure, Searches, Unusable

FAMILIES = ["promela", "collisions", "dve", "promela", "replicated-promela", "collisions", "replicated-dve", "promela"]
STRESS = ["", "collect", "retrace,reorder,guide", "collect,retrace", "reorder,guide"]
MIN_SHARES = {"counted": 0.15, "verified": 0.15, "violated": 0.15, "claim": 0.02, "reordered": 0.2,
              "either engine first": 0.4, "sets on one core": 0.1}
# First searches of one, three and ten states.
SCALES = [100000, 100000, 40000, 10000]


def eager(seed):
    """Four seeds in seven use the methods for large diagrams. One of these keeps restoring snapshots."""
    return ",eager" * (seed % 7 < 4) + ",restore" * (seed % 7 == 3)


class Engines(Searches):
    stress, plan = "", {}

    def environment(self):
        values = {**os.environ, "CAIRN_SYMBOLIC": self.stress, **self.plan}
        values["CAIRN_SYMBOLIC"] += "," + os.environ.get("CAIRN_SYMBOLIC", "")
        return values

    def symbolic(self, options, safety, engine=("--engine", "symbolic")):
        self.writes_trails = True
        answer = self.reduced([*engine, "--force", *options], safety=safety)
        self.writes_trails = False
        self.notes |= {"reordered"} if answer["sets"] and answer["sets"]["reorderings"] else set()
        self.note_abstractions(answer)
        for claim in answer["claims"]:
            if claim["trail"] and (done := self.run(self.model, "trail", [claim["trail"]])).returncode != 0:
                raise Failure("a trail that does not replay", options, done.stderr)
        return answer

    def note_abstractions(self, answer):
        self.notes |= {"abstraction tried"} if answer["sets"] and answer["sets"]["coarse_runs"] else set()
        for used in filter(None, (result.get("abstraction") for result in [answer, *answer["claims"]])):
            self.notes |= {"proved with " + kind for kind in ("counters", "buffers", "hidden") if used[kind]}
        if answer["plan"] and "stay" in answer["plan"]["reductions"]:
            self.notes |= {"stay", "stay " + answer["verdict"]}

    def compare_safety_of(self, options, common):
        plain = self.plain(*common, safety=True)
        answer = self.symbolic([*options, *common], True)
        if answer["engine"] != "symbolic":
            raise Failure("another engine", options, answer["verdict"])
        self.compare_claims(options, answer["claims"], plain["claims"])
        self.notes.add(plain["verdict"])
        if plain["verdict"] == "verified":
            self.compare_unreached(options, answer, plain)
        if plain["verdict"] == "verified" and "none" in options:
            found, expected = ([a["states"]["stored"], a["deadlocks"]] for a in (answer, plain))
            if found != expected:
                raise Failure("other counts", options, f"{found}, but {expected} explicitly")
            self.notes.add("counted")
        elif "none" in options and "retrace" not in self.stress and plain["error"]:
            if answer["error"]["length"] > plain["error"]["length"] and "atomic" not in self.model.text:
                raise Failure("a longer trail", options, f"{answer['error']}, but {plain['error']} explicitly")

    def compare_plans(self, scale, common, safety):
        plain, winners = self.plain(*common, safety=safety), []
        for way, cores in ("first", "2"), ("last", "2"), ("inline" if "collect" in self.stress else "alone", "1"):
            self.plan = {"CAIRN_SCALE": str(scale), "CAIRN_CPUS": cores, "CAIRN_SYMBOLIC": f"{self.stress},{way}"}
            try:
                answer = self.symbolic(common, safety, engine=())
                self.compare_claims(common, answer["claims"], plain["claims"])
                if safety and plain["verdict"] == "verified":
                    self.compare_unreached(common, answer, plain)
                if way == "last" and answer["engine"] != "explicit":
                    raise Failure("another engine", common, answer["verdict"])
            except Failure as failure:
                raise Failure(failure.kind, ["=".join(pair) for pair in self.plan.items()], failure) from None
            winners.append(answer["engine"])
        # The first two runs are the same until the symbolic engine starts.
        self.notes |= {"either engine first"} if winners[0] == "symbolic" else set()
        self.notes |= {"sets on one core"} if winners[2] == "symbolic" else set()
        self.plan = {}

    def compare_all(self, options):
        plain = self.plain()
        answer = self.symbolic(options, False)
        self.compare_claims(options, answer["claims"], plain["claims"])
        if any(claim["name"] and claim["events"] == 0 for claim in answer["claims"]):
            self.notes.add("claim")


def trials(seed, model):
    """Most models have an error soon, so they are also searched without their assertions and deadlocks."""
    options = ["--plan", "none" if seed % 3 > 0 else "auto"]
    scale = SCALES[seed // len(FAMILIES) % len(SCALES)]
    yield model, ("compare_safety_of", [options, []])
    if model.has_claims:
        yield model, ("compare_all", [options])
    yield model, ("compare_plans", [scale, [], not model.has_claims])
    if model.suffix == ".pml":
        calm = Model(model.marked.replace("assert(", "_ = ("), ".pml")
        yield calm, ("compare_safety_of", [options, ["--no-deadlock"]])
        yield calm, ("compare_plans", [scale, ["--no-deadlock"], True])


def test(args, seed):
    notes, searches = set(), {}
    kind = type("Stressed", (Engines,), {"stress": STRESS[seed % len(STRESS)] + eager(seed)})
    whole = run.FAMILIES[FAMILIES[seed % len(FAMILIES)]](seed, None)
    if "system sync" in whole.text:
        return {"unusable"}
    with tempfile.TemporaryDirectory() as folder:
        for model, trial in trials(seed, whole):
            try:
                getattr(searches.setdefault(model.text, kind(args.cairn, folder, model, notes)), trial[0])(*trial[1])
            except Unusable:
                return notes or {"unusable"}
            except Failure as failure:
                print(f"FAIL seed {seed} with CAIRN_SYMBOLIC={kind.stress}:", flush=True)
                print(run.shrunk(args, folder, model, trial, failure, kind), flush=True)
                return {"failed"}
    return notes


def main(test_seed, min_shares):
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn", type=os.path.abspath)
    parser.add_argument("--count", type=int, default=1000)
    parser.add_argument("--first", type=int, default=1)
    parser.add_argument("--jobs", type=int, default=1)
    parser.add_argument("--keep-going", action="store_true", help="go on after a failure")
    parser.add_argument("--no-shrink", action="store_true")
    args = parser.parse_args()
    counts, total = Counter(), 0
    with ThreadPoolExecutor(args.jobs) as pool:
        while total < args.count and (args.keep_going or not counts["failed"]):
            seeds = range(args.first + total, args.first + min(total + 8 * args.jobs - 7, args.count))
            total += len(seeds)
            for notes in pool.map(lambda seed: test_seed(args, seed), seeds):
                counts.update(notes)
    print("models with: " + ", ".join(f"{note} {counts[note]}" for note in sorted(counts)))
    # A small sample must reach a third of each share, rounded down.
    counts["a comparison"], scale = total - counts["unusable"], total if total >= run.MIN_SAMPLE else total / 3
    rare = [note for note, share in min_shares.items() if counts[note] < int(share * scale)]
    rare += ["a comparison"] * (counts["a comparison"] < 0.7 * total)
    for note in [] if counts["failed"] else rare:
        print(f"FAIL: only {counts[note]} of {total} models have: {note}")
    print(f"{total - counts['unusable'] - counts['failed']} passed, {counts['failed']} failed")
    return 1 if counts["failed"] or rare else 0


if __name__ == "__main__":
    sys.exit(main(test, MIN_SHARES))
