#!/usr/bin/env python3
"""The command line, end to end: cairn spin, and what cairn check and trail offer to Spin's users.

    spin.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]

The verdicts are those of Spin 6.5.2. ../promela/scripts.py compares with Spin itself.
"""

import shutil
import subprocess
import sys

from harness import main

CUT = "Warning: Search not completed"
FLIPS = "byte x; active proctype P() { do :: x = 1 - x od }\n"
FAILS = 'byte x; init { if :: x = 1 :: x = 2 :: x = 3 fi; printf("case %d\\n", x); assert(x == 0) }\n'


def verify(t, text, *flags):
    return t.run("spin", "-run", *flags, t.file("m.pml", text)).stdout


def pan(t, *flags):
    subprocess.run(["cc", *flags, "-o", "pan", "pan.c"], cwd=t.folder, check=True)
    return subprocess.run(["./pan"], cwd=t.folder, env=t.environment, capture_output=True, text=True, check=True).stdout


def check_claim_restricts_accept_labels(t):
    said = verify(t, "byte x; init { x = 1; x = 2; assert(0); accept: skip }\nltl p { <> (x == 1) }\n")
    assert "errors: 0" in said and CUT not in said and t.files() == ["m.pml"], said
    loops = "byte x; init { x = 1; accept: do :: x = 1 od }\n"
    for claim in ["never { do :: x == 0 od }", "ltl p { <> (x == 1) }"]:
        said = verify(t, loops + claim + "\n")
        assert "errors: 0" in said and CUT not in said, said
    for claim in ["never { do :: true od }", "ltl p { [] (x < 2) }"]:
        assert "pan:1: acceptance cycle" in verify(t, loops + claim + "\n")
        assert "START OF CYCLE" in t.run("spin", "-t", "m.pml").stdout
        assert "errors: 0" in verify(t, loops + claim + "\n", "-safety")
    waits = "byte x; active proctype P() { accept: x == 1 || x == 0 }\nactive proctype Q() { do :: x = 1 - x od }\n"
    assert "pan:1: acceptance cycle" in verify(t, waits + "ltl p { [] (x < 2) }\n")
    assert "errors: 0" in verify(t, waits + "ltl p { [] (x < 2) }\n", "-a", "-f")


def check_formula_that_always_holds_hides_no_error(t):
    holds = "#define N 2\nltl p { [] (N > 0) }\n"
    assert "pan:1: assertion violated" in verify(t, FAILS + holds)
    assert "pan:1: acceptance cycle" in verify(t, "byte x; init { accept: do :: x = 1 - x od }\n" + holds)
    assert "errors: 0" in verify(t, "byte x; init { x == 1 }\n" + holds, "-safety")


def check_cycle_search_leaves_out_end_states(t):
    stuck = "byte x; init { x == 1; %s }\n"
    for text in [stuck % "accept: skip", stuck % "skip" + "ltl p { [] (x < 5) }\n"]:
        said = verify(t, text, "-noclaim", "-a")
        assert "errors: 0" in said and "disabled by -a" in said, said
        assert "pan:1: invalid end state" in verify(t, text, "-noclaim")
    assert "pan:1: invalid end state" in verify(t, stuck % "skip", "-a")


def check_several_cores(t):
    assert "errors: 1" in verify(t, FAILS, "-DNCORE=2")
    assert "errors: 0" in verify(t, FLIPS, "-DNCORE=2")
    assert "errors: 2" in verify(t, FAILS, "-DNCORE=2", "-c2")
    assert "errors: 3" in verify(t, FAILS, "-DNCORE=2", "-e") and "m.pml3.trail" in t.files()


def check_full_bit_table_is_told(t):
    assert "hash factor: 4 (best if > 100.)" in verify(t, FLIPS, "-bitstate", "-k1", "-w3")


def check_macros_of_cc_reach_embedded_c(t):
    if shutil.which("cc"):
        t.run("spin", "-a", t.file("m.pml", "c_decl {\n\\#if defined(SAFETY) && _K == 2\n\\#define V 1\n\\#else\n"
                                            "\\#define V 0\n\\#endif\n}\ninit { assert(c_expr { V == 0 }) }\n"))
        assert "errors: 1" in pan(t, "-DSAFETY", "-D_K=2")


def check_pan_keeps_odd_names_and_texts(t):
    if shutil.which("cc"):
        (t.folder / "i").mkdir()
        t.file("i/n.h", "#define N 1\n")
        name = t.file('a "b??-é.pml', '#include "n.h"\ninit { printf("??/ */ é\\n"); assert(N == 2) }\n')
        t.run("spin", "-E-Ii", "-a", name)
        shutil.rmtree(t.folder / "i")
        assert "errors: 1" in pan(t, "-std=c99") and name + ".trail" in t.files()


def check_claims_from_files(t):
    t.file("m.pml", FLIPS)
    t.file("n", "\nnever { do :: x == 1 -> break :: else od }\n")
    assert "end state in claim reached" in t.run("spin", "-N", "n", "-run", "m.pml").stdout
    assert "spin: n:2, Error" in t.run("spin", "-t", "m.pml").stdout
    assert "acceptance cycle" in t.run("spin", "-F", t.file("f", "<>[](x < 2)\n"), "-run", "m.pml").stdout
    t.run("spin", "-M", "-t", "m.pml")
    assert "m.pml.svg" in t.files()


def check_uerror(t):
    assert "pan:1: boom" in verify(t, 'init { c_code { uerror("boom"); } }\n')


def check_trails(t):
    t.run("check", t.file("m.pml", FAILS), status=1)
    assert t.run("trail", "m.pml", "--quiet").stdout in ["case 1\n", "case 2\n", "case 3\n"]
    t.file("m.pml.trail", "-4:-4:-4\n1:0:0\n")
    assert "verify the model again" in t.error("spin", "-t", "m.pml", status=1, says="written by Spin").stderr


def check_hints(t):
    t.file("m.pml", FLIPS + "ltl p { [] (x < 2) }\n")
    for words, says in [("-a", "--property acceptance"), ("-f", "--fairness weak"), ("-N p", "--claim NAME"),
                        ("-run", "cairn spin"), ("-m1000", "--max-depth"), ("--ltl p", "--claim p")]:
        t.error("check", "m.pml", *words.split(), says=says)
    assert "--store collapse" in t.run("check", "m.pml", "-DCOLLAPSE").stderr


if __name__ == "__main__":
    sys.exit(main(globals()))
