#!/usr/bin/env python3
"""The command line, end to end: nets that are too large to search.

    large_nets.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import json
import signal
import subprocess
import sys

from harness import large, main
from nets import QUERY, arc, formula, net, place, transition

SOME, ALWAYS = "<exists-path><finally>%s</finally></exists-path>", "<all-paths><globally>%s</globally></all-paths>"
SETS = ["--engine", "symbolic"]


def step(name, inputs, outputs):
    return transition(name) + "".join(arc(p, name) for p in inputs) + "".join(arc(name, p) for p in outputs)


def cycles(n):
    return "".join(place(f"a{i}", 1) + place(f"b{i}") + step(f"go{i}", [f"a{i}"], [f"b{i}"]) +
                   step(f"back{i}", [f"b{i}"], [f"a{i}"]) for i in range(n))


def workflow(n, more=""):
    """n parallel branches of two tasks."""
    first, middle, last = ([f"{name}{i}" for i in range(n)] for name in "abc")
    return net(place("i", 1) + place("o") + "".join(map(place, first + middle + last)) + step("split", ["i"], first) +
               "".join(step(f"s{a}", [a], [b]) + step(f"t{a}", [b], [c]) for a, b, c in zip(first, middle, last)) +
               step("join", last, ["o"]) + more)


def at_least(n, *places):
    names = "".join(f"<place>{p}</place>" for p in places)
    return f"<integer-le><integer-constant>{n}</integer-constant><tokens-count>{names}</tokens-count></integer-le>"


def result(t, *words, status=0):
    done = t.run("check", "m.pnml", "--json", "-", *words, status=None)
    if "Z3 could not" in done.stderr:
        t.skip("Z3 is not installed")
    assert done.returncode == status, done.stdout + done.stderr
    return json.loads(done.stdout)


def check_a_proof_says_how_and_counts_no_states(t):
    t.file("m.pnml", net(cycles(40)))
    done = t.run("check", "m.pnml", "--invariant", "a3 + b3 == 1")
    assert done.stdout.startswith("verified: no error in any state, proved by place invariants without a search")
    assert "\nstates " not in done.stdout
    answer = result(t, "--property", "one-safe")
    assert answer["deadlocks"] is None and answer["plan"] is not None
    assert (answer["technique"], answer["states"]["stored"], answer["guarantee"]) == ("place-invariants", 0, "exact")


def check_small_nets_and_plain_commands_are_counted(t):
    t.file("m.pnml", net(cycles(8)))
    for words in (["--property", "one-safe"], ["--plan", "auto", "--plan-after", "1", "--reduce", "none"],
                  ["--queries", "StateSpace", "--queries", "OneSafe", "--plan-after", "1"]):
        answer = result(t, *words)
        assert answer["states"]["stored"] == 256 and "technique" not in answer, words


def check_an_invariant_reads_only_its_places(t):
    t.file("m.pnml", net(cycles(12)))
    few, every = (result(t, "--reduce", "por", "--order", "dfs", "--invariant", text)["events"]
                  for text in ("a0 + b0 == 1", "bounded(1)"))
    assert every == 12 * 4096 and few < every, (few, every)


# c can be filled only once, which no sum of tokens with small weights shows.
ONCE = place("p", 1) + place("q") + place("c") + step("t", ["p"], ["q", "c"]) + step("u", ["q", "c"], ["q"])


@large
def check_the_state_equation_and_its_absence(t):
    t.file("m.pnml", net(cycles(40) + ONCE))
    t.file("f.xml", QUERY % formula("f", SOME % f"<conjunction>{at_least(1, 'p')}{at_least(1, 'q')}{at_least(1, 'c')}"
                                    "</conjunction>"))
    assert result(t, "--queries", "f.xml")["queries"][0]["technique"] in ("state-equation", "place-invariants")
    assert result(t, "--invariant", "c <= q")["technique"] == "state-equation"
    t.environment["CAIRN_Z3"] = "./none.so"
    done = t.run("check", "m.pnml", "--queries", "f.xml")
    assert done.stdout.startswith("FORMULA f FALSE TECHNIQUES EXPLICIT\n"), done.stdout
    assert done.stderr.count("libz3-dev") == 1 and "none.so: cannot open" in done.stderr, done.stderr


def check_a_proof_does_not_hide_an_unbounded_place(t):
    t.file("m.pnml", net(cycles(2) + place("heap") + step("add", ["b0", "b1"], ["b0", "b1", "heap"])))
    for words in (["--invariant", "a0 + b0 == 1"], ["--property", "deadlock"]):
        done = t.run("check", "m.pnml", "--plan-after", "1", *words, status=None)
        assert "proved" not in done.stdout, done.stdout
    done = t.run("check", "m.pnml", "--queries", "StateSpace", status=3)
    assert "unanswered  4 formulas: not all markings were visited: place heap is unbounded" in done.stdout, done.stdout


def boiler(melts_at, kind="normal"):
    """`heat` has no bound that the layout knows, because of `mend`, which never fires."""
    return net(cycles(2) + place("power", 1) + place("coal", melts_at // 100 + 1) + place("heat") + place("wreck") +
               step("burn", ["coal"], []) + arc("burn", "heat", 100) + step("melt", ["power"], ["wreck"]) +
               arc("heat", "melt", melts_at).replace("<arc ", f'<arc type="{kind}" ') + transition("mend") +
               arc("wreck", "mend", 2) + arc("mend", "coal", 5000) + arc("mend", "power", 3))


@large
def check_proofs_know_arcs_that_exceed_a_counter(t):
    t.file("f.xml", QUERY % (formula("wrecked", SOME % at_least(1, "wreck")) +
                             formula("melts", SOME % "<is-fireable><transition>melt</transition></is-fireable>")))
    for weight, kind, bits in ((256, "normal", "8"), (300, "read", "8"), (65536, "normal", "16")):
        t.file("m.pnml", boiler(weight, kind))
        for shortcut in ("invariants", "equation"):
            words = ("--plan-after", "1", "--shortcuts", shortcut)
            for invariant in ("wreck == 0", "!fireable(melt)"):
                assert result(t, "--invariant", invariant, *words, status=1)["error"]["kind"] == "invariant"
            answers = result(t, "--queries", "f.xml", "--queries", "QuasiLiveness", "--token-bits", bits, *words,
                             status=3)["queries"]
            assert [q["answer"] for q in answers[:2]] == [None, None], answers


def check_proofs_know_arcs_that_exceed_a_bound(t):
    t.file("m.pnml", net(cycles(40) + place("p", 299) + place("q") + step("t", ["p"], ["q"]) + transition("big") +
                         arc("q", "big", 300) + step("both", ["a0", "b0"], ["a0", "b0"]) + transition("twice") +
                         arc("a1", "twice", 2) + arc("twice", "a1", 2)))
    answer = result(t, "--invariant", "!fireable(big) && !fireable(both) && !fireable(twice)")
    assert answer["technique"] == "place-invariants"


def typed(kind, source, target):
    return arc(source, target).replace("<arc ", f'<arc type="{kind}" ')


def ranked(text):
    return text.replace("<transition ", '<transition priority="2" ')


@large
def check_proofs_at_the_edge(t):
    """Each property fails only at the top of the ladder, and a slightly wrong proof would verify it."""
    ladder = place("r0", 1) + "".join(place(f"r{i + 1}") + step(f"up{i}", [f"r{i}"], [f"r{i + 1}"]) for i in range(8))
    loops = step("low", ["r8"], ["r8"]) + ranked(step("high", ["r8"], ["r8"]))
    for more, words in (
            ("", ["--invariant", " + ".join(f"r{i}" for i in range(8)) + " == 1"]),
            ("", ["--invariant", "r8 < 1"]),
            ("", ["--invariant", "r0 <= 1", "--invariant", "r8 == 0"]),
            (place("two") + step("t", ["r8"], []) + arc("t", "two", 2), ["--property", "one-safe"]),
            (loops, ["--invariant", "r8 == 0 || fireable(low)"]),
            (place("kept", 1) + typed("reset", "kept", "up7"), ["--invariant", "kept == 1"]),
            (place("o") + place("rest") + step("t", ["r8"], ["o", "rest"]), ["--property", "deadlock"])):
        text = net(ladder + more)
        t.file("m.pnml", text.replace("</net>", FINAL + "</net>") if "rest" in more else text)
        for shortcut in ("invariants", "equation"):
            result(t, *words, "--plan-after", "1", "--shortcuts", shortcut, status=1)


def check_a_slice_respects_priorities(t):
    t.file("m.pnml", net(ranked(cycles(14)) + place("p", 1) + place("q") + step("starved", ["p"], ["q"])))
    t.file("f.xml", QUERY % formula("f", "<place-bound><place>q</place></place-bound>"))
    assert answers_of(result(t, "--queries", "f.xml", "--plan-after", "1", "--shortcuts", "none")) == ["0"]


def check_rules_at_the_edge(t):
    words = ("--property", "sound", "--plan-after", "1", "--shortcuts", "rules")
    for marked in ("b0", "c0", "c5"):
        t.file("m.pnml", workflow(6).replace(place(marked), place(marked, 1)).replace("</net>", FINAL + "</net>"))
        result(t, *words, status=1)
    t.file("m.pnml", workflow(6))
    assert result(t, *words, "--invariant", "b4 + b5 < 2", status=1)["error"]["kind"] == "invariant"
    assert "technique" not in result(t, *words, "--invariant", "i <= 1")


def check_keys_stay_without_a_search(t):
    t.file("m.pnml", net(cycles(40)))
    for invariant, status in (("a3 + b3 == 1", 0), ("b1 + b2 + b3 + b4 + b5 + b6 < 6", 1)):
        answer = result(t, "--invariant", invariant, status=status)
        assert "technique" in answer and answer["marking"] is None and answer["reduce"] is None


@large
def check_long_formulas_fit_the_stack_of_a_thread(t):
    n = 30000
    t.file("m.pnml", net(cycles(8) + "".join(place(f"p{i}", 1) + transition(f"t{i}") + arc(f"p{i}", f"t{i}", 2)
                                             for i in range(n))))
    places, transitions = ("".join(f"<{tag}>{tag[0]}{i}</{tag}>" for i in range(n)) for tag in ("place", "transition"))
    every = "<conjunction>%s</conjunction>" % "".join(at_least(1, f"p{i}") for i in range(10000))
    t.file("f.xml", QUERY % (formula("a", f"<place-bound>{places}<place>b1</place></place-bound>") +
                             formula("b", SOME % f"<is-fireable>{transitions}</is-fireable>") +
                             formula("c", ALWAYS % every)))
    words = ("--threads", "2", "--plan", "none")
    assert [q["answer"] for q in result(t, "--queries", "f.xml", *words)["queries"]] == [str(n + 1), "FALSE", "TRUE"]
    t.file("m.pnml", net(cycles(8)))
    result(t, "--invariant", "(" * 30 + "b0" + ("+a1-a1" * 500 + ")") * 30 + " <= 1", *words)


SOLVER = r"""
#include <string.h>
void Z3_global_param_set(void) {}
void Z3_set_error_handler(void) {}
void *Z3_mk_config(void) { return ""; }
void *Z3_mk_context(void) { return ""; }
const char *Z3_eval_smtlib2_string(void *context, const char *text) {
  static int is_timed;
  for (const char *at = text; *at != 0; at++) {
    if (strncmp(at, ":timeout ", 9) == 0)
      is_timed = strncmp(at + 9, "4294967295", 10) != 0;
    if (is_timed && strncmp(at, "(push)", 6) == 0)
      return "(error \"push canceled\")";
  }
  return strstr(text, "(check-sat)") != NULL ? ANSWER "\n" : "";
}
"""


def use_a_solver_that_says(t, answer):
    """It fails if a time limit is still set at `push`, as Z3 may."""
    t.need("cc")
    t.file("z3.c", f'#define ANSWER "{answer}"{SOLVER}')
    subprocess.run(["cc", "-shared", "-fPIC", "-o", "z3.so", "z3.c"], cwd=t.folder, check=True)
    t.environment["CAIRN_Z3"] = "./z3.so"
    return "--plan-after", "1", "--shortcuts", "equation"


def check_the_time_limit_of_the_solver_ends_with_each_check(t):
    """Only on the real clock do walks run beside the solver. The answer must not depend on which is faster."""
    t.use_real_time()
    t.file("m.pnml", net(cycles(12) + ONCE))
    assert result(t, "--invariant", "c <= q", "--plan-after", "1", "--time", "1000")["verdict"] == "verified"
    words = use_a_solver_that_says(t, "unsat")
    t.file("m.pnml", net(cycles(3)))
    t.file("f.xml", QUERY % (3 * formula("f", SOME % at_least(2, "a0"))))
    answers = result(t, "--queries", "f.xml", "--time", "1000", *words)["queries"]
    assert [q["technique"] for q in answers] == 3 * ["place-invariants"]


def check_a_solver_that_gives_up_proves_nothing(t):
    words = use_a_solver_that_says(t, "unknown")
    t.file("m.pnml", net(cycles(6)))
    assert result(t, "--property", "deadlock", *words).get("technique") is None


def check_a_solver_that_fails_says_why(t):
    t.file("m.pnml", net(cycles(6)))
    for answer, says in (("(error no licence)", "(error no licence)"),
                         ('" + (__builtin_abort(), 0) ? "" : "', "signal 6"),
                         ('" + (__builtin__exit(9), 0) ? "" : "', "status 9")):
        done = t.run("check", "m.pnml", "--property", "deadlock", *use_a_solver_that_says(t, answer))
        assert done.stderr.count("Z3 has failed") == 1 and says in done.stderr, done.stderr


@large
def check_the_audit_withdraws_false_proofs(t):
    """The audit's walks reach 5 tokens in `q`, but not 300,000, so that proof is accepted at first."""
    words = use_a_solver_that_says(t, "unsat")
    t.file("m.pnml", net(place("p", 300000) + place("q") + step("t", ["p"], ["q"])))
    t.file("f.xml", QUERY % (formula("far", SOME % at_least(300000, "q")) + formula("near", SOME % at_least(5, "q"))))
    assert answers_of(result(t, "--queries", "f.xml", "--no-audit", *words)) == ["FALSE", "FALSE"]
    answer = result(t, "--queries", "f.xml", *words)
    assert [(q["answer"], q["technique"]) for q in answer["queries"]] == 2 * [("TRUE", "explicit")]
    assert "5 steps" in answer["audit"]["failed"] and "the state equation" in answer["audit"]["switched_off"]
    assert result(t, "--invariant", "q < 5", "--no-audit", *words)["audit"] is None
    done = t.run("check", "m.pnml", "--invariant", "q < 300000", "--invariant", "q < 5", *words, status=1)
    assert done.stderr.count("the audit has found a fault") == 1, done.stderr
    t.file("f.xml", QUERY % formula("far", SOME % at_least(300000, "q")))
    assert answers_of(result(t, "--queries", "f.xml", "--invariant", "q < 5", *words, status=1)) == ["TRUE"]


@large
def check_the_audit_withdraws_simplifications(t):
    """As above. The second formula is not decided by the false proof, but by the graph of what that leaves of it."""
    words = use_a_solver_that_says(t, "unsat")
    t.file("m.pnml", net(place("p", 300000) + place("q") + step("t", ["p"], ["q"])))
    far, near = at_least(300000, "q"), at_least(5, "q")
    texts = [ALWAYS % (SOME % far), SOME % f"<disjunction>{SOME % far}{ALWAYS % '<is-fireable/>'}</disjunction>",
             f"<exists-path><next><finally>{far}</finally></next></exists-path>", ALWAYS % (SOME % near)]
    t.file("f.xml", QUERY % "".join(formula("f", text) for text in texts))
    assert answers_of(result(t, "--queries", "f.xml", "--no-audit", *words)) == 4 * ["FALSE"]
    answer = result(t, "--queries", "f.xml", *words)
    assert [(q["answer"], q["technique"]) for q in answer["queries"]] == 4 * [("TRUE", "explicit")], answer["queries"]
    for text in texts[:3]:
        t.file("f.xml", QUERY % formula("f", text))
        assert answers_of(result(t, "--queries", "f.xml", "--invariant", "q < 5", *words, status=1)) == ["TRUE"], text


def check_a_dead_transition_refutes_liveness(t):
    for more in (step("x", ["a0", "b0"], ["a0", "b0"]), ONCE + step("x", ["p", "c"], ["p", "c"])):
        t.file("m.pnml", net(cycles(40) + more))
        query = result(t, "--queries", "Liveness")["queries"][0]
        assert query["answer"] == "FALSE" and query["technique"] in ("place-invariants", "state-equation"), query


def check_formulas_without_a_graph(t):
    t.file("m.pnml", net(cycles(40) + ONCE))
    never, often = f"<conjunction>{at_least(1, 'p')}{at_least(1, 'c')}</conjunction>", at_least(1, "b0")
    texts = (ALWAYS % (SOME % never), SOME % (ALWAYS % at_least(1, "a0", "b0")),
             SOME % f"<exists-path><globally>{often}</globally></exists-path>",
             f"<all-paths><disjunction><next>{at_least(1, 'a1', 'a2')}</next><finally>{never}</finally></disjunction>"
             "</all-paths>",
             f"<all-paths><conjunction><next>{at_least(1, 'a1', 'a2')}</next><globally><negation>{never}</negation>"
             "</globally></conjunction></all-paths>", ALWAYS % f"<finally>{often}</finally>")
    t.file("f.xml", QUERY % "".join(formula("f", text) for text in texts))
    assert answers_of(result(t, "--queries", "f.xml")) == ["FALSE", "TRUE", "TRUE", "TRUE", "TRUE", "FALSE"]


def check_the_cycle_of_a_walk_is_not_taken_for_fair(t):
    t.file("m.pnml", net(cycles(2)))
    t.file("f.xml", QUERY % formula("f", ALWAYS % f"<finally>{at_least(1, 'b0')}</finally>"))
    for fairness in ([], ["--fairness", "weak"]):
        plain, large = (t.run("check", "m.pnml", "--queries", "f.xml", *fairness, *plan, status=None)
                        for plan in (["--plan", "none"], ["--plan-after", "1"]))
        assert plain.stdout.split()[:3] == large.stdout.split()[:3], plain.stdout + large.stdout


def check_formulas_about_an_unbounded_net(t):
    t.file("m.pnml", net(cycles(1) + place("heap") + step("add", ["a0"], ["a0", "heap"])))
    some = f"<finally>{at_least(400, 'heap')}</finally>"
    t.file("f.xml", QUERY % (formula("a", f"<all-paths>{some}</all-paths>") + formula("b", SOME % at_least(1, "b0")) +
                             formula("c", f"<exists-path><next>{some}</next></exists-path>") +
                             formula("d", SOME % (SOME % at_least(400, "heap")))))
    assert answers_of(result(t, "--queries", "f.xml")) == ["FALSE", "TRUE", "TRUE", "TRUE"]


def check_every_technique_is_audited(t):
    t.file("m.pnml", net(cycles(40) + ONCE))
    t.file("f.xml", QUERY % formula("f", SOME % at_least(2, "c")))
    audit = result(t, "--invariant", "a3 + b3 == 1")["audit"]
    assert audit["sampled"] >= 42 and audit["walked"] > 0 and audit["failed"] is None, audit
    assert result(t, "--queries", "f.xml", "--shortcuts", "none")["audit"]["walked"] > 0
    t.file("m.pnml", workflow(40))
    assert result(t, "--property", "sound")["audit"]["walked"] > 0


def answers_of(answer):
    return [q["answer"] for q in answer["queries"]]


@large
def check_properties_beside_queries_are_reported(t):
    t.file("m.pnml", net(cycles(2) + place("p", 2) + place("q") + step("t", ["p"], ["q"])))
    t.file("ltl.xml", QUERY % formula("f", ALWAYS % f"<finally>{at_least(1, 'a0', 'b0')}</finally>"))
    t.file("one.xml", QUERY % formula("f", SOME % at_least(2, "q")))
    for queries in ("StateSpace", "Liveness", "OneSafe", "ltl.xml", "one.xml"):
        expected = answers_of(t.check("m.pnml", "--queries", queries))
        for plan in ([], ["--plan", "none"], ["--plan-after", "1"], ["--order", "bfs"]):
            for words, status in ((["--invariant", "q < 2"], 1), (["--property", "one-safe"], 1),
                                  (["--invariant", "q < 3", "--property", "deadlock"], 0)):
                answer = t.check("m.pnml", "--queries", queries, *plan, *words, status=status)
                assert answers_of(answer) == expected, (queries, plan, words)
                assert [c["verdict"] for c in answer["claims"]] == [answer["verdict"]]
    t.file("m.pnml", net(place("p", 2) + place("q") + step("t", ["p"], ["q"])))
    done = t.run("check", "m.pnml", "--queries", "one.xml", "--property", "deadlock", "--junit", "j.xml",
                 "--trail", "w.trail", status=1)
    assert done.stdout.startswith("FORMULA f TRUE TECHNIQUES EXPLICIT\nviolated: deadlock after 2 steps\n"), done.stdout
    assert 'tests="2" failures="1" errors="0"' in (t.folder / "j.xml").read_text()
    assert "deadlock" in t.run("trail", "m.pnml", "w.trail").stdout
    assert "deadlock" not in t.run("trail", "m.pnml", "w.formula-1.trail").stdout


def check_properties_beside_queries_in_a_large_net(t):
    t.file("m.pnml", net(cycles(40)))
    words = ("--queries", "OneSafe", "--invariant")
    assert "proved by place invariants" in t.check("m.pnml", *words, "a3 + b3 == 1")["claims"][0]["message"]
    answer = t.check("m.pnml", *words, "b1 + b2 + b3 + b4 + b5 + b6 < 6", status=1)
    assert answers_of(answer) == ["TRUE"] and answer["technique"] == "random-walk"
    answer = t.check("m.pnml", "--queries", "QuasiLiveness", "--property", "deadlock", "--max-states", "1000", status=3)
    assert answers_of(answer) == ["TRUE"] and "no error so far" in answer["reason"]


def check_formulas_with_one_id_have_their_own_answers(t):
    t.file("m.pnml", net(cycles(1)))
    often, always = (f"<all-paths><{a}><{b}>{at_least(1, 'b0')}</{b}></{a}></all-paths>"
                     for a, b in (("globally", "finally"), ("finally", "globally")))
    t.file("f.xml", QUERY % "".join(formula("f", text) for text in (SOME % "<true/>", always, often, always)))
    assert answers_of(t.check("m.pnml", "--queries", "f.xml")) == ["TRUE", "FALSE", "TRUE", "FALSE"]


def check_answered_formulas_free_their_memory(t):
    def used(transitions, formulas):
        t.file("m.pnml", net(place("p", 1) + place("q") + step("back", ["q"], ["p"]) +
                             "".join(step(f"t{i}", ["p"], ["q"]) for i in range(transitions))))
        t.file("f.xml", QUERY % (formulas * formula("f", ALWAYS % f"<finally>{at_least(1, 'q')}</finally>")))
        return t.check("m.pnml", "--queries", "f.xml", "--plan", "none")["memory"]["model"]
    small, large = (used(n, 40) - used(n, 2) for n in (5, 5000))
    assert large < small + (2 << 20), (small, large)


def check_witnesses_are_trails(t):
    t.file("m.pnml", workflow(30))
    t.file("f.xml", QUERY % (formula("ends", SOME % at_least(1, "o")) + formula("twice", SOME % at_least(2, "o")) +
                             formula("stays", ALWAYS % at_least(1, "i"))))
    ends, twice, stays = result(t, "--queries", "f.xml", "--trail", "w.trail")["queries"]
    assert (ends["answer"], ends["technique"], ends["trail"]) == ("TRUE", "random-walk", "w.formula-1.trail")
    assert (twice["answer"], twice["trail"], stays["answer"]) == ("FALSE", None, "FALSE")
    assert t.run("trail", "m.pnml", ends["trail"]).stdout.startswith("a run of 62 steps")
    assert "split" in t.run("trail", "m.pnml", stays["trail"]).stdout
    answer = result(t, "--invariant", "o == 0", status=1)
    assert (answer["technique"], answer["error"]["length"]) == ("random-walk", 62)
    t.run("trail", "m.pnml", answer["trail"])


def check_answers_come_when_they_are_known(t):
    t.file("m.pnml", net(cycles(60)))
    process = t.start("check", "m.pnml", "--queries", "StateSpace", "--queries", "OneSafe", "--engine", "explicit",
                      text=True)
    assert process.stdout.readline() == "FORMULA OneSafe TRUE TECHNIQUES PLACE_INVARIANTS\n"
    assert process.poll() is None
    process.send_signal(signal.SIGINT)
    rest = process.stdout.read()
    assert process.wait() == 3 and "OneSafe" not in rest and rest.count("CANNOT_COMPUTE") == 4, rest


@large
def check_soundness_of_wide_nets(t):
    t.file("m.pnml", workflow(40))
    answer = result(t, "--property", "sound")
    assert (answer["technique"], answer["states"]["stored"]) == ("reduction-rules", 2)
    t.file("m.pnml", workflow(40, step("x", ["i", "c0"], ["o"]) + step("y", ["i", "c1"], ["o"])).replace(
        arc("c0", "x"), arc("o", "x")).replace(arc("c1", "y"), arc("o", "y")).replace("</net>", FINAL + "</net>"))
    assert result(t, "--property", "sound", status=1)["dead_transitions"] == ["x", "y"]
    t.file("m.pnml", workflow(40, step("drop", ["b7"], ["c8"])))
    for shortcut, technique in (("walks", "random-walk"), ("rules", "reduction-rules")):
        answer = result(t, "--property", "sound", "--shortcuts", shortcut, status=1)
        assert answer["technique"] == technique and "no option to complete" in answer["error"]["message"]


def check_a_stuck_run_with_tokens_left_over_replays(t):
    t.file("m.pnml", net(place("i", 1) + place("o") + place("rest") + step("t", ["i"], ["o", "rest"])).replace(
        "</net>", FINAL + "</net>"))
    trail = result(t, "--property", "sound", status=1)["trail"]
    text = (t.folder / trail).read_text().splitlines()
    t.file(trail, "".join(("error unsound 1 after" if line.startswith("error") else line) + "\n" for line in text))
    assert "no option to complete" in t.run("trail", "m.pnml", trail).stdout


FINAL = '<finalmarkings><marking><place idref="o"><text>1</text></place></marking></finalmarkings>'


def check_next_in_a_dead_marking(t):
    t.file("m.pnml", net(place("p", 1)))
    never = "<all-paths><next><false/></next></all-paths>"
    mixed = ALWAYS % f"<finally>{never}</finally>"
    for text, answers in ((formula("a", never), ["FALSE"]), (formula("CTL", never), ["TRUE"]),
                          (formula("a", never) + formula("b", SOME % never), ["TRUE", "TRUE"]),
                          (formula("a", mixed), [None])):
        t.file("f.xml", QUERY % text)
        got = result(t, "--queries", "f.xml", status=3 if None in answers else 0)["queries"]
        assert [q["answer"] for q in got] == answers, text


def check_next_needs_no_graph(t):
    t.file("m.pnml", net(cycles(60)))
    t.file("f.xml", QUERY % formula("CTL", f"<exists-path><next>{at_least(1, 'b7')}</next></exists-path>"))
    assert result(t, "--queries", "f.xml")["queries"][0]["answer"] == "TRUE"


def check_the_shared_search_takes_over_from_a_slice_that_overflows(t):
    ladder = "".join(place(f"r{i + 1}") + step(f"up{i}", [f"r{i}"], [f"r{i + 1}"]) for i in range(8))
    t.file("m.pnml", net(cycles(1) + place("r0", 1) + ladder + place("heap") + transition("add") +
                         arc("add", "heap", 200)))
    t.file("f.xml", QUERY % formula("f", SOME % f"<conjunction>{at_least(1, 'r8')}{at_least(1, 'heap')}</conjunction>"))
    assert result(t, "--queries", "f.xml", "--plan-after", "1", "--shortcuts", "none")["queries"][0]["answer"] == "TRUE"


def check_a_slice_keeps_what_releases_an_inhibitor(t):
    """Only the inhibitor arc connects the goal with the transition that empties the lock."""
    gate = (place("lock", 200) + step("drain", ["lock"], []) + place("p", 1) + place("goal") +
            step("enter", ["p"], ["goal"]) + arc("lock", "enter").replace("<arc ", '<arc type="inhibitor" '))
    t.file("m.pnml", net(cycles(40) + gate))
    t.file("f.xml", QUERY % formula("f", SOME % at_least(1, "goal")))
    answer = result(t, "--queries", "f.xml", "--plan-after", "1", "--shortcuts", "none")
    assert [(q["answer"], q["technique"]) for q in answer["queries"]] == [("TRUE", "explicit")], answer["queries"]


def check_the_witness_of_a_slice_is_a_run_of_the_net(t):
    t.file("m.pnml", net(cycles(3) + place("p", 2) + place("goal") + step("enter", ["p"], ["goal"])))
    t.file("f.xml", QUERY % formula("f", SOME % at_least(2, "goal")))
    trail = result(t, "--queries", "f.xml", "--trail", "w.trail")["queries"][0]["trail"]
    assert trail == "w.trail" and t.run("trail", "m.pnml", trail).stdout.count("enter") == 2


def check_nested_units_are_only_a_hint(t):
    def unit(name, places, subunits=""):
        return f'<unit id="{name}"><places>{places}</places><subunits>{subunits}</subunits></unit>'
    left, right = unit("l", "a0\n b0"), unit("r", "a1 b1")
    for units, is_read in ((unit("u", "", "l r") + left + right, True), (left + right + unit("u", ""), True),
                           (left + right + left, False), (left + right + unit("u", "a0"), False),
                           (left + right + unit("u", "go0"), False),
                           (230 * "<a>" + 230 * "</a>", False)):
        t.file("m.pnml", net(f'{cycles(2)}<toolspecific tool="nupn"><structure>{units}</structure></toolspecific>'))
        done = t.run("info", "m.pnml")
        assert done.stdout.count("units       3 in") == done.stdout.count("NUPN") == is_read, units
        assert done.stderr == "", done.stderr


def check_false_units_are_ignored(t):
    fork = place("s", 1) + "".join(map(place, "xyz")) + step("fork", "s", "xyz")
    for safe, says in ("true", 1), ("false", 0):
        units = f'<structure safe="{safe}"><unit id="u"><places>x y z</places></unit></structure>'
        t.file("m.pnml", net(f'{cycles(39)}{fork}<toolspecific tool="nupn">{units}</toolspecific>'))
        done = t.run("check", "m.pnml", "--queries", "StateSpace", *SETS)
        assert f"STATES {2**40} " in done.stdout and done.stderr.count("the units are ignored") == says, done


def check_a_violated_invariant_beside_queries_on_sets(t):
    t.file("m.pnml", net(cycles(40)))
    answer = result(t, "--queries", "StateSpace", "--invariant", "b0 + b1 < 2", *SETS, status=1)
    assert answer["queries"][0]["answer"] == str(2**40) and answer["error"]["length"] == 2, answer


def check_queries_on_sets_are_reported_without_a_search(t):
    """One query is decided by the net's text, and another cannot be read."""
    t.file("m.pnml", net(cycles(40) + place("still", 1)))
    often = "<all-paths><globally><finally>%s</finally></globally></all-paths>"
    conditions = {"holds": at_least(1, "a0", "b0"), "fails": at_least(1, "a0"),
                  "nested": f"<exists-path><next>{at_least(1, 'a0')}</next></exists-path>"}
    t.file("f.xml", QUERY % "".join(formula(name, often % text) for name, text in conditions.items()))
    for words in [], ["--trail", "w.trail"]:
        answer = result(t, "--queries", "f.xml", "--queries", "StableMarking", *SETS, *words, status=3)
        found = {q["id"]: (q["answer"], q["technique"]) for q in answer["queries"]}
        assert found == {"holds": ("TRUE", "decision-diagrams"), "fails": ("FALSE", "decision-diagrams"),
                         "nested": (None, None), "StableMarking": ("TRUE", "explicit")}, found
        assert answer["technique"] == "decision-diagrams"


@large
def check_queries_on_sets_are_reported_at_the_time_limit(t):
    """The markings are the permutations of 30 tokens."""
    n = 30
    t.file("m.pnml", net("".join(place(f"p{i}_{k}", int(i == k)) for i in range(n) for k in range(n)) + "".join(
        step(f"t{i}_{a}_{b}", [f"p{i}_{a}", f"p{i + 1}_{b}"], [f"p{i}_{b}", f"p{i + 1}_{a}"])
        for i in range(n - 1) for a in range(n) for b in range(a + 1, n))))
    answer = result(t, "--queries", "StateSpace", *SETS, "--time", "2", status=3)
    assert [q["answer"] for q in answer["queries"]] == [None] * 4 and answer["verdict"] == "inconclusive", answer


def check_modules(t):
    inside = "<net>" + place("i", 1) + place("o") + step("t", ["i"], ["o"]) + "</net>"
    t.file("m.pnml", f"<pnml><module><ports/>{inside}{FINAL}</module></pnml>")
    assert t.run("check", "m.pnml", "--property", "deadlock").stderr == ""
    for text, says in ((f'<module><ports><port/><port><input id="x"/></port></ports>{inside}</module>', "'input'"),
                       (f"<module>{inside}</module>{inside}", "beside"), (2 * f"<module>{inside}</module>", "beside")):
        t.file("m.pnml", f"<pnml>{text}</pnml>")
        t.error("check", "m.pnml", says=says)


if __name__ == "__main__":
    sys.exit(main(globals()))
