#!/usr/bin/env python3
"""The command line, end to end: --threads, the plan's automatic threads, and swarms.

    threads.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import json
import os
import signal
import sys
from pathlib import Path

from harness import ENDLESS, MIXED, huge, large, main
from readiness import Progress, wait_until

GRID = "".join(f"byte n{i};\nprocess P{i} {{ state a; init a; "
               f"trans a -> a {{ guard n{i} < {m}; effect n{i} = (n{i} + 1) % {m}; }}; }}\n"
               for i, m in enumerate([13, 11, 7])) + "system async;\n"

# Processes come and go, some runs end in a deadlock, and one statement is never reached.
WORKERS = """byte a, b; chan c = [2] of { byte };
proctype W(byte n) { do :: n > 0 -> c!n; n-- :: n == 0 -> break od }
init {
  run W(4); run W(3);
  do :: c?a -> b = (b + a) % 7 :: a == 99 -> b = 100 od
}
"""

C_MODEL = """#include <cairn/model.h>
static void initial(uint32_t which, void *state) { (void)which; (void)state; }
static void successors(const void *state, struct cairn_out *out) {
  const uint8_t *s = state, right[2] = {(uint8_t)((s[0] + 1) % 30), s[1]}, up[2] = {s[0], (uint8_t)((s[1] + 1) % 30)};
  cairn_next(out, 0, right);
#ifdef CRASH
  if (s[0] == 20 && s[1] == 20)
    *(volatile int *)0 = 1;
#endif
  cairn_next(out, 0, up);
}
const struct cairn_model cairn_model = {.abi = CAIRN_MODEL_ABI | FLAGS, .state_bytes = 2, .initial = initial,
                                        .successors = successors};
"""

THREADS = ["1", "2", "3", "8"]
PLANNED = ["--plan", "auto", "--plan-after", "20"]
HOLDS, FAILS = "[]<>(n0 == 3) -> []<>(n0 > 2)", "<>[](n0 != 5 || n1 != 5)"


def nets(t):
    """The philosophers, unless this build reads no nets."""
    path = str(Path(t.source, "models/philosophers.pnml").resolve())
    return [path] if t.run("info", path, status=None).returncode == 0 else []


def models(t):
    return [t.file("m.dve", GRID), t.file("m.pml", WORKERS), *nets(t)]


def counts(answer):
    return [answer["states"]["stored"], answer.get("marking"),
            *(answer[key] for key in ["verdict", "events", "deadlocks", "level_widths", "unreached"])]


def repeatable(answer):
    return [answer[key] for key in ["verdict", "error", "counterexample", "states", "events", "estimate", "parallel"]]


def partitions(answer):
    return (answer["parallel"] or {"partitions": 0})["partitions"]


# ---- the same answers ---------------------------------------------------------------------


@large
def check_counts_in_each_language_and_store(t):
    stores = [["--store", s] for s in ["full", "tree", "collapse", "sorted", "compact",
                                       "bitstate:8,4M", "bitline:8,4M"]]
    for model in models(t):
        for store in [*stores, ["--move-after", "50"]]:
            answers = [t.check(model, "--keep-going", "--threads", n, *store, status=None) for n in THREADS]
            assert [partitions(a) for a in answers] == [0, 2, 3, 8], (model, store)
            assert all(counts(a) == counts(answers[0]) for a in answers), (model, store, [counts(a) for a in answers])


def check_counterexamples_are_shortest_and_replay(t):
    for model in models(t):
        words = ["--invariant", "n0 + n1 + n2 < 25"] if model == "m.dve" else ["--property", "deadlock"]
        lengths = set()
        for n in THREADS:
            answer = t.check(model, *words, "--plan", "none", "--threads", n, "--trail", "t", status=1)
            lengths.add((answer["error"]["kind"], answer["error"]["length"]))
            t.run("trail", model, "t")
        again = t.check(model, *words, "--plan", "none", "--threads", n, "--trail", "t", status=1)
        assert len(lengths) == 1 and repeatable(again) == repeatable(answer), (model, lengths)


def check_unreached_statements(t):
    t.file("m.pml", WORKERS)
    one, three = [t.check("m.pml", "--no-deadlock", "--plan", "none", "--threads", n) for n in ["1", "3"]]
    assert one["unreached"] and three["unreached"] == one["unreached"] and partitions(three) == 3, three


def check_queries(t):
    for net in nets(t):
        named = ["ReachabilityDeadlock", "OneSafe", "QuasiLiveness", "StableMarking"]
        for query in [*named, net.replace(".pnml", ".xml")]:
            answers = [t.check(net, "--queries", query, "--threads", n) for n in THREADS]
            assert all(a["queries"] == answers[0]["queries"] for a in answers), (query, answers)
        for query in ["QuasiLiveness", "StableMarking"]:  # a part of the markings decides these
            swarm = t.check(net, "--queries", query, "--store", "compact", "--runs", "3", "--threads", "2")
            assert swarm["queries"] == t.check(net, "--queries", query)["queries"], swarm


def check_liveness(t):
    t.file("m.dve", GRID)
    stored = t.check("m.dve", "--ltl", HOLDS, "--plan", "none")["states"]["stored"]
    for n in THREADS[1:]:
        answer = t.check("m.dve", "--ltl", HOLDS, "--plan", "none", "--threads", n)
        assert (answer["order"], partitions(answer), answer["states"]["stored"]) == ("bfs", int(n), stored), answer
        answer = t.check("m.dve", "--ltl", FAILS, "--plan", "none", "--threads", n, "--trail", "t", status=1)
        assert answer["error"]["cycle_start"] is not None and partitions(answer) == int(n), answer
        t.run("trail", "m.dve", "t")


# ---- limits -------------------------------------------------------------------------------


def check_limits(t):
    t.file("m.dve", ENDLESS)
    for words, says in [(["--max-states", "5000"], "states"), (["--max-visits", "5000"], "visit"),
                        (["--time", "0.05"], "time"), (["--max-depth", "9"], "depth")]:
        one, three = [t.check("m.dve", *words, "--threads", n, status=3) for n in ["1", "3"]]
        assert three["limit"] == one["limit"] and partitions(three) == 3, (says, three)
    assert three["states"]["stored"] == one["states"]["stored"], three


def check_interrupt(t):
    t.file("m.dve", ENDLESS)
    for words in [[], ["--store", "bitstate", "--runs", "4"]]:
        with Progress() as progress:
            process = t.start("check", "m.dve", "--threads", "2", *words, "--json", "out.json", stderr=progress.theirs)
            wait_until(process, progress.line)
            process.send_signal(signal.SIGINT)
            process.communicate(timeout=120)
        assert process.returncode == 3 and "interrupt" in json.loads((t.folder / "out.json").read_text())["limit"]


def check_resume_with_other_threads(t):
    t.file("m.dve", GRID)
    t.environment["CAIRN_CPUS"] = "2"
    stop = ["--checkpoint", "c,0.000001", "--max-visits", "400"]
    for words in [[], ["--ltl", HOLDS, "--plan", "none"], ["--ltl", HOLDS, *PLANNED]]:
        whole = t.check("m.dve", *words, "--threads", "3")
        t.run("check", "m.dve", *words, "--threads", "3", *stop, status=3)
        for more, threads in [([], 2), (["--threads", "1"], 1), (["--threads", "8"], 3)]:
            answer = t.check("m.dve", "--resume", "c", *more)
            assert counts(answer) == counts(whole), (words, more, answer)
            assert (partitions(answer), answer["parallel"]["threads"]) == (3, threads), (words, more, answer)
    for order in ["bfs", "dfs"]:
        t.run("check", "m.dve", "--order", order, *stop, status=3)
        answer = t.check("m.dve", "--resume", "c", "--threads", "4")
        assert answer["parallel"] is None and answer["states"]["stored"] == 1001, answer


@large
def check_resume_after_a_migration_for_lack_of_memory(t):
    """The sample by which tree cuts states must not depend on the memory that is free then."""
    t.file("m.dve", "byte pad[40];\n" + "".join(
        f"process P{i} {{ byte n; state a; init a; trans a -> a "
        f"{{ effect n = (n + 1) % 22, {', '.join(f'pad[{4 * k + i}] = n * 11' for k in range(10))}; }}; }}\n"
        for i in range(4)) + "system async;\n")
    for threads in "1", "3":
        before = t.check("m.dve", "--threads", threads, "--memory", t.room(11), "--checkpoint", "c" + threads + ",0.01",
                         "--max-visits", "220000", "--compiler", "tcc", status=3)
        assert before["store_in_use"] == "tree", before["moves"]
        assert t.check("m.dve", "--resume", "c" + threads, "--memory", "1G")["states"]["stored"] == 22 ** 4


def check_resume_compares_headers(t):
    t.file("m.c", '#include "n.h"\n' + C_MODEL)
    t.file("n.h", '#include "flags.h"\n')
    t.file("flags.h", "#define FLAGS 0\n")
    t.run("check", "m.c", "--checkpoint", "c,0.000001", "--max-visits", "400", status=3)
    assert t.check("m.c", "--resume", "c")["states"]["stored"] == 900
    t.file("flags.h", "#define FLAGS 0\n#define CRASH\n")
    t.error("check", "m.c", "--resume", "c", says="other headers")


def check_reduced_states_at_a_depth_limit(t):
    answer = t.check(t.file("m.pml", WORKERS), "--reduce", "por:always", "--max-depth", "6", "--threads", "2", status=3)
    counted = [n for n in answer["reduced"].values() if isinstance(n, int)]
    assert 0 < max(counted) < 10 * answer["states"]["stored"], answer["reduced"]


# ---- who gets threads ---------------------------------------------------------------------


def check_values_and_refusals(t):
    t.file("m.dve", GRID)
    for value, says in [("0", "from 1 to 256"), ("257", "from 1 to 256"), ("many", "a number or auto")]:
        t.error("check", "m.dve", "--threads", value, says=says)
    t.environment["CAIRN_CPUS"] = "4"
    for words in [["--order", "dfs"], ["--store", "comback"], ["--store", "automaton"], ["--reduce", "edge-lean"],
                  ["--forget", "in-degree"], ["--self-check"], ["--ltl", HOLDS, "--cycles", "scc"],
                  ["--ltl", HOLDS, "--fairness", "weak", "--plan", "none"]]:
        t.error("check", "m.dve", *words, "--threads", "2", says="thread")
        assert t.check("m.dve", *words, "--threads", "auto")["parallel"] is None, words


def check_automatic_threads(t):
    # The processes depend on each other, since a probe would complete the 13 reduced states of GRID.
    t.file("m.dve", GRID.replace("guard ", "guard n0 + n1 + n2 < 99 && "))
    t.environment["CAIRN_CPUS"] = "3"
    for words, n in [([], 0), (["--plan", "auto"], 0), (["--threads", "auto"], 3), (PLANNED, 3),
                     ([*PLANNED, "--threads", "1"], 0), ([*PLANNED, "--threads", "2"], 2),
                     ([*PLANNED, "--memory", "128M"], 2), ([*PLANNED, "--memory", "127M"], 0),
                     ([*PLANNED, "--reduce", "none"], 3), (["--plan", "auto", "--reduce", "none"], 0),
                     ([*PLANNED, "--ltl", HOLDS], 0), ([*PLANNED, "--ltl", HOLDS, "--threads", "2"], 2)]:
        assert partitions(t.check("m.dve", *words)) == n, words
    assert t.check("m.dve", "--property", "safety", "--threads", "2")["plan"]["stage"] == "plain"
    t.environment["CAIRN_CPUS"] = "4"
    assert partitions(t.check("m.dve", *PLANNED, "--ltl", HOLDS)) == 4
    fair = ["m.dve", *PLANNED, "--ltl", HOLDS, "--fairness", "weak", "--threads", "2"]
    assert partitions(t.check(*fair)) == 0 and "one thread because of --fairness" in t.run("check", *fair).stderr
    if os.environ.get("CAIRN_LAYER") == "posix":
        t.skipped_parts.append("in part: POSIX has no CPU affinity")
        return
    del t.environment["CAIRN_CPUS"]
    done = t.run("check", "m.dve", "--threads", "auto", "--json", "-",
                 preexec_fn=lambda: os.sched_setaffinity(0, [min(os.sched_getaffinity(0))]))
    assert json.loads(done.stdout)["parallel"] is None


@large
def check_probes_find_cycles_on_the_fly(t):
    """OWCTY would need all states. The cycle lies beyond the first stage, on the path of the usual order.

    The X rules out partial order reduction, beside which the first stage would go on and find the cycle itself.
    """
    t.file("m.dve", ENDLESS)
    answer = t.check("m.dve", "--ltl", "X (P1.n == 200) || <>(P1.n == 1)", *PLANNED, "--threads", "2", "--trail", "t",
                     status=1)
    assert (answer["plan"]["stage"], answer["order"], answer["parallel"]) == ("probe", "dfs", None), answer
    t.run("trail", "m.dve", "t")


@huge
def check_one_thread_after_memory_ran_out(t):
    t.file("m.dve", "byte pad[2000];\n" + MIXED.replace("effect x =", "effect pad[x & 1023] = y, x ="))
    t.environment["CAIRN_CPUS"] = "2"
    words = ["m.dve", "--store", "full", "--memory", "128M", "--compiler", "tcc", "--threads"]
    one, two, auto = [t.check(*words, n, status=3) for n in ["1", "2", "auto"]]
    assert [a["totals"]["searches"] for a in (one, two, auto)] == [1, 1, 2] and auto["limit"] == one["limit"], auto
    assert 2 * auto["states"]["stored"] >= auto["totals"]["states"], auto


@large
def check_models_in_c(t):
    t.file("m.c", C_MODEL)
    t.environment["CAIRN_CPUS"] = "2"
    t.error("check", "m.c", "-D", "FLAGS=0", "--threads", "2", says="CAIRN_THREAD_SAFE")
    t.error("check", "m.c", "-D", "FLAGS=0", "--threads", "2", "--runs", "2", "--store", "compact", says="thread-safe")
    assert t.check("m.c", "-D", "FLAGS=0", "--threads", "auto")["parallel"] is None
    answer = t.check("m.c", "-D", "FLAGS=CAIRN_THREAD_SAFE", "--threads", "auto")
    assert (partitions(answer), answer["states"]["stored"]) == (2, 900), answer
    answer = t.check("m.c", "-D", "FLAGS=CAIRN_THREAD_SAFE", "-D", "CRASH", "--threads", "3", status=1)
    assert (answer["error"]["kind"], answer["error"]["length"]) == ("model-error", 41), answer
    t.file("m.pml", "byte x; active proctype P() { do :: c_code { now.x++; } od }\n")
    t.error("check", "m.pml", "--allow-c", "--threads", "2", says="embedded C")
    assert t.check("m.pml", "--allow-c", *PLANNED)["parallel"] is None


# ---- stacks -------------------------------------------------------------------------------


@large
def check_stacks_hold_the_longest_atomic_sequences(t):
    """The states inside a sequence are kept on the stack, and each choice keeps one more."""
    for pad in [1, 240, 15000, 60000]:
        t.file("m.pml", f"""byte pad[{pad}], a, b, i;
            active proctype P() {{ end: do :: atomic {{ do :: i < 50 -> i++ :: i < 50 && a == 99 :: i == 50 -> break od;
                                                        i = 0; a = (a + 1) % 8; pad[0] = a }} od }}
            active proctype Q() {{ end: do :: b = (b + 1) % 8 od }}
            ltl p {{ [] (a + pad[0] < 16) }}""")
        for compiler in ["tcc", "cc"]:
            answer = t.check("m.pml", "--plan", "none", "--store", "compact", "--runs", "3", "--threads", "3",
                             "--compiler", compiler, status=3)
            assert [run["stored"] for run in answer["estimate"]["runs"]] == [64] * 3, (pad, answer)


@large
def check_stacks_hold_large_functions(t):
    """libtcc gives each of these divisions its own stack slots: more than half a MiB."""
    effects = ", ".join("y = " + " + ".join(["x / y"] * 100) + " + 1" for _ in range(600))
    t.file("m.dve", f"byte x, y = 1; process P {{ state s; init s; trans s -> s {{ effect {effects}; }}; }}\n" + GRID)
    answer = t.check("m.dve", "--store", "compact", "--runs", "3", "--threads", "3", "--compiler", "tcc", status=3)
    assert [run["stored"] for run in answer["estimate"]["runs"]] == [1001] * 3, answer


def check_c_models_have_the_stack_of_a_main_thread(t):
    deep = "volatile char deep[6 << 20]; for (int i = sizeof deep - 1; i >= 0; i -= 4096) deep[i] = 1;\n"
    t.file("m.c", C_MODEL.replace("  cairn_next(out, 0, right);", deep + "  cairn_next(out, 0, right);"))
    words = ["m.c", "-D", "FLAGS=CAIRN_THREAD_SAFE", "--threads", "4"]
    answer = t.check(*words, "--memory", "1G")
    assert (answer["states"]["stored"], answer["parallel"]["threads"]) == (900, 4), answer
    if not t.is_sanitized():
        answer = t.check(*words, "--compiler", "tcc", "--memory", t.room(45))
        assert (answer["states"]["stored"], partitions(answer), answer["parallel"]["threads"]) == (900, 4, 2), answer


@large
def check_stacks_reserve_what_they_are_charged(t):
    """Sixteen stacks of 8 MiB would not fit into this budget."""
    t.file("m.dve", ENDLESS)
    process = t.start("check", "m.dve", "--store", "bitstate:3,1M", "--runs", "1000", "--threads", "16",
                      "--compiler", "tcc", "--memory", t.room(100), "--quiet")
    wait_until(process, lambda: len(os.listdir(f"/proc/{process.pid}/task")) == 16)
    maps = [line.split() for line in Path(f"/proc/{process.pid}/maps").read_text().splitlines()]
    sizes = [int(m[0].split("-")[1], 16) - int(m[0].split("-")[0], 16) for m in maps]
    stacks = [sizes[i + 1] for i, m in enumerate(maps) if m[1] == "---p" and len(m) == 5 and sizes[i] <= 65536]
    assert len(stacks) >= 15 and sorted(stacks)[7] < 1 << 20, stacks


# ---- swarms -------------------------------------------------------------------------------


def check_swarm_without_error(t):
    for model in models(t):
        words = [model, "--keep-going", "--store", "compact", "--runs", "5", "--seed", "7"]
        alone, answer = [t.check(*words, *more, status=None) for more in ([], ["--threads", "2"])]
        assert (alone["order"], answer["order"], answer["estimate"]["runs_at_once"]) == ("bfs", "dfs", 2), answer
        assert repeatable(t.check(*words, "--threads", "1", status=None)) == repeatable(alone)
        assert counts(answer)[:4] == counts(alone)[:4], (alone, answer)
        if answer["error"] is None:
            assert [(r["seed"], r["complete"]) for r in answer["estimate"]["runs"]] == [(7 + i, True) for i in range(5)]
    words = ["m.dve", "--runs", "8", "--threads", "8", "--memory", "128M"]
    assert t.check(*words, "--store", "bitstate,32M", status=3)["estimate"]["runs_at_once"] < 4


def check_swarm_stops_at_the_first_error(t):
    """In the usual order the last process moves only after millions of states."""
    t.file("m.dve", ENDLESS)
    words = ["m.dve", "--invariant", "P3.n < 200", "--store", "bitstate,16M", "--runs", "9", "--threads", "3"]
    answers = [t.check(*words, "--trail", "t", status=1) for _ in range(3)]
    assert all(repeatable(a) == repeatable(answers[0]) for a in answers), answers
    runs = answers[0]["estimate"]["runs"]
    assert [r["expected_wrong_matches"] is None for r in runs] == [True, False, True], runs
    assert answers[0]["error"]["length"] == 200 and "stopped by another run" in t.run("check", *words, status=1).stdout
    t.run("trail", "m.dve", "t")
    t.file("m.dve", GRID)
    answer = t.check("m.dve", "--ltl", FAILS, *words[3:], "--trail", "t", status=1)
    assert answer["error"]["cycle_start"] is not None, answer
    t.run("trail", "m.dve", "t")


if __name__ == "__main__":
    sys.exit(main(globals()))
