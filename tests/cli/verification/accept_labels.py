#!/usr/bin/env python3
"""The command line, end to end: accept labels that open an option, or lie within an atomic sequence.

    accept_labels.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]

Where a row has the status 0 or 1, `pan -a` of Spin 6.5.2 gives the same verdict, unless the row says otherwise.
"""

import sys

from harness import main

METHODS = (["--plan", "none"], ["--reduce", "auto", "--no-audit"], ["--engine", "symbolic"])
PROCESSES = (
    ("do :: accept: x == 0 -> y = 1 - y od", 1),
    ("do :: accept: x == 1 -> y = 0 :: y = 1 - y od", 0),
    ("do :: accept: x == 1 :: y = 1 - y od", 1),
    ("if :: accept: x == 0 -> y = 1 fi; do :: y = 1 - y od", 0),
    ("do :: if :: accept: x == 0 -> y = 1 - y fi od", 1),
    ("do :: accept: if :: x == 0 -> y = 1 - y :: x == 1 fi od", 1),
    ("do :: x == 1 -> skip :: accept: else -> y = 1 - y od", 1),
    ("do :: x == 0 -> y = 1 - y :: accept: else -> y = 0 od", 0),
    ("L: y = 1 - y; if :: accept: goto L fi", 1),
    ("do :: y = 1 - y; do :: accept: break od od", 1),
    ("do :: accept: false :: y = 1 - y od", 0),
    ("byte l; do :: accept: l == 0 -> l = 1; l = 0 od", 1),
    ("do :: accept: d_step { x == 0 -> y = 1 - y } od", 1),
    ("do :: d_step { z = 0; if :: accept: y = 1 - y fi } od", 2),  # Spin ignores this label
    ("do :: accept: atomic { x == 0 -> y = 1 - y; z = y; z = 0 } od", 1),
    ("do :: atomic { z = 0; if :: accept: y = 1 - y fi } od", 1),
    ("do :: atomic { accept: x == 0 -> y = 1 - y } od", 1),  # Spin refuses this and the next
    ("do :: { x == 1 } unless { accept: x == 0 -> y = 1 - y } od", 1),
    ("do :: atomic { z = 0; accept: y = 1 - y; z = 1 } od", 0),
    ("do :: atomic { z = 0; accept: x == 0; y = 1 - y } od", 3),
    ("do :: accept: atomic { x == 0 -> if :: y = 0 :: y = 1 fi } od", 3))
CLAIMS = (
    ("do :: accept: x == 0 -> true od", 1),
    ("do :: accept: x == 1 -> true :: true od", 0),
    ("L: if :: accept: x == 0 -> goto L fi", 1),
    ("do :: x == 1 :: accept: else -> true od", 1),
    ("do :: if :: accept: y == 0 -> true :: y == 1 fi od", 1))


def model(t, body, more="", n=1):
    return t.file("m.pml", f"byte x, y, z;\nactive [{n}] proctype P() {{ {body} }}\n{more}\n")


def check_labels_of_processes(t):
    for body, status in PROCESSES:
        for words in METHODS:
            t.run("check", model(t, body), "--property", "acceptance", *words, status=status)
        if status == 1:
            t.run("trail", "m.pml", "m.trail")


def check_labels_of_claims(t):
    for claim, status in CLAIMS:
        for words in METHODS:
            t.run("check", model(t, "do :: y = 1 - y od", f"never {{ {claim} }}"), *words, status=status)


def check_labels_of_symmetric_processes(t):
    for guard, status in (("x == 0", 1), ("x == 1", 0)):
        model(t, f"byte l; do :: accept: {guard} -> l = 1; l = 0 :: l = 2; l = 0 od", n=3)
        t.run("check", "m.pml", "--property", "acceptance", "--reduce", "symmetry,merge,por", "--no-audit",
              status=status)


def check_a_label_within_an_atomic_claim_is_reported(t):
    model(t, "do :: y = 1 - y od", "never { do :: accept: atomic { x == 0 -> true } od }")
    assert "counts only if" in t.run("check", "m.pml").stderr


def check_a_progress_label_within_an_atomic_is_reported(t):
    loop = "do :: %s :: atomic { x == 1 -> x = 0 } od"
    for sequence in "atomic", "d_step":
        model(t, loop % (sequence + " { x == 0 -> progress: x = 1 }"))
        said = t.run("check", "m.pml", status=1).stderr
        assert said.count("a progress label within") == 1 and "put it before" in said, said
    assert "label within" not in t.run("check", "m.pml", "--property", "safety").stderr
    for option in "x == 0 -> progress: atomic { x = 1; y = 0 }", "atomic { x == 0 -> x = 1 }; progress: skip":
        assert "warning" not in t.run("check", model(t, loop % option)).stderr, option


def check_end_and_progress_labels_excuse_nothing(t):
    t.run("check", model(t, "if :: end: x == 0 -> x == 1 fi"), status=1)
    t.run("check", model(t, "do :: progress: x == 1 :: y = 1 - y od"), "--property", "progress", status=1)


def check_spin_drops_the_labels_of_false(t):
    for body, words, status in (("do :: accept: false :: y = 1 - y od", ["--property", "acceptance"], 0),
                                ("do :: accept: 1 == 0 :: y = 1 - y od", ["--property", "acceptance"], 1),
                                ("do :: progress: false :: y = 1 - y od", ["--property", "progress"], 1),
                                ("do :: progress: x == 1 :: y = 1 - y od", ["--property", "progress"], 0),
                                ("do :: end: false od", [], 1),
                                ("do :: end: x == 1 od", [], 0)):
        t.run("check", model(t, body), "--spin", *words, status=status)


if __name__ == "__main__":
    sys.exit(main(globals()))
