#!/usr/bin/env python3
"""Embedded C: initial states that may differ from Spin's, and large memory outside the state."""

import re
import subprocess
import sys

from harness import large, main

OPTIONS = ["m.pml", "--allow-c", "--compiler", "tcc", "--force"]

# Declarations, the locals of the initial process P, and a condition that holds in Cairn's initial state.
K = 'c_state "int k" "Global" "7"\n'
DIFFERENT = [
    (K + 'c_state "int l" "Local P" "now.k"', "", "c_expr { PP->l == 7 }"),
    (K, "int l = c_expr { now.k };", "l == 7"),
    (K + 'c_code { int get(void) { return now.k; } }\nc_state "int l" "Local P" "get()"', "",
     "c_expr { PP->l == 7 }"),
    ('c_decl {\n\\#define GET now.k\n}\n' + K, "int l = c_expr { GET };", "l == 7"),
    ('c_state "int u" "Hidden" "3"\nc_state "int l" "Local P" "u"', "", "c_expr { PP->l == 3 }"),
    ('byte g = 2;\nc_state "int k" "Global" "now.g++"', "byte l = g;", "l == 3"),
    ('byte g = 2;\nc_state "int k" "Global" "now.g"\nc_state "int l" "Local P" "now.g++"', "", "c_expr { now.k == 2 }"),
    ('c_state "int k" "Global" "0"\nc_state "int l" "Local P" "now.k++"', "", "c_expr { now.k == 1 }"),
    ('c_decl { int u, *to = &u; }\nc_state "int k" "Global" "u = 4"\nc_state "int l" "Local P" "*to"', "",
     "c_expr { PP->l == 4 }"),
    ('c_code { int next(void) { static int n; return ++n; } }\nc_state "int k" "Global" "next()"\n'
     'c_state "int l" "Local P" "next()"', "", "c_expr { now.k == 1 }"),
    ('c_decl {\n\\#include "get.h"\n}\nc_state "int k" "Global" "u = 4"\nc_state "int l" "Local P" "get()"', "",
     "c_expr { PP->l == 4 }"),
]
SAME = [
    (K + 'c_state "int l" "Local P" "5"', "", "c_expr { PP->l + now.k == 12 }"),
    (K + "byte g = 2;", "byte l = g;", "l == 2"),
    (K, "int l; l = c_expr { now.k };", "l == 7"),
    ('byte g = 2;\nc_state "int k" "Global" "now.g == 2"', "byte l = g;", "l == 2 && c_expr { now.k == 1 }"),
    ('c_state "int k" "Global" "0"\nc_state "int l" "Local P" "now.k + 1"', "", "c_expr { PP->l == 1 }"),
    (K + 'c_code { int get(void) { return now.k; } int five(void) { return 5; } }\n'
     'c_state "int l" "Local P" "five()"', "", "c_expr { PP->l == 5 }"),
    ('c_decl { typedef struct { int a; } Cell; }\n'
     'c_code { Cell *cell(void) { Cell *c = malloc(sizeof *c); return c; } }\n'
     'c_state "Cell *p" "Global" "cell()"\nc_state "Cell *q" "Local P" "cell()"', "", "c_expr { now.p != PP->q }"),
    (K + 'c_state "int l" "Local Q" "now.k"\nproctype Q() { assert(c_expr { PQ->l == 7 }) }', "run Q();", "true"),
]


def write(t, declarations, start, condition):
    t.file("get.h", "static int u;\nstatic int get(void) { return u; }\n")
    t.file("m.pml", f"{declarations}\nactive proctype P() {{ {start} assert({condition}) }}\n")


def check_a_start_that_differs_from_spins_is_not_verified(t):
    for case in DIFFERENT:
        write(t, *case)
        answer = t.check(*OPTIONS, status=3)
        assert "before those of global c_state" in answer["unchecked"][0], (case, answer)
    write(t, K + "byte x;", "int l = c_expr { now.k }; x = l;", "true")
    for words in (["--property", "safety"], ["--reduce", "auto"], ["--ltl", "<> (x == 7)"], ["--reachable", "x == 7"],
                  ["--reachable", "x == 8"]):
        assert "Spin's initial state" in t.run("check", *OPTIONS, *words, status=3).stdout, words


def check_independent_initial_values_are_verified(t):
    t.environment["ASAN_OPTIONS"] = "detect_leaks=0"  # the models free nothing
    for case in SAME:
        write(t, *case)
        assert t.run("check", *OPTIONS, status=None).returncode == 0, case


@large
def check_those_starts_are_the_ones_that_differ_in_spin(t):
    t.need("spin")
    t.need("cc")
    for case in DIFFERENT + SAME:
        write(t, *case)
        for command in ["spin", "-a", "m.pml"], ["cc", "-w", "-DSAFETY", "-o", "pan", "pan.c"], ["./pan", "-w10"]:
            done = subprocess.run(command, cwd=t.folder, capture_output=True, text=True, timeout=120, check=False)
            assert done.returncode == 0, (case, done.stdout, done.stderr)
        assert f"errors: {int(case in DIFFERENT)}" in done.stdout, (case, done.stdout)


# Each call of the C code prints a mark.
LARGE = """c_decl { static char big[5000000]; static unsigned at; }
int n;
active proctype P() { do :: n < 4000 -> c_code { big[at++ * 4099u % sizeof big]++; fputc('@', stderr); }; n++
  :: else -> break od; assert(false) }
"""


def check_replays_with_large_memory_keep_to_the_time(t):
    """The search and the confirmation make all calls. The other replays copy the memory, and are cut short."""
    t.file("m.pml", LARGE)
    done = t.run("check", *OPTIONS, "--time", "0.5", status=1)
    assert "a limit was reached before all steps were shown" in done.stderr
    assert 2 * 4000 <= done.stderr.count("@") < 5 * 4000, done.stderr.count("@")
    assert re.search(r"^events 12002$", (t.folder / "m.trail").read_text(), re.MULTILINE)


if __name__ == "__main__":
    sys.exit(main(globals()))
