#!/usr/bin/env python3
"""Inputs that can be read only once: sockets, and pipes that several checks need."""

import json
import os
import socket
import sys

from harness import large, main

SHELF = """#ifndef N
#define N 1
#endif
byte books;
active proctype fill() { books = N; printf("full\\n") }
"""
FITS = "ltl fits { [] (books < 3) }\n"
SIZES = ["verified", "verified", "violated"]


def from_socket(t, text, *words, status=0):
    ours, theirs = socket.socketpair()
    with ours:
        ours.sendall(text.encode())
    with theirs:
        return t.run(*words, stdin=theirs, status=status).stdout


def verdicts(t, *words, **more):
    return [model["verdict"] for model in json.loads(t.run(*words, "--json", "-", status=1, **more).stdout)["models"]]


def check_a_socket_is_read_like_a_pipe(t):
    t.file("m.pml", SHELF)
    for name in "-", "/dev/stdin":
        assert from_socket(t, "full\n", "conform", "m.pml", name).startswith("conforms: ")
        assert from_socket(t, SHELF, "check", name, "-q").startswith("verified")
        assert "fits" in from_socket(t, FITS, "check", "m.pml", "-DN=3", "--claim-file", name, status=1)


def check_every_check_gets_the_whole_pipe(t):
    t.environment["CAIRN_CPUS"] = "3"
    vary = ["--vary", "N=1..3"]
    t.file("m.pml", SHELF)
    for name in "-", "/dev/stdin":
        assert verdicts(t, "check", "m.pml", *vary, "--claim-file", name, give=FITS) == SIZES
        assert verdicts(t, "check", name, *vary, give=SHELF + FITS) == SIZES
    assert verdicts(t, "check", t.file("i.pml", SHELF + '#include "/dev/stdin"\n'), *vary, give=FITS) == SIZES
    assert verdicts(t, "test", "-", give=SHELF + FITS + "/* cairn test: --vary N=1..3 */\n") == SIZES
    with open(t.folder / t.file("fits.ltl", FITS)) as file:
        assert verdicts(t, "check", "m.pml", t.file("n.pml", "#define N 3\n" + SHELF), "--claim-file", "-",
                        stdin=file) == SIZES[1:]


def check_a_pipe_without_a_copy_is_not_read_as_empty(t):
    t.environment["TMPDIR"] = str(t.folder / "absent")
    assert t.run("check", "/dev/stdin", "-q", give=SHELF).stdout.startswith("verified")
    assert "no copy could be kept" in t.run("mutate", "/dev/stdin", give=SHELF + FITS, status=2).stderr


def check_a_named_pipe(t):
    os.mkfifo(t.folder / "fits.ltl")
    process = t.start("check", t.file("m.pml", SHELF), "--vary", "N=1..3", "--claim-file", "fits.ltl")
    t.file("fits.ltl", FITS)
    assert b"3 sizes: 2 verified, 1 violated" in process.communicate()[0]


@large
def check_commands_of_many_checks(t):
    t.file("m.pml", "bit a, b, c, d; active proctype P() { a = 1; c = !b } active proctype Q() { b = 1; d = !a }\n")
    claim, weak = "ltl one { [] !(c && d) }\n", ["check", "--memory-model", "tso"]
    for words in ["mutate"], weak, [*weak, "--find-fences"]:
        named = t.run(*words, "m.pml", "-q", "--claim-file", t.file("one.ltl", claim), status=None)
        piped = t.run(*words, "m.pml", "-q", "--claim-file", "-", give=claim, status=named.returncode)
        assert named.returncode < 2 and piped.stdout.split()[:4] == named.stdout.split()[:4], (named, piped)


if __name__ == "__main__":
    sys.exit(main(globals()))
