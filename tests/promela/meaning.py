#!/usr/bin/env python3
"""Compares what the models of meaning_models.py mean to Spin, to the compiled model and to the interpreter.

    meaning.py [--cairn PROGRAM] [--every N] [--show] [TEXT…]

Each must find an error, or else the same values, states and events. The reductions must keep the error and the values.
TEXTs select the models that have them all in their name.
Where Spin refuses a model, the others are still compared.
"""
import argparse
import collections
import json
import re
import subprocess
import sys
import tempfile
from pathlib import Path

import meaning_models

sys.path.append(str(Path(__file__).resolve().parents[1]))
import spin_answers  # noqa: E402

Meaning = collections.namedtuple("Meaning", "verdict values states events", defaults=[None] * 3)
# The options, and how many members of a Meaning they keep.
WAYS = {"interpreter": ("--engine symbolic --reduce none --no-audit", 3), "reductions": ("--reduce auto --no-audit", 2)}

# The rows of "Where Spin differs": the models that may differ for that reason, and what the user must then be told.
DIFFERENCES = {
    "hidden-carried": (r"^fixed\[i\] as (target|increment|received)", "is kept in the state"),
    "initial-value-of-another-type": ("as global initialiser|copy of a field", "Spin goes by their types"),
    "initial-value-from-the-state": ("as global initialiser", "must be known at compile time"),
    "receive-into-predefined": (r"^_\w+ as received", "a receive takes variables"),
    "pid-in-a-claim": (r"\b(_pid|_priority)\b.* as claim", "refers to the current process"),
    "channel-of-no-process": ("^q as received", "no such channel"),
    "number-of-no-instance": (r"^Self\[_pid\]@here as initialiser of a child", "is never one of"),
    "number-of-processes-and-claim": ("^_nr_pr as claim", "does not count the claim"),
    "timeout-in-a-claim": ("^timeout as claim", "also depends on the claim"),
    "receive-sees-itself": (r"^_last as rendezvous match|len\(c\)\]", "rendezvous half done"),
    "location-numbers": (r"pc_value\(0\)", "number locations differently"),
    "array-filled-later": (r"x\[2\] = 3", "only to element 0"),
    "random-poll-as-number": (r"^v = c\?\?\[1\].*size 2", "position of the message"),
}


def ask_spin(text):
    # Spin refuses a reference to a label of the same proctype, yet translates it. That code is right, except where
    # pan evaluates it again to undo the step, or where the label is misplaced or the clause left out.
    usable = re.search(r"Self\S*@", text) and not re.search(r"(\[|b\?eval\(|v : |provided \()Self\S*@", text)
    found = spin_answers.search("meaning", text, "-DSAFETY -DPRINTF", "-E -m2000", mend=bool(usable))
    if isinstance(found, str):
        return Meaning("rejected")
    if found.errors:
        return Meaning("violated")
    values = [k for k in meaning_models.VALUES if f"value {k}" in found.notes]
    return Meaning("verified", values, found.states, found.transitions - 1)


def ask_cairn(cairn, text, options):
    """The Meaning, and all that the user is told."""
    claim = ["--claim", "never_0"] if "never" in text else ["--no-deadlock"]
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "m.pml").write_text(text)
        done = subprocess.run([cairn, "check", "m.pml", "--json", "-", "--warn", "no-vacuity", *claim,
                               *options.split()], cwd=folder, capture_output=True, text=True, timeout=300)
    if done.returncode not in (0, 1, 2):
        return Meaning(f"status {done.returncode}"), done.stderr
    result = json.loads(done.stdout)
    told = done.stderr + json.dumps(result["error"])
    if result["verdict"] != "verified" or "never" in text:
        return Meaning(result["verdict"]), told
    unreached = " ".join(statement["text"] for statement in result["unreached"])
    values = [k for k in meaning_models.VALUES if f"value {k}" not in unreached]
    return Meaning("verified", values, result["states"]["stored"], result["events"]), told


def compare(cairn, name, text):
    """How the model counts in the summary, or a complaint that begins with FAIL."""
    compiled, told = ask_cairn(cairn, text, "--plan none")
    if compiled.verdict.startswith("status"):
        return f"FAIL {name}: {compiled.verdict}"
    for way, (options, n) in WAYS.items() if compiled.verdict != "rejected" else ():
        other, _ = ask_cairn(cairn, text, options)
        if other[:n] != compiled[:n]:
            return f"FAIL {name}: compiled {compiled[:n]}, {way} {other[:n]}"
    spin = ask_spin(text)
    if spin.verdict == "rejected":
        return "refused by both" if compiled == spin else "refused by Spin"
    if compiled == (Meaning(spin.verdict) if "never" in text else spin):
        return "as in Spin"
    for row, (names, words) in DIFFERENCES.items():
        if re.search(names, name) and re.search(words, told):
            return row
    return f"FAIL {name}: compiled {compiled[:]}, Spin {spin[:]}"


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn", type=Path)
    parser.add_argument("--every", default=1, type=int, help="take only each Nth model")
    parser.add_argument("--show", action="store_true", help="print the models")
    parser.add_argument("texts", nargs="*")
    args = parser.parse_args()
    assert all(Path(__file__).with_name("differences").joinpath(row + ".pml").exists() for row in DIFFERENCES)
    tally = collections.Counter()
    for name, text in meaning_models.models()[::1 if args.texts else args.every]:
        if all(wanted in name for wanted in args.texts):
            result = compare(args.cairn.resolve(), name, text)
            tally["failed" if result.startswith("FAIL") else result] += 1
            if args.show or result.startswith("FAIL"):
                print(text + "// " + result if args.show else result, flush=True)
    print("; ".join(f"{result}: {n}" for result, n in tally.most_common()))
    print(f"{tally.total() - tally['failed']} passed, {tally['failed']} failed")
    return 1 if tally["failed"] or tally["as in Spin"] <= (0 if args.texts else 0.75 * tally.total()) else 0


if __name__ == "__main__":
    sys.exit(main())
