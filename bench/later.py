#!/usr/bin/env python3
"""What `--reduce por` takes where it leaves out nothing, after the first second of a search.

    bench/later.py [--cairn PROGRAM] [--first SECONDS | --from STATES] [--times N] [--repeat N] [--callgrind] [--markdown FILE] MODEL…

Each MODEL (the name of a BEEM model, or a file) is searched depth-first, once without
reduction and once with por, up to two limits on states: up to the first the search without reduction takes
--first seconds (1) of processor time or more, and the second is --times (3) as many. What one takes more than the
other is the cost of the states between them, so that what a reduction does before it has found out that it does not
pay counts no more, nor does parsing and compiling. --from gives the first limit as a number of states; a model that
has fewer than the second one is then measured within the second half of its states. Processor time of the program, the least of --repeat (3) runs,
by turns. --callgrind counts instructions instead, once each, which do not depend on what else the machine does (50
times as long). Beside it: the part of the states of the second limit in which anything was left out. A model with
too few states for --first is left out, and said to be.
"""
import argparse
import json
import os
import re
import resource
import subprocess
import tempfile

import public
from public import ROOT, SHARED

WAYS = ["none", "por"]
FIRST_TRY = 1 << 18


def command(args, model, way, states):
    return [args.cairn, "check", model, "--order", "dfs", "--store", "full", "--property", "deadlock", "--keep-going", "--compiler", "tcc",
            "--reduce", way, "--max-states", str(states), "--trail", os.devnull, "--json", "-"]


def processor_time(args, model, way, states):
    """Seconds of user time of the whole program, and what it found."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime
    done = subprocess.run(command(args, model, way, states), capture_output=True, text=True, check=False)
    seconds = resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime - before
    return seconds, json.loads(done.stdout)


def instructions(args, model, way, states):
    """The same in instructions. Compiled code is no file, so all is counted together."""
    with tempfile.TemporaryDirectory() as folder:
        done = subprocess.run(["valgrind", "--tool=callgrind", "--callgrind-out-file=" + os.path.join(folder, "out"),
                               *command(args, model, way, states)], capture_output=True, text=True, check=False)
    return int(re.search(r"Collected : (\d+)", done.stderr).group(1)), json.loads(done.stdout)


def first_limit(args, model):
    """So many states take the first second; None: the model has fewer than are needed."""
    states = FIRST_TRY
    start, _ = processor_time(args, model, "none", 1)
    while True:
        seconds, answer = processor_time(args, model, "none", states)
        if answer["states"]["stored"] < states:
            return None
        if seconds - start >= args.first:
            return states
        states = int(states * (1.1 * args.first / max(seconds - start, args.first / 8)))


def state_limits(args, model):
    """As --from says, or half of the states and as many as there are with por: fewer than without."""
    _, answer = processor_time(args, model, "por", args.times * args.start)
    states = answer["states"]["stored"]
    if states >= args.times * args.start:
        return [args.start, args.times * args.start]
    return [states // 2, states]


def limits_of(args, model):
    if args.start:
        return state_limits(args, model)
    first = first_limit(args, model)
    return first and [first, args.times * first]


def reduced_part(answer):
    reduced = answer["reduced"]
    return sum(reduced[grade] for grade in ("alone", "chosen", "stubborn")) / answer["states"]["visited"]


def measure(args, model):
    """The two limits, the costs between them by way, and the part of states with something left out; None: too few."""
    limits = limits_of(args, model)
    if limits is None:
        return None
    cost = {(way, limit): float("inf") for way in WAYS for limit in limits}
    count, part = (instructions, 0) if args.callgrind else (processor_time, 0)
    for _ in range(1 if args.callgrind else args.repeat):
        for limit in limits:
            for way in WAYS:
                took, answer = count(args, model, way, limit)
                if answer["states"]["stored"] < limit:
                    return None
                cost[way, limit] = min(cost[way, limit], took)
                part = reduced_part(answer) if way == "por" else part
    return limits, {way: cost[way, limits[1]] - cost[way, limits[0]] for way in WAYS}, part


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default=os.path.join(ROOT, "build", "cairn"))
    parser.add_argument("--first", type=float, default=1)
    parser.add_argument("--from", type=int, dest="start", metavar="STATES")
    parser.add_argument("--times", type=int, default=3)
    parser.add_argument("--repeat", type=int, default=3)
    parser.add_argument("--callgrind", action="store_true")
    parser.add_argument("--markdown")
    parser.add_argument("models", nargs="+")
    args = parser.parse_args()
    unit = "instructions" if args.callgrind else "s"
    lines = ["| model | states | %s, none | `por` | times | states with less |" % unit, "| --- | --- | ---: | ---: | ---: | ---: |"]
    for name in args.models:
        model = name if os.path.exists(name) else os.path.join(SHARED, "models", "dve", name + ".dve")
        if not os.path.exists(model):
            public.require(os.path.join("models", "dve", name + ".dve"))
        found = measure(args, model)
        if found is None:
            print("%s: too few states" % name, flush=True)
            continue
        limits, cost, part = found
        text = "%.4g" if args.callgrind else "%.2f"
        lines.append("| %s | %s to %s | %s | %s | %.2f | %.1f %% |" % (
            os.path.basename(name), *("{:,}".format(limit) for limit in limits), text % cost["none"], text % cost["por"],
            cost["por"] / cost["none"], 100 * part))
        print(lines[-1], flush=True)
        if args.markdown:
            with open(args.markdown, "w", encoding="utf-8") as file:
                file.write("\n".join(lines) + "\n")


if __name__ == "__main__":
    main()
