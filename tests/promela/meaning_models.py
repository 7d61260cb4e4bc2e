"""Small models that enumerate Promela's operands, positions and channel operations; see meaning.py.

A model computes `v`, and then takes one of several branches by its value. Another process changes the operands
meanwhile, so most models have several values.
"""
import itertools
import re

VALUES = range(6)
OBSERVE = "\nif\n" + "".join(f':: v == {k} ->\nprintf("value {k}\\n")\n' for k in VALUES) + ":: else\nfi\n"

# A model gets the declarations whose names it uses.
GLOBALS = {"t|ts": "typedef T { byte f = 2; byte e[2] = 1 }; T t, ts[2]", "a": "byte a[2] = {3, 2}",
           "one": "byte one[1] = 2", "fixed": "hidden byte fixed[2] = 2", "red": "mtype = { red, green }",
           "cell": "byte cell[6]", "b": "chan b = [2] of { byte }", "r": "chan r = [0] of { byte }",
           "bs": "chan bs[6] = [1] of { byte }", "lone": "chan lone[1] = [1] of { byte }", "none": "chan none"}

# Each has a value that it may take.
OPERANDS = {
    "2": 2, "red": 2, "i": 1, "own": 1, "a[i]": 2, "one[0]": 2, "fixed[i]": 2, "t.f": 2, "ts[i].e[i]": 1,
    "(i -> 3 : own)": 3, "q": 1, "_pid": 1, "_nr_pr": 2, "_last": 1, "_priority": 3, "timeout": 0,
    "get_priority(_pid)": 3, "get_priority(0)": 3, "get_priority(4)": 0,
    "enabled(0)": 1, "enabled(4)": 0, "pc_value(0)": 1, "pc_value(4)": 0, "(pc_value(1) == pc_value(0))": 1,
    "Self[1]@here": 1, "Self[_pid]@here": 1, "Self@here": 1, "Self[1]@next": 0, "Self[1]:own": 1,
    "Other[0]@there": 1, "Other@there": 1, "Other[0]:its": 2, "Other:its": 2, "Other[0]:row[i]": 1,
    "len(q)": 1, "empty(q)": 1, "nempty(q)": 1, "full(q)": 1, "nfull(q)": 1,
    "q?[1]": 1, "q?[own]": 1, "q?[eval(i)]": 1, "q??[1]": 1, "(i < 1 && one[i])": 1,
    # These fail once i is 1, though their types leave only one value.
    "one[i]": 2, "fixed[i + 1]": 2, "ts[0].e[i + 1]": 1, "(one[i] * 0)": 0, "(one[i] && 0)": 0, "(one[i] || 1)": 1,
    "(one[i] >= 0)": 1, "(one[i] -> 1 : 1)": 1, "len(lone[i])": 0, "lone[i]?[1]": 0, "get_priority(one[i] * 0)": 3,
    "Other[one[i] * 0]@unreached": 0, "len(none)": 0,
}


def options(text):
    return "if " + "".join(f":: {text.replace('#', str(k))} -> v = {k} " for k in VALUES) + ":: else fi"


# $ is the operand and # its value. The parts go into MODEL.
POSITIONS = {
    "guard": dict(step="if :: $ -> v = 1 :: else fi"),
    "comparison": dict(step=options("$ == #")),
    "assertion": dict(step="assert($)"),
    "assertion of a value": dict(step="assert($ == #)"),
    "assertion against a value": dict(step="assert($ != #)"),
    "source": dict(step="v = $"),
    "source of a local": dict(early="byte x;", step="x = $", after="v = x"),
    "source in an atomic": dict(step="atomic { own = 1; v = $ }"),
    "source in a d_step": dict(step="d_step { own = 1; v = $ }"),
    "guard of a d_step": dict(step="if :: d_step { if :: $ -> v = 1 :: i -> v = 2 fi } :: else fi"),
    "discarded": dict(step="_ = $"),
    "print": dict(step='printf("%d\\n", $)'),
    "target": dict(step="$ = 4", after="v = $"),
    "increment": dict(step="$++", after="v = $"),
    "index of a target": dict(step="cell[$] = 1", after=options("cell[#]")),
    "message": dict(step="b!$", after="b?v"),
    "sorted message": dict(before="b!3", step="b!!$", after="b?v"),
    "rendezvous message": dict(step="r!$", rest="active proctype Partner() PRIORITY { r?v }"),
    "match": dict(before="b!#", step="b?eval($)", after="v = 1"),
    "rendezvous match": dict(step="r?eval($)", after="v = 1", rest="active proctype Partner() PRIORITY { r!# }"),
    "received": dict(before="b!4", step="b?$", after="v = $"),
    "index of a received": dict(before="b!1", step="b?cell[$]", after=options("cell[#]")),
    "index of a channel": dict(step="bs[$]!1", after=options("len(bs[#])")),
    "argument": dict(step="run Child($) PRIORITY", rest="proctype Child(byte x) { v = x }"),
    "bound of a for": dict(step="for (v : $ .. 0) { skip }"),
    "escape": dict(step="{ v = 1; v = 2 } unless { $ -> v = v + 3 }"),
    "provided": dict(clause="provided ($ == #)", step="v = 1"),
    "global initialiser": dict(first="byte x = $;", step="v = x"),
    "early initialiser": dict(early="byte x = $;", step="v = x"),
    "early array initialiser": dict(early="byte x[2] = $;", step="v = x[1]"),
    "initialiser of a child": dict(step="run Child() PRIORITY",
                                   rest="proctype Child() { byte own = 1; byte x = $; v = x }"),
    "late initialiser": dict(step="skip; byte x = $", after="v = x"),
    "late array initialiser": dict(step="skip; byte x[1] = $", after="v = x[0]"),
    "claim of a value": dict(rest="never { do :: $ == # :: else -> break od }"),
    "claim against a value": dict(rest="never { do :: $ != # :: else -> break od }"),
}
MODEL = """byte v, i; chan q = [1] of {{ byte }};
GLOBALS {first}
active proctype Other() PRIORITY {{ byte its = 2, row[2] = 1; q!1; there: d_step {{ i = 1; its = 3 }};
do :: i == 2 od; unreached: its = row[0] }}
active proctype Self() PRIORITY {clause} {{ byte own = 1; {early} {before};
here: {step};
next: {after}; OBSERVE; own == 9 }}
{rest}
"""
PARTS = dict(first="", clause="", early="", before="own = 1", step="skip", after="own = 1", rest="")


def complete(text):
    declared = "".join(line + ";\n" for name, line in GLOBALS.items() if re.search(rf"\b({name})\b", text))
    priority = "priority 3" if "priority" in text else ""
    return text.replace("GLOBALS", declared).replace("PRIORITY", priority).replace("OBSERVE", OBSERVE)


def operand_models():
    for (operand, value), (position, parts) in itertools.product(OPERANDS.items(), POSITIONS.items()):
        text = MODEL.format(**{**PARTS, **parts}).replace("#", str(value)).replace("$", operand)
        yield f"{operand} as {position}", complete(text)
    for step in "_++", "_pid!1", "_ = run Child()", "v = run Child()", "b!1; b?_", "skip; byte x[2] = 3; v = x[1]":
        parts = dict(PARTS, step=step, rest="proctype Child() { v = 4 }")
        yield f"{step} as statement", complete(MODEL.format(**parts))


# ---- channels ----

# How the user of a channel names it, and what declares that. % is the channel's type.
REFERENCES = {
    "global": dict(name="c", first="chan c = %;"),
    "assigned global": dict(name="c", first="chan c = %; chan d = %;", before="c = d;"),
    "global copy": dict(name="c", first="chan d = %; chan c = d;"),
    "copy of an assigned global": dict(name="c", first="chan d = %; chan c = d;", before="d = c;"),
    "copy of a field": dict(name="c", first="typedef S { chan d = % }; S s; chan c = s.d;"),
    "element of one": dict(name="c[i - 1]", first="chan c[1] = %;"),
    "element of two": dict(name="c[i]", first="chan c[2] = %;"),
    "element beyond one": dict(name="c[i]", valid="c[0]", first="chan c[1] = %;"),
    "element beyond two": dict(name="c[i + 1]", valid="c[0]", first="chan c[2] = %;"),
    "element beyond two copies": dict(name="c[i + 1]", valid="d", first="chan d = %; chan c[2] = d;"),
    "field": dict(name="s[i].c", first="typedef S { chan c = % }; S s[2];"),
    "local": dict(name="c", before="chan c = %;"),
    "local copy": dict(name="c", first="chan d = %;", before="chan c = d;"),
    "parameter": dict(name="given", first="chan d = %;", given="d"),
    "received": dict(name="c", first="chan d = %; chan post = [1] of { chan };", before="chan c; post!d; post?c;"),
    "uninitialised": dict(name="c", valid="d", first="chan d = %; chan c;"),
}
SENDS = ["$!2; $!1", "$!!2; $!!1", "$!258", "if :: $!2 :: else -> v = 4 fi", "atomic { $!2; v++ }",
         "{ v = 3; v = 4 } unless { $!2 }", "d_step { $!2; v++ }"]
RECEIVES = ["$?v", "$?_", "$?1; v = 1", "$?eval(i + 1); v = 1", "$??1; v = 1", "$??v", "$?<v>", "$??<1>; v = 1",
            "v = $?[2]", "v = $??[1]", "v = len($)", "empty($); v = 1", "nempty($); v = 1", "full($); v = 1",
            "nfull($); v = 1", "if :: $?v :: else -> v = 4 fi", "atomic { $?v; v++ }", "d_step { $?v; v++ }",
            "d_step { if :: $?1 :: $?v fi }", "{ v = 3; v = 4 } unless { $?v }", "$?cell[len($)]; v = cell[1]",
            "$?2; v = len($)"]
CHANNEL_MODEL = """byte v, i = 1; chan spare = [1] of {{ byte }}; GLOBALS {first}
proctype Partner(chan k) {{ {partner} }}
proctype User(chan given) {{ {before} run Partner({valid});
{step}; OBSERVE; i == 9 }}
init {{ run User({given}) }}
"""


def channel_models():
    for step, (kind, parts), size in itertools.product(SENDS + RECEIVES, REFERENCES.items(), range(3)):
        usual = dict(first="", before="", given="spare", valid=parts["name"], step=step.replace("$", parts["name"]),
                     partner="k?v; k?_" if step in SENDS else "k!2; k!1")
        text = CHANNEL_MODEL.format(**{**usual, **parts}).replace("%", f"[{size}] of {{ byte }}")
        yield f"{step.replace('$', 'c')} on {kind}, size {size}", complete(text)


# ---- variables as the lengths of arrays ----

LENGTHS = ["byte w", "byte w = 3", "byte w = (3)", "byte w = 1 + 2", "byte w = 5 + 5", "short w = -2", "bool w = true",
           "unsigned w : 3 = 5", "mtype w = red", "byte w[2] = 3", "byte w[1] = { 3 }", "byte w[2] = { 3, 4 }",
           "chan w = [2] of { byte }"]
FIELD = "typedef S { $; byte bin[w] }; S s;\ninit { v = s.bin[i]; OBSERVE }"
SCOPES = {"global": "$; byte bin[w];\ninit { v = bin[i]; OBSERVE }",
          "local": "init { $; byte bin[w]; v = bin[i]; OBSERVE }",
          "field": FIELD, "field beside a global": "byte w = 6; " + FIELD}


def length_models():
    for declaration, (scope, text), index in itertools.product(LENGTHS, SCOPES.items(), (2, 3, 7, 8)):
        body = text.replace("$", declaration)
        yield f"{declaration} as length, {scope}, index {index}", complete(f"byte v, i = {index}; GLOBALS\n{body}\n")


def models():
    """Pairs of a name and a text."""
    return [*operand_models(), *channel_models(), *length_models()]
