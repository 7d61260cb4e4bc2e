#!/usr/bin/env python3
"""Compares --compiler none with the compiled model: counts, verdicts, trails, their replay, and simulations.

    interpreted.py [--cairn PROGRAM] [--states PROGRAM] [--count N] [--first SEED]
    interpreted.py [--cairn PROGRAM] [--every N] [--most STATES] GROUP...

The models are the random ones of run.py, or the files of engines_files.py. --states names test_compiled, which also
compares the two state by state.
"""
import argparse
import json
import os
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

import engines_files
import run

FAMILIES = ["promela", "collisions", "dve", "promela", "replicated-promela", "promela", "idioms", "replicated-dve"]
WAYS = [["--reduce", "auto"], ["--order", "dfs", "--warn", "truncation"], ["--reduce", "auto", "--order", "dfs"]]
KEYS = ["verdict", "limit", "states", "events", "depth", "deadlocks", "errors", "error", "unreached"]
MOST_EVENTS = 500_000  # of a search; few states can have many more, on the paths through atomic sequences
CLAIM_KEYS = ["name", "verdict", "error", "events"]


def observe(args, path, options, ways, compiler):
    """All that must not depend on the compiler, by name."""
    seen = {}
    with tempfile.TemporaryDirectory() as folder:
        def cairn(command, *words):
            done = subprocess.run([args.cairn, command, path, *words, "--compiler", compiler], cwd=folder,
                                  capture_output=True, errors="replace", timeout=300, check=False)
            assert done.returncode in range(4) and "Sanitizer" not in done.stderr, (path, words, done.stderr)
            return done

        for i, way in enumerate(ways):
            done = cairn("check", *options, *way, "--max-states", str(args.most), "--trail", f"{i}.trail",
                         "--json", "-")
            seen[f"status {i}"] = done.returncode, done.stderr
            if done.returncode != 2:
                answer = json.loads(done.stdout)
                assert answer["compiler"] in (compiler, None), answer["compiler"]
                seen.update({f"{key} {i}": answer[key] for key in KEYS})
                seen[f"claims {i}"] = [[claim.get(key) for key in CLAIM_KEYS] for claim in answer["claims"]]
        for trail in sorted(os.listdir(folder))[:3]:
            done = cairn("trail", trail)
            lines = Path(folder, trail).read_text(errors="replace").splitlines()
            seen[trail] = [line for line in lines if "--compiler" not in line], done.returncode, done.stdout
        seen["simulation"] = cairn("sim", "--seed", "1", "--steps", "60").stdout
    return seen


def compare(args, name, path, options, number):
    ways = [["--plan", "none", "--keep-going", "--property", "safety"], WAYS[number % len(WAYS)]]
    compiled = observe(args, path, options, ways, args.compiler)
    events = [compiled[key] for key in ("events 0", "events 1") if key in compiled]
    if not events or max(events) > MOST_EVENTS:
        return {"left out"}
    interpreted = observe(args, path, options, ways, "none")
    for key in [*compiled, *interpreted]:
        if compiled.get(key) != interpreted.get(key):
            print(f"FAIL {name}, {key} of {ways}:\n{compiled.get(key)!s:.1500}\n{interpreted.get(key)!s:.1500}")
            return {"failed"}
    if args.states:
        done = subprocess.run([args.states, "-i", "-n", "100", path], capture_output=True, text=True, timeout=300)
        if done.returncode == 77:  # a formula is refused, which the search for safety did not read
            return {"left out"}
        if done.returncode != 0:
            print(f"FAIL {name}: {done.stdout}{done.stderr}")
            return {"failed"}
    return {"passed", str(compiled.get("verdict 1")), *("trail" for key in compiled if key.endswith(".trail"))}


def compare_seed(args, seed):
    model = run.FAMILIES[FAMILIES[seed % len(FAMILIES)]](seed, None)
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, "m" + model.suffix)
        path.write_text(model.text)
        return compare(args, f"seed {seed}", path, model.options, seed)


def quickest_compiler(cairn):
    done = subprocess.run([cairn, "check", "-", "--compiler", "tcc", "--json", "-"], input="init { skip }", text=True,
                          capture_output=True, check=True)
    return "tcc" if json.loads(done.stdout)["compiler"] == "tcc" else "cc"


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("groups", nargs="*")
    parser.add_argument("--cairn", default="build/cairn", type=os.path.abspath)
    parser.add_argument("--states", type=os.path.abspath)
    parser.add_argument("--count", type=int, default=1000)
    parser.add_argument("--first", type=int, default=1)
    parser.add_argument("--every", type=int, default=1)
    parser.add_argument("--most", type=int, default=10000)
    args = parser.parse_args()
    args.least, args.compiler = 0, quickest_compiler(args.cairn)
    if args.groups and engines_files.skips():
        return 77
    files = [model for group in args.groups for model in engines_files.GROUPS[group](args) if model.suffix != ".pnml"]
    results = [compare(args, model, model.path, model.options, i) for i, model in enumerate(files[::args.every])]
    if not args.groups:
        results = [compare_seed(args, seed) for seed in range(args.first, args.first + args.count)]
    counts = Counter(note for notes in results for note in notes)
    print("models with: " + ", ".join(f"{note} {counts[note]}" for note in ("verified", "violated", "trail")))
    print(f"{counts['passed']} passed, {counts['failed']} failed, {counts['left out']} left out")
    return 1 if counts["failed"] or counts["passed"] < 0.7 * len(results) or not counts["trail"] else 0


if __name__ == "__main__":
    sys.exit(main())
