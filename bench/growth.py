#!/usr/bin/env python3
"""How the time and memory before the search grow with the size of a model.

    bench/growth.py [--cairn PROGRAM] [--runs N] [KIND...]

Each kind of tests/faults/inputs/grow.py is generated in two sizes and searched for one state, without reduction and
with --reduce auto. The table has the least CPU time of the runs and the peak memory of the larger model, and their
ratios to those of the smaller one, after subtracting what an empty model takes.
"""
import argparse
import json
import os
import resource
import subprocess
import sys
import tempfile
from pathlib import Path

GROW = Path(__file__).resolve().parent.parent / "tests/faults/inputs/grow.py"
# The second model is ten times as large as the first; that of `inline` eight times.
SIZES = {"statements": (10000, 100000), "options": (5000, 50000), "atomic": (2000, 20000), "proctypes": (25, 250),
         "globals": (5000, 50000), "locals": (5000, 50000), "array": (900, 9000), "matrix": (79, 250),
         "channel": (800, 8000), "inline": (13, 16), "macro": (19, 190), "unless": (95, 300),
         "dve": (2000, 20000), "net": (6000, 60000)}
ENDINGS = {"dve": ".dve", "net": ".pnml"}
Cost = tuple[float, float]  # seconds, MiB


def cpu_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def prepare(cairn: str, model: Path, reduction: str) -> Cost:
    before = cpu_seconds()
    done = subprocess.run([cairn, "check", str(model), "--max-visits", "1", "--compiler", "tcc", "--reduce", reduction,
                           "--trail", os.devnull, "--json", "-"], capture_output=True, text=True, check=False)
    seconds = cpu_seconds() - before
    if done.returncode not in (0, 1, 3) or "error:" in done.stderr:
        sys.exit(f"{model.name}: {done.stderr}")
    return seconds, json.loads(done.stdout)["memory"]["peak_resident"] / 2**20


def generate(folder: Path, kind: str, size: int) -> Path:
    path = folder / f"{kind}-{size}{ENDINGS.get(kind, '.pml')}"
    path.write_bytes(subprocess.check_output([sys.executable, str(GROW), kind, str(size)]))
    return path


def cells(empty: Cost, small: Cost, large: Cost) -> list[str]:
    time = f"{(large[0] - empty[0]) / (small[0] - empty[0]):.0f}" if small[0] - empty[0] > 0.003 else "-"
    memory = f"{(large[1] - empty[1]) / (small[1] - empty[1]):.0f}" if small[1] - empty[1] > 1 else "-"
    return [f"{large[0]:.2f}", time, f"{large[1]:.0f}", memory]


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn")
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("kinds", nargs="*", default=list(SIZES))
    args = parser.parse_args()
    print("| Kind | N | Seconds | Ratio | MiB | Ratio | `auto`: seconds | Ratio | MiB | Ratio |")
    print("| --- |" + " --: |" * 9)
    with tempfile.TemporaryDirectory() as folder:
        for kind in args.kinds:
            models = [generate(Path(folder), kind, size) for size in (1, *SIZES[kind])]
            row = [kind, "{:,} to {:,}".format(*SIZES[kind])]
            for reduction in ("none", "auto"):
                row += cells(*(min(prepare(args.cairn, m, reduction) for _ in range(args.runs)) for m in models))
            print("| " + " | ".join(row) + " |", flush=True)


if __name__ == "__main__":
    main()
