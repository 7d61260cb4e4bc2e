#!/usr/bin/env python3
"""map.py - docs/architecture.md names every folder of src/ and no other, in at most 340 lines.

CONTRIBUTING.md must name every folder of tests/.

A folder is named by its path between backquotes: `src/ir/model/`, or `src/ir/{model,opt}/` for several.

    map.py [SOURCE_ROOT]       exit 1 and one line per difference
    map.py --selftest
"""

import re
import sys
from pathlib import Path

MOST_LINES = 340


def differences(page: str, folders: set[str]) -> list[str]:
    named = set()
    for path, names in re.findall(r"`(src/[\w/]*?)(?:\{([\w,]+)\})?/`", page):
        named |= {path + name for name in names.split(",")}
    found = [f"{name}/ is not in docs/architecture.md" for name in sorted(folders - named)]
    found += [f"docs/architecture.md names {name}/, which has no sources" for name in sorted(named - folders)]
    if page.count("\n") > MOST_LINES:
        found.append(f"docs/architecture.md has more than {MOST_LINES} lines")
    return found


def selftest() -> int:
    page = "`src/a/` and `src/a/{b,c}/`\n"
    assert differences(page, {"src/a", "src/a/b", "src/a/c"}) == []
    assert len(differences(page, {"src/a", "src/a/b", "src/d"})) == 2
    assert len(differences("\n" * (MOST_LINES + 1), set())) == 1
    print("map.py: selftest passed")
    return 0


def main() -> int:
    if sys.argv[1:] == ["--selftest"]:
        return selftest()
    root = Path(sys.argv[1] if len(sys.argv) > 1 else ".")
    folders = {str(file.parent.relative_to(root)) for file in (root / "src").rglob("*.[ch]")}
    found = differences((root / "docs/architecture.md").read_text(encoding="utf-8"), folders)
    guide = (root / "CONTRIBUTING.md").read_text(encoding="utf-8")
    found += [f"tests/{path.name}/ is not in CONTRIBUTING.md" for path in sorted((root / "tests").glob("[a-z]*"))
              if path.is_dir() and f"`{path.name}`" not in guide]
    for line in found:
        print(line)
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
