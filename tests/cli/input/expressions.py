#!/usr/bin/env python3
"""Macros, implications and guarded operands in the expressions of the command line."""

import json
import random
import sys

from harness import large, main

MODEL = """#define N 2
#define U 7
#define below(x, ...) ((x) < __VA_ARGS__)
#define safe below(inside, N + 1)
#define leads(p, q) [] ((p) -> <> (q))
#define passed P[0]@jump
byte inside, late;
active [N] proctype P() { inside++; jump: goto out; out: inside-- }
#define late 5
"""
DVE = """byte x;
process P { byte y; state a, b; init a; trans a -> b { effect x = 1, y = 1; }, b -> b {}; }
system async;
"""
# Written by version 1.2.0.
OLD_NEXT = """cairn trail 7
model 986c2927d0f6f9cb m.pml
option ltl=[] (X(n) >= m)
claim [] (X(n) >= m)
statement 0 0 P[0]: n--
statement 1 1 P[0]: n--
initial 0
events 2
0 0
1 1
error claim-violated 0 after
end
"""


def check_macros(t):
    model = t.file("m.pml", MODEL)
    for status, option, text in ((0, "--invariant", "safe"), (1, "--invariant", "inside < N"), (0, "--ltl", "[] safe"),
                                 (0, "--ltl", "safe U inside == N - 1"), (0, "--reachable", "passed"),
                                 (0, "--ltl", "leads(inside == N, inside == 0)"), (1, "--ltl", "leads(safe, !safe)"),
                                 (0, "--invariant", "late == 0")):
        t.check(model, option, text, status=status)
        if status == 1:
            t.run("trail", model, "m.trail")
            (t.folder / "m.trail").unlink()
    t.check(model, "--order", "best:N-inside")
    t.error("check", model, "--invariant", "unsafe", says="--invariant:1:1")


def check_macros_are_replaced_as_text(t):
    model = t.file("m.pml", """#define p a || b
    #define high (V > 0)
    bool a = 1, b, c, V = 1;
    active proctype P() { do :: b = !b od }""")
    for option, text in (("--ltl", "[] (p && c)"), ("--invariant", "p && c"), ("--ltl", "[] high")):
        t.check(model, option, text)


def check_a_definition_may_serve_the_command_line_alone(t):
    for status, most in ((0, 2), (1, 1)):
        done = t.run("check", t.file("m.pml", MODEL), f"-DMOST={most}", "--invariant", "inside <= MOST", status=status)
        assert done.stderr == ""


def check_implication(t):
    model = t.file("m.pml", MODEL)
    for status, text in ((0, "inside > 1 -> inside == 2"), (1, "inside > 0 -> inside == 2"),
                         (0, "(inside > 1 -> inside == 2) && (inside -> 1 : 2) > 0"), (0, "inside == 0 <-> !inside"),
                         (1, "inside == 1 <-> inside")):
        t.check(model, "--invariant", text, status=status)
    for status, text in ((0, "x -> P.b"), (0, "P.b -> P->y == 1"), (1, "P.a -> x"), (0, "(x == 1) -> (P->y -> x)")):
        t.check(t.file("m.dve", DVE), "--invariant", text, status=status)


FILLS = """byte a[3], i, j;
active proctype P() { do :: i < 3 -> a[i] = 1; i++ :: i == 3 -> i = 0 od }
active proctype Q() { byte n; do :: n = (n + 1) % 3; j = n od }
"""


def outcome(answer):
    return answer["verdict"], answer["error"] and answer["error"]["kind"] == "model-error"


def ask(t, *words):
    return json.loads(t.run("check", *words, "--json", "-", "--compiler", "tcc", status=None).stdout)


@large
def check_a_guard_protects_an_index(t):
    t.file("m.pml", FILLS)
    t.file("m.dve", """byte a[3], i;
        process P { state s; init s; trans s -> s { guard i < 3; effect a[i] = 1, i = i + 1; },
                                           s -> s { guard i == 3; effect i = 0; }; }
        system async;""")
    cases = {"[] (i < 3 -> a[i] < 2)": ("verified", None),
             "[] (i >= 3 || a[i] < 2)": ("verified", None),
             "[] ! (i < 3 && 6 / (3 - i) == 0)": ("verified", None),
             "[] ((i < 3 && a[i] == 2) -> X (i == 9))": ("verified", None),
             "<> [] (i < 3 && a[i] == 1)": ("violated", False),
             "[] (a[i] < 2 || i >= 3)": ("violated", True),
             "[] (i < 3 -> <> (a[i] < 2))": ("violated", True),
             "[] ((i < 3 -> a[i] < 2) && a[i] < 2)": ("violated", True)}
    for model in "m.pml", "m.dve":
        for formula, expected in cases.items():
            for words in [], ["--reduce", "auto"], ["--property", "safety", "--plan-after", "1"]:
                answer = ask(t, model, "--ltl", formula, "--trail", f"{model}.trail", *words)
                assert outcome(answer) == expected, (model, formula, words, answer["error"])
            if expected[0] == "violated":
                assert t.run("trail", model, f"{model}.trail").stdout.startswith("violated"), (model, formula)


@large
def check_a_formula_reads_the_same_atoms_as_in_the_model(t):
    """Under `[] (... || true)` only a model error can violate the formula, so the order of errors plays no part."""
    chance = random.Random(1)

    def condition(depth):
        if depth == 0:
            return chance.choice(["i < 3", "i == 3", "i > j", "j == 0", "a[i] == 1", "a[j] == 1", "2 / j == 1"])
        operator = chance.choice(["&&", "&&", "||", "||", "->", "->", "<->"])
        sign = chance.choice(["", "", "!"])
        return f"{sign}(({condition(depth - 1)}) {operator} ({condition(chance.randrange(depth))}))"

    seen = set()
    for _ in range(40):
        formula = f"[] ({condition(chance.randint(1, 3))} || i < 9)"
        inside = outcome(ask(t, t.file("in.pml", f"{FILLS}ltl p {{ {formula} }}\n")))
        assert outcome(ask(t, t.file("m.pml", FILLS), "--ltl", formula, "--reduce", "auto")) == inside, formula
        seen.add(inside)
    assert seen == {("verified", None), ("violated", True)}, seen


def check_symmetry_keeps_the_order_of_guarded_atoms(t):
    """The automaton treats both processes alike, but only the index of the first operand is always read."""
    t.file("m.pml", """byte a[2], v[2]; bit busy;
        active [2] proctype P() {
          do :: atomic { !busy -> busy = 1; v[_pid] = 5 }; atomic { v[_pid] = 0; busy = 0 } :: a[1] = 1 od }""")
    for first, second in (0, 1), (1, 0):
        answer = ask(t, "m.pml", "--ltl", f"[] (a[v[{first}]] == 0 || a[v[{second}]] == 0)", "--reduce", "symmetry")
        assert outcome(answer) == ("violated", True), (first, answer["verdict"])


def check_symmetry_keeps_conditions_that_may_fail(t):
    """Each of the two conditions is true wherever it is defined, and they are defined in symmetric states."""
    model = """byte a[2], v[2] = 5, h; bit busy;
        active [2] proctype P() {
          do :: atomic { !busy && h == 2 -> busy = 1; v[_pid] = 0 }; atomic { v[_pid] = 5; busy = 0 }
             :: h = (h + 1) % 3 od }
        """
    either = "h < 3 || a[v[0]] == 0 || a[v[1]] == 0"
    formula = f"[] ({either})"
    for text, words in ("", ["--ltl", formula]), ("", ["--invariant", either]), (f"ltl p {{ {formula} }}", []):
        t.run("check", t.file("m.pml", model + text), *words, "--plan-after", "1", "--fail-vacuous")


def check_the_first_error_of_a_formula_is_named(t):
    t.file("m.pml", "byte a[2], i, z = 1; active proctype P() { d_step { i = 2; z = 0 } }")
    for formula in "[] (a[i] == 0 || 1 / z == 1)", "[] (a[i] == 0 && 1 / z == 1)":
        assert "index of 'a'" in t.run("check", "m.pml", "--ltl", formula, status=1).stdout.splitlines()[0], formula


def check_a_guarded_formula_with_next_is_reduced(t):
    t.file("m.pml", FILLS)
    p = "(i < 3 && a[i] == 1)"
    words = ["m.pml", "--ltl", f"[] (({p} && X !{p}) -> X (i < 4))"]
    reduced = t.check(*words, "--reduce", "merge")
    assert reduced["states"]["stored"] < t.check(*words, "--plan", "none")["states"]["stored"]


def check_next_gives_no_value(t):
    t.file("m.pml", "#define N (1 + 1)\nmtype = { A }; byte n = 3, a[4]; active proctype P() { n--; n--; n-- }")
    t.file("m.dve", DVE)
    net = f"{t.source}/tests/compat/models/ring.pnml"
    for model, option, text in [("m.pml", "--ltl", "[] (X(n) >= n)"), ("m.pml", "--ltl", "[] (next(n) == n - 1)"),
                                ("m.pml", "--ltl", "[] (X(a[0]) - N <= a[0])"), ("m.pml", "--reachable", "X(n) < n"),
                                ("m.pml", "--reachable", "<> (X(n) < n)"), ("m.dve", "--ltl", "[] (X(x) <= x)"),
                                ("m.dve", "--ltl", "[] (X(P->y) <= P->y)"), (net, "--ltl", "[] (X(d) >= d)")]:
        t.error("check", model, option, text, says="gives no next value")
    for text in "X (n) == N", "X (n) != A", "X (n >= a[0])", "X n >= a[0]", "X (n == 2) && n == 3":
        t.check("m.pml", "--ltl", text)
    t.run("spin", "-f", "[] (X(n) >= n)")


def check_an_old_trail_may_apply_next_to_a_value(t):
    t.file("m.pml", "byte n = 3, m = 2; active proctype P() { n--; n--; n-- }")
    t.file("m.trail", OLD_NEXT)
    assert "does not hold" in t.run("trail", "m.pml").stdout


if __name__ == "__main__":
    sys.exit(main(globals()))
