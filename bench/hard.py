#!/usr/bin/env python3
"""The plain command on large real models, on one and two cores, beside `spin -run -O2`.

    bench/hard.py [--cairn PROGRAM] [--seconds N] [--engine NAME] [--only TOOL] [--tsv FILE] [MODEL...]

The models are the rows of $CAIRN_SHARED/reference/hard.tsv, and ten more that take seconds. Every command has a time
limit and an empty compiler cache, and is timed by the wall clock, so the machine should be idle. Cairn's rate is the
events of all its searches over the whole command; pan's is its transitions over its search alone. Cairn's bytes per
state include the hash index, and pan's do not. A verdict that contradicts a known one, or another tool's, fails the
benchmark.
"""
import argparse
import json
import os
import re
import shlex
import statistics
import sys
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

import commands
import public

TOOLS = ("one", "two", "pan")
SAFETY, NO_ENDS = "--claim none", "--claim none --no-deadlock"
MORE_MODELS = {
    "beem/at.4.pm": SAFETY, "beem/cambridge.6.pm": NO_ENDS, "beem/driving_phils.3.pm": NO_ENDS,
    "beem/elevator_planning.2.pm": NO_ENDS, "beem/extinction.4.pm": NO_ENDS, "beem/lamport_nonatomic.5.pm": SAFETY,
    "case-studies/Tests/peterson5": SAFETY, "case-studies/fluke/src/test/basic/interposer.pr": SAFETY,
    "case-studies/plc/plc.prm": SAFETY, "field/llafuente-db/ltl.sgc.prm": SAFETY}
# This model has an invalid end state, in Spin too. Its published verdict can only be about the other errors.
MORE_OPTIONS = {"hard/awkernel-preemptive/preemptive.pml": " --no-deadlock"}
# Below this time, a command's rate and bytes say little about its search.
LARGE_SECONDS = 1.0


class Result(NamedTuple):
    verdict: str
    seconds: float
    states: int
    rate: float  # events a second
    size: float  # bytes per stored state
    engine: str = "explicit"
    resident: int = 0  # bytes at most


def run_cairn(args: argparse.Namespace, model: Path, options: list[str], cores: int) -> Result:
    cpus = ",".join(map(str, sorted(os.sched_getaffinity(0))[:cores]))
    command = ["taskset", "-c", cpus, str(Path(args.cairn).resolve()), "check", *options, "--time", str(args.seconds),
               *([] if model.suffix in (".dve", ".pnml") else ["-I", str(model.parent)]), "--quiet", "--json", "-"]
    seconds, status, output = commands.timed(command, model, 2 * args.seconds + 60)
    if status not in (0, 1, 3):
        sys.exit(f"{model}: status {status}\n{output}")
    answer = json.JSONDecoder().raw_decode(output, output.index('{\n  "format"'))[0]
    states = int(answer["states"].get("digits") or answer["states"]["stored"] or 0)
    return Result(answer["verdict"], seconds, states, answer["totals"]["events"] / seconds,
                  answer["memory"]["bytes_per_state"] or 0, answer.get("engine") or "",
                  answer["memory"]["peak_resident"])


def run_spin(args: argparse.Namespace, model: Path, options: list[str]) -> Result:
    """Spin checks safety alone, which is the first of Cairn's searches too."""
    command = ["spin", f"-E-I{model.parent}", *(option for option in options if option.startswith("-D")), "-run", "-O2",
               "-DNOCLAIM", "-DSAFETY", "-DVECTORSZ=4096", "-m2000000", "-n",
               *(["-E"] if "--no-deadlock" in options else [])]
    seconds, _, output = commands.timed(command, model, args.seconds)

    def figure(pattern: str) -> float:
        found = re.search(pattern.replace("#", r"([0-9.e+]+)"), output)
        return 0 if found is None else float(found[1])

    verdict = {0: "verified", 1: "violated", None: "inconclusive"}[commands.spin_status(output)]
    states, search = figure("# states, stored"), figure("elapsed time # seconds")
    return Result(verdict, seconds, int(states), figure("# transitions") / search if search > 0 else 0,
                  figure(r"#\s+actual memory usage for states") * 2**20 / max(states, 1))


def speed_up(results: dict[str, Result]) -> float:
    """Of two cores over one: by the time to the verdict, or else by the rate."""
    one, two = results["one"], results["two"]
    return two.rate / one.rate if "inconclusive" in (one.verdict, two.verdict) else one.seconds / two.seconds


def summarise(measured: dict[str, dict[str, Result]]) -> None:
    def line(title: str, tools: tuple[str, ...], ratio: Callable[[dict[str, Result]], float]) -> None:
        ratios = {name: ratio(results) for name, results in measured.items()
                  if all(tool in results and results[tool].rate > 0 for tool in tools)
                  and results[tools[0]].seconds >= LARGE_SECONDS}
        if ratios:
            low, high = min(ratios, key=ratios.__getitem__), max(ratios, key=ratios.__getitem__)
            print(f"{title}: {statistics.geometric_mean(ratios.values()):.2f} in the mean of {len(ratios)}, "
                  f"from {ratios[low]:.2f} ({low}) to {ratios[high]:.2f} ({high})")

    line("two cores over one", ("one", "two"), speed_up)
    line("events a second on one core over pan's", ("one", "pan"), lambda r: r["one"].rate / r["pan"].rate)
    line("bytes per state over pan's", ("two", "pan"), lambda r: r["two"].size / r["pan"].size)
    for tool in TOOLS:
        verdicts = [results[tool].verdict for results in measured.values() if tool in results]
        if verdicts:
            print(f"{tool}: {sum(verdict != 'inconclusive' for verdict in verdicts)} of {len(verdicts)} decided")
    for name, results in measured.items():
        if "two" in results and "pan" in results and results["pan"].verdict != "inconclusive" and (
                results["two"].verdict == "inconclusive" or results["two"].seconds > results["pan"].seconds):
            print(f"slower than Spin: {name}")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--cairn", default="build/cairn")
    parser.add_argument("--seconds", type=int, default=60, help="limit for one command")
    parser.add_argument("--only", choices=TOOLS, action="append", help="run only this; may be repeated")
    parser.add_argument("--engine", help="keep Cairn to this engine")
    parser.add_argument("--tsv", type=Path)
    parser.add_argument("models", nargs="*")
    args = parser.parse_args()
    rows = public.table("hard.tsv") + [{"file": f, "options": o, "known": ""} for f, o in MORE_MODELS.items()]
    rows = [row for row in rows if any(name in row["file"] for name in args.models or [""])]
    tools = args.only or TOOLS
    if not rows:
        sys.exit("no model has such a name")
    if "two" in tools and len(os.sched_getaffinity(0)) < 2:
        sys.exit("error: this needs two cores; choose the other runs with --only")
    if "pan" in tools:
        public.require_spin()
    lines, contradictions = ["model\ttool\tverdict\tseconds\tstates\tevents_per_second\tbytes_per_state"], []
    measured: dict[str, dict[str, Result]] = {}
    print(lines[0])
    for row in rows:
        model = Path(public.promela(row["file"])).resolve()
        options = shlex.split(row["options"] + MORE_OPTIONS.get(row["file"], ""))
        options += ["--engine", args.engine] if args.engine else []
        results = measured[row["file"]] = {}
        for tool in tools:
            r = results[tool] = (run_spin(args, model, options) if tool == "pan"
                                 else run_cairn(args, model, options, 1 + TOOLS.index(tool)))
            lines.append(f"{row['file']}\t{tool}\t{r.verdict}\t{r.seconds:.1f}\t{r.states}\t{r.rate:.0f}\t{r.size:.0f}")
            print(lines[-1], flush=True)
        if {"verified", "violated"} <= {row["known"].partition(":")[0], *(r.verdict for r in results.values())}:
            contradictions.append(f"{row['file']}: the verdicts contradict each other, or the known one")
    if args.tsv is not None:
        args.tsv.write_text("\n".join(lines) + "\n")
    summarise(measured)
    for contradiction in contradictions:
        print(contradiction)
    return 1 if contradictions else 0


if __name__ == "__main__":
    sys.exit(main())
