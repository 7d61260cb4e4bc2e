#!/usr/bin/env python3
"""Every examination on sets of states, on the random nets and formulas of techniques.py.

    examinations.py [--cairn PROGRAM] [--count N] [--seed N]

The symbolic engine must give each answer itself. It must be that of the explicit engine and, except for LTL, that of
the explorer. Flaws must have trails that replay. Every other net has garbage collected at every chance.
Some nets declare units, which may be false.
"""
import argparse
import os
import random
import sys
import tempfile

from special_nets import Net, holds
from techniques import NAMED, Checker, Formulas, Heavy, Wide, Workflow, draw, tag

SETS = ["--engine", "symbolic", "--threads", "auto"]
FORCED = "," + os.environ.get("CAIRN_SYMBOLIC", "")


def declare_units(rng, net, graph, is_honest):
    """Adds them to m.pnml. True if none ever has two tokens."""
    def is_safe(unit):
        return all(sum(m[p] for p in unit) <= 1 for m in (graph if is_honest else [net.first]))
    units = []
    for p in rng.sample(range(len(net.first)), len(net.first)):
        unit = next((unit for unit in units if is_safe([*unit, p])), None)
        if unit is not None:
            unit.append(p)
        elif is_safe([p]):
            units.append([p])
    text = "".join(tag("unit", tag("places", " ".join("p%d" % p for p in unit))) for unit in units)
    tool = '<toolspecific tool="nupn">%s</toolspecific>' % tag("structure", text)
    with open("m.pnml", "w", encoding="utf-8") as f:
        f.write(net.xml().replace("</net>", tool + "</net>"))
    return all(sum(m[p] for p in unit) <= 1 for m in graph for unit in units)


def queries(checker, f):
    net, graph = f.net, f.graph
    ltl = [tag(f.rng.choice(("all-paths", "exists-path")), f.path(f.rng.randrange(1, 5))) for _ in range(3)]
    ctl, sets = zip(*(f.ctl(f.rng.randrange(1, 5)) for _ in range(8)))
    simple, values = zip(*(f.reachability() for _ in range(4)))
    texts, words = [*ltl, *ctl, *simple], [word for name in [*NAMED, "StateSpace"] for word in ("--queries", name)]
    plain = [q["answer"] for q in checker.ask(texts, None, *words, "--plan", "none")["queries"]]
    figures = [len(graph), sum(map(len, graph.values())), max(map(max, graph)), max(map(sum, graph))]
    expected = [*plain[:len(ltl)], *(net.first in where for where in sets), *values, *f.named(), *figures]
    assert plain == [str(x).upper() for x in expected], "explicitly %s, expected %s" % (plain, expected)
    answers = checker.ask(texts, expected, *words, *SETS)["queries"]
    assert {q["technique"] for q in answers[:len(texts)] + answers[-4:]} == {"decision-diagrams"}, answers


def flaw(checker, net, graph, names):
    result = checker.check(*SETS, "--property", ",".join(names), "--trail", "m.trail", "--force")
    expected = all(holds(net, graph, name) for name in names)
    assert result["verdict"] == ("verified" if expected else "violated"), result
    assert result["engine"] == "symbolic", result
    checker.seen["%s %s" % (names[0], result["verdict"])] += 1
    if not expected:
        checker.replays("m.trail")
    if names == ["sound"] and "is dead" in (result["error"] or {}).get("message", ""):
        live = set().union(*graph.values())
        assert result["dead_transitions"] == ["t%d" % t for t in range(len(net.transitions)) if t not in live]
        checker.seen["dead transitions"] += 1


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn", type=os.path.abspath)
    parser.add_argument("--count", type=int, default=60)
    parser.add_argument("--seed", type=int, default=1)
    args = parser.parse_args()
    checker, failed = Checker(args.cairn), 0
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        for turn in range(args.seed, args.seed + args.count):
            rng = random.Random(turn)
            os.environ["CAIRN_SYMBOLIC"] = ("", "collect", "reorder", "collect,retrace,reorder")[turn % 4] + FORCED
            os.environ["CAIRN_SYMBOLIC"] += ",eager" * (turn % 3 > 0)
            try:
                name = ("live", "reversible")[turn % 2]  # random nets seldom are
                net, graph = (draw(rng, Net, lambda n, g: holds(n, g, name)) if turn % 5 == 0 else
                              draw(rng, Heavy if turn % 7 == 0 else Wide if turn % 3 else Net))
                if rng.random() < 0.6:
                    checker.seen["false units"] += not declare_units(rng, net, graph, rng.random() < 0.7)
                queries(checker, Formulas(rng, net, graph))
                flaw(checker, net, graph, rng.sample(("live", "reversible", "sound"), rng.choice((1, 1, 1, 2))))
                net, graph = draw(rng, Workflow)
                flaw(checker, net, graph, ["sound"])
            except AssertionError as e:
                failed += 1
                print("FAIL --seed %d: %s\n%s" % (turn, e, net.xml()), flush=True)
    print(", ".join("%s: %d" % item for item in sorted(checker.seen.items())))
    print("%d passed, %d failed" % (args.count - failed, failed))
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
