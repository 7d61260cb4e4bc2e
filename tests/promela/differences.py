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
    // mends: why                 the verifier is run although Spin complains while writing it
    // prints: pattern            that the plain command's output has, where counts do not show the difference
    // shown with: -v             further options for that command
    // script: spin m.pml         likewise, commands for the real Spin on m.pml, and
    // script prints: pattern     what their output has

Each model must show a difference. differences/cases.ini has to describe each model, and no other ones, and
docs/reference/spin-differences.md must be what tools/differences.py makes of it. Where a model's row has an N or a W,
there must be a note or a warning, and with an S, --spin must give Spin's figures.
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
TABLE = os.path.join(HERE, "..", "..", "docs", "reference", "spin-differences.md")
GENERATOR = os.path.join(HERE, "..", "..", "tools", "differences.py")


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


def without_warnings(said):
    """Removes the notes that name the places of a warning."""
    return re.sub(r"note: (it means this one|and not this one|and this one too|the other one)", "", said)


def read_text(path):
    with open(path, encoding="ascii") as f:
        return re.sub(r"(?m)^// .*\n", "", f.read())


def run_script(text, script, pattern):
    with tempfile.TemporaryDirectory() as folder:
        with open(os.path.join(folder, "m.pml"), "w", encoding="ascii") as f:
            f.write(text)
        done = spin_answers.run(["sh", "-c", script], folder)
    return bool(re.search(pattern, done.stdout + done.stderr))


def as_spin(figures):
    """Cairn's figures as a pattern for Spin's, which counts the arrival at the initial state too."""
    if figures == "rejected":
        return "refused"
    verdict, *_, states, events = figures.split()
    return f"{states} {int(events) + 1} " + ("[1-9][0-9]*" if verdict == "violated" else "0")


def table_complaints(args, path, head, marks, said):
    if re.fullmatch(as_spin(head["cairn"]), head["spin"]) and "script" not in head:
        yield "the model shows no difference"
    if ("N" in marks) != ("note" in head) or ("W" in marks and "warning: " not in said):
        yield "the table has the marks '%s'" % marks
    if "S" in marks and "script" not in head:
        wanted = as_spin(head.get("cairn --spin", "rejected"))
        if "--claim" in head.get("asks", ""):  # Spin counts the states of a product in another way
            wanted = ".* " + wanted.split()[-1]
        if not re.fullmatch(wanted, head["spin"]):
            yield "--spin does not follow Spin"
    if "script" in head and not spin_answers.answer("differences", run_script, read_text(path), head["script"],
                                                    head["script prints"]):
        yield "the script does not print: " + head["script prints"]
    if "prints" in head:
        words = head.get("asks", "").split() + head.get("shown with", "").split()
        done = spin_answers.run([args.cairn, "check", path, "--trail", os.devnull, *words])
        if not re.search(head["prints"], done.stdout):
            yield "cairn does not print: " + head["prints"]


def ask_spin(path, head):
    macros, flags = ("-DNOFAIR", "-a") if "acceptance" in head.get("asks", "") else ("-DSAFETY -DNOFAIR", "-c0")
    found = spin_answers.search("differences", read_text(path), macros, flags + " -m10000", mend="mends" in head)
    return found if isinstance(found, str) else "%d %d %d" % found[:3]


def complaints(args, name, marks):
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
    if "note" not in head and ": note: " in without_warnings(said):
        yield "a note that was not expected: " + said[:200]
    if ": note: " in without_warnings(ask_cairn(args.cairn, path, *asks, "--warn", "no-spin")[1]):
        yield "a note with --warn no-spin"
    yield from table_complaints(args, path, head, marks, said)
    if head["spin"] != "no end":
        got = ask_spin(path, head)
        if got != head["spin"]:
            yield "spin: %s, not %s" % (got, head["spin"])


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn")
    parser.add_argument("models", nargs="*")
    args = parser.parse_args()
    args.cairn = os.path.abspath(args.cairn)
    names = sorted(n for n in os.listdir(FOLDER)
                   if n.endswith(".pml") and (not args.models or any(m in n for m in args.models)))
    failed = 0
    with open(TABLE, encoding="utf-8") as f:
        manual = f.read()
    marks = dict(re.findall(r"(?m)^\| `([\w-]+\.pml)` \|.*\| ([NWS ]+) \|$", manual))
    for name in names:
        found = list(complaints(args, name, marks.get(name, "")))
        failed += bool(found)
        for line in found:
            print("FAIL %s: %s" % (name, line))
    if not args.models:
        if manual != subprocess.run([sys.executable, GENERATOR], stdout=subprocess.PIPE, encoding="utf-8").stdout:
            failed += 1
            print("FAIL docs/reference/spin-differences.md is not up to date: tools/differences.py prints it")
        told = set(re.findall(r"`([\w-]+)\.pml`", manual))
        for name in sorted(told ^ {n.removesuffix(".pml") for n in names}):
            failed += 1
            print("FAIL %s is not both in differences/ and in docs/reference/spin-differences.md" % name)
    print("%d passed, %d failed" % (len(names) - failed, failed))
    return 1 if failed or not names else 0


if __name__ == "__main__":
    sys.exit(main())
