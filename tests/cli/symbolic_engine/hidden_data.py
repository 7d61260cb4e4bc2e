#!/usr/bin/env python3
"""Hidden data: what the symbolic engine proves with it, and what it must not lose."""

import sys

from harness import large, main

SETS = ["--engine", "symbolic", "--force"]
BATON = """/* A baton goes round a ring of lossy links. A station repeats its offer when its deadline has
 * passed, and doubles its patience. Only the lap bits keep the baton unique, not the clock. */
#define N 3
#define END 400
chan offer[N] = [2] of { bit };
chan thanks[N] = [2] of { bit };
short now, due[N], patience[N] = 3;
byte holders = 1;

active [N] proctype Station() {
  bit has = (_pid == 0), waits, sent, taken;
  bit b;
  do
  :: atomic { has && !waits -> has = 0; holders--; waits = 1; sent = !sent; due[_pid] = now }
  :: atomic { waits && now >= due[_pid] && nfull(offer[(_pid + 1) % N]) ->
       if :: offer[(_pid + 1) % N]!sent :: skip fi;
       due[_pid] = now + patience[_pid];
       patience[_pid] = (patience[_pid] < 40 -> 2 * patience[_pid] : patience[_pid]) }
  :: atomic { thanks[_pid]?b -> if :: waits && b == sent -> waits = 0; patience[_pid] = 3 :: else fi }
  :: atomic { nfull(thanks[(_pid + N - 1) % N]) && nempty(offer[_pid]) -> offer[_pid]?b;
       if :: b != taken -> taken = b; has = 1; holders++ :: else fi;
       thanks[(_pid + N - 1) % N]!b }
  od
}

active proctype Clock() {
  do
  :: atomic { now < END -> now++ }
  od
}

ltl single { [] (holders <= 1) }
"""
# The statement runs after any number of ticks.
TIMED = """short now, due; byte k, a[4]; chan c = [%d] of { short };
active proctype Clock() { end: do :: d_step { now < 9 -> now++ } :: due = now + 2 :: now >= due -> k = 1 - k od }
active proctype P() { %s }
active proctype Q() { short got; end: c?got; %s }
"""


def forced(t, words, text, *options, status=0):
    t.environment["CAIRN_SYMBOLIC"] = words
    answer = t.check(t.file("m.pml", text), *SETS, *options, status=status)
    assert answer["engine"] == "symbolic", (text, answer["audit"])
    if status == 1:
        t.run("trail", "m.pml", answer["trail"])
    return answer


def timed(statement, receiver="skip", capacity=1):
    return TIMED % (capacity, statement, receiver)


# ---- hiding ----

@large
def check_the_plain_command_hides_a_clock(t):
    answer = t.check(t.file("m.pml", BATON), "--claim", "single")
    assert answer["abstraction"]["hidden"] == ["now", "due"] and answer["sets"]["work"] < 1e7, answer["sets"]
    assert answer["unreached_incomplete"] or answer["unreached"] is None, answer["unreached"]


def check_the_verdict_names_what_is_hidden(t):
    for capacity in 0, 2:
        answer = forced(t, "hide", timed("c!now", "if :: got > due -> k = 0 :: else fi; assert(k < 2)", capacity),
                        "--no-deadlock")
        assert {"now", "due", "Q:got"} <= set(answer["abstraction"]["hidden"]), answer["abstraction"]
    text = t.run("check", "m.pml", *SETS, "--no-deadlock").stdout
    assert "verified: no error in any state, proved whatever the values of now, due, " in text, text
    assert "field 1 of c" in text and "exact" not in text and "may go unnoticed" in text, text


def check_the_switches_of_hiding(t):
    for words in (["--no-abstraction"], ["--plan", "none"], ["--fail-vacuous"]):
        assert forced(t, "hide", timed("skip"), "--no-deadlock", *words)["abstraction"] is None, words


def check_a_guess_protects_an_index(t):
    text = timed("atomic { if :: due >= 0 && due < 4 -> a[due] = 1; assert(a[due]) :: else fi }")
    assert "now" in forced(t, "hide", text, "--no-deadlock")["abstraction"]["hidden"]


@large
def check_errors_that_depend_on_hidden_data(t):
    for statement in ("a[now] = 1", "a[due - now + 1] = 1", "k = 1 / (now - 7)", "assert(due != 11)",
                      "assert(now % 8 != 6)", "k = now + 250; assert(k != 3)", "assert(due - now != -5)",
                      "d_step { due = now + 32760; assert(due > 0) }", 'printf("%d", a[due])',
                      "d_step { now < due -> assert(now != 9) }", "d_step { now != 0 -> assert(now != 1) }",
                      "d_step { now >= 9 -> k = now; assert(k != 9) }", "d_step { assert(now + 1 != now * 2) }",
                      "now > due; now < due; assert(0)", "(now > 99 || timeout || now == 9) -> assert(k > 1)"):
        forced(t, "hide", timed(statement), "--no-audit", "--no-deadlock", status=1)
    for capacity in 0, 2:
        forced(t, "hide", timed("c!now", "assert(got != 8)", capacity), "--no-audit", "--no-deadlock", status=1)
    forced(t, "hide", timed("c!now; c?eval(due); assert(0)"), "--no-audit", "--no-deadlock", status=1)
    forced(t, "hide", timed("skip"), "--no-audit", "--ltl", "[] (due < 11)", status=1)


def check_a_hidden_guard_may_block(t):
    clock = "byte now, due;\nactive proctype P() { do :: now < 9 -> now++; due = now :: %s od }"
    forced(t, "hide", clock % "now == 3 && due > 0 -> now = 0", "--no-audit", status=1)
    forced(t, "hide", clock % "timeout -> assert(due < 9)", "--no-audit", "--no-deadlock", status=1)


def check_deadlocks_stay_open(t):
    text = "int now, due;\nactive proctype P() { do :: now >= due -> due = now + 9 :: now < due -> now++ od }"
    t.environment["CAIRN_SYMBOLIC"] = "hide"
    answer = t.check(t.file("m.pml", text), *SETS, "--time", "0.2", status=3)
    assert answer["abstraction"]["deadlocks_undecided"], answer["abstraction"]
    assert "assertions and invariants are proved whatever the values of now and due" in answer["reason"], answer


def check_hidden_data_make_no_pass_vacuous(t):
    answer = forced(t, "hide", timed("skip"), "--ltl", "[] (k == 1 -> k < 2)", "--ltl", "[] (now == 9 -> k < 2)")
    assert answer["vacuity"]["findings"] == [], answer["vacuity"]


if __name__ == "__main__":
    sys.exit(main(globals()))
