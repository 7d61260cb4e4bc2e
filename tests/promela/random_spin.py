#!/usr/bin/env python3
"""Small random Promela models: Spin beside Cairn.

    random_spin.py [--cairn PROGRAM] [--count N] [--first SEED] [--jobs N] [--self-check] [--keep FOLDER]

Each model is searched by the verifier that `spin -a -o1 -o2 -o3` makes, with all
reductions off, and by cairn; compared are stored states, transitions (events + 1) and
whether there are errors; where there are model errors after which Spin goes on, only that.
Cairn runs with --spin, for the differences that are known. Models
that Spin refuses, and those too large for spin_answers.py, are left out. --keep writes what differs into a folder.
"""
import argparse
import concurrent.futures
import json
import os
import shutil
import subprocess
import sys
import tempfile

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, HERE)
sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from figures import complaints as contradictions  # noqa: E402
import random_model  # noqa: E402
import sample  # noqa: E402
import spin_answers  # noqa: E402
from spin_answers import MISUSE, run  # noqa: E402


def ask_spin(text):
    """(states, transitions, errors, model errors), or None with the reason."""
    found = spin_answers.search("safety", text, "-DSAFETY -DNOFAIR -DVECTORSZ=8192", "-m200000 -c0")
    if isinstance(found, str) or "aborted" in found.notes:
        return None, "spin: %s" % (found,)
    return (*found[:3], [note for note in found.notes if note in MISUSE]), ""


def ask_cairn(cairn, folder, extra):
    p = run([cairn, "check", "m.pml", "--spin", "--warn", "no-spin", "--keep-going", "--trail", os.devnull, "--json", "-", *extra], folder)
    is_complete = p.returncode in (0, 1) or "no error was found, but steps change C memory" in p.stdout
    if not is_complete or "{" not in p.stdout:
        return None, "cairn: exit status %d: %s" % (p.returncode, p.stderr.strip()[:400])
    j = json.loads(p.stdout[p.stdout.index("{"):])
    wrong = contradictions(j, p.returncode)
    if wrong:
        return None, "cairn: " + "; ".join(wrong)
    kind = (j.get("error") or {}).get("kind")
    return (j["states"]["stored"], j["events"] + 1, j["errors"], kind), ""


def compare(args, seed):
    """(seed, verdict, sentence)"""
    text = random_model.Model(seed).text()
    with tempfile.TemporaryDirectory() as folder:
        path = os.path.join(folder, "m.pml")
        with open(path, "w", encoding="ascii") as f:
            f.write(text)
        answer = compare_counts(args, folder, text)
        if answer[0] == "differs" and args.keep:
            os.makedirs(args.keep, exist_ok=True)
            shutil.copy(path, os.path.join(args.keep, "%d.pml" % seed))
    return (seed, *answer)


def misuse_found(cairn, folder, want, extra):
    """Cairn finds one of the model errors that Spin does, or another error first."""
    p = run([cairn, "check", "m.pml", "--spin", "--warn", "no-spin", "--trail", os.devnull, *extra], folder)
    verdict = p.stdout.partition("\n")[0]
    if p.returncode == 1 and ("model error" not in verdict or any(k in verdict for k in want[3])):
        return ""
    return "spin %s, cairn: %s" % (want, p.stdout[:200])


def compare_counts(args, folder, text):
    want, why = ask_spin(text)
    if want is None:
        return "left out", why
    for order in ("bfs", "dfs"):
        extra = ["--order", order] + (["--self-check"] if args.self_check and order == "bfs" else [])
        try:
            got, why = ask_cairn(args.cairn, folder, extra)
        except subprocess.TimeoutExpired:
            got, why = None, "cairn: no end"
        if got is None:
            return "differs", why
        if want[3] and got[2] > 0:
            got = misuse_found(args.cairn, folder, want, extra)
            if got:
                return "differs", got
            continue
        if got[:2] != want[:2] or (got[2] > 0) != (want[2] > 0):
            return "differs", "%s: spin %s, cairn %s (states, transitions, errors)" % (order, want, got)
    return "same", ""


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn")
    parser.add_argument("--count", type=int, default=200)
    parser.add_argument("--first", type=int, default=1)
    parser.add_argument("--jobs", type=int, default=2)
    parser.add_argument("--self-check", action="store_true")
    parser.add_argument("--keep")
    parser.add_argument("--verbose", action="store_true")
    args = parser.parse_args()
    args.cairn = os.path.abspath(args.cairn)
    count = {"same": 0, "differs": 0, "left out": 0}
    with concurrent.futures.ThreadPoolExecutor(args.jobs) as pool:
        seeds = range(args.first, args.first + args.count)
        for seed, verdict, sentence in pool.map(lambda s: compare(args, s), seeds):
            count[verdict] += 1
            if verdict == "differs" or args.verbose and sentence:
                print("%s: seed %d: %s" % (verdict.upper(), seed, sentence), flush=True)
    return sample.conclude(count["same"], count["differs"], count["left out"], share=0.7, slack=2)


if __name__ == "__main__":
    sys.exit(main())
