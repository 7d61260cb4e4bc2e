#!/usr/bin/env python3
"""Compares --refines with an oracle, on random pairs of a model and a specification.

    generated.py --cairn BUILD/cairn [--count N] [--first SEED] [--ways N] [--show]

The unreduced search must have the oracle's verdict and states. Each pair is also checked in some of the WAYS, which
take turns, without the audit. The observations of each counterexample must be the model's, the specification must
allow all but the last, and the trail must replay.
"""
import argparse
import collections
import functools
import json
import os
import random
import subprocess
import sys
import tempfile
from pathlib import Path

import programs

MAX_STATES = 4000
WAYS = [words.split() for words in [
    "--reduce auto", "--plan-after 1", "--engine symbolic", "--reduce merge", "--reduce por:always",
    "--reduce por,merge,dead,slice,join,calls,symmetry --threads 2", "--reduce dead,slice --order dfs",
    "--reduce edge-lean", "--reduce auto --store sorted", "--reduce auto --compiler none"]]
AUDITED = ["--plan-after", "1", "--engine", "explicit"]


class TooLarge(Exception):
    pass


class Subsets:
    """A node is a state with the observations that are due."""

    def __init__(self, machine):
        self.machine, self.size = machine, 0
        self.arcs, self.move = functools.cache(self.arcs), functools.cache(self.move)
        self.start = self.close((s, (machine.values(s),) * bool(machine.program.shown)) for s in machine.starts())

    def arcs(self, node):
        self.size += 1
        if self.size > MAX_STATES:
            raise TooLarge
        steps = [(node[1], node[0])] if node[1] else self.machine.steps(node[0])
        return [(word[0] if word else None, (state, word[1:])) for word, state in steps]

    def close(self, nodes):
        seen = set(nodes)
        todo = list(seen)
        while todo:
            new = {to for observation, to in self.arcs(todo.pop()) if observation is None} - seen
            seen |= new
            todo += new
        return frozenset(node for node in seen if any(o is not None for o, _ in self.arcs(node)))

    def move(self, nodes, observation):
        targets = [to for node in nodes for o, to in self.arcs(node) if o == observation]
        return self.close(targets) if targets else None

    def after(self, word, nodes):
        for observation in word:
            nodes = None if nodes is None else self.move(nodes, observation)
        return nodes


def decide(model, allowed):
    """The verdict, and the states of the product."""
    first = [(s, allowed.after([model.values(s)] * bool(model.program.shown), allowed.start)) for s in model.starts()]
    seen = {pair for pair in first if pair[1] is not None}
    todo, is_violated, observes = list(seen), len(seen) < len(first), False
    while todo:
        state, nodes = todo.pop()
        for word, after in model.steps(state):
            pair = after, allowed.after(word, nodes)
            observes |= bool(word)
            is_violated |= pair[1] is None
            if pair[1] is not None and pair not in seen:
                seen.add(pair)
                todo.append(pair)
        if len(seen) > MAX_STATES:
            raise TooLarge
    return "violated" if is_violated else "verified" if observes else "inconclusive", len(seen)


def word_of(observations, program):
    """Undoes the report's wording, which has only the values that change."""
    word, values = [], {}
    for text in (o["text"] for o in observations):
        if " = " not in text:
            word.append(text)
            continue
        for name, value in (part.split(" = ") for part in text.split(", ")):
            is_typed = name == "colour"
            values[program.shown[0] if is_typed else name] = programs.NAMES.index(value) if is_typed else int(value)
        word.append(("values", *(values[x] for x in program.shown)))
    return word


def check(cairn, folder, words):
    done = subprocess.run([cairn, "check", "model.pml", "--refines", "spec.pml", "--claim", "refinement", "--json", "-",
                           "--trail", "t.trail", "--force", "--memory", "256M", *words], cwd=folder, text=True,
                          capture_output=True, timeout=120, env={**os.environ, "CAIRN_SCALE": "1000"})
    assert "fault in Cairn" not in done.stderr and "internal error" not in done.stderr, done.stderr
    assert done.returncode in (0, 1, 3), done.stderr
    return json.loads(done.stdout)


def compare(cairn, folder, seed, n_ways):
    model_text, spec_text, (model, spec) = texts(seed)
    machine = programs.Machine(model, False)
    allowed = Subsets(programs.Machine(spec, True))
    verdict, states = decide(machine, allowed)
    (folder / "model.pml").write_text(model_text)
    (folder / "spec.pml").write_text(spec_text)
    plain = check(cairn, folder, ["--reduce", "none", "--keep-going"])
    assert plain["verdict"] == verdict, (plain["verdict"], verdict)
    assert model.ends or plain["states"]["stored"] == states, (plain["states"]["stored"], states)
    for way in [[*WAYS[(seed * n_ways + i) % len(WAYS)], "--no-audit"] for i in range(n_ways)] + [AUDITED]:
        result = check(cairn, folder, way)
        assert result["verdict"] == verdict, (way, result["verdict"], verdict)
        if verdict == "violated":
            word, made = word_of(result["error"]["observations"], model), Subsets(machine)
            assert made.after(word, made.start) is not None, (way, word)
            assert allowed.after(word[:-1], allowed.start) is not None, (way, word)
            assert allowed.after(word, allowed.start) is None, (way, word)
            replay = subprocess.run([cairn, "trail", "model.pml", "t.trail", "--json", "-"], cwd=folder, text=True,
                                    capture_output=True, timeout=120)
            assert json.loads(replay.stdout)["error"]["observations"] == result["error"]["observations"], way
    return verdict


def texts(seed):
    model, spec = programs.pair(random.Random(seed))
    return programs.text(model, False), programs.text(spec, True), (model, spec)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--cairn", type=lambda path: str(Path(path).resolve()), required=True)
    parser.add_argument("--count", type=int, default=100)
    parser.add_argument("--first", type=int, default=1)
    parser.add_argument("--ways", type=int, default=3)
    parser.add_argument("--show", action="store_true", help="print the pair of the first seed")
    args = parser.parse_args()
    if args.show:
        print(*texts(args.first)[:2], sep="\n")
        return 0
    tally = collections.Counter()
    with tempfile.TemporaryDirectory() as folder:
        for seed in range(args.first, args.first + args.count):
            try:
                tally[compare(args.cairn, Path(folder), seed, args.ways)] += 1
            except TooLarge:
                tally["too large"] += 1
            except (AssertionError, json.JSONDecodeError) as error:
                print(f"FAIL seed {seed}: {error}", flush=True)
                tally["failed"] += 1
    print(dict(tally))
    n_failed = tally["failed"] + (min(tally["verified"], tally["violated"]) < args.count / 10)
    print(f"{tally['verified'] + tally['violated'] + tally['inconclusive']} passed, {n_failed} failed")
    return n_failed > 0


if __name__ == "__main__":
    sys.exit(main())
