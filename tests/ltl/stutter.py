#!/usr/bin/env python3
"""Tests which claims Cairn finds to be stutter-invariant.

    stutter.py [--cairn PROGRAM] [--count N]

`--reduce por` warns about each claim that may count steps. That is compared with a table of hand-written claims; for
random formulas with X, with `cairn automaton`, which decides it by another method; and for the claims of `spin -f`,
which must never count steps.
"""
import argparse
import os
import random
import re
import subprocess
import sys
import tempfile

sys.path.append(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
import spin_answers  # noqa: E402

MODEL = "byte p, q, r;\nactive proctype P() { p = 1; q = 1; r = 1 }\n"

INVARIANT = [
    "do :: assert(p) od",
    "do :: !p -> break :: else od",
    "do :: p < 3 :: p >= 3 -> break od; accept: do :: 2 < p || q :: else od",
    "do :: true :: p != 2 -> break od; accept: do :: !(p == 2) od",
    "do :: skip :: p && q -> break od; accept: do :: q od",
    "do :: atomic { !p -> assert(false) } :: else od",
    "do :: d_step { p -> assert(q) } :: else od",
    "do :: true :: p -> break od; skip; skip",
    "S: if :: p -> goto accept :: true -> goto S fi; accept: if :: true -> goto S fi",
    "do :: p < 2 od",
]
SENSITIVE = [
    "skip; assert(p); false",
    "do :: p -> assert(q) :: else od",
    "do :: true :: p -> break od; p",
    "do :: true :: p -> break od; accept: do :: q; true od",
    "do :: !p -> accept: skip :: 1 -> assert(q) od",
    "accept: do :: p; true od",
    "do :: true :: p -> p; accept: skip od",                           # only in the period of a word
    "true; true; false",                                               # only the prefixes that it follows differ
    "if :: true -> p :: true -> goto accept fi; goto done; accept: do :: true od; done: skip",  # only its end
    "byte n; do :: n = 1 - n :: n -> assert(p) od",
]


def counting(cairn, text):
    """The names of the claims that may count steps."""
    with tempfile.TemporaryDirectory() as folder:
        path = os.path.join(folder, "model.pml")
        with open(path, "w", encoding="utf-8") as file:
            file.write(MODEL + text)
        done = subprocess.run([cairn, "check", path, "--reduce", "por", "--trail", os.devnull],
                              capture_output=True, text=True, timeout=200, check=False)
    assert done.returncode in (0, 1), done.stderr
    return set(re.findall(r"(\w+): it may count steps", done.stderr))


def formula(r, depth, unary):
    if depth == 0:
        return r.choice(["p", "q", "r", "!p", "!q"])
    operator = r.choice(unary + ["U", "V"] + ["&&", "||"] * (depth > 1))  # no constant conditions, such as p || !p
    if operator in unary:
        return f"({operator} ({formula(r, depth - 1, unary)}))"
    return f"(({formula(r, depth - 1, unary)}) {operator} ({formula(r, r.randrange(depth), unary)}))"


def output(*command):
    return subprocess.run(command, capture_output=True, text=True, timeout=200, check=True).stdout


def differences(cairn, cases):
    """A case is a description, a claim in which NAME stands for its name, and whether it counts steps."""
    wrong = 0
    for first in range(0, len(cases), 20):
        part = list(enumerate(cases[first:first + 20]))
        found = counting(cairn, "".join(text.replace("NAME", f"c{i}") + "\n" for i, (_, text, _) in part))
        for i, (description, _, counts) in part:
            if (f"c{i}" in found) != counts:
                print(f"FAIL: {description} {'counts' if counts else 'does not count'} steps")
                wrong += 1
    print(f"{len(cases)} claims, of which {sum(case[2] for case in cases)} count steps: {wrong} wrong")
    return wrong


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn")
    parser.add_argument("--count", type=int, default=200)
    args = parser.parse_args()
    r = random.Random(1)
    wrong = differences(args.cairn, [(body, f"never NAME {{ {body} }}", body in SENSITIVE)
                                     for body in INVARIANT + SENSITIVE])
    formulas = [f for f in (formula(r, 3, ["[]", "<>", "X", "X"]) for _ in range(args.count)) if "X" in f]
    wrong += differences(args.cairn, [
        (f, f"ltl NAME {{ {f} }}", "stutter-invariant" not in output(args.cairn, "automaton", f)) for f in formulas])
    r = random.Random(2)  # a smaller sample must be a prefix of the stored one
    formulas = [formula(r, 3, ["[]", "<>", "!"]) for _ in range(args.count)]
    wrong += differences(args.cairn, [(f, spin_answers.never_claim(f).replace("never", "never NAME", 1), False)
                                      for f in formulas])
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
