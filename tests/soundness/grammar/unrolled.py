#!/usr/bin/env python3
"""Compares Cairn's unrolling of binders with one that shares no code with it.

A random model is a tree of tuples. It is printed once with the forms, and once in plain Promela with one proctype for
each instance, in which _pid is a number. Both must have the same verdicts, and reach the same values of the globals.
Their numbers of states may differ, since testing a `where` can be a step. An escape could follow such a step, so the
body of an `unless` ends with an assignment.

    expression  text | ("text", format, expression...) | ("quantifier", word, binder, expression) | ("let", name, args)
    statement   ("test" | "set" | "other", expression) | ("each", binder, sequence) | ("block", word, sequence)
                | ("select", words, options) | ("unless", sequence, sequence) | ("label", name, sequence)
                | ("inline", name, args)
    option      (binders, sequence)
    binder      ([(name, first, last)...], where or None)
"""
import argparse
import json
import os
import random
import re
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

GLOBALS = "bit g, h, a[3]; chan c[3] = [1] of { byte }; chan r = [0] of { byte };\n"
PARAMETERS = ["p", "q"]
FORMULAS = ["[] {}", "<> {}", "[] <> {}", "<> [] {}", "[] ({} -> <> {})", "{} U {}"]
MAX_STATES = "1500"
PID = "0 | "  # marks a number that stands for _pid


class Generator:
    """`names` are those in scope. All of them have values from 0 to 2."""

    def __init__(self, seed):
        self.r = r = random.Random(f"unrolled {seed}")
        self.n = r.choice([1, 2, 2, 2, 3])
        self.lets, self.inlines, self.n_labels = {}, {}, 0
        self.channels = r.choice([[], [], ["c"], ["r"]])
        for name in ["ok", "fine"][:r.randrange(3)]:
            self.lets[name] = self.condition(PARAMETERS, 1)
        for name in ["act", "work"][:r.randrange(3)]:
            self.inlines[name] = self.sequence(PARAMETERS + ["_pid"], 1)
        self.body = [self.labelled() for _ in range(r.choice([1, 1, 2]))]
        self.formula = self.temporal([], 2)

    def pick(self, *options):
        return self.r.choices([f for _, f in options], [float(weight) for weight, _ in options])[0]()

    def index(self, names):
        return self.r.choice(names[-1:] * 3 + names + [str(self.r.randrange(3))])

    def variable(self, names):
        return self.r.choice(["g", "h"] + [f"a[{self.index(names)}]"] * 3
                             + [f"m[{self.index(names)} % 2][{self.index(names)}]"])

    def binder(self, names, kinds="cps"):
        """`kinds` has c for a constant `where`, p for one that reads _pid, and s for one that reads the state. The
        names depend only on the depth, so that an inline or a let repeats those of its caller."""
        r, ranges = self.r, []
        for _ in range(r.choice([1, 1, 1, 1, 2])):
            outer = [name for name in names if name[0] == "i"]
            ends = [("0", "1"), ("0", "2")] * 4 + [("1", "2"), ("1", "1"), ("1", "0"), ("1", "0")]
            ends += [end for name in outer for end in [(f"{name} + 1", "2"), ("0", f"{name} - 1"), (name, name)]]
            ranges.append((f"i{len(outer)}", *r.choice(ends)))
            names = names + [ranges[-1][0]]

        def compared(others):
            return f"{names[-1]} {r.choice(['!=', '!=', '==', '<', '>'])} {r.choice(others)}"

        fixed = ["0", "1"] + [name for name in names[:-1] if name != "_pid" and ("p" in kinds or name[0] == "i")]
        has_pid = "p" in kinds and "_pid" in names
        where = self.pick((2, lambda: None), (1.5, lambda: compared(fixed)), (4 * has_pid, lambda: compared(["_pid"])),
                          (2 * ("s" in kinds), lambda: self.condition(names, 0, False)),
                          (0.7 * ("s" in kinds), lambda: f"{self.variable(names)} {r.choice(['&&', '||'])} "
                                                         + compared(fixed + ["_pid"] * has_pid)))
        return (ranges, where), names

    def quantifier(self, words, names, body, kinds="cps"):
        binder, inner = self.binder(names, kinds)
        return "quantifier", self.r.choice(words), binder, body(inner)

    def condition(self, names, depth, may_call=True):
        r = self.r

        def inner(scope):
            return self.condition(scope, depth - 1)

        def number(scope):
            return "text", r.choice(["{}", "{} * 2", f"{{}} - {self.index(scope)}"]), inner(scope)

        def argument():
            return r.choice([self.index(names), self.index(names), "g + h", f"2 - {self.index(names)}"])

        return self.pick(
            (3, lambda: f"{self.variable(names)} == {r.choice('001')}"), (1, lambda: self.variable(names)),
            (1.5 * (may_call and bool(self.lets)), lambda: ("let", r.choice([*self.lets]), [argument(), argument()])),
            (3 * (depth > 0), lambda: self.quantifier(["forall", "exists"], names, inner)),
            (2 * (depth > 0), lambda: ("text", f"{{}} {r.choice(['<', '==', '>='])} {r.randrange(3)}",
                                       self.quantifier(["count", "sum"], names, number))),
            (depth > 0, lambda: ("text", r.choice(["{} && {}", "{} || !{}"]), inner(names), inner(names))))

    def temporal(self, names, depth):
        if depth > 0 and self.r.random() < 0.4:
            binder, inner = self.binder(names, "c")
            if len(inner) < 3:
                return "quantifier", self.r.choice(["forall", "exists"]), binder, self.temporal(inner, 0)
        return "text", self.r.choice(FORMULAS), self.condition(names, 1), self.condition(names, 0)

    def assignment(self, names):
        target = self.variable(names)
        return "set", self.pick((3, lambda: f"{target} = 1"), (3, lambda: f"{target} = 1 - {self.variable(names)}"),
                                (1, lambda: ("text", f"{target} = {{}}", self.condition(names, 1))))

    def message(self, names):
        channel = self.r.choice(self.channels).replace("c", f"c[{self.index(names)}]")
        value = self.r.choice([name for name in names if name[0] == "i"] + ["1"])
        return "other", channel + self.r.choice([f"!{value}", f"!{value}", f"?{value}", "?_"])

    def each(self, names, body):
        binder, inner = self.binder(names)
        return "each", binder, body(inner)

    def effect(self, names, depth):
        """A statement that never blocks."""
        return self.pick((2, lambda: self.assignment(names)),
                         (depth > 0, lambda: self.each(names, lambda inner: [self.effect(inner, depth - 1)])))

    def d_step(self, names):
        first = self.pick((1, lambda: ("test", self.condition(names, 1))), (2, lambda: self.effect(names, 2)))
        return "block", "d_step", [first, self.effect(names, 1)]

    def statement(self, names, depth):
        r, deep = self.r, depth > 0

        def inner(scope=names):
            return self.sequence(scope, depth - 1)

        return self.pick(
            (3, lambda: self.assignment(names)), (3, lambda: ("test", self.condition(names, r.randrange(2)))),
            (0.2, lambda: ("other", ("text", "assert({} || {})", self.condition(names, 2), self.condition(names, 0)))),
            (3 * bool(self.channels), lambda: self.message(names)), (6 * deep, lambda: self.each(names, inner)),
            (1.5 * bool(self.inlines), lambda: ("inline", r.choice([*self.inlines]),
                                                [self.index(names), self.index(names)])),
            (1.5 * deep, lambda: ("block", r.choice(["atomic", "atomic", ""]), inner())),
            (deep, lambda: self.d_step(names)), (2 * deep, lambda: self.selection(["if", "fi"], names, depth - 1)),
            (0.7 * deep, lambda: ("unless", inner() + [self.assignment(names)], inner())))

    def sequence(self, names, depth):
        return [self.statement(names, depth if i == 0 else self.r.randint(0, depth))
                for i in range(self.r.choice([1, 1, 2]))]

    def option(self, names, depth):
        r, binders, kinds = self.r, [], self.r.choice(["cp", "cps"])
        for _ in range(r.choice([0, 0, 0, 1, 1, 2])):
            binder, names = self.binder(names, kinds)
            binders.append(binder)
        if not binders or kinds == "cp":
            return binders, self.sequence(names, depth)
        first = r.choice([self.assignment(names), ("test", self.condition(names, 1))])
        body = [first, self.effect(names, 1)][:r.choice([1, 2])]
        return binders, r.choice([body, [("block", "atomic", body)], [("block", "d_step", body)]])

    def selection(self, words, names, depth, has_else=False):
        options = [self.option(names, depth) for _ in range(self.r.choice([1, 2]))]
        if has_else:
            options.insert(self.r.randint(0, len(options)), ([], [("other", "else"), self.assignment(names)]))
        return "select", words, options

    def labelled(self):
        r, names = self.r, ["_pid"]
        body = self.pick((2, lambda: self.sequence(names, 2)),
                         (3, lambda: [self.selection(r.choice([["if", "fi"], ["do", "od"]]), names,
                                                     r.choice([1, 1, 2]), r.random() < 0.5)]))
        self.n_labels += 1
        return "label", f"end{self.n_labels}: " * (r.random() < 0.4), body


class WithForms:
    def __init__(self, model):
        self.model = model

    def binder(self, binder):
        ranges = ", ".join(f"{name} : {first} .. {last}" for name, first, last in binder[0])
        return f"({ranges} where {self.expression(binder[1])})" if binder[1] else f"({ranges})"

    def expression(self, e):
        if isinstance(e, str):
            return e
        if e[0] == "text":
            return e[1].format(*(f"({self.expression(part)})" for part in e[2:]))
        if e[0] == "let":
            return f"{e[1]}({', '.join(e[2])})"
        return f"{e[1]} {self.binder(e[2])} {{ {self.expression(e[3])} }}"

    def statement(self, kind, *parts):
        if kind == "select":
            options = [f" :: {''.join(f'any {self.binder(b)} ' for b in binders)}{self.sequence(body)}"
                       for binders, body in parts[1]]
            return f"{parts[0][0]}{''.join(options)} {parts[0][1]}"
        return {"each": lambda: f"each {self.binder(parts[0])} {{ {self.sequence(parts[1])} }}",
                "block": lambda: f"{parts[0]} {{ {self.sequence(parts[1])} }}",
                "unless": lambda: f"{{ {self.sequence(parts[0])} }} unless {{ {self.sequence(parts[1])} }}",
                "label": lambda: parts[0] + self.sequence(parts[1]),
                "inline": lambda: f"{parts[0]}({', '.join(parts[1])})"}.get(kind, lambda: self.expression(parts[0]))()

    def sequence(self, sequence):
        return "; ".join(self.statement(*statement) for statement in sequence)

    def text(self):
        m = self.model
        return (GLOBALS + "bit m[2][3];\n"
                + "".join(f"let {name}(p, q) = {self.expression(e)};\n" for name, e in m.lets.items())
                + "".join(f"inline {name}(p, q) {{ {self.sequence(s)} }}\n" for name, s in m.inlines.items())
                + f"active [{m.n}] proctype P() {{ {self.sequence(m.body)}; end: false }}\n"
                + f"ltl f {{ {self.expression(m.formula)} }}\n")


class Plain:
    """`values` maps each name in scope to its text."""

    def __init__(self, model):
        self.model = model

    def copies(self, ranges, where, values):
        """Yields the values of each copy, and its `where` if that reads the state."""
        if ranges:
            name, first, last = ranges[0]
            for value in range(eval(self.expression(first, values)), eval(self.expression(last, values)) + 1):
                yield from self.copies(ranges[1:], where, {**values, name: str(value)})
            return
        test = self.expression(where or "1", values)
        if re.search("[a-z]", test):
            yield values, f"({test})"
        elif eval(test):
            yield values, None

    def arguments(self, arguments, values):
        own = {name: f"({self.expression(e, values)})" for name, e in zip(PARAMETERS, arguments)}
        return {**own, "_pid": values.get("_pid")}

    def expression(self, e, values):
        if isinstance(e, str):
            return self.substituted(e, values)
        if e[0] == "text":
            return self.substituted(e[1], values).format(*(f"({self.expression(part, values)})" for part in e[2:]))
        if e[0] == "let":
            return self.expression(self.model.lets[e[1]], self.arguments(e[2], values))
        neutral, joint, plain, guarded = {
            "forall": ("true", " && ", "({1})", "(!{0} || ({1}))"),
            "exists": ("false", " || ", "({1})", "({0} && ({1}))"),
            "count": ("0", " + ", "(({1}) != 0)", "({0} && ({1}))"),
            "sum": ("0", " + ", "({1})", "({0} != 0) * ({1})")
        }[e[1]]
        return joint.join([neutral] + [(guarded if test else plain).format(test, self.expression(e[3], inner))
                                       for inner, test in self.copies(*e[2], values)])

    @staticmethod
    def substituted(text, values):
        text = re.sub(r"\bm\[(.*?)\]\[(.*?)\]", r"m[3 * (\1) + (\2)]", text)
        return re.sub(r"\w+", lambda word: values.get(word[0], word[0]), text)

    def members(self, binders, body, values, tests):
        if not binders:
            return [self.steps(body, values, " && ".join(tests))]
        return [member for inner, test in self.copies(*binders[0], values)
                for member in self.members(binders[1:], body, inner, tests + [test] * bool(test))]

    def each(self, binder, body, values):
        """If `where` reads _pid, a skip stands for an empty copy, and for none at all."""
        steps, reads_pid = [], PID in self.expression(binder[1] or "", values)
        for inner, test in self.copies(*binder, values):
            steps += ([f"if :: {test} -> {self.steps(body, inner)} :: !{test} fi"] if test
                      else self.sequence(body, inner) or ["skip"] * reads_pid)
        return steps or ["skip"] * (reads_pid and any(self.copies(binder[0], None, values)))

    def statement(self, statement, values, guard):
        """A list of statements, which may be empty. `guard` joins the first step."""
        kind, first, second = (*statement, None)[:3]
        if kind == "each":
            return self.each(first, second, values)
        if kind == "select":
            options = [member for option in second for member in self.members(*option, values, [])] or ["false"]
            return [f"{first[0]} :: {' :: '.join(options)} {first[1]}"]
        if kind == "block":
            return [f"{first} {{ {self.steps(second, values, guard)} }}"] if first else self.sequence(second, values)
        if kind == "unless":
            return [f"{{ {self.steps(first, values)} }} unless {{ {self.steps(second, values)} }}"]
        if kind == "label":
            head = self.steps(second[:1], values) if first else None
            return [first + head] + self.sequence(second[1:], values) if first else self.sequence(second, values)
        if kind == "inline":
            return self.sequence(self.model.inlines[first], self.arguments(second, values))
        text = self.expression(first, values)
        return [text if not guard else f"{guard} && ({text})" if kind == "test" else f"atomic {{ {guard} -> {text} }}"]

    def sequence(self, sequence, values, guard=""):
        return [step for i, statement in enumerate(sequence)
                for step in self.statement(statement, values, guard * (i == 0))]

    def steps(self, sequence, values, guard=""):
        return "; ".join(self.sequence(sequence, values, guard)) or "skip"

    def text(self):
        m = self.model
        bodies = [self.steps(m.body + [("other", "end: false")], {"_pid": f"({PID}{pid})"}) for pid in range(m.n)]
        return (GLOBALS + "bit m[6];\n"
                + "".join(f"active proctype P{i}() {{ {body} }}\n" for i, body in enumerate(bodies))
                + f"ltl f {{ {self.expression(m.formula, {})} }}\n")


def flat(line):
    """A variable of a state of the graph, with the index that it has in the plain model."""
    return re.sub(r"m\[(\d)\]\[(\d)\]", lambda m: f"m[{3 * int(m[1]) + int(m[2])}]", line)


def observe(cairn, text):
    """What must be the same in both models; or a word, if the model is too large or refused."""
    def run(*words):
        return subprocess.run([cairn, *words, "--compiler", "none", path], cwd=folder,
                              capture_output=True, text=True, timeout=60, check=False)

    def check(*words):
        return json.loads(run("check", "--json", "-", "--trail", os.devnull, "--plan", "none", *words).stdout)

    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, "m.pml")
        path.write_text(text)
        safety = check("--claim", "none", "--keep-going", "--max-states", MAX_STATES)
        if safety["verdict"] == "rejected":
            return "refused: " + next(d["message"] for d in safety["diagnostics"] if d["severity"] == "error")
        if safety["limit"]:
            return "too large"
        graph = run("graph", "--claim", "none", "--max-states", MAX_STATES).stdout
        labels = re.findall(r'^  s\d+ \[label="(.*?)"', graph, re.M)
        assert len(labels) == safety["states"]["stored"], text
        fails = safety["errors"] > safety["deadlocks"]
        values = {tuple(flat(line) for line in label.split("\\n")[1:] if line[0].islower()) for label in labels}
        return {"deadlock": safety["deadlocks"] > 0, "assertion": fails, "values": values,
                "formula": None if fails else check("--no-deadlock")["claims"][-1]["verdict"]}


def compare(cairn, model):
    """What the model has shown. A difference begins with FAIL."""
    found, expected = (observe(cairn, printer(model).text()) for printer in (WithForms, Plain))
    if "too large" in (found, expected):
        return "too large"
    if isinstance(found, str) and "some instance has no copy" in found:
        return "refused"
    if isinstance(found, str) or isinstance(expected, str):
        return f"FAIL: {found if isinstance(found, str) else expected}"
    differences = [key for key in found if found[key] != expected[key]]
    return "FAIL: other " + ", ".join(differences) if differences else "same"


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn", type=os.path.abspath)
    parser.add_argument("--count", type=int, default=100)
    parser.add_argument("--first", type=int, default=1)
    args = parser.parse_args()
    counts = Counter()
    for seed in range(args.first, args.first + args.count):
        model = Generator(seed)
        outcome = compare(args.cairn, model)
        counts["failed" if outcome.startswith("FAIL") else outcome] += 1
        if outcome.startswith("FAIL"):
            print(f"{outcome} with seed {seed}\n{WithForms(model).text()}\n{Plain(model).text()}", flush=True)
    print(", ".join(f"{outcome} {n}" for outcome, n in sorted(counts.items())))
    is_thin = counts["same"] + counts["failed"] < 0.7 * args.count
    if is_thin:
        print("FAIL: too many models are too large or refused")
    print(f"{counts['same']} passed, {counts['failed']} failed")
    return 1 if counts["failed"] or is_thin else 0


if __name__ == "__main__":
    sys.exit(main())
