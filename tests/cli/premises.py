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
    return t.file("m.pml", RING.format(n=n) + f"ltl round {{ ({premises}) -> {goal or f'[]<> (at == {n - 1})'} }}\n{more}")


def verdicts(answer):
    return {claim["name"]: claim["verdict"] for claim in answer["claims"]}


def check_the_product_grows_with_the_model_alone(t):
    for n in 2, 6, 8, 32, 100:
        assert t.check(ring(t, n), "--claim", "round", "--plan", "none")["states"]["stored"] == 4 * n - 1
        assert t.check("m.pml", "--claim", "round", "--engine", "symbolic")["verdict"] == "verified"


def check_each_link_needs_its_premise(t):
    for engine in ENGINES:
        for without in 0, 35, 68:
            answer = t.check(ring(t, 70, without=without), "--claim", "round", *engine, status=1)
            assert [p["step"] for p in answer["cycle"]["premises"]] == [None] * 69
            assert f"tried == {(without + 1) % 70} is never true" in t.run("trail", "m.pml", "m.trail", "--details").stdout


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
    assert (t.folder / "m.trail").read_text().startswith("cairn trail 9\n")
    text = (t.folder / "m.pml").read_text()
    t.file("m.pml", text.replace("(tried == 2) ->", "(tried == 2 || tried == 1) ->"))
    t.error("trail", "m.pml", "m.trail", says="is not a trail of m.pml")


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
    methods = [["--cycles", "ndfs"], ["--cycles", "owcty"], ["--order", "bfs"], ["--store", "automaton"],
               ["--plan", "none", "--threads", "2"]]
    for words in methods:
        t.check(ring(t, 3), "--claim", "round", *words)
        t.check(ring(t, 3, without=1), "--claim", "round", *words, status=1)
        assert "\npremises\n" not in (t.folder / "m.trail").read_text()
        t.run("trail", "m.pml", "m.trail")
    t.file("w.pml", "bit x, y;\nactive proctype P() { do :: x = 1; x = 0 :: y = 1; y = 0 od }\n"
           "ltl both { (([]<> !x -> []<> x) && ([]<> x -> []<> y)) -> <> [] !y }\n")
    t.check("w.pml", "--claim", "both", "--memory-model", "tso", status=1)
    t.run("trail", "w.pml", "w.trail")
    assert "on one thread because of its fairness premises" in t.run("check", ring(t, 8), "--threads", "2").stderr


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
    assert "is too large: it has more than 64 different conditions" in t.run("check", "m.dve", "--ltl", wide, status=3).stdout


def check_what_is_no_premise_is_translated(t):
    """A run may show either of a and b again and again, but not both."""
    t.file("m.pml", "bit a, b, c;\nactive proctype P() { if :: do :: a = !a od :: do :: b = !b od fi }\n")
    for engine in ENGINES:
        t.check("m.pml", "--ltl", "(([]<> a && []<> b) -> []<> c) -> <> c", *engine, status=1)
        t.check("m.pml", "--ltl", "(([]<> a || []<> b) -> []<> c) -> <> c", *engine)


def check_a_reduction_keeps_what_premises_read(t):
    """Only the premises read a and b, and only one order of the steps has both set."""
    t.file("m.pml", "bit a, b; byte tried, passed;\nactive proctype P() { do :: a = 1; a = 0 od }\n"
           "active proctype Q() { do :: b = 1; b = 0 od }\n"
           f"ltl never_both {{ ({fair_links(range(1, 40))} && []<> (a && b) && []<> (a && !b)) -> <> (tried == 1) }}\n")
    t.check("m.pml", "--claim", "never_both", "--reduce", "auto", status=1)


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
