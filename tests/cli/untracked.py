#!/usr/bin/env python3
"""A search is no proof if steps depend on C memory outside the state. Memory that decides nothing keeps the proof."""

import sys

from foreign import model
from fresh_c import ASSUMPTION, library
from harness import large, main

TILLS = "c_decl { %s }\nactive [2] proctype till() { do :: c_code { %s; }; assert(c_expr { %s }) od }\n"


def depends(t, name, *words, text=None):
    if text is not None:
        t.file("m.pml", text)
        words = ("m.pml", "--allow-c", *words)
    said = t.run("check", "-q", *words, status=3).stdout
    assert "steps depend on C memory outside the state" in said and name in said, (text, said)


def holds(t, text, *words):
    t.file("m.pml", text)
    done = t.run("check", "m.pml", "--allow-c", *words)
    assert ASSUMPTION in done.stdout, (text, done.stdout)
    return done


def check_a_forgotten_counter_is_no_proof(t):
    t.need("cc")
    for limit in 5, 100, 1000, 10000:
        depends(t, "('sold')", text=TILLS % ("static int sold;", "sold++", f"sold < {limit}"))
    depends(t, "changed at m.pml:2", "m.pml", "--allow-c", "--compiler", "tcc")
    assert "errors: 0" in t.run("spin", "-run", "m.pml").stdout


def check_a_counter_for_statistics_keeps_its_proof(t):
    """The walks print nothing."""
    said = holds(t, TILLS % ("static int calls;", "calls++; fputc('@', stderr); putc('@', stdout)", "1"))
    assert 0 < said.stdout.count("@") < 20, said.stdout


@large
def check_the_variable_is_named_wherever_it_is(t):
    t.need("cc")
    counter = "int sold(int n) { static int total; return total += n; }"
    depends(t, "('total')", text=TILLS % (counter, "sold(1)", "sold(0) < 50"))
    text = TILLS % ("int sold(int);", "sold(1)", "sold(0) < 50")
    depends(t, "('total')", *library(t, counter), text=text)
    depends(t, "('total')", "--link", "part.c", text=text)
    depends(t, "'sold'", text=TILLS % ("int calls, sold;", "if (++calls > 20) sold++", "sold < 50"))
    depends(t, "rand()", text=TILLS % ("", "", "rand() % 500 != 0"))


@large
def check_each_kind_of_dependence(t):
    t.need("cc")
    for body in (
            "init { do :: c_code { n++; } :: c_code { n--; } :: assert(c_expr { n < 1000 }) od }",
            "init { do :: atomic { skip; if :: skip; c_code { n++; } :: skip; c_code { n--; } fi };"
            " assert(c_expr { n < 500 }) od }",
            "active proctype Down() { do :: atomic { c_code { n--; }; skip } od }\n"
            "init { do :: atomic { c_code { n++; }; assert(c_expr { n < 500 }) } od }",
            "active proctype Down() { do :: d_step { c_code { n--; }; skip } od }\n"
            "init { do :: d_step { c_code { n++; }; assert(c_expr { n < 500 }) } od }",
            "init { do :: c_expr { n < 100 } -> c_code { n++; } od }",
            "init { do :: c_code { n++; } od }\nltl small { [] c_expr { n < 100 } }",
            "init { do :: c_code { n++; } od }\nnever { do :: c_expr { n == 100 } -> break :: else od }",
            "byte a, b; active [4] proctype Noise() { do :: a = (a + 1) % 50 :: b = (b + 1) % 50 :: skip od }\n"
            "init { do :: c_code { n++; }; if :: c_expr { n == 3000 } -> assert(false) :: else fi od }",
            "init { do :: c_code { n++; if (n == 300) abort(); } od }"):
        depends(t, "('n')", text="c_decl { int n; }\n" + body)
    # No state is reached with two values, and the search sees 1 where a run has 0.
    depends(t, "('n')", "--claim", "done", text="c_decl { int n; }\nbyte a;\nltl done { <> (a == 3) }\n"
            "init { if :: c_code { n = 1; }; a = 1 :: a = 2; skip fi; c_expr { n } -> a = 3 }")


@large
def check_memory_that_the_state_determines_keeps_its_proof(t):
    t.environment["ASAN_OPTIONS"] = "detect_leaks=0"  # a reset loses blocks
    for text in (
            "c_decl { int table[4]; }\nbyte i;\n"
            "proctype P() { do :: i = (i + 1) % 4; assert(c_expr { table[now.i] }) od }\n"
            "init { c_code { for (int k = 0; k < 4; k++) table[k] = 1; }; run P(); run P() }",
            "c_decl { int x; }\nbyte i; init { do :: i < 5 -> i++; c_code { x++; }; assert(c_expr { x == now.i })"
            " :: else -> break od }",
            "c_decl { int *p; }\ninit { do :: c_code { p = malloc(4); *p = 1; }; assert(c_expr { *p });"
            " c_code { free(p); } od }",
            "c_decl { int *p; }\ninit { do :: c_code { p = calloc(1, 4); }; d_step { c_code { ++*p; }; skip };"
            " assert(c_expr { *p == 1 }); atomic { c_code { free(p); }; if :: skip :: skip fi } od }",
            "c_decl { int op; }\nbyte x; init { do :: atomic { if :: c_code { op = 1; } :: c_code { op = 2; } fi;"
            " c_code { now.x = (now.x + op) % 5; } } od }",
            "c_decl { int n; }\nbyte x; active [3] proctype P() { do :: x < 2 -> c_code { n++; }; x++"
            " :: x > 0 -> c_code { n++; }; x-- od }",
            "c_decl { char big[300000]; }\n"
            "init { atomic { c_code { big[7]++; }; if :: skip :: skip fi }; assert(c_expr { big[7] == 1 }) }",
            'c_state "int *p" "Global"\ninit { c_code { now.p = calloc(1, 4); }; assert(c_expr { *now.p == 0 }) }',
            "c_decl { int n; }\ninit { atomic { c_code { n++; }; if :: skip :: skip fi }; assert(c_expr { n == 1 }) }"):
        holds(t, text)


@large
def check_files_and_locks_do_not_hide_it(t):
    """The walks leave the user's files alone."""
    t.need("cc")
    log = 'FILE *f = fopen("log", "a"); fputs("x", f); fclose(f); sold++'
    for work in log, 'if (!kept) kept = fopen("log", "a"); sold++', "time_t t = 0; ctime(&t); sold++":
        depends(t, "'sold'", text=TILLS % ("int sold; FILE *kept;", work, "sold < 500"))
    assert len((t.folder / "log").read_text()) < 20
    t.file("part.c", "#include <assert.h>\n#include <pthread.h>\nstatic pthread_mutex_t m; static int k;\n"
           "void push(void) { pthread_mutex_lock(&m); k++; pthread_mutex_unlock(&m); assert(k < 50); }")
    depends(t, "'k'", "--link", "part.c", text=TILLS % ("void push(void);", "push()", "1"))
    assert "not tested" not in holds(t, TILLS % ("int sold;", log, "1")).stdout
    holds(t, 'c_decl { FILE *f; }\ninit { c_code { f = fopen("log", "w"); }; do :: c_code { fputs("y", f); }'
          " :: break od; c_code { fclose(f); } }")
    assert (t.folder / "log").read_text() == "y"


def untested(t, text, *words):
    t.file("m.pml", text)
    said = t.run("check", "-q", "m.pml", "--allow-c", *words, status=3).stdout
    assert "prevents a test" in said and "'sold'" in said and "c_track" in said, (text, said)


def check_a_change_that_cannot_be_tested_is_no_proof(t):
    t.need("cc")
    text = TILLS % ("int sold;", 'remove("log"); sold++', "sold < 5")
    untested(t, text)
    assert "errors: 0" in t.run("spin", "-run", "m.pml").stdout
    t.file("m.pml", text + 'c_track "&sold" "sizeof sold"')
    t.run("check", "m.pml", "--allow-c", status=1)
    holds(t, TILLS % ("int sold;", 'remove("log"); sold++', "1") + 'c_track "&sold" "sizeof sold" "UnMatched"')


@large
def check_each_kind_of_external_state(t):
    t.need("cc")
    t.file("log", "")
    for work in 'fclose(fopen("log", "r+"))', 'close(open("log", O_RDONLY))', 'fclose(fopen("/dev/null", "r"))':
        untested(t, TILLS % ("int sold;", work + "; sold++", "sold < 500"))
    untested(t, TILLS % ("int sold;", 'fopen("log", "r"); sold++', "sold < 500"))
    t.file("part.c", "_Thread_local int depth; void enter(void) { depth = 1; }")
    untested(t, TILLS % ("int sold; void enter(void);", "enter(); sold++", "sold < 500"), "--link", "part.c")
    for body in ("init { do :: SELL; assert(c_expr { sold < 5 }) od }",
                 "init { again: SELL; assert(c_expr { sold < 5 }); goto again }",
                 "init { if :: SELL :: skip fi; assert(c_expr { sold }) }",
                 "init { c_code { sold = 1; }; do :: SELL od }",
                 "proctype P() { SELL }\ninit { do :: run P(); _nr_pr == 1 od }",
                 "active proctype P() { SELL }\ninit { skip }"):
        untested(t, "c_decl { int sold; }\n" + body.replace("SELL", 'c_code { remove("log"); sold++; }'))


@large
def check_a_setup_from_a_file_keeps_its_proof(t):
    t.file("data", "abcd")
    read = 'c_code { fd = open("data", O_RDONLY); }; c_code { read(fd, table, 4); close(fd); }'
    text = ("c_decl { char table[4]; int fd; }\nbyte i;\n"
            "proctype P() { do :: c_code { now.i = (now.i + 1) % 4; }; assert(c_expr { table[now.i] }) od }\n")
    for start in (f"init {{ {read}; run P(); run P() }}", f"init {{ atomic {{ i = 1; {read}; run P() }} }}",
                  f"init {{ d_step {{ i = 1; {read} }}; run P() }}",
                  f"proctype Setup() {{ {read}; run P() }}\ninit {{ run Setup() }}"):
        for compiler in "auto", "tcc":
            holds(t, text + start, "--compiler", compiler)


@large
def check_a_tracked_pointer_does_not_hide_it(t):
    t.need("cc")
    depends(t, "'n'", text='c_decl { char *name = "a"; int n; }\nc_track "&name" "sizeof name"\nbit alarm;\n'
            "init { do :: c_code { now.alarm = ++n > 30; } od }\nltl safe { [] !alarm }")


def check_a_model_in_c(t):
    t.need("cc")
    step = "s.x = (s.x + 1) %% 3; if (++calls != %d) cairn_next(out, 0, &s);"
    for promise in "", " | CAIRN_THREAD_SAFE":
        for at in 1000, 0:
            text = model(step % at, before="static volatile unsigned calls;")
            t.file("m.c", text.replace("CAIRN_MODEL_ABI", "CAIRN_MODEL_ABI" + promise))
            if at > 0:
                depends(t, "('calls')", "m.c")
            else:
                assert ASSUMPTION in t.run("check", "m.c").stdout
    t.file("m.c", model())
    assert "assuming" not in t.run("check", "m.c").stdout


def check_a_proof_with_unmatched_memory_says_so(t):
    text = TILLS % ("int sold;", "sold++", "sold < 5") + 'c_track "&sold" "sizeof sold" "UnMatched"'
    assert '"UnMatched" memory' in holds(t, text).stdout
    assert t.check("m.pml", "--allow-c")["c_outside_state"]


if __name__ == "__main__":
    sys.exit(main(globals()))
