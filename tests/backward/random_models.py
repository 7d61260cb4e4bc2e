#!/usr/bin/env python3
"""Random small models whose states are all gone backward from, against going forward (back.c).

    random_models.py [--back PROGRAM] [--kind KIND] [--count N] [--seed N] [--work N] [--keep FOLDER]

Each seed is a model in DVE or a net; with --kind sync one whose processes move at once, with --kind promela one in Promela.
Variables are few, because all states over their types are listed: two
of eight bits, one of sixteen, or a channel of one or two messages; nets have few places, or few tokens.
"""
import argparse
import os
import random
import re
import subprocess
import sys
import tempfile

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
sys.path.insert(0, os.path.join(ROOT, "tests", "oracle"))
from random_dve import Maker  # noqa: E402
sys.path.append(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
import sample  # noqa: E402

# Globals, an array, locals of each process, channels (name, fields, capacity, typed); and their types.
SHAPES = [(["byte"], 0, [1, 0], []), (["byte"], 0, [0, 1], [("c0", 1, 0, False)]), ([], 2, [0, 0], []),
          (["int"], 0, [0, 0], [("c0", 0, 0, False)]), (["byte"], 0, [0, 0, 0], [("c0", 2, 0, True)]),
          (["byte"], 0, [0, 0], [("c0", 1, 1, True)]), ([], 0, [1, 0], [("c0", 1, 1, True)]),
          ([], 0, [0, 0], [("c0", 1, 2, True)]), (["byte", "byte"], 0, [0, 0], [])]


class Small(Maker):
    """Of these shapes, with two or three locations for each process."""

    def __init__(self, seed):
        super().__init__(seed)
        r = self.r
        types, array, local, self.channels = r.choice(SHAPES)
        self.synchronous, self.n = False, len(local)
        self.arrays = {"ga": array} if array else {}
        self.types = types
        self.globals = ["g%d" % i for i in range(len(types))]
        self.locals = [["v%d%d" % (p, i) for i in range(n)] for p, n in enumerate(local)]
        self.places = [r.randint(1, 3) for _ in range(self.n)]

    def small(self, p):
        """What a state keeps as it is, and what it loses."""
        r, names = self.r, self.globals + self.locals[p]
        if names and r.random() < 0.4:
            return "%s %s %s" % (r.choice(names), r.choice(["+", "-", "^", "*"]), self.leaf(p))
        return self.expr(p, 2) if r.random() < 0.5 else super().small(p)

    def leaf(self, p):
        """Where there is no global variable, something else."""
        if not self.globals:
            return str(self.r.randint(0, 3)) if not self.arrays else self.element(p)
        return super().leaf(p)

    def text(self):
        lines = super().text()
        for name, kind in zip(self.globals, self.types):
            lines = re.sub(r"(?m)^\w+ %s =" % name, "%s %s =" % (kind, name), lines)
        lines = re.sub(r"(?m)^(  )?int (v|ga)", r"\1byte \2", lines)
        return re.sub(r"\{int\} c", "{byte} c", lines) if self.types != ["int"] else lines


class Common(Small):
    """All move at once, and write globals as often as where they do not."""

    def __init__(self, seed):
        super().__init__(seed)
        self.channels = []
        if not self.globals and not any(self.locals):
            self.arrays = {"ga": 2}

    def text(self):
        return super().text().replace("system async", "system sync")


class Tiny:
    """Promela with variables of one or two bits, and few statements."""

    def __init__(self, seed):
        self.r = random.Random(seed)
        self.capacity = self.r.choice([0, 0, 1, 2])

    def name(self):
        return self.r.choice(["g", "g", "v", "v", "a[v]", "a[g]", "a[0]", "a[a[1]]"])

    def value(self):
        r = self.r
        return r.choice([str(r.randint(0, 2)), self.name(), "%s %s %s" % (self.name(), r.choice("+-*^/"), r.choice(["1", self.name()])),
                         r.choice(["_pid", "_nr_pr", "len(c)", "(v -> g : 1)", "1"])])

    def simple(self, channels=True):
        r, kind = self.r, self.r.random()
        if kind < 0.35 and channels:
            more = ["c!!" + self.name(), "c??1", "c??eval(v)", "c?<v>", "c??<1>", "c?[1]", "nfull(c)"] if self.capacity else []
            return r.choice(["c!" + self.value(), "c?" + self.name()] * 3 + ["c?_", "c?1", "c?eval(g)"] + more)
        if kind < 0.75:
            return "%s = %s" % (self.name(), self.value())
        return r.choice(["%s %s %s" % (self.name(), r.choice(["==", "<", "!="]), self.value())] * 5 + ["timeout", "assert(g)"])

    def statement(self, depth=1):
        r, kind = self.r, self.r.random()
        if depth < 0 or kind < 0.5:
            return self.simple()
        if kind < 0.6:
            return "d_step { %s; %s }" % (self.simple(self.capacity), self.simple(self.capacity))
        form = r.choice(["atomic { %s; %s }"] * 4 + ["if :: %s :: %s fi", "if :: g > 1 -> %s :: else -> %s fi", "{ %s } unless { %s }"])
        return form % (self.statement(depth - 1), self.statement(depth - 1))

    def body(self):
        return self.r.choice(["do :: %s :: %s od", "%s; %s", "do :: %s :: %s; break od"]) % (self.statement(), self.statement(0))

    def text(self):
        r = self.r
        head = "unsigned g : 2; bit a[2]; chan c = [%d] of { bit };\n" % self.capacity
        if r.random() < 0.05:  # seldom: the variable of its channel has eight bits
            return head.replace("chan", "active proctype P() { bit v; chan") + self.body() + " }\n"
        if r.random() < 0.5:
            return head + "".join("active proctype %s() { bit v; %s }\n" % (name, self.body()) for name in "PQ")
        run = r.choice(["run P(%s); %s", "atomic { run P(%s); %s }", "g = run P(%s); %s", "if :: run P(%s) :: run Q() fi; %s"])
        return head + "proctype P(bit v) { %s }\nproctype Q() { bit v = g; %s }\ninit { bit v; %s }\n" % (
            self.body(), self.simple(), run % (self.value(), self.statement(0)))


def net(seed):
    """Tokens move within groups of places, sometimes get lost; now and then places fill up to what they have room for."""
    r = random.Random(seed)
    places = [(r.choice([0, 0, 1, 1, 2, 3]), r.randint(0, 1)) for _ in range(r.randint(2, 6))]
    out = ['<?xml version="1.0"?><pnml xmlns="http://www.pnml.org/version-2009/grammar/pnml">'
           '<net id="n" type="http://www.pnml.org/version-2009/grammar/ptnet"><page id="g">']
    out += ['<place id="p%d"><initialMarking><text>%d</text></initialMarking></place>' % (i, n) for i, (n, _) in enumerate(places)]
    for t in range(r.randint(1, 6)):
        out.append('<transition id="t%d"/>' % t)
        group = [i for i, (_, g) in enumerate(places) if g == r.randint(0, 1)] or [0]
        arcs = {}
        for _ in range(r.randint(1, 2)):
            weight = r.choice([1, 1, 1, 2])
            arcs[r.choice(group), True] = weight
            if r.random() < 0.85:
                arcs[r.choice(group), False] = weight if r.random() < 0.9 else 1
        for k, ((place, enters), weight) in enumerate(arcs.items()):
            ends = ("p%d" % place, "t%d" % t) if enters else ("t%d" % t, "p%d" % place)
            out.append('<arc id="a%d_%d" source="%s" target="%s"><inscription><text>%d</text></inscription></arc>' % (t, k, *ends, weight))
    return "".join(out) + "</page></net></pnml>\n"


# The ending of the file and its text, by seed.
KINDS = {"mixed": lambda seed: ("pnml", net(seed)) if seed % 3 == 0 else ("dve", Small(seed).text()),
         "sync": lambda seed: ("dve", Common(seed).text()),
         "promela": lambda seed: ("pml", Tiny(seed).text())}


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--back", default=os.path.join(ROOT, "build", "tests", "backward", "back"))
    parser.add_argument("--kind", choices=KINDS, default="mixed")
    parser.add_argument("--count", type=int, default=60)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--work", default="4000000")
    parser.add_argument("--keep")
    parser.add_argument("--lists", action="store_true", help="compile lists, too")
    args = parser.parse_args()
    passed = failed = 0
    with tempfile.TemporaryDirectory() as folder:
        folder = args.keep or folder
        for first in range(args.seed, args.seed + args.count, 100):
            paths = []
            for seed in range(first, min(first + 100, args.seed + args.count)):
                ending, text = KINDS[args.kind](seed)
                paths.append(os.path.join(folder, "%d.%s" % (seed, ending)))
                with open(paths[-1], "w", encoding="ascii") as f:
                    f.write(text)
            done = subprocess.run([args.back, *(["-l"] if args.lists else []), "-w", args.work, *paths], stdout=subprocess.PIPE, text=True)
            print(done.stdout, end="", flush=True)
            if done.returncode == 0:
                passed += int(re.search(r"(?m)^(\d+) models, ", done.stdout)[1])
            else:
                failed += len(paths)
            for path in [] if args.keep else paths:
                os.unlink(path)
    return sample.conclude(passed, failed, args.count - passed - failed, share=0.7, slack=2)


if __name__ == "__main__":
    sys.exit(main())
