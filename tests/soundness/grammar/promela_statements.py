"""The statements of a random Promela process."""
import re

from model import expression, optional, statement
from promela_expressions import Expressions


class Statements(Expressions):
    def __init__(self, r):
        super().__init__(r)
        self.in_loop = False  # a `run` here could be repeated without end
        self.in_d_step = False
        self.traffic = 0.1 if r.has("quiet") else 3 if r.has("busy") else 1  # scales the weights of sends and receives

    # ---- simple statements ----

    def assignment(self):
        r = self.r
        if self.members and r.maybe("owner", 0.4):
            return f"{r.choice(['o', 'o'] + ['v'] * self.local('v'))} = {self.identity()}"
        return f"{self.scalar() if r.maybe('sequences', 0.85) else self.variable(1)} = {self.stored()}"

    def channel_assignment(self):
        r = self.r
        targets = ["d"] * r.has("global-channel-variable") + ["k"] * (self.local("k") and not self.members)
        targets += [f"q[{self.index(1)}]"] * r.has("channel-array assigned-array")
        return f"{r.choice(targets)} = {self.channel()}" if targets else self.assignment()

    def send(self):
        r = self.r
        first = self.identity() if self.members and r.has("id-field") else self.stored()
        rest = f", {self.stored()}" * (self.fields - 1)
        return f"{self.channel()}{'!!' if r.maybe('sorted') else '!'}{first}{rest}"

    def receive(self):
        r = self.r
        operator, patterns = "??" if r.maybe("random") else "?", self.patterns(1)
        return f"{self.channel()}{operator}{f'<{patterns}>' if r.maybe('keep', 0.4) else patterns}"

    def run(self, proctype=None, index=None):
        r = self.r
        p = proctype or r.choice([p for p in self.proctypes if p.is_run])
        arguments = [index or self.stored()] * ("m" in p.locals or p.me == "m")
        arguments += [self.channel()] * ("k" in p.locals and r.has("channel-parameter"))
        priority = f" priority {r.choice('1255')}" if r.maybe("priority", 0.8) else ""
        target = optional(f"{self.variable(0)} = ") if r.maybe("run-value") else ""
        return f"{target}run {p.name}({', '.join(arguments)}){priority}"

    def blocking(self):
        """A statement that may have to wait."""
        return self.r.derive("blocking", (2, "", self.guard), (4 * self.traffic, "channel", self.send),
                             (5 * self.traffic, "channel", self.receive))

    def simple(self):
        r = self.r
        may_run = not self.in_loop and not self.inside.is_run and any(p.is_run for p in self.proctypes)
        return r.derive(
            "simple",
            (5, "", self.assignment),
            (0.5, "", "skip"),
            (0.5, "", lambda: f"{(name := self.scalar())} = ({name} + 1) % {self.top + 1}"),
            (1.5, "assert", lambda: f"assert({self.condition(1)})"),
            (1.5, "print", lambda: r.choice([f'printf("%d", {self.value(1)})', f"_ = {self.value(1)}"])),
            (2, "channel channel-assignment", self.channel_assignment),
            (may_run * (not self.members), "run-anywhere", self.run),
            (1, "struct", lambda: r.choice(["w!s[{}]", "w!s[{}]", "w?s[{}]", "w?eval(s[{}])"]).format(self.index(0))),
            (1, "set-priority", lambda: f"set_priority({self.process_number(1)}, {self.stored()} + 1)"),
            (1, "set-priority", lambda: f"_priority = {self.stored()} + 1"),
            (1, "inline", lambda: f"copy({self.variable(1)}, ({self.stored()}))"),
            (1, "declaration", lambda: f"{{ skip; byte t = {self.stored()}; {self.variable(0)} = t }}"),
            (1, "select", lambda: f"select ({self.scalar()} : 0 .. "
                                  f"{r.choice([self.top, f'{self.top + 1} - 1', self.stored()])})"))

    # ---- compound statements ----

    def sequence(self, depth, counts=(1, 1, 2)):
        first = self.statement(depth)
        return first + "".join(optional(f"; {self.statement(depth)}") for _ in range(self.r.choice(counts) - 1))

    def option(self, depth):
        """No option begins with a selection, whose `else` could meet another one."""
        r = self.r
        first = statement(r.derive("option", (6, "", self.blocking), (1, "", self.simple),
                                   (3 * (not self.in_d_step), "atomic", lambda: self.atomic(depth))))
        if r.random() >= (0.9 if r.has("choice") else 0.3 if self.is_small else 0.6):
            return f":: {first} "
        return f":: {first}{optional(f' -> {self.sequence(depth - 1, (1,) if self.is_small else (1, 1, 2))}')} "

    def options(self, depth):
        text = self.option(depth)
        return text + optional(self.option(depth)) if self.r.random() < (0.2 if self.is_small else 0.4) else text

    def selection(self, depth):
        r = self.r
        last = r.derive("last option", (0.5, "", ""), (4, "", ":: skip "), (0.5, "", lambda: f":: {self.simple()} "),
                        (12, "choice", ":: skip :: skip "),
                        (3, "else", lambda: f":: else{optional(f' -> {self.statement(0)}')} "))
        return f"if {self.options(depth)}{optional(last)}fi"

    def repeated(self, production):
        outer, self.in_loop = self.in_loop, True
        text = production()
        self.in_loop = outer
        return text

    def loop(self, depth):
        r = self.r
        name = "x" if self.local("x") and r.random() < 0.7 else self.scalar()
        body = self.repeated(lambda: self.statement(depth - 1))
        return r.derive(
            "loop",
            (2, "", lambda: f"do {self.repeated(lambda: self.options(depth))}:: break od"),
            (2, "", f"do :: {name} < {self.top} -> {body}; {name}++ :: else -> break od"),
            (1, "", f"do :: {name} > 0 -> {name}--; {body} :: {name} == 0 -> break od"),
            (1, "", f"for ({name} : 0 .. {self.top - 1}) {{ {body} }}"),
            (1, "array", f"for ({name} in a) {{ {body} }}"),
            (2 * self.is_large(), "", f"do :: {name} != {self.top} -> {name}++; {body} :: else -> break od"))

    def atomic(self, depth):
        r = self.r
        first = statement(self.blocking() if r.random() < (0.15 if r.has("sequences") else 0.5) else self.simple())
        return f"atomic {{ {first}; {self.sequence(depth - (not r.maybe('branching', 0.3 * depth)))} }}"

    def is_large(self):
        return not self.is_small and not self.members

    def secured(self):
        """A sequence whose guard ensures that an operation in it does not block."""
        r = self.r
        test, operation = r.choice([("nfull", self.send()), ("nempty", self.receive())])
        channel = re.match(r"[^!?]*", operation)[0]
        rest = f"do :: {operation} :: break od" if r.random() < 0.2 else operation
        guard = f"{test}({channel if channel.count('[') == channel.count(']') else 'c'})"
        return f"atomic {{ {guard} -> {rest}{optional(f'; {self.statement(0)}')} }}"

    def d_step(self, depth):
        if self.in_d_step:
            return self.simple()
        self.in_d_step = True
        first = statement(self.guard() if self.r.random() < 0.4 else self.simple())
        text = f"d_step {{ {first}; {self.sequence(depth - 1)} }}"
        self.in_d_step = False
        return text

    def for_all_members(self):
        """A statement for each member in turn, or a choice among them."""
        r, p = self.r, self.inside
        me, p.me = p.me, "@"
        kept, self.earlier = self.earlier, {symbol: [] for symbol in self.earlier}
        step = self.repeated(lambda: self.option(1) if r.random() < 0.4 else self.assignment())
        p.me, self.earlier = me, kept
        step = step.replace("@L", "\0")
        each = [step.replace("@", str(k)).replace("\0", "@L") for k in range(self.members)]
        if step.startswith("::"):
            return f"if {''.join(each)}:: {r.choice(['skip', 'else'])} fi"
        body = step.replace("@", "j").replace("\0", "@L")
        if r.random() < 0.5:
            test = expression(f"j != {me}") if me and r.random() < 0.5 else self.condition(0)
            body = f"if :: {test} -> {body} :: else fi"
        loop = f"for (j : 0 .. {self.members - 1}) {{ {body} }}; j = 0"
        if r.maybe("array invariant-loop"):
            update = r.choice(["z = z && {}", "z = z || {}", "z = z + {}", "z = {}", "if :: {} -> z = 0 :: else fi",
                               "if :: {} -> z++ :: else fi"]).format(f"(a[i] == {self.value(0)})")
            loop = (f"z = {r.choice('01')}; for (i : 0 .. {self.members - 1}) {{ if :: a[i] != {self.constant()} -> "
                    f"{update} :: else fi }}; g = (z == 1){optional('; i = 0')}")
        return f"{r.choice(['atomic', 'd_step'])} {{ {r.choice([loop, loop, '; '.join(each)])} }}"

    def statement(self, depth):
        r, deeper = self.r, depth > 0
        return statement(r.derive(
            "statement",
            (2 if deeper else 5, "", self.simple),
            (0.7, "", self.guard),
            (6 * deeper, "timeout", self.guard),
            (3 * self.traffic, "channel", self.send),
            (2 * self.traffic, "channel", self.receive),
            (7 * deeper, "", lambda: self.selection(depth)),
            (14 * deeper, "choice", lambda: self.selection(depth)),
            (5 * deeper, "loop", lambda: self.loop(depth)),
            ((20 if r.has("sequences") else 3) * deeper, "atomic", lambda: self.atomic(depth)),
            (2 * deeper, "atomic loop", lambda: f"atomic {{ {statement(self.blocking())}; {self.loop(depth)} }}"),
            (2 * deeper, "d_step", lambda: self.d_step(depth)),
            (2 * deeper, "unless", lambda: f"{{ {statement(self.simple() if r.random() < 0.5 else self.blocking())}; "
                                           f"{self.statement(depth - 1)} }} unless {{ {statement(self.blocking())} }}"),
            (20 * deeper * self.local("j") * bool(self.members), "", self.for_all_members),
            (6 * deeper * self.is_large(), "channel", self.secured)))

    # ---- bodies ----

    def service(self):
        """The option of a process that only waits for a channel."""
        rest = optional(f" -> {self.statement(0)}") if self.r.random() < 0.3 else ""
        return f":: {statement(self.receive() if self.members or self.r.random() < 0.6 else self.send())}{rest} "

    def probe(self):
        """Shows the values of a local in the list of the statements that are never executable."""
        names = [name for name in "xym" if self.local(name)]
        if not names or self.r.random() < 0.3:
            return ""
        name = self.r.choice(names)
        return optional(f"; if :: {name} == 0 :: {name} == 1 :: {name} > 1 fi")

    def body(self):
        """It has the label L."""
        r = self.r
        mark = r.derive("label", (4, "", ""), (2, "accept", "accept: "), (2, "progress", "progress: "))
        counts = (1,) * 7 + (2,) if self.is_small else r.choice([(1,), (1, 1, 2), (1, 2, 3)])
        depth = 1 if self.is_small else r.choice([1, 1, 2])
        before = r.derive("prefix", (4, "", ""), (2 * (not self.is_small), "", lambda: self.sequence(1) + "; "),
                          (2 * self.local("x"), "", f"select (x : 0 .. {min(self.top, 2)}{r.choice(['', ' + 0'])}); "),
                          (8 * self.local("x"), "remote", "x = 1 - x; "), (4, "private", "u = 0; "))

        def rest():
            return f"{mark}L: {self.sequence(depth, counts)}{self.probe()}"

        def forever():
            options = self.repeated(lambda: self.options(depth))
            return f"end: {mark}L: do {options}{optional(':: break ') if r.random() < 0.25 else ''}od"

        return optional(before) + r.derive(
            "body",
            (4, "", rest),
            (2 * (not r.has("restart")), "", lambda: rest() + optional("; end: false")),
            (80 * (self.inside.name == "Q"), "channel served", lambda: f"end: L: do {self.repeated(self.service)}od"),
            (80 * bool(self.me()), "channel served", lambda: f"end: L: do :: {self.send()} od"),
            (30, "channel serving", lambda: f"end: L: do {self.repeated(self.service)}od"),
            (9, "forever", forever),
            (3, "forever", lambda: f"{self.repeated(rest)}{optional('; goto L')}"))
