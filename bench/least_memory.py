#!/usr/bin/env python3
"""The least memory in which each method finishes each model, with the disk and the time that it then takes.

    bench/least_memory.py [--cairn PROGRAM] [--jobs N] [--tsv FILE] [--folder FOLDER] [MODEL...]

The search for each limit begins at the stored result, and all take over an hour of CPU time. With --folder, the runs
of a program are kept there, so that an interrupted benchmark continues.
"""
import argparse
import hashlib
import json
import os
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

import public

STORED = public.ROOT / "bench/results/least-memory.tsv"
BUDGETS = [12, 16, 24, 32, 48, 64, 96, 128, 192, 256, 384]  # MiB
SECONDS, VISITS_PER_STATE = 150, 3  # limits of one run
COVERAGE = 0.99  # at which a lossy search counts as finished


class Model(NamedTuple):
    source: str  # a public model, or the arguments of models/nets.py
    states: int  # as BEEM, Spin or the formula in models/nets.py count them


MODELS = {
    "at.4": Model("dve/at.4.dve", 6_597_245),
    "brp2.6": Model("dve/brp2.6.dve", 5_742_313),
    "lifts.7": Model("dve/lifts.7.dve", 5_126_781),
    "lup.4": Model("dve/lup.4.dve", 7_479_540),
    "pgm_protocol.9": Model("dve/pgm_protocol.9.dve", 7_653_011),
    "rether.6": Model("dve/rether.6.dve", 5_919_694),
    "train-gate.6": Model("dve/train-gate.6.dve", 5_904_140),
    "elevator": Model("promela/field/learning/elevator.pml", 8_075_957),
    "leader": Model("promela/spin/LTL/leader.pml", 5_422_354),
    "schedulers": Model("schedulers 19", 10_485_761),
    "database": Model("database 12", 2_125_766),
}

# The options that each method is tried with. A later choice counts only if it needs less memory.
METHODS = {
    "`tree`": ["--store tree"],
    "`sorted`": ["--store sorted"],
    "reductions": ["--store tree --reduce por,merge"],
    "collapse": ["--store collapse"],
    "automaton": ["--store automaton", "--store automaton --order dfs"],
    "hash compaction": ["--store compact:32 --no-parents", "--store compact:36 --no-parents",
                        "--store compact:32 --order dfs"],
    "bitstate": ["--store bitstate --no-parents", "--store bitstate:5,12M --no-parents",
                 "--store bitstate:4,8M --order dfs"],
    "ComBack": ["--store comback", "--store comback --forget cache"],
    "caching": ["--forget cache --reduce edge-lean", "--forget cache",
                "--forget cache --order dfs --reduce edge-lean,chain",
                "--forget cache --order dfs --reduce edge-lean,chain --store full"],
    "sweep-line": ["--forget sweep-line --progress auto:2", "--forget sweep-line --progress auto:0"],
    "pseudo-root": ["--forget pseudo-root"],
    "edge-lean": ["--store tree --order dfs --reduce edge-lean"],
}


class Run(NamedTuple):
    options: str
    mib: int
    end: str  # "finished", or what was short: "memory" or "time"
    reached: int
    visited: int
    peak_stored: int
    disk: int
    peak_resident: int
    cpu_seconds: float


def model_words(model: Model, folder: Path) -> list[str]:
    if "/" not in model.source:
        net = subprocess.check_output([sys.executable, str(public.ROOT / "models/nets.py"), *model.source.split()])
        (folder / "net.pnml").write_bytes(net)
        return ["net.pnml", "--no-deadlock"]
    public.require(f"models/{model.source}")
    path = str(public.SHARED / "models" / model.source)
    return [path, "--claim", "none"] if path.endswith(".pml") else [path]


def run_once(cairn: Path, model: Model, options: str, mib: int) -> Run:
    """With an empty compiler cache."""
    with tempfile.TemporaryDirectory() as folder:
        command = [str(cairn), "check", *model_words(model, Path(folder)), *options.split(), "--memory", f"{mib}M",
                   "--disk", "1G", "--time", str(SECONDS), "--max-visits", str(VISITS_PER_STATE * model.states),
                   "--quiet", "--json", "answer.json"]
        with subprocess.Popen(command, cwd=folder, env={**os.environ, "XDG_CACHE_HOME": folder},
                              stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
            usage = os.wait4(process.pid, 0)[2]
        answer = json.loads(Path(folder, "answer.json").read_text(encoding="utf-8"))
    if answer["verdict"] == "rejected" and "not enough memory" in answer["reason"]:
        return Run(options, mib, "memory", 0, 0, 0, 0, 0, 0)
    states, memory, guarantee = answer["states"], answer["memory"], answer["guarantee"]
    reached = states["reached"] or 0
    is_short = guarantee == "exact" and "por" not in options and states["visited"] < model.states
    if answer["verdict"] not in ("verified", "inconclusive") or is_short:
        sys.exit(f"error: {' '.join(command)}: {answer['verdict']} with {reached} states")
    is_finished = guarantee == "exact" or (guarantee == "probable" and reached >= COVERAGE * model.states)
    end = "finished" if is_finished else "time" if "time" in (answer["limit"] or "") else "memory"
    return Run(options, mib, end, reached, states["visited"], states["peak_stored"], memory["disk"],
               memory["peak_resident"], round(usage.ru_utime + usage.ru_stime, 2))


class Bench(NamedTuple):
    cairn: Path
    folder: Path  # of the runs so far

    def run(self, model: Model, options: str, step: int) -> Run:
        file = self.folder / f"{Path(model.source).name} {options} {BUDGETS[step]}.json"
        if not file.exists():
            file.write_text(json.dumps(run_once(self.cairn, model, options, BUDGETS[step])), encoding="utf-8")
        return Run(*json.loads(file.read_text(encoding="utf-8")))

    def attempt(self, model: Model, choices: list[str], step: int) -> Run:
        """The run of the first choice that finishes, or else of the last."""
        for options in choices:
            if (run := self.run(model, options, step)).end == "finished":
                break
        return run

    def least(self, model: Model, choices: list[str], step: int) -> Run:
        """A run that has finished, where no choice does with the next smaller budget; or else a failed one."""
        while (best := self.attempt(model, choices, step)).end != "finished":
            if step + 1 == len(BUDGETS):
                return best
            step += 1
        while step > 0 and (smaller := self.attempt(model, choices, step - 1)).end == "finished":
            best, step = smaller, step - 1
        return best

    def line(self, cell: tuple[str, str]) -> str:
        stored = (BUDGETS.index(int(row["mib"])) for row in public.rows_of(STORED)
                  if (row["model"], row["method"]) == cell)
        text = "\t".join(map(str, [*cell, *self.least(MODELS[cell[0]], METHODS[cell[1]], next(stored, 0))]))
        print(text, flush=True)
        return text


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--cairn", type=Path, default="build/cairn")
    parser.add_argument("--jobs", type=int, default=2)
    parser.add_argument("--tsv", type=Path)
    parser.add_argument("--folder", type=Path)
    parser.add_argument("models", nargs="*", default=list(MODELS))
    args = parser.parse_args()
    if not set(args.models) <= set(MODELS):
        parser.error(f"the models are {', '.join(MODELS)}")
    public.require()
    with tempfile.TemporaryDirectory() as scratch, ThreadPoolExecutor(args.jobs) as pool:
        folder = (args.folder or Path(scratch)) / hashlib.sha256(args.cairn.read_bytes()).hexdigest()[:16]
        folder.mkdir(parents=True, exist_ok=True)
        cells = [(model, method) for model in args.models for method in METHODS]
        lines = list(pool.map(Bench(args.cairn.resolve(), folder).line, cells))
    if args.tsv:
        args.tsv.write_text("\n".join(["\t".join(["model", "method", *Run._fields]), *lines, ""]), encoding="utf-8")


if __name__ == "__main__":
    main()
