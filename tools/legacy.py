#!/usr/bin/env python3
"""legacy.py - the switches of src/ir/legacy.h do not spread.

Outside src/upgrade, only the files of tools/legacy-files.txt may name a switch, and exactly as often
as it says. That list may only shrink: a correction adds a row to a table instead (src/EXTENDING.md).

    legacy.py [SOURCE_ROOT]     exit 1 and one line per file that differs
"""

import re
import sys
from pathlib import Path

NO_CODE = re.compile(r"/\*.*?\*/|\"(?:\\.|[^\"\\\n])*\"", re.DOTALL)
SWITCH = re.compile(r"\b(?:legacy|unrevised|TS_MERGE_LEGACY|\w+_record_(?:revision|departure))\b")


def uses(source: Path) -> dict[str, int]:
    """By file outside upgrade/, the number of times that its code names a switch."""
    found = {str(file.relative_to(source)): len(SWITCH.findall(NO_CODE.sub("", file.read_text(errors="replace"))))
             for file in source.rglob("*.[ch]") if not file.is_relative_to(source / "upgrade")}
    return {name: n for name, n in found.items() if n > 0}


def main() -> int:
    root = Path(sys.argv[1] if len(sys.argv) > 1 else ".")
    rows = (root / "tools/legacy-files.txt").read_text().splitlines()
    allowed = {name: int(n) for n, name in (row.split() for row in rows if not row.startswith("#"))}
    found = uses(root / "src")
    for name in sorted(found.keys() | allowed.keys()):
        n, most = found.get(name, 0), allowed.get(name, 0)
        if n != most:
            advice = "add a row to src/upgrade/corrections.c instead" if n > most else "shorten tools/legacy-files.txt"
            print(f"src/{name} names the switches of old files {n} times, not {most}: {advice}")
    return int(found != allowed)


if __name__ == "__main__":
    sys.exit(main())
