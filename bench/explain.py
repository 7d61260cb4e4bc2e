#!/usr/bin/env python3
"""explain.py - compares five counterexamples of Cairn, Spin and Rumur.

    explain.py --cairn BUILD/cairn [--folder build/reports] [--tsv bench/results/reports.tsv]

Each model of bench/explain is there twice: as Promela, for Cairn and Spin, and in Murphi's language, for Rumur. What
each tool prints is saved in the folder, and the TSV file sums it up; `figures.py --tables` copies that into bench/README.md.
If a tool is not installed, nothing is written.
"""

import argparse
import datetime
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
MODELS = [
    ("lock", "A wrong lock"),  # Both processes look at a flag before either sets it.
    ("philosophers", "Philosophers"),  # Each takes the left fork first, and they deadlock.
    ("buffer", "A buffer"),  # The writer's index is never taken modulo the size.
    ("counter", "A lost update"),  # Two processes increment a counter through local copies.
    ("handshake", "A handshake"),  # Both ask at once, and each waits for an answer that the other cannot give.
]


def run(folder, *command):
    done = subprocess.run(command, cwd=folder, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          timeout=120)
    return done.stdout


def cairn(program, name, folder):
    path = f"bench/explain/{name}.pml"
    return run(ROOT, program, "check", path, "--trail", str(folder / f"{name}.trail"))


def spin(name, folder):
    """What the verifier says of the error, and the shortest run that it finds, as its simulator shows it."""
    shutil.copy(ROOT / "bench" / "explain" / f"{name}.pml", folder)
    said = run(folder, "spin", "-run", "-i", f"{name}.pml")
    os.utime(folder / f"{name}.pml", (0, 0))  # else the trail counts as older
    error = "".join(line + "\n" for line in said.splitlines() if re.match(r"pan:\d+: (?!wrote)", line))
    return error[:error.index("\n") + 1] + run(folder, "spin", "-t", "-p", "-g", "-l", f"{name}.pml")


def rumur(name, folder):
    shutil.copy(ROOT / "bench" / "explain" / f"{name}.m", folder)
    run(folder, "rumur", "--color", "off", "--counterexample-trace", "diff", "--output", f"{name}.c", f"{name}.m")
    run(folder, "cc", "-std=c11", "-O1", "-mcx16", "-o", name, f"{name}.c", "-lpthread", "-latomic")
    said = run(folder, f"./{name}")
    return said[said.index("The following is the error trace"):]


def first_lines(text, n=10):
    return [line.rstrip() for line in text.splitlines() if line.strip()][:n]


def steps(tool, text):
    if tool == "Cairn":
        return int(re.search(r"after (\d+) steps", text).group(1))
    numbers = re.findall(r"^\s*(\d+):\s+proc", text, re.MULTILINE) if tool == "Spin" else re.findall(r"^Rule .* fired", text, re.MULTILINE)
    return max(map(int, numbers)) if tool == "Spin" else len(numbers)


def line_of(text, pattern):
    """The first line that has it, counted without empty ones; or a dash."""
    for i, line in enumerate(first_lines(text, 10000), 1):
        if re.search(pattern, line):
            return str(i)
    return "-"


# Of each model what names the failure, and for Cairn, Spin and Rumur what explains it (None: nothing does).
WHAT = {
    "lock": (r"inside ?== ?1|one is inside", (r"where inside = 2", r"inside = 2$", r"at.1.:critical")),
    "philosophers": (r"invalid end state|deadlock", (r"fork\[\d\] is true", None, None)),
    "buffer": (r"index of 'ring'|array index|index out of range", (r"the index head is 3", r"indexing ring.3.", r"head:3")),
    "counter": (r"n ?== ?2|both were added", (r"where n = 1", r"^\s+n = 1$", r"^n:1$")),
    "handshake": (r"invalid end state|deadlock", (r"which does not match", None, None)),
}


def rows(name, title, texts):
    failed, causes = WHAT[name]
    for (tool, text), cause in zip(texts.items(), causes):
        found = "-" if cause is None else line_of(text, cause)
        yield f"{title}\t{tool}\t{steps(tool, text)}\t{len(first_lines(text, 10000))}\t{line_of(text, failed)}\t{found}\n"


def main():
    options = argparse.ArgumentParser()
    options.add_argument("--cairn", required=True)
    options.add_argument("--folder", type=Path, default=ROOT / "build" / "reports")
    options.add_argument("--tsv", type=Path, default=ROOT / "bench" / "results" / "reports.tsv")
    options = options.parse_args()
    for tool in ("spin", "rumur", "cc"):
        if shutil.which(tool) is None:
            sys.exit(f"{tool} is not installed: the results are left as they are")
    versions = {"spin": run(".", "spin", "-V").split()[2], "rumur": re.search(r"[\d.]+\d", run(".", "rumur", "--version")).group()}
    commit = run(ROOT, "git", "rev-parse", "--short=8", "HEAD").strip()
    table = f"# make bench-reports: {datetime.date.today()}; commit {commit}; Spin {versions['spin']}, Rumur {versions['rumur']}\n"
    table += "model\ttool\tsteps\tlines\tfailure\tcause\n"
    options.folder.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory() as folder:
        for name, title in MODELS:
            texts = {"Cairn": cairn(os.path.abspath(options.cairn), name, Path(folder)), "Spin": spin(name, Path(folder)),
                     "Rumur": rumur(name, Path(folder))}
            table += "".join(rows(name, title, texts))
            for tool, text in texts.items():
                (options.folder / f"{name}-{tool.lower()}.txt").write_text(text)
    options.tsv.write_text(table)
    print(f"The reports are in {options.folder}.")
    return 0


if __name__ == "__main__":
    sys.exit(main())
