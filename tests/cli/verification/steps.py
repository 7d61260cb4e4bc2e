#!/usr/bin/env python3
"""The command line, end to end: properties of steps, with `old` and `unchanged`.

    steps.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import re
import sys

from harness import large, main

SYMBOLIC = ["--engine", "symbolic"]
WAYS = [["--plan", "none", "--compiler", "tcc"], ["--plan", "none", "--compiler", "none"], ["--reduce", "auto"],
        SYMBOLIC]
FALLS = "byte x; active proctype P() { do :: x = 1 :: x = 0 od }\nltl p { %s }\n"
DATA = """typedef T { byte a; bit b[2] };
T t[2]; byte m[2][3], i, k[2];
let same(v) = unchanged(v);
active proctype P() { byte own[2][2]; %s; end: false }
ltl p { [] (%s) }
"""
LOCK = """byte owner = 9, level[4];
active [4] proctype P() {
  byte work;
  do
  :: atomic { owner == 9 -> owner = _pid }; work = 1; work = 0;
     atomic { level[_pid] = (level[_pid] + 1) %% 3; owner = 9 }
  od
}
ltl bounded { [] forall (i in P) { level[i] < 3 } }
ltl p { [] (%s) }
"""
HANDS_OVER = "unchanged(owner) || old(owner) == 9 || owner == 9"
BY_OWNER = "forall (i in P) { unchanged(level[i]) || old(owner) == i }"
# The first search of the plan is too small for it, so that the formula rides on the search for safety.
WIDE = """byte a, b, c, z;
active proctype A() { end: do :: d_step { a < 59 -> a++ } od }
active proctype B() { end: do :: d_step { b < 59 -> b++ } od }
active proctype C() { end: do :: d_step { c < 59 -> c++ } :: d_step { a + b + c == 177 -> c = %d } od }
ltl small { [] (a + b + c < 200) }
ltl grows { [] (c >= old(c)) }
"""


def decide(t, text, steps, *words, ways=WAYS):
    """`steps` is the length of the counterexample to the formula p, or None if that holds."""
    for way in ways:
        answer = t.check(t.file("m.pml", text), "--claim", "p", *words, *way, status=0 if steps is None else 1)
        if steps is not None:
            assert answer["error"]["kind"] == "claim-violated", (text, way, answer["error"])
            assert answer["error"]["length"] == steps or "auto" in way, (text, way, answer["error"])
    return answer


# ---- meaning ----

def check_steps_to_known_states(t):
    decide(t, FALLS % "[] (x >= old(x))", 2)
    assert decide(t, FALLS % "[] (x - old(x) <= 1)", None, ways=WAYS[:2])["states"]["stored"] == 2


def check_standing_still(t):
    assert decide(t, "byte x; init { do :: x++ od }\nltl p { [] (x != old(x)) }", 0)["error"]["step"]["stands_still"]
    decide(t, "byte x; init { x = 1; x = 2 }\nltl p { [] (old(x) != 2) }", 2)
    decide(t, FALLS % "[] (old(1) == 2)", 0)
    decide(t, FALLS % "[] !(x < old(x))", 2)
    decide(t, FALLS % "[] unchanged(3)", None)


def check_atomic_sequences(t):
    text = "byte x; chan c = [0] of { bit };\n%s\nltl p { [] (x >= old(x) && x != old(x) + 1) }"
    decide(t, text % "init { atomic { x = 5; x = 1; x = 2 } }", None)
    decide(t,
           text % "init { atomic { x = 2; if :: x++ :: skip fi; if :: x++ :: skip fi; if :: x = x * 2 :: x-- fi } }", 1)
    decide(t, text % "active proctype A() { atomic { x = 1; timeout; x = 2 } }", 1)
    decide(t, text % "active proctype A() { x = 2; atomic { timeout -> x = 0 } }", 2)
    decide(t, text % "active proctype A() { atomic { x = 1; x > 1; x = 2 } }", 1)
    decide(t, text % "active proctype A() { c!1 } active proctype B() { c?x }", 1)
    decide(t, text % "init { do :: atomic { timeout -> x = 1 } :: skip od }", None)


def check_endless_choices_are_left_to_the_explicit_engine(t):
    text = "byte x, y; init { y = 1; atomic { skip; do :: x = 1 - x :: break od; y = %d } }\nltl p { [] (y >= old(y)) }"
    decide(t, text % 0, 2)
    decide(t, text % 2, None)


@large
def check_parts_of_variables(t):
    for change, formula, steps in [
            ("m[1][2] = 1", "unchanged(m)", 1), ("m[1][2] = 1", "unchanged(m[0])", None),
            ("m[1][2] = 1", "unchanged(i, m[1])", 1),
            ("t[1].b[1] = 1", "unchanged(t)", 1), ("t[1].b[1] = 1", "unchanged(t[0], t[1].a)", None),
            ("t[1].b[1] = 1", "unchanged(t[1].b)", 1), ("m[1][2] = 1", "same(m)", 1),
            ("own[1][1] = 1", "unchanged(P:own)", 1), ("own[1][1] = 1", "unchanged(P[0]:own[0])", None),
            ("d_step { k[1] = 1; i = 1 }", "old(k[i]) == k[old(i)] && k[0] == old(k[1]) * 0", None),
            ("k[1] = 1; i = 1", "unchanged(k[i])", 2), ("k[1] = 1; i = 1", "k[i] == old(k[i]) + i - old(i)", None)]:
        decide(t, DATA % (change, formula), steps)


def check_processes_on_one_side(t):
    text = "proctype W() { byte v = 3; here: skip }\ninit { run W() }\nltl p { [] (%s) }"
    decide(t, text % "unchanged(W@here)", 1)
    decide(t, text % "W[1]:v >= old(W[1]:v)", 3)
    decide(t, text % "old(W[1]:v) == 0 || old(W[1]:v) == 3", None)
    decide(t, "let both(a, b) = a && b;\n" + text % "both(!old(W@here), unchanged(W[1]:v) || W@here)", 1)
    decide(t, text % "_nr_pr >= old(_nr_pr)", 3)


def check_channels(t):
    text = "chan c = [2] of { byte }; byte x;\ninit { c!1; c!2; c?x; c?x }\nltl p { [] (%s) }"
    decide(t, text % "len(c) >= old(len(c))", 3)
    decide(t, text % "unchanged(x) || old(c?[1]) && x == 1", 4)
    decide(t, text % "unchanged(x) || old(nempty(c)) && len(c) == old(len(c)) - 1", None)


def check_conjunctions(t):
    text = "byte a[3]; init { a[0] = 1; a[2] = 1; a[2] = 0 }\nltl p { %s }"
    error = decide(t, text % "forall (i : 0 .. 2) { [] (a[i] >= old(a[i])) }", 3)["error"]
    assert error["values"] == "forall fails for i = 2: a[2] = 0, old(a[2]) = 1", error
    decide(t, text % "[] (a[0] >= old(a[0])) && [] (a[2] == 0)", 2)


def check_model_errors(t):
    text = "byte a[2], i; init { i = 1; d_step { i = 0; a[0] = 1 } }\nltl p { [] (%s) }"
    for formula, steps, values in [("a[i + 2 * (i - old(i))] < 9", 1, "is 3"),
                                   ("old(a[2 * i]) < 9", 2, "before the step"),
                                   ("unchanged(a[2 * i])", 1, "is 2")]:
        for way in WAYS:
            error = t.check(t.file("m.pml", text % formula), "--claim", "p", *way, status=1)["error"]
            assert error["kind"] == "model-error" and values in error["values"], (formula, way, error)
            assert error["length"] == steps, (formula, way, error)
            assert values in t.run("trail", "m.pml").stdout


def check_words_are_not_reserved(t):
    decide(t, "byte old, unchanged; init { old = 1; unchanged = old }\n"
              "ltl p { [] (old >= old(old) && unchanged(unchanged)) }", 2)
    decide(t, "byte x; let old(v) = v + 1; init { x = old(x) }\nltl p { [] (old(x) > x) }", None)
    t.run("check", t.file("m.pml", "byte x; inline unchanged(v) { v++ } init { unchanged(x) }"))


def check_command_line(t):
    t.file("m.pml", "#define UP (x >= old(x))\nbyte x; let falls = x < old(x); init { x = 1; x = 0 }")
    for formula in "[] (x >= old(x))", "[] UP", "[] !falls":
        assert t.check("m.pml", "--ltl", formula, status=1)["error"]["length"] == 2
        assert "old(x) = 1" in t.run("trail", "m.pml").stdout


# ---- refusals ----

def check_refused_formulas(t):
    text = """hidden byte h; byte x, a[2][2]; chan c = [1] of { bit }; typedef T { chan d }; T s;
let before(v) = old(v);
init { h = 1; x = 1 }
ltl p { %s }"""
    for formula, says in [
            ("old(x) == 0", "must be [] (p)"), ("<> (old(x) == 0)", "must be [] (p)"),
            ("[] <> unchanged(x)", "must be [] (p)"),
            ("[] (unchanged(x) U x)", "must be [] (p)"), ("[] unchanged(x) || [] x", "must be [] (p)"),
            ("[] unchanged(x) && x", "must be [] (p)"), ("![] unchanged(x)", "must be [] (p)"),
            ("[] old(<> x)", "must be [] (p)"),
            ("[] old(old(x))", "cannot enclose"), ("[] unchanged(a[old(x)][0])", "cannot enclose"),
            ("[] before(old(x))", "cannot enclose"), ("[] (h >= old(x))", "'h', which is hidden"),
            ("[] unchanged(c)", "contents of a channel"), ("[] (c == old(c))", "contents of a channel"),
            ("[] unchanged(s)", "contents of a channel"), ("[] (timeout || unchanged(x))", "cannot use timeout"),
            ("[] old(enabled(0))", "cannot use enabled()"), ("[] old(c_expr { 1 })", "embedded C"),
            ("[] old(a)", "needs an index"), ("[] unchanged(a[0] + 1)", "after a whole array"),
            ("[] old(x, x)", "expected ')'")]:
        t.error("check", t.file("m.pml", text % formula), says=says)


def check_refused_places(t):
    for text in ("init { assert(old(x) == 0) }", "init { assert(falls) }", "init { skip } never { x < old(x) }",
                 "init { x == 0 && unchanged(x) }"):
        t.error("check", t.file("m.pml", "byte x; let falls = x < old(x);\n" + text),
                says="only be used in a formula [] (p)")
    t.file("m.pml", "byte x; let falls = x < old(x); init { x++ }")
    t.error("check", "m.pml", "--invariant", "x >= old(x)", says="give a property of steps to --ltl")


def check_other_commands(t):
    t.file("m.pml", FALLS % "[] (x >= old(x))")
    assert "Spin has no 'old'" in t.run("spin", "-a", "m.pml", status=None).stderr
    t.error("check", "m.pml", "--memory-model", "tso", says="property of steps")
    t.file("log.pml", 'byte x; init { x = 1; printf("up\\n") }\nltl p { [] (x >= old(x)) }')
    t.error("conform", "log.pml", t.file("run.log", ""), "--claim", "p", says="cannot be checked along a log")
    assert "ltl p" in t.run("sim", "m.pml", "--claim", "p", "--seed", "1", status=None).stdout


# ---- reductions ----

def check_local_steps_are_not_merged_away(t):
    text = """byte g;
active proctype P() { byte v; do :: g = 1 - g; v = 1; v = 2; v = 0 od }
active proctype Q() { byte w; do :: w++; w = 0 od }
ltl p { [] (%s) }"""
    decide(t, text % "!(old(P:v) == 1 && P:v == 2)", 3)
    decide(t, text % "unchanged(g) || unchanged(P:v)", None)
    decide(t, text % "unchanged(g) || unchanged(P:v)", None,
           ways=[["--reduce", "auto", "--self-check"], ["--reduce", "por", "--check", "por"]])


def check_symmetry(t):
    for formula in HANDS_OVER, BY_OWNER:
        plain = decide(t, LOCK % formula, None, ways=[["--plan", "none"]])["states"]["stored"]
        reduced = decide(t, LOCK % formula, None, ways=[["--reduce", "symmetry", "--check", "symmetry"]])
        assert reduced["symmetry"]["order"] == 24 and reduced["states"]["stored"] < plain / 8, reduced["symmetry"]
    decide(t, "byte a[2]; active [2] proctype P() { do :: a[_pid] = 1 - a[_pid] od }\n"
              "ltl p { [] (count (i in P) { a[i] != old(a[i]) } <= 1) }", None, ways=[["--reduce", "symmetry"]])
    for formula in "level[0] == old(level[0])", "level[3] == old(level[3])":
        decide(t, LOCK % formula, 4, ways=[["--reduce", "symmetry"]])
    decide(t, LOCK % "forall (i in P) { level[i] >= old(level[i]) }", 12, ways=[["--reduce", "symmetry"]])
    for formula, steps in [("unchanged(level[3])", 4), ("old(owner) != 2 || unchanged(owner)", 4),
                           ("owner >= old(owner) - 8", 1)]:
        decide(t, LOCK % formula, steps, ways=[["--reduce", "symmetry"], ["--reduce", "auto"]])


def check_safety_keeps_its_symmetry(t):
    answer = t.check(t.file("m.pml", LOCK % "unchanged(level[3]) || old(owner) == 3"), "--reduce", "auto")
    assert answer["symmetry"]["order"] == 24, answer["symmetry"]
    t.run("check", t.file("m.pml", LOCK % "level[3] >= old(level[3])"), "--reduce", "auto", status=1)


@large
def check_riders(t):
    assert "2 claims shared a search" in t.run("check", t.file("m.pml", WIDE % 59), "--engine", "explicit").stdout
    error = t.check(t.file("m.pml", WIDE % 58), "--engine", "explicit", status=1)["error"]
    assert error["length"] == 178 and error["step"]["changes"] == [{"name": "c", "from": "59", "to": "58"}], error


@large
def check_riders_under_symmetry(t):
    text = """byte level[3], pad;
active [3] proctype P() { end: do :: d_step { level[_pid] < 49 && pad != 3 -> level[_pid]++ } od }
active proctype Pad() { do :: pad = (pad + 1) %% 8 od }
ltl small { [] forall (i in P) { level[i] < 50 } }
ltl p { [] (%s) }"""
    for formula, shares in ("count (i in P) { !unchanged(level[i]) } <= 1", True), ("level[0] >= old(level[0])", False):
        report = t.run("check", t.file("m.pml", text % formula), "--engine", "explicit").stdout
        counts = dict(re.findall(r"(?m)^(safety|ltl p) +verified: no error in ([\d,]+) states", report))
        assert counts["safety"] == "176,800" and (counts["ltl p"] == counts["safety"]) == shares, report
        assert ("2 claims shared a search" in report) == shares, report


@large
def check_threads_and_checkpoints(t):
    t.file("m.pml", WIDE % 58)
    t.environment["CAIRN_CPUS"] = "2"
    for words in ["--threads", "2", "--plan", "none"], ["--threads", "2", "--reduce", "auto"], ["--order", "dfs",
                                                                                                "--store", "tree"]:
        assert t.check("m.pml", *words, status=1)["error"]["step"]["changes"][0]["to"] == "58"
    for words in [["--threads", "2"], ["--order", "dfs"], ["--reduce", "auto", "--threads", "1"],
                  ["--claim", "small", "--claim", "grows"]]:
        done = t.run("check", "m.pml", "--engine", "explicit", *words, status=1)
        assert "grows does not hold after 178 steps" in done.stdout, (words, done.stdout)
    t.run("check", "m.pml", "--claim", "grows", "--plan", "none", "--checkpoint", "saved,0.000001", "--max-visits",
          "300", status=3)
    assert t.check("m.pml", "--claim", "grows", "--plan", "none", "--resume", "saved",
                   status=1)["error"]["length"] == 178


# ---- reports ----

def check_report(t):
    text = """mtype = { IDLE, BUSY, DONE }; mtype s[3] = IDLE;
let starts(i) = old(s[i]) == IDLE && s[i] == BUSY;
init { s[1] = BUSY; s[2] = DONE }
ltl p { [] (%s) }"""
    done = t.run("check", t.file("m.pml", text % "unchanged(s) || exists (i : 0 .. 2) { starts(i) }"), status=1)
    for line in ("where s[2] = DONE, old(s[2]) = IDLE; exists fails, also for i = 2: starts(2) is false",
                 "the last step changes s[2] from IDLE to DONE"):
        assert line in done.stdout and line in t.run("trail", "m.pml").stdout, done.stdout
    assert not done.stderr and "propositions" not in done.stdout and "standing still" not in done.stdout, done
    report = t.run("check", t.file("m.pml", text % "exists (i : 0 .. 2) { starts(i) }"), status=1).stdout
    assert "standing still" in report and "unchanged(" in report, report


def check_no_false_vacuity(t):
    done = t.run("check", t.file("m.pml", FALLS % "[] (x > old(x) -> x == 1)"))
    assert "vacuous" not in done.stdout and not done.stderr, done


if __name__ == "__main__":
    sys.exit(main(globals()))
