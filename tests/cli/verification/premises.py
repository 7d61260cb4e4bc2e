#!/usr/bin/env python3
"""The command line, end to end: formulas with fairness premises, and formulas that are too large.

    premises.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import re
import sys
from pathlib import Path

from harness import large, main

RING = """short at, tried = -1, passed = -1;
active proctype ring() {{
  do
  :: d_step {{ tried = at; passed = -1 }}
  :: d_step {{ tried = at; passed = at; at = (at + 1) % {n} }}
  od
}}
"""
RING_IN_DVE = """int at, tried = -1, passed = -1;
process ring {{ state s; init s;
  trans s -> s {{ effect tried = at, passed = -1; }},
        s -> s {{ effect tried = at, passed = at, at = (at + 1) % {n}; }}; }}
system async;
"""
# A token may stay in a, go between a and b, or leave b for c.
NET = """<pnml><net id="n" type="http://www.pnml.org/version-2009/grammar/ptnet"><page id="p">
<place id="a"><initialMarking><text>1</text></initialMarking></place><place id="b"/><place id="c"/>
""" + "".join(f'<transition id="t{i}"/><arc id="i{i}" source="{source}" target="t{i}"/>'
              f'<arc id="o{i}" source="t{i}" target="{target}"/>\n'
              for i, (source, target) in enumerate(["aa", "ab", "ba", "bc"])) + "</page></net></pnml>\n"
ENGINES = [["--engine", "explicit"], ["--engine", "symbolic"]]


def fair_links(links):
    return " && ".join(f"([]<> (tried == {i}) -> []<> (passed == {i}))" for i in links)


def ring(t, n, goal=None, without=None, more=""):
    """The formula is on line 8."""
    premises = fair_links(i for i in range(n) if i != without)
    goal = goal or f"[]<> (at == {n - 1})"
    return t.file("m.pml", RING.format(n=n) + f"ltl round {{ ({premises}) -> {goal} }}\n{more}")


def verdicts(answer):
    return {claim["name"]: claim["verdict"] for claim in answer["claims"]}


@large
def check_the_product_grows_with_the_model_alone(t):
    for n in 2, 6, 8, 32, 100:
        assert t.check(ring(t, n), "--claim", "round", "--plan", "none")["states"]["stored"] == 4 * n - 1
        assert t.check("m.pml", "--claim", "round", "--engine", "symbolic")["verdict"] == "verified"


def check_each_link_needs_its_premise(t):
    for engine in ENGINES:
        for without in 0, 35, 68:
            answer = t.check(ring(t, 70, without=without), "--claim", "round", *engine, status=1)
            assert [p["step"] for p in answer["cycle"]["premises"]] == [None] * 69
            text, after = t.run("trail", "m.pml", "m.trail", "--details").stdout, without + 1
            assert f"tried == {after} is never true, so passed == {after} need not be\n" in text, text


def check_a_counterexample_says_how_it_meets_each_premise(t):
    for engine in ENGINES:
        for n in 3, 70:
            answer = t.check(ring(t, n, "<> [] (at == 0)"), "--claim", "round", *engine, status=1)
            premises = answer["cycle"]["premises"]
            assert [(p["trigger"], p["response"]) for p in premises] == \
                [(f"tried == {i}", f"passed == {i}") for i in range(n)], premises
            assert len({p["step"] for p in premises} - {None}) == n
            text = t.run("trail", "m.pml", "m.trail").stdout
            assert f"a premise is met: passed == 0 is true after step {premises[0]['step']}\n" in text
            assert ("and so are 67 more" in text) == (n == 70)


def check_a_trail_that_breaks_a_premise_is_refused(t):
    t.check(ring(t, 3, without=1), "--claim", "round", status=1)
    assert "\npremises\n" in (t.folder / "m.trail").read_text()
    text = (t.folder / "m.pml").read_text()
    t.file("m.pml", text.replace("(tried == 2) ->", "(tried == 2 || tried == 1) ->"))
    t.error("trail", "m.pml", "m.trail", says="is not a trail of m.pml")


@large
def check_every_language_takes_premises(t):
    t.file("m.dve", RING_IN_DVE.format(n=40))
    t.file("m.pnml", NET)
    t.file("m.c", (Path(t.source) / "tests/compat/models/grid.c").read_text())
    idle = " && ".join(f"([]<> (a == {i}) -> []<> (b == {i}))" for i in range(2, 40))
    for engine in ENGINES:
        t.check("m.dve", "--ltl", f"({fair_links(range(40))}) -> []<> (at == 39)", *engine)
        t.check("m.dve", "--ltl", f"({fair_links(range(1, 40))}) -> []<> (at == 39)", *engine, status=1)
        for second, status in ("[]<> (b == 1) -> []<> (c == 1)", 0), ("[]<> (b == 1) -> []<> (a == 1)", 1):
            t.check("m.pnml", "--ltl", f"({idle} && ([]<> (a == 1) -> []<> (b == 1)) && ({second})) -> <> (c == 1)",
                    *engine, status=status)
    many = " && ".join(f"([]<> (corner == {i}) -> []<> (corner == -{i}))" for i in range(2, 40))
    t.check("m.c", "--ltl", f"({many}) -> <> corner", status=1)
    t.check("m.c", "--ltl", f"({many} && ([]<> !corner -> []<> corner)) -> <> corner")


def check_other_methods_get_the_translation(t):
    translating = [["--cycles", "ndfs"], ["--store", "automaton"]]
    for words in [*translating, ["--cycles", "owcty"], ["--order", "bfs"], ["--store", "sorted"]]:
        t.check(ring(t, 3), "--claim", "round", *words)
        t.check(ring(t, 3, without=1), "--claim", "round", *words, status=1)
        assert ("\npremises\n" not in (t.folder / "m.trail").read_text()) == (words in translating), words
        t.run("trail", "m.pml", "m.trail")
    t.file("w.pml", "bit x, y;\nactive proctype P() { do :: x = 1; x = 0 :: y = 1; y = 0 od }\n"
           "ltl both { (([]<> !x -> []<> x) && ([]<> x -> []<> y)) -> <> [] !y }\n")
    t.check("w.pml", "--claim", "both", "--memory-model", "tso", status=1)
    t.run("trail", "w.pml", "w.trail")


def check_threads_leave_the_premises_untranslated(t):
    for words in [], ["--plan", "none"], ["--reduce", "por"]:
        done = t.run("check", ring(t, 8), "--threads", "2", *words)
        assert "on one thread because of its fairness premises" in done.stderr, done.stderr
        t.check(ring(t, 8, without=1), "--threads", "2", *words, status=1)


@large
def check_a_formula_that_is_too_large_is_named(t):
    """Its translation fails, or the automaton has too many edges for a product, or it has too many conditions."""
    for n in 6, 8, 40:
        ring(t, n, more=f"ltl small {{ [] (at < {n}) }}\n")
        done = t.run("check", "m.pml", "--cycles", "ndfs", status=3)
        assert re.search(r"ltl round \(m\.pml:8\b.*the default methods need not translate", done.stdout), done.stdout
        found = verdicts(t.check("m.pml", "--cycles", "ndfs", status=3))
        assert found == {None: "verified", "small": "verified", "round": "inconclusive"}, found


def check_a_large_formula_of_the_command_line_leaves_the_others(t):
    t.file("m.dve", RING_IN_DVE.format(n=3))
    wide = " || ".join(f"<> (at == {i})" for i in range(65))
    for engine in [[], *ENGINES]:
        answer = t.check("m.dve", "--ltl", wide, "--ltl", "[] (at < 3)", *engine, status=3)
        assert [c["verdict"] for c in answer["claims"] if c["name"]] == ["inconclusive", "verified"]
        t.check("m.dve", "--ltl", wide, "--ltl", "[] (at < 2)", *engine, status=1)
    for words in [], ["--property", "acceptance"], ["--engine", "symbolic"]:
        done = t.run("check", "m.dve", "--ltl", wide, *words, status=3)
        assert "is too large: it has more than 64 different conditions" in done.stdout and done.stderr == "", done


def check_a_large_formula_gets_no_useless_advice(t):
    ring(t, 40)
    text = t.run("check", "m.pml", "--cycles", "ndfs", "--reduce", "auto", status=3).stdout
    assert "not checked ltl round (too large)" in text, text
    text = t.run("check", "m.pml", "--memory-model", "tso", status=3).stdout
    assert "is too large" in text and "default methods" not in text, text
    t.file("m.pml", RING.format(n=3) + "ltl wide { " + " || ".join(f"<> (at == {i})" for i in range(65)) + " }\n")
    assert "memory budget" not in t.run("check", "m.pml", status=3).stdout
    done = t.run("check", "m.pml", "--claim", "wide", status=3)
    assert (done.stdout + done.stderr).count("error:") == 0, done
    for command in "sim", "graph":
        assert "ltl wide (m.pml:8) is too large: " in t.run(command, "m.pml", "--claim", "wide", status=3).stderr


def check_only_a_trail_with_pairs_needs_their_format(t):
    alarm = "active proctype alarm() { byte k; k = 1; k = 2; at == 1; assert(false) }\nltl low { [] (at < 2) }\n"
    t.file("m.dve", RING_IN_DVE.format(n=40))
    for n in 3, 40:
        ring(t, n, more=alarm)
        t.file("n.pml", (t.folder / "m.pml").read_text().replace("false", "true"))
        formula = f"({fair_links(range(n))}) -> []<> (at == 39)"
        for words in (["m.pml", "--reduce", "merge"], ["m.pml", "--reduce", "merge", "--cycles", "ndfs"],
                      ["n.pml", "--reduce", "merge"],
                      ["m.dve", "--ltl", formula, "--invariant", "at < 2", "--property", "safety"]):
            t.run("check", *words, "--trail", f"{n}.trail", "--force", status=1)
            assert "\npremises\n" not in (t.folder / f"{n}.trail").read_text(), words
            assert t.run("trail", words[0], f"{n}.trail").stderr == ""


def check_the_alternatives_of_a_conclusion_are_no_assumptions(t):
    t.file("m.pml", "bit p, q, d;\nactive proctype P() { p = 1; q = 1; d = 1; p = 0; q = 0 }\n")
    for engine in [*ENGINES, ["--cycles", "ndfs"]]:
        for formula in "[]<> !p -> (<>[] d || <>[] q)", "<>[] d || <>[] q", "!([]<> !p) || <>[] d || <>[] q":
            t.check("m.pml", "--ltl", formula, "--fail-vacuous", *engine)
        for formula in "[]<> p -> (<>[] d || <>[] q)", "!([]<> p) || <>[] d || <>[] q", "!([]<> p && []<> d)":
            text = t.run("check", "m.pml", "--ltl", formula, "--fail-vacuous", *engine, status=1).stdout
            assert "no run meets its fairness premises" in text, text
        answer = t.check("m.pml", "--ltl", "[]<> d -> (<>[] p || <>[] q)", *engine, status=1)
        assert [p["response"] for p in answer["cycle"]["premises"]] == ["d"], answer["cycle"]
        assert "premises" not in t.check("m.pml", "--ltl", "<>[] p || <>[] q", *engine, status=1)["cycle"]


def check_a_tautology_is_reported_and_suits_every_method(t):
    t.file("m.pml", "byte p, q;\nactive [2] proctype P() { do :: p = 1 - p :: q = 1 - q od }\n")
    many = " && ".join(f"[]<> (p != {i})" for i in range(20))
    for premises in "[]<> p && []<> q", "[]<> p && ([]<> p -> []<> q)", f"{many} && []<> q":
        words = ["m.pml", "--ltl", f"({premises}) -> []<> q"]
        assert "it holds in every model" in t.run("check", *words, "--fail-vacuous", status=1).stdout
        t.check(*words, "--fairness", "weak", "--reduce", "symmetry")
        t.check(*words, "--fairness", "strong", "--reduce", "por")


def check_the_symbolic_engine_follows_a_chain_of_premises_at_once(t):
    """Each premise rules out the trigger of the one before."""
    def work(n):
        chain = " && ".join(f"([]<> (at == {i}) -> []<> (at == {(i + 1) % n}))" for i in range(n))
        t.file("m.pml", f"byte at;\nactive proctype P() {{ do :: at = (at + 1) % {n} :: skip od }}\n"
               f"ltl f {{ ({chain}) -> []<> (at == 0) }}\n")
        return t.check("m.pml", "--claim", "f", "--engine", "symbolic")["sets"]["work"]
    assert work(128) < 5 * work(64)


def check_what_is_no_premise_is_translated(t):
    """A run may show either of a and b again and again, but not both."""
    t.file("m.pml", "bit a, b, c;\nactive proctype P() { if :: do :: a = !a od :: do :: b = !b od fi }\n")
    for engine in ENGINES:
        t.check("m.pml", "--ltl", "(([]<> a && []<> b) -> []<> c) -> <> c", *engine, status=1)
        t.check("m.pml", "--ltl", "(([]<> a || []<> b) -> []<> c) -> <> c", *engine)
        for shown in "ab":
            t.check("m.pml", "--ltl", f"([]<> {shown} && (([]<> a && []<> b) -> []<> c)) -> <> c", *engine, status=1)


def check_a_fair_cycle_is_found_within_an_unfair_component(t):
    """It avoids x == 1, and Q is disabled in one of its states."""
    options = ["x == 0 -> x = 1", "x == 1 -> x = 2", "x == 2 -> x = 0", "x == 0 -> x = 2"]
    for order in options, options[::-1]:
        t.file("m.pml", "byte x;\nactive proctype P() { end: do" + "".join(f" :: d_step {{ {o} }}" for o in order) +
               " od }\nactive proctype Q() { d_step { x == 2 -> x = 9 } }\n")
        words = ["m.pml", "--ltl", "([]<> (x == 2) && ([]<> (x == 1) -> []<> (x == 9))) -> <> (x == 9)"]
        for engine in ["--plan", "none"], ["--engine", "symbolic"]:
            t.check(*words, *engine, status=1)
            t.check(*words, *engine, "--fairness", "weak", status=1)
            t.check(*words, *engine, "--fairness", "strong")


def check_a_reduction_keeps_what_premises_read(t):
    """Only the premises read a and b, and only one order of the steps has both set."""
    t.file("m.pml", "bit a, b; byte tried, passed;\n"
           "active proctype P() { bit k; do :: k = 1; a = 1; a = 0; k = 0 od }\n"
           "active proctype Q() { bit k; do :: k = 1; b = 1; b = 0; k = 0 od }\n"
           f"ltl never_both {{ ({fair_links(range(1, 40))} && []<> (a && b) && []<> (a && !b)) -> <> (tried == 1) }}\n")
    for reduction in "auto", "por", "por:always":
        t.check("m.pml", "--claim", "never_both", "--reduce", reduction, status=1)


def check_an_error_in_a_premise_is_an_error_of_the_model(t):
    t.file("m.pml", RING.format(n=40) + "bit a[2];\n")
    for engine in ENGINES:
        for links in 3, 40:
            for guard, status in ("", 1), ("at < 2 && ", 0):
                formula = f"({fair_links(range(links))} && ([]<> ({guard}a[at]) -> []<> (at == 0))) -> [] (at < 40)"
                answer = t.check("m.pml", "--ltl", formula, *engine, status=status)
                assert status == 0 or answer["error"]["kind"] == "model-error"


def check_a_pass_is_vacuous_if_no_run_meets_the_premises(t):
    """Each condition is true in some state, but the token cannot both stay at 0 and go on."""
    t.file("m.pml", "byte at;\nactive proctype P() { do :: at < 2 -> at++ :: skip od }\n")
    for engine in [*ENGINES, ["--cycles", "ndfs"]]:
        for second, is_vacuous in ("at == 2", True), ("at < 2", False):
            words = ["m.pml", "--ltl", f"([]<> (at == 0) && []<> ({second})) -> [] (at < 3)", *engine]
            findings = [f["message"] for f in t.check(*words)["vacuity"]["findings"]]
            assert ("no run meets its fairness premises" in findings) == is_vacuous, findings
    words = ["m.pml", "--ltl", "[]<> (at == 0) -> <> [] (at != 1)", "--fail-vacuous"]
    t.check(*words)
    t.file("m.pml", "byte at;\nactive proctype P() { do :: skip od }\nactive proctype Q() { at = 1; at = 2 }\n")
    t.check(*words)
    assert "no run meets its fairness premises" in t.run("check", *words, "--fairness", "weak", status=1).stdout


def check_a_search_with_premises_is_resumed(t):
    for without, status in (None, 0), (60, 1):
        words = [ring(t, 70, without=without), "--claim", "round", "--plan", "none"]
        whole = t.check(*words, status=status)
        t.run("check", *words, "--checkpoint", f"{status}.ckpt,0.000001", "--max-visits", "50", status=3)
        assert t.check(*words, "--resume", f"{status}.ckpt", status=status)["states"] == whole["states"]


def check_spin_takes_premises(t):
    for without, errors in (None, 0), (3, 1):
        done = t.run("spin", "-run", "-a", ring(t, 32, without=without), status=None)
        assert f"errors: {errors}\n" in done.stdout, done.stdout
    assert "START OF CYCLE" in t.run("spin", "-t", "-p", "m.pml").stdout
    t.run("spin", "-a", "m.pml")
    assert "round is too large" in (t.folder / "_spin_nvr.tmp").read_text()
    t.run("spin", "-a", ring(t, 2))
    assert "passed == 1" in (t.folder / "_spin_nvr.tmp").read_text()


if __name__ == "__main__":
    sys.exit(main(globals()))
