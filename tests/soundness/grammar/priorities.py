#!/usr/bin/env python3
"""Tests the reductions as run.py does, on its models and those of cycles.py with priorities added.

    priorities.py [--cairn PROGRAM] [--count N] [--first SEED] [--jobs N] [--keep-going] [--no-shrink]

Most of the priorities only order a set-up, or nearly so: the higher process waits, meets another, or comes down late.
"""
import random
import re
import sys
import tempfile

import collisions
import cycles
import engines
import promela
import run
from model import Model, optional, parts, statement
from searches import Failure, Searches, Unusable

MIN_SHARES = {"por:alone": 0.05, "por:stubborn": 0.02, "merged": 0.05, "symmetry": 0.02}
HEAD = re.compile(r"(active (?:\[\d\] )?proctype \w+(?:\$I)?\([^()]*\)|^init)(?= (?:⟦o )?(?:\{|provided))", re.M)


def base(seed):
    for k in range(100 * seed, 100 * seed + 100):
        model = (collisions.derive, promela.replicated, cycles.loops, promela.general, promela.replicated)[seed % 5](k)
        if model.suffix == ".pml" and HEAD.search(model.marked):
            break
    return model.marked


def assign_somewhere(r, text):
    """After a statement of some process."""
    start = re.search(r"proctype |^init ", text, re.M).start()
    end = re.search(r"^(⟦o)?(never|ltl|trace|notrace) |\Z", text, re.M).start()
    places = [(a, b) for a, b in parts(text) if text[a + 1] == "s" and start < a < end]
    if not places:
        return text
    _, b = r.choice(places)
    value = r.choice("1112")
    step = r.choice([f"_priority = {value}", f"set_priority({r.randrange(3)}, {value})"])
    return text[:b] + optional(f"; {step}") + text[b:]


def stalling(r):
    """A higher process that may come to hold up the others without having an event, and they have local steps."""
    stall = r.choice(["c!1", "c!1", "c?_", "atomic { g; c!1 }", "atomic { skip; do :: g :: !g -> break od }",
                      "if :: c!1 :: timeout -> g = 0 fi", "if :: c!1 :: else fi"])
    head, rise = r.choice([(" priority 2", "")] * 3 + [("", "_priority = 2; ")])
    text = "chan c = [0] of { bit }; bit g, h;\n"
    text += f"active proctype H(){head} {{ {rise}end: g; end1: {statement(stall)}; end2: false }}\n"
    for k, shared in enumerate(["h = 1", r.choice(["g = h", "g = 1", "atomic { h; g = 1 }"])]):
        local = r.choice(["x = 1", "skip", "if :: x = 1 :: x = 0 fi"]) if k == 0 else "end1: skip"
        last = r.choice(["false"] * 4 + ["c?x", "g = 0"])
        text += f"active proctype P{k}() {{ bit x; end: {statement(shared)}; {statement(local)}; end2: {last} }}\n"
    return Model(text, ".pml")


def ranked(seed):
    if seed % 11 == 10:
        return stalling(random.Random(f"stalls {seed}"))
    r, text = random.Random(f"priorities {seed}"), base(seed)
    style = r.choice(["setup", "setup", "one", "one", "some", "all"])
    heads = list(HEAD.finditer(text))
    if style == "setup" and "init {" not in text:
        name = r.choice(re.findall(r"^(?:⟦o)?(?:byte|bit|bool) (\w+)[;,]", text[:heads[0].start()], re.M) or ["_"])
        steps = [f"{name} = 1", f"if :: {name} = 0 :: {name} = 1 fi", "skip"] + [f"end: {name} == 1"] * (name != "_")
        body = "; ".join(statement(step) for step in r.sample(steps, r.choice([1, 1, 2])))
        at = text.index("\n", heads[-1].start()) + 1 if r.random() < 0.7 else text.rfind("\n", 0, heads[0].start()) + 1
        text = f"{text[:at]}init priority 2 {{ {body} }}\n{text[at:]}"
    else:
        one = next((h for h in heads if h[0] == "init" and r.random() < 0.8), r.choice(heads)).start()
        text = HEAD.sub(lambda h: h[0] + optional(" priority 2") * (
            style == "all" or h.start() == one or (style == "some" and r.random() < 0.5)), text)
    return Model(assign_somewhere(r, text) if r.random() < 0.25 else text, ".pml")


def test(args, seed):
    notes, model, r = set(), ranked(seed), random.Random(f"trials {seed}")
    with tempfile.TemporaryDirectory() as folder:
        trial = None
        try:
            searches = Searches(args.cairn, folder, model, notes)
            for trial in [*run.safety_trials(r, model), *run.verdict_trials(r, model)]:
                getattr(searches, trial[0])(*trial[1])
        except Unusable:
            return {"unusable"}
        except Failure as failure:
            print(f"FAIL seed {seed}: {run.shrunk(args, folder, model, trial, failure)}", flush=True)
            return {"failed"}
    return notes


if __name__ == "__main__":
    sys.exit(engines.main(test, MIN_SHARES))
