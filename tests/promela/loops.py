#!/usr/bin/env python3
"""Random models whose steps have loops, as in ports from TLA+: the compiled loops against the interpreter and Spin.

    loops.py [--cairn PROGRAM] [--count N] [--first SEED] [--no-spin] [--other PROGRAM]

Odd seeds also have loops that never end, and indices out of range, so Spin is not asked. --other names a second Cairn,
such as the last release, which must give the same results and whose trails must replay.
"""
import argparse
import json
import os
import random
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
import spin_answers  # noqa: E402

MOST_STATES = 3000
KEYS = ["verdict", "states", "events", "errors", "error", "unreached", "never_possible"]


class Writer:
    def __init__(self, seed):
        self.random, self.is_wild = random.Random(seed), seed % 2 == 1
        self.pick = lambda *options: self.random.choice(options)

    def value(self, counters):
        index = self.pick(*counters, "x", "_pid") if counters else "x"
        index = f"({index} + y)" if self.is_wild and self.random.random() < 0.04 else f"{index} % 3"
        return self.pick("x", "y", "own", "1", "2", "len(q)", f"a[{index}]", f"r[{index}].f", f"mine[{index}]",
                         *counters)

    def test(self, counters):
        return f"{self.value(counters)} {self.pick('==', '!=', '<', '>=')} {self.value(counters)}"

    def statement(self, counters, depth, may_choose):
        v, c = self.value(counters), self.test(counters)
        simple = [f"sum = (sum + {v}) % 5", f"sum = sum && {c}", f"a[{v} % 3] = {self.value(counters)} % 2",
                  f"own = ({v} + 1) % 2", f"mine[{v} % 3] = 0", f"low = low + {v}", f'printf("%d", {v})',
                  f"assert(sum < 4 || {c})", f"if :: {c} -> sum = {v} :: else fi",
                  "if :: nfull(q) -> q!1 :: full(q) -> q?_ fi"]
        if depth == 0 or self.random.random() < 0.6:
            return self.pick(*simple, *["if :: sum = 0 :: sum = 1 fi"] * (may_choose and len(counters) < 2))
        return self.loop(counters, depth - 1, may_choose)

    def loop(self, counters, depth, may_choose):
        i = "ijk"[len(counters)]
        body = "; ".join(self.statement([*counters, i], depth, may_choose) for _ in range(self.pick(1, 1, 2)))
        last = self.pick(0, 2, 2, 3, *[300, 700] * (not counters and not may_choose and depth == 0))
        forms = [f"for ({i} : 0 .. {last}) {{ {body} }}"] * 3
        forms += [f"{i} = 0; do :: {i} < {last} -> {body}; {i}++ :: {i} >= {last} -> break od; skip",
                  f"{i} = 0; do :: {i} < 3 && {self.test([*counters, i])} -> {body}; {i}++ :: else -> break od; skip",
                  f"for ({i} : 1 .. 3) {{ if :: {self.test([*counters, i])} -> break :: else -> {body} fi }}; skip"]
        if self.is_wild:
            forms += [f"{i} = x; do :: {i} != 4 -> {body}; {i} = ({i} + 2) % {self.pick(6, 8, 600)} "
                      ":: else -> break od; skip"]
        return self.pick(*forms)

    def action(self):
        kind = self.pick("d_step", "d_step", "atomic")
        change = self.pick("x = (x + 1) % 3", "y = 1 - y", "r[x].f = y", "own = x % 2")
        loops = [self.pick("check()", "check()", self.loop([], self.pick(0, 1, 2), kind == "atomic"))
                 for _ in range(self.pick(1, 1, 2))]
        return f"{kind} {{ {self.pick('true', self.test([]))}; {change}; {'; '.join(loops)}; reset() }}"

    def model(self):
        hidden = self.pick("", "hidden ")
        check = "; ".join(self.pick(self.loop([], 1, False), self.statement([], 0, False)) for _ in range(3))
        processes = "".join(f"active [{self.pick(1, 2)}] proctype P{k}() {{ byte own, mine[3];\n  do\n"
                            + "".join(f"  :: {self.action()}\n" for _ in range(self.pick(1, 2))) + "  od }\n"
                            for k in range(self.pick(1, 2)))
        return (f"typedef R {{ byte f }}; R r[3]; byte x, y, a[3]; chan q = [1] of {{ bit }};\n"
                f"{hidden}short i, j, k;\n{hidden}{self.pick('byte', 'int')} sum;\nunsigned low : 2;\n"
                f"inline check() {{ {check} }}\n"
                "inline reset() { y = (y + sum + low) % 2; i = 0; j = 0; k = 0; sum = 0; low = 0 }\n" + processes)


def call(program, folder, *words):
    done = subprocess.run([program, *words], cwd=folder, capture_output=True, text=True, timeout=300, check=False)
    assert "internal error" not in done.stderr and "the audit has found" not in done.stderr, (words, done.stderr)
    assert done.returncode in (0, 1, 3), (words, done.stderr)
    return done


def check(program, folder, *words):
    """The result, whose trail must replay."""
    answer = json.loads(call(program, folder, "check", "m.pml", "--max-states", str(MOST_STATES), "--json", "-",
                             "--trail", "m.trail", "--force", *words).stdout)
    if answer["verdict"] == "violated":
        assert call(program, folder, "trail", "m.pml", "m.trail").returncode == 0, words
    return answer


def compare(args, folder, seed, text):
    whole = check(args.cairn, folder, "--keep-going", "--compiler", "none")
    if whole["limit"] is not None:
        return "left out"
    others = [(args.cairn, ["--compiler", "cc" if seed % 10 < 2 else "tcc"]), (args.cairn, ["--self-check"])]
    for program, words in others + [(args.other, [])] * bool(args.other):
        found = check(program, folder, "--keep-going", *words)
        for key in KEYS:
            assert found[key] == whole[key], (program, words, key, found[key], whole[key])
    if whole["verdict"] == "violated":
        assert call(args.cairn, folder, "trail", "m.pml", "m.trail").returncode == 0
    for words in ["--reduce", "auto"], ["--reduce", "join", "--order", "dfs"]:
        assert check(args.cairn, folder, *words)["verdict"] == whole["verdict"], words
    if seed % 2 == 1 or args.no_spin:
        return whole["verdict"]
    found = spin_answers.search("loops", text, "-DSAFETY", "-c0 -m100000")
    if isinstance(found, str):
        return whole["verdict"]
    ours = whole["states"]["stored"], whole["errors"] > 0
    assert (found.states, found.errors > 0) == ours, (found, ours)
    return "as Spin"


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn", type=os.path.abspath)
    parser.add_argument("--count", type=int, default=100)
    parser.add_argument("--first", type=int, default=1)
    parser.add_argument("--no-spin", action="store_true")
    parser.add_argument("--other", type=os.path.abspath)
    args, counts = parser.parse_args(), Counter()
    for seed in range(args.first, args.first + args.count):
        text = Writer(seed).model()
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "m.pml").write_text(text)
            try:
                counts[compare(args, folder, seed, text)] += 1
            except AssertionError as failure:
                print(f"FAIL seed {seed}: {failure!s:.1500}\n{text}", flush=True)
                counts["failed"] += 1
    passed = args.count - counts["failed"] - counts["left out"]
    print(f"{counts['as Spin']} models were compared with Spin")
    print(f"{passed} passed, {counts['failed']} failed, {counts['left out']} left out")
    is_enough = passed >= 0.6 * args.count and (args.no_spin or counts["as Spin"] >= 0.2 * args.count)
    return 0 if is_enough and not counts["failed"] else 1


if __name__ == "__main__":
    sys.exit(main())
