#!/usr/bin/env python3
"""Compares oracle.py with axioms.py on random straight-line programs. It does not run Cairn.

    selftest.py [--count N] [--first SEED] [--model NAME]
"""
import itertools
import random
import sys

import axioms
from oracle import System
from programs import FENCE, Global, Proctype, Program, Variable, promela
from running import Failure, drive


class Exchanging(System):
    def is_locked(self, me, statement):
        """An exchange is, even if its variable has no other writer."""
        return statement[0] == "atomic"


def draw(seed):
    """Each thread accesses one variable and then the next, so that they form a cycle."""
    rng, values = random.Random(seed), itertools.count(1)
    count = rng.choice([2, 2, 3, 3, 4])
    names = "xyz"[:rng.randint(2, min(count, 3))]
    variables, bodies = {name: Variable() for name in names}, []

    def access(name, kinds):
        kind = rng.choice(kinds)
        if kind in "FW":
            return FENCE if kind == "F" else ("set", Global(name), next(values))
        ghost = Global(f"g{len(variables)}")
        variables[ghost.name] = Variable(role="ghost")
        load = ("set", ghost, Global(name))
        return load if kind == "R" else ("atomic", [load, ("set", Global(name), next(values))])
    for thread in range(count):
        first, second = names[thread % len(names)], names[(thread + 1) % len(names)]
        bodies.append([access(first, "WWWWRRU"), access(second, "WWRRRU")])
    for _ in range(rng.randint(0, 2 * (4 - count))):
        rng.choice(bodies).insert(1, access(rng.choice(names), "FFWRU"))
    return Program(variables, [Proctype(f"P{number}", body) for number, body in enumerate(bodies)])


def test(_, model, seed):
    program, found = draw(seed), {}
    for name in ("sc", model):
        found[name], expected = Exchanging(program, name).outcomes()[0], axioms.outcomes(program, name)
        if found[name] != expected:
            raise Failure(f"under {name}, the oracle adds {found[name] - expected} and lacks {expected - found[name]}\n"
                          + promela(program, True))
    return ["with non-SC outcomes"] if found[model] != found["sc"] else []


if __name__ == "__main__":
    sys.exit(drive(test, [("with non-SC outcomes", 40)]))
