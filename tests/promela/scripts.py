#!/usr/bin/env python3
"""Command sequences of Spin's users, run with the real Spin and with a link named spin.

Both must give the same exit status, errors or none, kind of error and trail files. Each model has one kind of error.
Without --all a sample runs. The real pan is compiled once for each model and set of flags.
"""
import argparse
import os
import re
import shutil
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

MODELS = {
    "cases": 'byte a, b; init { if :: a = 1 :: a = 2 :: a = 3 fi; if :: b = 1 :: b = 2 :: b = 3 :: b = 4 fi;\n'
             'printf("case %d %d\\n", a, b); assert(a + b == 0) }\n',
    "stuck": '#include "size.h"\nchan c = [N] of { byte }; active proctype P() { byte v; c!1; c?v; c?v }\n',
    "live": "byte x; active proctype P() { do :: x = 1 - x od }\nltl p { <> (x == 2) }\nltl q { [] (x < 2) }\n",
}
A = "spin -DN=1 -a m.pml && "
SEQUENCES = [A + "pan '' " + rest for rest in (
    "-e -c0 && for i in $(seq 12); do spin -DN=1 -T -t$i m.pml; done", "&& spin -DN=1 -t -p -g -l -s -r m.pml",
    "-a -N q", "-a -f -m100000 -w20", "-E -n", "-c0", "-c2", "-e -c2", "-l", "-f", "-q -RS7",
    "-a && spin -DN=1 -k m.pml.trail -c -B -X m.pml", "-a && ./pan -r")] + [
    A + "echo x >m.pml && pan '' -a", A + "pan '-DSAFETY -DNOCLAIM -DXUSAFE -DNOFAIR -DNOBOUNDCHECK'",
    A + "pan '-DSAFETY -DNOCLAIM -DXUSAFE -DNOFAIR -DNOBOUNDCHECK' -a", A + "pan -DNP -l", A + "pan -DNP -l -f",
    A + "pan '-DCOLLAPSE -DMEMLIM=512 -DVECTORSZ=2048 -DNFAIR=3 -DNOREDUCE -DREACH' -a -i",
    A + "pan -DBITSTATE -k2 -w22", A + "pan -DBITSTATE -a -f", A + "pan -DMA=60", A + "pan -DHC -a", A + "pan -DBFS",
    A + "pan '-DNCORE=2 -DSAFETY' -V", "spin -DN=1 -run -O0 m.pml",
    "spin -DN=1 -search -O0 -safety -noclaim -bitstate m.pml", "spin -DN=1 -n3 -u40 -p m.pml",
    "spin -V && spin -f '[]<>p' | grep never", "spin -a missing.pml"]
SAMPLE = [(0, "cases"), (1, "stuck"), (3, "live"), (13, "live"), (27, "cases")]
PAN = ('pan() { f=$1; shift; k=$KEPT/$(cat pan.* | md5sum | cut -c1-12)$(echo $f | tr -d " "); '
       '[ -f $k ] || cc -O0 -w $f -o $k pan.c; cp $k pan && ./pan "$@"; }; ')


def observe(sequence, model, path, kept):
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "m.pml").write_text(MODELS[model])
        Path(folder, "size.h").write_text("#ifndef N\n#define N 2\n#endif\n")
        done = subprocess.run(["bash", "-c", PAN + sequence], cwd=folder, capture_output=True, text=True, timeout=120,
                              env=dict(os.environ, PATH=path, KEPT=kept, XDG_CACHE_HOME=kept))
        kind = re.search(r"pan:1: (assertion violated|invalid end state|\S+ cycle|.*)", done.stdout)
        return {"status": done.returncode, "kind": kind and kind.group(1),
                "errors": [n != "0" for n in re.findall(r"errors: (\d+)", done.stdout)][-1:],
                "trails": sorted(p.name for p in Path(folder).glob("*.trail")),
                "texts": sorted(set(re.findall(r"(?m)^case .*", done.stdout))) if " -T " in sequence else None}


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", required=True)
    parser.add_argument("--all", action="store_true")
    args = parser.parse_args()
    if not shutil.which("spin") or not shutil.which("cc"):
        print("SKIP: spin or cc is not installed")
        return 77
    cases = [(i, model) for i in range(len(SEQUENCES)) for model in MODELS] if args.all else SAMPLE
    with tempfile.TemporaryDirectory() as own:
        os.symlink(os.path.abspath(args.cairn), Path(own, "spin"))

        def compare(model):
            kept, failed = tempfile.mkdtemp(dir=own), 0
            for sequence in (SEQUENCES[i] for i, name in cases if name == model):
                theirs = observe(sequence, model, os.environ["PATH"], kept)
                ours = observe(sequence, model, own + ":" + os.environ["PATH"], kept)
                if theirs != ours:
                    print(f"FAIL {model}: {sequence}\n  Spin:  {theirs}\n  Cairn: {ours}", flush=True)
                    failed += 1
            return failed

        with ThreadPoolExecutor(2) as pool:
            failed = sum(pool.map(compare, MODELS))
    print(f"{len(cases) - failed} passed, {failed} failed")
    return int(failed > 0)


if __name__ == "__main__":
    sys.exit(main())
