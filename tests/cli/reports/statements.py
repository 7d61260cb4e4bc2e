#!/usr/bin/env python3
"""Counterexamples in the author's words: macros, inlines, long atomic steps, and the last writes."""

import json
import re
import sys
from pathlib import Path

import browser
from harness import large, main

MACROS = """#define N 2
#define BIT(w, i) ((w >> i) & 1)
#define SET(w, i) w = w | 1 << i
#define EACH(v) for (v : 0 .. N - 1)
#define LOCKED(body) atomic { !busy -> body }
#define BOTH add(a); add(b)
#define SMALL (a + b < 2 && row[a].cell[b] == 1 && len(c) == 0)
typedef Row { byte cell[3] };
Row row[9]; bool busy; byte a, b; chan c = [1] of { bit };
inline add(v) { v++ }
inline clear(v) { byte k = v; LOCKED(v = BIT(v, N); k++) }
active proctype P() {
  byte n;
  EACH(n) { SET(a, n) };
  LOCKED(
    SET(b, N);
    BOTH);
  clear(b); c!1;
  assert(SMALL)
}
"""
CALLS = """byte stock = 3, wanted = 2, shelf[2];
inline check(amount) { byte n = amount; CONDITION }
inline take(amount) {
  check(amount);
  stock = stock - amount
}
active proctype Shop() {
  atomic { take(1); take(1);
           take(wanted);
           stock = 9 }
}
"""
SWEEP = """byte age[200], mode; chan c = [1] of { byte };
active proctype P() {
  byte i;
  age[150] = 1;
  atomic {
    do
    :: i < 200 ->
       if
       :: age[i] > 0 -> age[i]--; c!i; if :: mode < 5 -> mode = 1 :: mode < 6 -> mode = 2 fi
       :: else
       fi;
       i++
    :: else -> break
    od;
    assert(mode != 2)
  }
}
"""


def shown(t, text, *more):
    return t.run("check", t.file("m.pml", text), *more, status=1).stdout


def has(out, *texts):
    for text in texts:
        assert text in re.sub(" +", " ", out), (text, out)


def check_statements_under_macros(t):
    out = shown(t, MACROS)
    has(out, " n <= 2 - 1\n", " SET(a, n)\n", " !busy\n", "m.pml:16 SET(b, N)\n", " a++\n", " b++\n")
    has(out, " byte k = b\n", " b = BIT(b, N)\n", "where a = 4, b = 1, row[4].cell[1] = 0, len(c) = 1\n")
    has(out, "row[4].cell[1] has its initial value", "by P[0]: c!1 (m.pml:18)")
    assert not re.search("EACH|LOCKED|BOTH|SMALL =", out), out


def check_trail_files_name_whole_macro_calls(t):
    shown(t, MACROS)
    has((t.folder / "m.trail").read_text(), "P[0]: LOCKED( SET(b, N); BOTH)\n", "P[0]: BOTH++\n", "P[0]: k\n")
    t.file("m.pml", "byte added;\n" + MACROS)
    has(t.run("trail", "m.pml").stdout, "where a = 4")


def check_an_error_names_its_calls(t):
    for condition in ("assert(stock >= n)", "shelf[n] = 1", "shelf[amount] == 0", "d_step { skip; n < 2 }"):
        out = shown(t, CALLS.replace("CONDITION", condition))
        has(out, "in check(wanted), called at m.pml:4\n in take(wanted), called at m.pml:9\n")
        assert "n:2" not in out, out
    out = shown(t, CALLS.replace("CONDITION", "n < 2"))
    has(out, "in take(wanted), called at m.pml:9\n", "Shop[0]:n (line 2) = 2")
    assert "n (line 2) = 1" not in out, out


def check_a_long_step_shows_what_it_did(t):
    out = shown(t, SWEEP)
    has(out, " age[i]--\n", "c ! 150\n", " mode < 6\n", " mode = 2\n", " assert(mode != 2)\n", "where mode = 2")
    assert out.count("i++") <= 1 and "else" not in out, out
    assert t.run("trail", "m.pml", "--full").stdout.count("i++") == 200


def check_a_long_step_leads_to_its_failure(t):
    model = "byte x, y, a[30]; init { byte i; atomic { for (i : 0 .. 29) { %s }; y = 1; y = 0 }; false }"
    out = shown(t, model % "x++; assert(x < 3)")
    assert out.count("… x++\n") == 3 and "y = " not in out and "i = 0" not in out, out
    out = shown(t, model % "a[i] = 1")
    assert out.count("a[i] = 1") <= 4 and "… y = 1\n" in out, out


def check_keywords_and_labels_are_not_statements(t):
    out = shown(t, "byte x; init { d_step { if :: x++ :: else fi }; { x++; done: }; assert(!x) }")
    assert "d_step" not in out and " done\n" not in out, out
    assert "done" not in shown(t, "byte x; init { atomic { x++; done: }; assert(!x) }")


def check_the_profile_names_inner_locals(t):
    has(shown(t, CALLS.replace("CONDITION", "n < 2"), "--profile").split("\nprofile")[1], "n (line 2)")


def check_a_long_step_joins_its_output(t):
    has(shown(t, 'init { byte i; d_step { for (i : 0 .. 9) { printf("%d", i) } }; false }'), " > 0123456789\n")


def writers(t, text, *more):
    answer = json.loads(shown(t, text, "--json", "-", *more))
    return [(w["name"], w["step"], w["statement"]) for w in answer["writers"]]


def check_last_writes(t):
    model = "byte x, y, z; active proctype P() { x = 1; y = 2; x = y - 1; %s }\n"
    before = [("x", 3, "x = y - 1"), ("y", 2, "y = 2")]
    assert writers(t, model % "atomic { assert(x + y == z); x = 7 }") == [*before, ("z", 0, None)]
    assert writers(t, model % "d_step { z = 4; assert(x + y == z); z = 0 }") == [*before, ("z", 4, "z = 4")]
    assert writers(t, model % "z++", "--invariant", "x + y + z < 4") == [*before, ("z", 4, "z++")]
    assert writers(t, model % "z++" + "ltl f { [] (x + y + z < 4) }") == [*before, ("z", 4, "z++")]
    again = "proctype Q(byte v) { assert(v) } init { run Q(1); _nr_pr == 1; run Q(0) }"
    assert writers(t, again) == [("Q[1]:v", 5, "run Q(0)")]
    assert writers(t, "proctype Q() { byte v; assert(v) } init { run Q() }") == [("Q[1]:v", 0, None)]
    claim = "never { do :: assert(x + y + z < 4) od }"
    assert writers(t, model % "z++; z = 0" + claim) == [*before, ("z", 4, "z++")]


def check_last_writes_beside_c(t):
    model = "byte x, y, z; init { x = 1; c_code { now.y = 1; };"
    model += " atomic { z = 1; c_code { now.z = 2; } }; assert(x + y < z) }"
    found = json.loads(shown(t, model, "--json", "-", "--allow-c"))["writers"]
    assert [(w["statement"], w["only_changes"]) for w in found] == [("x = 1", True), ("c_code", True), (None, False)]


def check_last_writes_in_a_net(t):
    net = t.file("n.pnml", (Path(__file__).parents[3] / "models/order.pnml").read_text())
    out = t.run("check", net, "--invariant", "received + unbilled + unpacked > 0", status=1).stdout
    has(out, "received was last written in step 1 by net: accept")


def check_many_last_writes(t):
    total = " + ".join("(" + " + ".join(f"a[{20 * i + k}]" for k in range(20)) + ")" for i in range(13))
    out = shown(t, "bit a[260]; init { byte i; for (i : 40 .. 59) { a[i] = 1 }; assert(%s == 0) }" % total)
    has(out, "a[59] was last", "… and 8 more", "a[3] and 232 more have their initial values", "only the first 256")


def check_an_ended_process_is_not_blocked(t):
    model = "bit x; active proctype A() { x = 1 } active proctype B() { x; %s"
    for rest in ("false }", "do :: x = !x od } ltl f { <>[] x }"):
        out = shown(t, model % rest)
        assert re.search(r"A\[0\] .*has ended", out) and "blocked" not in out, out


@large
def check_the_page_links_to_the_last_writes(t):
    browser.need(t)
    shown(t, "inline test() { assert(mode != 2) }\n" + SWEEP.replace("assert(mode != 2)\n  }", "}; test()"))
    t.run("trail", "m.pml", "--html", "p.html")
    now = "document.querySelector('#steps .now').innerText"
    with browser.Browser(t.folder / "p.html") as b:
        has(b.value(now), "in test(), called at line 16")
        b.click("document.querySelector('#writers a')")
        assert "mode = 2" in b.value(now) and "else" not in b.value(now)
        b.click("document.querySelector('#steps button')")
        assert "else" in b.value(now)


def check_a_variable_as_the_length_of_an_array(t):
    """The lengths are Spin's; ../promela/meaning.py compares more forms with it."""
    for before, fields, length in (("", "byte w = 3", 3), ("byte w = 5;", "byte w = 3", 3), ("", "byte w", 8),
                                   ("", "byte w = 5 + 5", 8), ("", "byte w[2] = 4", 4),
                                   ("typedef T { byte w = 2 };", "T w", 8)):
        t.file("m.pml", f"{before} typedef S {{ {fields}; byte bin[w] }}; S s; init {{ s.bin[LAST] = 1 }}")
        assert f"is taken as {length}\n" in t.run("check", "m.pml", f"-DLAST={length - 1}").stderr, fields
        assert t.check("m.pml", f"-DLAST={length}", status=1)["error"]["kind"] == "model-error", fields
    t.file("m.pml", "typedef S { byte bin[w]; byte w = 3 }; init { skip }")
    assert "undeclared name 'w'" in t.run("check", "m.pml", status=2).stderr


if __name__ == "__main__":
    sys.exit(main(globals()))
