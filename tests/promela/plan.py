#!/usr/bin/env python3
"""The automatic plan gives the verdicts of --plan none, on the reference models with their claims.

    plan.py [--cairn PROGRAM] [--least STATES] [--most STATES] [--after STATES] [MODEL...]

--least and --most select by the number of unreduced states. --after is the size of the plan's first stage. Every
trail that the plan writes is replayed. A property that either command leaves open is not compared.
"""
import collections
import json
import os
import subprocess
import sys
import tempfile

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from reference import SHARED, arguments, read_table  # noqa: E402


def run(args, folder, *words):
    return subprocess.run([args.cairn, *words], cwd=folder, capture_output=True, text=True, errors="replace",
                          env=dict(os.environ, CAIRN_CLOCK="work"), timeout=3600, check=False)


def verdicts(answer):
    """By property. A claim whose search ended at an error of the system is inconclusive."""
    return {"all": answer["verdict"], **{c["what"]: c["verdict"] for c in answer["claims"]}}


def compare(args, row, seen):
    path = os.path.abspath(os.path.join(SHARED, "models", "promela", row["file"]))
    words = ["check", path, *row["defines"].split(), "--time", "200", "--memory", "4G", "--json", "-"]
    with tempfile.TemporaryDirectory() as folder:
        plain = run(args, folder, *words, "--plan", "none", "--trail", os.devnull)
        planned = run(args, folder, *words, "--plan-after", args.after)
        if plain.returncode == planned.returncode == 2:
            print(f"left out: {row['file']} is rejected")
            seen["rejected"] += 1
            return []
        if {plain.returncode, planned.returncode} - {0, 1, 3} or "internal error" in planned.stderr:
            return [f"statuses {plain.returncode} and {planned.returncode}: {planned.stderr[-300:]}"]
        answer = json.loads(planned.stdout)
        wrong = [f"{trail} does not replay" for trail in os.listdir(folder)
                 if run(args, folder, "trail", path, trail).returncode != 0]
    expected = verdicts(json.loads(plain.stdout))
    for name, verdict in verdicts(answer).items():
        if "inconclusive" in (verdict, expected[name]):
            seen["open"] += 1
        elif verdict != expected[name]:
            wrong.append(f"{name}: {verdict}, not {expected[name]}")
        else:
            seen["equal"] += 1
    seen[answer["plan"]["stage"]] += 1
    return wrong


def models():
    """Those too large to count come last, as if they had a billion states."""
    counted = read_table("promela-unreduced.tsv")
    known = {row["file"] for row in counted}
    others = {row["file"]: row["defs"] for row in read_table("promela-spin.tsv") if row["file"] not in known}
    return counted + [{"file": file, "defines": defines, "states": 10 ** 9} for file, defines in others.items()]


def main():
    args = arguments("models", least=0, most=10 ** 12, after="100000")
    passed, failed, seen = 0, 0, collections.Counter()
    for row in models():
        if not args.least <= int(row["states"]) <= args.most or not any(m in row["file"] for m in args.models or [""]):
            continue
        wrong = compare(args, row, seen)
        passed += not wrong
        failed += bool(wrong)
        for sentence in wrong:
            print(f"FAILED {row['file']}: {sentence}", flush=True)
    print(", ".join(f"{n} {what}" for what, n in sorted(seen.items())))
    if not seen["equal"] or seen["open"] + seen["rejected"] > seen["equal"] / 2:
        print("FAILED: too little was compared")
        failed += 1
    print(f"{passed - seen['rejected']} passed, {failed} failed, {seen['rejected']} left out")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
