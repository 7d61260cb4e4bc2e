"""Hashes of what a test depends on, for check_all.py.

A test depends on every file that Git does not ignore, with three exceptions: the scripts in tests/ that it cannot reach
through imports or file names, the Markdown files if none of its scripts may read one, and the other rows of suite.txt.
"""

import hashlib
import os
import re
import subprocess
from collections.abc import Iterable
from pathlib import Path

# A script that has one of these words may read the manual, or build or copy the whole tree.
READS_MANUAL = re.compile(r"\.md\b|\bdocs\b|README|\bmake\b|\bmeson\b|\bgit\b")
MENTIONS = re.compile(r"^[ \t]*(?:from|import) (?:[^\n(]*\([^)]*|.*)|[\w-]+\.py\b", re.MULTILINE)


def is_test_script(name: str) -> bool:
    return name.startswith("tests/") and name.endswith(".py") and "/inputs/" not in name


def change_times(root: Path) -> dict[str, int]:
    """Of all files that Git does not ignore. Unlike the contents, they also show an edit that was undone."""
    listed = subprocess.check_output(["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"],
                                     cwd=root, text=True)
    paths = {name: os.path.join(root, name) for name in sorted(listed.split("\0"))}
    return {name: os.stat(path).st_mtime_ns for name, path in paths.items() if os.path.isfile(path)}


def of_file(path: Path) -> str:
    return f"{os.access(path, os.X_OK)} {hashlib.sha256(path.read_bytes()).hexdigest()}"


def of_folder(folder: Path) -> str:
    return combine(f"{path.relative_to(folder)} {of_file(path)}"
                   for path in sorted(folder.rglob("*")) if path.is_file())


class Dependencies:
    def __init__(self, root: Path, names: Iterable[str]) -> None:
        self.root = root
        self.texts = {name: (root / name).read_text(encoding="utf-8") for name in names if name.endswith(".py")}
        modules: dict[str, set[str]] = {}
        for name in self.texts:
            modules.setdefault(Path(name).stem, set()).add(name)
        self.mentioned = {name: {other for word in re.findall(r"[\w-]+", " ".join(MENTIONS.findall(text)))
                                 for other in modules.get(word, ())} for name, text in self.texts.items()}
        self.readers = {name for name, text in self.texts.items() if READS_MANUAL.search(text)}

    def of_command(self, command: list[str], names: Iterable[str]) -> list[str]:
        """Those of the files that the command depends on."""
        scripts: set[str] = set()
        new = {os.path.relpath(word, self.root) for word in command if word.endswith(".py")} & set(self.texts)
        while new:
            scripts |= new
            new = {other for name in new for other in self.mentioned[name]} - scripts
        reads_manual = bool(scripts & self.readers)
        return [name for name in names if name != "tests/suite.txt" and (name in scripts or not is_test_script(name))
                and (reads_manual or not name.endswith(".md"))]


def combine(parts: Iterable[str]) -> str:
    return hashlib.sha256("\0".join(parts).encode()).hexdigest()
