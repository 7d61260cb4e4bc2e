#!/usr/bin/env python3
"""--checkpoint and --resume: which options agree with a file, and that no checkpoint is lost."""

import json
import lzma
import shlex
import signal
import sys
import time
from pathlib import Path

from harness import ENDLESS, large, main
from readiness import Progress, wait_until

MODEL = """#ifndef N
#define N 20
#endif
byte a, b;
active proctype A() { byte t; do :: t = a; a = (t + 1) % N od }
active proctype B() { do :: b = (b + 1) % 30 od }
"""
HOLDS = "--ltl '([]<>(a == 3)) -> []<>(a > 2)'"

# Options of the saved search; options that resume it; options that do not.
CASES = [
    ("", ["--order bfs --store auto --reduce none --forget none --seed 0 --runs 1 --fairness none --cycles auto",
          "--send-full block --end-queues any --action-order model --claim none", "--property safety,deadlock",
          "-v --diagnostics gcc --warn no-spin --allow-c"],
     ["--order dfs", "--store tree", "--reduce auto", "--seed 1", "--no-deadlock", "--invariant 'a < 5'", HOLDS,
      "-D N=21", "--spin", "--keep-going", "--max-depth 99", "--warn truncation", "--forget cache", "--self-check",
      "--check independence", "--property progress", "--claim other", "--send-full lose", "--fairness weak"]),
    ("-v --warn truncation,no-spin", ["-q", "--warn spin", "--warn truncation"], []),
    ("-D N=25 -D X", ["-D X=1 -DN=25", "-D X"], ["-D N=26", "-D Y", "-D X=2"]),
    ("--invariant 'a < 99' --invariant 'a + b < 45'", ["--invariant a+b<45 --invariant a<99"],
     ["--invariant 'a < 9 9'"]),
    ("--reduce por,merge,dead", ["--reduce dead --reduce merge,por", "--reduce auto"],
     ["--reduce por", "--reduce none"]),
    ("--store bitstate,1M --seed 7", ["--store bitstate:3,1024K --seed 07", "--store bitstate"],
     ["--store bitstate:4,1M", "--store bitstate,2M", "--seed 0"]),
    ("--order 'best:a + b'", ["--order best:a+b"], ["--order best:a", "--order bfs"]),
    ("--order bbfs:5 --no-deadlock", ["--order bbfs:05"], ["--order bbfs:6", "--property deadlock"]),
    ("--forget cache:age,size=5000", ["--forget cache:age,size=05000"], ["--forget cache:near,size=5000"]),
    (HOLDS, ["--order dfs --cycles ndfs"], ["--order bfs", "--cycles scc", "--ltl '[](a < 99)'", "--property safety"]),
    (HOLDS + " --fairness weak", ["--cycles scc"], ["--fairness none", "--fairness strong"]),
    ("--invariant '" + "a < 99 && " * 450 + "a + b < 45'", [], ["--invariant 'a < 99'"]),
]


def save(t, file, *words):
    return t.run("check", t.file("m.pml", MODEL), *words, "--checkpoint", file + ",0.000001", "--max-visits", "150",
                 status=3)


def result(t, *words):
    done = t.run("check", "m.pml", *words, "--json", "out.json", status=None)
    assert done.returncode != 2, (words, done.stderr)
    answer = json.loads((t.folder / "out.json").read_text())
    return [answer[key] for key in ["verdict", "error", "states", "events"]]


def wait_for(path, process):
    wait_until(process, path.exists)


@large
def check_settings_are_compared_by_effect(t):
    for number, (saved, same, different) in enumerate(CASES):
        file = f"saved-{number}"
        save(t, file, *shlex.split(saved))
        expected = result(t, *shlex.split(saved))
        for words in ["", saved, *same]:
            assert result(t, "--resume", file, *shlex.split(words)) == expected, (saved, words)
        for words in different:
            t.error("check", "m.pml", "--resume", file, *shlex.split(words), says="other options")


def check_restored_settings_reach_checkpoints_and_trails(t):
    save(t, "first", "-D", "N=25", "--invariant", "a + b < 53")
    said = t.run("check", "m.pml", "--resume", "first", "--checkpoint", "second,0.000001", "--max-visits", "600",
                 status=3).stderr
    assert "resuming with --invariant a + b < 53 --define N=25" in said, said
    t.run("check", "m.pml", "--resume", "second", status=1)
    t.run("trail", "m.pml", "m.trail")


def check_a_file_does_not_allow_c(t):
    t.file("c.pml", "int a; active proctype P() { do :: c_code { now.a++; } od }")
    t.run("check", "c.pml", "--allow-c", "--checkpoint", "saved,0.000001", "--max-states", "500", status=3)
    t.error("check", "c.pml", "--resume", "saved", says="--allow-c")


def check_the_oldest_format_is_refused_for_another_model(t):
    """Later formats name the model a second time, in the section of the job."""
    compat = Path(t.source, "tests/compat")
    t.file("old.ckpt", lzma.decompress((compat / "golden/c9a53667/default.ckpt.xz").read_bytes()))
    text = (compat / "models/counters.dve").read_text()
    t.run("check", t.file("counters.dve", text), "--resume", "old.ckpt")
    t.error("check", t.file("counters.dve", text.replace("+ 1", "+ 2")), "--resume", "old.ckpt", says="another model")


def check_a_fresh_start_keeps_the_old_checkpoint(t):
    t.file("saved.1", "mine")
    assert save(t, "saved").stderr == ""
    for number in [2, 3]:
        old = (t.folder / "saved").read_bytes()
        assert f"kept as saved.{number}" in save(t, "saved", "--seed", str(number), "--force").stderr
        assert (t.folder / f"saved.{number}").read_bytes() == old != (t.folder / "saved").read_bytes()
    assert "kept as" not in save(t, "saved", "--resume", "saved").stderr
    for _ in range(2):  # a search that writes nothing makes no further copies
        assert "kept as saved.4" in t.run("check", "m.pml", "--resume", "saved.2", "--checkpoint", "saved").stderr
    assert t.files() == ["m.pml", "saved", "saved.1", "saved.2", "saved.3", "saved.4"], t.files()
    assert (t.folder / "saved.1").read_text() == "mine"


def check_an_interrupt_prints_the_command_that_resumes(t):
    model = t.file("-it's.dve", ENDLESS)
    process = t.start("check", "--checkpoint", "a b,0.01",
                      "--invariant", "P0.n + 2 * P1.n + 3 * P2.n + 4 * P3.n < 9999", "-q", "--", model, text=True)
    wait_for(t.folder / "a b", process)
    process.send_signal(signal.SIGINT)
    words = shlex.split(process.communicate(timeout=60)[1].splitlines()[-1])
    assert process.returncode == 3 and words[:2] == [t.cairn, "check"] and "--checkpoint" in words, words
    assert t.check("--max-states", "1", *words[2:], status=3)["states"]["stored"] > 10


def check_a_failed_write_is_reported_during_the_search(t):
    folder = t.folder / "disk"
    folder.mkdir()
    process = t.start("check", t.file("m.dve", ENDLESS), "--checkpoint", "disk/saved,0.01", text=True)
    wait_for(folder / "saved", process)
    moved = folder.rename(t.folder / "gone")
    assert "warning: a checkpoint was not written: disk/saved" in process.stderr.readline()
    moved.rename(folder)
    assert "is being written again" in process.stderr.readline()


# Dials turn until one combination lets Last go on. The never claim keeps the check from ending.
DIALS = """byte dial[N], tone; bit ticket[3]; bool frozen;
active [N] proctype Turner() {
end: do :: d_step { !frozen && (dial[_pid] < 3 || dial[(_pid + 1) %% N] != 1) -> dial[_pid] = (dial[_pid] + 1) %% 4 } od
}
active proctype Last() { end: d_step { %s -> frozen = true }; %s }
%s
never counting { int k; do :: !frozen -> k++ :: dial[0] > 3 -> break od }
"""
DRAW = "atomic { skip; " + "".join(f"if :: ticket[{i}] = 0 :: ticket[{i}] = 1 fi; " for i in range(3)) + "}; "
# What Last does, the formula, further options, and the error.
ANSWERS = [
    ("tone = 1; assert(tone != 1)", "", [], "assertion"),
    (DRAW + "!(ticket[0] && ticket[2])", "", [], "invalid-end-state"),
    ("tone = 4 / tone", "", [], "model-error"),
    ("tone = 1", "ltl p { [] (tone == 0) }", [], "claim-violated"),
    ("tone = 2; tone = 3", "ltl p { [] (tone == 2 -> X (tone != 3)) }", [], "claim-violated"),
    (DRAW + "skip", "ltl p { [] <> !(frozen && ticket[1]) }", [], "acceptance-cycle"),
    ("skip", "ltl p { [] <> !frozen }", ["--fairness", "weak"], "acceptance-cycle"),
    ("tone = 1", "ltl p { [] (tone == 1 -> [] frozen) }", [], None)]


def resume_after_each_answer(t, dials, words, seconds, answers=ANSWERS):
    t.environment["CAIRN_SCALE"] = "200"
    combination = " && ".join(f"dial[{i}] == {(3, 2, 2)[i % 3]}" for i in range(dials))
    for last, formula, more, error in answers:
        t.file("m.pml", f"#define N {dials}\n" + DIALS % (combination, last, formula))
        (t.folder / "run.ck").unlink(missing_ok=True)
        status = 1 if error else 3
        saved = t.check("m.pml", *words, *more, "--force", "--time", seconds, "--checkpoint", "run.ck", status=status)
        done = t.run("check", "m.pml", "--resume", "run.ck", "--time", "0.01", "--force", "--json", "-", status=status)
        resumed, name = json.loads(done.stdout), "p" if formula else None
        first, again = (next(c for c in a["claims"] if c["name"] == name) for a in (saved, resumed))
        assert first["verdict"] == again["verdict"] == ("violated" if error else "verified"), (last, first, again)
        assert first["stored"] == again["stored"] and "fault in Cairn" not in done.stderr, (last, first, again)
        if error:
            assert resumed["error"]["kind"] == error, resumed["error"]
            assert resumed["engine"] == ("explicit" if "explicit" in words else "symbolic"), last
            shown = json.loads(t.run("trail", "m.pml", resumed["trail"], "--json", "-").stdout)
            assert shown["error"]["kind"] == error, shown


@large
def check_a_checkpoint_follows_each_explicit_answer(t):
    resume_after_each_answer(t, 2, ["--engine", "explicit"], "0.08")


@large
def check_a_checkpoint_follows_each_symbolic_answer(t):
    resume_after_each_answer(t, 9, [], "0.3")


@large
def check_a_checkpoint_keeps_the_paths_of_a_trail(t):
    t.environment["CAIRN_SYMBOLIC"] = "guide"
    resume_after_each_answer(t, 9, [], "0.8", [a for a in ANSWERS if a[0].startswith(DRAW)])


@large
def check_automaton_with_another_memory_limit(t):
    """Under the smaller limit the store cannot use its sample of 10 MB, and so orders the components differently."""
    t.file("m.pml", """byte wide[20000];
active proctype A() { bit x; do :: x = 1 - x od }
active proctype B() { byte y; do :: y = (y + 1) % 30 od }
active proctype C() { byte z; do :: d_step { z = (z + 1) % 5; wide[z] = 1 - wide[z] } od }
""")
    for before, after in ("24M", "100M"), ("100M", "24M"):
        t.check("m.pml", "--store", "automaton", "--memory", before, "--checkpoint", f"{before},0.000001",
                "--max-visits", "200", status=3)
        answer = t.check("m.pml", "--resume", before, "--memory", after, "--max-visits", "9000")
        assert (answer["states"]["stored"], answer["events"]) == (2 * 30 * 10, 3 * 2 * 30 * 10), answer


def check_a_closing_terminal_leaves_a_checkpoint(t):
    """The shell and the kernel each send SIGHUP."""
    t.file("m.dve", ENDLESS)
    with Progress() as progress:
        process = t.start("check", "m.dve", "--checkpoint", "saved", stderr=progress.theirs)
        wait_until(process, lambda: progress.exceeds(100, "states"))
        while process.poll() is None:
            process.send_signal(signal.SIGHUP)
            time.sleep(0.0005)
    assert process.returncode == 3, process.returncode
    assert t.check("m.dve", "--resume", "saved", "--max-states", "1", status=3)["states"]["stored"] > 100


if __name__ == "__main__":
    sys.exit(main(globals()))
