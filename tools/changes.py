"""What differs between a commit and the working tree, however many commits lie between them."""

import re
import subprocess
from pathlib import Path

WHOLE_FILE = (1, 10**9)
HUNK = re.compile(r"@@ -\S+ \+(\d+)(?:,(\d+))? @@")


def git(root: Path, *words: str) -> str:
    return subprocess.run(["git", "-c", "core.quotePath=false", *words], cwd=root, check=True,
                          capture_output=True, text=True, errors="replace").stdout


def changed_lines(root: Path, commit: str) -> dict[Path, list[tuple[int, int]]] | None:
    """The ranges of new lines in each changed or untracked file; None if Git cannot tell."""
    try:
        diff = git(root, "diff", "--unified=0", "--no-renames", "--no-color", "--no-ext-diff", "--relative",
                   "--dst-prefix=b/", commit, "--")
        untracked = git(root, "ls-files", "--others", "--exclude-standard")
    except (OSError, subprocess.CalledProcessError):
        return None
    changed = {root / name: [WHOLE_FILE] for name in untracked.splitlines()}
    ranges: list[tuple[int, int]] = []
    for line in diff.split("\n"):
        if line.startswith("+++ b/"):
            ranges = changed.setdefault(root / line.removeprefix("+++ b/").rstrip("\t"), [])
        elif (hunk := HUNK.match(line)) and hunk[2] != "0":
            ranges.append((int(hunk[1]), int(hunk[1]) + int(hunk[2] or 1) - 1))
    return changed
