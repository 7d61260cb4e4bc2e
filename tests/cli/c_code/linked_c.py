#!/usr/bin/env python3
"""Linked C keeps its own names, cannot end the process with a pass, and its headers are found."""

import os
import signal
import subprocess
import sys

from foreign import COUNT, model
from fresh_c import compile_c, library
from harness import HANG_SECONDS, large, main

HEADERS = "".join(f"#include <{name}.h>\n" for name in
                  "err error pthread signal stdio stdlib sys/syscall sys/wait threads unistd".split())
THIRD_CALL = """c_decl { extern int calls; void work(void); }
c_track "&calls" "sizeof calls"
active [3] proctype P() { c_code { work(); } }
"""
WORDS = '(char *[]){"true", 0}'
ENDINGS = ["exit(0)", "_exit(0)", "_Exit(0)", "quick_exit(0)", "abort()", 'err(0, "a")', 'errx(0, "a %d", 1)',
           'error(256, 0, "a")', "pthread_exit(0)", "thrd_exit(0)", "syscall(SYS_exit_group, 0)",
           "syscall(SYS_exit, 0)", 'execl("/bin/true", "true", (char *)0)', 'execlp("true", "true", (char *)0)',
           f'execv("/bin/true", {WORDS})', f'execvp("true", {WORDS})', f'execve("/bin/true", {WORDS}, 0)',
           "daemon(1, 1)", "raise(SIGTERM)", "raise(SIGPIPE)", "kill(getpid(), SIGINT)",
           "pthread_kill(pthread_self(), SIGUSR1)", "sigqueue(getpid(), SIGTERM, (union sigval){0})", "stop(0)"]
ENDED = "calls exit or abort"
NO_VERDICT = "ends the process, so there is no verdict"


def ending_in_third_call(*endings):
    """The variable WAY of the environment selects one."""
    cases = "".join(f"case {i}: {ending}; break;\n" for i, ending in enumerate(endings))
    return (HEADERS + "int calls; void (*volatile stop)(int) = exit;\n"
            'void work(void) { if (++calls == 3) switch (atoi(getenv("WAY"))) {\n' + cases + "} }\n")


def each_way(t, ways):
    for i in ways:
        t.environment["WAY"] = str(i)
        yield ENDINGS[i]


def check_a_library_keeps_its_own_names(t):
    """They are also those of the C library, and of one that Cairn uses. Its constructor calls one."""
    t.file("m.pml", "c_decl { int send(int), step(void), ZSTD_versionNumber(void), inner(void); }\n"
           "init { assert(c_expr { send(1) == 2 && step() == 3 && ZSTD_versionNumber() == 4 && rand() == 5 });\n"
           "assert(c_expr { inner() == 18 }) }")
    link = library(t, "int optind = 6, early;\nint send(int n) { return n + 1; }\nint step(void) { return 3; }\n"
                   "int ZSTD_versionNumber(void) { return 4; }\nint rand(void) { return 5; }\n"
                   "int error(void) { return 7; }\nint inner(void) { return optind + send(1) + early + error(); }\n" +
                   ("__attribute__((constructor)) static void begin(void) { early = %s; }\n" %
                    ("3" if t.is_sanitized() else "step()")))
    assert t.run("check", "m.pml", "--allow-c", "-q", *link).stdout.endswith("(exact)\n")


def check_every_compiler_takes_old_c(t):
    t.need("cc")
    t.file("m.pml", "c_decl { twice(n) { return 2 * n; } int nothing(void) { return; }\n"
                    "  int first(void) { static int a[1] = {3}; char *p = a; long n = p; return *p + (n == 0); } }\n"
                    "init { assert(c_expr { twice(first()) == 6 && isalpha('a') }) }")
    for compiler in "tcc", "cc":
        t.run("check", "m.pml", "--allow-c", "--compiler", compiler)


@large
def check_libraries_call_each_other_and_the_text(t):
    t.file("m.pml", "c_decl { int outer(void); int advance(void) { return 30; } }\n"
           "init { assert(c_expr { outer() == 133 && send(2) == 3 }) }")
    compile_c(t, "-w", "-shared", "-fPIC", "-o", "liba.so", t.file(
        "a.c", "extern char **environ; int send(int), advance(void);\n"
        "int outer(void) { return send(2) + advance() + 100 * (environ != 0); }"))
    compile_c(t, "-w", "-shared", "-fPIC", "-o", "libb.so", t.file("b.c", "int send(int n) { return n + 1; }"))
    t.environment["LD_LIBRARY_PATH"] = str(t.folder)
    t.run("check", "m.pml", "--allow-c", "--link=-L.", "--link=-la", "--link=-lb")


@large
def check_linked_code_shares_the_generator_of_the_text(t):
    t.need("cc")
    t.file("m.pml", "c_decl { int draw(void); }\nint a, b;\n"
           "init { c_code { srand(1); rand(); now.a = rand(); srand(1); draw(); now.b = rand(); }; assert(a == b) }")
    t.file("part.c", "int rand(void); int draw(void) { return rand(); }")
    assert "no error was found" in t.run("check", "m.pml", "--allow-c", "--link", "part.c", status=3).stdout


def check_a_compiled_model_keeps_its_names_and_cannot_exit(t):
    before = "#include <unistd.h>\nint step(int x) { if (x == 5) _exit(0); return x + 1; }"
    compile_c(t, "-shared", "-fPIC", "-I", f"{t.source}/include", "-o", "m.so",
              t.file("m.c", model("s.x = step(s.x); cairn_next(out, 0, &s);", before=before)))
    said = t.run("check", "m.so", "-q", status=1).stdout
    assert ENDED in said and "after 6 steps" in said, said


@large
def check_exit_in_a_library_is_a_model_error(t):
    t.file("m.pml", THIRD_CALL)
    link = library(t, ending_in_third_call("exit(0)"))
    t.environment["WAY"] = "0"
    assert "after 3 steps" in t.run("check", "m.pml", "--allow-c", *link, status=1).stdout
    assert ENDED in t.run("trail", "m.pml", "m.trail", "--allow-c", *link).stdout
    assert ENDED in t.run("sim", "m.pml", "--allow-c", *link, status=1).stdout


@large
def check_each_ending_is_a_model_error(t):
    t.file("m.pml", THIRD_CALL)
    link = library(t, ending_in_third_call(*ENDINGS))
    for ending in each_way(t, range(len(ENDINGS))):
        assert ENDED in t.run("check", "m.pml", "--allow-c", *link, status=1).stdout, ending
    compile_c(t, "-c", "-fPIC", "part.c")
    subprocess.run(["ar", "rc", "libpart.a", "part.o"], cwd=t.folder, check=True)
    for ending in each_way(t, (0, 1, 10)):
        for name in "part.c", "part.o", "libpart.a":
            assert ENDED in t.run("check", "m.pml", "--allow-c", "--link", name, status=1).stdout, (name, ending)
    t.file("test.pml", "// cairn test:\n" + THIRD_CALL)
    t.run("test", "test.pml", "--allow-c", *link, status=1)


@large
def check_each_ending_of_a_model_in_c(t):
    t.need("cc")
    before = ending_in_third_call(*ENDINGS).replace("++calls == 3", "1").replace("= exit", "= (exit)")
    t.file("m.c", model("if (s.x == 3) work(); " + COUNT, before=before.replace("#include <threads.h>", "")).replace(
        "CAIRN_MODEL_ABI", "CAIRN_MODEL_ABI | CAIRN_THREAD_SAFE"))
    for ending in each_way(t, range(len(ENDINGS))):
        for how in ["--compiler", "tcc"], ["--threads", "2"]:
            assert ENDED in t.run("check", "m.c", *how, status=1).stdout, (ending, how)


@large
def check_a_file_compiled_with_pan_cannot_exit(t):
    t.file("m.pml", THIRD_CALL)
    t.run("spin", "-a", "m.pml")
    compile_c(t, "-w", "-o", "pan", "pan.c", t.file("part.c", ending_in_third_call(*ENDINGS)))
    for ending in each_way(t, (0, 1, 6, 10)):
        said = subprocess.run(["./pan"], cwd=t.folder, env=t.environment, capture_output=True, text=True).stdout
        assert "errors: 1" in said, (ending, said)


@large
def check_an_ending_outside_a_step_is_no_pass(t):
    t.file("m.pml", THIRD_CALL)
    start = HEADERS + "int calls; void work(void) {}\n__attribute__((constructor)) static void f(void) { %s; }"
    endings = ["exit(0)", "quick_exit(0)", 'errx(0, "a")', "pthread_exit(0)"]
    for ending in endings + ([] if t.is_sanitized() else ["_exit(0)"]):
        assert NO_VERDICT in t.run("check", "m.pml", "--allow-c", *library(t, start % ending), status=3).stderr, ending
    t.environment["WAY"] = "0"
    for text in (ending_in_third_call('error_at_line(256, 0, "a", 1, "b")'),
                 "static void *leave(void *p) { void exit(int); exit(0); }\n" +
                 ending_in_third_call("{ pthread_t t; pthread_create(&t, 0, leave, 0); pthread_join(t, 0); }")):
        assert NO_VERDICT in t.run("check", "m.pml", "--allow-c", *library(t, text), status=3).stderr, text
    t.file("m.pml", 'c_decl { int one(void); }\nc_state "int x" "Global" "one()"\ninit { skip }')
    t.error("check", "m.pml", "--allow-c", *library(t, HEADERS + "int one(void) { _exit(0); }"), says=ENDED)


def check_an_ending_that_nothing_intercepts_is_no_pass(t):
    t.need("cc")
    hidden = ('#include <dlfcn.h>\n'
              'void leave(int status) { ((void (*)(int))dlsym(dlopen(0, RTLD_NOW), "_exit"))(status); }')
    for status in 0, 1:
        t.file("m.c", model(f"if (s.x == 3) leave({status}); " + COUNT, before=hidden))
        assert NO_VERDICT in t.run("check", "m.c", status=3).stderr
    t.file("m.c", model("if (s.x == 3) leave(0); " + COUNT, before=hidden))
    t.file("good.pml", "init { skip }")
    assert "ended unexpectedly" in t.run("check", "good.pml", "m.c", status=3).stdout


@large
def check_a_constructor_cannot_end_any_command(t):
    t.need("cc")
    t.file("m.pml", "// cairn test:\n" + THIRD_CALL)
    t.run("spin", "-a", "m.pml")
    # Only Cairn loads this code into a process that has libzstd: pan itself must get to run it.
    start = HEADERS + ('#include <dlfcn.h>\nint calls; void work(void) {}\n'
                       '__attribute__((constructor)) static void f(void)'
                       ' { if (dlsym(dlopen(0, RTLD_NOW), "ZSTD_versionNumber")) %s; }')
    for ending in "_exit(0)", 'execl("/bin/true", "true", (char *)0)', "syscall(SYS_exit_group, 0)":
        link = library(t, start % ending)
        for command in "check", "sim", "graph":
            assert NO_VERDICT in t.run(command, "m.pml", "--allow-c", *link, status=3).stderr, (command, ending)
        assert t.run("test", "m.pml", "--allow-c", *link, status=None).returncode != 0, ending
        assert NO_VERDICT in t.run("spin", "-run", "-link", "part.c", "m.pml", status=3).stderr, ending
        compile_c(t, "-w", "-o", "pan", "pan.c", "part.c")
        done = subprocess.run(["./pan"], cwd=t.folder, env=t.environment, capture_output=True, text=True)
        assert done.returncode == 3 and NO_VERDICT in done.stderr, (ending, done)
        compile_c(t, "-shared", "-fPIC", "-I", f"{t.source}/include", "-o", "m.so",
                  t.file("m.c", model(before=start % ending)))
        for words in ["m.so"], [t.file("model", (t.folder / "m.so").read_bytes()), "--allow-c"]:
            assert NO_VERDICT in t.run("check", *words, status=3).stderr, ending


@large
def check_signals_reach_a_check_of_c(t):
    """The check runs in a child. communicate() returns only when that has closed its streams too."""
    def signalled(command, send, number):
        process = t.start(command, "m.pml", "--allow-c", *(["--steps", "4000000000", "-q"] if command == "sim" else []),
                          start_new_session=True, text=True,
                          preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL))
        assert "begun\n" in process.stderr
        send(process.pid, number)
        return process.communicate(timeout=HANG_SECONDS)[0], process.returncode

    del t.environment["CAIRN_CLOCK"]  # The work clock would sleep through thousands of steps before it polls.
    t.file("m.pml", 'int x;\ninit { c_code { fputs("begun\\n", stderr); }; do :: x++; c_code { usleep(1000); } od }')
    for send in os.kill, os.killpg:
        for number in signal.SIGINT, signal.SIGTERM, signal.SIGUSR1:
            said, status = signalled("check", send, number)
            assert status == 3 and "interrupted" in said, (send, number, status, said)
        assert signalled("sim", send, signal.SIGTERM)[1] == -signal.SIGTERM
    assert signalled("check", os.kill, signal.SIGKILL)[1] == -signal.SIGKILL


@large
def check_children_and_threads_of_linked_code_may_end(t):
    t.file("m.pml", "c_decl { int sum(void); }\ninit { assert(c_expr { sum() == 15 }) }")
    t.run("check", "m.pml", "--allow-c", *library(t, HEADERS + """
static int status(void) { int s; wait(&s); return WEXITSTATUS(s); }
static void *leave(void *p) { pthread_exit((void *)8); }
int sum(void) {
  pthread_t t; void *result; int n = syscall(SYS_getpid) == getpid();
  error(0, 0, "only a message");
  if (fork() == 0) _exit(2);
  n += status();
  if (vfork() == 0) execl("/bin/sh", "sh", "-c", "exit 4", (char *)0);
  n += status();
  pthread_create(&t, 0, leave, 0); pthread_join(t, &result);
  return n + (long)result;
}"""))


@large
def check_a_changed_header_is_noticed_however_it_is_included(t):
    for line in ('#include /* a\n b */ "last.h"', '# /**/ include "last.h"', '#inc\\\nlude \\\n"la\\\nst.h"',
                 '%:include <last.h>', '#import "last.h"', 'char c = \'"\'; /* a */\n#include /**/ "last.h"',
                 '#define NAME "last.h"\n#include NAME', "#define TEXT(x) #x\n#include TEXT(last.h)"):
        t.file("last.h", "#define LAST 5000\n")
        t.file("m.c", model(COUNT.replace("9", "LAST"), before=line))
        t.run("check", "m.c", "--checkpoint", "c.ck,0.000001", "--max-visits", "2000", "--force", status=3)
        t.file("last.h", "#define LAST 3\n")
        t.error("check", "m.c", "--resume", "c.ck", says="other headers")
        (t.folder / "c.ck").unlink()


if __name__ == "__main__":
    sys.exit(main(globals()))
