#!/usr/bin/env python3
"""Commands on inputs that invite a wrong answer.

    run.py CAIRN

Each row of expected.tsv is run by bash in a copy of inputs/. Its exit status must be one of `status`. Its output
must match the regular expression `output`, or must not if that starts with "!".
"""
import csv
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent


def passes(row, cairn):
    with tempfile.TemporaryDirectory() as folder:
        shutil.copytree(HERE / "inputs", folder, dirs_exist_ok=True)
        env = dict(os.environ, PATH=f"{cairn.parent}:{os.environ['PATH']}", XDG_CACHE_HOME=folder)
        done = subprocess.run(["bash", "-c", row["command"]], cwd=folder, env=env, text=True, timeout=300,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    pattern = row["output"] or ""
    matches = bool(re.search(pattern.removeprefix("!"), done.stdout)) != pattern.startswith("!")
    if matches and str(done.returncode) in row["status"].split():
        return True
    print(f"FAILED {row['command']}: status {done.returncode}\n{done.stdout[-800:]}")
    return False


def main():
    with open(HERE / "expected.tsv", encoding="utf-8") as table:
        rows = list(csv.DictReader(table, delimiter="\t", quoting=csv.QUOTE_NONE))
    passed = sum(passes(row, Path(sys.argv[1]).resolve()) for row in rows)
    print(f"{passed} passed, {len(rows) - passed} failed")
    return 0 if 0 < passed == len(rows) else 1


if __name__ == "__main__":
    sys.exit(main())
