#!/usr/bin/env python3
"""The plain command on large real models, each with a time limit and an empty compiler cache.

    bench/hard.py [--cairn PROGRAM] [--seconds N] [--tsv FILE] [MODEL...]

The models and their options are the rows of $CAIRN_SHARED/reference/hard.tsv. A verdict that contradicts a known one
fails the benchmark. Times are by the wall clock, so the machine should be idle.
"""
import argparse
import json
import os
import shlex
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import public

COLUMNS = ("model", "verdict", "seconds", "states", "reductions")
# This model has an invalid end state, in Spin too. Its published verdict can only be about the other errors.
MORE_OPTIONS = {"hard/awkernel-preemptive/preemptive.pml": ["--no-deadlock"]}


def measure(args: argparse.Namespace, row: dict[str, str]) -> dict[str, str]:
    command = [str(Path(args.cairn).resolve()), "check", str(Path(public.promela(row["file"])).resolve()),
               *shlex.split(row["options"]), *MORE_OPTIONS.get(row["file"], []), "--time", str(args.seconds),
               "--json", "-"]
    with tempfile.TemporaryDirectory() as folder:
        began = time.monotonic()
        done = subprocess.run(command, cwd=folder, env={**os.environ, "XDG_CACHE_HOME": folder}, capture_output=True,
                              text=True, errors="replace", timeout=2 * args.seconds + 60, check=False)
        seconds = time.monotonic() - began
    if done.returncode not in (0, 1, 3):
        sys.exit(f"{row['file']}: status {done.returncode}\n{done.stderr}")
    answer = json.loads(done.stdout)
    verdict = answer["verdict"] + (f" ({answer['error']['kind']})" if answer["error"] else "")
    return {"model": row["file"], "verdict": verdict, "seconds": f"{seconds:.1f}",
            "states": str(answer["states"]["stored"]),
            "reductions": ",".join((answer["plan"] or {}).get("reductions", []))}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--cairn", default="build/cairn")
    parser.add_argument("--seconds", type=int, default=60, help="limit for one model")
    parser.add_argument("--tsv", type=Path)
    parser.add_argument("models", nargs="*")
    args = parser.parse_args()
    rows = [row for row in public.table("hard.tsv") if any(name in row["file"] for name in args.models or [""])]
    if not rows:
        sys.exit("no model has such a name")
    lines, decided, contradictions = ["\t".join(COLUMNS)], 0, []
    print(lines[0])
    for row in rows:
        result = measure(args, row)
        lines.append("\t".join(result[column] for column in COLUMNS))
        print(lines[-1], flush=True)
        verdict, known = result["verdict"].split()[0], row["known"].partition(":")[0]
        decided += verdict != "inconclusive"
        if known and verdict not in (known, "inconclusive"):
            contradictions.append(f"{row['file']} is {result['verdict']}, but is listed as {row['known']}")
    if args.tsv is not None:
        args.tsv.write_text("\n".join(lines) + "\n")
    print(f"{decided} of {len(rows)} models decided", *contradictions, sep="\n")
    return 1 if contradictions else 0


if __name__ == "__main__":
    sys.exit(main())
