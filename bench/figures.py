#!/usr/bin/env python3
"""Measures the figures of the READMEs and of the manual, and writes their tables.

    bench/figures.py [--cairn PROGRAM] [--folder FOLDER] [BENCHMARK...]
    bench/figures.py --tables | --check

The line below each table names its benchmark. Without a name all run in turn, for up to three hours. They need an idle
machine with two cores or more. The checkout must have no changes, because every file of results names the commit.
Results collect in FOLDER (build/figures), so an interrupted run continues. They replace those in bench/results only
when all are there.

--tables only writes the tables from bench/results, and --check fails if that would change a page.
"""
import argparse
import datetime
import json
import os
import platform
import re
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import NamedTuple

import commands
import figure_tables
import public

RESULTS = public.ROOT / "bench/results"
PAGES = [public.ROOT / name
         for name in ("README.md", "bench/README.md", figure_tables.PAGE, "docs/background/results.md")]
FENCES_MODEL, FENCES_RUNS = "field/qemu/tcg-exclusive.promela", 3
LEAST_PAN_SECONDS = 0.2  # pan reports its time in hundredths of a second
# Of these checks, scaling.py leaves out those that two cores decide too soon for an estimate.
SCALING_CHECKS = ["qrcu-3-3", "ydb-queue", "agnocast", "wake_workers", "ertms", "quepaxa", "liveness4"]


class Run(NamedTuple):
    cairn: Path
    folder: Path  # for the files of one benchmark

    def script(self, name: str, *arguments: str) -> None:
        command = [sys.executable, str(public.ROOT / name), "--cairn", str(self.cairn), *arguments]
        if subprocess.run(command, cwd=self.folder, stdin=subprocess.DEVNULL, check=False).returncode != 0:
            sys.exit(f"error: {name} has failed; the same command continues with it")

    def write(self, name: str, rows: Iterable[Iterable[object]]) -> None:
        lines = ("\t".join(f"{cell:.4g}" if isinstance(cell, float) else str(cell) for cell in row) for row in rows)
        (self.folder / name).write_text("\n".join(lines) + "\n", encoding="utf-8")


def promela(run: Run) -> None:
    run.script("bench/promela.py", "--json", "promela.json")
    measured = json.loads((run.folder / "promela.json").read_text(encoding="utf-8"))
    if left_out := [row["model"] for row in measured["search"] if "left_out" in row]:
        sys.exit(f"error: bench/promela.py has left out {', '.join(left_out)}")
    searches = [(row["model"], search, row[search]) for row in measured["search"] for search in ("spin", "bfs", "dfs")
                if row["spin"]["seconds"] >= LEAST_PAN_SECONDS]
    run.write("speed-promela.tsv", [
        ("model", "search", "states", "events", "seconds", "bytes_per_state"),
        *((model, search, r["states"], r["events"], r["seconds"], r["bytes_per_state"])
          for model, search, r in searches)])
    run.write("time-to-verdict.tsv", [
        ("model", "states", "cairn_wall_s", "cairn_cpu_s", "spin_wall_s", "spin_cpu_s"),
        *((row["model"], row["states"], *row["cairn"], *row["spin"]) for row in measured["verdict"])])


def fences(run: Run) -> None:
    command = [str(run.cairn), "check", "--memory-model", "tso", "--find-fences", "--quiet", "--json", "-",
               "--ghost", "done_cpu,in_cpu,done_exclusive,in_exclusive", "--locked", "all"]
    rows: list[tuple[object, ...]] = [("model", "fences", "seconds")]
    for _ in range(FENCES_RUNS):
        seconds, _, output = commands.timed(command, Path(public.promela(FENCES_MODEL)), 120)
        answer = commands.answer_in(output)
        if answer is None or answer["verdict"] != "verified":
            sys.exit(f"error: --find-fences has not proved {FENCES_MODEL}\n{output[:1000]}")
        rows.append((FENCES_MODEL, len(answer["fences"]), seconds))
    run.write("fences.tsv", rows)


# Each writes TSV files into the folder of its run. The shortest come first, so that a broken setup shows soon.
BENCHMARKS: dict[str, Callable[[Run], None]] = {
    "fences": fences,
    "refinement": lambda run: run.script("bench/proofs.py", "--tsv", "refinement.tsv", "refinement"),
    "symmetry": lambda run: run.script("bench/proofs.py", "--tsv", "symmetry.tsv", "symmetry"),
    "deep-errors": lambda run: run.script("bench/deep_errors.py", "--tsv", "deep-errors.tsv"),
    "nets": lambda run: run.script("tests/pnml/contest.py", "--only", "large", "--tsv", "contest.tsv"),
    "plan": lambda run: run.script("bench/plan.py", "--tsv", "plan.tsv"),
    "promela": promela,
    "ranks": lambda run: run.script("bench/ranks.py", "--seconds", "5", "--tsv", "ranks.tsv",
                                    "--message-tsv", "ranks-message.tsv"),
    "threads": lambda run: run.script("bench/threads.py", "--repeat", "1", "--folder", ".", "speed", "ranks", "spin"),
    "event-rate": lambda run: run.script("bench/event_rate.py", "--mode", "plan", "--tsv", "event-rate.tsv"),
    "scaling": lambda run: run.script("bench/scaling.py", "--seconds", "15", "--memory", "16G", "--tsv", "scaling.tsv",
                                      "--cores", "2", "--cores", "4", "--cores", "16", *SCALING_CHECKS),
    "full-memory": lambda run: run.script("bench/full_memory.py", "--tsv", "full-memory.tsv"),
    "disk-cycles": lambda run: run.script("bench/disk_cycles.py", "--tsv", "disk-cycles.tsv"),
    "least-memory": lambda run: run.script("bench/least_memory.py", "--tsv", "least-memory.tsv", "--folder",
                                           "../../least-memory-runs"),
    "hard": lambda run: run.script("bench/hard.py", "--tsv", "hard.tsv"),
}


def output_of(*command: str) -> str:
    return subprocess.run(command, cwd=public.ROOT, capture_output=True, text=True, check=True).stdout.strip()


def conditions() -> str:
    """The commit, the machine and the other programs."""
    if output_of("git", "status", "--porcelain"):
        sys.exit("error: the figures name a commit: commit your changes first")
    processor = re.search(r"^model name\s*: (.*)", Path("/proc/cpuinfo").read_text(encoding="utf-8"), re.MULTILINE)
    memory = os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES") / 2**30
    return (f"commit {output_of('git', 'rev-parse', '--short=8', 'HEAD')}; "
            f"{processor[1] if processor else platform.machine()}, {len(os.sched_getaffinity(0))} cores, "
            f"{memory:.0f} GiB, {platform.system()}; Spin {output_of('spin', '-V').split()[2]}, "
            f"gcc {output_of('gcc', '-dumpfullversion')}")


def measure(cairn: Path, folder: Path, names: list[str]) -> None:
    public.require()
    public.require_spin()
    head = conditions()
    folder /= re.sub(r"\W+", "-", head)
    folder.mkdir(parents=True, exist_ok=True)
    for name in names:
        if (folder / name).exists():
            continue
        print(f"== {name}", flush=True)
        with tempfile.TemporaryDirectory(dir=folder) as unfinished:
            run = Run(cairn, Path(unfinished, name))
            run.folder.mkdir()
            BENCHMARKS[name](run)
            run.folder.rename(folder / name)
    for name, file in ((name, file) for name in names for file in (folder / name).glob("*.tsv")):
        text = f"{figure_tables.HEAD}{name}: {datetime.date.today()}; {head}\n{file.read_text(encoding='utf-8')}"
        (RESULTS / file.name).write_text(text, encoding="utf-8")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--cairn", type=Path, default="build/cairn")
    parser.add_argument("--folder", type=Path, default="build/figures")
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--tables", action="store_true")
    mode.add_argument("--check", action="store_true")
    parser.add_argument("names", nargs="*", metavar="BENCHMARK", help=", ".join(BENCHMARKS))
    args = parser.parse_args()
    if unknown := [name for name in args.names if name not in BENCHMARKS]:
        parser.error(f"there is no benchmark {unknown[0]}; choose from {', '.join(BENCHMARKS)}")
    if not args.tables and not args.check:
        measure(args.cairn.resolve(), args.folder.resolve(), args.names or list(BENCHMARKS))
    results = figure_tables.Results(RESULTS)
    filled = {page: figure_tables.fill(page.read_text(encoding="utf-8"), results) for page in PAGES}
    for page, text in filled.items():
        if text == page.read_text(encoding="utf-8"):
            continue
        if args.check:
            sys.exit(f"error: the tables of {page} differ from bench/results: run bench/figures.py --tables")
        page.write_text(text, encoding="utf-8")


if __name__ == "__main__":
    main()
