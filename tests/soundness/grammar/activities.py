#!/usr/bin/env python3
"""Runs the plain command on the random models of run.py with several numbers of cores, and with scaled thresholds.

    activities.py [--cairn PROGRAM] [--count N] [--first SEED] [--jobs N] [--keep-going] [--no-shrink]

Verdicts must agree with the unreduced search and trails must replay, whichever search is made to win. With little
memory a property may also stay undecided. The explicit engine must give the same answer twice.
"""
import sys
import tempfile

import engines
import run
from model import Model
from searches import Failure, Unusable

CORES = [1, 2, 3, 8, 64]
# The first of each pair is for CAIRN_WINNER, and the second for CAIRN_SYMBOLIC.
WINNERS = [(None, ""), ("main", "last"), ("plain", "last"), ("probe", "last"), ("reversed_probe", "last"),
           ("random_probe", "last"), ("short_probes", "last"), ("turns", "last"), ("spare_turns", "last"),
           ("spare_probes", "last"), ("main", "first"),
           *(("main", f"first,crowd,winner={order}") for order in range(5)),
           ("main", "first,crowd,ranges,winner=coarse")]
# The stacks of the threads take up much of these, and from a quarter on no slice runs beside the leader.
LITTLE_MEMORY = ["12M", "24M", "28M", "32M", "48M"]
MIN_SHARES = {"won by a probe": 0.1, "won by a main search": 0.1, "won by sets": 0.05, "spare cores": 0.1,
              "repeated": 0.5, "decided with little memory": 0.3}


def explicit_result(answer):
    return [answer["states"], answer["events"], answer["error"], answer["totals"]["states"], answer["totals"]["events"],
            [(claim["verdict"], claim.get("stored"), claim.get("events")) for claim in answer["claims"]]]


class Activities(engines.Engines):
    scales = engines.SCALES

    def under(self, plan, compare, *arguments):
        self.plan = plan
        try:
            compare(*arguments)
        except Failure as failure:
            raise Failure(failure.kind, ["=".join(pair) for pair in plan.items()], failure) from None
        finally:
            self.plan = {}

    def compare_winner(self, plain, common, safety):
        answer = self.symbolic(common, safety, engine=())
        self.compare_claims(common, answer["claims"], plain["claims"])
        if safety and plain["verdict"] == "verified":
            self.compare_unreached(common, answer, plain)
        stage = (answer["plan"] or {}).get("stage")
        self.notes |= {"won by sets"} if answer["engine"] == "symbolic" else set()
        self.notes |= {"won by a probe"} if stage == "probe" else set()
        self.notes |= {"won by a main search"} if answer["engine"] == "explicit" and stage == "reduced" else set()
        self.notes |= {"spare cores"} if {"spare_probes", "spare_turns"} & set(answer["cpu"]["seconds"]) else set()

    def compare_repetition(self, common, safety):
        first, second = (explicit_result(self.reduced(["--engine", "explicit", *common], safety=safety)) for _ in "ab")
        if first != second:
            raise Failure("another result the second time", common, f"{first}, and then {second}")
        self.notes.add("repeated")

    def compare_little_memory(self, plain, common, safety):
        answer = self.search(common, safety=safety)
        if len(answer["claims"]) != len(plain["claims"]):  # it ended before the first search
            assert answer["verdict"] == "inconclusive", answer
            return
        for found, expected in zip(answer["claims"], plain["claims"]):
            if found["verdict"] not in ("inconclusive", None):
                self.compare_claims(common, [found], [expected])
                self.notes.add("decided with little memory")

    def compare_cores(self, seed, common, safety):
        plain = self.plain(*common, safety=safety)
        scale = {"CAIRN_SCALE": str(self.scales[seed % 7 % len(self.scales)])}
        for i, cores in enumerate(CORES):
            winner, way = WINNERS[(seed + 2 * i) % len(WINNERS)]
            plan = {**scale, "CAIRN_CPUS": str(cores), "CAIRN_SYMBOLIC": way}
            self.under({**plan, **({"CAIRN_WINNER": winner} if winner else {})},
                       self.compare_winner, plain, common, safety)
        plan = {**scale, "CAIRN_CPUS": str(CORES[seed % len(CORES)])}
        self.under(plan, self.compare_repetition, common, safety)
        memory = LITTLE_MEMORY[seed // len(CORES) % len(LITTLE_MEMORY)]
        self.under(plan, self.compare_little_memory, plain, [*common, "--memory", memory], safety)


def trials(seed, model):
    """Most models have an error soon, so they are also searched without their assertions and deadlocks."""
    yield model, ("compare_cores", [seed, [], not model.has_claims])
    if model.suffix == ".pml":
        calm = Model(model.marked.replace("assert(", "_ = ("), ".pml")
        yield calm, ("compare_cores", [seed, ["--no-deadlock"], not model.has_claims])


def test(args, seed):
    notes = set()
    whole = run.FAMILIES[engines.FAMILIES[seed % len(engines.FAMILIES)]](seed, None)
    if "system sync" in whole.text:
        return {"unusable"}
    with tempfile.TemporaryDirectory() as folder:
        for model, trial in trials(seed, whole):
            try:
                getattr(Activities(args.cairn, folder, model, notes), trial[0])(*trial[1])
            except Unusable:
                return notes or {"unusable"}
            except Failure as failure:
                print(f"FAIL seed {seed}:", flush=True)
                print(run.shrunk(args, folder, model, trial, failure, Activities), flush=True)
                return {"failed"}
    return notes


if __name__ == "__main__":
    sys.exit(engines.main(test, MIN_SHARES))
