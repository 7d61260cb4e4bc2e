#!/usr/bin/env python3
"""Compares the searches that properties share with separate unreduced ones, on random Promela models.

    random_sharing.py [--cairn PROGRAM] [--count N] [--first SEED] [--jobs N] [--show]

Models are drawn until a shared search has answered a formula in --count of them. The verdicts for safety and four
formulas must be the same under `--plan none`, `--reduce auto` and the plan, with one and two threads, and the trails
must replay as those of their own formulas.
"""
import random
import sys

from differential import Failure, drive, replay, search

OTHERS = ["<> ({p})", "[] <> ({p})", "[] (({p}) -> X ({q}))", "[] (({p}) -> [] ({q}))"]
INVARIANTS = ["[] ({p})", "[] ({p})", "[] (({p}) || ({q}))", "! <> (! ({p}) && ! ({q}))", "[] ({p}) && [] ({q})"]
NEVER = ["do :: !({p}) -> break :: else od", "do :: assert({p}) od",
         "do :: atomic {{ !({p}) -> assert({p}) }} :: (1) od; accept_all: skip"]


def statement(r, own, faults):
    """Most steps touch a variable that only this process and the formulas use, so only those see their order."""
    kinds = [f"{own} = {r.choice('0123')}", f"{own} = ({own} + 1) % 4", f"{own} = ({own} + 1) % 3", "x = 1 - x",
             f"{own} = x + 1", f"{own} = 3; {own} = 0", f"atomic {{ {own} = 3; {own} = x }}", "g = 1 - g",
             r.choice([f"{own} = g", "g == 0", "if :: q!x :: q?x fi", "skip"])]
    return r.choice(kinds + [f"assert({own} + g < 3)", f"x = 1 / (3 - {own})"] * faults)


def process(r, name, faults):
    def sequence():
        return "; ".join(statement(r, name.lower(), faults) for _ in range(r.choice([1, 2, 2])))
    loop = f"end: do :: {sequence()} :: {r.choice([sequence(), 'break'])} od"
    return f"active proctype {name}() {{ bit x; {sequence()}; here: {sequence()}; {r.choice([loop, sequence()])} }}\n"


def sharing_model(r):
    names = "ABC"[:r.choice([2, 2, 3])]
    faults = r.random() < 0.15

    def proposition():
        u, v = r.sample(names.lower(), 2)
        return r.choice([f"{u} + {v} < {r.choice('4567')}", f"{u} != {r.choice('123')} || {v} != {r.choice('0123')}",
                         f"{u} != {r.choice('123')} || {v} != {r.choice('0123')}", f"{u} < 3", f"{u} <= {v} + 2",
                         f"!{u.upper()}@here || {v} != 2", r.choice([f"len(q) + {u} < 4", f"_nr_pr > 1 || {u} < 3",
                                                                     f"6 / (6 - {u} - {v}) > 0"])])

    text = "byte a, b, c;\nbit g;\nchan q = [1] of { bit };\n" + "".join(process(r, name, faults) for name in names)
    for i in range(4):
        kind = r.random()
        if kind < 0.15:
            text += f"never f{i} {{ {r.choice(NEVER).format(p=proposition())} }}\n"
        else:
            formula = r.choice(OTHERS if kind < 0.25 else INVARIANTS).format(p=proposition(), q=proposition())
            text += f"ltl f{i} {{ {formula} }}\n"
    return text


def agree(found, expected, has_faults):
    """A search ends at its first error. If that is one of the model, the formula is undecided, and another order of
    search may find it violated. It cannot be verified where it would be tested in all states, though."""
    if found["verdict"] == expected["verdict"]:
        return True
    if "verified" in (found["verdict"], expected["verdict"]):
        return has_faults and not found["shared"] and "inconclusive" in (found["verdict"], expected["verdict"])
    return found["error"] is not None and expected["error"] is not None


def compare(cairn, folder, seed):
    """Returns the verdicts, or None if no search was shared."""
    one, two = ("1", "2") if seed % 2 else ("2", "1")
    chosen = ["--property", "acceptance"] if seed % 5 == 0 else ["--no-deadlock"] if seed % 5 == 1 else []
    chosen += ["--plan-after", ("1", "1", "5", "20")[seed // 5 % 4]]
    order = ["--order", "dfs"] if one == "1" and seed % 3 == 0 else []
    expected = search(cairn, folder, "--plan", "none", *chosen)[0]["claims"]
    has_faults = any(claim["verdict"] == "inconclusive" for claim in expected)
    is_shared = False
    for turn, options in enumerate((["--reduce", "auto", "--threads", one, *order], ["--threads", two])):
        answer, _ = search(cairn, folder, *options, *chosen)
        found = answer["claims"]
        if len(found) != len(expected) or not all(agree(a, b, has_faults) for a, b in zip(found, expected)):
            raise Failure(f"{' '.join(options + chosen)}: {[c['verdict'] for c in found]}, but separately "
                          f"{[c['verdict'] for c in expected]}")
        is_shared |= any(claim["shared"] for claim in found)
        if turn == seed // 2 % 2:
            replay(cairn, folder, {"claims": [claim for claim in found if claim["shared"]]})
    verdicts = [claim["verdict"] for claim in expected]
    return None if not is_shared else verdicts if expected[0]["name"] is None else ["unchecked", *verdicts]


if __name__ == "__main__":
    sys.exit(drive("sharing", lambda seed: sharing_model(random.Random(seed)), compare))
