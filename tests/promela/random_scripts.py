#!/usr/bin/env python3
"""`./pan` and `./pan -a` on random models with claims, accept labels and assertions: Spin against the link.

Both must agree on whether there is an error, also with all of Cairn's reductions, and Cairn's trail must replay. The
real pan runs without partial order reduction. Every process runs forever, since pan's treatment of runs that end has
faults of its own (see random_claims.py).
"""
import argparse
import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
import spin_answers  # noqa: E402

FORMULAS = ["<> P", "[] P", "P U Q", "[] (P -> <> Q)", "<> [] P", "[] <> P", "P -> <> Q", "P W Q", "(<> P) || ([] Q)",
            "(<> P) && (<> Q)", "P U (Q U R)", "([] <> P) -> ([] <> Q)", "P", "([] P) && (<> Q)",
            "[] (P -> (P U Q))", "P V (Q U R)"]
# For spin -f, which has its own precedence.
BARE = ["!([] (P -> Q && R))", "P || Q && <> R", "!(P U Q U R)", "!([] P || <> Q && [] R)", "<> (P && !Q)",
        "!([] (P -> <> Q))", "!(P <-> [] Q || R)"]
NEVERS = ["do :: P od", "do :: P :: Q -> break od; do :: R od", "do :: P :: Q -> break od; accept: do :: R od",
          "do :: true od", "do :: P :: Q && R -> break od"]


def condition(r, name):
    return f"({name} {r.choice(['==', '!=', '<'])} {r.randrange(1, 3)})"


def statement(r):
    name = r.choice("xyzl")
    if r.random() < 0.06:
        return f"assert({condition(r, name)} || {condition(r, r.choice('zl'))})"
    return r.choice([f"{name} = {r.randrange(3)}", f"{name} = ({name} + 1) % 3", f"l = {name}"])


def process(r, number):
    lines = [f"active proctype P{number}() {{ byte l;"]
    for loop in range(r.randrange(1, 3)):
        label = f"accept{loop}: " if r.random() < 0.35 else ""
        lines += [f"{statement(r)};", f"do :: {statement(r)}; {label}{statement(r)}; {statement(r)}",
                  f":: {condition(r, r.choice('xyzl'))} -> break od;"]
    return "\n".join([*lines, "do :: l = 1; l = 0 od }\n"])


def model(r):
    """The text, and a command that adds a claim to it."""
    text = "byte x, y, z;\n" + "".join(process(r, i) for i in range(r.randrange(1, 4)))
    atoms = dict(zip("PQR", (condition(r, name if r.random() < 0.9 else "1") for name in "xyz")))
    if r.random() < 0.25:
        text += "".join(f"#define {name.lower()} {atom[1:-1]}\n" for name, atom in atoms.items())
        return text, f"spin -f '{re.sub('[PQR]', lambda m: m[0].lower(), r.choice(BARE))}' >> m.pml"
    claim = r.choice([f"ltl p {{ {r.choice(FORMULAS)} }}\n"] * 3 + [f"never {{ {r.choice(NEVERS)} }}\n", ""])
    return text + re.sub("[PQR]", lambda m: atoms[m[0]], claim), "true"


def shell(command, folder, path):
    return subprocess.run(["bash", "-c", command], cwd=folder, capture_output=True, text=True, timeout=120,
                          env=dict(os.environ, PATH=path, XDG_CACHE_HOME=folder))


def has_error(done):
    said = done.stdout + done.stderr
    assert "errors: " in said, said
    errors = int(re.search(r"errors: (\d+)", said)[1])
    assert errors > 0 or not re.search("Search not completed|depth too small", said), said
    return errors > 0


def verdicts(text, claim, path=os.environ["PATH"], is_cairn=False):
    """Whether pan and pan -a find an error. Cairn's trails are replayed."""
    compiler, found = "tcc -w" if shutil.which("tcc") else "cc -O0 -w", []
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "m.pml").write_text(text)
        shell(f"{claim} && spin -a m.pml && {compiler} {'' if is_cairn else '-DNOREDUCE'} -o pan pan.c", folder, path)
        for flag in ["", "-a"]:
            found.append(has_error(shell(f"rm -f *.trail; ./pan {flag} -m1000000", folder, path)))
            if is_cairn:
                assert found[-1] == ("trail ends after" in shell("spin -t m.pml", folder, path).stdout), text
        if is_cairn and "ltl p" in text:
            reduced = shell("cairn check m.pml --claim p+spin --reduce por:always,merge,dead", folder, path)
            assert reduced.returncode == found[-1], text
    return found


def compare(seed, link):
    text, claim = model(random.Random(seed))
    theirs = spin_answers.answer("random-scripts", verdicts, text, claim)
    ours = verdicts(text, claim, link + ":" + os.environ["PATH"], True)
    if ours != theirs:
        print(f"FAIL seed {seed}: Spin {theirs}, Cairn {ours}\n{text}{claim}")
        return "differ"
    return "with an error" if ours[-1] else "without"


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", required=True)
    parser.add_argument("--count", type=int, default=40)
    parser.add_argument("--first", type=int, default=1)
    args = parser.parse_args()
    with tempfile.TemporaryDirectory() as link, ThreadPoolExecutor(2) as pool:
        for name in ("spin", "cairn"):
            os.symlink(os.path.abspath(args.cairn), Path(link, name))
        count = Counter(pool.map(lambda seed: compare(seed, link), range(args.first, args.first + args.count)))
    print(dict(count))
    print(f"{args.count - count['differ']} passed, {count['differ']} failed")
    return int(count["differ"] > 0 or not count["with an error"] or not count["without"])


if __name__ == "__main__":
    sys.exit(main())
