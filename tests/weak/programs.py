"""Small concurrent programs as Python values, and their Promela text.

An expression is a number, the name of a register, "_pid", "timeout", a Global, or (OPERATOR, LEFT, RIGHT).
A statement is one of these, where a BODY is a list of statements:

    ("set", TARGET, EXPRESSION)     ("wait", EXPRESSION)        ("fence",)      ("skip",)
    ("if", BODY, ...)               ("do", BODY, ...)           ("else",)       ("break",)
    ("atomic", BODY)                ("d_step", BODY)            ("run", PROCTYPE)
    ("send", CHANNEL, EXPRESSION)   ("receive", CHANNEL, REGISTER)

A loop never comes first in an option or a block, nor an `if` in an option, even within a block. A d_step is
deterministic, and can block only at its start. A rendezvous is in no block and beside no `else`. A proctype that a
thread runs has one instance, which ignores its _pid.
"""
from collections import namedtuple
from dataclasses import dataclass, field

Global = namedtuple("Global", "name index", defaults=[None])
Variable = namedtuple("Variable", "type length initial role", defaults=["byte", None, 0, "memory"])
Proctype = namedtuple("Proctype", "name body instances is_child", defaults=[1, False])
REGISTERS = ("r", "s", "t", "i")
BLOCKS, CHOICES = ("atomic", "d_step"), ("if", "do")
FENCE, SKIP, ELSE, BREAK = ("fence",), ("skip",), ("else",), ("break",)


@dataclass
class Program:
    variables: dict
    proctypes: list
    channels: dict = field(default_factory=dict)  # the capacity for each name

    def threads(self):
        """The proctype of each thread. Their pids start at 1, since init has 0."""
        return [p for p in sorted(self.proctypes, key=lambda p: p.is_child) for _ in range(p.instances)]

    def with_role(self, role):
        return [name for name, variable in self.variables.items() if variable.role == role]


def walk(body):
    """All statements, also the nested ones."""
    for statement in body:
        yield statement
        if statement[0] in BLOCKS + CHOICES:
            for inner in statement[1:]:
                yield from walk(inner)


def leaves(expression):
    if isinstance(expression, Global):
        yield expression
        yield from leaves(expression.index)
    elif isinstance(expression, tuple):
        yield from leaves(expression[1])
        yield from leaves(expression[2])
    elif expression is not None:
        yield expression


def loads(body):
    found = []
    for statement in walk(body):
        if statement[0] in ("set", "wait", "send"):
            found += leaves(statement[-1])
        if statement[0] == "set" and isinstance(statement[1], Global):
            found += leaves(statement[1].index)
    return [leaf for leaf in found if isinstance(leaf, Global)]


def stores(body):
    return [s[1] for s in walk(body) if s[0] == "set" and isinstance(s[1], Global)]


def spell(expression):
    if isinstance(expression, Global):
        return expression.name + ("" if expression.index is None else f"[{spell(expression.index)}]")
    if isinstance(expression, tuple):
        return f"({spell(expression[1])} {expression[0]} {spell(expression[2])})"
    return str(expression)


def spell_body(body, separator="; "):
    return separator.join(map(spell_statement, body))


def spell_statement(statement):
    kind, *parts = statement
    if kind == "set":
        return spell(parts[0]) + ("++" if parts[1] == ("+", parts[0], 1) else f" = {spell(parts[1])}")
    if kind == "wait":
        return spell(parts[0])
    if kind in CHOICES:
        return f"{kind} {' '.join(':: ' + spell_body(option) for option in parts)} {kind[::-1]}"
    if kind in BLOCKS:
        return f"{kind} {{ {spell_body(parts[0])} }}"
    if kind in ("send", "receive"):
        return parts[0] + ("!" if kind == "send" else "?") + spell(parts[1])
    if kind == "run":
        return f"run {parts[0]}()"
    return "fence()" if kind == "fence" else kind


def promela(program, is_active, assertion=None, has_init=True):
    """The threads are active, or init runs them. If there is an assertion, init checks it once they have ended."""
    lines = ["inline fence() { skip }"]
    for name, variable in program.variables.items():
        lines.append(f"{variable.type} {spell(Global(name, variable.length))} = {variable.initial};")
    lines += [f"chan {name} = [{capacity}] of {{ short }};" for name, capacity in program.channels.items()]
    start = [] if is_active else [("atomic", [("run", p.name) for p in program.threads() if not p.is_child])]
    steps = [*map(spell_statement, start), "_nr_pr == 1", *([f"assert({assertion})"] if assertion else [])]
    init = ["init {\n  " + ";\n  ".join(steps) + "\n}"] if has_init else []
    lines += init if is_active else []
    for p in sorted(program.proctypes, key=lambda p: not p.is_child):
        lines.append((f"active [{p.instances}] " if is_active and not p.is_child else "") + f"proctype {p.name}() {{")
        lines += [f"  short {', '.join(REGISTERS)};", "  " + spell_body(p.body, ";\n  "), "}"]
    return "\n".join(lines + ([] if is_active else init)) + "\n"
