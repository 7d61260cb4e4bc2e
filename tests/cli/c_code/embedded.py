#!/usr/bin/env python3
"""The command line, end to end: C text in Promela models.

    embedded.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import json
import re
import shutil
import subprocess
import sys

from harness import huge, large, main

COMPILERS = ["tcc"] + (["cc"] if shutil.which("cc") else [])

# Three steps of Promela, then one of C that crashes.
CRASHES = """c_decl { \\#include <stdlib.h>
\\#include <string.h>
\\#include <unistd.h>
\\#include <sys/mman.h>
static volatile int zero; static int *volatile nowhere; static char *volatile block; }
c_code {
  static int deep(volatile char *before) { volatile char here[4096]; here[0] = before ? before[0] : 0; return deep(here) + here[1]; }
  static void beyond(void) {
    char name[] = "/tmp/cairn-XXXXXX"; int file = mkstemp(name); unlink(name);
    volatile char *at = mmap(0, 4096, PROT_READ, MAP_SHARED, file, 0); close(file); zero = at[0];
  }
}
byte x;
active proctype P() { do :: x < 3 -> x++ :: else -> break od; c_code %s }
"""
# What the step is, and the signal that is in the sentence.
WAYS = {
    "null": ("{ *nowhere = 1; }", "SIGSEGV"),
    "wild": ("{ *(int *volatile)0xDEAD0000DEAD0000u = 1; }", "SIGSEGV"),
    "stack": ("{ zero = deep(0) * 0; }", "SIGSEGV"),
    "divide": ("{ now.x = 7 / zero; }", "SIGFPE"),
    "abort": ("{ abort(); }", "SIGABRT"),
    "assert": ("{ assert(now.x == 4); }", "SIGABRT"),
    "file": ("{ beyond(); }", "SIGBUS"),
    "free": ("{ block = malloc(24); free(block); free(block); }", "SIGABRT"),
    "free-large": ("{ block = malloc(4000); free(block); free(block); }", "SIGABRT"),
    "free-other": ("{ block = calloc(1, 64); free(block + 16); }", "SIGABRT"),
    "exit": ("{ exit(0); }", "SIGABRT"),
    "at-once": ("{ _exit(0); }", "SIGABRT"),
    "print": ('{ printf("%s", (char *)1); }', "SIGSEGV"),
    "bounds": ("{ block = malloc(40); memset(block, 1, 48); free(block); }", "SIGABRT"),
    "precondition": ("[now.x == 4] { now.x = 0; }", "the precondition of c_code is false: now.x == 4"),
}


@large
def check_each_crash_is_an_error_with_a_way(t):
    t.environment["ASAN_OPTIONS"] = "detect_leaks=0"  # a text that crashed gives nothing back
    t.environment.pop("MALLOC_PERTURB_", None)  # the C library then writes over the mark of memory that is free
    for name, (step, says) in WAYS.items():
        if name == "free-other" and t.is_sanitized():
            continue  # the sanitizer sees it first, and ends the program
        t.file(name + ".pml", CRASHES % step)
        for compiler in COMPILERS:
            how = ["--allow-c", "--compiler", compiler]
            answer = t.check(name + ".pml", *how, "--keep-going", status=1)
            assert answer["error"]["kind"] == "model-error" and answer["error"]["length"] == 8, (name, compiler, answer["error"])
            assert answer["errors"] == 1 and answer["states"]["stored"] == 8, (name, compiler, answer)
            done = t.run("trail", name + ".pml", name + ".trail", *how)
            assert says in done.stdout and "x: 2 -> 3" in done.stdout, (name, compiler, done.stdout)
            # What is given back twice does not get to the C library, which would say so itself.
            assert name == "free-other" or not re.search("free\\(\\)|invalid pointer", done.stderr), (name, compiler, done.stderr)
            done = t.run("check", name + ".pml", "--allow-c", "--order", "dfs" if compiler == "tcc" else "bfs", status=1)
            assert says in done.stdout, (name, compiler, done.stdout)


@large
def check_memory_of_c(t):
    """What is no mistake: memory that the library gave, none, and the four functions through pointers."""
    t.file("m.pml", """c_decl { \\#include <string.h>
struct functions { void *(*malloc)(size_t); void (*free)(void *); }; }
byte x;
active proctype P() {
  c_code {
    struct functions by = { malloc, free };
    char *a = strdup("seven"), *b = by.malloc(8), *c = calloc(2, 4), *d = realloc(0, 3);
    memcpy(d, "abc", 3); memcpy(b, a, 6);
    d = realloc(d, 100000); a = realloc(a, 10);
    now.x = strcmp(a, "seven") == 0 && strcmp(b, "seven") == 0 && memcmp(d, "abc", 3) == 0 && c[7] == 0 && calloc((size_t)-1, 8) == 0 && malloc((size_t)-1) == 0;
    by.free(a); by.free(b); free(c); free(d); free(0);
  };
  assert(x == 1)
}
""")
    for compiler in COMPILERS:
        assert t.check("m.pml", "--allow-c", "--compiler", compiler)["states"]["stored"] == 4


def check_what_runs_beside_is_refused(t):
    for call in "fork()", "system(now.s)", "signal(2, 0)", "kill(1, 9)", "execv(0, 0)":
        t.file("m.pml", "byte s;\nactive proctype P() { c_code { %s; } }" % call)
        t.error("check", "m.pml", "--allow-c", says="embedded C may not call " + call[:call.index("(")])


@large
def check_an_endless_loop_meets_the_limit(t):
    for text in "c_code { for (;;) ; }", "c_expr { endless() }", "d_step { x = 1; c_code { for (;;) ; } }":
        t.file("m.pml", "c_code { static int endless(void) { for (;;) ; return 1; } }\nbyte x;\nactive proctype P() { do :: x < 3 -> x++ :: else -> break od; %s }" % text)
        for compiler in COMPILERS:
            answer = t.check("m.pml", "--allow-c", "--compiler", compiler, "--time", "1", status=3)
            assert answer["verdict"] == "inconclusive", (text, answer)


def check_prints_go_to_standard_error(t):
    t.file("m.pml", """active proctype P() { c_code { printf("one %d\\n", 1); puts("two"); Printf("three\\n"); } }""")
    for compiler in COMPILERS:
        done = t.run("check", "m.pml", "--allow-c", "--compiler", compiler, "--json", "-")
        assert json.loads(done.stdout)["states"]["stored"] == 3 and "one 1\ntwo\nthree\n" in done.stderr, done.stderr


@large
def check_memory_that_is_not_tracked_is_found(t):
    """One text with a counter of C that steps read: it depends on the order, unless it is tracked."""
    text = """c_decl { static int calls; }
%s
byte x;
active [2] proctype P() { c_code { calls = (calls + 1) %% 5; now.x = calls; } }
"""
    t.file("wrong.pml", text % "")
    t.file("right.pml", text % 'c_track "&calls" "sizeof(int)"')
    for compiler in COMPILERS:
        done = t.run("check", "wrong.pml", "--allow-c", "--compiler", compiler, "--self-check", status=3)
        assert "two calls give different successors" in done.stderr, done.stderr
        assert t.check("right.pml", "--allow-c", "--compiler", compiler, "--self-check")["states"]["stored"] == 7


UNMATCHED = """c_decl { int log[4]; int n; }
c_track "log" "sizeof(log)" "UnMatched"
c_track "&n" "sizeof(int)" "UnMatched"
byte x, y;
active proctype A() { do :: x < 3 -> atomic { x++; c_code { log[now.x] = now.x + 10*now.y; n++; } } :: else -> break od; assert(y %s) }
active proctype B() { byte t; do :: y < 3 -> y++ :: c_expr { n > 1 } -> c_code { n--; PB->t = log[2] %% 7; } :: y == 3 -> break od }
"""


@large
def check_unmatched_memory_belongs_to_the_first_visit(t):
    """Figures of dfs are those of Spin's verifier, whatever the store; each state is expanded with the bytes of one visit."""
    t.file("m.pml", UNMATCHED % "< 4")
    for order, events in ("dfs", 441), ("bfs", 461):
        how = ["m.pml", "--allow-c", "--order", order]
        ways = [["--store", s] for s in ("full", "tree", "collapse", "automaton", "comback", "compact")]
        for way in [*ways, ["--forget", "cache"], ["--forget", "cache", "--store", "comback:cache=0"],
                    *(["--compiler", c] for c in COMPILERS)] + ([["--forget", "in-degree"]] if order == "bfs" else []):
            answer = t.check(*how, *way, status=3 if "compact" in way else 0)
            assert (answer["states"]["visited"], answer["events"]) == (232, events), (way, answer["states"], answer["events"])
    t.error("check", "m.pml", "--allow-c", "--checkpoint", "x.save", says='models with "UnMatched" memory')


def check_unmatched_memory_stays_when_a_state_is_expanded(t):
    """The first event leads to the same state with other bytes, with which the second one could not be."""
    t.file("m.pml", """c_decl { int n; }
c_track "&n" "sizeof(int)" "UnMatched"
byte x;
active proctype P() { do :: c_code { n = 7; } :: c_expr { n == 0 } -> x = 2; break od }
""")
    for order in "dfs", "bfs":
        t.check("m.pml", "--allow-c", "--order", order, "--invariant", "x < 2", status=1)


@large
def check_trails_of_unmatched_memory_replay(t):
    """The error depends on such bytes, so that another visit would not have it."""
    for text in UNMATCHED % "!= 1 || c_expr { n < 2 }", UNMATCHED % "!= 2 || c_expr { log[2] != 12 }", UNMATCHED % "< 3":
        t.file("m.pml", text)
        for way in ["dfs"], ["bfs"], ["random"], ["dfs", "--store", "tree"], ["bfs", "--store", "comback"]:
            t.check("m.pml", "--allow-c", "--compiler", "tcc", "--order", *way, status=1)
            t.run("trail", "m.pml", "m.trail", "--allow-c", "--compiler", "tcc")
    t.file("m.pml", UNMATCHED % "< 4" + "ltl p { [] (y < 3 || c_expr { n < 3 }) }")
    assert "violated" in t.run("check", "m.pml", "--allow-c", status=1).stdout
    t.run("trail", "m.pml", "m-2.trail", "--allow-c")


@large
def check_a_variable_may_have_the_name_of_a_function(t):
    t.file("m.pml", "c_decl { int log, read[9], time; }\nbyte x;\n"
                    'c_track "&log" "sizeof log" c_track "read" "sizeof read" c_track "&time" "sizeof time"\n'
                    "active proctype P() { c_code { log = 3; read[8] = 4; time = 5; now.x = log + read[8] + time; }; assert(x == 12) }")
    for compiler in COMPILERS:
        assert t.check("m.pml", "--allow-c", "--compiler", compiler)["verdict"] == "verified"


@large
def check_channels_that_only_the_command_line_names(t):
    """They have no place in the state then, but a number."""
    t.file("m.pml", """typedef T { byte a; chan q = [1] of { byte } };
chan c = [2] of { byte }; chan e[2] = [1] of { byte }; T t[2];
byte x;
active proctype P() { c!1; e[1]!3; t[1].q!4; c?x }
""")
    right = "c_expr { now.c == 1 && now.e[0] == 2 && now.e[1] == 3 && now.t[0].q == 4 && now.t[1].q == 5 }"
    for compiler in COMPILERS:
        t.check("m.pml", "--allow-c", "--compiler", compiler, "--invariant", right)


@large
def check_reductions_say_that_they_do_nothing(t):
    t.file("m.pml", "byte x;\nactive [2] proctype P() { byte k; k = 1; c_code { now.x = 1; } }")
    for text, says in ("por", "--reduce por has no effect"), ("merge", "--reduce merge has no effect"), ("por,edge-lean", "--reduce por has no effect"):
        assert says in t.run("check", "m.pml", "--allow-c", "--reduce", text).stderr, text
    for text in "auto", "none", "edge-lean":
        assert t.run("check", "m.pml", "--allow-c", "--reduce", text).stderr == "", text


@large
def check_included_files_are_part_of_the_model(t):
    """A header of the user's may change: then so has the model of a trail."""
    t.file("outer.h", '#include "inner.h"\n')
    t.file("inner.h", "#define LIMIT 5\n")
    t.file("m.pml", """c_decl { \\#include "outer.h"
}
byte x;
active proctype P() { do :: c_expr { now.x < LIMIT } -> x++ od }
""")
    t.run("check", "m.pml", "--allow-c", "--invariant", "x < 4", status=1)
    t.run("trail", "m.pml", "m.trail", "--allow-c")
    for name, text, states in ("inner.h", "#define LIMIT 6\n", 13), ("outer.h", '#include "inner.h"\n#define MORE\n', 11):
        t.file("inner.h", "#define LIMIT 5\n")
        t.file(name, text)
        assert t.check("m.pml", "--allow-c", "--no-deadlock")["states"]["stored"] == states, name
        assert "m.pml has changed" in t.run("trail", "m.pml", "m.trail", "--allow-c").stderr


def check_a_compiler_that_crashes_is_no_crash(t):
    """libtcc ends by a signal where a structure is compared with a number."""
    t.file("m.pml", "byte x;\nactive proctype P() { c_expr { now == 4 } -> x = 1 }")
    for compiler in COMPILERS:
        t.error("check", "m.pml", "--allow-c", "--compiler", compiler, says="m.pml")


def check_hidden_globals_are_variables_of_c(t):
    t.file("m.pml", """typedef Pair { byte a[2] };
hidden int n = 4; hidden Pair pairs[2]; hidden unsigned few : 2;
c_code { static void add(int k) { n += k; } }
active proctype P() {
  n++; pairs[1].a[1] = 9;
  c_code { add(pairs[1].a[1]); few = 7; };
  c_expr { n == 14 };
  assert(n == 14 && few == 3)
}""")
    for compiler in COMPILERS:
        done = t.run("check", "m.pml", "--allow-c", "--compiler", compiler)
        assert "verified: no error in 7 states" in done.stdout and "warning" not in done.stderr, done.stderr


# Ways to get the address of an int into now.p: declarations, the C code, and that int in Promela.
ADDRESSES = [
    ("", "now.p = &(((P0 *)_this)->x);", "x"),
    ("", "now.p = &((P0 *)_this)->x;", "x"),
    ("", "now.p = & /* */ ((struct P0 *) _this) -> x;", "x"),
    ("", "now.p = &((const P0 *)(void *)_this)->x;", "x"),
    ("", "now.p = &((P0 *)(_this))->x;", "x"),
    ("", "now.p = &((P0 *)_this)[0].x;", "x"),
    ("", "now.p = ((P0 *)_this)->a;", "a[0]"),
    ("", "P0 *me = (P0 *)_this; now.p = &me->x;", "x"),
    ("c_code { P0 *keep(P0 *me) { now.p = &me->x; return me; } }", "keep((P0 *)_this)->a[0] = 0;", "x"),
    ("c_code { P0 *keep(P0 *me) { now.p = &me->x; return me; } }", "(void)(keep)((P0 *)_this)->_pid;", "x"),
    ("c_code { int *own(void) { return &((P0 *)_this)->x; } }", "now.p = own();", "x"),
    ("c_decl {\n\\#define AT(e) &e\n}", "now.p = AT(((P0 *)_this)->x);", "x"),
    ("c_decl {\n\\#define AT(name) &P ## name->x\n}", "now.p = AT(A);", "x"),
    ("c_decl {\n\\#define AT(name) &P /**/ ## name->x\n}", "now.p = AT(A);", "x"),
    ("int g;\nc_decl {\n\\#define OF now.\nint unused;\n}", "now.p = &OF g;", "g"),
    ("c_decl {\n\\#include <at.h>\n}", "now.p = AT(PA->x);", "x"),
    ("", "now.p = &_Generic(0, int: PA->x);", "x"),
    ("", "now.p = (int *)PA->cells;", "cells[0].v"),
    ("typedef Row { Cell cells[2] }; Row rows[2];", "now.p = (int *)now.rows[1].cells;", "rows[1].cells[0].v"),
    ("hidden int h;", "now.p = &(h);", "h"),
    ("hidden int h[2];", "now.p = h + 1;", "h[1]"),
    ("hidden Cell h[2];", "now.p = (int *)h;", "h[0].v"),
    ("hidden int h;\nc_decl {\n\\#define AT &h\n}", "now.p = AT;", "h"),
]


def address_model(declarations, code, variable):
    """Its one error is the last assertion, and only if a write through the pointer reaches the variable."""
    return f"""typedef Cell {{ int v }};
c_state "int *p" "Global"
{declarations}
active proctype A() {{
  int x, a[2]; Cell cells[2];
  c_code {{ {code} }};
  {variable} = 3; c_code {{ *now.p += 4; }};
  assert({variable} != 7)
}}
"""


@large
def check_a_pointer_reaches_its_variable(t):
    t.file("at.h", "#define AT(e) &e\n")
    for way in ADDRESSES:
        t.file("m.pml", address_model(*way))
        done = t.run("check", "m.pml", "--allow-c", "--compiler", "tcc", status=None)
        assert done.returncode == 1 and "!= 7" in done.stdout, (way, done.stdout, done.stderr)


@large
def check_other_files_reach_variables(t):
    t.need("cc")
    (t.folder / "headers").mkdir()
    t.file("headers/at.h", "#define AT(e) &e\n")
    t.file("m.pml", address_model("c_decl {\n\\#include <at.h>\n}", "now.p = AT(PA->x);", "x"))
    assert "!= 7" in t.run("check", "m.pml", "--allow-c", "-I", "headers", status=1).stdout
    t.file("add.c", "extern int h;\nvoid add(void) { h += 4; }\n")
    t.file("m.pml", "hidden int h;\nc_decl { void add(void); }\n"
           "active proctype P() { c_code { h = 3; }; c_code { add(); }; assert(h != 7) }")
    assert "!= 7" in t.run("check", "m.pml", "--allow-c", "--link", "add.c", status=1).stdout


# C text beside `hidden int h`, and code that sets that variable to 5.
SAME_NAME = [
    ("c_decl { typedef struct S { int h; } S; }\nc_state \"S s\" \"Global\"", "now.s.h = 1; h = 5;"),
    ("c_decl { struct h { char a, *h; }; }", "struct h s, *p = &s; p->h = 0; h = 5;"),
    ("c_code { int twice(int h) { return 2 * h; } }", "h = twice(2) + 1;"),
    ("c_decl { typedef char T; int first(T *h); }\nc_code { void set(void) { h = 5; } }", "set();"),
    ("c_decl {\n\\#define T h\n}", "T = 5;"),
    ("c_code { extern int h; void set(void) { h = 5; } }", "set();"),
    ("c_decl { extern int g, h; }", "h = 5;"),
    ("c_decl { int g, h; }", "h = 5;"),
    ("", "extern int h; h = 5;"),
    ("", "{ char *h = 0; } h = 5;"),
    ("", "enum { A = (5) }; int n = 0; for (int h = 0; h < A; h++) n++; h = n;"),
    ("c_state \"int h\" \"Local P\"", "PP->h = 5; goto h; h: h = PP->h;"),
]
# Here C has an `h` of its own, or an `index`, which the library declares too.
OWN_NAME = [
    ("c_decl { char a, h; }", "h = 5;"),
    ("c_code { int *h; }", "h = 0;"),
    ("c_code { static int a[2] = {1, 2}, h; }", "h = 5;"),
    ("c_code { int (*h)(void); }", "h = 0;"),
    ("c_decl { enum { g = 1, h }; }", "(void)h;"),
    ("c_decl { struct { int a; } h; }", "h.a = 5;"),
    ("c_decl { typedef int h; }", "h a = 5;"),
    ("c_decl {\n\\#define h 5\n}", "(void)h;"),
    ("c_state \"char h\" \"Hidden\"", "h = 5;"),
    ("", "int a, *index = &a; *index = 5;"),
    ("", "for (int index = 0; index < 5; index++) (void)index;"),
    ("c_decl { struct S { int index; } s, *p = &s; }", "p->index = 5;"),
    ("c_code { int get(int *index) { return *index; } }", ";"),
]


def hidden_model(declarations, code, value):
    name = "index" if "index" in declarations + code else "h"
    return (f"hidden int {name};\n{declarations}\n"
            f"active proctype P() {{ atomic {{ c_code {{ {code} }}; assert({name} != {value}) }} }}\n")


@large
def check_c_may_reuse_the_name_of_a_hidden_global(t):
    for ways, value in (SAME_NAME, 5), (OWN_NAME, 0):
        for way in ways:
            t.file("m.pml", hidden_model(*way, value))
            done = t.run("check", "m.pml", "--allow-c", "--compiler", "tcc", status=None)
            assert done.returncode == 1 and f"!= {value}" in done.stdout, (way, done.stdout, done.stderr)
            assert ("C has its own" in done.stderr) == (value == 0), (way, done.stderr)
    t.file("m.pml", "hidden byte h[2] = 3;\nactive proctype P() { assert(c_expr { UCHAR_MAX * h[1] == 765 }) }")
    t.check("m.pml", "--allow-c")


@large
def check_names_that_c_reserves(t):
    t.file("m.pml", """typedef union { byte signed, errno };
union struct; byte EOF, unix, isspace;
active proctype P() { bit case, stdin; struct.signed = 1; c_code { now.isspace = 2; memcpy(&now, &now, 0); PP->stdin = 1; };
  assert(isspace == 2 && struct.signed == 1 && stdin) }""")
    for compiler in COMPILERS:
        assert t.check("m.pml", "--allow-c", "--compiler", compiler)["verdict"] == "verified"
    t.file("m.pml", "bit x;\nbyte EOF;\nactive proctype P() {\nc_code { now.EOF = 1; } }")
    t.error("check", "m.pml", "--allow-c", says="m.pml:2")


@large
def check_probes_leave_untracked_memory_to_its_search(t):
    """The counter follows the main search alone, which fires each of its 3 * 30 * 31 * 31 steps of C once."""
    t.file("m.pml", """c_decl { static int fired; }
byte done;
active [3] proctype P() { byte i; end: do :: d_step { i < 30; i++; c_code { fired++; } } od }
active proctype Q() { timeout; c_code { fprintf(stderr, "fired %d\\n", fired); } }""")
    done = t.run("check", "m.pml", "--allow-c", "--plan", "auto", "--plan-after", "100", "--json", "-", status=3)
    assert json.loads(done.stdout)["plan"]["probes"] > 0 and "('fired')" in json.loads(done.stdout)["reason"]
    assert re.findall(r"fired (\d+)", done.stderr)[-1] == str(3 * 30 * 31 * 31), done.stderr


@large
def check_unmatched_memory_gets_a_probe(t):
    """Its error is an answer, but its end is not: in the second model only breadth-first search keeps n == 1."""
    tracked = 'c_decl { int n; }\nc_track "&n" "sizeof(int)" "UnMatched"\n'
    how = ["m.pml", "--allow-c", "--plan", "auto", "--plan-after", "2000", "--time", "1"]
    t.file("m.pml", tracked + """byte done;
active [6] proctype P() { byte i; do :: i < 20 -> c_code { n++; }; i++ :: else -> break od; done++ }
active proctype Q() { done == 6; assert(c_expr { n < 120 }) }""")
    assert t.check(*how, status=1)["plan"]["probes"] == 1
    t.run("trail", "m.pml", "m.trail", "--allow-c")
    t.file("m.pml", tracked + """active proctype P() {
  short i;
  if :: skip; c_code { n = 2; } :: c_code { n = 1; } fi;
  if :: c_expr { n == 1 } -> do :: i < 2000 -> i++ :: else -> assert(false) od :: else fi
}""")
    t.check("m.pml", "--allow-c", "--order", "dfs")
    assert t.check(*how, status=1)["plan"]["probes"] == 1


def check_a_condition_cannot_wait(t):
    t.file("m.pml", "int c, m;\nactive proctype P() { c_expr { spin_cond_wait(&now.c, &now.m) } }")
    t.error("check", "m.pml", "--allow-c", says="call it in c_code")
    t.file("m.pml", "int c, m;\nc_code { int waits(void) { return spin_cond_wait(&now.c, &now.m); } }\n"
           "active proctype P() { end: c_expr { waits() } }")
    assert "call it in c_code" in t.run("check", "m.pml", "--allow-c", status=1).stdout


def check_a_lone_quote_hides_no_code(t):
    prose = "\\#if 0\nit's unused\n\\#endif\n"
    t.file("m.pml", f"int x;\nc_code {{\n{prose}void f(void) {{ now.x = 1; }}\n{prose}}}\n"
           "active proctype P() { c_code { f(); }; assert(x == 1) }")
    t.check("m.pml", "--allow-c")


@large
def check_initial_values_of_an_instance(t):
    model = 'int g;\nc_state "int k" "Local P" "%s"\n%s proctype P() { assert(c_expr { PP->k != 2 }) }\n'
    for starter in ("active", "init { run P() }"):
        t.file("m.pml", model % ("7 / now.g", starter))
        assert "SIGFPE" in t.run("check", "m.pml", "--allow-c", status=1).stdout
        assert "SIGFPE" in t.run("trail", "m.pml", "m.trail", "--allow-c").stdout
    counter = 'c_decl { int n = 1; int next(void) { return ++n; } }\nc_track "&n" "sizeof n"\n'
    for value, n in [("++n", 2), ("next()", 2), ("(*next) ()", 2), ("n <<= 1", 2), ("n = 2", 2),
                     ("(n <= 1) + (n == 1)", 1)]:
        for starter in ("active", "init { run P() }"):
            t.file("m.pml", counter + model.replace("!= 2", f"== 2 && n == {n}") % (value, starter))
            assert "warning" not in t.run("check", "m.pml", "--allow-c", "--compiler", "tcc").stderr, value
    t.file("m.pml", model % ("now.g", "active proctype Q() { g = 2; g = 0; end: false } init { run P() }"))
    for order in "model", "reverse":
        t.check("m.pml", "--allow-c", "--order", "dfs", "--reduce", "edge-lean", "--action-order", order, status=1)


def check_what_stays_accepted(t):
    t.file("m.pml", "byte v, w;\ninline set(v) { c_code { now.w = v; } }\ninit { set(3); assert(w == 3) }")
    assert "Spin leaves embedded C" in t.run("check", "m.pml", "--allow-c", "--spin").stderr
    t.file("m.pml", "inline set(v) { c_code { Pinit->v = 1; } }\ninit { byte v, w; set(w); assert(v == 1) }")
    t.check("m.pml", "--allow-c", "--spin")


def holds_and_fails(t, text, condition, *options):
    """The model is verified with this condition in place of HOLDS, and violated with its negation."""
    for sign, status in ("", 0), ("!", 1):
        t.file("m.pml", text.replace("HOLDS", f"{sign}({condition})"))
        done = t.run("check", "m.pml", "--allow-c", *options, status=None)
        assert done.returncode == status and "warning" not in done.stderr, (text, done.stdout, done.stderr)
    assert "assertion" in done.stdout
    t.run("trail", "m.pml", "m.trail", "--allow-c", "--compiler", "tcc")


@large
def check_initial_processes_start_once(t):
    """What their initial values do to untracked memory and the heap is part of the initial state."""
    t.environment["ASAN_OPTIONS"] = "detect_leaks=0"  # the model frees nothing
    for compiler in COMPILERS:
        holds_and_fails(t, """c_decl { int n; int *cell(void) { int *p = malloc(sizeof *p); *p = ++n; return p; } }
c_state "int *p" "Local P" "cell()"
c_state "int others" "Local P" "now._nr_pr"
active [3] proctype P() { assert(HOLDS); end: false }
""", "c_expr { n == 3 && *PP->p == PP->_pid + 1 && PP->others == *PP->p }", "--compiler", compiler)
    holds_and_fails(t, """c_decl { int n; }
c_state "int k" "Local P" "++n"
byte left = 40;
proctype Q() { if :: left > 0 -> left--; run Q() :: else fi; end: false }
active proctype P() { run Q(); timeout; assert(HOLDS) }
""", "c_expr { n == 1 && PP->k == 1 }", "--compiler", "tcc")
    # A simulation lays the model of the trail out again, for all processes. It must break the negated assertion too.
    t.run("sim", "m.pml", "--allow-c", "--from", "m.trail,0", "--steps", "200", status=1)


def check_an_initial_value_can_change_globals(t):
    holds_and_fails(t, """typedef T { byte f[2] = 1 };
T t[2]; short g = 5; bit b; hidden int h = 2;
c_decl { static int prepare(void); }
c_code { static int prepare(void) { now.t[1].f[1] += 2; now.g -= 7; now.b = 3; return h++; } }
c_state "int k" "Global" "prepare()"
active proctype P() { short l; l = g; assert(HOLDS) }
""", "t[0].f[1] == 1 && t[1].f[1] == 3 && l == -2 && b == 1 && h == 3 && c_expr { now.k == 2 }", "--compiler", "tcc")


def check_an_initial_value_can_start_more_processes(t):
    holds_and_fails(t, """byte wanted = 1, n;
c_state "int k" "Local P" "now.wanted = 4"
proctype P() { end: false }
init { byte i; do :: i < wanted -> run P(); i++ :: else -> break od; assert(HOLDS) }
""", "_nr_pr == 5", "--compiler", "tcc", "--self-check")


# Declarations of the members a and b.
MEMBERS = ["unsigned a : 3, b", "unsigned b, a : 3", "unsigned a : 3, : 2, b : WIDTH", "int a : 4; int b", "struct { int a, b; }",
           "PAIR(a, b)", "BOTH", "int a __attribute__((aligned(16))), b", "union { int a; char c; }; short b"]


@large
def check_every_member_of_a_c_state_is_stored(t):
    macros = "c_decl {\n\\#define WIDTH 2\n\\#define PAIR(x, y) int x, y\n\\#define BOTH int a, b\n}\n"
    for i, members in enumerate(MEMBERS):
        scope, at = ("Global", "now.") if i % 2 else ("Local P", "PP->")
        t.file("m.pml", macros + f"""c_state "{members}" "{scope}"
active proctype P() {{ do :: c_code {{ {at}a = ({at}a + 1) % 5; }} :: c_code {{ {at}b = !{at}b; }} od }}""")
        for compiler in COMPILERS if i < 2 else ["tcc"]:
            assert t.check("m.pml", "--allow-c", "--compiler", compiler)["states"]["stored"] == 10, members
    holds_and_fails(t, 'c_state "unsigned a : 2, b : 3" "Local P" "PP->_pid + 4"\nactive [2] proctype P() { assert(HOLDS) }',
                    "c_expr { PP->a == 0 && PP->b == PP->_pid + 4 }", "--compiler", "tcc")


# What `#include <h.h>` reads beside `hidden int h`. Each get() returns that variable.
GET = "static int get(void) { return h; }\n"
HEADERS = ["int h;\n" + GET, "extern int h;\n" + GET, "int h = 3;\n" + GET, "typedef int T;\nT h;\n" + GET,
           "#define DECLARE(x) int32_t x;\nDECLARE(h)\n" + GET, "#if 0\nchar h;\n#else\nint h;\n#endif\n" + GET,
           "#define ALL int h; " + GET + "ALL\n", "#define CAT(a, b) a##b\nint CAT(, h);\n" + GET,
           '#define NAME "inner.h"\n#include NAME\n', "#include <inner.h>\n", "int h;\nchar other;\n" + GET]


@large
def check_a_hidden_global_is_one_variable(t):
    (t.folder / "headers").mkdir()
    t.file("headers/inner.h", HEADERS[0])
    t.file("m.pml", """hidden int h, other;
c_code {
\\#include <h.h>
}
active proctype P() { h = 7; other = 1; assert(c_expr { get() } != 7) }""")
    for header, compiler in [(header, "tcc") for header in HEADERS] + [(HEADERS[-1], COMPILERS[-1])]:
        t.file("headers/h.h", header)
        done = t.run("check", "m.pml", "--allow-c", "-I", "headers", "--compiler", compiler, status=1)
        assert "!= 7" in done.stdout and "own 'h'" not in done.stderr, (header, done.stderr)
        assert ("own 'other'" in done.stderr) == ("other" in header), (header, done.stderr)


@large
def check_the_compiler_may_bring_names(t):
    t.need("cc")
    (t.folder / "far").mkdir()
    t.file("far/far.h", "int h;\nstatic void set(void) { now.x = h; }\n")
    t.environment["CPATH"] = str(t.folder / "far")
    model = "hidden int h; int x;\n%s\nactive proctype P() { h = 7; c_code { set(); }; assert(x != 7) }"
    t.file("get.c", "int h;\nint get(void) { return h; }\n")
    t.file("use.c", "extern int h;\nint get(void) { return h; }\n")
    uses = "c_code { %s int get(void); void set(void) { now.x = get(); } }"
    for text, options in [("c_code {\n\\#include <far.h>\n}", []), ("", ["--link=-Dset()=now.x=h"]),
                          (uses % "extern int h;", ["--link", "get.c"]), (uses % "", ["--link", "use.c"])]:
        t.file("m.pml", model % text)
        assert "!= 7" in t.run("check", "m.pml", "--allow-c", *options, status=1).stdout, text


def check_a_function_has_the_locals_of_its_caller_only(t):
    for frame in "PP", "((P0 *)_this)":
        text = f"""c_code {{ void set(void) {{ {frame}->x = 1; }} int me(void) {{ return {frame}->_pid; }} }}
active proctype P() {{ byte x; c_code {{ set(); }}; assert(x == 1) }}
active proctype Q() {{ byte y; STEP }}"""
        holds_and_fails(t, text.replace("STEP", "assert(HOLDS)"), "c_expr { me() == 1 }", "--compiler", "tcc")
        t.file("m.pml", text.replace("STEP", "c_code { set(); }; assert(y == 0)"))
        assert "locals of P in a step of another process" in t.run("check", "m.pml", "--allow-c", "--compiler", "tcc", status=1).stdout


def check_a_function_counts_the_claim_as_spin_does(t):
    t.file("m.pml", "c_code { int count(void) { return now._nr_pr; } }\nnever { do :: true od }\n"
           "active proctype P() { assert(c_expr { count() } == 1) }")
    t.check("m.pml", "--allow-c")
    t.check("m.pml", "--allow-c", "--spin", status=1)


# Declarations, a first step, what it makes true, and whether a checkpoint can hold that.
RESUMED = [
    ("", "now.x = 1;", "now.x == 1", True),
    ('c_state "int k" "Local P" "2"', "PP->k++;", "PP->k == 3", True),
    ('c_decl { int k, table[2] = {4, 5}; }\nc_track "&k" "sizeof k"', "k = 1;", "table[k] == 5", True),
    ("c_decl { int k; }", "k = 1;", "k == 1", False),
    ('c_state "int *p" "Global"', "now.p = &now.x;", "now.p == &now.x", False),
    ('c_state "int *p" "Global" "&now.x"', ";", "now.p == &now.x", False),
    ('c_state "char *p" "Local P"', 'PP->p = strdup("a");', "*PP->p == 97", False),
    ('c_decl { char a[] = "a"; }\nc_state "char *p" "Hidden" "strdup(a)"', "*p = 1;", "*p == 1", False),
    ("", 'setenv("CAIRN_TEST_FLAG", "1", 1);', 'getenv("CAIRN_TEST_FLAG") != 0', False),
]


@large
def check_a_resumed_search_has_the_memory_of_its_c(t):
    t.environment["ASAN_OPTIONS"] = "detect_leaks=0"  # the models free nothing
    for declarations, step, condition, is_held in RESUMED:
        t.file("m.pml", f"""int x; short n;
{declarations}
active proctype P() {{ c_code {{ {step} }}; do :: n < 30000 -> n++ :: else -> break od; assert(!c_expr {{ {condition} }}) }}""")
        how = ["check", "m.pml", "--allow-c", "--compiler", "tcc", "--force"]
        saved = t.run(*how, "--time", "0.02", "--checkpoint", "run", status=3)
        resumed = t.run(*how, "--resume", "run", status=1)
        assert "assertion" in resumed.stdout, (declarations, resumed.stdout)
        assert ("will start the search again" in saved.stderr) == ("starts again" in resumed.stderr) != is_held, declarations
        (t.folder / "run").unlink()


def check_a_checkpoint_knows_the_headers_of_other_folders(t):
    (t.folder / "headers").mkdir()
    t.file("headers/last.h", "#define LAST 30000\n")
    t.file("m.pml", "c_decl {\n\\#include <last.h>\n}\nshort n;\ninit { do :: c_expr { now.n < LAST } -> n++ :: else -> break od }")
    how = ["check", "m.pml", "--allow-c", "-I", "headers", "--compiler", "tcc"]
    t.run(*how, "--time", "0.02", "--checkpoint", "run", status=3)
    assert "again" not in t.run(*how, "--resume", "run").stderr
    t.file("headers/last.h", "#define LAST 3\n")
    t.error(*how, "--resume", "run", says="other headers")


def check_every_spelling_of_pasting_is_seen(t):
    for paste in ("##", "\\#\\#"):
        t.file("m.pml", f"byte g;\nc_decl {{\n\\#define JOIN(a, b) a {paste} b\n}}\n"
                        "init { c_code { JOIN(no, w).g = 1; }; assert(g == 0) }")
        assert t.check("m.pml", "--allow-c", status=1)["error"]["kind"] == "assertion", paste


def check_a_hidden_c_state_initialises_the_hidden_global(t):
    """As in Spin, the initial value of a definition in C does not."""
    for declaration, value in (('c_state "int h" "Hidden" "4"', 4), ("c_decl { int h = 4; }", 2)):
        t.file("m.pml", f"hidden int h = 2;\n{declaration}\ninit {{ assert(h == {value}) }}")
        assert t.check("m.pml", "--allow-c")["verdict"] == "verified", declaration


def check_a_digraph_includes_a_header(t):
    t.need("cc")
    t.file("set.h", "static void set(void) { now.g = 1; }\n")
    t.file("m.pml", "byte g;\nc_code {\n%:include <set.h>\n}\ninit { c_code { set(); }; assert(g == 0) }")
    assert t.check("m.pml", "--allow-c", "--compiler", "cc", status=1)["error"]["kind"] == "assertion"


def instructions(t, name):
    """Of a whole search, the compilers' own processes aside."""
    run = subprocess.run(["valgrind", "--tool=callgrind", "--callgrind-out-file=/dev/null", t.cairn, "check", name, "--allow-c", "--compiler", "cc",
                          "--reduce", "none", "--no-deadlock"], cwd=t.folder, env=t.environment, capture_output=True, text=True, timeout=120, check=True)
    return int(re.search(r"Collected : (\d+)", run.stderr)[1])


@huge
def check_what_a_step_of_c_costs(t):
    """A model whose steps are short pieces of C beside the same in Promela: instructions, which no other process disturbs."""
    t.need("cc")
    t.need("valgrind")
    text = "active [3] proctype P() { byte k; do :: d_step { k < 25 -> %s } :: d_step { k == 25; %s } od }"
    t.file("plain.pml", text % ("k++", "k = 0"))
    t.file("c.pml", text % ("c_code { PP->k++; }", "c_code { PP->k = 0; }"))
    ratio = instructions(t, "c.pml") / instructions(t, "plain.pml")
    assert ratio < 1.3, ratio


if __name__ == "__main__":
    sys.exit(main(globals()))
