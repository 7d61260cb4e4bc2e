#!/usr/bin/env python3
"""The states that the plan's reduced search stores for safety, compared with Spin's default search.

    bench/spin_states.py [--cairn PROGRAM] [--seconds N] [--tsv FILE] [MODEL...]

The models are those of tests/tables/promela-spin.tsv in which Spin's complete search finds no error. The
plan's first stage is skipped, so that small models are reduced too. Prints the models that need more than twice Spin's
states, or are not verified.
"""
import argparse
import json
import os
import statistics
import subprocess
import sys
from pathlib import Path

import public


def search(args: argparse.Namespace, row: dict[str, str]) -> tuple[str, int]:
    """The verdict and the stored states."""
    done = subprocess.run([args.cairn, "check", public.promela(row["file"]), *row["defs"].split(), "--allow-c",
                           "--claim", "none", "--plan-after", "1", "--threads", "1", "--time", str(args.seconds),
                           "--trail", os.devnull, "--json", "-"],
                          capture_output=True, text=True, errors="replace", check=False)
    answer = json.loads(done.stdout)
    return answer["verdict"], answer["states"]["stored"] or 0


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--cairn", default="build/cairn")
    parser.add_argument("--seconds", type=int, default=60, help="limit for one model")
    parser.add_argument("--tsv", type=Path)
    parser.add_argument("models", nargs="*")
    args = parser.parse_args()
    lines, ratios = ["model\tverdict\tcairn\tspin"], []
    for row in public.table("promela-spin.tsv"):
        is_complete = [row[key] for key in ("mode", "variant", "search", "status", "errors")] == [
            "safety", "por", "all", "complete", "0"]
        if not is_complete or not any(name in row["file"] for name in args.models or [""]):
            continue
        verdict, states = search(args, row)
        spin = int(row["states_stored"])
        lines.append(f"{(row['file'] + ' ' + row['defs']).strip()}\t{verdict}\t{states}\t{spin}")
        if verdict == "verified":
            ratios.append(states / spin)
        if verdict != "verified" or states > 2 * spin:
            print(lines[-1], flush=True)
    if not ratios:
        sys.exit("no model was compared")
    if args.tsv is not None:
        args.tsv.write_text("\n".join(lines) + "\n")
    print(f"{len(ratios)} of {len(lines) - 1} models verified, with {statistics.geometric_mean(ratios):.3f} of Spin's "
          f"states; {sum(ratio > 2 for ratio in ratios)} above twice")


if __name__ == "__main__":
    main()
