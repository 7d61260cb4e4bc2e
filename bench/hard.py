#!/usr/bin/env python3
"""The plain command on large real models, beside `spin -run -O2` and an earlier Cairn.

    bench/hard.py [--cairn PROGRAM] [--before PROGRAM] [--seconds N] [--only TOOL] [--rows SET] [--tsv FILE] [MODEL...]

The checks are the rows of hard.tsv and large.tsv in tests/tables. Other sets are `symbolic`, the safety of
the models in symbolic.tsv, and `more`, ten that take seconds. The tools are `two` (Cairn on two cores), `one`, `before`
and `pan`. Every command has limits on time and memory and an empty compiler cache, and is timed by the wall clock, so
the machine should be idle. Memory is the peak of Cairn's own process, and the figure that pan reports.

A check is decided only if all its properties are. Spin takes one property in a run, so its runs share the time limit.
A verdict that contradicts a known one, or another tool's, fails the benchmark.
"""
import argparse
import json
import os
import re
import shlex
import statistics
import subprocess
import sys
from pathlib import Path
from typing import Any, NamedTuple

import commands
import public

SAFETY, NO_ENDS = "--claim none", "--claim none --no-deadlock"
MORE_MODELS = {
    "beem/at.4.pm": SAFETY, "beem/cambridge.6.pm": NO_ENDS, "beem/driving_phils.3.pm": NO_ENDS,
    "beem/elevator_planning.2.pm": NO_ENDS, "beem/extinction.4.pm": NO_ENDS, "beem/lamport_nonatomic.5.pm": SAFETY,
    "case-studies/Tests/peterson5": SAFETY, "case-studies/fluke/src/test/basic/interposer.pr": SAFETY,
    "case-studies/plc/plc.prm": SAFETY, "field/llafuente-db/ltl.sgc.prm": SAFETY}
MORE_OPTIONS = {
    # This model has an invalid end state, in Spin too. Its published verdict can only be about the other errors.
    "promela/hard/awkernel-preemptive/preemptive.pml": "--no-deadlock",
    # These have progress labels, which the runs of Spin do not check.
    **dict.fromkeys(["promela/case-studies/Samples/App.F.pftp.pml", "promela/field/distributed-algos/dining.pml",
                     "promela/case-studies/ltsmin-examples/TimingWithoutTimeout9OnTheFlynessShallow.promela"],
                    "--property safety")}
VERDICTS = {"verified", "violated"}
SLOW_SECONDS, SOON_SECONDS = 2, 20
SPIN_REFUSAL = re.compile(r"^spin: .* Error: |^tl_spin: ", re.MULTILINE)
# What pan may lack, the flag that gives it, its first value, and its last.
PAN_LIMITS = [("depth too small", "-m", 2000000, 32000000), ("VECTORSZ", "-DVECTORSZ=", 4096, 65536),
              ("too many processes -- current", "-DNFAIR=", 4, 64)]


class Check(NamedTuple):
    file: str
    options: str
    known: str = ""  # a verdict

    def model_name(self) -> str:
        return "/".join(Path(self.file).parts[-2:]).removeprefix("hard/").removeprefix("large/")

    def __str__(self) -> str:
        return self.model_name() + (f" `{self.options}`" if self.options else "")


class Result(NamedTuple):
    verdict: str
    seconds: float
    megabytes: int = 0
    states: int = 0
    engine: str = ""
    properties: int = 1
    undecided: int = 0  # of the properties

    def is_decided(self) -> bool:
        return self.verdict in VERDICTS and self.undecided == 0

    def outcome(self) -> str:
        if self.verdict in VERDICTS and self.undecided > 0:
            return f"{self.undecided} of {self.properties} undecided"
        return "undecided" if self.verdict == "inconclusive" else self.verdict


Results = dict[str, Result]  # by tool


def read_checks(name: str) -> list[Check]:
    if name == "more":
        return [Check("promela/" + file, options) for file, options in MORE_MODELS.items()]
    checks = [Check(row["file"], "--property safety") if name == "symbolic" else
              Check("promela/" + row["file"], row["options"], row["known"])
              for row in public.table(name + ".tsv")]
    return [check._replace(options=f"{check.options} {MORE_OPTIONS.get(check.file, '')}".strip()) for check in checks]


def verdicts_of(answer: dict[str, Any]) -> list[str]:
    """One for each property in Cairn's JSON."""
    return [part["verdict"] for part in answer.get("claims") or [answer]]


def count_undecided(answer: dict[str, Any]) -> int:
    return sum(verdict not in VERDICTS for verdict in verdicts_of(answer))


def macros_of(options: str) -> list[str]:
    return ["-D" + macro for macro in re.findall(r"-D ?(\S+)", options)]


def run_cairn(args: argparse.Namespace, model: Path, options: str, tool: str) -> Result:
    program = args.before if tool == "before" else args.cairn
    command = [*commands.on_cores(1 if tool == "one" else args.cores), str(program.resolve()), "check",
               *shlex.split(options), "--time", str(args.seconds), "--memory", f"{args.memory}M",
               *(["--engine", args.engine] if args.engine else []),
               *([] if model.suffix in (".dve", ".pnml") else ["-I", str(model.parent)]), "--quiet", "--json", "-"]
    seconds, status, output = commands.timed(command, model, args.seconds + 30)
    answer = commands.answer_in(output)
    if status not in (0, 1, 3) or answer is None:
        print(f"{model}: status {status}\n{output[:1000]}", file=sys.stderr)
        return Result("failed", seconds)
    return Result(answer["verdict"], seconds, round((answer["memory"]["peak_resident"] or 0) / 1e6),
                  int(answer["states"].get("digits") or answer["states"]["stored"] or 0), answer.get("engine") or "",
                  len(verdicts_of(answer)), count_undecided(answer))


def properties_of(args: argparse.Namespace, model: Path, options: str) -> list[str]:
    """The claims that a check asks for, with "none" for safety."""
    if named := re.findall(r"--claim (\S+)", options):
        return named
    if "--property safety" in options:
        return ["none"]
    command = [args.cairn, "info", model, *macros_of(options), "-I", model.parent, "--json", "-"]
    info = json.loads(subprocess.run(command, capture_output=True, check=True).stdout)
    return ["none", *(claim["name"] for claim in info["claim_symmetry"])]


def run_spin(args: argparse.Namespace, model: Path, options: str) -> Result:
    """All properties in turn, until one is not decided."""
    claims = properties_of(args, model, options)
    runs: list[Result] = []
    for claim in claims:
        runs.append(run_pan(args, model, options, claim, args.seconds - sum(run.seconds for run in runs)))
        if not runs[-1].is_decided():
            break
    is_violated = any(run.verdict == "violated" for run in runs)
    return Result("violated" if is_violated else runs[-1].verdict, sum(run.seconds for run in runs),
                  max(run.megabytes for run in runs), max(run.states for run in runs),
                  properties=len(claims), undecided=len(claims) - sum(run.is_decided() for run in runs))


def run_pan(args: argparse.Namespace, model: Path, options: str, claim: str, limit: float) -> Result:
    """A run that has ended for lack of depth or the like is repeated with more, and only the last one counts."""
    command = ["spin", f"-E-I{model.parent}", *macros_of(options), "-run", "-O2", f"-DMEMLIM={args.memory}", "-n",
               *(["-DNOCLAIM", "-DSAFETY"] if claim == "none" else ["-a", "-ltl", claim]),
               *["-f"] * ("--fairness weak" in options), *["-E"] * ("--no-deadlock" in options)]
    limits = {flag: first for _, flag, first, _ in PAN_LIMITS}
    while True:
        seconds, status, output = commands.timed(command + [f"{f}{n}" for f, n in limits.items()], model, limit)
        verdict = {0: "verified", 1: "violated", None: "inconclusive"}[commands.spin_status(output)]
        lacking = [(flag, last) for text, flag, _, last in PAN_LIMITS
                   if text in output and (flag != "-m" or verdict != "violated")]
        is_full = re.search("out of memory|MEMLIM bound", output)
        if not lacking or status is None or is_full or any(limits[flag] >= last for flag, last in lacking):
            break
        limits.update({flag: 4 * limits[flag] for flag, _ in lacking})

    def figure(text: str) -> float:
        found = re.search(r"([0-9.e+]+)\s+" + text, output)
        return 0 if found is None else float(found[1])

    if status is None:
        verdict = "out of time"
    elif is_full:
        verdict = "out of memory"
    elif lacking:
        verdict = "inconclusive"
    elif "errors:" not in output:
        verdict = "refused" if SPIN_REFUSAL.search(output) else "failed"
    return Result(verdict, seconds, round(figure("total actual memory") * 2**20 / 1e6), int(figure("states, stored")))


def table_of(measured: dict[Check, Results]) -> str:
    def figures(r: Result) -> str:
        return " | " if r.verdict == "refused" else f"{r.seconds:.1f} | {r.megabytes or ''}"

    lines = ["| Check | Cairn | Engine | Seconds | MB | Spin | Seconds | MB |",
             "| --- | --- | --- | ---: | ---: | --- | ---: | ---: |"]
    for check, results in measured.items():
        own, pan = results.get("two") or results.get("one"), results.get("pan")
        left = f"{own.outcome()} | {own.engine if own.is_decided() else ''} | {figures(own)}" if own else "| | |"
        right = f"{pan.outcome()} | {figures(pan)}" if pan else "| |"
        lines.append(f"| {check} | {left} | {right} |")
    return "\n".join(lines)


def compare(measured: dict[Check, Results], tool: str, limit: float) -> None:
    """An undecided run counts with the time limit."""
    times = {check: [r.seconds if r.is_decided() else limit for r in (results["two"], results[tool])]
             for check, results in measured.items() if "two" in results and tool in results
             and (results["two"].is_decided() or results[tool].is_decided())}
    if ratios := [own / other for own, other in times.values() if other > SLOW_SECONDS]:
        print(f"time over that of {tool}: {statistics.geometric_mean(ratios):.2f} in the geometric mean of the "
              f"{len(ratios)} checks that take it over {SLOW_SECONDS} s and that either decides")
    for check, (own, other) in times.items():
        if tool == "pan" and own > other and measured[check][tool].is_decided():
            print(f"Spin is sooner: {check}, {other:.1f} s against {own:.1f}")
        elif own > 1.25 * other:
            print(f"over a quarter slower than {tool}: {check}, {own:.1f} s against {other:.1f}")


def summarise(measured: dict[Check, Results], tools: list[str], limit: float) -> None:
    for tool in tools:
        for language in sorted({check.file.partition("/")[0] for check in measured}):
            runs = [rs[tool] for check, rs in measured.items() if tool in rs and check.file.startswith(language)]
            times = [r.seconds for r in runs if r.is_decided()]
            print(f"{tool}, {language}: {len(times)} of {len(runs)} decided, "
                  f"{sum(time <= SOON_SECONDS for time in times)} within {SOON_SECONDS} s")
        if tool != "two":
            compare(measured, tool, limit)


def is_wrong(check: Check, results: Results) -> bool:
    verdicts = {r.verdict for tool, r in results.items() if (tool, r.verdict) != ("before", "failed")}
    return "failed" in verdicts or VERDICTS <= verdicts | {check.known}


def megabytes(size: str) -> int:
    found = re.fullmatch(r"([0-9.]+)([KMGT]?)(?:I?B)?", size.upper())
    if found is None:
        raise ValueError(size)
    return int(float(found[1]) * (1 << 10 * " KMGT".index(found[2]))) >> 20


def parse_arguments(seconds: int, memory: str) -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--cairn", type=Path, default="build/cairn")
    parser.add_argument("--before", type=Path, help="another Cairn to compare with")
    parser.add_argument("--seconds", type=int, default=seconds, help="limit for one command")
    parser.add_argument("--memory", type=megabytes, default=memory, help="likewise (default %(default)s)")
    parser.add_argument("--cores", type=int, default=2, help="of `two` and `before`")
    parser.add_argument("--only", choices=["one", "two", "pan"], action="append", help="may be repeated")
    parser.add_argument("--rows", choices=["hard", "large", "symbolic", "more"], action="append", help="likewise")
    parser.add_argument("--engine", help="keep Cairn to this engine")
    parser.add_argument("--tsv", type=Path, help="gets a line after each run")
    parser.add_argument("models", nargs="*", help="parts of file names")
    return parser.parse_args()


def main(sets: list[str], tools: list[str], seconds: int, memory: str) -> int:
    """The arguments are defaults."""
    args = parse_arguments(seconds, memory)
    tools = (args.only or tools) + ["before"] * bool(args.before)
    checks = [check for name in args.rows or sets + ["more"] * (bool(args.models) and "hard" in sets)
              for check in read_checks(name) if any(word in check.file for word in args.models or [""])]
    if not checks:
        sys.exit("no model has such a name")
    if "two" in tools and len(os.sched_getaffinity(0)) < args.cores:
        sys.exit(f"error: this needs {args.cores} cores; choose fewer with --cores")
    if "pan" in tools:
        public.require_spin()
    measured: dict[Check, Results] = {check: {} for check in checks}
    with open(args.tsv or os.devnull, "w", encoding="utf-8") as tsv:
        def write(*cells: object) -> None:
            for file in (sys.stdout, tsv):
                print(*cells, sep="\t", file=file, flush=True)

        write("model", "options", "tool", *Result._fields)
        for check, results in measured.items():
            public.require(f"models/{check.file}")
            model = (public.SHARED / "models" / check.file).resolve()
            for tool in (tool for tool in tools if tool != "pan" or check.file.startswith("promela")):
                r = results[tool] = (run_spin(args, model, check.options) if tool == "pan"
                                     else run_cairn(args, model, check.options, tool))
                write(check.file, check.options, tool, *r._replace(seconds=round(r.seconds, 2)))
    print(f"\n{table_of(measured)}\n")
    summarise(measured, tools, args.seconds)
    wrong = [check for check, results in measured.items() if is_wrong(check, results)]
    for check in wrong:
        print(f"{check}: Cairn has failed, or the verdicts contradict each other or the known one")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main(["hard", "large"], ["two", "pan"], 60, "4G"))
