#!/usr/bin/env python3
"""Compares Cairn, oracle.py and axioms.py with the litmus tests of reference/litmus.tsv in the models' folder.

    litmus.py [--cairn PROGRAM] [--every N] [--oracle-only] [NAME...]

The table has the verdicts for tso and ra, and the oracle gives those for pso. Cairn gets no options for roles.
"""
import argparse
import os
import re
import sys

import axioms
from oracle import System
from programs import FENCE, Global, Proctype, Program, Variable, promela
from running import MODELS, Check, Failure, conclude
from reference import SHARED, skips  # after `running`, which extends the path
from public import rows_of

TABLE = "reference/litmus.tsv"


def program_of(row):
    def statement(text):
        if text.strip() == "fence()":
            return FENCE
        target, source = map(str.strip, text.split("="))
        return "set", Global(target), int(source) if source.isdigit() else Global(source)
    names = sorted(set(re.findall(r"\b(?:[xyz]|r\d\w+)\b", row["threads"])))
    return Program({name: Variable(role="ghost" if name[0] == "r" else "memory") for name in names},
                   [Proctype(f"P{number}", [statement(text) for text in thread.split(";")])
                    for number, thread in enumerate(row["threads"].split("|"))])


def is_possible(row, program, model):
    outcomes, _ = System(program, model).outcomes()
    if outcomes != axioms.outcomes(program, model):
        raise Failure("the oracle and the axioms differ")
    wanted = {(name, int(value)) for name, value in re.findall(r"(\w+)==(\d+)", row["outcome"])}
    possible = any(wanted <= set(zip(program.variables, outcome)) for outcome in outcomes)
    if model in row and possible != (row[model] == "yes"):
        raise Failure("the oracle and the table differ")
    return possible


def test(args, row, model):
    program = program_of(row)
    possible, options = is_possible(row, program, model), ["--memory-model", model]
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
    if skips(TABLE):
        return 77
    passed = failed = 0
    for row in rows_of(SHARED / TABLE)[::args.every]:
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
