#!/usr/bin/env python3
"""options.py - prints docs/reference/options.md, the options of `cairn --man` and `cairn --help`.

Both come from the table in src/options/options.def, so this page has every option, in the sections of the man page.

    options.py CAIRN > docs/reference/options.md
"""

import re
import subprocess
import sys
import textwrap
from collections.abc import Iterator
from dataclasses import dataclass

HEAD = """# Options

Each option is listed under the first [command](commands.md) that takes it, and those of `cairn check` begin with the
common ones. `cairn mutate` also takes most options of `cairn check`; `cairn help mutate` lists them.
`cairn spin` takes [Spin's options](../tasks/spin.md). Another page says
[which search methods work together](combinations.md). `tools/options.py` generates this page."""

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


def section(title: str, troff: str, earlier: list[Option]) -> str:
    """The options of a command or of a group, or "" if it has none of its own."""
    lines: list[str] = []
    for entry in troff.split(".TP\n")[1:]:
        option = parse_option(entry.partition(".PP\n")[0])
        lines += items(option, earlier)
        earlier.append(option)
    return f"{title}\n\n" + "\n".join(lines) if lines else ""


def page(manual: str, usage: str) -> str:
    sections, earlier = [HEAD], list[Option]()
    for command, troff in re.findall(r"(?ms)^\.SH CAIRN (\w+)\n(.*?)(?=^\.SH )", manual):
        own, *groups = troff.split(".SS ")
        sections.append(section(f"## {command.lower()}", own, earlier) or ("## check" if groups else ""))
        sections += [section("### " + group.partition("\n")[0], group, earlier) for group in groups]
    if not earlier:
        sys.exit("error: the manual page has no options")
    sections.append("## Without a command\n\n" + "\n".join(
        item("", name, f"{text}.") for name, text in re.findall(r"(?m)^  (--\S+(?: \S+)?)  +(.+)$", usage)))
    return "\n\n".join(filter(None, sections))


def output(cairn: str, option: str) -> str:
    return subprocess.run([cairn, option], capture_output=True, text=True, check=True).stdout


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    print(page(output(sys.argv[1], "--man"), output(sys.argv[1], "--help")))
