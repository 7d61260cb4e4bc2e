#!/usr/bin/env python3
"""The store `sorted`: the migration to it, its use of the disk, and faults of that."""

import json
import os
import re
import resource
import signal
import sys
import time
from pathlib import Path

from harness import HANG_SECONDS, huge, large, main, on_terminal
from sharing import MANY, VERDICTS, trails_replay, verdicts

sys.path.append(str(Path(__file__).resolve().parents[3] / "bench"))
import public  # noqa: E402
from billion import hanoi  # noqa: E402

DIALS = "".join(f"process P{i} {{ byte n; state a; init a; trans a -> a {{ effect n = (n + 1) % 6; }}; }}\n"
                for i in range(8)) + "system async;\n"
FILES = ["--disk-folder", "files", "--compiler", "tcc"]


def towers(t, discs):
    (t.folder / "files").mkdir(exist_ok=True)
    return [t.file("m.dve", hanoi(discs)), *FILES]


def expect_all(answer, discs):
    assert (answer["states"]["stored"], answer["events"]) == (4**discs, 6 * (4**discs - 2**discs)), answer


def tiny(t):
    """Options under which a small search soon uses the disk."""
    t.environment["CAIRN_SCALE"] = "100"
    return ["--store", "sorted", "--memory", t.room(8)]


@large
def check_the_plain_command_goes_on_when_memory_is_full(t):
    for threads in "1", "2":
        done = t.run("check", t.file("m.dve", DIALS), "--compiler", "tcc", "--memory", t.room(5), "--threads", threads,
                     "--json", "-")
        answer = json.loads(done.stdout)
        assert (answer["states"]["stored"], answer["events"]) == (6**8, 8 * 6**8), answer
        assert [move["to"] for move in answer["moves"]] == ["tree", "sorted"], answer["moves"]
        assert done.stderr.count("note: memory is full") == 1 and "again" not in done.stderr, done.stderr
        memory = answer["memory"]
        assert 0 < memory["disk"] <= 10 * memory["budget"] and memory["peak_resident"] <= memory["budget"], memory


def check_counterexamples_are_shortest(t):
    """On four pegs, seven discs take 25 moves."""
    for words in ["--store", "sorted"], ["--move-after", "900"], ["--move-after", "900", "--threads", "3"]:
        answer = t.check(*towers(t, 7), *words, "--invariant", "d != 127", "--force", status=1)
        assert answer["error"]["length"] == 25, (words, answer["error"])
        t.run("trail", "m.dve", answer["trail"])


def check_limits_cut_it_at_the_same_states(t):
    for threads in "1", "3":
        for limit, status in [("--max-states 999", 3), ("--max-states 1024", 0),
                              ("--max-depth 9", 3), ("--max-depth 13", 0)]:
            full, ours = (t.check(*towers(t, 5), *limit.split(), "--store", store, "--threads", threads, status=status)
                          for store in ("full", "sorted"))
            assert ours["states"]["stored"] == full["states"]["stored"], (threads, limit)


def check_formulas_share_its_search(t):
    t.environment["CAIRN_WINNER"] = "main"
    for threads in "1", "2":
        for store in ["--store", "sorted"], ["--move-after", "5"]:
            answer = t.check(t.file("m.pml", MANY), *store, "--plan", "auto", "--plan-after", "1", "--threads", threads,
                             "--force", status=1)
            assert verdicts(answer) == VERDICTS and any(claim["shared"] for claim in answer["claims"]), answer["claims"]
            trails_replay(t, "m.pml", answer)


def check_models_in_c_and_queries(t):
    for threads in "1", "2":
        words = [f"{t.source}/models/philosophers.pnml", "--queries", f"{t.source}/models/philosophers.xml",
                 "--threads", threads]
        full, ours = (t.check(*words, "--store", store) for store in ("full", "sorted"))
        assert ours["queries"] and ours["queries"] == full["queries"], (ours, full)
    words = [f"{t.source}/models/frogs.c", "--keep-going", "--no-parents", "--json", "-", "--store"]
    full, ours = (json.loads(t.run("check", *words, store, status=None).stdout) for store in ("full", "sorted"))
    assert ours["level_widths"] == full["level_widths"] and ours["events"] == full["events"] > 0, (ours, full)


def check_a_local_cycle_hides_no_error(t):
    t.file("m.pml", """byte g; active proctype Idle() { byte i; do :: i = (i + 1) % 3 od }
active proctype P() { g++; g++; assert(g != 2) } active proctype Q() { end: g == 9 }""")
    for threads in "1", "2":
        words = ["m.pml", "--store", "sorted", "--reduce", "por:always", "--threads", threads, "--force"]
        answer = t.check(*words, status=1)
        assert answer["reduced"]["revisits"] > 0 and answer["error"]["length"] == 3, answer


def check_a_revisit_counts_no_error_again(t):
    t.file("m.pml", "bit g; active proctype P() { do :: assert(g); skip od } active proctype Q() { end: g; g = 0 }")
    answer = t.check("m.pml", "--store", "sorted", "--reduce", "por:always", "--keep-going", status=1)
    assert answer["reduced"]["revisits"] > 0 and answer["errors"] == 1, answer


@large
def check_a_growing_variable_keeps_the_search_off_the_disk(t):
    """Unless its bound is plain to see."""
    model = """int n; byte a, b;
active proctype P() { end: do :: d_step { GUARD -> n++ } :: a = (a + 1) % 10 :: b = (b + n) % 10 od }"""
    t.file("m.pml", model.replace("GUARD", "n * n < 144000000"))
    words = ["m.pml", "--plan", "none", "--threads", "2", "--compiler", "tcc", "--memory", t.room(6)]
    report = t.run("check", *words, status=3).stdout
    assert "is still growing; bound it" in report and "--disk SIZE" in report and "sorted" not in report, report
    assert t.check(*words, "--disk", "1G")["moves"][-1]["to"] == "sorted"
    t.file("m.pml", model.replace("GUARD", "n < 12000"))
    assert t.check(*words)["moves"][-1]["to"] == "sorted"


@large
def check_without_a_disk_the_runs_stay_in_the_budget(t):
    ways = [(["--disk", "0"], "more --disk")]
    if sys.platform == "linux" and os.environ.get("CAIRN_LAYER") != "posix" and os.access("/dev/shm", os.W_OK):
        ways.append((["--disk-folder", "/dev/shm"], "a --disk-folder that is not in memory"))
    for words, advice in ways:
        report = t.run("check", t.file("m.dve", hanoi(12)), "--memory", t.room(3), *words, "--json", "j",
                       status=3).stdout
        memory = json.loads((t.folder / "j").read_text())["memory"]
        assert advice in report and memory["disk"] == 0 and memory["peak_resident"] <= memory["budget"], report


@large
def check_a_poor_disk_is_no_worse_than_none(t):
    words = [t.file("m.dve", hanoi(9)), "--memory", t.room(4), "--compiler", "tcc"]
    for disk in "0", "50K":
        expect_all(t.check(*words, "--disk", disk), 9)
    t.environment["TMPDIR"] = str(t.folder / "nowhere")
    expect_all(t.check(*words), 9)
    t.file("m.dve", hanoi(12))
    done = t.run("check", *words, "--json", "-", status=3)
    answer, diskless = json.loads(done.stdout), t.check(*words, "--disk", "0", status=3)
    assert "nowhere have failed: No such file" in answer["reason"] and "and files in" not in done.stderr, done
    assert answer["states"]["stored"] > 0.9 * diskless["states"]["stored"], (answer, diskless)


def check_a_full_disk_leaves_a_checkpoint(t):
    for threads in "1", "2":
        words = [*towers(t, 8), *tiny(t), "--threads", threads]
        report = t.run("check", *words, "--disk", "160K", "--checkpoint", "saved", status=3).stdout
        assert "the files in files would exceed 160.0 KiB (--disk)" in report and "more --disk" in report, report
        expect_all(t.check(*words, "--resume", "saved"), 8)
        (t.folder / "saved").unlink()
    done = t.run("check", *words, status=3,
                 preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (30000, 30000)))
    assert "the files in files have failed: File too large" in done.stdout, done.stdout


def check_a_full_disk_keeps_an_earlier_error(t):
    for threads in "1", "2":
        answer = t.check(*towers(t, 9), *tiny(t), "--threads", threads, "--disk", "500K", "--invariant", "d != 63",
                         "--keep-going", "--force", status=1)
        assert "memory" in answer["limit"] and answer["error"]["length"] == 17, answer


def stopped_with_files(t, *words):
    """Starts a search, and suspends it once it has a checkpoint and a sizeable file. Returns it and that file."""
    if not Path("/proc/self/fd").is_dir():
        t.skip("there is no /proc")
    process = t.start("check", *words, "--checkpoint", "saved", text=True)
    for _ in range(100 * HANG_SECONDS):
        time.sleep(0.01)
        process.send_signal(signal.SIGSTOP)
        assert os.WIFSTOPPED(os.waitpid(process.pid, os.WUNTRACED)[1]), "the search has ended too soon"
        for file in Path(f"/proc/{process.pid}/fd").iterdir():
            if "/files/" in os.readlink(file) and file.stat().st_size > 100000 and (t.folder / "saved").exists():
                return process, file
        process.send_signal(signal.SIGCONT)
    raise AssertionError("no file has appeared")


def scramble(file):
    with open(file, "r+b") as stream:
        data = bytearray(stream.read())
        data[::50] = bytes(byte ^ 4 for byte in data[::50])
        stream.seek(0)
        stream.write(data)


@large
def check_lost_data_leave_a_checkpoint(t):
    # A write beyond the end of an emptied file leaves zeros before it.
    faults = [(scramble, "a block is damaged"),
              (lambda file: os.truncate(file, 0), "(Input/output error|a block is damaged)")]
    for threads in "1", "2":
        for spoil, cause in faults:
            words = [*towers(t, 9), *tiny(t), "--threads", threads]
            process, file = stopped_with_files(t, *words)
            spoil(file)
            process.send_signal(signal.SIGCONT)
            report, messages = process.communicate(timeout=HANG_SECONDS)
            assert process.returncode == 3, (report, messages)
            assert re.search(f"^inconclusive: .*have failed: {cause}", report), (report, messages)
            expect_all(t.check(*words, "--resume", "saved"), 9)
            (t.folder / "saved").unlink()


@large
def check_signals_leave_no_file(t):
    words = [*towers(t, 9), *tiny(t)]
    for number, status in (signal.SIGKILL, -signal.SIGKILL), (signal.SIGINT, 3):
        process, _ = stopped_with_files(t, *words)
        process.send_signal(number)
        process.send_signal(signal.SIGCONT)
        process.communicate(timeout=HANG_SECONDS)
        assert process.returncode in (status, -number) and not list((t.folder / "files").iterdir()), process.returncode
        expect_all(t.check(*words, "--resume", "saved"), 9)
        (t.folder / "saved").unlink()


@large
def check_short_jobs_continue_within_merges(t):
    words = [*towers(t, 8), *tiny(t), "--checkpoint", "saved", "--time", "0.02", "--json", "-"]
    answers = []
    while not answers or answers[-1]["verdict"] != "verified":
        answers.append(json.loads(t.run("check", *words, *["--resume", "saved"] * bool(answers), status=None).stdout))
        assert len(answers) < 500, answers[-1]
    expect_all(answers[-1], 8)
    assert len(answers) > 10


@large
def check_short_jobs_without_a_disk_get_as_far_as_one_run(t):
    """In some of these budgets, a search declines `sorted` and migrates to `tree`, where later jobs must stay."""
    if public.lack("models/dve"):
        t.skip(public.lack("models/dve"))
    n_in_tree = 0
    for kib in range(12136, 12520, 32):
        words = [str(public.SHARED / "models/dve/rether.4.dve"), "--threads", "3", "--disk", "0", "--plan", "none",
                 "--force", "--compiler", "tcc", "--memory", f"{kib}K", "--max-states", "180000",
                 "--checkpoint", "saved", "-q"]
        said = t.run("check", *words, status=3).stdout
        if "after 180,000 states" not in said:
            continue
        said, jobs = "time limit", []
        while "time limit" in said:
            said = t.run("check", *words, "--time", "0.11", *["--resume", "saved"] * bool(jobs), status=3).stdout
            jobs.append(said)
            assert len(jobs) < 100, (kib, jobs)
        assert "after 180,000 states" in said, (kib, jobs)
        n_in_tree += any("store tree" in job for job in jobs)
    if n_in_tree == 0:
        t.skip("the program has another size here, so no search migrates to `tree`")


@large
def check_narrow_levels_take_linear_work(t):
    """The work clock counts the blocks that are read. There is no memory for a filter."""
    t.environment["CAIRN_SCALE"] = "4"
    t.file("m.pml", """short n; byte a;
active proctype P() { select (a : 0 .. 31); end: do :: d_step { n > -N -> n-- } :: d_step { n < 0 -> n++ } od }""")
    short, long = (t.check("m.pml", "-D", f"N={n}", "--store", "sorted", "--compiler", "tcc", "--memory", t.room(2))
                   ["seconds"]["search"] for n in (4000, 32000))
    assert long < 16 * short, (short, long)


@large
def check_the_progress_line_shows_the_disk_and_the_levels(t):
    status, _, shown = on_terminal(t, "check", *towers(t, 9), *tiny(t))
    assert status == 0 and re.search(rb"disk [\d.]+ [KM]iB, levels grow.*levels shrink", shown, re.S), shown


@huge
def check_millions_of_states_in_16_mib(t):
    if public.lack("models/dve"):
        t.skip(public.lack("models/dve"))
    rows = {row["model"]: row for row in public.table("beem-dve.tsv")}
    for name in "at.4", "brp2.6", "lifts.7", "pgm_protocol.9", "rether.6", "train-gate.6":
        answer = t.check(str(public.SHARED / f"models/dve/{name}.dve"), "--memory", "16M")
        expected = [int(rows[name][key]) for key in ("states", "edges", "deadlocks")]
        assert [answer["states"]["stored"], answer["events"], answer["deadlocks"]] == expected, name
        assert answer["memory"]["peak_resident"] <= 16 << 20, name


@huge
def check_clocks_that_only_seem_unbounded_go_to_the_disk(t):
    """They look so for a part of the search, and in some of these budgets the memory is full then."""
    if public.lack("models/dve"):
        t.skip(public.lack("models/dve"))
    runs = [t.run("check", str(public.SHARED / "models/dve/brp2.6.dve"), "--memory", t.room(mib))
            for mib in (6.5, 7, 7.5)]
    assert any("has stopped growing" in done.stderr for done in runs)


if __name__ == "__main__":
    sys.exit(main(globals()))
