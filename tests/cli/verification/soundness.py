#!/usr/bin/env python3
"""A verdict covers what it says it covers: with reductions, beside formulas, and with endless atomic sequences."""
import sys

from harness import huge, large, main

ENGINES = ("ndfs", "scc", "owcty")
SERVER = """chan c = [0] of { bit }; bit done;
active proctype S() { bit x, y; do :: %s -> y = x; x = 0 od }
active proctype A() { do :: %s od }
active proctype B() { %s; done = 1 }
"""
LATE = "byte x, a[2]; active proctype P() { x = 1; do :: x < 200 -> x++ :: else -> break od; %s }\n"
GOAL = "<> (x == 1)"


def check_merging_keeps_fair_cycles(t):
    for steps in ("c?x", "c!0", "c!1"), ("c!x", "c?_", "c?_"), ("timeout", "false", "timeout"):
        t.file("m.pml", SERVER % steps)
        for how in ["--reduce", "merge"], ["--reduce", "auto"], ["--check", "merge"]:
            t.check("m.pml", "--ltl", "<> done", "--fairness", "weak", "--trail", "m.trail", *how, status=1)
            t.run("trail", "m.pml", "m.trail")
            t.check("m.pml", "--ltl", "<> done", "--fairness", "strong", *how)


def check_fairness_still_merges(t):
    t.file("m.pml", SERVER % ("c?x", "c!0", "c!1"))
    assert t.check("m.pml", "--ltl", "<> done", "--fairness", "strong", "--reduce", "auto")["merged"] == 1


def check_the_state_before_a_failing_step_is_searched(t):
    for step in "a[i] = 1", "i = 1 / a[0]", "d_step { i = 0; i }", "d_step { do :: i++ od }":
        t.file("m.pml", "bit g; active proctype A() { byte a[2], i = 2; g = 1; %s }\n"
                        "active proctype B() { g; assert(0) }" % step)
        plain = t.check("m.pml", "--keep-going", status=1)
        merged = t.check("m.pml", "--keep-going", "--reduce", "merge", status=1)
        assert (merged["errors"], merged["unreached"]) == (plain["errors"], plain["unreached"]), step
        assert "would be merged fails (m.pml:1)" in t.run("check", "m.pml", "--check", "merge", status=1).stderr


def check_por_keeps_steps_that_others_release(t):
    other = "bit h; active proctype B() { if :: h = 1 :: h = 1 :: h = 1 fi }\n"
    for model in (other + "active proctype A() { bit y; if :: y = 1 "
                          ":: atomic { y = 0; do :: !h -> y = 0 :: else -> break od }; assert(0) fi }",
                  "bit g, d; active proctype A() { g || timeout; d = 1 } active proctype B() { timeout; assert(d) }"):
        t.file("m.pml", model)
        for reduce in "por", "por:alone", "por:chosen", "por:stubborn", "auto":
            assert t.check("m.pml", "--reduce", reduce, status=1)["error"]["kind"] == "assertion"


def check_por_sees_what_receivers_do(t):
    """A receive may close a cycle, change a proposition, or be part of an event that its own process began."""
    head = "chan r = [0] of { bit }; chan s = [0] of { bit }; bit g, h;\n"
    choice = "if :: h = 1 :: h = 1 fi"
    for bodies, words in [
            (["g = 1", "bit x; do :: r!x; x = 0 od", "do :: r?_ od"], ["--ltl", "<> [] !g"]),
            ([choice, "r!1", "r?g"], ["--invariant", "g || !h", "--no-deadlock"]),
            ([choice, "r!1; s?g", "atomic { r?_; s!1 }"], ["--invariant", "g || !h", "--no-deadlock"]),
            ([choice + "; assert(g)", "r!1; s?g", "atomic { r?_; s!1 }"], ["--no-deadlock"]),
            (["if :: assert(g) :: assert(g) fi", "r!1; s?g", "atomic { r?_; s!1 }"], ["--no-deadlock"])]:
        t.file("m.pml", head + "".join("active proctype P%d() { %s }\n" % pair for pair in enumerate(bodies)))
        for reduce in "none", "por:stubborn", "por:alone", "por:chosen", "por", "auto":
            t.check("m.pml", *words, "--reduce", reduce, status=1)


def check_an_assertion_fails_in_an_endless_sequence(t):
    for body in ("assert(x); do :: x = 0 od", "do :: x++; assert(x != 200) od",
                 "if :: skip :: assert(x); do :: x++ od fi"):
        t.file("m.pml", "byte x; active proctype P() { atomic { %s } }" % body)
        for how in [], ["--order", "dfs"], ["--reduce", "auto"], ["--self-check"]:
            assert t.check("m.pml", "--trail", "m.trail", *how, status=1)["error"]["kind"] == "assertion"
            assert "model error" not in t.run("trail", "m.pml", "m.trail").stdout


def check_liveness_is_open_where_a_run_stays_in_atomic(t):
    t.file("m.pml", "bit x, done;\nactive proctype P() { atomic { x = 0; do :: x = 1 :: break od }; done = 1 }")
    questions = [["--ltl", "<> done", "--cycles", engine] for engine in ENGINES]
    questions += [["--property", "progress"], ["--ltl", "<> done", "--fairness", "weak"], ["--ltl", "X X done"]]
    for words in questions:
        for reduce in "none", "auto":
            answer = t.check("m.pml", *words, "--reduce", reduce, status=3)
            assert "atomic sequence forever (m.pml:2)" in answer["reason"], answer["reason"]
    t.check("m.pml", "--ltl", "[] (x < 2)")
    t.check("m.pml")


def check_a_formula_does_not_hide_safety(t):
    for last, kind in ("assert(x == 0)", "assertion"), ("a[x] = 1", "model-error"):
        t.file("m.pml", LATE % last)
        for engine in ENGINES:
            answer = t.check("m.pml", "--ltl", GOAL, "--cycles", engine, "--trail", "m.trail", status=1)
            assert answer["error"]["kind"] == kind and answer["claims"][0]["verdict"] == "verified"
            t.run("trail", "m.pml", "m.trail")
    t.file("m.pml", LATE % "skip" + "ltl p { %s }" % GOAL)
    for words in ["--claim", "p"], ["--property", "acceptance"], ["--ltl", GOAL]:
        assert t.check("m.pml", *words, "--invariant", "x < 9", status=1)["error"]["kind"] == "invariant"
    t.check(t.source + "/models/mutex-wrong.dve", "--ltl", "<> (busy == 1)", status=1)


def check_a_formula_does_not_make_deadlocks_errors(t):
    t.file("m.pml", LATE % "assert(x); false")
    answer = t.check("m.pml", "--ltl", GOAL)
    assert (answer["deadlocks"], answer["not_covered"]) == (1, ["deadlocks"])


def check_a_claim_alone_says_what_it_left_open(t):
    t.file("m.pml", LATE % "assert(x == 0)" + "ltl p { %s }" % GOAL)
    answer = t.check("m.pml", "--claim", "p")
    assert len(answer["claims"]) == 1 and answer["not_covered"] == ["assertions", "model errors", "deadlocks"]
    assert answer["deadlocks"] is answer["unreached"] is answer["never_possible"] is None
    text = t.run("check", "m.pml", "--claim", "p", "--stats", "--plan", "none").stdout
    assert "checked     ltl p\nnot checked 1 assertion and model errors" in text, text
    assert text.count("deadlocks") == 1 and ", deadlocks (--property safety)\n" in text, text
    assert t.check("m.pml", "--claim", "p", "--property", "safety", status=1)["not_covered"] == []


def check_a_lossy_search_knows_no_unreached_statements(t):
    t.file("m.pml", LATE % "skip")
    assert t.check("m.pml", "--store", "bitstate,1M", status=3)["unreached"] is None


@huge
def check_both_searches_of_a_formula_resume(t):
    t.file("m.pml", "short x; active proctype P() { do :: x < 9000 -> x++ :: else -> break od; assert(x == 0) }")
    words = ["m.pml", "--ltl", "<> (x == 2000)", "--cycles", "ndfs"]
    whole = [c["stored"] for c in t.check(*words, status=1)["claims"]]
    for states, searches in ("3500", 1), ("15000", 2):
        cut = t.check(*words, "--checkpoint", states + ",0.000001", "--max-states", states, status=3)
        assert len(cut["claims"]) == searches
        for given in words, words[:1], words + ["--order", "dfs"]:
            assert [c["stored"] for c in t.check(*given, "--resume", states, status=1)["claims"]] == whole


@large
def check_c_pointers_reach_model_variables(t):
    for model in ("c_decl { int *p; } int x; init { c_code { p = &now.x; }; x = 2; c_code { *p += 5; };"
                  " assert(x OP 7) }",
                  "c_decl { int *p; } int a[2]; init { c_code { p = now.a; }; a[1] = 7; assert(c_expr { p[1] OP 7 }) }",
                  "c_decl { int *p[2]; } byte n; active [2] proctype A() { int v; c_code { p[PA->_pid] = &PA->v; };"
                  " n++; n == 2; c_code { *p[1 - PA->_pid] = 7; }; v; assert(v OP 7); end: false }"):
        for compiler in "tcc", "cc":
            for operator, status in ("==", 0), ("!=", 1):
                name = t.file('a "b"\n.pml', model.replace("OP", operator) + ' c_track "&p" "sizeof p"')
                t.check(name, "--allow-c", "--compiler", compiler, "--trail", "m.trail", status=status)
            t.run("trail", "--allow-c", name, "m.trail")


def check_only_untracked_c_memory_prevents_a_proof(t):
    for compiler in "tcc", "cc":
        for track in "", 'c_track "&n" "sizeof n"':
            t.file("m.pml", "c_decl { int n; }\n%s\ninit { c_code { n++; }; assert(c_expr { n == 1 }) }" % track)
            said = t.run("check", "m.pml", "--allow-c", "--compiler", compiler, "--ltl", "<> false || [] true",
                         status=0 if track else 3).stdout
            assert ("c_track" in said) == (not track), said


@large
def check_hidden_c_memory_is_fresh_in_each_search(t):
    """The values are the first ones of a new process with the GNU C library."""
    t.file("draw.h", "static int draw(void) { return rand(); }")
    for declarations, value, first in (("_Thread_local int n;", "++n", 1),
                                       ("static __thread int n = 4;", "++n", 5),
                                       ("", "rand()", 1804289383),
                                       ("", "random()", 1804289383),
                                       ("", "(srand(2), rand(), rand())", 1738766719),
                                       ("", "(srand48(1), drand48(), mrand48(), lrand48())", 1792756325),
                                       ("", "lrand48()", 0),
                                       ('\n\\#include "draw.h"\n', "draw()", 1804289383),
                                       ("int n; int rand(void) { return ++n; }", "rand()", 1)):
        t.file("m.pml", "c_decl { %s }\nint x = -1; init { c_code { now.x = %s; } }\n"
               "ltl a { <> (x == %d) } ltl b { [] (x != %d) }" % (declarations, value, first, first))
        for compiler in "tcc", "cc":
            done = t.run("check", "m.pml", "--allow-c", "--compiler", compiler, "--trail", "m.trail", status=1)
            assert "violated: ltl b" in done.stdout and "c_track" in done.stdout, done
        t.run("trail", "--allow-c", "m.pml", "m.trail")


def check_a_d_proctype_must_be_deterministic(t):
    for guard, status in ("x >= 2", 0), ("x >= 1", 1):
        t.file("m.pml", "byte x; active D_proctype A() { do :: x < 2 -> x++ :: %s -> break od }" % guard)
        for reduce in "none", "auto":
            t.check("m.pml", "--reduce", reduce, "--trail", "m.trail", status=status)
    assert "non-determinism" in t.run("trail", "m.pml", "m.trail").stdout


def check_unnamed_formulas_are_numbered_as_in_spin(t):
    t.file("m.pml", "bit x; init { x = 1 } ltl named { <> x } ltl { <> x } ltl { [] !x }")
    t.check("m.pml", "--claim", "ltl_0")
    assert t.check("m.pml", "--claim", "ltl_1", "--trail", "m.trail", status=1)["claims"][0]["name"] == "ltl_1"
    t.run("trail", "m.pml", "m.trail")
    t.error("check", "m.pml", "--claim", "ltl_2", says="ltl_2")


if __name__ == "__main__":
    sys.exit(main(globals()))
