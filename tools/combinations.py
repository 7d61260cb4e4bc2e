#!/usr/bin/env python3
"""combinations.py - prints docs/reference/combinations.md, a summary of `cairn --combinations`.

The command prints a table for every two options, and two examples for every rule. The page has the reason of
each rule, and one line for all pairs of values that the same rules refuse.

    combinations.py CAIRN > docs/reference/combinations.md
"""

import re
import subprocess
import sys
from collections.abc import Iterator

HEAD = """# Which methods go together

Cairn refuses a combination of methods that is unsound, or in which an option has no effect. The error message gives
the reason and the nearest alternative. `tools/combinations.py` generates this page from `cairn --combinations`, which
also describes each method and has a refused and an accepted command for each rule.

## Pairs

No value in the first column can be combined with a value in the second. All other combinations of these six options
are allowed, unless a rule about a further option applies.

| These | Exclude these | Rules |
| --- | --- | --- |"""

RULES = """
## Rules

Each rule names one method as an example, but also applies to the others that work in the same way. The numbers are
those that `cairn --combinations` prints, so there are gaps.
"""

FEATURES = """
## Features that rule out reductions

Some features of a model make a reduction unsound, so Cairn does not apply it. The report's line `plan` names the first
such feature, with its position. If you ask for that reduction with `--reduce`, you get a warning.

A claim *counts steps* if its verdict can depend on how many steps leave its propositions unchanged, as that of a
formula with `X` can. The reductions are then turned off only for that claim, and still apply to the other properties.
"""

OPTIONS = {"order": "--order", "store": "--store", "reduction": "--reduce", "forgetting method": "--forget",
           "search for cycles": "--cycles", "property": "--property"}


def tables(text: str) -> Iterator[list[list[str]]]:
    """The cells of each table of pairs, without the line under its heading."""
    for table in re.findall(r"(?m)(?:^\|.*\n)+", text.partition("## Pairs")[2].partition("## Rules")[0]):
        yield [line.strip("| ").split(" | ") for line in table.splitlines() if "---" not in line]


def refusals(table: list[list[str]]) -> Iterator[str]:
    """One line for all rows in which the same rules refuse the same columns."""
    (corner, *columns), *rows = table
    groups: dict[tuple[str, tuple[str, ...]], list[str]] = {}
    for name, *cells in rows:
        for cell in dict.fromkeys(cells):
            if cell != "yes":
                refused = tuple(column for column, other in zip(columns, cells) if other == cell)
                groups.setdefault((cell.removeprefix("no (").removesuffix(")"), refused), []).append(name)
    first, second = (OPTIONS[title] for title in corner.split(", "))
    for (rules, refused), names in groups.items():
        yield f"| `{first}` {', '.join(names)} | `{second}` {', '.join(refused)} | {rules} |"


def reasons(text: str) -> Iterator[str]:
    """A rule's message is "reason: alternative"."""
    for number, message in re.findall(r"(?m)^- (\d+)\. \*\*.+?\*\*: (.+)\.$", text):
        reason = re.sub(r"--[a-z-]+", r"`\g<0>`", message.rpartition(": ")[0])
        yield f"- ({number}) {reason[0].upper()}{reason[1:]}."


def page(text: str) -> str:
    pairs = [line for table in tables(text) for line in refusals(table)]
    features = text.partition("## Features\n\n")[2].replace("_last", "`_last`")
    features = re.sub(r"(?m)^\| a checkpoint of .*\n", "", features)  # not a feature of the model
    return "\n".join([HEAD, *pairs, RULES, *reasons(text), FEATURES, features])


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    printed = subprocess.run([sys.argv[1], "--combinations"], capture_output=True, text=True, check=True).stdout
    print(page(printed), end="")
