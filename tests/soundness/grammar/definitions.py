#!/usr/bin/env python3
"""Compares both engines with an evaluator that shares no code with them, on models full of definitions.

The models have nested and recursive `let`, `min` and `max`, binders over messages, and conditions in `initially`. An
expression is a pair of its text and a Python function of a state and the bound names. An argument is a function too,
so it fails only if it is used. Each process has one location, so a state is just the globals.

Every second model treats its process ids alike, and Cairn must find that symmetry.
"""
import argparse
import itertools
import json
import os
import random
import subprocess
import sys
import tempfile
from collections import Counter, namedtuple
from functools import cache
from pathlib import Path

Expr = namedtuple("Expr", "text value")
State = namedtuple("State", "a f x c")  # c holds pairs of a kind and an id
Let = namedtuple("Let", "name is_recursive call")
KINDS = {"ASK": 2, "VOTE": 1}  # Spin numbers them from the end
OPERATORS = {"+": lambda a, b: a + b, "<": lambda a, b: a < b, "==": lambda a, b: a == b, "!=": lambda a, b: a != b}
MAX_STATES = 700


class NoValues(Exception):
    """A min or max over no values."""


def constant(n):
    return Expr(str(n), lambda s, env: n)


def aggregate(word, values):
    if word == "forall":
        return all(values)
    if word == "exists":
        return any(values)
    values = list(values)
    if word in ("min", "max") and not values:
        raise NoValues
    return {"count": lambda v: sum(map(bool, v)), "sum": sum, "min": min, "max": max}[word](values)


class Generator:
    """`ids` and `numbers` are the names in scope. The names of `env` map to functions without arguments."""

    def __init__(self, seed):
        self.r = r = random.Random(f"definitions {seed}")
        self.is_symmetric = seed % 2 == 0
        self.n, self.capacity, self.is_unordered = r.choice([2, 2, 3]), r.choice([1, 2, 3]), r.random() < 0.5
        self.lets, self.lines, self.n_names, self.uses = [], [], 0, Counter()

    def fresh(self):
        self.n_names += 1
        return f"v{self.n_names}"

    def id(self, ids):
        if not self.is_symmetric and self.r.random() < 0.2:
            return constant(self.r.randrange(self.n))
        name = self.r.choice(ids)
        return Expr(name, lambda s, env: env[name]())

    def leaf(self, ids, numbers):
        r = self.r
        if numbers and r.random() < 0.5:
            name = r.choice(numbers)
            return Expr(name, lambda s, env: env[name]())
        kind = r.choice("aaffxnii" if ids else "xxn")
        if kind in "af":
            i = self.id(ids)
            return Expr(f"{kind}[{i.text}]", lambda s, env: getattr(s, kind)[i.value(s, env)])
        if kind == "i":
            i, k = self.id(ids), self.id(ids)
            if self.is_symmetric or r.random() < 0.5:
                return Expr(f"({i.text} != {k.text})", lambda s, env: i.value(s, env) != k.value(s, env))
            return i
        return Expr("x", lambda s, env: s.x) if kind == "x" else constant(r.randrange(3))

    def expr(self, depth, ids, numbers=(), messages=True):
        """With `messages`, it may range over them. Symmetry is not found if such binders nest."""
        r = self.r
        kind = r.choice(["operator", "lazy", "choice", "binder", "binder", "messages", "call", "call"])
        if depth <= 0:
            return self.leaf(ids, numbers)
        if kind == "call" and self.lets and ids:
            return self.call(depth, ids, numbers, messages)
        if kind == "binder" or (kind == "messages" and messages):
            return self.quantifier(kind == "messages", depth, ids, numbers, messages)
        a, b, c = (self.expr(depth - 1, ids, numbers, messages) for _ in range(3))
        if kind == "choice":
            return Expr(f"({a.text} -> {b.text} : {c.text})",
                        lambda s, env: (b if a.value(s, env) else c).value(s, env))
        if kind == "lazy" and r.random() < 0.5:
            return Expr(f"({a.text} && {b.text})", lambda s, env: bool(a.value(s, env) and b.value(s, env)))
        if kind == "lazy":
            return Expr(f"(!{a.text} || {b.text})", lambda s, env: bool(not a.value(s, env) or b.value(s, env)))
        sign = r.choice(list(OPERATORS))
        return Expr(f"({a.text} {sign} {b.text})", lambda s, env: OPERATORS[sign](a.value(s, env), b.value(s, env)))

    def range_of_messages(self, name, ids):
        """The text, whether it binds the name, and the function that lists the ids of the matching messages."""
        kind = self.r.choice(["ASK", "VOTE", "_"])
        wanted = self.id(ids) if ids and self.r.random() < 0.3 else None
        field = name if wanted is None else f"eval({wanted.text})"
        text = f"c ? {kind}({field})" if kind != "_" and self.r.random() < 0.3 else f"c ? {kind}, {field}"
        return text, wanted is None, lambda s, env: (
            who for k, who in s.c if KINDS.get(kind, k) == k and (wanted is None or who == wanted.value(s, env)))

    def quantifier(self, is_of_messages, depth, ids, numbers, messages):
        r, name = self.r, self.fresh()
        may_fail = not self.is_symmetric and r.random() < 0.25
        word = r.choice(["forall", "exists", "count", "sum"] + ["min", "max"] * (may_fail or not is_of_messages))
        text, binds, values = f"{name} : Node", True, lambda s, env: range(self.n)
        if is_of_messages:
            text, binds, values = self.range_of_messages(name, ids)
        inner = ([*ids, name] if binds else ids, numbers, messages and not (is_of_messages and self.is_symmetric))
        has_where = r.random() < 0.5 and (may_fail or word not in ("min", "max"))
        where, body = self.expr(depth - 2, *inner) if has_where else constant(1), self.expr(depth - 1, *inner)
        self.uses.update([word, "messages"] if is_of_messages else [word])

        def each(s, env):
            for value in values(s, env):
                own = {**env, name: lambda value=value: value}
                if where.value(s, own):
                    yield body.value(s, own)

        return Expr(f"({word} ({text}{f' where {where.text}' if has_where else ''}) {{ {body.text} }})",
                    lambda s, env: aggregate(word, each(s, env)))

    def call(self, depth, ids, numbers, messages):
        let, i = self.r.choice(self.lets), self.id(ids)
        argument = self.expr(depth - 1, ids, numbers, messages and not self.is_symmetric)
        k = self.r.choice([1, 2, 3, 7])
        self.uses["recursion" if let.is_recursive else "call"] += 1
        return Expr(f"{let.name}({i.text}, {argument.text}{f', {k}' if let.is_recursive else ''})",
                    lambda s, env: let.call(s, lambda: i.value(s, env), cache(lambda: argument.value(s, env)), k))

    def add_let(self):
        name, scope = f"d{len(self.lets)}", (["i"], ["p", "p"], not self.is_symmetric)
        body = self.expr(self.r.choice([1, 2]), *scope)
        if self.r.random() < 0.6:
            self.lines.append(f"let {name}(i, p) = ({body.text} + p + p) % 5;")
            self.lets.append(Let(name, False, lambda s, i, p, k: (body.value(s, {"i": i, "p": p}) + p() + p()) % 5))
            return
        test, word = self.expr(1, ["i", "j"], ["p"], False), self.r.choice(["sum", "max", "exists"])
        self.lines.append(f"let {name}(i, p, k) = (k == 0 -> {body.text} : "
                          f"({word} (j : Node) {{ ({test.text} -> {name}(j, p, k - 1) : k) }}) % 4);")

        def call(s, i, p, k):
            @cache
            def at(i, k):
                env = {"i": i if callable(i) else lambda: i, "p": p}
                if k == 0:
                    return body.value(s, env)
                return aggregate(word, (at(j, k - 1) if test.value(s, {**env, "j": lambda j=j: j}) else k
                                        for j in range(self.n))) % 4
            return at(i, k)

        self.lets.append(Let(name, True, call))

    def action(self, number):
        """The text of an inline, and the function that gives the successors by process `pid`."""
        kind = ["a", "send", "receive", "x", "f"][number]
        # If no id can be sent, the receiver's id 0 alone equals what the field holds, which is not symmetric.
        is_guarded = self.r.random() < 0.6 and not (self.is_symmetric and kind == "send")
        guard = self.expr(2, ["_pid"]) if is_guarded else constant(1)
        value, sent = self.expr(2, ["_pid"]), self.r.choice(list(KINDS))
        text = {"a": f"{guard.text} -> a[_pid] = {value.text} % 2", "f": f"{guard.text} -> f[_pid] = !f[_pid]",
                "x": f"{guard.text} -> x = 1 - x % 2; x = {value.text} % 3",
                "send": f"len(c) < {self.capacity} && {guard.text} -> c!{sent}, _pid",
                "receive": "c?_, eval(_pid) -> skip"}[kind]

        def put(values, pid, new):
            return values[:pid] + (int(new),) + values[pid + 1:]

        def successors(s, pid):
            env = {"_pid": lambda: pid}
            if kind == "receive":
                return [s._replace(c=s.c[:i] + s.c[i + 1:]) for i, (_, who) in enumerate(s.c)
                        if who == pid and (i == 0 or self.is_unordered)]
            if (kind == "send" and len(s.c) == self.capacity) or not guard.value(s, env):
                return []
            if kind == "send":
                c = s.c + ((KINDS[sent], pid),)
                return [s._replace(c=tuple(sorted(c)) if self.is_unordered else c)]
            if kind == "x":
                return [s._replace(x=value.value(s._replace(x=1 - s.x % 2), env) % 3)]
            return [s._replace(a=put(s.a, pid, value.value(s, env) % 2)) if kind == "a"
                    else s._replace(f=put(s.f, pid, not s.f[pid]))]

        return f"inline A{number}() {{ d_step {{ {text} }} }}", successors

    def make(self):
        for _ in range(self.r.choice([1, 2, 3])):
            self.add_let()
        numbers = [0, 1, 2] + self.r.sample([3, 4], self.r.choice([0, 1, 1]))
        self.actions = [self.action(number) for number in numbers]
        self.filter, self.watched = self.expr(2, []), self.expr(3, [])
        if self.r.random() < 0.7:
            strict = self.filter
            self.filter = Expr(f"{strict.text} || x == 1", lambda s, env: strict.value(s, env) or s.x == 1)
        return "\n".join([
            f"#define Node 0 .. {self.n - 1}", "mtype = { ASK, VOTE };", f"byte a[{self.n}], x; bool f[{self.n}];",
            f"chan c = [{self.capacity}] {'unordered ' * self.is_unordered}of {{ mtype, byte }};", *self.lines,
            f"let watched = {self.watched.text};", "let reads_all = forall (i : Node) { a[i] + f[i] + x < 9 };",
            *(text for text, _ in self.actions),
            "initially { each (i : Node) { if :: f[i] = true :: skip fi }; select (x : 0 .. 1); "
            f"{self.filter.text} }}",
            f"active [{self.n}] proctype P() {{ end: do {' '.join(f':: A{k}()' for k in numbers)} od }}",
            "ltl defined { [] reads_all }", ""])

    def explore(self):
        """The numbers of initial and of all states, and the greatest watched value. None if it has too many states."""
        candidates = (State((0,) * self.n, f, x, ()) for f in itertools.product((0, 1), repeat=self.n) for x in (0, 1))
        queue = [s for s in candidates if self.filter.value(s, {})]
        n_initial, seen = len(queue), set(queue)
        for s in queue:
            for pid, (_, successors) in itertools.product(range(self.n), self.actions):
                new = set(successors(s, pid)) - seen
                seen |= new
                queue += new
            if len(seen) > MAX_STATES:
                return None
        return n_initial, len(seen), max((int(self.watched.value(s, {})) for s in seen), default=0)


SYMBOLIC = ["--engine", "symbolic", "--plan", "none"]


def check(cairn, path, options, as_set=False):
    done = subprocess.run([cairn, "check", path, "--threads", "1", "--claim", "none", "--json", "-", "-q", "--trail",
                           f"{path}.trail", "--force", *options], capture_output=True, text=True, timeout=120,
                          env={**os.environ, "CAIRN_SYMBOLIC": "starts" if as_set else ""})
    assert done.returncode in (0, 1), f"{options}: status {done.returncode}: {done.stderr[-600:]}{done.stdout[:600]}"
    return done.returncode, json.loads(done.stdout)


def compare(cairn, path, seed, tally):
    g = Generator(seed)
    Path(path).write_text(g.make())
    explicit = ["--engine", "explicit", "--plan", "none", "--compiler", "none" if seed % 3 == 0 else "tcc"]
    try:
        facts = g.explore()
    except NoValues:
        facts = (0, 0, 0)
    if facts is None:
        tally["too large"] += 1
        return
    n_initial, n_states, most = facts
    holds = ["--invariant", f"reads_all && watched <= {most if n_states > 0 else 1 << 30}"]
    for options, as_set in ((explicit, seed % 5 == 0), (SYMBOLIC, seed % 5 != 0)):
        status, result = check(cairn, path, holds + options, as_set)
        if n_states == 0:
            assert status == 1 and result["error"]["kind"] == "model-error", f"{options}: {result['error']}"
            continue
        found = (status, result["states"]["initial"], result["states"]["stored"])
        assert found == (0, str(n_initial), n_states), f"{options}: {found}, not {facts}"
    tally["model errors" if n_states == 0 else "verified"] += 1
    tally.update(g.uses.keys())
    if n_states == 0:
        return
    fails = ["--invariant", f"reads_all && watched < {most}"]
    options = SYMBOLIC if seed % 4 < 2 else ["--reduce", "auto"]
    assert check(cairn, path, fails + options, True)[0] == 1, f"{options}: watched never is {most}"
    if g.is_symmetric:
        status, result = check(cairn, path, holds + ["--reduce", "symmetry"])
        assert status == 0, f"with symmetry: {result['error']}"
        assert result["symmetry"]["applied"], f"no symmetry: {result['symmetry']['obstacle']}"
        tally["symmetric"] += 1


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--cairn", required=True)
    parser.add_argument("--count", type=int, default=20)
    parser.add_argument("--first", type=int, default=1)
    parser.add_argument("--show", action="store_true", help="print the first model instead")
    args = parser.parse_args()
    if args.show:
        print(Generator(args.first).make())
        return 0
    tally, n_failed = Counter(), 0
    with tempfile.TemporaryDirectory() as folder:
        for seed in range(args.first, args.first + args.count):
            try:
                compare(args.cairn, f"{folder}/m.pml", seed, tally)
            except AssertionError as error:
                print(f"seed {seed}: {error}", flush=True)
                n_failed += 1
    print(f"{n_failed} failed;", ", ".join(f"{n} {what}" for what, n in sorted(tally.items())))
    return int(n_failed > 0 or tally["verified"] == 0)


if __name__ == "__main__":
    sys.exit(main())
