#!/usr/bin/env python3
"""Compares oracle.py with axioms.py on random straight-line programs. It does not run Cairn.

    selftest.py [--count N] [--first SEED] [--model NAME]
"""
import sys

import axioms
from instructions import draw, operational_outcomes, program_of
from programs import promela
from running import Failure, drive


def test(_, model, seed):
    threads, _, notes = draw(model, seed, list("xyzw"))
    for name in ("sc", model):
        found, expected = operational_outcomes(threads, name), axioms.outcomes(threads, name)
        if found != expected:
            raise Failure(f"under {name}, the oracle adds {found - expected} and lacks {expected - found}\n"
                          + promela(program_of(threads), True))
    return notes


if __name__ == "__main__":
    sys.exit(drive(test, [("with non-SC outcomes", 6), ("where the order matters", 6)]))
