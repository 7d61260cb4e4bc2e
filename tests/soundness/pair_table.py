"""The table of pairs.py: kinds of access, the contexts in which they occur, and the model for two of them.

A new language feature or reduction adds a row to ACCESSES or CONTEXTS.

In a model, the processes A and B each make one access. A third, the observer, has one visible step that stays enabled
until it is taken, so that a reduction can postpone it. If the buffered channel is used, the observer first puts any
number of messages into it. The formula `ignored` fails unless the observer is postponed forever, and `observed` makes
the object of A's access visible. The never claim `watched` accepts the violations of `observed`, and `served` may need
fairness.
"""
from dataclasses import dataclass


@dataclass(frozen=True)
class Access:
    name: str
    object: str
    text: str               # $c is the channel, and $other the other process
    is_test: bool = False   # an expression, which can stand in a provided clause or an initialiser
    in_loop: str = ""       # the text in a loop, if the usual one would make the model infinite
    ends: bool = False      # the process terminates afterwards
    is_value: bool = True   # False: Promela allows the test only as a condition


@dataclass(frozen=True)
class Context:
    name: str
    body: str               # $ is the access
    provided: str = ""
    started: str = ""       # the declarations of a process that the body starts
    objects: tuple = ()     # it applies only to accesses of these; empty: to all
    tests_only: bool = False
    loops: bool = False
    has_variable: bool = False  # the channel is named by a variable whose value is not known statically
    is_exclusive: bool = False


ACCESSES = [
    Access("local", "local", "x = 1 - x"),
    Access("test", "data", "g == 0", is_test=True),
    Access("read", "data", "x = g"),
    Access("write", "data", "g = 1"),
    Access("update", "data", "g = 1 - g"),
    Access("test-element", "data", "a[g] == 0", is_test=True),
    Access("write-element", "data", "a[g] = 1"),
    Access("write-fixed-element", "data", "a[1] = 1 - a[1]"),
    Access("count", "data", "n = n + g + 1"),
    Access("divide", "data", "n = 1 / (2 - g - a[1])"),
    Access("send-count", "buffer", "$c!n"),
    Access("receive-count", "buffer", "$c?n"),
    Access("send", "buffer", "$c!1"),
    Access("sorted-send", "buffer", "$c!!0"),
    Access("receive", "buffer", "$c?x"),
    Access("matching-receive", "buffer", "$c?1"),
    Access("random-receive", "buffer", "$c??1"),
    Access("copying-receive", "buffer", "$c?<x>"),
    Access("poll", "buffer", "$c?[1]", is_test=True),
    Access("len", "buffer", "len($c) == 1", is_test=True),
    Access("empty", "buffer", "empty($c)", is_test=True, is_value=False),
    Access("nempty", "buffer", "nempty($c)", is_test=True, is_value=False),
    Access("full", "buffer", "full($c)", is_test=True, is_value=False),
    Access("nfull", "buffer", "nfull($c)", is_test=True, is_value=False),
    Access("rendezvous-send", "rendezvous", "$c!1"),
    Access("rendezvous-receive", "rendezvous", "$c?x"),
    Access("run", "processes", "run Child()", in_loop="atomic { _nr_pr < 4 -> run Child() }"),
    Access("call", "processes", "run Called(); back?0",
           in_loop="if :: x == 0 -> x = 1; run Called(); back?0 :: else fi"),
    Access("pid", "processes", "run Numbered()", in_loop="if :: x == 0 -> x = 1; run Numbered() :: else fi"),
    Access("terminate", "processes", "skip", ends=True),
    Access("nr-pr", "processes", "_nr_pr == 3", is_test=True),
    Access("remote-label", "processes", "$other@after", is_test=True),
    Access("remote-variable", "processes", "$other:y == 0", is_test=True),
    Access("timeout", "timeout", "timeout", is_test=True),
]

# What an access starts. The variable n is never tested, so it can be sliced away.
CHILDREN = {"run": "proctype Child() { skip }\n",
            "call": "chan back = [1] of { bit };\nproctype Called() { back!0 }\n",
            "pid": "proctype Numbered() { if :: _pid == 3 -> g = 1 :: else -> g = 0 fi }\n"}

CHANNELS = ("buffer", "rendezvous")
NO_RENDEZVOUS = ("local", "data", "buffer", "processes", "timeout")

CONTEXTS = [
    Context("plain", "$"),
    Context("choice", "if :: $ :: y = 1 fi"),
    Context("else", "if :: $ :: else -> y = 1 fi"),
    Context("escape", "{ y = 1; y = 0 } unless { $ }"),
    Context("unless", "{ $; y = 1 } unless { g == 1 }"),
    Context("atomic-first", "atomic { $; y = 1 }"),
    Context("atomic-later", "atomic { y = 1; $; y = 0 }"),
    Context("atomic-after-choice", "atomic { skip; if :: y = 1 :: y = 0 :: skip fi; $; y = 0 }"),
    Context("atomic-option", "atomic { skip; if :: $ :: skip :: $ fi; y = 1 }"),
    Context("d-step-first", "d_step { $; y = 1 }", objects=NO_RENDEZVOUS),
    Context("d-step-later", "d_step { y = 1; if :: $ :: else -> y = 0 fi }", objects=NO_RENDEZVOUS),
    Context("provided", "y = 1; y = 0", provided="provided ($)", tests_only=True),
    Context("initialiser", "run Started$self()", started="bool v = $", tests_only=True),
    Context("variable", "$", objects=CHANNELS, has_variable=True),
    Context("variable-loop", "do :: $ od", objects=CHANNELS, has_variable=True, loops=True),
    Context("xr", "xr $c; $", objects=(*CHANNELS, "processes"), is_exclusive=True),
    Context("xs", "xs $c; $", objects=(*CHANNELS, "processes"), is_exclusive=True),
    Context("do", "do :: $ od", loops=True),
    Context("goto", "again: $; y = 1 - y; goto again", loops=True),
    Context("atomic-loop", "do :: atomic { $; y = 1 - y } od", loops=True),
]

# What the formula `observed` reads, by the object of A's access.
PROPOSITIONS = {"local": "A[1]:x == 0", "data": "g + a[1] == 0", "buffer": "len(q) == 1", "rendezvous": "B[2]:x == 0",
                "processes": "_nr_pr == 3", "timeout": "A[1]@after"}


@dataclass(frozen=True)
class Cell:
    access: Access
    context: Context

    @property
    def name(self):
        return f"{self.access.name}/{self.context.name}"


def applies(access, context):
    return ((not context.objects or access.object in context.objects) and (access.is_test or not context.tests_only)
            and (access.is_value or not context.started) and not (access.ends and context.loops))


CELLS = [Cell(access, context) for access in ACCESSES for context in CONTEXTS if applies(access, context)]


def process(cell, name, other, keyword):
    access, context = cell.access, cell.context
    channel, unused = ("r", "q") if access.object == "rendezvous" else ("q", "r")
    statement = context.loops and access.in_loop or access.text

    def expand(text):
        text = text.replace("$self", name).replace("$c", "@c").replace("$", statement).replace("@c", "$c")
        return text.replace("$c", "c" if context.has_variable else channel).replace("$other", other)

    lines = []
    if context.started:
        lines += [f"proctype Started{name}() {{", f"  {expand(context.started)};",
                  "  if :: v -> v = 0 :: else -> v = 1 fi", "}"]
    lines += [f"{keyword}proctype {name}() {expand(context.provided)} {{", "  bit x, y;"]
    if context.has_variable:
        lines.append(f"  chan c = {unused}; c = {channel};")
    lines += [f"  {expand(context.body)};", "after:",
              "  if :: x -> x = 0 :: else -> x = 1 fi" + ("" if access.ends else ";\nend: false"), "}"]
    return "\n".join(lines) + "\n"


def model(a, b):
    """A remote reference needs its proctype declared earlier, so B may come first, and then refers to the observer."""
    fills = "buffer" in (a.access.object, b.access.object)
    b_first = "$other" in a.access.text
    keyword = "" if fills or b_first else "active "
    fill = "do :: nfull(q) -> q!0 :: nfull(q) -> q!1 :: break od; " if fills else ""
    setup = "" if keyword else f"atomic {{ {fill}run A(); run B() }};\n  "
    processes = [process(a, "A", "B[2]", keyword), process(b, "B", "Observer[0]" if b_first else "A[1]", keyword)]
    return (f"/* {a.name} {b.name} */\n"
            "bit g, done, n;\nbyte a[2];\nchan q = [2] of { bit };\nchan r = [0] of { bit };\n"
            f"active proctype Observer() {{\n  bit y;\n  {setup}done = 1;\nafter:\nend: false\n}}\n"
            + "".join(text for name, text in CHILDREN.items() if name in (a.access.name, b.access.name))
            + "".join(reversed(processes) if b_first else processes)
            + "ltl ignored { [] !done }\n"
            + f"ltl observed {{ [] <> ({PROPOSITIONS[a.access.object]}) }}\n"
            + "#ifdef RUNS\nltl served { <> A[1]@after }\n"
            + f"never watched {{ do :: true :: !({PROPOSITIONS[a.access.object]}) -> break od;\n"
            + f"  accept: do :: !({PROPOSITIONS[a.access.object]}) od }}\n#endif\n")
