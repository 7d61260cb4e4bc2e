#!/usr/bin/env python3
"""The fences of classic algorithms, against the counts in tests/weak/fences/expected.tsv."""

import json
import sys
from pathlib import Path

from harness import main

FOLDER = Path(__file__).resolve().parents[2] / "weak/fences"


def check_the_number_of_fences(t):
    rows = [line.split("\t") for line in (FOLDER / "expected.tsv").read_text().splitlines()[2:]]
    assert rows
    for model, memory, options, count, _ in rows:
        is_bounded = model == "burns.pml"  # its waiting loop stores without a fence
        done = t.run("check", str(FOLDER / model), "--memory-model", memory, *options.split(), "--find-fences",
                     "--json", "-", status=3 if is_bounded else 0)
        answer = json.loads(done.stdout)
        allowed = range(1, int(count[2:]) + 1) if count.startswith("<=") else [int(count)]
        assert len(answer["fences"]) in allowed and not answer["doubtful_fences"], (model, memory, answer["fences"])
        assert answer["check"]["memory_model"]["bounded"] == is_bounded, (model, memory)


def check_release_acquire_proves_fenced_locks_in_a_loop(t):
    for name in "burns", "dekker", "mcs", "peterson", "szymanski":
        t.check(str(FOLDER / f"{name}.pml"), "--memory-model", "ra", "--fence", "all")


if __name__ == "__main__":
    sys.exit(main(globals()))
