#!/usr/bin/env python3
"""--forget under a limit in bytes: the pruned tree, its log, and the advice when memory runs out."""

import re
import resource
import sys

from harness import huge, large, main

# A grid of ROUNDS * SIDE * SIDE states with cycles in each round. Its last state is at depth ROUNDS + 2 * SIDE - 3.
MODEL = """short r; byte x, y;
active proctype P() { end: do
  :: d_step { r < ROUNDS - 1 -> r++ }
  :: d_step { x < SIDE - 1 -> x++ }
  :: d_step { y < SIDE - 1 -> y++ }
  :: d_step { y > 0 -> y-- }
  :: d_step { FAILS && r == ROUNDS - 1 && x == SIDE - 1 && y == SIDE - 1 -> assert(false) }
od }
"""
# Its levels are wide, and so are its states.
WIDE = """byte a[7];
active [7] proctype P() { int pad[3] = 123456789 + _pid; end: do :: d_step { a[_pid] = (a[_pid] + 1) % 7 } od }
"""
# Each of its states has parts that no other state has.
UNSHARED = """int n, a, b, c, d, e;
active proctype P() { end: do :: d_step { n < 300000 -> n++; a = 3 * n; b = 5 * n; c = 7 * n; d = 9 * n; e = -n } od }
"""
# Its levels are narrow and many.
DEEP = """int n; byte x;
active proctype P() { end: do :: d_step { n < N -> n++; x = 0 } :: d_step { x < 1 -> x++; assert(n != ERROR) } od }
"""
CACHE, PSEUDO_ROOT = ["--forget", "cache"], ["--forget", "pseudo-root"]
SIZED = ["--forget", "cache,size=900000"]
SWEEP = ["--forget", "sweep-line", "--progress", "r"]


def grid(t, rounds, side=30, fails=0):
    return [t.file("m.pml", MODEL), "-D", f"ROUNDS={rounds}", "-D", f"SIDE={side}", "-D", f"FAILS={fails}",
            "--compiler", "tcc", "--force", "--disk-folder", "."]


def check_auto_compresses_unless_there_is_a_size(t):
    for words, store in (CACHE, "tree"), (SWEEP, "tree"), (PSEUDO_ROOT, "tree"), (SIZED, "full"):
        assert t.check(*grid(t, 3, 5), *words)["store_in_use"] == store, words


def check_the_sweep_line_keeps_no_nodes_of_passed_states(t):
    for words, has_files in ([], True), (["--disk", "0"], False), (["--order", "dfs"], True):
        answer = t.check(*grid(t, 100, fails=1), *SWEEP, *words, status=1)
        assert answer["states"]["peak_tree"] < 5000 and answer["states"]["visited"] > 89000, answer["states"]
        assert (answer["memory"]["disk"] > 0) == has_files, words
        t.run("trail", "m.pml", answer["trail"])


def check_no_parents_saves_the_log(t):
    answer = t.check(*grid(t, 100), *SWEEP, "--no-parents")
    assert (answer["states"]["visited"], answer["memory"]["disk"], answer["memory"]["parents"]) == (90000, 0, 0)


def check_the_log_stays_in_memory_if_the_disk_fails(t):
    words = ["check", *grid(t, 100, fails=1), *SWEEP, "--trail", "t.trail"]
    t.run(*words, "--disk", "100K", status=1)
    t.run("trail", "m.pml", "t.trail")
    t.run(*words, status=1, preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (1 << 17, 1 << 17)))
    t.run("trail", "m.pml", "t.trail")


@large
def check_caching_passes_a_state_for_every_three_bytes(t):
    answer = t.check(*grid(t, 1200, fails=1), *CACHE, "--memory", t.room(3), status=1)
    assert answer["states"]["forgotten"] > 0 and answer["error"]["length"] == 1200 + 2 * 30 - 2, answer["error"]
    t.run("trail", "m.pml", answer["trail"])


@large
def check_pruning_does_not_fill_the_memory(t):
    """All paths meet at the end of a round, so a whole tree would stay small."""
    model = t.file("m.dve", """int a, b, r;
        process P { state s; init s; trans s -> s { guard a < 200; effect a = a + 1; },
          s -> s { guard b < 200; effect b = b + 1; },
          s -> s { guard a + b == 400 && r < 29; effect a = 0, b = 0, r = r + 1; }; }
        system async;""")
    for words in [*CACHE, "--reduce", "chain"], SWEEP, [*SWEEP[:3], "r,a+b", "--disk", "0"]:
        states = t.check(model, "--memory", t.room(4), "--disk-folder", ".", *words)["states"]
        assert states["visited"] >= 30 * 201**2 and (words != SWEEP or states["stored"] < 5000), (words, states)


@large
def check_a_queue_outlives_its_disk(t):
    words = [t.file("wide.pml", WIDE), "--compiler", "tcc", "--disk-folder", ".", "--memory", t.room(3), *PSEUDO_ROOT]
    assert reach(t, *words, "--disk", "400K")[1] >= reach(t, *words, "--disk", "0")[1]


@large
def check_a_pruned_search_ends_on_a_cycle(t):
    """The only cycle is longer than the cache."""
    if t.is_sanitized():
        t.skip("it takes too long")
    model = t.file("m.pml", "int n; active proctype P() { do :: n = (n + 1) % 100003 :: n = (n + 2) % 100003 od }")
    answer = t.check(model, "--forget", "cache:age", "--store", "full", "--memory", t.room(2), "--compiler", "tcc")
    assert answer["states"]["forgotten"] > 0 and answer["states"]["peak_tree"] < 50000, answer["states"]


@large
def check_a_pruned_search_resumes(t):
    t.environment["CAIRN_SCALE"] = "100000"
    for method in CACHE, SWEEP:
        words = [*grid(t, 60, fails=1), *method, "--memory", "1G"]
        whole = t.check(*words, status=1)
        assert t.check(*words, "--checkpoint", "c,0.002", "--max-visits", "45000", status=3)["checkpoints"]["written"]
        resumed = t.check(*words, "--resume", "c", status=1)
        assert whole["memory"]["disk"] > 0 and whole["states"]["peak_tree"] < 5000, whole["states"]
        assert (resumed["states"], resumed["counterexample"]) == (whole["states"], whole["counterexample"]), method
        (t.folder / "c").unlink()


def deep(t, n, error):
    return [t.file("deep.pml", DEEP), "-D", f"N={n}", "-D", f"ERROR={error}", "--compiler", "tcc", "--disk-folder", ".",
            "--memory", t.room(4)]


@large
def check_a_long_trail_gets_the_memory_of_the_store(t):
    if t.is_sanitized():
        t.skip("the parts of the budget are too large")
    answer = t.check(*deep(t, 400000, 350000), *CACHE, status=1)
    assert answer["states"]["forgotten"] > 0 and answer["error"]["length"] == 350001, answer["error"]


@huge
def check_a_trail_without_memory_waits_for_the_next_job(t):
    words = [*deep(t, 700000, 600000), *CACHE, "--keep-going"]
    done = t.run("check", *words, "--checkpoint", "c,0.1", "--max-visits", "1350000", status=1)
    assert "(no counterexample: it needs more --memory)" in done.stdout, done.stdout
    words[words.index("--memory") + 1] = "100M"
    assert t.check(*words, "--resume", "c", status=1)["error"]["length"] == 600001


def reach(t, *words):
    """The report and the number of states, which is infinite for a complete search."""
    done = t.run("check", *words, status=None)
    assert done.returncode in (0, 3), done.stderr
    found = re.search(r"after (?:about )?([\d,]+) states", done.stdout)
    return done.stdout, float("inf") if done.returncode == 0 else int(found[1].replace(",", ""))


@large
def check_auto_leaves_a_store_that_deleted_states_fill(t):
    if t.is_sanitized():
        t.skip("the parts of the budget are too large")
    # With about 3 MiB, a few pages decide whether the tree gets through.
    words = [t.file("m.pml", UNSHARED), "--compiler", "tcc", "--disk-folder", ".", "--memory", t.room(3.3)]
    for method in CACHE, [*CACHE, "--order", "bbfs:100"]:
        assert "--store full" in reach(t, *words, *method, "--store", "tree")[0].partition("\nadvice")[2]
        answer = t.check(*words, *method)
        assert (answer["store_in_use"], answer["states"]["visited"]) == ("full", 300001), answer
    t.run("check", *words, *CACHE, "--checkpoint", "c,0.001", "--max-visits", "5000", status=3)
    t.run("check", *words, "--resume", "c", "--checkpoint", "c,0.1", "--max-visits", "290000", status=3)
    for saved in "c.1", "c":  # before and after the restart
        answer = t.check(*words, "--resume", saved)
        assert (answer["store_in_use"], answer["states"]["visited"]) == ("full", 300001), (saved, answer)


@large
def check_auto_leaves_a_saved_store_that_does_not_load(t):
    if t.is_sanitized():
        t.skip("the parts of the budget are too large")
    for i, mib in enumerate((2.6, 2.8, 3.2)):  # under some budgets, the store that has filled them does not load again
        words = [t.file("m.pml", UNSHARED), "--compiler", "tcc", "--disk-folder", ".", "--memory", t.room(mib)]
        t.run("check", *words, *CACHE, "--checkpoint", f"c{i},0.001", "--max-visits", "5000", status=3)
        t.run("check", *words, "--resume", f"c{i}", "--checkpoint", f"c{i},0.1", "--max-visits", "90000", status=3)
        answer = t.check(*words, "--resume", f"c{i}.1", "--max-visits", "90000", status=3)
        assert answer["store_in_use"] == "full", (mib, answer["reason"])


@large
def check_the_advice_gets_further(t):
    if t.is_sanitized():
        t.skip("the parts of the budget are too large")
    wide = [t.file("wide.pml", WIDE), "--compiler", "tcc", "--disk-folder", ".", "--memory", t.room(3)]
    long = [*grid(t, 1200), "--memory", t.room(2), *SWEEP]
    plain = "the plain command, without --forget"
    for words, advice, followed in (
            ([*wide, *CACHE], plain, [*wide, "--engine", "explicit"]),
            ([*wide, "--forget", "sweep-line", "--progress", "0"], plain, wide),
            ([*wide, *PSEUDO_ROOT, "--store", "full"], "--store tree", [*wide, *PSEUDO_ROOT, "--store", "tree"]),
            ([*wide, *SIZED], plain, wide),
            ([*wide, *SIZED], "--forget without size=", [*wide, *CACHE]),
            ([*wide, *CACHE, "--threads", "2"], "--threads 1", [*wide, *CACHE, "--threads", "1"]),
            ([*long, "--disk", "0"], "more --disk", [*long, "--disk", "100M"])):
        report, states = reach(t, *words)
        assert re.search(r"^filled by .* of stored states, .* of open states", report, re.MULTILINE), report
        assert advice in report.partition("\nadvice")[2], report
        assert reach(t, *followed)[1] > 1.25 * states, (advice, states)


@large
def check_the_advice_for_many_levels(t):
    """The plain command would keep a number for each."""
    if t.is_sanitized():
        t.skip("the parts of the budget are too large")
    model = deep(t, 900000, 1000000)
    sweep = [*model, "--forget", "sweep-line", "--progress", "n", "--disk", "0"]
    for words, advice, followed in (
            ([*model, *PSEUDO_ROOT, "--no-parents"], "leaving out --no-parents", [*model, *PSEUDO_ROOT]),
            (sweep, "--no-parents", [*sweep, "--no-parents"]),
            ([*sweep, "--order", "dfs"], "more --disk", [*sweep[:-1], "100M", "--order", "dfs"])):
        report, states = reach(t, *words)
        assert advice in report.partition("\nadvice")[2] and "plain command" not in report, report
        assert ("levels" in report.partition("\nfilled by")[2].splitlines()[0]) == ("pseudo-root" in words), report
        assert reach(t, *followed)[1] > 1.25 * states, (advice, states)


if __name__ == "__main__":
    sys.exit(main(globals()))
