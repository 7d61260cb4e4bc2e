#!/usr/bin/env python3
"""What the author of a model is told: where a counterexample ends, hints, and warnings of properties that cannot fail.

    hints.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import json
import re
import sys
from pathlib import Path

from harness import large, main

PULSE = "byte x; active proctype p() { do :: x = 1; x = 2; x = 0 od }\n"


@large
def check_a_counterexample_ends_where_the_claim_fails(t):
    for text, more in [("ltl low { [] (x < 2) }", []), ("", ["--ltl", "[] (x < 2)"]),
                       ("", ["--ltl", "[] (x == 1 -> X x == 0)"]), ("", ["--ltl", "x < 2 W x == 7"]),
                       ("never { do :: x == 2 -> break :: else od }", [])]:
        for method in [[], ["--reduce", "auto"], ["--order", "dfs"], ["--engine", "symbolic"], ["--threads", "2"]]:
            answer = t.check(t.file("m.pml", PULSE + text), "--trail", "m.trail", *more, *method, status=1)
            end = answer["error"]["length"], answer["counterexample"]["final"]["x"]
            assert end == (2, "2"), (text, more, method)
            assert " after 2 steps" in t.run("trail", "m.pml").stdout
    assert t.check(t.file("m.pml", PULSE), "--ltl", "[] (x > 0)", status=1)["error"]["length"] == 0
    t.run("check", "m.pml", "--ltl", "[] (x < 2)", "--all-trails", status=1)
    assert " after 2 steps" in t.run("trail", "m.pml", "m.run-1.trail").stdout


def check_propositions_have_their_own_text(t):
    model = ("mtype = { on }; mtype m; byte x; chan c = [1] of { byte };\n"
             "active proctype p() { a: x = 1; b: skip; z: false }\n")
    for macro, formula, texts in [
            ("f [] (p@a -> (p[0]@z U len(c) > 0))", "f", ["p@a", "p[0]@z", "len(c) > 0"]),
            ("f p@a -> <> c?[1]", "[] (f)", ["p@a", "c?[1]"]),
            ("f <> (m == on)", "[] (f)", ["m == on"]),
            ("f(i) [] (p[i]@b -> <> x > i + 1)", "f(0)", ["p[0]@b", "x > 0 + 1"]),
            ("f(u, v) [] (u -> <> v)\n#define big (x > 5)", "f(p@a, big)", ["p@a", "big"])]:
        t.file("m.pml", f"{model}#define {macro}\nltl {{ {formula} }}")
        assert t.check("m.pml", "--claim", "ltl_0", status=1)["counterexample"]["propositions"] == texts, macro


def check_lists_of_claims_count_the_rest(t):
    t.file("m.pml", PULSE + "".join(f"ltl f{i} {{ [] (x != {i + 3}) }}\n" for i in range(7)))
    assert "ltl f5, 1 more claim, model errors" in t.run("check", "m.pml").stdout


def check_the_hint_at_end_labels(t):
    channel = "chan c = [1] of { byte }; byte x;\n"
    for text, is_hinted in [("active proctype s() { x = 1; do :: c?x; x++ od } init { c!1 }", True),
                            ("active [2] proctype s() { again: c?x; goto again }", True),
                            ("active proctype s() { do :: x++; c?x od }", False),
                            ("active proctype s() { c?x }", False),
                            ("active proctype s() { do :: c?x od } init { x == 1 }", False),
                            ("active [2] proctype s() { do :: x == 1 od }", False)]:
        done = t.run("check", t.file("m.pml", channel + text), status=1)
        assert ("put the label end:" in done.stdout) == is_hinted, text


def check_nets_show_places(t):
    model = Path(t.source) / "models" / "philosophers.pnml"
    t.run("check", model, "--property", "deadlock", status=1)
    for view in [[], ["--full"], ["--chart"], ["--html", "-"], ["--variable", "wait"]]:
        assert "|..|" not in t.run("trail", model, *view).stdout, view
    assert "think<1>: 1 -> 0, wait<1>: 0 -> 1" in t.run("trail", model).stdout
    assert "think<1>:" not in t.run("trail", model, "--variable", "wait").stdout
    assert '"name": "wait\\u003c1>", "from": "0", "to": "1"' in t.run("trail", model, "--html", "-").stdout


def check_charts(t):
    name = "a_rather_long_name_of_a_message"
    t.file("m.pml", f"mtype = {{ {name} }}; chan c = [1] of {{ mtype, int, int }}; chan d = [0] of {{ mtype, int }};\n"
           "active proctype first() { d?_,_; assert(false) }\n"
           f"active proctype second() {{ c?_,_,_; d!{name},7654321 }}\n"
           f"active proctype third() {{ c!{name},1000000,2000000 }}\n")
    t.run("check", "m.pml", status=1)
    for view in [["--chart"], ["--svg", "-"]]:
        chart = re.sub(r"<title>.*?</title>", "", t.run("trail", "m.pml", *view).stdout)
        assert re.findall(r"(\w+)\[\d\]", chart) == ["first", "second", "third"], chart
        assert chart.count(f"{name}, 1000000, 2000000") == 2 and f"{name}, 7654321" in chart, chart


def check_constant_comparisons(t):
    head = "#define K 1\nbyte b; short s; bit f, g; int i; unsigned u : 3; typedef R { byte k }; R r[2];\n"
    for statement, says in [
            ("assert((b < s) <= f)", None),
            ("assert(f == g == f || true)", None), ("assert(b >= 0)", "always true"),
            ("assert(0 <= r[1].k)", "always true"),
            ("assert(b < 256)", "0 to 255"), ("assert(f <= K)", "0 to 1"), ("b != -1", "always true"),
            ("if :: u == 8 :: else fi", "always false"), ("assert(s > -40000)", "-32768 to 32767"),
            ("assert(s >= 0 && i != -1 && b < 255 && b - 1 < 0)", None), ("b >= 0", None)]:
        t.file("m.pml", f"{head}init {{ {statement} }}")
        said = t.run("check", "m.pml").stderr
        assert said == "" if says is None else said.count("warning:") == 1 and says in said, (statement, said)
        assert t.run("check", "m.pml", "--warn", "no-suspect").stderr == ""
    for more in [["--invariant", "b >= 0"], ["--ltl", "[] (0 <= b)"]]:
        assert t.run("check", t.file("m.pml", head + "init { b++ }"), *more).stderr.count("warning:") == 1, more
    dve = "byte b; process P { state s; init s; assert s: %s; trans s -> s { guard b >= 0; }; } system async;"
    for condition, n in [("b != -1", 1), ("b >= 0", 1), ("b < 5", 0)]:
        assert t.run("check", t.file("m.dve", dve % condition)).stderr.count("warning:") == n, condition


def check_a_varied_macro_whose_value_is_unused(t):
    t.file("part.h", "byte y = N;\n")
    for text, more, warns in [("#ifdef N\n#endif", [], True), ("#if defined(N) || defined N\n#endif /* N */", [], True),
                              ("#ifndef N\n#define N 2\n#endif", [], True), ("#if N\n#endif", [], False),
                              ('#ifdef N\n#include "part.h"\n#endif', [], False),
                              ("#ifdef N\n#endif", ["--invariant", "x <= N + 2"], False)]:
        said = t.run("check", t.file("m.pml", f"{text}\n{PULSE}"), "--vary", "N=0,1", *more,
                     status=2 if warns else 0).stderr
        assert said.count("only tests whether N is defined") == warns, (text, said)


def check_one_value_works_like_a_definition(t):
    t.file("m.pml", "#define N 2\nbyte x; active proctype p() { x = N; printf(\"is %d\\n\", x); assert(x == 2) }")
    t.file("n.pml", "#define N 2\ninit { assert(N == 7) }")
    one = ["--vary", "N=7"]
    assert "is 7" in t.run("sim", "m.pml", *one, status=1).stdout
    assert "x = 7" in t.run("graph", "m.pml", *one).stdout
    assert t.run("info", "m.pml", "--code", *one).stdout != t.run("info", "m.pml", "--code").stdout
    assert "1 verified, 1 violated" in t.run("check", "m.pml", "n.pml", *one, status=1).stdout
    t.run("check", "m.pml", *one, "--all-trails", status=1)
    assert t.run("check", "-", *one, give=(t.folder / "n.pml").read_text()).stdout.startswith("verified")
    assert "verified" in t.run("bench", "n.pml", *one, "--repeat", "1", "--table", "json").stdout
    t.error("sim", "m.pml", "--vary", "N=2..3", says="one value")
    t.file("big.pml", "#define N 2\nint x; active proctype p() { do :: x < N -> x++ :: x > 0 -> x-- od }")
    t.run("check", "big.pml", "--vary", "N=5000", "--checkpoint", "c,0.000001", "--max-visits", "3000", status=3)
    assert t.check("big.pml", "--resume", "c")["states"]["stored"] > 10000
    t.error("check", "big.pml", "--resume", "c", *one, says="--vary differs")


def check_leads_to(t):
    hint = "write [] (p -> <> q)"
    t.error("check", t.file("m.pml", PULSE), "--ltl", "x == 1 ~> x == 2", says=hint)
    t.error("check", t.file("m.pml", PULSE + "ltl { (x == 1) ~> (x == 2) }"), says=hint)
    assert hint in t.run("automaton", "p ~> q", status=None).stderr


def check_listings_of_spin(t):
    t.file("m.pml", "#define TOP 7\nbyte x;\ninline add(k) { x = x + k }\n"
           "active proctype p() { L: do :: x < TOP -> atomic { add(1) } :: else -> x = 0 od }\n"
           "ltl often { [] <> (x == 9) }\n")
    listing = t.run("spin", "-I", "m.pml").stdout
    assert "x < 7" in listing and "x = x + 1" in listing and "L:" in listing and "add" not in listing, listing
    assert "TOP" not in (t.folder / "pan.pre").read_text()
    assert t.check("pan.pre", status=1)["error"]["kind"] == "acceptance-cycle"
    t.run("spin", "-a", "m.pml")
    t.file("n.pml", (t.folder / "m.pml").read_text().replace("ltl", "//"))
    assert t.check("n.pml", "--claim-file", "_spin_nvr.tmp", status=1)["error"]["kind"] == "acceptance-cycle"
    t.file("n.pml", "byte x; init { do :: x = 9; x = 0 od }")
    t.check("n.pml", "--claim-file", "_spin_nvr.tmp")


# ---- advice that can be followed; soundness/grammar/advice.py follows it on random models ----

def advice(t, body, head=""):
    text = f"bool done, x, a[2]; chan c = [2] unordered of {{ bit }};\n{head}\n"
    text += f"active fair proctype P() {{\n{body}\n}}\n"
    return t.check(t.file("m.pml", text), "--ltl", "<> (done || a[1])", status=1)["cycle"]["advice"]


def check_a_hint_shows_the_line_with_its_mark(t):
    for option, head, line, marked in [
            ("fair any (i : 0 .. 1) a[i] = !a[i]", "", 5, "any (i : 0 .. 1) fair a[i] = !a[i]"),
            ("any (i : 0 .. 1) strongly fair any (j : I) a[j] = i /* why */", "#define I 0 .. 1", 5,
             "any (i : 0 .. 1) any (j : I) strongly fair a[j] = i"),
            ("fair x -> done = true;\n skip", "", 5, "strongly fair x -> done = true;"),
            ("// finish\n done = true", "", 5, "fair done = true"),
            ("/* one\n two */\n done = true;\n skip", "", 5, "fair done = true;"),
            ("EITHER", "#define EITHER if :: skip :: \\\n done = true \\\n fi", 2, "fair done = true"),
            ("done = true; " * 5, "", 5, "fair " + "done = true; " * 3 + "done = …"),
            ("done=true;" * 5, "", 5, "fair " + "done=true;" * 4 + "done= …"),
            (f'done = true; printf("{"word " * 9}")', "", 5, "fair done = true; printf …"),
            ("MARK x -> SET", "#define MARK fair\n#define SET done = true", 6, "strongly fair x -> SET"),
            ("either(done)", "inline either(s) { if :: skip :: s = true fi }", 2, "fair s = true"),
            ("EITHER(done)", "#define EITHER(v) if :: skip :: v = true fi", 2, "fair v = true"),
            ("atomic { if :: done = true :: a[1] = true fi }", "", 5,
             "fair atomic { if :: done = true :: a[1] = true fi }")]:
        said = advice(t, f"do :: x = !x\n:: {option}\nod", head)
        assert said.endswith(f"option at line {line} is taken in the end? If so, write ':: {marked}'."), (option, said)


def check_a_hint_names_an_included_file(t):
    t.file("part.h", "\ninline either(s) { if :: skip :: s = true fi }\n"
           "inline both(s) { atomic { x = !x; if :: skip :: s = true fi } }\n")
    for call, says in ("either", "the option at line 2 of part.h is"), ("both", "the choice at line 3 of part.h is"):
        assert says in advice(t, f"do :: {call}(done) od", '#include "part.h"'), call


def check_a_select_is_replaced_as_it_is_written(t):
    for head, family in [
            ("inline pick(r, hi) { select (r : 0 .. hi) }", "(v : 0 .. hi) strongly fair r = v"),
            ("inline pick(v, hi) { select (v : 0 .. hi) }", "(v2 : 0 .. hi) strongly fair v = v2"),
            ("#define pick(r, hi) select (r : 0 .. hi)", "(v : 0 .. hi) strongly fair r = v"),
            ("#define pick(r, v) select (r : 0 .. \\\n v)", "(v2 : 0 .. v) strongly fair r = v2"),
            ("#define BIT 0 .. 1\ninline pick(r, hi) { select (r : BIT) }", "(v : BIT) strongly fair r = v")]:
        family = f"if :: any {family} fi"
        assert advice(t, "do :: pick(x, 0); pick(done, 1) od", head).endswith(f"select by '{family}'."), head
        followed = re.sub(r"select \([^)]*\)", family, (t.folder / "m.pml").read_text())
        t.check(t.file("m.pml", followed), "--ltl", "<> done")
    for last, says in (255, "(v : 0 .. 255)"), (256, "no mark can force"), (20000, "no mark can force"):
        assert says in advice(t, f"int n; do :: select (n : 0 .. {last}); done = n == 3 od"), last


def check_a_hint_says_what_helps_where_no_mark_does(t):
    for body, says in [
            ("do :: strongly fair select (done : 0 .. 1) od", "'if :: any (v : 0 .. 1) strongly fair done = v fi'"),
            ("bit v; do :: select (done : 0 .. 1) od", "(v2 : 0 .. 1) strongly fair done = v2 fi'"),
            ("do :: select (done : x .. x | 1) od", "(v : first .. last where x <= v && v <= (x | 1))"),
            ("c!1; do :: c!0; c?done od", "line 4 needs an option for each"),
            ("chan d = [2] unordered of { bit, bit }; d!0,1; do :: d!0,0; d?x,done od",
             "strongly fair', and receive v in the field in which they differ."),
            ("do :: atomic { x = !x; if :: skip :: done = true fi } od", "move it out of its atomic sequence"),
            ("do :: x = !x :: { done = true } unless { a[0] } od", "no mark can force the choice at line 4.")]:
        assert says in advice(t, body), body
    said = advice(t, "do :: atomic { _nr_pr < 2 -> run W() } od",
                  "fair proctype W() { if :: skip :: strongly fair done = true fi }")
    assert "no mark can force the choice at line 2, since its process ends" in said, said


def check_only_the_failing_copy_is_shown(t):
    t.file("m.pml", "bool a[4], b[4];\n"
           "active [4] proctype P() { a[_pid] = true; b[_pid] = _pid != 2; end: do :: skip od }")
    for formula in "[] (a[i] && !b[i] -> <> (b[i] || i != 2))", "[] (a[i] -> X (b[i] || i != 2))":
        words = ["--ltl", f"forall (i : 0 .. 3) {{ {formula} }}", "--trail", "m.trail"]
        for said in t.run("check", "m.pml", *words, status=1).stdout, t.run("trail", "m.pml").stdout:
            assert set(re.findall(r"with i = (\d) is", said)) == {"2"}, said
        assert "with i = 3 is" in t.run("trail", "m.pml", "--full").stdout


def check_a_copy_that_fails_on_every_run_is_named(t):
    t.file("m.pml", "bool a[N]; active [N] proctype P() { a[_pid] = true }\n"
           "ltl { forall (i : 0 .. N-1) { <> (a[i] && i != N-1) } }")
    for n, words in (4, ["-D", "N=4"]), (2, ["-D", "N=2"]), (4, ["--vary", "N=4..5"]):
        said = t.run("check", "m.pml", *words, status=1).stdout
        assert f"does not hold for i = {n - 1} " in said and "with i =" not in said and "a[0]" not in said, said
    formula = "forall (i : 0 .. 3) { <> (a[i] && i != 3) && [] <> a[i] }"
    said = t.run("check", "m.pml", "-D", "N=4", "--ltl", formula, status=1).stdout
    assert not re.search(r"i = [012]", said), said


def check_the_first_violated_size_has_its_cause(t):
    t.file("m.pml", "byte x; active proctype P() { x = N; assert(x < 2) }")
    said = t.run("check", "m.pml", "--vary", "N=1..3", "--vary-all", status=1).stdout
    assert re.findall(r"where x = (\d)", said) == ["2"] and "x was last written in step 1" in said, said
    stuck = "".join(f"active proctype P{i}() {{ c?{i + 2}; N }}\n" for i in range(30))
    t.file("m.pml", "chan c = [0] of { bit };\n" + stuck)
    assert len(t.run("check", "m.pml", "--vary", "N=1", status=1).stdout.splitlines()) < 22
    assert "P29[29] waits" in t.run("check", "m.pml", "--vary", "N=1", "--details", status=1).stdout


def check_a_faulty_range_is_named_and_its_hint_works(t):
    head = "#define N 3\nmtype = { a, b, c }; mtype:side = { left, right }; byte x;\n"
    for use in ["do :: any (i %s) x = i od", "each (i %s) { x = i }", "x = count (j : 0 .. 1, i %s where i > j) { x }",
                "assert(exists (i %s) { x < i })", "select (x %s)", "for (x %s) { skip }"]:
        for wrong, says, right in [
                (": N", "not a count", ": 0 .. N - 1"), (": 3", "not a count", ": 0 .. 2"),
                (": N << 1", "not a count", ": 0 .. (N << 1) - 1"), (": mtype", "not a range", ": c .. a"),
                (": mtype:side", "not a range", ": right .. left"), (": a .. c", "backwards", ": c .. a")]:
            said = t.error("check", t.file("m.pml", f"{head}init {{ {use % wrong} }}"), says=says).stderr
            assert right[2:] in said.split("hint:")[1], said
            t.run("info", t.file("m.pml", f"{head}init {{ {use % right} }}"))
        said = t.error("check", t.file("m.pml", f"{head}init {{ {use % ': 1, 2'} }}"), says="expected '..'").stderr
        assert "count" not in said.splitlines()[0], said
    for use, says in [("do :: any (i : x) skip od", "where i < n"), ("select (x : x)", "0 .. x - 1"),
                      ("each (i : 2, j : 0 .. 1) { skip }", "': 0 .. 1'"), ("do :: any (mtype m) skip od", "c .. a"),
                      ("for (x in mtype) { skip }", "c .. a")]:
        t.error("check", t.file("m.pml", f"{head}init {{ {use} }}"), says=says)
    t.run("info", t.file("m.pml", "let count(n) = n + 1; active proctype P() { byte v } ltl { [] (count(P:v) > 0) }"))


def check_an_invariant_has_no_temporal_operator(t):
    dve = "byte x; process P { state s; init s; trans s -> s {}; } system async;"
    for model in t.file("m.pml", PULSE), t.file("m.dve", dve):
        t.error("check", model, "--invariant", "[] x < 3", says="leave out the '[]'")
        t.check(model, "--invariant", "x < 3")
        for formula in "[] (x == 1 -> <> (x == 0))", "<> (x == 0)":
            t.error("check", model, "--invariant", formula, says="give a formula to --ltl")
            t.check(model, "--ltl", formula)
        for formula in "[] (x == 1 -> X x == 2)", "[] (x < 3 U x == 0)":
            t.error("check", model, "--invariant", formula, says="give a formula to --ltl")
    t.error("check", t.file("m.pml", PULSE + "bit next, U;"), "--invariant", "[] (next < 2 || U)", says="leave out")
    for formula in "always x", "G (x < 3)":
        t.error("check", "m.pml", "--invariant", formula, says="give --ltl a formula with [] or <>")


def check_a_comparison_with_itself_is_reported(t):
    head = "#define SAME(p, q) (p == q)\nbyte v[2]; inline same(p, q) { assert(p == q) }\n"
    for text, warns in [("assert(v[0] == v[ 0 ])", True), ("v[0] + 1 <= v[0] + 1", True),
                        ("assert(v[0] == v[1])", False), ("assert((v[0]) == v[0])", True),
                        ("assert((v[0] + 1) * 1 == v[0] + 1 * 1)", False),
                        ("assert(forall (i : 0 .. 1) { v[i] == v[i] })", True), ("assert(1 == 1)", False),
                        ("assert(forall (i : 0 .. 1, j : 0 .. 1) { v[i] == v[j] })", False),
                        ("same(v[0], v[0]); assert(SAME(v[0], v[0]))", False)]:
        t.file("m.pml", f"{head}init {{ {text} }}")
        assert t.run("check", "m.pml").stderr.count("with itself, so it is always true") == warns, text
        assert "itself" not in t.run("check", "m.pml", "--warn", "no-suspect").stderr
    t.file("m.dve", "byte x; process P { state s; init s; trans s -> s {}; } system async;")
    assert "so it is always false" in t.run("check", "m.dve", "--invariant", "x != x", status=1).stderr


def check_a_witness_says_that_a_condition_wraps(t):
    for step, wraps in [("n * n < 1000000000 -> ok = true", True), ("n * n / 2 < 1000000000 -> ok = true", True),
                        ("if :: n * n > 1000000000 :: else -> ok = true fi", True), ("ok = n * n < 1000000000", True),
                        ("n > 0 || n * n > 0 -> ok = true", False), ("n * 2 < 1000000000 -> ok = true", False)]:
        t.file("m.pml", f"int n; bool ok; init {{ n = 70000; {step} }}")
        said = t.run("check", "m.pml", "--reachable", "ok").stdout
        assert ("  in step 2, n * n wraps around: 4900000000 becomes 605032704 (m.pml:1)\n" in said) == wraps, said
        assert ("n * n wraps around" in t.run("trail", "m.pml", re.search(r"see (\S+)", said)[1]).stdout) == wraps, step


def check_two_columns_need_a_comma(t):
    t.check(t.file("m.pml", "byte a, b, ab, v[2]; init { ab = 1; assert(false) }"), status=1)
    for columns in "a b", "v[0]  b":
        t.error("trail", "m.pml", "--table", columns, says="a comma is missing before 'b'")
    t.run("trail", "m.pml", "--table", "a + b, v [0]")


def check_the_limit_of_values(t):
    for n, status in (16384, 0), (16385, 3):
        t.file("m.pml", f"int x; init {{ end: do :: x < {2 * (n - 1)} -> x = x + 2 od }}")
        found = json.loads(t.run("check", "m.pml", "--values", "x", "--json", "-", status=status).stdout)["values"][0]
        assert (found["exact"], len(found["ranges"])) == (status == 0, 16384)


if __name__ == "__main__":
    sys.exit(main(globals()))
