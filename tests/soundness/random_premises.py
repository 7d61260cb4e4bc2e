#!/usr/bin/env python3
"""Compares the verdicts on formulas with fairness premises with those of an explorer in Python.

    random_premises.py [--cairn PROGRAM] [--count N] [--first SEED] [--jobs N] [--show]

Each model, in Promela or DVE, has a formula with one to four premises, in random spellings. It is checked with the
premises as pairs, without reductions and with some; by the symbolic engine; and with the whole formula translated.
Every counterexample must replay, and a pass must be vacuous exactly if no run meets the premises.

The explorer has the automata of a few conclusions written out, and tries every set of triggers that a cycle avoids.
"""
import functools
import itertools
import random
import shlex
import sys
from collections import Counter, namedtuple

from differential import Failure, drive, replay, search

Condition = namedtuple("Condition", "text holds")  # of the globals (a, b)
Edge = namedtuple("Edge", "source target guard effect")  # each of the last two is (variable, value), or None
Model = namedtuple("Model", "suffix text options formula padded processes pairs automaton fairness")
TRUE = Condition("true", lambda values: True)
NAMES = "ab"
REDUCED = [["--plan-after", "1"], ["--plan-after", "1", "--threads", "2"], ["--reduce", "auto"],
           ["--reduce", "auto", "--store", "collapse"], ["--plan", "none", "--store", "comback"],
           ["--store", "sorted"], ["--reduce", "auto", "--store", "sorted"]]
UNMET = "no run meets"
counts = Counter()


# ---- formulas ----

def condition(rng):
    i, value, other = rng.randrange(2), rng.randrange(3), rng.randrange(3)
    return rng.choice([
        Condition(f"({NAMES[i]} == {value})", lambda v: v[i] == value),
        Condition(f"({NAMES[i]} == {value})", lambda v: v[i] == value),
        Condition(f"!({NAMES[i]} == {value})", lambda v: v[i] != value),
        Condition(f"(a == {value} && b != {other})", lambda v: v[0] == value and v[1] != other),
        Condition(f"(a == {value} || b == {other})", lambda v: v[0] == value or v[1] == other)])


def negation(p):
    return Condition(f"!{p.text}", lambda v: not p.holds(v))


def either(p, q):
    return Condition(None, lambda v: p.holds(v) or q.holds(v))


def premise(rng):
    """Its text, and its pairs (trigger, response)."""
    p, q, r = condition(rng), condition(rng), condition(rng)
    weak = ["<> [] {p} -> [] <> {q}", "[] ([] {p} -> <> {q})", "[] <> (!({p}) || {q})", "[] <> {q} || !(<> [] {p})"]
    strong = ["[] <> {p} -> [] <> {q}", "[] ([] <> {p} -> <> {q})", "<> [] !({p}) || [] <> {q}",
              "!([] <> {p} && <> [] !({q}))"]
    spellings, pairs = rng.choice([
        (["[] <> {q}", "!(<> [] !({q}))", "<> [] <> {q}"], [(TRUE, q)]),
        (["[] (<> {p} && <> {q})"], [(TRUE, p), (TRUE, q)]),
        (weak, [(TRUE, either(negation(p), q))]),
        (strong, [(p, q)]), (strong, [(p, q)]), (strong, [(p, q)]),
        (["[] <> {p} -> ([] <> {q} && [] <> {r})"], [(p, q), (p, r)]),
        (["([] <> {p} || [] <> {r}) -> [] <> {q}"], [(either(p, r), q)])])
    return "(" + rng.choice(spellings).format(p=f"({p.text})", q=f"({q.text})", r=f"({r.text})") + ")", pairs


def conclusion(rng):
    """Its text, and the edges (source, condition, target, is_accepting) of an automaton for its negation."""
    p, q = condition(rng), condition(rng)
    not_p, not_q, waits = negation(p), negation(q), (0, TRUE, 0, False)
    text, automaton = rng.choice([
        ("<> {p}", [(0, not_p, 0, True)]),
        ("[] <> {p}", [waits, (0, not_p, 1, False), (1, not_p, 1, True)]),
        ("<> [] {p}", [waits, (0, not_p, 0, True)]),
        ("[] {p}", [waits, (0, not_p, 1, False), (1, TRUE, 1, True)]),
        ("[] ({p} -> <> {q})", [waits, (0, negation(either(not_p, q)), 1, False), (1, not_q, 1, True)]),
        ("[] ({p} -> X {q})", [waits, (0, p, 1, False), (1, not_q, 2, False), (2, TRUE, 2, True)]),
        ("{p} U {q}", [(0, not_q, 0, True), (0, negation(either(p, q)), 1, False), (1, TRUE, 1, True)])])
    return "(" + text.format(p=f"({p.text})", q=f"({q.text})") + ")", automaton


def implication(style, premises, goal):
    together = "(" + " && ".join(premises) + ")"
    if style == 0:
        return functools.reduce(lambda rest, first: f"{first} -> ({rest})", reversed(premises), goal)
    if style == 1:
        return f"!({together} && !{goal})"
    if style == 2:
        return f"{goal} || !{together}"
    if style == 3 and goal.startswith("([] "):
        return f"[] ({together} -> {goal})"
    return f"{together} -> {goal}"


# ---- models ----

def process(rng):
    """Edges that neither read nor write a global leave something to reduce."""
    n = rng.randint(1, 3)

    def access(chance):
        return (rng.randrange(2), rng.randrange(3)) if rng.random() < chance else None
    sources = [*range(n), *(rng.randrange(n) for _ in range(rng.randint(1, 3)))]
    return [Edge(s, (s + 1) % n if i < n else rng.randrange(n), access(0.3), access(0.7))
            for i, s in enumerate(sources)]


def promela(processes):
    def option(e):
        guard = "true" if e.guard is None else f"{NAMES[e.guard[0]]} != {e.guard[1]}"
        effect = "skip" if e.effect is None else f"{NAMES[e.effect[0]]} = {e.effect[1]}"
        return f" :: d_step {{ {guard}; {effect} }}; goto L{e.target}"
    text = "byte a, b;\n"
    for i, (edges, group) in enumerate(itertools.groupby(processes)):
        body = ";\n".join(f"L{s}: if" + "".join(option(e) for e in edges if e.source == s) + " fi"
                          for s in sorted({e.source for e in edges}))
        text += f"active [{len(list(group))}] proctype P{i}() {{\n{body}\n}}\n"
    return text


def dve(processes):
    def transition(e):
        guard = "" if e.guard is None else f"guard {NAMES[e.guard[0]]} != {e.guard[1]}; "
        effect = "" if e.effect is None else f"effect {NAMES[e.effect[0]]} = {e.effect[1]}; "
        return f"L{e.source} -> L{e.target} {{ {guard}{effect}}}"
    return "byte a, b;\n" + "".join(
        f"process P{i} {{ state {', '.join(f'L{s}' for s in sorted({e.source for e in edges}))}; init L0;\n"
        f"  trans {', '.join(map(transition, edges))}; }}\n" for i, edges in enumerate(processes)) + "system async;\n"


@functools.lru_cache(64)
def model_of(seed):
    rng = random.Random(seed)
    processes = [process(rng) for _ in range(rng.randint(1, 2))]
    processes += rng.choice([[], [processes[-1]], [process(rng)]])
    premises = [premise(rng) for _ in range(rng.randint(1, 4))]
    goal, automaton = conclusion(rng)
    texts, style = [text for text, _ in premises], rng.randrange(6)
    # Premises that nothing triggers take the formula beyond 64 atoms, and its goals beyond one word.
    idle = [f"([] <> (a == {10 + i}) -> [] <> (b == {10 + i}))" for i in range(rng.choice([0, 0, 0, 33, 70]))]
    formula, padded = implication(style, texts, goal), implication(style, idle + texts, goal)
    fairness = rng.choice([None, None, "weak", "strong"])
    kind = rng.choice(["block", "block", "option", "dve"])
    text = dve(processes) if kind == "dve" else promela(processes)
    options = [] if fairness is None else ["--fairness", fairness]
    if kind == "block":
        text += f"ltl padded {{ {padded} }}\nltl whole {{ ({formula}) && true }}\n"
        formula, padded = ["--claim", "whole"], ["--claim", "padded"]
    else:
        formula, padded = ["--ltl", f"({formula}) && true"], ["--ltl", padded]
    return Model(".dve" if kind == "dve" else ".pml", text, options, formula, padded, processes,
                 [pair for _, pairs in premises for pair in pairs], automaton, fairness)


# ---- the explorer ----

def moves(processes, values, places):
    """(process, values, places) for each step. A state without one repeats, and nothing moves."""
    found = []
    for i, edges in enumerate(processes):
        for e in edges:
            if e.source == places[i] and (e.guard is None or values[e.guard[0]] != e.guard[1]):
                after = tuple(e.effect[1] if e.effect and e.effect[0] == k else v for k, v in enumerate(values))
                found.append((i, after, places[:i] + (e.target,) + places[i + 1:]))
    return found or [(None, values, places)]


def product_arcs(model, automaton):
    """(source, target, what the arc triggers, what it meets). Goal 0 is acceptance, and then come the pairs and the
    processes."""
    start = ((0, 0), (0,) * len(model.processes), 0)
    seen, todo, arcs, first = {start}, [start], [], 1 + len(model.pairs)
    everyone = set(range(first, first + len(model.processes))) if model.fairness else set()
    while todo:
        state = values, places, at = todo.pop()
        steps = moves(model.processes, values, places)
        enabled = {first + i for i, _, _ in steps if i is not None} & everyone
        due = {0} | {1 + k for k, (trigger, _) in enumerate(model.pairs) if trigger.holds(values)}
        met = {1 + k for k, (_, response) in enumerate(model.pairs) if response.holds(values)}
        due |= everyone if model.fairness == "weak" else enabled
        met |= everyone - enabled if model.fairness == "weak" else set()
        for (i, after, then), (source, label, target, accepts) in itertools.product(steps, automaton):
            if source == at and label.holds(values):
                successor = (after, then, target)
                own = ({0} if accepts else set()) | (set() if i is None else {first + i})
                arcs.append((state, successor, due, met | own))
                if successor not in seen:
                    seen.add(successor)
                    todo.append(successor)
    return arcs


def closure(start, edges):
    seen, todo = {start}, [start]
    while todo:
        new = edges.get(todo.pop(), set()) - seen
        seen |= new
        todo += new
    return seen


def has_fair_component(arcs):
    forward, backward = {}, {}
    for source, target, _, _ in arcs:
        forward.setdefault(source, set()).add(target)
        backward.setdefault(target, set()).add(source)
    left = forward.keys() & backward.keys()
    while left:
        state = left.pop()
        component = closure(state, forward) & closure(state, backward)
        left -= component
        inside = [arc for arc in arcs if arc[0] in component and arc[1] in component]
        if inside and set().union(*(arc[2] for arc in inside)) <= set().union(*(arc[3] for arc in inside)):
            return True
    return False


def accepts_some_run(model, automaton):
    arcs = product_arcs(model, automaton)
    avoidable = sorted(set().union(*(arc[2] for arc in arcs)) - set.intersection(*(arc[2] for arc in arcs))) \
        if arcs else []
    return any(has_fair_component([arc for arc in arcs if arc[2].isdisjoint(avoided)])
               for n in range(len(avoidable) + 1) for avoided in itertools.combinations(avoidable, n))


# ---- the comparison ----

def compare_vacuity(answer, is_met):
    """Another finding may come first, and make the test of the premises needless."""
    findings = [f["message"] for f in answer["vacuity"]["findings"]]
    is_reported = any(UNMET in message for message in findings)
    if (is_met and is_reported) or not (is_met or findings):
        raise Failure(f"{'some' if is_met else 'no'} run meets the premises, but the findings are {findings}")
    counts["vacuous"] += is_reported


def compare(cairn, folder, seed):
    model, rng = model_of(seed), random.Random(seed)
    expected = "violated" if accepts_some_run(model, model.automaton) else "verified"
    reduced = rng.choice(REDUCED)
    is_wide = "a == 42" in model.text + model.padded[1]  # --fail-vacuous cannot test so many conditions
    for options in (["--plan", "none", *model.padded], [*reduced, *model.padded],
                    ["--engine", "symbolic", *model.padded], ["--plan", "none", *model.formula]):
        answer, _ = search(cairn, folder, *["--fail-vacuous"] * (not is_wide), *model.options, *options)
        claim, = [c for c in answer["claims"] if c["name"] is not None]
        try:
            if claim["verdict"] != expected:
                raise Failure(f"{claim['verdict']}, not {expected}")
            replay(cairn, folder, {"claims": [{**claim, "name": None}]})
            if expected == "verified" and model.formula[1] not in options:
                compare_vacuity(answer, accepts_some_run(model, [(0, TRUE, 0, True)]))
        except Failure as failure:
            raise Failure(f"{shlex.join(model.options + options)}: {failure}") from None
    counts[expected] += 1
    return ["verified", expected]


def shown(seed):
    model = model_of(seed)
    return f"{model.text}/* {shlex.join(model.options + model.padded)} */\n"


def judge_sample():
    """False if a sample of some size lacks one of the outcomes."""
    print("results: " + ", ".join(f"{counts[kind]} {kind}" for kind in sorted(counts)))
    return counts["verified"] + counts["violated"] < 30 or all(counts[k] for k in ("verified", "violated", "vacuous"))


if __name__ == "__main__":
    status = drive("the comparison", shown, compare, lambda seed: model_of(seed).suffix)
    sys.exit(status if "--show" in sys.argv or judge_sample() else 1)
