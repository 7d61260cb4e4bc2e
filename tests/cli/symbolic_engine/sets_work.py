#!/usr/bin/env python3
"""The work of the symbolic engine, on models that would make it exponential or need a better variable order."""

import random
import sys
from pathlib import Path

from harness import large, main

INPUTS = Path(__file__).resolve().parents[2] / "faults" / "inputs"
SETS = ["--engine", "symbolic", "--force"]
COINS = str(INPUTS / "coins-arbitrary-start.pml")
FAR = "coin[0] && !coin[1] && coin[2]"  # in either order of the options, 2^28 events come before these


def check_an_audit_does_not_list_all_events(t):
    answer = t.check(COINS, *SETS, "--ltl", "!ready U (ready && <> !coin[3])")
    assert answer["sets"]["work"] < 1e6 and answer["audit"]["sampled"] > 0, answer["sets"]


@large
def check_a_counterexample_does_not_list_all_events(t):
    for words in (["--invariant", "!(coin[28] && coin[29])"], ["--invariant", f"!({FAR})", "--plan", "none"],
                  ["--ltl", f"[] ({FAR} -> <> !ready)", "--fairness", "weak"]):
        answer = t.check(COINS, *SETS, *words, "--trail", "c.trail", status=1)
        assert answer["sets"]["work"] < 2e6, (words, answer["sets"])
        assert t.run("trail", COINS, "c.trail").stdout.startswith("violated: ")


@large
def check_a_fault_in_one_of_many_events(t):
    toss = "for (i : 0 .. 14) { if :: coin[%s] = 0 :: coin[%s] = 1 fi }"
    first, rest = toss % ("i", "i"), toss % ("15 + i", "15 + i")
    for kind, body in [("assertion", f"{first}; {rest} }}; {{ assert(!({FAR}))"),
                       ("assertion", f"{first}; d_step {{ assert(!({FAR})); i = 0 }}; {rest}"),
                       ("model-error", f"{first}; {rest}; coin[30 * ({FAR})] = 1; i = 0")]:
        t.file("m.pml", f"bit coin[30];\nactive proctype P() {{ byte i; atomic {{ {body} }} }}")
        answer = t.check("m.pml", *SETS, "--time", "5", status=1)
        assert answer["error"]["kind"] == kind and answer["sets"]["work"] < 1e6, (body, answer["sets"])
        assert t.run("trail", "m.pml", "m.trail").stdout.startswith("violated: ")


@large
def check_a_sum_in_a_formula(t):
    answer = t.check(str(INPUTS / "sum-of-flags-on-sets.pml"), *SETS)
    assert answer["states"]["digits"] == str(3 ** 40) and answer["sets"]["paths"] < 1000, answer["sets"]


def check_a_sum_in_a_step(t):
    total = " + ".join(f"(phase[{i}] == 2)" if i % 2 else f"phase[{i}] / 2" for i in range(24))
    t.file("m.pml", "byte phase[24];\nactive [24] proctype P() { do :: phase[_pid] = (phase[_pid] + 1) % 3 od }\n"
                    f"active proctype Q() {{ assert({total} < MOST) }}")
    for most, status in (25, 0), (24, 1):
        assert t.check("m.pml", *SETS, "-D", f"MOST={most}", status=status)["sets"]["paths"] < 1000


def check_counters_that_only_rise_need_little_trimming(t):
    t.file("m.pml", "byte done;\nactive [6] proctype P() { byte n; do :: n < 100 -> n++ :: else -> break od; done++ }\n"
                    "ltl ends { <> (done == 6) }")
    assert t.check("m.pml", *SETS, "--plan", "none", "--claim", "ends")["sets"]["work"] < 1e6


def check_a_single_way_back_keeps_its_cycle(t):
    t.environment["CAIRN_SYMBOLIC"] = "eager"
    for back in ("x++", "atomic { timeout -> x = 8 }", "d_step { x % 4 == 1 -> x-- }",
                 "atomic { x == 99; do :: i < 12 -> i++ :: i == 12 -> break :: i < 11 -> i = i + 2 od; i = 0; x = 8 }"):
        t.file("m.pml", f"byte x, i;\nactive proctype P() {{ end: do :: d_step {{ x < 99 -> x++ }} :: {back} od }}\n"
                        "ltl passes { <> [] (x != 96) }")
        answer = t.check("m.pml", *SETS, "--plan", "none", "--no-audit", status=1)
        assert answer["engine"] == "symbolic" and answer["error"]["kind"] == "acceptance-cycle", back


def random_sum(rng):
    shapes = ["a[I]", "a[I]", "(a[I] == 1)", "(a[I] > 1 -> 3 : 0)", "2 * a[I]", "!a[I]", "a[I] * a[0]", "a[a[I] & 3]",
              "len(c)", "P[I]@top", "100 * a[I]", "2147483647"]
    return "".join(rng.choice([" + ", " + ", " - "]) + rng.choice(shapes).replace("I", str(rng.randrange(4)))
                   for _ in range(rng.randrange(6, 10)))[3:]


@large
def check_random_sums(t):
    """The sums are stored, so a wrong one changes the count. Their cells leave the tables and change within a step."""
    for seed in range(12):
        rng = random.Random(seed)
        t.file("m.pml", f"""short a[4]; int x, y; chan c = [2] of {{ bit }};
            active [4] proctype P() {{ top: do :: a[_pid] < 4 - _pid -> a[_pid]++; goto top :: a[_pid] = -1; break od }}
            active proctype Q() {{ if :: c!0 :: skip fi;
              d_step {{ {random_sum(rng)} != 1 -> a[3] = !a[3]; x = ({random_sum(rng)}) % 3; y = a[2] > 0 }} }}""")
        t.environment["CAIRN_SYMBOLIC"] = ("", "reorder", "collect")[seed % 3] if seed < 3 else ""
        found, expected = (t.check("m.pml", "--plan", "none", "--no-deadlock", *words) for words in (SETS, []))
        assert found["states"]["stored"] == expected["states"]["stored"], seed


@large
def check_learning_leaves_time_to_the_explicit_search(t):
    """On one core, the symbolic engine gets at most half of the time. --time is on the work clock."""
    t.environment["CAIRN_SCALE"] = "10"
    assert t.check(str(INPUTS / "dice-starve-explicit.pml"), "--threads", "1", "--time", "5")["sets"]["work"] < 1e6
    dials = [str(INPUTS / "three-dials.pml"), "-D", "N=90", "--invariant", "dial[0] + 2*dial[1] + 3*dial[2] < 5000"]
    alone = t.check(*dials, "--engine", "explicit")["seconds"]["search"]
    assert t.check(*dials, "--time", f"{2 * alone:.2f}")["engine"] == "explicit", alone


def check_a_wide_node_counts_by_its_edges(t):
    t.file("m.pml", "short n; bit b;\nactive proctype P() { do :: d_step { n < 1000 -> n++; b = !b } od }")
    assert t.check("m.pml", *SETS, "--no-deadlock", "--plan", "none")["sets"]["work"] > 1000 ** 2 / 16


def check_a_process_has_levels_only_if_it_exists(t):
    """No walk gets as far as 30."""
    t.file("m.pml", """byte n; proctype W() { byte a[40]; a[n] = 1; assert(a[30]) }
        init { end: do :: n < 30 -> n++ :: n = 0 :: n * n == SQUARE -> run W(); break od }""")
    absent, rare = (t.check("m.pml", *SETS, "--plan", "none", "-D", f"SQUARE={n}") for n in (899, 900))
    assert absent["sets"]["levels"] < 40 < rare["sets"]["levels"], (absent["sets"], rare["sets"])
    assert rare["states"]["stored"] == t.check("m.pml", "--plan", "none", "-D", "SQUARE=900")["states"]["stored"]


def check_sifting_finds_what_the_steps_hide(t):
    """Each b[i] equals a[i], but no step uses both. With the arrays apart, a level has 2^24 nodes."""
    steps = "; ".join(f"if :: v = 0 :: v = 1 fi; a[{i}] = v; w = v; b[{i}] = w" for i in range(24))
    t.file("m.pml", f"bit a[24], v, w, b[24];\nactive proctype P() {{ {steps} }}")
    sets = t.check("m.pml", *SETS, "--plan", "none", "--time", "20")["sets"]
    assert sets["reorderings"] > 0 and sets["work"] < 2e7, sets


if __name__ == "__main__":
    sys.exit(main(globals()))
