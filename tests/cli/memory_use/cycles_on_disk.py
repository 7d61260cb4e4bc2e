#!/usr/bin/env python3
"""A search for cycles goes on on disk when memory is full."""

import json
import os
import sys

from harness import huge, large, main

# Each of five counters goes up to SIDE. The run ends when all are there, and its last state repeats.
GRID = "byte n[5];\nactive [5] proctype P() { end: do :: d_step { n[_pid] < SIDE -> n[_pid]++ } od }\n"
SUM = "n[0] + n[1] + n[2] + n[3] + n[4]"
# Only fairness makes the counter reach its end, and each of its values is a component of its own.
CHAIN = """int x; bit y;
active proctype A() { do :: d_step { x < N -> x++ } :: else -> break od }
active proctype B() { do :: y = 1 - y od }
"""
PLAIN = ["--engine", "explicit", "--compiler", "tcc", "--warn", "no-vacuity", "--force"]
AGAIN = "note: searching again with --cycles owcty, which can use the disk: memory is full"


def run_grid(t, *words, side=13, room=4, status=0):
    t.file("m.pml", GRID + f"ltl ends {{ <> ({SUM} == 5 * SIDE) }}\nltl never_ends {{ <> ({SUM} > 5 * SIDE) }}\n")
    done = t.run("check", "m.pml", "-D", f"SIDE={side}", *PLAIN, "--reduce", "dead", "--plan", "auto",
                 "--memory", t.room(room), "--json", "-", *words, status=status)
    return json.loads(done.stdout), done.stderr


def check_the_command_goes_on_by_itself(t):
    answer, notes = run_grid(t, "--claim", "ends", "--fairness", "weak")
    assert AGAIN in notes and answer["guarantee"] == "exact" and answer["states"]["stored"] == 14 ** 5, notes
    assert answer["memory"]["disk"] > 0
    # The POSIX layer's peak includes the memory that the process had before exec, which is Python's.
    if not t.is_sanitized() and os.environ.get("CAIRN_LAYER") != "posix":
        assert answer["memory"]["peak_resident"] <= answer["memory"]["budget"], answer["memory"]


@large
def check_named_methods_are_kept(t):
    for words in ["--cycles", "scc"], ["--order", "dfs"], ["--disk", "0"], ["--store", "full"]:
        answer, notes = run_grid(t, "--claim", "ends", "--fairness", "weak", *words, status=3)
        assert "owcty" not in notes and answer["memory"]["disk"] == 0, (words, notes)


@large
def check_a_lasso_is_read_from_the_disk(t):
    answer, _ = run_grid(t, "--claim", "never_ends", "--order", "bfs", status=1)
    assert answer["store_in_use"] == "sorted" and answer["error"]["length"] == 5 * 13 + 1, answer["error"]
    t.run("trail", "m.pml", answer["trail"])


@large
def check_the_limit_of_the_disk_is_the_reason(t):
    answer, notes = run_grid(t, "--claim", "ends", "--fairness", "weak", "--disk", "1M", status=3)
    assert AGAIN in notes and "would exceed 1.0 MiB (--disk)" in answer["reason"], answer["reason"]
    assert answer["states"]["stored"] > 14 ** 5 / 4, "the search in memory got further"


@huge
def check_the_automaton_finds_room_where_the_disk_is_too_small(t):
    t.file("m.dve", "".join(f"process P{i} {{ int n; state a; init a; trans a -> a {{ guard n < 15; "
                            "effect n = n + 1; }; }\n" for i in range(5)) + "system async;\n")
    answer = t.check("m.dve", "--ltl", "<> (P0.n + P1.n + P2.n + P3.n + P4.n == 75)", "--plan", "none", *PLAIN,
                     "--memory", t.room(4), "--disk", "1M", "--store", "automaton")
    assert answer["store_in_use"] == "automaton" and answer["memory"]["disk"] == 0, answer["memory"]


@huge
def check_a_bound_on_the_depth_does_not_prevent_it(t):
    answer, notes = run_grid(t, "--claim", "ends", "--fairness", "weak", "--max-depth", "64", status=3)
    assert AGAIN in notes and answer["states"]["stored"] == 14 ** 5 - 1, notes


@huge
def check_the_default_limit_leaves_room_for_the_arcs(t):
    answer, _ = run_grid(t, "--claim", "ends", "--fairness", "weak", side=18)
    assert answer["memory"]["disk"] > 10 * answer["memory"]["budget"], answer["memory"]


@huge
def check_threads_give_way_to_the_disk(t):
    answer, notes = run_grid(t, "--claim", "ends", "--threads", "2", side=15)
    assert "with --cycles owcty on one thread" in notes and answer["states"]["stored"] == 16 ** 5, notes


@huge
def check_a_search_that_finds_all_states_can_check_them_or_says_so(t):
    answers = [run_grid(t, "--claim", "ends", "--order", "bfs", room=quarters / 4, status=None)[0]
               for quarters in range(10, 17)]
    complete = [answer for answer in answers if answer["states"]["stored"] == 14 ** 5]
    assert complete[-1]["verdict"] == "verified"
    assert all(answer["verdict"] == "verified" or "these are all" in answer["reason"] for answer in complete), complete


def check_an_early_cycle_ends_the_search(t):
    t.environment["CAIRN_SCALE"] = "1000"
    answer = t.check(t.file("m.pml", CHAIN), "-D", "N=1000000000", "--ltl", "<> (x == N)", "--store", "sorted",
                     status=1)
    assert answer["states"]["stored"] < 100, answer["states"]


def check_a_process_that_a_reduced_set_skips_is_still_enabled(t):
    t.file("m.pml", "bit done;\nactive proctype A() { bit own; do :: own = 1; own = 0 od }\n"
                    "active proctype B() { done = 1 }\n")
    answer = t.check("m.pml", "--ltl", "<> done", "--fairness", "weak", "--reduce", "por:always", "--store", "sorted")
    assert answer["reduced"]["alone"] > 0, answer["reduced"]


def check_fairness_keeps_the_search_on_one_thread(t):
    t.file("premise.pml", CHAIN + "ltl f { ([]<> (x % 2 == 0) && []<> (x % 2 == 1)) -> <> (x == N) }")
    t.file("stated.pml", CHAIN.replace("active", "active fair") + "ltl f { <> (x == N) }")
    t.file("unfair.pml", CHAIN + "ltl f { [] <> (x <= N) }")
    for model, threads in ("premise.pml", 1), ("stated.pml", 1), ("unfair.pml", 2):
        for words in ["--order", "bfs"], ["--cycles", "owcty"]:
            answer = t.check(model, "-D", "N=9", "--claim", "f", *words, "--threads", "2", "--no-parents")
            assert (answer["parallel"] or {"threads": 1})["threads"] == threads, (model, words, answer["parallel"])


def check_probes_keep_a_depth_first_algorithm(t):
    t.environment.update(CAIRN_SCALE="100000", CAIRN_WINNER="random_probe")
    for fairness, status in ("weak", 0), ("none", 1):
        done = t.run("check", t.file("m.pml", CHAIN), "-D", "N=200", "--ltl", "<> (x == N)", "--fairness", fairness,
                     "--store", "sorted", "--plan", "auto", "--plan-after", "1", *PLAIN, "--json", "-", status=status)
        answer = json.loads(done.stdout)
        assert answer["plan"]["stage"] == "probe" and answer["memory"]["disk"] == 0, answer["plan"]


def check_a_cycle_counts_in_a_lossy_store_without_parents(t):
    t.check(t.file("m.pml", CHAIN), "-D", "N=9", "--ltl", "<> (x == N)", "--cycles", "owcty", "--store", "compact",
            "--no-parents", status=1)


def check_short_jobs_get_through_every_stage(t):
    """The last jobs of a chain find no states, since they are within the last check."""
    t.environment["CAIRN_SCALE"] = "1000"
    for formula, status in ("<> (x == N)", 0), ("<> (x > N)", 1):
        words = [t.file("m.pml", CHAIN), "-D", "N=400", "--ltl", formula, "--fairness", "weak", "--store", "sorted",
                 *PLAIN]
        whole, stored = t.check(*words, status=status), []
        t.check(*words, "--checkpoint", "saved,0.000001", "--max-visits", "50", status=3)
        while (done := t.run("check", *words, "--checkpoint", "saved", "--resume", "saved", "--time", "0.005",
                             "--json", "-", status=None)).returncode == 3:
            stored.append(json.loads(done.stdout)["states"]["stored"])
            assert len(stored) < 100, stored
        answer = json.loads(done.stdout)
        assert [answer[key] for key in ("verdict", "states", "events", "error")] == \
            [whole[key] for key in ("verdict", "states", "events", "error")], (answer, whole)
        assert stored.count(whole["states"]["stored"]) >= 3, stored
        (t.folder / "saved").unlink()


@large
def check_a_chain_of_jobs_goes_to_the_disk_once(t):
    words = ["--claim", "ends", "--fairness", "weak", "--checkpoint", "saved"]
    jobs = [run_grid(t, *words, "--time", "1", status=3)]
    while jobs[-1][0]["verdict"] == "inconclusive":
        assert len(jobs) < 30 and "time" in jobs[-1][0]["reason"], jobs[-1]
        jobs.append(run_grid(t, *words, "--resume", "saved", "--time", "1", status=None))
    assert [AGAIN in notes for _, notes in jobs[:-1]].count(True) == 1 and "again" not in jobs[-1][1], jobs
    assert jobs[-1][0]["verdict"] == "verified" and jobs[-1][0]["states"]["stored"] == 14 ** 5


if __name__ == "__main__":
    sys.exit(main(globals()))
