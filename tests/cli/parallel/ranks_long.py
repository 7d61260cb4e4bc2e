#!/usr/bin/env python3
"""--mpi on the reference models: their counts with 2, 3 and 4 ranks, and after a rank was killed.

    ranks_long.py --cairn BUILD/cairn --source SOURCE_ROOT [counts] [kills]
"""

import importlib.util
import os
import random
import signal
import sys
import time

import mpirun
from harness import main
from mpirun import check, finish, signal_rank, start
from readiness import wait_until
from reference import ROOT, SHARED, read_table, skips

EACH, LEAST, KILLS = 20, 1000, 20


def suite(path):
    spec = importlib.util.spec_from_file_location("suite", os.path.join(ROOT, "tests", path))
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


def dve():
    """Arguments, states and events of each model, as in the other languages."""
    for path, want in suite("counts/run.py").read_reference().values():
        if "edges" in want:
            yield [path], want["states"], want["edges"]


def promela():
    known = suite("promela/counts.py").KNOWN
    for row in read_table("promela-unreduced.tsv"):
        path = os.path.join(SHARED, "models", "promela", row["file"])
        if row["file"] in known or row["first_error_kind"].startswith("runtime:"):
            continue
        with open(path, "rb") as file:
            text = file.read()
        if b"c_code" not in text and b"c_expr" not in text:
            yield [path, *row["defines"].split()], int(row["states"]), int(row["transitions"]) - 1


def pnml():
    nets = suite("pnml/counts.py")
    for row in read_table("pnml.tsv"):
        want = nets.wanted(row)
        if row["file"] not in nets.KNOWN and want["states"] and want["arcs"]:
            yield [os.path.join(SHARED, "models", "pnml", row["file"])], want["states"], want["arcs"]


def smallest(models, least, n):
    return sorted((model for model in models if model[1] >= least), key=lambda model: model[2])[:n]


def check_counts(t):
    models = [model for language in (dve, promela, pnml) for model in smallest(language(), LEAST, EACH)]
    assert len(models) == 3 * EACH, len(models)
    for i, (words, states, events) in enumerate(models):
        for n in [2, 3, 4]:
            answer = check(t, n, *words, "--property", "safety", "--keep-going", "--trail", os.devnull,
                           status=None, tcp=(i + n) % 2 == 0)
            got = answer["states"]["stored"], answer["events"], answer["parallel"]["ranks"]
            assert got == (states, events, n), (words, n, got, states, events)
    sizes = [model[1] for model in models]
    print(f"{len(models)} models of {min(sizes)} to {max(sizes)} states have their counts with 2, 3 and 4 ranks")


def check_kills(t):
    """Checkpoints follow each other without a break, so most kills hit one that is being written."""
    chance = random.Random(1)
    models = smallest(dve(), 100000, 5)
    for i in range(KILLS):
        (words, states, events), n, file = models[i % len(models)], 2 + i % 3, f"c{i}"
        process = start(t, [n, *words, "--checkpoint", file + ",0.000001"], tcp=i % 2 == 0)
        wait_until(process, (t.folder / file).exists)
        time.sleep(chance.uniform(0, 0.05))
        signal_rank(process, chance.randrange(n), signal.SIGKILL)
        out, _ = finish(process, None)
        assert process.returncode not in (0, 1) and "verified" not in out, (words, out)
        answer = check(t, n, *words, "--resume", file, "--trail", os.devnull, status=None)
        assert (answer["states"]["stored"], answer["events"]) == (states, events), (words, n, answer)
    print(f"{KILLS} runs lost a rank and were resumed with the right counts")


if __name__ == "__main__":
    mpirun.skip_without_mpi()
    if skips():
        sys.exit(77)
    sys.exit(main(globals()))
