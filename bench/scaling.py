#!/usr/bin/env python3
"""Estimates the time of the plain command on more cores than this machine has.

    bench/scaling.py [--cairn PROGRAM] [--cores N...] [--seconds N] [--memory SIZE] [--tsv FILE] [MODEL...]

Each check of hard.py that takes over three seconds is planned for each number of cores (CAIRN_CPUS). Cairn then adds
up the CPU time of its threads between their synchronisations to a critical path (CAIRN_PATH). That leaves out memory
bandwidth and shared caches. To check the method, the estimate for two cores is made on one, and compared with the time
on two. That time is by the wall clock, so on a busy machine, compare the estimates with each other.

A check that is not decided gets no time, but its busy cores: all CPU time over the critical path.
"""
import argparse
import os
import shlex
import statistics
import sys
from pathlib import Path
from typing import NamedTuple

import commands
import hard
import public

LONG_SECONDS = 3
MOST_SLOWDOWN = 8  # of a run whose threads share the real cores, for its time limit
# Five properties, each of which needs a long search of its own.
FIVE = hard.Check("promela/large/traffic-light.pml",
                  "--engine explicit " + " ".join(f"--claim liveness{i}" for i in range(5)))


class Run(NamedTuple):
    verdict: str
    seconds: float  # by the wall clock
    path: float
    cpu: float

    def is_decided(self) -> bool:
        return self.verdict in hard.VERDICTS


def measure(args: argparse.Namespace, check: hard.Check, planned: int, real: int, limit: float) -> Run:
    model = (public.SHARED / "models" / check.file).resolve()
    command = ["env", f"CAIRN_CPUS={planned}", *["CAIRN_PATH=1"] * (planned > real), *commands.on_cores(real),
               str(args.cairn.resolve()), "check", *shlex.split(check.options), "--time", str(limit),
               "--memory", f"{args.memory}M", "-I", str(model.parent), "--quiet", "--json", "-"]
    seconds, status, output = commands.timed(command, model, limit + 30)
    answer = commands.answer_in(output)
    if status not in (0, 1, 3) or answer is None:
        sys.exit(f"{check}: status {status}\n{output[:1000]}")
    verdict = answer["verdict"] if hard.count_undecided(answer) == 0 else "inconclusive"
    return Run(verdict, seconds, answer["cpu"]["critical_path"] or seconds, sum(answer["cpu"]["seconds"].values()))


def describe(ratios: list[float]) -> str:
    return f"{statistics.geometric_mean(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f})" if ratios else ""


def table_of(real: dict[hard.Check, Run], estimates: dict[int, dict[hard.Check, Run]]) -> str:
    lines = ["| Cores | Checks | Time over that on two real cores | Over the estimate for two | Busy if undecided |",
             "| ---: | ---: | ---: | ---: | --- |"]
    two = {check: run for check, run in estimates.get(2, {}).items() if run.is_decided()}
    for cores, runs in estimates.items():
        paths = {check: run.path for check, run in runs.items() if run.is_decided() and real[check].is_decided()}
        over_real = describe([path / real[check].seconds for check, path in paths.items()])
        over_two = describe([path / two[check].path for check, path in paths.items() if check in two])
        busy = ", ".join(f"{check.model_name()} {run.cpu / run.path:.1f}" for check, run in runs.items()
                         if not real[check].is_decided())
        lines.append(f"| {cores} | {len(paths)} | {over_real} | {over_two} | {busy} |")
    return "\n".join(lines)


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--cairn", type=Path, default="build/cairn")
    parser.add_argument("--cores", type=int, action="append", help="may be repeated (default 2, 4, 16 and 64)")
    parser.add_argument("--seconds", type=int, default=20, help="limit for a check on two real cores")
    parser.add_argument("--memory", type=hard.megabytes, default="8G", help="for each (default %(default)s)")
    parser.add_argument("--tsv", type=Path, help="gets a line after each run")
    parser.add_argument("models", nargs="*", help="parts of file names or options")
    return parser.parse_args()


def main() -> int:
    args = parse_arguments()
    if len(os.sched_getaffinity(0)) < 2:
        sys.exit("error: this needs two cores")
    checks = [check for check in [*hard.read_checks("hard"), *hard.read_checks("large"), FIVE]
              if any(word in f"{check.file} {check.options}" for word in args.models or [""])]
    real: dict[hard.Check, Run] = {}
    estimates: dict[int, dict[hard.Check, Run]] = {cores: {} for cores in args.cores or [2, 4, 16, 64]}
    with open(args.tsv or os.devnull, "w", encoding="utf-8") as tsv:
        def write(*cells: object) -> None:
            for file in (sys.stdout, tsv):
                print(*(f"{cell:.2f}" if isinstance(cell, float) else cell for cell in cells),
                      sep="\t", file=file, flush=True)

        write("model", "options", "planned", "real", *Run._fields)
        for check in checks:
            public.require(f"models/{check.file}")
            real[check] = measure(args, check, 2, 2, args.seconds)
            write(check.file, check.options, 2, 2, *real[check])
            for cores, runs in estimates.items() if real[check].seconds > LONG_SECONDS else []:
                used = 1 if cores == 2 else 2
                limit = args.seconds * min(cores / used, MOST_SLOWDOWN if real[check].is_decided() else 2)
                runs[check] = measure(args, check, cores, used, limit)
                write(check.file, check.options, cores, used, *runs[check])
                if {runs[check].verdict, real[check].verdict} == hard.VERDICTS:
                    sys.exit(f"{check}: the verdicts contradict each other")
    print(f"\n{table_of(real, estimates)}")
    return 0


if __name__ == "__main__":
    sys.exit(main())
