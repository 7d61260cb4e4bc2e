#!/usr/bin/env python3
"""--mpi under a real mpirun: the automatic plan, checks that are spread over the ranks, and searches that survive.

    ranks_plan.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import json
import os
import re
import shutil
import signal
import sys
from pathlib import Path

import mpirun
from harness import ENDLESS, MIXED, main
from mpirun import answer_of, check, finish, signal_rank, start
from readiness import wait_until
from threads import GRID, HOLDS, WORKERS, counts

WHEELS = "byte a, b, c; active proctype p() { do :: a = (a + 1) % N :: b = (b + 1) % N :: c = (c + 1) % N od }\n"
# No reduction applies, and a state takes 40 bytes.
WIDE = "int pad[9];\n" + "".join(
    f"process P{i} {{ byte n; state a; init a; trans a -> a "
    f"{{ effect n = (n + 1) % 100, {', '.join(f'pad[{3 * i + k}] = n' for k in range(3))}; }}; }}\n"
    for i in range(3)) + "system async;\n"
STOP = ["--checkpoint", "c,0.000001", "--max-visits", "400"]


def inputs(t):
    return Path(t.source, "tests", "faults", "inputs").resolve()


def run(t, n, command, *words, status=0):
    return finish(start(t, [n, *words], command=command), status)


def cpu_seconds(pid):
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def members(answer):
    return (answer["parallel"] or {"ranks": 0})["ranks"]


# ---- the plan -----------------------------------------------------------------------------


def check_ranks_follow_the_passes_of_weak_memory(t):
    t.file("m.pml", "byte x, inside; bit y; inline fence() { skip }\n"
                    "active proctype P() { byte i; do :: i < 6 -> i++; x = i :: else -> break od;\n"
                    "  if :: !y -> inside++ :: else fi }\n"
                    "active proctype Q() { y = 1; fence(); if :: !x -> inside++ :: else fi; assert(inside < LIMIT) }\n")
    for limit, status in (("2", 1), ("3", 0)):
        words = ["m.pml", "-D", "LIMIT=" + limit, "--memory-model", "tso", "--plan", "none"]
        answer = check(t, 2, *words, status=status)
        assert members(answer) == 2 and answer["memory_model"]["buffer"] == 8, answer
    assert answer["states"]["stored"] == t.check(*words)["states"]["stored"]


def check_racers_get_the_cores_of_lenders(t):
    t.environment.update(CAIRN_CPUS="4", CAIRN_SCALE="100", CAIRN_SYMBOLIC="last", CAIRN_WINNER="main")
    words = [t.file("m.dve", GRID), "--invariant", "n0 + n1 + n2 < 99"]
    assert members(check(t, 4, *words)) in (2, 3)
    assert members(check(t, 4, *words, "--engine", "explicit")) == 4
    t.environment["CAIRN_CPUS"] = "2"
    assert members(check(t, 2, *words)) == 0
    t.environment["CAIRN_SYMBOLIC"] = "first"
    assert check(t, 2, *words)["engine"] == check(t, 2, *words, "--engine", "symbolic")["engine"] == "symbolic"


def check_an_error_in_the_last_round_leaves_no_limit(t):
    """The scheduler abandons the search in the round in which it finds the deadlock."""
    t.environment["CAIRN_SCALE"] = "40000"
    sender = "process P%d { state a, b; init a; trans a -> a { sync q%d!1; }, a -> b {}; }\n"
    model = ("byte g; channel {byte} q0[0], q1[0], q2[0];\n" + "".join(sender % (i, i) for i in range(3))
             + "process Q { state a, b, c; init a; trans a -> b { sync q1?g; }, a -> c {}; } system async;")
    answer = check(t, 1, t.file("m.dve", model), "--reduce", "auto", "--property", "deadlock", "--ltl", "<> (g < 1)",
                   status=1)
    assert answer["limit"] is None, answer


def check_all_ranks_search_when_fewer_run_out_of_memory(t):
    """The first levels are narrow, so the ranks give up, and rank 0 is too small for the rest."""
    t.file("m.pml", """int n; byte a, b, c; int pad[9];
        active proctype p() {
          do :: d_step { n < 20000 -> n++ } :: n == 20000 -> break od;
          do :: d_step { a = (a + 1) % 100; pad[0] = a; pad[1] = a; pad[2] = a }
             :: d_step { b = (b + 1) % 100; pad[3] = b; pad[4] = b; pad[5] = b }
             :: d_step { c = (c + 1) % 100; pad[6] = c; pad[7] = c; pad[8] = c } od }""")
    answer = check(t, 4, "m.pml", "--plan", "auto", "--reduce", "none", "--store", "full", "--memory", t.room(36))
    assert (answer["states"]["stored"], members(answer)) == (1020001, 4), answer


def check_narrow_levels_stay_on_one_rank(t):
    answer = check(t, 2, str(inputs(t) / "ranks-long-staircase.pml"), "--engine", "explicit")
    assert answer["parallel"] is None and answer["plan"]["threads_given_up"] == 2, answer


def check_searches_that_ranks_cannot_share_stay_in_rank_0(t):
    words = [t.file("m.dve", GRID), "--ltl", HOLDS, "--fairness", "weak"]
    assert check(t, 2, *words)["verdict"] == t.check(*words)["verdict"]
    words = [str(inputs(t) / "ranks-thirty-signals.pnml"), "--queries", "Liveness", "--queries", "OneSafe"]
    assert [q["answer"] for q in check(t, 2, *words)["queries"]] == [q["answer"] for q in t.check(*words)["queries"]]


def check_embedded_c(t):
    words = [str(inputs(t) / "ranks-c-steps-a-dial.pml"), "--allow-c", "--plan", "none"]
    answer = check(t, 3, *words)
    assert counts(answer) == counts(t.check(*words)) and members(answer) == 3, answer
    hidden = "c_code { int calls; }\nbyte x; active proctype p() { do :: c_code { now.x = ++calls % 7; } od }"
    pointer = """c_code { static int cell[2] = {1, 2}; }
        c_state "int *at" "Global" "cell"
        byte x; active proctype p() { do :: c_code { now.at = cell + now.x % 2; now.x += *now.at; } od }"""
    for text in hidden, pointer:
        words = [t.file("m.pml", text), "--allow-c", "--plan", "none", "--json", "-"]
        out, err = finish(start(t, [3, *words]), None)
        alone = json.loads(t.run("check", *words, status=None).stdout)
        assert "searching again on one rank" in err and counts(json.loads(out)) == counts(alone), (out, err)


# ---- independent work ---------------------------------------------------------------------


def without_times(text):
    return re.sub(r" *[\d.]+ [mµ]?s\b| *[\d.]+ [KMG]iB", "", text)


def check_runs(t):
    t.file("m.pml", WORKERS)
    t.file("m.dve", GRID)
    for status, words in [(3, ["m.pml", "--no-deadlock"]), (1, ["m.dve", "--invariant", "n0 + n1 + n2 < 25"])]:
        words += ["--store", "bitstate:2,4K", "--runs", "7", "--force"]
        answer, threads = check(t, 3, *words, status=status), t.check(*words, "--threads", "3", status=status)
        for key in "estimate", "states", "error":
            assert answer[key] == threads[key], (key, answer[key], threads[key])
    t.run("trail", "m.dve", "m.trail")


def check_models_sizes_and_tests(t):
    t.file("a.pml", "/* cairn test: -D N=3\n   cairn test: -D N=4 --invariant 'a < 2' --expect violated\n"
                    "   cairn test: -D N=5 --invariant 'a < 3' */\n" + WHEELS)
    t.file("b.pml", "active proctype p() { assert(false) }\n")
    t.file("c.pml", "active proctype p() { nonsense }\n")
    t.file("d.dve", GRID)
    for status, command, *words in [(2, "check", "a.pml", "b.pml", "c.pml", "d.dve", "-D", "N=3"),
                                    (1, "check", "a.pml", "--vary", "N=2..9", "--invariant", "a < 6"),
                                    (1, "test", "a.pml")]:
        out, err = run(t, 3, command, *words, status=status)
        trails = [name for name in t.files() if name.endswith(".trail")]
        for name in trails:
            (t.folder / name).unlink()
        alone = t.run(command, *words, status=status)
        assert (without_times(out), err) == (without_times(alone.stdout), alone.stderr), (out, err, alone)
        assert len(trails) == 1 and trails[0] in t.files(), trails
        (t.folder / trails[0]).unlink()


def check_another_rank_runs_checks_and_other_files_do_not_count(t):
    """Rank 1 has a folder of its own, in which b.pml is correct and c.pml is missing."""
    (t.folder / "other").mkdir()
    t.file("a.dve", ENDLESS)
    for name in "b.pml", "c.pml", "d.pml":
        t.file(name, "active proctype p() { assert(false) }\n")
    t.file("other/b.pml", "active proctype p() { skip }\n")
    shutil.copy(t.folder / "d.pml", t.folder / "other")
    for name in "b.pml", "c.pml", "d.pml":
        words = ["a.dve", name, "--max-states", "1000", "--json", "-"]
        out, _ = finish(start(t, [1, *words], [1, {"-wdir": "other"}, *words]), 1)
        assert json.loads(out)["models"][1]["verdict"] == "violated" and name[0] + ".trail" in t.files(), out
    assert sorted(path.name for path in (t.folder / "other").iterdir()) == ["b.pml", "d.pml"]
    process = start(t, [2, "a.dve", "a.dve", "--json", "-"])
    wait_until(process, lambda: mpirun.children_of(process, 0) and mpirun.children_of(process, 1))
    signal_rank(process, 0, signal.SIGUSR1)
    assert all("interrupt" in model["reason"] for model in json.loads(finish(process, 3)[0])["models"])


def check_an_interrupt_keeps_what_other_ranks_have_found(t):
    words = [t.file("a.dve", ENDLESS), t.file("b.dve", ENDLESS), "--invariant", "P0.n < 1", "--keep-going"]
    process = start(t, [2, *words, "--json", "-"])
    for rank in 0, 1:
        wait_until(process, lambda: any(cpu_seconds(child) > 0.3 for child in mpirun.children_of(process, rank)))
    signal_rank(process, 0, signal.SIGUSR1)
    out, _ = finish(process, 1)
    assert [model["verdict"] for model in json.loads(out)["models"]] == ["violated"] * 2, out


def check_mutate(t):
    words = [str(Path(t.source, "models", "lock.pml").resolve()), "-D", "FIXED", "--json", "-"]
    alone = t.run("mutate", *words, status=None)
    spread = json.loads(run(t, 3, "mutate", *words, status=alone.returncode)[0])
    results = [[(m["number"], m["result"]) for m in answer["mutants"]] for answer in (spread, json.loads(alone.stdout))]
    assert results[0] == results[1] and len(results[0]) > 5, results


# ---- surviving ----------------------------------------------------------------------------


def check_a_checkpoint_moves_between_ranks_and_threads(t):
    t.file("m.pml", WORKERS)
    t.file("m.dve", GRID)
    for words in [["m.dve", "--store", "tree"], ["m.dve", "--ltl", HOLDS, "--plan", "none"],
                  ["m.pml", "--no-deadlock", "--reduce", "por"]]:
        whole = t.check(*words, "--threads", "12")
        t.check(*words, "--threads", "12", *STOP[:3], "30", status=3)
        for visits, n in [("60", 5), ("90", 2), ("120", 0), ("150", 3)]:
            more = [words[0], "--resume", "c", *STOP[:3], visits]
            answer = check(t, n, *more, status=3) if n > 0 else t.check(*more, status=3)
            assert members(answer) == n and len(t.files()) == (15 if n > 0 else 3), (answer, t.files())
        assert counts(check(t, 4, words[0], "--resume", "c")) == counts(whole), words
        for path in t.folder.glob("c*"):
            path.is_dir() or path.unlink()


def check_ranks_beyond_the_partitions_take_no_part(t):
    t.check(t.file("m.dve", GRID), "--threads", "2", *STOP, status=3)
    answer = check(t, 3, "m.dve", "--resume", "c")
    assert members(answer) == 2 and counts(answer) == counts(t.check("m.dve")), answer


def check_more_ranks_resume_a_search_that_ran_out_of_memory(t):
    words = [t.file("m.dve", WIDE), "--store", "full", "--memory", t.room(39), "--json", "-"]
    out, err = finish(start(t, [1, *words, "--checkpoint", "c"]), 3)
    assert "more hosts" in err and "memory" in json.loads(out)["limit"], err
    saved = check(t, 4, *words[:-2], "--resume", "c", "--max-visits", "1", status=3)["states"]["stored"]
    assert saved > 0.8 * json.loads(out)["states"]["stored"], (saved, out)
    assert check(t, 4, *words[:-2], "--resume", "c")["states"]["stored"] == 100 ** 3


def check_ranks_of_one_host_leave_a_checkpoint_for_more_hosts(t):
    """Without --checkpoint, rank 0 would search again alone, with the memory of the host."""
    t.environment.update(SLURM_CPUS_ON_NODE="2", SLURM_MEM_PER_NODE="120", CAIRN_CPUS="2")
    words = [t.file("m.dve", MIXED), "--plan", "auto", "--reduce", "none", "--store", "full", "--json", "-"]
    assert "searching again on one thread" in finish(start(t, [2, *words]), 3)[1]
    _, err = finish(start(t, [2, *words, "--checkpoint", "c"]), 3)
    assert "searching again" not in err and "more hosts" in err, err
    del t.environment["SLURM_MEM_PER_NODE"]
    assert members(check(t, 3, "m.dve", "--resume", "c", "--max-visits", "1", status=3)) == 3


def check_a_resumed_search_that_gives_way_to_all_ranks_is_kept(t):
    words = [t.file("m.dve", WIDE), "--store", "full", "--checkpoint", "c,0.2"]
    err = t.run("check", *words, "--memory", t.room(20), status=3).stderr
    assert "more memory" in err and "more hosts" not in err, err
    _, err = run(t, 4, "check", *words, "--memory", t.room(39), "--resume", "c")
    assert "on all ranks" in err and "kept as c.1" in err and "shortly before" not in err, err
    assert t.check("m.dve", "--resume", "c.1")["states"]["stored"] == 100 ** 3


def check_embedded_c_of_ranks_resumes_only_on_ranks(t):
    words = [str(inputs(t) / "ranks-c-steps-a-dial.pml"), "--allow-c", "--plan", "none"]
    check(t, 2, *words, *STOP[:3], "3", status=3)
    t.error("check", *words, "--resume", "c", says="resume it with --mpi")
    assert counts(check(t, 1, *words, "--resume", "c")) == counts(t.check(*words))


def check_the_rank_that_lacks_memory_is_named(t):
    """A larger budget of the other rank must not cost it states."""
    words = [t.file("m.dve", MIXED), "--store", "full", "--json", "-", "--memory"]
    uneven = answer_of(start(t, [1, *words, "1G"], [1, *words, t.room(35)]), 3)
    even = answer_of(start(t, [2, *words, t.room(35)]), 3)
    assert uneven["parallel"]["out_of_memory"]["rank"] == 1, uneven
    assert uneven["states"]["stored"] > 0.9 * even["states"]["stored"], (uneven, even)


def check_a_signal_to_an_idle_rank_stops_the_job(t):
    """Rank 0 searches alone, because of --fairness."""
    words = [t.file("m.dve", ENDLESS), "--ltl", "[]<>(P0.n < 251)", "--fairness", "weak", "--plan", "auto"]
    process = start(t, [2, *words, "--engine", "explicit", "--checkpoint", "c,0.02", "--json", "-"])
    wait_until(process, (t.folder / "c").exists)
    signal_rank(process, 1, signal.SIGUSR1)
    assert "interrupt" in answer_of(process, 3)["limit"]


def check_a_silent_rank_ends_the_job(t):
    process = start(t, [2, t.file("m.dve", ENDLESS), "--checkpoint", "c,0.02", "--json", "out.json"])
    wait_until(process, (t.folder / "c").exists)
    signal_rank(process, 1, signal.SIGSTOP)
    signal_rank(process, 0, signal.SIGUSR1)
    _, err = finish(process, 3)
    answer = json.loads((t.folder / "out.json").read_text())
    assert re.search(r"error: rank 1 \(host \S+\) has been silent", err), err
    assert answer["verdict"] == "inconclusive" and "silent" in answer["reason"], answer


def check_the_time_limit_holds_while_a_trail_is_built(t):
    t.file("m.pml", "int n; active proctype p() { do :: d_step { n++; assert(n < 20000) } od }")
    words = ["m.pml", "--plan", "none", "--force"]
    whole = check(t, 2, *words, status=1)
    assert whole["error"]["length"] == 20000, whole
    limit = whole["seconds"]["search"]  # on the work clock, of which the trail takes a small part
    out, _ = finish(start(t, [2, *words, "--time", str(limit), "--json", "-"]), None)
    assert json.loads(out)["totals"]["seconds"] < limit + 1.5, out


def check_slurm_without_mpi(t):
    t.environment.update(SLURM_STEP_NUM_TASKS="2", SLURM_PROCID="0")
    assert "add --mpi" in t.run("check", t.file("m.dve", GRID)).stderr
    assert "--mpi=pmix" in t.error("check", "m.dve", "--mpi", says="cannot reach each other").stderr


if __name__ == "__main__":
    mpirun.skip_without_mpi()
    sys.exit(main(globals()))
