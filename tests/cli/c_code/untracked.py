#!/usr/bin/env python3
"""A search is no proof if a step changes C memory outside the state, unless that is declared "UnMatched"."""

import sys

from foreign import model
from fresh_c import ASSUMPTION, library
from harness import large, main

TILLS = "c_decl { %s }\nactive [2] proctype till() { do :: c_code { %s; }; assert(c_expr { %s }) od }\n"
RETRIES = "_Thread_local int retries; int may_retry(void) { return ++retries < 3; }"
CLIENT = "c_decl { int may_retry(void); }\nbool b; init { do :: c_code { now.b = may_retry(); }; assert(b) od }\n"


def changes(t, name, *words, text=None):
    if text is not None:
        words = (t.file("m.pml", text), "--allow-c", *words)
    done = t.run("check", "-q", *words, status=3)
    assert "steps change C memory outside the state" in done.stdout and name in done.stdout, (text, done.stdout)
    assert "warning" not in done.stderr, done.stderr


def holds(t, text, *words):
    return t.run("check", "-q", t.file("m.pml", text), "--allow-c", *words).stdout


def check_a_forgotten_counter_is_no_proof(t):
    t.need("cc")
    changes(t, "('sequence')", text=TILLS % ("unsigned short sequence;", "sequence++", "sequence != 0"))
    changes(t, "(at m.pml:2)", "m.pml", "--allow-c", "--compiler", "tcc")
    as_spin = t.run("spin", "-run", "m.pml")
    assert "errors: 0" in as_spin.stdout and "c_track" in as_spin.stdout + as_spin.stderr


def check_statistics_must_be_declared(t):
    t.need("cc")
    text = TILLS % ("int calls;", "calls++", "1")
    changes(t, "('calls')", text=text)
    said = holds(t, text + 'c_track "&calls" "sizeof calls" "UnMatched"')
    assert ASSUMPTION in said and '"UnMatched" memory' in said, said
    assert t.check("m.pml", "--allow-c")["c_outside_state"]


def check_a_change_that_is_undone_counts(t):
    """One call in the middle of the search sets the flag, and the next clears it."""
    t.need("cc")
    changes(t, "('big')", text="c_decl { char big[1 << 20]; }\nbyte i;\n"
            "init { for (i : 1 .. 200) { c_code { big[700000] = now.i == 101; } } }")


def check_an_initial_value_may_fill_a_table(t):
    text = ("c_decl { int table[4]; int fill(void) { for (int k = 0; k < 4; k++) table[k] = 1; return 1; } }\n"
            "byte i; active proctype P() { do :: i = (i + 1) %% 4; assert(c_expr { table[now.i] }) od }\n%s")
    assert holds(t, text % 'c_state "int ready" "Hidden" "fill()"') == "verified: no error in 8 states (exact)\n"
    changes(t, "c_track", text=text % "init { c_code { fill(); } }")  # P may read the table before that


@large
def check_thread_local_variables_of_linked_code(t):
    t.need("cc")
    link = ["--link", t.file("part.c", RETRIES)]
    changes(t, "a thread-local variable", *link, text=CLIENT.replace("assert(b)", "skip"))
    changes(t, "a thread-local variable", *link, text=CLIENT)
    tracked = CLIENT + 'c_decl { extern _Thread_local int retries; }\nc_track "&retries" "sizeof retries"'
    t.run("check", t.file("m.pml", tracked), "--allow-c", *link, status=1)
    assert '"UnMatched" memory' in holds(t, tracked.replace("assert(b)", "b = 0") + ' "UnMatched"', *link)


@large
def check_the_variable_is_named_wherever_it_is(t):
    t.need("cc")
    counter = "int sold(int n) { static int total; return total += n; }"
    changes(t, "('total')", text=TILLS % (counter, "sold(1)", "sold(0) < 50"))
    text = TILLS % ("int sold(int);", "sold(1)", "sold(0) < 50")
    changes(t, "('total')", *library(t, counter), text=text)
    changes(t, "('total')", "--link", "part.c", text=text)
    changes(t, "rand()", text=TILLS % ("", "", "rand() % 500 != 0"))
    changes(t, "rand()", *library(t, "#include <stdlib.h>\nint sold(int n) { return n * rand(); }"), text=text)
    changes(t, "a thread-local variable", *library(t, RETRIES), text=CLIENT)
    changes(t, "'sold'", text=TILLS % ("int sold;", 'remove("log"); sold++', "sold < 500"))


@large
def check_a_block_that_outlives_its_step(t):
    t.need("cc")
    link = library(t, "#include <stdlib.h>\nint *make(void) { return calloc(1, 4); } void drop(int *p) { free(p); }")
    text = ('c_decl { int *make(void); void drop(int *); }\nc_state "int *p" "Global"\n'
            "init { c_code { now.p = %s; }; do :: c_code { ++*now.p; }; assert(c_expr { *now.p < 50 }) od }")
    changes(t, "(the heap)", text=text % "calloc(1, 4)")
    changes(t, "(the heap)", *link, text=text % "make()")
    early = t.file("m.pml", (text % "now.p").replace('"Global"', '"Global" "make()"'))
    assert "cannot see" in t.run("check", early, "--allow-c", *link, status=3).stdout
    holds(t, TILLS % ("int *make(void); void drop(int *);", "drop(make())", "1"), *link)


def check_memory_that_the_c_library_keeps(t):
    t.need("cc")
    for keeper, start, step in [
            ("pthread_setspecific", "pthread_key_create(&key, 0)",
             "long n = (long)pthread_getspecific(key) + 1; pthread_setspecific(key, (void *)n); return n < 3;"),
            ("mmap", "count = mmap(0, 4, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANON, -1, 0)",
             "return ++*count < 3;")]:
        link = library(t, "#include <pthread.h>\n#include <sys/mman.h>\npthread_key_t key; int *count;\n"
                       "__attribute__((constructor)) static void start(void) { %s; }\n"
                       "int may_retry(void) { %s }" % (start, step))
        assert f"{keeper}() keeps" in t.run("check", t.file("m.pml", CLIENT), "--allow-c", *link, status=3).stdout


def check_errno_is_named(t):
    t.need("cc")
    changes(t, "(errno, ", text=TILLS % ("", "errno = ERANGE", "1"))
    holds(t, TILLS % ("", "errno = ERANGE; errno = 0", "1"))


@large
def check_every_property_loses_its_proof(t):
    t.need("cc")
    text = "c_decl { int n; }\nbit b; init { do :: c_code { now.b = ++n > 30; } od }\n"
    for words in ["--ltl", "[] !b"], ["--ltl", "[] <> !b"], ["--reachable", "b"], ["--order", "dfs"]:
        changes(t, "('n')", *words, text=text)


def check_a_model_in_c(t):
    t.need("cc")
    step = "s.x = (s.x + 1) % 3; if (++calls != 1000) cairn_next(out, 0, &s);"
    for promise, words in ("", []), (" | CAIRN_THREAD_SAFE", ["--threads", "2"]):
        for kind, name in ("volatile", "('calls')"), ("_Thread_local", "a thread-local variable"):
            text = model(step, before=f"static {kind} unsigned calls;")
            changes(t, name, t.file("m.c", text.replace("CAIRN_MODEL_ABI", "CAIRN_MODEL_ABI" + promise)), *words)
    assert "assuming" not in t.run("check", t.file("m.c", model())).stdout


if __name__ == "__main__":
    sys.exit(main(globals()))
