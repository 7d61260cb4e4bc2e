#!/usr/bin/env python3
"""verdicts.py - formulas of the shared Promela cases, and of models of this project, against their verdicts.

    verdicts.py --verdict BUILD/tests/ltl/verdict --source SOURCE_ROOT

The formula is cut out of the model's text, so that our parser reads it and the model's own language only its
expressions. The shared cases are skipped where they are absent. Those with fairness, which this search lacks, are
named and left to promela/cases.py.
"""

import argparse
import csv
import re
import subprocess
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
import sample  # noqa: E402
from reference import CASES  # noqa: E402

# (model, formula, verdict). Peterson: nobody has to want in, but who does gets in if the processes go on.
OWN = [
    ("models/peterson.dve", "[] !(P.critical && Q.critical)", "ok"),
    ("models/peterson.dve", "[] (P.waits -> <> P.critical)", "ok"),
    ("models/peterson.dve", "<> P.critical", "acceptance-cycle"),
    ("models/peterson.dve", "!P.critical W P.waits", "ok"),
    ("models/peterson.dve", "[] <> P.critical -> [] <> Q.idle", "ok"),
]


def formula_of(text, name):
    """What is between the braces of ltl NAME { … }."""
    found = re.search(rf"^\s*ltl\s+{name}\s*\{{", text, re.MULTILINE)
    depth, end = 1, found.end()
    while depth > 0:
        depth += {"{": 1, "}": -1}.get(text[end], 0)
        end += 1
    return text[found.end():end - 1].strip().rstrip(";")


def rows():
    with open(CASES / "expected.tsv") as file:
        for row in csv.DictReader(file, delimiter="\t"):
            if row["mode"].startswith("ltl:"):
                path = CASES / row["file"]
                yield path, formula_of(path.read_text(), row["mode"][4:]), None if "fairness" in row["options"] else row["verdict"]


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--verdict", required=True)
    parser.add_argument("--source", type=Path, required=True)
    options = parser.parse_args()
    cases = [(options.source / path, formula, verdict) for path, formula, verdict in OWN]
    cases += rows()
    failed = left_out = 0
    for path, formula, verdict in cases:
        if verdict is None:
            print(f"left out: {path.name} with fairness")
            left_out += 1
            continue
        done = subprocess.run([options.verdict, str(path), formula], capture_output=True, text=True, timeout=120)
        said = done.stdout.split("\t")[0] if done.returncode == 0 else done.stderr
        if said != verdict:
            failed += 1
            print(f"{path.name}: {formula}\n  {said}, not {verdict}")
    return sample.conclude(len(cases) - failed - left_out, failed, left_out, share=0.8)


if __name__ == "__main__":
    sys.exit(main())
