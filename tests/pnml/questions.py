#!/usr/bin/env python3
"""Compares the editors' files, Liveness and StateSpace with the reference tables.

    questions.py [--cairn PROGRAM] [--most STATES] [NET…]
"""
import json
import os
import subprocess
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from counts import KNOWN, wanted  # noqa: E402
from reference import SHARED, arguments, read_table, read_verdicts  # noqa: E402


def check(args, path, *words):
    command = [args.cairn, "check", os.path.join(SHARED, "models", path), "--json", "-", *words]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    return json.loads(done.stdout), done.stderr


def comparisons(args):
    for row in read_table("pnml-editors.tsv"):
        a, said = check(args, "pnml-editors/" + row["file"])
        ends = row["file"].startswith("prom6")  # the table counts their final marking as a deadlock
        got = [a["verdict"], said, (a["states"] or {}).get("stored"), a["events"], a["deadlocks"]]
        yield row["file"], got, ["verified", "", int(row["states"]), int(row["events"]), int(row["deadlocks"]) - ends]
    live = {r["instance"]: r["verdict"] for r in read_verdicts("mcc-oracle.tsv") if r["examination"] == "Liveness"}
    rows = [r for r in read_table("pnml.tsv") if 0 < (wanted(r)["states"] or 0) <= args.most and r["file"] not in KNOWN]
    for row in sorted(rows, key=lambda r: wanted(r)["states"]):
        a, _ = check(args, "pnml/" + row["file"], "--queries", "StateSpace", "--queries", "Liveness")
        want = [wanted(row)[key] for key in ("states", "arcs", "in a place", "in a marking")]
        want.append(live.get(os.path.basename(row["file"])[:-len(".pnml")]))
        got = [q["answer"] for q in a.get("queries", [])]
        yield row["file"], got, [g if w in (None, "?") else str(w) for g, w in zip(got or [None] * 5, want)]


def main():
    args, passed, failed = arguments("nets", most=500000), 0, 0
    for name, got, want in comparisons(args):
        passed, failed = passed + (got == want), failed + (got != want)
        if got != want or args.verbose:
            print("%s %s: %s, expected %s" % ("ok" if got == want else "FAIL", name, got, want), flush=True)
    print("%d passed, %d failed" % (passed, failed))
    return 1 if failed or not passed else 0


if __name__ == "__main__":
    sys.exit(main())
