#!/usr/bin/env python3
"""Every checkpoint resumes, and a chain of short jobs gets through each kind of migration."""

import itertools
import json
import sys

from harness import huge, large, main

# About 20,000 states, with cycles. Partial order reduction applies to the local steps.
WHEELS = """byte wheel[4];
active [4] proctype P() { byte turns; do :: d_step { wheel[_pid] = (wheel[_pid] + 1) % 4 }; turns = 1 - turns;
  turns = 1 - turns od }
ltl moves { [] <> (wheel[0] < 4) }
"""
GRID = "".join(f"process P{i} {{ int n; state a; init a; trans a -> a {{ guard n < SIDE; effect n = n + 1; }}; }}\n"
               for i in range(5)) + "system async;\n"
SAME = ["verdict", "guarantee", "states", "events", "errors", "error", "store_in_use", "nested"]
MOST_JOBS = 200


def job(t, *words):
    done = t.run("check", *words, "--json", "-", "--force", "--compiler", "tcc", status=None)
    assert done.returncode in (0, 1, 3), (words, done.stderr)
    return json.loads(done.stdout)


def chain(t, model, words, seconds, moves):
    """The answers of jobs of this length, each resuming the last. After so many migrations, one does the rest."""
    (t.folder / "saved").unlink(missing_ok=True)
    answers = [job(t, model, *words, "--checkpoint", "saved,0.000001", "--max-visits", "50")]
    resume = [model, *words, "--checkpoint", "saved", "--resume", "saved"]
    while len(answers[-1]["moves"]) < moves or "on their way" in answers[-1]["reason"]:
        assert len(answers) < MOST_JOBS, (words, answers[-1]["reason"])
        answers.append(job(t, *resume, "--time", str(seconds)))
        if 0 < answers[-1]["states"]["stored"] - answers[-2]["states"]["stored"] < 100:
            seconds *= 1.1  # loading takes nearly all of the job
    return [*answers, job(t, *resume)]


def expect_chain(t, model, words, seconds, stores):
    """Jobs stop within each migration, and the last one ends as a single job does."""
    whole = job(t, model, *words, "--checkpoint", "whole")
    assert [move["to"] for move in whole["moves"]] == stores, (words, whole["moves"])
    answers = chain(t, model, words, seconds, len(stores))
    for move in answers[-1]["moves"]:
        stops = [answer for answer in answers if answer["states"]["stored"] == move["states"]]
        assert len(stops) >= 2 or any("on their way" in stop["reason"] for stop in stops), (words, move)
    for key in SAME:
        assert answers[-1][key] == whole[key], (words, key, answers[-1][key], whole[key])
    return answers[-1]


def expect_forced(t, words, stores):
    t.environment["CAIRN_SCALE"] = "50"
    words = ["--plan", "none", "--move-after", "4000", *words.split()]
    return expect_chain(t, t.file("m.pml", WHEELS), words, 0.006, stores)


def check_jobs_get_through_the_migrations_to_sorted(t):
    expect_forced(t, "--claim none", ["tree", "sorted"])


@large
def check_jobs_get_through_every_drain(t):
    for words, stores in [("--claim none --disk 0", ["sorted"]),
                          ("--claim none --threads 3", ["tree", "sorted"]),
                          ("--claim none --no-parents", ["tree", "sorted"]),
                          ("--claim none --order dfs", ["tree"]),
                          ("--claim none --reduce por:always", ["tree", "sorted"]),
                          ("--claim none --reduce por:always --threads 2", ["tree", "sorted"]),
                          ("--claim moves --cycles ndfs", ["tree"]),
                          ("--claim moves --cycles scc --fairness weak", ["tree"]),
                          ("--claim moves --cycles owcty", ["tree", "sorted"]),
                          ("--claim moves --cycles owcty --threads 2", ["collapse"])]:
        expect_forced(t, words, stores)


@large
def check_a_trail_leads_through_interrupted_migrations(t):
    for threads in "1", "2":
        words = f"--claim none --threads {threads} --keep-going --invariant wheel[0]+wheel[1]+wheel[2]+wheel[3]<12"
        answer = expect_forced(t, words, ["tree", "sorted"])
        t.run("trail", "m.pml", answer["trail"])


@large
def check_a_drain_on_threads_loads_in_the_same_budget(t):
    t.file("m.dve", GRID.replace("SIDE", "12"))
    for mib in 9, 10:
        words = ["--threads", "8", "--memory", t.room(mib)]
        for seconds in 0.1, 0.09, 0.08, 0.07, 0.06:  # the threads share the clock, so a job may get past the drain
            answers = chain(t, "m.dve", words, seconds, 1)
            if is_cut := any("on their way" in answer["reason"] for answer in answers[:-1]):
                break
        assert is_cut, mib
        assert answers[-1]["states"]["stored"] > answers[-2]["states"]["stored"] > 0, mib


# ---- the table of combinations ----

RING = """byte a[3];
active [3] proctype P() { byte own; do :: a[_pid] = (a[_pid] + 1) % 3; own = 1 - own;
  assert(a[0] + a[1] + a[2] < 7) od }
ltl moves { [] <> (a[0] < 3) }
"""
METHODS = [["--order " + order for order in ("bfs", "dfs", "bbfs:20", "alt:2,3", "best:a[0]", "random")] + [""],
           ["--store " + store for store in ("full", "tree", "collapse", "automaton", "comback", "sorted", "compact",
                                             "bitstate:3,1M")] + [""],
           ["--reduce " + name for name in ("auto", "chain", "merge,dead", "symmetry", "edge-lean", "tnf", "sleep:2",
                                            "por:always", "por,edge-lean")] + [""],
           ["--forget " + name for name in ("cache", "cache,size=5000", "in-degree", "pseudo-root",
                                            "sweep-line --progress a[0]")] + [""],
           ["--threads 1", "--threads 2", "--threads auto"],
           ["--claim none", "--claim moves", "--claim moves --fairness weak"],
           ["--plan none", "--plan auto --plan-after 20", "--plan auto"]]


def combinations(wanted):
    """Every choice of so many values, with the plainest value in the other groups."""
    plainest = [values[-1] if values[-1] == "" else values[0] for values in METHODS]
    done = set()
    for groups in itertools.combinations(range(len(METHODS)), wanted):
        for values in itertools.product(*(METHODS[group] for group in groups)):
            chosen = dict(zip(groups, values))
            words = " ".join(chosen.get(group, plain) for group, plain in enumerate(plainest))
            if words not in done:
                done.add(words)
                yield words.split()


def expect_resumed(t, words):
    """Resumes with nothing repeated, and with other threads. False if the combination is refused, or writes no file."""
    (t.folder / "saved").unlink(missing_ok=True)
    first = t.run("check", "m.pml", *words, "--compiler", "tcc", "--checkpoint", "saved,0.000001", "--max-visits", "30",
                  status=None)
    assert first.returncode in (0, 2, 3), (words, first.stderr)
    if not (t.folder / "saved").exists():
        return False
    whole = job(t, "m.pml", *words)
    for threads in [], ["--threads", "3"]:
        resumed = job(t, "m.pml", "--resume", "saved", *threads)
        assert resumed["verdict"] == whole["verdict"], (words, threads, resumed["reason"], whole["reason"])
        # The limit on visits changes what a parallel search reduces, and what the first pass of in-degree counts.
        if "--plan none" in " ".join(words) and not {"por:always", "auto", "in-degree"} & set(words):
            assert resumed["states"]["reached"] == whole["states"]["reached"], (words, threads)
    return True


def expect_all_resumed(t, ways):
    t.environment["CAIRN_CPUS"] = "2"
    t.file("m.pml", RING)
    return sum(expect_resumed(t, words) for words in ways)


def check_automatic_reductions_resume_on_any_threads(t):
    ways = [f"--claim none --forget cache --reduce auto --threads {n} --plan {plan}".split()
            for n in ("auto", 1, 2) for plan in ("none", "auto")]
    assert expect_all_resumed(t, ways) == len(ways)


@large
def check_every_pair_of_methods_resumes(t):
    assert expect_all_resumed(t, combinations(2)) > 250


@huge
def check_every_three_methods_resume(t):
    assert expect_all_resumed(t, combinations(3)) > 900


@large
def check_a_cache_loads_in_the_budget_that_wrote_it(t):
    """The store has grown into the memory that a fresh search holds back. The sizes fit only the release build."""
    t.file("m.dve", GRID.replace("SIDE", "15"))
    for mib in 2.3, 2.5:
        words = ["m.dve", "--memory", t.room(mib)]
        saved = job(t, *words, "--forget", "cache", "--store", "full", "--checkpoint", f"{mib}", "--time", "0.5")
        resumed = job(t, *words, "--resume", f"{mib}", "--time", "0.25")
        assert resumed["events"] > saved["events"] > 0, (mib, saved["reason"], resumed["reason"])


if __name__ == "__main__":
    sys.exit(main(globals()))
