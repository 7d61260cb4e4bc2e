#!/usr/bin/env python3
"""The command line, end to end: time, memory, interruption.

    resource_limits.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import json
import os
import re
import signal
import subprocess
import sys
import time

from harness import ENDLESS, MIXED, ROUND, huge, large, main
from readiness import HANG_SECONDS, Progress, wait_until, waits_for
from threads import C_MODEL


def check_time_limit(t):
    t.file("m.dve", ENDLESS)
    said, _ = t.timed(0.5, "m.dve")
    assert said.startswith("inconclusive: ") and "no error so far" in said, said


@large
def check_the_real_clock_ends_both_engines(t):
    t.use_real_time()
    t.environment["CAIRN_CPUS"] = "2"
    began = time.monotonic()
    answer = json.loads(t.run("check", t.file("m.dve", MIXED), "--time", "1", "--json", "-", status=3).stdout)
    assert "time limit" in answer["reason"] and 1 <= time.monotonic() - began < 60, answer


def check_the_work_clock_repeats(t):
    t.file("m.dve", ENDLESS)
    first, again, longer = (t.timed(seconds, "m.dve", "--plan", "none")[1]["events"] for seconds in (0.2, 0.2, 0.4))
    assert first == again and 1.8 < longer / first < 2.2, (first, again, longer)


def check_time_limit_in_the_first_of_several_searches(t):
    t.file("m.pml", """int x; bool b
active proctype p() { do :: x < 100000000 -> x++ od }
active proctype q() { do :: b = !b od }
ltl often { [] <> b }
""")
    said, answer = t.timed(1.5, "m.pml")
    assert all(claim["stored"] for claim in answer["claims"]), answer
    assert said.startswith("inconclusive: the time limit was reached"), said
    assert "ltl often  inconclusive: the time limit was reached" in said, said


# One event of very many steps, by runs of steps and within a d_step.
LONG_EVENT = """active proctype p() { int x; %s { do :: x < 2000000000 -> x++ :: else -> break od } }
"""


def check_time_limit_within_an_event(t):
    for kind in ["atomic", "d_step"]:
        t.file("m.pml", LONG_EVENT % kind)
        for order in ["bfs", "dfs"]:
            _, answer = t.timed(0.3, "--order", order, "m.pml")
            assert answer["verdict"] == "inconclusive" and "time limit" in answer["limit"], answer
            assert answer["states"]["visited"] == 0 and answer["deadlocks"] == 0, answer


def check_interruption_within_an_event(t):
    t.file("m.pml", LONG_EVENT % "atomic")
    with Progress() as progress:
        process = t.start("check", "m.pml", text=True, stderr=progress.theirs)
        wait_until(process, progress.line)
        process.send_signal(signal.SIGINT)
        out = process.communicate(timeout=HANG_SECONDS)[0]
    assert process.returncode == 3 and out.startswith("inconclusive: "), out


@large
def check_time_limit_while_a_store_samples_states(t):
    """Each event takes billions of steps, so a sample of thousands of states would never be complete."""
    t.file("m.pml", """int n; active proctype p() { int x;
        do :: d_step { do :: x < 2000000000 -> x++ :: else -> break od; x = 0; n++ } od }""")
    for words in [["--store", "tree"], ["--store", "collapse"], ["--threads", "4"],
                  ["--threads", "2", "--store", "full", "--forget", "cache"]]:
        _, answer = t.timed(0.01, "--compiler", "tcc", *words, "m.pml")
        assert "time limit" in answer["limit"] and answer["states"]["visited"] == 0, (words, answer)


def check_time_limit_while_a_counterexample_is_shortened(t):
    """The first event closes a cycle far from the start. Shortening it meets the states with long events, too."""
    t.file("m.pml", """byte n; int k;
        active proctype p() { int x;
          do :: n < 50 && k == 0 -> n++ :: n == 50 -> skip
             :: n == 1 -> do :: d_step { k++; do :: x < 2000000000 -> x++ :: else -> break od; x = 0 } od
          od }""")
    _, answer = t.timed(1, "--plan", "none", "--compiler", "tcc", "--ltl", "[]<>(n < 50)", "m.pml", status=1)
    assert answer["error"]["kind"] == "acceptance-cycle", answer


@large
def check_time_limit_while_a_long_trail_is_replayed(t):
    """The searches go on until the limit. After it, each pass over the trail takes over a second of the work clock."""
    t.file("m.pml", "int n; active proctype p() { int t; do :: t = n; n = t + 1; assert(n != 150000) od }")
    words = ["m.pml", "--reduce", "auto", "--order", "dfs", "--force"]
    answer = json.loads(t.run("check", *words, "--keep-going", "--time", "1", "--json", "-", status=3).stdout)
    assert "stopped before it was replayed" in answer["reason"] and answer["totals"]["seconds"] < 2.1, answer
    t.file("m.pml", "int n; active proctype p() { do :: n++ od }")
    _, answer = t.timed(4, *words, "--ltl", "[] (n != 150000)", "--property", "safety", status=1)
    assert answer["totals"]["seconds"] < 5.1 and answer["counterexample"]["cut_short"], answer["totals"]
    t.run("trail", "m.pml", answer["trail"], "--quiet")


def check_time_limit_while_a_checkpoint_is_read(t):
    """The end of the file is missing, so reading all of it would be an error."""
    t.file("m.dve", ENDLESS)
    t.timed(0.01, "m.dve", "--store", "bitstate:3,64M", "--checkpoint", "c")
    os.truncate(t.folder / "c", 60 << 20)
    t.error("check", "m.dve", "--resume", "c", says="truncated")
    done = t.run("check", "m.dve", "--resume", "c", "--time", "0.01", status=3)
    assert "time limit" in done.stdout and "--resume c" in done.stderr, done


@large
def check_sigusr1_stops_a_check_and_saves_it(t):
    process = t.start("check", t.file("m.dve", ENDLESS), "--checkpoint", "c,0.02", text=True)
    wait_until(process, (t.folder / "c").exists)
    process.send_signal(signal.SIGUSR1)
    out, err = process.communicate(timeout=HANG_SECONDS)
    assert process.returncode == 3 and "interrupted" in out and "--resume c" in err, (out, err)


@large
def check_a_search_is_saved_before_memory_runs_out(t):
    t.file("m.dve", MIXED)
    for words in [[], ["--store", "full"], ["--store", "tree"], ["--store", "collapse"], ["--store", "compact"],
                  ["--order", "dfs"], ["--threads", "3"]]:
        done = t.run("check", "m.dve", *words, "--memory", t.room(20), "--checkpoint", "c", "--json", "-", status=3)
        reached = json.loads(done.stdout)["states"]["stored"]
        saved = t.check("m.dve", "--resume", "c", "--max-visits", "1", status=3)["states"]["stored"]
        assert "shortly before memory ran out" in done.stderr and saved > 0.7 * reached, (words, saved, reached)
        (t.folder / "c").unlink()


def check_slurms_grant_is_kept(t):
    del t.environment["CAIRN_CPUS"]
    t.environment.update(SLURM_CPUS_ON_NODE="4", SLURM_MEM_PER_CPU="500", SLURM_STEP_NUM_TASKS="4", SLURM_PROCID="1")
    answer = t.check(t.file("m.pml", "active proctype p() { skip }"))
    assert answer["cpu"]["cores"] == 1 and 400 << 20 < answer["memory"]["budget"] <= 500 << 20, answer


def check_a_first_search_leaves_time_for_the_second(t):
    t.file("m.dve", ENDLESS)
    _, got = t.timed(2, "--forget", "in-degree", "m.dve")
    # The second search has run. bench/timing.py measures how the time is shared.
    assert not got["first_pass"]["complete"] and got["states"]["visited"] > 0, got


def check_time_limit_in_a_first_search_with_a_checkpoint(t):
    t.file("m.dve", ENDLESS)
    _, got = t.timed(1, "--forget", "in-degree", "--checkpoint", "saved", "m.dve")
    assert not got["first_pass"]["complete"] and got["first_pass"]["visited"] > 0 and "time limit" in got["limit"], got
    assert "saved" not in t.files()  # a search cannot be resumed from incomplete counters


@huge
def check_memory_limit(t):
    t.file("m.dve", MIXED)
    answer = t.check("--memory", t.room(15), "m.dve", status=3)
    assert answer["verdict"] == "inconclusive" and answer["guarantee"] == "partial" and "memory" in answer["limit"], answer
    for size in ["1M", "2M", *(t.room(mib) for mib in (-2, 0, 2, 4, 7))]:
        done = t.run("check", "--memory", size, "m.dve", status=None)
        small = "is too small: the program itself needs" in done.stderr
        assert done.returncode == 3 and "verified" not in done.stdout, done
        assert not small or (done.stderr.startswith("error: ") and "give at least" in done.stderr), done
        assert small or size not in ("1M", "2M"), done
        for command in ["sim", "info", "graph"]:
            assert t.run(command, "--memory", size, "m.dve", status=None).returncode in (0, 3)


@large
def check_pseudo_root_caches_breadth_first_when_memory_is_short(t):
    """z is never 1, which no analysis sees: so each state waits for one that is not reached."""
    t.file("m.dve", """int x, y, z; process P { state s; init s; trans
        s -> s { guard y == 0 && x < 20000; effect x = x + 1; }, s -> s { guard y < 100; effect y = y + 1; },
        s -> s { guard z == 1; effect z = 0; }, s -> s { guard x * y == 20011; effect z = 1; }; } system async;""")
    for store, mib in ("full", 19), ("auto", 7):
        got = t.check("--forget", "pseudo-root", "--store", store, "--memory", t.room(mib), "--compiler", "tcc",
                      "--disk-folder", ".", "m.dve")["states"]
        assert got["visited"] == 20001 * 101 > got["peak_stored"], (store, got)


@large
def check_comback_gives_the_memory_of_its_cache_to_the_tree(t):
    """A grid fills the cache. The binary tree after it then fits only if its states are nodes and the cache makes way."""
    t.file("m.dve", """int x, y; byte n, bit[19], ballast[100]; process P { state s; init s; trans
        s -> s { guard x < 999; effect x = x + 1; }, s -> s { guard y < 499; effect y = y + 1; },
        s -> s { guard x + y == 1498 && n < 18; effect ballast[n] = ballast[n] + 200, n = n + 1; },
        s -> s { guard x + y == 1498 && n < 18; effect bit[n] = bit[n] + 200, n = n + 1; }; } system async;""")
    words = ["--forget", "cache:age", "--memory", t.room(31), "--compiler", "tcc", "--no-deadlock", "m.dve"]
    t.check("--store", "full", *words, status=3)
    got = t.check("--store", "comback", *words)["states"]
    assert got["visited"] >= 1000 * 500 + 2 ** 19 - 2 and got["peak_tree"] >= 2 ** 19 - 2 and got["forgotten"] > 500000, got


@large
def check_a_want_of_memory_comes_with_advice(t):
    """Whatever the store in use: the advice gets further."""
    t.file("m.dve", ENDLESS)
    for words in [["--store", "full"], ["--store", "tree", "--reduce", "edge-lean"], ["--store", "collapse"],
                  ["--store", "compact"], ["--forget", "cache"], ["--order", "dfs", "--store", "full"],
                  ["--ltl", "[]<>P0.n<250", "--store", "full"], ["--store", "auto", "--reduce", "edge-lean"]]:
        done = t.run("check", "--memory", t.room(4), "--disk", "0", *words, "--json", "a.json", "m.dve", status=3)
        answer = json.loads((t.folder / "a.json").read_text())
        found = answer["states"]["reached"]
        advice = done.stdout[done.stdout.index("advice  "):]
        advice = re.sub(r"lower the model's bound on P\d\.n .*\n +or ", "", advice, count=1)
        if "--forget" in words:
            assert "the plain command, without --forget" in advice, advice
            advice = advice.replace("without --forget", "")
        assert "more --memory\n" in advice and "--forget" not in advice and "lossy" not in advice, (words, advice)
        assert "--reduce" not in advice, (words, advice)
        assert "--store auto" in advice or words != ["--store", "full"], advice
        for store in re.findall(r"--store (\w+)", advice):
            other = [store if word == answer["store"] else word for word in words or ["--store", store]]
            said = t.run("check", "--memory", t.room(4), "--disk", "0", *other, "--max-states", str(found + 1),
                         "m.dve", status=3).stdout
            assert "a larger --max-states" in said, (other, said)
    for words in [["--cycles", "scc"], ["--cycles", "owcty", "--order", "bfs"]]:  # nothing that would be refused
        said = t.run("check", "--memory", t.room(7), "--ltl", "[]<>P0.n<250", "--store", "full", *words, "m.dve", status=3).stdout
        for store in re.findall(r"--store (\w+)", said[said.index("advice  "):]):
            cycles = ["--cycles", "owcty"] if store == "sorted" and "--cycles owcty" in said else words
            t.run("check", "--ltl", "[]<>P0.n<250", "--store", store, *cycles, "--max-states", "10", "m.dve", status=3)
        assert "automaton" not in said[said.index("advice  "):], said
    said = t.run("check", "--memory", t.room(35), "--max-states", "100", "m.dve", status=3).stdout
    assert ("lower the model's bound on P0.n (see docs/tasks/patterns.md#timers)\n"
            "            or try --reduce auto;\n            or a larger --max-states\n") in said, said


def check_sizes_may_have_decimals(t):
    t.file("m.dve", "process P { state a; init a; } system async;\n")
    for size, bytes_of in [("1.5G", 3 << 29), ("0.5g", 1 << 29), ("100.25M", 401 << 18), ("64000.0K", 64000 << 10), ("1G", 1 << 30)]:
        assert t.check("--memory", size, "m.dve")["memory"]["budget"] == bytes_of, size
    for size in ["1.5", "1.G", ".5G", "1.5.5G", "1,5G", "-1G", "1.5GB"]:
        t.error("check", "--memory", size, "m.dve", says="--memory needs a size such as 512M or 1.5G")
    t.error("check", "--memory", "99999999.5T", "m.dve", says="more than any machine has")


@large
def check_the_budget_counts_the_program_itself(t):
    """The aim is the budget, from the least on that is accepted: what comes on top is a twentieth."""
    t.file("m.dve", MIXED)
    t.file("e.dve", ENDLESS)
    advised = t.run("info", "--memory", t.room(0.7), "m.dve", status=3).stderr.split("give at least ")[1].strip()
    for size in advised, t.room(1.3):
        assert "too small" not in t.run("info", "--memory", size, "m.dve").stderr
    for room in [1.3, 2, 5]:
        for words in [["m.dve", "--order", "bfs"], ["m.dve", "--order", "dfs"], ["m.dve", "--store", "tree"],
                      ["m.dve", "--store", "automaton"], ["e.dve"], ["m.dve", "--forget", "cache", "--max-visits", "0"]]:
            words = ["--memory", t.room(room), *words]
            answer = t.timed(0.3, *words)[1] if "e.dve" in words or "--forget" in words else t.check(*words, status=3)
            share = answer["memory"]["peak_resident"] / answer["memory"]["budget"]
            assert share <= 1.05, (room, words, share)


def check_interrupt(t):
    t.file("m.dve", ENDLESS)
    for which in [signal.SIGINT, signal.SIGTERM]:
        with Progress() as progress:
            process = t.start("check", "--memory", "2G", "--json", "out.json", "m.dve", stderr=progress.theirs)
            wait_until(process, lambda: progress.exceeds(100, "states"))
            process.send_signal(which)
            out, _ = process.communicate(timeout=HANG_SECONDS)
        assert process.returncode == 3, process.returncode
        assert out.startswith(b"inconclusive: ")
        answer = json.loads((t.folder / "out.json").read_text())
        assert answer["verdict"] == "inconclusive" and answer["states"]["stored"] > 100
        (t.folder / "out.json").unlink()


def endless_compiler(t):
    bin = t.folder / "bin"
    bin.mkdir()
    (bin / "cc").write_text(f"#!/bin/sh\n: > {bin}/started\nexec sleep 1000\n")
    (bin / "cc").chmod(0o755)
    t.environment["PATH"] = f"{bin}:{t.environment['PATH']}"
    t.environment.pop("CC", None)
    return bin


@large
def check_time_limit_while_compiling(t):
    t.use_real_time()
    endless_compiler(t)
    t.file("m.dve", ENDLESS)
    t.file("m.pml", "byte x; active proctype P() { c_code { now.x++; } }\n")
    t.file("m.c", C_MODEL)
    # These macros expand to 2 ** 60 empty pieces.
    macros = "#define M0\n" + "".join(f"#define M{i + 1} M{i} M{i}\n" for i in range(60))
    t.file("macros.c", macros + "M60\n" + C_MODEL)
    for words in [["m.dve"], ["m.dve", "--compiler", "cc"], ["m.pml", "--allow-c"], ["m.c", "-D", "FLAGS=0"],
                  ["macros.c", "-D", "FLAGS=0", "--compiler", "tcc"]]:
        done = t.run("check", *words, "--time", "2.5" if words == ["m.dve"] else "0.1", status=3)
        assert done.stdout.startswith("inconclusive: the time limit was reached"), (words, done)


def check_interrupted_compiler(t):
    started = endless_compiler(t) / "started"
    for model in [t.file("m.dve", ENDLESS), t.file("m.c", C_MODEL)]:
        process = t.start("check", "--compiler", "cc", model)
        wait_until(process, started.exists)
        process.send_signal(signal.SIGTERM)
        out, _ = process.communicate(timeout=HANG_SECONDS)
        assert process.returncode == 3 and out.startswith(b"inconclusive: "), (process.returncode, out)
        started.unlink()


def check_interrupted_reading(t):
    os.mkfifo(t.folder / "m.dve")
    for path in ["m.dve", "-"]:
        process = t.start("check", "--json", "out.json", path, stdin=subprocess.PIPE)
        wait_until(process, lambda: waits_for(process, signal.SIGTERM))
        process.send_signal(signal.SIGTERM)
        process.wait(timeout=HANG_SECONDS)
        assert process.returncode == 3 and b"interrupted" in process.stderr.read(), path
        assert json.loads((t.folder / "out.json").read_text())["verdict"] == "inconclusive"


def check_full_disk_for_the_compiler(t):
    t.file("m.dve", ROUND)
    (t.folder / "no").write_text("")
    t.environment["TMPDIR"] = str(t.folder / "no")
    t.need("cc")
    t.error("check", "--compiler", "cc", "m.dve", status=3, says="temporary folder")


def check_killed_leaves_no_file(t):
    t.file("m.dve", ENDLESS)
    with Progress() as progress:
        process = t.start("check", "--memory", "1G", "--json", "out.json", "m.dve", stderr=progress.theirs)
        wait_until(process, progress.line)
        process.kill()
        out, _ = process.communicate(timeout=HANG_SECONDS)
    assert b"verified" not in out and t.files() == ["m.dve"], t.files()


if __name__ == "__main__":
    sys.exit(main(globals()))
