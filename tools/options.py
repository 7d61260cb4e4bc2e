#!/usr/bin/env python3
"""options.py - prints docs/reference/options.md, the options of `cairn --man` and `cairn --help`.

Both come from the table in src/options/options.def, so this page has every option. An option stands under its command,
or in a common section if several commands take it.

    options.py CAIRN > docs/reference/options.md
"""

import re
import subprocess
import sys
import textwrap
from collections.abc import Iterator
from dataclasses import dataclass

HEAD = """# Options

The options of the [commands](commands.md) follow; `cairn spin` takes [Spin's](../guide/spin.md),
and `cairn mutate` also [most of those of `check`](../guide/mutate.md).
`tools/options.py` generates this page."""

SHARED = "Several commands"
WIDTH = 120


@dataclass
class Option:
    synopsis: str
    sentences: list[str]
    values: list[tuple[str, str]]  # each method and its description
    commands: list[str]


def plain(troff: str) -> str:
    """Removes font changes and escapes. An unknown escape or request is an error, so that none reaches the page."""
    text = re.sub(r"\\f[BIR]|\\&", "", troff).replace("\\-", "-")
    if "\\" in text or troff.startswith("."):
        sys.exit(f"error: cannot convert this line of the manual page: {troff}")
    return text


def parse_option(entry: str) -> Option:
    synopsis, summary, *lines, commands = [line for line in entry.splitlines() if line != ".br"]
    option = Option(plain(synopsis.removeprefix(".B ")), [], [], re.findall(r"(?<= )\w+", commands))
    if "check" in option.commands and "mutate" in option.commands:
        option.commands.remove("mutate")
    for line in [summary, *lines]:
        if value := re.fullmatch(r"\\fB(.+?)\\fR: (.+)", line):
            option.values.append((plain(value[1]), plain(value[2])))
        else:
            option.sentences.append(plain(line))
    return option


def markdown(text: str) -> str:
    """Sets option names in code font and escapes what Markdown would take for markup."""
    return re.sub(r"(?<![\w-])--[a-z][a-z-]*", r"`\g<0>`", re.sub(r"[*<\[`]", r"\\\g<0>", text))


def item(indent: str, name: str, text: str) -> str:
    # A line that begins with a sign or a number could start another list, so these stay with the word before.
    text = re.sub(r" (?=[-+>#]|\d+[.)])", "\N{NO-BREAK SPACE}", markdown(text))
    lines = textwrap.fill(text, WIDTH, initial_indent=f"{indent}- `{name}`: ", subsequent_indent=indent + "  ",
                          break_long_words=False, break_on_hyphens=False)
    return lines.replace("\N{NO-BREAK SPACE}", " ")


def items(option: Option, earlier: list[Option]) -> Iterator[str]:
    """The option and its values. Values that an earlier option lists are not repeated."""
    commands = [f"Commands: {', '.join(option.commands)}."] if len(option.commands) > 1 else []
    yield item("", option.synopsis, " ".join(option.sentences + commands))
    if all(option.values != other.values for other in earlier):
        yield from (item("  ", name, text) for name, text in option.values)


def page(manual: str, usage: str) -> str:
    entries = manual.partition("\n.SH OPTIONS\n")[2].partition("\n.SH ")[0].split(".TP\n")[1:]
    options = [parse_option(entry) for entry in entries]
    if not options:
        sys.exit("error: the manual page has no options")
    commands = re.findall(r"(?m)^\.B cairn (\w+)$", manual)
    sections: dict[str, list[str]] = {title: [] for title in [*commands, SHARED]}
    for i, option in enumerate(options):
        sections[SHARED if len(option.commands) > 1 else option.commands[0]] += items(option, options[:i])
    sections["Without a command"] = [item("", name, f"{text}.") for name, text in
                                     re.findall(r"(?m)^  (--\S+(?: \S+)?)  +(.+)$", usage)]
    return "\n\n".join([HEAD, *(f"## {title}\n\n" + "\n".join(lines) for title, lines in sections.items() if lines)])


def output(cairn: str, option: str) -> str:
    return subprocess.run([cairn, option], capture_output=True, text=True, check=True).stdout


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    print(page(output(sys.argv[1], "--man"), output(sys.argv[1], "--help")))
