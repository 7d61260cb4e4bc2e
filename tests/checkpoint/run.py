#!/usr/bin/env python3
"""Kills searches at random moments, lets them go on, and compares with one that nobody disturbed.

Each way to search (order, store, reduction, forgetting, cycles) is run once in peace. Then it is begun
with --checkpoint and killed by SIGKILL, or stopped by SIGTERM or --time, after a random amount of work; what is left
goes on with --resume, and is stopped again. All figures and the verdict must be those of the run in peace. Then files
are damaged, and asked about by other options and models: each must be one error with exit
status 2.

    run.py [--cairn PROGRAM] [--kills N] [--seed N] [--ways TEXT] [-v]
"""
import argparse
import json
import os
import random
import signal
import subprocess
import sys
import tempfile
import time

HERE = os.path.dirname(os.path.abspath(__file__))
RISING, ROUND, PAIRS = [os.path.join(HERE, name) for name in ("grid.dve", "rings.dve", "pairs.dve")]
SUM = "a + b + c + d + e"
HOLDS = "[]<>(a==3)->[]<>(a>2)"
NET = os.path.join(HERE, "../../bench/suites/nets/database-9.pnml")

# Each order, store, reduction, way to forget and search for cycles at least once, and pairs that share memory.
# None may end at a limit: when that is looked at depends on the clock.
WAYS = [
    (ROUND, "--order bfs"),
    (ROUND, "--order dfs"),
    (ROUND, "--order bfs --store tree"),
    (ROUND, "--order dfs --store tree"),
    (ROUND, "--order bfs --store collapse"),
    (ROUND, "--order dfs --store collapse"),
    (ROUND, "--order bfs --store automaton"),
    (ROUND, "--order dfs --store automaton"),
    (ROUND, "--order bfs --store automaton:collapse"),
    (ROUND, "--order dfs --store automaton:bytes"),
    (ROUND, "--order bfs --store sorted"),
    (ROUND, "--order bfs --store comback"),
    (ROUND, "--order dfs --store comback:shorten"),
    (RISING, "--order random --store comback"),
    (ROUND, "--order bbfs:50 --store full"),
    (RISING, "--order alt:2,3 --store tree"),
    (ROUND, "--order best:a+b --store full"),
    (RISING, "--order random --store collapse"),
    (RISING, "--order bfs --reduce edge-lean"),
    (RISING, "--order dfs --reduce tnf --store tree"),
    (ROUND, "--order dfs --reduce sleep:2 --store full"),
    (RISING, "--order bfs --forget cache,size=115000 --store full"),
    (ROUND, "--order dfs --forget cache:random,size=162000 --store tree"),
    (RISING, "--order bfs --forget cache:in-degree,size=115000 --reduce chain --store full"),
    (RISING, "--order bfs --forget cache:in-degree,size=115000 --reduce chain --store comback"),
    (RISING, "--order bfs --forget sweep-line --progress %s --store full" % SUM.replace(" ", "")),
    (ROUND, "--order bfs --forget in-degree --store full"),
    (NET, "--order dfs --forget pseudo-root --store tree"),
    (NET, "--order bfs --forget pseudo-root --reduce edge-lean"),
    (NET, "--order best:pseudo-root --forget pseudo-root"),
    (ROUND, "--order bfs --store compact:40"),
    (ROUND, "--order bfs --store auto --move-after 50000"),
    (PAIRS, "--order bfs --reduce por"),
    (PAIRS, "--order dfs --reduce por --store comback"),
    (PAIRS, "--cycles ndfs --ltl %s --store tree" % HOLDS),
    (PAIRS, "--cycles scc --fairness weak --ltl %s" % HOLDS),
    (PAIRS, "--cycles owcty --ltl %s --store comback" % HOLDS),
    (ROUND, "--threads 2"),
    (ROUND, "--threads 3 --store tree"),
    (ROUND, "--threads 2 --store auto --move-after 20000"),
    (PAIRS, "--threads 2 --reduce por"),
    (PAIRS, "--threads 2 --cycles owcty --ltl %s" % HOLDS),
]


def kinds(words):
    """What a way is an example of: orders, stores and so on, without their parameters."""
    words = words.split()
    return {(option, value.split(":")[0].split(",")[0]) for option, value in zip(words, words[1:])
            if option in ("--order", "--store", "--reduce", "--forget", "--cycles", "--threads")}


def few_ways():
    """Ways that have each kind at least once."""
    left, chosen = set().union(*(kinds(words) for _, words in WAYS)), []
    while left:
        chosen.append(max(WAYS, key=lambda way: len(kinds(way[1]) & left)))
        left -= kinds(chosen[-1][1])
    return chosen


SAME = ["verdict", "guarantee", "errors", "error", "states", "events", "deadlocks", "levels", "level_widths",
        "back_level_edges", "longest_back_level_edge", "widest_level", "depth", "limit", "store_in_use", "reduced", "nested"]


class Way:
    """One way to search one model, in a folder of its own."""

    def __init__(self, cairn, model, words, folder):
        self.cairn, self.model, self.words, self.folder = cairn, model, words.split(), folder
        self.file, self.json = os.path.join(folder, "search"), os.path.join(folder, "json")

    def command(self, *more):
        return [self.cairn, "check", self.model, "--keep-going", "--trail", "/dev/null", "--force", "--compiler", "tcc",
                "--json", self.json, *self.words, *more]

    def start(self, *more):
        return subprocess.Popen(self.command(*more), stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True)

    def end(self, *more):
        """Runs to the end; the object, or why there is none."""
        process = self.start(*more)
        said = process.communicate(timeout=300)[1]
        if process.returncode not in (0, 1, 3):
            return None, "exit status %d: %s" % (process.returncode, said.strip())
        with open(self.json, encoding="utf-8") as file:
            return json.load(file), said.strip()

    def disturb(self, how, seconds):
        """Begins or goes on, and is stopped once it has saved these seconds of the work clock. If it outruns the
        signal, it leaves the checkpoint that a later signal would have left. True if it was killed."""
        def version():
            return os.path.exists(self.file) and os.stat(self.file).st_mtime_ns

        before = version()
        process = self.start("--checkpoint", "%s,%f" % (self.file, seconds), *["--resume", self.file] * bool(before),
                             *["--time", "%f" % seconds] * (how == "time"))
        try:
            while how != "time" and process.poll() is None and version() == before:
                time.sleep(0.002)
            if how != "time":
                process.send_signal(signal.SIGKILL if how == "kill" else signal.SIGTERM)
            said = process.communicate(timeout=300)[1]
        finally:
            process.kill()
        assert process.returncode in (0, 1, 3, -signal.SIGKILL), (process.args, process.returncode, said)
        assert version(), (process.args, "no checkpoint")
        return process.returncode == -signal.SIGKILL


def differences(peace, other):
    return ["%s: %s, not %s" % (key, other[key], peace[key]) for key in SAME if peace[key] != other[key]]


def disturbed(way, random_, peace):
    """One search, stopped up to three times; what differs, and how often it was killed."""
    if os.path.exists(way.file):
        os.unlink(way.file)
    stops = ["kill"] + random_.sample(["kill", "term", "time"], random_.randint(0, 2))
    killed = sum(way.disturb(how, random_.uniform(0.1, 0.8) / len(stops) * peace["seconds"]["search"]) for how in stops)
    got, said = way.end("--resume", way.file)
    return ["stopped by %s: %s" % (stops, wrong) for wrong in ([said] if got is None else differences(peace, got))], killed


def refused(way, name, more, word):
    """Whether a file is refused, with a word in the sentence."""
    process = way.start(*more)
    said = process.communicate(timeout=60)[1]
    if process.returncode == 2 and word in said and said.count("error:") == 1:
        return []
    return ["%s: exit status %s, not 2, or no \"%s\": %s" % (name, process.returncode, word, said.strip())]


def other_end_of_options(cairn, folder):
    """Options that differ only after the part of them that the file holds as a text."""
    begin = "--order best:" + "100000+" * 800
    way = Way(cairn, ROUND, begin + "1", folder)
    way.end("--checkpoint", way.file + ",100", "--time", "0.05")
    return refused(Way(cairn, ROUND, begin + "2", folder), "a long expression", ["--resume", way.file], "other options")


def other_memory(cairn, folder):
    """A search goes on with more memory, also where it has taken a part of what there was."""
    words, file = "--forget in-degree --store full", os.path.join(folder, "search")
    less, more = [Way(cairn, RISING, "%s --memory %s" % (words, memory), folder) for memory in ("64M", "1G")]
    peace, _ = less.end("--checkpoint", file + ",0.02")
    got, said = more.end("--resume", file)
    return ["with more memory: " + wrong for wrong in ([said] if got is None else differences(peace, got))]


def first_search(cairn, folder):
    """A search before the search, cut short, leaves no file: its counts are not those of a search in peace."""
    way = Way(cairn, ROUND, "--forget in-degree", folder)
    way.end("--checkpoint", way.file + ".first,100", "--time", "0.02")
    return ["a first search that was cut short is written"] if os.path.exists(way.file + ".first") else []


def damage(cairn, folder, random_):
    """Damaged, foreign, older and other files."""
    way = Way(cairn, ROUND, "--order dfs --store tree", folder)
    way.end("--checkpoint", way.file + ",100", "--time", "0.05")
    with open(way.file, "rb") as file:
        whole = file.read()
    wrong = []
    other = os.path.join(folder, "other")

    def ask(name, data, word=""):
        with open(other, "wb") as out:
            out.write(data)
        return refused(way, name, ["--resume", other], word)

    for _ in range(12):
        at = random_.randrange(len(whole))
        data = bytearray(whole)
        data[at] ^= 1 << random_.randrange(8)
        wrong += ask("byte %d damaged" % at, bytes(data))
        wrong += ask("cut at %d" % at, whole[:at])
    wrong += ask("an empty file", b"", "was not written by this program")
    wrong += ask("a model", open(ROUND, "rb").read(), "was not written by this program")
    wrong += ask("a byte more", whole + b"x", "damaged")
    wrong += refused(way, "no file", ["--resume", other + ".none"], "No such file")
    wrong += refused(Way(cairn, RISING, "--order dfs --store tree", folder), "another model", ["--resume", way.file],
                     "another model")
    for words in ("--order bfs --store tree", "--order dfs --store full", "--order dfs --store tree --max-depth 1000",
                  "--order dfs --store tree --seed 5"):
        wrong += refused(Way(cairn, ROUND, words, folder), words, ["--resume", way.file], "other options")
    wrong += other_end_of_options(cairn, folder)
    wrong += refused(way, "over the model", ["--checkpoint", ROUND], "")
    wrong += refused(way, "in no folder", ["--runs", "2", "--checkpoint", way.file], "--runs")
    return wrong


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--cairn", default=os.path.join(HERE, "../../build/cairn"))
    parser.add_argument("--kills", type=int, default=1, help="disturbed searches of each way")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--ways", default="", help="only ways with this text")
    parser.add_argument("--few", action="store_true", help="only enough ways to use each method once")
    parser.add_argument("-v", action="store_true")
    options = parser.parse_args()
    cairn = os.path.abspath(options.cairn)
    random_ = random.Random(options.seed)
    os.environ["CAIRN_CLOCK"] = "work"
    failed = killed = searches = 0
    for model, words in few_ways() if options.few and not options.ways else WAYS:
        if options.ways not in words:
            continue
        with tempfile.TemporaryDirectory() as folder:
            way = Way(cairn, model, words, folder)
            peace, said = way.end()
            assert peace is not None and peace["limit"] is None, (words, said, peace)
            for _ in range(options.kills):
                wrong, kills = disturbed(way, random_, peace)
                searches, killed, failed = searches + 1, killed + kills, failed + bool(wrong)
                if wrong or options.v:
                    print("%s %s: %s" % ("FAIL" if wrong else "ok", words, "; ".join(wrong)[:1000]), flush=True)
    with tempfile.TemporaryDirectory() as folder:
        for sentence in damage(cairn, folder, random_) + other_memory(cairn, folder) + first_search(cairn, folder):
            failed += 1
            print("FAIL " + sentence)
    print("%d searches were stopped and went on, with %d kills; %d failed" % (searches, killed, failed))
    return 1 if failed or not killed else 0


if __name__ == "__main__":
    sys.exit(main())
