"""Random Promela models for random_joins.py: small and finite, with choices inside atomic sequences."""

FORMULAS = ["[] ({p})", "<> ({p})", "[] <> ({p})", "<> [] ({p})", "[] (({p}) -> <> ({q}))", "({p}) U ({q})"]


class Sequences:
    """Statements whose paths often meet again. Each model has only some of the risky features."""

    def __init__(self, r):
        self.r = r
        self.faults, self.loops, self.meets = r.random() < 0.35, r.random() < 0.2, r.random() < 0.4

    def variable(self):
        return self.r.choice(["a", "a", "b", "b", "x"])

    def condition(self):
        return f"{self.variable()} {self.r.choice(['==', '!=', '<'])} {self.r.choice('0112')}"

    def simple(self):
        r = self.r
        v = self.variable()
        kinds = ["skip", "skip", f"{v} = {r.choice('012')}", f"{v} = {r.choice('01')}", f"{v} = {self.variable()}",
                 f"{v} = ({v} + 1) % 3", "unread = 1 - unread", "d_step { x = b; b = a }"]
        if self.faults:
            kinds += [f"assert({self.condition()} || {self.condition()})", f"x = 2 / (2 - {v})"][:r.choice([1, 1, 2])]
        if self.meets:
            kinds += [f"if :: c!{r.choice(['0', v])} :: skip fi"] * 2
        return r.choice(kinds)

    def options(self, depth):
        r = self.r
        guards = r.choice([["", ""], ["", ""], ["", "", ""], ["", f"{self.condition()} -> "],
                           [f"{self.condition()} -> ", f"{self.condition()} -> ", "else -> "]][:5 - depth])
        return " ".join(f":: {guard}{self.statement(depth + 1)}" for guard in guards)

    def statement(self, depth):
        r = self.r
        kind = r.random() if depth < 2 else 1
        if kind < (0.55, 0.15)[min(depth, 1)]:
            return f"if {self.options(depth)} fi"
        if depth == 0 and kind < 0.62:
            return f"i = 0; do :: i < 2 -> if {self.options(1)} fi; i++ :: else -> break od; i = 0"
        if depth == 0 and kind < 0.75 and self.loops:
            return f"do :: {r.choice(['skip', 'a = 0', 'a = 1', 'assert(b < 2)'])} :: b = 1 :: break od"
        if depth == 0 and kind < 0.8:
            return r.choice([self.condition(), "if :: q!a :: q?b fi"])
        return self.simple()

    def process(self, name):
        r = self.r
        starts = ["skip", "true", self.condition()] + ["c?x", "c?_"] * 2 * self.meets
        options = [f"atomic {{ {r.choice(starts)}; " + "; ".join(self.statement(0) for _ in range(r.choice([2, 2, 3])))
                   + " }" for _ in range(r.choice([1, 1, 2]))]
        options += [r.choice(["a = 0", "b = 2", "break", "timeout -> a = 1"] + ["c?_", "c!1"] * self.meets)]
        body = "\n".join(f"  :: {option}" for option in options)
        return f"active proctype {name}() {{\n  byte x, i;\n{r.choice(['end: ', 'end: ', ''])}do\n{body}\n  od\n}}\n"


def join_model(r):
    s = Sequences(r)
    text = "byte a, b;\nbit unread;\nchan c = [0] of { byte };\nchan q = [1] of { byte };\n"
    text += "".join(s.process(name) for name in "PQR"[:r.choice([2, 3]) if s.meets else r.choice([1, 2])])

    def proposition():
        return f"{r.choice('ab')} {r.choice(['==', '!=', '<', '<'])} {r.choice('0123')}"
    return text + "".join(f"ltl f{i} {{ {r.choice(FORMULAS).format(p=proposition(), q=proposition())} }}\n"
                          for i in range(2))
