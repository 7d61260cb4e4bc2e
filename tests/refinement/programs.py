"""Small random programs, their Promela text, and their meaning.

Each process is a loop of options, and an option is a list of items. An item is a list of statements, which is an atomic
sequence if it has several. All values are 0 to 2. The meaning is computed here, and shares nothing with Cairn.
"""
import copy
from dataclasses import dataclass, field

GLOBALS, LOCALS = ("g", "h", "k"), ("v", "w")
NAMES = ("RED", "GREEN", "BLUE")
CAPACITY = 1


@dataclass
class Program:
    processes: list  # (instances, options)
    shown: tuple = ()
    has_lines: bool = False
    starts: tuple = (0,)  # of g
    ends: bool = False  # the last option of each process leaves its loop
    notes: set = field(default_factory=set)


# ---- random choices ----

def operand(rng):
    return rng.choice(GLOBALS + LOCALS + LOCALS + ("_pid", 0, 1, 2))


def statement(rng, prints, has_parts):
    kind = rng.choices(["global", "local", "guard", "pick", "print", "send", "receive", "assert"],
                       [3, 3, 2, 1, 4 * prints, 0.5, 0.5, 0.2])[0]
    if kind in ("global", "local"):
        return "set", rng.choice(GLOBALS if kind == "global" else LOCALS), operand(rng), rng.randrange(3)
    if kind in ("guard", "assert"):
        return kind, rng.choice(GLOBALS + LOCALS), rng.choice(["!=", "!=", "=="]), rng.randrange(3)
    if kind == "print":
        forms = ["a %d\n", "b %d\n", "a %d\nb\n"] + ["c%d", " \n%d"] * has_parts
        return "print", rng.choice(forms), operand(rng)
    return kind, rng.choice(LOCALS)


def option(rng, prints, has_parts):
    return [[statement(rng, prints, has_parts) for _ in range(rng.choice([1, 1, 1, 2, 3]))]
            for _ in range(rng.randint(1, 3))]


def pair(rng):
    """A model, and a specification that is derived from it."""
    has_lines = rng.random() < 0.7
    shown = tuple(sorted(rng.sample(GLOBALS, rng.randint(1, 2)))) if not has_lines or rng.random() < 0.3 else ()
    prints, has_parts = has_lines or rng.random() < 0.3, rng.random() < 0.25
    counts = rng.choice([[1], [2], [2], [1, 1], [1, 1]])
    processes = [(n, [option(rng, prints, has_parts) for _ in range(rng.randint(1, 3 if n == len(counts) else 2))])
                 for n in counts]
    for items in (rng.choice(options) for _, options in processes if rng.random() < 0.9):
        lines = [("print", "a %d\n", operand(rng))] * has_lines
        items.insert(rng.randrange(2), [rng.choice(lines + [("set", x, x, 1) for x in shown])])
    model = Program(processes, shown, has_lines, rng.choice([(0,), (0,), (0, 1)]), rng.random() < 0.2)
    spec = copy.deepcopy(model)
    for _ in range(rng.randint(0, 3)):
        change(rng, spec, has_parts)
    for _, options in spec.processes:
        for items in options:
            for item in items:
                item[:] = [("set", "w", "w", 0) if s[0] == "print" and not has_lines else s for s in item]
    spec.has_lines = model.has_lines = any(s[0] == "print" for s in statements(spec))
    model.notes = {note for note in ("let", "mtype") if rng.random() < 0.4}
    spec.notes = model.notes & {"mtype"}
    return (model, spec) if spec.has_lines or shown else pair(rng)


def change(rng, program, has_parts):
    options = rng.choice(program.processes)[1]
    items = rng.choice(options)
    at = rng.randrange(len(items))
    kind = rng.choice(["add", "replace", "replace", "join", "split", "start"])
    if kind == "add":
        options.insert(0, option(rng, program.has_lines, has_parts))
    elif kind == "replace":
        items[at][rng.randrange(len(items[at]))] = statement(rng, program.has_lines, has_parts)
    elif kind == "join":
        items[at:at + 2] = [[s for item in items[at:at + 2] for s in item]]
    elif kind == "split":
        items[at:at + 1] = [[s] for s in items[at]]
    else:
        program.starts = rng.choice([(0,), (0, 1), (0, 1, 2)])


def statements(program):
    return [s for _, options in program.processes for items in options for item in items for s in item]


# ---- the text ----

def text(program, is_specification):
    """Under the note `let`, the model has other names for its globals. Under `mtype`, each file shows a copy of the
    first shown global as an mtype, which they number in opposite orders."""
    def name(x):
        return f"own_{x}" if x in GLOBALS and "let" in program.notes else str(x)

    typed = program.shown[0] if program.shown and "mtype" in program.notes else None

    def colour(x):
        return f"({name(x)} == 0 -> RED : ({name(x)} == 1 -> GREEN : BLUE))"

    def line(s):
        if s[0] == "set":
            code = f"{name(s[1])} = ({name(s[2])} + {s[3]}) % 3"
            return f"d_step {{ {code}; colour = {colour(typed)} }}" if is_specification and s[1] == typed else code
        if s[0] in ("guard", "assert"):
            return f"{'assert' * (s[0] == 'assert')}({name(s[1])} {s[2]} {s[3]})"
        if s[0] == "print":
            return 'printf("%s", %s)' % (s[1].replace("\n", "\\n"), name(s[2]))
        return {"pick": "if :: {0} = 0 :: {0} = 1 fi", "send": "q!{0}", "receive": "q?{0}"}[s[0]].format(s[1])

    out = [f"chan q = [{CAPACITY}] of {{ byte }};"]
    out += [f"{'show ' * (is_specification and x in program.shown and x != typed)}byte {name(x)};" for x in GLOBALS]
    if typed:
        out += ["mtype = { %s };" % ", ".join(NAMES if is_specification else NAMES[::-1]),
                "show mtype colour = RED;" if is_specification else f"let colour = {colour(typed)};"]
    out += [f"let {x} = {name(x)};" for x in program.shown if name(x) != x]
    if program.starts != (0,):
        then = f"; colour = {colour('g')}" if is_specification and typed == "g" else ""
        out += ["initially { if %s fi%s }" % (" ".join(f":: {name('g')} = {x}" for x in program.starts), then)]
    for number, (instances, options) in enumerate(program.processes):
        out += [f"active [{instances}] proctype p{number}() {{", "  byte v, w;", "end: do"]
        for items in options:
            parts = [line(item[0]) if len(item) == 1 else "atomic { %s }" % "; ".join(map(line, item))
                     for item in items]
            out += ["  :: " + "; ".join(parts + ["break"] * (program.ends and items is options[-1]))]
        out += ["  od", "}"]
    return "\n".join(out) + "\n"


# ---- the meaning ----

HEAD, ENDED = "head", "ended"


class Machine:
    """A state is (globals, messages, processes), and a process is (location, locals)."""

    def __init__(self, program, drops_failing_steps):
        self.program, self.drops_failing_steps = program, drops_failing_steps
        self.code = [options for instances, options in program.processes for _ in range(instances)]

    def starts(self):
        return [((g, 0, 0), (), tuple((HEAD, (0, 0)) for _ in self.code)) for g in self.program.starts]

    def values(self, state):
        return ("values", *(state[0][GLOBALS.index(x)] for x in self.program.shown))

    def execute(self, s, memory):
        """Yields the memory after a statement, and what it prints."""
        def value(x):
            return memory.get(x, x)

        if s[0] == "set":
            yield {**memory, s[1]: (value(s[2]) + s[3]) % 3}, ""
        elif s[0] in ("guard", "assert"):
            holds = (value(s[1]) == s[3]) == (s[2] == "==")
            if holds or s[0] == "assert":
                yield {**memory, "failed": memory["failed"] or not holds}, ""
        elif s[0] == "print":
            yield memory, s[1] % value(s[2])
        elif s[0] == "pick":
            yield from (({**memory, s[1]: x}, "") for x in (0, 1))
        elif s[0] == "send" and len(memory["q"]) < CAPACITY:
            yield {**memory, "q": (*memory["q"], value(s[1]))}, ""
        elif s[0] == "receive" and memory["q"]:
            yield {**memory, s[1]: memory["q"][0], "q": memory["q"][1:]}, ""

    def run(self, options, at, memory, printed, is_first):
        """Yields the ends of a step: it goes on until its item ends or blocks."""
        number, i, k = at
        outcomes = list(self.execute(options[number][i][k], memory))
        if not outcomes and not is_first:
            yield at, memory, printed
        for after, more in outcomes:
            if k + 1 < len(options[number][i]):
                yield from self.run(options, (number, i, k + 1), after, printed + more, False)
            elif i + 1 < len(options[number]):
                yield (number, i + 1, 0), after, printed + more
            else:
                yield ENDED if self.program.ends and number == len(options) - 1 else HEAD, after, printed + more

    def steps(self, state):
        """Yields the observations and the successor of each step."""
        shared, messages, processes = state
        for pid, (location, own) in enumerate(processes):
            options = self.code[pid]
            memory = dict(zip(GLOBALS + LOCALS, shared + own), _pid=pid, q=messages, failed=False)
            firsts = [(n, 0, 0) for n in range(len(options))] if location == HEAD else [location] * (location != ENDED)
            for at, m, printed in (end for first in firsts for end in self.run(options, first, memory, "", True)):
                if m["failed"] and self.drops_failing_steps:
                    continue
                moved = at, tuple(m[x] for x in LOCALS)
                after = tuple(m[x] for x in GLOBALS), m["q"], (*processes[:pid], moved, *processes[pid + 1:])
                lines = [line.strip() for line in printed.split("\n") if line.strip() and self.program.has_lines]
                yield (*lines, *[self.values(after)] * (self.values(after) != self.values(state))), after
