#!/usr/bin/env python3
"""Compares the store `sorted` with `full` on the random models of run.py.

    sorted_runs.py [--cairn PROGRAM] [--count N] [--first SEED] [--jobs N] [--keep-going] [--no-shrink]

Blocks and tables are tiny, the states migrate at a random point, there are up to eight partitions, and searches are
resumed on another number of threads. Unreduced, the counts and the lengths of trails must be equal. Reduced, the
errors, the unreached statements and the verdicts must be.
"""
import os
import random
import sys
import tempfile

import engines
import run
from searches import Failure, Unusable

SCALES = [30, 300, 3000, 100000, 100000]
MIN_SHARES = {"migrated": 0.4, "from tree": 0.1, "on disk": 0.2, "resumed": 0.3, "revisits": 0.05, "trail": 0.2,
              "planned": 0.1}


def counts(answer):
    return [answer["states"]["stored"], answer["events"], answer["deadlocks"], answer["errors"], answer["depth"]]


class Sorted(engines.Engines):
    resumes = None  # after how many visits, and with which options

    def note(self, answer):
        super().note(answer)
        moves = [move["to"] for move in answer["moves"]]
        facts = {"migrated": "sorted" in moves, "from tree": moves == ["tree", "sorted"],
                 "planned": "sorted" in moves and answer["plan"], "on disk": answer["memory"]["disk"] > 0,
                 "revisits": self.resumes and answer["states"]["visited"] > answer["states"]["stored"]}
        self.notes |= {name for name, holds in facts.items() if holds}

    def all_errors(self, *check):
        return super().all_errors("--store", "full", *check)

    def method(self, r, may_name=True):
        """Also chooses the size of the blocks."""
        states = self.all_errors()["states"]["stored"]
        self.plan = {"CAIRN_SCALE": str(r.choice(SCALES)), "CAIRN_WINNER": "main"}
        after = ["--move-after", str(r.randint(1, 1 + states // r.choice([2, 3, 10])))]
        store = r.choice([after, after, [*after, "--disk", "0"]] + [["--store", "sorted"]] * may_name)
        return [*store, "--memory", "512M", "--threads", str(r.choice([1, r.randint(2, 8)]))]

    def reduced(self, options, model=None, safety=False):
        saved = os.path.join(self.folder, "saved")
        if self.resumes:
            visits, threads = self.resumes
            first = self.search([*options, "--max-visits", str(visits), "--checkpoint", "saved,0.00002"], model, safety)
            if first["limit"] and os.path.exists(saved):
                at = options.index("--threads")
                options = [*options[:at], *options[at + 2:], "--threads", str(threads), "--resume", "saved"]
                self.notes.add("resumed")
        answer = super().reduced(options, model, safety)
        if os.path.exists(saved):
            os.remove(saved)
        return answer

    def plan_resumption(self, r):
        self.resumes = r.randint(1, min(self.all_errors()["states"]["stored"], 300)), r.randint(1, 8)

    def compare_counts(self, seed):
        r = random.Random(seed)
        options = [*self.method(r), "--keep-going"]
        self.plan_resumption(r)
        answer, plain = self.symbolic(options, True, ()), self.all_errors()
        if counts(answer) != counts(plain):
            raise Failure("other counts", options, f"{counts(answer)}, not {counts(plain)}")
        self.resumes = None
        if plain["error"]:
            options = [*self.method(r), "--plan", "none"]
            lengths = [found["error"]["length"] for found in (self.symbolic(options, True, ()), answer, plain)]
            if len(set(lengths)) > 1:
                raise Failure("a longer trail", options, str(lengths))
            self.notes.add("trail")

    def compare_reduced(self, seed):
        r = random.Random(-seed - 10**9)
        named = ["por", "por:always", "auto"] + ["auto,symmetry"] * 3 * self.model.is_replicated
        options = [*self.method(r), "--reduce", r.choice(named)]
        self.plan_resumption(r)
        self.compare_safety(options)
        self.resumes = None
        if "--fairness" not in self.model.options:
            self.plan = {}
            self.plain()
            self.compare_verdicts([*self.method(r, may_name=False), "--plan", "auto", "--plan-after", "1"],
                                  replays=True)


def test(args, seed):
    notes = set()
    model = run.FAMILIES[engines.FAMILIES[seed % len(engines.FAMILIES)]](seed, None)
    with tempfile.TemporaryDirectory() as folder:
        for trial in ("compare_counts", [seed]), ("compare_reduced", [seed]):
            try:
                getattr(Sorted(args.cairn, folder, model, notes), trial[0])(*trial[1])
            except Unusable as why:
                return notes if trial[0] == "compare_reduced" and str(why) == "too large" else {"unusable"}
            except Failure as failure:
                print(f"FAIL seed {seed}:", flush=True)
                print(run.shrunk(args, folder, model, trial, failure, Sorted), flush=True)
                return {"failed"}
    return notes


if __name__ == "__main__":
    sys.exit(engines.main(test, MIN_SHARES))
