#!/usr/bin/env python3
"""The symbolic engine with a wrong stepper, and with failing allocations (faulty.c).

CAIRN_EVERY=N refuses only every N-th allocation.
"""

import itertools
import json
import os
import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "cli"))
from harness import main  # noqa: E402

SETS = ["--engine", "symbolic", "--plan", "none"]
CLOCK = "active proctype Clock() { byte t; do :: t = (t + 1) % 9 od }\n"
WATCH = "byte g;\nactive proctype Watch() { do :: assert(g != 77) od }\n"
SET = "active proctype Set() { g = 77; end: false }\n"
IDLE = "active proctype Idle() { bit b; do :: b = 1 - b od }\n"
# The fault, a broken model that it lets pass, and options.
CASES = [
    ("steps", WATCH + SET + CLOCK, []),
    ("writes", WATCH + SET + CLOCK, []),
    ("failures", WATCH + SET + CLOCK, []),
    ("conditions", "byte g;\n" + SET + CLOCK, ["--invariant", "g < 77"]),
    ("conditions", "byte g;\n" + SET + CLOCK, ["--ltl", "[] (g < 77)"]),
    ("conditions", "byte g;\n" + SET + CLOCK, ["--ltl", "[] <> (g < 77)"]),
    ("idling", "byte g;\n" + SET + IDLE, ["--ltl", "<> (g == 77)"]),
]
QUEUE = """chan c = [2] of { byte }; byte sum;
proctype Send(byte v) { atomic { c!v; sum = sum + v } }
init { byte v; run Send(1); run Send(2); c?v; c?v; assert(sum == %d) }
ltl low { [] (sum < %d) }
"""


def check(t, *words, status):
    done = t.run("check", *words, "--json", "-", "--force", status=status)
    return json.loads(done.stdout), done.stderr


def is_caught(answer, said):
    audit = answer["audit"]
    return (audit["failed"] in said and "symbolic" in audit["switched_off"] and answer["engine"] == "explicit"
            and "warning: the audit has found a fault" in said)


def check_each_wrong_stepper_proves_without_the_audit_and_is_caught_by_it(t):
    for fault, model, words in CASES:
        t.environment["CAIRN_FAULT"] = fault
        answer, _ = check(t, t.file("m.pml", model), *SETS, *words, "--no-audit", status=0)
        assert answer["engine"] == "symbolic" and answer["audit"] is None, fault
        answer, said = check(t, "m.pml", *SETS, *words, status=1)
        assert is_caught(answer, said), (fault, answer["audit"], said)
        t.run("trail", "m.pml", answer["trail"])


def check_the_audit_catches_wrongly_dropped_steps(t):
    t.file("m.pml", "byte g;\n" + SET + CLOCK + "ltl set { <> (g == 77) }")
    for fault, complaint in ("changes", "found to be one-way"), ("dropping", "was dropped"):
        t.environment.update(CAIRN_FAULT=fault, CAIRN_SYMBOLIC="eager")
        check(t, "m.pml", *SETS, "--no-audit", status=0)
        answer, said = check(t, "m.pml", *SETS, status=1)
        assert is_caught(answer, said) and complaint in said, (fault, said)


def check_the_audit_catches_a_wrong_coarse_run(t):
    t.environment["CAIRN_SYMBOLIC"] = "ranges"
    counter = "byte n;\nactive proctype Count() { do :: n < 9 -> n++ :: n = 0 od }\n"
    for fault, model, words in CASES[:5]:
        t.environment["CAIRN_FAULT"] = fault
        answer, _ = check(t, t.file("m.pml", model + counter), "--engine", "symbolic", *words, "--no-audit", status=0)
        assert answer["abstraction"]["counters"] == ["n"], (fault, answer["abstraction"])
        answer, said = check(t, "m.pml", "--engine", "symbolic", *words, status=1)
        assert "abstraction" in answer["audit"]["switched_off"], (fault, said)


def check_the_audit_catches_wrong_hiding(t):
    data = """byte now, due, item; bit used;
    active proctype Tick() { do :: now < 9 -> now++ :: due = now + 1 :: now > due -> now = 0 od }
    active proctype Use() { do :: d_step { used = 1; item = now } :: d_step { used && item < 99 -> used = 0 } od }"""
    for fault, model, options in CASES[0], CASES[2], CASES[3]:
        t.environment.update(CAIRN_FAULT=fault, CAIRN_SYMBOLIC="hide")
        options = [t.file("m.pml", model + data), "--engine", "symbolic", "--no-deadlock", *options]
        answer, _ = check(t, *options, "--no-audit", status=0)
        assert answer["abstraction"]["hidden"], fault
        answer, said = check(t, *options, status=1)
        assert answer["audit"]["switched_off"], (fault, said)


def check_a_spurious_error_leaves_nothing_verified(t):
    t.environment["CAIRN_FAULT"] = "alarms"
    answer, said = check(t, t.file("m.pml", CLOCK), *SETS, status=3)
    assert is_caught(answer, said) and answer["states"]["stored"] == 9, said
    answer, _ = check(t, "m.pml", *SETS, "--no-audit", status=3)  # no audit finds the disagreement again
    assert "disagree" in answer["reason"], answer
    answer, _ = check(t, t.file("m.pml", "bit g;\n" + CLOCK + "ltl low { [] !g }"), *SETS, status=3)
    assert verdicts(answer) == ["inconclusive"] * 2 and "disagree" in answer["reason"], answer


def verdicts(answer):
    return [claim["verdict"] for claim in answer["claims"]] or [answer["verdict"]]


def run_short_of_memory(t, refusal, words, expected):
    """Each property gets its right verdict or none. False if the engine needed fewer allocations."""
    t.environment["CAIRN_REFUSE"] = refusal
    done = t.run("check", *words, "--json", "-", "--force", status=None)
    assert done.returncode in (0, 1, 3), (refusal, done.returncode, done.stderr[-1500:])
    assert not any(text in done.stderr for text in ("internal error", "Sanitizer", "runtime error", "audit")), \
        (refusal, done.stderr[-1500:])
    answer = json.loads(done.stdout)
    assert len(verdicts(answer)) == len(verdicts(expected)) or verdicts(answer) == ["inconclusive"], (refusal, answer)
    for found, right in zip(verdicts(answer), verdicts(expected)):
        assert found == right or (found == "inconclusive" and "memory" in done.stdout), (refusal, found, right)
    if answer["verdict"] == "verified" and not expected["abstraction"]:
        for key in "unreached", "deadlocks":
            assert answer[key] == expected[key], (refusal, key, answer[key])
        assert answer["states"]["stored"] == expected["states"]["stored"], (refusal, answer["states"])
    if answer["verdict"] == "violated" and answer["trail"]:
        t.run("trail", words[0], answer["trail"])
    return "a refusal was pending" not in done.stderr


def refuse_each_allocation(t, *words, status):
    expected, _ = check(t, *words, status=status)
    assert expected["engine"] == "symbolic"
    for n in itertools.count(1, int(os.environ.get("CAIRN_EVERY", 1))):
        if not run_short_of_memory(t, str(n), words, expected):
            break
        run_short_of_memory(t, f"{n}+", words, expected)
    assert n > 10, n


def check_failing_allocations_in_a_proof(t):
    refuse_each_allocation(t, t.file("m.pml", QUEUE % (3, 4)), *SETS, status=0)


def check_failing_allocations_in_a_coarse_run(t):
    t.environment["CAIRN_SYMBOLIC"] = "sets"
    t.file("m.pml", "chan c = [2] of { bit };\nactive proctype P() { do :: c!1 :: c?1 :: c?0 -> assert(0) od }")
    refuse_each_allocation(t, "m.pml", "--engine", "symbolic", "--no-deadlock", status=0)


def check_failing_allocations_in_hiding(t):
    t.file("m.pml", """byte item; bit used;
    active proctype P() { do :: d_step { used = 1; item = 1 } :: d_step { used = 1; item = 2 }
                             :: d_step { used && item > 0 -> used = 0 } od }""")
    t.environment["CAIRN_SYMBOLIC"] = "hide"
    refuse_each_allocation(t, "m.pml", "--engine", "symbolic", "--no-deadlock", status=0)


def check_failing_allocations_beside_errors(t):
    refuse_each_allocation(t, t.file("m.pml", QUEUE % (4, 3)), *SETS, status=1)


def check_failing_allocations_while_collecting_and_retracing(t):
    t.environment["CAIRN_SYMBOLIC"] = "collect,retrace"
    refuse_each_allocation(t, t.file("m.pml", QUEUE % (4, 4)), "--engine", "symbolic", status=1)


def check_failing_allocations_in_fair_cycles(t):
    t.environment["CAIRN_SYMBOLIC"] = "eager"
    t.file("m.pml", "byte g;\n" + SET + IDLE + "ltl set { <> (g == 77) }\nltl unset { [] <> (g == 0) }\n")
    refuse_each_allocation(t, "m.pml", *SETS, "--fairness", "strong", status=1)


def check_failing_allocations_on_several_cores(t):
    t.environment.update(CAIRN_CPUS="8", CAIRN_SYMBOLIC="crowd")
    t.file("m.pml", QUEUE % (3, 4) + "ltl again { [] <> (sum == 0) }\nltl rests { <> [] (sum > 0) }\n")
    refuse_each_allocation(t, "m.pml", *SETS, "--threads", "auto", status=None)


def check_failing_allocations_beside_a_coarse_run(t):
    t.environment.update(CAIRN_CPUS="8", CAIRN_SYMBOLIC="crowd,sets,winner=coarse")
    t.file("m.pml", "chan c = [2] of { bit };\nactive proctype P() { do :: c!1 :: c?1 :: c?0 -> assert(0) od }")
    refuse_each_allocation(t, "m.pml", "--engine", "symbolic", "--no-deadlock", status=0)


def save_a_winner(t, dials=2):
    """A stop reaches a racer that does not poll, and saves it. Twelve dials are beyond an explicit search."""
    t.file("m.pml", "byte d[13];\nltl turns { [] <> (d[0] < 9) }\n" + "".join(
        f"active proctype D{i}() {{ do :: d_step {{ d[{i + 1}] < 4 -> d[{i}] = (d[{i}] + 1) % 5 }} od }}\n"
        for i in range(dials)))
    t.environment.update(CAIRN_FAULT="hangs", CAIRN_CLOCK="work", CAIRN_CPUS="1")
    done = t.run("check", "m.pml", "--engine", "symbolic", "--claim", "turns", "--checkpoint", "c,1e9", "--time", "99",
                 status=3)
    assert "--resume c" in done.stderr, done.stderr
    t.environment["CAIRN_FAULT"] = ""
    return "m.pml", "--resume", "c"


def check_a_resumed_winner_is_not_given_up(t):
    words = save_a_winner(t, 12)
    t.environment.update(CAIRN_FAULT="despairs", CAIRN_SCALE="1000")
    assert t.check(*words, "--time", "5")["engine"] == "symbolic"


def check_a_loaded_snapshot_is_kept_only_for_checkpoints(t):
    words = ["check", *save_a_winner(t), "--engine", "symbolic"]
    t.environment["CAIRN_SNAPSHOTS"] = "1"
    assert "a snapshot is held" not in t.run(*words).stderr
    assert "a snapshot is held" in t.run(*words, "--checkpoint", "next").stderr


def check_failing_allocations_after_resuming(t):
    refuse_each_allocation(t, *save_a_winner(t), "--engine", "symbolic", "--checkpoint", "next", status=0)


def check_failing_allocations_in_a_net(t):
    refuse_each_allocation(t, f"{t.source}/models/order.pnml", *SETS, "--property", "sound", status=None)


if __name__ == "__main__":
    sys.exit(main(globals()))
