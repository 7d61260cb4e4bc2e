#!/usr/bin/env python3
"""Checks the random models of run.py with --mpi, under Open MPI.

    ranks.py [--cairn PROGRAM] [--count N] [--first SEED] [--jobs N] [--keep-going] [--no-shrink]

The plan's verdicts must agree with the unreduced search of one process, and trails must replay. Unreduced counts must
be equal, also if the search is saved and resumed on another number of ranks.
"""
import os
import sys
import tempfile

import engines
import run
from model import Model
from searches import Failure, Unusable

sys.path[:0] = [os.path.join(os.path.dirname(__file__), "..", "..", folder) for folder in ("cli", ".")]
import mpirun  # noqa: E402
from loopback import confined  # noqa: E402

RANKS = [1, 2, 3, 8]
CORES = [1, 2, 3, 8, 8]  # of rank 0's host, of which the plan lends some
WAYS = ["", "last", "first"]  # for CAIRN_SYMBOLIC
# Scaled down, the plan soon leaves such small models to rank 0. The other methods keep them on all ranks.
METHODS = [[], [], ["--plan-after", "1"], ["--reduce", "auto"]]
MIN_SHARES = {"decided on ranks": 0.1, "lenders": 0.01, "won by sets": 0.05, "counted": 0.5, "resumed": 0.3}


def counts(answer):
    return [answer["states"]["stored"], answer["events"], answer["deadlocks"], answer["errors"]]


class Ranks(engines.Engines):
    ranks = 0

    def environment(self):
        return {**super().environment(), **confined(self.folder)}

    def program(self, command):
        if command != "check" or self.ranks == 0:
            return super().program(command)
        launcher = [*mpirun.MPIRUN, "--mca", "btl", "self,vader", "--bind-to", "none", "-np", str(self.ranks)]
        return [*launcher, self.cairn, command, "--mpi"]

    def on(self, ranks, plan, search, *arguments):
        self.ranks, self.plan = ranks, plan
        try:
            return search(*arguments)
        except Failure as failure:
            raise Failure(failure.kind, [f"{ranks} ranks", *("=".join(pair) for pair in plan.items())],
                          failure) from None
        finally:
            self.ranks, self.plan = 0, {}

    def compare_plan(self, plain, common, safety, method):
        answer = self.symbolic(common, safety, engine=method)
        self.compare_claims(common, answer["claims"], plain["claims"])
        self.notes |= {"won by sets"} if answer["engine"] == "symbolic" else set()
        if answer["parallel"]:
            self.notes |= {"decided on ranks"} | ({"lenders"} if answer["parallel"]["ranks"] < self.ranks else set())

    def compare_verdicts(self, seed, common, safety):
        plain = self.plain(*common, safety=safety)
        for i, ranks in enumerate(RANKS):
            plan = {"CAIRN_SCALE": str(engines.SCALES[(seed + i) % len(engines.SCALES)]),
                    "CAIRN_CPUS": str(CORES[(seed // 2 + i) % len(CORES)]),
                    "CAIRN_SYMBOLIC": WAYS[(seed // 3 + i) % len(WAYS)]}
            plan |= {"CAIRN_WINNER": "main"} if (seed // 5 + i) % 2 == 0 else {}
            method = METHODS[(seed + seed // 4 + i) % len(METHODS)]
            if "--reduce" in method and "--fairness" in self.model.options:  # which only the plan leaves to rank 0
                method = []
            if "--plan-after" in method:
                del plan["CAIRN_SCALE"]
            self.on(ranks, plan, self.compare_plan, plain, common, safety, method)

    def compare_counts(self, seed):
        plain = self.all_errors()
        first = RANKS[seed % len(RANKS)]
        second = [n for n in RANKS if n != first][seed // len(RANKS) % (len(RANKS) - 1)]
        half = ["--max-visits", str(plain["states"]["stored"] // 2 + 1), "--checkpoint", "saved,0.000001"]
        answer = self.on(first, {}, self.search, ["--keep-going", *half], None, True)
        if answer["limit"] and os.path.exists(os.path.join(self.folder, "saved")):
            answer = self.on(second, {}, self.search, ["--keep-going", "--resume", "saved"], None, True)
            self.notes.add("resumed")
        elif answer["limit"]:
            answer = self.on(second, {}, self.search, ["--keep-going"], None, True)
        if counts(answer) != counts(plain):
            raise Failure("other counts", [f"{first} and {second} ranks"], f"{counts(answer)}, not {counts(plain)}")
        self.notes.add("counted")


def trials(seed, model):
    """Most models have an error soon, so every other one is searched without its assertions and deadlocks."""
    if model.suffix == ".pml" and seed // len(engines.FAMILIES) % 2 == 0:
        calm = Model(model.marked.replace("assert(", "_ = ("), ".pml")
        yield calm, ("compare_verdicts", [seed, ["--no-deadlock"], not model.has_claims])
    else:
        yield model, ("compare_verdicts", [seed, [], not model.has_claims])
    yield model, ("compare_counts", [seed])


def test(args, seed):
    notes = set()
    whole = run.FAMILIES[engines.FAMILIES[seed % len(engines.FAMILIES)]](seed, None)
    if "system sync" in whole.text:
        return {"unusable"}
    with tempfile.TemporaryDirectory() as folder:
        for model, trial in trials(seed, whole):
            try:
                getattr(Ranks(args.cairn, folder, model, notes), trial[0])(*trial[1])
            except Unusable:
                return notes or {"unusable"}
            except Failure as failure:
                print(f"FAIL seed {seed}:", flush=True)
                print(run.shrunk(args, folder, model, trial, failure, Ranks), flush=True)
                return {"failed"}
    return notes


if __name__ == "__main__":
    mpirun.skip_without_mpi()
    sys.exit(engines.main(test, MIN_SHARES))
