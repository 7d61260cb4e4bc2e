#!/usr/bin/env python3
"""Runs the models of differences/, where Spin departs from its language reference.

    differences.py [--cairn PROGRAM] [MODEL…]

The lines at the head of a model say what comes out:

    // rule: what the language asks for
    // cairn: verified 4 3        the verdict (with the kind of a violation), states, events
    // cairn --spin: verified 9 8 the same with --spin; without this line the same as above
    // asks: --claim never_0      what is asked for; without this line --property safety --keep-going
    // note: some words           of the note that --warn spin gives, and --warn no-spin does not
    // spin: 4 4 1                states, transitions and errors of Spin's verifier with no reduction;
                                  refused; no end (not run)

docs/reference/promela.md has to name each model in its table, and no other ones.
"""
import argparse
import json
import os
import re
import subprocess
import sys
import tempfile

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.append(os.path.dirname(HERE))
import spin_answers  # noqa: E402

FOLDER = os.path.join(HERE, "differences")
TABLE = os.path.join(HERE, "..", "..", "docs", "reference", "promela.md")


def read_head(path):
    head = {}
    with open(path, encoding="ascii") as f:
        for line in f:
            if line.startswith("// "):
                key, _, value = line[3:].strip().partition(": ")
                head[key] = value
    return head


def ask_cairn(cairn, path, *options):
    """(what is to be compared, what was said)"""
    with tempfile.TemporaryDirectory() as folder:
        p = subprocess.run([cairn, "check", path, "--json", "-", *options], cwd=folder,
                           capture_output=True, text=True, errors="replace", timeout=120)
    if p.returncode == 2:
        return "rejected", p.stderr
    j = json.loads(p.stdout[p.stdout.index("{"):])
    kind = " " + j["error"]["kind"] if j.get("error") else ""
    return "%s%s %d %d" % (j["verdict"], kind, j["states"]["stored"], j["events"]), p.stderr


def ask_spin(path):
    with open(path, encoding="ascii") as f:
        text = re.sub(r"(?m)^// .*\n", "", f.read())
    found = spin_answers.search("differences", text, "-DSAFETY -DNOFAIR", "-c0 -m10000", mend=False)
    return found if isinstance(found, str) else "%d %d %d" % found[:3]


def complaints(args, name):
    path = os.path.join(FOLDER, name)
    head = read_head(path)
    asks = head.get("asks", "--property safety --keep-going").split()
    usual, said = ask_cairn(args.cairn, path, *asks)
    if usual != head["cairn"]:
        yield "cairn: %s, not %s" % (usual, head["cairn"])
    got, _ = ask_cairn(args.cairn, path, *asks, "--spin")
    if got != head.get("cairn --spin", head["cairn"]):
        yield "cairn --spin: " + got
    if "note" in head and head["note"] not in said:
        yield "there is no note: " + said[:200]
    if "note" not in head and ": note: " in re.sub(r"warning:.*?note:", "", said, flags=re.S):
        yield "a note that was not expected: " + said[:200]
    if ": note: " in re.sub(r"warning:.*?note:", "", ask_cairn(args.cairn, path, *asks, "--warn", "no-spin")[1], flags=re.S):
        yield "a note with --warn no-spin"
    if head["spin"] != "no end":
        got = ask_spin(path)
        if got != head["spin"]:
            yield "spin: %s, not %s" % (got, head["spin"])


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn")
    parser.add_argument("models", nargs="*")
    args = parser.parse_args()
    args.cairn = os.path.abspath(args.cairn)
    names = sorted(n for n in os.listdir(FOLDER) if not args.models or any(m in n for m in args.models))
    failed = 0
    for name in names:
        found = list(complaints(args, name))
        failed += bool(found)
        for line in found:
            print("FAIL %s: %s" % (name, line))
    if not args.models:
        with open(TABLE, encoding="utf-8") as f:
            told = set(re.findall(r"(?m)^\| `([\w-]+)\.pml` \|", f.read()))
        for name in sorted(told ^ {n.removesuffix(".pml") for n in names}):
            failed += 1
            print("FAIL %s is not both in differences/ and in docs/reference/promela.md" % name)
    print("%d passed, %d failed" % (len(names) - failed, failed))
    return 1 if failed or not names else 0


if __name__ == "__main__":
    sys.exit(main())
