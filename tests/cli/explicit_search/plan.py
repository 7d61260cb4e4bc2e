#!/usr/bin/env python3
"""The automatic plan: when it applies, its stages, what it reports, and its checkpoints."""

import json
import signal
import sys

from harness import ENDLESS, ROUND, large, main
from readiness import wait_until

# 2 ** N states without reduction, and a few with it.
LOOSE = "#ifndef N\n#define N 6\n#endif\nactive [N] proctype P() { byte x; x = 1; end: x == 2 }\nbyte g;\n"
# The assertion fails after 600 steps, behind levels that double in width.
DEEP = """int sum; short n;
active [2] proctype P() {
  do
  :: n < 200 -> if :: sum = (sum * 3 + 1) % 100000007 :: sum = (sum * 5 + _pid) % 100000007 fi; n++
  :: else -> break
  od;
  assert(sum < 0)
}
"""
# No reduction applies, and there is no error.
TIGHT = ("byte a, b;\n"
         "active [2] proctype P() { do :: a = (a + b + 1) % 101 :: a + b < 0 :: b = (a * b + _pid) % 103 od }\n")


def counts(answer):
    return answer["verdict"], answer["states"]["stored"], answer["events"]


def check_small_models_get_the_plain_search(t):
    t.file("m.pml", LOOSE)
    answer, plain = t.check("m.pml"), t.check("m.pml", "--plan", "none")
    assert counts(answer) == counts(plain) == ("verified", 64, 192) and plain["plan"] is None
    assert answer["plan"] == {"stage": "plain", "order": "bfs", "reductions": [], "probes": 0, "shortest": None,
                              "disabled": [], "threads_given_up": 0}
    assert answer["totals"]["searches"] == 1
    assert "\nplan        plain breadth-first search\n" in t.run("check", "m.pml").stdout
    assert t.check("m.pml", "--plan-after", "64")["plan"]["stage"] == "plain"


def check_large_models_are_reduced(t):
    t.file("m.pml", LOOSE)
    answer = t.check("m.pml", "-D", "N=24", "--engine", "explicit")
    assert answer["plan"]["stage"] in ("reduced", "probe")
    assert answer["plan"]["reductions"] == ["por", "merge", "dead", "slice", "symmetry"]
    assert counts(answer) == counts(t.check("m.pml", "-D", "N=24", "--reduce", "auto"))
    assert 25000 < answer["totals"]["states"] < 30000
    text = t.run("check", "m.pml", "-D", "N=24", "--engine", "explicit").stdout
    assert "dead, slice, symmetry) after 25,000 plain states" in text


@large
def check_methods_counts_and_bounds_switch_it_off(t):
    t.file("m.pml", LOOSE + "ltl p { [] <> (g == 0) }")
    for words in (["--order", "dfs"], ["--store", "auto"], ["--reduce", "none"], ["--forget", "none"],
                  ["--cycles", "auto"], ["--keep-going"], ["--max-states", "999"], ["--max-depth", "99"],
                  ["--max-visits", "999"], ["--self-check"], ["--no-parents"]):
        assert t.check("m.pml", *words)["plan"] is None, words
        assert t.check("m.pml", *words, "--plan", "auto", "--plan-after", "5")["plan"] is not None, words
    for words in ["--time", "600"], ["--memory", "1G"], ["--fairness", "weak"], ["--claim", "p"], ["--no-deadlock"]:
        assert t.check("m.pml", *words)["plan"] is not None, words
    assert "\nplan " in t.run("check", "m.pml", "--stats").stdout


def check_dve_and_nets_need_a_property(t):
    t.file("m.dve", ROUND)
    assert t.check("m.dve")["plan"] is None
    for words in ["--property", "deadlock"], ["--invariant", "x < 5"], ["--ltl", "[] <> (x == 0)"]:
        assert t.check("m.dve", *words)["plan"]["stage"] == "plain"
    for model in "philosophers.dve", "philosophers.pnml":
        path = f"{t.source}/models/{model}"
        assert t.check(path)["plan"] is None
        searches = ["--shortcuts", "none"] if model.endswith(".pnml") else []
        answer = t.check(path, "--property", "deadlock", "--plan-after", "2", *searches, status=1)
        assert answer["plan"]["reductions"][0] == "por" and answer["error"]["kind"] == "deadlock"
        t.run("trail", path, answer["trail"])


@large
def check_a_probe_finds_a_deep_error(t):
    t.file("m.pml", DEEP)
    answer = t.check("m.pml", "--plan-after", "50", "--memory", "500M", status=1)
    assert answer["plan"]["stage"] == "probe" and answer["plan"]["shortest"] is False and answer["plan"]["probes"] > 1
    assert answer["error"]["length"] == 602 and answer["limit"] is None and answer["guarantee"] == "exact"
    t.run("trail", "m.pml", "m.trail")
    again = t.check("m.pml", "--plan-after", "50", "--memory", "500M", status=1)
    assert {**answer["totals"], "seconds": 0} == {**again["totals"], "seconds": 0}
    said = t.run("check", "m.pml", "--plan-after", "50", status=1).stdout
    assert "depth-first probe" in said and "the counterexample may not be the shortest" in said


def check_probes_take_at_most_a_tenth_of_the_work(t):
    t.file("m.pml", TIGHT)
    answer = t.check("m.pml", "--plan-after", "20")
    probed = answer["totals"]["events"] - answer["events"]
    assert answer["plan"]["probes"] >= 5 and 500 < probed <= answer["totals"]["events"] / 10, answer["totals"]


def check_later_counterexamples_are_shortened(t):
    """Reduction runs the counters first, although they have no part in the error."""
    t.file("m.pml", "bit g; active [2] proctype A() { byte l; do :: l < 200 -> l++ :: else -> break od }\n"
           "active proctype B() { g = 1; assert(g) } active proctype C() { g = 0 }\n")
    assert t.check("m.pml", status=1)["plan"]["shortest"] is True
    assert t.check("m.pml", "--reduce", "auto", status=1)["error"]["length"] > 100
    assert t.check("m.pml", "--plan-after", "1", status=1)["error"]["length"] == 3
    t.run("trail", "m.pml", "m.trail")


def check_what_switches_a_reduction_off_is_named(t):
    steps, every = ["por", "merge", "calls"], ["por", "merge", "dead", "slice", "join", "calls", "symmetry"]
    for text, words, reductions, cause, line in (
            ("\nactive proctype Q() { g = _last }", [], steps + ["symmetry"], "_last", 7),
            ("active proctype Q() { c_code { now.g = 1; } }", ["--allow-c"], every, "embedded C", 6),
            ("ltl p { X (g == 0) && X X (g < 9) }", [], steps, "X in ltl p", 6),
            ("never { true; true; do :: g == 0 od }", [], steps, "step counting possible in never claim never_0",
             6)):
        t.file("m.pml", LOOSE + text)
        words = ["m.pml", "--plan-after", "5", *words]
        expected = {"reductions": reductions, "cause": cause, "file": "m.pml", "line": line}
        assert t.check(*words)["plan"]["disabled"] == [expected], text
        assert f"because of {cause} (m.pml:{line})" in t.run("check", *words).stdout


@large
def check_an_analysis_that_gives_up_is_named(t):
    t.file("m.pml", LOOSE + "active proctype Q() { end: false; atomic { %s } }" % "; ".join(["g"] * 2100))
    assert t.check("m.pml", "--plan-after", "5")["plan"]["disabled"][0]["cause"].endswith("too long to analyse")
    assert "too long to analyse" in t.run("check", "m.pml", "--reduce", "por").stderr


def check_fairness_costs_the_reduction_only_where_it_matters(t):
    unlike = "".join(f"active proctype P{i}() {{ byte x; x = 1; end: g == {i + 2}; g = {i + 3} }}\n" for i in range(6))
    t.file("m.pml", "byte g;\n" + unlike + "active proctype Q() { do :: g = g od } active proctype R() { g = 1 }")
    words = ["m.pml", "--fairness", "strong", "--plan-after", "5", "--ltl"]
    always = t.check(*words, "[] <> (g < 2)")
    assert "por" in always["plan"]["reductions"] and always["plan"]["disabled"] == [] and always["fairness"] == "strong"
    fair = t.check(*words, "<> (g == 1)")
    assert fair["claims"][0]["stored"] >= 64 and fair["fairness"] == "strong"
    weak = t.check("m.pml", "--fairness", "weak", "--plan-after", "5", "--ltl", "<> (g == 1)")
    assert weak["claims"][0]["stored"] < 64 and weak["plan"]["disabled"] == [] and weak["fairness"] == "weak"
    assert {"reductions": ["por"], "cause": "--fairness", "file": None, "line": None} in fair["plan"]["disabled"]
    t.check("m.pml", "--ltl", "<> (g == 1)", status=1)
    assert t.check(*words, "[] <> (g == 0)", status=1)["cycle"]["excluded_by"] is None


def check_a_claim_that_counts_steps_leaves_the_others_reduced(t):
    t.file("m.pml", LOOSE + "never { true; true; do :: g == 0 od }")
    safety, never = t.check("m.pml", "--plan-after", "5")["claims"]
    assert safety["stored"] < 20 and never["stored"] >= 64


def check_later_stages_read_no_file_again(t):
    t.file("m.pml", '#include "/dev/stdin"\n')
    done = t.run("check", "m.pml", "--plan-after", "5", "--json", "-", give=LOOSE)
    assert json.loads(done.stdout)["plan"]["reductions"] == ["por", "merge", "dead", "slice", "symmetry"]


def check_more_processes_than_slots_in_every_stage(t):
    t.file("m.pml", "byte n; proctype P() { if :: n < 40 -> n++; run P() :: else -> assert(n < 40) fi; end: false }\n"
           "init { run P() }")
    for after in "1", "20", "100000":
        assert t.check("m.pml", "--plan-after", after, status=1)["error"]["kind"] == "assertion"
        t.run("trail", "m.pml", "m.trail")


@large
def check_every_stage_resumes(t):
    t.file("m.pml", TIGHT + "ltl early { [] (a < 50) } ltl again { [] <> (a < 101) }")
    for after, limit in ("1000000", ["--time", "0.000001"]), ("2000", ["--max-visits", "5000"]):
        words = ["m.pml", "--plan", "auto", "--plan-after", after]
        whole = t.check(*words, status=1)
        cut = t.run("check", *words, "--checkpoint", after + ",0.000001", *limit, status=None)
        assert "inconclusive: the" in cut.stdout
        resumed = t.check("m.pml", "--resume", after, status=1)
        assert [(c["verdict"], c["stored"], c["stage"]) for c in resumed["claims"]] == \
            [(c["verdict"], c["stored"], c["stage"]) for c in whole["claims"]]
        assert resumed["counterexample"] == whole["counterexample"]
    t.error("check", "m.pml", "--resume", "2000", "--plan", "none", says="--plan differs")


def check_a_checkpoint_keeps_finished_properties(t):
    t.file("m.dve", ENDLESS)
    words = ["m.dve", "--ltl", "[] (P0.n < 3)", "--ltl", "<> (P0.n == 0)", "--ltl", "[] (P0.n * P1.n != 251)"]
    process = t.start("check", *words, "--checkpoint", "c,0.01", "--json", "a.json")
    wait_until(process, (t.folder / "c").exists)
    process.send_signal(signal.SIGINT)
    assert b"--resume c" in process.communicate(timeout=120)[1] and process.returncode == 1
    before = json.loads((t.folder / "a.json").read_text())
    (t.folder / "m.trail").unlink()
    after = t.check("m.dve", "--resume", "c", "--time", "0.001", status=1)
    assert [c["verdict"] for c in after["claims"]][:3] == ["violated", "verified", "inconclusive"]
    assert after["claims"][:2] == before["claims"][:2] and after["counterexample"] == before["counterexample"]
    t.run("trail", "m.dve", "m.trail")


def check_a_search_resumes_under_the_plan_that_began_it(t):
    t.file("m.pml", TIGHT)
    t.check("m.pml", "--checkpoint", "c,0.000001", "--max-states", "500", status=3)
    assert t.check("m.pml", "--resume", "c")["plan"] is None


def check_every_limit_has_advice(t):
    t.file("m.pml", LOOSE)
    for words, advice in ((["--max-states", "9"], "--reduce auto;\n            or a larger --max-states"),
                          (["--max-visits", "9", "--reduce", "dead"], "a larger --max-visits"),
                          (["--max-depth", "2"], "a larger --max-depth"),
                          (["-D", "N=60", "--time", "0.01", "--plan", "none"], "--reduce auto;\n            or more")):
        assert "\nadvice      try " + advice in t.run("check", "m.pml", *words, status=3).stdout, words


def check_a_waiting_property_gets_probes(t):
    t.file("m.pml", DEEP.replace("assert(sum < 0)", "assert(sum >= 0)") + "ltl low { [] (n < 20) }")
    done = t.run("check", "m.pml", "--plan", "auto", "--plan-after", "1000", "--max-states", "50000", "--json", "-",
                 status=1)
    safety, low = json.loads(done.stdout)["claims"]
    assert (safety["verdict"], low["verdict"], low["stage"]) == ("inconclusive", "violated", "probe")
    assert "the search goes on for 1 more property" in done.stderr


@large
def check_a_probe_finds_what_reduction_buries(t):
    t.file("m.pml", "byte g; active [3] proctype A() { int l; do :: l++ :: l < 0 od } active proctype C() { g < 200 }\n"
           "active proctype B() { do :: g < 30 -> g++ :: else -> break od; assert(g < 30) }")
    bound = ["--max-states", "300000"]
    t.check("m.pml", "--reduce", "auto", *bound, status=3)
    answer = t.check("m.pml", "--plan", "auto", "--plan-after", "10000", *bound, status=1)
    assert answer["plan"]["stage"] == "probe" and answer["error"]["length"] == 62


def check_bit_stores_search_depth_first(t):
    t.file("m.pml", "byte n; active [24] proctype P() { n++; assert(n < 24) }")
    for store in ("bitstate,2K", "bitline,2K"):
        plan = ["m.pml", "--plan", "auto", "--store", store]
        for words in ([], ["--threads", "2"], ["--threads", "auto"], ["--plan-after", "10"]):
            assert t.check(*plan, *words, status=1)["plan"]["order"] == "dfs", words
        assert "on one thread" in t.run("check", *plan, "--threads", "2", status=1).stderr
        for words in (["--order", "bfs"], ["--order", "bfs", "--threads", "2"], ["--max-depth", "9"]):
            assert t.check(*plan, *words, status=3)["plan"]["order"] == "bfs", words


def check_a_bit_store_resumes_depth_first(t):
    t.file("m.pml", TIGHT)
    plan = ["m.pml", "--plan", "auto", "--store", "bitstate,1M", "--plan-after", "10", "--threads", "2"]
    whole = t.check(*plan, status=3)
    t.check(*plan, "--checkpoint", "c,0.000001", "--max-visits", "500", status=3)
    resumed = t.check("m.pml", "--resume", "c", status=3)
    assert counts(resumed) == counts(whole) and resumed["plan"]["order"] == "dfs"


if __name__ == "__main__":
    sys.exit(main(globals()))
