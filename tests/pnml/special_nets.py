#!/usr/bin/env python3
"""Random nets with special arcs, capacities and priorities, against an explorer that knows only the definitions.

    special_nets.py [--cairn PROGRAM] [--count N] [--seed N] [--symbolic]

The methods take turns. Every net is also asked one of soundness, liveness and reversibility, and the trail is replayed.
With --symbolic, that engine counts the markings and deadlocks instead, and finds a deadlock and the last marking.
"""
import argparse
import json
import os
import random
import subprocess
import sys
import tempfile

WAYS = [w.split() for w in (
    "--self-check", "--store tree --order dfs", "--store collapse", "--store automaton", "--check independence",
    "--store comback:hash=2+numbers+cache=0", "--store comback:backward", "--store compact:64", "--store bitstate:9,1M",
    "--reduce por", "--reduce por --order dfs", "--reduce por --threads 2", "--reduce edge-lean", "--threads 2",
    "--reduce tnf --order dfs", "--reduce sleep:1 --order dfs", "--forget pseudo-root --self-check",
    "--forget in-degree", "--forget cache", "--forget sweep-line --progress p0")]


class Net:
    def __init__(self, rng):
        n = rng.randint(2, 6)
        self.first = tuple([1] + [rng.choice((0, 0, 0, 1, 2)) for _ in range(n - 1)])
        self.room = [rng.choice((0, 0, 0, m + 1, m + 2)) for m in self.first]
        kinds = [k for k in ("inhibitor", "read", "reset") if rng.random() < 0.6]
        ranked, self.transitions = rng.random() < 0.3, []
        for _ in range(rng.randint(2, 6)):
            arcs = [(kind, p, rng.choice((1, 1, 1, 1, 2))) for kind in ("in", "out")
                    for p in rng.sample(range(n), rng.choice((1, 1, 1, 1, 2, 0)))]
            arcs += [(kind, rng.randrange(n), rng.choice((1, 1, 2, 3))) for kind in kinds if rng.random() < 0.3]
            self.transitions.append((rng.randrange(3) if ranked else 1, arcs))
        self.final = None

    def xml(self):
        out = ['<place id="p%d"><initialMarking>%d</initialMarking><capacity>%d</capacity></place>' % (p, m, k)
               for p, (m, k) in enumerate(zip(self.first, self.room))]
        for t, (rank, arcs) in enumerate(self.transitions):
            out.append('<transition id="t%d" priority="%d"><timed>%s</timed></transition>' % (t, rank, rank == 0))
            for kind, p, w in arcs:
                ends = ("t%d" % t, "p%d" % p) if kind == "out" else ("p%d" % p, "t%d" % t)
                kind = "normal" if kind in ("in", "out") else kind
                out.append('<arc source="%s" target="%s" type="%s" weight="%d"/>' % (*ends, kind, w))
        final = "".join('<place idref="p%d"><text>%d</text></place>' % x for x in enumerate(self.final))
        out.append("<finalmarkings><marking>%s</marking></finalmarkings>" % final)
        return "<pnml><net>%s</net></pnml>" % "\n".join(out)

    def successors(self, m):
        found = []
        for t, (rank, arcs) in enumerate(self.transitions):
            if any(m[p] >= w if kind == "inhibitor" else kind in ("in", "read") and m[p] < w for kind, p, w in arcs):
                continue
            after = list(m)
            for phase in ("in", "reset", "out"):
                for kind, p, w in arcs:
                    if kind == phase:
                        after[p] = {"in": after[p] - w, "reset": 0, "out": after[p] + w}[kind]
            if all(k == 0 or x <= k for x, k in zip(after, self.room)):
                found.append((rank, t, tuple(after)))
        return {t: after for rank, t, after in found if rank == max(found)[0]}


def reach(start, successors):
    graph, wait = {}, [start]
    while wait and len(graph) <= 60:
        m = wait.pop()
        if m not in graph:
            graph[m] = successors(m)
            wait += graph[m].values()
    return graph


def holds(net, graph, name):
    futures = (reach(m, graph.get) for m in graph)
    if name == "reversible":
        return all(net.first in f for f in futures)
    if name == "live":
        return all(len(set().union(*f.values())) == len(net.transitions) for f in futures)
    proper = not any(m != net.final and all(x >= y for x, y in zip(m, net.final)) for m in graph)
    return proper and len(set().union(*graph.values())) == len(net.transitions) and all(net.final in f for f in futures)


def compare(cairn, net, graph, way, name):
    def run(*words):
        return subprocess.run([cairn, *words], capture_output=True, text=True, timeout=120, check=False)
    done = run("check", "m.pnml", "--json", "-", *way)
    if done.returncode == 2 and ("it has reset arcs" in done.stderr or "it has priorities" in done.stderr):
        way, done = [], run("check", "m.pnml", "--json", "-", "--self-check")
    a = json.loads(done.stdout)
    if "led back to the stack" in (a["limit"] or ""):  # this reduction does not accept cycles
        way, a = [], json.loads(run("check", "m.pnml", "--json", "-").stdout)
    assert a["verdict"] == "verified" or a["guarantee"] == "probable", done.stderr
    assert a["deadlocks"] == sum(not graph[m] and m != net.final for m in graph) or "sweep-line" in way, "deadlocks"
    if "por" not in way:
        assert a["states"]["reached"] == len(graph) or "sweep-line" in way, "states"
        assert a["marking"]["most"] == max(map(sum, graph)), "tokens"
    if "--reduce" not in way and "sweep-line" not in way:
        assert a["events"] == sum(map(len, graph.values())), "events"
    done = run("check", "m.pnml", "--property", name, "--trail", "m.trail")
    assert done.returncode == (0 if holds(net, graph, name) else 1), name + done.stderr
    assert done.returncode == 0 or run("trail", "m.pnml", "m.trail").returncode == 0, "trail"
    return done.returncode == 0


def distance(graph, start, is_goal):
    level, steps = {start}, 0
    while not any(map(is_goal, level)):
        level, steps = {after for m in level for after in graph[m].values()}, steps + 1
    return steps


def compare_sets(cairn, net, graph, stress):
    def run(*words):
        return subprocess.run([cairn, *words], capture_output=True, text=True, timeout=120, check=False,
                              env={**os.environ, "CAIRN_SYMBOLIC": stress + "," + os.environ.get("CAIRN_SYMBOLIC", "")})

    def check(*words):
        done = run("check", "m.pnml", "--engine", "symbolic", "--plan", "none", "--force", "--json", "-", *words)
        assert done.returncode in (0, 1) and "audit" not in done.stderr, done.stderr
        return json.loads(done.stdout)
    dead = [m for m in graph if not graph[m] and m != net.final]
    a = check()
    assert (a["engine"], a["states"]["stored"], a["deadlocks"]) == ("symbolic", len(graph), len(dead)), "counts"
    last = list(graph)[-1]
    goal = " && ".join("p%d == %d" % x for x in enumerate(last))
    for words, goals in (["--property", "deadlock"], dead), (["--invariant", "!(%s)" % goal], [last]):
        a = check(*words)
        assert (a["verdict"] == "violated") == bool(goals), words
        if goals:
            shortest = distance(graph, net.first, goals.__contains__)
            assert a["error"]["length"] == shortest or "retrace" in stress, "the length of the trail"
            assert run("trail", "m.pnml", a["trail"]).returncode == 0, "trail"
    return not dead


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn", type=os.path.abspath)
    parser.add_argument("--count", type=int, default=60)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--symbolic", action="store_true")
    args = parser.parse_args()
    rng, compared, failed, held = random.Random(args.seed), 0, 0, 0
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        while compared < args.count:
            net = Net(rng)
            graph = reach(net.first, net.successors)
            if not 3 <= len(graph) <= 60:
                continue
            net.final = rng.choice([m for m in graph if any(m) and not graph[m]] or [m for m in graph if any(m)])
            with open("m.pnml", "w", encoding="utf-8") as f:
                f.write(net.xml())
            way = WAYS[compared % len(WAYS)]
            try:
                if args.symbolic:
                    way = [("reorder", "collect", "collect,retrace,reorder")[compared % 3]]
                    held += compare_sets(args.cairn, net, graph, way[0])
                else:
                    held += compare(args.cairn, net, graph, way, ("sound", "live", "reversible")[compared % 3])
            except AssertionError as e:
                failed += 1
                print("FAIL %s: %s\n%s" % (" ".join(way), e, net.xml()), flush=True)
            compared += 1
    print("%d nets compared, %d failed; the property held in %d" % (compared, failed, held))
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
