#!/usr/bin/env python3
"""The command line, end to end: simulations through long atomic sequences, with input, and from a trail.

    simulation.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import json
import re
import sys

import browser
from harness import DIVIDES, large, main

WORD = """int word, half; init { byte i;
  atomic { half = 1;
    for (i : 1 .. 30) { if :: word = 2 * word :: word = 2 * word + 1 fi; printf("%d", word % 2) }; half = 0 };
  printf(" %d\\n", word) }
"""
BEATS = 'int n; active [2] proctype P() { atomic { do :: n++; printf("%d %d\\n", _pid, n) od } }\n'
READS = """chan STDIN; byte others; active proctype Other() { others = 1 }
init { int c; byte before; atomic { before = others;
  do :: STDIN?c -> if :: c == '.' -> break :: else -> printf("<%c>", c) fi od; assert(others == before) } }
"""
STEPS = 'byte x; init { x = 1; x = 2; assert(x == 0); printf("on %d\\n", x) }\n'


def check_one_path_of_many(t):
    t.file("m.pml", WORD)
    runs = [t.run("sim", "m.pml", "-q", "--seed", seed, "--invariant", "half == 0").stdout for seed in "1231"]
    for bits, word in map(str.split, runs):
        assert len(bits) == 30 and int(bits, 2) == int(word), runs
    assert len(set(runs)) == 3 and runs[0] == runs[3]
    word = runs[0].split()[1]
    assert word in json.dumps(json.loads(t.run("sim", "m.pml", "--seed", "1", "--json", "-").stdout)["run"])
    assert "one random path" in t.run("sim", "m.pml", "-i", give="1\nu\n1\n").stdout
    bits, word = t.run("sim", "m.pml", "-q", "--seed", "1", "--ltl", "[] (half == 0)").stdout.split()
    assert int(bits, 2) == int(word)


def check_drawn_path_with_rendezvous_and_many_options(t):
    options = " ".join(f":: x = {i}" for i in range(100))
    t.file("m.pml", f"""chan c = [0] of {{ byte }}; byte x, got;
        active [2] proctype R() {{ end: atomic {{ c?got; if {options} fi }} }}
        init {{ atomic {{ if {options} fi; if {options} fi; c!7 }}; printf("%d %d\\n", got, x) }}""")
    runs = {t.run("sim", "m.pml", "-q", "--seed", str(seed)).stdout for seed in range(4)}
    assert len(runs) > 1 and all(run.startswith("7 ") for run in runs), runs


@large
def check_endless_sequence_keeps_control(t):
    t.file("m.pml", BEATS)
    for said in [t.run("spin", "-T", "-B", "-u5000", "-n1", "m.pml").stdout,
                 t.run("sim", "m.pml", "-q", "--seed", "1", "--steps", "5", "--invariant", "n == 0").stdout]:
        beats = re.findall(r"(?m)^(\d) (\d+)$", said)
        assert len({pid for pid, _ in beats}) == 1 and [int(n) for _, n in beats] == list(range(1, 2501)), said[-300:]
    t.file("m.pml", "byte n; init { atomic { do :: n++; assert(n != 9) od } }\n")
    assert "assertion violated" in t.run("spin", "m.pml", status=1).stdout
    t.file("m.pml", "hidden byte h; init { atomic { h = 7; do :: assert(h == 7) od } }\n")
    t.run("spin", "-u3000", "m.pml")


@large
def check_run_ends_at_its_limit_or_first_error(t):
    for loop in ["do :: x++; assert(x < 100) od", "x++; skip; " * 6 + "assert(false)"]:
        said = t.run("spin", "-u10", t.file("m.pml", f"int x; active proctype A() {{ atomic {{ {loop} }} }}\n")).stdout
        assert "violated" not in said and "x = 5\n" in said and "-u10 steps" in said, said
    t.file("m.pml", "int x; active proctype A() { atomic { do :: x++; assert(x != 3) od } }\n")
    assert "x = 3\n" in t.run("spin", "-u500", "m.pml", status=1).stdout


def check_page_has_the_run_and_its_ending(t):
    t.file("m.pml", STEPS)
    page = t.run("sim", "m.pml", "--seed", "4", "--html", "-", status=1).stdout
    data = json.loads(re.search(r'id="data">(.*?)</script>', page, re.S)[1])
    run = json.loads(t.run("sim", "m.pml", "--seed", "4", "--json", "-", status=1).stdout)["run"]
    assert page.startswith("<!DOCTYPE html>") and data["has_error"] and "step 3: assertion" in data["ending"], data
    shown = data["run"]["counterexample"]["steps"]
    assert [s["changes"][-1].get("mark") for s in shown] == [None, None, None, "ended", None], shown
    assert [s["changes"][-1] for s in shown] == [s["changes"][-1] for s in run["steps"]]


def check_next_has_each_statement_as_enabled_or_blocked(t):
    t.file("m.pml", """chan c = [0] of { byte }; byte x, a[1];
        #define EITHER if :: x == 1 :: x == 2 :: c!1 :: else :: a[x] = 1 fi
        active proctype A() { x = 1; EITHER }
        active proctype B() { if :: c?1 :: c?2 fi }""")
    t.run("sim", "m.pml", "-i", "--json", "run.json", give="1\n")
    found = json.loads((t.folder / "run.json").read_text())["next"]
    assert {(e["text"], e["successor"]) for e in found["enabled"]} == \
        {("A[0]: x == 1", True), ("A[0]: c!1 | B[1]: c?1", True), ("A[0]: a[x] = 1", False)}, found
    assert [w["statement"] for p in found["blocked"] for w in p["waits"]] == ["x == 2", "else", "c?2"], found
    assert json.loads(t.run("sim", "m.pml", "--steps", "1", "--json", "-").stdout)["next"] is None


@large
def check_page_shows_who_waits(t):
    browser.need(t)
    t.file("m.pml", "byte x; active proctype A() { x = 1; x == 2 }\n")
    t.run("sim", "m.pml", "--seed", "4", "--html", "p.html", status=1)
    with browser.Browser(t.folder / "p.html") as b:
        text = b.value("document.body.innerText")
    assert "a simulation: " in text and "deadlock" in text and "m.pml, 1 steps" in text, text
    assert "x == 2 is false: x is 1" in text, text


def check_stdin_as_parameter_or_field_is_no_input(t):
    t.file("m.pml", """typedef T { chan STDIN }; T v; chan c = [1] of { byte };
        proctype P(byte a; chan STDIN; byte b) { STDIN?a; printf("%d", a + b) }
        init { assert(v.STDIN == 0); c!4; run P(0, c, 1) }""")
    assert t.run("sim", "m.pml", "-q", give="a").stdout == "5"


def check_standard_input(t):
    t.file("m.pml", READS)
    for seed in range(4):
        assert t.run("sim", "m.pml", "-q", "--seed", str(seed), give="ab.c").stdout == "<a><b>"
    assert "<a>timeout" in t.run("spin", "-T", "m.pml", give="a").stdout
    assert "STDIN: 97" in t.run("sim", "m.pml", "--chart", give="a.").stdout
    t.file("m.pml", 'chan STDIN = [1] of { byte }; init { STDIN!7; STDIN?7; printf("own") }\n')
    assert t.run("sim", "m.pml", "-q", give="a").stdout == "own"


def check_from_any_step(t):
    t.run("check", t.file("m.pml", STEPS.replace("x = 2", "x = N")), "-DN=2", status=1)
    assert t.run("sim", "m.pml", "--from", "m.trail", "-q").stdout == "on 2\n"
    said = t.run("sim", "m.pml", "--from", "m.trail,2", "--steps", "1", status=1).stdout
    assert re.search(r"2  state after.*\n +x = 2.*\n +3  .*assert", said) and "on 2" not in said, said
    answer = json.loads(t.run("sim", "m.pml", "--from", "m.trail,0", "--json", "-", status=1).stdout)
    assert answer["error"]["step"] == 3 and answer["end"] == "end"
    assert "back after step 1" in t.run("sim", "m.pml", "--from", "m.trail,2", "-i", give="u\n").stdout
    t.error("sim", "m.pml", "--from", "m.trail,4", says="has only 3 steps")
    t.error("sim", "m.pml", "--from", "none.trail", says="none.trail")
    t.error("sim", "m.pml", "--from", "m.trail", "--invariant", "x < 9", says="cannot be combined")


def check_from_the_end_meets_errors_that_last(t):
    t.run("check", t.file("m.pml", "byte x; init { x = 1; x == 2 }\n"), status=1)
    assert "deadlock: no event is enabled after 1 step" in t.run("sim", "m.pml", "--from", "m.trail", status=1).stdout
    t.run("check", t.file("d.dve", DIVIDES), status=1)
    assert "division by zero" in t.run("sim", "d.dve", "--from", "d.trail", status=1).stdout


def check_from_a_trail_with_a_claim(t):
    t.file("m.pml", 'byte x; init { x = 1; x = 2; x = 3; printf("done") }\nltl p { [] (x < 2) }\n')
    t.run("check", "m.pml", status=1)
    assert t.run("sim", "m.pml", "--from", "m.trail,2", "-q").stdout == "done"
    assert "this run is an error" in t.run("sim", "m.pml", "--from", "m.trail,1", "--claim", "p", status=1).stdout
    t.error("sim", "m.pml", "--from", "m.trail", "--claim", "q", says="not found with this claim")


def check_from_leaves_room_for_more_processes(t):
    t.file("m.pml", "byte k; proctype P() { k++; end: false }\n"
                    'init { run P(); k == 1; assert(false);'
                    'do :: _nr_pr < 60 -> run P() :: k == 59 -> break od; printf("all") }\n')
    t.run("check", "m.pml", status=1)
    assert t.run("sim", "m.pml", "--from", "m.trail", "-q", "--steps", "999").stdout == "all"


def check_from_a_trail_that_names_paths(t):
    t.file("m.pml", "int x; init { byte i; atomic { for (i : 1 .. 40) { if :: x++ :: skip fi } };\n"
                    'assert(x != 20); printf("%d", x) }\n')
    t.run("check", "m.pml", "--reduce", "join", status=1)
    assert t.run("sim", "m.pml", "--from", "m.trail", "-q").stdout == "20"
    t.run("sim", "m.pml", "--from", "m.trail,0", "--chart", "--seed", "1", status=None)


def check_chart_labels_a_rendezvous_with_its_operation(t):
    model = t.file("m.dve", "byte insync; channel c;\n"
                            "process A { state a; init a; trans a -> a { guard insync == 0; sync c!7; }; }\n"
                            "process B { byte x; state a; init a; trans a -> a { sync c?x; }; }\nsystem async;\n")
    said = t.run("sim", model, "--steps", "1", "--chart").stdout
    assert "c!7" in said and "== 0" not in said, said


if __name__ == "__main__":
    sys.exit(main(globals()))
