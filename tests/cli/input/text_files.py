#!/usr/bin/env python3
"""The command line, end to end: text files as editors save them, and formulas in other notations.

    text_files.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import subprocess
import sys

from harness import large, main

DVE = """byte x; // grüß
process P { state a; init a; assert a: x < 3;
  trans a -> a { guard x < 5; effect x = x + 1; }; }
system async;
"""
PROMELA = """#include "n.h"
#define UP(v) \\
  v++
byte x;
active proctype P() { do :: x < 5 -> UP(x); assert(x < N) od }
"""
NET = """<?xml version="1.0" encoding="UTF-8"?>
<pnml xmlns="http://www.pnml.org/version-2009/grammar/pnml">
<net id="n" type="http://www.pnml.org/version-2009/grammar/ptnet"><page id="g">
<place id="p"><initialMarking><text>2</text></initialMarking></place><transition id="t"/>
<arc id="a" source="p" target="t"/></page></net></pnml>
"""
HOA = 'HOA: v1\nStates: 1\nStart: 0\nAP: 1 "x < 9"\nAcceptance: 1 Inf(0)\n--BODY--\nState: 0 {0}\n[0] 0\n--END--\n'
OLD_TRAIL = """cairn trail 3
model 074f5e9f4612cb5b m.dve
initial 0
events 3
0 0
0 0
0 0
error assertion 0 after
end
"""

FORMS = {
    "bom": lambda text: text.encode("utf-8-sig"),
    "utf-16": lambda text: text.replace("UTF-8", "UTF-16").encode("utf-16"),
    "utf-16-be": lambda text: ("\ufeff" + text.replace("UTF-8", "UTF-16BE")).encode("utf-16-be"),
    "crlf": lambda text: text.replace("\n", "\r\n").encode(),
    "notepad": lambda text: text.replace("\n", "\r\n").rstrip().encode("utf-16"),
    "no last newline": lambda text: text.rstrip().encode(),
    "blank lines": lambda text: (text + "\n  \n\n").encode(),
}


def save(t, files, form):
    for name, text in files.items():
        (t.folder / name).write_bytes(form(text))


@large
def check_models_and_their_trails(t):
    """The trail of the clean files replays on every form, and the reverse."""
    cases = [({"m.dve": DVE}, []), ({"m.pml": PROMELA, "n.h": "#define N 3\n"}, []),
             ({"c.dve": DVE.replace("assert a: x < 3;", ""), "c.hoa": HOA}, ["--claim", "c.hoa"])]
    save(t, {"m.pnml": NET}, str.encode)
    if t.run("info", "m.pnml", status=None).returncode == 0:
        cases.append(({"m.pnml": NET}, ["--property", "deadlock"]))
    for files, words in cases:
        model = next(iter(files))
        save(t, files, str.encode)
        clean = t.check(model, *words, "--trail", "clean.trail", status=1)
        trail = (t.folder / "clean.trail").read_text()
        for name, form in FORMS.items():
            save(t, {**files, "saved.trail": trail}, form)
            answer = t.check(model, *words, "--trail", "other.trail", status=1)
            assert (answer["states"], answer["error"]) == (clean["states"], clean["error"]), (model, name)
            assert (t.folder / "other.trail").read_text() == trail, (model, name)
            assert "the run still" not in t.run("trail", model, "saved.trail").stderr, (model, name)
        for name in ["clean.trail", "other.trail"]:
            (t.folder / name).unlink()


def check_trails_of_a_release_hash_the_bytes(t):
    """This trail holds the hash of the model's bytes with CR LF and no last newline, as the releases wrote it."""
    (t.folder / "m.dve").write_bytes(DVE.replace("\n", "\r\n").rstrip().encode())
    assert t.run("trail", "m.dve", t.file("m.trail", OLD_TRAIL)).stderr == ""
    for pipe in ["-", "/dev/stdin"]:
        done = subprocess.run([t.cairn, "trail", pipe, "m.trail"], input=(t.folder / "m.dve").read_bytes(),
                              cwd=t.folder, env=t.environment, capture_output=True, timeout=60, check=False)
        assert done.returncode == 0 and done.stdout.startswith(b"violated: assertion"), (pipe, done)
    t.file("m.dve", DVE.replace("< 5", "< 2"))
    t.error("trail", "m.dve", "m.trail", says="is not a trail of")


def check_suites_and_extensions(t):
    t.file("M.DVE", DVE)
    t.check("M.DVE", status=1)
    suite = "model\tm\tM.DVE\nrun\tr\t--store full\n"
    clean = t.run("bench", "--list", t.file("s.tsv", suite)).stdout
    for name, form in FORMS.items():
        save(t, {"s.tsv": suite}, form)
        assert t.run("bench", "--list", "s.tsv").stdout == clean != "", name


def check_lookalikes_are_named(t):
    for name, text, says in [("m.dve", DVE.replace("byte x", "byte\u00a0x"), "no-break space"),
                             ("m.dve", DVE.replace("x + 1", "x \u2013 1"), "dash"),
                             ("m.pml", "init {\u00a0skip }", "no-break space"),
                             ("m.pml", "init { printf(\u201ca\u201d) }", "curly quote")]:
        assert says in t.run("check", t.file(name, text), status=2).stderr, says
    (t.folder / "m.dve").write_bytes(DVE.encode("utf-16")[:-1])
    t.error("check", "m.dve", says="UTF-16")
    for encoding in "utf-16-le", "utf-16-be":
        t.error("check", t.file("m.dve", DVE.encode(encoding)), says="UTF-16 without a byte order mark")


def check_other_notations_of_formulas(t):
    def automaton(formula):
        return t.run("automaton", formula, "--format", "hoa").stdout.split("States:")[1]

    for ours, *others in [("[](a -> <>b)", "G(a -> F b)", "□(a → ◇b)", "[](a\u00a0->\u00a0<>b)"),
                          ("[]<>!a", "GF !a", "G(F(¬a))"), ("a U (b && X c)", "a U (b∧○c)")]:
        assert all(automaton(other) == automaton(ours) for other in others), ours
    assert '"G" "F"' in automaton("G U F")
    for formula in ["GFa", "G(a & b)"]:
        assert "one proposition" in t.run("automaton", formula).stderr, formula
    assert "cat FILE" in t.run("automaton", t.file("f.ltl", "[]a\n")).stderr
    for name in ["a.HOA", "a.txt"]:
        assert automaton(t.file(name, HOA)) == automaton(t.file("a.hoa", HOA))
    t.check(t.file("m.dve", DVE.replace("assert a: x < 3;", "")), "--ltl", "◇□(x == 5)")


if __name__ == "__main__":
    sys.exit(main(globals()))
