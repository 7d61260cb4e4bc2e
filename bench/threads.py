#!/usr/bin/env python3
"""The parallel search, compared with the sequential one and with Spin's multi-core modes.

    bench/threads.py [--cairn PROGRAM] [--repeat N] [--folder DIR] [TABLE...]

Each table is printed, and written to DIR/threads-TABLE.tsv. Without a name, `speed`, `overhead` and `spin` are made.

    speed     one thread against two, with `full`, `tree` and --reduce auto
    overhead  models with narrow levels, and more threads than cores
    spin      two threads against pan with -DBFS_PAR and -DNCORE=2, without reductions or compile times
    ranks     one process against two MPI ranks
    memory    `tree` in 1 and 16 partitions
    scaling   balance, rounds and bytes per event in 16 and 64 partitions, which do not depend on the cores
    caching   the smallest cache, in steps of 2 % of the states, with which one and four workers finish within five
              visits per state

Times are wall-clock seconds of the search, the best of N runs that alternate between the variants. A count that
differs between exact unreduced searches fails the benchmark.
"""
import argparse
import json
import re
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import public
from commands import MPIRUN

LARGE = ("at.4", "bopdp.5", "elevator2.3", "iprotocol.4", "lifts.7", "lup.4", "needham.4", "rether.6", "train-gate.6")
REDUCED = ("bakery.6", "elevator2.3", "iprotocol.5")
HUGE = ("at.5", "szymanski.5", "lamport.7")
PROMELA = ("at.4", "iprotocol.4", "szymanski.4")
CACHED = ("at.2", "bakery.4", "bopdp.2", "firewire_tree.4", "gear.2", "iprotocol.2", "lamport_nonatomic.3",
          "needham.3", "peterson.3", "plc.2")
SPIN_MODES = {"BFS_PAR": (["-DBFS_PAR"], ["-u2", "-w26"]),
              "NCORE": (["-DNCORE=2", "-DMEMLIM=8192", "-DVMAX=512"], ["-w26", "-m10000000"])}
SPIN_SECONDS = 40

Row = dict[str, str | float | int]
Report = dict[str, Any]


class Bench:
    def __init__(self, cairn: str, repeat: int) -> None:
        self.cairn = str(Path(cairn).resolve())
        self.repeat = repeat

    def run(self, model: Path, options: list[str], before: tuple[str, ...] = ()) -> Report:
        command = [*before, self.cairn, "check", str(model), "--plan", "none", "--compiler", "cc",
                   "--json", "-", "--quiet", *options]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        if done.returncode != 0 and not (done.returncode == 3 and "--forget" in options):
            sys.exit(f"{' '.join(command)}: exit status {done.returncode}\n{done.stderr}")
        report: Report = json.loads(done.stdout)
        return report

    def best(self, model: Path, common: list[str], *variants: list[str]) -> list[Report]:
        """The fastest run of each variant; one that begins with `mpirun` names the ranks."""
        def once(variant: list[str]) -> Report:
            if variant[0] == "mpirun":
                return self.run(model, [*common, "--mpi"], tuple(variant))
            return self.run(model, common + variant)

        runs = [[once(variant) for variant in variants] for _ in range(self.repeat)]
        if "--reduce" not in common and len({(states(r), r["events"]) for turn in runs for r in turn}) != 1:
            sys.exit(f"{model}: the counts differ")
        return [min(column, key=seconds) for column in zip(*runs)]


def dve(name: str) -> Path:
    public.require(f"models/dve/{name}.dve")
    return public.SHARED / f"models/dve/{name}.dve"


def seconds(report: Report) -> float:
    return float(report["seconds"]["search"])


def states(report: Report) -> int:
    return int(report["states"]["stored"])


def threads(n: int) -> list[str]:
    return ["--threads", str(n)]


def compare(name: str, method: str, one: Report, many: Report) -> Row:
    return {"model": name, "method": method, "states": states(one), "parallel_states": states(many),
            "one_s": seconds(one), "parallel_s": seconds(many), "ratio": seconds(one) / seconds(many)}


def speed(bench: Bench) -> Iterator[Row]:
    for method in ("--store full", "--store tree"):
        for name in LARGE:
            yield compare(name, method, *bench.best(dve(name), method.split(), threads(1), threads(2)))
    for name in REDUCED:
        model = Path(public.promela(f"beem/{name}.pm"))
        options = ["--reduce", "auto", "--no-deadlock"]
        yield compare(f"{name}.pm", "--reduce auto", *bench.best(model, options, threads(1), threads(2)))


def overhead(bench: Bench) -> Iterator[Row]:
    for name, n in (("plc.3", 2), ("plc.3", 8), ("resistance.1", 2), ("at.4", 8), ("lifts.7", 8)):
        yield compare(name, f"--threads {n}", *bench.best(dve(name), [], threads(1), threads(n)))


def ranks(bench: Bench) -> Iterator[Row]:
    for name in LARGE:
        if name != "iprotocol.4":
            yield compare(name, "2 ranks", *bench.best(dve(name), [], threads(1), MPIRUN))


def pan_seconds(model: Path, defines: list[str], arguments: list[str], expected: int) -> float:
    """pan's own figure for its search. The limit, if it fails, is too slow, or stores under 99 % of the states."""
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["spin", "-a", "-o1", "-o2", "-o3", str(model.resolve())], cwd=folder, check=True,
                       capture_output=True)
        subprocess.run(["cc", "-O2", "-w", "-DSAFETY", "-DNOREDUCE", "-DNOCLAIM", *defines, "-o", "pan", "pan.c"],
                       cwd=folder, check=True)
        done = subprocess.run(["timeout", "-s", "INT", "-k", "5", str(SPIN_SECONDS), "./pan", "-E", "-n", *arguments],
                              cwd=folder, check=False, capture_output=True, text=True, errors="replace")
    stored = re.search(r"([\d.e+]+) states, stored", done.stdout)
    taken = re.search(r"elapsed time (\S+) seconds", done.stdout)
    if stored is None or taken is None or float(stored[1]) < 0.99 * expected:
        return SPIN_SECONDS
    return float(taken[1])


def spin(bench: Bench) -> Iterator[Row]:
    public.require_spin()
    for name in PROMELA:
        model = Path(public.promela(f"beem/{name}.pm"))
        [ours] = bench.best(model, ["--no-deadlock"], threads(2))
        theirs = {f"{mode}_s": pan_seconds(model, *how, states(ours)) for mode, how in SPIN_MODES.items()}
        if min(theirs.values()) >= SPIN_SECONDS:
            print(f"SKIP {name}: neither of pan's modes has finished", flush=True)
            continue
        yield {"model": name, "method": "2 cores", "states": states(ours), "cairn_s": seconds(ours), **theirs,
               "ratio": min(theirs.values()) / seconds(ours)}


def memory(bench: Bench) -> Iterator[Row]:
    for name in HUGE:
        one, many = (bench.run(dve(name), ["--store", "tree", *threads(n)]) for n in (1, 16))
        yield {"model": name, "method": "tree, 16 partitions", "states": states(one),
               "one_resident": one["memory"]["peak_resident"], "many_resident": many["memory"]["peak_resident"],
               "one_store": one["memory"]["store"], "many_store": many["memory"]["store"],
               "ratio": many["memory"]["store"] / one["memory"]["store"]}


def scaling(bench: Bench) -> Iterator[Row]:
    """`ratio` is all work divided by that of each round's busiest partition."""
    for n in (16, 64):
        for name in ("plc.3", "at.4", "elevator2.3", "rether.6", HUGE[0]):
            report = bench.run(dve(name), threads(n))
            team = report["parallel"]
            yield {"model": name, "method": f"{n} partitions", "states": states(report), "events": report["events"],
                   "rounds": team["rounds"], "imbalance": team["largest_partition"] * n / states(report),
                   "bytes_per_event": team["bytes"] / report["events"], "ratio": team["work"] / team["critical_work"]}


def smallest_cache(bench: Bench, model: Path, total: int, scheme: str, workers: int) -> tuple[int, Report]:
    """The percentage and the run."""
    for percent in range(2, 200, 2):
        cache = f"cache,size={total * percent // 100},remote={scheme}"
        report = bench.run(model, ["--forget", cache, "--max-visits", str(5 * total), *threads(workers)])
        if report["verdict"] == "verified":
            return percent, report
    sys.exit(f"{model}: no cache is large enough")


def caching(bench: Bench) -> Iterator[Row]:
    for name in CACHED:
        total = states(bench.run(dve(name), threads(1)))
        one, alone = smallest_cache(bench, dve(name), total, "unref", 1)
        for scheme in ("unref", "pin"):
            four, report = smallest_cache(bench, dve(name), total, scheme, 4)
            yield {"model": name, "method": scheme, "states": total, "one_percent": one, "four_percent": four,
                   "one_visits": alone["states"]["visited"] / total, "four_visits": report["states"]["visited"] / total,
                   "crossed": report["parallel"]["crossed_events"] / report["events"],
                   "rounds": report["parallel"]["rounds"],
                   "speedup": report["parallel"]["work"] / report["parallel"]["critical_work"], "ratio": four / one}


TABLES: dict[str, Callable[[Bench], Iterator[Row]]] = {
    table.__name__: table for table in (speed, overhead, spin, ranks, memory, scaling, caching)}


def show(name: str, bench: Bench, folder: Path) -> None:
    lines: list[str] = []
    ratios: dict[str, list[float]] = {}
    for row in TABLES[name](bench):
        new = [] if lines else ["\t".join(row)]
        new.append("\t".join(f"{value:.3f}" if isinstance(value, float) else str(value) for value in row.values()))
        print("\n".join(new), flush=True)
        lines += new
        ratios.setdefault(str(row["method"]), []).append(float(row["ratio"]))
    (folder / f"threads-{name}.tsv").write_text("\n".join(lines) + "\n")
    for method, values in ratios.items():
        print(f"{name}, {method}: median ratio {statistics.median(values):.2f}")
    print()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--cairn", default="build/cairn")
    parser.add_argument("--repeat", type=int, default=3)
    parser.add_argument("--folder", type=Path, default=Path("build"))
    parser.add_argument("tables", nargs="*", metavar="TABLE")
    args = parser.parse_args()
    for name in args.tables:
        if name not in TABLES:
            parser.error(f"there is no table {name}: choose from {', '.join(TABLES)}")
    public.require("models/dve")
    for name in args.tables or ("speed", "overhead", "spin"):
        show(name, Bench(args.cairn, args.repeat), args.folder)


if __name__ == "__main__":
    main()
