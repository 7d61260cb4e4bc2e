#!/usr/bin/env python3
"""Runs reduced searches of the reference models, whose audits must all pass.

    reference_models.py [--cairn PROGRAM] [--most STATES] [--every N] [--jobs N] [--verbose] [WORD...]

Only a search that ends within --most states and a minute is audited. A model with an error is searched again past its
errors, since a counterexample is not audited. --every N takes each Nth model, and WORD those whose paths contain it.
"""
import collections
import json
import os
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

TESTS = Path(__file__).resolve().parent.parent
sys.path[:0] = [str(TESTS), str(TESTS / "soundness")]
from por_conditions import reference_models  # noqa: E402
from reference import arguments  # noqa: E402

SECONDS = 60  # a state of a net with a million transitions takes milliseconds
AUTOMATIC = ["--reduce", "auto"]
PAST_ERRORS = ["--reduce", "por,merge,dead,slice,join,calls,symmetry", "--keep-going", "--claim", "none"]


def search(args, file, options):
    """The JSON of one command; None if it was refused."""
    done = subprocess.run([args.cairn, "check", str(file), *options, "--max-states", str(args.most), "--memory", "2G",
                           "--time", str(SECONDS), "--compiler", "tcc", "--trail", os.devnull, "--json", "-"],
                          capture_output=True, text=True, errors="replace", timeout=900, check=False)
    if done.returncode not in (0, 1, 2, 3) or "internal error" in done.stderr:
        return {"verdict": "crashed", "audit": {"failed": f"status {done.returncode}: {done.stderr[-500:]}"}}
    return None if done.returncode == 2 else json.loads(done.stdout)


def check(args, file, macros):
    results = [search(args, file, macros + AUTOMATIC)]
    if results[0] is not None and results[0]["verdict"] == "violated":
        results.append(search(args, file, macros + (PAST_ERRORS[:-2] if file.suffix == ".pnml" else PAST_ERRORS)))
    audits = [result["audit"] for result in results if result is not None and result["audit"] is not None]
    for audit in audits:
        if audit["failed"] is not None or args.verbose:
            print("FAIL" if audit["failed"] else "ok", file, *macros, audit, flush=True)
    return "failed" if any(audit["failed"] for audit in audits) else "passed" if audits else "not audited"


def main():
    args = arguments("words", most=100000, jobs=1, every="1")
    models = [(file, macros) for file, macros in reference_models()
              if not args.words or any(word in str(file) for word in args.words)]
    with ThreadPoolExecutor(args.jobs) as pool:
        outcomes = collections.Counter(pool.map(lambda model: check(args, *model), models[::int(args.every)]))
    print(f"{outcomes['not audited']} models were refused, too large or not reduced")
    print(f"{outcomes['passed']} passed, {outcomes['failed']} failed")
    return 0 if outcomes["passed"] > 0 and outcomes["failed"] == 0 else 1


if __name__ == "__main__":
    sys.exit(main())
