"""Tiny random Promela and DVE models with replicated processes, for random_symmetry.py.

A model combines a few themes, each a way to use process ids. In the text of a member, ME stands for its id and IX for
its index, which is the id minus an offset. Some statements are near misses, which look symmetric and are not. With an
odd seed, one member also differs from the others by one small edit.
"""
import random
import re
from collections import namedtuple

Model = namedtuple("Model", "text suffix options")

# `steps` and `misses` are statements of a member, and `serves` those of a process that is no member. `own` are
# conditions of a member. In a `fact`, which is a condition for formulas, ME and IX denote any one member. So they do
# in `setups`, with which `init` prepares the data.
Theme = namedtuple("Theme", "variables steps misses own facts serves setups", defaults=[(), ()])

FORMULAS = ["[] ({p})", "[] ({p})", "[] (({p}) || ({q}))", "[] (({p}) || ({q}))", "<> ({p})", "[] <> ({p})",
            "<> [] ({p})", "[] (({p}) -> <> ({q}))", "({p}) U ({q})", "[] <> ({p}) -> [] <> ({q})",
            "[] <> ({p}) || <> [] ({q})", "[] (({p}) -> [] ({q}))", "[] (({p}) -> X ({q}))"]
NEVER = ["do :: !({p}) -> break :: else od", "do :: assert({p}) od",
         "do :: true :: {p} -> break od; accept: do :: !({q}) od", "do :: true :: {p} -> break od; {q}; !({q})"]
EDITS = [("==", "!="), ("!=", "=="), ("&&", "||"), (r"\|\|", "&&"), (r"(?<== )1\b", "0"), (r"(?<== )0\b", "1"),
         (r"(?<== )2\b", "1"), (" < ", " <= "), (r" \+ 1", " + 2"), (r"\bME\b", "OTHER"), (r"\bIX\b", "PLACE"),
         (r"\bNONE\b", "ME"), (r"\batomic ", ""), (r"\bd_step ", "atomic "), (r"\bend: ", ""), (r"\bprogress: ", ""),
         (r"\baccept: ", ""), (r"\bhere: ", "here: skip; "),
         (r"\belse\b", "true"), (r"\bskip\b", "g = 1"), (r"\?v,", "?_,"), (r"\bg = 1 - g", "g = 1")]


class Family:
    """The members and their ids."""

    def __init__(self, r, offset, n):
        self.r, self.offset, self.n = r, offset, n
        self.none = r.choice([255, 255, offset + n] + [0, 0] * (offset > 0))
        if r.random() < 0.03:
            self.none = offset + r.randrange(n)
        self.is_named = r.random() < 0.5

    def index(self, value):
        return f"{value} - {self.offset}" if self.offset else value

    def member(self, text, k):
        return re.sub(r"\bIX\b", str(k), re.sub(r"\bME\b", str(k + self.offset), text))

    def each(self, text, separator):
        order = list(range(self.n))
        if self.r.random() < 0.3:
            self.r.shuffle(order)
        return separator.join(self.member(text, k) for k in order)

    def one(self, text):
        return self.member(text, self.r.randrange(self.n))

    def fact(self, facts):
        """A condition that names no member, one or two of them, or all alike."""
        r = self.r
        text = r.choice(facts)
        if not re.search(r"\b(ME|IX)\b", text):
            return text
        if self.is_named and r.random() < 0.6:
            return r.choice([self.one(text), f"!({self.one(text)})", f"!({self.one(text)}) || ({self.one(text)})"])
        return r.choice([self.each(f"({text})", " || "), self.each(f"!({text})", " || "),
                         f"{self.each(f'({text})', ' + ')} {r.choice(['< 2', '< 2', '!= 1', f'<= {self.n}'])}"])

    def formula(self, facts):
        return self.r.choice(FORMULAS).format(p=self.fact(facts), q=self.fact(facts))

    def edit(self, text):
        """The text with one small change."""
        r = self.r
        old, new = r.choice([edit for edit in EDITS if re.search(edit[0], text)])
        found = r.choice(list(re.finditer(old, text)))
        k = r.randrange(self.n)
        new = {"OTHER": str(k + self.offset), "PLACE": str(k)}.get(new, new)
        return text[:found.start()] + new + text[found.end():]

    def constants(self, text):
        return re.sub(r"\bN\b", str(self.n), text.replace("NONE", str(self.none)))

    def initial(self, usual, other):
        """The initialiser of an array, in which one member sometimes has another value."""
        values = [usual] * self.n
        if self.r.random() < 0.15:
            values[self.r.randrange(self.n)] = other
        return "{ " + ", ".join(values) + " }"


# ---- Promela: themes ----

def counter(f):
    return Theme("byte c;",
                 ["atomic { c < 2 -> c++ }", "atomic { c > 0 -> c-- }", "t = c; c = (t + 1) % 3", "g = 1 - g", "t = g",
                  "t = (t + 1) % 2", "if :: t = 0 :: t = 1 fi", "if :: g -> c = t :: else -> g = 1 fi", "skip",
                  "atomic { g = 1; c != 1; g = 0 }", "atomic { if :: c = 1 :: c = 2 fi; g = 0 }",
                  "{ t = 1; g = 1; t = 0 } unless { c == 1 }", "d_step { if :: g -> c = 1 :: c -> g = 1 :: else fi }",
                  "atomic { do :: c < 2 -> c++ :: break od }", "if :: timeout -> g = 0 :: g == 0 fi"],
                 ["c = _nr_pr % 3", "timeout -> c = _nr_pr % 2", "c = 2 / (2 - c)"],
                 ["c < 2", "t == c", "t == 0"], ["c < 2", "c != 1", "c <= 2", "c == 0"],
                 ["c = 0", "timeout -> c = 0", "atomic { c == 2 -> g = 1 - g }"])


def owner(f):
    return Theme(f"byte o = {f.one('ME') if f.r.random() < 0.1 else 'NONE'};",
                 ["atomic { o == NONE -> o = ME }; g = 1 - g; o = NONE", "o = ME", "o = NONE", "v = o", "o = v",
                  "atomic { v = o; o = ME }", "if :: o == ME -> o = NONE :: else fi", "v = ME",
                  "if :: o != ME && o != NONE -> v = o :: else -> v = NONE fi", "o = (o == ME -> NONE : ME)",
                  f"if {f.each(':: o = ME', ' ')} fi", "{ o = ME; g = 1 - g } unless { o == v && g }",
                  'printf("%d", o)', "o != ME", f"g = (o >= {f.offset} && o < {f.offset + f.n})"],
                 ["g = (o < ME)", f"g = (o == {f.one('ME')})", f"o = {f.one('ME')}", "g = o % 2", "t = ME % 2",
                  f"d_step {{ if {f.each(':: o != ME -> o = ME', ' ')} fi }}", "g = (1 << IX) & 5 > 0", "g = o + v > 2",
                  f"select (o : {f.offset} .. {f.offset + f.n - 2})"],
                 ["o == ME", "o != ME", "v != o", "v == NONE", "v != ME"], ["o == ME", "o == NONE", "o != NONE"],
                 ["o = NONE", "v = o; g = (v == o)", f"if {f.each(':: o == ME -> g = 1 - g', ' ')} :: else fi"],
                 ["o = ME", "o = NONE"])


def flags(f):
    loop, who = "for (j : 0 .. N - 1)", f"j + {f.offset}"
    step = f.r.choice(["atomic", "d_step"])
    return Theme(f"byte a[N] = {f.initial('0', '1')}, w = NONE;",
                 ["a[IX] = 1", "a[IX] = 0", "a[IX] = 1 - a[IX]", "a[IX] = g", "w = ME", "a[IX] == 0",
                  f"atomic {{ if :: w != NONE -> a[{f.index('w')}] = 1 :: else fi; w = ME }}",
                  f"g = (w != NONE && a[{f.index('w')}])", f"g = ({f.each('a[IX]', ' + ')} > 1)",
                  f"{step} {{ t = 0; {loop} {{ t = t + a[j] }}; j = 0 }}",
                  f"{step} {{ {loop} {{ a[j] = (j == IX) }}; j = 0 }}",
                  f"{step} {{ g = 0; {loop} {{ if :: j != IX && a[j] -> g = 1 :: else fi }}; j = 0 }}",
                  f"{step} {{ j = 0; do :: j < N && !a[j] -> j++ :: else -> break od; g = (j == N); j = 0 }}",
                  f"if {f.each(':: a[IX] -> a[IX] = 0', ' ')} :: else fi"],
                 [f"t = 0; {loop} {{ t = t + a[j] }}; j = 0", f"a[{f.one('IX')}] = 0", f"a[{f.index('w')}] = 0",
                  f"{step} {{ {loop} {{ if :: a[j] -> w = {who}; break :: else fi }}; j = 0 }}",
                  f"{step} {{ {loop} {{ g = a[j] }}; j = 0 }}", f"{step} {{ for (j : 1 .. N - 1) {{ a[j] = 0 }} }}",
                  f"{step} {{ {loop} {{ a[j] = a[IX]; a[IX] = 0 }}; j = 0 }}",
                  f"{step} {{ {loop} {{ a[j] == 0 }}; j = 0 }}",
                  f"d_step {{ if {f.each(':: a[IX] -> a[IX] = 0', ' ')} :: else fi }}",
                  f"if {f.each(':: a[IX] -> w = ME', ' ')} :: w == {f.one('ME')} :: else -> g = 1 fi"],
                 ["a[IX]", "!a[IX]", "t < 2", "w != ME"], ["a[IX]", "a[IX] == 0", "w == ME && a[IX]"],
                 [f"if {f.each(':: a[IX] -> a[IX] = 0; w = ME', ' ')} fi", f"atomic {{ {f.each('a[IX] = 0', '; ')} }}",
                  f"if {f.each(':: a[IX] -> g = 1', ' ')} :: else -> g = 0 fi"],
                 ["a[IX] = 1", "w = ME", "for (j : 0 .. N - 1) { a[j] = 1 }"])


def links(f):
    """Ids in an array that ids index."""
    mine = f"b[{f.index('b[IX]')}]"
    return Theme(f"byte b[N] = {f.initial('NONE', f.one('ME'))}, last = NONE;",
                 ["atomic { b[IX] = last; last = ME }", "b[IX] = NONE", "b[IX] = ME", "last = b[IX]",
                  f"atomic {{ if :: last != NONE -> b[{f.index('last')}] = ME :: else fi; last = ME }}",
                  f"d_step {{ if :: b[IX] != NONE -> b[IX] = {mine} :: else fi }}",
                  "d_step { for (j : 0 .. N - 1) { b[j] = (b[j] == ME -> NONE : b[j]) }; j = 0 }"],
                 ["g = (b[IX] > last)", "d_step { for (j : 0 .. N - 1) { last = b[j] }; j = 0 }", f"last = {mine}"],
                 ["b[IX] != ME", "b[IX] == last", f"b[IX] == NONE || {mine} != ME"],
                 ["b[IX] == ME", "b[IX] == NONE", "b[IX] == last"])


def queue(f):
    size = f.r.choice([0, 0, 1, 2])
    buffered = ["q??eval(ME),_", "q?<v,t>", "g = q??[eval(ME),1]", "g = q?[eval(ME),_]", "t = len(q) % 2",
                "d_step { q?v,_; g = q?[eval(v),_] }"] * (size > 0)
    return Theme(f"chan q = [{size}] of {{ byte, bit }};",
                 ["q!ME,g", "q!ME,1", "if :: q!ME,0 :: q?v,_ fi", "if :: q!ME,g :: q?v,g fi", "q!NONE,0",
                  "if :: q!v,1 :: q?eval(ME),t :: q!ME,0 fi", "atomic { q!ME,1; g = 1 - g }",
                  "if :: atomic { q?v,1 -> g = (v == ME) } :: q!ME,t fi", *buffered],
                 ["q!!ME,0", f"if :: q?{f.one('ME')},g :: q!ME,1 fi", f"q!{f.one('ME')},0", "q!g,ME % 2",
                  "q!ME,ME"],
                 ["v != ME", "v == NONE", "t == 0"],
                 ["len(q) < 2", "len(q) == 0", "q?[ME,1]", "q??[ME,_]"] if size else ["g"],
                 ["q?v,g", "q?_,_", "q?v,_; q!v,1", "q?v,t; g = (v == NONE)", "if :: q?_,1 :: q?v,0 -> q!v,0 fi"],
                 ["q!ME,1"])


def mailboxes(f):
    size = f.r.choice([0, 1, 1])
    box = f"m[{f.index('v')}]"
    claim = ["if :: m[IX]?v :: empty(m[IX]) fi", "g = len(m[IX])", "if :: m[IX]!ME :: m[IX]?_ fi"] * size
    return Theme(f"chan m[N] = [{size}] of {{ byte }}; chan ask = [{f.r.choice('01')}] of {{ byte }};",
                 ["ask!ME; m[IX]?v", "ask!ME; m[IX]?eval(ME)", f"if {f.each(':: m[IX]!(SELF)', ' ')} :: m[IX]?v fi",
                  f"if :: v != NONE -> {box}!ME :: m[IX]?v :: ask!ME fi", *claim],
                 [f"if :: m[{f.one('IX')}]!ME :: m[IX]?v fi", f"{box}!ME"],
                 ["v != ME", "v == NONE"], ["len(m[IX]) == 0", "m[IX]?[ME]"] if size else ["g"],
                 [f"ask?v; {box}!v", f"ask?v; {box}!NONE; v = NONE", f"ask?v; atomic {{ {box}!v; g = 1 - g }}",
                  f"ask?_; if {f.each(':: m[IX]!ME', ' ')} fi", f"ask?v; atomic {{ {f.each('m[IX]!v', '; ')} }}"])


def replies(f):
    """Channels as ids."""
    return Theme(f"chan r[N] = [{f.r.choice('01')}] of {{ bit }}; chan call = [{f.r.choice('01')}] of {{ chan }};",
                 ["call!r[IX]; r[IX]?t", "call!r[IX]; r[IX]?g", "atomic { call!r[IX]; r[IX]?_ }"],
                 [f"call!r[{f.one('IX')}]; r[IX]?t"], ["t == 0"], ["len(r[IX]) == 0", "len(call) == 0"],
                 ["call?back; back!g", "call?back; g = 1 - g; back!1", "atomic { call?back; back!0 }"])


def ring(f):
    right, left = "(IX + 1) % N", "(IX + N - 1) % N"
    return Theme(f"byte s[N] = {f.initial('0', '1')}, turn;",
                 [f"atomic {{ !s[IX] -> s[IX] = 1 }}; atomic {{ !s[{right}] -> s[{right}] = 1 }}; s[IX] = 0; "
                  f"s[{right}] = 0", f"s[IX] = 1 - s[{left}]", f"s[{right}] = s[IX]", "s[IX] = 1 - s[IX]",
                  f"atomic {{ s[IX] -> s[IX] = 0; s[{right}] = 1 }}", f"turn == IX -> turn = {right}",
                  "turn = (turn + 1) % N", f"g = s[{left}] + s[{right}] > 1", "s[turn] = g", "turn = IX"],
                 ["s[(IX + 1 < N -> IX + 1 : IX)] = 1", "turn = 0", "s[N - 1 - IX] = 1", "s[(IX + 2) % N] = 0"],
                 [f"!s[IX] || !s[{right}]", "turn != IX", f"s[{left}]"],
                 ["s[IX]", "turn == IX", f"s[IX] && s[{right}]"], setups=["s[IX] = 1", "turn = IX"])


def pipes(f):
    right = "p[(IX + 1) % N]"
    return Theme(f"chan p[N] = [{f.r.choice('011')}] of {{ byte }};",
                 [f"if :: {right}!ME :: p[IX]?v fi", f"{right}!g; p[IX]?t", f"if :: {right}!1 :: p[IX]?g fi",
                  f"if :: p[IX]?v -> {right}!v :: {right}!ME fi"],
                 [f"if :: p[IX]?v -> g = (v > ME) :: {right}!ME fi"], ["v != ME", "t == 0"], ["len(p[IX]) == 0"])


def matrix(f):
    """A relation between members, in an array of structures. Its sentinel is negative."""
    loop = "for (j : 0 .. N - 1)"
    return Theme("typedef Row { bit to[N]; bit up }; Row e[N]; short k = -1;",
                 ["k = IX", "atomic { if :: k >= 0 -> e[IX].to[k] = 1 :: else fi; k = IX }; e[IX].up = 0",
                  f"d_step {{ {loop} {{ e[j].to[IX] = 0; e[IX].to[j] = 0 }}; j = 0 }}", "e[IX].up = (k == IX)",
                  f"d_step {{ {loop} {{ e[IX].to[j] = e[j].up }}; j = 0 }}", "g = (k != -1 && e[k].to[IX])"],
                 [f"d_step {{ {loop} {{ e[IX].to[j] = (j > IX) }}; j = 0 }}", "e[IX].to[0] = 1", "g = (k > 0)"],
                 ["!e[IX].to[IX]", "k != IX", "e[IX].up"], ["e[IX].to[IX]", "k == IX", "e[IX].up"], ["k = -1"])


def colours(f):
    """Ids that a constant table gives, and a hidden variable."""
    names = f.r.sample(["red", "green", "blue", "black"], f.n)
    table = ", ".join(names if f.r.random() < 0.8 else names[:-1] + names[:1])
    return Theme(f"mtype = {{ red, green, blue, black }}; mtype own[N] = {{ {table} }}; mtype lit; hidden byte h;",
                 ["lit = own[IX]", "atomic { lit == 0 -> lit = own[IX] }; lit = 0", "g = (lit == own[IX])",
                  "d_step { h = lit; lit = own[IX]; g = (h == lit) }", "atomic { h = own[IX]; g == 0; lit = h }"],
                 ["g = (lit == red)", "lit = blue", "g = (lit > own[IX])"],
                 ["lit != own[IX]", "lit == 0"], ["lit == own[IX]", "lit == 0"], ["lit = 0"])


def port(f):
    """Actions that end by testing an invariant in loops, with scratch variables that `init` uses too."""
    r = f.r
    each = "for (x : 0 .. N - 1) {{ if :: u[x] -> {} :: else fi }}".format
    pairs = ("for (x : 0 .. N - 1) {{ for (y : 0 .. N - 1) {{ if :: x != y && u[x] && u[y] -> {} :: else fi }} }}"
             ).format
    tally = "; ok = z[1] < 2; z[0] = 0; z[1] = 0"
    tests = [pairs("ok = ok && d[x] != d[y]"), pairs("if :: d[x] == d[y] -> ok = 0 :: else fi"),
             pairs("if :: d[x] > d[y] -> ok = 0; break :: else fi"), "ok = 0; " + each("ok = ok || d[x] == g"),
             "y = 0; " + each("if :: d[x] -> y++ :: else fi") + "; ok = y < 2", each("z[d[x]]++") + tally,
             "y = 1; " + each("y = y - d[x]") + "; ok = y < 2", each("ok = ok && u[to[x]]"),
             each("ok = (d[x] -> ok && g : ok)"), each("if :: d[x] -> ok = ok && g :: else -> ok = ok && u[to[x]] fi")]
    misses = [each("ok = d[x]"), each("ok = !ok && d[x]"), each("ok = d[x]; break"), each("z[d[x]] = z[0] + 1") + tally,
              "y = 0; " + each("y = 2 * y + d[x]") + "; ok = y != 2", pairs("ok = ok && (x < y || d[x])"),
              each("if :: d[x] -> ok = 0 :: else -> ok = ok || g fi")]

    def action(test):
        change = r.choice(["u[IX] = 1 - u[IX]", "u[IX] = 1; d[IX] = 1 - d[IX]", "u[IX] = 1; d[to[IX]] = g"])
        use = r.choice(["g = ok", "g = ok", "assert(ok || !g)"]) + r.choice(["; x = 0; y = 0; ok = 0"] * 3 + [""])
        return f"{r.choice(['d_step', 'd_step', 'atomic'])} {{ {change}; ok = 1; {test}; {use} }}"

    hidden = r.choice(["", "hidden "])
    return Theme(f"bit u[N], d[N]; byte z[2], to[N]; {hidden}byte y; {hidden}{r.choice(['bit', 'byte', 'int'])} ok;",
                 [*map(action, tests), "u[IX] = 0"], [*map(action, misses)], ["u[IX]", "!d[IX]", "to[IX] != IX"],
                 ["u[IX]", "u[IX] && d[IX]"], setups=["u[IX] = 1", "to[IX] = IX"])


def scratch(f):
    """The counter with which `init` may start the members, and a private channel."""
    return Theme("", ["d_step { x = g; g = 1 - x; x = 0 }", "atomic { x = 1; g = x }", "g = 1 - g", "t = g",
                      "mine!g; mine?t"],
                 ["g = x > 0", "x = IX"], ["t == g", "t == 0"], ["g"], ["d_step { x = 1 - g; g = x; x = 0 }"])


THEMES = [counter, owner, owner, flags, flags, flags, links, queue, queue, mailboxes, replies, ring, ring, pipes,
          matrix, colours, port, port, port, port, scratch]


# ---- Promela: processes ----

def body(f, themes):
    """The statements of a member. It has the label `here`."""
    r = f.r

    def statement():
        theme, kind = r.choice(themes), r.random()
        if kind < 0.08:
            return r.choice(theme.misses)
        if kind < 0.13:
            return f"assert({r.choice(theme.own)} || {r.choice(theme.own + ['g', '!g'])})"
        if kind < 0.22:
            return f"if :: {r.choice(theme.own)} -> {r.choice(['skip', 't = 0', 'g = 1'])} :: else fi"
        return r.choice(theme.steps)

    a, b, c = statement(), statement(), statement()
    a = "skip; " * ("else" in a) + a  # a location may have only one `else`
    probe = f"if :: ({r.choice(r.choice(themes).own)}) && ({r.choice(r.choice(themes).own)}) -> skip :: else fi"
    return r.choice([f"end: do :: {a}; here: {b} od", f"end: do :: {a}; here: {b} :: {c} od",
                     f"end: do :: {a}; progress: here: {b} :: {c} od", f"do :: {a}; here: {probe} :: {b} od",
                     f"{a}; end: do :: {b}; here: t = 1 - (t > 0) od", f"end: do :: {a}; here: {b} :: break od",
                     f"end: {a}; here: {b}; {probe}", f"{a}; here: {b}; {c}", f"{a}; here: {b}; end: false",
                     f"{a}; here: {b}; end: do :: {probe} od", f"do :: {a}; accept: here: {b} :: {c} od"])


def proctype(head, text):
    """Declares the local variables that the text uses."""
    used = [line for name, line in (("t", "byte t; "), ("j", "byte j; "), ("v", "byte v = NONE; "),
                                    ("back", "chan back; "), ("mine", "chan mine = [1] of { bit }; "))
            if re.search(rf"\b{name}\b", text)]
    return f"{head} {{\n  {''.join(used)}{text}\n}}\n"


def starting_loop(f, themes, name, by_parameter):
    """A loop that runs the members, and may first make a choice for each."""
    r = f.r
    k = r.choice("jxx")
    choices = [f"if :: u[{k}] = 1 :: skip fi", f"select (t : 0 .. 2 - 1); d[{k}] = t", f"to[{k}] = {k}",
               f"select (y : 0 .. N - 1); to[{k}] = y", f"to[{k}] = ({k} + 1) % N"]
    is_port = any("u[N]" in theme.variables for theme in themes)
    choice = r.choice(choices) + "; " if is_port and r.random() < 0.7 else ""
    arguments = f"{k} + {f.offset}, {r.choice(['0', '0', 't'])}" * by_parameter
    choice += "if :: t = 0 :: t = 1 fi; " * arguments.endswith("t") + r.choice([""] * 15 + ["end: g == 0; "])
    step = f"{choice}run {name}({arguments})"
    return r.choice([f"for ({k} : 0 .. N - 1) {{ {step} }}"] * 2
                    + [f"{r.choice(['skip', k + ' = 0'])}; do :: {k} < N -> {step}; {k}++ :: else -> break od"]
                    ) + r.choice(["", f"; {k} = 0"])


def starter(f, themes, names, by_parameter):
    r = f.r
    runs = "; ".join(f"run {name}({f'{k + f.offset}, 0' * by_parameter})" for k, name in enumerate(names))
    if len(set(names)) == 1 and r.random() < 0.6:
        runs = starting_loop(f, themes, names[0], by_parameter)
    after = r.choice([""] * 8 + ["; g = 1", "; _nr_pr == 1; g = 1", "; end: g; g = 0", "; timeout; g = 0"])
    runs += r.choice([""] * 3 + ["; " + f.one(r.choice(theme.setups)) for theme in themes if theme.setups])
    return proctype("init", r.choice([f"atomic {{ {runs} }}", f"atomic {{ {runs} }}", runs]) + after)


def members(f, themes, style, text, changed):
    """Returns the proctypes of the members, and the name of the proctype of each."""
    odd = f.r.randrange(f.n) if changed else None
    me = "me" if style == "parameter" else "_pid"
    texts = [changed if k == odd else text for k in range(f.n)]
    if style == "copies":
        names = [f"P{k}" for k in range(f.n)]
        return "".join(proctype(f"active proctype P{k}()", f.member(texts[k], k).replace("SELF", str(k + f.offset)))
                       for k in range(f.n)), names
    texts = [re.sub(r"\b(ME|SELF)\b", me, re.sub(r"\bIX\b", f"({f.index(me)})", one)) for one in texts]
    names = ["Q" if k == odd else "R" if changed and style == "active" and k > odd else "P" for k in range(f.n)]
    if style == "parameter" and f.r.random() < 0.3:
        texts = [re.sub(r"\bg = 1 - g\b", "g = (g != given)", one) for one in texts]
    out, provided = "", f.r.choice([""] * 20 + [" provided (g == 0)"] * 2 + [" provided (g == 0 || _pid != 1)"])
    for name in dict.fromkeys(names):
        head = f"active [{names.count(name)}] " * (style == "active")
        out += proctype(f"{head}proctype {name}({'byte me; byte given' * (style == 'parameter')}){provided}",
                        texts[names.index(name)])
    return out + (starter(f, themes, names, style == "parameter") if style != "active" else ""), names


def promela(r, is_changed):
    style = r.choice(["active", "active", "copies", "parameter", "parameter", "run"])
    kinds = [counter] if r.random() < 0.1 else list(dict.fromkeys(r.sample(THEMES, r.choice([1, 1, 2]))))
    has_server = bool({queue, mailboxes, replies} & set(kinds)) or r.random() < 0.25
    is_server_first = has_server and (style in ("parameter", "run") or r.random() < 0.5)
    servers = 2 if len(kinds) == 1 and r.random() < 0.2 else 1
    first_pid = is_server_first * servers + (style in ("parameter", "run"))
    n = 4 if kinds == [ring] and r.random() < 0.3 else 2 if len(kinds) > 1 and r.random() < 0.7 else r.choice([2, 3, 3])
    f = Family(r, r.choice([0, 1, 1, 5]) if style in ("copies", "parameter") else first_pid, n)
    themes = [kind(f) for kind in kinds]
    text = body(f, themes)
    processes, names = members(f, themes, style, text, f.edit(text) if is_changed else None)
    server = ""
    if has_server:
        serves = [r.choice(theme.serves or ["g = 1 - g"]) for theme in themes]
        options = " ".join(f":: {'skip; ' * ('else' in one)}{one}" for one in serves)
        server = proctype(f"active [{servers}] proctype S()", f"end: do {options} od")
    facts = [fact for theme in themes for fact in theme.facts] + ["g == 0", "g <= 1", "@IX@", "@IX@"]
    facts += r.choice([[]] * 8 + [["_nr_pr != 2"], ["np_"]])
    formulas = "".join(f"ltl f{i} {{ {f.formula(facts)} }}\n" for i in range(r.choice([1, 2, 2, 3])))
    if r.random() < 0.1:
        formulas += f"never n {{ {r.choice(NEVER).format(p=f.fact(facts), q=f.fact(facts))} }}\n"
    formulas = re.sub(r"@(\d)@", lambda k: f"{names[int(k[1])]}[{int(k[1]) + first_pid}]@here", formulas)
    text = f"bit g; {r.choice(['', 'hidden '])}byte x;\n" + "".join(theme.variables + "\n" for theme in themes)
    text += (server + processes if is_server_first else processes + server) + formulas
    options = ["--no-deadlock"] * (r.random() < 0.5)
    options += ["--property", "safety,acceptance,progress"] * ("progress:" in text)
    options += ["--property", "safety,acceptance"] * ("accept: here" in text)
    options += r.choice([[]] * 20 + [["--end-queues", "empty"], ["--send-full", "lose"]]) * ("chan" in text)
    return Model(f.constants(text), ".pml", options)


def relay(r, is_changed):
    """A ring that passes a token unseen by the formulas. A representative may have the token at the same member for
    ever, so the cycle proviso of partial order reduction must keep that one from starving the bystander."""
    f = Family(r, 0, r.choice([2, 3, 3, 4]))
    step = r.choice(["atomic { IN?_; OUT!1 }", "atomic { IN?t; OUT!1 - t }", "IN?_; OUT!1", "IN?t; t = 1 - t; OUT!t",
                     "atomic { nempty(IN) -> IN?_; OUT!1 }", "d_step { IN?t; OUT!t; t = 0 }"])
    text = f"end: do :: {step} od"
    odd, changed = r.randrange(f.n) if is_changed else None, f.edit(text)
    out = "bit g;\n" + "".join(f"chan c{k} = [1] of {{ bit }};\n" for k in range(f.n))
    for k in range(f.n):
        own = (changed if k == odd else text).replace("IN", f"c{k}").replace("OUT", f"c{(k + 1) % f.n}")
        out += proctype(f"active proctype P{k}()", own)
    out += proctype("active proctype S()", r.choice(["g = 1; end: do :: false od", "do :: g = 1 - g od"]))
    out += proctype("init", f"c{r.randrange(f.n)}!1; end: do :: false od")
    return Model(out + f"ltl f0 {{ {f.formula(['g == 0', 'g == 1'])} }}\nltl f1 {{ <> [] (g == 0) }}\n", ".pml", [])


# ---- DVE ----

def dve_themes(f):
    """The steps are the bodies of transitions. P@ is the process of the member that IX denotes."""
    mine, right = f"a[{f.index('o')}]", "s[(IX + 1) % N]"
    size = f.r.choice("012")
    return [
        Theme("byte c;", ["guard c < 2; effect c = c + 1;", "guard c > 0; effect c = c - 1;", "effect t = c;",
                          "effect c = (t + 1) % 3;", "effect g = 1 - g;", "guard g == 0;", ""],
              ["effect c = 2 / (2 - c);"], [], ["c < 2", "c == 0", "P@.t == 1"], ["guard c == 2; effect c = 0;"]),
        Theme(f"byte o = NONE; byte a[N] = {f.initial('0', '1')};",
              ["guard o == NONE; effect o = ME;", "guard o == ME; effect o = NONE;", "effect v = o, o = ME;",
               "effect a[IX] = 1 - a[IX];", f"guard o != NONE; effect {mine} = g;", "guard v != ME; effect o = v;",
               f"guard {f.each('a[IX] == 0', ' && ')}; effect a[IX] = 1;", f"effect {f.each('a[IX] = 0', ', ')};",
               f"guard {f.each('P@.s1', ' + ')} < 2;", "effect o = ME;"],
              ["guard o < ME;", f"effect {mine} = 1;", f"effect a[{f.one('IX')}] = 0;", f"guard !{f.one('P@.s1')};",
               f"effect {f.each('g = a[IX]', ', ')};"],
              [], ["o == ME", "a[IX] == 1", "o == NONE", "P@.v == o"], ["effect o = NONE;", "effect g = o == NONE;"]),
        Theme(f"channel {{byte}} q[{size}];",
              ["sync q!ME;", "sync q!ME; effect g = 1 - g;", "sync q?v;", "sync q?v; effect g = v == ME;", "sync q!v;",
               "guard v != NONE; effect v = NONE;"],
              [f"sync q!{f.one('ME')};", "sync q?v; effect g = v < ME;"], [], ["P@.v == ME", "P@.v == NONE"],
              ["sync q?v;", "sync q!v;"]),
        Theme("channel " + ", ".join(f"m{k}" for k in range(f.n)) + ";",
              ["sync m@!ME;", "sync m@!g; effect t = 1 - t;", "sync m@?v;"], [f"sync {f.one('m@')}!ME;"], [],
              ["P@.v == ME", "P@.t == 1"], ["sync m@?v;", "sync m@!v;", "sync m@!ME; effect g = 1 - g;"]),
        Theme(f"byte s[N] = {f.initial('0', '1')}; byte turn;",
              ["guard s[IX] == 0; effect s[IX] = 1;", f"guard {right} == 0; effect {right} = 1;",
               f"effect s[IX] = 0, {right} = 0;", f"effect s[IX] = 1 - {right};",
               "guard turn == IX; effect turn = (IX + 1) % N;"],
              ["effect turn = 0;", "effect s[N - 1 - IX] = 1;"], [], ["s[IX] == 1", "turn == IX"])]


class Copies(Family):
    def member(self, text, k):
        return super().member(text, k).replace("P@", f"P_{k}").replace("m@", f"m{k}")


def dve_process(name, transitions, extra=""):
    return (f"process {name} {{\n  byte t; byte v = NONE;\n  state s0, s1, s2; init s0; {extra}\n  trans\n    "
            + ",\n    ".join(transitions) + ";\n}\n")


def dve(r, is_changed):
    f = Copies(r, r.choice([0, 1, 1]), r.choice([2, 3, 3]))
    themes = r.sample(dve_themes(f), 1 if f.n == 3 and r.random() < 0.6 else 2)

    def step():
        theme = r.choice(themes)
        return r.choice(theme.misses if r.random() < 0.05 else theme.steps)

    arcs = r.choice([["01", "10"], ["01", "12", "20"], ["01", "10", "00"], ["01", "12", "10"], ["01", "12", "21"]])
    text = "\n".join(f"s{a} -> s{b} {{ {step()} }}" for a, b in arcs) + "\ns2 -> s0 { guard g == 1; }"
    odd, changed = r.randrange(f.n) if is_changed else None, f.edit(text)
    extra = r.choice([""] * 6 + ["commit s1;", "assert s1: g == 0 || t == 0;", "assert s2: v != ME;"])
    out = "byte g;\n" + "".join(theme.variables + "\n" for theme in themes)
    for k in range(f.n):
        out += f.member(dve_process("P@", (changed if k == odd else text).split("\n"), extra), k)
    serves = [one for theme in themes for one in r.sample(theme.serves, min(2, len(theme.serves)))]
    if serves and (r.random() < 0.5 or "sync" in text):
        steps = [f.member(f"s0 -> s0 {{ {one} }}", k) for one in serves for k in range(f.n)]
        out += dve_process("S", dict.fromkeys(steps))
    facts = [fact.replace("P@", "P_#IX") for theme in themes for fact in theme.facts + ["P@.s1", "g == 0"]]
    options = ["--property", r.choice(["safety", "safety", "safety,deadlock"])]
    options += ["--invariant", f"g == 0 || {f.fact(facts)}"] * (r.random() < 0.3)
    if r.random() < 0.5:
        out += (f"process Claim {{\n  state a, b; init a; accept b;\n  trans a -> a {{}}, "
                f"a -> b {{ guard {f.fact(facts)}; }}, b -> {r.choice('ab')} {{ guard !({f.fact(facts)}); }};\n}}\n"
                "system async property Claim;\n")
        options += ["--property", "acceptance"]
    else:
        out += "system async;\n"
        options += ["--ltl", f.formula(facts)]
    return Model(f.constants(out).replace("#", ""), ".dve", [f.constants(word).replace("#", "") for word in options])


def symmetry_model(seed):
    r = random.Random(seed)
    return r.choices([promela, dve, relay], [77, 20, 3])[0](r, seed % 2 == 1)
