#!/usr/bin/env python3
"""--expect, --fail-fast and `cairn test`.

    expect.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import json
import re
import sys
from pathlib import Path
from xml.etree import ElementTree

from harness import large, main

COUNTER = """#ifndef N
#define N 3
#endif
byte n;
active proctype p() { do :: n = (n + 1) % N od }
ltl small { [] (n < 3) }
ltl zero { [] (n == 0) }
ltl moves { [] <> (n == 1) }
"""
# Only `early` has a short counterexample, and no machine finishes the other searches.
HUGE = """int a = 1, b = 2;
active proctype p() { do :: a = a * 69069 + b od }
active proctype q() { do :: b = b * 1664525 + a + 1 od }
ltl late { [] <> (a != b + 1 || a == b + 1) }
ltl early { [] (a == 1) }
ltl later { [] (a != 0 || b != 0 || a == b) }
"""


def expect(*values):
    return [word for value in values for word in ("--expect", value)]


def cases(t, name):
    return [(suite.get("name"), case.get("name"), case[0].tag)
            for suite in ElementTree.parse(t.folder / name).getroot() for case in suite]


def check_statuses(t):
    t.file("m.pml", COUNTER)
    for values, more, status in [
            (["violated"], [], 0), (["verified"], [], 1), (["inconclusive"], [], 1),
            (["zero=violated"], [], 0), (["ltl zero=violated", "safety=verified", "moves=verified"], [], 0),
            (["zero=verified"], [], 1), (["small=violated"], [], 1),
            (["small=verified"], [], 1), (["small=verified", "violated"], [], 0),
            (["zero=violated"], ["-D", "N=4"], 1),
            (["violated"], ["--claim", "small", "--max-states", "1"], 3),
            (["small=violated"], ["--claim", "small", "--max-states", "1"], 3),
            (["inconclusive"], ["--claim", "small", "--max-states", "1"], 0),
            (["[](n==1)=violated"], ["--ltl", "[] (n == 1)", "--claim", "none"], 0),
            (["reachable n == 7=violated"], ["--reachable", "n == 7", "--claim", "none"], 0),
            (["verified"], ["--ltl", "n == 0", "--claim", "none", "--fail-vacuous"], 1)]:
        done = t.run("check", "m.pml", *expect(*values), *more, status=status)
        if "--fail-vacuous" not in more:
            assert done.stdout.splitlines()[-1].startswith("unexpected: " if status else "as expected: "), done.stdout


def check_an_expected_assertion_leaves_formulas_undecided(t):
    t.file("m.pml", "byte n; init { assert(n == 1); do :: n = 1 - n od } ltl moves { [] <> n }")
    t.run("check", "m.pml", *expect("safety=violated"))
    t.run("check", "m.pml", *expect("moves=violated"), status=1)


def check_safety_beside_a_formula(t):
    text = "byte n; init { do :: n = 1 - n; assert(n < %d) od }"
    for formula in ["[] (n < 9)", "[] <> n"]:
        t.run("check", t.file("m.pml", text % 2), "--ltl", formula, *expect("safety=verified"))
        t.run("check", t.file("m.pml", text % 1), "--ltl", formula, *expect("safety=verified"), status=1)
        t.run("check", "m.pml", "--ltl", formula, *expect("safety=violated"))


def check_refusals(t):
    t.file("m.pml", COUNTER)
    t.error("check", "m.pml", *expect("broken"), says="must be verified, violated or inconclusive")
    t.error("check", "m.pml", *expect("smal=verified"), says="'safety', 'small', 'zero', 'moves'")
    t.error("check", "m.pml", "--ltl", "[] (n < 9)", "--claim", "none", *expect("safety=verified"), says="names no")
    t.error("check", "m.pml", *expect("verified", "violated"), says="contradict")
    t.error("check", "m.pml", "--fail-fast", *expect("zero=violated"), says="leave out --fail-fast")
    t.error("check", t.file("bad.pml", "init { x }"), *expect("violated"))


def check_no_listed_expectation_is_dropped(t):
    for comment, status in (("/* cairn test: --claim small */ /* cairn test: --claim small --expect violated */", 1),
                            ("// cairn test: --claim small\n// cairn test --claim small --expect violated", 1),
                            ("// cairn test: --claim small\n// Cairn test : --claim small --expect violated", 1),
                            ("/* cairn test: --claim small\n * --expect violated */", 2),
                            ("/* cairn test: --claim small\n * - a remark; cairn test runs this */", 0)):
        t.run("test", t.file("m.pml", comment + "\n" + COUNTER), status=status)
    t.error("check", "m.pnml", "--queries", "Liveness", *expect("verified"), says="no verdict to expect")


def check_reports(t):
    t.run("check", t.file("m.pml", COUNTER), "-D", "N=4", *expect("zero=violated"), "--junit", "r.xml", "--json",
          "r.json", status=1)
    assert [c[1:] for c in cases(t, "r.xml")] == [
        ("ltl zero", "system-out"), ("safety", "system-out"), ("ltl small", "failure"), ("ltl moves", "system-out")]
    assert json.loads((t.folder / "r.json").read_text())["expectations"][2] == {
        "property": "ltl small", "expected": "verified", "found": "violated", "met": False}


def check_sizes_and_resuming(t):
    t.file("m.pml", COUNTER)
    done = t.run("check", "m.pml", "--claim", "small", "--vary", "N=4..6", *expect("violated"))
    assert "3 sizes: 3 violated; 3 as expected" in done.stdout, done.stdout
    t.run("check", "m.pml", "--claim", "small", "--vary", "N=3..4", *expect("violated"), status=1)
    t.file("big.pml", "int x; init { do :: x < 5000 -> x++ :: else -> assert(0) od }")
    t.run("check", "big.pml", "--checkpoint", "c,0.000001", "--max-visits", "3000", *expect("violated"), status=3)
    t.run("check", "big.pml", "--resume", "c", *expect("violated"))
    t.run("check", "big.pml", "--resume", "c", status=1)


def check_fail_fast(t):
    t.file("m.pml", HUGE)
    for more in [[], ["--plan", "none"], ["--threads", "2"], ["--order", "bfs"]]:
        answer = t.check("m.pml", "--fail-fast", "--claim", "early", "--claim", "later",
                         "--invariant", "a != b || a == b", *more, status=1)
        assert answer["error"]["message"] == "ltl early does not hold" and answer["error"]["length"] == 1, answer
        assert [c["verdict"] for c in answer["claims"]].count("violated") == 1
    done = t.run("check", "m.pml", "--fail-fast", status=1)
    assert "--fail-fast stopped the search" in done.stdout and "goes on" not in done.stderr, done
    models = t.file("a.pml", "init { assert(0) }"), t.file("b.pml", "init { skip }")
    done = t.run("check", *models, "--fail-fast", status=1)
    assert "1 violated, 1 not checked" in done.stdout
    t.run("check", "b.pml", "--fail-fast")


def check_listed_checks(t):
    (t.folder / "spec").mkdir()
    t.file("spec/low.ltl", "[] (n < 9)\n")
    t.file("spec/plain.pml", "init { assert(0) }")
    t.file("spec/m.pml", """/* cairn test: --expect zero=violated
 * Not a check, although it says that cairn test takes --expect verified
 * cairn test: --claim small --vary N=2..3 */
// cairn test: --claim-file low.ltl --expect violated\r
""" + COUNTER + """/* cairn test: --ltl '[] (n != 7)' --claim "none" */""")
    done = t.run("test", "--junit", "r.xml", "--json", "r.json")
    assert re.findall(r"(?m)^(\S+) +passed +(\w+)", done.stdout) == [
        ("spec/m.pml:1", "violated"), ("spec/m.pml:3", "verified"), ("spec/m.pml:3", "verified"),
        ("spec/m.pml:4", "violated"), ("spec/m.pml:13", "verified")], done.stdout
    assert done.stdout.endswith("5 checks: 5 passed; 1 model lists no check\n")
    assert t.files() == ["r.json", "r.xml", "spec"]
    assert {c[2] for c in cases(t, "r.xml")} == {"system-out"}
    assert len({c[0] for c in cases(t, "r.xml")}) == 5
    assert json.loads((t.folder / "r.json").read_text())["checks"][2] == {
        "position": "spec/m.pml:3", "options": "--claim small --vary N=2..3 (N=3)", "passed": True}
    t.error("test", "spec/plain.pml", says="lists no check")
    t.error("test", "nowhere.pml", says="nowhere.pml")


def check_failed_checks(t):
    t.file("m.pml", "// cairn test: --claim zero\n// cairn test: --claim small --expect violated\n"
           "// cairn test: --claim small -D N=4\n" + COUNTER)
    done = t.run("test", "m.pml", "--junit", "r.xml", status=1)
    assert done.stdout.count("FAILED") == 3 and "check m.pml --claim zero --expect verified" in done.stdout
    assert [c[2] for c in cases(t, "r.xml")] == ["failure"] * 3
    assert "ltl zero" in t.run("trail", "m.pml", "m.test-1.trail").stdout
    assert "ltl small" in t.run("trail", "m.pml", "m.test-3.trail").stdout
    assert "1 failed, 2 not run" in t.run("test", "--fail-fast", status=1).stdout
    t.file("m.pml", "// cairn test: --claim small --max-states 1 --expect violated\n" + COUNTER)
    t.run("test", status=3)


@large
def check_lines_name_no_files_or_programs(t):
    for words, says in [
            *((f"--{name} out", f"cannot ask for --{name}") for name in
              ["json", "junit", "trail", "checkpoint", "resume", "link", "disk-folder"]),
            *((f"--{name}", f"cannot ask for --{name}") for name in ["allow-c", "force", "all-trails", "mpi", "help"]),
            ("other.pml", "unexpected 'other.pml'"), ("--ltl '[] n", "quote is not closed"), ("--ltl", "needs a value"),
            ("--expcet violated", "did you mean '--expect'"), ("--vary N=3..1", "range is empty"),
            ("--store help", "cannot ask for help")]:
        t.file("m.pml", f"// cairn test: --expect violated\n// cairn test: {words}\n{COUNTER}")
        done = t.error("test", "m.pml", says=says)
        assert done.stderr.startswith("m.pml:2: error: ") and "1 passed, 1 failed" in done.stdout, done
        assert t.files() == ["m.pml"]


def with_macro(t, macro, *lines):
    return t.file("m.pml", "\n".join([f"// cairn test: -D {macro}", *lines, "init { skip }"]))


def check_guarding_an_undef_is_no_use_of_a_macro(t):
    for guard in "#ifdef N", "#if defined(N)\n#warning no N":
        t.error("test", with_macro(t, "N", guard, "#undef N", "#endif"), says="undefined before its first use")
    for rest in "#define M\n#endif", "#else\nbit b;\n#endif", "#endif\n#define N 1":
        t.run("test", with_macro(t, "N", "#ifdef N", "#undef N", rest))
    assert "warning" not in t.run("test", with_macro(t, "N", "#if N > 5", "#undef N", "#endif")).stderr


def check_a_guard_of_several_undefs(t):
    lines = ["#if defined(A) || defined(B)", "#undef A", "#undef B", "#endif"]
    for macros in "A", "B", "A -D B":
        assert "undefined before its first use" in t.run("test", with_macro(t, macros, *lines), status=2).stderr
    t.run("test", with_macro(t, "A", "#define B", *lines))


def check_only_a_macro_in_the_wrong_case_fails_a_test(t):
    for test in "#ifndef N", "#if N > 2":
        t.error("test", with_macro(t, "n=5", test, "#endif"), says="did you mean 'N'?")
    t.error("check", "m.pml", "-D", "n=5", says="did you mean 'N'?")
    t.run("test", with_macro(t, "N=5", "byte n;"))
    t.run("test", with_macro(t, "bug", "#ifdef BUG", "#ifdef bug", "#endif", "#endif"))
    assert "no effect" in t.run("test", with_macro(t, "ALGO1", "#ifdef ALGO2", "#endif")).stderr
    t.run("check", "m.pml", "-D", "ALGO1", "--expect", "verified")


def check_true_that_a_condition_takes_as_false(t):
    for test in "#if BUG", "#if BUG == 1":
        t.error("test", with_macro(t, "BUG=true", test, "#endif"), says="'true' is no macro")
    t.run("test", with_macro(t, "BUG=false", "#if BUG", "#endif"))
    t.run("test", with_macro(t, "BUG=true", "#if BUG == true", "#endif"))


def check_words_that_a_condition_cannot_tell_apart(t):
    for test in "#if MODE == slow", "#if slow != (MODE)":
        t.error("test", with_macro(t, "MODE=fast", test, "#endif"), says="'fast' is no macro")
    assert "'slow' is no macro" in t.run("test", with_macro(t, "MODE=slow", "#if MODE == slow", "#endif")).stderr
    t.run("test", with_macro(t, "MODE=fast", "#define fast 1", "#if MODE == slow", "#endif"))


def check_a_line_with_a_character_that_looks_like_a_blank(t):
    for blank in "\u00a0", "\u2003", "\u3000", "\u200b", "\f":
        for line in "//_cairn test: -D A", "// cairn_test: -D A", "// cairn test_: -D A", "// cai_rn test: -D A":
            t.file("m.pml", f"// cairn test:\n{line.replace('_', blank)}\ninit {{ skip }}")
            t.error("test", "m.pml", says="m.pml:2: error: this line is not run")
        t.file("m.pml", f"/* cairn test:\n *{blank}--expect violated */\ninit {{ skip }}")
        t.error("test", "m.pml", says="the next line has more options")
    t.file("m.pml", b"// cairn test:\n//\xa0cairn test: -D A\ninit { skip }")
    t.error("test", "m.pml", says="this line is not run")
    for line in "//\u00a0cairn test: -D A", "// cairn test: -D A=1\u00a0--no-deadlock":
        t.error("test", t.file("m.pml", f"{line}\ninit {{ skip }}"), says="no-break space")


def check_a_line_with_a_stray_word(t):
    for words, says in [("\u00a0--expect verified", "no-break space"), (" \u2013expect verified", "dash"),
                        (" --ltl \u201c[] x\u201d", "curly quote"), (" foo", "unexpected 'foo'"),
                        (" --ltl", "needs a value")]:
        said = t.error("test", t.file("m.pml", f"// cairn test:{words}\ninit {{ skip }}"), says=says).stderr
        assert said.count("error:") == 1, said


def check_the_name_of_a_split_formula(t):
    formula = "forall (i : 0 .. 69) { [] (asked[i] -> <> !asked[i]) }"
    t.file("m.pml", "bool asked[70];\nactive proctype P() { asked[5] = true; asked[5] = STAYS }\n"
           f"ltl answered {{ {formula} }}")
    for stays, right, wrong in ("0", "verified", "violated"), ("1", "violated", "verified"):
        words = ["check", "m.pml", "-q", "-D", f"STAYS={stays}", "--compiler", "none", "--expect"]
        assert f"as expected: answered is {right}\n" in t.run(*words, f"answered={right}").stdout
        assert f"answered is {right}, but should be {wrong}" in t.run(*words, f"answered={wrong}", status=1).stdout
    t.run(*words, "ltl answered=violated", "--expect", "answered/1=verified")
    t.run(*words, f"{formula}=violated", "--ltl", formula, "--claim", "none")
    t.error(*words, "answered=verified", "--claim", "answered/1", says="names no property")


def check_json_names_the_formulas_that_are_left_out(t):
    t.file("m.pml", COUNTER)
    assert t.check("m.pml", status=1)["unselected"] == []
    assert t.check("m.pml", "--claim", "small")["unselected"] == ["zero", "moves"]
    for options in ["--property", "safety"], ["--claim", "none"]:
        assert t.check("m.pml", *options)["unselected"] == ["small", "zero", "moves"], options


def check_embedded_c_needs_permission(t):
    t.file("m.pml", "// cairn test:\ninit { c_code { ; } }")
    t.error("test", says="--allow-c")
    t.run("test", "--allow-c")


@large
def check_the_example_models(t):
    models = Path(t.source) / "models"
    done = t.run("test", models, models / "stack.c")
    assert re.search(r"\n(\d+) checks: \1 passed; 1 model lists no check\n",
                     done.stdout), done.stdout


if __name__ == "__main__":
    sys.exit(main(globals()))
