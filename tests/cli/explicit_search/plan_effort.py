#!/usr/bin/env python3
"""Where the automatic plan spends its effort: the first stage, probes that continue, and threads that give up.

Everything here is asserted in counts, which do not depend on the machine's speed.
"""

import json
import re
import sys
from pathlib import Path

from harness import huge, large, main

INPUTS = Path(__file__).resolve().parents[2] / "faults" / "inputs"
EXPLICIT = ["--engine", "explicit"]
NARROW, CHAIN, BURIED = "narrow.pml", "chain.pml", str(INPUTS / "clock-buries-shallow-error.pml")

# Each event takes LOOPS iterations in a state of WIDTH bytes. The unread variable gives the plan a reduction.
# The poll keeps the loop from becoming a C loop, whose iterations cost next to nothing.
COSTLY = """byte pad[WIDTH], unread; int n; chan c = [1] of { bit };
active proctype P() {
  short i;
  pad[WIDTH - 1] = 1;
  do
  :: KIND { n < LAST -> do :: i < LOOPS && !c?[1] -> i++ :: else -> break od;
            i = 0; unread++; n = n + pad[WIDTH - 1] }
  :: n == LAST -> break
  od
}
"""
# Whichever of x and y is chosen first, a grid of states comes before the error; a last choice of 1 avoids it.
LATE = """short x, y; int deep;
active proctype P() {
  if
  :: do :: x < 60 -> x++ :: y < 60 -> y++ :: x + y == 120 -> break od
  :: do :: deep < 3000 -> deep++ :: else -> break od; assert(x > 0)
  :: do :: x < 900 -> x++ :: y < 900 -> y++ :: x + y == 1800 -> break od
  fi;
  assert(deep == 0)
}
"""
# No reduction shrinks this grid.
GRID = """short x, y;
active proctype P() { end: do :: d_step { x < N -> x++ } :: d_step { y < N -> y++ } od }
"""
# STEPS narrow levels, and then a grid of wide ones.
FUNNEL = """int n; byte v[5];
#define UP(i) :: d_step { v[i] < 9 -> v[i]++ }
active proctype P() {
  do :: d_step { n < STEPS -> n++ } :: n == STEPS -> break od;
  end: do UP(0) UP(1) UP(2) UP(3) UP(4) od
}
"""


def scale(t):
    """A 32nd of the thresholds, and two models of about that part of their size."""
    t.environment["CAIRN_SCALE"] = "32"
    t.file(NARROW, (INPUTS / "narrow-levels-many-threads.pml").read_text().replace("300000", "9400"))
    t.file(CHAIN, (INPUTS / "owcty-chain-of-rounds.pml").read_text().replace("100000", "3100"))


def leave_spare_cores_idle(t):
    """What runs there costs the other searches nothing, but counts in the totals and may answer first."""
    t.environment["CAIRN_WITHOUT"] = "spare_probes,spare_turns"


def counts(answer):
    return answer["verdict"], answer["states"]["stored"], answer["events"]


def totals(answer):
    return {**answer["totals"], "seconds": 0}


def plan_line(t, *words, status=0):
    return re.search(r"^plan .*", t.run("check", *words, status=status).stdout, re.M)[0]


def costly(kind, width, loops, last):
    return ["m.pml", f"-DKIND={kind}", f"-DWIDTH={width}", f"-DLOOPS={loops}", f"-DLAST={last}"]


def is_cut_short(t, *words):
    """Whether a model below the state limit needs more than the first stage."""
    answer = t.check(*words)
    assert answer["states"]["stored"] < 3125
    return answer["totals"]["searches"] > 1


def check_long_sequences_end_the_first_stage(t):
    scale(t)
    t.file("m.pml", COSTLY)
    t.environment["CAIRN_CPUS"] = "2"
    assert is_cut_short(t, *costly("atomic", 600, 200, 660))
    assert is_cut_short(t, *costly("d_step", 1, 1000, 700))


def check_steps_without_a_choice_copy_no_state(t):
    scale(t)
    steps = "if :: pad[1] == 0 && n > 3 -> unread++ :: pad[1] == 1 || n <= 3 :: else fi;" * 50
    t.file("m.pml", "byte pad[4000], unread; short n;"
           f"active proctype P() {{ pad[2] = 1; end: do :: atomic {{ n < 600 -> {steps} n++ }} od }}")
    assert not is_cut_short(t, "m.pml")


def check_similar_statements_share_their_code(t):
    names = [f"v{i}" for i in range(100)]
    steps = "".join(f"atomic {{ if :: {v} > 1 -> c!{v},1 :: else -> c?{v},_ fi }};" for v in names)
    t.file("m.pml", f"chan c = [2] of {{ byte, int }}; active proctype P() {{ byte {', '.join(names)}; {steps} }}")
    assert t.run("info", "m.pml", "--code").stdout.count("run->reached[") < 12


def check_wide_states_end_the_first_stage(t):
    scale(t)
    steps = "".join(f":: d_step {{ n = (n + {i} * pad[23999]) % 280; unread = 1 }}\n" for i in range(1, 65))
    t.file("m.pml", f"byte pad[24000], unread; short n; active proctype P() {{ pad[23999] = 1; do {steps} od }}")
    assert is_cut_short(t, "m.pml")


def check_a_cheap_model_stays_in_the_first_stage(t):
    scale(t)
    t.file("m.pml", COSTLY)
    for words in costly("atomic", 1, 100, 625), costly("d_step", 2000, 500, 625):
        answer = t.check(*words)
        assert answer["totals"]["searches"] == 1 and counts(answer) == counts(t.check(*words, "--plan", "none"))


def check_the_reduced_search_is_tried_early(t):
    """N processes have 3^N plain states, and few reduced ones. The trial comes after 781 plain states."""
    scale(t)
    t.file("m.pml", "byte g; active [N] proctype P() { byte x; x = 1; x = 2; end: x == 3 }\n")
    for n, stage, most in (5, "plain", 243), (7, "reduced", 850), (20, "reduced", 850):
        answer = t.check("m.pml", f"-DN={n}")
        assert answer["plan"]["stage"] == stage and answer["totals"]["states"] <= most, (n, answer["totals"])
    assert t.check("m.pml", "-DN=7", "--plan-after", "3000")["states"]["stored"] == 3 ** 7


def check_the_trial_leaves_errors_to_the_plain_search(t):
    scale(t)
    model = "byte g; active [6] proctype P() { byte x; x = 1; x = 2; atomic { g++; assert(g < 3 || %s) } }\n"
    for text in model % "false", model % "true" + "ltl low { [] (g < 3) }":
        answer = t.check(t.file("m.pml", text), "--force", status=1)
        plain = t.check("m.pml", "--plan", "none", "--force", status=1)
        assert 781 < answer["states"]["stored"] == plain["states"]["stored"], answer["states"]
        assert answer["plan"]["stage"] == "plain" and answer["error"] == plain["error"]


@large
def check_the_symbolic_engine_leaves_a_long_counter_to_a_faster_search(t):
    """Each value of n has 343 states, and costs the engine a copy of all earlier ones."""
    t.file("m.pml", """short n; byte a[3]; active [3] proctype P() { do :: a[_pid] = (a[_pid] + 1) % 7 od }
        active proctype T() { end: do :: d_step { n < 12000 && a[n % 3] < 5 -> n++ } od }""")
    _, answer = t.timed(12, "m.pml")
    assert 343 * 500 < answer["plan"]["symbolic_states"] < 343 * 1500, answer["plan"]


def check_a_large_model_has_one_first_stage(t):
    """Reduction leaves a few states, so the first searches, up to the trial, are nearly all of the work."""
    scale(t)
    claims = "".join(f"ltl p{i} {{ [] <> (g < {i + 1}) }}\n" for i in range(8))
    t.file("m.pml", "byte g; active [20] proctype P() { byte x; x = 1; end: x == 2 }\n" + claims +
           "ltl no { <> (g == 1) }")
    answer = t.check("m.pml", "--engine", "explicit", status=1)
    assert [c["verdict"] for c in answer["claims"]] == ["verified"] * 9 + ["violated"]
    assert answer["claims"][-1]["stage"] == "plain" and 781 < answer["totals"]["states"] < 1850


def check_large_products_leave_a_small_model_its_first_stages(t):
    t.file("m.pml", GRID + "never big { do :: true :: x == 1 -> break od; do :: x >= 0 od }\n"
           "never small { do :: x >= 0 od }")
    safety, big, small = t.check("m.pml", "-DN=59", "--plan-after", "5000")["claims"]
    assert safety["stored"] == 3600 and big["stored"] > 5000 and (small["stage"], small["stored"]) == ("plain", 3600)


@large
def check_a_probe_continues(t):
    """It finds the error in the state in which one depth-first search does, and never starts again."""
    t.file("m.pml", LATE)
    words = ["m.pml", "--plan-after", "100", "--memory", "1G"]
    answer, direct = t.check(*words, status=1), t.check("m.pml", "--order", "dfs", "--reduce", "auto", status=1)
    assert answer["plan"]["stage"] == "probe" and answer["plan"]["probes"] > 20 and answer["totals"]["searches"] <= 6
    assert counts(answer) == counts(direct)
    assert totals(answer) == totals(t.check(*words, status=1))
    t.run("trail", "m.pml", "m.trail")


@large
def check_the_usual_order_has_a_head_start(t):
    t.file("m.pml", LATE.replace("< 60", "< 250").replace("== 120", "== 500"))
    answer = t.check("m.pml", status=1)
    assert answer["plan"]["stage"] == "probe" and answer["states"]["stored"] > 120000
    assert answer["totals"]["states"] < 2 * answer["states"]["stored"]


def check_head_starts_are_paid_back(t):
    """Added to the shares, they would make the other searches fire 0.6 as many events as the main one."""
    scale(t)
    t.file("m.pml", GRID + "active [12] proctype Q() { byte l; l = 1; end: l == 2 }")
    answer = t.check("m.pml", "-DN=399", *EXPLICIT)
    assert answer["plan"]["stage"] == "reduced" and answer["totals"]["events"] < 1.4 * answer["events"]


@large
def check_an_easy_property_does_not_starve(t):
    """Each waiting property has the whole head start, so the last is answered while the first still leads."""
    claims = "".join(f"ltl p{i} {{ [] (x > {i + 1} -> <> (x > {i})) }}\n" for i in range(12))
    t.file("m.pml", LATE.replace("assert(x > 0)", "y = -1").replace("assert(deep == 0)", "skip") + claims +
           "ltl easy { [] (deep == 3000 -> [] (y >= 0)) }")
    done = t.run("check", "m.pml", "--property", "acceptance", "--plan", "auto", "--plan-after", "8000",
                 "--max-states", "20000", status=1)
    assert "ltl easy does not hold" in done.stderr and "goes on for 12 more properties" in done.stderr, done.stderr


@large
def check_a_turn_continues(t):
    """The first claim has no end. The second is proved in slices of one search, which its probes cannot do."""
    t.file("m.pml", "int n; bit small; short x, y;\nactive proctype P() { if :: do :: n++ od\n"
           ":: small = 1; do :: x < 99 -> x++ :: y < 99 -> y++ :: x + y == 198 od fi }\n"
           "never endless { do :: n >= 0 od }\nnever finite { true; small; do :: x >= 0 od }")
    words = ["m.pml", "--property", "acceptance", "--plan", "auto", "--plan-after", "100", "--max-states", "200000"]
    both = t.run("check", *words, "--json", "-", status=3)
    answer = json.loads(both.stdout)
    assert [c["verdict"] for c in answer["claims"]] == ["inconclusive", "verified"], answer["claims"]
    assert answer["claims"][1]["stage"] != "probe" and answer["totals"]["searches"] <= 12, answer["totals"]


@huge
def check_suspended_searches_give_their_memory_back(t):
    t.file("m.pml", GRID + "active proctype Q() { byte unread; unread = 1; end: false }")
    for threads in "1", "2":
        words = ["m.pml", "-DN=1999", "--threads", threads, "--plan", "auto", "--store", "full"]
        ample, tight = t.check(*words, "--memory", "2G"), t.check(*words, "--memory", "100M")
        assert ample["verdict"] == "verified" and counts(tight) == counts(ample)
        # The first search, the main one, three long probes and the short ones.
        assert ample["totals"]["searches"] == 6 < tight["totals"]["searches"]
        assert threads == "2" or tight["memory"]["open"] == ample["memory"]["open"]
        assert totals(tight) == totals(t.check(*words, "--memory", "100M"))


@large
def check_the_plain_search_goes_on(t):
    leave_spare_cores_idle(t)
    plain = t.check(BURIED, "--plan", "none", status=1)
    for cpus in "1", "2":
        t.environment["CAIRN_CPUS"] = cpus
        answer = t.check(BURIED, *EXPLICIT, "--memory", "2G", status=1)
        assert counts(answer) == counts(plain) and answer["counterexample"] == plain["counterexample"]
        assert (answer["plan"]["stage"], answer["plan"]["shortest"]) == ("plain", True)
        assert answer["totals"]["events"] < 8 * plain["events"]


@huge
def check_the_plain_search_goes_on_for_riders(t):
    t.file("m.pml", Path(BURIED).read_text().replace("assert(up < 5)", "skip") + "ltl low { [] (up < 5) }")
    safety, low = t.check("m.pml", "--plan", "auto", "--max-states", "1500000", "--memory", "2G", status=1)["claims"]
    assert (safety["verdict"], low["verdict"], low["stage"]) == ("inconclusive", "violated", "plain")
    t.run("trail", "m.pml", "m.trail")


@large
def check_the_plain_search_has_a_small_share(t):
    t.file("m.pml", GRID + "active [12] proctype Q() { byte l; l = 1; end: l == 2 }")
    answer = t.check("m.pml", "-DN=999", *EXPLICIT, "--plan-after", "1000")
    assert answer["plan"]["stage"] == "reduced" and answer["totals"]["events"] < 1.2 * answer["events"]


@large
def check_slow_threads_are_given_up(t):
    scale(t)
    leave_spare_cores_idle(t)
    for words in [NARROW, *EXPLICIT], [CHAIN, "--claim", "settles", *EXPLICIT]:
        t.environment["CAIRN_CPUS"] = "1"
        alone = t.check(*words, "--memory", "4G")
        for cpus in "4", "32":
            t.environment["CAIRN_CPUS"] = cpus
            answer = t.check(*words, "--memory", "4G")
            assert counts(answer) == counts(alone) and answer["parallel"] is None
            assert answer["totals"]["states"] < 1.6 * alone["totals"]["states"]
        assert totals(answer) == totals(t.check(*words, "--memory", "4G"))
        # One core is left to the probes.
        assert plan_line(t, *words, "--memory", "4G").endswith("; one thread after poor progress on 31")
    assert "one thread: 32 made poor progress" in t.run("check", NARROW, "--plan", "none", "--threads", "auto",
                                                        "--memory", "4G").stderr


def check_many_passes_over_wide_levels_are_given_up(t):
    """Every round has plenty of work, but OWCTY removes only one link of the chain in each pass."""
    scale(t)
    t.file("m.pml", "byte n, a, b; bit busy; ltl settles { <> [] (busy == 0) }\n"
           "active proctype P() { do :: n < 30 -> busy = 1; busy = 0; n++\n"
           "  :: a = (a + 1) % 16 :: b = (b + 1) % 16 :: a + b < 0 od }")
    t.environment["CAIRN_CPUS"] = "4"
    assert "poor progress on 4" in plan_line(t, "m.pml", "--claim", "settles", "--plan-after", "100", "--memory", "1G",
                                             "--engine", "explicit")


@large
def check_threads_that_were_asked_for_stay(t):
    scale(t)
    t.environment["CAIRN_CPUS"] = "4"
    assert t.check(NARROW, "--threads", "2", *EXPLICIT)["parallel"]["partitions"] == 2
    t.check(NARROW, "--threads", "2", "--plan", "auto", "--plan-after", "100", "--max-visits", "200", "--checkpoint",
            "c,0.000001", status=3)
    assert t.check(NARROW, "--resume", "c", *EXPLICIT)["parallel"]["partitions"] == 2


@large
def check_threads_stay_on_wide_levels_and_return_to_them(t):
    scale(t)
    t.file("m.pml", FUNNEL)
    t.environment["CAIRN_CPUS"] = "2"
    searches = []
    for steps in 10, 250:
        answer = t.check("m.pml", f"-DSTEPS={steps}", *EXPLICIT, "--memory", "2G")
        assert answer["states"]["stored"] == steps + 1 + 10 ** 5 and answer["parallel"]["partitions"] == 2
        searches.append(answer["totals"]["searches"])
    assert searches[1] == searches[0] + 2
    answer = t.check("m.pml", "-DSTEPS=250", "--plan", "none", "--threads", "auto", "--memory", "2G")
    assert answer["parallel"]["partitions"] == 2 and answer["totals"]["searches"] == 3, answer["totals"]


@large
def check_threads_do_not_return_to_narrow_levels(t):
    scale(t)
    leave_spare_cores_idle(t)
    t.file("m.pml", "int n;\nactive proctype P() { end: do :: d_step { n < 94000 -> n++ } od }\n")
    t.environment["CAIRN_CPUS"] = "4"
    answers = [t.check("m.pml", *EXPLICIT, "--memory", "2G", "--compiler", compiler) for compiler in ("tcc", "auto")]
    for answer in answers:
        assert answer["parallel"] is None and answer["plan"]["threads_given_up"] == 4, answer["plan"]
        assert answer["totals"]["states"] < 2 * answer["states"]["stored"], answer["totals"]
    assert totals(answers[0]) == totals(answers[1])


@large
def check_giving_up_threads_with_checkpoints(t):
    """One checkpoint holds the parallel search, and one the sequential search that has replaced it."""
    scale(t)
    t.environment["CAIRN_CPUS"] = "4"
    for i, model in enumerate([[NARROW], [CHAIN, "--claim", "settles"]]):
        words = [*model, *EXPLICIT, "--plan", "auto", "--plan-after", "10", "--memory", "1G"]
        whole = t.check(*words)
        for visits, seconds, is_parallel in ("100", ",0.000001", True), ("7800", ",0.002", False):
            name = f"c{i}-{visits}"
            cut = t.check(*words, "--max-visits", visits, "--checkpoint", name + seconds, status=3)
            assert (cut["parallel"] is not None) == is_parallel
            assert counts(t.check(model[0], "--resume", name, *EXPLICIT, "--memory", "1G")) == counts(whole)
            assert "poor progress on 4" in plan_line(t, model[0], "--resume", name, *EXPLICIT, "--memory", "1G")


@large
def check_very_many_paths_do_not_stall_a_round(t):
    """One state of the level has 2 ** 30 successors, and the one before it fails the assertion."""
    t.file("m.pml", "int x; byte s; active proctype B() { byte i; atomic { s == 0 -> s = 2 };\n"
           "  atomic { do :: i < 30 -> i++; if :: x = x * 2 :: x = x * 2 + 1 fi :: else -> break od }; x > 5 }\n"
           "active proctype A() { atomic { s == 0 -> s = 1 }; assert(false) }")
    for threads in "1", "2", "3", "8":
        answer = t.check("m.pml", "--plan", "none", "--threads", threads, status=1)
        assert answer["error"]["length"] == 2 and answer["events"] < 20000, answer["events"]


@large
def check_short_probes_revise_early_choices(t):
    """One of eight first choices leads to the error. A depth-first search never returns from the others."""
    t.file("m.pml", """byte way, n; int x;
        active proctype P() {
          select(way : 1 .. 8);
          do :: d_step { x = x * 2; n++ } :: d_step { x = x * 2 + 1; n++ }
             :: assert(way != 5 || n != 40 || x == 1) od
        }""")
    for seed in "1234":
        answer = t.check("m.pml", *EXPLICIT, "--plan-after", "20000", "--seed", seed, "--time", "2", status=1)
        assert answer["plan"]["stage"] == "probe" and answer["totals"]["states"] < 1000000, answer["totals"]


@large
def check_short_probes_close_a_cycle_among_many_components(t):
    """Each of 40 counters goes round by itself, so a random run never returns to a state."""
    steps = "".join(f":: d_step {{ at[{i}] == {k} -> at[{i}] = {(k + 1) % 5} }}\n" for i in range(40) for k in range(5))
    t.file("m.pml", f"byte at[40]; active proctype P() {{ do {steps} od }}\nltl p {{ <>[] (at[7] != 3) }}")
    for seed in "1234":
        answer = t.check("m.pml", *EXPLICIT, "--claim", "p", "--seed", seed, status=1)
        assert answer["plan"]["stage"] == "probe" and answer["totals"]["states"] < 200000, answer["totals"]
        assert answer["error"]["length"] < 30, answer["error"]


if __name__ == "__main__":
    sys.exit(main(globals()))
