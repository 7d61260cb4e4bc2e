#!/usr/bin/env python3
"""The length of the plain command's counterexample, against the shortest one.

    trails.py [--cairn PROGRAM] [--known FILE] [WORD]

The models are the reference models of over 30,000 states in which Spin finds a safety error, and whose name has WORD.
The shortest length is that of a breadth-first search that merges statements if the plain command did; a model on
which that takes over five seconds has none. FILE keeps these lengths between runs.
"""
import argparse
import json
import re
import statistics
import subprocess
import tempfile
import time
from pathlib import Path

from public import ROOT, SHARED, table


def check(cairn: str, model: str, *options: str) -> tuple[int, str]:
    """The steps of the counterexample (0 if there is none), and the plan."""
    with tempfile.TemporaryDirectory() as folder:
        words = model.split()
        text = subprocess.run([cairn, "check", SHARED / "models/promela" / words[0], *words[1:],
                               "--claim", "none", *options],
                              cwd=folder, capture_output=True, text=True, errors="replace", check=False).stdout
    steps = re.search(r"^violated: .* after ([\d,]+) steps", text, re.M)
    plan = re.search(r"^plan +([^;\n]*)", text, re.M)
    return int(steps[1].replace(",", "")) if steps else 0, plan[1] if plan else ""


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--cairn", type=Path, default=ROOT / "build/cairn")
    parser.add_argument("--known", type=Path)
    parser.add_argument("word", nargs="?", default="")
    args = parser.parse_args()
    cairn = str(args.cairn.resolve())
    known: dict[str, int] = json.loads(args.known.read_text()) if args.known and args.known.exists() else {}
    rows = table("promela-spin.tsv")
    models = {f"{r['file']} {r['defs']}".strip() for r in rows if r["mode"] == "safety" and r["first_error_kind"]
              and float(r["states_stored"] or 0) > 30000 and args.word in r["file"]}
    ratios = []
    for model in sorted(models):
        began = time.monotonic()
        steps, plan = check(cairn, model, "--time", "10")
        seconds = time.monotonic() - began
        if steps == 0 or plan.startswith("plain breadth"):
            continue
        reductions = "merge,dead,join" if "merge" in plan else "dead,join"
        key = f"{model} {reductions}"
        if key not in known:
            known[key] = check(cairn, model, "--reduce", reductions, "--order", "bfs", "--time", "5")[0]
        ratios += [steps / known[key]] if known[key] else []
        print(f"{model[-44:]:44} {steps:6} {known[key] or '':>6} {seconds:5.1f} s  {plan[:70]}", flush=True)
    if args.known:
        args.known.write_text(json.dumps(known))
    print(f"{len(ratios)} large models: mean {statistics.mean(ratios):.2f}, at most {max(ratios):.2f}")


if __name__ == "__main__":
    main()
