#!/usr/bin/env python3
"""differences.py - prints docs/reference/spin-differences.md from tests/promela/differences/cases.ini.

tests/promela/differences.py checks that the page is up to date, that it names every model of that folder, and that
its marks are true.

    differences.py > docs/reference/spin-differences.md
"""

import configparser
from collections.abc import Iterator
from pathlib import Path

CASES = Path(__file__).resolve().parents[1] / "tests/promela/differences/cases.ini"

HEAD = """# Differences from Spin

This page lists the known cases in which a [Promela](promela.md) model means one thing to Cairn and another to Spin
6.5.2. Where Spin departs from its own language reference, Cairn follows the reference. For command lines, reports and
the usual reasons for different counts of states, see [Coming from Spin](../tasks/spin.md).

If a difference is visible in the text of a model and can change a count or a verdict, Cairn points to the line. The
tables use these marks:

| Mark | Meaning |
| --- | --- |
| N | Cairn prints a note, unless you give `--warn no-spin`. |
| W | Cairn prints a warning. |
| S | With `--spin`, Cairn behaves as Spin does. |

The first column names a small model in the source's folder `tests/promela/differences/`, which the tests run with both
tools. `tools/differences.py` generates this page from the descriptions in that folder."""

COLUMNS = {"cairn": "In Cairn", "spin": "In Spin", "marks": "Marks", "construct": "Construct"}


def row(cells: list[str]) -> str:
    return "|" + "".join(f" {' '.join(cell.split())} |" if cell else " |" for cell in cells)


def lines(cases: configparser.ConfigParser) -> Iterator[str]:
    """A section that is not named after a model begins a table, and gives the keys of its columns."""
    keys: list[str] = []
    for name in cases.sections():
        section = cases[name]
        if name.endswith(".pml"):
            yield row([f"`{name}`", *(section.get(key, "") if key == "marks" else section[key] for key in keys)])
        else:
            keys = section.get("columns", "cairn spin marks").split()
            yield f"\n## {name}\n"
            yield row(["Model", *(COLUMNS[key] for key in keys)])
            yield row(["---"] * (1 + len(keys)))


def main() -> None:
    cases = configparser.ConfigParser(interpolation=None)
    cases.read_string(CASES.read_text(encoding="utf-8"))
    print("\n".join([HEAD, *lines(cases)]))


if __name__ == "__main__":
    main()
