#!/usr/bin/env python3
"""Parallel searches whose levels are wide enough to run on several threads, the two engines side by side, and the
racers of the symbolic engine, for a build with ThreadSanitizer.

    races.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]

A report of the sanitizer changes the exit status, which each run checks.
"""

import os
import sys

import cores
import racers
from harness import main
from symbolic import SCRAMBLED, dials
from threads import C_MODEL, WORKERS, nets
from wide_states import GROWS

CUBE = "".join(f"byte n{i};\nprocess P{i} {{ state a; init a; trans a -> a {{ effect n{i} = (n{i} + 1) % 12; }}; }}\n"
               for i in range(4)) + "system async;\n"
COUNTERS = """byte total;
active [4] proctype P() { byte n; end: do :: n < 6 -> n++ :: n == 6 -> n = 0; total = (total + 1) % 3 od }
active proctype Watch() { assert(total < 3) }
"""


def search(t, *arguments, status=0, threads="3"):
    answer = t.check(*arguments, "--threads", threads, status=status)
    assert answer["parallel"]["threads"] == int(threads), answer["parallel"]
    return answer


def check_stores(t):
    model = t.file("m.dve", CUBE)
    for store in ["full", "tree", "collapse", "sorted"]:
        assert search(t, model, "--store", store)["states"]["stored"] == 12 ** 4
    assert search(t, model, "--store", "bitline,1M", status=3)["states"]["stored"] > 12 ** 4 * 0.99
    assert search(t, model, "--store", "compact", status=3)["states"]["stored"] == 12 ** 4
    assert search(t, model, "--move-after", "4000")["store_in_use"] == "sorted"
    assert search(t, model, "--max-states", "9000", status=3, threads="2")["states"]["stored"] == 9000


def check_encoded_states(t):
    assert search(t, t.file("m.pml", GROWS), "--plan", "none")["states"]["stored"] > 50000


def check_caching(t):
    for scheme in ["unref", "pin"]:
        answer = search(t, t.file("m.dve", CUBE), "--forget", f"cache,size=19000,remote={scheme}")
        assert answer["states"]["visited"] >= 12 ** 4


def check_promela_with_reduction(t):
    assert search(t, t.file("m.pml", COUNTERS), "--reduce", "auto")["verdict"] == "verified"
    assert search(t, t.file("w.pml", WORKERS), "--keep-going", status=1)["deadlocks"] > 0


def check_liveness(t):
    model = t.file("m.dve", CUBE)
    assert search(t, model, "--ltl", "[]<>(n0 == 3) -> []<>(n0 > 2)", "--plan", "none")["verdict"] == "verified"
    assert search(t, model, "--ltl", "<>[](n0 != 9 || n1 != 9)", "--reduce", "auto", status=1)["cycle"]


def check_nets(t):
    for net in nets(t):
        answer = search(t, net, "--queries", "QuasiLiveness", "--queries", "OneSafe", "--plan", "none")
        assert answer["states"]["stored"] > 0


def check_models_in_c(t):
    model = t.file("m.c", "#define FLAGS CAIRN_THREAD_SAFE\n" + C_MODEL)
    assert search(t, model)["states"]["stored"] == 900


def check_checkpoint(t):
    model = t.file("m.dve", CUBE)
    assert search(t, model, "--checkpoint", "saved,0.001")["checkpoints"]["written"] > 0
    assert search(t, model, "--resume", "saved", threads="2")["states"]["stored"] == 12 ** 4


def check_swarm(t):
    answer = t.check(t.file("m.dve", CUBE), "--store", "bitstate,1M", "--runs", "4", "--threads", "2", status=3)
    assert answer["verdict"] == "inconclusive"


def check_two_engines(t):
    """The sets answer in several steps, or are stopped. They start at the same point either way."""
    t.file("m.pml", dials(5) + "ltl low { [] (d0 < 9) }\nltl often { [] <> (d1 < 9) }\n")
    for n, way, engine in [("2", "first", "symbolic"), ("2", "last", "explicit"), ("4", "last", "explicit")]:
        t.environment.update(CAIRN_CPUS=n, CAIRN_SCALE="10000", CAIRN_SYMBOLIC=way)
        answer = t.check("m.pml")
        assert [claim["verdict"] for claim in answer["claims"]] == ["verified"] * 3, answer
        assert engine == answer["engine"], (way, answer)


def check_sets_answer_while_the_leader_runs(t):
    t.environment.update(CAIRN_CPUS="2", CAIRN_SCALE="1000")
    assert t.check(t.file("m.pml", dials(20) + "ltl low { [] (d0 < 9) }\n"))["engine"] == "symbolic"


def check_a_coarse_run_answers_while_the_leader_runs(t):
    t.environment.update(CAIRN_CPUS="2", CAIRN_SCALE="1000", CAIRN_SYMBOLIC="ranges")
    t.file("m.pml", "int t;\nactive proctype P() { do :: t = (t + 1) % 2000000000; assert(t >= 0) od }")
    assert t.check("m.pml")["abstraction"]["counters"] == ["t"]


def check_a_limit_stops_both_engines(t):
    t.environment.update(CAIRN_CPUS="2", CAIRN_SCALE="1000")
    assert "time limit" in t.timed(0.5, t.file("m.pml", SCRAMBLED + "ltl low { [] (a[0] < 251) }"))[1]["limit"]


def check_racers_and_their_restart(t):
    racers.check_a_new_variable_restarts_all_racers(t)


def check_racers_that_help_the_winner(t):
    racers.check_helpers_share_the_late_questions(t)


def check_racers_beside_a_coarse_run(t):
    racers.check_a_coarse_run_wins_beside_the_others(t)


def check_racers_that_are_stopped(t):
    racers.check_a_limit_stops_all_racers(t)


def check_racers_beside_the_leader(t):
    t.environment.update(CAIRN_CPUS="4", CAIRN_SCALE="1000", CAIRN_SYMBOLIC="crowd")
    answer = t.check(t.file("m.pml", dials(7) + racers.FORMULAS), "--force", status=1)
    assert [claim["verdict"] for claim in answer["claims"]].count("violated") == 3, answer


def check_racers_on_a_net(t):
    t.environment.update(CAIRN_CPUS="8", CAIRN_SYMBOLIC="crowd,juggle")
    for net in nets(t):
        t.check(net, "--engine", "symbolic", "--queries", "QuasiLiveness", "--queries", "Liveness", "--queries",
                "StateSpace")


def check_slices_beside_the_leader(t):
    t.file("m.pml", cores.GRID + "ltl p { <> (x + y > 50) }\nltl q { <> (x > 30) }\nltl low { [] (x < 99) }\n"
                                 "ltl wrong { [] (x != 35 || y != 20) }\nltl late { <> [] (x < 39) }\n")
    for n, way, words in (2, "", cores.EXPLICIT), (8, "last", []), (8, "last", ["--fairness", "weak"]), (16, "", []):
        t.environment.update(CAIRN_CPUS=str(n), CAIRN_SCALE="1000", CAIRN_SYMBOLIC=way)
        answer = t.check("m.pml", "-DN=40", "--force", *words, status=1)
        assert [claim["verdict"] for claim in answer["claims"]].count("violated") == 2, answer["claims"]


def check_slices_with_symmetry_and_on_a_net(t):
    t.environment.update(CAIRN_CPUS="8", CAIRN_SCALE="10000")
    assert "spare_probes" in t.check(t.file("m.pml", COUNTERS), *cores.EXPLICIT)["cpu"]["seconds"]
    for net in nets(t):
        done = t.run("check", net, "--property", "deadlock", *cores.EXPLICIT, "--force", status=None)
        assert done.returncode in (0, 1), done.stderr


def check_overtime_side_by_side(t):
    t.environment.update(CAIRN_CPUS="3", CAIRN_SCALE="1000")
    t.file("m.pml", cores.ENDLESS + "".join(f"ltl p{i} {{ [] <> (x != -{i + 2}) }}\n" for i in range(4)))
    assert "overtime" in t.timed(1, "m.pml", *cores.EXPLICIT)[1]["cpu"]["seconds"]


if __name__ == "__main__":
    os.environ["TSAN_OPTIONS"] = "halt_on_error=1 exitcode=66"
    sys.exit(main(globals()))
