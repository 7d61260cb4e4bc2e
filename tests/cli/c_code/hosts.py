#!/usr/bin/env python3
"""A user's C means the same on every host. tests/platforms/arm.py runs this on Arm too.

    hosts.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import sys

from foreign import model
from harness import large, main

TYPES = {"int": "INT_MIN", "long long": "LLONG_MIN", "unsigned": None, "unsigned long long": None}
FAILING = [f"volatile {kind} a = {a}, b = {b}; a = a {operator} b;"
           for kind, least in TYPES.items() for operator in "/%" for a, b in [(7, 0), (least, -1)] if a]
FAILING += ["volatile int b = 0; b = 1 / b;", "volatile int b = 0; int a = 5; a /= b;",
            "volatile int a = INT_MIN; a = a / -1;"]
HOLDING = [f"volatile {kind} a = 47, b = 5; assert(a / b == 9 && a % b == 2 && a + (b + a / (a % b)) == 75);"
           for kind in TYPES]
HOLDING += ["volatile int a = -47, b = -1; assert(a / b == 47 && a % 5 == -2 && INT_MIN / -b == INT_MIN);",
            "volatile unsigned a = 1u << 31, b = -1; assert(a / b == 0);",
            "volatile long long a = INT_MIN, b = -1, c = 1LL << 32; assert(a / b > 0 && a / c == 0);",
            "volatile int a = INT_MAX, b = INT_MIN; assert(a + 1 == b && b - 1 == a && -b == b && a * 2 == -2);",
            "volatile char c = 200; assert(c == -56 && CHAR_MIN == -128 && (char)255 < 0 && '\\377' < 0);",
            r"""assert('\x80' == -128 && L'\xFF' == 255 && '\177' == 127 && sizeof "'\xFF'" == 4);""",
            "volatile double a = 0.1, b = 10, c = -1; assert(a * b + c == 0 && b / (c + 1) > 1e300);"]


def options(t, steps, before=""):
    """A model that takes one of the steps."""
    choices = "".join(f":: x = {i + 1}; c_code {{ {step} }}\n" for i, step in enumerate(steps))
    return t.file("m.pml", f"{before}\nbyte x;\nactive proctype P() {{ if\n{choices}fi }}\n"), "--allow-c"


def arithmetic(t, compiler):
    how = "--compiler", compiler, "--plan", "none"
    t.check(*options(t, HOLDING), *how)
    answer = t.check(*options(t, FAILING), *how, "--keep-going", status=1)
    assert answer["errors"] == len(FAILING) and "divides by zero" in answer["error"]["message"], answer
    t.file("m.c", model("s.x = raise(s.x); cairn_next(out, 0, &s);", before="int raise(int x) { return 7 / x; }"))
    assert "divides by zero" in t.run("check", "m.c", *how, status=1).stdout


def headers(t, compiler):
    how = "--compiler", compiler
    uses = "struct stat s; struct tms t; struct tm u; va_list v; now.x = O_RDWR + SIGINT + STDIN_FILENO;"
    own = "c_decl { int link, time; static void pause(int n) { } }"
    t.check(*options(t, [uses]), *how)
    t.check(*options(t, ["pause(link + time);"], own), *how)
    t.error("check", *options(t, [uses, "misspelt++;"]), *how, says="misspelt")
    t.error("check", *options(t, ["misspelt++;"], own), *how, says="misspelt")


def check_libtcc(t):
    arithmetic(t, "tcc")
    headers(t, "tcc")


@large
def check_system_compiler(t):
    t.need("cc")
    arithmetic(t, "cc")
    headers(t, "cc")
    assert "invalid instruction" in t.run("check", *options(t, ["__builtin_trap();"]), status=1).stdout


@large
def check_clang(t):
    t.need("clang-22")
    t.environment["CC"] = "clang-22"
    arithmetic(t, "cc")


if __name__ == "__main__":
    sys.exit(main(globals()))
