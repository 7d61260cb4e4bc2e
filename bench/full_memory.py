#!/usr/bin/env python3
"""Searches that do not fit in memory: the store `sorted` beside `tree`, and beside Spin's compression.

    bench/full_memory.py [--cairn PROGRAM] [--tsv FILE] [MODEL...]

All searches are unreduced. It takes about seven minutes, and needs two idle cores.
"""
import argparse
import re
import sys
from collections.abc import Iterator
from pathlib import Path

import commands
import public

MIB, SECONDS = 16, 150
MODELS = ["at.4", "brp2.6", "lifts.7", "pgm_protocol.9", "rether.6", "train-gate.6", "resistance.1"]
PROMELA = ["at.4.pm", "rether.6.pm"]
WAYS = {"tree": ["--store", "tree"], "sorted": ["--store", "sorted"],
        "threads": ["--store", "sorted", "--threads", "2"], "small": ["--memory", f"{MIB}M"]}
# With -DSC, most of pan's stack is on disk. -DMA needs a bound on the length of a state.
SPIN_WAYS = {"collapse": "-DCOLLAPSE", "ma": "-DMA=160"}
SPIN = ('spin -a -o1 -o2 -o3 "$0" && gcc -w -O2 -DSAFETY -DNOREDUCE -DSC -DMEMLIM={mib} {way} pan.c -o pan && '
        "exec ./pan -n -E -c0 -w16 -m20000")
COLUMNS = ["model", "way", "complete", "states", "seconds", "store", "parents", "disk", "peak_resident"]

Row = list[object]


def with_cairn(cairn: str, model: Path, options: list[str]) -> Row:
    seconds, _, output = commands.timed([cairn, "check", "--quiet", "--json", "-", *options], model, SECONDS)
    answer = commands.answer_in(output)
    if answer is None:
        sys.exit(f"error: {model} has no result:\n{output[:1000]}")
    return [int(answer["guarantee"] == "exact"), answer["states"]["stored"], f"{seconds:.2f}",
            *(answer["memory"][key] for key in COLUMNS[5:])]


def with_spin(model: Path, way: str) -> Row:
    seconds, status, output = commands.timed(["sh", "-c", SPIN.format(mib=MIB, way=way)], model, SECONDS)
    states = re.search(r"(\S+) states, stored", output)
    if states is None or "too small" in output:
        sys.exit(f"error: Spin has failed on {model}:\n{output[:1000]}")
    is_complete = status is not None and commands.spin_status(output) == 0
    return [int(is_complete), int(float(states[1])), f"{seconds:.2f}"]


def measure(cairn: str, name: str) -> Iterator[Row]:
    if name in PROMELA:
        model = Path(public.promela(f"beem/{name}"))
        yield [name, "small", *with_cairn(cairn, model, ["--plan", "none", "--no-deadlock", *WAYS["small"]])]
        yield from ([name, way, *with_spin(model, flags)] for way, flags in SPIN_WAYS.items())
        return
    # The counter of resistance.1 is still growing when the memory is full.
    more = ["--disk", f"{10 * MIB}M"] if name == "resistance.1" else []
    for way, options in WAYS.items():
        yield [name, way, *with_cairn(cairn, public.SHARED / f"models/dve/{name}.dve", options + more)]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--cairn", type=Path, default="build/cairn")
    parser.add_argument("--tsv", type=Path)
    parser.add_argument("models", nargs="*", default=MODELS + PROMELA)
    args = parser.parse_args()
    public.require()
    public.require_spin()
    lines = ["\t".join(COLUMNS)]
    for name in args.models:
        for row in measure(str(args.cairn.resolve()), name):
            lines.append("\t".join(map(str, row)))
            print(lines[-1], flush=True)
    if args.tsv:
        args.tsv.write_text("\n".join(lines) + "\n", encoding="utf-8")


if __name__ == "__main__":
    main()
