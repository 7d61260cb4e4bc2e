#!/usr/bin/env python3
"""Several properties in one command: turns, early reports, trails, the table, totals and JUnit."""

import json
import os
import re
import signal
import sys
from xml.etree import ElementTree

from harness import DIVIDES, ROUND, large, main

# The safety search cannot finish, and the product keeps n from being abstracted.
HUGE = "int n;\ninit { do :: n = (n * (n > 0) + 1) % 2000000000 od }\n"
# Only the last formula can be decided: the run can stay for ever where n has this value.
RESTS = HUGE.replace("do ::", "do :: n == %d ::").replace("% 2000", "%% 2000") + \
    "ltl far { [] <> (n >= 0) }\nltl near { [] <> (n < 0) }\n"
SMALL = """byte x;
active proctype P() { do :: x < 3 -> x++ :: x == 3 -> x = 0 od }
ltl small { [] (x < 4) }
ltl low { [] (x < 3) }
ltl stays { <> [] (x == 3) }
ltl safety { [] (x < 2) }
"""


def verdicts(answer):
    return [c["verdict"] for c in answer["claims"]]


def check_a_violation_is_reported_while_another_search_goes_on(t):
    """In the first round, and in a turn."""
    for bound, words in (4000, []), (4000, ["--plan-after", "10"]), (4000, ["--order", "bfs", "--plan-after", "10"]):
        t.file("m.pml", HUGE + "ltl low { [] (n < %d) }" % bound)
        process = t.start("check", "m.pml", "--memory", "1G", *words)
        line = process.stderr.readline()
        if line.startswith(b"note: ltl low is violated; shortening"):
            line = process.stderr.readline()
        assert line == b"note: violated: ltl low does not hold after 4,000 steps\n"
        assert b"written to m.trail; the search goes on for 1 more property" in process.stderr.readline()
        process.send_signal(signal.SIGSTOP)  # so the trail is replayed before the end, however long that takes
        assert process.poll() is None
        t.run("trail", "m.pml", "m.trail")
        process.terminate()
        process.send_signal(signal.SIGCONT)
        assert process.wait(timeout=120) == 1
        (t.folder / "m.trail").unlink()


def check_each_property_has_a_short_search_before_any_long_one(t):
    t.file("m.pml", RESTS % 5)
    for plan in "auto", "none":
        answer = t.check("m.pml", "--plan", plan, "--fail-fast", "--time", "1", status=1)
        assert verdicts(answer)[-1] == "violated" and answer["totals"]["states"] < 2500, answer["totals"]


def check_a_slow_formula_leaves_the_others_their_time(t):
    """The work clock does not see how slow a formula is, but a first search outlasts its share all the same."""
    t.file("m.pml", RESTS % 1500)
    _, answer = t.timed(0.09, "m.pml", status=1)
    assert verdicts(answer) == ["inconclusive", "inconclusive", "violated"], answer["claims"]


def check_counterexamples_are_shortened_after_the_verdicts(t):
    """The first lasso of each formula wanders through the grid."""
    formulas = "".join(f"ltl f{i} {{ [] (x == {i} -> <> done) }}\n" for i in range(2, 6))
    t.file("m.pml", "byte x, y; bool done; active proctype P() {\n"
           "do :: y = (y + 1) % 60 :: x = (x + 1) % 30 :: y == 1 -> y = 0 od }\n" + formulas)
    done = t.run("check", "m.pml", "--json", "m.json", status=1)
    answer = json.loads((t.folder / "m.json").read_text())
    for claim in answer["claims"][1:]:
        alone = t.check("m.pml", "--claim", claim["name"], "--trail", "alone.trail", "--force", status=1)
        assert claim["length"] == alone["error"]["length"] < 10, (claim, done.stderr)
        shown = json.loads(t.run("trail", "m.pml", claim["trail"], "--json", "-").stdout)
        assert shown["error"]["length"] == claim["length"]
    assert "shortening" in answer["cpu"]["seconds"] and len([f for f in t.files() if f.startswith("m.")]) == 6


def check_a_pipe_gets_one_trail_which_is_short(t):
    t.file("m.pml", "byte x, y; active proctype P() {\n"
           "do :: y = (y + 1) % 60 :: x = (x + 1) % 30 :: y == 1 -> y = 0 od }\n"
           "ltl f { [] (x == 2 -> <> (y > 60)) }\nltl g { [] <> (x < 30) }\n")
    os.mkfifo(t.folder / "pipe")
    process = t.start("check", "m.pml", "--trail", "pipe")
    t.file("read.trail", (t.folder / "pipe").read_text())
    assert process.wait() == 1
    assert json.loads(t.run("trail", "m.pml", "read.trail", "--json", "-").stdout)["error"]["length"] < 10


def check_a_slow_formula_shares_no_search_under_a_time_limit(t):
    """Only the real clock sees it. The formula takes hundreds of times as long as a state."""
    t.use_real_time()
    t.environment["CAIRN_SCALE"] = "100"
    t.file("m.pml", "byte a, b, c; active proctype P() {\n"
           "do :: a = (a + 1) % 5 :: b = (b + 1) % 5 :: c = (c + 1) % 5 od }\nltl low { [] (a + b + c < 40) }\n"
           "ltl slow { [] forall (i : 0 .. 15, j : 0 .. 15, k : 0 .. 7) { (a + i) * (b + j) % (c + k + 1) < 100 } }\n")
    for words, shared in ([], [False, True, True]), (["--time", "3000"], [False, True, False]):
        answer = t.check("m.pml", "--engine", "explicit", "--compiler", "none", "--no-audit", "--plan-after", "20",
                         *words)
        assert [c["shared"] for c in answer["claims"]] == shared, answer["claims"]


def check_many_counterexamples_share_the_effort(t):
    """No lasso can be shortened, and each attempt explores a large model."""
    def seconds(n):
        formulas = "".join(f"ltl f{i} {{ [] (a[0] == {i} -> <> (a[1] > 30)) }}\n" for i in range(n))
        t.file("m.pml", "byte a[4]; active [4] proctype P() { end: do :: a[_pid] < 24 -> a[_pid]++ od }\n" + formulas)
        answer = t.check("m.pml", "--engine", "explicit", status=1)
        return answer["totals"]["seconds"]
    assert seconds(20) < 5 * seconds(2)


@large
def check_a_turn_verifies_a_smaller_property(t):
    t.file("m.pml", HUGE + "ltl soon { <> (n == 2000) }")
    answer = t.check("m.pml", "--plan-after", "10", "--max-states", "200000", status=3)
    assert verdicts(answer) == ["inconclusive", "verified"]
    assert answer["totals"]["searches"] > 4 and answer["totals"]["events"] < 1.34 * 200000


def check_time_is_shared_where_searches_cannot_take_turns(t):
    t.file("m.pml", HUGE + "ltl low { [] (n < 300) }")
    _, answer = t.timed(2, "m.pml", "--forget", "cache,size=100000000", "--plan-after", "10", status=1)
    assert verdicts(answer) == ["inconclusive", "violated"]


def check_each_violation_has_a_trail(t):
    t.file("m.pml", SMALL)
    answer = t.check("m.pml", status=1)
    trails = [None, None, "m.trail", "m.stays.trail", "m.property-5.trail"]
    assert [c["trail"] for c in answer["claims"]] == trails and answer["trail"] == "m.trail"
    for claim in answer["claims"][2:]:
        assert t.run("trail", "m.pml", claim["trail"]).stdout.startswith("violated: " + claim["what"])
    named = t.check("m.pml", "--trail", "out.txt", "--plan-after", "1", status=1)
    assert sorted(c["trail"] for c in named["claims"][2:])[-1] == "out.txt"
    for claim in named["claims"][2:]:
        assert t.run("trail", "m.pml", claim["trail"]).stdout.startswith("violated: " + claim["what"])
    assert [c["trail"] for c in t.check("m.pml", "--trail", "/dev/null", status=1)["claims"]] == [None] * 5


def check_a_further_trail_replaces_no_other_file(t):
    t.file("m.pml", SMALL)
    t.file("m.stays.trail", "mine")
    assert "the counterexample is not written" in t.run("check", "m.pml", status=1).stderr
    assert (t.folder / "m.stays.trail").read_text() == "mine"


def check_one_error_of_the_system_has_one_trail(t):
    t.file("m.pml", "byte x; init { x = 1; assert(x == 0) } ltl a { [] (x < 9) } ltl b { [] (x < 8) }")
    assert [c["trail"] for c in t.check("m.pml", status=1)["claims"]] == ["m.trail"] * 3
    assert t.files() == ["m.pml", "m.trail"]


def check_the_run_ends_with_a_table_and_totals(t):
    t.file("m.pml", SMALL)
    answer = t.check("m.pml", status=1)
    assert answer["totals"]["states"] == sum(c["stored"] for c in answer["claims"])
    assert answer["totals"]["seconds"] >= answer["seconds"]["search"] > max(c["seconds"] for c in answer["claims"])
    lines = t.run("check", "m.pml", status=1).stdout.splitlines()
    *rows, total = lines[-8:-2]
    assert [row[12:21] for row in rows] == ["verified:"] * 2 + ["violated:"] * 3 and rows[2].endswith("see m.trail")
    found = re.fullmatch(r"total {7}(\d+) states and \d+ events in 5 searches, (.*)", total)
    assert int(found[1]) == answer["totals"]["states"] and f"time        {found[2]}" in lines
    assert lines[-1] == lines[0]


def check_fairness_without_liveness_is_a_note(t):
    t.file("m.dve", ROUND)
    for words in [], ["--ltl", "[] (x < 5)"]:
        assert "note: --fairness has no effect" in t.run("check", "m.dve", "--fairness", "weak", *words).stderr


def junit(t, name="r.xml"):
    """(suite, test, "failure", "error" or "system-out") of each test; the counts of the suites must fit."""
    tests = []
    for suite in ElementTree.parse(t.folder / name).getroot():
        found = [(suite.get("name"), test.get("name"), test[0].tag) for test in suite]
        kinds = [kind for _, _, kind in found]
        assert [int(suite.get(key)) for key in ("tests", "failures", "errors")] == \
            [len(found), kinds.count("failure"), kinds.count("error")]
        tests += found
    return tests


def check_junit_has_a_test_for_each_property(t):
    t.file("m.pml", SMALL)
    t.run("check", "m.pml", "--junit", "r.xml", status=1)
    assert [test[1:] for test in junit(t)] == [("safety", "system-out"), ("ltl small", "system-out"),
                                               ("ltl low", "failure"), ("ltl stays", "failure"),
                                               ("ltl safety", "failure")]
    t.run("check", "m.pml", "--junit", "r.xml", "--claim", "none", "--max-states", "2", status=3)
    assert junit(t) == [("m.pml", "safety", "error")]


def check_junit_keeps_text_as_text(t):
    name = t.file('<a & "b">\x01\n.dve', ROUND)
    t.run("check", name, "--ltl", "[] (x < 5 && x >= 0)", "--junit", "r.xml")
    assert junit(t)[0] == ('<a & "b">\ufffd\n.dve', "ltl [] (x < 5 && x >= 0)", "system-out")


def check_junit_of_several_models(t):
    models = t.file("a.dve", ROUND), t.file("b.dve", DIVIDES), t.file("c.dve", "process")
    t.run("check", *models, "--junit", "r.xml", status=2)
    assert [(test[0], test[2]) for test in junit(t)] == list(zip(models, ("system-out", "failure", "error")))


def check_junit_replaces_no_other_file(t):
    t.file("m.dve", ROUND)
    t.file("r.xml", '<?xml version="1.0"?>\n<pnml/>')
    t.error("check", "m.dve", "--junit", "r.xml", says="is there and is not a JUnit report")
    t.error("check", "m.dve", "m.dve", "--junit", "r.xml", says="is there and is not a JUnit report")
    t.error("check", "m.dve", "--junit", "a", "--json", "a", says="name the same file")
    t.error("check", "m.dve", "--junit", "-", says="--junit needs a file")
    t.run("check", "m.dve", "--junit", "r.xml", "--force")
    assert len(junit(t)) == 1


def check_a_trail_replays_with_an_invariant_and_a_formula(t):
    t.file("a.hoa", 'HOA: v1 States: 1 Start: 0 AP: 1 "x < 9" Acceptance: 1 Inf(0) --BODY-- State: 0 {0} [0] 0 --END--')
    for model in t.file("m.pml", SMALL), t.file("m.dve", ROUND):
        for claim in ["--ltl", "<> [] (x == 1)"], ["--ltl", "[] (x < 9)"], ["--claim", "a.hoa"]:
            answer = t.check(model, "--invariant", "x < 2", *claim, status=1)
            for trail in {c["trail"] for c in answer["claims"]} - {None}:
                t.run("trail", model, trail)


def check_a_trail_replays_where_labels_were_checked_too(t):
    """Statements are not merged across a label that is checked."""
    t.file("m.pml", "byte g; ltl low { [] (g < 2) }\n"
           "active proctype P() { byte x; g = 1; accept: x++; x++; progress: x++; g = 2; assert(x == 0) }")
    for labels in "acceptance", "progress", "acceptance,progress":
        for words in ["--plan-after", "1"], ["--reduce", "merge"]:
            for more in ["--property", "safety," + labels], ["--property", labels, "--ltl", "<> [] (g == 0)"]:
                for trail in {c["trail"] for c in t.check("m.pml", *words, *more, status=1)["claims"]} - {None}:
                    t.run("trail", "m.pml", trail)


def check_keep_going_keeps_an_error_when_time_runs_out(t):
    """The first searches find the errors, and the main search of one property takes all the time."""
    t.file("m.pml", "int a, b; active proctype p() { do :: a++ :: b++ od }\n"
                    "ltl low { [] (a != 3) }\nltl high { [] (b != 4) }\n")
    answer = t.timed(2, "m.pml", "--keep-going", "--plan", "auto", "--memory", "1G", status=1)[1]
    assert {c["name"]: c["verdict"] for c in answer["claims"] if c["name"] in ("low", "high")} == {
        "low": "violated", "high": "violated"}, answer["claims"]
    assert len([name for name in t.files() if name.endswith(".trail")]) == 2, t.files()


if __name__ == "__main__":
    sys.exit(main(globals()))
