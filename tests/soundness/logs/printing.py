"""Random Promela models that print, as trees and as text with one statement on each line.

Expressions are valid both in Promela and in Python. Each model uses a few features only, since any further dependence
between processes hides a wrong reduction. Lines of output and loops in atomic sequences are bounded.
"""
import random
from dataclasses import dataclass, field

FEATURES = ["shared", "buffer", "rendezvous", "timeout", "loop", "atomic", "d_step", "run", "pieces", "assert", "error"]
CAPACITY = 2


@dataclass(eq=False)
class Statement:
    kind: str
    name: str = ""  # a variable, format or proctype, or the constant that a receive expects
    value: str = "0"
    parts: list = field(default_factory=list)  # the options of a choice, or the one body of a block
    is_end: bool = False  # has an end label
    line: int = 0


TEXT = {"guard": "{1}", "set": "{0} = {1}", "assert": "assert({1})", "else": "else", "break": "break",
        "put": "q!{1}", "get": "q?{0}", "send": "r!{1}", "receive": "r?{0}", "run": "run {0}({1})"}


class Model:
    def __init__(self, seed):
        self.random = random.Random(seed)
        self.features = self.random.sample(FEATURES, self.random.randint(2, 4))
        self.features += self.random.sample(["shared", "loop", "atomic", "assert"], 1)
        self.variables = ["x", "x", "y"] + ["g", "g", "h"] * ("shared" in self.features)
        self.bodies = {f"p{i}": self.body(i) for i in range(self.pick(1, 2, 2, 2, 3))}
        self.active = list(self.bodies)
        if len(self.active) < 3 and self.chance(0.2):
            self.active.append(self.active[-1])
        if "run" in self.features:
            self.bodies["child"] = [*self.sequence(0, ""), Statement("print", "c %d\n", self.pick("_pid", "_pid", "x"))]
            for _ in range(2):
                body = self.bodies[self.pick(*self.active)]
                body.insert(self.random.randrange(len(body)), Statement("run", "child", self.value()))
        self.lines = ["byte g, h;", f"chan q = [{CAPACITY}] of {{ byte }};", "chan r = [0] of { byte };"]
        for name, body in self.bodies.items():
            copies = self.active.count(name)
            self.lines.append(f"active [{copies}] proctype {name}() {{ byte x, y, i;" if copies else
                              f"proctype {name}(byte x) {{ byte y, i;")
            self.write(body, "  ")
            self.lines.append("}")
        self.text = "\n".join(self.lines) + "\n"

    def pick(self, *choices):
        return self.random.choice(choices)

    def chance(self, probability, feature=None):
        return feature in (None, *self.features) and self.random.random() < probability

    def variable(self):
        return self.pick(*self.variables)

    def value(self):
        return self.pick("1", "2", self.variable(), f"({self.variable()} + 1) % 3")

    def condition(self):
        return f"{self.variable()} {self.pick('== 0', '!= 1', '< 2', '< 2', '> 0')}"

    def print(self):
        value = self.pick(*self.variables, "_pid", *["len(q)"] * ("buffer" in self.features),
                          *["_nr_pr"] * ("run" in self.features))
        ending = self.pick(*[" %d\n"] * 6, "\n", " %d \n\n", " %d\n b\n")
        return Statement("print", self.pick(*"aabc") + ending, value)

    def action(self, inside):
        """A statement that cannot block. `inside` is "atomic", "d_step" or empty."""
        if self.chance(0.2, "assert"):
            return Statement("assert", value=self.condition())
        if not inside and self.chance(0.1, "error"):
            return Statement("set", self.variable(), f"3 % (2 - {self.variable()})")
        return self.print() if self.chance(0.5) else Statement("set", self.variable(), self.value())

    def simple(self, inside):
        if inside == "d_step":
            return [self.action(inside)]
        for feature, send, receive in ("buffer", "put", "get"), ("rendezvous", "send", "receive"):
            if self.chance(0.35, feature):
                if self.chance(self.sending):
                    return [Statement(send, value=self.value())]
                name = self.pick(*self.variables, "1")
                return [Statement(receive, name), Statement("print", "c %d\n", name)][:self.pick(1, 2, 2)]
        if not inside and self.chance(0.2, "timeout"):
            return [Statement("guard", value="timeout")]
        return [Statement("guard", value=self.condition()) if self.chance(0.15) else self.action(inside)]

    def block(self, kind, depth):
        head = self.simple("")
        if kind == "d_step" and head[0].kind in ("send", "receive"):
            head = [self.print()]
        body = self.sequence(depth, kind)
        if self.chance(0.3):
            again = [Statement("guard", value="i < 2"), *body, Statement("set", "i", "i + 1")]
            body = [Statement("do", parts=[again, [Statement("else"), Statement("break")]]), Statement("set", "i", "0")]
        return Statement(kind, parts=[head + body])

    def option(self, depth, inside):
        if not inside and self.chance(0.25, "atomic"):
            return [self.block("atomic", 0)]
        head = [Statement("guard", value=self.condition())] if self.chance(0.3) else self.simple(inside)
        return head + (self.sequence(depth, inside) if self.chance(0.5) else [])

    def choice(self, kind, depth, inside):
        options = [self.option(depth, inside) for _ in range(2)]
        heads = {option[0].kind for option in options}
        if inside == "d_step" or (heads <= {"guard", "set", "print"} and "guard" in heads and self.chance(0.6)):
            options[self.pick(1, 2):] = [[Statement("else"), self.action(inside)]]
        if kind == "do" and self.chance(0.7):
            self.pick(*options).append(Statement("break"))
        return Statement(kind, parts=options)

    def phrase(self, depth, inside):
        for kind in "d_step", "atomic":
            if depth and not inside and self.chance(0.3, kind):
                return [self.block(kind, 1)]
        if depth and not inside and self.chance(0.35, "loop"):
            return [self.choice("do", depth - 1, inside)]
        if depth and self.chance(0.3):
            return [self.choice("if", depth - 1, inside)]
        if self.chance(0.3, "pieces"):
            return [Statement("print", self.pick("a", "b %d ", " ", "c\na"), self.variable()),
                    *self.simple(inside)[:self.pick(0, 1)], self.pick(self.print(), Statement("print", "\n"))]
        return self.simple(inside)

    def sequence(self, depth, inside):
        return [statement for _ in range(self.pick(1, 1, 2)) for statement in self.phrase(depth, inside)]

    def body(self, number):
        self.sending = 0.2 if number % 2 else 0.8
        body = self.sequence(self.pick(1, 1, 2), "") + self.sequence(1, "")
        for statement in body:
            statement.is_end = statement.kind in ("do", "if", "guard", "get", "receive") and self.chance(0.4)
        if self.chance(0.3, "pieces"):
            return [*body, Statement("print", "b %d", self.variable())]
        return [*body, self.print()] if number == 0 or self.chance(0.4) else body

    def write(self, sequence, margin):
        for s in sequence:
            s.line = len(self.lines) + 1
            start, margin = margin + f"end{s.line}: " * s.is_end, " " * len(margin)
            if s.parts:
                closing = {"if": "fi;", "do": "od;"}.get(s.kind)
                self.lines.append(start + s.kind + ("" if closing else " {"))
                for part in s.parts:
                    self.write(part, margin + (":: " if closing else "  "))
                self.lines.append(margin + (closing or "};"))
            elif s.kind == "print":
                argument = f", {s.value}" * ("%d" in s.name)
                self.lines.append(f'{start}printf("{s.name}"{argument});'.replace("\n", "\\n"))
            else:
                self.lines.append(start + TEXT[s.kind].format(s.name, s.value) + ";")
