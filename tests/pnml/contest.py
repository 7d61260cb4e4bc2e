#!/usr/bin/env python3
"""Asks the questions of reference/contest.tsv, and reports how many are answered.

    contest.py [--cairn PROGRAM] [--only ctl|large] [--time SECONDS] [--verbose] [NET…]

Each file of formulas about a large net gets the plain command with --time (default 5). No answer may contradict the
contest's verdict. The CTL formulas are about small nets, have no time limit, and must all be answered.
"""
import collections
import os
import subprocess
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from reference import SHARED, arguments, read_table  # noqa: E402


def ask(args, instance, examination):
    """By formula: the answer, and the technique."""
    folder = os.path.join(SHARED, "models", "pnml", "contest", instance)
    file = os.path.join(folder, examination + ".xml")
    command = [args.cairn, "check", os.path.join(folder, "model.pnml"), "--quiet",
               "--queries", file if os.path.exists(file) else examination]
    limit = [] if examination.startswith("CTL") else ["--time", args.time]
    done = subprocess.run(command + limit, capture_output=True, text=True, timeout=3600, check=False)
    assert done.returncode in (0, 3), done.stderr
    return {w[1]: (w[2], w[-1]) for w in map(str.split, done.stdout.splitlines()) if w[:1] == ["FORMULA"]}


def main():
    args, runs = arguments("nets", only="", time="5"), collections.defaultdict(dict)
    for row in read_table("contest.tsv"):
        kind = "ctl" if row["examination"].startswith("CTL") else "large"
        if args.only in ("", kind) and (not args.nets or any(name in row["instance"] for name in args.nets)):
            runs[kind, row["instance"], row["examination"]][row["formula"]] = row["verdict"]
    passed, failed, large = 0, 0, collections.Counter()
    for (kind, instance, examination), verdicts in runs.items():
        got, own = ask(args, instance, examination), collections.Counter()
        for formula, verdict in verdicts.items():
            answer, technique = got.get(formula if len(verdicts) > 1 else examination, ("CANNOT_COMPUTE",) * 2)
            own[technique] += 1
            passed += answer == verdict
            if answer != verdict and verdict != "?" and (answer != "CANNOT_COMPUTE" or kind == "ctl"):
                failed += 1
                print("FAIL %s: %s, not %s" % (formula, answer, verdict), flush=True)
            elif answer == "CANNOT_COMPUTE" and args.verbose:
                print("  open %s: %s" % (formula, verdict))
        large.update(own if kind == "large" else {})
        if args.verbose:
            print(instance, examination, dict(own), flush=True)
    if large:
        n = sum(large.values())
        print("large nets: %d of %d questions answered: %s" % (n - large["CANNOT_COMPUTE"], n, dict(large)))
    print("%d passed, %d failed" % (passed, failed))
    return 1 if failed or not passed else 0


if __name__ == "__main__":
    sys.exit(main())
