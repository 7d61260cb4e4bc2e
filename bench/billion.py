#!/usr/bin/env python3
"""One search of a billion states in 1 GiB, which is interrupted and resumed. It takes about half an hour.

    bench/billion.py [--cairn PROGRAM] [--discs N] [--memory SIZE]

The model is the Towers of Hanoi with four pegs, which has 4^N states. Each line gives the CPU time for each state:
of a hundredth of them, a tenth, and all.
"""
import argparse
import itertools
import json
import resource
import signal
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any


def hanoi(discs: int) -> str:
    """A peg is a set of discs, of which the lowest bit is the smallest."""
    moves = (f"s -> s {{ guard {a} != 0 && ({b} & (({a} & -{a}) - 1)) == 0; "
             f"effect {b} = {b} | ({a} & -{a}), {a} = {a} & ({a} - 1); }}"
             for a, b in itertools.permutations("abcd", 2))
    return (f"int a = {2**discs - 1}, b, c, d;\n"
            f"process Player {{ state s; init s; trans {', '.join(moves)}; }}\nsystem async;\n")


def cpu_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def search(command: list[str], interrupt_after: float | None = None) -> tuple[dict[str, Any], float]:
    """The report, and the CPU time."""
    before = cpu_seconds()
    with subprocess.Popen(command, stdout=subprocess.PIPE) as process:
        try:
            output = process.communicate(timeout=interrupt_after)[0]
        except subprocess.TimeoutExpired:
            process.send_signal(signal.SIGTERM)
            output = process.communicate()[0]
    return json.loads(output), cpu_seconds() - before


def show(name: str, answer: dict[str, Any], seconds: float) -> None:
    states, memory = answer["states"]["stored"], answer["memory"]
    print(f"{name}: {states:,} states, {1e6 * seconds / states:.2f} µs each, {memory['store'] / states:.2f} bytes "
          f"each, {memory['peak_resident'] >> 20} MiB resident, {memory['disk'] >> 20} MiB on disk", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--cairn", default="build/cairn")
    parser.add_argument("--discs", type=int, default=15, choices=range(8, 16))
    parser.add_argument("--memory", default="1G")
    args = parser.parse_args()
    states = 4**args.discs
    with tempfile.TemporaryDirectory(dir="/var/tmp") as folder:
        model, saved = Path(folder, "hanoi.dve"), f"{folder}/saved"
        model.write_text(hanoi(args.discs), encoding="utf-8")
        command = [args.cairn, "check", str(model), "--store", "sorted", "--memory", args.memory, "--json", "-"]
        for name, part in ("a hundredth", 100), ("a tenth", 10):
            answer, seconds = search([*command, "--max-states", str(states // part)])
            show(name, answer, seconds)
        first, first_seconds = search([*command, "--checkpoint", saved], 4 * seconds)
        show("interrupted", first, first_seconds)
        answer, seconds = search([*command, "--resume", saved])
        show("all", answer, first_seconds + seconds)
    if (first["verdict"], answer["verdict"], answer["states"]["stored"]) != ("inconclusive", "verified", states):
        sys.exit(f"error: an interruption and then {states:,} states were expected")


if __name__ == "__main__":
    main()
