#!/usr/bin/env python3
"""The command line, end to end: shared and recursive definitions, binders over messages, initial states by a condition,
names of actions, and `old` in questions and tables.

    definitions.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import re
import sys

from harness import large, main

WAYS = [["--compiler", "tcc"], ["--compiler", "none"], ["--engine", "symbolic"], ["--reduce", "auto"]]
CHAIN = """bool edge[8][8];
let path(a, b, k) = k > 0 && (edge[a][b] || exists (c : 0 .. 7) { edge[a][c] && path(c, b, k - 1) });
active proctype P() { each (i : 0 .. 6) { edge[i][i + 1] = true }; assert(path(_pid, 7, 7) && !path(0, 7, 6)) }
ltl acyclic { [] forall (a : 0 .. 7) { !path(a, a, 8) } }
"""
TOKEN = """#define Node 0 .. 29
bool token[30], seen[30];
let one = count (i : Node) { token[i] } == 1;
initially { each (i : Node) { if :: token[i] = true :: skip fi; if :: seen[i] = true :: skip fi }; %s }
inline Pass(i) { d_step { token[i] -> token[i] = %s; token[(i + 1) %% 30] = true; seen[i] = true } }
active proctype ring() { end: do :: any (i : Node) Pass(i) od }
ltl single { [] one }
"""
SHOP = """byte stock[2];
inline Restock(i) { d_step { stock[i] < 2 -> stock[i]++ } }
inline Sell(i) { stock[i] > 0 -> stock[i]-- }
inline Twice() { stock[0]++; stock[0]++ }
active proctype shop() {
  do :: any (k : 0 .. 1) fair Restock(k) :: atomic { Sell(1) } :: stock[0] == 2 -> Twice(); break od
}
"""


def output(t, *words, status=0):
    done = t.run(*words, status=status)
    return done.stdout + done.stderr


def check_nested_calls_take_linear_time(t):
    """As a tree, this has 3^60 nodes."""
    call = "twist(" * 60 + "x" + ")" * 60
    value = 1
    for _ in range(60):
        value = (value * value + value + 1) % 251
    t.file("m.pml", f"byte x, y; let twist(n) = (n * n + n + 1) % 251;\n"
           f"active proctype P() {{ x = 1; y = {call}; assert(y == {value} && y == {call}) }}")
    for way in WAYS + [["--property", "no-overflow"]]:
        t.run("check", "m.pml", *way)
    assert "y = " in output(t, "check", "m.pml", "--invariant", f"y != {call} || y == 0", status=1)
    t.error("expand", "m.pml", says="the expansion would have more than")


def check_equal_calls_are_shared(t):
    t.file("m.pml", CHAIN)
    for way in WAYS:
        t.run("check", "m.pml", *way)
    assert "path(0, 7, 8)" in output(t, "check", "m.pml", "--invariant", "!path(0, 7, 8)", status=1)


def check_an_argument_is_evaluated_on_its_first_use(t):
    t.file("m.pml", """byte a[2], i = 5; let unless_far(p, x) = p || x + x > 0;
        init { assert(unless_far(i > 1, a[i] + a[i] + a[i] + a[i] + a[i] + a[i] + a[i])); i = 1;
               assert(!unless_far(i > 1, a[i] + a[i] + a[i] + a[i] + a[i] + a[i] + a[i + FAR])) }""")
    for way in WAYS:
        t.run("check", "m.pml", "-D", "FAR=0", *way)
        assert "index of 'a' out of range" in output(t, "check", "m.pml", "-D", "FAR=1", *way, status=1)


def check_a_shared_value_differs_before_a_step(t):
    t.file("m.pml", """byte n; let grows(x) = x >= old(x);
        active proctype P() { n = 1; n = 2; n = LAST }
        ltl up { [] grows(n + n + n + n + n + n + n + n + n + n) }""")
    for way in WAYS:
        t.run("check", "m.pml", "-D", "LAST=3", *way)
        t.run("check", "m.pml", "-D", "LAST=1", *way, status=1)


def check_a_recursion_must_end(t):
    for body in ["f(k)", "k < 0 || f(k + 1)", "a[k] == 0 || f(a[k])"]:
        t.file("m.pml", f"byte a[2]; let f(k) = {body}; init {{ f(0) }}")
        t.error("check", "m.pml", says="the recursion of 'f' does not end")
    t.file("m.pml", """byte a[2]; let fact(k) = (k == 0 -> 1 : k * fact(k - 1)); byte b[fact(3)];
        let far(i, k) = a[i] == 0 && k > 0 && far(a[i], k - 1);
        init { b[5] = fact(4); assert(b[5] == 24 && !far(0, 3)) } ltl p { [] (b[5] <= fact(4)) }""")
    t.run("check", "m.pml")


def check_min_and_max_are_expanded(t):
    t.file("m.pml", """short a[3] = { 4, -2, 7 }; byte min, max;
        init { assert(min (i : 0 .. 2) { a[i] } == -2 && max (i : 0 .. 2 where a[i] < LIMIT) { a[i] } == 4) }""")
    for limit, status in [(5, 0), (-5, 1)]:
        t.run("check", "m.pml", "-D", f"LIMIT={limit}", status=status)
        t.file("plain.pml", t.run("expand", "m.pml", "-D", f"LIMIT={limit}").stdout)
        t.run("check", "plain.pml", status=status)


def check_binders_over_messages(t):
    t.file("m.pml", """mtype = { A, B }; chan c[2] = [3] of { mtype, short }; byte k = 1;
        let total(q) = sum (q ? _, n) { n };
        proctype P(chan q) { assert(count (q ? A(n) where n < 0) { true } == 2 && total(q) == 3) }
        init { c[k]!A, -1; c[k]!B, 5; c[k]!A, -1; assert(total(c[0]) == 0 && exists (c[k] ? _, eval(k + 4)) { true });
               assert(count (c[1] ? _, m, c[1] ? _, n, i : 0 .. 1 where m == n) { true } == 10); run P(c[1]) }""")
    for way in WAYS:
        t.run("check", "m.pml", *way)
    t.error("expand", "m.pml", says="binder over messages")
    for text, says in [("count (c ? x) { 1 }", "its value by eval(x)"), ("count (c ? _, _) { 1 }", "have 1 field"),
                       ("count (r ? _) { 1 }", "rendezvous"), ("each (c ? y) { skip }", "cannot range over messages")]:
        t.file("m.pml", f"chan c = [1] of {{ bit }}, r = [0] of {{ bit }}; byte x; init {{ {text} }}")
        t.error("check", "m.pml", says=says)


def check_conditions_discard_candidates(t):
    """With y up to 255, the outcomes are a set."""
    model = "byte x, y; chan c = [1] of { bit }; initially { select (x : 0 .. 99); select (y : 0 .. TOP); %s }\n" \
            "init { assert(x + y < 400) }"
    for top in (3, 255):
        t.file("m.pml", model % "x != y")
        n = 100 * (top + 1) - min(100, top + 1)
        assert re.search(f"initial +{n:,} states", output(t, "check", "m.pml", "-D", f"TOP={top}"))
        t.error("expand", "m.pml", "-D", f"TOP={top}", says="discards a candidate")
        for rest, says in [("x > 99", "discard every candidate"),
                           ("if :: x == 99 -> c?1 :: else fi", "'initially' blocks"),
                           ("if :: x == 99 -> d_step { c?1; y++ } :: else fi", "'initially' blocks"),
                           ("assert(x != 99 || y != 3)", "an assertion fails"),
                           ("do :: x == 99 :: else -> break od", "never ends")]:
            t.file("m.pml", model % rest)
            assert says in output(t, "check", "m.pml", "-D", f"TOP={top}", status=1)


def check_an_invariant_is_tested_for_being_inductive(t):
    t.file("m.pml", TOKEN % ("one", "false"))
    assert "32,212,254,720 states" in output(t, "check", "m.pml")
    t.error("check", "m.pml", "--engine", "explicit", says="'initially' has more than 1,048,576 outcomes")
    t.error("graph", "m.pml", says="'initially' has more than 1,048,576 outcomes")
    t.file("m.pml", TOKEN % ("one", "seen[3] && seen[17] && seen[18] && i == 9"))
    assert "after 1 step" in output(t, "check", "m.pml", "--trail", "t.trail", status=1)
    assert "Pass(9)" in output(t, "trail", "m.pml", "t.trail")


def check_a_sample_of_the_initial_states_proves_nothing(t):
    """The symbolic engine leaves a claim with variables to the explicit one."""
    t.file("m.pml", TOKEN % ("one", "false") + "never { bit b; do :: b = token[0]; assert(one) od }")
    assert "too many outcomes to list" in output(t, "check", "m.pml", status=3)


def check_a_conjunction_of_disjunctions_is_one_small_set(t):
    t.file("m.pml", """#define Node 0 .. 39
        bool a[40], b[40]; let inv = forall (i : Node) { !a[i] || b[i] };
        initially { each (i : Node) { if :: a[i] = true :: skip fi };
                    each (i : Node) { if :: b[i] = true :: skip fi }; inv }
        active proctype P() { end: do :: any (i : Node) d_step { b[i] -> a[i] = true } od }
        ltl inductive { [] inv }""")
    assert f"{3 ** 40:,} states" in output(t, "check", "m.pml")


FLAGS = "each (i : 0 .. 21) { if :: b[i] = 1 :: skip fi }"
READS_FLAGS = "active proctype P() { assert(count (i : 0 .. 21) { b[i] } + y + z < 30) }"


def check_an_atomic_sequence_does_not_prevent_a_set(t):
    for setup, n in ((f"atomic {{ {FLAGS} }}", 1 << 22),
                     (FLAGS + "; atomic { do :: z < 2 -> z++; select (y : 0 .. 1) :: break od }", 5 << 22)):
        t.file("m.pml", f"bool b[22]; byte y, z; initially {{ {setup} }} {READS_FLAGS}")
        assert t.check("m.pml")["states"]["initial"] == str(n)


def check_a_wide_select_gives_a_set_with_each_of_its_values(t):
    """The first has too many outcomes to list. The second ends at a multiple of the stride."""
    for low, high, more in (-5, 17000, 100), (0, 1024, 9), (700, 701, 5000):
        t.file("m.pml", "short x, y;\n"
               f"initially {{ select (x : {low} .. {high}); select (y : 1 .. {more}); x % 7 != 3 }}\n"
               f"active proctype P() {{ assert(x >= {low} && x <= {high}) }}\n")
        values = [x for x in range(low, high + 1) if x < 0 or x % 7 != 3]
        assert t.check("m.pml", "--engine", "symbolic")["states"]["initial"] == str(len(values) * more)


def check_a_set_of_initial_states_may_read_channels(t):
    t.file("m.pml", f"""bool b[22]; byte x, y, z, a[2]; chan c = [2] of {{ byte }}; chan u = [2] of {{ byte }};
        initially {{ {FLAGS}; if :: nfull(c) -> c -> z fi; select (z : 0 .. 3) }} active proctype P() {{ skip }}""")
    assert "discard every candidate" in output(t, "check", "m.pml", status=1)


def check_a_set_shows_a_choice_after_which_initially_cannot_end(t):
    for loop in ("do :: z = 1 :: y == 0 -> break od",
                 "{ again: do :: z = 1 :: break od } unless { y == 1 -> goto again }"):
        t.file("m.pml", f"bool b[22]; byte y, z; initially {{ {FLAGS}; select (y : 0 .. 1); {loop} }} {READS_FLAGS}")
        assert "never ends" in output(t, "check", "m.pml", status=1)


def check_a_number_of_bits_may_begin_with_a_parenthesis(t):
    t.check(t.file("m.pml", "unsigned u : (2 + 1) = 7; active proctype P() { u++; assert(u == 0) }"))


def check_actions_have_names(t):
    t.file("m.pml", SHOP)
    run = output(t, "check", "m.pml", "--invariant", "stock[0] < 4", status=1)
    assert "Restock(0)" in run and "Twice()" not in run
    t.run("check", "m.pml", "--ltl", "[] (stock[1] >= old(stock[1]))", "--trail", "t.trail", status=1)
    table = output(t, "trail", "m.pml", "t.trail", "--table", "stock[1] - old(stock[1])")
    assert re.search(r"Restock\(1\) +\*?1\n.*Sell\(1\) +\*?-1\n", table), table
    cycle = output(t, "check", "m.pml", "--ltl", "<> (stock[0] == 9)", status=1)
    assert "weak: shop in Restock" in cycle and "fair Restock(1) of shop[0]" in cycle, cycle


def check_a_question_about_a_step(t):
    t.file("m.pml", SHOP)
    t.run("check", "m.pml", "--reachable", "stock[1] < old(stock[1])")
    t.run("check", "m.pml", "--reachable", "stock[0] < old(stock[0])", status=1)


def check_a_constant_may_use_any_operator(t):
    t.file("m.pml", """typedef T { byte f = (2 > 1 -> 3 : 4) }; T v; byte a[(1 && 2) + 1] = { 1 < 2, !0 };
        chan c = [(0 -> 1 : 2)] of { bit }; active [1 + (1 == 1)] proctype P() { c!1; assert(v.f + a[1] == 4) }""")
    t.run("check", "m.pml")
    assert "must be a constant" in output(t, "spin", "-a", "m.pml", status=1)


@large
def check_compiled_by_the_system(t):
    t.file("m.pml", CHAIN)
    t.run("check", "m.pml", "--compiler", "cc")


if __name__ == "__main__":
    sys.exit(main(globals()))
