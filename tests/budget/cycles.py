#!/usr/bin/env python3
"""LTL searches near their memory budget end with the right verdict or with none, never with a signal.

    cycles.py [--cairn PROGRAM] [--step MIB]

Three models run under each engine with 3 to 59 MiB more than the program itself needs.
"""
import argparse
import collections
import itertools
import json
import os
import subprocess
import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))
from budgets import with_room  # noqa: E402

DEEP = (Path(__file__).resolve().parent.parent / "faults/inputs/deep-ltl.pml").read_text()
COUNTERS = """int c[3], pad[8];
active [3] proctype P() { do :: d_step { c[_pid] < 80 -> c[_pid]++ } od }
ltl p { <> (c[0] == 80 && c[1] == 80 && c[2] == 80) }
"""
CHAIN = """int i, pad[8]; bit b;
active proctype P() { do :: d_step { i < 300000 -> i++ } :: else -> break od; do :: b = !b od }
ltl p { <> [] !b }
"""
MODELS = {"deep": (DEEP, 0), "counters": (COUNTERS, 0), "chain": (CHAIN, 1)}


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn")
    parser.add_argument("--step", type=int, default=4)
    args = parser.parse_args()
    seen = collections.Counter()
    for name, engine, mib in itertools.product(MODELS, ("ndfs", "scc", "owcty"), range(3, 60, args.step)):
        text, status = MODELS[name]
        done = subprocess.run([args.cairn, "check", "-", "--claim", "p", "--cycles", engine,
                               "--memory", with_room(args.cairn, mib),
                               "--max-states", "1200000", "--trail", os.devnull, "--json", "-"],
                              input=text, capture_output=True, text=True, timeout=600, check=False)
        if done.returncode not in (status, 3) or "internal error" in done.stderr:
            print(f"FAILED {name} {engine} +{mib}M: status {done.returncode} {done.stderr[-300:]}", flush=True)
            seen["failed"] += 1
            continue
        answer = json.loads(done.stdout)
        seen.update(["passed", answer["verdict"]] + ["migrated"] * bool(answer["moves"]))
    kinds = ("verified", "violated", "inconclusive", "migrated")
    print(", ".join(f"{seen[kind]} {kind}" for kind in kinds))
    print(f"{seen['passed']} passed, {seen['failed']} failed")
    return 1 if seen["failed"] or not all(seen[kind] for kind in kinds) else 0


if __name__ == "__main__":
    sys.exit(main())
