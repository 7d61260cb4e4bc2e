#!/usr/bin/env python3
"""A search proves something only if its embedded C starts as in a fresh run. promela/set_up.py compares with Spin."""

import subprocess
import sys

from harness import large, main

ASSUMPTION = "assuming that the state determines what its C code does"
# With the input 5 the assertion fails. Without input the model has two states.
TANKS = """int size; byte a, b;
active proctype P() {
  c_code { scanf("%d", &now.size); };
end: do :: d_step { a < size -> a++ } :: d_step { b < size -> b++ } :: a + b == 10 -> assert(false) od
}
"""
PORT = "c_decl { int size_once(void); }\n" + TANKS.replace('scanf("%d", &now.size)', "now.size = size_once()")
ONCE = "static int used; int size_once(void) { return used++ ? 0 : 5; }\n"
EARLY = ["--allow-c", "--plan-after", "3", "--ltl", "<> (a < 99)", "--property", "safety"]


def compile_c(t, *words):
    t.need("cc")
    subprocess.run(["cc", *words], cwd=t.folder, check=True)


def library(t, text):
    compile_c(t, "-shared", "-fPIC", "-o", "libpart.so", t.file("part.c", text))
    return ["--link", "./libpart.so"]


def check_input_is_read_once_for_all_properties(t):
    t.file("m.pml", TANKS)
    assert "violated: assertion" in t.run("check", "m.pml", *EARLY, give="5", status=1).stdout
    assert "size: 0 -> 5" in t.run("trail", "m.pml", "m.trail", "--allow-c", give="5").stdout
    assert ASSUMPTION in t.run("check", "m.pml", *EARLY, give="4").stdout


def check_a_formula_with_new_calls_needs_its_own_run(t):
    t.file("m.pml", TANKS + "ltl f { <> c_expr { now.a == 4 } }\n")
    assert "check this property alone" in t.run("check", "m.pml", "--allow-c", give="4", status=3).stdout
    t.run("check", "m.pml", "--allow-c", "--claim", "f", give="4")


def check_only_the_first_of_several_checks_has_the_input(t):
    t.file("m.pml", "// cairn test: --expect violated\n// cairn test:\n" + TANKS)
    said = t.run("test", "m.pml", "--allow-c", give="5", status=3).stdout
    assert "another check may have read its input" in said and "1 passed, 1 failed" in said, said


def check_two_results_in_one_state_prove_nothing(t):
    t.file("m.pml", "int x; active proctype P() { if :: x = 1 :: x = 2 fi;\n"
                    "d_step { x = 0; c_code { now.x = getchar(); } } }")
    assert "two results in the same state" in t.run("check", "m.pml", "--allow-c", give="ab", status=3).stdout
    t.run("check", "m.pml", "--allow-c", give="aa")


@large
def check_an_error_stands_beyond_the_journal(t):
    t.file("m.pml", "int n; active proctype P() { do :: c_code { now.n += getchar() == 'a'; }; assert(n < 300000) od }")
    said = t.run("check", "m.pml", "--allow-c", give="a" * 300000, status=1).stdout
    assert "violated: assertion" in said and "(no counterexample: embedded C that uses" in said, said


@large
def check_a_library_is_reset_or_run_once(t):
    t.file("m.pml", PORT)
    on_heap = ("#include <stdlib.h>\nstatic int *used;\n__attribute__((constructor)) static void begin(void) "
               "{ used = calloc(1, 4); }\nint size_once(void) { return (*used)++ ? 0 : 5; }\n")
    for text in (ONCE, ONCE.replace("static", "static __thread"), on_heap):
        assert t.check("m.pml", *EARLY, *library(t, text), status=1)["error"]["kind"] == "assertion"


@large
def check_a_block_from_an_initial_value_is_external(t):
    t.file("m.pml", 'c_state "int *used" "Hidden" "make()"\nc_decl { int *make(void); }\n' +
           TANKS.replace('scanf("%d", &now.size)', "now.size = (*used)++ ? 0 : 5"))
    t.file("part.c", "#include <stdlib.h>\nint *make(void) { return calloc(1, 4); }\n")
    t.run("check", "m.pml", *EARLY, "--link", "part.c", status=1)


@large
def check_a_block_from_a_local_initialiser_is_external(t):
    t.file("m.pml", 'c_code { char *text; int make(void) { text = strdup("\\5"); return 1; } }\n' +
           TANKS.replace('c_code { scanf("%d", &now.size)',
                         "byte ok = c_expr { (make)() }; c_code { now.size = *text; *text = 0"))
    t.run("check", "m.pml", *EARLY, status=1)


@large
def check_the_environment_and_errno_are_reset(t):
    t.environment["SIZE"] = "5"
    for code in ('now.size = atoi(getenv("SIZE")); *getenv("SIZE") = 0',
                 'now.size = errno == ERANGE ? 0 : 5; errno = ERANGE'):
        t.file("m.pml", "c_decl {\n\\#include <errno.h>\n}\n" + TANKS.replace('scanf("%d", &now.size)', code))
        t.run("check", "m.pml", *EARLY, status=1)
        t.file("twice.pml", '// cairn test: --expect violated\n' * 2 + '#include "m.pml"\n')
        t.run("test", "twice.pml", "--allow-c")
    for code in 'now.x = atoi(getenv("SIZE"))', 'errno = 0; now.x = strtol("5", 0, 10); if (errno) now.x = 0':
        t.file("m.pml", "c_decl {\n\\#include <errno.h>\n}\nint x; init { c_code { %s; }; x++ }\n"
                        "ltl a { <> c_expr { now.x == 6 } }" % code)
        t.run("check", "m.pml", "--allow-c")


@large
def check_a_store_takes_no_sample_of_the_input(t):
    t.file("m.pml", TANKS)
    for store in ("tree", "automaton", "collapse"):
        assert "26 states" in t.run("check", "m.pml", "--allow-c", "--store", store, give="4").stdout
        t.run("check", "m.pml", "--allow-c", "--store", store, give="5", status=1)


@large
def check_fairness_with_slots_in_reserve(t):
    t.file("m.pml", "c_decl { int one(void); }\nbyte n; proctype W() { end: false }\nltl f { <> (n == 100) }\n"
                    "init { c_code { one(); }; do :: n < N -> run W(); n++ :: else -> skip od }")
    words = ["m.pml", "--allow-c", "--fairness", "weak", *library(t, "int one(void) { return 1; }")]
    t.run("check", *words, "-D", "N=100")
    t.run("check", *words, "-D", "N=3", status=1)


@large
def check_a_library_without_state_keeps_its_checkpoints(t):
    t.file("m.pml", PORT.replace("== 10", "== 999"))
    words = ["m.pml", "--allow-c", *library(t, "int size_once(void) { return 200; }")]
    t.run("check", *words, "--plan", "none", "--time", "0.02", "--checkpoint", "run.ck", status=3)
    done = t.run("check", *words, "--resume", "run.ck", "--time", "100")
    assert "40,402 states" in done.stdout and "again" not in done.stderr and ASSUMPTION not in done.stdout, done


@large
def check_each_numbered_trail_has_the_input(t):
    t.file("m.pml", TANKS.replace("== 10", "== 9"))
    t.run("check", "m.pml", "--allow-c", "--all-trails", give="5", status=1)
    trails = list(t.folder.glob("m.run-*.trail"))
    assert len(trails) == 2, trails
    for trail in trails:
        t.run("trail", "m.pml", trail, "--allow-c", give="5")


@large
def check_pan_takes_up_its_bound_within_the_one_search(t):
    t.file("m.pml", 'int size, n; active proctype P() { c_code { scanf("%d", &now.size); };\n'
                    "do :: n++ :: n == size && size > 0 -> skip; assert(false) od }")
    assert "assertion violated" in t.run("spin", "-run", "-m100", "m.pml", give="5").stdout
    assert "max search depth too small" in t.run("spin", "-run", "m.pml", give="0").stdout


@large
def check_each_round_of_a_swarm_has_fresh_linked_files(t):
    t.file("m.pml", PORT.replace("== 10", "== 999").replace("end:", "assert(size == 5); end:"))
    t.run("spin", "-a", "m.pml")
    compile_c(t, "-w", "-o", "pan", "pan.c", t.file("part.c", ONCE))
    said = subprocess.run(["./pan", "-swarm3"], cwd=t.folder, env=t.environment, capture_output=True, text=True).stdout
    assert "errors: 0" in said and " 38 states, stored" in said, said


if __name__ == "__main__":
    sys.exit(main(globals()))
