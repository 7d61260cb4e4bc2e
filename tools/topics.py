#!/usr/bin/env python3
"""topics.py - turns pages of the manual into the texts of `cairn help TOPIC` (src/cli/help/topics.h).

    topics.py OUTPUT ROOT NAME=PAGE...

It knows the Markdown that these pages use: headings, paragraphs, lists, tables and blocks of code.
"""

import os
import re
import sys
import textwrap
from collections.abc import Iterator
from pathlib import Path

WIDTH = 79
NARROWEST = 30  # of the last column of a table; with less room, it goes below the others
GAP = "\N{NO-BREAK SPACE}"  # keeps code on one line
END = "The whole manual is in docs/ of the source, and in share/doc/cairn/docs of an installation."


def inline(text: str, folder: str) -> str:
    """Without markup. A link to another file is followed by its path."""
    def link(found: re.Match[str]) -> str:
        label, path = found[1], os.path.normpath(os.path.join(folder, found[2]))
        return label if not found[2] or label.strip("`").endswith(os.path.basename(path)) else f"{label} ({path})"

    text = re.sub(r"\[((?:[^\[\]`]|`[^`]*`)+)\]\(([^)#\s]*)(?:#[^)\s]*)?\)", link, text)
    parts = text.replace("\\|", "|").split("`")
    return "".join(part.replace(" ", GAP) if i % 2 else re.sub(r"\*+(\S[^*]*)\*+", r"\1", part)
                   for i, part in enumerate(parts))


def wrapped(text: str, first: str = "", later: str = "") -> list[str]:
    return textwrap.wrap(text, WIDTH, initial_indent=first, subsequent_indent=later, break_long_words=False,
                         break_on_hyphens=False) or [first.rstrip()]


def table(lines: list[str], folder: str) -> Iterator[str]:
    cells = [[inline(cell.strip(), folder) for cell in re.split(r"(?<!\\)\|", line)[1:-1]]
             for line in lines if not line.startswith("| ---")]
    rows = [row for row in cells if any(row)]
    widths = [max(len(row[i]) for row in rows) + 2 for i in range(len(rows[0]) - 1)]
    indent = min(2 + sum(widths), WIDTH - NARROWEST)
    for row in rows:
        head = "  " + "".join(cell.ljust(width) for cell, width in zip(row, widths)).rstrip()
        if len(head) + 2 > indent:
            yield head
            head = ""
        yield from wrapped(row[-1], head.ljust(indent), " " * indent)


def block(text: str, folder: str) -> Iterator[str]:
    lines = text.split("\n")
    if text.startswith("```"):
        yield from (f"    {line}".rstrip() for line in lines[1:-1])
    elif text.startswith("    "):
        yield from lines
    elif text.startswith("#"):
        title = inline(text.lstrip("# "), folder)
        yield from (title, ("=" if text.startswith("# ") else "-") * len(title))
    elif text.startswith("|"):
        yield from table(lines, folder)
    else:
        for item in re.split(r"\n(?=- |\d+\. )", text):
            mark = re.match(r"- |\d+\. ", item)
            yield from wrapped(inline(" ".join(item.split()), folder), "", " " * (mark.end() if mark else 0))


def rendered(page: str, folder: str) -> str:
    blocks = re.findall(r"(?ms)^```.*?^```|^[^\n].*?(?=\n\n|\n```|\n?\Z)", page)
    return "\n\n".join("\n".join(block(text, folder)) for text in [*blocks, END]).replace(GAP, " ") + "\n"


def main(output: str, root: str, *pairs: str) -> None:
    arrays, entries = [], []
    for name, _, page in (pair.partition("=") for pair in pairs):
        text = rendered(Path(root, page).read_text(encoding="utf-8"), os.path.dirname(page))
        values = ", ".join(str(byte) if byte < 128 else f"(char){byte}" for byte in text.encode() + b"\0")
        arrays.append(f"static const char {name}[] = {{\n{textwrap.fill(values, 100)}}};\n")
        entries.append(f'{{"{name}", {name}}}')
    Path(output).write_text('#include "cli/help/topics.h"\n\n' + "".join(arrays) +
                            f"\nconst struct topic topics[] = {{{', '.join(entries)}, {{0, 0}}}};\n", encoding="ascii")


if __name__ == "__main__":
    main(*sys.argv[1:])
