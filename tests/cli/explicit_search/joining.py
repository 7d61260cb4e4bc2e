#!/usr/bin/env python3
"""Joining the paths through atomic sequences, and the trails of models whose choices a reduction renumbers."""

import sys

from harness import in_format, large, main

PATHS = "do :: i < 40 -> if :: %s :: skip fi; i++ :: else -> i = 0; break od"
# The event with y == 1 comes after the 2^40 paths of the one with y == 2.
DEEP = "byte i, y; int count;\nactive proctype P() { %s atomic { skip; if :: y = 1 :: y = 2 fi; " + PATHS + " } %s }\n"

# S reaches D through either A or B, and then all are where they were. Only the run that keeps choosing both is fair.
RELAYS = """chan c = [0] of { bit }; chan d = [0] of { bit };
bit x;
active proctype S() { do :: c!0 od }
active [2] proctype A() { end: do :: atomic { c?_; d!0 } od }
active proctype D() { end: do :: atomic { d?_; if :: skip :: skip fi; x = 1 - x; x = 0 } od }
active proctype Waits() { end: false }
ltl never_moves { <> (x == 1) }
"""


def replays(t, model, trail, has_paths):
    assert ("\npath " in (t.folder / trail).read_text()) == has_paths, (t.folder / trail).read_text()[:200]
    return t.run("trail", model, trail).stdout


@large
def check_a_counterexample_behind_many_paths_replays(t):
    for step in "skip", "count = 2 * count + 1":
        t.file("m.pml", DEEP % ("", step, "; assert(y == 2)"))
        for words in ["--reduce", "auto"], ["--reduce", "auto", "--threads", "2"], ["--plan-after", "100"]:
            assert t.check("m.pml", *words, status=1)["error"]["kind"] == "assertion"
            assert "where y = 1" in replays(t, "m.pml", "m.trail", True)


@large
def check_a_lasso_behind_many_paths_replays(t):
    t.file("m.pml", DEEP % ("do ::", "skip", "od") + "ltl f { [] <> (y == 2) }")
    for words in [], ["--fairness", "weak"]:
        answer = t.check("m.pml", "--claim", "f", "--reduce", "auto", *words, status=1)
        assert answer["error"]["kind"] == "acceptance-cycle"
        assert "ltl f does not hold" in replays(t, "m.pml", "m.trail", True)


def check_a_damaged_path_is_refused(t):
    t.file("m.pml", DEEP % ("", "skip", "; assert(y == 2)"))
    t.check("m.pml", "--reduce", "join", status=1)
    text = (t.folder / "m.trail").read_text()
    line = next(line for line in text.splitlines() if line.startswith("path "))
    for wrong, says in [(line.rsplit(" ", 1)[0], "cannot be taken"), (line + " 1", "cannot be taken"),
                        (line.replace("path 0", "path 1"), "cannot be taken"),
                        (line + " 4000000000", "cannot be taken"),
                        ("path 0", "the actions of the path"), ("merge", "cannot be taken")]:
        t.error("trail", "m.pml", t.file("bad.trail", text.replace(line, wrong)), says=says)
    t.file("bad.trail", in_format(text.replace(line, "merge"), 5))
    t.error("trail", "m.pml", "bad.trail", says="expected 'path'")


@large
def check_few_paths_are_numbered_as_in_the_full_model(t):
    """Each reduction shortens the loop in its own way."""
    options = ":: y = 1; break :: y = 2; break :: y = 3; break :: y = 4; break"
    loops = {"dead": ":: x = 1 :: x = 2", "slice": ":: x = (x + 1) % 5", "join": ":: skip; x = 0 :: x = 0"}
    for reduction, loop in loops.items():
        for value in 1, 2, 3, 4:
            for body in f"{options} {loop}", f"{loop} {options}":
                t.file("m.pml", f"byte y;\ninit {{ byte x; atomic {{ skip; do {body} od }}; "
                       f"x = 0; assert(y != {value}) }}")
                t.check("m.pml", "--reduce", reduction, status=1)
                assert f"where y = {value}" in replays(t, "m.pml", "m.trail", False)


@large
def check_a_checkpoint_keeps_a_translated_trail(t):
    t.file("m.pml", DEEP % ("do ::", "skip", "od") + "byte n; active proctype Q() { do :: n++ od }\n"
           "ltl f { [] (y != 1) } ltl g { [] <> (n < 256) }")
    words = ["m.pml", "--reduce", "join", "--property", "acceptance"]
    t.run("check", *words, "--checkpoint", "c,0.000001", "--max-visits", "100", status=1)
    (t.folder / "m.trail").unlink()
    assert [c["verdict"] for c in t.check(*words, "--resume", "c", status=1)["claims"]] == ["violated", "verified"]
    assert "ltl f does not hold" in replays(t, "m.pml", "m.trail", True)


def check_an_assertion_on_one_of_two_meeting_paths_fails(t):
    for options in ":: skip :: assert(false)", ":: assert(false) :: skip":
        t.file("m.pml", f"bit x; init {{ atomic {{ skip; if {options} fi; x = 1; x = 0 }} }}")
        assert t.check("m.pml", "--reduce", "join", status=1)["error"]["kind"] == "assertion"
        t.check("m.pml", "--reduce", "join", "--no-audit", status=1)


def check_only_a_real_cycle_is_endless(t):
    model = "byte i; init { atomic { skip; do :: i < 30 -> if :: skip :: skip fi; i = %s :: i >= 30 -> break od } }"
    words = ["m.pml", "--reduce", "join", "--ltl", "<> (i == 30)"]
    t.file("m.pml", model % "i + 1")
    t.check(*words)
    t.file("m.pml", model % "(i == 29 -> 25 : i + 1)")
    assert "atomic sequence forever" in t.check(*words[:-1], "[] <> (i < 99)", status=3)["reason"]
    t.file("m.pml", model % "(i == 29 -> 25 : i + 1); assert(i < 29)")
    assert t.check(*words[:3], status=1)["error"]["kind"] == "assertion"
    assert "assertion" in t.run("trail", "m.pml", "m.trail").stdout


def check_an_endless_d_step_replays_with_its_sliced_data(t):
    """Without `i`, the loop returns to a state after fewer steps."""
    t.file("m.pml", "bit g; active proctype P() { byte i; g = 1; d_step { do :: true -> i = 1 - i od } }")
    for words in [["--reduce", "slice"], ["--reduce", "auto"], ["--reduce", "auto", "--ltl", "[] (g < 2)"]]:
        answer = t.check("m.pml", *words, status=1)
        assert "never comes to an end" in answer["error"]["message"], answer["error"]
        t.run("trail", "m.pml", answer["trail"])


def check_paths_with_other_movers_stay_apart(t):
    t.file("m.pml", RELAYS)
    for words in ["--plan", "none"], ["--reduce", "join"]:
        t.check("m.pml", "--claim", "never_moves", "--fairness", "weak", *words, status=1)
    assert "keeps all outcomes" in t.run("check", "m.pml", "--check", "join", "--property", "safety").stderr


def check_a_full_table_loses_nothing(t):
    """With states this long the table has 256 entries, and the sequence has more than 1,000 inner states to record."""
    t.file("m.pml", "int pad[1000]; byte i; short v;\ninit { atomic { pad[v] = 0; do :: i < 9 -> "
           "if :: v = 2 * v :: v = 2 * v + 1 :: v = v + v fi; i++ :: else -> break od }; assert(v + pad[v] < 512) }")
    joined = t.check("m.pml", "--reduce", "join", "--compiler", "tcc")
    assert joined["states"]["stored"] == 1 + 3 * 512 and joined["events"] < 5000, joined


@large
def check_many_outcomes_resume_in_any_search(t):
    t.file("m.pml", "byte i; short v;\ninit { atomic { skip; do :: i < 40 -> if :: i < 10 -> v = v | 1 << i :: skip "
           ":: skip fi; i++ :: else -> break od }; assert(v < 1024) }")
    for words in [], ["--order", "dfs"], ["--threads", "2"], ["--store", "comback"]:
        answer = t.check("m.pml", "--reduce", "join", *words)
        assert answer["states"]["stored"] == 1 + 3 * 1024, answer


def check_counts_without_the_reduction_stay(t):
    t.file("m.pml", "bit x; init { atomic { skip; if :: skip :: skip fi; if :: skip :: skip fi; x = 1 } }")
    events = [t.check("m.pml", *words)["events"] for words in ([], ["--reduce", "dead"], ["--reduce", "join"])]
    assert events == [5, 5, 2], events
    assert t.check("m.pml", "--reduce", "auto", "--keep-going")["events"] == 5


def check_the_two_self_checks_agree(t):
    t.file("m.pml", "active [2] proctype P() { atomic { skip; if :: skip :: skip fi } }")
    t.check("m.pml", "--check", "join", "--self-check")


if __name__ == "__main__":
    sys.exit(main(globals()))
