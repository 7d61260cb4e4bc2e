#!/usr/bin/env python3
"""Compares the claims that the symbolic engine decides with the unreduced explicit search, under each kind of fairness.

    cycles.py [--cairn PROGRAM] [--count N] [--first SEED] [--jobs N] [--keep-going] [--no-shrink]

Half of the models are small loops whose verdicts often depend on fairness; the others come from the grammars of run.py.
Verdicts must agree, and lassos must replay and be fair. Switches of CAIRN_SYMBOLIC take turns.
Under one kind of fairness, each also goes through the plain command, as in engines.py.
"""
import random
import re
import sys
import tempfile

import dve
import engines
import promela
import run
from model import Model, optional, statement
from searches import Failure, Unusable

FAIRNESS = ["none", "weak", "strong"]
MIN_SHARES = {"holds on sets": 0.2, "lasso on sets": 0.2, "finite error on sets": 0.02, "weak decides": 0.02,
              "strong decides": 0.003, "either engine first": 0.3}
FORMULAS = ["[] <> {0}", "[] <> {0}", "<> {0}", "[] ({0} -> <> {1})", "[] ({0} -> <> {1})", "<> [] {0}", "{0} U {1}",
            "([] <> {0}) -> ([] <> {1})", "([] <> {0} && [] <> {1}) -> <> [] {2}", "[] ({0} -> X {1})",
            "[] ({0} -> X <> {1})", "[] ({0} -> ({1} U {2}))"]
# It has more choices than one path of the stepper may take.
LONG = "atomic {{ do :: i < 12 -> i++ :: break od; i = 0; {} }}"


def loops(seed):
    r = random.Random(seed)
    n = r.choice([2, 2, 3])
    has_channel, has_timeout, has_long, is_blinking = (r.random() < chance for chance in (0.35, 0.2, 0.15, 0.3))
    labels = r.choice([None] * 5 + ["accept", "progress"])

    def test():
        return f"({r.choice('xyz')} {r.choice(['==', '==', '!='])} {r.randrange(2)})"

    def change():
        name = r.choice("xyz")
        return r.choice([f"{name} = {r.randrange(2)}", f"{name} = 1 - {name}", f"{name} = {r.choice('xyz')}"])

    def step():
        simple = [change(), change(), test(), "skip"]
        simple += [f"c!{r.choice('01x')}", f"c?{r.choice('yz1')}"] * 2 * has_channel
        return statement(r.choice(simple + [f"atomic {{ {r.choice(simple)}; {r.choice(simple)} }}",
                                            f"d_step {{ {test()}; {change()} }}"]
                                  + ["timeout"] * 2 * has_timeout + [LONG.format(r.choice(simple))] * 3 * has_long))

    def process(k):
        options = [step() + "".join(optional("; " + step()) for _ in range(r.choice([0, 0, 1])))
                   for _ in range(r.choice([1, 1, 2]))]
        if is_blinking:  # only strong fairness makes the first process move
            options = [f"atomic {{ x == 1 -> {change()} }}" if k == 0 else "x = 1 - x"] + options[1:]
        options[0] += f"; {labels or 'L'}: {step()}" * (k == 0)
        options += [f"{test()} -> break"] * (r.random() < 0.15)
        provided = f"provided {test()} " * (r.random() < 0.1)
        return f"active proctype P{k}() {provided}{{ do :: {' :: '.join(options)} od }}\n"

    atoms = [r.choice([test(), test(), f"P0@{labels or 'L'}"]) for _ in range(3)]
    claim = (f"// --property {'acceptance' if labels == 'accept' else 'progress'}\n" if labels
             else f"ltl f {{ {r.choice(FORMULAS).format(*atoms)} }}\n// --no-deadlock \n")
    return Model("bit x, y, z; byte i;\n" + f"chan c = [{r.choice('001')}] of {{ bit }};\n" * has_channel
                 + "".join(map(process, range(n))) + claim, ".pml")


def derived(seed):
    """The first model with a claim, without its own fairness and the assertions of its processes."""
    for k in range(100 * seed, 100 * seed + 100):
        model = (promela.general(k, "liveness"), promela.general(k), promela.replicated(k, "claims"),
                 dve.general(k))[seed // 2 % 4]
        if model.has_claims and "system sync" not in model.text:
            break
    processes, *claim = re.sub(r"// --fairness \w+", "", model.marked).split("never {", 1)
    processes = processes.replace("assert(", "_ = (") if model.suffix == ".pml" else processes
    return Model("never {".join([processes, *claim]), model.suffix)


class Cycles(engines.Engines):
    def compare_cycles(self, plan, *fairness):
        common = ["--fairness", *fairness]
        expected = self.plain(*common)["claims"]
        found = self.symbolic(["--plan", plan, *common], False)["claims"]
        self.compare_claims(["--plan", plan, *common], found, expected)
        for claim in found:
            if claim["name"] and claim["events"] == 0 and claim["verdict"] != "inconclusive":
                self.notes.add("holds on sets" if claim["verdict"] == "verified" else
                               "lasso on sets" if claim["cycle_start"] is not None else "finite error on sets")
        return [claim["verdict"] for claim in expected]


def test(args, seed):
    notes, verdicts = set(), []
    stress = "collect," * (seed // 8 % 2) + "reorder,guide" * (seed % 3 == 0) + engines.eager(seed)
    kind = type("Stressed", (Cycles,), {"stress": stress})
    model = loops(seed) if seed % 2 else derived(seed)
    with tempfile.TemporaryDirectory() as folder:
        searches = kind(args.cairn, folder, model, notes)
        for fairness in FAIRNESS:
            trial = "compare_cycles", ["none" if seed % 3 == 0 else "auto", fairness]
            try:
                verdicts.append(searches.compare_cycles(*trial[1]))
                if fairness == FAIRNESS[seed // 3 % 3]:
                    trial = "compare_plans", [engines.SCALES[seed // 2 % 4], ["--fairness", fairness], False]
                    searches.compare_plans(*trial[1])
            except Unusable:
                return {"unusable"}
            except Failure as failure:
                print(f"FAIL seed {seed} with CAIRN_SYMBOLIC={kind.stress}:", flush=True)
                print(run.shrunk(args, folder, model, trial, failure, kind), flush=True)
                return {"failed"}
    return notes | {f"{FAIRNESS[i]} decides" for i in (1, 2) if verdicts[i] != verdicts[i - 1]}


if __name__ == "__main__":
    sys.exit(engines.main(test, MIN_SHARES))
