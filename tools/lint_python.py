#!/usr/bin/env python3
"""Runs flake8 on the Python files, and mypy --strict on those outside tests/.

    lint_python.py [SOURCE_ROOT]

Files listed in tools/python-exempt.txt are not checked. A missing checker is a failure.
"""

import os
import shutil
import subprocess
import sys
from pathlib import Path


def checked_files(root: Path) -> list[str]:
    """All Python files that are not exempt, outside hidden folders, build folders and npm's packages."""
    found: set[str] = set()
    for folder, children, names in os.walk(root):
        children[:] = [name for name in children
                       if not name.startswith(".") and name != "node_modules"
                       and not Path(folder, name, "meson-private").exists()]
        found.update(str(Path(folder, name).relative_to(root)) for name in names if name.endswith(".py"))
    return sorted(found - set((root / "tools/python-exempt.txt").read_text().splitlines()))


def main() -> int:
    root = Path(sys.argv[1] if len(sys.argv) > 1 else ".")
    files = checked_files(root)
    if not files:
        sys.exit(f"no Python file to check in {root}")
    for tool in ("flake8", "mypy"):
        if shutil.which(tool) is None:
            sys.exit(f"{tool} is not installed (scripts/setup installs it)")
    commands = [["flake8", "--max-line-length=120", *files]]
    typed = [Path(name) for name in files if not name.startswith("tests/")]
    # One run per folder, because scripts in different folders may share a module name.
    for folder in sorted({path.parent for path in typed}):
        commands.append(["mypy", "--strict", "--follow-imports=silent", "--cache-dir", os.devnull,
                         *(str(path) for path in typed if path.parent == folder)])
    failed = sum(subprocess.run(command, cwd=root).returncode != 0 for command in commands)
    print(f"{len(commands) - failed} passed, {failed} failed; {len(files)} files")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
