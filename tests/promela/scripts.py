#!/usr/bin/env python3
"""Command sequences of Spin's users, run with the real Spin and with a link named spin.

Both must give the same exit status, errors or none, kinds of error and trail files, and the same lines that begin
with "=", which a sequence prints about what else it compares.
Without --all a sample runs. The real pan is compiled once for each model and set of flags.
"""
import argparse
import os
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
import spin_answers  # noqa: E402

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
ASSERTED = ["b", "false", "!true", "!(x == 0)", "x == N", "x > 1 && l < 2 || b", "a[x + 1]", "r[l].g[1] != 0", "(l)",
            "_pid == 4", "m == green", "len(q)", "nempty(q)", "full(q)", "empty(q) && b", "nfull(q) && b", "q?[1, red]",
            "q??[eval(x), _]", "(x -> l : 0)", "-x > 2", "~x == -2", "x << 1 | l & 2 ^ 0", "x == 'a'", "_nr_pr == 7",
            "timeout", "Q@L", "Q[0]@L", "Q[0]:w", "x * l / 1 % 2 - 1 >= 0"]
# Sequences with a model of their own.
OWN = [
    ("spin -L -O2 -DX -UX -c100 -a m.pml && pan -DNIBIS -X -A -x -T && ./pan -x", "byte n; init { assert(n); n == 2 }"),
    ("spin -o7 -run -O0 m.pml && spin -o7 -plgrc -t m.pml | grep -o 'proc  0' | sed 's/^/=/'",
     "init { byte x; x = 3\n - 1; assert(x == 3) }"),
    ("spin -E-I. -h -n5 m.pml | sed -n 's/^seed/=/p'", "#include <size.h>\ninit { assert(N == 2) }"),
    ("spin -a m.pml; for n in 0 1 2; do pan '' -a -N$n | sed -n 's/.*claim.*+ (/=/p'; done;"
     " ./pan -a -N3; rm -f *.trail",
     "byte x; init { x = 1 }\nltl a { [] (x < 2) }\nnever n { do :: x < 2 od }\nltl b { [] (x < 3) }"),
    ("spin -a m.pml && pan '-DPUTPID -DNOREDUCE' && ./pan && ./pan -e", "init { assert(false) }"),
    ("spin -a m.pml && pan '' -m60 | sed 's/^error: /=/' && ./pan -m60 -b -c0",
     "int x; init { do :: x++; assert(x > 0) od }"),
    ("spin -run -O0 -biterate1,1 m.pml && ./pan -w20 -p_permute -RS3 && ./pan -p_reverse", "init { assert(false) }"),
    ("spin -run -O0 -swarm1,1 m.pml | cat", "init { assert(false) }"),
    ("spin -a m.pml && pan -DT_REVERSE && spin -T -t m.pml && pan '-DP_RAND -DT_RAND' -RS2",
     'init { if :: printf("=first\\n") :: printf("=last\\n") fi; assert(false) }'),
    ("spin -run -O0 -c0 m.pml && ./pan -e && ./pan -d | sed -n 's/^[a-z]*$/=&/p' | grep init;"
     " ./pan -D | sed -n 's/^digraph/=/p'",
     "byte n; init { if :: n = 1; assert(n == 7) :: n = 2; assert(n == 8) :: n = 3; n == 9 fi }"),
    ("spin -run -O0 m.pml -f 2>e; echo =$(wc -l <e); spin -a m.pml; pan '' 2>&1 >/dev/null | sed 's/^/=/'; "
     "touch -d tomorrow m.pml; spin -t m.pml | sed -n 's/^spin: warning/=/p'",
     "byte x; init { assert(x) }\nltl p { []<> x }"),
    ("echo 'int twice(int a) { return 2 * a; }' >lib.c; spin -a m.pml && pan '-DHALF=21 lib.c'",
     "c_decl { int twice(int); }\nint x; init { c_code { now.x = twice(HALF); }; assert(x != 42) }"),
    ("spin -T -u8 m.pml | head -3", 'byte n; init { atomic { do :: n++; printf("=%d\\n", n) od } }'),
    ("spin -T m.pml",
     'int w; init { byte i; atomic { for (i : 1 .. 30) { if :: w = 2 * w :: w = 2 * w + 1 fi } }; printf("=\\n") }'),
    ("echo ab | spin -T m.pml", 'chan STDIN; init { int c, d; STDIN?c; STDIN?d; printf("=%c%c\\n", d, c) }'),
    ("spin -o3 -a m.pml && pan -DNOREDUCE -c0 | sed -n 's/^pan:[0-9]*: \\(assertion.*\\) (at depth.*/=\\1/p'",
     "#define N 3\nmtype = { red, green }; typedef R { byte f; byte g[2] }; R r[2]; byte a[3], x; bool b;\n"
     "mtype m = red; chan q = [2] of { byte, mtype }; inline big(v) { assert(v > 5) }\n"
     "active proctype Q() { byte w; end: false; L: skip }\n"
     "active proctype P() { byte l;\n" + "".join(f"assert({condition});\n" for condition in ASSERTED) + "big(x + 1) }"),
    ("spin -T m.pml | sed -n 's/^spin: text/=/p'",
     "mtype = { red }; chan q = [1] of { mtype }; byte x; init { assert(!(x + 1) || q?[red] && len(q) > -1) }"),
    ("spin -o1 -o2 -o3 -a m.pml && pan '-DSAFETY -DNOREDUCE' -m1000000 | sed -n 's/^ *\\(.* states, \\)/=\\1/p'",
     "byte a[2], last; active [2] proctype P() { byte t;\n"
     "do :: t = a[_pid]; a[_pid] = (t + 1) % 70; last = _pid; t = 0 od }"),
    ("spin -run -O0 -A m.pml | sed -n 's/^pan:1: event_trace.*/=/p'",
     "chan c = [1] of { bit }; init { atomic { assert(false); c!0 } }\ntrace { c!1 }"),
]
OWN_SAMPLE = [0, 9, 11, 12, 13, 14, 15, 16, 17, 18]
SAMPLE = [(0, "cases"), (1, "stuck"), (3, "live"), (13, "live"), (27, "cases")]
PAN = ('pan() { f=$1; shift; k=$KEPT/$(cat pan.* | md5sum | cut -c1-12)$(echo $f | tr -d " "); '
       '[ -f $k ] || cc -O0 -w $f -o $k pan.c; cp $k pan && ./pan "$@"; }; ')


def observe(sequence, model, path, kept):
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "m.pml").write_text(model)
        Path(folder, "size.h").write_text("#ifndef N\n#define N 2\n#endif\n")
        done = subprocess.run(["bash", "-c", PAN + sequence], cwd=folder, capture_output=True, text=True, timeout=120,
                              env=dict(os.environ, PATH=path, KEPT=kept, XDG_CACHE_HOME=kept))
        kinds = re.findall(r"pan:\d+: (assertion violated|invalid end state|\S+ cycle|[a-z -]*[a-z])", done.stdout)
        return {"status": done.returncode, "kinds": sorted(set(kinds)),
                "errors": [n != "0" for n in re.findall(r"errors: (\d+)", done.stdout)][-1:],
                "trails": sorted({re.sub(r"_pan_\d+", "_pan_PID", p.name) for p in Path(folder).glob("*.trail")}),
                "lines": re.findall(r"(?m)^=.*", done.stdout),
                "texts": sorted(set(re.findall(r"(?m)^case .*", done.stdout))) if " -T " in sequence else None}


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", required=True)
    parser.add_argument("--all", action="store_true")
    args = parser.parse_args()
    cases = [(i, model) for i in range(len(SEQUENCES)) for model in MODELS] if args.all else SAMPLE
    cases = [(SEQUENCES[i], MODELS[model]) for i, model in cases]
    cases += [(sequence, model + "\n") for i, (sequence, model) in enumerate(OWN) if args.all or i in OWN_SAMPLE]
    with tempfile.TemporaryDirectory() as own:
        os.symlink(os.path.abspath(args.cairn), Path(own, "spin"))

        def compare(model):
            kept, failed = tempfile.mkdtemp(dir=own), 0
            for sequence in (sequence for sequence, text in cases if text == model):
                theirs = spin_answers.answer("scripts", lambda *q: observe(*q, os.environ["PATH"], kept),
                                             sequence, model)
                ours = observe(sequence, model, own + ":" + os.environ["PATH"], kept)
                if theirs != ours:
                    print(f"FAIL {sequence}\n  {model!r}\n  Spin:  {theirs}\n  Cairn: {ours}", flush=True)
                    failed += 1
            return failed

        with ThreadPoolExecutor(2) as pool:
            failed = sum(pool.map(compare, dict.fromkeys(model for _, model in cases)))
    print(f"{len(cases) - failed} passed, {failed} failed")
    return int(failed > 0)


if __name__ == "__main__":
    sys.exit(main())
