"""The statements of a preprocessed Promela text, as a tree that can be edited and printed again.

Only the structure is parsed. A simple statement, and all that lies outside processes and inlines, stays a list of
words. This shares nothing with Cairn's parser.
"""
import re
from dataclasses import dataclass, field

WORD = re.compile(r'"(?:\\.|[^"\\])*"|\'(?:\\.|[^\'\\])\'|\w+|<->|::|->|\+\+|--|&&|\|\||[=!<>]=|<<|>>|!!|\?\?|\.\.'
                  r'|<>|\[\]|\S')
TYPES = set("bit bool byte short int unsigned mtype chan pid hidden show local xr xs".split())
ENDS_SEQUENCE = {"}", "fi", "od", "::"}
CONTINUES = set("unless + * / % << >> < <= > >= == != & ^ | && || = , . [ ] ) ? ?? !! of".split())
NEEDS_MORE = set("goto run assert printf printm select eval len of priority return".split())


class Unreadable(Exception):
    """The text has a construct that is not supported here."""


@dataclass(eq=False)
class Statement:
    """`kind` is simple, if, do, block or unless. `words` is a simple statement, or the head of a block, such as atomic.

    `parts` are lists of statements: the options, the body, or the two sides of an unless.
    """
    kind: str
    words: list = field(default_factory=list)
    parts: list = field(default_factory=list)
    labels: list = field(default_factory=list)

    def __str__(self):
        parts = [";\n".join(map(str, part)) for part in self.parts]
        if self.kind in ("if", "do"):
            text = "\n:: ".join([self.kind, *parts]) + "\n" + self.kind[::-1]
        elif self.kind == "block":
            text = " ".join(self.words) + " {\n" + parts[0] + "\n}"
        else:
            text = " unless ".join(parts) or " ".join(self.words)
        return "".join(label + ": " for label in self.labels) + text


@dataclass(eq=False)
class Unit:
    """A process or an inline, with the words before it. The last unit has only words."""
    words: list
    kind: str = ""
    name: str = ""
    parameters: list = field(default_factory=list)
    body: list = field(default_factory=list)

    def __str__(self):
        return " ".join(self.words) + (" {\n" + ";\n".join(map(str, self.body)) + "\n}\n" if self.kind else "\n")


def walk(sequence):
    for statement in sequence:
        yield statement
        for part in statement.parts:
            yield from walk(part)


class Outline:
    def __init__(self, text):
        self.words = [word for line in text.replace("*/", "").splitlines() for word in WORD.findall(line) + ["\n"]]
        if any(word.startswith("c_") and word[2:] in ("code", "expr", "decl") for word in self.words):
            raise Unreadable("embedded C")
        self.types = TYPES | {b for a, b in zip(self.words, self.words[1:]) if a == "typedef"}
        self.proctypes = {b for a, b in zip(self.words, self.words[1:]) if a in ("proctype", "D_proctype")}
        self.at, self.units = 0, []
        while self.at < len(self.words):
            self.units.append(self.unit())

    def __str__(self):
        return "".join(map(str, self.units))

    def peek(self):
        while self.words[self.at:self.at + 1] == ["\n"]:
            self.at += 1
        if self.at == len(self.words):
            raise Unreadable("the text ends early")
        return self.words[self.at]

    def take(self, wanted=None):
        word = self.peek()
        if wanted not in (None, word):
            raise Unreadable(f"{word} in place of {wanted}")
        self.at += 1
        return word

    def unit(self):
        unit, head = Unit([]), []
        while self.at < len(self.words):
            word = self.words[self.at]
            self.at += 1
            if word == "{" and unit.kind:
                names = [w for w in head if re.match(r"[A-Za-z_]", w) and w not in self.types]
                unit.name, unit.parameters = (names or ["init"])[0], names[1:]
                unit.body = self.sequence()
                self.take("}")
                break
            unit.words.append(word)
            head.append(word)
            if word in ("proctype", "D_proctype", "init", "inline"):
                unit.kind, head = "inline" if word == "inline" else "process", []
        return unit

    def sequence(self):
        found = []
        while self.peek() not in ENDS_SEQUENCE:
            if self.peek() in (";", "->"):
                self.take()
                continue
            found.append(self.statement())
            if self.peek() == "unless":
                self.take()
                found.append(Statement("unless", parts=[[found.pop()], [self.statement()]]))
        return found

    def statement(self):
        word = self.peek()
        if self.words[self.at + 1] == ":" and word not in self.proctypes | self.types:
            self.at += 2
            is_bare = self.peek() in ENDS_SEQUENCE | {";", "->"}
            statement = Statement("simple", ["skip"]) if is_bare else self.statement()
            statement.labels.insert(0, word)
            return statement
        if word in ("if", "do"):
            statement = Statement(self.take())
            while self.peek() == "::":
                self.take()
                statement.parts.append(self.sequence())
            self.take(word[::-1])
            return statement
        if word not in ("{", "atomic", "d_step", "for"):
            return Statement("simple", self.simple())
        statement = Statement("block")
        while self.peek() != "{":
            statement.words.append(self.take())
        self.take()
        statement.parts.append(self.sequence())
        self.take("}")
        return statement

    def simple(self):
        words, depth = [self.take()], 0
        while True:
            depth += (words[-1] in "([{") - (words[-1] in ")]}")
            is_line_end = self.words[self.at] == "\n"
            word, may_end = self.peek(), re.match(r"[\w')\]}]|\+\+|--|\[\]", words[-1]) and words[-1] not in NEEDS_MORE
            if depth == 0 and (word in ENDS_SEQUENCE | {";", "->", "unless"} or words == ["else"]
                               or (words[-1] == "}" and word != ",")
                               or (is_line_end and may_end and word not in CONTINUES and words[-1] not in self.types)):
                return words
            words.append(self.take())
