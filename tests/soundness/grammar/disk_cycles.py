#!/usr/bin/env python3
"""Compares the search for cycles on disk with the unreduced depth-first one, on the random models of cycles.py.

    disk_cycles.py [--cairn PROGRAM] [--count N] [--first SEED] [--jobs N] [--keep-going] [--no-shrink]

Each model is searched under each kind of fairness. Blocks are tiny and go to files, the states are in the store
`sorted` or migrate there, and reductions take turns. One search is stopped by a time limit and resumed. Verdicts must
agree, and lassos must replay and be fair.
"""
import os
import random
import sys
import tempfile

import cycles
import engines
import run
from searches import Failure, Unusable

MIN_SHARES = {"proof on disk": 0.15, "lasso on disk": 0.15, "migrated": 0.2, "resumed": 0.1, "por": 0.02,
              "weak decides": 0.02, "strong decides": 0.003}


class DiskCycles(engines.Engines):
    def interrupted(self, options, seconds):
        """The options that resume the search, if it can be stopped so soon."""
        saved = os.path.join(self.folder, "saved")
        if os.path.exists(saved):
            os.remove(saved)
        first = self.search([*options, "--time", f"{seconds:.6f}", "--checkpoint", "saved", "--force"], None, False)
        if not first["limit"] or not os.path.exists(saved):
            return []
        self.notes.add("resumed")
        return ["--resume", "saved"]

    def compare_on_disk(self, seed, fairness):
        r = random.Random(f"{seed} {fairness}")
        self.plan = {}
        plain = self.plain("--fairness", fairness)
        after = r.randint(1, 1 + plain["states"]["stored"] // 3)
        store = r.choice([["--store", "sorted"], ["--order", "bfs", "--move-after", str(after)]])
        options = ["--fairness", fairness, "--memory", "512M", *store,
                   *r.choice([[], ["--reduce", "auto"], ["--plan", "auto", "--plan-after", "1"]])]
        self.plan = {"CAIRN_SCALE": "100000", "CAIRN_CPUS": r.choice("1114"),
                     "CAIRN_WINNER": r.choice(["main", "main", "main", "random_probe"])}
        if fairness == cycles.FAIRNESS[seed % 3]:
            options += self.interrupted(options, plain["events"] * r.uniform(1e-6, 2e-5) + 1e-4)
        answer = self.symbolic(options, False, engine=())
        self.compare_claims(options, answer["claims"], plain["claims"])
        self.note(answer)
        self.notes |= {"migrated"} if any(move["to"] == "sorted" for move in answer["moves"]) else set()
        self.notes |= {"por"} if any(note.startswith("por:") for note in self.notes) else set()
        for claim in answer["claims"] if answer["memory"]["disk"] > 0 else []:
            if claim["name"] and (claim["verdict"] == "verified" or claim["cycle_start"] is not None):
                self.notes.add("proof on disk" if claim["verdict"] == "verified" else "lasso on disk")
        return [claim["verdict"] for claim in plain["claims"]]


def test(args, seed):
    notes, verdicts = set(), []
    model = cycles.loops(seed) if seed % 2 else cycles.derived(seed)
    with tempfile.TemporaryDirectory() as folder:
        searches = DiskCycles(args.cairn, folder, model, notes)
        for fairness in cycles.FAIRNESS:
            try:
                verdicts.append(searches.compare_on_disk(seed, fairness))
            except Unusable:
                return {"unusable"}
            except Failure as failure:
                print(f"FAIL seed {seed}:", flush=True)
                trial = "compare_on_disk", [seed, fairness]
                print(run.shrunk(args, folder, model, trial, failure, DiskCycles), flush=True)
                return {"failed"}
    return notes | {f"{cycles.FAIRNESS[i]} decides" for i in (1, 2) if verdicts[i] != verdicts[i - 1]}


if __name__ == "__main__":
    sys.exit(engines.main(test, MIN_SHARES))
