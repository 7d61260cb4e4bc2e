#!/usr/bin/env python3
"""Compares the tokens of the built-in preprocessor with those of cpp.

    preprocessor.py READER examples|random|models [--count N]

READER is the program built from read.c. Exits with 77 if cpp or the reference models are missing.
"""

import argparse
import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from reference import CASES, SHARED, skips  # noqa: E402

# The operators that C and Promela have in common are one token; other punctuation is compared by character.
TOKEN = re.compile(r""""(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|\w+|\+\+|--|->|<<|>>|&&|\|\||\S""", re.ASCII)

EXAMPLES = [
    "#define J(a, b, c) x a ## b ## c y\nJ(1,2,3) J(,2,3) J(1,,3) J(1,2,) J(,,3) J(,,) J(p q,r s,t u)",
    "#define N 3\n#define J(a, b) a ## b\n#define K(a, b) J(a ## b, x)\nK(,N) J(N,N) J(,N)",
    "#define ALL a ## b ## c ## 1\nALL",
    "#define L(f, ...) printf(f, ## __VA_ARGS__)\nL(a) L(a,) L(a,b,c)",
    "#define L(rest...) g(0, ## rest) #rest\nL() L(a, b)",
    "#define E\n#define L(f, ...) g(f __VA_OPT__(,) __VA_ARGS__)\nL(a) L(a, E) L(a, b)",
    "#define S(x) #x\n#define T(x) S(x)\n#define J(a, b) [a ## b]\nS( a  \"b\\n\" ) T(J(,c)) T(a J(b,c))",
    "#define OP(o) x o ## = 1 ## . ## 5\nOP(+) OP(<<)",
    "#define J(a, b) a ## b\n#define U(n) J(label, n)\nU(__COUNTER__) U(__COUNTER__) U(__LINE__) __FILE__",
    "#define B\n#ifdef A\na\n#elifdef B\nb\n#endif\n#if 0\n#elifndef B\nc\n#else\nd\n#endif",
    '#include "once.h"\n#include "./once.h"',
]


def tokens(command, path):
    """None if the input is rejected."""
    done = subprocess.run([*command, path.name], cwd=path.parent, capture_output=True, timeout=120)
    assert done.returncode in (0, 1), (path, done)
    if done.returncode != 0:
        return None
    return TOKEN.findall(re.sub(r"(?m)^#(pragma|ident) .*", "", done.stdout.decode("latin-1")))


def random_macros(seed):
    rng = random.Random(seed)
    shapes = [None, [], ["a"], ["a", "b"], ["a", "b", "c"], ["a", "__VA_ARGS__"]]
    macros = {name: rng.choice(shapes) for name in ("F", "G", "H", "F1", "GH")}

    def word(parameters):
        return rng.choice([*parameters * 4, *macros, "x", "y_", "1", "23"])

    def call(parameters, depth):
        name = rng.choice(list(macros))
        if macros[name] is None:
            return name
        count = len(macros[name]) + (rng.randint(-1, 1) if "__VA_ARGS__" in macros[name] else 0)
        return name + "(" + ",".join(sequence(parameters, depth - 1, 2) for _ in range(count)) + ")"

    def item(parameters, depth):
        kind = rng.randrange(20)
        if kind < 6 and depth > 0:
            return call(parameters, depth)
        if kind < 11 and parameters:
            return " ## ".join(word(parameters) for _ in range(rng.randint(2, 4)))
        if kind == 11 and parameters:
            return "#" + rng.choice(parameters)
        if kind < 15 and "__VA_ARGS__" in parameters:
            return rng.choice(["[(x , ## __VA_ARGS__)]", "__VA_OPT__(a x)", "x ## __VA_OPT__(x a x) ## 1"])
        return rng.choice(["+", ";", "(x)", '"s\\n"']) if kind == 19 else word(parameters)

    def sequence(parameters, depth, most):
        return " ".join(item(parameters, depth) for _ in range(rng.randint(0, most)))

    lines = []
    for name, parameters in macros.items():
        head = "" if parameters is None else "(" + ", ".join(parameters).replace("__VA_ARGS__", "...") + ")"
        lines.append(f"#define {name}{head} {sequence(parameters or [], 1, 4)}")
    return "\n".join(lines + [call([], 2) + " ;" for _ in range(3)])


def inputs(options, folder):
    if options.inputs == "models":
        endings = ".pml", ".prom", ".promela", ".pm", ".pr", ".prm", ".spin"
        yield from sorted(path for path in [*SHARED.rglob("*"), *CASES.iterdir()] if path.suffix in endings)
        return
    (folder / "once.h").write_text("#pragma once\nbyte once;\n")
    for i, text in enumerate(EXAMPLES if options.inputs == "examples" else map(random_macros, range(options.count))):
        path = folder / f'"{i}".pml'
        path.write_text(text + "\n")
        yield path


def without_spacing(found):
    """C does not specify the spaces in a stringified result of macro expansion."""
    return found and [token.replace(" ", "") for token in found]


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("reader", type=os.path.abspath)
    parser.add_argument("inputs", choices=["examples", "random", "models"])
    parser.add_argument("--count", type=int, default=300)
    options = parser.parse_args()
    if options.inputs == "models" and skips():
        return 77
    if not shutil.which("cpp"):
        print("SKIP: cpp is missing")
        return 77
    same = different = rejected = 0
    with tempfile.TemporaryDirectory() as folder:
        for path in inputs(options, Path(folder)):
            theirs = tokens(["cpp", "-std=gnu99", "-undef", "-nostdinc", "-P", "-w", "-x", "c"], path)
            ours = tokens([options.reader, "-E"], path)
            if options.inputs == "random":
                ours, theirs = without_spacing(ours), without_spacing(theirs)
            if ours != theirs:
                different += 1
                at = len(os.path.commonprefix([ours or [], theirs or []]))
                print(f"{path}: token {at}: {ours and ours[at:at + 8]}, but cpp has {theirs and theirs[at:at + 8]}")
                if options.inputs != "models":
                    print(path.read_text())
            elif ours is None:
                rejected += 1
            else:
                same += 1
    print(f"{same} same, {rejected} rejected by both, {different} different")
    return int(different > 0 or same <= rejected)


if __name__ == "__main__":
    sys.exit(main())
