#!/usr/bin/env python3
"""Hidden data and learned dead values: what the symbolic engine proves with them, and what it must not lose."""

import sys
from pathlib import Path

from harness import huge, large, main

sys.path.append(str(Path(__file__).resolve().parents[3] / "bench"))
import public  # noqa: E402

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
LOCKERS = """/* Couriers leave parcels in lockers and fetch them again. Nobody wipes anything: a free locker
 * keeps its last owner and size, and a message has leftovers in the fields that its kind ignores. */
#define COURIERS 3
#ifndef LOCKERS
#define LOCKERS 3
#endif
mtype = { LEAVE, FETCH, GRANTED, REFUSED, FETCHED };
chan desk = [COURIERS] of { mtype, byte, byte, byte }; /* kind, courier, size, locker */
chan reply[COURIERS] = [1] of { mtype, byte, byte };   /* kind, size, locker */
bool busy[LOCKERS];
byte owner[LOCKERS], size_in[LOCKERS];

active [COURIERS] proctype Courier() {
  bool has[2];
  byte size[2], locker[2], i, s, l;
  mtype kind;
end:
  do
  :: atomic { select (i : 0 .. 1);
       if
       :: !has[i] -> select (s : 1 .. 3); size[i] = s; desk!LEAVE, _pid, s, locker[i]
       :: has[i] -> desk!FETCH, _pid, size[1 - i], locker[i]
       fi };
     atomic { reply[_pid]?kind, s, l;
       if
       :: kind == GRANTED -> has[i] = true; locker[i] = l
       :: kind == FETCHED -> assert(s == size[i]); has[i] = false
       :: else
       fi }
  od
}

active proctype Desk() {
  mtype kind;
  byte c, s, l;
end:
  do
  :: atomic { desk?kind, c, s, l;
       if
       :: kind == FETCH -> assert(busy[l] && owner[l] == c); busy[l] = false; reply[c]!FETCHED, size_in[l], l
       :: else ->
          l = 0;
          do :: l < LOCKERS && busy[l] -> l++ :: else -> break od;
          if
          :: l < LOCKERS -> busy[l] = true; owner[l] = c; size_in[l] = s; reply[c]!GRANTED, s, l
          :: else -> reply[c]!REFUSED, s, 0
          fi
       fi }
  od
}
"""
# A reply has a status, and a port only if that is 3. All else that is sent is left over. One more option follows.
RELAY = """byte status, port, sent_port, sent_status, n; bit is_reply;
#define SEND(kind) is_reply = kind; sent_status = status; sent_port = port
active proctype P() {
  do
  :: d_step { SEND(0) }
  :: d_step { status = 1; SEND(1) }
  :: d_step { status = 2; SEND(1) }
  :: d_step { status = 3; port = 1; SEND(1) }
  :: d_step { status = 3; port = 2; SEND(1) }
  :: d_step { is_reply && sent_status == 3 -> assert(sent_port > 0) }
  :: %s
  od
}
"""
# The statement runs after any number of ticks.
TIMED = """short now, due; byte k, a[4]; chan c = [%d] of { short };
active proctype Clock() { end: do :: d_step { now < 9 -> now++ } :: due = now + 2 :: now >= due -> k = 1 - k od }
active proctype P() { %s }
active proctype Q() { short got; end: c?got; %s }
"""
# `item` counts only while `used`. Random walks never get as far as n == 40, where the statement runs.
LEFTOVER = """bit used, ok; byte n, item, spare, seen; chan c = [2] of { bit, byte };
active proctype P() {
  do
  :: d_step { !used -> used = 1; item = n %% 3 + 1 }
  :: d_step { used -> used = 0; ok = (item > 0) }
  :: d_step { n < 40 -> n++ }
  :: n = 0
  :: atomic { n == 40 && !used -> %s }
  :: assert(ok || n >= 0)
  od
}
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


# ---- dead values ----

@huge
def check_the_plain_command_learns_dead_values(t):
    answer = t.check(t.file("m.pml", LOCKERS))
    assert answer["sets"]["zeroed"] > 12 and answer["sets"]["work"] < 1e8, answer["sets"]


@huge
def check_merged_states_count_as_progress(t):
    model = "prototype/reach/print-jobs.pml"
    if not (public.SHARED / model).exists():
        t.skip(f"there is no {model} among the shared files")
    t.environment.update(CAIRN_CPUS="2", CAIRN_SYMBOLIC="first")
    answer = t.check(str(public.SHARED / model), "--time", "60")
    assert answer["engine"] == "symbolic" and answer["sets"]["zeroed"] > 0, answer["sets"]
    assert answer["sets"]["work"] < 8e7, answer["sets"]


@huge
def check_the_preview_applies_all_rules(t):
    """The rules that pay most are among the last of a hundred. Without rules it takes a work of 1e8."""
    if public.lack("models/promela/large/giop2.pr"):
        t.skip(public.lack("models/promela/large/giop2.pr"))
    sets = t.check(public.promela("large/giop2.pr"), *SETS)["sets"]
    assert sets["zeroed"] > 0 and sets["work"] < 6e7 and sets["nodes"] < 350000, sets


def check_a_key_may_be_dead_too(t):
    for words in "zero", "zero,restore":
        answer = forced(t, words, RELAY % "is_reply = 0")
        assert (answer["sets"]["zeroed"], answer["states"]["stored"]) == (4, 5), (answer["sets"], answer["states"])


def check_a_dead_key_hides_no_error(t):
    for statement in ("assert(is_reply || sent_status != 2)", "assert(sent_status != 1 || sent_port != 2)",
                      "is_reply = 1; assert(sent_status != 3 || sent_port != 2)",
                      "is_reply = 1; sent_status = 3; assert(sent_port != 2)"):
        rare = f"d_step {{ n < 40 -> n++ }} :: n = 0 :: d_step {{ n == 40 && !is_reply -> {statement} }}"
        forced(t, "zero", RELAY % rare, "--no-audit", status=1)


def check_dead_values_merge_states(t):
    answer, plain = (forced(t, "zero", LEFTOVER % "skip", *words) for words in ([], ["--no-abstraction"]))
    assert answer["sets"]["zeroed"] == 1 and plain["sets"]["zeroed"] == 0, answer["sets"]
    assert answer["states"]["stored"] < plain["states"]["stored"] and answer["unreached"] == plain["unreached"]
    assert ", with 1 variable set to 0 while dead\n" in t.run("check", "m.pml", *SETS).stdout
    assert forced(t, "zero", LEFTOVER % "skip", "--fail-vacuous")["sets"]["zeroed"] == 1


def check_a_leftover_that_matters_refutes_its_rule(t):
    for statement in ("assert(item != 2)", "used = 1; n = 41; assert(1)", "seen = item; n = 42", "c!1,item",
                      "item++; assert(item != 3)", "item == 0", "spare = item; assert(spare != 2)",
                      "assert((item > 1) + (n > 50) + (n > 51) + (n > 52) + (n > 53) + (n > 54) == 0)"):
        text = LEFTOVER % statement + """active proctype Q() {
          end: if :: n == 41 && used && item == 2 :: seen == 2 :: c?1,2 fi; assert(0) }"""
        forced(t, "zero", text, "--no-audit", status=1)


def check_a_formula_may_read_a_leftover(t):
    for formula in "[] (n < 40 || used || item != 2)", "<> [] (n < 40 || used || item != 2)":
        forced(t, "zero", LEFTOVER % "skip", "--no-audit", "--ltl", formula, status=1)


def check_a_trail_has_the_real_values(t):
    text = LEFTOVER % "if :: item = 0 :: skip :: spare = 1 fi; seen++; assert(seen < 2 || !ok)"
    for words in "zero", "zero,guide,retrace":
        assert forced(t, words, text, status=1)["sets"]["zeroed"] > 0, words


def check_a_lasso_closes_on_the_real_values(t):
    text = """byte a = 1, b = 2, c = 3, swap; bit on;
    active proctype P() {
      do
      :: d_step { !on -> swap = a; a = b; b = c; c = swap; swap = 0 }
      :: d_step { !on -> on = 1; a = 1; b = 2; c = 3 }
      :: d_step { on -> on = 0; assert(a + b + c == 6) }
      od
    }"""
    answer = forced(t, "zero", text, "--ltl", "[] <> on", status=1)
    assert answer["sets"]["zeroed"] == 3 and answer["cycle"]["length"] % 3 == 0, (answer["sets"], answer["cycle"])


@large
def check_a_checkpoint_keeps_the_rules(t):
    mixers = """byte a[4];
    active [4] proctype Mix() {
      do :: d_step { a[_pid % 4] = (a[_pid % 4] * 5 + a[(_pid + 1) % 4] * 3 + a[(_pid + 3) % 4] + 1) % 13;
                     assert(a[_pid % 4] < 13) } od
    }"""
    t.environment.update(CAIRN_SYMBOLIC="zero", CAIRN_SCALE="1000")
    whole = t.check(t.file("m.pml", LEFTOVER % "skip" + mixers), "--checkpoint", "c,0.01", "--no-audit")
    t.environment["CAIRN_SYMBOLIC"] = ""
    rest = t.check("m.pml", "--resume", "c", "--engine", "symbolic")
    assert rest["sets"]["zeroed"] == whole["sets"]["zeroed"] > 0 and rest["audit"]["passed"], rest["sets"]
    assert rest["states"]["stored"] == whole["states"]["stored"] and rest["sets"]["work"] < whole["sets"]["work"]
    afresh, plain = (t.check("m.pml", *words, *SETS, "--no-abstraction") for words in (["--resume", "c"], []))
    assert afresh["states"]["stored"] == plain["states"]["stored"] > whole["states"]["stored"], afresh["states"]
    assert afresh["sets"]["work"] == plain["sets"]["work"], (afresh["sets"], plain["sets"])


if __name__ == "__main__":
    sys.exit(main(globals()))
