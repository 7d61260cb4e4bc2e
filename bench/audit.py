#!/usr/bin/env python3
"""What the audit adds to the time of a command.

    bench/audit.py [--cairn PROGRAM] [--every N] [--most STATES] [--options WORDS] [MODEL...]

The models are those of tests/tables/promela-unreduced.tsv without an error, and with more states than the
plan's first stage stores. Each command runs three times with and without --no-audit, by turns and with an empty cache.
The shortest times are compared.
"""
import argparse
import os
import statistics
import subprocess
import sys
import tempfile
import time

import public

FIRST_STAGE = 100000
SHARE, SECONDS = 0.05, 0.05  # an audit that takes more than both is counted


def seconds(command: list[str]) -> float:
    with tempfile.TemporaryDirectory() as cache:
        began = time.monotonic()
        subprocess.run(command, env=dict(os.environ, XDG_CACHE_HOME=cache), capture_output=True, check=False)
        return time.monotonic() - began


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--cairn", default="build/cairn")
    parser.add_argument("--every", type=int, default=1)
    parser.add_argument("--most", type=int, default=5000000, help="unreduced states")
    parser.add_argument("--options", default="", help="further options, such as '--reduce auto'")
    parser.add_argument("models", nargs="*")
    args = parser.parse_args()
    rows = [row for row in public.table("promela-unreduced.tsv")
            if not row["first_error_kind"] and FIRST_STAGE < int(row["states"]) <= args.most
            and any(name in row["file"] for name in args.models or [""])]
    pairs = []
    for row in rows[::args.every]:
        command = [args.cairn, "check", public.promela(row["file"]), *row["defines"].split(), *args.options.split(),
                   "--trail", os.devnull]
        runs = [(seconds([*command, "--no-audit"]), seconds(command)) for _ in range(3)]
        without, audited = (min(times) for times in zip(*runs))
        pairs.append((without, audited))
        print(f"{row['file']}\t{without:.3f} s\t{1000 * (audited - without):+.0f} ms\t{audited / without - 1:+.0%}",
              flush=True)
    if not pairs:
        sys.exit("no model was measured")
    added = [audited - without for without, audited in pairs]
    beyond = sum(audited - without > max(SECONDS, SHARE * without) for without, audited in pairs)
    print(f"{len(pairs)} models: {1000 * statistics.median(added):.0f} ms in the median, "
          f"{1000 * max(added):.0f} ms at most; {beyond} beyond both {SHARE:.0%} and {1000 * SECONDS:.0f} ms")


if __name__ == "__main__":
    main()
