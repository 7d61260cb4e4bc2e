#!/usr/bin/env python3
"""The command line, end to end: `fair`, `strongly fair` and `unfair`.

    fairness.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import sys
from pathlib import Path

from harness import large, main

WAYS = [[], ["--reduce", "auto"], ["--engine", "symbolic"], ["--plan", "auto", "--plan-after", "1", "--threads", "2"]]
FINISHES = "\nltl finishes { <> done }\n"
BLINKS = "bool on, done;\nactive fair proctype light() { do :: on = !on od }\n"
# Each of N switches must be set by an option of its own, one after the other.
CHAIN = """short at; bool on;
active proctype P() { end: do
  :: any (i : 0 .. N-1 where i != SKIPPED) MARK d_step { at == i && (on || BLINK == 0) -> at++ }
  :: d_step { at == SKIPPED -> at++ }
  :: fair on = !on
  od }
ltl arrives { <> (at == N) }
"""


def verdicts(t, text, status, *more, ways=WAYS):
    """The answer of the plain command, after all ways have agreed and their trails have replayed."""
    answers = []
    for way in ways:
        answers.append(t.check(t.file("m.pml", text), *way, *more, "--trail", "m.trail", "--force", status=status))
        if status == 1:
            t.run("trail", "m.pml", "m.trail")
    return answers[0]


def report(t, text, *more, status=1):
    return " ".join(t.run("check", t.file("m.pml", text), *more, "--force", status=status).stdout.split())


# ---- meaning ----

def check_a_run_stops_only_where_nothing_fair_is_enabled(t):
    for mark, status in ("", 0), ("fair", 0), ("strongly fair", 0), ("unfair", 1):
        answer = verdicts(t, f"bool done; active {mark} proctype P() {{ done = true }}" + FINISHES, status)
        assert status == 0 or answer["cycle"]["stops"], answer["cycle"]
    late = "bool done; active proctype P() { skip; if :: fair done = true fi }" + FINISHES
    assert verdicts(t, late, 1)["cycle"]["stops"]


def check_stopping_is_no_deadlock_and_is_final(t):
    verdicts(t, "byte x; active unfair proctype P() { x = 1; x = 2 }", 0)
    counter = "byte x; active unfair proctype P() { x = 1; x = 2 }\n"
    verdicts(t, counter, 0, "--ltl", "[] ((x == 1 && X (x == 1)) -> [] (x == 1))")
    verdicts(t, counter, 1, "--ltl", "[] (x == 1 -> X (x == 2))")
    verdicts(t, counter.replace("unfair", "fair"), 0, "--ltl", "[] (x == 1 -> X (x == 2))")


def check_a_stop_makes_no_progress(t):
    for mark, status in ("fair", 0), ("unfair", 1):
        verdicts(t, f"active {mark} proctype P() {{ skip; progress: skip }}", status, "--property", "progress")


def check_weak_and_strong(t):
    for mark, status in ("fair", 1), ("strongly fair", 0):
        verdicts(t, BLINKS + f"active {mark} proctype P() {{ d_step {{ on -> done = true }} }}" + FINISHES, status)
        verdicts(t, BLINKS + f"active proctype P() {{ do :: {mark} d_step {{ on -> done = true }} od }}" + FINISHES,
                 status)


def check_binders_to_the_left_multiply_conditions(t):
    text = "bool a[3]; active proctype P() { do :: %s a[i] = true od }\nltl all { <> a[2] }"
    assert len(verdicts(t, text % "any (i : 0 .. 2) fair", 0)["conditions"]) == 3
    assert len(verdicts(t, text % "fair any (i : 0 .. 2)", 1)["conditions"]) == 1
    pairs = "bool a[3]; active [3] proctype P() { do :: any (i in P where i != _pid) fair a[i] = true od }\n"
    listed = verdicts(t, pairs + "ltl all { <> a[2] }", 0)["conditions"]
    assert [(c["process"], c["values"]) for c in listed] == [
        (f"P[{p}]", f"i = {i}") for p in range(3) for i in range(3) if i != p], listed


def check_groups(t):
    text = "bool done, x; active proctype P() { do :: fair if :: %s done = true :: x = !x fi :: skip od }" + FINISHES
    verdicts(t, text % "", 1)
    verdicts(t, text % "", 0, "--claim", "none", "--ltl", "<> (done || x)")
    verdicts(t, text % "fair", 0)


def check_an_unfair_option_enables_nothing(t):
    text = "bool done; active fair proctype P() { if :: %s atomic { skip; skip; done = true } fi }" + FINISHES
    verdicts(t, text % "", 0)
    verdicts(t, text % "unfair", 1)
    branches = "unfair atomic { skip; " + "if :: x = 0 :: x = 1 fi; " * 5 + "%s done = true }"
    for send in "", "c!0;":
        verdicts(t, "bool done, x; chan c = [0] of { bit }; active proctype Q() { end: c?_ }\n"
                    f"active fair proctype P() {{ if :: {branches % send} fi }}" + FINISHES, 1)


def check_a_receive_is_enabled_by_an_unfair_sender(t):
    text = """bool done; chan c = [0] of { bit };
active proctype S() { end: do :: %s od }
active proctype R() { end: do :: %s c?_ -> done = true :: c?_ od }
"""
    for send in "c!0", "atomic { skip; if :: skip :: skip fi; c!0 }":
        fair = text.replace("c?_ -> done = true", "atomic { c?_ -> done = true }")
        verdicts(t, fair % (send, "fair") + FINISHES, 0)
        verdicts(t, fair % (send, "unfair") + FINISHES, 1)


@large
def check_an_answer_within_the_same_step_enables_nothing(t):
    text = """bool done; chan ask = [0] of { bit }, answer = [0] of { bit };
active %s proctype client() { end: do :: %s od }
active proctype server() { end: do :: atomic { ask?_; done = true; answer!0 } od }""" + FINISHES
    for mark, options, status in (("fair", "unfair ask!0; answer?_", 1), ("fair", "unfair ask!0 :: answer?_", 1),
                                  ("", "ask!0; if :: fair answer?_ fi", 1), ("", "fair ask!0; answer?_", 0),
                                  ("fair", "ask!0; answer?_", 0)):
        verdicts(t, text % (mark, options), status)
    shown = t.run("check", t.file("m.pml", text % ("fair", "unfair ask!0; answer?_")), "--engine", "symbolic",
                  "--force", status=1)
    assert "chain of rendezvous" in shown.stderr and "fair proctype client" not in shown.stdout, shown


def check_an_answer_within_the_same_step_takes_its_condition(t):
    verdicts(t, """bool done; chan ask = [0] of { bit }, answer = [0] of { bit };
active proctype client() { do :: fair ask!0 :: strongly fair answer?_ od }
active proctype server() { do :: atomic { ask?_; answer!0 } od }
active proctype other() { answer!0; done = true }""" + FINISHES, 1)


def check_a_marked_option_cannot_begin_with_an_unless(t):
    text = "bool done, go; active fair proctype P() { %s }" + FINISHES
    for body in ("if :: unfair go unless done = true fi", "if :: fair { L: { go } unless { done = true } } fi",
                 "if :: unfair if :: go :: go unless done = true fi fi"):
        answer = t.run("check", t.file("m.pml", text % body), status=2)
        assert "cannot begin with an unless" in answer.stderr, answer.stderr
    verdicts(t, text % "{ if :: unfair go fi } unless done = true", 0)
    verdicts(t, text % "if :: unfair skip; go unless done = true fi", 1)


def check_a_removed_process_owes_nothing(t):
    verdicts(t, """bool done;
fair proctype W() { if :: strongly fair done = true :: skip fi }
fair init { do :: _nr_pr == 1 -> run W() od }""" + FINISHES, 1)


def check_merging_hides_no_state_of_a_marked_selection(t):
    for body in ("do :: fair done = true :: x = 1; x = 0 od",
                 "do :: fair d_step { x == 0 -> done = true } :: x = 1 :: x = 0 od",
                 "g = 1; if :: unfair x = 1 fi; done = true"):
        verdicts(t, f"bool done, g; active fair proctype P() {{ bit x; {body} }}" + FINISHES, 1)
    verdicts(t, "bool done, g; active proctype P() { bit x; g = 1; x = 1; if :: fair done = true fi }\n"
                "ltl finishes { [] (g -> <> done) }", 1)
    verdicts(t, """bool done, g; chan c = [0] of { bit };
active proctype P() { bit x; g = 1; x = 1; c?_ }
active fair proctype Q() { c!0; done = true }
ltl finishes { [] (g -> <> done) }""", 1)


def check_local_steps_of_a_fair_process_are_still_merged(t):
    t.file("m.pml", "bool done; active [3] fair proctype P() { byte x; x++; x++; x++; done = x }" + FINISHES)
    plain, merged = (t.check("m.pml", "--claim", "finishes", *way)["states"]["stored"]
                     for way in (["--plan", "none"], ["--reduce", "merge"]))
    assert merged < plain / 4, (merged, plain)


def check_symmetry_is_used_and_the_report_says_why_por_is_not(t):
    text = """bool busy; active [3] %s proctype P() { do :: d_step { !busy -> busy = true }; works: busy = false od }
ltl all { forall (p in P) { [] <> P[p]@works } }"""
    verdicts(t, text % "fair", 1, ways=WAYS + [["--reduce", "symmetry"]])
    verdicts(t, text % "strongly fair", 0, ways=WAYS + [["--reduce", "symmetry"]])
    said = report(t, text % "strongly fair", "--claim", "all", "--plan-after", "1", "--engine", "explicit", status=0)
    assert "because of stated fairness (m.pml:1)" in said, said
    text = """byte n; active [3] fair proctype P() { d_step { n < 3 -> n++ }; do :: skip; skip od }
ltl all { <> (n == 3) }"""
    said = report(t, text, "--claim", "all", "--reduce", "symmetry", "--stats", status=0)
    assert "symmetry permutations of P[0] to P[2]" in said, said


def check_premises_add_to_the_conditions(t):
    text = "bool done, x; active fair proctype P() { do :: x = !x :: d_step { x -> done = true } od }\n"
    verdicts(t, text + "ltl p { ([] <> x -> [] <> done) -> <> done }", 0)
    verdicts(t, text + "ltl p { ([] <> x) -> <> done }", 1)


@large
def check_hundreds_of_conditions(t):
    for mark, blink, skipped, status in [("fair", 0, 999, 0), ("fair", 0, 250, 1), ("fair", 1, 999, 1),
                                         ("strongly fair", 1, 999, 0), ("strongly fair", 1, 250, 1)]:
        text = f"#define N 300\n#define SKIPPED {skipped}\n#define BLINK {blink}\n#define MARK {mark}\n{CHAIN}"
        verdicts(t, text, status, ways=WAYS[:3])
    busy = "byte x; active proctype P() { do :: any (i : 0 .. 199) %s x = i od }\nltl settles { <> [] (x != 7) }"
    for mark in "fair", "strongly fair":
        assert verdicts(t, busy % mark, 1, ways=WAYS[:3])["cycle"]["length"] >= 200


@large
def explicit_verdicts(t, text, status, reduce):
    """Under weak fairness, both as the model states it and as the option does."""
    way = ["--engine", "explicit", "--reduce", reduce, "--no-audit"]
    return [verdicts(t, text.replace("active", "active fair") + FINISHES, status, ways=[way]),
            verdicts(t, text + FINISHES, status, "--fairness", "weak", ways=[way])]


def check_a_process_outside_the_reduced_set_is_still_enabled(t):
    text = """bool on, done;
    active proctype P() { bit b; do :: b = 1; b = 0; on = !on od }
    active proctype Q() { done = true }"""
    answers = explicit_verdicts(t, text, 0, "por:always")
    assert answers[1]["reduced"]["alone"] > 0, answers[1]["reduced"]


def check_a_process_beyond_the_first_batch_is_still_enabled(t):
    """The events of the last process are fired first."""
    text = """short x; bool done;
    active proctype Q() { done = true }
    active proctype P() { do :: atomic { select (x : 1 .. 500); x = 0 } od }"""
    explicit_verdicts(t, text, 0, "none")


def check_a_process_is_disabled_only_during_a_rendezvous(t):
    text = """bool on, done; chan c = [0] of { bool };
    active proctype P() { do :: on = true; c!false od }
    active proctype R() { do :: c?on od }
    active proctype Q() { d_step { !on -> done = true } }"""
    explicit_verdicts(t, text, 1, "none")


def check_a_checkpoint_resumes(t):
    model = str(Path(t.source) / "tests" / "protocols" / "allocator.pml")
    for bug, status in ([], 0), (["-D", "BUG"], 1):
        words = [model, "-D", "C=4", *bug, "--claim", "obtains", "--plan", "none", "--force"]
        whole = t.check(*words, status=status)
        t.run("check", *words, "--checkpoint", f"{status}.ckpt,0.000001", "--max-visits", "5" if bug else "3000",
              status=3)
        resumed = t.check(*words, "--resume", f"{status}.ckpt", status=status)
        assert resumed["states"]["stored"] == whole["states"]["stored"] and resumed["fairness"] == "stated"


# ---- syntax ----

def check_the_words_are_not_reserved(t):
    t.run("check", t.file("m.pml", """chan fair = [1] of { bit }; bit x, strongly = 1;
active proctype P() { if :: fair !x :: strongly -> fair!1 fi; if :: unfair: skip fi; assert(len(fair) == 1) }"""))
    t.run("check", t.file("m.pml", "typedef fair { bit b }; fair f; inline unfair() { f.b = 1 }\n"
                                   "init { if :: unfair() fi; assert(f.b) }"))
    verdicts(t, "bool done; active proctype P() {\n if\n :: strongly\n fair\n done = true\n fi }" + FINISHES, 0)


def check_mistakes(t):
    for text, says in [
            ("init { if :: fair -> skip fi }", "undeclared name 'fair'"),
            ("init { if :: fair any (i : 0 .. 1) unfair skip fi }", "at most one mark"),
            ("init { if :: strongly skip fi }", "'fair' after 'strongly'"),
            ("init { atomic { skip; if :: fair skip fi } }", "within an atomic sequence"),
            ("init { d_step { if :: fair skip fi } }", "within an atomic sequence"),
            ("bit x; init { atomic { skip; skip } unless { if :: fair x fi } }", "within an atomic sequence"),
            ("init { if :: fair if :: unfair skip fi fi }", "opens a fair one"),
            ("fair active proctype P() { skip }", "comes after 'active'"),
            ("init { skip } never { do :: fair skip od }", "only the options of a process"),
            ("bit x; init { skip } initially { if :: fair x = 1 fi }", "only the options of a process")]:
        t.error("check", t.file("m.pml", text), says=says)


def check_options_that_conflict(t):
    t.file("m.pml", "bool done; active fair proctype P() { done = true }" + FINISHES)
    for words in ["--fairness", "weak"], ["--fairness", "none"], ["--fairness", "strong", "--unfair", "P"]:
        t.error("check", "m.pml", *words, says="the model states its own fairness (m.pml:1)")
    t.error("check", "m.pml", "--memory-model", "tso", says="do not apply under weak memory")
    t.error("check", "m.pml", "--cycles", "ndfs", says="cannot tell fair cycles from unfair ones")
    t.check("m.pml", "--cycles", "owcty")
    t.error("spin", "-a", "m.pml", status=1, says="Spin has no marks of fairness")


# ---- reports ----

def check_other_languages_are_advised_an_option(t):
    text = "byte x; process P { state a; init a; trans a -> a {}; }\n" \
           "process Q { state a, b; init a; trans a -> b { effect x = 1; }; } system async;"
    said = t.run("check", t.file("m.dve", text), "--ltl", "<> (x == 1)", status=1).stdout
    assert "this run is unfair: --fairness weak excludes it" in said, said


def check_a_proof_lists_its_conditions(t):
    said = t.run("check", str(Path(t.source) / "tests" / "protocols" / "allocator.pml")).stdout
    assert "fairness    weak: client at line 21; strong: allocator at line 29; nothing else need move\n" in said, said
    assert said.splitlines()[0].endswith(", under stated fairness"), said
    said = report(t, "bool done; active proctype P() { done = true }" + FINISHES, status=0)
    assert "fairness none is stated, but a run never stops while a process can move" in said, said
    assert "fairness" not in report(t, "active fair proctype P() { skip }", status=0)


def check_a_lasso_says_how_it_meets_them(t):
    said = report(t, BLINKS + "active proctype P() { do :: fair d_step { on -> done = true } od }" + FINISHES)
    assert "fair option of P[1] at m.pml:3: not taken, but disabled before step" in said, said
    assert "fair light[0]: taken in step 1" in said and "'strongly fair proctype P'" in said, said
    said = report(t, "bool done, x; active proctype P() { do :: fair x = false :: done = true od }" + FINISHES)
    assert "which changes nothing; give that a guard" in said, said
    assert "guarantee that the option at line 1 is taken in the end? If so, write ':: fair done = true'" in said, said


def check_a_stop_is_shown(t):
    said = report(t, "bool done; fair proctype P() { done = true } init { run P() }" + FINISHES)
    assert "(the run stops here)" in said and "deadlock" not in said.replace("deadlocks", ""), said
    assert "this run is unfair to init. Does the real system guarantee that it moves? If so, write 'fair init'" in said
    said = report(t, "bool done; active unfair proctype P() { done = true }" + FINISHES)
    assert "'unfair' permits that" in said and "If so" not in said, said


def check_advice_names_only_what_would_help(t):
    said = report(t, """bool done, other, ready;
active proctype idle() { other = true }
active proctype P() { end: do
  :: fair d_step { !ready -> ready = true }
  :: other = !other
  :: d_step { ready -> done = true }
  od }""" + FINISHES)
    assert "the option at line 6 is taken in the end? " \
        "If so, write ':: fair d_step { ready -> done = true }'" in said, said
    assert "unfair to" not in said and said.index("hint:") < said.index("the stated fairness permits"), said


def check_no_advice_within_a_d_step(t):
    said = report(t, """bool done, on;
active fair proctype P() { do
  :: d_step { on = false; if :: on -> done = true :: else fi }
  :: unfair d_step { on = true; if :: on -> done = true :: else fi }
  od }""" + FINISHES)
    assert "If so" not in said, said


def check_a_mark_that_is_never_enabled(t):
    text = "bool done; active fair proctype P() { if :: any (i : 0 .. 1) fair i > %d :: skip fi; done = true }"
    for least, warns in (0, False), (1, True):
        said = t.run("check", t.file("m.pml", (text % least).replace("i >", "i + done >") + FINISHES)).stderr
        assert said.count("this condition of fairness is never enabled") == warns, said


def check_an_edit_can_make_a_trail_unfair(t):
    text = BLINKS + "active %s proctype P() { d_step { on -> done = true } }" + FINISHES
    t.check(t.file("m.pml", text % "fair"), "--trail", "m.trail", status=1)
    t.file("m.pml", text % "strongly fair")
    done = t.run("trail", "m.pml", "m.trail", status=None)
    assert done.returncode != 0 and "fairness that the model states" in done.stdout + done.stderr, done


if __name__ == "__main__":
    sys.exit(main(globals()))
