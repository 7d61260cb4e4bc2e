#!/usr/bin/env python3
"""Compares the engines as cycles.py does, on models in which most steps are one-way and cycles are rare.

    one_way.py [--cairn PROGRAM] [--count N] [--first SEED] [--jobs N] [--keep-going] [--no-shrink]

Counters rise to a bound. One step may lead back: by wrapping, by `timeout`, through a channel or within a long atomic
sequence. Runs that end repeat their last state. A process may be exempt from fairness.
"""
import argparse
import random
import sys
import tempfile

import cycles
import engines
import run
from model import Model
from searches import Failure, Unusable

MIN_SHARES = {"holds on sets": 0.2, "lasso on sets": 0.3, "fairness decides": 0.02}
RISING = ["{0} < 3 -> {0}++", "d_step {{ {0} < 3 -> {0}++ }}", "d_step {{ {0} < {1} -> {0} = {1} }}",
          "atomic {{ {0} < 2 -> {0} = {0} + 2 }}", "d_step {{ {0} < 3 -> {0}++; {1} = 0 }}",
          "d_step {{ n > -3 -> n-- }}"]
RETURNING = ["{0}++", "{0}--", "{0} = ({0} + 1) % 3", "{0} == 3 -> {0} = 1", "atomic {{ timeout -> {0} = 0 }}",
             "d_step {{ {0} == 3 && {1} == 2 -> {0} = 2 }}", "d_step {{ {0} > 0 && {1} < 3 -> {0}--; {1}++ }}",
             "{0} == 2 -> c!{0}; {0} = 3; c?{0}", "d_step {{ {0} == 3 -> w = w + 64 }}", "{0} == 2", "{0} = 3",
             "d_step {{ n == -3 -> n = 1 }}", "d_step {{ {0} != 1 -> {0} = 2 }}",
             "atomic {{ {0} == 3; {0} = 0; do :: i < 6 -> i++ :: break od; i = 0; {0} = 2 }}"]
FORMULAS = ["<> {0}", "<> [] {0}", "<> [] {0}", "[] <> {0}", "[] ({1} -> <> {0})", "<> [] {0} || <> [] !{0}",
            "([] <> {1}) -> <> [] {0}", "[] <> ({0} -> X {0})"]


def counters(seed: int) -> Model:
    r = random.Random(seed)
    processes = [[r.choice(RISING).format(name, r.choice("xyz".replace(name, "")))] for name in "xyz"]
    for kind in RISING, RETURNING, r.choice([RISING, RETURNING]):
        r.choice(processes).append(r.choice(kind).format(*r.sample("xyz", 2)))
    text = "unsigned x : 2, y : 2, z : 2; byte i, w; short n; chan c = [1] of { byte };\n"
    for k, options in enumerate(processes):
        options += [f"{r.choice('xyz')} == 3 -> break"] * (r.random() < 0.2)
        text += f"active proctype P{k}() {{ do :: {' :: '.join(options)} od }}\n"
    atoms = [f"({r.choice('xyz')} >= {r.randint(1, 3)})" if r.random() < 0.9 else "(w + n < 0)" for _ in range(2)]
    text += ("// --property progress\n" if r.random() < 0.15
             else f"ltl f {{ {r.choice(FORMULAS).format(*atoms)} }}\n// --no-deadlock \n")
    return Model(text, ".pml")


def test(args: argparse.Namespace, seed: int) -> set[str]:
    notes: set[str] = set()
    stress = ("eager", "", "eager,collect", "eager,reorder")[seed % 4] + ",restore" * (seed % 3 == 0)
    kind = type("Stressed", (cycles.Cycles,), {"stress": stress})
    model, verdicts = counters(seed), []
    exempt = ["--unfair", f"P{seed % 3}"] * (seed % 5 < 2)
    with tempfile.TemporaryDirectory() as folder:
        searches = kind(args.cairn, folder, model, notes)
        for fairness in ["none"], [("weak", "strong")[seed // 4 % 2], *exempt]:
            trial = "compare_cycles", ["auto" if seed % 7 < 3 else "none", *fairness]
            try:
                verdicts.append(searches.compare_cycles(*trial[1]))
            except Unusable:
                return {"unusable"}
            except Failure as failure:
                print(f"FAIL seed {seed} with CAIRN_SYMBOLIC={kind.stress}:", flush=True)
                print(run.shrunk(args, folder, model, trial, failure, kind), flush=True)
                return {"failed"}
    return notes | ({"fairness decides"} if verdicts[0] != verdicts[1] else set())


if __name__ == "__main__":
    sys.exit(engines.main(test, MIN_SHARES))
