#!/usr/bin/env python3
"""`cairn cover`: what its runs cover, how they end, and its files."""

import json
import signal
import subprocess
import sys

import harness
from harness import large, main
from readiness import HANG_SECONDS, has_grown_to, wait_until

BRANCHES = r"""byte x, n;
active proctype P() {
  if
  :: printf("a\n")
  :: printf("b\n")
  :: x > 0 -> printf("never\n")
  fi;
  do
  :: n < 30 -> n++
  :: break
  od;
  if
  :: n == 30 -> printf("rare\n")
  :: else -> printf("n "); printf("%d\n", n / 10)
  fi
}
"""
ENDLESS = r"int n; active proctype P() { do :: n++ :: n < 0 -> n = 7 od }"


def cover(t, model, *options, status=0):
    done = t.run("cover", t.file("m.pml", model), "-o", "o", "--json", "-", *options, status=status)
    answer = json.loads(done.stdout)
    for run in answer["runs"]:
        name = "o/" + run["name"]
        run["text"] = (t.folder / f"{name}.txt").read_text()
        assert t.run("trail", "m.pml", f"{name}.trail", "-q").stdout == run["text"]
        own = json.loads((t.folder / f"{name}.json").read_text())
        assert not harness.schema.complaints(own, "cover_run") and len(own["run"]["steps"]) == run["steps"]
        if run["text"]:
            t.run("conform", "m.pml", f"{name}.txt", *["--complete"] * (run["end"] == "end"))
    return answer


def contents(t):
    return {path.name: path.read_text() for path in (t.folder / "o").iterdir()}


def check_statements(t):
    answer = cover(t, BRANCHES)
    assert [s["text"] for s in answer["unreachable"]] == ["x > 0", r'printf("never\n")'] and not answer["undecided"]
    assert [run["end"] for run in answer["runs"]] == ["end", "end"] and answer["audit"]["passed"]
    assert {"a", "b", "rare", "n"} <= set("".join(run["text"] for run in answer["runs"]).split())


def check_lines(t):
    answer = cover(t, BRANCHES, "--lines")
    printed = set("".join(run["text"] for run in answer["runs"]).splitlines())
    assert printed == set(answer["covered"]) == {"a", "b", "rare", "n 0", "n 1", "n 2"} and len(answer["runs"]) == 4
    assert [s["line"] for s in answer["unreachable"]] == [6]
    assert sorted(cover(t, BRANCHES, "--lines", "--only", "^[nr]", "--ignore", "[0-9]")["covered"]) == ["n", "rare"]


def check_endings(t):
    for body, end in [("do :: x++ :: x == 200 -> break od", "end"), ("do :: x++ od", "endless"),
                      ("x++; x > 1", "deadlock"), (r'printf("a\n"); assert(false)', "error"),
                      ("skip; end: x > 0", "end")]:
        run, = cover(t, f"byte x; active proctype P() {{ {body} }}", "--steps", "1")["runs"]
        assert run["end"] == end and (run["error"] is None) == (end != "error"), run


def check_an_endless_atomic_sequence(t):
    answer = cover(t, "byte x; active proctype P() { x++; atomic { do :: x = 2 od } }", status=3)
    assert [run["end"] for run in answer["runs"]] == ["endless"]
    assert [s["text"] for s in answer["undecided"]] == ["x = 2"]


def check_a_guard_that_is_a_model_error(t):
    answer = cover(t, "byte x; active proctype P() { if :: 1 / x -> x = 1 :: x = 2 fi }")
    assert [s["text"] for s in answer["unreachable"]] == ["x = 1"]
    assert [run["end"] for run in answer["runs"]] == ["end", "error"]


@large
def check_faults_among_many_paths(t):
    model = "short i; bit x; active proctype P() { atomic { select (i : 0 .. 4600); %s } }"
    assert "1 / x" in [s["text"] for s in cover(t, model % "if :: i == 500 -> 1 / x :: else fi")["covered"]]
    answer = cover(t, model % "if :: i == 4500 -> 1 / x :: else fi", status=3)
    assert "1 / x" in [s["text"] for s in answer["undecided"]] and not answer["unreachable"]
    assert cover(t, model % r'printf("a\n"); assert(i == 500)', "--lines", status=3)["undecided"] == ["a"]
    beside = model % "skip" + r' active proctype Q() { atomic { printf("a\n"); assert(i == 3) } }'
    assert cover(t, beside, "--lines", "--steps", "1")["covered"] == ["a"]


@large
def check_slow_runs_are_saved_after_the_time_limit(t):
    model = r"""int n, i; active proctype P() {
      do :: atomic { for (i : 1 .. 3000) { skip }; n++; printf("%d\n", n) } od }"""
    assert "1 run in o" in t.run("cover", t.file("m.pml", model), "-o", "o", "--lines", "--time", "2", status=3).stdout
    assert (t.folder / "o/run-1.txt").read_text().startswith("1\n2\n")


@large
def check_an_interrupt_keeps_the_runs(t):
    """Without the signal, the search would go on until its memory is full, and say that."""
    model = "int a, b; active proctype P() { do :: a++ :: b++ :: a == b + 2000000000 -> a = 0 od }"
    process = t.start("cover", t.file("m.pml", model), "-o", "o", "--steps", "20", "--no-reduce", "--memory",
                      t.room(1000), "--compiler", "tcc", "--json", "-")
    wait_until(process, lambda: has_grown_to(process, float(t.room(60).rstrip("M"))))
    process.send_signal(signal.SIGINT)
    answer = json.loads(process.communicate(timeout=HANG_SECONDS)[0])
    assert process.returncode == 3 and "interrupt" in answer["limit"], answer
    t.run("trail", "m.pml", "o/run-1.trail")


def check_a_late_path(t):
    model = r"""short i; active proctype P() {
      atomic { select (i : 0 .. 600); if :: i == 443 -> printf("a\n") :: i == 555 -> printf("b\n") :: else fi } }"""
    assert sorted(cover(t, model, "--lines")["covered"]) == ["a", "b"]


def check_the_same_seed(t):
    def files(seed, *options):
        t.run("cover", t.file("m.pml", r'active [6] proctype P() { printf("%d\n", _pid) }'), "-o", "o", "--lines",
              "--seed", seed, *options)
        return contents(t)
    assert files("1") == files("1", "--compiler", "none") != files("2")


def check_the_folder(t):
    words = ["cover", t.file("m.pml", BRANCHES)]
    t.error(*words, says="-o FOLDER")
    t.error(*words, "-o", "m.pml", says="name a folder")
    t.error(*words, "-o", "o", "--only", "a", says="--lines")
    t.run(*words, "-o", "o", "--lines")
    t.file("o/notes.txt", "mine")
    assert t.run(*words, "-o", "o", "-q").stdout.endswith(" covered, 2 proved unreachable, 0 undecided\n")
    assert len(contents(t)) == 2 * 3 + 1
    t.file("o/run-3.txt", "mine")
    before = contents(t)
    t.error(*words, "-o", "o", "--lines", says="run-3.txt is there")
    t.error(*words, "-o", "o", "--json", "o/run-1.json", says="is the file of a run")
    assert contents(t) == before
    t.run(*words, "-o", "o", "--lines", "--force")
    t.run(*words, "-o", "deep/er")


def check_the_runs_of_another_model_stay(t):
    t.run("cover", t.file("m.pml", BRANCHES), "-o", "o")
    t.file("o/run-2.txt", "with my notes")
    before = contents(t)
    for other in [t.file("n.pml", "init { skip }")], ["m.pml", "-D", "N=2"]:
        t.error("cover", *other, "-o", "o", says="o/run-1.trail is a run of another model")
    (t.folder / "o/run-2.json").chmod(0o444)
    t.error("cover", "n.pml", "-o", "o", "--force", says="run-2.json is write-protected")
    assert contents(t) == before
    (t.folder / "o/run-2.json").chmod(0o644)
    t.run("cover", t.file("m.pml", BRANCHES + "/* edited */"), "-o", "o")
    t.run("cover", "n.pml", "-o", "o", "--force")
    assert len(contents(t)) == 3


def check_models_of_one_name_in_two_folders(t):
    def cover_in(folder, *words):
        return subprocess.run([t.cairn, "cover", "m.pml", "-o", "../o", *words], cwd=t.folder / folder,
                              env=t.environment, timeout=HANG_SECONDS, capture_output=True, text=True)

    for folder, text in ("a", BRANCHES), ("b", "init { skip }"):
        (t.folder / folder).mkdir()
        t.file(f"{folder}/m.pml", text)
    for recorded in "../a/m.pml", "m.pml":  # the second as by an earlier release
        assert cover_in("a").returncode == 0
        for trail in (t.folder / "o").glob("*.trail"):
            assert " ../a/m.pml\n" in trail.read_text()
            trail.write_text(trail.read_text().replace("../a/m.pml", recorded))
        before, done = contents(t), cover_in("b")
        assert done.returncode == 2 and "a run of another model" in done.stderr and contents(t) == before, done
    assert cover_in("a").returncode == 0
    t.run("cover", t.file("a/m.pml", BRANCHES + "/* edited */"), "-o", "o")
    t.run("trail", "a/m.pml", "o/run-1.trail")
    assert cover_in("b", "--force").returncode == 0 and len(contents(t)) == 3


def check_limits(t):
    answer = cover(t, ENDLESS, "--max-states", "100", "--steps", "5", status=3)
    assert [s["text"] for s in answer["undecided"]] == ["n < 0", "n = 7"] and not answer["unreachable"]
    assert answer["runs"][0]["end"] == "unfinished" and answer["limit"]


def check_a_limit_before_the_first_run(t):
    cover(t, BRANCHES)
    before = contents(t)
    words = ["cover", "m.pml", "-o", "o", "--lines", "--only", "rare"]
    assert "stay in the folder" in t.run(*words, "--max-states", "5", status=3).stderr
    t.error(*words, "--max-states", "5", "--json", "o/run-1.json", says="is the file of a run")
    assert contents(t) == before


@large
def check_a_proof_by_the_plan(t):
    """It has 10 ** 9 states."""
    model = "byte g; active [9] proctype P() { byte x; do :: d_step { x = (x + 1) % 10; g = x } :: g > 9 od }"
    answer = cover(t, model, "--steps", "10")
    assert [s["text"] for s in answer["unreachable"]] == ["g > 9"] and answer["visited"] < 10 ** 6


@large
def check_little_memory(t):
    model = "byte x; active proctype P() { do :: x++ od }"
    assert len(cover(t, model, "--steps", "50000", "--memory", t.room(16))["covered"]) == 1


@large
def check_endless_lines(t):
    answer = cover(t, r'int n; active proctype P() { do :: d_step { n++; printf("%d\n", n) } od }', "--lines", status=3)
    assert len(answer["covered"]) == 10000 and "--ignore" in answer["limit"]


def check_lines_of_failing_steps(t):
    model = r"""byte x; active proctype P() {
      do :: x < 40 -> x++ :: atomic { printf("a\n"); assert(x == 40) } :: atomic { printf("b\n"); assert(0) } od }"""
    answer = cover(t, model, "--lines", "--steps", "1")
    assert answer["covered"] == ["a"] and answer["runs"][0]["text"] == "a\n"
    joined = r"""byte x; active proctype P() {
      atomic { x = 1; if :: printf("a\n") :: printf("b\n") fi; if :: assert(x == 0) :: x == 0 fi } }"""
    assert cover(t, joined, "--lines")["covered"] == []


if __name__ == "__main__":
    sys.exit(main(globals()))
