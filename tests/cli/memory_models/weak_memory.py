#!/usr/bin/env python3
"""The command line, end to end: --memory-model and --find-fences. tests/weak/ compares the semantics with oracles.

    weak_memory.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import json
import re
import shlex
import sys
from pathlib import Path

from harness import large, main

TSO, PSO, RA = (["--memory-model", name] for name in ("tso", "pso", "ra"))
FENCE = "inline fence() { skip }\n"
# Store buffering: both threads can load 0 only if a load overtakes a store.
CROSSED = FENCE + """bit x, y, a, b, ended[2];
active proctype P() { x = 1; FIRST; a = y; ended[0] = 1 }
active proctype Q() { y = 1; SECOND; b = x; ended[1] = 1 }
"""
BOTH_ZERO = ["--invariant", "!(ended[0] && ended[1] && !a && !b)", "--ghost", "a,b,ended"]
MESSAGE = FENCE + """byte data; bit flag;
active proctype Writer() {
  data = 7;
  flag = 1
}
active proctype Reader() { flag; assert(data == 7) }
"""
# The counter is taken for memory because a guard reads it, and so its update for a locked instruction.
COUNTED = """bit flag[2]; byte tries, inside;
active [2] proctype P() {
  flag[_pid] = 1;
  tries++;
  if
  :: !flag[1 - _pid] && tries < 9 -> inside++; assert(inside == 1); inside--
  :: else
  fi
}
"""
# Under TSO, this lock lacks a fence. The total is taken for a ghost.
TOTAL = """bool want[2], turn; byte total;
proctype Adder(bit me) {
  want[me] = true;
  turn = me;
  !want[1 - me] || turn != me;

  total = total + 1;
  want[me] = false
}
init { atomic { run Adder(0); run Adder(1) }; _nr_pr == 1; assert(total == 2) }
"""
# The error needs all six stores in one buffer.
BURST = FENCE + """byte x, inside; bit y;
active proctype P() { byte i; do :: i < 6 -> i++; x = i :: else -> break od; if :: !y -> inside++ :: else fi }
active proctype Q() { y = 1; fence(); if :: !x -> inside++ :: else fi; assert(inside < 2) }
"""
IDLERS = "active [3] proctype Idler() { skip; skip }\n"
ENDLESS_STORES = """bit x;
active proctype Writer() { do :: x = 1; x = 0 od }
active proctype Reader() { do :: x -> skip :: else od }
"""


def crossed(t, first="skip", second="skip"):
    return t.file("m.pml", CROSSED.replace("FIRST", first).replace("SECOND", second))


def example(t, name):
    return t.file(name, (Path(t.source) / "models" / name).read_text())


def find(t, *words, status=0):
    return json.loads(t.run("check", "--find-fences", "--json", "-", *words, status=status).stdout)


def places(listed):
    return [place["place"] for place in listed]


# ---- verdicts -----------------------------------------------------------------------------


def check_each_model_allows_its_reorderings(t):
    t.file("message.pml", MESSAGE)
    for model, crossing, message in ((["--memory-model", "sc"], 0, 0), (TSO, 1, 0), (PSO, 1, 1), (RA, 1, 0)):
        t.check(crossed(t), *(BOTH_ZERO if crossing else BOTH_ZERO[:2]), *model, status=crossing)
        t.check("message.pml", *model, status=message)
    for model in (TSO, PSO, RA):
        t.check(crossed(t, "fence()", "fence()"), *BOTH_ZERO, *model)
        t.check(crossed(t, "fence()"), *BOTH_ZERO, *model, status=1)


def check_a_proof_names_the_model_and_what_it_leaves_out(t):
    example(t, "wakeup.pml")
    for model, says in ((TSO, "under TSO, so no proof for Arm"), (PSO, "under PSO, so no proof for Arm"),
                        (RA, "under strong release/acquire for every access, so no proof for C11 or Arm")):
        assert t.run("check", "wakeup.pml", "-D", "FENCED", "-q", *model).stdout.endswith(says + "\n")
    assert t.check("wakeup.pml")["memory_model"] is None


def check_buffers_grow_until_they_suffice(t):
    answer = t.check(t.file("m.pml", BURST), *TSO, status=1)
    assert answer["memory_model"]["buffer"] == 8 and answer["memory_model"]["without"] == "verified"
    answer = t.check("m.pml", *TSO, "--buffer", "5", status=3)
    assert answer["memory_model"]["bounded"] and answer["memory_model"]["buffer"] == 5
    t.check("m.pml", *TSO, "--buffer", "6", status=1)
    t.file("m.pml", BURST.replace("break od;", "break od; fence();"))
    assert t.check("m.pml", *TSO)["memory_model"]["buffer"] == 8
    assert t.check("m.pml", *TSO, "--buffer", "5", "--full-buffer", "stop", status=3)["error"] is None


def check_a_buffer_that_fills_is_never_a_proof(t):
    t.file("m.pml", ENDLESS_STORES)
    for model, says in ((TSO, "with buffers of up to 4 stores"), (PSO, "with buffers of up to 4 stores"),
                        ([*RA, "--full-buffer", "commit"], "while no process is more than 2 stores behind")):
        said = t.run("check", "m.pml", "-q", *model, status=3).stdout
        assert said.startswith(f"inconclusive: no error {says}, but no proof beyond that bound"), said
    for engine in ("explicit", "symbolic"):
        for full in ("commit", "stop"):
            t.check("m.pml", *TSO, "--buffer", "2", "--full-buffer", full, "--engine", engine, status=3)


@large
def check_a_full_buffer_hides_no_state_from_a_claim(t):
    """Each claim holds in every run, but fails if two stores arrive in one step."""
    for models, body, claim in (
            ((TSO, PSO), "do :: x = 1 - x od", "ltl p { [] <> x }"),
            ((TSO, PSO), "x = 1; x = 2; x = 3", "ltl p { !x U x == 1 }"),
            ((TSO,), "x = 1; y = 1; x = 2", "ltl p { !y W (x && !y) }"),
            ((TSO, PSO), "x = 1; atomic { x = 2; x = 3; x = 4 }", "ltl p { !x U x == 1 }"),
            ((TSO, PSO), "atomic { x = 1; x = 2; x = 3 }", "ltl p { !x U (x == 1 || x == 3) }"),
            ((TSO, PSO), "x = 1; x = 2; x = 3", "ltl p { !a[x] U x == 1 }"),
            ((TSO, PSO), "x = 1; x = 2; x = 3", "never { do :: x == 0 :: x == 2 -> break od }")):
        t.file("m.pml", "byte x, y, a[2];\nactive proctype P() { " + body + " }\n" + claim)
        for model in models:
            for engine in ("explicit", "symbolic"):
                answer = t.check("m.pml", *model, "--delayed", "x,y", "--buffer", "2", "--engine", engine, status=3)
                assert answer["memory_model"]["bounded"], answer
    t.file("m.pml", "bit x, done;\nactive proctype P() { do :: x = 1 - x od }\nactive proctype Q() { x; done = 1 }\n")
    t.check("m.pml", *TSO, "--buffer", "2", "--fairness", "strong", "--ltl", "<> done", status=3)


def check_errors_are_found_beyond_a_full_buffer(t):
    body = "atomic { x = 1; x = 2; x = 3 }"
    words = ["m.pml", *TSO, "--delayed", "x", "--buffer", "2", "--full-buffer", "commit"]
    # These runs are sequentially consistent, although one event fills the buffer.
    for sequence in (body, body.replace("}", "; fence() }")):
        t.file("m.pml", FENCE + "byte x; bit done;\nactive proctype P() { " + sequence + "; done = 1 }\n")
        for formula in ("[] !done", "<> [] !done", "!done W x == 1"):
            t.check(*words, "--ltl", formula, status=1)
    # Here the error needs a store that stays delayed.
    t.file("m.pml", "byte x; bit done;\nactive proctype P() { " + body + "; done = 1 }\n")
    t.check(*words, "--ltl", "[] (done -> x == 3)", status=1)
    t.check(*words, "--ltl", "[] <> x", "--invariant", "!done || x == 3", status=1)
    claims = t.check(*words, "--reachable", "done && x != 3", status=3)["claims"]
    assert [claim["verdict"] for claim in claims if claim["name"]] == ["verified"], claims


def check_an_invariant_is_checked_along_a_log_beyond_a_full_buffer(t):
    t.file("m.pml", 'byte x;\nactive proctype P() { x = 1; x = 2; x = 3; printf("a\\n") }\n')
    words = ["conform", "m.pml", t.file("m.log", "a\n"), *TSO, "--delayed", "x", "--buffer", "2"]
    t.run(*words, "--ltl", "[] (x < 9)")


def check_an_event_commits_only_its_own_stores_at_once(t):
    for body, formula in (("x = 1; atomic { x = 2; skip }", "!x U x == 1"),
                          ("x = 1; d_step { x = 2; x = 3 }", "!x U x == 1"),
                          ("x = 1; x = 2", "[] (x == 0 -> X (x != 2))")):
        t.file("m.pml", "byte x;\nactive proctype P() { " + body + " }\n")
        for model in (TSO, PSO):
            t.check("m.pml", *model, "--delayed", "x", "--ltl", formula)
    # The fence leaves the second store alone in the buffer.
    t.file("m.pml", FENCE + "byte x, y; bit done;\n"
                            "active proctype P() { x = 1; done = 1; atomic { skip; fence(); y = 1; y = 2 } }\n")
    t.check("m.pml", *TSO, "--delayed", "x,y", "--ltl", "[] (done && x && !y -> X !(y == 2))", status=1)
    # It skips no state: the first store arrives in a step of its own.
    t.check("m.pml", *TSO, "--delayed", "x,y", "--ltl", "[] (done && !x -> X !(y == 2))")


def check_stores_arrive_in_the_end(t):
    t.file("m.pml", "bit x, y;\nactive proctype P() { y = 1; x = 1 }\nactive proctype Q() { x == 1; y == 1 }\n")
    t.file("spin.pml", "bit x, seen;\nactive proctype P() { x = 1; do :: skip od }\n"
                       "active proctype Q() { x; seen = 1 }\n")
    for model in (TSO, PSO, RA):
        for engine in ("explicit", "symbolic"):
            fair = [*model, "--engine", engine, "--fairness", "weak"]
            t.check("m.pml", *fair, "--ltl", "[] <> (x == 1)")
            t.check("spin.pml", *fair, "--ltl", "<> seen")
        t.check("spin.pml", *model, "--ltl", "<> seen", status=1)


@large
def check_claims_keep_their_sequentially_consistent_counterexamples(t):
    rest = "byte x, y; bit ghost;\nactive proctype Q() { end: x + y == 3 }\n"
    for body, claim in (("x = 1; y = 1", "never { x == 0; x == 1 }"),
                        ("atomic { x = 1; y = 1 }", "ltl p { <> (x != y) }"),
                        ("d_step { x = 1; ghost = 1 }; y = 1", "ltl p { <> (ghost && !x) }"),
                        ("atomic { x = 1; y = 1; x == 2 }", "ltl p { <> (x != y) }"),
                        ("x = 1; { L: y = 1 }", "ltl p { <> (P@L && x == 0) }"),
                        ("x = 1; L: y = 1", "ltl p { <> (P@L && x == 0) }")):
        t.file("m.pml", rest + "active proctype P() { " + body + " }\n" + claim)
        for model in ([], TSO, PSO, RA):
            words = ["m.pml", *model, "--no-deadlock", "--trail", "m.trail"]
            if model == RA and claim.startswith("never"):
                t.error("check", *words, says="m.pml:4:9: error: --memory-model ra cannot treat never claim")
                continue
            for engine in ("explicit", "symbolic"):
                t.check(*words, "--engine", engine, status=1)


def check_a_receive_drains_the_buffer_and_a_child_has_its_parents_view(t):
    receiving = CROSSED.replace("FIRST", "c?_").replace("SECOND", "c?_")
    t.file("m.pml", "chan c = [2] of { bit };\n" + receiving + "init { c!0; c!0 }")
    for model in (TSO, PSO, RA):
        t.check("m.pml", *BOTH_ZERO, *model, "--strong", "c")
        t.check("m.pml", *BOTH_ZERO, *model, status=3)
    t.file("m.pml", "bit x, ghost;\nproctype Child() { assert(x) }\nactive proctype W() { x = 1; ghost = 1 }\n"
                    "active proctype Parent() { AWAITED; run Child() }\n")
    t.check("m.pml", *RA, "--ghost", "ghost", "-D", "AWAITED=x")
    t.check("m.pml", *RA, "--ghost", "ghost", "-D", "AWAITED=ghost", status=1)


def check_a_rendezvous_is_a_fence_for_both(t):
    t.file("m.pml", "byte x, y; chan v = [0] of { byte };\n"
                    "active proctype P() { byte r; x = 1; v!1; r = y; assert(r == 1) }\n"
                    "active proctype Q() { byte r; y = 1; v?r; r = x; assert(r == 1) }\n")
    for model in (TSO, PSO):
        for compiler in ("auto", "none"):
            t.check("m.pml", *model, "--compiler", compiler)


def check_a_model_that_fails_anyway_says_so_first(t):
    said = t.run("check", example(t, "lock.pml"), *TSO, status=1).stdout
    assert said.startswith("violated: the model also fails without weak memory; with it, assertion"), said
    assert t.check("lock.pml", *TSO, "--force", status=1)["memory_model"]["without"] == "violated"
    assert t.files() == ["lock.pml", "lock.trail"]


# ---- roles --------------------------------------------------------------------------------


def check_roles_are_inferred_listed_and_corrected(t):
    t.file("m.pml", "bit lock, flag; byte data, inside, own;\n"
                    "active [2] proctype P() { atomic { !lock -> lock = 1 }; inside++; assert(inside == 1);\n"
                    "  inside--; lock = 0 }\n"
                    "active proctype W() { own = 1; own; data = 7; flag = 1 }\n"
                    "active proctype R() { flag; assert(data == 7) }\n")
    found = t.check("m.pml", *TSO)["memory_model"]
    assert [found[role] for role in ("delayed", "ghost", "strong", "private")] == [
        ["lock", "flag", "data"], ["inside"], [], ["own"]], found
    assert [(step["statement"], step["line"], step["reason"]) for step in found["locked"]] == [
        ("lock = 1", 2, "exchange")] and not found["rests_on_guess"]
    said = t.run("check", "m.pml", *TSO).stdout
    assert "delayed     lock, flag, data\nghost       inside\nprivate     own\nlocked      lock = 1 (m.pml:2)" in said
    t.check("m.pml", *PSO, status=1)
    assert t.check("m.pml", *PSO, "--strong", "flag", "--ghost", "inside")["memory_model"]["strong"] == ["flag"]
    t.error("check", "m.pml", *TSO, "--ghost", "insde", says="did you mean 'inside'?")
    t.error("check", "m.pml", *TSO, "--ghost", "flag", "--strong", "flag", says="both name 'flag'")


def check_no_proof_rests_on_a_guess(t):
    said = t.run("check", t.file("m.pml", COUNTED), *TSO, "--junit", "j.xml", status=3).stdout
    for text in (said, (t.folder / "j.xml").read_text()):
        assert "(m.pml:4) is a locked instruction? If so, add --locked 4; if not, add --reading plain" in text, text
    assert "reordering: " in said and "reordering: " in t.run("trail", "m.pml", "m.trail").stdout
    assert t.check("m.pml", *TSO, status=3)["memory_model"]["guess_option"] == "--locked 4"
    assert t.run("check", "m.pml", *TSO, "--locked", "4", "-q").stderr == ""
    t.check("m.pml", *TSO, "--reading", "plain", status=1)
    answer = find(t, "m.pml", *TSO)
    assert len(answer["fences"]) == 1 and answer["fences_for_guesses"] == answer["fences"], answer
    assert not t.check("m.pml", *TSO, "--ghost", "tries", status=1)["memory_model"]["rests_on_guess"]


def answers(said):
    """The words of the commands for yes and for no."""
    return [shlex.split(command)[1:] for command in re.search(r"\?\nif so:  (.*)\nif not: (.*)\n", said).groups()]


def check_the_true_answers_find_a_broken_lock(t):
    question = "does the real program have the variable 'total' (my lock.pml:1)?"
    words = [t.file("my lock.pml", TOTAL), *TSO, "--buffer", "3"]
    said = t.run("check", *words, "--junit", "j.xml", status=3).stdout
    found = t.check(*words, status=3)
    assert found["memory_model"]["guesses"] == [{"question": question, "yes": "--delayed total", "no": "--ghost total"}]
    fences = t.run("check", *words, "--find-fences").stdout
    for text in said, json.dumps(found), (t.folder / "j.xml").read_text(), fences, t.run("info", *words).stdout:
        for line in re.findall(".*--ghost.*", text):
            assert "--delayed total" in line and "real program" in line or line.startswith("if not: "), line
        assert "--ghost" in text, text
    yes, no = answers(said)
    assert sorted(yes) == sorted(["check", *words, "--junit", "j.xml", "--delayed", "total"]), said
    t.run(*no)
    locked, plain = answers(t.run(*yes, status=3).stdout)
    assert locked[-2:] == ["--locked", "7"]
    t.run(*locked)
    t.run(*plain, status=1)


def check_denying_one_guess_does_not_confirm_another(t):
    """The plain reading of this model has no error."""
    t.file("m.pml", TOTAL.replace("init {", "byte n; active [2] proctype Other() { n++; n > 0 }\ninit {")
           .replace("_nr_pr == 1", "_nr_pr == 3"))
    listed = t.check("m.pml", *TSO, status=3)["memory_model"]["guesses"]
    assert [guess["yes"] for guess in listed if "n++" in guess["question"]] == ["--locked 10"], listed
    for guess in listed:
        denial = guess["no" if guess["yes"].startswith("--locked") else "yes"]
        assert t.check("m.pml", *TSO, *denial.split(), status=None)["verdict"] != "verified", guess


def check_a_question_names_all_that_its_option_locks(t):
    t.file("m.pml", "byte a, b; active [2] proctype P() { a++; b++; a + b > 0 }")
    guess, = t.check("m.pml", *TSO)["memory_model"]["guesses"]
    assert "'a++' (m.pml:1) is a locked instruction and that 'b++'" in guess["question"], guess
    t.file("m.pml", "byte total, done; active [2] proctype P() { total = total + 1; done++ }\n"
           "active proctype M() { done == 2; assert(total == 2) }")
    guess = t.check("m.pml", *TSO, status=3)["memory_model"]["guesses"][-1]
    assert guess["yes"] == "--locked 1" and "'total = total + 1'" in guess["question"], guess


def guesses(t, text, *words):
    found = t.check(t.file("m.pml", text), *words, "--locked", "all")["memory_model"]
    return {step["reason"] for step in found["locked"]} - {"exchange"}


def check_init_as_a_thread_is_a_guess(t):
    reader = "byte data; bit flag, go;\nproctype R() { go = 1; flag; assert(data == 7) }\n"
    for body in ("run R(); data = 7; flag = 1", "atomic { run R(); go; data = 7; flag = 1 }"):
        t.file("m.pml", reader + "init { " + body + " }")
        assert t.check("m.pml", *PSO, status=3)["memory_model"]["guess_option"] == "--locked init"
        t.check("m.pml", *PSO, "--locked", "init")
    t.check(t.file("m.pml", reader + "init { byte i; atomic { run R(); i == 0; data = 7; flag = 1 } }"), *PSO)


def check_a_fence_in_the_sequence_of_its_store_is_a_guess(t):
    for body, model, wanted in (("flag = 1; fence()", PSO, {"fence"}), ("flag = 1; fence()", RA, {"fence"}),
                                ("flag = 1; fence()", TSO, set()), ("fence(); flag = 1", PSO, set())):
        assert guesses(t, MESSAGE.replace("flag = 1", "atomic { " + body + " }"), *model) == wanted, (body, model)
        t.check("m.pml", *model, status=3 if wanted and model == PSO else 0)


def check_an_exchange_by_the_only_writer_is_a_fence_under_tso(t):
    text = """bit flag[2]; byte inside;
active [2] proctype P() {
  byte me = _pid;
  atomic { !flag[me] -> flag[me] = 1 };
  if :: !flag[1 - me] -> inside++; assert(inside == 1) :: else fi
}
"""
    for index in ("[me]", "[_pid]"):
        t.check(t.file("m.pml", text.replace("[me]", index)), *TSO)


def check_only_a_clear_exchange_is_a_sure_lock(t):
    text = "byte lock, other;\nactive [2] proctype P() { byte r; atomic { STEP }; AFTER }\n"
    for step, after, wanted in (("!lock -> lock = 1", "lock = 0", set()), ("r = lock; lock = 1", "lock = 0", set()),
                                ("lock = 1; r = lock", "lock = 0", {"sequence"}),
                                ("!lock -> lock = 1; other = 1", "lock = 0; r = other", {"sequence"}),
                                ("lock < 5 -> lock++", "skip", set())):
        assert guesses(t, text.replace("STEP", step).replace("AFTER", after), *TSO) == wanted, step


def check_a_role_without_effect_warns_and_channels_are_listed_as_fences(t):
    t.file("m.pml", "bit x, y; chan log = [2] of { bit };\nactive [2] proctype P() { x = 1; log!y; x }\n")
    t.error("check", "m.pml", *TSO, "--delayed", "log,y", says="--delayed log has no effect: messages are never")
    done = t.run("check", "m.pml", *TSO, "--delayed", "y")
    assert "--delayed y has no effect: no process but init stores it" in done.stderr
    assert "fence(); and every send and receive\n" in done.stdout


def check_a_barrier_and_a_lock_are_named(t):
    for barrier in ("inline mb() { skip }\n", "#define mb() skip\n"):
        t.file("m.pml", barrier + CROSSED.replace("FIRST", "mb()").replace("SECOND", "mb()"))
        t.check("m.pml", *TSO, *BOTH_ZERO, status=1)
        t.check("m.pml", *TSO, *BOTH_ZERO, "--barrier", "mb")
    t.check(crossed(t), *TSO, *BOTH_ZERO, "--locked", "3,4")
    t.error("check", "m.pml", *TSO, "--locked", "1", says="no store to memory")
    t.error("check", "m.pml", *TSO, "--barrier", "mb", says="mb")


def check_merged_values_prove_but_find_no_error(t):
    merged = [*RA, "--full-buffer", "merge", "--buffer", "1"]
    t.check(t.file("m.pml", ENDLESS_STORES), *merged)
    text = "byte x; bit done;\nactive proctype P() { x = 1; x = 2; x = 3; done = 1 }\n"
    t.file("m.pml", text + "active proctype Q() { done; assert(x != 0) }")
    assert "only with merged old values" in t.run("check", "m.pml", *merged, "--ghost", "done", status=3).stdout
    for engine in ("explicit", "symbolic"):
        t.check("m.pml", *RA, "--ghost", "done", "--engine", engine, status=1)
    t.error("check", "m.pml", *merged, "--fairness", "strong", "--ltl", "<> done", says="without strong fairness")


def check_one_merged_value_does_not_serve_two_loads(t):
    t.file("m.pml", FENCE + """byte x, z;
active proctype P() { x = 1; fence(); x = 2; x = 3; z = 1 }
active proctype Q() { byte r, s; z = 2; atomic { r = x; fence(); s = x }; timeout; assert(z != 2 || r || s != 1) }""")
    t.check("m.pml", *RA, "--full-buffer", "merge", "--buffer", "1", status=3)
    t.check("m.pml", *RA, status=1)
    t.file("m.pml", FENCE + """byte x, z, a;
active proctype P() { x = 1; z = 1; z = 2; z = 3; a = 1 }
active proctype Q() { a = 2; end: z == 1; fence() }
active proctype R() { byte r, s; atomic { r = x; fence(); s = x }; timeout; assert(a != 2 || r || s != 1) }""")
    t.check("m.pml", *RA, status=1)


def check_merging_does_not_release_a_view_too_early(t):
    t.file("m.pml", """byte x, f; chan c = [1] of { bit }; chan d = [1] of { bit };
active proctype P() { x = 1; f = 1; f = 2; f = 3; f = 4; e: skip }
active proctype Q() { byte r; end: P@e; r = f; if :: r == 1 -> c!1; e: skip :: else fi }
active proctype R() { byte r; skip; end: Q@e; atomic { d!1; c?_; r = x }; end2: r == 1; e: skip }
active proctype S() { end: R@e; d?_; assert(x == 1) }""")
    t.check("m.pml", *RA, "--reading", "plain", status=1)


def check_a_resumed_proof_tests_its_guesses(t):
    words = [t.file("m.pml", COUNTED + IDLERS), *TSO, "--plan", "none"]
    t.check(*words, "--checkpoint", "c,0.000001", "--max-visits", "100", status=3)
    said = t.run("check", "m.pml", "--resume", "c", status=3).stdout
    assert answers(said)[1] == ["check", "m.pml", "--plan", "none", *TSO, "--reading", "plain"], said
    assert t.check("m.pml", "--resume", "c", status=3)["memory_model"]["guess_option"] == "--locked 4"


def check_buffers_grow_after_resuming(t):
    words = [t.file("m.pml", BURST + IDLERS), *TSO, "--plan", "none"]
    t.check(*words, "--checkpoint", "c,0.000001", "--max-visits", "100", status=3)
    assert t.check("m.pml", "--resume", "c", status=1)["memory_model"]["buffer"] == 8
    t.check(*words, "--buffer", "4", "--checkpoint", "d,0.000001", "--max-visits", "100", status=3)
    assert t.check("m.pml", "--resume", "d", status=3)["memory_model"]["bounded"]


def check_a_plain_access_beside_an_exchange_is_no_fence(t):
    for step, status in (("l[0] == 0 -> l[0] = 1", 0), ("if :: l[0] :: else -> l[0] = 1 fi", 0),
                         ("if :: i && l[0] == 0 -> l[0] = 1 :: else fi", 1), ("(!i || l[0] == 0) -> l[0] = 1", 1),
                         ("if :: r = l[0] :: l[0]++ fi", 1), ("r = l[0]; if :: !l[0] -> l[0] = 1 :: l[0] fi", 0),
                         ("if :: !i -> r = l[0] :: else -> l[0]++ fi", 1),
                         ("r = l[i]; if :: !i -> i++ :: else fi; l[i] = 1", 1)):
        text = CROSSED.replace("FIRST", "byte i, r; atomic { " + step + " }").replace("SECOND", "fence()")
        t.check(t.file("m.pml", "byte l[2];\n" + text), *TSO, *BOTH_ZERO, "--delayed", "l", status=status)


def check_a_conditional_expression_is_a_compare_and_swap(t):
    for step in "l[i] = (l[i] == 9 -> 1 : l[i])", "r = l[i]; l[i] = (r != 9 -> r : 1)":
        text = "byte l[2];\n" + re.sub("FIRST|SECOND", "byte i, r; d_step { " + step + " }", CROSSED)
        t.check(t.file("m.pml", text), *RA, *BOTH_ZERO, "--delayed", "l", status=1)
        t.check("m.pml", *TSO, *BOTH_ZERO, "--delayed", "l")
    t.file("m.pml", "byte l[2]; active [2] proctype P() { byte i = 2; atomic { l[i] = (l[0] -> 1 : l[i]) } }")
    t.check("m.pml", *RA, status=1)


def check_a_failing_compare_and_swap_is_a_load_however_it_is_spelled(t):
    text = """int x, y, n, m; byte a = 9, b = 9;
inline cas(v, k) { STEP }
active proctype P() { byte r, s; x = 1; cas(y, n); a = r }
active proctype Q() { byte r, s; y = 1; cas(x, m); b = r }
active proctype M() { a != 9 && b != 9; assert(a || b); n = m; m = n }
"""
    for step, words, status in (
            ("atomic { r = v; s = (r == 1 -> 2 : r); v = s }", [], 1),
            ("atomic { r = v; if :: r == 1 -> v = 2 :: else -> v = r fi }", [], 1),
            ("d_step { r = v; v = (r == 1 -> 2 : (r == 3 -> 4 : v)) }", [], 1),
            ("atomic { if :: v == 1 -> v = 2; r = 1 :: else -> k++ fi }", [], 3),
            ("atomic { if :: s == 0 && v == 1 -> v = 2; r = 1 :: else fi }", ["--locked", "2"], 1),
            ("v = (v == 1 -> 2 : v); r = v", ["--locked", "2"], 1),
            ("atomic { r = v; v = 2 }", [], 0)):
        t.check(t.file("m.pml", text.replace("STEP", step)), *RA, *words, status=status)


def check_only_the_exchange_in_a_sequence_is_a_fence(t):
    text = "byte z, e[2];\n" + CROSSED.replace("SECOND", "fence(); z = 0; e[1] = e[0]")
    for step, status in (("z == 0 -> z = 1; x = 1; z = 0", 3), ("z++; x = 1; r = z", 3), ("x = 1; e[0]++", 3),
                         ("x = 1; e[1]++; r = z", 0), ("x = 1; z++; r = z", 0)):
        t.file("m.pml", text.replace("x = 1; FIRST", "byte r; atomic { " + step + " }"))
        t.check("m.pml", *TSO, *BOTH_ZERO, status=status)


def check_a_swap_of_equal_values_is_a_store(t):
    text = "byte l;\n" + re.sub("FIRST|SECOND", "byte r, s; atomic { r = 0; s = l; l = r; r = s }", CROSSED)
    t.check(t.file("m.pml", text), *RA, *BOTH_ZERO)


def check_stores_before_an_exchange_arrive_one_by_one(t):
    t.file("m.pml", """byte ready, data, n;
active proctype P() { atomic { ready = 1; data = 1; n++ } }
active proctype Q() { byte r; ready; assert(data); atomic { r = n; n-- } }""")
    assert t.check("m.pml", *TSO, status=3)["memory_model"]["guess_option"] == "--locked 2"
    t.check("m.pml", *TSO, "--locked", "2")


def check_a_later_fence_of_a_sequence_does_not_order_its_load(t):
    text = "byte z;\n" + CROSSED.replace("SECOND", "fence(); z = 0; z < 9")
    for step, status in (("atomic { x = 1; r = y; fence() }", 3), ("x = 1; d_step { r = y; fence() }", 3),
                         ("x = 1; atomic { r = y; z++ }", 3), ("atomic { x = 1; fence(); r = y; fence() }", 0)):
        t.file("m.pml", text.replace("x = 1; FIRST; a = y", f"bit r; {step}; a = r"))
        t.check("m.pml", *TSO, *BOTH_ZERO, status=status)
        t.check("m.pml", *TSO, *BOTH_ZERO, "--locked", "4")


def check_what_else_a_late_fence_could_hide(t):
    text = "chan q = [1] of { bit };\n" + CROSSED.replace("SECOND", "q!1; fence()")
    for step, models in (("r = len(q); fence()", (TSO, PSO, RA)), ("if :: q?r :: else fi; fence()", (TSO, PSO, RA)),
                         ("r = y; x = x | 1", (TSO, PSO))):
        t.file("m.pml", text.replace("FIRST; a = y", "bit r; atomic { " + step + " }; a = r")
               .replace("ended[1] = 1", "ended[1] = 1; x = 1"))
        for model in models:
            t.check("m.pml", *model, *BOTH_ZERO, status=3)
    t.file("m.pml", FENCE + "bit y; active [2] proctype P() { !y; atomic { y = 1; fence(); y = 0; fence() } }")
    t.check("m.pml", *TSO, "--invariant", "!y", status=3)


def check_a_late_fence_is_no_release(t):
    for step, wait in ("q!1; fence()", "q?1"), ("y = 1; x++", "y"):
        t.file("m.pml", FENCE + f"""byte x, y; chan q = [1] of {{ bit }};
active proctype P() {{ x = 1; atomic {{ {step} }} }}
active proctype Q() {{ byte r; {wait}; r = x; assert(r); x = 5 }}""")
        assert t.check("m.pml", *PSO, status=3)["memory_model"]["guess_option"] == "--locked 3"


def check_a_send_on_an_unknown_channel_is_no_sure_fence(t):
    t.file("m.pml", """bit x; chan q = [1] of { bit }; chan z = [0] of { bit };
proctype W(chan c) { x = 1; c!1 }
active proctype R() { run W(q); q?1; assert(x) }""")
    said = t.run("check", "m.pml", *TSO, "-q", status=3).stdout
    assert "--locked 2,3 would state them, but is right only if" in said and "--reading weak checks" in said, said
    t.check("m.pml", *TSO, "--locked", "2")


def check_the_exchange_of_a_doubted_ghost_is_coherent(t):
    t.file("m.pml", """byte x; active proctype P() { x = 1; atomic { x++ }; assert(x >= 2) }
active proctype Q() { atomic { x++ } }""")
    t.check("m.pml", *TSO)
    t.file("m.pml", """byte x, y; active proctype P() { x = 1; atomic { y = 1; x++ } }
active proctype Q() { assert(!y || x); x = 5 }""")
    t.check("m.pml", *PSO, status=3)


def check_a_doubted_ghost_is_as_weak_as_memory(t):
    locked = "atomic { !f -> f = 1 }; atomic { c++; assert(c == 1); c = 0 }; f = 0"
    for declared, first, second in (("c", locked, locked), ("c = 9, a[2]", "c = 1; f = 1", "f; c = a[c]"),
                                    ("c[2]", "atomic { c[0]++; f = 1 }", "c[1]++; f; assert(c[0] == 1)")):
        t.file("m.pml", f"byte f, {declared}; active proctype P() {{ {first} }} active proctype Q() {{ {second} }}")
        t.check("m.pml", *PSO, "--delayed", "c", "--reading", "plain", status=1)
        assert t.check("m.pml", *PSO, status=3)["memory_model"]["guess_option"] == "--ghost c"


def check_an_exchange_skips_no_value_of_its_variable(t):
    other = "\nactive proctype Q() { byte r; r = y; r = x; assert(r != 3); end: r == 9; x = 7 }"
    for model in TSO, PSO:
        t.check(t.file("m.pml", "byte x, y; active proctype P() { atomic { x = 3; x++ } }" + other), *model, status=3)
        t.file("m.pml", "byte x, y; active proctype P() { x = 1; atomic { y = 1; x++ } }" + other)
        t.check("m.pml", *model, "--ltl", "(x == 0) W (x == 1)")


def check_an_interrupted_d_step_stays_deterministic(t):
    t.file("m.pml", """byte x, y, l;
active [2] proctype P() { d_step { x = 1; y = 1; if :: l < 5 -> l++ :: l < 9 -> l++; assert(false) fi }; x && y }""")
    t.check("m.pml", *TSO)


def check_an_interrupted_sequence_goes_on_under_fairness(t):
    t.file("m.pml", FENCE + """bit x, y, done;
active proctype P() { atomic { x = 1; y = 1; fence() }; done = 1 }
active proctype Q() { do :: x + y + done < 9 od }""")
    for model in TSO, RA:
        for engine in "explicit", "symbolic":
            t.check("m.pml", *model, "--ltl", "<> done", "--fairness", "weak", "--engine", engine)


def check_a_test_acquires_only_from_its_own_channel_or_variable(t):
    head = "chan c = [1] of { bit }; bit stop;\n"
    for test, store in ("empty(c)", "c!1"), ("!stop", "stop = 1"):
        t.file("m.pml", FENCE + head + f"""byte x, y;
active proctype P() {{ x = 1; fence(); y = 1 }}
active proctype Q() {{ byte r; y = 2; {test}; r = x; timeout; assert(r || y == 1); {store} }}""")
        t.check("m.pml", *RA, "--strong", "c,stop", status=1)
    for store, test in ("c!1", "nempty(c)"), ("stop = 1", "stop"):
        t.file("m.pml", head + MESSAGE.replace("flag = 1", store).replace("{ flag;", "{ " + test + ";"))
        t.check("m.pml", *RA, "--strong", "c,stop")


def check_a_channel_is_selected_before_its_operation(t):
    text = CROSSED.replace("FIRST", "byte r; q[0]!1; q[r]?r").replace("SECOND", "byte r = 1; q[1]!0; q[r]?r")
    t.check(t.file("m.pml", "chan q[2] = [1] of { byte };\n" + text), *RA, *BOTH_ZERO, status=3)
    t.check(t.file("m.pml", """byte i, d; chan c[2] = [1] of { bit };
active proctype P() { d = 1; i = 1; c[0]!1 }
active proctype Q() { end: nempty(c[i]); assert(d) }"""), *RA)


def check_a_channel_that_a_test_selects_passes_on_the_view(t):
    text = """byte d; chan c[2] = [2] of { byte };
active proctype P() { FIRST; if :: c[len(c[0])]!1 :: else -> assert(false) fi; d = 1 }
active proctype Q() { TEST; assert(d) }"""
    for test in "nempty(c[0])", "c[1 - len(c[0])]?1":
        for first, status in ("d = 1", 0), ("skip", 1):
            t.check(t.file("m.pml", text.replace("TEST", test).replace("FIRST", first)), *RA, status=status)
    t.file("m.pml", text.replace("TEST", "nempty(c[0])").replace("FIRST", "chan u[2]; u[len(c[0])]!1"))
    assert "not initialised" in t.run("check", "m.pml", *RA, status=1).stdout


def check_stores_within_an_exchange_stay_delayed(t):
    text = """byte next, key[2], link[2];
active [2] proctype P() {
  byte n; atomic { n = next; key[n] = 1; link[n] = 1; next++ }; next == 2; n = OK; assert(n) }"""
    t.check(t.file("m.pml", text.replace("OK", "key[n] && link[n]")), *TSO)
    t.check(t.file("m.pml", text.replace("OK", "key[1 - n] && link[n]")), *TSO, status=3)


def check_a_sequence_that_waits_is_no_exchange(t):
    text = CROSSED.replace("x = 1; FIRST", "atomic { !x; go; x = 1 }").replace("y = 1; SECOND", "go++; y = 1; fence()")
    t.check(t.file("m.pml", "bit go;\n" + text.replace("b = x", "b = x; ended[0]; x = 0")), *TSO, *BOTH_ZERO, status=3)
    t.file("m.pml", "bit h, a; active proctype P() { atomic { !h; a = 1; h = 1 } } init { h; assert(a) }")
    t.check("m.pml", *TSO, "--reading", "plain")


def check_only_a_wait_before_its_store_ends_an_exchange(t):
    t.check(t.file("m.pml", """byte waiting, count, wake;
active proctype P() { waiting = 1; atomic { if :: count == 0 -> wake :: else fi; count-- } }
active proctype Q() { atomic { count++ }; if :: waiting -> wake = 1 :: else fi }"""), *TSO, status=3)
    t.check(t.file("m.pml", "byte h; active [2] proctype P() { byte r; atomic { r = h; h = r + 1; h == 2 } }"), *TSO)


def check_a_write_back_of_an_old_value_is_no_store(t):
    t.file("m.pml", """byte x; active proctype P() { x = 1; assert(x == 1) }
active proctype Q() { byte r; atomic { r = x; x = (r == 9 -> 2 : r) } }""")
    t.check("m.pml", *RA)


def check_a_doubted_ghost_orders_nothing(t):
    t.file("m.pml", """byte x, n;
active proctype P() { x++; atomic { n++ } }
active proctype Q() { atomic { n++; assert(n == 1 || x == 1) }; x++ }""")
    for model in TSO, RA:
        assert t.check("m.pml", *model, status=3)["memory_model"]["guess_option"] == "--ghost x"


def check_a_process_is_joined_although_its_slot_was_used_again(t):
    text = "bit x[2]; proctype P(bit i) { x[i] = 1 }\ninit { run P(0); run P(1); _nr_pr == 1; assert(x[0] && x[1]) }"
    t.check(t.file("m.pml", text), *RA)
    t.check(t.file("m.pml", text.replace("== 1", "<= 2")), *RA, status=1)


def check_an_update_in_a_sequence_is_an_exchange(t):
    text = "byte n; active [2] proctype P() { bit a; atomic { (a || n < 9) -> n++ }; n == 2 }"
    t.check(t.file("m.pml", text), *TSO)


def check_any_store_of_a_sequence_can_be_blamed(t):
    text = COUNTED.replace("tries++", "atomic { if :: tries > 8 -> tries = 0\n  :: else fi;\n  spare = 1 }")
    text = "bit spare;\n" + text.replace("tries > 8", "spare > 8").replace("spare = 1", "tries = 1")
    done = t.run("check", t.file("m.pml", text + "active proctype R() { spare = 1 }"), *TSO, status=3)
    assert "'tries = 1' (m.pml:7) is part of a locked instruction? If so, add --locked 5;" in done.stdout, done.stdout


def check_elements_that_only_their_process_sees_are_not_delayed(t):
    text = "bit own[2]; active [2] proctype P() { do :: own[_pid] = 1; own[READ]; own[_pid] = 0 od }"
    words = [*TSO, "--reading", "plain", "--buffer", "1", "--no-deadlock"]
    t.check(t.file("m.pml", text.replace("READ", "_pid")), *words)
    t.check("m.pml", *words, "--invariant", "own[0] + own[1] < 3", status=3)
    t.check(t.file("m.pml", text.replace("READ", "0")), *words, status=3)


def check_a_payload_may_be_updated(t):
    t.check(t.file("m.pml", MESSAGE.replace("data = 7", "data = data + 7")), *PSO, status=1)


# ---- refusals -----------------------------------------------------------------------------

OTHER = "\nactive proctype Q() { x }\n"
REFUSED = [
    (TSO, "bit x;\nactive proctype P() { x = 1; _last == 0 }", "_last"),
    (TSO, "bit x;\nactive proctype P() { x = 1; enabled(1) }", "enabled()"),
    (TSO, "bit x;\nactive proctype P() provided (!x) { x = 1 }", "'provided'"),
    (TSO, "bit x;\nactive D_proctype P() { x = 1 }", "D_proctype"),
    (TSO, "bit x;\nactive proctype P() { x = 1; c_code { now.x = 0; } }", "embedded C"),
    (TSO, "bit x;\nactive proctype P() { x = 1; { skip; skip } unless { !x } }", "unless"),
    (TSO, "bit x; active proctype R() { bit r; skip }\nactive proctype P() { x = R[0]:r }", "remote reference"),
    (TSO, "bit x; chan c = [0] of { bit }; active proctype R() { c?_ }\n"
          "active proctype P() { x = 1; if :: c!1 :: else fi }", "rendezvous beside 'else'"),
    (RA, "bit x; chan c = [0] of { bit }; active proctype R() { c?_ }\n"
         "active proctype P() { x = 1; c!1 }", "cannot treat a rendezvous"),
    (TSO, "bit x; chan c = [1] of { bit }; active proctype R() { skip }\n"
          "chan d; active [2] proctype P() { d = c; d!1 }", "--strong d"),
    (TSO, "bit x; proctype P() { x = 1 }\ninit priority 2 { run P() priority 1; x }", "different priorities"),
    (RA, "bit x;\nbit a[49]; active [2] proctype P() { a[_pid] = 1; a[0] }", "more than 48"),
    (TSO, "bit x;\nbit a[257]; active [2] proctype P() { a[_pid] = 1; a[0] }", "more than 256"),
]


def check_what_the_pass_cannot_treat_is_refused_at_its_line(t):
    for model, text, says in REFUSED:
        done = t.error("check", t.file("m.pml", text + OTHER), *model, says=says)
        assert re.search(r"(?m)^m\.pml:2:\d+: error:", done.stderr), (text, done.stderr)
    t.file("m.pml", "bit x;\nactive [2] proctype P() priority 2 { x = 1 }" + OTHER)
    t.error("check", "m.pml", *TSO, says="different priorities")
    t.error("check", t.file("m.pml", "bit x;\nactive [17] proctype P() { x = 1; x }\n"), *RA, says="at most 16")


def check_misplaced_options_are_refused(t):
    t.file("m.dve", "process P { state a; init a; }\nsystem async;\n")
    t.error("check", "m.dve", *TSO, says="has no effect in models of the language dve")
    example(t, "peterson.pml")
    for words in (["--find-fences"], ["--fence", "21"], ["--ghost", "inside"], ["--buffer", "2"]):
        t.error("check", "peterson.pml", *words, says="--memory-model")
    t.error("check", "peterson.pml", *TSO, "--fence", "22", says="the places are 20, 21, 29")
    t.error("check", "peterson.pml", *TSO, "--no-fence", "21", says="no call of fence()")
    t.error("check", "peterson.pml", *TSO, "--buffer", "65", says="64")
    t.error("check", "peterson.pml", *TSO, "--find-fences", "--checkpoint", "c", says="--find-fences")
    t.error("check", "peterson.pml", "peterson.pml", *TSO, "--find-fences", says="--find-fences")


# ---- counterexamples ----------------------------------------------------------------------


def check_the_counterexample_marks_delays_commits_and_old_values(t):
    t.file("m.pml", MESSAGE)
    answer = t.check("m.pml", *PSO, status=1)
    marks = [(mark["kind"], mark["name"], mark["value"])
             for step in answer["counterexample"]["steps"] for mark in step["memory"]]
    assert marks == [("delayed", "data", 7), ("delayed", "flag", 1), ("committed", "flag", 1), ("old", "data", 0)]
    sentence = answer["memory_model"]["reordering"]
    assert sentence == ("the store 'data = 7' of Writer[0] (m.pml:4, step 1) had not arrived when Reader[1] loaded "
                        "data (m.pml:7, step 5)"), sentence
    shown = t.run("trail", "m.pml", "m.trail").stdout
    t.run("trail", "m.pml", "m.trail", "--html", "m.html")
    page = (t.folder / "m.html").read_text()
    for says in ("delayed: data = 7 waits in the store buffer", "committed: flag = 1 reaches memory",
                 "old value: data is 0 here; the 7 of Writer[0] has not arrived", "had not arrived when Reader[1]"):
        assert says in shown and says in page, says
    assert not re.search(r"_order|_phase|store0|\.delayed", shown), shown


def check_trails_replay_under_every_model_and_after_an_edit(t):
    for model, store in ((TSO, "turn = 1 - _pid"), (PSO, "turn = 1 - _pid"), (RA, "flag[_pid] = true")):
        text = (Path(t.source) / "models/peterson.pml").read_text()
        words = [t.file("m.pml", text), *model, "--fence", "20", "-q", "--trail", "m.trail"]
        first = t.run("check", *words, status=1).stdout
        assert t.run("trail", "m.pml", "m.trail").stdout.startswith(first)
        t.file("m.pml", text.replace("only for the assertion", "a ghost"))
        assert f"reordering: the store '{store}'" in t.run("trail", "m.pml", "m.trail").stdout


def check_each_trail_of_several_properties_replays(t):
    t.file("m.pml", "byte x, y;\nactive proctype P() { atomic { x = 1; y = 1 }; { L: x = 2 } }\n"
                    "active proctype Q() { y == 1; x == 0 }\n")
    words = ["--ltl", "[] <> (x == 0)", "--ltl", "[] (P@L -> x == 0)", "--ltl", "X (y == 0)", "--reachable", "x == 2"]
    answer = t.check("m.pml", *TSO, "--fence", "all", "--property", "safety", *words, status=1)
    trails = {claim["trail"] for claim in answer["claims"]} - {None}
    assert len(trails) >= 4, answer["claims"]
    for trail in trails:
        assert "changed" not in t.run("trail", "m.pml", trail).stderr


# ---- the other commands -------------------------------------------------------------------


def check_the_other_commands_take_the_option(t):
    example(t, "wakeup.pml")
    assert "4 checks" in t.run("test", "wakeup.pml").stdout
    run = json.loads(t.run("sim", "wakeup.pml", *TSO, "-D", "FENCED", "--seed", "1", "--json", "-").stdout)
    assert sum(mark["kind"] == "committed" for step in run["run"]["steps"] for mark in step["memory"]) == 2
    sizes = [json.loads(t.run("info", "wakeup.pml", *more, "--json", "-").stdout)["packed_bits"] for more in ([], TSO)]
    assert sizes[0] < sizes[1]
    assert "commit work" in t.run("graph", "wakeup.pml", *TSO).stdout
    text = (t.folder / "wakeup.pml").read_text()
    assert t.run("check", "/dev/stdin", *RA, "-q", "--trail", "s.trail", give=text, status=1).stdout.startswith(
        "violated: invalid end state")


def check_mutate_notices_a_removed_fence(t):
    t.file("m.pml", re.sub(r"(?m)^ \* cairn test.*\n", "", (Path(t.source) / "models/wakeup.pml").read_text()))
    for model, result in (([], "no-effect"), (TSO, "noticed")):
        answer = json.loads(t.run("mutate", "m.pml", "-D", "FENCED", *model, "--json", "-", status=None).stdout)
        results = [m["result"] for m in answer["mutants"] if m["kind"] == "remove" and "fence()" in m["before"]]
        assert results == [result] * 2, answer


def check_conform_explains_a_log_that_only_weak_memory_gives(t):
    t.file("m.pml", 'bit x, y;\nactive proctype P() { bit r; x = 1; r = y; printf("p %d\\n", r) }\n'
                    'active proctype Q() { bit r; y = 1; r = x; printf("q %d\\n", r) }\n')
    t.file("log", "p 0\nq 0\n")
    t.run("conform", "m.pml", "log", status=1)
    t.run("conform", "m.pml", "log", *TSO, "--delayed", "x,y")


def check_a_checkpoint_resumes_its_pass(t):
    words = [example(t, "peterson.pml"), *TSO, "-D", "FENCED", "--plan", "none"]
    whole = t.check(*words)
    t.check(*words, "--checkpoint", "c,0.000001", "--max-visits", "50", status=3)
    resumed = t.check("peterson.pml", "--resume", "c")
    assert resumed["states"]["stored"] == whole["states"]["stored"]
    assert resumed["memory_model"] == whole["memory_model"]


# ---- fences -------------------------------------------------------------------------------


@large
def check_the_fences_suffice_and_none_can_go(t):
    for name, model, wanted, status in (("peterson.pml", TSO, ["21"], 0), ("peterson.pml", PSO, ["20", "21"], 0),
                                        ("peterson.pml", RA, ["20", "21"], 0), ("wakeup.pml", RA, ["18", "30"], 0)):
        model = model + ["--ghost", "inside"] * (model == PSO)
        answer = find(t, example(t, name), *model, status=status)
        assert places(answer["fences"]) == wanted and answer["doubtful_fences"] == [], answer["fences"]
        assert not [file for file in t.files() if file.endswith(".trail")]
        t.check(name, *model, "--fence", ",".join(wanted), status=status)
        for place in wanted:
            rest = [word for other in wanted if other != place for word in ("--fence", other)]
            t.check(name, *model, *rest, "--trail", "t", status=1)


def check_an_added_fence_is_like_a_written_one(t):
    text = FENCE + "byte x;\nactive proctype P() { { L: x = 1 }; skip }\nactive proctype Q() { end: x == 2 }\n"
    words = [*TSO, "--invariant", "P@L || x == 1"]
    t.check(t.file("m.pml", text.replace("x = 1", "x = 1; fence()")), *words, status=1)
    t.check(t.file("m.pml", text), *words, "--fence", "3", status=1)


def check_places_in_included_files_have_whole_names(t):
    t.file("lock.h", "inline set() { x = 1 }\n")
    t.file("m.pml", '#include "lock.h"\nbit x;\nactive [2] proctype P() { set(); x }\n')
    assert [p["fenced"] for p in t.check("m.pml", *TSO, "--fence", "lock.h:1")["memory_model"]["places"]] == [True]
    t.error("check", "m.pml", *TSO, "--fence", "lock", says="the places are lock.h:1")


def check_needless_fences_are_named(t):
    fenced = MESSAGE.replace("data = 7;", "data = 7;\n  fence();")
    t.file("m.pml", fenced.replace("flag = 1\n", "flag = 1;\n  fence()\n"))
    assert places(find(t, "m.pml", *TSO)["unneeded"]) == ["5", "7"]
    answer = find(t, "m.pml", *PSO)
    assert places(answer["unneeded"]) == ["7"] and answer["fences"] == []
    said = t.run("check", "m.pml", *PSO, "--find-fences").stdout
    assert "these fences are not needed under this memory model:\n  m.pml:7  fence()" in said, said
    t.check("m.pml", *PSO, "--no-fence", "7")
    t.check("m.pml", *PSO, "--no-fence", "5", status=1)


def check_a_fence_that_prevents_a_refusal_stays(t):
    t.file("m.pml", FENCE + "byte x; chan c = [0] of { bit };\n"
           "active proctype P() { x = 1; fence(); if :: c!1 :: else fi }\n"
           "active proctype Q() { end: c?_; assert(x == 1) }\n")
    answer = find(t, "m.pml", *TSO)
    assert answer["unneeded"] == [] and places(answer["maybe_unneeded"]) == ["3.2"]


def check_no_fence_mends_a_wrong_model(t):
    answer = find(t, example(t, "lock.pml"), *TSO, status=1)
    assert answer["message"].startswith("no set of fences makes the model pass") and answer["fences"] == []
    assert "lock.trail" in t.files()
    t.file("m.pml", MESSAGE.replace("data = 7;", "atomic { data = 7;").replace("flag = 1", "flag = 1 }"))
    assert find(t, "m.pml", *PSO, status=1)["message"].startswith("no set of fences outside atomic sequences")


def check_an_undecided_search_is_no_pass(t):
    example(t, "peterson.pml")
    answer = find(t, "peterson.pml", *TSO, "--max-states", "20", status=3)
    assert answer["verdict"] == "inconclusive" and answer["unneeded"] == []
    # The proof with both fences fits into the limit, and the larger ones without them do not.
    t.file("m.pml", FENCE + """byte x, y;
active proctype P() { x = 1; fence(); x = 2; x = 3; x = 4 }
active proctype Q() { y = 1; fence(); y = 2; y = 3; y = x }
active proctype R() { y < 9 }
""")
    words = ["m.pml", *TSO, "--plan", "none"]
    needed = t.check(*words)["states"]["stored"]
    assert places(find(t, *words)["unneeded"]) == ["3.2", "4.2"]
    answer = find(t, *words, "--max-states", str(needed + 1))
    assert answer["unneeded"] == [] and places(answer["maybe_unneeded"]) == ["3.2", "4.2"], answer


def check_the_time_runs_out_in_the_search_for_fences(t):
    words = ["m.pml", *PSO, "--plan", "none", "--time", "0.3"]
    counter = "active proctype Counter() { int i; end: do :: WAIT; i++ od }\n"
    # The error comes at once, but no trial can finish the proof.
    t.file("m.pml", MESSAGE + counter.replace("WAIT", "flag"))
    answer = find(t, *words, status=3)
    assert "time limit" in answer["message"], answer
    assert places(answer["fences"]) == places(answer["doubtful_fences"]) == ["4"], answer
    # The proof comes at once, but the trial without the fence does not end.
    fenced = FENCE + "byte data; bit flag;\nactive proctype Writer() { data = 7; fence(); flag = 1 }\n"
    t.file("m.pml", fenced + counter.replace("WAIT", "flag && !data"))
    answer = find(t, *words)
    assert answer["unneeded"] == [] and places(answer["maybe_unneeded"]) == ["3.2"], answer


@large
def check_the_fences_are_the_same_on_any_number_of_cores(t):
    example(t, "peterson.pml")
    for cores in ("1", "2", "4"):
        t.environment["CAIRN_CPUS"] = cores
        assert places(find(t, "peterson.pml", *PSO, "--ghost", "inside")["fences"]) == ["20", "21"]


if __name__ == "__main__":
    sys.exit(main(globals()))
