#!/usr/bin/env python3
"""`cairn mutate`: which changes it makes, how it sorts them, its limits and its outputs."""

import json
import re
import signal
import sys

from harness import large, main, on_terminal
from readiness import HANG_SECONDS, children, wait_until

LOCK = """bool busy; byte inside, served;
active [2] proctype P() {
  atomic { !busy -> busy = true };
  inside++;
  assert(inside == 1);
  inside--;
  busy = false
}
"""
COUNTING = LOCK.replace("  assert(inside == 1);", "  served++; assert(inside == 1);")
BASELINE = "cairn mutate baseline 1\nunnoticed\tm.pml\tP\tremove\t0bedc5a2\tserved++\n"  # as users have stored it
# Without its guard, this has more states than any search can visit.
EXPLODES = """int x = 1, y = 2; bool go;
active proctype P() { end: go -> do :: c_code { now.x = now.x * 69069u + now.y; }
  :: c_code { now.y = now.y * 1664525u + now.x + 1; } od }
"""


def mutants(t, text, *options, status=None, name="m.pml"):
    done = t.run("mutate", t.file(name, text), "--json", "-", *options, status=status)
    answer = json.loads(done.stdout)
    assert answer["verdict"] == "verified", done.stderr
    assert sum(p["noticed"] for p in answer["properties"]) == sum(m["result"] == "noticed" for m in answer["mutants"])
    return answer["mutants"]


def results(t, text, *options, **more):
    return {m["description"]: m["result"] for m in mutants(t, text, *options, **more)}


def texts(t, text, *options, **more):
    found = mutants(t, text, *options, **more)
    assert all(m["result"] != "invalid" for m in found), found
    return [m["after"].strip() for m in found]


def check_each_kind_in_promela(t):
    assert texts(t, """byte x, y; chan c = [1] of {byte};
inline f() { printf("f") }
init {
  x = 1; y++;
  c!x;
  if :: x < 2 fi;
  f() skip;
  d_step { skip; skip }
}""") == ["skip; y++;", "y++; x = 1;", "x = 1; skip;", "skip;", "if :: true fi;", "if :: x <= 2 fi;", "skip; skip;",
          "{ skip; skip }"]


def check_each_kind_in_dve(t):
    assert texts(t, """byte x, y; channel {byte} c[1];
process P { state a, b, c0, d; init a;
commit d;
trans
a -> b { effect x = 1, y = 2; }, b -> c0 { guard x >= 1; },
c0 -> d { sync c!1; effect y = 0; }; }
process Never { state q; init q; trans q -> q { guard x < 9; }; }
system async property Never;""", name="m.dve") == [
        "", "a -> b { guard x >= 1; }, b -> c0 { effect x = 1, y = 2; },",
        "a -> b { effect y = 2; }, b -> c0 { guard x >= 1; },", "a -> b { effect x = 1; }, b -> c0 { guard x >= 1; },",
        "a -> b { effect x = 1, y = 2; }, b -> c0 { guard true; },",
        "a -> b { effect x = 1, y = 2; }, b -> c0 { guard x > 1; },",
        "c0 -> d {  effect y = 0; }; }", "c0 -> d { sync c!1;  }; }"]


def check_a_macro_or_inline_changes_once(t):
    t.file("set.h", "#define SET(v, e) v = \\\n e\n#define CELL(i) a[i]\n#define LOW(v) (v < 5)\n")
    found = mutants(t, """#include "set.h"
#define BUMP(n) x##n = y##n
inline wait(c) { c }
init { byte a[2], x1, y1;
  SET(x1, 1); SET(CELL(0), 2); BUMP(1);
  CELL(1) = CELL(0);
  wait(x1 == 0); LOW(y1) }""")
    assert [(m["file"], m["line"], m["description"]) for m in found] == [
        ("m.pml", 2, "remove 'x##n = y##n' in the macro BUMP"), ("m.pml", 3, "weaken 'c' to true in the inline wait"),
        ("m.pml", 5, "remove 'SET(x1, 1)'"), ("m.pml", 5, "remove 'SET(CELL(0), 2)'"),
        ("m.pml", 6, "remove 'CELL(1) = CELL(0)'"), ("m.pml", 7, "remove 'wait(x1 == 0)'"),
        ("m.pml", 7, "weaken 'LOW(y1)' to true"), ("set.h", 1, "remove 'v = e' in the macro SET"),
        ("set.h", 4, "move the boundary of 'v < 5' to '<=' in the macro LOW")], found
    assert found[7]["after"] == "#define SET(v, e) skip \\\n" and all(m["result"] != "invalid" for m in found)


def check_properties_never_change(t):
    model = """#define A (x < 5)
#define B (x < 6)
#define C (x < 7)
#define D (x < 8)
byte x;
inline check(c) { assert(c) }
init { A && B && C && D; assert(A); check(x < 9); if :: x > 9 -> printf("bad"); assert(false) :: else fi }
active proctype M() { if :: x <= 2 :: else -> assert(false) fi; end: atomic { x > 1 -> assert(x <= 1) } }
ltl b { [] B }
never { do :: !C -> break :: else od }
"""
    assert list(results(t, model, "--invariant", "D")) == [
        "weaken 'A && B && C && D' to true", *(f"drop the operand '{name}' of '&&'" for name in "ABCD")]
    assert len(results(t, model)) == 6
    model = "#define A x < 5 || x\nbyte x; init { A; %s }\n%s"
    assert len(results(t, model % ("", ""))) == 4
    for uses in ("assert(A)", ""), ("", "ltl a { [] (A) }"), ("", "never { do :: A od }"):
        assert list(results(t, model % uses)) == ["weaken 'A' to true"], uses
    assert list(results(t, model % ("", "#if A\n#endif\n"))) == ["weaken 'A' to true"]
    assert len(results(t, "// cairn test: --invariant A\n// cairn test: -D B\n" + model % ("", ""))) == 1


def check_groups(t):
    found = results(t, """bool busy, flag; byte inside, total, seen[2];
active [2] proctype P() { byte own, i, sum;
  flag = 0;
  do :: atomic { if :: !busy -> busy = true; break :: else fi } od;
  own = inside; inside = own + 1; own = 0;
  seen[_pid] = 1;
  atomic { sum = 0; do :: i < 2 -> sum = sum + seen[i]; i++ :: else -> break od; assert(sum <= 2 && inside <= 1) };
  inside--;
  d_step { total++ };
  !flag;
  busy = false
}""", status=1)
    for change, result in [("remove 'own = 0'", "no-effect"), ("split the d_step sequence", "no-effect"),
                           ("remove 'flag = 0'", "no-effect"), ("weaken '!flag' to true", "no-effect"),
                           ("remove 'seen[_pid] = 1'", "bookkeeping"), ("remove 'busy = false'", "restricts"),
                           ("remove 'i++'", "bookkeeping"), ("remove 'busy = true'", "noticed"),
                           ("remove 'total++'", "unnoticed")]:
        assert found[change] == result, (change, found)


def check_a_stronger_guard_restricts_unless_it_enables_else(t):
    model, change = "byte x, y; init { end: do :: x <= 2 -> x++ %s od }", "move the boundary of 'x <= 2' to '<'"
    assert results(t, model % "")[change] == "restricts"
    assert results(t, model % "", "--reachable", "x == 3")[change] == "noticed"
    assert results(t, model % "", "--ltl", "<> (x == 3)")[change] == "noticed"
    assert results(t, model % ":: else -> y = x")[change] == "unnoticed"
    assert results(t, model % ":: timeout -> y = x")[change] == "unnoticed"


def check_changes_that_look_harmless_and_are_not(t):
    late = "bool up; byte x; init { up = 1; skip; skip; x = 1; if :: x == 1 -> x = 1 :: else fi } ltl l { <> up }"
    assert [m["result"] for m in mutants(t, late, "--claim", "l")] == ["noticed", "unnoticed", "no-effect", "no-effect"]
    jumps = "byte x; inline bail() { goto done } init { bail(); x++; done: skip }"
    assert results(t, jumps)["remove 'bail()'"] == "unnoticed"
    update = "byte n; active [2] proctype P() { byte own; atomic { own = n; n = own + 1 }; assert(n <= 2) }"
    assert results(t, update)["split the atomic sequence"] == "unnoticed"
    process = "process %s { state w, cs; init w; trans w -> cs { guard not %s.cs; }, cs -> w {}; }"
    exclusion = process % ("A", "B") + process % ("B", "A") + "system async;"
    assert list(results(t, exclusion, name="m.dve").values()) == ["unnoticed"] * 2


def check_every_use_of_a_comparison_counts(t):
    model = ("#define LOW(v) (v<3)\nbyte x = 3; chan c = [1] of {bit}; inline set(to, value) { to = value }\n"
             "active proctype p() %s; d = LOW(x); if :: ok -> c!1 :: else fi }")
    for start, result in [("{ bool d, ok = LOW(x)", "unnoticed"), ("{ bool d; skip; bool ok = LOW(x)", "unnoticed"),
                          ("{ bool d, ok; select (ok : 0 .. LOW(x))", "unnoticed"),
                          ("provided (x || LOW(x)) { bool d, ok", "unnoticed"),
                          ('{ bool d, ok = x < 2; printf("%d", LOW(x)); set(d, LOW(x))', "no-effect")]:
        assert [m["result"] for m in mutants(t, model % start) if "<=" in m["after"]] == [result], start


def check_operands_are_dropped(t):
    def drops(text, **more):
        return [(m["after"].strip(), m["result"]) for m in mutants(t, text, **more) if m["kind"] == "drop"]

    model = "bit a, b, c; byte n; init { select(a : 0 .. 1); select(b : 0 .. 1); end: do ::\n%s\n-> n = 1 - n od }"
    assert drops(model % "a || b && !c") == [("b && !c", "restricts"), ("a", "restricts"), ("a || !c", "unnoticed"),
                                             ("a || b", "no-effect")]
    assert drops(model % "!(a || (b))") == [("!((b))", "unnoticed"), ("!(a)", "unnoticed")]
    assert drops(model % "!(a && b)") == [("!(b)", "restricts"), ("!(a)", "restricts")]
    assert [result for _, result in drops(model % "(a || b) == c")] == ["unnoticed"] * 2
    assert drops("byte n = 2; init { n = n && 1; if :: n == 1 :: else fi }")[1][1] == "unnoticed"
    assert [result for _, result in drops(model % "a || b -> skip :: else")] == ["unnoticed"] * 2
    assert [text for text, _ in drops(model % "c = (a && b -> 1 : a || b)")] == [
        "c = (b -> 1 : a || b)", "c = (a -> 1 : a || b)", "c = (a && b -> 1 : b)", "c = (a && b -> 1 : a)"]
    assert [text for text, _ in drops("#define BOTH(x, y) (x && y)\n" + model % "BOTH(a, b)")] == [
        "#define BOTH(x, y) (y)", "#define BOTH(x, y) (x)"]
    dve = "byte a, b = 1, c; process P { state s; init s; trans s -> s { effect a = 1; },\ns -> s { guard %s;\n" \
        "effect c = 1 - c; }; } system async;"
    assert drops(dve % "a and (b or c)", name="m.dve") == [
        ("s -> s { guard (b or c);", "unnoticed"), ("s -> s { guard a;", "no-effect"),
        ("s -> s { guard a and (c);", "restricts"), ("s -> s { guard a and (b);", "no-effect")]


def check_one_call_of_a_macro_is_removed(t):
    found = mutants(t, """#define TWO(v) v++; v--;
#define BOTH TWO(x) TWO(y)
#define LOG printf("x")
#define CHECKED x = 0; assert(!x)
#define NEW(n) byte n; n = 1
#define ONCE(s) atomic { s }
byte x, y;
init {
  BOTH LOG; CHECKED; NEW(z);
  ONCE(TWO(z));
  TWO(x) TWO(y)
}""")
    assert [(m["line"], m["after"].strip()) for m in found if m["kind"] == "remove" and "T" in m["description"][:12]
            or m["description"] == "remove 'ONCE(TWO(z))'"] == [
        (2, "#define BOTH skip; TWO(y)"), (2, "#define BOTH TWO(x) skip;"), (9, "skip; LOG; CHECKED; NEW(z);"),
        (10, "skip;"), (10, "ONCE(skip;);"), (11, "skip; TWO(y)"), (11, "TWO(x) skip;")], found
    assert not [m for m in found if m["result"] == "invalid" or re.match("remove '(LOG|CHECKED|NEW)", m["description"])]


def check_no_effect_has_its_reason(t):
    found = mutants(t, """byte x, n; init { byte own; own = 1; x = 0; x == 0; d_step { n++ };
  if :: x -> n++ :: else fi; n || x }""")
    assert [m["reason"] for m in found if m["result"] == "no-effect"] == [
        "nothing reads a value that it changes", "the variable has this value whenever the statement runs",
        "the guard holds whenever a process gets there", "no path through the sequence has two shared accesses",
        "the statement never runs", "the guard holds whenever a process gets there",
        "the operand never decides the condition"], found
    assert "(mutant 1)\n    nothing reads a value" in t.run("mutate", "m.pml", status=1).stdout


def check_printing_is_set_apart(t):
    model = """byte n, x; inline tell() { if :: x > 0 && n -> printf("%%d", n) %s fi }
active [2] proctype P() { n++; x = 1; tell() }"""
    assert set(results(t, model % ":: else", status=0).values()) == {"printing"}
    assert results(t, model % "", status=1)["weaken 'x > 0 && n' to true in the inline tell"] == "no-effect"
    assert results(t, model % ":: else -> x = 2")["remove 'n++'"] == "unnoticed"


def check_a_new_deadlock_is_noticed_under_a_formula(t):
    model, formula = t.file("m.pml", LOCK), ["--ltl", "[] (inside <= 1)"]
    assert "so a new one counts as noticed" in t.run("mutate", model, *formula).stdout
    assert [m["property"] for m in mutants(t, LOCK, *formula) if m["line"] == 7] == ["deadlocks"]
    assert results(t, LOCK, *formula, "--property", "safety", "--no-deadlock")["remove 'busy = false'"] == "restricts"
    stuck = LOCK + "active proctype Q() { false }"
    assert results(t, stuck, *formula)["remove 'busy = false'"] == "restricts"
    note = t.run("mutate", model, *formula).stderr
    assert re.search("deadlocks are not looked for, .* violated: invalid end", note) and t.files() == ["m.pml"], note


def check_test_lines_give_the_properties(t):
    bare = "#ifndef N\n#define N 1\n#endif\n" + LOCK.replace("assert(inside == 1)", "skip").replace("[2]", "[N]")
    lines = "// cairn test: --reachable busy\n// cairn test: --vary N=1..2 --invariant 'inside <= 1'\n"
    change = "split the atomic sequence"
    assert results(t, lines + bare, status=0)[change] == "noticed" and t.files() == ["m.pml"]
    answer = json.loads(t.run("mutate", "m.pml", "--json", "-").stdout)
    assert answer["test_lines"] == ["--reachable busy", *(f"--vary N=1..2 --invariant 'inside <= 1' (N={n})"
                                                          for n in (1, 2))], answer
    for options in ["-D", "N=1"], ["--property", "safety"]:
        assert results(t, lines + bare, *options)[change] == "unnoticed"
    assert results(t, bare, "--vary", "N=1..2", "--invariant", "inside <= 1")[change] == "noticed"
    formula = "// cairn test: --ltl '[] (inside <= 1)'\n// cairn test: -D N=2 --reachable busy\n"
    for options in ["--no-deadlock"], ["--fairness", "weak"]:
        done = t.run("mutate", t.file("m.pml", formula + bare), "-D", "N=2", *options)
        assert done.stdout.count("cairn test:") == 2 and "left out" not in done.stderr, done
    only_fixed = "// cairn test: --expect violated\n// cairn test: -D FIXED\n#ifndef FIXED\n#define atomic\n#endif\n"
    assert results(t, only_fixed + LOCK, status=0)[change] == "noticed"


def check_a_failing_test_line_is_left_out(t):
    for line, why in ("--invariant 'inside < 1'", "the model is violated"), ("--invariant nobody", "is rejected"), \
            ("--nonsense", "--nonsense"), ("--expect safety=violated", "only some of its properties"):
        done = t.run("mutate", t.file("m.pml", f"// cairn test: {line}\n{LOCK}"))
        assert re.fullmatch(f"m.pml:1: warning: this test line is left out: .*{why}.*\n", done.stderr), done
        assert "0 unnoticed, 7 noticed" in done.stdout, done
    t.file("m.pml", f"// cairn test: --max-states 2\n{LOCK}")
    t.error("mutate", "m.pml", status=3, says="must pass its test lines")


def check_a_harness_is_skipped(t):
    t.file("count.h", "inline count() { served++ }\n")
    model = '#include "count.h"\n' + COUNTING.replace("served++", "count()") + "byte own; init { own++ }\n"

    def skipped(text, *names, status):
        found = mutants(t, text, *(word for name in names for word in ("--skip", name)), status=status)
        return [m["description"] for m in found if m["result"] == "skipped"]

    assert skipped(model, "count.h", status=1) == skipped(model, "count", status=1) == [
        "remove 'served++' in the inline count"]
    assert skipped(model, "init", status=1) == ["remove 'own++'"]
    assert len(skipped(model, "m.pml", "./count.h", status=0)) == len(mutants(t, model))
    marked = model.replace("count();", "/* cairn mutate: off */ count(); /* cairn mutate: on */")
    assert skipped(marked.replace("init", "// cairn mutate: off\ninit"), "count", status=0)[1:] == [
        "remove 'count()'", "remove 'own++'"]
    t.error("mutate", "m.pml", "--skip", "nobody", says="--skip nobody: name a file")
    assert t.run("mutate", t.file("m.pml", LOCK + "// cairn mutate: off-by-one")).stderr.count("has no effect") == 1


def check_a_baseline_survives_edits(t):
    def new(text, status):
        found = mutants(t, text, "--baseline", "known", status=status)
        return [(m["line"], m["description"]) for m in found if m["result"] == "unnoticed"]

    t.run("mutate", t.file("m.pml", COUNTING), "--write-baseline", "known")
    assert (t.folder / "known").read_text().startswith(BASELINE + "\n# The other changes")
    assert new(COUNTING, 0) == []
    assert "1 in the baseline" in t.run("mutate", "m.pml", "--baseline", "known", "--fail-fast", "-q").stdout
    assert new("/* a lock */\nbyte spare;\n" + COUNTING.replace("served++; ", "\nserved ++ /* all */;\n"), 0) == []
    assert new(COUNTING.replace("  atomic", "  served++;\n  atomic"), 1)[0] == (3, "remove 'served++'")
    assert (3, "split the atomic sequence") in new(COUNTING.replace("inside == 1", "inside >= 1"), 1)
    t.file("m.pml", LOCK)
    assert "has 1 finding that this run does not" in t.run("mutate", "m.pml", "--baseline", "known").stderr
    t.file("known", BASELINE.replace("\n", "\r\n\r\n# by hand\n").replace("unnoticed", "undecided"))
    assert new(COUNTING, 0) == []


def check_an_entry_that_is_mended_excuses_no_other(t):
    model = "byte x, y; init {\nx++;\ny = x; x = 0;\nskip;\nx++;\nif :: x || y -> skip :: else fi;\nassert(%s) }"
    t.run("mutate", t.file("m.pml", model % "x"), "--write-baseline", "known")
    found = mutants(t, model % "y", "--baseline", "known", status=1)
    assert [m["result"] for m in found if m["description"] == "remove 'x++'"] == ["noticed", "unnoticed"], found


def check_a_noticed_change_must_stay_noticed(t):
    model = "short a, b; " + LOCK.replace("  inside--;", "  inside--; a--; b++; assert(%s);")
    for options, weaker in ([], []), (["--ltl", "<> (b == 2)"], ["--ltl", "<> (b >= 0)"]):
        strong = "b >= 0" if options else "a + b == 0"
        t.run("mutate", t.file("m.pml", model % strong), *options, "--write-baseline", "known")
        assert results(t, model % strong, *options, "--baseline", "known", status=0)["remove 'b++'"] == "noticed"
        assert results(t, model % "b >= 0 && a <= 0", *weaker)["remove 'b++'"] == "bookkeeping"
        done = t.run("mutate", "m.pml", *weaker, "--baseline", "known", status=1)
        assert re.search(r"remove 'b\+\+'.*\n.*\n.*\n    the baseline has this change as noticed", done.stdout), done


def check_a_rewritten_sequence_is_a_new_finding(t):
    model = "byte x, y; active [2] proctype P() { atomic { %s } }"
    t.run("mutate", t.file("m.pml", model % "x++; y++"), "--write-baseline", "known")
    for body, result in ("x++;\n y++", "known"), ("y = x; x = y + 1", "unnoticed"):
        assert results(t, model % body, "--baseline", "known")["split the atomic sequence"] == result


def check_numbers_do_not_depend_on_verdicts(t):
    model = "// cairn test: -D BUG\n%sbyte x, y; init {\n#ifdef BUG\ny = 1;\n#endif\nx = 1; assert(x && !y) }"
    for line in "// cairn test: -D FINE\n", "":
        (number,) = [m["number"] for m in mutants(t, model % line)]
        assert "\nskip; assert" in t.run("mutate", "m.pml", "--mutant", str(number), "-o", "-").stdout
    t.error("mutate", "m.pml", "--write-baseline", "known", says="m.pml:1: a baseline needs this test line to pass")


def check_a_baseline_has_undecided_mutants(t):
    words = ["mutate", t.file("m.pml", EXPLODES), "--allow-c", "--max-states", "100"]
    t.run(*words, "--write-baseline", "known")
    assert "\nundecided\tm.pml\tP\tweaken\t" in (t.folder / "known").read_text()
    assert "undecided: " in t.run(*words, "--baseline", "known", "--verbose").stdout


def check_wrong_baselines(t):
    model = t.file("m.pml", COUNTING)
    for text, says in ("", "is no baseline"), ("cairn mutate baseline 2\n", "later version"), \
            (BASELINE.replace("\t", " "), "known:2: this is no entry"), (BASELINE + "<<<<<<< HEAD\n", "known:3: "):
        t.error("mutate", model, "--baseline", t.file("known", text), says=says)
    t.error("mutate", model, "--baseline", "none", says="--write-baseline makes")
    t.error("mutate", model, "--write-baseline", t.file("notes", "mine"), says="--force")
    t.error("mutate", model, "--write-baseline", model, "--force", says="names the model")
    t.file("m.pml", EXPLODES.replace("od }", "od; x++ }"))
    t.error("mutate", model, "--allow-c", "--time", "0.05", "--threads", "1", "--write-baseline", "known", status=3,
            says="was not written")
    assert (t.folder / "known").read_text().endswith("HEAD\n")


def check_force_spares_an_unread_include(t):
    t.file("late.h", "byte x;\n")
    t.file("m.pml", '#include "missing.h"\n#include "late.h"\ninit { x++ }\n')
    t.run("mutate", "m.pml", "--json", "late.h", "--force", status=2)
    assert (t.folder / "late.h").read_text() == "byte x;\n"
    t.run("mutate", t.file("m.pml", "init { assert(false) }"), "--json", "late.h", "--force", status=2)
    assert json.loads((t.folder / "late.h").read_text())["verdict"] == "violated"


def check_force_replaces_other_files(t):
    for options in ["--json"], ["--write-baseline"], ["--mutant", "1", "-o"]:
        t.run("mutate", t.file("m.pml", LOCK), *options, t.file("notes", "mine"), "--force")
        assert (t.folder / "notes").read_text() != "mine"


def check_no_command_with_several_checks_overwrites_an_include(t):
    header = "#define K 2\n"
    t.file("other.pml", "init { skip }")
    t.file("m.pml", '// cairn test: -D N=2\n#if N != 1\n#include "k.h"\n#endif\ninit { false }')
    t.file("wrong.pml", '#include "none.h"\n#include "k.h"\n')
    several = ["test", "m.pml"], ["check", "other.pml", "m.pml"], ["check", "other.pml", "wrong.pml"]
    sizes = ["m.pml", "--vary", "N=1..2"]
    for words in [*([*command, option] for command in several for option in ("--json", "--junit")),
                  *([command, *sizes, option] for command in ("check", "mutate") for option in ("--json", "--trail")),
                  *(["bench", "m.pml", option] for option in ("-o", "--chart", "--results"))]:
        t.error(*words, t.file("k.h", header), "--force", says="name another file")
        assert (t.folder / "k.h").read_text() == header, words
    t.run("check", "other.pml", "m.pml", "--json", t.file("notes", "mine"), "--force", status=1)
    assert json.loads((t.folder / "notes").read_text())["verdict"] == "violated"


def check_a_default_trail_spares_the_include_of_another_check(t):
    t.file("a.pml", "init { false }")
    t.file("m.pml", '#if N != 1\n#include "a.trail"\n#include "m.trail"\n#endif\ninit { false }')
    for name, words, status in ("a", ["check", "a.pml", "m.pml"], 1), ("m", ["mutate", "m.pml", "--vary", "N=1..2"], 2):
        for stem in "am":
            t.file(f"{stem}.trail", "#define K 2\n")
        t.run(*words, "--force", status=status)
        assert (t.folder / f"{name}.trail").read_text() == "#define K 2\n", words
    t.run("check", "a.pml", t.file("m.pml", "init { skip }"), "--force", status=1)
    assert (t.folder / "a.trail").read_text().startswith("cairn trail ")


def check_the_report(t):
    done = t.run("mutate", t.file("m.pml", COUNTING), "--diagnostics", "gcc", status=1)
    assert re.search(r"1 unnoticed.*\n  m.pml:5: remove 'served\+\+' \(mutant 6\)\n    - served\+\+; .*\n"
                     r"    \+ skip; .*\n    no guard or property .*\n\n7 noticed.*\n"
                     r"    6  assertion at m.pml:5: inside == 1\n    1  deadlocks\n", done.stdout), done
    assert done.stderr == "m.pml:5:3: warning: unnoticed: remove 'served++' (mutant 6)\n", done.stderr
    assert "split the atomic" not in done.stdout
    assert "split the" in t.run("mutate", "m.pml", "--verbose", status=1).stdout
    assert t.run("mutate", "m.pml", "-q", status=1).stdout == "9 changes: 1 unnoticed, 7 noticed, 1 in bookkeeping\n"
    assert "3 undecided" in t.run("mutate", "m.pml", "-q", "--fail-fast", status=1).stdout
    assert t.files() == ["m.pml"]
    assert "of 9 mutants decided" in str(on_terminal(t, "mutate", "m.pml")[2])


def check_counterexamples_are_replayed(t):
    found = mutants(t, LOCK, status=0)
    assert {m["result"] for m in found} == {"noticed"} and any(m["replayed"] for m in found), found
    assert results(t, COUNTING, "--threads", "3") == results(t, COUNTING, "--plan", "none") == results(t, COUNTING)


@large
def check_a_replay_ends_in_an_endless_sequence(t):
    model = "int n, k; bit a; init { a = 1; atomic { skip; do :: k < 2 -> n++; k++ :: else -> break od }; assert(a) }"
    assert results(t, model, "--time", "0.3")["remove 'a = 1'"] == "noticed"


def check_one_mutant(t):
    shown = t.run("mutate", t.file("m.pml", COUNTING), "--mutant", "1").stdout
    assert "+ { !busy -> busy = true };" in shown and "where inside = 2" in shown, shown
    t.run("mutate", "m.pml", "--mutant", "6", status=1)
    t.run("mutate", "m.pml", "--mutant", "1", "-o", "one.pml")
    assert (t.folder / "one.pml").read_text() == COUNTING.replace("atomic ", "")
    t.error("mutate", "m.pml", "--mutant", "2", "-o", "one.pml", says="--force")
    t.error("mutate", "m.pml", "--mutant", "10", says="has 9")


def check_comments_accept(t):
    for text, status in [("served++; /* cairn mutate: accept */", 0), ("// cairn mutate: accept\nserved++;", 0),
                         ("/* cairn mutate: accept swap, remove: for\n * statistics */\nserved++;", 0),
                         ("// Idle. cairn mutate: accept: for\n// statistics\n/* ' */ served++;", 0),
                         ("served++; /* cairn mutate: accept swap */", 1),
                         ('served++; printf("// cairn mutate: accept this");', 1),
                         ("skip; // cairn mutate: accept\nserved++;", 1)]:
        found = results(t, COUNTING.replace("served++;", text), status=status)
        assert found["remove 'served++'"] == ["accepted", "unnoticed"][status]
    t.error("mutate", t.file("m.pml", LOCK + "// cairn mutate: accept all"), says="m.pml:9:25: error: expected remove")


def check_a_model_must_pass_first(t):
    assert "violated" in t.error("mutate", t.file("m.pml", LOCK.replace("atomic", "")), says="must pass").stdout
    t.run("trail", "m.pml")
    t.error("mutate", t.file("m.pml", LOCK), "--max-states", "2", status=3, says="must pass")
    answer = json.loads(t.error("mutate", t.file("bad.pml", "init { x++ }"), "--json", "-", says="bad.pml:1:8").stdout)
    assert (answer["verdict"], answer["mutants"]) == ("rejected", [])
    t.error("mutate", "m.pml", "--vary", "N=2..1", says="--vary")
    t.error("mutate", "m.pml", "--json", "no/such/folder", says="--json")
    t.error("mutate", "m.pml", "--keep-going", says="no effect")


def check_a_limit_leaves_a_mutant_undecided(t):
    for limit in ["--time", "0.05"], ["--max-states", "100"]:
        assert results(t, EXPLODES, "--allow-c", *limit, status=3) == {"weaken 'go' to true": "undecided"}


@large
def check_later_rounds_get_more_time(t):
    model = """int m, n; bool go;
init { end: go -> do :: c_code { now.m++; } :: c_code { now.n++; }; assert(n < 1200) od }"""
    options = ["--allow-c", "--plan", "none", "--order", "bfs"]
    assert list(results(t, model, *options, "--time", "1.2", status=3).values()) == ["undecided"]
    assert list(results(t, model, *options, status=0).values()) == ["noticed"]


@large
def check_an_interrupt_reports_what_is_known(t):
    process = t.start("mutate", t.file("m.pml", EXPLODES), "--allow-c", "--time", "100000", text=True)
    assert process.stdout.readline().startswith("verified")
    wait_until(process, lambda: children(process.pid))
    process.send_signal(signal.SIGTERM)
    assert "1 undecided" in process.communicate(timeout=HANG_SECONDS)[0] and process.returncode == 3


if __name__ == "__main__":
    sys.exit(main(globals()))
