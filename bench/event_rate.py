#!/usr/bin/env python3
"""Events per second of the explicit search on one core, over those of a compiled pan.

    bench/event_rate.py [--cairn PROGRAM] [--seconds N] [--pans FOLDER] [--tsv FILE] [WORD...]

Measures each Promela reference check that takes pan over a second, or those whose name has a WORD:

unreduced  spin -a -o1 -o2 -o3, -DNOREDUCE and pan -c0, against --plan none --keep-going; without claims
plan       Spin's defaults, against --plan auto --engine explicit; with and without the claim of a check

pan is built by gcc -O2 and interrupted after --seconds. Cairn uses --compiler cc and stops at the number of states that
pan has stored. The times are those that both report for the search, so the machine must be idle. Prints each ratio,
and then the mean and the worst ones. --pans keeps the verifiers for another run.
"""
import argparse
import json
import os
import re
import signal
import statistics
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path

import public

MODES = ("unreduced", "plan")
LEAST_SECONDS = 1.0  # of pan
# pan is not tried with fewer transitions than this, unless their states have so many bytes in all.
LEAST_TRANSITIONS, LEAST_BYTES = 1_000_000, 200_000_000
# A check that Cairn decides sooner consists of the first search and the static analysis, and has no rate to compare.
LEAST_OWN_SECONDS = 0.1
LEAST_OWN_EVENTS = 200_000
WORST = 10


@dataclass(frozen=True)
class Check:
    file: str
    options: tuple[str, ...] = ()

    def __str__(self) -> str:
        return " ".join((self.file, *self.options))

    def defines(self) -> list[str]:
        return re.findall(r"-D\S+", " ".join(self.options).replace("-D ", "-D"))

    def value(self, option: str) -> str:
        return self.options[self.options.index(option) + 1] if option in self.options else "none"


@dataclass
class Search:
    states: int
    events: int
    seconds: float
    discarded: int = 0  # events that partial order reduction fired to choose a set, and then left out
    is_decided: bool = False

    def rate(self) -> float:
        return self.events / self.seconds


def is_large(row: dict[str, str]) -> bool:
    """Of a run of Spin. It may have few transitions that are slow, if its states are long."""
    transitions, width = int(row["transitions"] or 0), int(row["vector_bytes"] or 0)
    return (row["status"].startswith(("timeout", "memory"))
            or transitions > LEAST_TRANSITIONS or transitions * width > LEAST_BYTES)


def checks(mode: str) -> list[Check]:
    """Those on which pan may take long enough. A model that is large with reduction is so without."""
    rows = [row for row in public.table("promela-spin.tsv")
            if is_large(row) and (row["variant"] == "por" or mode != "plan")]
    found = [Check(row["file"], tuple(row["defs"].split())) for row in rows if row["mode"] == "safety"]
    found += [Check(row["file"], (*row["defs"].split(), "--claim", row["mode"].removeprefix("claim:")))
              for row in rows if row["mode"].startswith("claim:")]
    found += [Check(row["file"], tuple(row["options"].split()))
              for table in ("hard.tsv", "large.tsv") for row in public.table(table)]
    if mode == "plan":
        found += [Check(check.file, tuple(check.defines())) for check in found if check.value("--claim") != "none"]
    else:
        found += [Check(row["file"], tuple(row["defines"].split())) for row in public.table("promela-unreduced.tsv")
                  if int(row["transitions"]) > LEAST_TRANSITIONS]
        found = [Check(check.file, tuple(check.defines())) for check in found]
    return sorted(set(found), key=str)


def build_pan(check: Check, mode: str, pans: Path) -> Path | None:
    """None if Spin or gcc refuses the model."""
    folder = pans / re.sub(r"\W", "_", f"{mode} {check}")
    if not folder.exists():
        folder.mkdir(parents=True)
        flags = ["-DVECTORSZ=16384", "-DMEMLIM=8000"]
        flags += ["-DSAFETY", "-DNOCLAIM"] if check.value("--claim") == "none" else ["-DNFAIR=8"]
        flags += ["-DNOREDUCE"] * (mode == "unreduced")
        for command in (["spin", *["-o1", "-o2", "-o3"] * (mode == "unreduced"), *check.defines(), "-a",
                         public.promela(check.file)], ["gcc", "-O2", "-w", *flags, "-o", "pan", "pan.c"]):
            subprocess.run(command, cwd=folder, capture_output=True, stdin=subprocess.DEVNULL, timeout=600)
    return folder / "pan" if (folder / "pan").exists() else None


def run_pan(pan: Path, check: Check, mode: str, seconds: float) -> Search | None:
    claim = check.value("--claim")
    command = [str(pan), "-n", "-m2000000", "-w24", *["-c0"] * (mode == "unreduced")]
    command += [] if claim == "none" else ["-a", *["-N", claim] * (claim != "never")]
    command += ["-f"] * (check.value("--fairness") == "weak") + ["-E"] * ("--no-deadlock" in check.options)
    with tempfile.TemporaryFile("w+", errors="replace") as out:
        with subprocess.Popen(command, cwd=pan.parent, stdout=out, stderr=subprocess.DEVNULL) as process:
            try:
                process.wait(seconds)
            except subprocess.TimeoutExpired:
                process.send_signal(signal.SIGINT)
        out.seek(0)
        text = out.read()
    found = [re.search(pattern, text) for pattern in
             (r"(\S+) states, stored", r"(\S+) transitions \(=", r"elapsed time (\S+) seconds")]
    numbers = [float(match.group(1)) for match in found if match]
    return Search(int(numbers[0]), int(numbers[1]), numbers[2]) if len(numbers) == 3 else None


def run_cairn(cairn: Path, check: Check, mode: str, states: int) -> Search | None:
    """None if it refuses the model."""
    options = ["never_0" if word == "never" else word for word in check.options]  # the claim without a name
    command = [str(cairn), "check", public.promela(check.file), *options, "--threads", "1", "--compiler", "cc",
               "--max-states", str(states), "--time", "120", "--memory", "8G", "--trail", os.devnull, "--json", "-"]
    command += ["--plan", "auto", "--engine", "explicit"] if mode == "plan" else ["--plan", "none", "--keep-going"]
    if "--claim" not in check.options:
        command += ["--claim", "none"] + ["--property", "safety"] * ("--property" not in check.options)
    done = subprocess.run(command, capture_output=True, text=True, errors="replace", stdin=subprocess.DEVNULL)
    if done.returncode == 2:
        return None
    if done.returncode not in (0, 1, 3):
        sys.exit(f"{check}: Cairn has failed with status {done.returncode}\n{done.stderr[-1000:]}")
    answer = json.loads(done.stdout)
    return Search(answer["totals"]["states"], answer["totals"]["events"], answer["seconds"]["search"],
                  (answer["reduced"] or {}).get("left_out", 0), done.returncode != 3)


def measure(args: argparse.Namespace, check: Check, mode: str) -> tuple[Search, Search] | str:
    """The searches of pan and of Cairn, or why they cannot be compared."""
    pan = build_pan(check, mode, args.pans)
    theirs = None if pan is None else run_pan(pan, check, mode, args.seconds)
    if theirs is None:
        return "Spin or gcc refuses it" if pan is None else "pan gives no figures"
    if theirs.seconds <= LEAST_SECONDS:
        return "pan takes under a second"
    ours = run_cairn(args.cairn, check, mode, theirs.states)
    if ours is None:
        return "Cairn refuses it"
    is_small = ours.is_decided and ours.events < LEAST_OWN_EVENTS and ours.seconds < theirs.seconds
    if ours.seconds < LEAST_OWN_SECONDS or is_small:
        return f"Cairn ends after {ours.seconds:.2f} s"
    return theirs, ours


def summary(mode: str, ratios: dict[Check, float]) -> str:
    worst = sorted(ratios, key=lambda check: ratios[check])[:WORST]
    return (f"{mode}: {len(ratios)} checks, geometric mean {statistics.geometric_mean(ratios.values()):.2f}, "
            f"{sum(ratio < 1 for ratio in ratios.values())} below pan; the worst:"
            + "".join(f"\n  {ratios[check]:.2f}  {check}" for check in worst))


def compare(args: argparse.Namespace) -> int:
    lines = ["mode\tcheck\tpan_events\tpan_seconds\tevents\tdiscarded\tseconds\tdecided\tratio"]
    summaries = []
    for mode in [args.mode] if args.mode else MODES:
        ratios = {}
        for check in checks(mode):
            if args.words and not any(word in str(check) for word in args.words):
                continue
            result = measure(args, check, mode)
            if isinstance(result, str):
                lines.append(f"# {mode} {check}: {result}")
                print(f"SKIP {mode} {check}: {result}", flush=True)
                continue
            theirs, ours = result
            ratios[check] = ours.rate() / theirs.rate()
            lines.append(f"{mode}\t{check}\t{theirs.events}\t{theirs.seconds:.2f}\t{ours.events}\t"
                         f"{ours.discarded}\t{ours.seconds:.2f}\t{int(ours.is_decided)}\t{ratios[check]:.2f}")
            print(lines[-1], flush=True)
        summaries += [summary(mode, ratios)] if ratios else []
    if args.tsv:
        args.tsv.write_text("\n".join(lines) + "\n")
    print("\n".join(summaries) or "nothing was compared")
    return 0 if summaries else 1


def main() -> int:
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", type=Path, default=Path("build/cairn"))
    parser.add_argument("--seconds", type=float, default=2)
    parser.add_argument("--mode", choices=MODES)
    parser.add_argument("--pans", type=Path)
    parser.add_argument("--tsv", type=Path)
    parser.add_argument("words", nargs="*")
    args = parser.parse_args()
    public.require_spin()
    with tempfile.TemporaryDirectory() as folder:
        args.pans = (args.pans or Path(folder)).resolve()
        return compare(args)


if __name__ == "__main__":
    sys.exit(main())
