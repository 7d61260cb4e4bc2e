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
                        ("N=2..", "range of integers"), ("N=2;3", "range of integers"), ("N=a,", "range of integers"),
                        ("N=3..2", "empty"), ("N=1..99999", "10,000"), ("N=99999999999", "range of integers"),
                        ("M=1..2", "--vary M has no effect")):
        t.error("check", "m.pml", "--vary", value, says=says)
    t.error("check", "m.pml", "--vary", "N=1", "--vary", "N=2", says="varied already")
    t.error("check", "m.pml", "--vary", "N=1", "-DN=2", says="-D defines")
    t.error("check", "m.pml", "m.pml", "--vary", "N=1,2", says="single model")
    t.error("check", "m.pml", "--vary", "N=1,2", "--checkpoint", "saved", says="single size")
    t.error("check", t.file("m.dve", ROUND), "--vary", "N=1", says="language dve")


LOCKS = """bool busy; byte inside;
inline careful() { atomic { !busy -> busy = true } }
inline hasty() { !busy -> busy = true }
active [N] proctype P() { LOCK(); inside++; assert(inside == 1); inside--; busy = false }
"""


def check_words_are_checked_in_their_order(t):
    words = "check", t.file("l.pml", LOCKS), "--json", "-", "-DN=2", "--vary"
    assert json.loads(t.run(*words, "LOCK=hasty,careful", status=1).stdout)["sizes"] == ["LOCK=hasty"]
    answer = json.loads(t.run(*words, "LOCK=careful,careful,hasty", status=1).stdout)
    assert answer["sizes"] == ["LOCK=careful", "LOCK=hasty"] and answer["next"] is None
    assert "assert(inside == 1)" in t.run("trail", "l.pml").stdout
    t.file("a.h", "init { skip }")
    answer = json.loads(t.run("check", t.file("i.pml", "#include H\n"), "--vary", 'H="a.h"', "--json", "-").stdout)
    assert answer["sizes"] == ['H="a.h"']


def check_sizes_that_are_left_out_name_the_option_to_go_on(t):
    done = t.run("check", t.file("m.pml", "init { assert(N == 2) }"), "--vary", "N=2..5", status=1)
    assert done.stdout.endswith("4 sizes: 1 verified, 1 violated, 2 not checked (--vary-all goes on)\n"), done.stdout


def check_all_sizes_have_a_row_and_a_trail(t):
    done = t.run("check", t.file("l.pml", LOCKS), "--vary", "LOCK=hasty,careful", "--vary", "N=1..3", "--vary-all",
                 status=1)
    assert "6 sizes: 4 verified, 2 violated" in done.stdout, done.stdout
    trails = [name for name in t.files() if name.endswith(".trail")]
    assert len(trails) == 2 and all(t.run("trail", "l.pml", name).stdout for name in trails)
    t.error("check", "l.pml", "--vary-all", says="without --vary")


def check_words_that_a_condition_takes_as_zero(t):
    model = "#if LOCK == mcs\ninit { skip }\n#else\ninit { assert(false) }\n#endif\n"
    t.error("check", t.file("m.pml", model), "--vary", "LOCK=mcs,ticket", says="error: 'ticket' is no macro")
    t.file("m.pml", "#define mcs 1\n#define ticket 2\n" + model)
    assert t.run("check", "m.pml", "--vary", "LOCK=mcs,ticket", status=1).stderr == ""


if __name__ == "__main__":
    sys.exit(main(globals()))
