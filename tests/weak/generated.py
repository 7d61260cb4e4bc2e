#!/usr/bin/env python3
"""Compares the outcomes and deadlocks that Cairn finds under each memory model with those of oracle.py.

    generated.py [--cairn PROGRAM] [--count N] [--first SEED] [--model NAME]

One check asserts that a program of terminating.py ends in one of the oracle's outcomes. A second must reach some of
these, above all those that sequential consistency lacks. Cairn must find a deadlock exactly if the oracle does. With
`--fence all`, a program whose steps access one cell each must have the outcomes and verdicts of the ordinary check.

These checks state the guesses with `--ghost` and `--locked all`. Without the latter, the first must be inconclusive
exactly if the plain reading has a further outcome or deadlock.
"""
import itertools
import random
import sys

from oracle import Ambiguous, System, TooLarge
from programs import BLOCKS, CHOICES, loads, promela, spell, stores, walk
from running import Check, drive, role_options
from terminating import Generator

MOST_STATES, MOST_OUTCOMES, MOST_GOALS = 2500, 80, 4
WAYS = {"plain": [], "reduced": ["--plan-after", "1"], "symbolic": ["--engine", "symbolic"],
        "unreduced": ["--engine", "explicit", "--plan", "none"], "on threads": ["--threads", "2"],
        "reduced later": ["--plan-after", "20"], "all reductions": ["--reduce", "auto"]}


def draw(model, seed):
    """A small program and its results. One that behaves as under sequential consistency is kept only by chance,
    which is higher if a barrier may be the reason."""
    for attempt in itertools.count():
        generator = Generator(f"{model}.{seed}.{attempt}", model)
        program = generator.program()
        try:
            weak = System(program, model).outcomes(MOST_STATES)
        except (Ambiguous, TooLarge):
            continue
        strong = System(program, "sc").outcomes()
        assert strong[0] <= weak[0], promela(program, True)
        chance = 0.8 if generator.features & {"fences", "barriers", "strong"} else 0.25
        if len(weak[0]) <= MOST_OUTCOMES and (weak != strong or generator.rng.random() < chance):
            return program, weak, strong


def has_single_accesses(program):
    """Whether fences between the statements forbid all reordering. They do not order a ghost that is read."""
    def is_single(statement):
        read, written = loads([statement]), stores([statement])
        cells = {name for name in read + written if program.variables[name.name].role != "ghost"}
        is_update = statement[0] == "set" or len(written) <= 1 or not cells
        return len(cells) <= 1 and is_update
    return "--ghost" not in role_options(program) and all(
        is_single(s) and not (s[0] in BLOCKS and any(inner[0] in ("send", "receive") for inner in walk([s])))
        for p in program.proctypes for s in walk(p.body) if s[0] not in CHOICES)


def goals_and_text(program, is_active, outcomes):
    """The condition for each outcome, and a model that asserts that one of them holds at its end."""
    names = System(program, "sc").names
    goals = {o: " && ".join(f"{spell(name)} == {value}" for name, value in zip(names, o)) for o in sorted(outcomes)}
    return goals, promela(program, is_active, "\n    || ".join(goals.values()) or "false")


def compare_guesses(cairn, program, model, is_active, results):
    """Returns whether the results rest on a guess."""
    outcomes, can_deadlock = results
    plain = System(program, model, guesses=False).outcomes()
    is_guess = not plain[0] <= outcomes or plain[1] > can_deadlock
    check = Check(cairn, goals_and_text(program, is_active, outcomes)[1],
                  ["--memory-model", model, *role_options(program, True)] + ["--no-deadlock"] * can_deadlock)
    check.expect("inconclusive" if is_guess else "verified")
    if check.answer["memory_model"]["rests_on_guess"] != is_guess:
        check.fail(f"rests_on_guess must be {is_guess}")
    return is_guess


def compare(cairn, program, is_active, options, results, preferred, rng):
    """Returns the first check."""
    outcomes, can_deadlock = results
    goals, text = goals_and_text(program, is_active, outcomes)
    first = Check(cairn, text, options + ["--no-deadlock"] * can_deadlock)
    first.expect("verified")
    chosen = sorted(goals, key=lambda outcome: (outcome not in preferred, rng.random()))
    del chosen[MOST_GOALS if preferred else 2:]
    second = Check(cairn, promela(program, is_active),
                   options + ["--no-deadlock"] * can_deadlock
                   + [word for o in chosen for word in ("--reachable", f"_nr_pr == 1 && {goals[o]}")])
    for claim in second.answer["claims"]:
        second.expect("verified", claim=claim)
    if sum(claim["name"] is not None for claim in second.answer["claims"]) != len(chosen):
        second.fail("the report lacks a goal")
    if can_deadlock:
        third = Check(cairn, text, options)
        third.expect("violated")
        if third.answer["error"]["kind"] not in ("deadlock", "invalid-end-state"):
            third.fail("the error is not a deadlock")
    return first


def test(cairn, model, seed):
    program, weak, strong = draw(model, seed)
    rng, way = random.Random(seed), list(WAYS)[seed % len(WAYS)]
    is_active = rng.random() < 0.5
    options = ["--memory-model", model, *role_options(program, True), "--locked", "all", *WAYS[way]]
    check = compare(cairn, program, is_active, options, weak, weak[0] - strong[0], rng)
    notes = {way: True, "with non-SC outcomes": weak[0] != strong[0], "with deadlocks": weak[1],
             "with only non-SC deadlocks": weak[1] > strong[1],
             "that rest on a guess": compare_guesses(cairn, program, model, is_active, weak),
             "with symmetry": (check.answer.get("symmetry") or {}).get("classes")}
    if has_single_accesses(program) and (weak != strong or seed % 4 == 0):
        for words in ([*options, "--fence", "all"], WAYS[way]):
            compare(cairn, program, is_active, words, strong, set(), rng)
        notes["with all fences"] = True
    return [note for note in notes if notes[note]]


if __name__ == "__main__":
    sys.exit(drive(test, [("with non-SC outcomes", 15), ("with deadlocks", 100), ("with all fences", 100),
                          ("that rest on a guess", 300), ("with symmetry", 1000)]))
