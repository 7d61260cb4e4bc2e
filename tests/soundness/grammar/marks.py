#!/usr/bin/env python3
"""Compares Cairn with an oracle in Python, on random models with fairness marks and properties of steps.

    marks.py [--cairn PROGRAM] [--count N] [--first SEED] [--jobs N] [--keep-going] [--no-shrink]

Each model goes through both engines, with and without reductions. Every verdict must be that of marks_oracle.py, so an
inconclusive one fails. Trails must replay, and unreduced searches must count the oracle's states. The output of
`cairn expand` must have the same verdicts, unless it is refused. Most random formulas hold or fail whatever the marks
say, so those are preferred whose verdict changes under a wrong reading of the marks.
"""
import random
import sys
import tempfile

import engines
import marks_models
from marks_oracle import Graph, TooLarge, evaluate
from model import Model
from searches import Failure

MIN_STATES, MAX_STATES = 6, 200
CANDIDATES = 14  # formulas of each kind, for one model
TRIES, SHRINK_TRIES = 8, 600
MIN_SHARES = {"formula verified": 0.6, "formula violated": 0.6, "step verified": 0.3, "step violated": 0.3,
              "wrong under no conditions": 0.3, "wrong under no stops": 0.1, "wrong under all strong": 0.1,
              "merged": 0.1, "cleared": 0.1, "symmetry": 0.01, "expanded with premises": 0.2}
READINGS = ["all strong", "no stops", "no conditions"]  # the rarest difference comes first
STRESS = ["", "eager", "collect,guide", "reorder,retrace", "eager,restore"]
REDUCTIONS = ["auto", "auto,symmetry", "auto,slice,join", "por:stubborn,dead", "auto,slice,join,symmetry"]


# ---- models ----

def observed(r, tree, graph):
    """The atoms and terms for formulas. They vary, and name only processes that are never removed."""
    owners = [p.name for p in tree.proctypes for _ in range(p.active)]
    remote = [f"{name}[{pid}]" for pid, name in enumerate(owners)
              if all(len(state.processes) > pid for state in graph.states)] if r.random() < 0.35 else []
    terms = ["x", "y", "n", "w", "a[0]", "a[0] + a[1]" + " + a[2]" * (tree.width > 2)]
    terms += ["len(c)"] * bool(tree.capacity) + [f"{process}:{name}" for process in remote for name in "lm"]
    atoms = [f"{term} {sign} {value}" for term in terms for sign in ("==", "!=") for value in "01"]
    atoms += [f"{process}@L" for process in remote] * 2 + ["w == 0", "w == 1"] * 4
    return [[e for e in group if len({evaluate(e, names) for names in graph.names}) > 1] for group in (atoms, terms)]


def wrong_readings(graph, formula, verdict):
    """A violation can vanish only with fewer runs, and a proof only with more."""
    readings = READINGS[2:] if verdict else READINGS[:2]
    return [reading for reading in readings if graph.holds(formula, reading) != verdict]


def temporal_formulas(r, graph, atoms):
    """A formula that holds and one that fails, if there are such, and the readings under which they are wrong."""
    ranked = {True: [], False: []}
    for formula in dict.fromkeys(marks_models.temporal(r, atoms) for _ in range(CANDIDATES)):
        verdict = graph.holds(formula)
        ranked[verdict].append((wrong_readings(graph, formula, verdict), formula))
    best = [max(group, key=lambda pair: [name in pair[0] for name in READINGS]) for group in ranked.values() if group]
    return [formula for _, formula in best], {name for names, _ in best for name in names}


def step_property(r, graph, atoms, terms):
    """Half of them hold. The others fail on few steps."""
    steps, wanted = [marks_models.of_steps(r, atoms, ["a", *terms]) for _ in range(CANDIDATES)], r.random() < 0.5
    counts = {step: graph.bad_steps(step[1]) for step in steps}
    return min(steps, key=lambda step: ((counts[step] == 0) != wanted, counts[step]))


def usable_models(r, has_marks):
    while True:
        generator = marks_models.Generator(r, has_marks)
        for tree in (generator.tree() for _ in range(5)):
            try:
                graph = Graph(tree, MAX_STATES)
            except TooLarge:
                continue
            atoms, terms = observed(r, tree, graph)
            if len(graph.states) >= MIN_STATES and atoms and terms:
                yield tree, graph, atoms, terms


def derive(seed):
    """Up to TRIES models are tried for one that shows a wrong reading. One seed in 8 has no marks."""
    r, has_marks, wanted = random.Random(seed), seed % 8 != 0, READINGS[[0, 2, 1, 2, 2][seed % 5]]
    for tries, (tree, graph, atoms, terms) in enumerate(usable_models(r, has_marks), 1):
        formulas, readings = temporal_formulas(r, graph, atoms)
        if wanted in readings or tries == TRIES or not has_marks:
            formulas.append(step_property(r, graph, atoms, terms))
            return tree._replace(formulas=r.sample(formulas, len(formulas))), graph


# ---- comparisons ----

class Marks(engines.Engines):
    def __init__(self, cairn, folder, tree, graph, notes):
        super().__init__(cairn, folder, Model(marks_models.text(tree), ".pml"), notes)
        self.tree, self.graph = tree, graph
        self.expected = {f"f{k}": "verified" if graph.holds(f) else "violated" for k, f in enumerate(tree.formulas)}

    def compare(self, switches, options):
        self.plan = {f"CAIRN_{name}": value for name, value in switches.items()}
        try:
            answer = self.symbolic(options, False, engine=())
        except Failure as failure:
            raise Failure(failure.kind, ["=".join(pair) for pair in self.plan.items()], failure) from None
        is_stuck = self.graph.has_deadlock() and "--no-deadlock" not in options
        expected = {None: "violated" if is_stuck else "verified", **self.expected}
        found = {claim["name"]: claim["verdict"] for claim in answer["claims"]}
        if found != expected:
            raise Failure("other verdicts", [*map("=".join, self.plan.items()), *options], f"{found}, not {expected}")
        if options[-2:] == ["--plan", "none"]:
            self.compare_counts(options, answer["claims"])

    def compare_expansion(self, switches, options):
        done, original = self.run(self.model, "expand", []), self.model
        if done.returncode != 0 and "plain Promela cannot express" not in done.stderr:
            raise Failure("a refusal", ["expand"], done.stderr)
        if done.returncode == 0:
            self.notes.add("expanded with premises" if "premises" in done.stderr else "expanded")
            self.model = Model(done.stdout, ".pml")
            try:
                self.compare(switches, options)
            except Failure as failure:
                raise Failure(failure.kind, ["expand"], failure) from None
            self.model = original

    def compare_counts(self, options, claims):
        """A complete search for safety or for a property of steps has the states of the model, and no others."""
        names = [None] + [f"f{k}" for k, formula in enumerate(self.tree.formulas) if formula[0] == "step"]
        for claim in claims:
            if claim["name"] in names and claim["verdict"] == "verified" and claim["stored"] != len(self.graph.states):
                raise Failure("other counts", options, f"{claim['stored']}, not {len(self.graph.states)}")


def trials(seed):
    """A trial is a method of Marks, with the switches and options of its search."""
    r = random.Random(f"trials {seed}")
    common = ["--no-deadlock"] * (r.random() < 0.7)
    stress, main = r.choice(STRESS), {"WINNER": "main", "SCALE": "100000"}
    forced = r.choice(["ranges,sets", "hide", "hide"])
    searches = [(Marks.compare, switches, common + options) for switches, options in [
        ({}, ["--engine", "explicit", "--plan", "none"]),
        ({}, []),
        ({}, ["--reduce", r.choice(REDUCTIONS), "--no-audit"]),
        (main, ["--plan-after", "1", "--threads", "1", "--no-audit"]),
        (main, ["--store", "sorted", "--memory", "512M", *["--reduce", "auto"] * (seed % 2)]),
        ({"SYMBOLIC": stress}, ["--engine", "symbolic", "--plan", "none"]),
        ({"SYMBOLIC": r.choice([stress, forced, forced])}, ["--engine", "symbolic"]),
        ({"CPUS": "2", "SCALE": "100000", "SYMBOLIC": r.choice(["first", "last", "last"])}, ["--threads", "2"])]]
    return searches + [(Marks.compare_expansion, {}, common)]


def shrunk(args, folder, tree, trial, failure):
    tries = 0 if args.no_shrink else SHRINK_TRIES
    candidates = marks_models.smaller(tree)
    while tries > 0 and (other := next(candidates, None)):
        try:
            searches = Marks(args.cairn, folder, other, Graph(other, 4 * MAX_STATES), set())
        except (TooLarge, LookupError, NameError, TypeError, AttributeError):  # it has lost a part that it uses
            continue
        tries -= 1
        try:
            if other.formulas:
                trial[0](searches, *trial[1:])
        except Failure as again:
            if again.kind == failure.kind:
                tree, failure, candidates = other, again, marks_models.smaller(other)
    return f"{failure}\n{marks_models.text(tree)}"


def test(args, seed):
    (tree, graph), notes = derive(seed), set()
    with tempfile.TemporaryDirectory() as folder:
        searches = Marks(args.cairn, folder, tree, graph, notes)
        for trial in trials(seed):
            try:
                trial[0](searches, *trial[1:])
            except Failure as failure:
                print(f"FAIL seed {seed}: {shrunk(args, folder, tree, trial, failure)}", flush=True)
                return {"failed"}
    for formula, verdict in zip(tree.formulas, searches.expected.values()):
        notes.add(f"{'step' if formula[0] == 'step' else 'formula'} {verdict}")
        notes |= {f"wrong under {reading}" for reading in wrong_readings(graph, formula, verdict == "verified")}
    return notes


if __name__ == "__main__":
    sys.exit(engines.main(test, MIN_SHARES))
