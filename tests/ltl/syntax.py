#!/usr/bin/env python3
"""syntax.py - random formulas without parentheses, grouped as Spin groups them.

    syntax.py --cairn BUILD/cairn [--count 300] [--seed 1]

Spin prints the formulas of a model with all parentheses. Read without and with them, a formula
must give the same automaton. And a formula inside of a Promela model, which is read by the grammar of that language, must give the
same answer as one of the command line, with the same number of states.
"""

import argparse
import json
import random
import re
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
import spin_answers  # noqa: E402

BINARY = ["&&", "||", "->", "<->", "U", "V", "until", "stronguntil", "release", "implies", "equivalent"]
UNARY = ["!", "[]", "<>", "always", "eventually"]
ATOMS = ["a", "b", "x == 1", "x < y", "!b", "(a)"]

# One for each word and place that the random ones leave out; X stops some versions of Spin later on.
MORE = ["X a U b", "next a && b", "[] X a", "a W b", "a weakuntil b", "a W b U a", "X X a -> b"]


def random_formula(rng):
    words = []
    for i in range(rng.randint(2, 4)):
        words += [rng.choice(BINARY)] if i > 0 else []
        words += rng.choices(UNARY, k=rng.choice([0, 0, 1, 2]))
        words.append(rng.choice(ATOMS))
    text = " ".join(words)
    return text if "! !" not in text and "! a ==" not in text else random_formula(rng)


def as_spin_prints(formula):
    """Spin is stopped once it has printed the formula: the automaton can take it minutes."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "m.pml").write_text(f"bool a, b; int x, y;\nactive proctype P() {{ skip }}\nltl f {{ {formula} }}\n")
        with subprocess.Popen(["stdbuf", "-oL", "spin", "-a", "m.pml"], cwd=folder, stdout=subprocess.PIPE, text=True) as spin:
            line = spin.stdout.readline()
            spin.kill()
            spin.stdout.read()  # waits for its preprocessor, which writes into the folder
    assert line.startswith("ltl f: "), f"Spin does not take {formula}: {line}"
    return line.removeprefix("ltl f: ").strip()


def automaton(cairn, formula):
    done = subprocess.run([cairn, "automaton", "--format", "hoa", formula], capture_output=True, text=True)
    assert done.returncode == 0, (formula, done.stderr)
    # Spin drops blanks, so names of propositions differ by them.
    return re.sub(r"^AP:.*$", lambda m: m.group().replace(" ", ""), done.stdout.split("\n", 2)[2], flags=re.MULTILINE)


MODEL = """bit a, b, c;
byte x, y;
active proctype P() { do :: a = 1 - a :: b = 1 - b :: c = 1 - c :: x = 1 - x :: y = 2 - y od }
"""
NEEDS_PARENTHESES = "refused, since it may be meant as [] (p -> q)", None, None


def figures(cairn, folder, text, *words):
    (folder / "m.pml").write_text(MODEL + text)
    done = subprocess.run([cairn, "check", "m.pml", "--claim", "f" if text else "none", "--keep-going", "--compiler", "tcc", "--json",
                           "-", *words], cwd=folder, capture_output=True, text=True)
    if done.returncode == 2 and "binds more tightly" in done.stderr:
        return NEEDS_PARENTHESES
    answer = json.loads(done.stdout) if done.stdout.startswith("{") else {}
    return answer.get("verdict", done.stderr), answer.get("states", {}).get("stored"), answer.get("events")


def differs_inside(cairn, folder, formula, grouped):
    """What differs between the formula in a model and on the command line; None: nothing."""
    inside = figures(cairn, folder, "ltl f { %s }" % formula)
    outside = figures(cairn, folder, "", "--ltl", formula)
    if inside == outside == NEEDS_PARENTHESES and formula != grouped:
        return differs_inside(cairn, folder, grouped, grouped)
    return None if inside == outside and inside[1] else "%s inside of a model, and %s outside" % (inside, outside)


def is_odd(formula):
    """Operators of states on formulas, which Spin misprints: what follows [] or X must be a name."""
    return re.search(r"(\[\]|<>|!|X|always|eventually|next) (x|!b)", formula) is not None


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", required=True)
    parser.add_argument("--count", type=int, default=300)
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    options.cairn = str(Path(options.cairn).resolve())
    rng = random.Random(options.seed)
    formulas = [f for f in (random_formula(rng) for _ in range(options.count)) if not is_odd(f)] + MORE
    failed = 0
    with tempfile.TemporaryDirectory() as name:
        for formula in formulas:
            grouped = spin_answers.answer("groupings", as_spin_prints, formula)
            if automaton(options.cairn, formula) != automaton(options.cairn, grouped):
                print(f"{formula}\n  is {grouped}\n  for Spin, and something else here")
                failed += 1
            differs = differs_inside(options.cairn, Path(name), formula, grouped)
            if differs is not None:
                print(f"{formula}\n  {differs}")
                failed += 1
    print(f"{2 * len(formulas) - failed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
