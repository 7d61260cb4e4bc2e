"""Random Promela models with the forms that Spin lacks: binders, quantifiers, let, arrays of several dimensions,
any, each, initially and unordered channels.

A family of processes P works on data that is indexed by their numbers. In a symmetric model, such a number is only
compared for equality, stored, sent and used as an index. The models avoid the documented differences from Spin.
"""
import random
import re

from model import Model, expression, optional, statement

SUBJECTS = {"data": "", "bags": "bag box", "links": "link bag", "rendezvous": "port", "all": "bag box link port"}
FORMULAS = ["[] {0}", "[] {0}", "<> {0}", "[] <> {0}", "<> [] {0}", "[] ({0} -> <> {1})", "{0} U {1}", "{0} -> <> {1}",
            "{0} -> [] {1}", "{0}"]


class Forms:
    def __init__(self, seed, subject):
        self.r = r = random.Random(f"forms {seed}")
        self.channels = SUBJECTS[subject or r.choice([*SUBJECTS, "data", "bags"])].split()
        self.n = r.choice([2, 2, 2, 3])
        self.is_symmetric = r.random() < 0.5
        self.first = int(r.random() < 0.2)  # the pid of the first P
        self.data = r.sample(["g", "a", "m", "t", "o"], r.choice([2, 2, 3]))
        self.has_initially = r.random() < 0.4
        self.never_ends = r.random() < 0.6
        self.ids, self.values, self.locals, self.lets = [], [], [], []  # the names in scope
        self.me = None
        self.in_d_step = self.in_formula = False
        self.n_names = 0

    def pick(self, *options):
        """An option is a weight and a function."""
        return self.r.choices([f for _, f in options], [float(weight) for weight, _ in options])[0]()

    # ---- binders ----

    def where(self, name, is_id, kinds):
        """`kinds` has c for a constant one, p for one that reads _pid, and s for one that reads the state."""
        r, others = self.r, [other for other in self.ids if other != name]
        is_free = not self.is_symmetric or not is_id
        return self.pick(
            (3, lambda: ""),
            ("c" in kinds and is_free, lambda: f" where {name} {r.choice(['!=', '>', '<'])} {r.randrange(2)}"),
            (2 * ("c" in kinds and is_id and bool(others)), lambda: f" where {name} != {r.choice(others)}"),
            (3 * ("p" in kinds and is_id and bool(self.me)),
             lambda: f" where {name} {r.choice(['!=', '!=', '=='] + ['<', '>'] * is_free)} {self.me}"),
            (2 * ("s" in kinds), lambda: f" where {self.condition(0)}"))

    def bound(self, kinds, body):
        """A binder, and what the function `body` returns under it."""
        r, saved, ranges = self.r, (self.ids, self.values), []
        for _ in range(r.choice([1, 1, 1, 1, 2]) if len(self.ids) + len(self.values) < 1 else 1):
            self.n_names += 1
            name, is_id = f"i{self.n_names}", r.random() < 0.75
            if is_id:
                spans = [" : Node"] * 3 + [" in P"] * (self.first == 0 and self.in_formula)
                spans += [f" : {other} + 1 .. N - 1" for other in self.ids if other[0] == "i" and not self.is_symmetric]
                ranges.append(name + r.choice(spans))
                self.ids = self.ids + [name]
            else:
                ranges.append(f"{name} : {r.choice(['0 .. 1'] * 8 + ['1 .. 1', '1 .. 0'])}")
                self.values = self.values + [name]
        binder = f"({', '.join(ranges)}{optional(self.where(name, is_id, kinds))})"
        text = body()
        self.ids, self.values = saved
        return binder, text

    # ---- expressions ----

    def identity(self):
        names = self.ids[-1:] * 3 + self.ids + [self.me] * 2 * bool(self.me) + ["v"] * ("v" in self.locals)
        if not self.is_symmetric and self.r.random() < 0.2:
            names = [f"({name} + 1) % N" for name in names] + ["0"]
        return self.r.choice(names or ["o" if "o" in self.data else str(self.r.randrange(self.n))])

    def bit(self):
        return self.r.choice(self.values * 3 + ["0", "1"] + ["x"] * 2 * ("x" in self.locals))

    def variable(self):
        """All of them hold 0 or 1."""
        i = self.identity
        name = self.r.choice([name for name in self.data if name != "o"] * 2 + [v for v in self.locals if v != "v"])
        return {"a": lambda: f"a[{i()}]", "m": lambda: f"m[{i()}][{i()}]", "b": lambda: f"b[{self.bit()}][{i()}]",
                "t": lambda: f"t[{i()}].f[{self.bit()}][0]"}.get(name, lambda: name)()

    def channel(self, name):
        return {"bag": "bag", "link": f"link[{self.identity()}][{self.identity()}]"}.get(
            name, f"{name}[{self.identity()}]")

    def buffers(self):
        return [name for name in self.channels if name != "port"]

    def pattern(self, name, is_poll):
        r = self.r
        x, v = ([name] * 3 * (name in self.locals and not is_poll) for name in "xv")
        second = r.choice(["_", "_", f"eval({self.identity()})"] + v + self.ids[-1:] * 2)
        first = r.choice(["_", "0", "1", f"eval({self.bit()})"] + x + self.values)
        return {"bag": f"{first}, {second}", "box": f"{r.choice(['_', 'ask', 'tell'])}, {first}"}.get(name, first)

    def channel_test(self):
        name = self.r.choice(self.buffers())
        return self.pick((2, lambda: f"{self.channel(name)}{self.r.choice(['?', '??'])}[{self.pattern(name, True)}]"),
                         (1, lambda: f"len({self.channel(name)}) {self.r.choice(['==', '<'])} 1"))

    def quantifier(self, word, body):
        binder, text = self.bound("cps", body)
        return f"{word} {binder} {{ {text} }}"

    def number(self, depth):
        def counted():
            if self.buffers() and self.r.random() < 0.2:
                word = self.r.choice(["empty", "nempty", "full", "nfull"])
                return f"{word}({self.channel(self.r.choice(self.buffers()))})"
            return self.condition(depth - 1)

        return self.pick((2, lambda: self.quantifier("count", counted)),
                         (1, lambda: self.quantifier("sum", lambda: f"{self.variable()} - {self.bit()}")))

    def condition(self, depth):
        r, inner = self.r, lambda: self.condition(depth - 1)
        deep = depth > 0
        return expression(self.pick(
            (4, lambda: f"{self.variable()} {r.choice(['==', '!='])} {self.bit()}"),
            (1, self.variable),
            ("o" in self.data, lambda: f"o {r.choice(['==', '!='])} {self.identity()}"),
            (2 * bool(self.buffers()), self.channel_test),
            (2 * bool(self.lets), lambda: f"{r.choice(self.lets)}({self.identity()})"),
            (2 * (self.in_formula and self.never_ends and bool(self.ids)),
             lambda: f"P[{self.ids[-1]}{' + 1' * self.first}]{r.choice([':x', '@end'])}"),
            (5 * deep, lambda: self.quantifier(r.choice(["forall", "exists"]), inner)),
            (3 * deep, lambda: f"{self.number(depth)} {r.choice(['<', '>=', '=='])} {r.choice('1122')}"),
            (2 * deep, lambda: f"({inner()} {r.choice(['&&', '||'] + ['->'] * self.in_formula)} {inner()})"),
            (deep, lambda: f"!({inner()})")))

    # ---- statements ----

    def assignment(self):
        return self.pick((4, lambda: f"{self.variable()} = {self.bit()}"),
                         (3, lambda: f"{self.variable()} = 1 - {self.variable()}"),
                         (1, lambda: f"{self.variable()} = ({self.condition(1)})"),
                         (1, lambda: f"{self.variable()} = ({self.number(1)} + 18) % 2"),
                         (2 * ("o" in self.data), lambda: f"o = {self.identity()}"))

    def send(self, name):
        value = self.bit() + " + 256" * (self.r.random() < 0.1 and name in ("bag", "box"))
        fields = {"bag": f"{value}, {self.identity()}", "box": f"{self.r.choice(['ask', 'tell'])}, {value}"}
        sign = self.r.choice(["!", "!", "!!"]) if name in fields else "!"
        return f"{self.fixed(name)}{sign}{fields.get(name, value)}"

    def fixed(self, name):
        """A channel whose index is no variable. Spin cannot undo a receive that changes what it reads."""
        saved = self.locals, self.data
        self.locals, self.data = [], []
        text = self.channel(name)
        self.locals, self.data = saved
        return text

    def receive(self, name):
        pattern = self.pattern(name, False)
        while re.search(r"eval\([^,]*\b([xv])\b.*, \1$|^([xv]), eval\(.*\b\2\b", pattern):
            pattern = self.pattern(name, False)
        peeks = name != "port" and self.r.random() < 0.15
        sign = self.r.choice(["?", "?", "??"]) if name != "port" else "?"
        return f"{self.fixed(name)}{sign}{f'<{pattern}>' if peeks else pattern}"

    def message(self):
        return self.r.choice([self.send, self.receive])(self.r.choice(self.channels))

    def each(self, body, kinds="cps"):
        binder, text = self.bound(kinds, body)
        return f"each {binder} {{ {text} }}"

    def lossy_send(self):
        text = self.send(self.r.choice(self.buffers()))
        return f"if :: nfull({text.split('!')[0]}) -> {text} :: full({text.split('!')[0]}) fi"

    def effect(self, depth=1):
        """A statement that never blocks."""
        return statement(self.pick(
            (6, self.assignment),
            (0.25 * bool(self.me), lambda: f"assert({self.condition(1)} || {self.condition(1)})"),
            (2 * bool(self.buffers()), self.lossy_send),
            (3 * (depth > 0), lambda: self.each(lambda: self.effect(depth - 1))),
            (depth > 0 and not self.in_d_step, lambda: f"if {self.family(lambda: self.effect(0))} :: else fi")))

    def sequence(self, word, opening):
        self.in_d_step = word == "d_step"
        text = f"{word} {{ {opening()}; {self.effect()}{optional(f'; {self.effect(0)}') * (self.r.random() < 0.3)} }}"
        self.in_d_step = False
        return text

    def family(self, body, kinds="cps"):
        """After a `where` that reads the state, the option begins with a condition or an assignment."""
        def guarded():
            text = body()
            is_plain = not re.search(r"each|if ::|assert", text)
            return text if is_plain or "s" not in kinds else f"{self.condition(0)} -> {text}"

        binder, text = self.bound(kinds, guarded)
        return f":: any {binder} {text}"

    def local_step(self):
        word = self.r.choice(["d_step", "atomic"])
        return self.pick((2, self.assignment), (1, lambda: f"{self.condition(1)} -> {self.effect()}"),
                         (4, lambda: self.sequence(word, lambda: self.condition(1))),
                         (1, lambda: self.sequence(word, self.assignment)))

    def channel_step(self):
        word = self.r.choice(["d_step", "atomic"])
        return self.pick((3, self.message), (1, lambda: f"{self.message()}; {self.effect(0)}"),
                         (3 * bool(self.buffers()),
                          lambda: self.sequence(word, lambda: self.receive(self.r.choice(self.buffers())))))

    def option(self):
        talks, word = bool(self.channels), self.r.choice(["d_step", "atomic"])
        return self.pick(
            (1, lambda: f":: {statement(self.local_step())}"), (3, lambda: self.family(self.local_step)),
            (0.5, lambda: self.family(lambda: self.family(self.local_step, "cp")[3:], "cp")),
            (0.7, lambda: f":: {self.each(self.assignment)}"),
            (0.7, lambda: f":: {self.sequence(word, lambda: self.each(self.assignment))}"),
            (2 * talks, lambda: f":: {self.channel_step()}"), (3 * talks, lambda: self.family(self.channel_step, "cp")),
            (talks, lambda: f":: {self.each(self.message, 'cp')}"))

    def selection(self, words, n):
        options = [self.option()] + [optional(self.option()) for _ in range(n - 1)]
        if self.channels:
            options.append(optional(self.family(lambda: self.send(self.r.choice(self.channels)), "cp")))
        if "port" not in self.channels and self.r.random() < 0.15:
            options.append(optional(f":: else -> {self.assignment()}"))
        return f"{words[0]}\n  " + "\n  ".join(options) + f"\n  {words[1]}"

    # ---- the model ----

    def family_of_processes(self):
        r = self.r
        self.me = "(_pid - 1)" if self.first else "_pid"
        start = optional(f" = {self.variable()}") * (r.random() < 0.4)
        self.locals = ["x"] + ["v"] * ("bag" in self.channels and r.random() < 0.5) + ["b"] * (r.random() < 0.1)
        declared = f"byte x{start}; " + f"byte v = {self.me}; " * ("v" in self.locals)
        declared += "bit b[2][N]; " * ("b" in self.locals)
        if self.never_ends:
            body = "end: " + self.selection(["do", "od"], r.choice([1, 2, 2]))
        else:
            body = f"{statement(self.selection(['if', 'fi'], 2))};\n  {'end: ' * (r.random() < 0.7)}"
            body += statement(self.selection(["if", "fi"], 1))
        self.me, self.locals = None, []
        return f"active [N] proctype P() {{\n  {declared}\n  {body}\n}}\n"

    def other_process(self):
        head = self.r.choice(["init", "active proctype Q()"])
        return f"{head} {{ {self.effect()}; end: false }}\n"

    def initially(self):
        def choice():
            return statement(self.pick(
                (3, lambda: f"if {self.family(self.assignment)} :: else fi"), (1, self.effect),
                (1, lambda: self.each(lambda: f"if :: {self.assignment()} :: skip fi")),
                (3 * bool(self.buffers()), lambda: f"if {self.family(self.lossy_send, 'c')} :: skip fi")))

        own = self.r.random() < 0.2
        self.locals = ["x"] * own
        text = "byte x; select (x : 0 .. 1); " * own + "; ".join(choice() for _ in range(self.r.choice([1, 2])))
        self.locals = []
        return optional(f"initially {{ {text} }}\n")

    def definitions(self):
        text = ""
        for name in ["ok", "fine"][:self.r.choice([0, 1, 1, 2])]:
            self.ids = ["p"]
            text += f"let {name}(p) = {self.condition(1)};\n"
            self.ids, self.lets = [], self.lets + [name]
        return text

    def formula(self):
        def temporal(depth):
            return self.r.choice(FORMULAS).format(*(f"({self.condition(depth)})" for _ in range(2)))

        self.in_formula = True
        if self.r.random() < 0.6:
            return optional(f"ltl f {{ {temporal(self.r.choice([1, 2]))} }}\n")
        self.values = ["1"]  # so that the binder has one range
        binder, body = self.bound("c", lambda: temporal(self.r.choice([0, 1])))
        return optional(f"ltl f {{ {self.r.choice(['forall', 'forall', 'exists'])} {binder} {{ {body} }} }}\n")

    def globals(self, text):
        r = self.r
        rows = "" if self.is_symmetric else r.choice(["", " = { 1, 0, 0, 1 }"])
        declarations = {
            "g": "byte g", "a": f"byte a[N] = {r.randrange(2)}", "o": "byte o",
            "m": f"bool m[N][N]{rows or r.choice(['', ' = 1'])}", "t": "typedef T { byte f[2][1] }; T t[N]",
            "bag": f"chan bag = [{r.choice([2, 2, 3])}] unordered of {{ byte, byte }}",
            "box": f"mtype = {{ ask, tell }}; chan box[N] = [{1 + (self.n == 2)}] unordered of {{ mtype, byte }}",
            "link": "chan link[N][N] = [1] of { byte }", "port": "chan port[N] = [0] of { byte }"}
        return "".join(f"{line};\n" for name, line in declarations.items() if re.search(rf"\b{name}\b", text))

    def model(self):
        text = self.definitions() + self.initially() * self.has_initially
        text += self.other_process() * self.first + self.family_of_processes()
        text += self.formula() if self.r.random() < 0.5 else ""
        head = "// replicated\n" * self.is_symmetric + f"#define N {self.n}\n#define Node 0 .. N - 1\n"
        return Model(head + self.globals(re.sub("⟦.", " ", text)) + text, ".pml")


def derive(seed, subject=None):
    return Forms(seed, subject).model()
