#!/usr/bin/env python3
"""Random models whose embedded C has a set-up that works only once, against Spin.

    set_up.py [--cairn PROGRAM] [--count N] [--first SEED]

The set-up keeps its state in a linked file, a library, the standard input, a file or the C library. The plan's
thresholds are lowered, so that it would restart and probe. Every property must get Spin's verdict from pan.
`cairn check` must find the same violations, which must replay, and may withhold a proof only for the untracked memory.
"""
import argparse
import json
import os
import random
import re
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
import spin_answers  # noqa: E402
from sample import conclude  # noqa: E402

HEADERS = "#include <stdio.h>\n#include <stdlib.h>\n#include <string.h>\n#include <unistd.h>\n"
# The body of a function that returns SIZE at its first call, and less afterwards.
ONCE = [
    "static int used; return used++ ? 0 : SIZE;",
    "static int *left; if (!left) { left = malloc(4); *left = 2 * SIZE; } return *left /= 2;",
    'int n = 0; return scanf("%d", &n) == 1 ? n : 0;',
    "char c = 48; return read(0, &c, 1) == 1 ? c - 48 : 0;",
    'FILE *f = fopen("lock", "wx"); return f ? SIZE : 0;',
    'if (getenv("TAKEN")) return 0; setenv("TAKEN", "1", 1); return SIZE;',
    "return rand() == 1804289383 ? SIZE : 0;",
]
SET_UPS = [
    "c_code { now.size = set_up(); }",
    "atomic { c_code { now.size = set_up(); }; if :: a = 0 :: a = 1 :: b = 1 fi }",
    "d_step { c_code { set_up(); }; size = c_expr { kept } }",
    "c_code { set_up(); }; size = c_expr { kept }",
]
FORMULAS = ["[] (a + b < {k})", "[] (a == 1 -> <> (b == {k}))", "[] (b > 0 -> <> (a == 0 || a + b >= {k}))"]
UNTRACKED = "no error was found, but steps change C memory"
METHODS = [[], [], [], ["--order", "dfs"], ["--fairness", "weak"], ["--keep-going"], ["--time", "1000"]]


def generate(draw):
    """The model, the C that is not embedded in it, and the standard input."""
    size = draw.randint(3, 8)
    once = draw.choice(ONCE).replace("SIZE", str(size))
    code = (f"int kept; static int once(void) {{ {once} }}\n"
            "int set_up(void) { return kept = once(); }\n")
    is_embedded = draw.random() < 0.3
    bound = draw.choice(["size", "c_expr { kept }"])
    crowd = draw.choice(["", "", "do :: n < size + 6 -> n++; run Idle() :: else -> break od;"])
    formulas = "".join(f"ltl f{i} {{ {text.format(k=draw.randint(size, 2 * size + 3))} }}\n"
                       for i, text in enumerate(draw.sample(FORMULAS, draw.randint(0, 2))))
    failing = 99 if formulas else draw.randint(2 * size - 2, 2 * size + 2)
    model = f"""c_decl {{ {code if is_embedded else "int set_up(void); extern int kept;"} }}
byte size, a, b, n;
proctype Idle() {{ end: false }}
proctype B() {{ end: do :: d_step {{ b < {bound} -> b++ }} od }}
init {{
  {draw.choice(SET_UPS)};
  {crowd}
  run B();
end:
  do
  :: d_step {{ a < {bound} -> a++ }}
  :: a + b == {failing} -> assert(false)
  od
}}
{formulas}"""
    return model, "" if is_embedded else HEADERS + code, f"{size}\n"


def run(folder, command, given=""):
    Path(folder, "lock").unlink(missing_ok=True)
    return subprocess.run(command, cwd=folder, input=given, capture_output=True, text=True, timeout=300,
                          env=dict(os.environ, CAIRN_SCALE="20000", CAIRN_CPUS="2"))


def write(folder, model, code):
    Path(folder, "m.pml").write_text(model)
    Path(folder, "part.c").write_text(code)


def by_pan(spin, model, code, given):
    """The verdict for each formula, or for safety if there is none."""
    verdicts = {}
    with tempfile.TemporaryDirectory() as folder:
        write(folder, model, code)
        for command in ([*spin, "-a", "m.pml"], ["cc", "-w", "-DNOREDUCE", "-o", "pan", "pan.c", "part.c"]):
            done = run(folder, command)
            assert done.returncode == 0, done
        for name in re.findall(r"ltl (\w+)", model) or ["safety"]:
            said = run(folder, ["./pan"] + (["-a", "-N", name] if name != "safety" else []), given).stdout
            is_proof = "errors: 0" in said and "not completed" not in said
            verdicts[name] = "violated" if "errors: 1" in said and "wrote" in said else "verified" if is_proof else said
    return verdicts


def compare(cairn, seed, folder):
    draw = random.Random(seed)
    model, code, given = generate(draw)
    expected = spin_answers.answer("set-up", lambda *question: by_pan(["spin"], *question), model, code, given)
    write(folder, model, code)
    link = draw.choice([["--link", "part.c"], ["--link", "./libpart.so"]] if code else [[], ["--compiler", "tcc"]])
    if "./libpart.so" in link:
        run(folder, ["cc", "-shared", "-fPIC", "-o", "libpart.so", "part.c"])
    words = ["m.pml", "--allow-c", *link, *draw.choice(METHODS)]
    done = run(folder, [cairn, "check", *words, "--json", "-"], given)
    answer = json.loads(done.stdout)
    rows = {"safety": (answer["verdict"], answer["reason"])} if "safety" in expected else \
        {claim["name"]: (claim["verdict"], claim["message"]) for claim in answer["claims"] if claim["name"] in expected}
    found = {name: "verified" if (why or "").startswith(UNTRACKED) else verdict
             for name, (verdict, why) in rows.items()}
    assert found == expected, (words, expected, found, answer["reason"], done.stderr)
    trails = list(Path(folder).glob("*.trail"))
    assert len(trails) == list(expected.values()).count("violated"), (words, trails)
    for trail in trails:
        done = run(folder, [cairn, "trail", "m.pml", trail, "--allow-c", *link], given)
        assert done.returncode == 0 and "warning" not in done.stderr, (words, done.stderr)
    found = by_pan([cairn, "spin"], model, code, given)
    assert found == expected, ("pan", expected, found)
    return expected.values()


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn", type=os.path.abspath)
    parser.add_argument("--count", type=int, default=100)
    parser.add_argument("--first", type=int, default=1)
    args, verdicts, failed = parser.parse_args(), Counter(), 0
    for seed in range(args.first, args.first + args.count):
        with tempfile.TemporaryDirectory() as folder:
            try:
                verdicts.update(compare(args.cairn, seed, folder))
            except AssertionError as failure:
                print(f"FAIL seed {seed}: {failure!s:.1500}", *generate(random.Random(seed)), sep="\n", flush=True)
                failed += 1
    print(f"{verdicts['verified']} properties hold in Spin, and {verdicts['violated']} fail")
    return conclude(args.count - failed, failed, 0, 1) or int(len(verdicts) != 2)


if __name__ == "__main__":
    sys.exit(main())
