#!/usr/bin/env python3
"""Takes out each fix of a false proof in turn, and shows whether the audit then prevents that proof.

    without_fixes.py [--folder FOLDER] [WORD...]

The fixes are the mutants of tests/mutants/proofs.mutants, and the inputs are the rows of tests/faults that they name.
Each command is run with --no-audit, as it stands, and without its methods, which is the plain command. Fails if
the plain command verifies more than a fifth of the inputs that the fixed program does not.
"""
import argparse
import re
import shlex
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tools"))
from mutants import Tree, find, read_mutants  # noqa: E402

MUTANTS = ROOT / "tests/mutants/proofs.mutants"
COMMAND = re.compile(r"^cairn (check [^\t|;&]*)\t", re.MULTILINE)
TABLES = {"proofs": "proofs.tsv", "faults": "expected.tsv"}
METHODS = re.compile(r" --(reduce|store|cycles|order) \S+")
VERDICTS = {0: "verified", 1: "violated", 2: "refused", 3: "inconclusive"}


def commands_of(mutant):
    return [command.replace(" --no-audit", "") for test, *words in map(str.split, mutant.tests) if test in TABLES
            for command in COMMAND.findall((ROOT / "tests/faults" / TABLES[test]).read_text(encoding="utf-8"))
            if any(word in command for word in words)]


def verdict(tree, command):
    command = command.replace("$TESTS", "../..")
    done = subprocess.run([tree.build / "cairn", *shlex.split(command), "--trail", "/dev/null", "--time", "30"],
                          cwd=ROOT / "tests/faults/inputs", env=tree.env, capture_output=True, text=True,
                          errors="replace", check=False)
    return VERDICTS.get(done.returncode, "crashed") + ("*" if "the audit has found" in done.stderr else "")


def run_without(tree, mutant, commands):
    """The verdicts of each command: without the audit, with it, and of the plain command."""
    path, lines = find(tree.root, mutant)
    kept = path.read_bytes()
    try:
        path.write_text("\n".join(lines) + "\n", encoding="utf-8")
        assert tree.make(["cairn"]), f"{mutant.name}: does not compile"
        return [[verdict(tree, words) for words in (command + " --no-audit", command, METHODS.sub("", command))]
                for command in commands]
    finally:
        path.write_bytes(kept)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--folder", type=Path, default=ROOT / "build/mutants")
    parser.add_argument("words", nargs="*")
    args = parser.parse_args()
    mutants = [m for m in read_mutants([MUTANTS])[0] if not args.words or any(word in m.name for word in args.words)]
    tree = Tree(args.folder.resolve(), "quick")
    commands = {m.name: commands_of(m) for m in mutants}
    right = {m.name: [verdict(tree, command) for command in commands[m.name]] for m in mutants}
    broken = []
    print("input\tright\twithout the audit\twith it (*: it failed)\tplain command")
    for mutant in mutants:
        for command, truth, row in zip(commands[mutant.name], right[mutant.name],
                                       run_without(tree, mutant, commands[mutant.name])):
            print(command[6:], truth, *row, sep="\t", flush=True)
            broken += [row] if truth != "verified" else []
    counts = [sum(row[i].startswith("verified") for row in broken) for i in range(3)]
    print(f"of {len(broken)} broken inputs, {counts[0]} are verified without the audit, {counts[1]} with it, "
          f"and {counts[2]} by the plain command")
    return 0 if broken and 5 * counts[2] <= len(broken) else 1


if __name__ == "__main__":
    sys.exit(main())
