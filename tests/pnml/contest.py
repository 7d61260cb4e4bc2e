#!/usr/bin/env python3
"""Asks the questions of tables/contest.tsv or contest-all.tsv, and reports how many are answered.

    contest.py [--cairn PROGRAM] [--table contest|contest-all] [--only ctl|large] [--examinations NAME,…]
               [--time SECONDS] [--options WORDS] [--verbose] [--tsv FILE] [NET…]

Each examination of a large net gets the plain command with --time (default 5), and with --options if those are given.
No answer may contradict the contest's verdict. The CTL formulas of contest.tsv are about small nets, have no time
limit, and must all be answered. An examination is chosen by the beginning of its name, as in
--examinations CTL,StateSpace. --tsv gets the number of questions about large nets that each technique answered.
"""
import collections
import os
import subprocess
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from reference import SHARED, arguments, read_verdicts  # noqa: E402

OPEN = "CANNOT_COMPUTE"


def ask(args, kind, instance, examination):
    """By formula: the answer, and the technique."""
    folder = os.path.join(SHARED, "models", "pnml", "contest", instance)
    file = os.path.join(folder, examination + ".xml")
    command = [args.cairn, "check", os.path.join(folder, "model.pnml"), "--quiet",
               "--queries", file if os.path.exists(file) else examination, *args.options.split()]
    limit = [] if kind == "ctl" else ["--time", args.time]
    done = subprocess.run(command + limit, capture_output=True, text=True, timeout=3600, check=False)
    assert done.returncode in (0, 3), "%s %s: status %d: %s" % (instance, examination, done.returncode, done.stderr)
    return {w[1]: (w[2], w[-1]) for w in map(str.split, done.stdout.splitlines())
            if w[:1] in (["FORMULA"], ["STATE_SPACE"]) and len(w) > 2}


def chosen(args):
    """By kind, net and examination: the verdict of each formula."""
    runs = collections.defaultdict(dict)
    for row in read_verdicts(args.table + ".tsv"):
        kind = "ctl" if args.table == "contest" and row["examination"].startswith("CTL") else "large"
        if (args.only in ("", kind) and row["examination"].startswith(tuple(args.examinations.split(",")))
                and (not args.nets or any(name in row["instance"] for name in args.nets))):
            runs[kind, row["instance"], row["examination"]][row["formula"]] = row["verdict"]
    return runs


def main():
    args = arguments("nets", table="contest", only="", examinations="", time="5", options="", tsv="")
    passed, failed, large = 0, 0, collections.Counter()
    known, answered = collections.Counter(), collections.Counter()
    for (kind, instance, examination), verdicts in chosen(args).items():
        got, own = ask(args, kind, instance, examination), collections.Counter()
        for formula, verdict in verdicts.items():
            answer, technique = got.get(formula, got.get(examination, (OPEN, OPEN)))
            own[OPEN if answer == OPEN else technique] += 1
            known[examination] += verdict != "?"
            answered[examination] += answer == verdict
            passed += answer == verdict
            if answer != verdict and verdict != "?" and (answer != OPEN or kind == "ctl"):
                failed += 1
                print("FAIL %s %s: %s, not %s" % (instance, formula, answer, verdict), flush=True)
            elif answer == OPEN and args.verbose:
                print("  open %s: %s" % (formula, verdict))
        large.update(own if kind == "large" else {})
        if args.verbose:
            print(instance, examination, dict(own), flush=True)
    for examination, n in sorted((+known).items()):
        share = 100 * answered[examination] / n
        print("%-24s %4d of %4d with a known verdict, %3.0f %%" % (examination, answered[examination], n, share))
    if large:
        n = sum(large.values())
        print("large nets: %d of %d questions answered: %s" % (n - large[OPEN], n, dict(large)))
    if args.tsv:
        with open(args.tsv, "w", encoding="utf-8") as tsv:
            tsv.write("technique\tquestions\n" + "".join("%s\t%d\n" % row for row in large.most_common()))
    print("%d passed, %d failed" % (passed, failed))
    return 1 if failed or not passed else 0


if __name__ == "__main__":
    sys.exit(main())
