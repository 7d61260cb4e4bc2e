#!/usr/bin/env python3
"""The command line, end to end: stated properties are checked, and text that cannot mean what it says is refused.

    refusals.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]

`cairn spin`, mutants and trails keep the reading that a check refuses.
"""

import sys
from pathlib import Path

from harness import main

HOUSE = """byte alarm, door, armed, next;
process House { state quiet, ringing; init quiet; %s
trans quiet -> ringing { effect alarm = 1; }, ringing -> ringing {}; }
system async;
"""
TICKETS = """#define always(i) (i + 1)
#define short_queue (next - serving <= 2)
byte next, serving, X;
active proctype P() { byte eventually; do :: next < 5 -> next++; X++ :: else -> break od }
"""
NET = """<pnml><net id="n" type="http://www.pnml.org/version-2009/grammar/ptnet"><page id="p">
<place id="next"><initialMarking><text>5</text></initialMarking></place><place id="q"/>
<transition id="t"/><arc id="a" source="q" target="t"/></page></net></pnml>
"""
PAIR = "proctype A() { skip; L: skip } proctype B() { skip; L: skip }\n"


def check_accept_labels_by_default(t):
    t.file("m.pml", "bit x; active proctype P() { accept: do :: x = 1 - x od }\nltl fine { [] (x < 2) }")
    for words in [], ["--ltl", "[] (x < 3)"], ["--invariant", "x < 2"], ["--plan", "none"], ["--spin"]:
        assert t.check("m.pml", *words, status=1)["error"]["kind"] == "acceptance-cycle", words
    assert "repeat" in t.run("trail", "m.pml", "m.trail").stdout
    for words in ["--claim", "fine"], ["--claim", "none"], ["--property", "safety"]:
        assert "labels 'accept'" in t.run("check", "m.pml", *words).stdout, words
    t.run("check", "m.pml", "--forget", "cache", status=3)
    t.run("check", t.file("m.dve", HOUSE % "accept ringing;"), status=1)
    t.run("check", t.file("m.dve", HOUSE % "accept quiet;"))


def check_a_resumed_search_checks_accept_labels(t):
    t.file("m.pml", "byte a, b; init { do :: a++ :: b++ :: a + b == 400 -> break od; accept: do :: skip od }")
    t.run("check", "m.pml", "--checkpoint", "m.ckpt", "--time", "0.01", status=3)
    assert t.check("m.pml", "--resume", "m.ckpt", status=1)["error"]["kind"] == "acceptance-cycle"


def check_progress_labels_by_default(t):
    t.file("m.pml", "bit x; active proctype P() { do :: x = 0 :: x = 1; progress: x = 0 od }\nltl fine { [] (x < 2) }")
    for words in [], ["--ltl", "[] (x < 3)"], ["--plan", "none"], ["--reduce", "auto"], ["--spin"]:
        assert t.check("m.pml", *words, status=1)["error"]["kind"] == "nonprogress-cycle", words
        t.run("trail", "m.pml", "m.trail")
    for words in ["--claim", "fine"], ["--claim", "none"], ["--property", "safety"]:
        assert "labels 'progress'" in t.run("check", "m.pml", *words).stdout, words
    assert "errors: 0" in t.run("spin", "-run", "m.pml").stdout
    t.run("check", t.file("m.pml", "init { do :: skip od; progress: skip }"), status=1)
    t.run("check", t.file("m.pml", "proctype Unused() { progress: skip } init { do :: skip od }"))


def check_a_violated_label_gives_its_name_as_the_reason(t):
    for word, named, body in [("accept", "acceptance", "accepted: do :: skip od"),
                              ("progress", "progress", "progressed: skip; do :: skip od")]:
        t.file("m.pml", f"init {{ {body} }}")
        said = t.run("check", "m.pml", status=1).stdout
        assert f"a label begins with '{word}'" in said and "rename the label, or give --property safety" in said, said
        assert "rename" not in t.run("check", "m.pml", "--property", named, status=1).stdout
    assert "rename" not in t.run("check", t.file("m.dve", HOUSE % "accept ringing;"), status=1).stdout


def check_a_failure_of_initially_violates_no_formula(t):
    model = ("byte n; chan c = [1] of { bit }; initially { select (n : 0 .. 2); %s } init { skip } "
             "ltl low { [] (n != 1) }")
    for rest, says in [("if :: n == 1 -> c?_ :: else fi", "blocks"), ("assert(n != 1)", "assertion"),
                       ("do :: n != 1 -> break :: else od", "ends"),
                       ("do :: n == 1 -> if :: skip :: skip fi :: else -> break od", "ends")]:
        t.file("m.pml", model % rest)
        for words in [], ["--claim", "low"], ["--ltl", "n != 1"], ["--claim", "low", "--engine", "symbolic"]:
            said = t.run("check", "m.pml", "-q", *words, status=1).stdout
            assert said.startswith("violated: model error") and says in said and "does not hold" not in said, said
    t.run("check", t.file("m.pml", model % "do :: n = 1 - n % 2 :: n != 1 -> break od"))


def check_always_before_an_implication(t):
    model = "#define STABLE [] p\nbit p, q; let stable = [] p; init { p = 1; q = 1 }\n"
    for formula in ["[] p -> <> q", "always (p) implies q", "[] p && q -> q", "<> q && ([] p -> q)", "[] ([] p -> X q)",
                    "[] <> q -> [] p -> <> q", "q <-> [] p -> q", "q U [] p -> q",
                    "<> p && [] p -> q", "forall (i : 0 .. 1) { [] (p == i) -> <> q }"]:
        t.error("check", t.file("m.pml", model), "--ltl", formula, says="binds more tightly")
        t.file("m.pml", f"{model}ltl slip {{ {formula} }} ltl fine {{ <> q }}")
        t.error("check", "m.pml", says="binds more tightly")
        t.run("check", "m.pml", "--claim", "fine")
        t.run("check", "m.pml", "--property", "safety")
    for formula in ["([] p) -> q", "[] <> p -> [] <> q", "[] (p -> <> q) -> <> q", "[] ([] p -> <> q)", "stable -> q",
                    "STABLE -> q", "[] <> q -> ([] p) -> q", "(q -> [] p) -> <> q", "q -> [] p"]:
        assert "tightly" not in t.run("check", t.file("m.pml", f"{model}ltl {{ {formula} }}")).stderr, formula
        t.run("check", t.file("m.pml", model), "--ltl", formula.replace("STABLE", "(STABLE)"))
    for formula in "[] alarm -> <> door", "[] <> armed -> [] alarm -> <> door", "[] alarm -> door -> <> armed":
        said = t.error("check", t.file("m.dve", HOUSE % ""), "--ltl", formula, says="binds more tightly").stderr
        assert said.count("tightly") == 1, said
    t.error("check", t.file("n.pnml", NET), "--ltl", "[] q > 0 -> <> q == 0", says="binds more tightly")


def check_chained_comparisons(t):
    head = "byte x = 9, y, a[2];\n"
    for text in ["init { assert(0 <= x <= 3) }", "init { a[3 > x > 0] = 1 }", "init { byte z = 0 < x < 3 }",
                 "let low(n) = 0 <= n <= 3; init { assert(low(9)) }",
                 "init { each (i : 0 .. 5 where 1 < i < 4) { skip } }", "#if 0 < 5 < 3\n#endif\ninit { skip }"]:
        t.error("check", t.file("m.pml", head + text), "--warn", "no-suspect", says="write a <= x && x <= b")
    for chain in "x == y == 0", "x != y != a[0]":
        t.error("check", t.file("m.pml", head + f"init {{ assert({chain}) }}"), says="write a == b && b == c")
    t.run("check", t.file("m.pml", head + "bit b;\n#if 2 == 2 == 1\ninit { assert(x == y == b) }\n#endif"))
    t.run("check", t.file("m.dve", HOUSE % "assert quiet: door == 1 == 0;"))
    t.file("m.pml", head + "init { assert((0 <= x) <= 3 && (x > 0 == y < 1)) }")
    t.run("check", "m.pml")
    for option, text in ("--invariant", "0 <= x <= 3"), ("--reachable", "0 <= x <= 3"), ("--ltl", "[] (0 <= x <= 3)"):
        t.error("check", "m.pml", option, text, says="do not chain")
    t.error("check", t.file("m.dve", HOUSE % "assert quiet: 0 <= door <= 3;"), says="write a <= x and x <= b")
    t.run("check", t.file("m.dve", HOUSE % "assert quiet: (0 <= door) <= 3;"))


def check_misspelt_macros(t):
    t.file("m.pml", "#define USERS 1\n#ifdef ALGO2\n#endif\n#ifdef FIXED\n#endif\nbyte level; init { level = USERS }")
    for define, meant in ("USER=2", "USERS"), ("UESRS=2", "USERS"), ("FIXD", "FIXED"), ("ALGO1=3", "ALGO2"):
        t.error("check", "m.pml", "-D", define, says=f"did you mean '{meant}'?")
    for define in "ALGO1", "levels", "OTHER=1":
        assert "warning: -D" in t.run("check", "m.pml", "-D", define).stderr, define


def check_the_opposite_of_a_macro_is_no_misspelling(t):
    for define, tested in ("NDEBUG", "DEBUG"), ("UNSAFE", "SAFE"), ("NO_TIMEOUT", "TIMEOUT"), ("DEBUG", "NDEBUG"):
        t.file("m.pml", f"#ifdef {tested}\n#endif\ninit {{ skip }}")
        assert "warning: -D" in t.run("check", "m.pml", "-D", define).stderr, define
    t.error("check", t.file("m.pml", "#define USERS 1\ninit { USERS }"), "-D", "NUSERS=2", says="did you mean 'USERS'?")


def check_numbers_that_an_index_can_have(t):
    model = "bit b; active [2] proctype L() { b = 1 } "
    model += "active [2] proctype U() { byte i = 1 - _pid, k = i; k = 2; cs: %s }"
    for index in "1 - _pid", "(_pid + 1) % 2", "i", "b", "k % 2", "_pid + 2":
        t.error("check", t.file("m.pml", model % f"printf(\"%d\", U[{index}]@cs)"), says="'U' can only have 2 and 3")
    for index in "5 - _pid", "_pid + 1", "k", "b + 1", "(b -> 2 : 0)":
        t.run("check", t.file("m.pml", model % f"printf(\"%d\", U[{index}]@cs)"))
    t.error("check", "m.pml", "--invariant", "U[b]:k == 0", says="process b is never one of 'U'")


def check_spin_keeps_its_reading_of_a_slip(t):
    for text, says in [("bit p = 1; init { p = 0 } ltl { [] p -> <> (p == 0) }", "binds more tightly"),
                       ("byte x = 9; init { assert(0 <= x <= 3) }", "do not chain"),
                       ("init { skip } active proctype U() { cs: assert(!U[1 - _pid]@cs) }", "never one of"),
                       ("byte one = 1; proctype P() { L: skip } init { assert(!P[one]@L) }", "no 'P' is ever started"),
                       ("chan q = [1] of { byte }; init { q!7; assert(q[0] != 7) }", "selects no message"),
                       ("typedef T { chan q = [1] of { bit } }; T s; init { s.q[0]!1 }", "selects no message"),
                       ("mtype = { A, B }; byte i; init { for (i : A .. B) { assert(false) } }", "write B .. A"),
                       ("int x; init { x = 99999999999 }", "does not fit in 32 bits")]:
        t.error("check", t.file("m.pml", text), says=says)
        assert "errors: 0" in t.run("spin", "-run", "m.pml").stdout, text


def check_a_line_that_is_not_run(t):
    for line in ["/* The size that we ship. cairn test: -D A */", "// cairn tests: -D A", "# cairn-test: -D A",
                 "/* cairn test: -D A */ /* and cairn test: -D B */", "/* see cairn test: -D B */ // cairn test: -D A"]:
        t.file("m.pml", f"#if 0\n{line}\n#endif\ninit {{ skip }}")
        t.error("test", "m.pml", says="m.pml:2: error: this line is not run")


def check_macros(t):
    t.file("m.pml", "#define GUESTS 2\n#define SPARE 1\ninit { assert(GUESTS < 3) }")
    for command in "check", "sim", "info":
        t.error(command, "m.pml", "-D", "GUESTS=3", says="--vary GUESTS=3")
    t.error("check", "m.pml", "-D", "guests=3", says="did you mean 'GUESTS'?")
    t.error("check", "m.pml", "-D", "Spare", says="did you mean 'SPARE'?")
    t.run("check", "m.pml", "--vary", "GUESTS=3", status=1)
    t.run("check", "m.pml", "-D", "GUESTS=2", "-D", "OTHER")
    assert "errors: 0" in t.run("spin", "-DGUESTS=3", "-Dspare", "-run", "m.pml").stdout


def check_macros_that_pan_has_too(t):
    t.file("m.pml", "#define np 2\n#define safety (np < 3)\ninit { assert(safety) }")
    t.error("check", "m.pml", "-D", "NP=3", says="did you mean 'np'?")
    t.run("check", "m.pml", "-D", "SAFETY", "-D", "MEMLIM=100")


def check_macros_of_a_model_in_c(t):
    t.file("m.c", "#define SEATS 2 /* fixed */\n#ifndef DOORS\n#define DOORS 1\n#endif\n" +
           Path(t.source, "models/frogs.c").read_text())
    t.error("check", "m.c", "-D", "SEATS=3", says="'SEATS' is redefined")
    t.error("check", "m.c", "-D", "doors=3", says="did you mean 'DOORS'?")
    assert "error:" not in t.run("check", "m.c", "-D", "SEATS=2", "-D", "DOORS=3", status=None).stderr


def check_names_that_are_operators(t):
    t.file("m.pml", TICKETS)
    for formula in ["[] (next - serving <= 2)", "[] (X - 1 < 2)", "[] short_queue", "[] (eventually - serving < 2)"]:
        t.error("check", "m.pml", "--ltl", formula, says="the model declares")
        t.error("check", t.file("b.pml", f"{TICKETS}ltl {{ {formula} }}"), says="the model declares")
    t.error("check", "m.pml", "--ltl", "[] (always(serving) < 9)", says="the model declares 'always'")
    t.error("check", t.file("m.dve", HOUSE % ""), "--ltl", "[] (next - alarm >= 0)", says="the model declares 'next'")
    t.error("check", t.file("n.pnml", NET), "--ltl", "[] (next - q <= 2)", says="the model declares 'next'")
    t.run("check", "n.pnml", "--ltl", "[] ('next' - q <= 2)", status=1)
    t.run("check", "m.dve", "--ltl", "X -alarm < 0")
    for formula, status in ("X (serving == 0)", 0), ("next serving == 1", 1), ("X !serving", 0):
        t.run("check", "m.pml", "--ltl", formula, status=status)
        t.run("check", t.file("b.pml", f"{TICKETS}ltl {{ {formula} }}"), status=status)


def check_names_in_a_formula_of_spin(t):
    t.file("m.pml", "bit next, release, W; init { next = 1; release = 1; W = 1 }")
    for formula, errors in [("<> next", 1), ("[] release", 0), ("<> (release && W == 1)", 1), ("!next U release", 0),
                            ("<> (W != next)", 1), ("[] (next -> <> release)", 1), ("next (W == 1)", 0)]:
        assert f"errors: {errors}" in t.run("spin", "-f", formula, "-run", "m.pml").stdout, formula
        assert t.run("spin", "-f", formula).stdout.startswith("never"), formula
    assert "(W)" not in t.run("spin", "-f", "p W q").stdout


def check_numbers_that_run_gives(t):
    for start, asks, says in [("init { atomic { run A(); run B() } }", "B[1]@L", "'B' can only have 2"),
                              ("init { run A(); run B() }", "A[2]@L", "'A' can only have 1"),
                              ("init { byte i; for (i : 1 .. 3) { run A() } }", "A[2 + 2]@L", "can only have 1 to 3"),
                              ("active proctype M() { skip } init { run A(); run A() }", "A[1]@L", "have 2 and 3"),
                              ("init { run B() }", "A[1]@L", "no 'A' is ever started")]:
        t.file("m.pml", PAIR + start)
        for option, text in ("--ltl", "[] !" + asks), ("--invariant", "!" + asks), ("--reachable", asks):
            t.error("check", "m.pml", option, text, says=says)
        t.error("check", t.file("m.pml", f"{PAIR}{start} ltl {{ [] !{asks} }}"), says=says)
        t.run("check", "m.pml", "--claim", "none")
        t.run("check", "m.pml", "--property", "safety", "--order", "dfs")
        assert "errors: 0" in t.run("spin", "-run", "m.pml").stdout
    t.run("check", t.file("m.pml", PAIR + "init { run A(); run B() }"), "--invariant", "!B[1]@L", status=1)


def check_numbers_under_a_constant_guard(t):
    model = "#define N 2\nactive [N] proctype P() { skip; L: skip }\n"
    for text in ["ltl { [] (N > 2 -> <> P[2]@L) }", "ltl { [] (!P[2]@L || N < 3) }",
                 "init { assert((N > 2 -> P[2]@L : 1)) }", "init { if :: N > 2 -> assert(!P[2]@L) :: else fi }"]:
        t.run("check", t.file("m.pml", model + text))
    t.error("check", t.file("m.pml", model + "ltl { [] (N > 1 -> !P[2]@L) }"), says="can only have 0 and 1")


def check_a_mutant_may_lack_a_process(t):
    t.file("m.pml", PAIR + "bit go = 1; init { go -> run A() }\nltl { <> A[1]@L }")
    assert "invalid" not in t.run("mutate", "m.pml", "--verbose", status=None).stdout


def check_choices_in_a_d_step(t):
    for body in ["select (x : 0 .. 1)", "select (x : 0 .. y)", "x = 1; atomic { pick(x) }",
                 "{ x = 1; y = 1 } unless { x == 1 }"]:
        t.file("m.pml", f"byte x, y = 2; inline pick(v) {{ select (v : 1 .. 2) }} init {{ d_step {{ {body} }} }}")
        t.error("check", "m.pml", says="write atomic instead of d_step")
        assert "errors: 0" in t.run("spin", "-run", "m.pml").stdout
    t.run("check", t.file("m.pml", "byte x; init { d_step { select (x : 3 .. 2 + 1) }; assert(x == 3) }"))


def check_and_beside_or_in_dve(t):
    t.file("m.dve", HOUSE % "")
    for text in ["alarm || door && armed", "alarm and door or armed", "alarm or door && armed",
                 "alarm || door and armed"]:
        for option, asks in ("--invariant", f"!({text})"), ("--reachable", text), ("--ltl", f"[] !({text})"):
            t.error("check", "m.dve", option, asks, says="write (a || b) && c, or a || (b && c)")
    for text, status in [("alarm || (door && armed)", 1), ("(alarm or door) and armed", 0),
                         ("alarm && door -> door || armed", 1)]:
        t.run("check", "m.dve", "--invariant", f"!({text})", status=status)
        t.run("check", "m.dve", "--ltl", f"[] !({text})", status=status)
    t.run("check", "m.dve", "--ltl", "[] door && <> armed || <> alarm")


def check_a_trail_of_a_refused_command(t):
    t.file("m.pml", "#define N 2\nbyte x; init { d_step { select (x : 0 .. N) }; assert(x > N) }")
    t.run("spin", "-DN=3", "-run", "m.pml")
    assert "violated: assertion" in t.run("trail", "m.pml", "m.pml.trail").stdout


if __name__ == "__main__":
    sys.exit(main(globals()))
