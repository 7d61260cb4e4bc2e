#!/usr/bin/env python3
"""The program's version must name its file formats: a new format needs a new version.

    versions.py --cairn BUILD/cairn

The formats of each version are pinned below, and a row is never edited. The format of checkpoints under MPI
follows that of the others. README.md here, the changelog and the extension must have the program's version.
"""

import argparse
import json
import re
import struct
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
FORMATS = {
    "1.0.0": {"trail": 8, "checkpoint": 30, "JSON": 1, "baseline": 1},
    "1.1.0": {"trail": 8, "checkpoint": 30, "JSON": 1, "baseline": 1},
    "1.2.0": {"trail": 9, "checkpoint": 30, "JSON": 1, "baseline": 1},
    "2.0.0": {"trail": 10, "checkpoint": 30, "JSON": 2, "baseline": 1},
    "3.0.0": {"trail": 11, "checkpoint": 30, "JSON": 3, "baseline": 1},
}


def formats_of(cairn, folder):
    def run(*words):
        return subprocess.run([cairn, *words], cwd=folder, stdin=subprocess.DEVNULL, capture_output=True, text=True,
                              timeout=120, check=False)

    (folder / "m.pml").write_text("byte x; active proctype P() { do :: x = (x + 1) % 200 od }\n")
    (folder / "later.trail").write_text("cairn trail 99\n")
    answer = run("check", "m.pml", "--checkpoint", "c,0.000001", "--max-visits", "50", "--json", "-")
    refusal = run("trail", "m.pml", "later.trail").stderr
    run("mutate", "m.pml", "--write-baseline", "b")
    return {"trail": int(re.search(r"formats 1 to (\d+)", refusal)[1]),
            "checkpoint": struct.unpack_from("<I", (folder / "c").read_bytes(), 8)[0],
            "JSON": json.loads(answer.stdout)["format"],
            "baseline": int((folder / "b").read_text().split("\n")[0].split()[-1])}


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", type=Path, required=True)
    cairn = parser.parse_args().cairn.resolve()
    version = subprocess.check_output([cairn, "--version"], text=True).split()[1]
    with tempfile.TemporaryDirectory() as folder:
        found = formats_of(cairn, Path(folder))
    row = f"| {version} | {found['trail']} | {found['checkpoint']} | {found['checkpoint'] + 1} |"
    extension = json.loads((ROOT / "editors/vscode/package.json").read_text())["version"]
    checks = [
        (FORMATS.get(version) == found, f"{version} has the formats {found}: raise the version, and add a row for it"),
        (row in (ROOT / "tests/compat/README.md").read_text(), f"tests/compat/README.md lacks the row {row}"),
        (f"## {version}\n" in (ROOT / "CHANGELOG.md").read_text(), f"CHANGELOG.md has no section for {version}"),
        (extension == version, f"the extension has the version {extension}, and the program {version}"),
    ]
    failures = [message for holds, message in checks if not holds]
    for message in failures:
        print("FAILED:", message)
    print(f"{len(checks) - len(failures)} passed, {len(failures)} failed")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
