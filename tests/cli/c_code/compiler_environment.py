#!/usr/bin/env python3
"""Compiling models with wrappers in $CC, and from files with unusual names."""

import sys
from pathlib import Path

from harness import DIVIDES, large, main


def broken_models(t):
    """A model with an error for each way in which C is generated."""
    frogs = (Path(t.source) / "models/frogs.c").read_text()
    return {".dve": DIVIDES, ".pml": "byte x; init { x++; assert(x == 0) }",
            "-embedded.pml": "byte x; init { c_code { now.x = 1; }; assert(x == 0) }",
            ".c": frogs + "const char *name = __FILE__;\n"}


@large
def check_wrappers_in_cc(t):
    t.file("wrap", '#!/bin/sh\necho "$@" > called\nexec "$@"\n')
    (t.folder / "wrap").chmod(0o755)
    commands = ["./wrap cc -O0", "nice -n 5 env A=1 ./wrap cc -D UNUSED -O0"]
    if t.has("ccache"):
        t.environment["CCACHE_DIR"] = str(t.folder / "ccache")
        commands.append("./wrap ccache cc -O0")
    for command in commands:
        t.environment["CC"] = command
        for ending, text in broken_models(t).items():
            t.run("check", t.file("m" + ending, text), "--allow-c", "--compiler", "cc", status=1)
            words = (t.folder / "called").read_text().split()
            assert words.index("cc") < words.index("-O2") < words.index("-O0"), words
            (t.folder / "called").unlink()
    t.environment["CC"] = "nice no-such-compiler"
    t.error("check", "m.dve", "--compiler", "cc", says="no-such-compiler")


@large
def check_unusual_file_names(t):
    (t.folder / "a*").mkdir()
    for name in ["it's \"quoted\"", "two\nlines\r1", "back\\", "a*/%s??'\té"]:
        for ending, text in broken_models(t).items():
            for compiler in ["tcc", "cc"]:
                words = [t.file(name + ending, text), "--allow-c", "--compiler", compiler]
                assert t.check(*words, "--trail", "t", status=1)["model"] == name + ending
            t.run("trail", *words, "t")


def check_errors_keep_their_line_in_such_files(t):
    t.file('a"\nb.c', "\n\nint x = y;\nint z;\n")
    for compiler in ["tcc", "cc"]:
        t.error("check", 'a"\nb.c', "--compiler", compiler, says="b.c:3:")


if __name__ == "__main__":
    sys.exit(main(globals()))
