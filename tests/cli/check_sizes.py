#!/usr/bin/env python3
"""--vary: the order of the sizes, where they stop, the estimate, and trails."""

import json
import re
import sys

from harness import ROUND, main

MODEL = """#define N 2
#ifndef K
#define K 9
#endif
byte inside;
active [N] proctype P() { end: do :: inside++; assert(inside <= K); inside-- od }
"""


def sizes(t, *options, status=0):
    return json.loads(t.run("check", t.file("m.pml", MODEL), "--json", "-", *options, status=status).stdout)


def check_each_size_replaces_the_definition(t):
    answer = sizes(t, "--vary", "N=4,1..2,3,2")
    assert answer["sizes"] == ["N=1", "N=2", "N=3", "N=4"]
    assert [m["states"]["stored"] for m in answer["models"]] == [3, 9, 27, 81]
    assert (answer["next"]["size"], answer["next"]["states"]) == ("N=5", 243)
    done = t.run("check", "m.pml", "--vary", "N=1..4")
    assert re.match(r"size +verdict +states +time +memory\nN=1 +verified +3 ", done.stdout) and done.stderr == ""
    assert "estimate for N=5: about 240 states, " in done.stdout and done.stdout.endswith("4 sizes: 4 verified\n")


def check_polynomial_growth_is_not_taken_for_exponential(t):
    t.file("p.pml", "byte a, b;\nactive proctype P() { do :: a = (a + 1) % N :: b = (b + 1) % N od }")
    answer = json.loads(t.run("check", "p.pml", "--vary", "N=4,8,16", "--json", "-").stdout)
    assert (answer["next"]["size"], answer["next"]["states"]) == ("N=32", 1024)


def check_it_stops_at_the_smallest_violation(t):
    answer = sizes(t, "--vary", "N=1..4", "--vary", "K=2..3", "--junit", "r.xml", status=1)
    assert answer["sizes"] == ["N=1 K=2", "N=1 K=3", "N=2 K=2", "N=2 K=3", "N=3 K=2"]
    assert (answer["verdict"], answer["not_checked"], answer["next"]) == ("violated", 3, None)
    assert "P[2]" in t.run("trail", "m.pml", answer["models"][-1]["trail"]).stdout
    assert (t.folder / "r.xml").read_text().count('<testsuite name="m.pml N=') == 5


def check_it_stops_at_a_limit(t):
    answer = sizes(t, "--vary", "N=1..9", "--max-states", "100", status=3)
    assert (len(answer["models"]), answer["next"]["size"], answer["next"]["states"]) == (5, "N=5", 243)
    assert "\n    profile " in t.run("check", "m.pml", "--vary", "N=1..9", "--max-states", "100", status=3).stdout


def check_mistakes(t):
    t.file("m.pml", MODEL)
    for value, says in (("N", "name of a macro"), ("=2", "name of a macro"), ("N=", "range of integers"),
                        ("N=2..", "range of integers"), ("N=2;3", "range of integers"), ("N=a", "range of integers"),
                        ("N=3..2", "empty"), ("N=1..99999", "10,000"), ("N=99999999999", "range of integers"),
                        ("M=1..2", "--vary M has no effect")):
        t.error("check", "m.pml", "--vary", value, says=says)
    t.error("check", "m.pml", "--vary", "N=1", "--vary", "N=2", says="varied already")
    t.error("check", "m.pml", "--vary", "N=1", "-DN=2", says="-D defines")
    t.error("check", "m.pml", "m.pml", "--vary", "N=1,2", says="single model")
    t.error("check", "m.pml", "--vary", "N=1,2", "--checkpoint", "saved", says="single size")
    t.error("check", t.file("m.dve", ROUND), "--vary", "N=1", says="language dve")


if __name__ == "__main__":
    sys.exit(main(globals()))
