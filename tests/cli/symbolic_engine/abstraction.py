#!/usr/bin/env python3
"""Clocks, long queues and started processes: what the plan proves about them, with how much work, and what it says."""

import sys
from pathlib import Path

from harness import huge, large, main

INPUTS = Path(__file__).resolve().parents[2] / "faults" / "inputs"
SETS = ["--engine", "symbolic", "--force"]
WATCHDOG = str(INPUTS / "watchdog-of-ten-million-ticks.pml")
CLOCK = "int t;\nactive proctype Clock() { do :: t < 50000000 -> t++ :: t == 50000000 -> t = 0 od }\n"
QUEUES = """chan c = [24] of { byte }, d = [24] of { byte };
active proctype P() { do :: c!1 :: c!2 :: c!3 od }
active proctype Q() { byte v; do :: c?v -> d!v + 1 od }
active proctype R() { byte v; do :: d?v -> assert(v > 1) od }
"""
# R waits forever if the two messages come in another order.
ORDERED = """chan c = [3] of { byte };
active proctype P() { do :: c!1; c!2 od }
active proctype R() { do :: c?1; c?2 od }
"""
JOBS = "byte k;\nproctype A() { k++ }\nproctype B() { %s }\ninit { run A(); %s; run B() }\n"


def forced(t, words, text, *options, status=0):
    t.environment["CAIRN_SYMBOLIC"] = words
    return t.check(t.file("m.pml", text), *SETS, *options, status=status)


def check_one_core_starts_the_engine_before_the_leader(t):
    for way in ("", "inline"):
        t.environment["CAIRN_SYMBOLIC"] = way
        answer = t.check(str(INPUTS / "houses-share-taps.pml"))
        assert answer["engine"] == "symbolic" and answer["totals"]["searches"] == 3, answer["totals"]  # with the trial


@huge
def check_slow_sets_go_on_beside_a_slower_search(t):
    t.file("m.pml", """byte a, b, c;
active proctype Mix() {
  do
  :: a = (a * 5 + b + c + 1) % 48
  :: b = (b * 7 + a * c + 3) % 48
  :: c = (c * 11 + a * b + 5) % 48; assert(a + b + c < 200)
  od
}
active proctype Slow() { int i; do :: d_step { for (i : 1 .. 20000) { skip }; assert(i > 0); i = 0 } od }
""")
    answer = t.check("m.pml", "--no-abstraction")  # hiding the three variables would prove it at once
    assert answer["engine"] == "symbolic" and answer["sets"]["work"] > max(2 ** 24, 100 * answer["states"]["stored"])


def check_coinciding_paths_end_the_first_search(t):
    answer = t.check(str(INPUTS / "atomic-choices-coincide.pml"))
    assert answer["totals"]["events"] < 20000, answer["totals"]


@large
def check_a_probe_follows_a_clock(t):
    answer = t.check(str(INPUTS / "deadlock-after-a-long-clock.pml"), "--trail", "/dev/null", status=1)
    assert answer["error"]["length"] == 1600001 and answer["totals"]["events"] < 3e6, answer["totals"]


@large
def check_the_memory_of_the_symbolic_engine_does_not_end_that_probe(t):
    model = str(INPUTS / "deadlock-after-a-long-clock.pml")
    # The engine keeps its core and its memory. On a spare core, the leader would add events beside the probe.
    t.environment.update(CAIRN_CPUS="2", CAIRN_SYMBOLIC="last")
    answer = t.check(model, "--trail", "/dev/null", "--memory", "1500M", status=1)
    assert answer["error"]["length"] == 1600001 and answer["totals"]["events"] < 3e6, answer["totals"]


@large
def check_a_narrow_leader_follows_a_clock_itself(t):
    t.file("m.pml", "int x; init { do :: d_step { x < 400000 -> x++ } :: else -> break od; assert(x > 0) }\n")
    plan = t.check("m.pml", "--engine", "explicit", "--plan", "auto")["plan"]
    assert (plan["stage"], plan["order"]) == ("reduced", "bfs") and plan["probes"] > 0, plan


@large
def check_the_plain_command_uses_ranges(t):
    answer = t.check(WATCHDOG)
    assert answer["abstraction"] == {"counters": ["quiet", "uptime"], "buffers": [], "hidden": [],
                                     "deadlocks_undecided": False}
    assert answer["sets"]["work"] < 2e6 and answer["totals"]["events"] < 5e6, (answer["sets"], answer["totals"])


@large
def check_the_report_claims_no_more_than_it_knows(t):
    t.file("m.pml", CLOCK + "active proctype Q() { end: t < 0 -> assert(t < -5) }")
    text = t.run("check", "m.pml", *SETS).stdout
    assert "verified: no error in any state, proved with ranges for t\n" in text and "exact" not in text, text
    assert " abstract; " in text and "may go unnoticed" in text, text
    answer = t.check("m.pml", *SETS)
    assert answer["unreached_incomplete"] and "assert(t < -5)" in str(answer["unreached"]), answer["unreached"]
    assert answer["deadlocks"] == 0 and answer["audit"]["sampled"] > 0 and not answer["vacuity"]["complete"], answer


def check_the_switches(t):
    text = CLOCK.replace("50000000", "50")
    assert forced(t, "ranges", text)["abstraction"]["counters"] == ["t"]
    for words in (["--no-abstraction"], ["--plan", "none"], ["--reduce", "dead"], ["--fail-vacuous"]):
        assert forced(t, "ranges", text, *words)["abstraction"] is None, words
    assert forced(t, "", text)["abstraction"] is None


def check_ways_to_count(t):
    for step in ("t = (t + 100) % DAY", "t = (t < DAY -> 1 + t : t)", "t + 1 <= DAY -> t++"):
        text = f"int t;\nactive proctype P() {{ end: do :: {step}; assert(t <= DAY) od }}"
        assert forced(t, "ranges", text, "-D", "DAY=86400000")["abstraction"]["counters"] == ["t"], step


def check_a_sweep_shows_no_abstract_count(t):
    t.environment["CAIRN_SYMBOLIC"] = "ranges"
    text = t.run("check", f"{t.source}/models/watchdog.pml", "--engine", "symbolic", "--vary", "LIMIT=900..902").stdout
    assert text.count(" abstract ") == 3 and "estimate" not in text, text


def check_a_short_counter_becomes_exact_after_an_error(t):
    even = "byte n;\nactive proctype P() { do :: n < 200 -> n = n + 2; assert(n != 151) :: else -> n = 0 od }"
    assert forced(t, "", CLOCK + even)["abstraction"]["counters"] == ["t"]


@large
def check_long_queues(t):
    answer = forced(t, "", QUEUES)
    assert answer["abstraction"]["buffers"] == ["c", "d"] and answer["sets"]["work"] < 3e6, answer["sets"]
    assert forced(t, "", QUEUES, "--no-deadlock")["deadlocks"] is None


def check_only_deadlocks_stay_open(t):
    wide = ORDERED.replace("[3] of { byte }", "[40] of { byte, byte }").replace("c?1; c?2", "c?1,v; c?2,v; assert(v)")
    wide = "byte v;\n" + wide.replace("c!1; c!2", "c!1,1; c!2,1 :: c!1,2; c!2,3 :: c!1,3; c!2,2")
    answer = forced(t, "sets", wide, "--time", "0.5", "--property", "safety", "--ltl", "[] (v < 4)", status=3)
    safety, formula = answer["claims"]
    assert formula["verdict"] == "verified" and safety["abstraction"]["deadlocks_undecided"], answer["claims"]
    assert "only deadlocks are undecided" in safety["message"], safety


def check_a_spurious_error_is_left_to_the_exact_search(t):
    answer = forced(t, "sets", ORDERED)
    assert answer["abstraction"] is None and answer["sets"]["coarse_runs"] > 0, answer["sets"]


@large
def check_a_condition_that_is_never_true(t):
    answer = t.check(t.file("m.pml", CLOCK), *SETS, "--ltl", "[] (t < 0 -> t == -1)")
    assert answer["verdict"] == "verified" and len(answer["vacuity"]["findings"]) == 1, answer


def check_traps_stay_violated(t):
    counts = "short x; byte a[9], k; chan c = [2] of { short };\nactive proctype P() { end: do :: x < 9 -> x++; %s od }"
    sends = "chan c = [3] of { byte }; byte k;\nactive proctype P() { c!3; c!2; %s }"
    texts = [counts % step for step in (
        "a[x] = 1", "k = 1 / (x - 7)", "assert(x % 8 != 6)", "c!x; c?k; assert(k != 7)", "x != 7",
        "if :: x != 7 :: timeout -> assert(0) fi", "d_step { x = x + 32760; assert(x > 0); x = x - 32760 }")]
    texts += [sends % step for step in (
        "c!!1; c?k; assert(k != 1)", "assert(len(c) != 2)", "c!1; full(c) -> assert(0)", "c?2", "c!1; c!1",
        "c??2; c?k; assert(k != 3)", "c?_; assert(!c?[2])", "if :: c?2 :: timeout -> assert(0) fi")]
    for text in texts:
        forced(t, "ranges,sets", text, "--no-audit", status=1)
    forced(t, "ranges", counts % "skip", "--no-audit", "--ltl", "[] (x + k != 7)", status=1)
    forced(t, "sets", sends % "skip", "--no-audit", "--invariant", "len(c) < 2", "--no-deadlock", status=1)
    forced(t, "sets", sends % "skip", "--no-audit", "--end-queues", "empty", status=1)


@large
def check_the_plain_command_is_not_trapped(t):
    for name in ("counter-wraps-past-its-guard", "error-needs-a-full-queue", "process-number-is-used-again"):
        text = (INPUTS / f"{name}.pml").read_text()
        assert t.check(t.file("m.pml", text), "--force", status=1)["totals"]["events"] < 3e5, name
        forced(t, "ranges,sets", text.replace("short level", "short level = 32600"), "--no-audit", status=1)


def check_ended_processes_stay(t):
    answer = t.check(str(INPUTS / "jobs-started-one-by-one.pml"))
    assert "stay" in answer["plan"]["reductions"] and answer["sets"]["levels"] < 50, answer["sets"]
    assert answer["sets"]["work"] < 3e5, answer["sets"]


def check_processes_stay_only_if_they_have_several_arrangements(t):
    for runs in ("atomic { run A(); run B() }", "run A(); run A()"):
        text = (JOBS % ("k++", "skip")).replace("run A(); skip; run B()", runs)
        assert "stay" not in forced(t, "", text)["plan"]["reductions"], runs


def check_a_trail_has_the_real_process_numbers(t):
    for wait, name in (("timeout", "B[1]"), ("k == 1", "B[2]")):
        answer = forced(t, "", JOBS % ("assert(0)", wait), status=1)
        assert "stay" in answer["plan"]["reductions"] and name in t.run("trail", "m.pml", "m.trail").stdout, wait


def check_a_fair_cycle_has_its_removals(t):
    text = (JOBS % ("k++", "skip")) + "active proctype Idle() { bit b; do :: b = !b od }"
    assert "stay" in forced(t, "", text, "--ltl", "<> (k == 2)", "--fairness", "weak")["plan"]["reductions"]
    answer = forced(t, "", text, "--ltl", "<> (k == 3)", "--fairness", "weak", status=1)
    assert answer["engine"] == "symbolic" and "stay" not in answer["plan"]["reductions"], answer["plan"]


def check_the_verdict_names_an_open_formula(t):
    model = """int a, b; ltl low { [] (a < 1000000000) }
    init { do :: d_step { a < 1000000000 && b < 1000000000 -> a++; b++ }
              :: a == 1000000000 && b == 1000000000 -> break od; assert(a > 0) }"""
    reason = forced(t, "ranges", model, "--time", "0.1", status=3)["reason"]
    assert "; deadlocks are undecided, but assertions and invariants are proved" in reason, reason
    assert reason.endswith("; also undecided: ltl low"), reason


if __name__ == "__main__":
    sys.exit(main(globals()))
