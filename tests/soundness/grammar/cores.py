#!/usr/bin/env python3
"""Runs the racers of the symbolic engine side by side, and compares with the unreduced explicit search.

    cores.py [--cairn PROGRAM] [--count N] [--first SEED] [--jobs N] [--keep-going] [--no-shrink]

Each model runs on each number of CORES, with the comparisons of engines.py. The winners take turns, so that a sample
has each of them, and a free race, on each number of cores. The models are those of engines.py, cycles.py and coarse.py.
Each also goes through the plain command, and runs with so little memory that it may be left undecided, but must not
get another verdict or count.
"""
import itertools
import random
import sys
import tempfile
from pathlib import Path

import coarse
import cycles
import engines
import run
from model import Model
from searches import Failure, Unusable

sys.path.insert(0, str(Path(__file__).resolve().parents[2]))
from budgets import with_room  # noqa: E402

KINDS = ["plain", "calm", "formulas", "coarse"]
CORES = [1, 2, 3, 8, 64]
WINNERS = ["", "winner=0", "winner=1", "winner=2", "", "winner=3", "winner=4"]
STRESS = ["", "juggle", "reorder", "juggle,collect", "", "juggle,reorder,retrace"]
# MiB beyond what the program itself needs. A thread takes about 2.5, and a space about 0.5.
ROOMS = [3, 3.5, 4, 5, 6, 6.5, 8, 9, 10, 12, 16]
MIN_SHARES = {"counted": 0.1, "verified": 0.15, "violated": 0.08, "claim": 0.1, "proved coarsely": 0.04,
              "answered with little memory": 0.2}


class Crowded(engines.Engines):
    def symbolic(self, options, safety, engine=("--engine", "symbolic")):
        answer = super().symbolic(options, safety, engine)
        if any(result.get("abstraction") for result in [answer, *answer["claims"]]):
            self.notes.add("proved coarsely")
        return answer

    def compare_on(self, cores, words, common):
        self.plan = {"CAIRN_CPUS": str(cores), "CAIRN_SYMBOLIC": f"crowd,{self.stress},{words}"}
        options = ["--threads", "auto", "--plan", "auto" if "coarse" in words else "none"]
        try:
            self.compare_safety_of(options, common)
            if self.model.has_claims and not common:
                self.compare_all(options)
        except Failure as failure:
            raise Failure(failure.kind, ["=".join(pair) for pair in self.plan.items()], failure) from None

    def compare_plain_command(self, cores, words, common):
        self.plan = {"CAIRN_CPUS": str(cores), "CAIRN_SCALE": "100000",
                     "CAIRN_SYMBOLIC": f"crowd,{self.stress},{words}"}
        safety = bool(common) or not self.model.has_claims
        self.compare_claims(common, self.symbolic(common, safety, engine=())["claims"],
                            self.plain(*common, safety=safety)["claims"])

    def compare_with_little_memory(self, cores, words, mib, common):
        """Automatic threads would be few in so little memory, and --fairness takes no others."""
        self.plan = {"CAIRN_CPUS": str(cores), "CAIRN_SYMBOLIC": f"crowd,{self.stress},{words}"}
        safety = bool(common) or not self.model.has_claims
        plain = self.plain(*common, safety=safety)
        options = ["--engine", "symbolic", "--plan", "auto" if words else "none", "--force",
                   "--memory", with_room(self.cairn, mib),
                   "--threads", "auto" if "--fairness" in self.model.options else str(cores), *common]
        answer = self.search(options, safety=safety)
        if any(claim["verdict"] == "inconclusive" for claim in answer["claims"]):
            self.notes.add("out of memory")
            decided = [i for i, claim in enumerate(answer["claims"]) if claim["verdict"] != "inconclusive"]
            self.compare_claims(options, *([a["claims"][i] for i in decided] for a in (answer, plain)))
            return
        self.compare_claims(options, answer["claims"], plain["claims"])
        is_counted = safety and not words and plain["verdict"] == "verified"
        if is_counted and answer["states"]["stored"] != plain["states"]["stored"]:
            raise Failure("other counts", options, f"{answer['states']}, but {plain['states']} explicitly")
        self.notes.add("answered with little memory")


def with_formulas(seed):
    """Several late questions, which the winner shares with its helpers."""
    r = random.Random(seed)
    model = next(m for m in map(cycles.loops, itertools.count(100 * seed)) if "ltl f" in m.text)
    formulas = [r.choice(cycles.FORMULAS).format(*(f"({name} == {r.randrange(2)})" for name in r.sample("xyz", 3)))
                for _ in range(5)]
    return Model(model.marked + "".join(f"ltl g{i} {{ {f} }}\n" for i, f in enumerate(formulas))
                 + r.choice(["", "", "// --fairness weak\n", "// --fairness strong\n"]), ".pml")


def model_of(seed):
    """Most models of run.py have an error soon, so half are searched without their assertions and deadlocks."""
    kind, number = KINDS[seed % len(KINDS)], seed // len(KINDS)
    if kind == "formulas":
        return with_formulas(number), []
    family = run.FAMILIES[engines.FAMILIES[number % len(engines.FAMILIES)]]
    model = coarse.model_of(number) if kind == "coarse" else family(seed, None)
    if kind == "plain" or model.suffix != ".pml":
        return model, []
    return Model(model.marked.replace("assert(", "_ = ("), ".pml") if kind == "calm" else model, ["--no-deadlock"]


def trials(seed):
    model, common = model_of(seed)
    is_coarse = KINDS[seed % len(KINDS)] == "coarse"
    for i, cores in enumerate(CORES):
        abstraction = ["ranges", "sets", "ranges,sets"][(seed + i) % 3]
        words = f"{abstraction},winner=coarse" if is_coarse else WINNERS[(seed + i) % len(WINNERS)]
        yield model, ("compare_on", [cores, words, common])
    cores, words = CORES[seed % len(CORES)], "ranges,sets" * is_coarse
    yield model, ("compare_plain_command", [cores, words + ",first" * (seed % 3 > 0), common])
    yield model, ("compare_with_little_memory", [cores, words, ROOMS[seed % len(ROOMS)], common])


def test(args, seed):
    notes, searches = set(), None
    kind = type("Stressed", (Crowded,), {"stress": STRESS[seed // len(KINDS) % len(STRESS)]})
    with tempfile.TemporaryDirectory() as folder:
        for model, trial in trials(seed):
            if "system sync" in model.text:
                return {"unusable"}
            searches = searches or kind(args.cairn, folder, model, notes)
            try:
                getattr(searches, trial[0])(*trial[1])
            except Unusable:
                return notes or {"unusable"}
            except Failure as failure:
                print(f"FAIL seed {seed} with {searches.plan}: {failure}", flush=True)
                print(run.shrunk(args, folder, model, trial, failure, kind), flush=True)
                return {"failed"}
    return notes


if __name__ == "__main__":
    sys.exit(engines.main(test, MIN_SHARES))
