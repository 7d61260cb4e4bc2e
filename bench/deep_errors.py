#!/usr/bin/env python3
"""How often the same bitstate and swarm command lines find a deep error, with Spin and with Cairn.

    deep_errors.py [--cairn PROGRAM] [--tsv FILE] [MODEL...]

Each model has one error, and far more states than the bit tables hold. The table has, for each kind of command line,
the runs that found the error with Spin and with Cairn. The exit status is 1 if Cairn finds fewer in all, for some
kind. It takes about two minutes, most of it to compile Spin's verifiers.
"""
import argparse
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

MODELS = {
    "word": """int word;
active [5] proctype P() { end: do
  :: d_step { word = word | 1 << 4 * _pid } :: d_step { word = word | 2 << 4 * _pid }
  :: d_step { word = word | 4 << 4 * _pid } :: d_step { word = word | 8 << 4 * _pid } od }
active proctype M() { end: atomic { word == 768887 -> assert(false) } }""",
    "counters": """byte c[4];
active [4] proctype P() { do :: atomic { c[_pid] = (c[_pid] + 1) % 31;
  assert(c[0] != 17 || c[1] != 29 || c[2] != 11 || c[3] != 23) } od }""",
    "philosophers": """bit fork[14];
active [14] proctype P() { do
  :: atomic { !fork[_pid] -> fork[_pid] = 1 }; atomic { !fork[(_pid + 1) % 14] -> fork[(_pid + 1) % 14] = 1 };
     fork[_pid] = 0; fork[(_pid + 1) % 14] = 0 od }""",
    "puzzle": """byte t[9] = {0, 1, 2, 3, 4, 5, 6, 7, 8}; byte hole;
inline slide(d) { t[hole] = t[hole + d]; hole = hole + d; t[hole] = 0;
  assert(!(t[0] == 8 && t[1] == 7 && t[2] == 6 && t[3] == 5 && t[4] == 4 && t[5] == 3 && t[6] == 2 && t[7] == 1)) }
init { do :: d_step { hole % 3 < 2; slide(1) } :: d_step { hole % 3 > 0; slide(-1) }
          :: d_step { hole < 6; slide(3) } :: d_step { hole > 2; slide(-3) } od }""",
    "hanoi": """short peg[3] = {2047, 0, 0};
#define TOP(p) (peg[p] & -peg[p])
#define MOVE(a, b) d_step { peg[a] && (!peg[b] || TOP(a) < TOP(b)); \\
  peg[b] = peg[b] | TOP(a); peg[a] = peg[a] - TOP(a); assert(peg[2] != 2047) }
init { do :: MOVE(0, 1) :: MOVE(0, 2) :: MOVE(1, 0) :: MOVE(1, 2) :: MOVE(2, 0) :: MOVE(2, 1) od }""",
    "pattern": """chan q = [4] of { byte }; int seen;
active [3] proctype Sender() { do :: q!_pid + 1 od }
active proctype Reader() { byte m; do :: atomic { q?m; seen = (seen * 4 + m) & 1048575; m = 0;
  assert(seen != 752347) } od }""",
    "lights": """int on = 1;
active [20] proctype Button() { do :: d_step { on = (on ^ 7 << _pid) & 4194303; assert(on != 1 + 7 * 37449) } od }""",
    "filter": """byte level[4], victim[4], inside, entries;
active [4] proctype P() { byte l, k; do :: l = 1;
  do :: l < 4 -> level[_pid] = l; victim[l] = _pid; k = 0;
        do :: k < 4 && (k == _pid || level[k] < l || victim[l] != _pid || entries == 9) -> k++
           :: k == 4 -> break od; l++
     :: l == 4 -> break od;
  inside++; assert(inside == 1); entries = (entries + 1) % 10; inside--; level[_pid] = 0 od }""",
    "ring": """chan link[5] = [2] of { byte }; byte total;
active [5] proctype Node() { byte sent, m; end: do
  :: atomic { sent < 3 && nfull(link[(_pid + 1) % 5]) -> link[(_pid + 1) % 5]!_pid; sent++ }
  :: atomic { link[_pid]?m -> total = (total * 3 + m) % 251; m = 0;
       assert(total != 77 || sent != 1 || _pid != 4) } od }""",
    "race": """byte n, done;
active [3] proctype P() { byte i, t; do :: i < 5 -> t = n; n = t + 1; i++ :: else -> break od; done++ }
active proctype M() { done == 3 -> assert(n > 2) }""",
}

TABLES = (14, 16, 18)
SEEDS = (1, 2)
DEPTH = "-m1000000"
# For each kind: the command that prepares it, and those that are counted.
KINDS = {
    "bitstate": ("spin -a m.pml && cc -O0 -w -DSAFETY -DBITSTATE -o pan pan.c",
                 [f"./pan -n -w{w} -h{seed} {depth}" for w in TABLES for seed in SEEDS for depth in ("", DEPTH)]),
    "random": ("spin -a m.pml && cc -O0 -w -DSAFETY -DBITSTATE -DP_RAND -DT_RAND -o pan pan.c",
               [f"./pan -n -w{w} -RS{seed} {depth}" for w in TABLES for seed in SEEDS for depth in ("", DEPTH)]),
    "swarm": ("true", [f"spin -run -O0 {flags} -n m.pml" for flags in (
        "-swarm4,1 -w12", f"-swarm4,1 -w15 {DEPTH}", "-biterate4,2 -w16")]),
}


def found(model: str, kind: str, path: str) -> int:
    """How many command lines of this kind report an error."""
    prepare, commands = KINDS[kind]
    with tempfile.TemporaryDirectory() as folder:
        def run(command: str) -> str:
            return subprocess.run(["bash", "-c", command], cwd=folder, env=dict(os.environ, PATH=path), timeout=300,
                                  capture_output=True, text=True, check=True).stdout

        Path(folder, "m.pml").write_text(MODELS[model] + "\n")
        run(prepare)
        counts = [re.findall(r"errors: (\d+)", run(command)) for command in commands]
    if not all(counts):
        sys.exit(f"{model}, {kind}: a search did not report")
    return sum(set(errors) != {"0"} for errors in counts)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--cairn", default="build/cairn")
    parser.add_argument("--tsv", type=Path)
    parser.add_argument("models", nargs="*", metavar="MODEL", default=list(MODELS))
    args = parser.parse_args()
    if not shutil.which("spin") or not shutil.which("cc"):
        print("SKIP: spin or cc is not installed")
        return 77
    totals = {kind: [0, 0] for kind in KINDS}
    rows = ["model\tkind\tsearches\tspin\tcairn\n"]
    print(f"{'Spin / Cairn':14}" + "".join(f"{f'{kind} ({len(KINDS[kind][1])})':>16}" for kind in KINDS))
    with tempfile.TemporaryDirectory() as own:
        os.symlink(os.path.abspath(args.cairn), Path(own, "spin"))
        for model in args.models:
            line = f"{model:14}"
            for kind, total in totals.items():
                theirs, ours = (found(model, kind, prefix + os.environ["PATH"]) for prefix in ("", own + ":"))
                total[0] += theirs
                total[1] += ours
                rows.append(f"{model}\t{kind}\t{len(KINDS[kind][1])}\t{theirs}\t{ours}\n")
                line += f"{f'{theirs} / {ours}':>16}"
            print(line, flush=True)
    print(f"{'all':14}" + "".join(f"{f'{theirs} / {ours}':>16}" for theirs, ours in totals.values()))
    if args.tsv is not None:
        args.tsv.write_text("".join(rows), encoding="utf-8")
    return int(any(ours < theirs for theirs, ours in totals.values()))


if __name__ == "__main__":
    sys.exit(main())
