#!/usr/bin/env python3
"""The command line, end to end: fair cycles found early, and what the reports say about a lasso.

    lassos.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import json
import re
import sys
from pathlib import Path

import browser
from harness import huge, in_format, large, main

HUGE = "byte a, b, c, d; bit done, t, u; chan r = [0] of { bit };\nltl served { <> done }\n"
COUNTERS = ":: a++ :: b++ :: c++ :: d++"

WAITERS = """bit go, turn;
active proctype Blocked() { go }
active proctype Ready() { skip; skip }
active proctype Often() { turn == 1; go }
active proctype Busy() { do :: turn = 1 - turn od }
ltl served { <> go }
"""


def semaphore(t):
    return t.file("m.pml", (Path(t.source) / "tests/faults/inputs/semaphore.pml").read_text())


def first_line(done):
    return done.stdout.splitlines()[0]


def fair_violation(t, text, fairness, states):
    """`cairn trail` refuses a cycle that is not as fair as its file says."""
    t.file("m.pml", text)
    answer = t.check("m.pml", "--claim", "served", "--fairness", fairness, "--max-states", str(states), status=1)
    assert first_line(t.run("trail", "m.pml", "m.trail")).endswith(f", under {fairness} fairness")
    return answer


def check_a_weakly_fair_cycle_is_found_when_it_closes(t):
    idle = f"active proctype Idle() {{ do :: t = !t {COUNTERS} od }}\n"
    for others in ["", "active proctype Waits() { done }\n"]:
        answer = fair_violation(t, HUGE + others + idle, "weak", 1000)
        assert (answer["states"]["stored"], answer["cycle"]["length"]) == (3, 2), answer["states"]
    receiver = "active proctype Receiver() { do :: r?_ od }\n"
    sender = f"active proctype Sender() {{ do :: r!1 {COUNTERS} od }}\n"
    answer = fair_violation(t, HUGE + receiver + sender, "weak", 1000)
    assert answer["states"]["stored"] == 2
    assert answer["cycle"] == {"length": 1, "idle": [], "blocked": [], "excluded_by": None, "stops": False,
                               "advice": None}


def check_a_strongly_fair_cycle_is_found_in_a_large_component(t):
    """Only the cycle of u with t == 0 never enables Finish. A depth bound switches the probe off."""
    t.file("m.pml", HUGE + "active proctype Finish() { atomic { t -> done = 1 } }\n"
           f"active proctype Idle() {{ do :: t = !t :: u = !u {COUNTERS} od }}\n")
    answer = t.check("m.pml", "--claim", "served", "--fairness", "strong", "--max-states", "1000",
                     "--max-depth", "1000", status=1)
    assert answer["cycle"]["idle"] == [{"process": "Finish[0]", "enabled": 0, "ended": False}], answer["cycle"]


def check_processes_that_the_search_leaves_for_last_take_turns(t):
    text = (HUGE + "active proctype Other() { do :: u = !u od }\n"
            f"active proctype Idle() {{ do :: t = !t {COUNTERS} od }}\n")
    for fairness in ["weak", "strong"]:
        assert fair_violation(t, text, fairness, 10000)["cycle"]["idle"] == []


def check_unfair_cycles_of_a_large_component_are_no_errors(t):
    idle = "active proctype Idle() { do :: t = !t :: a++ :: b = (b + 1) % 20 od }\n"
    for guard, fairness, status in [("true", "weak", 0), ("t", "weak", 1), ("true", "strong", 0), ("t", "strong", 1)]:
        t.file("m.pml", HUGE + f"active proctype Finish() {{ atomic {{ {guard} -> done = 1 }} }}\n" + idle)
        t.check("m.pml", "--claim", "served", "--fairness", fairness, status=status)
    t.file("m.pml", HUGE + "active proctype Finish() { atomic { t -> done = 1 } }\n"
           "active proctype Idle() { do :: d_step { t = !t; a++ } :: d_step { t = !t; b = (b + 1) % 20 } od }\n")
    t.check("m.pml", "--claim", "served", "--fairness", "weak", status=1)
    t.check("m.pml", "--claim", "served", "--fairness", "strong")


def check_verdicts_name_the_fairness(t):
    model = semaphore(t)
    lines = t.run("check", model, "--fairness", "strong", "-q").stdout.splitlines()
    assert [line.endswith(", under strong fairness") for line in lines] == [True, False, False, True], lines
    answer = t.check(model, "--fairness", "strong")
    assert [answer["fairness"], *(c["fairness"] for c in answer["claims"])] == ["strong", None, None, "strong"]
    cut = t.run("check", model, "--claim", "nostarve", "--fairness", "strong", "--max-states", "5", status=3)
    assert first_line(cut).endswith(", under strong fairness")
    assert t.check(model, status=1)["fairness"] is None
    assert "fairness" not in first_line(t.run("trail", model, "m.trail"))


def check_a_finite_counterexample_assumes_no_fairness(t):
    t.file("m.pml", "bit done; active proctype P() { assert(done) }\nltl served { <> done }\n")
    assert "fairness" not in first_line(t.run("check", "m.pml", "--claim", "served", "--fairness", "weak", status=1))
    assert "fairness" not in (t.folder / "m.trail").read_text()


def check_trails_record_the_fairness(t):
    model = semaphore(t)
    verdict = first_line(t.run("check", model, "--claim", "nostarve", "--fairness", "weak", status=1))
    assert verdict.endswith(", under weak fairness") and verdict == first_line(t.run("trail", model, "m.trail"))
    assert json.loads(t.run("trail", "--json", "-", model, "m.trail").stdout)["fairness"] == "weak"
    text = (t.folder / "m.trail").read_text()
    assert text.startswith("cairn trail 11\n") and "\nfairness weak\n" in text, text
    text = in_format(text, 6)
    for old, new, says in [("fairness weak", "fairness strong", "does not satisfy the fairness"),
                           ("fairness weak", "fairness fine", "'weak' or 'strong'"),
                           ("trail 6", "trail 3", "damaged"), ("trail 6", "trail 4", "expected 'end'"),
                           ("cause ", "", "expected 'cause'")]:
        t.error("trail", model, t.file("bad.trail", text.replace(old, new)), says=says)


def check_a_trail_under_the_rules_of_format_3_records_the_fairness(t):
    """As it is written after a checkpoint of format 14."""
    compat = Path(t.source) / "tests/compat"
    model = t.file("workers.pml", (compat / "models/workers.pml").read_bytes())
    old = (compat / "golden/c9a53667/workers-auto-strong.trail").read_text()
    new = old.replace("trail 3", "trail 4").replace("\nmerge\n", "\nlegacy\nmerge\n")
    new = new.replace("\ninitial ", "\nfairness strong\ninitial ")
    assert "\nlegacy\n" in new
    before = t.run("trail", model, t.file("old.trail", old)).stdout
    after = t.run("trail", model, t.file("new.trail", new)).stdout
    assert after == before.replace("\n", ", under strong fairness\n", 1)


def check_a_lasso_says_who_never_moves(t):
    t.file("m.pml", WAITERS)
    done = t.run("check", "m.pml", "--claim", "served", status=1)
    assert """
      in the cycle:
        throughout: go is false
        only Busy[3] moves
        Ready[1] never moves, although it could in every state
        Often[2] never moves, although it could in 1 of the 2 states
      this run is unfair to Ready. Does the real system guarantee that it moves? \
If so, write 'fair proctype Ready'. --fairness weak would force every process.
      blocked throughout (with the values after step 0)
        Blocked[0] waits at m.pml:2: go is false
""" in done.stdout, done.stdout
    cycle = t.check("m.pml", "--claim", "served", status=1)["cycle"]
    assert cycle.pop("advice").startswith("this run is unfair to Ready.")
    assert [w["process"] for w in cycle.pop("blocked")] == ["Blocked[0]"] and cycle == {
        "length": 2, "excluded_by": "weak", "stops": False,
        "idle": [{"process": "Blocked[0]", "enabled": 0, "ended": False},
                 {"process": "Ready[1]", "enabled": 2, "ended": False},
                 {"process": "Often[2]", "enabled": 1, "ended": False}]}
    done = t.run("check", "m.pml", "--claim", "served", "--fairness", "strong", status=1)
    assert "Often[2] waits at m.pml:4" in done.stdout and "unfair" not in done.stdout, done.stdout
    done = t.run("check", semaphore(t), "--claim", "nostarve", "--fairness", "weak", "--force", status=1)
    assert "strongly unfair: --fairness strong excludes it" in done.stdout, done.stdout


@large
def check_describing_a_lasso_does_not_follow_a_counter(t):
    """With a rendezvous, every path through the sequence may involve another process."""
    text = """int n; bit done; %s
active proctype Count() { atomic { do :: n++ :: break od }; end: false }
active proctype Idle() { do :: done = 0 od }
ltl finishes { <> done }"""
    answer = t.check(t.file("m.pml", text % ""), "--reduce", "auto", status=1)
    assert answer["cycle"] is not None
    t.file("m.pml", text % "chan c = [0] of { bit }; active proctype R() { end: c?_ }")
    assert t.check("m.pml", "--reduce", "auto", "--time", "1", status=1)["error"]["kind"] == "acceptance-cycle"


def check_idle_processes_are_those_that_exist(t):
    t.file("m.pml", "bit go, t; proctype A() { go } proctype B() { do :: t = !t od }\n"
           "init { if :: go -> run B() :: else -> run A() fi; run B(); go; run A() }\nltl served { <> go }\n")
    idle = t.check("m.pml", "--claim", "served", status=1)["cycle"]["idle"]
    assert [p["process"] for p in idle] == [":init:[0]", "A[1]"], idle
    t.file("m.dve", "process P { state a; init a; trans a -> a {}; }\n"
           "process Q { state a, b; init a; trans a -> b {}; }\nsystem async;\n")
    assert t.check("m.dve", "--ltl", "<> Q.b", status=1)["cycle"]["idle"] == [
        {"process": "Q", "enabled": 1, "ended": False}]


def check_propositions_replace_the_state_of_the_claim(t):
    done = t.run("check", semaphore(t), "--claim", "nostarve", status=1)
    assert re.findall("propositions: (.*)", done.stdout) == ["P[0]@try is false, P[0]@cs is false", "P[0]@try is true"]
    assert not re.search(r"claim(:| =) \d", done.stdout), done.stdout


def check_propositions_have_the_value_of_their_text(t):
    t.file("m.pml", """byte x;
#define not_one !(x == 1)
#define two (x == 2)
#define BOTH (<> (x == 3) || <> (x == 4))
active proctype P() { do :: x = (x + 1) % 3 od }
ltl f { <>[] not_one || <>[] !two || BOTH || <> !(x < 5) }
""")
    meaning = {"x == 1": {1}, "two": {2}, "x == 3": set(), "x == 4": set(), "(x < 5)": {0, 1, 2}}
    run = t.check("m.pml", "--claim", "f", status=1)["counterexample"]
    assert run["propositions"] == list(meaning), run["propositions"]
    for i, values in enumerate([run["initial_propositions"], *(s["propositions"] for s in run["steps"])]):
        assert values == [i % 3 in holds for holds in meaning.values()], (i, values)


def check_a_proposition_without_a_value(t):
    t.file("m.pml", "byte i, a[1]; active proctype P() { i++; i++ }\nltl f { <> a[i] }\n")
    assert "propositions: a[i] is undefined" in t.run("check", "m.pml", "--claim", "f", status=1).stdout
    assert t.check("m.pml", "--claim", "f", status=1)["counterexample"]["steps"][0]["propositions"] == [None]


@large
def check_the_page_shades_the_steps_that_repeat(t):
    browser.need(t)
    error = t.check(semaphore(t), "--claim", "nostarve", "--fairness", "weak", status=1)["error"]
    t.run("trail", "--html", "p.html", "m.pml", "m.trail")
    with browser.Browser(t.folder / "p.html") as b:
        b.key("Home")
        shaded = b.value("[...document.querySelectorAll('#steps li:not(.now)')].filter(li => "
                         "getComputedStyle(li).backgroundColor !== 'rgba(0, 0, 0, 0)')"
                         ".map(li => +li.firstChild.textContent)")
        assert error["cycle_start"] > 0 and shaded == list(range(error["cycle_start"] + 1, error["length"] + 1))
        b.key("End")
        text = b.value("document.getElementById('facts').innerText")
        assert re.search(r"P\[0\]@try\s+true", text) and "claim" not in text, text
        assert "P[0] and P[1] never move, although they could in 2 of the 6 states" in text
        assert "--fairness strong" in text
        assert b.value("document.getElementById('verdict').textContent").endswith("under weak fairness")


def check_steps_in_an_inline_show_the_arguments(t):
    t.file("m.pml", """#define N 2
#define BUMP(x) x++
byte y, a[4]; chan c = [1] of { byte };
inline inner(v, k) { v = k * N; BUMP(v); c!v; printf("v\x1b %d", v) }
inline outer(w, n) { inner(a[w], (n + 1)); for (y : w .. n - 1) { skip }; select(y : w .. w); assert(n < w) }
active proctype P() { outer(1, N) }
""")
    steps = t.check("m.pml", status=1)["counterexample"]["steps"]
    assert [m["statement"] for s in steps for m in s["moves"]] == [
        "a[1] = (N + 1) * N", "BUMP(a[1])", "c!a[1]", 'printf("v? %d", a[1])', "y = 1", "y <= N - 1", "skip", "y++",
        "y > N - 1", "select(y : 1 .. 1): y = 1", "assert(N < 1)"], steps


def check_a_blocked_step_in_an_inline_shows_the_arguments(t):
    t.file("m.pml", "byte sem[2];\ninline wait(s) { s > 0 }\ninline take(i) { 1 < sem[i] }\n"
           "active proctype P() { wait(sem[0]) }\nactive proctype Q() { take(1) }\n")
    waits = [p["waits"][0] for p in t.check("m.pml", status=1)["stuck"]]
    assert [(w["statement"], w["because"]) for w in waits] == [
        ("sem[0] > 0", "sem[0] > 0 is false: sem[0] is 0"), ("1 < sem[1]", "1 < sem[1] is false: sem[1] is 0")], waits


def check_a_cycle_must_be_fair_to_processes_beyond_the_limit(t):
    """The search starts again with more slots than there are goals."""
    t.file("m.pml", "byte n; bit g; ltl p { <> g } active proctype S() { run W(); do :: skip od }\n"
           "proctype W() { if :: n < K -> n++; run W(); end: g == 2 :: else -> g = G fi }")
    for fairness in "weak", "strong":
        words = ["m.pml", "--claim", "p", "--fairness", fairness]
        t.check(*words, "-D", "K=40", "-D", "G=1")
        t.check(*words, "-D", "K=40", "-D", "G=0", status=1)
        t.run("trail", "m.pml", "m.trail")
        (t.folder / "m.trail").unlink()
        assert "unfair to a later one" in t.run("check", *words, "-D", "K=70", "-D", "G=1", status=3).stdout
        assert t.files() == ["m.pml"]


@huge
def check_a_long_search_announces_its_lasso_before_shortening_it(t):
    """The cycle is in the last level. The wide states count as much work."""
    t.file("m.pml", """byte a, b, c; bit late; int pad[2000];
        active proctype P() { do :: d_step { a < 69 -> a++ } :: d_step { b < 69 -> b++ } :: d_step { c < 69 -> c++ }
                                 :: a + b + c == 207 -> late = 1 od }
        ltl early { [] <> !late }""")
    words = ["check", "m.pml", "--claim", "early", "--order", "bfs", "--force"]
    assert "note: ltl early is violated; shortening a counterexample of " in t.run(*words, status=1).stderr
    assert t.run(*words, "--quiet", status=1).stderr == ""


def fault_input(t, name):
    return Path(t.source, "tests/faults/inputs", name).resolve().read_text()


def check_shortening_stops_within_a_wide_state(t):
    t.file("m.pml", fault_input(t, "shortening-meets-wide-choice.pml"))
    answer = t.check("m.pml", "--property", "progress", status=1)
    assert answer["totals"]["seconds"] < 0.5, answer["totals"]  # of the work clock


def check_an_idle_process_with_many_outcomes_is_described(t):
    model = fault_input(t, "lasso-beside-many-paths-and-rendezvous.pml")
    for text in (model, model.replace("true\n  }", "true\n  };\n  hand!0")):
        t.file("m.pml", text)
        t.run("check", "m.pml", "--claim", "gets_logged", "--engine", "symbolic", "--force", status=1)
        assert "Sampler[2] never moves, although it could in every state" in t.run("trail", "m.pml", "m.trail").stdout


def dve_of(variables, *processes):
    """Each process has one location, and is a list of guards with their effects."""
    return variables + "".join(
        f"\nprocess P{i} {{ state a; init a; trans " + ", ".join("a -> a { guard %s; effect %s; }" % s for s in steps)
        + "; }" for i, steps in enumerate(processes)) + "\nsystem async;\n"


def lasso_of(t, *words):
    error = t.check(*words, status=1)["error"]
    return error["length"], error["cycle_start"]


def check_a_fair_lasso_gets_a_shorter_cycle(t):
    """The search finds a cycle of 102 events."""
    t.file("m.pml", "byte x; active proctype P() { do :: x < 50 -> x++ :: x == 50 -> x = 0 :: x == 1 -> x = 0 od }")
    assert lasso_of(t, "m.pml", "--ltl", "<> (x == 100)", "--fairness", "weak") == (4, 0)


def check_a_cycle_that_no_greedy_tour_beats_gets_the_shortest_stem(t):
    """The search finds the cycle from 40 to 45 after 40 steps. Each tour is drawn to 100, which has both marks."""
    t.file("m.dve", dve_of("byte x;", [("x < 45 || x >= 100 && x < 110", "x = x + 1"), ("x == 45 || x == 60", "x = 40"),
                                       ("x == 0", "x = 60"), ("x >= 40 && x <= 45", "x = 100"), ("x == 110", "x = 1")]))
    formula = "!([] <> (x == 40 || x == 100) && [] <> (x == 43 || x == 100))"
    assert lasso_of(t, "m.dve", "--ltl", formula, "--cycles", "scc") == (8, 2)


@large
def check_a_distant_lasso_is_shortened_within_its_neighbourhood(t):
    """64 million states are nearer than the cycle. A shortcut just before it saves 38 events."""
    there = "x + y + w == 1200"
    t.file("m.dve", dve_of("int x, y, w; byte z;", *([(f"{v} < 400", f"{v} = {v} + 1")] for v in "xyw"),
                           [(there + " && z < 40", "z = z + 1"), (there + " && z == 0", "z = 40"),
                            ("z == 40", "z = 39")]))
    assert lasso_of(t, "m.dve", "--ltl", "<> z == 50") == (1203, 1201)


@large
def check_a_long_lasso_earns_a_longer_search_from_the_start(t):
    """The depth-first search leaves 675,751 steps, first with a cycle of 1 and then with one of 587,688."""
    model = fault_input(t, "long-stem-to-idle-corner.pml")
    words = ["m.pml", "--claim", "often", "--threads", "1", "--memory", "1G", "--force"]
    t.file("m.pml", model)
    assert lasso_of(t, *words) == (16, 15)
    t.file("m.pml", model.replace("served = 0 }", "served = 0; a = 1 }").replace("[]<>", "<>[]"))
    assert lasso_of(t, *words)[0] < 40


@large
def check_a_stem_takes_a_shortcut_to_its_late_states(t):
    """The states that are nearer than the cycle do not fit in the memory."""
    t.file("m.pml", fault_input(t, "long-stem-to-idle-corner.pml"))
    assert lasso_of(t, "m.pml", "--claim", "often", "--threads", "1", "--memory", t.room(85))[0] < 40


def check_shortening_avoids_other_errors(t):
    t.file("m.pml", fault_input(t, "shortened-lasso-passes-failed-assertion.pml"))
    assert t.check("m.pml", "--property", "acceptance", status=1)["error"]["kind"] == "acceptance-cycle"
    assert "assertion: !ready" not in t.run("trail", "m.pml", "m.trail").stdout


def untaken(t, text, name="m.pml"):
    cycle = t.check(t.file(name, text), "--ltl", "<> done", "--fairness", "strong", status=1)["cycle"]
    return [(o["process"], o["line"], o["statement"]) for o in cycle.get("untaken", [])]


def check_an_option_that_is_never_taken_is_named(t):
    model = "bit done, a, b; chan c = [0] of { bit };\nactive proctype P() { do :: %s od }\n"
    assert untaken(t, model % "a = 0 :: b = 1\n:: done = 1; break") == [("P[0]", 3, "done = 1")]
    out = t.run("trail", "m.pml").stdout
    assert "P[0] never takes the option at m.pml:3, although it could in every state:\n          done = 1\n" \
        "      hint: does the real system guarantee that the option at line 3 is taken in the end?" in out, out
    t.run("trail", "m.pml", "--html", "m.html")
    assert '"untaken"' in (t.folder / "m.html").read_text()
    assert untaken(t, model % "atomic { a = 0; if :: skip\n:: !b -> done = 1 fi }") == [("P[0]", 3, "!b")]
    assert untaken(t, model % "a = 0\n:: d_step { !b; done = 1 }") == [("P[0]", 3, "!b")]
    assert untaken(t, model % "c?_\n:: c?done" + "init { do :: c!1 od }") == [("P[0]", 3, "c?done")]
    assert untaken(t, model % "done = a && b :: a = 1 :: b = 1") == [("P[0]", 2, "a = 1"), ("P[0]", 2, "b = 1")]
    dve = "byte done; process P { state s, t; init s; trans s -> s {},\ns -> t {}, t -> t { effect done = 1; }; }"
    assert untaken(t, dve + "system async;", "m.dve") == [("P", 2, "s -> t")]


def check_an_option_that_cannot_help_is_not_named(t):
    assert untaken(t, "bit done, a, b; init { do :: a = 0 :: b = 1 :: a -> done = 1 od }") == []


if __name__ == "__main__":
    sys.exit(main(globals()))
