#!/usr/bin/env python3
"""--forget pseudo-root on BEEM models: peaks, beside state caching with as much room; or times, beside forgetting nothing.

    pseudo_root.py [--cairn PROGRAM] [--count N] [--least STATES] [--most STATES] [--time SECONDS] [--table FILE] [--times N]
                   [--forget WAY] [--promela]

For --count (40) BEEM models, spread over all of --least (1,000) to --most (30,000) states: the most states stored at a time with
pseudo-root, breadth-first, or with what --forget says; then --forget cache of that size in the orders bfs and dfs: visits for each state,
or that it gave up. Visits are given up at ten for each state. --promela: models in Promela instead.

--times N: of the same models the processor time without forgetting and with pseudo-root, breadth-first, the least of N runs of each,
which take turns: of the whole run; and of the search alone, which is what is left without the time of a run that stops at
its first state. These are ratios of runs side by side; a machine that does other things as well makes them less certain.
"""
import argparse
import math
import os
import statistics
import subprocess
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.dirname(os.path.abspath(__file__))), "tests", "soundness"))
import models as reference  # noqa: E402
import public  # noqa: E402
from reference import ROOT, SHARED  # noqa: E402

PLAIN = ["--property", "safety", "--compiler", "tcc", "--store", "full"]
CACHES = [("bfs", "in-degree+age"), ("dfs", "share/24+in-degree+random")]


def visits(got, states):
    """Visits for each state, or None where it gave up."""
    return got["states"]["visited"] / states if "limit" in got and got["limit"] is None else None


def measure(args, words):
    """(states, peak, kept for what is not reached, visits of each cache), or None."""
    limit = ["--time", str(args.time)]
    got = reference.ask(args, words, [*PLAIN, *limit, "--forget", args.forget])
    if "limit" not in got or got["limit"] is not None:
        return None
    s = got["states"]
    caches = []
    for order, strategy in CACHES:
        cache = "cache:%s,size=%d" % (strategy, s["peak_stored"])
        caches.append(visits(reference.ask(args, words, [*PLAIN, *limit, "--order", order, "--forget", cache, "--max-visits",
                                                         str(10 * s["visited"])]), s["visited"]))
    return s["visited"], s["peak_stored"], s["kept_unreached"], s["kept_full"], caches


def seconds(args, words):
    """Processor time of one run; None if it fails, or takes --time."""
    began = time.monotonic()
    with open(os.devnull, "w", encoding="utf-8") as null:
        process = subprocess.Popen([args.cairn, "check", *words, "--keep-going", "--trail", os.devnull, "-q", "--time", str(args.time), *PLAIN],
                                   stdout=null, stderr=null)
        _, status, used = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    return used.ru_utime + used.ru_stime if process.returncode in (0, 1, 3) and time.monotonic() - began < args.time else None


def times(args, words):
    """The least of: the whole run and its beginning alone, without forgetting; the same with pseudo-root. None: it failed."""
    forget, stop = ["--forget", args.forget], ["--max-states", "1"]
    runs = [[seconds(args, words + more) for more in ([], stop, forget, forget + stop)] for _ in range(args.times)]
    return None if any(t is None for run in runs for t in run) else [min(column) for column in zip(*runs)]


def mean(ratios):
    return math.exp(sum(map(math.log, ratios)) / len(ratios))


def show_times(args, found):
    rows = []
    for name, words, states in found:
        got = times(args, words)
        if got is None:
            print("%-24s failed" % name, flush=True)
            continue
        plain, begun, forget, begun_forget = got
        # What a search takes is a difference, of which less than a millisecond says nothing.
        rows.append((forget / plain, max(forget - begun_forget, 0.001) / max(plain - begun, 0.001), name, plain))
        print("%-24s %7d states, %.3f s and %.3f s (before the search %.3f and %.3f); %.2f times, of the search %.2f" % (
            name, states, plain, forget, begun, begun_forget, *rows[-1][:2]), flush=True)
    for least in (0, 0.02, 0.05):
        part = [r for r in rows if r[3] >= least]
        if part:
            whole, search = [r[0] for r in part], [r[1] for r in part]
            print("%d models of %.2f s and more without forgetting: %.2f times in the geometric mean (%d at most 2, median %.2f, most %.1f for %s); of the "
                  "search %.2f" % (len(part), least, mean(whole), sum(w <= 2 for w in whole), statistics.median(whole), max(whole), max(part)[2], mean(search)))


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default=os.path.join(ROOT, "build", "cairn"))
    parser.add_argument("--count", type=int, default=40)
    parser.add_argument("--least", type=int, default=1000)
    parser.add_argument("--most", type=int, default=30000, dest="dve")
    parser.add_argument("--time", type=int, default=600)
    parser.add_argument("--forget", default="pseudo-root")
    parser.add_argument("--table")
    parser.add_argument("--times", type=int)
    parser.add_argument("--promela", action="store_true")
    args = parser.parse_args()
    args.cairn = os.path.abspath(args.cairn)
    args.dve, args.promela = (-1, args.dve) if args.promela else (args.dve, -1)
    public.require()
    found = [f for f in reference.models(args) if f[2] >= args.least]
    n = min(args.count, len(found))
    chosen = [found[i * len(found) // n] for i in range(n)]
    if args.times:
        show_times(args, chosen)
        return
    rows, lines = [], ["model\tstates\tpeak\tunreached\tfull\t" + "\t".join(order for order, _ in CACHES)]
    for name, words, _ in chosen:
        row = measure(args, words)
        if row is None:
            print("%-24s cut short" % name, flush=True)
            continue
        rows.append(row)
        cells = [name, *row[:4], *("gave up" if v is None else "%.2f" % v for v in row[4])]
        lines.append("\t".join(map(str, cells)))
        print("%-24s %7d states, %3.0f %% stored; %s and %s stayed; visits %s" % (name, row[0], 100 * row[1] / row[0], row[2], row[3],
                                                                                ", ".join(cells[5:])), flush=True)
    shares = [100 * r[1] / r[0] for r in rows]
    print("%d models: %.1f %% at least, %.0f %% in the geometric mean, median %.0f %%, at most %.0f %%" %
          (len(rows), min(shares), mean(shares), statistics.median(shares), max(shares)))
    for i, (order, strategy) in enumerate(CACHES):
        done = [r[4][i] for r in rows if r[4][i] is not None]
        print("cache:%s, %s: %d ended%s" % (strategy, order, len(done), ", with %.2f to %.2f visits for each state, median %.2f" % (
            min(done), max(done), statistics.median(done)) if done else ""))
    if args.table:
        with open(args.table, "w", encoding="utf-8") as f:
            print("\n".join(lines), file=f)


if __name__ == "__main__":
    main()
