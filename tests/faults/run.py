#!/usr/bin/env python3
"""Commands on inputs that invite a wrong answer.

    run.py CAIRN [--table FILE] [--part quick|full] [WORD...]

Each row of the table (expected.tsv) is run by bash in a copy of inputs/, with tests/ in $TESTS. Its exit status must be
one of `status`. Its output must match the regular expression `output`, or must not if that starts with "!". Words
select the rows whose command contains one of them. Slow rows have "full" in the column `part`.
"""
import argparse
import csv
import operator
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "cli"))
from mpirun import skip_without_mpi  # noqa: E402

STAMP = operator.attrgetter("st_mtime_ns", "st_size", "st_mode")


def restore_inputs(folder, inputs):
    """Removes what the last row has made or changed, and copies what is then missing. That is much cheaper than a new
    folder. `inputs` has the stamp of each file by name, and None for a subfolder."""
    kept = set()
    for entry in list(os.scandir(folder)):
        if entry.is_dir(follow_symlinks=False):
            shutil.rmtree(entry)
        elif STAMP(entry.stat(follow_symlinks=False)) == inputs.get(entry.name):
            kept.add(entry.name)
        else:
            os.unlink(entry)
    for name in inputs.keys() - kept:
        (shutil.copy2 if inputs[name] else shutil.copytree)(HERE / "inputs" / name, f"{folder}/{name}")


def passes(row, cairn, folder, inputs):
    restore_inputs(folder, inputs)
    env = dict(os.environ, PATH=f"{cairn.parent}:{os.environ['PATH']}", XDG_CACHE_HOME=folder, TESTS=HERE.parent)
    done = subprocess.run(["bash", "-c", row["command"]], cwd=folder, env=env, text=True, timeout=300,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    pattern = row["output"] or ""
    matches = bool(re.search(pattern.removeprefix("!"), done.stdout)) != pattern.startswith("!")
    if done.returncode == 77 and "deny-" in row["command"]:
        print("SKIPPED: this kernel cannot forbid writable code")
        return None
    # The audit repairs the verdict of a faulty reduction.
    matches &= "the audit has found a fault" not in done.stdout
    if matches and str(done.returncode) in row["status"].split():
        return True
    print(f"FAILED {row['command']}: status {done.returncode}\n{done.stdout[-800:]}")
    return False


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("cairn", type=Path)
    parser.add_argument("--table", default=HERE / "expected.tsv")
    parser.add_argument("--part", choices=["quick", "full"])
    parser.add_argument("words", nargs="*", default=[""])
    args = parser.parse_intermixed_args()
    with open(args.table, encoding="utf-8") as table:
        rows = [row for row in csv.DictReader(table, delimiter="\t", quoting=csv.QUOTE_NONE)
                if any(word in row["command"] for word in args.words)]
    if rows and not (rows := [row for row in rows if args.part in (None, row.get("part") or "quick")]):
        return 77
    if rows and all("ranks-on-loopback.sh" in row["command"] for row in rows):
        skip_without_mpi(args.cairn)
    os.environ["CAIRN_CLOCK"] = "work"
    inputs = {entry.name: None if entry.is_dir() else STAMP(entry.stat()) for entry in os.scandir(HERE / "inputs")}
    with tempfile.TemporaryDirectory() as folder:
        results = [passes(row, args.cairn.resolve(), folder, inputs) for row in rows]
    print(f"{results.count(True)} passed, {results.count(False)} failed")
    return 0 if True in results and False not in results else 1


if __name__ == "__main__":
    sys.exit(main())
