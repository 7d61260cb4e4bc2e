#!/usr/bin/env python3
"""Runs --check por on models: for safety, for each of their claims, and for a formula that follows every run.

    por_conditions.py [--cairn PROGRAM] [--states N] [--every N] [--jobs N] [--threads N] [--shared] [MODEL|FOLDER...]

Each search ends after --states states. --shared adds the reference models, and --every N takes only each Nth model.
Models that Cairn rejects without the option too are counted apart.
"""
import argparse
import collections
import os
import re
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))
from por import options_of  # noqa: E402
from reference import CASES, SHARED, read_table, skips  # noqa: E402
import sample  # noqa: E402

PROMELA = ["--property", "safety,acceptance,progress"]
PROPERTIES = {".dve": ["--property", "safety", "--ltl", "<> (1 == 0)"], ".pnml": []}
SUFFIXES = (".pml", ".dve", ".pnml")
TESTED = re.compile(r"note: the reduced sets are persistent and invisible \(sets: (\d+)")


def files_in(path):
    return [path] if path.is_file() else sorted(file for file in path.rglob("*") if file.suffix in SUFFIXES)


def reference_models():
    """Promela files have many suffixes, and some need macros, so the tables name them too."""
    root = Path(SHARED, "models")
    macros = {}
    for table, column in (("promela-spin.tsv", "defs"), ("promela-defines.tsv", "defines"), ("hard.tsv", "options")):
        for row in read_table(table):
            macros[root / "promela" / row["file"]] = [word for word in row[column].split() if word.startswith("-D")]
    files = set(files_in(root) + files_in(CASES)) | set(macros)
    return [(file, macros.get(file, [])) for file in sorted(files)]


def check(args, file, options):
    """Returns the outcome, and how many searches and reduced sets were tested."""
    command = [args.cairn, "check", str(file), *options, *PROPERTIES.get(file.suffix, PROMELA), "--keep-going",
               "--max-states", str(args.states), "--memory", "3G", "--trail", os.devnull]
    done = subprocess.run([*command, "--check", "por", "--threads", str(args.threads)], capture_output=True, text=True,
                          errors="replace", timeout=900)
    if done.returncode == 2 and subprocess.run(command, capture_output=True, timeout=900).returncode == 2:
        print(f"left out: {file} is rejected")
        return "rejected", 0, 0
    gave_up = "memory ran out while" in done.stdout
    if done.returncode not in (0, 1, 3) or "internal error" in done.stderr or gave_up:
        print(f"FAIL {file}: status {done.returncode}\n{done.stdout[:200]}\n{done.stderr[-1500:]}", flush=True)
        return "failed", 0, 0
    sets = [int(n) for n in TESTED.findall(done.stderr)]
    return "passed" if sets else "not reduced", len(sets), sum(sets)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn")
    for name, default in (("states", 20000), ("every", 1), ("jobs", 1), ("threads", 1)):
        parser.add_argument("--" + name, type=int, default=default)
    parser.add_argument("--shared", action="store_true")
    parser.add_argument("models", nargs="*", type=Path)
    args = parser.parse_args()
    if args.shared and skips():
        return 77
    models = [(file, options_of(file)) for path in args.models for file in files_in(path)]
    models += reference_models() if args.shared else []
    with ThreadPoolExecutor(args.jobs) as pool:
        results = list(pool.map(lambda model: check(args, *model), models[::args.every]))
    outcomes = collections.Counter(outcome for outcome, _, _ in results)
    print(f"{sum(r[2] for r in results)} reduced sets in {sum(r[1] for r in results)} searches; "
          f"{outcomes['not reduced']} models were not reduced, and {outcomes['rejected']} rejected")
    left_out = outcomes["not reduced"] + outcomes["rejected"]
    return sample.conclude(outcomes["passed"], outcomes["failed"], left_out, share=0.5)


if __name__ == "__main__":
    sys.exit(main())
