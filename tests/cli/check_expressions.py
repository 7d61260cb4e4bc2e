#!/usr/bin/env python3
"""Macros and implications in the expressions of the command line."""

import sys

from harness import main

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


if __name__ == "__main__":
    sys.exit(main(globals()))
