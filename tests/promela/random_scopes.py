"""Tiny random Promela models whose verdicts depend on labels, `else` and local names.

    python3 random_scopes.py SEED    prints one

All names are distinct, so that edits.py is the only source of ambiguity.
"""
import itertools
import random
import sys

HEAD = "byte a, b;\nchan c = [1] of { byte };\ntypedef Packet { byte hops };\n"


class Model:
    def __init__(self, seed):
        self.r, self.numbers = random.Random(seed), itertools.count()
        self.prefixes = self.r.choice([["end"], ["end"], ["progress"], ["accept"], ["accept"], ["at"], ["at"],
                                       ["end", "at"]])
        self.asserts, self.has_escapes = self.chance(0.3), self.chance(0.25)
        self.labels, self.inlines = [], []

    def chance(self, part):
        return self.r.random() < part

    def name(self, prefix):
        return f"{prefix}{next(self.numbers)}"

    def guard(self, names):
        return self.r.choice([f"{self.r.choice(names)} {self.r.choice(['==', '!=', '<='])} {self.r.randrange(3)}"] * 4
                             + [f"c?{self.r.choice(names)}", f"c!{self.r.choice(names)}"])

    def effect(self, names):
        x, y = self.r.choice(names), self.r.choice(names)
        return self.r.choice([f"{x} = {self.r.randrange(3)}", f"{x} = ({y} + 1) % 3"]
                             + [f"assert({x} + {y} != {self.r.randint(2, 4)})"] * self.asserts)

    def selection(self, names, depth, is_loop):
        options = [self.sequence(names, depth - 1, self.guard(names)) for _ in range(self.r.randint(1, 2))]
        if self.chance(0.5):
            rest = self.r.choice([self.effect(names)] + ["break"] * is_loop)
            options.append(self.r.choice(["else -> %s", "else -> %s", "atomic { else -> %s }"]) % rest)
        elif is_loop and self.chance(0.5):
            options.append(self.guard(names) + " -> break")
        word = "do" if is_loop else "if"
        return " :: ".join([word, *options]) + " " + word[::-1]

    def call(self, names, depth):
        """Its inline has a local variable, and may have labels that only it knows."""
        name, local, parameter = self.name("step"), self.name("own"), self.name("given")
        outer, self.labels = self.labels, []
        inner = [local, local, parameter, parameter, "a"]
        body = f"{self.effect(inner[2:])}; byte {local} = {self.r.randrange(3)}; b = {parameter}; "
        body += self.sequence(inner, depth - 1)
        self.labels = outer
        self.inlines.append(f"inline {name}({parameter}) {{ {body} }}\n")
        return f"{name}({self.r.choice(names + names[2:] * 6)})"

    def statement(self, names, depth):
        kind = self.r.choice(["guard", "effect", "effect"] + ["if", "do", "do", "atomic", "call", "call"] * (depth > 0)
                             + ["unless"] * (depth > 0 and self.has_escapes) + ["goto"] * bool(self.labels))
        has_label = self.chance(0.8 if kind == "do" else 0.3) and kind != "goto"
        label = self.name(self.r.choice(self.prefixes)) if has_label else None
        if kind in ("if", "do"):
            text = self.selection(names, depth, kind == "do")
        elif kind == "atomic":
            text = f"atomic {{ {self.sequence(names, depth - 1)} }}"
        elif kind == "unless":
            text = f"{{ {self.sequence(names, depth - 1)} }} unless {{ {self.guard(names)}; {self.effect(names)} }}"
        elif kind == "goto":
            text = f"if :: {self.guard(names)} -> goto {self.r.choice(self.labels)} :: {self.guard(names)} fi"
        else:
            text = self.call(names, depth) if kind == "call" else getattr(self, kind)(names)
        self.labels += [label] * bool(label)
        return f"{label}: {text}" if label else text

    def sequence(self, names, depth, first=None):
        count = self.r.randint(1, 2 + (depth > 1))
        return "; ".join([first] * bool(first) + [self.statement(names, depth) for _ in range(count)])

    def text(self):
        names = ["a", "b", "x"]
        body = f"{self.sequence(names, 2)};\n  byte late; late = {self.r.randrange(3)};\n  "
        body += self.sequence(names + ["late"], 1) + self.r.choice(["", "; endless: false"])
        formulas = [f"{self.r.choice(['[] !', '<> ', '<> ', '[] <> '])}P[0]@{label}" for label in self.labels[:4]]
        formulas += [f"[] (P[0]:late != {k})" for k in (1, 2)] + [f"[] (b != {k})" for k in (1, 2)]
        self.labels = []
        other = self.r.choice([self.sequence(names[:2], 1), self.effect(names[:2])])
        if self.chance(0.1):
            other = f"do :: Packet p; a == 2 :: break od; {other}"
        head = HEAD if "Packet" in other else HEAD[:HEAD.index("typedef")]
        return (f"{head}{''.join(self.inlines)}active proctype P() {{\n  byte x;\n  {body}\n}}\n"
                f"active proctype Q() {{ {other} }}\n" + "".join(f"ltl {{ {f} }}\n" for f in formulas))


def text(seed):
    return Model(seed).text()


if __name__ == "__main__":
    print(text(int(sys.argv[1])))
