#!/usr/bin/env python3
"""The command line, end to end: time, memory, interruption.

    limits.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import json
import os
import re
import shutil
import signal
import subprocess
import sys

from harness import ENDLESS, MIXED, ROUND, main
from readiness import Progress, catches, is_blocked, wait_until


def check_time_limit(t):
    t.file("m.dve", ENDLESS)
    done = t.run("check", "--time", "0.5", "m.dve", status=3)
    assert done.stdout.startswith("inconclusive: ") and "no error so far" in done.stdout, done.stdout


def check_time_limit_in_the_first_of_several_searches(t):
    t.file("m.pml", """int x; bool b
active proctype p() { do :: x < 100000000 -> x++ od }
active proctype q() { do :: b = !b od }
ltl often { [] <> b }
""")
    done = t.run("check", "--time", "0.3", "m.pml", status=3)
    assert done.stdout.startswith("inconclusive: the time limit was reached"), done.stdout
    assert "ltl often             inconclusive: the time limit was reached" in done.stdout, done.stdout


# One event of very many steps, by runs of steps and within a d_step.
LONG_EVENT = """active proctype p() { int x; %s { do :: x < 2000000000 -> x++ :: else -> break od } }
"""


def check_time_limit_within_an_event(t):
    for kind in ["atomic", "d_step"]:
        t.file("m.pml", LONG_EVENT % kind)
        for order in ["bfs", "dfs"]:
            answer = t.check("--time", "0.3", "--order", order, "m.pml", status=3)
            assert answer["verdict"] == "inconclusive" and "time limit" in answer["limit"], answer
            assert answer["states"]["visited"] == 0 and answer["deadlocks"] == 0, answer


def check_interruption_within_an_event(t):
    t.file("m.pml", LONG_EVENT % "atomic")
    with Progress() as progress:
        process = t.start("check", "m.pml", text=True, stderr=progress.theirs)
        wait_until(process, progress.line)
        process.send_signal(signal.SIGINT)
        out = process.communicate(timeout=20)[0]
    assert process.returncode == 3 and out.startswith("inconclusive: "), out


def share_of_the_first_search(answer, limit):
    """Of the time that loading the model left."""
    return answer["first_pass"]["seconds"] / (limit - answer["seconds"]["parse"] - answer["seconds"]["compile"])


def check_a_first_search_leaves_time_for_the_second(t):
    t.file("m.dve", ENDLESS)
    for way in ["in-degree", "pseudo-root:pilot"]:
        got = t.check("--forget", way, "--time", "2", "m.dve", status=3)
        # The first search gets half of the time, however many states that is.
        assert not got["first_pass"]["complete"] and got["states"]["visited"] > 0, (way, got)
        assert share_of_the_first_search(got, 2) < 0.95, (way, got)


def check_a_first_search_has_all_the_time_before_a_checkpoint(t):
    t.file("m.dve", ENDLESS)
    got = t.check("--forget", "in-degree", "--checkpoint", "saved", "--time", "1", "m.dve", status=3)
    assert share_of_the_first_search(got, 1) >= 0.95, got


def check_memory_limit(t):
    t.file("m.dve", MIXED)
    answer = t.check("--memory", "40M" if t.is_sanitized() else "20M", "m.dve", status=3)  # a sanitizer takes over 20M itself
    assert answer["verdict"] == "inconclusive" and answer["guarantee"] == "partial" and "memory" in answer["limit"], answer
    for size in ["1M", "2M", "3M", "5M", "7M", "9M", "12M"]:
        done = t.run("check", "--memory", size, "m.dve", status=None)
        small = "is too small: the program itself needs" in done.stderr
        assert done.returncode == 3 and "verified" not in done.stdout, done
        assert not small or (done.stderr.startswith("warning: ") and "raised to" in done.stderr), done
        assert small or size not in ("1M", "2M"), done
        for command in ["sim", "info", "graph"]:
            assert t.run(command, "--memory", size, "m.dve", status=None).returncode in (0, 3)


def check_pseudo_root_caches_breadth_first_when_memory_is_short(t):
    """z is never 1, which no analysis sees: so each state waits for one that is not reached."""
    if t.is_sanitized():
        return  # the program itself takes more than this budget there
    t.file("m.dve", """int x, y, z; process P { state s; init s; trans
        s -> s { guard y == 0 && x < 20000; effect x = x + 1; }, s -> s { guard y < 100; effect y = y + 1; },
        s -> s { guard z == 1; effect z = 0; }, s -> s { guard x * y == 20011; effect z = 1; }; } system async;""")
    got = t.check("--forget", "pseudo-root", "--memory", "24M", "--compiler", "tcc", "m.dve")["states"]
    assert got["visited"] == 20001 * 101 > got["peak_stored"], got


def check_comback_gives_the_memory_of_its_cache_to_the_tree(t):
    """A grid fills the cache. The binary tree after it then fits only if its states are nodes and the cache makes way."""
    if t.is_sanitized():
        return  # the program itself takes more than this budget there
    t.file("m.dve", """int x, y; byte n, bit[19], ballast[100]; process P { state s; init s; trans
        s -> s { guard x < 999; effect x = x + 1; }, s -> s { guard y < 499; effect y = y + 1; },
        s -> s { guard x + y == 1498 && n < 18; effect ballast[n] = ballast[n] + 200, n = n + 1; },
        s -> s { guard x + y == 1498 && n < 18; effect bit[n] = bit[n] + 200, n = n + 1; }; } system async;""")
    words = ["--forget", "cache:age", "--memory", "36M", "--compiler", "tcc", "--no-deadlock", "m.dve"]
    t.check("--store", "full", *words, status=3)
    got = t.check("--store", "comback", *words)["states"]
    assert got["visited"] >= 1000 * 500 + 2 ** 19 - 2 and got["peak_tree"] >= 2 ** 19 - 2 and got["forgotten"] > 500000, got


def check_a_want_of_memory_comes_with_advice(t):
    """Whatever the store in use: what each exact store would take for the states found, and what else there is to try."""
    if t.is_sanitized():
        return  # the program itself takes more than this budget there
    t.file("m.dve", ENDLESS)
    for words, others in [(["--store", "full"], "--forget cache, more --memory, --store auto --allow-lossy, "),
                          (["--store", "tree", "--reduce", "edge-lean"], "--forget cache, more --memory, --store auto --allow-lossy, "),
                          (["--store", "collapse"], "--forget cache --store tree, more --memory, "),
                          (["--store", "compact"], "--forget cache --store tree, more --memory\n"),
                          (["--forget", "cache"], "more --memory\n"),
                          (["--order", "dfs", "--store", "full"], "--forget cache, more --memory, "),
                          (["--ltl", "[]<>P0.n<250", "--store", "full"], "more --memory\n"), ([], "--forget cache, ")]:
        done = t.run("check", "--memory", "9M", *words, "--json", "a.json", "m.dve", status=3)
        answer = json.loads((t.folder / "a.json").read_text())
        estimates = {e["store"]: e for e in answer["store_estimates"]}
        assert set(estimates) >= {"full", "tree", "collapse", "automaton", "comback"}, (words, estimates)
        assert all(e["least"] <= e["bytes_per_state"] <= e["most"] and 512 <= e["states"] <= answer["states"]["reached"]
                   and (e["least"] == e["most"]) == (e["states"] == answer["states"]["reached"])
                   for e in estimates.values()), (words, estimates)
        found = answer["states"]["reached"]
        assert all(e["bytes"] == int(e["bytes_per_state"] * found) or abs(e["bytes"] / e["bytes_per_state"] / found - 1) < 0.001
                   for e in estimates.values()), (words, estimates, found)
        advice = done.stdout[done.stdout.index("advice  "):]
        assert advice.endswith("\n") and (" try " + others in advice or " or " + others in advice), (words, advice)
        used = answer["store_in_use"]
        smaller = [s for s, e in estimates.items() if e["bytes_per_state"] < estimates[used]["bytes_per_state"] and
                   s not in ("compact", *(["collapse", "automaton", "comback"] if "--forget" in words else []))]
        assert advice.startswith("advice      try --reduce auto;") == ("--reduce" not in words), (words, advice)
        assert bool(re.search(r" (try|or) --store \w+ \(", advice)) == bool(smaller), (words, advice)
        at = [advice.index(s + " (") for s in smaller]
        assert at == sorted(at), (words, advice)
    for words in [["--cycles", "scc"], ["--cycles", "owcty", "--order", "bfs"]]:  # nothing that would be refused
        said = t.run("check", "--memory", "12M", "--ltl", "[]<>P0.n<250", "--store", "full", *words, "m.dve", status=3).stdout
        for store in re.findall(r"(\w+) \((?:about )?[0-9.]+", said[said.index("advice  "):]):
            t.run("check", "--ltl", "[]<>P0.n<250", "--store", store, *words, "--max-states", "10", "m.dve", status=3)
        assert "automaton" not in said[said.index("advice  "):], said
    said = t.run("check", "--memory", "40M", "--max-states", "100", "m.dve", status=3).stdout
    assert "advice      try --reduce auto;\n            or a larger --max-states\n" in said, said


def check_sizes_may_have_decimals(t):
    t.file("m.dve", "process P { state a; init a; } system async;\n")
    for size, bytes_of in [("1.5G", 3 << 29), ("0.5g", 1 << 29), ("100.25M", 401 << 18), ("64000.0K", 64000 << 10), ("1G", 1 << 30)]:
        assert t.check("--memory", size, "m.dve")["memory"]["budget"] == bytes_of, size
    for size in ["1.5", "1.G", ".5G", "1.5.5G", "1,5G", "-1G", "1.5GB"]:
        t.error("check", "--memory", size, "m.dve", says="--memory needs a size such as 512M or 1.5G")
    t.error("check", "--memory", "99999999.5T", "m.dve", says="more than any machine has")


def check_the_budget_counts_the_program_itself(t):
    """The aim is the budget, from the least on that is accepted: what comes on top is a twentieth."""
    if t.is_sanitized():
        return  # the sanitizer's own memory is no part of the promise
    t.file("m.dve", MIXED)
    t.file("e.dve", ENDLESS)
    least = next(n for n in range(1, 99) if "raised to" not in t.run("info", "--memory", f"{n}M", "m.dve").stderr)
    assert least <= 6, least
    for extra in [0, 1, 4]:
        for words in [["m.dve", "--order", "bfs"], ["m.dve", "--order", "dfs"], ["m.dve", "--store", "tree"],
                      ["m.dve", "--store", "automaton"], ["e.dve", "--time", "0.3"],
                      ["m.dve", "--forget", "cache", "--max-visits", "0", "--time", "0.3"]]:
            answer = t.check("--memory", f"{least + extra}M", *words, status=3)
            share = answer["memory"]["peak_resident"] / answer["memory"]["budget"]
            assert share <= 1.05, (least + extra, words, share)


def check_interrupt(t):
    t.file("m.dve", ENDLESS)
    for which in [signal.SIGINT, signal.SIGTERM]:
        with Progress() as progress:
            process = t.start("check", "--memory", "2G", "--json", "out.json", "m.dve", stderr=progress.theirs)
            wait_until(process, lambda: progress.exceeds(100, "states"))
            process.send_signal(which)
            out, _ = process.communicate(timeout=30)
        assert process.returncode == 3, process.returncode
        assert out.startswith(b"inconclusive: ")
        answer = json.loads((t.folder / "out.json").read_text())
        assert answer["verdict"] == "inconclusive" and answer["states"]["stored"] > 100
        (t.folder / "out.json").unlink()


def check_interrupted_compiler(t):
    t.file("m.dve", ENDLESS)
    bin = t.folder / "bin"
    bin.mkdir()
    (bin / "cc").write_text(f"#!/bin/sh\n: > {bin}/started\nexec sleep 1000\n")
    (bin / "cc").chmod(0o755)
    t.environment["PATH"] = f"{bin}:{t.environment['PATH']}"
    process = t.start("check", "--compiler", "cc", "m.dve")
    wait_until(process, (bin / "started").exists)
    process.send_signal(signal.SIGTERM)
    out, _ = process.communicate(timeout=25)
    assert process.returncode == 3 and out.startswith(b"inconclusive: "), (process.returncode, out)


def check_interrupted_reading(t):
    os.mkfifo(t.folder / "m.dve")
    for path in ["m.dve", "-"]:
        process = t.start("check", "--json", "out.json", path, stdin=subprocess.PIPE)
        wait_until(process, lambda: catches(process, signal.SIGTERM) and is_blocked(process))
        process.send_signal(signal.SIGTERM)
        process.wait(timeout=20)
        assert process.returncode == 3 and b"interrupted" in process.stderr.read(), path
        assert json.loads((t.folder / "out.json").read_text())["verdict"] == "inconclusive"


def check_full_disk_for_the_compiler(t):
    t.file("m.dve", ROUND)
    (t.folder / "no").write_text("")
    t.environment["TMPDIR"] = str(t.folder / "no")
    if shutil.which("cc"):
        t.error("check", "--compiler", "cc", "m.dve", status=3, says="temporary folder")


def check_killed_leaves_no_file(t):
    t.file("m.dve", ENDLESS)
    with Progress() as progress:
        process = t.start("check", "--memory", "1G", "--json", "out.json", "m.dve", stderr=progress.theirs)
        wait_until(process, progress.line)
        process.kill()
        out, _ = process.communicate(timeout=30)
    assert b"verified" not in out and t.files() == ["m.dve"], t.files()


if __name__ == "__main__":
    sys.exit(main(globals()))
