#!/usr/bin/env python3
"""The command line, end to end: cairn spin, and what cairn check and trail offer to Spin's users.

    spin.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]

The verdicts are those of Spin 6.5.2. ../promela/scripts.py compares with Spin itself.
"""

import shutil
import subprocess
import sys

from harness import large, main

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
    assert "errors: 0" in said and CUT not in said and t.files() == ["m.pml", "pan"], said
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


def check_constants_in_formulas_are_propositions(t):
    model = "#define N 1\nbyte x; init { x = 1; x = 2; assert(0) }\nltl p { %s }\n"
    assert "errors: 1" in verify(t, model % "<> (x == 1) && [] (N == 1)")
    assert "errors: 0" in verify(t, model % "<> (N == 1)")
    assert "errors: 0" in verify(t, model % (" && ".join(f"(N > 5 -> [] (x < {k}))" for k in range(33))))


def check_finite_violations_need_no_cycle_search(t):
    for formula in ["[] (x < 2) && <> (x == 1)", "(x == 0) U (x == 2)"]:
        for flag in ["-safety", "-bfs", "-a"]:
            said = verify(t, "byte x; init { x = 1; x = 2 }\nltl p { %s }\n" % formula, flag)
            assert "pan:1: assertion violated" in said, said
            assert "trail ends" in t.run("spin", "-t", "m.pml").stdout


def both_ways(t, formula, text):
    """What a formula of -f finds, printed as a claim and given with the model."""
    claim = t.run("spin", "-f", formula)
    assert "one proposition" not in claim.stderr
    printed = verify(t, text + claim.stdout)
    given = t.run("spin", "-f", formula, "-run", t.file("m.pml", text)).stdout
    assert ("errors: 0" in printed) == ("errors: 0" in given), printed + given
    return printed + claim.stderr


@large
def check_formula_is_read_as_by_spin(t):
    assert "pan:1: assertion violated" in both_ways(t, "!([]p)", "#define p x==1\nbyte x = 2; init { x = 3 }\n")
    assert "errors: 0" in both_ways(t, "<> !p", "#define p x<2\nbyte x; init { x = 1 }\n")
    assert "errors: 0" in both_ways(t, "p && q", "#define p x==0 || x==1\n#define q x==1\nbyte x; init { skip }\n")
    assert "errors: 0" in both_ways(t, "<> (!p && true)", "#define p x==2\nbyte x; init { x = 1 }\n")  # !x==2
    for formula in ["<> (c_expr { now.x == 2 } && !p)", r"<> (true /\ !p)"]:
        assert "errors: 1" in both_ways(t, formula, "#define p x==1\nbyte x = 1; init { x = 2 }\n")
    assert "errors: 1" in both_ways(t, "<> {x==1}", "byte x; init { x = 1 }\n")
    flags = "bool p = 1, q, r; init { skip }\n"
    for formula, errors, warns in [("!([](q -> q && r))", 1, True), ("p || q && r", 0, True),
                                   ("(p || q && r)", 1, False), ("q && r || p", 1, False)]:
        said = both_ways(t, formula, flags)
        assert f"errors: {errors}" in said and ("left to right" in said) == warns, said
    for formula in ["", "(((p", "p) && q || r && s", "{p", "p ||" * 9000 + "q && r", "(<>" * 9000 + "p", "p" * 70000]:
        t.run("spin", "-f", formula, status=1)


def check_labels_of_a_trace(t):
    model = "chan c = [1] of { bit }; init { do :: c!1; c?_ od }\ntrace { %s: do :: c!1; c?1 od }\n"
    said = verify(t, model % "accept", "-a")
    assert "cannot check accept labels in a trace" in said and CUT in said, said
    assert "labels in a trace have no effect" in t.run("check", "m.pml", status=3).stderr
    assert "pan:1: non-progress cycle" in verify(t, model % "progress", "-l")
    both = "chan c = [1] of { bit }; init { c!0; accept: do :: c?_ :: c!1 od }\ntrace { c!1 }\nnever { false }\n"
    assert "pan:1: event_trace error" in verify(t, both, "-noclaim", "-a")
    assert "trail ends" in t.run("spin", "-t", "m.pml").stdout


def check_unchecked_trace_is_always_reported(t):
    model = ("chan c = [1] of { bit }; chan d; init { d = c; progress: do :: c!1; c?_ od }\n"
             "trace { do :: d!0; d?0 od }\n")
    for flags in [[], ["-noclaim"], ["-l"]]:
        said = verify(t, model, *flags)
        assert "cannot check trace" in said and CUT in said, said


def check_np_implies_l(t):
    for flags in [[], ["-f"]]:
        assert "pan:1: non-progress cycle" in verify(t, FLIPS, "-DNP", *flags)
    assert "errors: 0" in verify(t, FLIPS, "-DNP", "-a")


def check_cycles_are_searched_after_other_errors(t):
    said = verify(t, "byte x; init { assert(x == 1); accept: do :: x = 1 - x od }\n", "-a", "-e")
    assert "errors: 2" in said and "START OF CYCLE" in t.run("spin", "-t2", "m.pml").stdout, said
    assert "pan:1: accept stutter" in verify(t, "byte x; init { accept: x == 1 }\n", "-a")


def check_words_after_the_model_are_ignored(t):
    done = t.run("spin", "-run", t.file("m.pml", FAILS), "-c0")
    assert "errors: 1" in done.stdout and "'-c0' after the model is ignored" in done.stdout and not done.stderr
    if t.has("cc"):
        t.run("spin", "-a", "m.pml", "-p")
        assert "errors: 1" in pan(t)


def check_rendezvous_is_sent(t):
    verify(t, "chan c = [0] of { byte }; active proctype P() { c!1 } init { c?_; assert(0) }\n", "-c0", "-i")
    assert "Sent 1\t-> queue 1 (c)" in t.run("spin", "-t", "-s", "m.pml").stdout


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


def check_bit_table_is_searched_depth_first(t):
    deep = "byte n; active [24] proctype P() { n++; assert(n < 24) }"
    for words in ([], ["-DNCORE=2"], ["-i"], ["-DNOREDUCE"], ["-c2"]):
        assert "errors: 0" not in verify(t, deep, "-bitstate", "-w14", *words), words
    assert "errors: 0" in verify(t, deep, "-bitstate", "-w14", "-DBFS")


def check_full_bit_table_is_told(t):
    assert "hash factor: 4 (best if > 100.)" in verify(t, FLIPS, "-bitstate", "-k1", "-w3")


def check_macros_of_cc_reach_embedded_c(t):
    t.need("cc")
    t.run("spin", "-a", t.file("m.pml", "c_decl {\n\\#if defined(SAFETY) && _K == 2\n\\#define V 1\n\\#else\n"
                                        "\\#define V 0\n\\#endif\n}\ninit { assert(c_expr { V == 0 }) }\n"))
    assert "errors: 1" in pan(t, "-DSAFETY", "-D_K=2")


def check_pan_keeps_odd_names_and_texts(t):
    t.need("cc")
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


def check_final_state_tells_locations_of_one_name_apart(t):
    t.file("one.h", "x < 1;\n")
    t.file("two.h", "x < 2;\n")
    model = t.file("m.pml", 'byte x = X;\nactive proctype P() {\n#include "two.h"\n#include "one.h"\n}\n')
    for value, file in [(1, "one.h"), (2, "two.h")]:
        said = t.run("spin", f"-DX={value}", model).stdout
        assert f"{file}:1 (state" in said, said


def check_channel_has_its_number_in_the_step_that_creates_it(t):
    model = t.file("m.pml", "chan go = [0] of { bit };\ninit { atomic { run P(); go!1 } }\n"
                            "proctype P() { chan own = [1] of { byte }; atomic { go?1; own!5 } }\n")
    said = t.run("spin", "-s", model).stdout
    assert "Send 5\t-> queue 2 (own)" in said, said


if __name__ == "__main__":
    sys.exit(main(globals()))
