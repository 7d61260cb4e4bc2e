#!/usr/bin/env python3
"""Trails of models that have been edited since.

    edited_models.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import json
import re
import sys
from pathlib import Path

from harness import LOCKS, large, main

NOTE = "the run still leads to its error"

MODEL = """#include "part.h"
byte n; chan c = [1] of { byte };
active [2] proctype P() { byte t; atomic { t = n; say(t) }; n = t + 1; c!t }
init { c?_; c?_; assert(n == LIMIT) }
"""
PART = '#define LIMIT 2\ninline say(v) { printf("read %d\\n", v) }\n'


def statements(t, *words):
    done = t.run("trail", "--json", "-", *words)
    return [[(m["process"], m["statement"].split("(")[0]) for m in s["moves"]]
            for s in json.loads(done.stdout)["counterexample"]["steps"]], done.stderr


def check_edits_of_promela(t):
    for words in [[], ["--reduce", "auto"], ["--ltl", "<> (n == 2)", "--fairness", "weak", "--property", "acceptance"]]:
        t.file("m.pml", MODEL if "--ltl" not in words else MODEL.replace("n == LIMIT", "true"))
        t.file("part.h", PART)
        text = (t.folder / "m.pml").read_text()
        t.run("check", *words[:4], "--trail", "m.trail", "m.pml", status=1)
        before, said = statements(t, "m.pml")
        assert said == ""
        for model, part in [("/* why */\n" + text + "// end\n", PART),
                            (text.replace("; ", ";\n\t").replace("\n", "\r\n"), PART),
                            (text, PART.replace("read %d", "has now seen %d")),
                            (text, "/* new */\n" + PART.replace(" 2", " TWO\n#define TWO 2"))]:
            t.file("m.pml", model)
            t.file("part.h", part)
            note = f"note: m.pml has changed since m.trail was written; {NOTE}\n"
            assert statements(t, "m.pml") == (before, note), (words, model)


def check_the_new_text_is_shown(t):
    t.file("m.pml", MODEL)
    t.file("part.h", PART)
    t.run("check", "m.pml", status=1)
    t.file("m.pml", "\n\n" + MODEL)
    t.file("part.h", PART.replace("read", "saw"))
    done = t.run("trail", "--diagnostics", "json", "m.pml", "m.trail")
    assert "> saw 0" in done.stdout and "(m.pml:6)" in done.stdout, done.stdout
    assert json.loads(done.stderr)["message"] == f"m.pml has changed since m.trail was written; {NOTE}"


def check_another_name_needs_the_same_text(t):
    text = "init { assert(false) }\n"
    t.run("check", t.file("m.pml", text), status=1)
    assert t.run("trail", t.file("copy.pml", text), "m.trail").stderr == ""
    t.error("trail", t.file("copy.pml", "byte x; " + text), "m.trail", says="is not a trail of copy.pml")


def check_another_error_is_refused(t):
    long = " + ".join(["x"] * 150)
    for name, model, old, new, same in [
            ("m.pml", "byte x, y; init { x = 1; assert(%s); assert(y == 0) }", "x == 0", "y == 7", "x/* c */==\n0"),
            ("m.pml", "byte x = 1; init { assert(%s) }", long + " == 0", "!x", long.replace(" ", "") + "==0"),
            ("m.pml", "byte x, i = 2, a[2]; init { x = %s }", "a[i]", "1 / x", "a[ i ]"),
            ("m.pml", "byte x; init { do :: x = 1 - x od } ltl p { <> (%s) }", "x == 7", "x == 8", "x==7"),
            ("m.pml", "byte x; init { do :: x = 1 - x od } never { %s }", "x < 7", "x < 8", "x<7"),
            ("m.dve", "byte x; process P { state s; init s; assert s: %s; trans s -> s {}; } system async;",
             "x == 1", "x == 2", "x==1")]:
        t.run("check", "--trail", "m.trail", t.file(name, model % old), status=1)
        assert NOTE in t.run("trail", t.file(name, model % same), "m.trail").stderr, model
        t.error("trail", t.file(name, model % new), "m.trail", says="ends in another error than")


def check_a_witness_is_no_error(t):
    text = "byte x; init { x = 1 }\n"
    t.run("check", "--reachable", "x == 1", t.file("m.pml", text))
    said = t.run("trail", t.file("m.pml", "/* c */" + text), "m.reachable-1.trail").stderr
    assert said.endswith("the run still reaches its goal\n"), said
    t.error("trail", t.file("m.pml", text.replace("1", "2")), "m.reachable-1.trail", says="does not reach its goal")


def check_paths_may_be_spelled_differently(t):
    (t.folder / "inc").mkdir()
    t.file("inc/part.h", PART)
    t.file("claim.pml", "never { do :: true od }\n")
    t.run("check", "-I", "inc", "--claim-file", "claim.pml", t.file("m.pml", MODEL), status=1)
    t.file("m.pml", MODEL + "/* later */\n")
    assert NOTE in t.run("trail", "-I", "./inc", "--claim-file", "./claim.pml", "m.pml").stderr


def check_claims_of_one_name(t):
    model = Path(t.source) / "tests/faults/symmetry/traps/claims-of-one-name.pml"
    t.run("check", "--trail", "m.trail", model, status=1)
    assert t.run("trail", model, "m.trail").stdout.startswith("violated: never claim never_0 accepts a run")


def check_a_run_that_misses_its_error_is_refused(t):
    t.file("m.pml", MODEL)
    t.file("part.h", PART)
    t.run("check", "m.pml", status=1)
    t.run("spin", "-run", "m.pml")
    for old, new, why in [("n == LIMIT", "n <= LIMIT", "does not end in the error"),
                          ("n = t + 1", "n == 9", "cannot be taken"),
                          ("assert(n == LIMIT)", "n = 1 / (n - 1)", "does not end in the error")]:
        t.file("m.pml", MODEL.replace(old, new))
        done = t.error("trail", "m.pml", "m.trail", says=why)
        assert "is not a trail of m.pml" in done.stderr and NOTE not in done.stderr, done
        assert re.search("is no longer possible|every step is still possible", done.stdout), done
        assert "is not a trail of" in t.run("spin", "-t", "m.pml", status=None).stderr
    t.file("m.pml", MODEL + "/* a comment */\n")
    done = t.run("spin", "-v", "-t", "m.pml")
    assert "assertion violated" in done.stdout and NOTE in done.stdout and not done.stderr, done
    t.error("trail", "-D", "OTHER", "m.pml", "m.trail", says="leave out --define")


RACE = """byte n, done, other;
active [2] proctype P() { byte t, k; select (k : 1 .. 3);
  atomic { if :: other == 9 -> skip :: k == 3 -> t = n fi }; n = t + 1; done++ }
active proctype judge() { if :: other == 8 :: done == 2 -> assert(n == 2) fi }
"""


@large
def check_edits_of_statements_that_are_not_executed(t):
    edits = [("other == 9 -> skip", "other == 9 -> skip :: other == 7 -> n = 1 / n; t = n"),
             ("other == 8", "other == 8 -> assert(other == 3); n = 0"), (":: other == 8", ""),
             ("byte n,", "byte fresh[3], n,"), ("done++ }", "done++; other = 0 }"),
             ("active [2]", "proctype unused() { assert(n == 5) }\nactive [2]")]
    for text, words in [(RACE, []), (RACE, ["--reduce", "auto"]), (RACE, ["--invariant", "done < 2"]),
                        (RACE, ["--ltl", "[] (done < 2)"]),
                        (RACE.replace("n == 2", "true"), ["--ltl", "<> (n == 2)"]),
                        (RACE.replace("n == 2", "true").replace("done++", "done++; do :: k = 4 - k od"),
                         ["--ltl", "<> (done == 2 && n == 2) || <> [] (done < 2)", "--fairness", "weak"])]:
        t.run("check", t.file("m.pml", text), "--trail", "m.trail", *words, status=1)
        before = [move for step in statements(t, "m.pml")[0] for move in step]
        for old, new in edits:
            if old not in text or ("done++" in old and "<>" in str(words)):
                continue
            t.file("m.pml", text.replace(old, new))
            after, said = statements(t, "m.pml")
            assert [move for step in after for move in step] == before and NOTE in said, (words, new)
            assert NOTE in t.run("sim", "m.pml", "--from", "m.trail,0", "--steps", "1", "--seed", "1").stderr
    t.run("check", "--invariant", "x < 2", t.file("m.dve", LOCKS), "--trail", "d.trail", status=1)
    assert NOTE in t.run("trail", t.file("m.dve", LOCKS.replace("trans a", "trans b -> a {}, a")), "d.trail").stderr


def check_edits_before_a_cycle_of_inert_data_or_a_failing_provided_clause(t):
    for text, more in [
            ("bit b, z; active proctype P() { do %s :: b = 1 - b od } ltl f { <> z }", ["--reduce", "auto"]),
            ("byte a[2], i = 2, z; active proctype P() provided (a[i] == 0) { do %s :: i = 0 od }", [])]:
        t.run("check", t.file("m.pml", text % ""), "--trail", "m.trail", *more, status=1)
        assert NOTE in t.run("trail", t.file("m.pml", text % ":: z == 7 -> skip")).stderr


def check_the_step_that_a_fix_makes_impossible(t):
    text = "byte x, y; active proctype P() { x = 1; x < 5; y = 4 / x; y++; assert(y == 0) }"
    t.run("check", t.file("m.pml", text), status=1)
    for old, new, steps, says in [
            ("x < 5", "x < 1", 1,
             "step 2 is no longer possible: P[0]: x < 5\n    it is blocked (m.pml:1): x < 1 is false: x is 1"),
            ("y++", "x++; y++", 3, "P[0] is at another statement: x++"),
            ("y++; ", "", 3, "step 4 is no longer possible: P[0]: y++\n    the model no longer has this statement"),
            ("x = 1", "x = 0", 2, "it is now a model error: division by zero"),
            ("x = 1;", "atomic { x = 1; y = 9 };", 0, "the same step now continues with y = 9"),
            ("y++", "y = 0", 5, "every step is still possible, but the run does not end in the error")]:
        done = t.error("trail", t.file("m.pml", text.replace(old, new)), says="since the model has changed")
        assert says in done.stdout and re.findall(r"(?m)^ +(\d+)  ", done.stdout)[-1] == str(steps), (new, done.stdout)
        assert t.error("trail", "m.pml", "--json", "-").stdout == ""


def check_edits_of_dve(t):
    t.file("m.dve", LOCKS)
    t.run("check", "--invariant", "x < 2", "m.dve", status=1)
    t.file("m.dve", "// two locks\n" + LOCKS.replace("; ", ";\n  "))
    assert NOTE in t.run("trail", "m.dve").stderr
    t.file("m.dve", LOCKS.replace("x + 1", "1"))
    t.error("trail", "m.dve", says="does not end in the error")


def check_edits_of_a_net(t):
    text = (Path(t.source) / "models" / "philosophers.pnml").read_text()
    t.file("m.pnml", text)
    t.run("check", "--property", "deadlock", "m.pnml", status=1)
    before = t.run("trail", "m.pnml").stdout
    moved = re.sub(r"(<place [^>]*[^/]>)", r'\1<graphics><position x="5" y="7"/></graphics><!-- moved -->', text)
    assert moved != text
    done = t.run("trail", t.file("m.pnml", moved))
    assert done.stdout == before and NOTE in done.stderr, done
    t.file("m.pnml", re.sub(r"(?s)<hlinitialMarking>.*?</hlinitialMarking>", "", text))
    t.error("trail", "m.pnml", says="is not a trail of")


def check_trails_of_earlier_formats(t):
    compat, formats = Path(t.source) / "tests" / "compat", set()
    for path in sorted(compat.glob("golden/*/**/*.trail")):
        head = re.match(r"cairn trail (\d)\nmodel \w+ (\S+\.(?:pml|dve))\n", path.read_text())
        model = head and compat / "models" / Path(head[2]).name
        if not head or not model.exists() or (head[1], model.suffix) in formats:
            continue
        same = t.run("trail", t.file(model.name, model.read_text()), path, status=None)
        if same.returncode == 0 and "the run still" not in same.stderr:
            done = t.run("trail", t.file(model.name, model.read_text() + "\n/* later */\n"), path)
            is_known = head[1] >= "6" or re.search(r"^error (invariant|deadlock|invalid)", path.read_text(), re.M)
            is_claim = "\nclaim " in path.read_text()
            note = NOTE if is_known else "the run still" if is_claim else "an error of the same kind"
            note = "the run still replays" if "\nerror none " in path.read_text() else note
            assert done.stdout == same.stdout and note in done.stderr, (path, done)
            formats.add((head[1], model.suffix))
    assert {number for number, _ in formats} == set("12345678"), formats


if __name__ == "__main__":
    sys.exit(main(globals()))
