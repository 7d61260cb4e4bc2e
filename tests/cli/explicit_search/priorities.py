#!/usr/bin/env python3
"""Reductions in models with priorities: where they apply, and the traps where they must not."""

import sys

from harness import main

WORKERS = "active [4] proctype W() { byte k; do :: k < 3 -> k++ :: else -> break od }\n"
RUN = "proctype W() { byte k; do :: k < 3 -> k++ :: else -> break od }\n"
# Each has an error that one of the reductions would hide or invent, if it ignored the priorities.
TRAPS = [
    # The pending local step of A interrupts the atomic sequence of B.
    """bit g, h;
       active proctype A() priority 2 { byte x; g = 1; x++ }
       active proctype B() priority 2 { atomic { g == 1; h = 1; _priority = 1; h = 0 } }
       active proctype C() { h == 1; assert(false) }""",
    # The priorities are equal at first.
    """active proctype A() { byte x; x++; _priority = 2; do :: skip od }
       active proctype B() { byte y; y++; assert(false) }""",
    """proctype H() { do :: skip od }
       active proctype A() { byte x; x++; run H() priority 2 }
       active proctype B() { byte y; y++; assert(false) }""",
    # A step that shares nothing with B wakes a process that starves it.
    """bit go;
       active proctype H() priority 2 { go; do :: skip od }
       active proctype A() { go = 1 }
       active proctype B() { byte y; y++; assert(false) }""",
]


def states(t, *words):
    return t.check("m.pml", "--reduce", *words)["states"]["stored"]


def check_a_setup_keeps_each_reduction(t):
    for text in ("init priority 2 { skip }\n" + WORKERS, RUN + "init priority 2 { %s }" % ("run W(); " * 4)):
        t.file("m.pml", text)
        plain = t.check("m.pml", "--plan", "none")["states"]["stored"]
        for name in "por", "merge", "symmetry":
            assert states(t, name) < plain / 3, (text, name)


def check_partial_order_reduction_begins_once_the_priorities_are_equal(t):
    for text in (WORKERS.replace("()", "() priority 3"), WORKERS + "init priority 2 { skip }",
                 WORKERS + "init priority 2 { skip; _priority = 1; end: false }"):
        t.file("m.pml", text)
        assert states(t, "por") < 60, text
    t.file("m.pml", WORKERS + "init priority 2 { end: false }")
    assert states(t, "por") == t.check("m.pml", "--plan", "none")["states"]["stored"]


def check_symmetry_says_which_priority_is_in_its_way(t):
    for text, says in ((WORKERS + "init priority 2 { skip }", "is not declared first"),
                       ("bit g; init priority 2 { end: g }\n" + WORKERS, "more than order a set-up")):
        assert says in t.run("info", t.file("m.pml", text)).stdout, text


def check_traps(t):
    for text in TRAPS:
        t.file("m.pml", text)
        for way in ["--plan", "none"], ["--reduce", "por:always"], ["--reduce", "merge"], ["--reduce", "auto"]:
            answer = t.check("m.pml", *way, "--no-deadlock", "--no-audit", "--force", status=1)
            assert answer["error"]["kind"] == "assertion", (text, way)


if __name__ == "__main__":
    sys.exit(main(globals()))
