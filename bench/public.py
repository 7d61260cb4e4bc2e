#!/usr/bin/env python3
"""Where the public models are, and the tables of their known results.

    bench/public.py [PART...]          fails unless these files or folders (default: models) are there
    bench/public.py --folder           prints the folder
    bench/public.py --run COMMAND...   runs a program with the folder in CAIRN_SHARED

The folder is $CAIRN_SHARED, or else the download in public-models/. Without either, ../shared serves if it has models.
"""
import csv
import functools
import os
import shutil
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
CHOSEN = os.environ.get("CAIRN_SHARED")
DOWNLOAD = Path(CHOSEN).absolute() if CHOSEN else ROOT / "public-models"
SHARED = next((f for f in (DOWNLOAD, ROOT.parent / "shared") if CHOSEN or (f / "models").is_dir()), DOWNLOAD)


@functools.cache
def unpublished() -> tuple[str, ...]:
    """The beginnings of the paths that the head of tools/public-models.txt lists. No test needs these models."""
    listing = ROOT / "tools/public-models.txt"
    lines = listing.read_text(encoding="utf-8").splitlines() if listing.exists() else []
    return tuple("models/" + line.split()[1] for line in lines if line.startswith(("#   pnml/", "#   promela/")))


def lack(part: str = "models") -> str:
    """One line about this file or folder if it is absent, or else nothing."""
    remedy = "it is not published" if part.startswith(unpublished()) else "`make public-models` downloads it"
    return "" if (SHARED / part).exists() else f"there is no {SHARED / part}: {remedy}"


def require(part: str = "models") -> None:
    if lack(part):
        sys.exit(f"error: {lack(part)}")


def promela(file: str) -> str:
    """The path of a Promela model, which must exist."""
    require(f"models/promela/{file}")
    return str(SHARED / "models/promela" / file)


def rows_of(path: Path) -> list[dict[str, str]]:
    """The rows of a TSV file. A line that begins with # is a comment."""
    lines = path.read_text(encoding="utf-8").splitlines()
    return list(csv.DictReader((line for line in lines if not line.startswith("#")), delimiter="\t", restval=""))


def table(name: str) -> list[dict[str, str]]:
    """The rows of a table in tests/tables. If its head has a line `# models: PATH`, only those whose model is there."""
    file = ROOT / "tests/tables" / name
    lines, rows = file.read_text(encoding="utf-8").splitlines(), rows_of(file)
    for path in ("models/" + line.split()[2] for line in lines if line.startswith("# models: ")):
        require(os.path.dirname(path.partition("{")[0]))
        absent = sorted(filter(lack, {path.format(**row) for row in rows}))
        wanted = [part for part in absent if not part.startswith(unpublished())]
        if wanted:
            print(f"SKIP {len(wanted)} of the models in {name}, such as {wanted[0]}: `make public-models` downloads "
                  "them", file=sys.stderr)
        if len(wanted) < len(absent):
            print(f"left out: {len(absent) - len(wanted)} models of {name} that are not published", file=sys.stderr)
        rows = [row for row in rows if path.format(**row) not in absent]
    return rows


def require_spin() -> None:
    if shutil.which("spin") is None:
        sys.exit("error: this benchmark compares with Spin: install it (Debian: apt-get install spin)")


if __name__ == "__main__":
    if sys.argv[1:] == ["--folder"]:
        print(SHARED)
    elif sys.argv[1:2] == ["--run"]:
        os.execvpe(sys.argv[2], sys.argv[2:], {**os.environ, "CAIRN_SHARED": str(SHARED)})
    else:
        for needed in sys.argv[1:] or ["models"]:
            require(needed)
