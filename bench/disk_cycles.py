#!/usr/bin/env python3
"""Liveness checks that hold: with ample memory, and in so little that they go on on disk.

    bench/disk_cycles.py [--cairn PROGRAM] [--tsv FILE] [CHECK...]

Each is the plain command with --engine explicit, on one core. It takes about two minutes.
"""
import argparse
import re
import shutil
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

import commands
import public

AMPLE_MIB, SECONDS = 2048, 300
ACCEPTANCE = ["--property", "acceptance"]
PREMISES = " && ".join(f"([]<> P_{i}.p2 -> []<> P_{i}.p3)" for i in range(3))
SOMEONE_ENTERS = "[]<> (P_0.CS + P_1.CS + P_2.CS + P_3.CS == 1)"
COLUMNS = ["check", "mib", "states", "ample_seconds", "seconds", "disk"]


class Check(NamedTuple):
    model: str
    options: list[str]
    mib: int = 16
    macro: tuple[str, int] | None = None  # replaces a definition in the model


CHECKS = {
    "lup.3.prop2": Check("dve/lup.3.prop2.dve", ACCEPTANCE),
    "pgm_protocol.8.prop4": Check("dve/pgm_protocol.8.prop4.dve", ACCEPTANCE),
    "leader_election.5.prop2": Check("dve/leader_election.5.prop2.dve", ACCEPTANCE),
    "szymanski.4.prop4": Check("dve/szymanski.4.prop4.dve", ACCEPTANCE),
    "szymanski.4.prop2, strong fairness": Check("dve/szymanski.4.prop2.dve", [*ACCEPTANCE, "--fairness", "strong"]),
    "szymanski.4, three premises, weak fairness":
        Check("dve/szymanski.4.dve", [*ACCEPTANCE, "--ltl", f"({PREMISES}) -> {SOMEONE_ENTERS}", "--fairness", "weak"]),
    "xv6h-revision, weak fairness": Check("promela/large/xv6h-revision.pml",
                                          ["--claim", "caught_up", "-D", "NH=2", "-D", "NF=3", "--fairness", "weak"]),
    "wake-workers": Check("promela/large/wake-workers/wake_workers.pml", ["--claim", "eventually_execute"],
                          macro=("TASK_NUM", 3)),
    "agnocast": Check("promela/large/agnocast/main.pml", ["--claim", "eventually_completed"], 32, ("NUM_PUBLISH", 1)),
}


def prepared(check: Check, folder: Path) -> Path:
    """A copy of the model, with its included files if it has a folder of its own."""
    source, model = public.SHARED / "models" / check.model, folder / Path(check.model).name
    for file in source.parent.iterdir() if check.macro else [source]:
        shutil.copyfile(file, folder / file.name)
    if check.macro:
        name, value = check.macro
        text = re.sub(f"#define {name} .*", f"#define {name} {value}", model.read_text(encoding="utf-8"))
        model.write_text(text, encoding="utf-8")
    return model


def prove(cairn: Path, model: Path, options: list[str], mib: int) -> tuple[float, int, int]:
    """Seconds, states, and bytes on disk."""
    command = [*commands.on_cores(1), str(cairn), "check", "--quiet", "--json", "-", "--engine", "explicit",
               "--memory", f"{mib}M", *options]
    seconds, status, output = commands.timed(command, model, SECONDS)
    answer = commands.answer_in(output)
    if status != 0 or answer is None:
        sys.exit(f"error: {model.name} is not proved in {mib} MiB:\n{output[:1000]}")
    return seconds, answer["states"]["stored"], answer["memory"]["disk"]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--cairn", type=Path, default="build/cairn")
    parser.add_argument("--tsv", type=Path)
    parser.add_argument("checks", nargs="*", default=list(CHECKS))
    args = parser.parse_args()
    public.require()
    lines = ["\t".join(COLUMNS)]
    for name in args.checks:
        check = CHECKS[name]
        with tempfile.TemporaryDirectory() as folder:
            model = prepared(check, Path(folder))
            ample = prove(args.cairn.resolve(), model, check.options, AMPLE_MIB)[0]
            seconds, states, disk = prove(args.cairn.resolve(), model, check.options, check.mib)
        lines.append("\t".join(map(str, [name, check.mib, states, f"{ample:.2f}", f"{seconds:.2f}", disk])))
        print(lines[-1], flush=True)
    if args.tsv:
        args.tsv.write_text("\n".join(lines) + "\n", encoding="utf-8")


if __name__ == "__main__":
    main()
