"""Random Promela models for random_slices.py. Each is small, finite, and has two formulas."""

FORMULAS = ["[] ({p})", "<> ({p})", "[] <> ({p})", "<> [] ({p})", "[] (({p}) -> <> ({q}))", "({p}) U ({q})"]


def formulas(r, proposition):
    return "".join(f"ltl f{i} {{ {r.choice(FORMULAS).format(p=proposition(), q=proposition())} }}\n" for i in range(2))


class Data:
    """Statements in which data flows a long way, so that it often matters through a single use."""

    GLOBALS = ["g0", "g1", "g2", "g3", "a[0]", "a[1]", "a[2]", "s[0].u", "s[1].v"]

    def __init__(self, r):
        self.r = r

    def scalar(self):
        return self.r.choice(["g0", "g1", "g2", "g3", "x", "y", "x", "id", "k"])

    def index(self):
        r = self.r
        return r.choice(["0", "1", "2", "id", "_pid", f"{self.scalar()} % 3", f"{self.scalar()} & 1", self.scalar()])

    def target(self):
        r = self.r
        if r.random() < 0.7:
            return r.choice(self.GLOBALS + ["x", "y"] * 2)
        return r.choice([f"a[{self.index()}]", f"s[{self.scalar()} & 1].{r.choice('uv')}"])

    def value(self):
        r = self.r
        a, b = self.target() if r.random() < 0.6 else self.scalar(), self.scalar()
        if r.random() < 0.1:
            return r.choice([f"2 / (3 - {b})", f"{a} % (3 - {b})",
                             f"({b} < 2 || 1 / ({a} - 3) > 0)",
                             f"1 << (2 - {b})", f"({b} -> a[{self.scalar()}] : {a})", f"({b} == 3 && a[{b}])",
                             "len(c)", "c?[1, _]"])
        value = r.choice([a, a, f"{a} + 1", f"{a} + {b}", "1", "2", f"({b} -> 1 : {a})"])
        return value + r.choice([" & 1", " & 3", ""])

    def condition(self):
        r = self.r
        return f"{r.choice(self.GLOBALS + ['x', 'y', 'id', 'k'])} {r.choice(['!=', '!=', '<'])} {r.choice('1223')}"

    def message(self):
        r = self.r
        channel = r.choice(["c", "c", "d", "q", "z"])
        if r.random() < 0.5:
            text = f"{channel}{r.choice(['!'] * 5 + ['!!'])}{self.value()},{self.value()}"
        else:
            fields = [r.choice([self.target(), self.target(), self.target(), "_", "1", f"eval({self.scalar()})"])
                      for _ in range(2)]
            fields[1] = "_" if fields[0][0] == fields[1][0] else fields[1]
            text = f"{channel}{r.choice(['?'] * 4 + ['??'])}{','.join(fields)}"
        return f"if :: {text} :: skip fi"

    def statement(self, depth=0):
        r = self.r
        kind = r.random()
        if kind < 0.35:
            return f"{self.target()} = {self.value()}"
        if kind < 0.45:
            target = self.target()
            return f"{target} = ({target} + 1) & 3"
        if kind < 0.65:
            return self.message()
        if kind < 0.7:
            return f'printf("%d\\n", {self.value()})'
        if kind < 0.78 or depth > 1:
            return f"assert({self.condition()})"
        first, second = self.statement(depth + 1), self.statement(depth + 1)
        return r.choice([f"if :: {self.condition()} -> {first} :: else -> {second} fi",
                         f"if :: skip; {first} :: skip; {second} fi",
                         f"atomic {{ {first}; {second} }}", "atomic { do :: y = y + 1 :: break od }",
                         f"d_step {{ {self.target()} = {self.value()}; y = x }}"])


def slice_model(r):
    data = Data(r)
    text = ("typedef S { unsigned u : 2; unsigned v : 2 = 1 }\n"
            f"unsigned g0 : 2, g1 : 2 = {r.choice('012')}, g2 : 2, g3 : 2 = 1;\n"
            f"byte a[3] = {r.choice('01')};\nS s[2];\n"
            f"chan c = [{r.choice('12')}] of {{ bit, byte }};\nchan d = [1] of {{ bit, bit }};\n"
            "chan z = [0] of { byte, bit };\n")
    for name in "PQ":
        body = "; ".join(data.statement() for _ in range(r.randint(1, 4)))
        if r.random() < 0.35:
            counter = r.choice(["x", "y", "g2"])
            body += f"; end: do :: {counter} = {counter} + 1 :: {r.choice(['g0', 'x', 'y'])} = {data.scalar()} od"
        text += (f"proctype {name}(byte id; chan q) {{\n  unsigned x : 2 = {r.choice(['0', '1', 'id', 'g1'])}, y : 2;\n"
                 f"  byte k = {r.choice(['1', 'id + 1', '_pid', 'g3'])};\n  {body}\n}}\n")
    priority = r.choice([""] * 9 + [" priority 2"])
    runs = "; ".join(f"{r.choice(['', '', '', 'g3 = '])}run {r.choice(names)}({r.choice(['0', '1', '2', 'g0'])}, "
                     f"{r.choice('cd')}){priority}" for names in ("P", "PQQ"))
    first = "; ".join(f"if :: {v} = 0 :: {v} = {r.choice('123')} fi" for v in r.sample(data.GLOBALS, 2))
    text += f"init {{ {first}; {r.choice(['atomic', 'atomic', ''])} {{ {runs} }} }}\n"
    return text + formulas(r, lambda: f"{r.choice(data.GLOBALS)} {r.choice(['==', '!=', '<'])} {r.choice('123')}")


# Ways to notice an ended process, a process number or a channel number.
OBSERVERS = ["assert(_nr_pr < 4)", "g = _pid > 2", "if :: _nr_pr == 2 -> g = 1 :: else fi", "b[_pid & 1] = 1",
             "kept = own", "if :: kept!0 :: else fi", "post!own", "if :: post?kept -> kept!0 :: else fi",
             "assert(own != 5)"]


def call(r, callees):
    name = r.choice(callees)
    start = f"{r.choice(['', '', '', '', 'n = '])}run {name}({r.choice(['own', 'own', 'own', 'shared'])})"
    channel = start[start.index("(") + 1:-1]
    return r.choice([f"{start}; {channel}?0"] * 4 + [f"atomic {{ {start}; {channel}?0 }}", start])


def calls_statement(r, callees):
    kind = r.random()
    if kind < 0.45 and callees:
        return call(r, callees)
    if kind < 0.49:
        return r.choice(OBSERVERS + ["assert(n != 3)"])
    return r.choice(["g = (g + 1) % 3", "g = (g + 1) % 3", "g = 0", "h = g", "h = 1 - h", "x = g", "x = 1 - x", "g = x",
                     "assert(g + h < 3)", "assert(g != 2)", 'printf("%d\\n", _pid)', "if :: g == 1 -> h = 1 :: else fi",
                     "if :: h :: timeout -> g = 2 fi", "if :: g = 1 :: x = 1 fi"])


def calls_model(r):
    capacity = r.choice("0111")
    text = (f"byte g;\nbit h, b[2];\nchan shared = [{capacity}] of {{ bit }};\nchan post = [1] of {{ chan }};\n"
            "chan kept = [1] of { bit };\n")
    locals_ = f"  chan own = [{capacity}] of {{ bit }};\n  byte x, n;\n"

    def body(callees, most):
        return "; ".join(calls_statement(r, callees) for _ in range(r.randint(1, most)))

    for name, callees in (("F", ""), ("G", "F")):
        tail = r.choice([""] * 5 + ["; x = 1", "; h = 1", "; end: g == 5"])
        text += f"proctype {name}(chan back) {{\n{locals_}  {body(callees, 2)}; back!0{tail}\n}}\n"
    other = r.choice(["", body("", 2), body("F", 1), "end: do :: h = 1 - h od", "end: do :: x = 1 - x od"])
    if other:
        text += f"active proctype Other() {{\n{locals_}  {other}\n}}\n"
    text += f"init {{\n{locals_}  {call(r, 'FG')}; {body('FG', 3)}\n}}\n"
    remote = ["g == 2"] * 12 + ["_nr_pr < 4"]
    return text + formulas(r, lambda: r.choice(["g == 0", "g != 2", "h", "!h", "g == 1", "b[1] == 0",
                                                r.choice(remote)]))
