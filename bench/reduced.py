#!/usr/bin/env python3
"""What reductions bring: states and time beside a search without, and beside Spin.

    bench/reduced.py [--cairn PROGRAM] [--suite spin|beem] [--least STATES] [--most STATES] [--order ORDER] [--repeat N]
                     [--pan] [--json FILE] [--markdown FILE]

spin   the Promela models of promela-spin.tsv that have 1,000 states or more without any reduction, and that Spin has
       searched completely in each of its three ways, but for LEFT_OUT;
beem   the BEEM models (DVE) of beem-own.tsv, of at most two million states unless --most says more.

Each model is searched with all errors in each of WAYS, depth-first unless --order says otherwise. Times are the least of
--repeat (3) runs by turns, but of fewer where a search takes seconds: of the search by its own clock, so the machine
should be idle, and processor time of the whole program. Means are geometric. The exit status is 1 if a search does not
end, if verdicts differ, or if por changes the number of deadlocks.

--pan: also the processor time of Spin's verifier with its defaults (spin -a, gcc -O2, which are not counted). --json FILE
is read first if it is there, and written after each model, so that a run goes on where it was interrupted.
"""
import argparse
import collections
import json
import math
import os
import re
import resource
import shutil
import subprocess
import sys
import tempfile
from statistics import geometric_mean as mean

from public import SHARED, table as read_table

WAYS = ["none", "por", "por:always", "merge,dead", "auto"]
SAME_DEADLOCKS = [("none", "por"), ("none", "por:always"), ("merge,dead", "auto")]
SPINS = {"none": "full-o123", "merge,dead": "full", "auto": "por"}  # the same work, as the table names it
LEFT_OUT = "case-studies/fluke/src/test/big/big.pr"  # Spin's search of it ends early, at an index out of range
ENOUGH = 2  # seconds for the runs of one way
SHORT = 0.05  # seconds of a search, of which less says little

Model = collections.namedtuple("Model", "states name words spin")


def timed(command, **more):
    """The processor time of a command and of what it waits for, and what came of it."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    done = subprocess.run(command, capture_output=True, text=True, errors="replace", check=False, **more)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime, done


def spin_models():
    found = collections.defaultdict(dict)
    for r in read_table("promela-spin.tsv"):
        if (r["search"], r["mode"], r["status"]) == ("all", "safety", "complete"):
            found[r["file"], r["defs"]][r["variant"]] = r
    for (file, defines), rows in found.items():
        if file != LEFT_OUT and set(SPINS.values()) <= set(rows) and int(rows["full-o123"]["states_stored"]) >= 1000:
            spin = {way: int(rows[variant]["states_stored"]) for way, variant in SPINS.items()}
            spin.update(depth=int(rows["por"]["depth"]), bytes=int(rows["por"]["vector_bytes"]))
            words = [os.path.join(SHARED, "models", "promela", file), *defines.split(), "--allow-c"]
            yield Model(spin["none"], (file + " " + defines).strip(), words, spin)


def beem_models():
    for r in read_table("beem-own.tsv"):
        if r["status"] == "ok":
            yield Model(int(r["states"]), r["model"], [os.path.join(SHARED, "models", "dve", r["model"] + ".dve")], None)


def search(args, model, way):
    """Figures of one run; None: it does not end."""
    whole, done = timed([args.cairn, "check", *model.words, "--order", args.order, "--property", "safety", "--reduce", way,
                         "--compiler", "tcc", "--keep-going", "--trail", os.devnull, "--json", "-", "--time", "120"])
    answer = json.loads(done.stdout) if done.returncode in (0, 1) else None
    if answer is None or answer["limit"]:
        return None
    return {"states": answer["states"]["stored"], "search": answer["seconds"]["search"], "whole": whole,
            "deadlocks": answer["deadlocks"], "verdict": answer["verdict"]}


def measure(args, model, ways):
    best = {way: search(args, model, way) for way in ways}
    for turn in range(1, args.repeat):
        for way, known in best.items():
            again = known and turn * known["whole"] < ENOUGH and search(args, model, way)
            if again:
                known.update({key: min(known[key], again[key]) for key in ("search", "whole")})
    return best


def pan(model):
    """Seconds of Spin's verifier; None: it cannot be made, or stores other states than the table says."""
    with tempfile.TemporaryDirectory() as folder:
        promela = os.path.join(SHARED, "models", "promela")
        top, rest = os.path.relpath(model.words[0], promela).split(os.sep, 1)
        where, file = os.path.split(os.path.join(shutil.copytree(os.path.join(promela, top), os.path.join(folder, top)), rest))
        for command in (["spin", "-a", *(w for w in model.words if w.startswith("-D")), file],
                        ["gcc", "-O2", "-w", "-DSAFETY", "-DNOCLAIM", "-DMEMLIM=8000", "-DVECTORSZ=%d" % max(1024, 2 * model.spin["bytes"]), "-o", "pan", "pan.c"],
                        ["./pan", "-c0", "-n", "-m%d" % (model.spin["depth"] + 10000)]):
            seconds, done = timed(command, cwd=where)
            if done.returncode != 0:
                return None
        states = re.search(r"(\S+) states, stored", done.stdout)
        return seconds if states and abs(float(states[1]) / model.spin["auto"] - 1) < 0.01 else None


def complaints(name, row):
    if not all(row[way] for way in WAYS):
        return ["%s: %s does not end" % (name, way) for way in WAYS if not row[way]]
    return (["%s: other deadlocks with %s than with %s" % (name, b, a) for a, b in SAME_DEADLOCKS if row[a]["deadlocks"] != row[b]["deadlocks"]] +
            ["%s: another verdict with %s" % (name, way) for way in WAYS if row[way]["verdict"] != row["none"]["verdict"]])


def part(row, way, key, of="none"):
    return row[way][key] / row[of][key]


def above(bound, figures):
    over = ["%s %.2f" % (name, figure) for name, figure in figures.items() if figure > bound]
    return "%d of %d%s" % (len(over), len(figures), " (%s)" % ", ".join(over) if over else "")


def summary(rows):
    long = {name: r for name, r in rows.items() if r["none"]["search"] >= SHORT}
    yield "| %d models | states | time of the search | of the %d that take %g s or more | of the whole program |" % (len(rows), len(long), SHORT)
    yield "| --- | ---: | ---: | ---: | ---: |"
    for way in WAYS[1:]:
        yield "| `%s` | %s |" % (way, " | ".join("%.3f" % mean(part(r, way, key) for r in some.values()) if some else "" for some, key in (
            (rows, "states"), (rows, "search"), (long, "search"), (rows, "whole"))))
    yield ""
    yield "- `auto` keeps %.3f of the states of `merge,dead`." % mean(part(r, "auto", "states", "merge,dead") for r in rows.values())
    for way in ("por", "auto"):
        fewer = {name: part(r, way, "search") for name, r in rows.items() if part(r, way, "states") <= 0.8}
        lost = [rows[name][way]["search"] - rows[name]["none"]["search"] for name in fewer if name not in long]
        yield "- A fifth of the states goes with `%s`, and no time: on %s of the longer searches; on %d of the %d shorter ones, by at most %.0f ms." % (
            way, above(1, {name: fewer[name] for name in fewer if name in long}), sum(s > 0 for s in lost), len(lost), 1000 * max([0, *lost]))
    spin = {name: r["auto"]["states"] / r["spin"]["auto"] for name, r in rows.items() if r["spin"]}
    if spin:
        yield "- `auto` stores more than 1.1 times the states of Spin with its defaults on %s." % above(1.1, spin)
    for key, what in (("search", "search"), ("whole", "whole program")):
        times = {name: r["auto"][key] / r["pan"] for name, r in rows.items() if r.get("pan")}
        if times:
            yield "- The %s takes %.3f of the time of `pan` with `auto`, and more than a third on %s." % (what, mean(times.values()), above(1 / 3, times))


def table(rows):
    spin = any(r["spin"] for r in rows.values())
    yield "| model | states | ms |%s%s" % ("".join(" `%s` | time |" % way for way in WAYS[1:]), " Spin | ms |" * spin)
    yield "| --- |" + " ---: | ---: |" * (len(WAYS) + spin)
    for name, r in rows.items():
        cells = [(r["none"]["states"], "%.1f" % (1000 * r["none"]["search"]))]
        cells += [(r[way]["states"], "%.2f" % part(r, way, "search")) for way in WAYS[1:]]
        cells += [(r["spin"]["auto"], "%.0f" % (1000 * r["pan"]) if r.get("pan") else "")] if spin else []
        yield "| %s | %s |" % (name, " | ".join("{:,} | {}".format(*cell) for cell in cells))


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn")
    parser.add_argument("--suite", default="spin", choices=["spin", "beem"])
    parser.add_argument("--least", type=int, default=0)
    parser.add_argument("--most", type=int)
    parser.add_argument("--order", default="dfs")
    parser.add_argument("--repeat", type=int, default=3)
    parser.add_argument("--json")
    parser.add_argument("--markdown")
    parser.add_argument("--pan", action="store_true")
    args = parser.parse_args()
    known, rows, wrong = {}, {}, []
    if args.json and os.path.exists(args.json):
        with open(args.json, encoding="utf-8") as f:
            known = json.load(f)
    models, most = (spin_models(), math.inf) if args.suite == "spin" else (beem_models(), 2000000)
    for model in sorted(m for m in models if args.least <= m.states <= (args.most or most)):
        row = known.setdefault(model.name, {"spin": model.spin})
        row.update(measure(args, model, [way for way in WAYS if way not in row]))
        if args.pan and model.spin and "pan" not in row:
            row["pan"] = pan(model)
        if args.json:
            with open(args.json, "w", encoding="utf-8") as f:
                json.dump(known, f)
        wrong += complaints(model.name, row)
        if all(row[way] for way in WAYS):
            rows[model.name] = row
    print(*summary(rows), *wrong, sep="\n")
    if args.markdown:
        with open(args.markdown, "w", encoding="utf-8") as f:
            print(*summary(rows), "", *table(rows), sep="\n", file=f)
    return bool(wrong)


if __name__ == "__main__":
    sys.exit(main())
