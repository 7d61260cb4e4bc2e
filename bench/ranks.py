#!/usr/bin/env python3
"""The plain command on two ranks of one host against two threads, and the cost of a message over TCP.

    bench/ranks.py [--cairn PROGRAM] [--seconds N] [--tsv FILE] [--message-tsv FILE] [MODEL...]

The checks are those of hard.py that two threads decide within the limit. The launcher's start is the time that it adds
to the check of a tiny model. A message's cost is the time of a round in a chain of states, where each of two ranks
sends the other one message; it is given in events of a wide search without reduction. The machine should be idle.
"""
import argparse
import os
import shlex
import statistics
import sys
import tempfile
from pathlib import Path
from typing import Any

import commands
import hard
import public

OVER_TCP = ["--mca", "btl", "self,tcp", "--mca", "pml", "ob1"]
TINY = "init { skip }\n"
CHAIN = "int n; active proctype p() { end: do :: d_step { n < 20000; n++ } od }\n"
WIDE = "byte a, b, c; active proctype p() { do :: a = (a + 1) % 150 :: b = (b + 1) % 150 :: c = (c + 1) % 150 od }\n"


def check(args: argparse.Namespace, launcher: list[str], model: Path, options: list[str],
          limit: float) -> tuple[float, dict[str, Any]]:
    command = [*launcher, str(args.cairn.resolve()), "check", *options, *["--mpi"] * bool(launcher),
               "--time", str(limit), "-I", str(model.parent), "--quiet", "--json", "-"]
    seconds, status, output = commands.timed(command, model, limit + 30)
    answer = commands.answer_in(output)
    if status not in (0, 1, 3) or answer is None:
        sys.exit(f"{model} {options}: status {status}\n{output[:1000]}")
    return seconds, answer


def check_text(args: argparse.Namespace, launcher: list[str], text: str,
               options: list[str]) -> tuple[float, dict[str, Any]]:
    """The fastest of three runs."""
    with tempfile.TemporaryDirectory() as folder:
        model = Path(folder, "m.pml")
        model.write_text(text, encoding="utf-8")
        return min((check(args, launcher, model, options, 60) for _ in range(3)), key=lambda run: run[0])


def print_message_cost(args: argparse.Namespace) -> None:
    chain = check_text(args, commands.MPIRUN + OVER_TCP, CHAIN, ["--plan", "none"])[1]
    wide = check_text(args, [], WIDE, ["--plan", "none", "--order", "bfs", "--threads", "1"])[1]
    message = chain["seconds"]["search"] / chain["parallel"]["rounds"]
    event = wide["seconds"]["search"] / wide["events"]
    print(f"a message over TCP takes {message * 1e6:.1f} µs, as long as {message / event:.0f} events")
    if args.message_tsv is not None:
        args.message_tsv.write_text(f"message_us\tevent_us\n{message * 1e6:.1f}\t{event * 1e6:.4f}\n", encoding="utf-8")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--cairn", type=Path, default="build/cairn")
    parser.add_argument("--seconds", type=int, default=20, help="limit for a check on two threads")
    parser.add_argument("--tsv", type=Path, help="gets a line after each check")
    parser.add_argument("--message-tsv", type=Path, help="gets the cost of a message")
    parser.add_argument("models", nargs="*", help="parts of file names or options")
    args = parser.parse_args()
    print_message_cost(args)
    starts = {}  # Open MPI takes longer to end after a violation
    for verdict, text in ("verified", TINY), ("violated", TINY.replace("skip", "false")):
        starts[verdict] = check_text(args, commands.MPIRUN, text, [])[0] - check_text(args, [], text, [])[0]
        print(f"the launcher adds {starts[verdict]:.2f} s to a tiny model that is {verdict}")
    ratios = []
    with open(args.tsv or os.devnull, "w", encoding="utf-8") as tsv:
        print("model", "options", "verdict", "threads", "ranks", "launcher", sep="\t", file=tsv)
        for row in [*hard.read_checks("hard"), *hard.read_checks("large")]:
            if not any(word in f"{row.file} {row.options}" for word in args.models or [""]):
                continue
            public.require(f"models/{row.file}")
            model, options = (public.SHARED / "models" / row.file).resolve(), shlex.split(row.options)
            threads, alone = check(args, [], model, options, args.seconds)
            if hard.count_undecided(alone) > 0 or threads >= args.seconds:
                continue
            ranks, answer = check(args, commands.MPIRUN, model, options, 3 * args.seconds)
            if answer["verdict"] != alone["verdict"]:
                sys.exit(f"{row}: {answer['verdict']} on ranks, but {alone['verdict']} on threads")
            start = starts[alone["verdict"]]
            ratios.append(ranks / (threads + start))
            for file in sys.stdout, tsv:
                print(row.file, row.options, alone["verdict"], *(f"{x:.2f}" for x in (threads, ranks, start)),
                      sep="\t", file=file, flush=True)
    if ratios:
        print(f"{len(ratios)} checks: two ranks take {statistics.geometric_mean(ratios):.2f} ({min(ratios):.2f} to "
              f"{max(ratios):.2f}) of the time of two threads and the launcher")
    return 0


if __name__ == "__main__":
    sys.exit(main())
