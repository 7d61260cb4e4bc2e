#!/usr/bin/env python3
"""The command line, end to end: figures are what they say, and defaults are those that are documented.

    figures.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import itertools
import json
import re
import signal
import subprocess
import sys

from harness import DIVIDES, ENDLESS, LOCKS, ROUND, large, main, on_terminal
from readiness import Progress, ignores, wait_until

# Three counters: 13 * 11 * 7 states, cycles, and many ways to each.


def counting(modulo):
    return "".join(f"byte n{i};\nprocess P{i} {{ state a; init a; trans a -> a {{ effect n{i} = (n{i} + 1) % {m}; }}; }}\n"
                   for i, m in enumerate(modulo)) + "system async;\n"


def counters(n, modulo):
    return counting([modulo] * n)


GRID = counting([13, 11, 7])
STATES = 13 * 11 * 7

# A chain of 50 states that ends in a deadlock.
CHAIN = "byte x;\nprocess P { state a; init a; trans a -> a { guard x < 50; effect x = x + 1; }; }\nsystem async;\n"


# ---- figures ------------------------------------------------------------------------------


@large
def check_shares_are_parts(t):
    t.file("m.dve", GRID)
    for order, strategy, size in itertools.product(["bfs", "dfs", "alt:2,2", "bbfs:4", "random"],
                                                   ["age", "share/4+random", "in-degree+random"], [100, 300, 700]):
        for limit in [["--max-visits", "700"], ["--max-visits", "3000"], ["--max-depth", "9"], ["--max-states", "90"]]:
            answer = t.check("--order", order, "--forget", f"cache:{strategy},size={size}", *limit, "m.dve", status=None)
            states = answer["states"]
            assert states["stored_share"] is None or states["stored_share"] <= 1, (order, strategy, size, limit, states)
            assert max(states["stored"], states["peak_stored"]) <= states["reached"] <= states["stored"] + states["forgotten"]
            assert states["open"] <= states["stored"] and states["revisited"] <= states["visited"], states
            if answer["guarantee"] == "exact":
                assert abs(states["reached"] - STATES) < 0.05 * STATES and states["open"] == 0, states
            else:
                assert answer["reason"], answer
        said = t.run("check", "--order", order, "--forget", f"cache:{strategy},size={size}", "--max-visits", "1500", "m.dve",
                     status=None).stdout
        share = re.search(r"stored at a time: ([0-9.]+) %", said)
        assert float(share[1]) <= 100, said


def check_figures_of_threads(t):
    """With N partitions an event stays where it is once in N times, and each partition gets its part of the states."""
    t.file("m.dve", GRID)
    assert t.check("m.dve")["parallel"] is None and "threads" not in t.run("check", "-v", "m.dve").stdout
    for n in [2, 4]:
        answer = t.check("--threads", str(n), "m.dve")
        p = answer["parallel"]
        assert p["partitions"] == p["threads"] == n and p["ranks"] == 0 and p["rounds"] >= answer["levels"], p
        assert abs(p["crossed_events"] / answer["events"] - (n - 1) / n) < 0.1 and p["bytes"] > p["crossed_events"], p
        assert STATES / n <= p["largest_partition"] < 1.25 * STATES / n, p
        said = t.run("check", "-v", "--threads", str(n), "m.dve").stdout
        assert f"\nthreads     {n}\nexchange    {p['crossed_events']:,} events" in said, said
        assert f"{p['critical_work']:,} of {p['work']:,} units" in said, said


@large
def check_figures_of_one_rank(t):
    """No event leaves the only partition. ranks.py has several."""
    t.file("m.dve", GRID)
    done = t.run("check", "--mpi", "m.dve", status=None)
    if "cairn-mpi.so" in done.stderr:
        t.skip("this build has no MPI")
    p = t.check("--mpi", "m.dve")["parallel"]
    assert (p["ranks"], p["partitions"], p["threads"], p["crossed_events"]) == (1, 1, 1, 0), p
    assert p["largest_partition"] == STATES and "\nranks       1\n" in done.stdout, (p, done.stdout)


def check_an_estimate_is_not_called_exact(t):
    t.file("m.dve", GRID)
    said = t.run("check", "-q", "--order", "alt:4,4", "--forget", "cache,size=800", "--max-visits", "0", "m.dve").stdout
    assert re.fullmatch(r"verified: no error in any state \(exact\), about [0-9,]+ states\n", said), said
    assert t.run("check", "-q", "m.dve").stdout == "verified: no error in 1,001 states (exact)\n"


def check_states_when_cut_short(t):
    """No fewer than are stored."""
    t.file("m.dve", GRID)
    for order in ["dfs", "alt:4,4", "random"]:
        answer = t.check("--order", order, "--forget", "cache,size=600", "--max-visits", "500", "m.dve", status=3)
        after = re.search(r"after (?:about )?([0-9,]+) states", answer["reason"])
        assert int(after[1].replace(",", "")) == answer["states"]["reached"] >= answer["states"]["stored"], answer


@large
def check_visits_are_not_overrun(t):
    t.file("m.dve", GRID)
    for order, limit in itertools.product(["bfs", "dfs", "bbfs:2", "alt:1,1", "random"], [1, 7, 100, 999, 1000, 1001]):
        for forget in [[], ["--forget", "cache,size=900"]]:
            answer = t.check("--order", order, *forget, "--max-visits", str(limit), "m.dve", status=None)
            assert answer["states"]["visited"] <= limit, (order, forget, limit, answer["states"])
            assert answer["verdict"] == ("verified" if answer["limit"] is None else "inconclusive")
        answer = t.check("--order", order, "--max-visits", str(limit), "m.dve", status=3 if limit < STATES else 0)
        assert answer["states"]["visited"] == min(limit, STATES)


def check_depth_limit_only_where_something_is_left_out(t):
    t.file("m.dve", GRID)
    deepest = t.check("m.dve")["depth"]
    for store in ["full", "tree", "automaton"]:
        for depth, status in [(deepest - 1, 3), (deepest, 0), (deepest + 1, 0)]:
            answer = t.check("--store", store, "--max-depth", str(depth), "m.dve", status=status)
            assert answer["states"]["stored"] == STATES or status == 3, answer
    t.file("m.dve", CHAIN)
    for order in ["bfs", "dfs", "bbfs:3", "alt:1,1", "random"]:
        for depth, status in [(49, 3), (50, 1), (51, 1)]:
            words = ["--order", order, "--property", "deadlock", "--max-depth", str(depth), "m.dve"]
            answer = t.check(*words, status=status)
            assert answer["limit"] == (None if status == 1 else "the depth limit left states out"), answer
    t.file("m.dve", DIVIDES)
    assert t.check("--max-depth", "1", "m.dve", status=3)["errors"] == 0
    assert t.check("--max-depth", "2", "m.dve", status=1)["errors"] == 1


def check_inconclusive_has_a_reason(t):
    t.file("m.dve", GRID)
    t.file("m.pml", "byte x;\nactive proctype P() { x = 1 }\nltl big { %s }\n" % " && ".join("[] (x != %d)" % i for i in range(2, 67)))
    for words, says in [(["--store", "compact", "m.dve"], "states may have been missed"),
                        (["m.pml"], "ltl big (m.pml:3) is too large: it has more than 64 different conditions"),
                        (["--store", "bitstate,1M", "m.dve"], "states may have been missed"),
                        (["--max-states", "5", "m.dve"], "the limit on stored states was reached"),
                        (["--max-depth", "5", "m.dve"], "left states out"), (["--time", "0.1", "e.dve"], "time limit")]:
        t.file("e.dve", ENDLESS)
        answer = t.check(*words, status=3)
        assert answer["verdict"] == "inconclusive" and says in answer["reason"], answer
        said = t.run("check", "-q", *words, status=3).stdout
        assert says in said
    assert t.check("m.dve")["reason"] is None
    t.file("m.dve", ROUND)
    assert t.check("--invariant", "x != 3", "m.dve", status=1)["reason"] is None


def check_a_violation_is_one_whatever_can_be_written(t):
    t.file("m.dve", ROUND)
    for words, status in [(["--invariant", "x != 3"], 1), ([], 3)]:
        assert t.run("check", *words, "--json", "/dev/full", "m.dve", status=status).stderr.count("error:") == 1
        for more in [], ["-q"], ["--json", "-"]:
            with open("/dev/full", "w") as full:
                done = subprocess.run([t.cairn, "check", *words, *more, "m.dve"], cwd=t.folder, env=t.environment,
                                      stdout=full, stderr=subprocess.PIPE, text=True, timeout=60)
            assert done.returncode == status and done.stderr.count("error:") == 1, (more, done)


def check_reductions_are_all_named(t):
    t.file("m.dve", GRID)
    answer = t.check("--reduce", "chain", "--forget", "cache,size=900", "--reduce", "edge-lean", "m.dve")
    assert answer["reduce"] == "chain,edge-lean" and answer["strategy"] == "share/8+random", answer


def check_hangup_ends_in_order(t):
    t.file("m.dve", ENDLESS)
    for ignored in [False, True]:
        with Progress() as progress:
            process = t.start("check", "--memory", "2G", "m.dve", stderr=progress.theirs,
                              preexec_fn=lambda how=ignored: signal.signal(signal.SIGHUP, signal.SIG_IGN if how
                                                                           else signal.SIG_DFL))
            wait_until(process, progress.line)
            assert ignores(process, signal.SIGHUP) == ignored
            process.send_signal(signal.SIGHUP)
            if ignored:
                process.send_signal(signal.SIGTERM)
            out, _ = process.communicate(timeout=120)
        assert process.returncode == 3, process.returncode
        assert b"interrupted" in out, out


# ---- progress -----------------------------------------------------------------------------


def last_line(shown):
    lines = [line for line in shown.split(b"\r\033[K") if b" states" in line]
    assert lines and max(map(len, lines)) < 80, shown
    return lines[-1].decode()


def check_progress_says_what_is_left(t):
    t.file("m.dve", ENDLESS)
    for order in ["bfs", "dfs", "random"]:
        line = last_line(on_terminal(t, "check", "--order", order, "--memory", "1G", "--time", "2", "m.dve")[2][:300].rpartition(b"\r")[0])
        assert re.search(r"[0-9.]+ [KMG]iB \([0-9]+ %\)", line), line
        assert 1 <= int(re.search(r"([0-9]+) s left", line)[1]) <= 2, line
    line = last_line(on_terminal(t, "check", "--max-states", "400000", "--plan", "none", "m.dve")[2])
    stored, left = (int(n.replace(",", "")) for n in re.findall(r"([0-9,]+) states", line))
    assert " states left" in line and stored + left == 400000, line


def check_progress_covers_the_whole_command(t):
    model = f"{t.source}/tests/faults/inputs/stirred-registers.pml"
    shown = on_terminal(t, "check", model, "--time", "2", "--plan-after", "1000")[2].decode()
    left = re.findall(r"(\d+) s left, 0/4 decided", shown)
    assert left == sorted(left, reverse=True) and set(left) == {"2", "1", "0"}, shown
    assert "safety: " in shown and "ltl q: " in shown, shown
    t.environment.update(CAIRN_CPUS="2", CAIRN_SYMBOLIC="last", CAIRN_SCALE="100")
    model = f"{t.source}/tests/faults/inputs/dials-through-spin-line.pml"
    shown = on_terminal(t, "check", model, "--time", "2")[2].decode()
    assert re.search(r"safety: [\d,]+ states[^\r]*, sets: \d", shown), shown


def logged(t, *words):
    """The seconds and the rest of each line of progress."""
    lines = t.run("check", *words, status=3).stderr.splitlines(keepends=True)
    found = [re.fullmatch(r"progress: (\d+) s, ([ -~]+)\n", line) for line in lines if not line.startswith("note: ")]
    assert all(found), lines
    return [(int(m[1]), m[2]) for m in found]


@large
def check_a_log_gets_progress_at_growing_intervals(t):
    words = [t.file("m.dve", ENDLESS), "--memory", "1G", "--engine"]
    for engine, says in (("explicit", r"safety: [\d,]+ states"), ("symbolic", r"sets: \S+ states")):
        model = words if engine == "explicit" else [f"{t.source}/tests/faults/inputs/stirred-registers.pml", *words[1:]]
        lines = logged(t, *model, engine, "--time", "45")
        assert [seconds // 10 for seconds, _ in lines] == [1, 2, 4], lines
        assert all(re.match(r"\d+ s left, .*" + says, text) for _, text in lines), lines


@large
def check_a_log_gets_the_progress_of_each_size(t):
    t.file("m.pml", "int x, y; init { do :: x < N -> x++ :: y < N -> y++ :: x > N -> break od }")
    lines = logged(t, "m.pml", "--vary", "N=1000000,2000000", "--memory", "2G", "--plan", "none", "--time", "12")
    assert [seconds // 10 for seconds, _ in lines] == [1], lines


@large
def check_a_log_gets_no_progress_unless_a_person_reads_it(t):
    words = [t.file("m.dve", ENDLESS), "--memory", "1G", "--engine", "explicit", "--time"]
    for more in (["9"], ["12", "--quiet"], ["12", "--diagnostics", "json"], ["12", "--diagnostics", "gcc"]):
        assert logged(t, *words, *more) == [], more
    assert json.loads(t.run("check", *words, "12", "--json", "-", status=3).stdout)["verdict"] == "inconclusive"


def check_progress_names_a_preparation_and_keeps_the_states(t):
    t.file("m.pml", "int x; active [2] proctype P() { do :: x++ od }")
    shown = on_terminal(t, "check", "m.pml", "--plan-after", "200000", "--time", "2", "--engine", "explicit")[2]
    assert re.search(rb"preparing the main search, [\d,]+ states so far", shown), shown


def check_progress_of_threads_has_open_states(t):
    model = f"{t.source}/tests/faults/inputs/many-small-levels.pml"
    shown = on_terminal(t, "check", model, "--time", "1", "--threads", "2", "--plan", "none")[2]
    assert 0 < shown.count(b" states, ") == len(re.findall(rb" states, [1-9][\d,]* open", shown)), shown


def check_progress_goes_on_without_a_search_and_yields_to_messages(t):
    t.use_real_time()
    with Progress() as progress:
        process = t.start("check", "-", stdin=subprocess.PIPE, stderr=progress.theirs)
        wait_until(process, lambda: progress.line() or progress.shown.count(b"preparing") > 1)
        process.communicate(b"init { x }", timeout=120)
        shown = progress.everything()
    assert b"error" in shown and not re.search(rb"preparing[^\r]", shown), shown


@large
def check_progress_of_searches_that_forget(t):
    t.file("m.dve", counters(4, 30))
    for order in ["bfs", "alt:4,4"]:
        _, _, shown = on_terminal(t, "check", "--order", order, "--forget", "cache:age,size=500000", "--max-visits", "0", "--time", "3",
                                  "m.dve")
        line = last_line(shown)
        assert re.search(r"[0-9]+\.[0-9] visits per state", line) and not re.search(r"\b0 open", line), line


@large
def check_gives_up_by_itself(t):
    t.file("m.dve", counters(4, 9))
    words = ["--forget", "cache:age,size=4000", "m.dve"]
    answer = t.check(*words, status=3)
    assert answer["limit"] == "states were visited too often" and "times on average" in answer["reason"], answer
    assert 20 <= answer["states"]["visited"] / answer["states"]["reached"] < 30, answer["states"]
    said = t.run("check", *words, status=3).stdout
    assert "--max-visits 0 to go on" in said and "try --reduce edge-lean, a cache a quarter larger" in said, said
    assert t.check("--reduce", "edge-lean", "--forget", "cache,size=4000", "m.dve")["verdict"] == "verified"
    visits = answer["states"]["visited"]
    assert t.check("--max-visits", str(2 * visits), *words, status=3)["states"]["visited"] == 2 * visits
    t.run("check", "--max-visits", "0", "--time", "2", *words, status=3)


# ---- defaults -----------------------------------------------------------------------------


def figures(answer):
    return [answer[key] for key in ("verdict", "guarantee", "error", "states", "events", "depth", "levels")]


@large
def check_each_default_is_the_one_documented(t):
    """Named or not, the same figures; with another value others, where they can be."""
    t.file("m.dve", GRID)
    t.file("l.dve", LOCKS)
    t.file("m.pml", "chan c = [1] of { byte };\nactive proctype P() { c!1; c!2; c!3 }\n")
    cache = ["--order", "alt:4,4", "--forget", "cache,size=800", "m.dve"]
    breadth = ["--forget", "cache,size=800", "m.dve"]
    sweep = ["--forget", "sweep-line", "--progress", "auto", "m.dve"]
    reduced = ["--order", "dfs", "--reduce", "edge-lean", "m.dve"]
    lossy = ["--order", "dfs", "m.dve"]
    for words, name, default, other in [
            (["m.dve"], "order", "bfs", "dfs"), (["m.dve"], "forget", "none", "cache,size=900"), (["m.dve"], "store", "auto", "compact:16"),
            (reduced, "action-order", "model", "reverse"), (["--order", "random", "m.dve"], "seed", "0", "7"),
            (["--store", "compact", "m.dve"], "runs", "1", None), (["m.pml"], "send-full", "block", "lose"),
            (["l.dve"], "compiler", "auto", None), (["m.pml"], "end-queues", "any", None),
            (["m.pml"], "memory-model", "sc", None)]:
        plain = figures(t.check(*words, status=None))
        assert plain == figures(t.check(f"--{name}", default, *words, status=None)), name
        if other is not None:
            assert plain != figures(t.check(f"--{name}", other, *words, status=None)), name
    for words, short, long, other in [
            (cache, "cache,", "cache:share/16+random,", "cache:age,"), (breadth, "cache,", "cache:share/8+random,", "cache:age,"),
            (["--order", "bbfs:4", *breadth], "cache,", "cache:share/16+random,", "cache:age,"),
            (cache, "cache,", "cache:,", None), (sweep, "auto", "auto:3", None),
            (["--store", "compact", *lossy], "compact", "compact:32", "compact:16"),
            (["--store", "bitstate,512", *lossy], "bitstate,", "bitstate:3,", "bitstate:9,"),
            (["--store", "bitline,512", *lossy], "bitline,", "bitline:3,", "bitline:9,")]:
        plain = figures(t.check(*words, status=None))
        named = [word.replace(short, long, 1) if word.startswith(short) else word for word in words]
        assert named != words and plain == figures(t.check(*named, status=None)), (words, named)
        if other is not None:
            assert plain != figures(t.check(*[word.replace(short, other, 1) if word.startswith(short) else word for word in words],
                                            status=None)), (words, other)


def check_every_fallback_is_tested(t):
    """A new default needs a line above."""
    manual = t.run("--man").stdout.replace("\\-", "-")
    defaults = dict(re.findall(r"\.B (?:-\w, )?--([a-z-]+).*?\n(?:(?!\.TP).*\n)*?(?:\.br\n)?Default: (.*)\.\n", manual))
    known = {"order": "bfs", "forget": "none", "store": "auto", "action-order": "model", "seed": "0", "runs": "1",
             "send-full": "block", "compiler": "auto", "end-queues": "any", "memory-model": "sc",
             # elsewhere: options.py (color), commands.py (steps, format), files.py (trail), trails.py (diagnostics), bench.py (the rest)
             "color": "auto", "steps": "100", "format": "dot", "trail": "MODEL.trail", "output": "stdout", "memory": "what is free",
             "results": "SUITE.jsonl", "repeat": "the suite's", "baseline": "the suite's", "table": "text", "warn": "spin",
             "plan-after": "100000", "cycles": "auto", "fairness": "none", "diagnostics": "text",
             "engine": "auto"}
    assert set(defaults.items()) <= set(known.items()), set(defaults.items()) - set(known.items())


if __name__ == "__main__":
    sys.exit(main(globals()))
