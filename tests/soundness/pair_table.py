"""The table of pairs.py: kinds of access, the contexts in which they occur, and the model for two of them.

A new language feature or reduction adds a row to ACCESSES or CONTEXTS, and one that can handle ids to ID_ACCESSES.

In a model, the processes A and B each make one access. A third, the observer, has one visible step that stays enabled
until it is taken, so that a reduction can postpone it. If the buffered channel is used, the observer first puts any
number of messages into it. The formula `ignored` fails unless the observer is postponed forever, and `observed` makes
the object of A's access visible. The never claim `watched` accepts the violations of `observed`, and `served` may need
fairness.

For symmetry reduction, replicated() makes a model of three instances of one proctype, which each make both accesses.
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

# Uses of process ids, of which some are symmetric and some are not. 9 is no id.
ID_ACCESSES = [
    Access("id-store", "data", "owner = _pid"),
    Access("id-clear", "data", "owner = 9"),
    Access("id-literal", "data", "owner = 1"),
    Access("id-copy", "data", "who = owner"),
    Access("id-next", "data", "owner = (_pid + 1) % 3"),
    Access("id-rotate", "data", "owner = (owner == 9 -> _pid : (owner + 1) % 3)"),
    Access("id-offset", "data", "shifted = _pid + 1"),
    Access("id-truncated", "data", "g = _pid"),
    Access("id-is-own", "data", "owner == _pid", is_test=True),
    Access("id-is-same", "data", "owner != who", is_test=True),
    Access("id-is-shifted", "data", "shifted == owner + 1", is_test=True),
    Access("id-is-unshifted", "data", "shifted != owner", is_test=True),
    Access("id-is-zero", "data", "owner != 0", is_test=True),
    Access("id-is-any", "data", "owner < 3", is_test=True),
    Access("id-is-less", "data", "owner >= _pid", is_test=True),
    Access("id-mark", "data", "mark[_pid] = 1 - mark[_pid]"),
    Access("id-mark-owner", "data", "mark[owner] = 1"),
    Access("id-mark-first", "data", "mark[0] = 1"),
    Access("id-marked", "data", "owner == 9 || mark[owner]", is_test=True),
    Access("id-link", "data", "link[_pid] = owner"),
    Access("id-follow", "data", "who = (owner == 9 -> 9 : link[owner])"),
    Access("id-matrix", "data", "row[_pid].seen[(owner == 9 -> _pid : owner)] = 1"),
    Access("id-all", "data", "!mark[0] && !mark[1] && !mark[2]", is_test=True),
    Access("id-count", "data", "d_step { k = 0; for (j : 0 .. 2) { if :: mark[j] -> k++ :: else fi }; g = k > 1 }"),
    Access("id-any", "data", "atomic { g = 0; for (j : 0 .. 2) { if :: link[j] == _pid -> g = 1 :: else fi } }"),
    Access("id-last", "data", "d_step { for (j : 0 .. 2) { if :: !mark[j] -> owner = j :: else fi } }"),
    Access("id-pick", "data", "if :: owner = 0 :: owner = 1 :: owner = 2 fi"),
    Access("id-assert", "data", "assert(owner != _pid || !mark[_pid])"),
    Access("id-hidden", "data", "d_step { scratch = owner; owner = who; who = scratch }"),
    Access("id-remote", "processes", "W[owner]@after", is_test=True),
    Access("id-send", "buffer", "ids!_pid"),
    Access("id-sorted-send", "buffer", "ids!!_pid"),
    Access("id-receive", "buffer", "ids?who"),
    Access("id-receive-own", "buffer", "ids??eval(_pid)"),
    Access("id-receive-first", "buffer", "ids?0"),
    Access("id-poll", "buffer", "ids?[eval(owner)]", is_test=True),
    Access("id-post", "buffer", "box[(owner == 9 -> _pid : owner)]!_pid"),
    Access("id-fetch", "buffer", "box[_pid]?owner"),
    Access("id-has-post", "buffer", "len(box[_pid]) == 0", is_test=True),
    Access("id-channel", "buffer", "latest = box[_pid]"),
    Access("id-by-channel", "buffer", "latest!_pid"),
    Access("id-offer", "rendezvous", "meet!_pid"),
    Access("id-accept", "rendezvous", "meet?who"),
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

# Several instances cannot all claim a channel, or have a proctype of their own started.
REPLICATED_CELLS = [Cell(access, context) for access in ID_ACCESSES + ACCESSES for context in CONTEXTS
                    if applies(access, context) and access.name not in CHILDREN
                    and not (context.started or context.is_exclusive)
                    and not (context.has_variable and access in ID_ACCESSES)]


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


def replicated(a, b, ends):
    """Each instance makes one access, and then perhaps the other. The formula `first` names one of them."""
    def expand(cell, text):
        access, context = cell.access, cell.context
        channel = "c" if context.has_variable else "r" if access.object == "rendezvous" else "q"
        statement = (context.loops and access.in_loop or access.text).replace("$c", channel).replace("$other", "W[1]")
        return text.replace("$", statement).replace("again", "again_a" if cell is a else "again_b")

    def body(cell):
        setup = f"c = {'r' if cell.access.object == 'rendezvous' else 'q'}; " if cell.context.has_variable else ""
        return setup + expand(cell, cell.context.body)

    b = Cell(b.access, b.context)
    provided = expand(a, a.context.provided).replace("who", "9")
    return (f"/* {a.name} {b.name} */\n"
            "bit g, n;\nbyte a[2];\nchan q = [2] of { bit };\nchan r = [0] of { bit };\n"
            "typedef Row { bit seen[3] };\nRow row[3];\nhidden byte scratch;\n"
            "byte owner = 9, shifted, link[3] = 9;\nbit mark[3];\n"
            "chan ids = [2] of { byte }, meet = [0] of { byte }, box[3] = [1] of { byte }, latest;\n"
            f"active [3] proctype W() {provided} {{\n  bit x, y;\n  byte who = 9, j, k;\n  chan c;\n"
            "  if :: owner = _pid :: mark[_pid] = 1 :: skip fi;\n"
            f"  if :: skip; {body(a)} :: skip fi;\nafter:\n  skip; {body(b)};\n"
            "  if :: x || who == _pid -> g = 1 :: else fi" + ("" if ends else ";\nend: false") + "\n}\n"
            "ltl settles { <> [] (g == 0 || owner == 9) }\nltl first { [] (mark[0] -> <> (owner == 0 || g)) }\n")
