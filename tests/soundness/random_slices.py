#!/usr/bin/env python3
"""Compares slicing, or the removal of ended processes, with the unreduced search on random Promela models.

    random_slices.py slice|calls [--cairn PROGRAM] [--count N] [--first SEED] [--jobs N] [--show]

Models are drawn until the reduction has saved states in --count of them. In each of those, the verdicts for safety and
two formulas must be the same under `--plan none`, `--reduce auto` and the plan, with one and two threads, and the
trails must replay. In all models of up to 5,000 states the self-check must pass, and the reduction must preserve errors
and unreached statements. Larger ones are not counted.
"""
import argparse
import glob
import itertools
import json
import os
import random
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor

from pairs import has_faults, safety_result
from slice_models import calls_model, slice_model

MODELS = {"slice": slice_model, "calls": calls_model}
TURNS = [["--order", "dfs"], ["--store", "tree"], ["--store", "collapse"], ["--store", "comback"], [],
         ["--store", "automaton"]]


class Failure(Exception):
    pass


def run(cairn, folder, *words):
    done = subprocess.run([cairn, *words], cwd=folder, capture_output=True, text=True, timeout=200, check=False)
    # A formula stays open if an atomic sequence can loop forever. The reduced searches must say the same.
    is_endless = done.returncode == 3 and "in an atomic sequence forever" in done.stdout and \
        json.loads(done.stdout)["limit"] is None
    if (done.returncode not in (0, 1) and not is_endless) or "internal error" in done.stderr:
        raise Failure(f"{' '.join(words)}: status {done.returncode}\n{done.stderr}")
    return done


def search(cairn, folder, *options):
    for trail in glob.glob(os.path.join(folder, "*.trail")):
        os.remove(trail)
    done = run(cairn, folder, "check", "m.pml", "--time", "60", "--json", "-", "--compiler", "tcc", *options)
    return json.loads(done.stdout)


def verdicts(answer, expected):
    """A claim need not follow the runs that lead to a fault, so only safety is compared in a model that has one."""
    found = [claim["verdict"] for claim in answer["claims"]]
    return found[:1] if has_faults(expected) else found


def replay(cairn, folder, answer):
    for claim in answer["claims"]:
        if claim["verdict"] == "violated":
            run(cairn, folder, "trail", "m.pml", claim["trail"])


def is_large(cairn, folder):
    command = [cairn, "check", "m.pml", "--property", "safety", "--keep-going", "--max-states", "5000", "--json", "-"]
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, timeout=200, check=False)
    return json.loads(done.stdout)["limit"] is not None


def compare(args, folder, seed):
    """Returns the verdicts, or None if the model is too large or the reduction does not apply."""
    one, two = ("1", "2") if seed % 2 else ("2", "1")
    if is_large(args.cairn, folder):
        return None
    safety, alone = (search(args.cairn, folder, option, args.reduction, "--property", "safety", "--keep-going")
                     for option in ("--check", "--reduce"))
    if safety_result(alone, False) != safety_result(safety, False):
        raise Failure(f"{safety_result(alone, False)}, but without reduction {safety_result(safety, False)}")
    if alone["states"]["stored"] == safety["states"]["stored"]:
        return None
    expected = verdicts(search(args.cairn, folder, "--plan", "none"), safety)
    turn = TURNS[seed // 2 % len(TURNS)] if one == "1" else []
    for options in (["--reduce", "auto", "--threads", one, *turn], ["--plan-after", "1", "--threads", two]):
        if "--store" in options:
            options += ["--property", "safety"]
        answer = search(args.cairn, folder, *options)
        found = [answer["verdict"]] if "--store" in options else verdicts(answer, safety)
        if found != expected[:len(found)]:
            raise Failure(f"{' '.join(options)}: {found}, but without reduction {expected}")
        if "--store" not in options and (options[0] == "--reduce") == (seed % 4 < 2):
            replay(args.cairn, folder, answer)
    return expected


def test(args, seed):
    with tempfile.TemporaryDirectory() as folder:
        with open(os.path.join(folder, "m.pml"), "w", encoding="utf-8") as file:
            file.write(MODELS[args.reduction](random.Random(seed)))
        try:
            return compare(args, folder, seed)
        except Failure as failure:
            print(f"FAIL seed {seed}: {failure}", flush=True)
            return "failed"


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("reduction", choices=MODELS)
    parser.add_argument("--cairn", default="build/cairn", type=os.path.abspath)
    parser.add_argument("--count", type=int, default=100)
    parser.add_argument("--first", type=int, default=1)
    parser.add_argument("--jobs", type=int, default=1)
    parser.add_argument("--show", action="store_true")
    args = parser.parse_args()
    if args.show:
        print(MODELS[args.reduction](random.Random(args.first)))
        return 0
    seeds, results, drawn = itertools.count(args.first), [], 0
    with ThreadPoolExecutor(args.jobs) as pool:
        while len(results) < args.count and drawn < 8 * args.count + 40:
            batch = list(itertools.islice(seeds, args.count - len(results)))
            drawn += len(batch)
            results += [r for r in pool.map(lambda seed: test(args, seed), batch) if r is not None]
    passed = [r for r in results if r != "failed"]
    for name, found in (("safety", [r[0] for r in passed]), ("formulas", [v for r in passed for v in r[1:]])):
        print(f"{name}: {found.count('verified')} verified, {found.count('violated')} violated")
    print(f"{args.reduction} applied to {len(results)} of {drawn} models")
    print(f"{len(passed)} passed, {args.count - len(passed)} failed")
    return 0 if len(passed) == args.count else 1


if __name__ == "__main__":
    sys.exit(main())
