#!/usr/bin/env python3
"""The audit of reduced searches, in a program whose analyses can be made wrong (faulty.c)."""

import json
import os
import shutil
import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "cli"))
import mpirun  # noqa: E402
from harness import large, main  # noqa: E402

CLOCKS = "active [2] proctype Clock() { byte t; end: do :: t < 40 -> t++ od }\n"
# B can see g at 1, unless A's two writes are taken for one step.
RACE = """byte g;
active proctype B() { byte k; for (k : 1 .. 9) { skip } assert(g != 1); end: false }
active proctype A() { byte k; g = 1; g = 2; end: false }
""" + CLOCKS
# The same race, but only once, after more states than are all audited.
RARE = """byte g; short n;
active proctype B() { end: n == 9000; assert(g != 1); end2: false }
active proctype A() { do :: n < 9000 -> n++ :: else -> break od; g = 1; g = 2; end: false }
"""
COPIED = "byte g = 5;\nactive proctype P() { byte x = g; g = 7; assert(x %s 5) }\n" + CLOCKS
# The fault, a broken model that it lets pass, and a reduction that has to go.
CASES = [
    ("sets", RACE, "por"),
    ("sets", RARE, "por"),
    ("merged", RACE, "merge"),
    ("merged", RARE, "merge"),
    ("data", "active proctype P() { byte x; x = 5; if :: x == 5 -> assert(false) :: else fi }\n" + CLOCKS, "dead"),
    ("data", "byte g;\nactive proctype P() { byte x; x = 5; g = x; assert(g != 5) }\n" + CLOCKS, "dead"),
    ("initial", COPIED % "!=", "dead"),
    ("initial", "proctype P() { byte a[2] = { 5, 6 }; byte b = a[0]; a[0] = 7; assert(b != 5) }\ninit { run P() }\n",
     "dead"),
    ("removals", CLOCKS + "bit done;\nproctype W() { done = 1 }\ninit { run W(); done; assert(_nr_pr % 2) }\n",
     "calls"),
]
PLANNED = ["--plan", "auto", "--plan-after", "1"]
AUTO = ["--reduce", "auto"]


def check(t, fault, *words, status):
    t.environment["CAIRN_FAULT"] = fault
    done = t.run("check", *words, "--json", "-", "--force", status=status)
    return json.loads(done.stdout), done.stderr


def is_caught(answer, said, reduction):
    return (answer["audit"]["failed"] in said and reduction in answer["audit"]["switched_off"]
            and "warning: the audit has found a fault" in said and "Please report" in said)


@large
def check_each_fault_proves_without_the_audit_and_is_caught_by_it(t):
    for fault, model, reduction in CASES:
        t.file("m.pml", model)
        answer, _ = check(t, fault, "m.pml", *AUTO, "--no-audit", status=None)
        assert answer["verdict"] == "verified" and answer["audit"] is None, (fault, model)
        for words in (AUTO, AUTO + ["--threads", "2"], AUTO + ["--order", "dfs"]):
            answer, said = check(t, fault, "m.pml", *words, status=1)
            assert is_caught(answer, said, reduction), (fault, words, answer["audit"], said)
            t.environment["CAIRN_FAULT"] = ""
            t.run("trail", "m.pml", answer["trail"])


@large
def check_the_plan_names_the_failure(t):
    # The loop puts the error beyond the reach of the plain search.
    t.file("m.pml", (COPIED % "!=").replace("g = 7;", "byte k; for (k : 1 .. 40) { skip } g = 7;"))
    answer, said = check(t, "initial", "m.pml", *PLANNED, status=1)
    assert is_caught(answer, said, "dead"), said
    assert [o["cause"] for o in answer["plan"]["disabled"]] == ["a failed audit"], answer["plan"]
    text = t.run("check", "m.pml", *PLANNED, status=1).stdout
    assert "because of a failed audit" in text and "\naudit       failed" in text, text


def check_a_wrong_renaming_is_caught(t):
    shutil.copy(Path(t.source, "tests/faults/inputs/symmetry-xr-name-and-variable.pml"), t.folder / "m.pml")
    check(t, "renamings", "m.pml", *AUTO, "--no-audit", status=0)
    answer, said = check(t, "renamings", "m.pml", *AUTO, status=1)
    assert is_caught(answer, said, "symmetry") and answer["audit"]["switched_off"] == "symmetry", said


@large
def check_wrong_independence_is_caught(t):
    t.file("m.pml", RACE)
    answer, said = check(t, "independence", "m.pml", "--reduce", "edge-lean", "--keep-going", status=1)
    assert is_caught(answer, said, "por"), said
    assert answer["events"] == check(t, "", "m.pml", "--keep-going", status=1)[0]["events"]


def check_a_wrong_successor_is_caught(t):
    """No live variable is cleared, so only the comparison of the two models' events shows the fault."""
    t.file("m.pml", "byte g;\nactive proctype P() { byte x; x = 1; g = 77; assert(g != 77) }\n")
    check(t, "outcomes", "m.pml", "--reduce", "dead", "--no-audit", status=0)
    answer, said = check(t, "outcomes", "m.pml", "--reduce", "dead", status=1)
    assert is_caught(answer, said, "dead") and "lacks an outcome of" in said, said


def check_a_spurious_counterexample_is_searched_again(t):
    t.file("m.pml", COPIED % "==")
    assert "internal error" in check(t, "initial", "m.pml", *AUTO, "--no-audit", status=3)[1]
    for words in (AUTO, PLANNED, AUTO + ["--no-parents"], AUTO + ["--max-errors", "1"]):
        answer, said = check(t, "initial", "m.pml", *words, status=0)
        assert is_caught(answer, said, "dead") and "internal error" not in said, said
    t.file("goal.pml", COPIED.replace("assert(x %s 5)", "seen = x + 1").replace("byte g", "byte seen, g"))
    answer, said = check(t, "initial", "goal.pml", *AUTO, "--claim", "none", "--reachable", "seen == 1", status=1)
    assert is_caught(answer, said, "dead") and "internal error" not in said, said


def check_a_formula_is_audited(t):
    t.file("m.pml", RACE.replace("assert(g != 1)", "seen = g").replace("byte g;", "byte g, seen;"))
    for formula in ("[] (seen != 1)", "<> [] (seen != 1)"):
        check(t, "merged", "m.pml", *AUTO, "--ltl", formula, "--no-audit", status=0)
        answer, said = check(t, "merged", "m.pml", *AUTO, "--ltl", formula, status=1)
        assert is_caught(answer, said, "merge"), said


@large
def check_a_failure_reopens_what_was_verified(t):
    """The search for the first formula ends at once, and meets no wrong fact."""
    t.file("m.pml", RARE + "ltl first { g == 0 }\nltl second { <> [] (g < 3) }\n")
    words = ["m.pml", "--reduce", "merge", "--claim", "first", "--claim", "second"]
    trusting, _ = check(t, "merged", *words, "--no-audit", status=0)
    answer, said = check(t, "merged", *words, status=1)
    assert is_caught(answer, said, "merge"), said
    assert answer["totals"]["searches"] >= trusting["totals"]["searches"] + 2, (answer["totals"], trusting["totals"])


@large
def check_a_checkpoint_keeps_the_samples(t):
    """The race is over long before the checkpoint, and too far from the initial state for a walk.
    It is no further, since two threads meet once per state of this chain, which is slow on a busy machine."""
    t.file("m.pml", """byte g; int n; bit done;
        active proctype B() { end: n == 20000; assert(g != 1); done = 1; end2: false }
        active proctype A() {
          do :: n < 20000 -> n++ :: else -> break od; g = 1; g = 2; done;
          end: do :: n < 30000 -> n++ od
        }""")
    t.environment["CAIRN_SAVE_AFTER"] = "25000"
    for threads in ("1", "2"):
        words = ["m.pml", "--reduce", "merge", "--threads", threads]
        check(t, "merged", *words, "--checkpoint", "c" + threads, "--max-visits", "26000", status=3)
        saved, _ = check(t, "merged", *words, "--resume", "c" + threads, "--max-visits", "1", status=3)
        assert saved["states"]["visited"] >= 25000, saved["states"]
        check(t, "merged", *words, "--resume", "c" + threads, "--no-audit", status=0)
        answer, said = check(t, "merged", *words, "--resume", "c" + threads, status=1)
        assert is_caught(answer, said, "merge"), said


@large
def check_ranks_search_again(t):
    t.need("mpirun")
    module = Path(t.cairn).parents[2] / "cairn-mpi.so"
    if not module.exists():
        t.skip("there is no cairn-mpi.so")
    os.symlink(module, t.folder / module.name)
    t.cairn = shutil.copy(t.cairn, t.folder)
    t.environment["CAIRN_FAULT"] = "initial"
    answer = mpirun.check(t, 2, t.file("m.pml", COPIED % "!="), *AUTO, status=1)
    assert "dead" in answer["audit"]["switched_off"], answer["audit"]


def check_check_dead_compares_initial_values(t):
    t.file("m.pml", COPIED % "==")
    assert "internal error: the reduced model begins" in check(t, "initial", "m.pml", "--check", "dead", status=3)[1]
    check(t, "", "m.pml", "--check", "dead", status=0)


def check_a_constant_may_come_from_a_variable_that_is_then_dead(t):
    t.file("m.pml", """byte a[3], g;
        proctype W(byte id) { byte v = a[id] + g; assert(id == 2); g = v }
        init { byte x; x = 2; g = 1; g = 2; run W(x); end: false }
        active proctype O() { g = 3; end: false }""")
    assert check(t, "", "m.pml", *AUTO, status=0)[0]["audit"]["failed"] is None
    check(t, "", "m.pml", "--reduce", "slice", "--check", "dead", status=0)


def fault_input(t, name):
    return Path(t.source, "tests/faults/inputs", name).read_text(encoding="utf-8")


def check_a_stall_is_caught(t):
    t.file("m.pml", fault_input(t, "held-up-at-a-local-step.pml"))
    check(t, "stalls", "m.pml", *AUTO, "--no-audit", status=0)
    answer, said = check(t, "stalls", "m.pml", *AUTO, status=1)
    assert is_caught(answer, said, "merge") and "a run ends before" in said, said


@large
def check_the_plain_command_finds_a_distant_conflict(t):
    """The limit, on the work clock, ends the search that is repeated."""
    t.file("m.pml", fault_input(t, "receiver-started-with-its-message.pml"))
    answer, said = check(t, "started", "m.pml", "--engine", "explicit", "--time", "1", status=None)
    assert answer["verdict"] != "verified" and is_caught(answer, said, "por"), said


def check_a_lost_deadlock_is_caught(t):
    """The alarm takes more steps to its send than the test of a merged step follows."""
    model = fault_input(t, "held-up-at-a-local-step.pml")
    t.file("m.pml", model.replace("{ raised;", "{ byte k; raised; for (k : 1 .. 50) { skip };"))
    answer, said = check(t, "stalls", "m.pml", *AUTO, status=1)
    assert is_caught(answer, said, "merge") and "missed a deadlock" in said, said


def check_nothing_is_verified_if_the_interpreter_disagrees(t):
    """Only a sample leads to the late write."""
    t.file("m.pml", "byte g;\nactive [2] proctype P() { g = 77 }\nltl low { [] (g != 5) }\n")
    t.file("late.pml", "byte g; short n = 100;\ninit { do :: n < 9000 -> n++ :: else -> break od; g = 77 }\n")
    for fault, *words in (("alarms", "m.pml"), ("steps", "m.pml", "--plan", "none"), ("writes", "m.pml", *AUTO),
                          ("conditions", "m.pml", "--ltl", "<> (g == 77)"), ("writes", "late.pml")):
        answer, said = check(t, fault, *words, status=3)
        assert "interpreted" in answer["audit"]["failed"] in said and not answer["audit"]["passed"], said
        assert all(claim["verdict"] == "inconclusive" for claim in answer["claims"]), answer["claims"]
    check(t, "alarms", "m.pml", "--no-audit", status=0)
    check(t, "alarms", "m.pml", "--invariant", "g == 0", status=1)


def check_a_counterexample_that_needs_wrong_merging_is_withdrawn(t):
    t.file("m.pml", "byte x; init { skip; x = 1; x = 2 } ltl f { <> (x == 1) }")
    for reductions in "merge", "auto":
        answer, said = check(t, "merged", "m.pml", "--claim", "f", "--reduce", reductions, status=0)
        assert is_caught(answer, said, "merge") and "does not replay" in said


def check_an_audit_that_could_not_run_has_not_passed(t):
    t.file("m.pml", COPIED % "==")
    assert not check(t, "unreduced", "m.pml", *AUTO, status=None)[0]["audit"]["passed"]
    text = t.run("check", "m.pml", *AUTO, status=None).stdout
    assert "\naudit       incomplete" in text and "; the audit could not run" in text.splitlines()[0], text
    t.file("two.pml", COPIED % "==" + "ltl holds { [] (g > 0) }\nltl fails { [] (g < 7) }\n")
    rows = t.run("check", "two.pml", *AUTO, "-q", status=3).stdout.splitlines()[1:]  # the fault prevents replays too
    assert [("verified" in row, "could not run" in row) for row in rows] == [(True, True)] * 2 + [(False, False)], rows
    t.environment["CAIRN_FAULT"] = ""
    assert "could not run" not in t.run("check", "m.pml", *AUTO).stdout


def check_many_processes_do_not_prevent_the_audit(t):
    """Nearly all states of the set lie within a sequence, and one state has hundreds of events."""
    jobs = """byte total[N]; chan box[N] = [1] of { byte };
active [N] proctype Job() { byte j, k;
end: do
  :: atomic { j < 2 -> j++; if :: k = 1 :: k = 2 fi; if :: box[_pid]!k :: skip fi; if :: total[_pid] = j :: skip fi };
     if :: box[_pid]?k :: empty(box[_pid]) fi; assert(k < 9)
  od }"""
    for n in 20, 60:
        words = [t.file("m.pml", jobs), f"-DN={n}", "--no-deadlock", "--engine", "symbolic"]
        audit = check(t, "", *words, status=0)[0]["audit"]
        assert audit["passed"] and audit["walked"] > 0, (n, audit)


def check_some_thousand_states_are_audited_whole(t):
    t.file("m.pml", RARE.replace("g != 1", "g != 3").replace("9000", "1900"))
    audit = check(t, "", "m.pml", *AUTO, status=0)[0]["audit"]
    assert audit["passed"] and audit["whole"] and audit["sampled"] > 3000, audit


def check_what_a_sound_search_reports(t):
    t.file("small.pml", COPIED % "==")
    answer, said = check(t, "", "small.pml", *AUTO, status=0)
    assert answer["audit"]["whole"] and answer["audit"]["sampled"] == answer["states"]["visited"], answer["audit"]
    assert answer["audit"]["failed"] is None and "audit" not in said, said
    assert "\naudit       passed in all " in t.run("check", "small.pml", *AUTO).stdout
    answer, _ = check(t, "", t.file("large.pml", RARE.replace("g != 1", "g != 3")), *AUTO, status=0)
    assert not answer["audit"]["whole"] and 0 < answer["audit"]["sampled"] < answer["states"]["visited"]
    assert check(t, "", "small.pml", status=0)[0]["audit"] is None  # the first stage does not reduce


def check_fairness_is_tested_beyond_64_components(t):
    for channels in (1, 70):
        model = Path(t.source, "tests/faults/inputs/fair-guard-enabled-early.pml").read_text()
        t.file("m.pml", f"chan unused[{channels}] = [1] of {{ bit }};\n" + model)
        words = ["m.pml", "--claim", "served", "--fairness", "weak", "--reduce", "por"]
        check(t, "fairness", *words, "--no-audit", status=0)
        answer, said = check(t, "fairness", *words, status=1)
        assert is_caught(answer, said, "por") and "weakly fair run" in said, said


def check_vacuity_is_audited(t):
    t.file("m.pml", RACE.replace("assert(g != 1)", "seen = g").replace("byte g;", "byte g, seen;"))
    t.environment["CAIRN_SCALE"] = "100000"
    words = ["m.pml", "--reduce", "merge", "--ltl", "[] (seen == 1 -> seen < 2)", "--fail-vacuous"]
    assert check(t, "merged", *words, "--no-audit", status=1)[0]["vacuity"]["findings"]
    assert not check(t, "merged", *words, status=0)[0]["vacuity"]["findings"]
    # The audit of the property passes here, so only that of the later search can notice.
    assert check(t, "vacuity", *words, "--no-audit", status=1)[0]["vacuity"]["findings"]
    answer, said = check(t, "vacuity", *words, status=3)
    assert not answer["vacuity"]["findings"] and is_caught(answer, said, "merge"), said
    assert answer["verdict"] == answer["claims"][0]["verdict"] == "inconclusive" and "later audit" in answer["reason"]


# A token moves from p0 to p9.
CHAIN = ('<pnml><net id="n" type="http://www.pnml.org/version-2009/grammar/ptnet"><page id="g">'
         '<place id="p0"><initialMarking><text>1</text></initialMarking></place>'
         + "".join(f'<place id="p{i + 1}"/><transition id="t{i}"/><arc id="a{i}" source="p{i}" target="t{i}"/>'
                   f'<arc id="b{i}" source="t{i}" target="p{i + 1}"/>' for i in range(9)) + "</page></net></pnml>")


def marks(t, path, *places):
    """Writes a query for each place, whether some path or all paths mark it, and returns the options for them."""
    t.file("q.xml", '<property-set xmlns="http://mcc.lip6.fr/">' + "".join(
        f"<property><id>{place}</id><formula><{path}><finally><integer-le><integer-constant>1</integer-constant>"
        f"<tokens-count><place>{place}</place></tokens-count></integer-le></finally></{path}></formula></property>"
        for place in places) + "</property-set>")
    return [t.file("n.pnml", CHAIN), "--queries", "q.xml", *PLANNED, "--shortcuts", "invariants"]


def answers(report):
    return [(query["answer"], query["technique"]) for query in report["queries"]]


def check_a_failed_audit_withdraws_earlier_answers_by_invariants(t):
    words = marks(t, "exists-path", "p8", "p9")
    assert answers(check(t, "refutes", *words, "--no-audit", status=0)[0]) == [("FALSE", "place-invariants")] * 2
    report, said = check(t, "refutes", *words, status=0)
    assert is_caught(report, said, "place invariants") and answers(report) == [("TRUE", "explicit")] * 2, report


def check_a_failed_audit_withdraws_an_earlier_verdict_by_invariants(t):
    words = [*marks(t, "all-paths", "p9"), "--invariant", "p8 == 0"]
    assert check(t, "refutes", *words, "--no-audit", status=0)[0]["claims"][0]["verdict"] == "verified"
    report, said = check(t, "refutes", *words, status=1)
    assert is_caught(report, said, "place invariants") and answers(report) == [("TRUE", "explicit")], report
    assert report["claims"][0]["verdict"] == "violated", report["claims"]


BUSY = "never counting { int k; do :: g != 7 -> k++ od }\n"


def check_a_restored_trail_must_show_its_error(t):
    t.file("m.pml", "byte g;\nactive proctype P() { do :: g = 1 :: break od; g = 7; g = 3; false }\n" + BUSY)
    check(t, "", "m.pml", "--time", "0.05", "--checkpoint", "run.ck", status=1)
    check(t, "restored", "m.pml", "--time", "0.3", "--resume", "run.ck", status=None)
    t.run("trail", "m.pml", "m.trail")


def check_a_restored_proof_is_audited(t):
    t.file("m.pml", "byte h = 5, g;\nactive proctype P() { byte x = h; h = 7; g = 7; assert(x != 5) }\n"
           "active proctype Q() { end: do :: g == 0 od }\n" + BUSY)
    words = ["m.pml", "--reduce", "dead", "--time", "0.05"]
    saved, _ = check(t, "initial", *words, "--no-audit", "--checkpoint", "run.ck", status=3)
    assert saved["claims"][0]["verdict"] == "verified", saved["claims"]
    answer, said = check(t, "initial", *words, "--resume", "run.ck", status=None)
    assert is_caught(answer, said, "dead") and answer["claims"][0]["verdict"] != "verified", said


@large
def check_a_long_trail_is_replayed_only_a_few_times(t):
    shutil.copy(Path(t.source, "tests/faults/inputs/long-climb-then-shortening.pml"), t.folder / "m.pml")
    t.environment["CAIRN_REPLAYS"] = "1"
    assert 0 < check(t, "", "m.pml", status=1)[1].count("a trail is replayed") <= 8


def check_conform_and_cover(t):
    race = RACE.replace("assert(g != 1)", r'if :: g == 1 -> printf("seen\n") :: else fi')
    for fault, model, log in [("sets", race, "seen"), ("merged", race, "seen"),
                              ("data", r'active proctype P() { byte x; x = 5; printf("%d\n", x) }', "5")]:
        t.environment["CAIRN_FAULT"] = fault
        words = ["conform", t.file("m.pml", model), t.file("a.log", log)]
        t.run(*words, "--no-audit", status=1)
        assert "the audit has found a fault" in t.run(*words).stderr
    words = ["cover", "m.pml", "-o", "o", "--steps", "1"]
    t.file("m.pml", "active proctype P() { byte x; x = 5; do :: x == 5 od }")
    assert " 1 proved unreachable" in t.run(*words, "--no-audit").stdout
    assert " 0 proved unreachable" in t.run(*words).stdout
    t.environment["CAIRN_FAULT"] = "statements"
    assert " 1 proved unreachable" in t.run(*words, "--no-audit").stdout
    done = t.run(*words)
    assert " 0 proved unreachable" in done.stdout and "has missed the statement 'x = 5'" in done.stderr, done


if __name__ == "__main__":
    sys.exit(main(globals()))
