#!/usr/bin/env python3
"""Compares the verdicts under --unfair with those of exempt_models.py, in both engines and with the reductions.

    exempt.py [--cairn PROGRAM] [--count N] [--first SEED] [--jobs N] [--keep-going]
"""
import itertools
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

import engines
from exempt_models import Graph, Model, TooLarge

MOST_STATES = 1500
MIN_SHARES = {"verified": 0.2, "violated": 0.2, "--unfair decides": 0.1, "fairness decides": 0.03, "lasso on sets": 0.2,
              "proof on sets": 0.15, "renamed": 0.01, "shared slot": 0.05}
SMALL = {"CAIRN_SCALE": "1000000"}


def searches(seed, fairness):
    """Pairs of options and environment."""
    yield ["--plan", "none"], {}
    yield ["--engine", "symbolic"], {}
    yield ["--reduce", "auto", "--no-audit"], {}
    yield ["--reduce", "symmetry,merge,dead", "--no-audit"], {}
    if fairness == "weak":
        yield ["--reduce", "por", "--check", "por"], {}
    yield [([], SMALL), (["--engine", "explicit"], SMALL),
           ([], {**SMALL, "CAIRN_CPUS": "2", "CAIRN_SYMBOLIC": "first"})][seed // 2 % 3]


def small_model(seed):
    for attempt in itertools.count():
        try:
            return Graph(Model(f"{seed}.{attempt}"), MOST_STATES)
        except TooLarge:
            continue


def compare(cairn, folder, command, environment, expected):
    """Returns notes. `cairn trail` refuses a cycle that is not as fair as its file says."""
    def call(*words):
        done = subprocess.run([cairn, *words], cwd=folder, env=dict(os.environ, **environment), text=True,
                              capture_output=True, timeout=300, check=False)
        assert "internal error" not in done.stderr and "the audit has found" not in done.stderr, done.stderr
        return done
    done = call(*command, "--json", "-", "--force", "--trail", "m.trail")
    assert done.returncode in (0, 1), (done.returncode, done.stderr, done.stdout[:600])
    answer = json.loads(done.stdout)
    assert answer["verdict"] == expected, f"{answer['verdict']}, but the oracle says {expected}"
    if expected == "violated":
        assert (replayed := call("trail", command[1], "m.trail")).returncode == 0, replayed.stderr
    notes = {"renamed"} if "symmetry,merge,dead" in command and (answer["symmetry"] or {}).get("classes") else set()
    if "symbolic" in command:
        notes.add("proof on sets" if expected == "verified" else "lasso on sets")
    return notes


def test(args, seed):
    graph, fairness = small_model(seed), ["weak", "strong"][seed % 2]
    model, holds = graph.model, graph.holds(fairness, graph.model.exempt)
    expected, name = "verified" if holds else "violated", "m.dve" if model.is_dve else "m.pml"
    notes = {expected}
    if holds != graph.holds(fairness, []):
        notes.add("--unfair decides")
    if holds != graph.holds(fairness, {p.name for state in graph.states for p in state.processes}):
        notes.add("fairness decides")
    if len({p.name in model.exempt for state in graph.states for p in state.processes[2:3]}) > 1:
        notes.add("shared slot")
    common = ["check", name, "--ltl", model.formula(), "--fairness", fairness,
              *(f"--unfair={process}" for process in model.exempt)]
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, name).write_text(model.text())
        for options, environment in searches(seed, fairness):
            try:
                notes |= compare(args.cairn, folder, common + options, environment, expected)
            except AssertionError as failure:
                print(f"FAIL seed {seed}: {environment} {common + options}: {failure}\n{model.text()}", flush=True)
                return {"failed"}
    return notes


if __name__ == "__main__":
    sys.exit(engines.main(test, MIN_SHARES))
