#!/usr/bin/env python3
"""Proofs of refinement, or of liveness under symmetry: by the plain command, and by other methods.

    bench/proofs.py [--cairn PROGRAM] [--tsv FILE] refinement|symmetry

Every command has two cores, 4 GiB and an empty compiler cache. A time is the median of three runs by the wall clock.
It takes a few minutes.
"""
import argparse
import statistics
import sys
from pathlib import Path

import commands
import public

RUNS, SECONDS = 3, 20
CASES, ORBITS = "tests/refinement/cases", "tests/faults/orbits"
# The model and the options of each check.
CHECKS = {
    "refinement": {
        "Treiber's stack, 2 threads, 4 nodes": ("models/treiber.pml", "--refines stack.pml -D K=4"),
        "Herlihy and Wing's queue, 3 threads": (f"{CASES}/hwqueue.pml", "--refines queue.pml -D T=3"),
        "sequence lock, 2 readers": (f"{CASES}/seqlock.pml", "--refines pair.pml -D R=2 -D K=3"),
        "write-through cache, 2 addresses": (f"{CASES}/cache.pml", "--refines memory.pml -D A=2 -D Q=1"),
        "two-phase commit, 7 sites": ("models/twophase.pml", "--refines commit.pml -D N=7"),
    },
    "symmetry": {
        "semaphore, 12 tasks": (f"{ORBITS}/semaphore.pml", "--claim live -D N=12"),
        "ballots, 12 proposers": (f"{ORBITS}/duel.pml", "--claim live -D N=12"),
        "MCS lock, 9 threads": (f"{ORBITS}/mcs.pml", "--claim live -D N=9"),
        "commit over lossy links, 8 sites": (f"{ORBITS}/commit.pml", "--claim live -D N=8"),
    },
}
# Each check runs as it is, and then with each of these options.
METHODS = {"refinement": ["--plan none"], "symmetry": ["--plan none", "--engine symbolic"]}
COLUMNS = ["check", "method", "engine", "states", "seconds"]


def prove(cairn: Path, model: Path, options: str) -> list[str]:
    """The engine, the states and the seconds. They are empty if the time or the memory runs out."""
    command = [*commands.on_cores(2), str(cairn), "check", "--quiet", "--json", "-", "--memory", "4G",
               "--time", str(SECONDS), *options.split()]
    times = []
    for _ in range(RUNS):
        seconds, status, output = commands.timed(command, model, 2 * SECONDS)
        answer = commands.answer_in(output)
        if status not in (0, 3) or answer is None:
            sys.exit(f"error: {model.name} {options} has ended with status {status}:\n{output[:1000]}")
        if status == 3:
            return ["", "", ""]
        times.append(seconds)
    assert answer is not None
    states = answer["states"].get("digits") or answer["states"]["stored"]
    return [answer["engine"], str(states), f"{statistics.median(times):.2f}"]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--cairn", type=Path, default="build/cairn")
    parser.add_argument("--tsv", type=Path)
    parser.add_argument("subject", choices=CHECKS)
    args = parser.parse_args()
    lines = ["\t".join(COLUMNS)]
    for name, (model, options) in CHECKS[args.subject].items():
        for method in ["", *METHODS[args.subject]]:
            figures = prove(args.cairn.resolve(), public.ROOT / model, f"{options} {method}")
            lines.append("\t".join([name, method, *figures]))
            print(lines[-1], flush=True)
    if args.tsv:
        args.tsv.write_text("\n".join(lines) + "\n", encoding="utf-8")


if __name__ == "__main__":
    main()
