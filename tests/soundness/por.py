#!/usr/bin/env python3
"""A reduction keeps deadlocks, errors, and which statements are reached.

    por.py [--cairn PROGRAM] [--reduce NAMES]… [--most STATES] [--turns] [MODEL|FOLDER…]

Each model is searched plainly, once, and with each --reduce NAMES (por) in all WAYS: the verdict, the number of deadlocks,
whether there are errors that are no deadlocks, and the statements that are never reached must be the
same, and states at most as many. A counterexample must be found again (the program replays it). Models
that are rejected, or too large, are named and left out. --most: also all reference models of at most that many
states, and the small cases. --turns: of WAYS only the first two, and one of the others, which take turns.
All reductions but the first then get one of these three.
"""
import argparse
import collections
import json
import os
import shlex
import subprocess
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
import figures  # noqa: E402
import models as reference  # noqa: E402
import sample  # noqa: E402
from reference import CASES  # noqa: E402

WAYS = [["--order", "dfs"], ["--order", "bfs"], ["--order", "bfs", "--store", "tree"], ["--order", "random"],
        ["--order", "bbfs:7"]]


class Faults(list):
    """What is wrong, printed as it is found: who looks for a first fault need not wait."""

    def append(self, fault):
        print("FAIL " + fault, flush=True)
        super().append(fault)


def run(faults, cairn, words, *more):
    """The figures, or None if there are none to compare."""
    command = [cairn, "check", *words, "--json", "-", "--trail", "/dev/null", "--compiler", "tcc", *more]
    done = subprocess.run(command, capture_output=True, text=True, timeout=200, check=False)
    answer = json.loads(done.stdout) if done.stdout else {"verdict": "rejected"}
    if done.returncode not in (0, 1, 2, 3) or (not done.stdout and done.returncode != 2):
        faults.append(f"{words} {more}: crash, exit status {done.returncode}: {done.stderr.strip()[:400]}")
    if answer["verdict"] == "rejected" or answer.get("limit"):
        return None
    for complaint in figures.complaints(answer, done.returncode):
        faults.append(f"{words} {more}: {complaint}")
    if "internal error" in done.stderr or "the audit has found a fault" in done.stderr:
        faults.append(f"{words} {more}: {done.stderr.strip()}")
    return answer


KEPT = ("--invariant", "--send-full", "--end-queues", "-D", "--define")  # of what a model says how it is run


def options_of(model):
    """The options at the head of a model that change what it means."""
    with open(model, encoding="utf-8", errors="replace") as f:
        line = next((x for x in f if x.startswith("// options:")), "// options:")
    words = shlex.split(line.partition(":")[2])
    return [w for i, w in enumerate(words) if w.startswith(KEPT) or (i > 0 and words[i - 1] in KEPT)]


def facts(answer, exact):
    """What must not depend on the reduction; of deadlocks that differ in dead variables alone one is left."""
    deadlock = ("deadlock", "invalid-end-state")
    kind = (answer["error"] or {}).get("kind")
    counted = answer["errors"] - answer["deadlocks"] if kind in deadlock else answer["errors"]
    return {"verdict": answer["verdict"], "deadlocks": answer["deadlocks"] if exact else answer["deadlocks"] > 0,
            "other errors": counted > 0 and (kind not in deadlock or answer["errors"] > answer["deadlocks"]),
            "unreached": sorted((u["line"], u["column"], u["text"]) for u in answer.get("unreached") or [])}


def chosen(args):
    models = []
    for path in args.models:
        inside = sorted(os.listdir(path)) if os.path.isdir(path) else []
        models += [[os.path.join(path, f)] for f in inside if f.endswith((".dve", ".pml"))] or [[path]]
    if args.most is not None:
        args.dve = args.promela = args.most
        models += [words for _, words, _ in reference.models(args)]
        models += [[str(path)] for path in sorted(CASES.glob("*.pml"))]
    return models


def compare(faults, cairn, words, plain, reduce, way):
    """Whether the reduced search has fewer states."""
    way, exact = ["--reduce", reduce, *way], "dead" not in reduce
    por = run(faults, cairn, words, "--keep-going", *way)
    if por is None:
        faults.append(f"{words} {way}: no answer")
        return False
    for what, value in facts(plain, exact).items():
        if facts(por, exact)[what] != value:
            faults.append(f"{words} {way}: {what} {facts(por, exact)[what]}, not {value}")
    if por["states"]["stored"] > plain["states"]["stored"]:
        faults.append(f"{words} {way}: more states")
    if plain["errors"]:
        run(faults, cairn, words, *way)
    return por["states"]["stored"] < plain["states"]["stored"]


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn")
    parser.add_argument("--reduce", action="append")
    parser.add_argument("--most", type=int)
    parser.add_argument("--turns", action="store_true")
    parser.add_argument("models", nargs="*")
    args = parser.parse_args()
    if args.most is not None and reference.skips():
        return 77
    faults, tested, passed, searches, smaller = Faults(), 0, 0, collections.Counter(), collections.Counter()
    models = chosen(args)
    for words in models:
        words, before = [*words, *options_of(words[0]), "--property", "safety"], len(faults)
        plain = run(faults, args.cairn, words, "--keep-going")
        if plain is None:
            print("left out:", words[0])
            continue
        tested += 1
        for turn, way in enumerate([*WAYS[:2], WAYS[2 + tested % (len(WAYS) - 2)]] if args.turns else WAYS):
            for i, reduce in enumerate(args.reduce or ["por"]):
                if args.turns and i > 0 and (i + turn + tested // 3) % 3 > 0:
                    continue
                searches[reduce] += 1
                smaller[reduce] += compare(faults, args.cairn, words, plain, reduce, way)
        passed += len(faults) == before
    for reduce, n in smaller.items():
        print(f"{reduce}: {n} of {searches[reduce]} searches with fewer states")
        if tested >= 20 and 10 * n < searches[reduce]:
            faults.append(f"{reduce}: hardly any search had fewer states")
    return sample.conclude(passed, len(faults), len(models) - tested, share=0.85)


if __name__ == "__main__":
    sys.exit(main())
