#!/usr/bin/env python3
"""Compares the exact set of outcomes that Cairn finds for random litmus tests with that of axioms.py.

    axiomatic.py [--cairn PROGRAM] [--count N] [--first SEED] [--model NAME]

The atomic instructions are spelled in many ways. Cairn gets no options for roles, except for two kinds of memory that
look like bookkeeping: a variable that is updated but never loaded into a result, and under tso one of a single thread.
It must prove that a program ends in an allowed outcome, and reach each of these. Under ra, merging old values must not
lose an outcome either.
"""
import random
import re
import sys
from collections import Counter

import axioms
from instructions import UPDATES, draw
from running import Check, drive

# Under ra, more results than these are stated to be ghosts: reading them weakly can take minutes.
MOST_DOUBTED = 3
LAYOUTS = {"byte x, y, z, w;": ["x", "y", "z", "w"], "int x, y, z, w;": ["x", "y", "z", "w"],
           "byte a[4];": ["a[0]", "a[1]", "a[2]", "a[3]"], "byte x, a[2], b[2];": ["x", "a[0]", "a[1]", "b[1]"],
           "typedef Node { byte key, next }; Node n[2];": ["n[0].key", "n[0].next", "n[1].key", "n[1].next"]}
# CELL, RESULT, NEW and EXPECTED are the parts of the instruction, and `old` is a local.
SPELLINGS = {
    "fence": ["fence()"],
    "load": ["RESULT = CELL"] * 5 + ["BLOCK { RESULT = CELL }"],
    "store": ["CELL = NEW"] * 5 + ["BLOCK { CELL = NEW }"],
    "exchange": ["BLOCK { RESULT = CELL; CELL = NEW }", "BLOCK { old = CELL; CELL = NEW; RESULT = old }",
                 "BLOCK { old = CELL; CELL = NEW }; RESULT = old"],
    "add": ["BLOCK { RESULT = CELL; CELL = CELL + NEW }", "BLOCK { RESULT = CELL; CELL = RESULT + NEW }",
            "BLOCK { CELL = CELL + NEW; RESULT = CELL - NEW }", "BLOCK { old = CELL; CELL = old + NEW }; RESULT = old"],
    "cas": ["BLOCK { RESULT = CELL; CELL = (CELL == EXPECTED -> NEW : CELL) }",
            "BLOCK { old = CELL; RESULT = old; CELL = (old != EXPECTED -> old : NEW) }",
            "BLOCK { RESULT = CELL; if :: RESULT == EXPECTED -> CELL = NEW :: else fi }",
            "BLOCK { RESULT = CELL; if :: CELL == EXPECTED -> CELL = NEW :: else -> skip fi }",
            "BLOCK { old = CELL; if :: old != EXPECTED :: else -> CELL = NEW fi; RESULT = old }",
            "BLOCK { if :: CELL == EXPECTED -> CELL = NEW; RESULT = EXPECTED :: else -> RESULT = CELL fi }"],
    "try": ["BLOCK { if :: CELL == EXPECTED -> CELL = NEW; RESULT = 1 :: else -> RESULT = 0 fi }",
            "BLOCK { if :: CELL == EXPECTED -> RESULT = 1; CELL = NEW :: CELL != EXPECTED fi }",
            "BLOCK { if :: CELL != EXPECTED :: else -> CELL = NEW; RESULT = 1 fi }",
            "BLOCK { RESULT = (CELL == EXPECTED); if :: RESULT -> CELL = NEW :: else fi }",
            "BLOCK { old = CELL; if :: old == EXPECTED -> CELL = NEW :: else fi }; RESULT = (old == EXPECTED)",
            "if :: BLOCK { CELL == EXPECTED -> CELL = NEW }; RESULT = 1 :: else fi",
            "if :: BLOCK { CELL == EXPECTED -> CELL = NEW; RESULT = 1 } :: else -> RESULT = 0 fi"]}
WITHOUT_RESULT = {
    "exchange": ["BLOCK { old = CELL; CELL = NEW }"],
    "add": ["BLOCK { CELL = CELL + NEW }", "BLOCK { old = CELL; CELL = old + NEW }"],
    "try": ["BLOCK { if :: CELL == EXPECTED -> CELL = NEW :: else fi }",
            "BLOCK { CELL = (CELL == EXPECTED -> NEW : CELL) }",
            "if :: BLOCK { CELL == EXPECTED -> CELL = NEW } :: else fi"]}


class Speller:
    def __init__(self, rng, model):
        self.rng, self.model, self.inlines = rng, model, ["inline fence() { skip }"]

    def statement(self, instruction, prefix):
        rng, (kind, cell, result, operand, expected) = self.rng, instruction
        choices = (WITHOUT_RESULT if kind in UPDATES and not result else SPELLINGS)[kind]
        text = rng.choice(choices)
        text = text.replace("BLOCK", rng.choice(["atomic", "d_step"]))
        if operand == 1:
            text = text.replace("CELL = CELL + NEW", "CELL++")
        if cell and rng.random() < 0.25:
            cell = cell.replace("[1]", "[one]").replace("[0]", "[1 - one]")
        parts = {"CELL": cell, "RESULT": f"{prefix}{result}", "NEW": operand, "EXPECTED": expected}
        if kind in UPDATES and rng.random() < 0.25:
            call = f"{kind}{len(self.inlines)}({', '.join(part for part in parts if part in text)})"
            self.inlines.append(f"inline {call} {{ {text} }}")
            text = call
        for part, value in parts.items():
            text = text.replace(part, str(value))
        return text

    def body(self, thread):
        """The results go to globals at once, or to locals that are copied at the end."""
        copied = [i.result for i in thread if i.result] if self.rng.random() < 0.5 else []
        return ";\n  ".join(["byte old, one = 1" + "".join(f", my_{name}" for name in copied),
                             *(self.statement(i, "my_" if copied else "") for i in thread),
                             *(f"{name} = my_{name}" for name in copied)])

    def program(self, layout, threads):
        is_active = self.rng.random() < 0.75
        lines = [f"byte {i.result};" for thread in threads for i in thread if i.result]
        lines += [f"{'active ' * is_active}proctype P{n}() {{\n  {self.body(t)}\n}}" for n, t in enumerate(threads)]
        if not is_active:
            lines.append("init { atomic { " + "; ".join(f"run P{n}()" for n in range(len(threads))) + " } }")
        return "\n".join([layout, *self.inlines, *lines, ""])


def condition(outcome):
    return " && ".join(f"{name} == {value}" for name, value in outcome)


def unobvious_memory(threads, model):
    def variables(instructions):
        return {re.sub(r"\[\d]", "", i[1]) for i in instructions if i[1]}
    users, every = Counter(name for thread in threads for name in variables(thread)), [i for t in threads for i in t]
    counters = variables(i for i in every if i[0] in ("add", "try")) - variables(i for i in every if i.result)
    return sorted(counters | {name for name in users if users[name] == 1 and model == "tso"})


def test(cairn, model, seed):
    rng = random.Random(seed)
    layout = rng.choice(list(LAYOUTS))
    threads, allowed, notes = draw(model, seed, rng.sample(LAYOUTS[layout], 4))
    text, ends = Speller(rng, model).program(layout, threads), [condition(outcome) for outcome in sorted(allowed)]
    options = ["--memory-model", model] + ["--compiler", "none"] * (model != "ra")  # whichever is faster
    options += [f"--delayed={name}" for name in unobvious_memory(threads, model)]
    results = [i.result for thread in threads for i in thread if i.result]
    if model == "ra" and len(results) > MOST_DOUBTED:
        options.append("--ghost=" + ",".join(results))
    check = Check(cairn, text, [*options, "--invariant", " || ".join(["_nr_pr > 0", *ends]),
                                *(word for end in ends for word in ("--reachable", f"_nr_pr == 0 && {end}"))])
    for claim in check.answer["claims"]:
        check.expect("verified", claim=claim)
    if sum(claim["name"] is not None for claim in check.answer["claims"]) != len(ends):
        check.fail("the report lacks a goal")
    check.expect("verified")
    if model == "ra":
        weak = sorted(allowed - axioms.outcomes(threads, "sc"))
        for outcome in weak or [rng.choice(sorted(allowed))]:
            Check(cairn, text, [*options, "--full-buffer", "merge", "--buffer", "1", "--invariant",
                                f"!(_nr_pr == 0 && {condition(outcome)})"]).expect("violated", "inconclusive")
    return notes + ["outcomes"] * len(allowed)


if __name__ == "__main__":
    sys.exit(drive(test, [("with non-SC outcomes", 6), ("where the order matters", 6)]))
