"""Random Promela models with counters, buffers and started processes, for coarse.py.

They have few assertions, since an abstraction proves nothing once one fails. Instead, formulas ask for single values,
and rare conditions guard statements, so a lost state shows as a false proof or as a statement that is called unreached.
"""
import random

from model import Model, option, optional, statement


class Parts:
    def __init__(self, seed):
        self.random = random.Random(seed)

    def pick(self, *choices):
        return self.random.choice(choices)

    def some(self, make, least, most):
        return [make() for _ in range(self.random.randint(least, most))]

    def sequence(self):
        steps = "; ".join(map(statement, [self.pick(self.condition, self.condition, self.step)(),
                                          *self.some(self.step, 0, 2)]))
        return self.pick("%s", "atomic { %s }", "atomic { %s }") % steps

    def loop(self):
        last = self.pick("", "", "", ":: else -> k = 1", ":: timeout -> k = 2", ":: break", ":: timeout -> break")
        options = "".join(optional(f"\n  :: {text}") for text in self.some(self.sequence, 0, 2))
        text = f"{self.pick('', 'end: ')}do\n  :: {self.sequence()}{options}\n  {last}\n  od"
        return text if self.random.random() < 0.9 else f"{{ {text} }} unless {{ {self.condition()}; k = 3 }}"

    def formulas(self):
        return "".join(optional(f"ltl f{i} {{ [] !(k == {self.pick(0, 1, 2, 3)} && {self.proposition()}) }}\n")
                       for i in range(self.pick(0, 3, 4)))

    def proposition(self):
        return f"({self.condition()})"


class Counters(Parts):
    def __init__(self, seed):
        super().__init__(seed)
        self.type, self.start, self.stride = self.pick(
            ("unsigned %s : 3", 0, 1), ("unsigned %s : 4", 5, 1), ("byte %s", 250, 32), ("short %s", -3, 8192),
            ("int %s", 2147483640, 1 << 29))

    def counter(self):
        return self.pick("x", "x", "y")

    def bound(self):
        return self.pick(self.start + self.random.randint(0, 7), self.random.randint(-1, 3) * self.stride)

    def condition(self):
        x, relation = self.counter(), self.pick("<", "<=", ">", ">=", "==", "!=")
        terms = " + ".join(f"({self.pick('x', 'y', 'k')} > {i})" for i in range(6))
        return self.pick(*[f"{x} {relation} {self.bound()}"] * 12, f"{self.bound()} {relation} {x}", f"!{x}",
                         f"x {relation} y", f"{x} % 3 == 2", f"{x} / 2 == 3", f"{x} + 1 {relation} {self.bound()}",
                         f"{terms} == 4", f"{x} {relation} k", f"{x} - {self.stride} {relation} 2 + y")

    def step(self):
        x, n = self.counter(), self.pick(1, 1, 2, 3)
        near = f"{x} >= {self.start} && {x} < {self.start + 5}"
        return self.pick(*[f"d_step {{ {near} -> {x} = {x} + {n} }}", f"{x} = {x} + {n * self.stride}"] * 3,
                         f"{x} = {x} - {n * self.stride}", f"{x} = ({x} {self.pick('+', '-')} {n}) % 7",
                         f"{x} = ({near} -> {n} + {x} : {self.pick(x, 'y')})",
                         f"{x} = ({x} + {n * self.stride}) % {self.pick(2, 3, -3) * self.stride}",
                         f"{x} = {self.start}", f"k = {n}", f"k = {n}", f"k = ({self.condition()})",
                         f"if :: {self.condition()} -> k = {n} :: else fi",
                         self.pick("y = x", f"seen[{x} & 1] = 1", f"k = seen[{x}]", f"k = 3 / {x}", f"c!{x}", f"c?{x}",
                                   f"c?eval({x})", f"assert({self.condition()})",
                                   f"d_step {{ do :: {near} -> {x}++ :: else -> break od; skip }}"))

    def text(self):
        head = "".join(f"{self.type % name} = {self.start};\n" for name in "xy")
        processes = "".join(f"active proctype P{i}() {{\n  {self.loop()}\n}}\n" for i in range(self.pick(1, 1, 2)))
        return f"{head}byte k;\nbit seen[2];\nchan c = [1] of {{ int }};\n{processes}{self.formulas()}"


class Buffers(Parts):
    def channel(self):
        return self.pick("c", "c", "d")

    def pattern(self):
        return f"{self.pick('?', '?', '??')}%s{self.pick('k', 'k', '_', 1, 2, 'eval(k)')},{self.pick('v', '_', 1)}%s"

    def condition(self):
        c = self.channel()
        return self.pick(f"{self.pick('full', 'nfull', 'empty', 'nempty')}({c})", c + self.pattern() % ("[", "]"),
                         f"len({c}) {self.pick('==', '<', '>')} {self.pick(1, 2, 3, 'len(d)')}",
                         f"k == {self.pick(0, 1, 2)}", self.send(), self.send(), c + self.pattern() % ("", ""))

    def proposition(self):
        return self.pick(*["v", "!v"] * 5, *["len(c) == 2", "c?[2,1]", "c??[1,0]"] * self.is_global)

    def send(self):
        return f"{self.channel()}{self.pick('!', '!', '!!')}{self.pick(0, 1, 2, 'k', '3 - k')},{self.pick(0, 1, 'v')}"

    def step(self):
        c = self.channel()
        return self.pick(self.send(), self.send(), c + self.pattern() % ("", ""), f"{c}?k,v", "v = !v",
                         f"if :: {self.condition()} -> k = 3 :: skip fi",
                         self.pick(f"k = len({c})", c + self.pattern() % ("<", ">"), "assert(k < 3)",
                                   f"d_step {{ {self.send()}; k = len({c}) }}"))

    def text(self):
        self.is_global = self.pick(True, True, False)
        channels = f"chan c = [{self.pick(2, 3)}] of {{ byte, bit }}, d = [{self.pick(1, 2)}] of {{ byte, bit }};"
        if self.is_global:
            text = (f"{channels}\nactive proctype P() {self.pick('', '', '', 'priority 2')} {{\n  {self.loop()}\n}}\n"
                    f"active proctype Q() {{\n  {self.loop()}\n}}\n")
        else:
            text = (f"proctype P(chan c, d) {{\n  {self.loop()}\n}}\n"
                    f"init {{\n  {channels}\n  run P(c, d);\n  {self.loop()}\n}}\n")
        rules = self.pick("", "", "", option("--end-queues", "empty"), option("--send-full", "lose"))
        return f"{rules}byte k;\nbit v;\n{text}{self.formulas()}"


class Processes(Parts):
    def condition(self):
        return self.pick(*[f"k {self.pick('==', '!=', '<=')} {self.pick(0, 1, 2)}"] * 4, "timeout", "timeout || v",
                         "!timeout")

    def proposition(self):
        return self.pick("v", "!v")

    def step(self):
        return self.pick(*["k = (k + 1) % 4", f"k = {self.pick(0, 1, 2)}", "v = !v", "c!1", "c?v"] * 4,
                         f"if :: {self.condition()} :: {self.condition()} -> v = 1 fi", "assert(k < 3)",
                         self.pick("k = _pid", "k = _nr_pr", "v = timeout", "_nr_pr < 3", 'printf("%d", _pid)'))

    def body(self):
        return "; ".join(self.some(lambda: statement(self.pick(self.step, self.step, self.sequence)()), 1, 2))

    def template(self, i):
        head = self.pick(*[""] * 8, "xr c;", "xs c;", "chan own = [1] of { bit }; own!1;")
        clause = self.pick(*[""] * 5, f"provided (k != {self.pick(1, 2)})")
        body = self.pick(self.body(), self.body(), f"atomic {{ {self.body()} }}", self.loop(),
                         self.body() + "; run P0()" * (i > 0))
        return f"proctype P{i}() {clause} {{ {head} {body} }}\n"

    def text(self):
        runs = "; ".join(f"run P{self.pick(0, 1, 2)}(); {self.pick('skip', 'skip', 'timeout', self.body())}"
                         for _ in range(self.pick(2, 3)))
        live = optional(f"ltl live {{ {self.pick('[] <> v', '<> [] (k != 1)', '<> (k == 2)', '!v U (k > 0)')} }}\n")
        return (self.pick("", "", option("--fairness", "weak")) + "byte k;\nbit v;\n" +
                f"chan c = [{self.pick(0, 2, 2)}] of {{ bit }};\n" + "".join(map(self.template, range(3))) +
                f"init {{ {runs} }}\n{self.formulas()}{live}")


def derive(kind, seed):
    return Model(kind(seed).text(), ".pml")
