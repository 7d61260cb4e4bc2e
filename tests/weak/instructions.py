"""Random litmus tests for axioms.py, and their translation for oracle.py."""
import itertools
import random

from axioms import COMPARING, Instruction, outcomes
from oracle import System
from programs import ELSE, FENCE, Global, Proctype, Program, Variable

MOST_OUTCOMES = 15
UPDATES = ("exchange", "add", *COMPARING)
NEVER_STORED = 99


def draw_threads(rng, cells, shapes):
    """Each thread accesses one cell and then the next, so that they form a cycle. The last cell is outside of it."""
    count, share = rng.choice([2] * 10 + [3] * 4 + [4]), rng.choice([0.15, 0.4, 0.7])
    cycle, results, threads = cells[:rng.randint(2, min(count, 3))], itertools.count(), []

    def access(cell, purpose):
        """To Read, to Write, to Update, or a Fence."""
        if purpose == "F":
            return Instruction("fence")
        result, operand = f"r{next(results)}", rng.choice([1, 1, 2, 3])
        if purpose != "U" and rng.random() >= share:
            return Instruction("load", cell, result) if purpose == "R" else Instruction("store", cell, None, operand)
        expected = rng.choice([0, 0, 0, 1] if purpose == "W" else [0, 1, 1, 2, NEVER_STORED, NEVER_STORED])
        kind = rng.choice(UPDATES + COMPARING * (purpose == "R"))
        is_ignored = purpose != "R" and kind != "cas" and rng.random() < 0.4
        return Instruction(kind, cell, None if is_ignored else result, operand, expected)
    for thread in range(count):
        purposes = rng.choice(shapes)
        threads.append([access(cycle[(thread + n) % len(cycle)], purposes[n]) for n in range(2)])
    for _ in range(rng.randint(0, 5 - count)):
        thread, extra = rng.choice(threads), access(rng.choice(cycle + cells[-1:]), rng.choice("FFWRUU"))
        thread.insert(rng.choice([1, 1, 1, 0, len(thread)]), extra)
    return threads


def draw(model, seed, cells):
    """Threads on four cells, their outcomes, and notes. Nearly all that are kept depend on the order of their accesses:
    half have outcomes that sequential consistency lacks, and half have an order that the model must keep."""
    rng = random.Random(f"{model}.{seed}")
    wanted = "with non-SC outcomes" if seed % 2 else "where the order matters"
    shapes = ["WR"] if rng.random() < (0.7 if model == "tso" else 0.3) else ["WR", "WW", "WW", "RR", "RR", "RW"]
    while True:
        threads = draw_threads(rng, cells, shapes)
        strong = outcomes(threads, "sc")
        if len(strong) > MOST_OUTCOMES:
            continue
        allowed = outcomes(threads, model)
        unordered = [[i for i in thread if i.cell == cell] for thread in threads for cell in cells]
        notes = {"with non-SC outcomes": allowed != strong,
                 "where the order matters": allowed != outcomes(unordered, "sc")}
        if notes[wanted] or rng.random() < 0.01:
            return threads, allowed, [note for note in notes if notes[note]]


def statement_of(instruction):
    kind, cell, result, operand, expected = instruction
    if kind == "fence":
        return FENCE
    cell, result = Global(cell), Global(result) if result else "r"
    load, store = ("set", result, cell), ("set", cell, ("+", cell, operand) if kind == "add" else operand)
    swap = [("wait", ("==", cell, expected)), store]
    return {"load": load, "store": store, "cas": ("atomic", [load, ("if", swap, [ELSE])]),
            "try": ("if", [("atomic", swap), ("set", result, 1)], [ELSE])}.get(kind, ("atomic", [load, store]))


def program_of(threads):
    """The cells must be scalars. The results are ghosts."""
    variables = {name: Variable(role=role) for thread in threads for i in thread
                 for name, role in ((i.cell, "memory"), (i.result, "ghost")) if name}
    return Program(dict(sorted(variables.items())),
                   [Proctype(f"P{number}", list(map(statement_of, thread))) for number, thread in enumerate(threads)])


def operational_outcomes(threads, model):
    """Those of oracle.py, in the form of axioms.py."""
    program = program_of(threads)
    return {tuple(zip(program.variables, values)) for values in System(program, model).outcomes()[0]}
