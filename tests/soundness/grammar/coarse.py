#!/usr/bin/env python3
"""Forces the symbolic engine's abstractions, and compares with the unreduced explicit search.

    coarse.py [--cairn PROGRAM] [--count N] [--first SEED] [--jobs N] [--keep-going] [--no-shrink]

Ranges and sets of messages are forced one at a time and together; ended processes stay wherever they may. Three in
five models are from coarse_models.py, and the others from run.py, without their assertions.
"""
import sys
import tempfile

import coarse_models
import engines
import run
from model import Model
from searches import Failure, Unusable

KINDS = [coarse_models.Counters, coarse_models.Buffers, coarse_models.Processes, None, None]
STRESS = ["", "eager", "collect,eager", "", "reorder", "eager", "inline"]
MIN_SHARES = {"proved with counters": 0.06, "proved with buffers": 0.1, "stay": 0.06}


class Coarse(engines.Engines):
    def compare_forced(self, words, common):
        """Without `common` options, the claims are checked too."""
        self.plan = {"CAIRN_SYMBOLIC": f"{self.stress},{words}"}
        earlier, self.notes = self.notes, set()
        try:
            if self.model.has_claims and not common:
                self.compare_all(["--plan", "auto"])
            else:
                self.compare_safety_of(["--plan", "auto"], common)
        finally:
            self.notes = earlier | self.notes | ({f"tried {words}"} if "abstraction tried" in self.notes else set())


def model_of(seed, kinds=KINDS):
    if kind := kinds[seed % len(kinds)]:
        return coarse_models.derive(kind, seed)
    model = run.FAMILIES[engines.FAMILIES[seed % len(engines.FAMILIES)]](seed, None)
    return Model(model.marked.replace("assert(", "_ = ("), ".pml") if model.suffix == ".pml" else model


def compare(args, seed, model, stress, words):
    """The last of the `words` runs without claims and deadlocks."""
    kind = type("Stressed", (Coarse,), {"stress": stress})
    trials = [[each, []] for each in words[:-1]] + [[words[-1], ["--no-deadlock"] * (model.suffix == ".pml")]]
    if "system sync" in model.text:
        return {"unusable"}
    with tempfile.TemporaryDirectory() as folder:
        searches = kind(args.cairn, folder, model, set())
        for trial in trials:
            try:
                searches.compare_forced(*trial)
            except Unusable:
                return {"unusable"} if trial is trials[0] else searches.notes
            except Failure as failure:
                print(f"FAIL seed {seed} with CAIRN_SYMBOLIC={kind.stress},{trial[0]}:", flush=True)
                print(run.shrunk(args, folder, model, ("compare_forced", trial), failure, kind), flush=True)
                return {"failed"}
    return searches.notes


def test(args, seed):
    return compare(args, seed, model_of(seed), STRESS[seed % len(STRESS)], ["ranges", "sets", "ranges,sets"])


if __name__ == "__main__":
    sys.exit(engines.main(test, MIN_SHARES))
