#!/usr/bin/env python3
"""Vacuous passes in every language and output. tests/soundness/random_vacuity.py tests the rules at large."""

import json
import sys
from xml.etree import ElementTree

from harness import large, main

LAMP = """bool on, broken; byte a[2], i;
active proctype P() { do :: on = !on :: i = (i + 1) % 3 od }
"""
DVE = """byte x;
process P { state a, b, c; init a; assert c: x < 5; trans a -> b { effect x = 1; }, b -> a {}, b -> c {guard x == 2;}; }
"""
GRID = """byte a, b, c, hidden_a; int steps;
active proctype A() { end: do :: a < 30 -> a++; steps++ :: b > 3 -> a = 0 od }
active proctype B() { end: do :: b < 30 -> b++ :: c > 3 -> b = 0 od }
active proctype C() { end: do :: c < 30 -> c++ :: a > 3 -> c = 0 od }
"""


def findings(t, name, text, *options, status=0):
    vacuity = t.check(t.file(name, text), *options, status=status)["vacuity"]
    assert vacuity["complete"]
    return [f["message"] for f in vacuity["findings"]]


def check_what_a_formula_forbids_is_not_reported(t):
    for formula in ("[] !broken", "[] (!broken && i < 3)", "! <> broken", "[] (on -> !broken)", "[] (on -> [] !broken)",
                    "[] (i == 2 -> (i == 2 W i == 0))"):
        assert findings(t, "m.pml", LAMP, "--ltl", formula) == [], formula
    assert findings(t, "m.pml", LAMP + "never { do :: broken -> break :: else od }") == []


def check_a_guarded_index_does_not_hide_a_premise(t):
    assert findings(t, "m.pml", LAMP + "ltl f { [] (i < 2 && a[i] == 1 -> <> on) }") == \
        ["the premise 'i < 2 && a[i] == 1' is never true", "'a[i] == 1' is never true"]


def check_macros_keep_their_names(t):
    text = LAMP + "#define dark (broken && !on)\nltl f { [] (dark -> <> on) }"
    assert findings(t, "m.pml", text) == ["the premise 'dark' is never true", "'broken' is never true"]


def check_assertions_in_macros(t):
    text = LAMP + ("#define ONE(x) assert(x)\n#define TWO(x) i++; assert(x)\ninline three(x) { assert(x) }\n"
                   "proctype W() {\nONE(i < 1);\nTWO(i < 2);\nthree(i < 3) }")
    assert findings(t, "m.pml", text) == ["'assert(x)' is never executed",
                                          "the assertion in 'ONE(i < 1)' is never executed",
                                          "'assert(i < 2)' is never executed"]


def check_a_macro_without_parentheses(t):
    text = LAMP + "#define p i < 3 || on\nltl f { [] (p && broken) }"
    assert not [m for m in findings(t, "m.pml", text) if "p &&" in m]


def check_assertions_in_the_search_for_a_claim(t):
    text = LAMP + "proctype W() { assert(i < 2) }"
    for options in ([], ["--plan", "none"]):
        assert findings(t, "m.pml", text, "--ltl", "[] <> (on || i < 2 || i == 2)", *options)[0] == \
            "'assert(i < 2)' is never executed"
    assert findings(t, "m.dve", DVE + "system async;", "--ltl", "[] <> P.a") == \
        ["the assertion 'P.c: x < 5' is never evaluated"]


def check_invariants_that_are_no_formulas(t):
    assert findings(t, "m.dve", DVE.replace("assert c", "assert b") + "system async;", "--invariant",
                    "not (P.a and x == 2)", "--invariant", "x == 3 imply P.a") == \
        ["'x == 2' is never true", "the premise 'x == 3' is never true"]
    answer = t.check(t.file("m.pml", LAMP + "bool V;"), "--invariant", "V -> on")
    assert answer["vacuity"] == {"complete": False, "findings": []}


def check_never_claims_and_automata(t):
    claim = "never { do :: broken -> break :: true od; accept: do :: !on od }"
    assert findings(t, "m.pml", LAMP + claim) == ["it never leaves its initial state, so its premise is never true"]
    assert findings(t, "m.pml", LAMP + claim.replace("broken", "on").replace("!on", "broken")) == []
    assert findings(t, "m.pml", LAMP + "never { on; broken }") == ["the initial state alone decides it"]
    assert findings(t, "m.pml", LAMP, "--ltl", "[] (on || !on)") == ["it holds in every model"]


def check_assertions_that_mark_errors(t):
    marks = """active proctype M() { end: atomic { broken -> assert(!broken) } }
active proctype N() { if :: i < 3 :: else -> printf("no"); assert(i < 3) fi; if :: broken -> assert(false) :: else fi }
    active proctype O() { end: i >= 3 -> assert(i < 3) }
    inline sound(c) { assert(c) }
    active proctype Q() { sound(true); end: broken; sound(on) }
    """
    assert findings(t, "m.pml", LAMP + marks) == []
    assert findings(t, "m.pml", LAMP.replace("od }", "od; assert(on) }")) == ["'assert(on)' is never executed"]


def check_dve(t):
    assert findings(t, "m.dve", DVE + "system async;") == ["the assertion 'P.c: x < 5' is never evaluated"]
    assert findings(t, "m.dve", DVE.replace("assert c", "assert b") + "system async;", "--invariant", "P.c -> x == 1",
                    "--ltl", "[] (P.b -> <> P.a)") == ["the premise 'P.c' is never true"]


def check_dve_invariants_keep_their_grouping(t):
    model = """byte a, b, c;
process P { state s, u, v; init s; trans s -> u { effect a = 1; }, u -> v { effect a = 0, b = B, c = C; }; }
system async;"""
    for operators in (("or", "and", "imply"), ("||", "&&", "->")):
        invariant = "(a == 1 %s b == 1) %s c == 1 %s a < 2" % operators
        assert findings(t, "m.dve", model.replace("B", "1").replace("C", "1"), "--invariant", invariant) == []
        found = findings(t, "m.dve", model.replace("B", "1").replace("C", "0"), "--invariant", invariant)
        assert any(f.startswith("the premise '(a == 1 || b == 1) && c == 1' is never") for f in found), found


@large
def check_large_models(t):
    """The product is small, or reduced, and the conditions hold only deep in the model or nowhere.

    --fail-vacuous lifts the time limit of the search for conditions, which a busy machine would reach.
    """
    for more in ([], ["--threads", "2"]):
        options = ["--plan-after", "100", "--fail-vacuous", *more]
        assert findings(t, "m.pml", GRID + "ltl f { [] (a + b + c == 90 -> a > 1) }", *options) == []
        assert findings(t, "m.pml", GRID + "ltl f { [] (a + b + c == 91 -> a > 1) }", *options, status=1) == \
            ["the premise 'a + b + c == 91' is never true"]


def check_reductions_keep_the_conditions(t):
    """Each condition holds only in states that the reduction would leave out if it did not see it."""
    pulses = """bit a, b, c;
    active proctype A() { a = 1; a = 0 }
    active proctype B() { b = 1; b = 0 }
    active proctype C() { c = 1; c = 0 }
    ltl f { [] (a && b && c -> <> !a) }"""
    lock = """bool busy;
    active [3] proctype P() { end: do :: atomic { !busy -> busy = true }; works: busy = false od }
    ltl f { [] (!(P[0]@works && P[1]@works) && !(P[1]@works && P[2]@works) && !(P[0]@works && P[2]@works)) }"""
    for text, reduction in ((pulses, "por"), (pulses, "auto"), (lock, "symmetry"), (lock, "auto")):
        assert findings(t, "m.pml", text, "--plan-after", "1", "--reduce", reduction) == [], reduction


def check_properties_of_steps(t):
    t.file("m.pml", "byte x; bool on; active proctype P() { do :: x = (x + 1) % 3 od }")
    for formula, status, says in [("[] (on -> x >= old(x))", 1, "the premise 'on' is never true"),
                                  ("[] (on && x != old(x) -> x == 9)", 1, "'on' is never true"),
                                  ("[] (x == 1 -> x >= old(x))", 0, ""), ("[] (x + 2 >= old(x))", 0, ""),
                                  ("[] (x > 5 + old(x) -> on)", 3, "could not test"),
                                  ("[] (old(on) -> x == 9)", 3, "could not test")]:
        assert says in t.run("check", "m.pml", "--ltl", formula, "--fail-vacuous", "-q", status=status).stderr, formula
        t.run("check", "m.pml", "--ltl", formula)


def check_too_many_conditions_to_test(t):
    formula = "[] (" + " && ".join(f"(x == {i} -> x < 99)" for i in range(70)) + ")"
    t.file("m.pml", f"byte x; active proctype P() {{ x++ }} ltl {{ {formula} }}")
    assert "could not test" in t.run("check", "m.pml", "--fail-vacuous", status=3).stderr


def check_assertions_over_empty_ranges(t):
    model = """byte x; let none(n) = forall (i : 1 .. n) { x == 7 };
    inline small(n) { each (i : 1 .. n) { assert(x < 9) } }
    active proctype P() { %s }"""
    for body, n in [("assert(forall (i : 1 .. 0) { x == 7 })", 1), ("assert(x == 0 && none(0))", 1),
                    ("assert(count (i : 0 .. 2 where i > 5) { x == 0 } == 0)", 1), ("skip; small(0)", 1),
                    ("if :: any (i : 1 .. 0) assert(x == 7) :: skip fi", 1), ("small(0); small(1)", 0),
                    ("assert(forall (i : 0 .. 2) { forall (k : 1 .. i) { x < k } })", 0),
                    ("assert(forall (i : 0 .. 2) { i < 3 })", 0)]:
        found = findings(t, "m.pml", model % body, "--fail-vacuous", status=n)
        assert len(found) == n and all("its range has no values" in text for text in found), (body, found)
    assert findings(t, "m.pml", model % "skip", "--invariant", "none(0)") == ["'none(0)' holds in every model"]


def check_nothing_is_said_of_states_that_were_not_seen(t):
    endless = "int n; bool done;\nactive proctype P() { done = true; do :: n++ od }\nltl f { <> (done || n == -5) }"
    done = t.run("check", t.file("m.pml", endless), "--claim", "f", "--fail-vacuous", "--json", "-", status=3)
    assert json.loads(done.stdout)["vacuity"] == {"complete": False, "findings": []}
    assert "could not test every condition" in done.stderr
    text = LAMP + "active proctype Q() { end: broken -> assert(on) }\nltl f { [] (broken -> <> on) }"
    for options in (["--store", "bitstate"], ["--max-states", "2"]):
        assert findings(t, "m.pml", text, *options, status=3) == []


def check_a_formula_that_cannot_be_tested_is_named(t):
    t.file("m.pml", "byte n; init { n++; n++ }\nltl grows { [] (n > old(n) -> n > 0) } ltl low { [] (n > 1 -> n < 3) }")
    assert "every condition of 'grows': check that" in t.run("check", "m.pml", "--fail-vacuous", status=3).stderr


def check_outputs(t):
    model, other = t.file("m.pml", LAMP + "ltl f { [] (broken -> i < 3) }\n"), t.file("other.pml", LAMP)
    line = "vacuous: ltl f: the premise 'broken' is never true (m.pml:3)"
    assert t.run("check", model).stdout.splitlines()[1] == line
    quiet = t.run("check", model, "-q")
    assert "vacuous" not in quiet.stdout and quiet.stderr == f"warning: {line}\n"
    assert "vacuous" not in t.run("check", model, "--warn", "no-vacuity").stdout
    for models in ([model], [model, other]):
        for status, options in enumerate(([], ["--fail-vacuous"])):
            out = t.run("check", *models, "--junit", "r.xml", *options, status=status).stdout
            suite = ElementTree.parse(t.folder / "r.xml").find("testsuite")
            safety, formula = suite
            assert line in out and suite.get("failures") == str(status) and "vacuous" not in safety[0].text
            assert formula[0].tag == ("failure" if status else "system-out") and "'broken' is never" in formula[0].text
    quiet = t.run("check", model, other, "-q")
    assert quiet.stdout.splitlines()[1].endswith("  vacuous") and quiet.stderr == f"m.pml: warning: {line}\n"
    t.run("check", other, "--fail-vacuous")
    t.error("check", model, "--fail-vacuous", "--warn", "no-vacuity", says="contradict")


if __name__ == "__main__":
    sys.exit(main(globals()))
