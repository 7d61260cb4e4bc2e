"""Random programs of two or three threads that end or deadlock.

Few random programs tell one memory model from another. So the threads form a cycle, as in a litmus test: each accesses
one cell and then the cell with which the next begins. The spelling of each access, and all else, is random. Each
program draws from a few features only, and adds its registers to ghosts at its end.
"""
import random

from programs import (BLOCKS, BREAK, CHOICES, ELSE, FENCE, SKIP, Global, Proctype, Program, Variable, leaves, loads,
                      stores, walk)

FEATURES = ["arrays", "narrow", "fences", "branches", "guards", "locked", "increments", "blocks", "loops", "twins",
            "expressions", "counter", "child", "ghost", "barriers"]
OF_BUFFERS = ["buffered", "rendezvous", "timeout", "strong"]  # without a meaning under ra


class Generator:
    def __init__(self, seed, model):
        self.rng = rng = random.Random(seed)
        self.model = model
        self.features = set(rng.sample(FEATURES + (OF_BUFFERS if model != "ra" else []), rng.randint(1, 4)))
        self.variables, self.cells = {}, []
        for name in "xyz"[:rng.choice([2, 2, 3])]:
            length = 4 if self.has("arrays", 0.6) else None
            kind = rng.choice(["bit", "byte", "short"]) if self.has("narrow", 1) else "byte"
            self.variables[name] = Variable(kind, length, int(rng.random() < 0.1))
            self.cells += [Global(name, index) for index in (rng.sample(range(3), 2) if length else [None])]
        self.cells = self.cells[:3]
        self.channels = {name: capacity for name, feature, capacity
                         in (("c", "buffered", rng.randint(1, 2)), ("v", "rendezvous", 0)) if feature in self.features}
        self.loaded = 0

    def has(self, feature, chance):
        return feature in self.features and self.rng.random() < chance

    def pick(self, plain, **special):
        """One of the statements of the features at hand, or the plain one. Each feature has a list of choices."""
        choices = [special[feature] for feature in sorted(self.features) if feature in special]
        return self.rng.choice(self.rng.choice(choices)) if choices and self.rng.random() < 0.55 else plain

    def register(self):
        self.loaded += 1
        return "rst"[(self.loaded - 1) % 3]

    def other(self):
        return self.spelled(self.rng.choice(self.cells))

    def spelled(self, cell):
        if not isinstance(cell.index, int) or self.rng.random() < 0.65:
            return cell
        scalars = [c for c in self.cells if c.index is None]
        return Global(cell.name, self.rng.choice(["_pid", ("+", ("&", "r", 1), cell.index), ("+", "i", cell.index),
                                                  ("&", self.rng.choice(scalars or ["s"]), 1)]))

    def value(self):
        rng = self.rng
        return self.pick(rng.choice([1, 1, 1, 2, 2, ("+", "r", 1)]),
                         narrow=[("+", "r", 257), ("-", "r", 1), ("+", "s", 2), ("+", "s", 3), ("+", "r", 65537)],
                         expressions=[("+", self.other(), 1), "_pid", "r", 0, 1])

    def test(self, cell):
        test = (self.rng.choice(["==", "!="]), cell, self.rng.choice([0, 0, 1]))
        return (self.rng.choice(["&&", "||"]), test, ("==", self.other(), 0)) if self.has("expressions", 0.4) else test

    def simple(self):
        rng, cell = self.rng, self.other()
        return ("set", cell, self.value()) if rng.random() < 0.5 else ("set", rng.choice("st"), cell)

    def updates(self, cell, register):
        """Exchange, compare-and-swap that fails or waits, fetch-and-add, and a copy to another cell."""
        block, load, store = self.rng.choice(BLOCKS), ("set", register, cell), ("set", cell, self.value())
        is_free, success = ("wait", ("==", cell, 0)), ("set", register, 1)
        updates = [(block, [load, store]), (block, [("if", [is_free, store, success], [ELSE])]),
                   (block, [load, ("if", [("wait", ("==", register, 0)), store], [ELSE, SKIP])]),
                   (block, [is_free, store]), (block, [load, ("set", cell, ("+", register, 1))]),
                   (block, [load, ("set", self.other(), ("+", register, 1))])]
        return updates + [("if", [(block, [is_free, store])], [ELSE, success])]

    def store(self, cell):
        rng, cell = self.rng, self.spelled(cell)
        plain, second = ("set", cell, self.value()), ("set", self.other(), self.value())
        again = ("set", "i", ("+", "i", 1))
        loop = ("do", [("wait", ("<", "i", 2)), ("set", cell, ("+", "i", 1)), again], [ELSE, ("set", "i", 0), BREAK])
        return self.pick(
            plain, locked=self.updates(cell, "t"), loops=[loop],
            increments=[("set", cell, ("+", cell, 1)), ("set", cell, ("-", cell, 1)),
                        ("set", cell, ("+", cell, self.other()))],
            blocks=[(rng.choice(BLOCKS), rng.sample([plain, second], 2)), (rng.choice(BLOCKS), [plain]),
                    ("atomic", [plain, ("wait", ("==", "t", 0)), second]),
                    (rng.choice(BLOCKS), [plain, FENCE if self.model != "ra" else SKIP, second])],
            branches=[("if", [plain], [second]), ("if", [("wait", self.test(self.other())), second], [ELSE, plain])])

    def load(self, cell):
        rng, cell, register = self.rng, self.spelled(cell), self.register()
        plain, second, wait = ("set", register, cell), ("set", "t", self.other()), ("wait", self.test(cell))
        one, two, again = ("set", register, 1), ("set", register, 2), ("set", "i", ("+", "i", 1))
        return self.pick(
            plain, locked=self.updates(cell, register), guards=[wait, ("if", [wait, one], [("wait", self.other())])],
            branches=[("if", [wait, one], [ELSE, two]), ("if", [wait, one, self.simple()], [ELSE]),
                      ("if", [wait, one], [("wait", self.test(self.other())), two], [ELSE])],
            blocks=[(rng.choice(BLOCKS), rng.sample([plain, second], 2)), ("atomic", [second, wait, plain]),
                    (rng.choice(BLOCKS), [wait, second]), ("atomic", [("set", self.other(), 1), wait, one]),
                    (rng.choice(BLOCKS), [("set", self.other(), 1), plain])],
            loops=[("do", [("wait", ("&&", ("<", "i", 2), ("==", cell, 0))), again], [ELSE, ("set", register, "i"),
                                                                                      ("set", "i", 0), BREAK]),
                   ("do", [("wait", ("<", "i", 2)), ("set", register, ("+", ("*", register, 2), cell)), again],
                    [ELSE, ("set", "i", 0), BREAK])],
            expressions=[("set", register, ("+", cell, ("*", self.other(), 2)))],
            timeout=[("if", [wait, one], [("wait", "timeout"), ("set", register, ("+", cell, 2))])])

    def noise(self, first):
        """What stands between a thread's two accesses, and may keep them in order."""
        if self.has("fences", 0.75):
            return [FENCE]
        if self.has("barriers", 0.85):
            self.variables["lock"], lock = Variable(), Global("lock")
            return [self.rng.choice([("set", lock, ("+", lock, 1)), FENCE, *self.updates(lock, "t")[:3]])]
        if self.has("strong", 0.6):
            self.variables["event"] = Variable(role="strong")
            return [self.rng.choice([("set", Global("event"), 1)] * 3 + [("set", "t", Global("event"))])]
        if self.has("counter", 0.7):
            return [("set", Global("count"), ("+", Global("count"), 1))]
        return self.rng.choice([[], [], [], [], [self.simple()], [("set", "t", first)]])

    def body(self, first, second):
        self.loaded = 0
        kinds = self.rng.choice(["WR"] * 6 + ["WW", "RR"] * (1 if self.model == "tso" else 2) + ["RW"])
        start, end = ((self.store if kind == "W" else self.load)(cell) for kind, cell in zip(kinds, (first, second)))
        extra = [[self.simple()] if self.rng.random() < 0.12 else [] for _ in range(2)]
        return [*extra[0], start, *self.noise(first), end, *extra[1]]

    def twins(self):
        """A proctype for two instances, which are often symmetric."""
        rng = self.rng
        if rng.random() < 0.5:
            self.variables["f"] = Variable("byte", 4)
            return self.body(Global("f", "_pid"), Global("f", ("-", 3, "_pid")))
        one, two = rng.sample(self.cells, 2)
        return [("if", self.guarded(self.body(one, two)), self.guarded(self.body(two, one)))]

    @staticmethod
    def guarded(body):
        """The body as an option, which must not begin with an `else` of its own."""
        return [SKIP] * any(s[0] in CHOICES for s in walk(body[:1])) + body

    def insert(self, body, statement):
        body.insert(self.rng.choice([1, self.rng.randint(0, len(body))]), statement)

    def communicate(self, bodies):
        rng = self.rng
        for channel, capacity in self.channels.items():
            send, receive = ("send", channel, rng.choice([1, "r", self.other()])), ("receive", channel, "t")
            if capacity and self.has("blocks", 0.6):
                send = ("atomic", rng.sample([send, self.simple()], 2))
                receive = rng.choice([receive, (rng.choice(BLOCKS), [receive, ("set", self.other(), "t")])])
            if rng.random() < 0.3:
                send, receive = ("if", [send], [SKIP]), ("if", [receive], [ELSE if capacity else SKIP])
            for body, statement in zip(rng.sample(bodies, 2) if len(bodies) > 1 else bodies * 2, (send, receive)):
                self.insert(body, statement)

    def report(self, name, body, instances):
        """The last step of a thread. The sums of twins do not depend on their order."""
        used = sorted({s[1 if s[0] == "set" else 2] for s in walk(body) if s[0] in ("set", "receive")} & set("rst"))
        values = dict(zip(used, used))
        if instances > 1:
            code = 0
            for register in used:
                code = ("+", ("*", code, 4), ("&", register, 3))
            values = {"sum": code, "squares": ("*", code, code)}
        self.variables.update({f"{name}_{key}": Variable("short", role="ghost") for key in values})
        steps = [("set", Global(f"{name}_{key}"), ("+", Global(f"{name}_{key}"), values[key])) for key in values]
        return [("d_step", steps)] if steps else []

    def program(self):
        rng, count = self.rng, self.rng.choice([2, 3, 3] if "child" in self.features else [2, 2, 3])
        cycle = rng.sample(self.cells, min(count, len(self.cells)))
        if "twins" in self.features:
            bodies = [self.twins()] + [[self.simple()]] * (rng.random() < 0.25)
        else:
            bodies = [self.body(cycle[n % len(cycle)], cycle[(n + 1) % count % len(cycle)]) for n in range(count)]
        self.communicate(bodies)
        has_child = ("child" in self.features and "twins" not in self.features
                     and not any("_pid" in leaves(part) for s in walk(bodies[-1]) if s[0] in ("set", "wait", "send")
                                 for part in s[1:]))
        if has_child:
            self.insert(bodies[0], ("run", "PQR"[len(bodies) - 1]))
        used = {name.name for body in bodies for name in loads(body) + stores(body)}
        self.variables = {name: variable for name, variable in self.variables.items() if name in used}
        in_blocks = {name.name for body in bodies for s in walk(body) if s[0] in BLOCKS
                     for name in loads([s]) + stores([s])}
        for role in ("ghost", "strong"):
            names = [name for name in self.variables if role == "ghost" or name not in in_blocks]
            if names and self.has(role, 0.7):
                name = rng.choice(names)
                self.variables[name] = self.variables[name]._replace(role=role)
        if "count" in used:
            self.variables["count"] = Variable(role="ghost")
        proctypes = []
        for name, body in zip("PQR", bodies):
            instances = 2 if "twins" in self.features and name == "P" else 1
            proctypes.append(Proctype(name, body + self.report(name, body, instances), instances,
                                      has_child and body is bodies[-1]))
        return Program(self.variables, proctypes, self.channels)
