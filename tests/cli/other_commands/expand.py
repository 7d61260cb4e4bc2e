#!/usr/bin/env python3
"""The command line, end to end: `cairn expand`. soundness/grammar/expanded.py compares its output with Spin.

    expand.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import json
import re
import subprocess
import sys
from pathlib import Path

from harness import large, main

sys.path.insert(0, str(Path(__file__).resolve().parents[2]))
import spin_answers  # noqa: E402

UNREDUCED = ["--plan", "none", "--claim", "none", "--keep-going", "--max-states", "20000"]
BAG = "chan c = [2] unordered of { byte }; byte x;\n"


def expand(t, model, *words):
    """The output, which must be plain Promela."""
    text = t.run("expand", model, *words).stdout
    t.run("spin", "-a", t.file("plain.pml", text))
    return text


def result(t, *words):
    done = t.run("check", "--json", "-", "--trail", "/dev/null", *UNREDUCED, *words, status=None)
    answer = json.loads(done.stdout)
    return answer["verdict"], answer["states"]["stored"]


def same(t, text, more=0):
    """Checks that the expansion has the model's verdict and `more` further states, and returns it."""
    plain = expand(t, t.file("m.pml", text))
    verdict, states = result(t, "m.pml")
    assert verdict in ("verified", "violated") and result(t, "plain.pml") == (verdict, states + more), plain
    return plain


def check_protocols(t):
    """Without the ghost and the _last of their fairness, the allocator has 2,304 states, and ewd840 has 303."""
    for name, words, states in (("twophase", [], 288), ("ewd840", [], 893), ("allocator", ["--vary", "C=4"], 13312),
                                ("paxos", ["-D", "K=4"], 10321)):
        expand(t, str(Path(t.source, "tests", "protocols", f"{name}.pml")), *words)
        assert result(t, "plain.pml")[1] == states, name


@large
def check_plain_models(t):
    for path in sorted(Path(t.source, "tests", "cases").glob("*.pml")):
        verdict, states = result(t, str(path))
        if verdict != "rejected":
            t.file("plain.pml", t.run("expand", str(path)).stdout)
            assert result(t, "plain.pml") == (verdict, states), path


def check_arrays_of_bits_get_only_bits(t):
    plain = same(t, "bit a[2] = { 2, 3 }; init { select (a[0] : 2 .. 3) }")
    assert "{ 0, 1 }" in plain and ":: a[0] = 0\n" in plain and ":: a[0] = 1\n" in plain, plain


def check_no_round_of_a_loop_is_a_skip(t):
    nothing = "each (i : 1 .. 0) { g }"
    for option in [nothing, f"atomic {{ {nothing} }}", f"{{ {nothing} }}", f"if :: g :: {nothing} fi",
                   "each (i : 0 .. 0) { skip }", "each (i : 0 .. 1 where i > _pid + 1) { g }"]:
        assert "skip" not in same(t, f"bit g; init {{ do :: g = 1 :: {option} od }}"), option


def check_no_test_of_a_channel_stands_beside_else(t):
    text = "chan c[2] = [1] of { bit }; bit g; init { %s }"
    for body in ["g = 1; each (i : 0 .. 1 where nfull(c[i])) { c[i]!1 }",
                 "if :: any (i : 0 .. 1 where empty(c[i])) g = i :: else fi",
                 "if :: atomic { exists (i : 0 .. 1) { nempty(c[i]) } -> g = 1 } :: else fi"]:
        plain = same(t, text % body)
        assert "full(c[1])" not in plain and "empty(" not in plain, plain
    assert "nfull(" in same(t, text % "if :: g -> nfull(c[0]) :: else fi")


def check_each_index_is_checked(t):
    for declarations in ("byte a[2][2]; init { byte i = 2; %s }", "init { byte a[2][2], i = 2; %s }",
                         "byte a[2][2] = { 1, 2, 3 }; init { byte i = 2; %s }"):
        same(t, declarations % "a[0][i] = 1")
        assert result(t, "plain.pml")[0] == "violated"


def check_names_of_inlines(t):
    plain = same(t, """byte t;
inline wait(v) { byte t = v; again: if :: t > 0 -> t--; goto again :: else fi }
active proctype P() { wait(2); t++; wait(t) }
ltl f { <> P@again }
""")
    assert "byte t_2;" in plain and "byte t_3;" in plain and "P@again || P@again_2" in plain, plain


def check_claim_with_the_default_name(t):
    assert "never never_0 {" in same(t, "bit x; init { x = 1 } never { do :: x == 0 od }")


def check_late_declarations(t):
    same(t, """typedef T { byte f = 3; chan k };
init { do :: skip; byte a[2] = 1; T s; assert(a[1] == 1 && s.f == 3); a[1]++; s.f++ od }""")


def check_where_on_a_rendezvous(t):
    plain = same(t, """chan c[2] = [0] of { byte }; byte got[3];
active [3] proctype P() { end: do :: any (j : 0 .. 1 where j < _pid) c[_pid - j - 1]!_pid
  :: any (j : 0 .. 1 where j == _pid) c[j]?got[j] od }""")
    assert "no_receiver" in plain and "no_sender" in plain


def check_unordered_channels(t):
    same(t, """typedef M { bit b; short s }; chan c = [3] unordered of { M, byte };
proctype R(chan from) { M m; byte x; end: do :: from?m, x :: d_step { from?<1, _, x>; x++ } od }
init { M m; run R(c); c!m, 257; m.b = 1; c!m, 2; c!3, 65535, 1; c!m, 0 }""")


def check_peek_that_opens_a_d_step(t):
    model = "chan r = [0] of { bit }; chan c = [1] of { byte }; init { c!1; d_step { c?<1>; skip } }"
    assert "c?[1] -> c?<1>" in same(t, model)


def check_initially(t):
    plain = same(t, """byte g; chan c = [1] of { byte };
initially { byte k = 1; if :: any (i : 0 .. 2) g = i + k fi; c!g }
active [2] proctype P() provided (g > 0) { byte x = g; assert(x == g && c?[eval(x)]); end: x == 9 }
init { assert(_pid == 2) }
ltl set { g > 0 && P[0]:x == g }
ltl next_too { X (g > 0) }
never { g == 0 }
""", 1)
    assert "active proctype P_0()" in plain and "run init_process();" in plain
    t.run("check", "plain.pml")


def check_formulas_that_spin_cannot_read(t):
    model = "byte a[200], x; init { x = 1; a[199] = 1 }\nltl f { %s }\n"
    for formula, status in (("[] forall (i : 0 .. 199) { a[i] == 0 }", 1), ("[] ((x > 0 -> 2 : x) != 1)", 0),
                            ("X (x == 1)", 0), ("[] forall (i : 0 .. 198) { a[i] == 0 }", 0)):
        assert "never f {" in expand(t, t.file("m.pml", model % formula))
        t.run("check", "--force", "plain.pml", status=status)


def check_embedded_c_is_copied(t):
    t.file("m.pml", "c_decl { int n; }\nbyte x; init { c_code [n == 0] { now.x = 1; } }")
    plain = t.run("expand", "m.pml").stdout
    assert "int n;" in plain and "now.x = 1;" in plain, plain


def check_refusals(t):
    for text, says in (
            (BAG + "init { xs c; c!1 }", "'xs' on an unordered channel"),
            (BAG + "chan d = [2] of { byte }; proctype P(chan k) { k?x } init { run P(c) }", "only at run time"),
            (BAG + "init { c!1 } trace { c!1 }", "a trace of an unordered channel"),
            ("byte x; chan c[2] = [2] unordered of { byte }; init { c[x]?x }", "changes which unordered channel"),
            ("byte x; initially { x = 1 } init priority 2 { x++ }", "priorities together with 'initially'"),
            ("byte x; chan c[2] = [0] of { bit }; init { x++; if :: any (i : 0 .. 0 where i == _pid) c[x]!1 fi }",
             "a rendezvous whose channel depends on the state"),
            ("typedef T { bit b }; active proctype P() { T v[2]; skip } ltl p { [] unchanged(P:v) }", "a local struct"),
            ("byte x; init { atomic { L: x++; if :: x < 3 -> goto L :: else fi } }", "its own atomic sequence")):
        done = t.error("expand", t.file("m.pml", text), says=says)
        assert done.stdout == "" and "m.pml:" in done.stderr
    t.file("m.pml", "byte x[60000]; init { skip } ltl p { [] unchanged(x) }")
    assert t.error("expand", "m.pml", says="the result would be invalid: the model has more than").stdout == ""
    t.error("expand", str(Path(t.source, "models", "leader.dve")), says="only Promela models")


def check_suspect_text_is_expanded_on_request(t):
    t.file("m.pml", "mtype = { a, b }; active proctype A() { bool m = b }")
    t.error("expand", "m.pml", says="'b' is a name of mtype")
    assert "bool m = b" in t.run("expand", "m.pml", "--warn", "no-suspect").stdout


def check_skipped_round_waits_for_nothing(t):
    """The test of a round that opens an option is no `else`, which would wait for the options before it."""
    same(t, "bit a[2]; byte x; init { if :: x = 5 :: each (i : 0 .. 1 where a[i]) { x++ } fi; assert(x == 5) }")
    assert result(t, "m.pml")[0] == "violated"


def check_generated_tests_draw_no_warning(t):
    for where in ("i == _pid", "x < 9"):
        model = "byte x; active [2] proctype P() { if :: each (i : 0 .. 1 where %s) { x++ } fi }" % where
        assert "never possible" not in t.run("check", t.file("m.pml", model)).stdout


def check_audit_of_renamed_positions(t):
    """Under symmetry, the search may take a message only from the other position of the channel."""
    answer = t.check(t.file("m.pml", """chan c = [2] unordered of { byte, byte };
active [2] proctype P() {
  if :: each (i : 0 .. 1 where i == _pid) { c?1, _ } :: c!1, _pid fi;
  if :: skip :: c!0, _pid fi
}"""), "--plan-after", "1", "--threads", "1", "--no-deadlock")
    assert answer["symmetry"]["applied"]


# Models with marks or properties of steps, and whether their formula holds.
FAIR = "bit x, done; active %s\nltl f { %s }"
STEPS = "typedef T { bit b; short s[2] }; T t[2]; byte i, a[2][2];\nactive proctype P() { %s }\nltl f { [] (%s) }"
MARKED = [(FAIR % (process, formula), holds) for process, formula, holds in [
    ("proctype P() { do :: fair done = 1 :: x = !x od }", "<> done", True),
    ("proctype P() { bit l; do :: fair done = 1 :: l = 1; l = 0 od } active fair proctype Q() { do :: x = !x od }",
     "<> done", False),
    ("fair proctype P() { do :: fair atomic { x -> done = 1 } :: x = !x od }", "<> done", False),
    ("fair proctype P() { do :: strongly fair atomic { x -> done = 1 } :: x = !x od }", "<> done", True),
    ("fair proctype P() { do :: unfair done = 1 od }", "<> done", False),
    ("unfair proctype P() { done = 1 }", "<> done", False),
    ("fair proctype P() { x = 1; done = 1 }", "X x && X X done", True),
    ("fair proctype P() { x = 1; if :: unfair done = 1 fi }", "X x && (X X done || [] !done)", True),
    ("fair proctype P() { x = 1; if :: unfair done = 1 fi }", "!done W (x && done)", True),
    ("fair proctype P() { x = 1; if :: unfair done = 1 fi }", "x V !done", True),
    ("proctype P() { do :: fair d_step { if :: x -> x = 0 :: else -> done = 1 fi } od }", "<> done", True),
    ("proctype P() { { do :: fair x -> break :: fair x = 1 od }; if :: fair done = 1 fi }", "<> done", True),
    ("fair proctype P() { byte k; for (k : 0 .. 1) { do :: fair done = 1 :: x = !x od } }", "<> done", True),
    ("fair proctype P() { bit l[2]; l[1] = 1; do :: unfair x = !x :: l[1] -> done = 1 od }", "<> x", False),
]] + [(STEPS % (body, formula), holds) for body, formula, holds in [
    ("t[1].s[1] = 300", "unchanged(t[0], a, t[1].b)", True),
    ("t[1].s[1] = 256", "unchanged(t)", False),
    ("a[1][1] = 1", "unchanged(a[0]) && !unchanged(a[1]) == (a[1][1] > old(a[1][1]))", True),
    ("i = 1; i = 2; i = 3", "old(i) < 2 -> old(a[i][0] + 4 / (2 - i)) > 0", True),
    ("i = 1; i = 2; i = 3", "old(a[i][0]) == 0", False),
    ("do :: i++ od", "i != old(i)", False),
    ("atomic { i = 1; i = 0 }; L: a[0][0] = 1", "unchanged(i) && (unchanged(a) || old(P@L))", True),
]]


def check_marks_and_steps(t):
    for text, holds in MARKED:
        expand(t, t.file("m.pml", text))
        for model in "m.pml", "plain.pml":
            t.run("check", model, "--no-deadlock", "--force", status=0 if holds else 1)


@large
def check_marks_and_steps_in_spin(t):
    t.need("spin")
    for text, holds in MARKED:
        found = spin_answers.run_pan(expand(t, t.file("m.pml", text)), "", "-a -m10000", False, 100000)
        assert not isinstance(found, str) and (found[2] == 0) == holds and "too deep" not in found, (text, found)


def check_warnings_of_marks(t):
    process = "proctype P() { do :: fair done = 1 od }"
    assert "written as premises" in t.run("expand", t.file("m.pml", FAIR % (process, "<> done"))).stderr
    assert "left out" in t.run("expand", t.file("m.pml", FAIR % (process, "[] !x"))).stderr
    assert "fair" not in same(t, FAIR % (process, "[] !x"))


def check_refusals_of_marks(t):
    for process, says in (
            ("proctype P() { if :: x :: fair else fi }", "an 'else'"),
            ("proctype P() { if :: fair timeout fi }", "'timeout'"),
            ("proctype P() { if :: fair do :: x = 1 od fi }", "a label or loop"),
            ("proctype P() { if :: fair select (x : 0 .. 1) fi }", "this kind of statement"),
            ("proctype P() { chan c = [1] of { bit }; if :: fair c!1 fi }", "a channel that is local"),
            ("fair proctype P() { chan c = [0] of { bit }; c!1 }", "a rendezvous channel"),
            ("fair proctype P() { run Q() } proctype Q() { done = 1 }", "'run'"),
            ("fair proctype P() { done = 1 unless x }", "'unless'"),
            ("fair proctype P() { progress: done = 1 }", "this label"),
            ("fair proctype P() { done = 1 } never { !done }", "a never claim"),
            ("proctype P() { if :: any (i : 0 .. 250) fair done = 1 fi }", "more than 250 conditions")):
        assert t.error("expand", t.file("m.pml", FAIR % (process, "<> done")), says=says).stdout == ""


@large
def check_pan_compiles_as_the_hint_says(t):
    """Spin's verifier calls enabled() without declaring it."""
    t.need("spin")
    t.file("m.pml", "bool done; active fair proctype P() { done = true } ltl f { <> done }")
    done = t.run("expand", "m.pml")
    assert "enabled(" in done.stdout
    flags = re.search(r"compile with ([^,]*),", done.stderr)[1].split()
    for command in ["spin", "-a", "-o2", "-o3", t.file("plain.pml", done.stdout)], ["cc", *flags, "-o", "pan", "pan.c"]:
        subprocess.run(command, cwd=t.folder, check=True, capture_output=True)
    assert "errors: 0" in subprocess.run(["./pan", "-a"], cwd=t.folder, capture_output=True, text=True).stdout


if __name__ == "__main__":
    sys.exit(main(globals()))
