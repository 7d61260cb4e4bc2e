#!/usr/bin/env python3
"""Compares Cairn, oracle.py and axioms.py with the litmus tests of tests/tables/litmus.tsv.

    litmus.py [--cairn PROGRAM] [--every N] [--oracle-only] [NAME...]

The table has the verdicts for tso and ra, and the oracle gives those for pso. Cairn gets no options for roles.
"""
import argparse
import os
import re
import sys

import axioms
from instructions import operational_outcomes, program_of
from programs import promela
from running import MODELS, Check, Failure, conclude
from reference import read_table  # after `running`, which extends the path


def threads_of(row):
    def instruction(text):
        if text.strip() == "fence()":
            return axioms.Instruction("fence")
        target, source = map(str.strip, text.split("="))
        if source.isdigit():
            return axioms.Instruction("store", target, operand=int(source))
        return axioms.Instruction("load", source, target)
    return [[instruction(text) for text in thread.split(";")] for thread in row["threads"].split("|")]


def is_possible(row, threads, model):
    outcomes = axioms.outcomes(threads, model)
    if outcomes != operational_outcomes(threads, model):
        raise Failure("the oracle and the axioms differ")
    wanted = {(name, int(value)) for name, value in re.findall(r"(\w+)==(\d+)", row["outcome"])}
    possible = any(wanted <= set(outcome) for outcome in outcomes)
    if model in row and possible != (row[model] == "yes"):
        raise Failure("the oracle and the table differ")
    return possible


def test(args, row, model):
    threads = threads_of(row)
    program, possible, options = program_of(threads), is_possible(row, threads, model), ["--memory-model", model]
    if args.oracle_only:
        return
    check = Check(args.cairn, promela(program, False, "!" + row["outcome"]), options)
    check.expect("violated" if possible else "verified")
    if possible and check.answer["error"]["kind"] != "assertion":
        check.fail("the error is not the assertion")
    check = Check(args.cairn, promela(program, True, has_init=False),
                  [*options, "--reachable", f"_nr_pr == 0 && {row['outcome']}"])
    for claim in check.answer["claims"]:
        check.expect("verified" if possible or claim["name"] is None else "violated", claim=claim)
    check.expect("verified" if possible else "violated")


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn", type=os.path.abspath)
    parser.add_argument("--every", type=int, default=1, help="take every Nth row")
    parser.add_argument("--oracle-only", action="store_true")
    parser.add_argument("names", nargs="*")
    args = parser.parse_args()
    passed = failed = 0
    for row in read_table("litmus.tsv")[::args.every]:
        for model in MODELS if row["name"] in args.names or not args.names else ():
            try:
                test(args, row, model)
                passed += 1
            except Failure as failure:
                print(f"FAIL {row['name']} under {model}: {failure}", flush=True)
                failed += 1
    return conclude(passed, failed, 0, 1)


if __name__ == "__main__":
    sys.exit(main())
