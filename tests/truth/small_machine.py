"""Random Promela models with one statement to a line, and a machine that executes them without Cairn.

The machine is told only which process runs which line. It keeps the history that the claims of a report are about.
"""
import re
from collections import namedtuple

SHARED = ["x", "y", "z", "w"]
Write = namedtuple("Write", "step process line sent read")
Message = namedtuple("Message", "fields sent")


class Model:
    def __init__(self):
        self.lines = []
        self.macros = {}
        self.statements = {}  # by line: (kind, operands...)
        self.inner = set()  # the lines of atomic sequences, but for their first
        self.provided = {}

    def add(self, text, statement=None):
        self.lines.append(text)
        if statement:
            self.statements[len(self.lines)] = statement

    def text(self):
        return "\n".join(self.lines) + "\n"


def value_of(text, values, macros):
    """Every compound operand in these models has parentheses, so Python's precedence serves."""
    while re.search(r"\bM\d+\b", text):
        text = re.sub(r"\bM\d+\b", lambda m: macros[m[0]], text)
    text = re.sub(r"!(?!=)", " not ", text).replace("&&", " and ").replace("||", " or ")
    return int(eval(text.strip(), {}, values))


def condition(r, names, depth, macros=None):
    if depth == 0 or r.random() < 0.2:
        return f"({r.choice(names)} {r.choice(['==', '!=', '<', '<=', '!='])} {r.choice(names + ['1', '2', '3'])})"
    parts = [condition(r, names, depth - 1, macros) for _ in range(r.randint(2, 3))]
    text = "(" + r.choice([" && ", " && ", " || "]).join(parts) + ")"
    text = f"(!{text})" if r.random() < 0.2 else text
    if macros is not None and r.random() < 0.5:
        macros[f"M{len(macros)}"] = text
        return f"M{len(macros) - 1}"
    return text


def message_statement(r, model, names):
    kind = r.choice(["set", "set", "copy", "send", "send", "send", "receive", "receive", "receive", "guard"])
    target, channel = r.choice(names), r.choice("qqr")
    if kind in ("set", "copy"):
        value = r.choice(names) if kind == "copy" else r.choice(["1", "2", f"({r.choice(names)} + 1) % 4"])
        return f"{target} = {value}", ("assign", target, value)
    if kind == "send":
        fields, sign = [r.choice("112"), r.choice(names + ["1", "2", "3"])], r.choice(["!", "!", "!!"])
        sign = sign if channel == "q" else "!"
        return f"{channel}{sign}{', '.join(fields)}", ("send", channel, fields, sign == "!!")
    if kind == "receive":
        tag, sign = r.choice("12__"), r.choice(["?", "?", "??"]) if channel == "q" else "?"
        return f"{channel}{sign}{tag}, {target}", ("receive", channel, tag, target, sign == "??")
    test = condition(r, names, 2, model.macros)
    return test, ("guard", test)


def message_model(r):
    """Processes that pass messages, and end in a deadlock or a failed assertion."""
    names = SHARED + ["v"]
    body = Model()
    for process in "ABC":
        if r.random() < 0.15:
            body.provided[process] = r.choice(SHARED)
        clause = f" provided ({body.provided[process]} == 0)" if process in body.provided else ""
        body.add(f"active proctype {process}(){clause} {{ byte v;")
        for _ in range(r.randint(2, 5)):
            group = [message_statement(r, body, names) for _ in range(2 if r.random() < 0.2 else 1)]
            for i, (text, statement) in enumerate(group):
                body.add(f"atomic {{ {text};" if i < len(group) - 1 else f"{text} }};" if i else f"{text};", statement)
                body.inner |= {len(body.lines)} if i else set()
        test = condition(r, names, 3, body.macros)
        body.add(f"assert({test})", ("assert", test))
        body.add("}")
    return with_head(body, "chan q = [3] of { byte, byte }; chan r = [0] of { byte, byte };")


def weak_model(r):
    """Stores, loads and fences. Each store has a value of its own."""
    body, values = Model(), iter(range(1, 99))
    for process in "AB":
        body.add(f"active proctype {process}() {{ byte u, v, t;")
        for _ in range(r.randint(3, 5)):
            kind, shared, local = r.choice("sssllf"), r.choice(SHARED[:3]), r.choice("uvt")
            value = str(next(values))
            body.add(*{"s": (f"{shared} = {value};", ("store", shared, value)),
                       "l": (f"{local} = {shared};", ("assign", local, shared)),
                       "f": ("fence();", ("fence",))}[kind])
        body.add(f"result{process} = u * 20 + v + 1", ("assign", f"result{process}", "u * 20 + v + 1"))
        body.add("}")
    body.add("active proctype C() {")
    body.add("resultA && resultB;", ("guard", "resultA && resultB"))
    body.add("assert(OUTCOME)", ("assert", "OUTCOME"))
    body.add("}")
    return with_head(body, "short resultA, resultB; inline fence() { skip }")


def option_model(r):
    """A loop that calls an inline with options several times, and may never set `won`."""
    body = Model()
    body.add("inline choose() { if")
    for value in range(r.randint(2, 3)):
        test = r.choice(["true", "true", "x != 1", "y != 1"]) if value else "true"
        body.add(f":: d_step {{ {test} -> x = {value} }}", ("option", test, value))
    body.add("fi }")
    body.add("active proctype A() { do ::")
    for target in "yzw"[:r.randint(2, 3)]:
        body.add("choose();")
        body.add(f"{target} = x;", ("assign", target, "x"))
    test = f"(y == {r.randint(0, 1)} && z == {r.randint(0, 1)})"
    body.add(f"won = {test}", ("assign", "won", test))
    body.add("od }")
    body.add(f"ltl wins {{ []<> (x == {r.randint(0, 1)}) -> <> won }}")
    return with_head(body, "bit won;")


def with_head(body, declarations):
    head = [f"#define {name} {text}" for name, text in body.macros.items()] + [f"byte x, y, z, w; {declarations}"]
    body.lines = head + body.lines
    body.statements = {line + len(head): s for line, s in body.statements.items()}
    body.inner = {line + len(head) for line in body.inner}
    return body


class Machine:
    """Locals have names such as A:v. `stale` has, for each variable, the old loads from which its value comes."""

    def __init__(self, model):
        self.model = model
        self.memory = dict.fromkeys(SHARED + ["won", "resultA", "resultB"] + [f"{p}:{v}" for p in "ABC" for v in "uvt"],
                                    0)
        self.writes, self.queue, self.offer = {}, [], None
        self.buffers = {p: [] for p in "ABC"}
        self.stores, self.loads, self.commits, self.stale = [], [], [], {}
        self.step = 0

    def name(self, process, variable):
        return variable if variable in self.memory else f"{process}:{variable}"

    def values(self, process):
        values = {name.split(":")[-1]: v for name, v in self.memory.items() if ":" not in name or name[0] == process}
        return values | {s["name"]: s["value"] for s in self.buffers.get(process, [])} | {"true": 1}

    def value(self, process, text):
        return value_of(text, self.values(process), self.model.macros)

    def write(self, process, line, variable, value, sent=None, read=()):
        name = self.name(process, variable)
        self.memory[name] = value
        self.writes[name] = Write(self.step, process, line, sent, read)

    def assign(self, process, line, target, text):
        source = self.writes.get(self.name(process, text))
        read = [self.writes.get(self.name(process, n)) for n in re.findall(r"[a-z]\w*", text)]
        stale = set().union(*(self.stale.get(self.name(process, n), set()) for n in re.findall(r"[a-z]\w*", text)))
        if text in SHARED and not any(s["name"] == text for s in self.buffers[process]):
            self.loads.append((self.step, process, line, text))
            stale = {self.step}
        self.stale[self.name(process, target)] = stale
        self.write(process, line, target, self.value(process, text), source.sent if source else None, read)

    def send(self, process, line, channel, fields, is_sorted):
        message = Message([self.value(process, f) for f in fields], (self.step, process, line))
        if channel == "r":
            self.offer = message
            return
        greater = [i for i, m in enumerate(self.queue) if is_sorted and m.fields > message.fields]
        self.queue.insert(greater[0] if greater else len(self.queue), message)

    def receive(self, process, line, channel, tag, target, is_random):
        found = [i for i, m in enumerate(self.queue) if matches(tag, m.fields)]
        message = self.offer if channel == "r" else self.queue.pop(found[0] if is_random else 0)
        assert matches(tag, message.fields)
        self.write(process, line, target, message.fields[1], message.sent)

    def commit(self, process, name):
        store = next(s for s in self.buffers[process] if s["name"] == name)
        self.buffers[process].remove(store)
        store["committed"] = self.step
        self.commits.append(store)
        self.write(process, store["line"], name, store["value"])

    def run(self, process, line):
        kind, *operands = self.model.statements[line]
        if kind in ("assign", "send", "receive"):
            getattr(self, kind)(process, line, *operands)
        elif kind == "store":
            self.stores.append({"name": operands[0], "value": int(operands[1]), "process": process, "line": line,
                                "step": self.step, "committed": float("inf")})
            self.buffers[process].append(self.stores[-1])
        elif kind == "fence":
            while self.buffers[process]:
                self.commit(process, self.buffers[process][0]["name"])
        elif kind == "option":
            self.write(process, line, "x", operands[1])
        elif kind == "guard":
            assert self.value(process, operands[0])


def matches(tag, fields):
    return tag == "_" or int(tag) == fields[0]
