#!/usr/bin/env python3
"""Each technique for large nets on its own, against an explorer that knows only the definitions.

    techniques.py [--cairn PROGRAM] [--count N] [--seed N] [--temporal]

The nets are small and random, with special arcs; `--plan-after 1` makes them count as large. Every net gets
reachability formulas, bounds and the named questions under one shortcut after the other, a search of a slice, CTL
formulas and an LTL formula. A random workflow net, most often damaged, is checked for soundness beside it, and so are
the proofs on a net with large weights. The run fails if a technique never answers, or an audit fails.

With --temporal, each net instead gets nested CTL and LTL formulas, whose answers under the shortcuts must be those of
`--plan none`, and for CTL those of the explorer too.
"""
import argparse
import collections
import json
import os
import random
import subprocess
import sys
import tempfile

from special_nets import Net, holds, reach

LARGE = ["--plan-after", "1"]
NAMED = ["ReachabilityDeadlock", "OneSafe", "QuasiLiveness", "StableMarking", "Liveness"]


def tag(name, *parts):
    return "<%s>%s</%s>" % (name, "".join(parts), name)


class Formulas:
    """Makes formulas as XML, each with the set of markings in which it holds."""

    def __init__(self, rng, net, graph):
        self.rng, self.net, self.graph, self.all = rng, net, graph, set(graph)

    def places(self):
        chosen = self.rng.sample(range(len(self.net.first)), self.rng.choice((1, 1, 2)))
        return "".join(tag("place", "p%d" % p) for p in chosen), lambda m: sum(m[p] for p in chosen)

    def number(self, depth=1):
        kind = self.rng.randrange(8)
        if kind < 3:
            n = self.rng.randrange(4)
            return tag("integer-constant", str(n)), lambda m: n
        if kind < 7 or depth == 0:
            names, value = self.places()
            return tag("tokens-count", names), value
        (a, f), (b, g) = self.number(0), self.number(0)
        if self.rng.random() < 0.2:
            (c, h), (d, k) = self.number(0), self.number(0)
            return tag("integer-difference", a, b, c, d), lambda m: f(m) - g(m) - h(m) - k(m)
        if self.rng.random() < 0.5:
            return tag("integer-difference", a, b), lambda m: f(m) - g(m)
        return tag("integer-product", a, b), lambda m: f(m) * g(m)

    def boolean(self, operand):
        name = self.rng.choice(("negation", "conjunction", "disjunction"))
        (a, x), (b, y) = operand(), operand()
        if name == "negation":
            return tag(name, a), self.all - x
        return tag(name, a, b), x & y if name == "conjunction" else x | y

    def state(self, depth=2):
        kind = self.rng.randrange(20)
        if kind < 8 and depth > 0:
            return self.boolean(lambda: self.state(depth - 1))
        if kind == 8:
            return "<deadlock/>", {m for m in self.all if not self.graph[m]}
        if kind < 12:
            t = self.rng.randrange(len(self.net.transitions))
            return tag("is-fireable", tag("transition", "t%d" % t)), {m for m in self.all if t in self.graph[m]}
        (a, f), (b, g) = self.number(), self.number()
        name, test = self.rng.choice((("le", int.__le__), ("lt", int.__lt__), ("eq", int.__eq__), ("ne", int.__ne__)))
        return tag("integer-" + name, a, b), {m for m in self.all if test(f(m), g(m))}

    def reachability(self):
        kind, (text, where) = self.rng.randrange(5), self.state()
        if kind == 0:
            names, value = self.places()
            return tag("place-bound", names), max(map(value, self.all))
        if kind < 3:
            return tag("exists-path", tag("finally", text)), bool(where)
        return tag("all-paths", tag("globally", text)), where == self.all

    def ctl(self, depth=3):
        """By iteration to a fixed point. A run ends in a dead marking."""
        if depth == 0:
            return self.state(1)
        if self.rng.random() < 0.25:
            return self.boolean(lambda: self.ctl(depth - 1))
        path, some = self.rng.choice((("exists-path", any), ("all-paths", all)))
        name = self.rng.choice(("next", "finally", "globally", "until"))
        (a, x), (b, y) = self.ctl(self.rng.randrange(depth)), self.ctl(depth - 1)

        def before(z):
            return {m for m in self.all if some(n in z for n in self.graph[m].values())}
        dead, z = {m for m in self.all if not self.graph[m]}, y
        for _ in self.all:
            z = {"next": before(y), "finally": y | before(z) - dead, "until": y | (before(z) - dead) & x,
                 "globally": y & (before(z) | dead)}[name]
        return tag(path, tag(name, tag("before", a) + tag("reach", b) if name == "until" else b)), z

    def ltl(self):
        p, q = self.state(1)[0], self.state(1)[0]
        return tag("all-paths", self.rng.choice((
            tag("globally", tag("finally", p)), tag("finally", tag("globally", p)), tag("finally", p),
            tag("globally", tag("disjunction", p, tag("finally", q))),
            tag("until", tag("before", p), tag("reach", q)))))

    def path(self, depth=3):
        """An LTL formula without its quantifier."""
        name = self.rng.choice(("next", "finally", "globally", "until", "negation", "conjunction", "disjunction"))
        if depth == 0:
            return self.state(1)[0]
        a, b = self.path(self.rng.randrange(depth)), self.path(depth - 1)
        if name == "until":
            return tag(name, tag("before", a), tag("reach", b))
        return tag(name, a, b) if name.endswith("junction") else tag(name, b)

    def named(self):
        net, graph = self.net, self.graph
        return [not all(graph.values()), max(map(max, graph)) <= 1,
                len(set().union(*graph.values())) == len(net.transitions),
                any(len(set(tokens)) == 1 for tokens in zip(*graph)), holds(net, graph, "live")]


class Wide(Net):
    """Two nets side by side, which a transition may connect, so that slices and stubborn sets leave something out."""

    def __init__(self, rng):
        a, b = Net(rng), Net(rng)
        n = len(a.first)
        self.first, self.room, self.final = a.first + b.first, a.room + b.room, None
        self.transitions = a.transitions + [(r, [(k, p + n, w) for k, p, w in arcs]) for r, arcs in b.transitions]
        if rng.random() < 0.6:
            kind = rng.choice(("in", "out", "read", "inhibitor", "reset"))
            rng.choice(a.transitions)[1].append((kind, rng.randrange(n, len(self.first)), 1))


class Heavy(Net):
    """Counts the tokens of some places in hundreds or more, so that markings and weights exceed narrow counters."""

    def __init__(self, rng):
        super().__init__(rng)
        unit = [rng.choice((1, 100, 128, 255, 256, 22000)) for _ in self.first]
        self.first = tuple(m * k for m, k in zip(self.first, unit))
        self.room = [m * k for m, k in zip(self.room, unit)]
        self.transitions = [(rank, [(kind, p, w * unit[p]) for kind, p, w in arcs]) for rank, arcs in self.transitions]

    def outgrows_a_byte(self, graph):
        return max(self.first) <= 255 and any(kind in ("in", "read") and w > 255 for t in set().union(*graph.values())
                                              for kind, _, w in self.transitions[t][1])


class Workflow(Net):
    def __init__(self, rng):
        self.rng, self.n, self.transitions = rng, 2, []
        self.block(0, 1, 3)
        for _ in range(rng.choice((0, 0, 1, 1, 1, 2))):
            self.damage()
        self.first = tuple([1] + [int(rng.random() < 0.01) for _ in range(self.n - 1)])
        self.final, self.room = (0, 1) + (0,) * (self.n - 2), [0] * self.n

    def add(self, inputs, outputs):
        self.transitions.append((1, [("in", p, 1) for p in inputs] + [("out", p, 1) for p in outputs]))

    def block(self, start, end, depth):
        kind, p = self.rng.randrange(5) if depth > 0 else 0, self.n
        self.n += (0, 1, 0, 4, 2)[kind]
        joins = {0: [([start], [end])], 3: [([start], [p, p + 2]), ([p + 1, p + 3], [end])],
                 4: [([start], [p]), ([p + 1], [p]), ([p + 1], [end])]}
        for inputs, outputs in joins.get(kind, ()):
            self.add(inputs, outputs)
        for a, b in ([], [(start, p), (p, end)], [(start, end)] * 2, [(p, p + 1), (p + 2, p + 3)], [(p, p + 1)])[kind]:
            self.block(a, b, depth - 1)

    def damage(self):
        rng = self.rng
        arcs, kind = rng.choice(self.transitions)[1], rng.randrange(5)
        if kind == 0 and arcs:
            arcs.pop(rng.randrange(len(arcs)))
        elif kind < 3:
            others = [p for p in range(self.n) if all(arc[:2] not in (("in", p), ("read", p)) for arc in arcs)]
            arcs.append((rng.choice(("in", "out", "read")), rng.choice(others or [1]), rng.choice((1, 1, 2))))
        else:
            self.add(rng.sample(range(self.n), rng.choice((1, 2, 2))), [rng.randrange(self.n)])


class Checker:
    def __init__(self, cairn):
        self.cairn, self.seen = cairn, collections.Counter()

    def check(self, *words, statuses=(0, 1)):
        threads = [] if "--threads" in words else ["--threads", "1"]
        done = subprocess.run([self.cairn, "check", "m.pnml", "--json", "-", *threads, *words],
                              capture_output=True, text=True, timeout=120, check=False)
        assert done.returncode in statuses, \
            "%s: status %d: %s" % (words, done.returncode, done.stdout + done.stderr)
        self.seen["no Z3"] += "Z3 could not" in done.stderr
        result = json.loads(done.stdout)
        assert not (result["audit"] or {}).get("failed"), "%s: %s" % (words, done.stderr)
        self.seen["audits"] += result["audit"] is not None
        return result

    def replays(self, trail):
        done = subprocess.run([self.cairn, "trail", "m.pnml", trail], capture_output=True, timeout=120, check=False)
        assert done.returncode == 0, "the trail does not replay: %s" % done.stderr
        self.seen["trails"] += 1

    def ask(self, texts, expected, *words):
        with open("f.xml", "w", encoding="utf-8") as f:
            f.write(tag("property-set", *(tag("property", tag("id", "CTL%d" % i), tag("formula", text))
                                          for i, text in enumerate(texts))))
        result = self.check("--queries", "f.xml", *words)
        got = [q["answer"] for q in result["queries"]]
        assert expected is None or got == [str(x).upper() for x in expected], \
            "%s: %s, expected %s\n%s" % (words, got, expected, "\n".join(texts))
        self.seen.update(q["technique"] for q in result["queries"])
        return result

    def queries(self, f, turn):
        texts, expected = zip(*(f.reachability() for _ in range(5)))
        named = [word for name in NAMED for word in ("--queries", name)]
        for shortcut in ("walks", "invariants", "equation"):
            self.ask(texts, [*expected, *f.named()], *named, *LARGE, "--shortcuts", shortcut)
        witnessed = ["--trail", "w.trail", "--force"] if turn % 4 == 0 else []
        shortcut = "walks" if turn % 8 == 0 else "none"
        result = self.ask(texts[:1], expected[:1], *LARGE, "--shortcuts", shortcut, *witnessed)
        self.seen["stubborn sets"] += "por" in (result["plan"] or {}).get("reductions", ())
        if witnessed and "bound" not in texts[0] and expected[0] == texts[0].startswith("<exists"):
            self.replays(result["queries"][0]["trail"])
        texts, sets = zip(*(f.ctl() for _ in range(5)))
        self.ask(texts, [f.net.first in where for where in sets])
        if turn % 2 == 0:
            texts = [f.ltl() for _ in range(3)]
            plain = self.ask(texts, None, "--plan", "none")
            self.ask(texts, [q["answer"] for q in plain["queries"]], *LARGE)

    def temporal(self, f, turn):
        ctl, sets = zip(*(f.ctl(f.rng.randrange(2, 5)) for _ in range(8)))
        ltl = [tag(f.rng.choice(("all-paths", "exists-path")), f.path(f.rng.randrange(1, 5))) for _ in range(8)]
        texts = (*ctl, *ltl) if turn % 4 else ltl
        words = ("--queries", "Liveness") if turn % 4 == 1 else ()
        plain = [q["answer"] for q in self.ask(texts, None, *words, "--plan", "none")["queries"]]
        assert turn % 4 == 0 or plain[:8] == [str(f.net.first in where).upper() for where in sets], "\n".join(ctl)
        for shortcuts in ("walks", "invariants", ("equation", "walks,invariants,equation", "none")[turn % 3]):
            got = self.ask(texts, plain, *words, *LARGE, "--shortcuts", shortcuts, "--seed", str(turn))["queries"]
            used = {q["technique"] for q in got}
            assert "walks" in shortcuts or "random-walk" not in used, (shortcuts, used)
            assert "equation" in shortcuts or "state-equation" not in used, (shortcuts, used)
            assert shortcuts != "walks" or "place-invariants" not in used, used
            assert shortcuts != "none" or used == {"explicit"}, used

    def heavy(self, f, turn):
        """Proofs must not depend on the counters. With fixed ones, an overflow may leave a formula open."""
        net, graph = f.net, f.graph
        fired, n = set().union(*graph.values()), len(net.transitions)
        texts = [tag("exists-path", tag("finally", tag("is-fireable", tag("transition", "t%d" % t)))) for t in range(n)]
        texts += [tag("place-bound", tag("place", "p%d" % p)) for p in range(len(net.first))]
        expected = [t in fired for t in range(n)] + list(map(max, zip(*graph)))
        self.ask(texts, expected, *LARGE)
        shortcut, bits = ("invariants", "equation")[turn % 2], ("8", "8", "16")[turn % 3]
        words = ("--queries", "f.xml", *LARGE, "--shortcuts", shortcut, "--token-bits", bits)
        got = [q["answer"] for q in self.check(*words, statuses=(0, 3))["queries"]]
        assert len(got) == len(expected), "%s, expected %s" % (got, expected)
        assert all(a in (None, str(b).upper()) for a, b in zip(got, expected)), "%s, expected %s" % (got, expected)
        t = f.rng.randrange(n)
        self.verify(["--invariant", "!fireable(t%d)" % t, "--shortcuts", "invariants,equation"], t not in fired)

    def safety(self, f, turn):
        net, graph = f.net, f.graph
        p, q, n = f.rng.randrange(len(net.first)), f.rng.randrange(len(net.first)), f.rng.randrange(1, 4)
        words, expected = (
            (["--invariant", "p%d + 2 * p%d <= %d" % (p, q, n + 1)], all(m[p] + 2 * m[q] <= n + 1 for m in graph)),
            (["--property", "%d-bounded" % n], max(map(max, graph)) <= n),
            (["--property", "deadlock"], all(graph[m] or m == net.final for m in graph)),
            (["--property", "live"], holds(net, graph, "live")),
            (["--property", "reversible"], holds(net, graph, "reversible")))[turn % 5]
        self.verify(words + ["--shortcuts", ("walks", "invariants,equation", "none")[turn % 3]], expected)

    def verify(self, words, expected):
        result = self.check(*LARGE, "--trail", "m.trail", "--force", *words)
        assert result["verdict"] == ("verified" if expected else "violated"), "%s: %s" % (words, result["verdict"])
        self.seen["%s %s" % (result["verdict"], result.get("technique", "explicit"))] += 1
        if not expected:
            self.replays("m.trail")
        return result

    def soundness(self, net, graph, turn):
        result = self.verify(["--property", "sound", "--shortcuts", "rules" if turn % 4 else "walks"],
                             holds(net, graph, "sound"))
        if "is dead" in (result["error"] or {}).get("message", ""):
            live = set().union(*graph.values())
            assert result["dead_transitions"] == ["t%d" % t for t in range(len(net.transitions)) if t not in live]
            self.seen["dead transitions"] += 1


def draw(rng, kind, suits=lambda net, graph: True):
    while True:
        net = kind(rng)
        graph = reach(net.first, net.successors)
        if 3 <= len(graph) <= 60 and suits(net, graph):
            net.final = net.final or rng.choice([m for m in graph if any(m)])
            with open("m.pnml", "w", encoding="utf-8") as f:
                f.write(net.xml())
            return net, graph


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn", type=os.path.abspath)
    parser.add_argument("--count", type=int, default=60)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--temporal", action="store_true")
    args = parser.parse_args()
    checker, failed = Checker(args.cairn), 0
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        for turn in range(args.seed, args.seed + args.count):
            rng = random.Random(turn)
            try:
                net, graph = draw(rng, Heavy if args.temporal and turn % 5 == 0 else Wide if turn % 3 else Net)
                if args.temporal:
                    checker.temporal(Formulas(rng, net, graph), turn)
                    continue
                checker.queries(Formulas(rng, net, graph), turn)
                checker.safety(Formulas(rng, net, graph), turn)
                net, graph = draw(rng, Workflow)
                checker.soundness(net, graph, turn)
                net, graph = draw(rng, Heavy, Heavy.outgrows_a_byte)
                checker.heavy(Formulas(rng, net, graph), turn)
            except AssertionError as e:
                failed += 1
                print("FAIL --seed %d: %s\n%s" % (turn, e, net.xml()), flush=True)
    wanted = ["random-walk", "place-invariants", "audits"]
    wanted += ["local-search"] if args.temporal else ["stubborn sets", "trails", "verified reduction-rules"]
    if checker.seen["no Z3"]:
        print("SKIP the state equation: Z3 is not installed")
    unused = [name for name in wanted + ["state-equation"] * (not checker.seen["no Z3"]) if not checker.seen[name]]
    print(", ".join("%s: %d" % item for item in sorted(checker.seen.items())))
    if unused:
        print("FAIL never used: " + ", ".join(unused))
    print("%d passed, %d failed" % (args.count - failed, failed + len(unused)))
    return 1 if failed or unused else 0


if __name__ == "__main__":
    sys.exit(main())
