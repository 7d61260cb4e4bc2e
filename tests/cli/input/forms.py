#!/usr/bin/env python3
"""The command line, end to end: binders, quantifiers, `let`, `any`, `each`, `initially` and unordered channels.

    forms.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]

The verdicts and counts of tests/protocols/expected.tsv are those of TLC on the same protocols.
"""

import subprocess
import sys
from pathlib import Path

from harness import huge, large, main
from readiness import HANG_SECONDS

UNREDUCED = ["--plan", "none", "--claim", "none", "--no-deadlock"]
WAYS = [["--compiler", "tcc"], ["--compiler", "none"], ["--engine", "symbolic", "--reduce", "none"]]
SMALL_RAFT = ["-D", "K=2", "-D", "T=1", "-D", "L=1"]
BROADCAST = """mtype = { ASK, YES };
chan net = [8] unordered of { mtype, byte, byte };
bool asked[3], yes[3][3];
active [3] proctype P() {
end: do
  :: d_step { !asked[_pid] -> asked[_pid] = true; each (q in P where q != _pid) { net!ASK, _pid, %s } }
  :: any (q in P where q != _pid) d_step { net?ASK, q, eval(_pid) -> net!YES, _pid, q }
  :: any (q in P where q != _pid) d_step { net?YES, q, eval(_pid) -> yes[_pid][q] = true }
  od
}
ltl done { <> forall (p in P, q in P where p != q) { yes[p][q] } }
"""
LEADERS = """byte term[3]; bool leader[3];
let leads(i) = leader[i] && term[i] > 0;
active proctype P() { term[1] = 2; leader[1] = true; term[2] = 2; leader[2] = true; %s }
"""
EACH_FORM = ["init { assert(forall (i : 0 .. 1) { i < 2 }) }", "let f = 1; init { f }", "byte m[2][2]; init { skip }",
             "init { if :: any (i : 0 .. 1) skip fi }", "init { each (i : 0 .. 1) { skip } }",
             "byte x; initially { x = 1 } init { skip }", "chan c = [1] unordered of { bit }; init { skip }"]
UNIQUE = "forall (a : 0 .. 2, b : a+1 .. 2 where leads(a)) { !leads(b) }"


def protocol(t, name):
    return str(Path(t.source) / "tests" / "protocols" / f"{name}.pml")


def states(t, *words, status=0):
    return t.check(*words, status=status)["states"]["stored"]


def count_everywhere(t, text):
    """The unreduced count, on which the compiled code, the interpreter and the symbolic engine must agree."""
    counts = {states(t, t.file("m.pml", text), *UNREDUCED, *way) for way in WAYS}
    assert len(counts) == 1, (text, counts)
    return counts.pop()


def holds(t, declarations, condition):
    t.run("check", t.file("m.pml", f"{declarations}\nactive proctype P() {{ assert({condition}) }}"))


# ---- meaning ----

def try_rows(t, is_wanted, ways):
    """Rows of tests/protocols/expected.tsv: the verdict of the plain command, and the unreduced count in each way."""
    lines = Path(t.source, "tests", "protocols", "expected.tsv").read_text().splitlines()[1:]
    rows = [row for row in (line.split("\t") for line in lines) if is_wanted(row[0], int(row[3] or 0))]
    assert rows
    for name, options, status, count, _ in rows:
        words = [protocol(t, Path(name).stem), *options.split()]
        t.run("check", *words, "--force", status=int(status))
        for way in ways if count else []:
            assert states(t, *words, *UNREDUCED, *way) == int(count), (words, way)


@large
def check_small_protocols(t):
    try_rows(t, lambda name, count: name != "raft.pml" and count <= 10209, [[]])


@large
def check_larger_protocols(t):
    try_rows(t, lambda name, count: 2000 < count <= 50816, [WAYS[0], WAYS[2]])
    try_rows(t, lambda name, count: count == 270115, [[]])


@huge
def check_the_largest_protocols(t):
    try_rows(t, lambda name, count: name == "raft.pml" or count > 270115, [[]])


def check_values_of_quantifiers(t):
    holds(t, "byte a[3] = { 0, 5, 7 }; let twice(x) = 2 * x; byte b[twice(2)];", " && ".join([
        "count (i : 0 .. 2) { a[i] } == 2", "sum (i : 0 .. 2 where a[i] > 5) { a[i] + i } == 9",
        "forall (i : 1 .. 0) { false }", "!exists (i : 1 .. 0) { true }",
        "exists (i : 0 .. 9) { a[i] == 5 }", "!forall (i : 0 .. 9) { a[i] < 7 }",
        "sum (i : 0 .. 2, j : i .. 2) { 1 } == 6", "twice(1 + 2) == 6", "b[3] == 0",
        "forall (i : 0 .. 3 where i < 3 && a[i] > 0) { 7 / a[i] }"]))


def check_each_index_is_checked(t):
    for index in "0][3", "2][0", "1][0 - 1":
        text = f"byte m[2][3], z; active proctype P() {{ m[z + {index} + z] = 1 }}"
        assert t.check(t.file("m.pml", text), status=1)["error"]["kind"] == "model-error", index


def check_names_are_not_captured(t):
    t.run("check", t.file("m.pml", """byte m[2][2];
inline mark(row) { each (i : 0 .. 1) { m[row][i] = 1 + row } }
active proctype P() { each (i : 0 .. 1) { mark(i) }; assert(m[0][1] == 1 && m[1][0] == 2) }"""))
    for text, says in [("byte i; init { each (i : 0 .. 1) { skip } }", "'i' is already a variable"),
                       ("let f = i; init { each (i : 0 .. 1) { f } }", "'i'"),
                       ("let f(x) = f(x); init { f(0) }", "'f'")]:
        t.error("check", t.file("m.pml", text), says=says)


def check_a_let_is_not_read_as_an_operator(t):
    text = "byte x; let next(i) = (i + 1) %% 3; let moves = next(x) != x;\ninit { x = next(x) }\nltl p { [] %s }"
    t.run("check", t.file("m.pml", text % "moves"))
    t.run("check", "m.pml", "--invariant", "next(x) != x")
    t.error("check", "m.pml", "--ltl", "[] (next(x) != x)", says="next")
    t.error("check", t.file("m.pml", text % "(next(x) != x)"), says="next")


def check_families(t):
    assert count_everywhere(t, "byte x; active proctype P() { do :: any (i : 0 .. 4 where i == x + 1) x = i od }") == 5
    assert count_everywhere(t, "byte x; active [3] proctype P() { do :: any (i in P where i != _pid) x = i od }") == 3
    t.run("check", t.file("m.pml", """byte x = 9, a[3];
active proctype P() {
  if :: any (i : 0 .. 2 where i == x) assert(false) :: any (i : 1 .. 0) assert(false) :: else fi;
  each (i : 0 .. 2 where i == 0 || a[i - 1] == 1) { a[i] = 1 + i };
  assert(a[1] == 2 && a[2] == 0)
}"""))


def check_each_does_not_wait_for_other_options(t):
    clear = "each (i : 0 .. 1 where a[i]) { a[i] = 0 }"
    for body in [f"if :: skip :: {clear}; x = 1 fi", f"if :: skip :: atomic {{ {clear}; x = 1 }} fi",
                 f"if :: any (k : 0 .. 1) {clear}; x = k fi", f"if :: {clear}; x = 1 :: else fi",
                 f"if :: skip :: d_step {{ {clear}; x = 1 }} fi", f"if :: skip :: {clear} unless x; x = 1 fi",
                 f"if :: any (k : 0 .. 1 where !a[k]) {clear}; x = k fi",
                 f"if :: skip :: each (k : 0 .. 1 where k != _pid) {{ {clear} }}; x = 1 fi",
                 "if :: skip :: each (k : 0 .. 1) { each (i : 1 .. k where a[i]) { a[i] = 0 } }; x = 1 fi"]:
        t.file("m.pml", f"bit a[2], x; active proctype P() {{ {body}; assert(!x) }}")
        done = t.run("check", "m.pml", status=1)
        assert "assertion: !x" in done.stdout and "else" not in done.stderr, (body, done)


@large
def check_an_instance_begins_with_its_own_copy(t):
    wait = "each (q : 0 .. %s where q != _pid) { c[q]?1 }"
    for body in [f"end: {wait % 1}", f"end: atomic {{ {wait % 1} }}",
                 f"if :: each (k : 0 .. 1) {{ {wait % '2 * k - 1'} }} :: else fi",
                 "if :: each (i : 0 .. 2 where i == 1 || i > _pid) { n++ } fi; assert(n == 2)",
                 "if :: d_step { each (i : 0 .. 2000 where i > _pid + 1000) { n++ } } fi; assert(n + _pid == 1000)"]:
        t.run("check", t.file("m.pml", f"chan c[2] = [1] of {{ bit }}; active [2] proctype P() {{ short n; {body} }}"))


def check_an_empty_each_takes_no_step(t):
    text = """bit g; inline f(n) { each (k : 1 .. n) { g } }
active proctype P() { if :: %s :: else -> assert(false) fi }"""
    for option in ["f(0); g", "{ { f(0) }; f(0) }; g", "any (i : 0 .. 1 where g) f(0); g = i", "atomic { f(0); g }",
                   "each (i : 0 .. 1) { f(i) }", "f(0); each (i : 0 .. 1 where i != _pid) { g }",
                   "{ each (i : 0 .. 1 where i < 0) { g } }; atomic { f(0); each (i : 0 .. 1 where i > _pid) { g } }"]:
        done = t.run("check", t.file("m.pml", text % option), status=1)
        assert done.stdout.startswith("violated: assertion: false"), (option, done)


def check_an_instance_without_a_copy_loses_no_guard(t):
    text = "bit g; %s active [2] proctype P() { end: do :: %s :: else od }"
    wait = "each (q : 0 .. 1 where q %s _pid) { g }"
    for before, option, n in [("", f"{wait % '<'}; g", 1), ("", f"atomic {{ {{ {wait % '<'} }}; if :: g fi }}", 1),
                              ("", f"any (k : 0 .. 2) {wait % '<'}; g == k", 1),
                              ("", f"g = 0 unless {{ {wait % '<'}; g }}", 1),
                              ("", f"{wait % '=='}; g", 0), ("init { skip }", f"{wait % '=='}; g", 1),
                              ("", f"{wait % '<'}; g = 1", 0), ("", wait % "<", 0), ("", f"g; {wait % '<'}; g", 0),
                              ("", f"{wait % '<'}; each (k : 0 .. 1 where g) {{ g }}", 0)]:
        done = t.run("check", t.file("m.pml", text % (before, option)), "--no-deadlock", status=2 * n)
        assert done.stderr.count("some instance has no copy") == n, (option, done)


def check_where_on_pid_joins_both_sides_of_unless(t):
    t.run("check", t.file("m.pml", """byte x[2];
active [2] proctype P() {
  if :: any (i : 0 .. 1 where i < _pid) { x[_pid] = 1 } unless { x[_pid] = 2 } :: else fi;
  assert(x[_pid] == 2 * _pid)
}"""))


def check_a_definition_may_precede_its_proctype(t):
    text = """let inside(p) = P[p]@%s && P[p]:m[1][0] == 0;
active [2] proctype P() { bit m[2][2]; !exists (p in P) { inside(p) }; cs: skip }
ltl mutex { [] (count (p in P) { inside(p) } <= 1) }"""
    t.run("check", t.file("m.pml", text % "cs"))
    t.error("check", t.file("m.pml", text % "nowhere"), says="has no label 'nowhere'")
    t.error("check", t.file("m.pml", "init { let p = 1; skip }"), says="outside the processes")


def check_what_is_refused(t):
    for body, says in [("d_step { skip; if :: any (i : 0 .. 1) x = i fi }", "always take its first value"),
                       ("if :: any (i : 0 .. 1) else fi", "'else' cannot follow 'any'"),
                       ("each (i : 0 .. 1) { L: skip }", "label"),
                       ("each (i : 0 .. 1) { byte y }", "declar"),
                       ("each (i : 0 .. x) { skip }", "must be a constant"),
                       ("if :: any (i : 0 .. 1 where x > i) c!i fi", "must begin with a condition or an assignment"),
                       ("d_step { skip; c?x }", "can open a d_step"),
                       ("run P(); assert(forall (p in P) { x != p })", "active")]:
        text = f"byte x; chan c = [2] unordered of {{ byte }};\nactive proctype P() {{ {body} }}"
        t.error("check", t.file("m.pml", text), says=says)
    t.error("check", t.file("m.pml", "bit a[2]; let own = a[_pid]; active [2] proctype P() { own }\nltl { [] !own }"),
            says="_pid")


def check_cairn_spin_refuses_the_forms(t):
    for text in EACH_FORM:
        t.run("check", t.file("m.pml", text))
        done = t.run("spin", "-a", "m.pml", status=None)
        assert done.returncode != 0 and "Spin has no" in done.stdout + done.stderr, text


@large
def check_spin_refuses_the_forms(t):
    t.need("spin")
    for text in ["init { skip }", *EACH_FORM]:
        done = subprocess.run(["spin", "-a", t.file("m.pml", text + "\n")], cwd=t.folder, capture_output=True,
                              text=True, timeout=HANG_SECONDS, check=False)
        assert ("Error" in done.stdout) == (text in EACH_FORM), (text, done.stdout)


@large
def check_the_size_is_limited(t):
    for text, word in [("assert(forall (i : 0 .. 2000000000) { x != i })", "forall"),
                       ("each (i : 0 .. 999, j : 0 .. 999) { x = i + j }", "each")]:
        t.error("check", t.file("m.pml", f"int x; init {{ {text} }}"), says=f"this '{word}' unrolls the model")
    lets = "".join(f"let f{i + 1}(a) = f{i}(a + a);\n" for i in range(40))
    t.check(t.file("m.pml", f"int x; let f0(a) = a;\n{lets}init {{ assert(f40(x) == 0) }}"))
    lets = "".join(f"let f{i + 1}(a) = f{i}(a + 1) + f{i}(a * 3);\n" for i in range(40))
    t.error("check", t.file("m.pml", f"int x; let f0(a) = a;\n{lets}init {{ f40(x) }}"), says="this 'f40' unrolls")
    text = "chan c = [30000] unordered of { byte }; init { if :: any (i : 0 .. 99) c?i fi }"
    t.error("check", t.file("m.pml", text), says="this receive gives the model more than")


# ---- unordered channels ----

def check_a_receive_takes_each_distinct_message(t):
    text = "chan c = [4] unordered of { bit, byte }; byte x;\n" \
           "active proctype P() { d_step { c!1, 7; c!0, 9; c!3, 263; c!1, 2 }; c?%s; end: false }"
    assert count_everywhere(t, text % "1, x") == 4
    assert count_everywhere(t, text % "<_, x>") == 5
    for way in WAYS[:2]:
        assert t.check("m.pml", *UNREDUCED, *way)["events"] == 4, way


def check_a_variable_may_hold_either_kind_of_channel(t):
    text = """chan bag = [2] unordered of { byte }, queue = [2] of { byte }, meet = [0] of { byte }; byte got;
proctype Take(chan c) { c?got; end: false }
init { %s; end: false }"""
    for start, outcomes in [("atomic { bag!2; bag!1; run Take(bag) }", 2),
                            ("atomic { queue!2; queue!1; run Take(queue) }", 1)]:
        assert count_everywhere(t, text % start) == 2 + outcomes
    assert count_everywhere(t, text % "run Take(meet); meet!5") == 3


def check_symmetry_with_unordered_channels(t):
    t.file("m.pml", BROADCAST % "q")
    assert states(t, "m.pml", *UNREDUCED) == 1000
    answer = t.check("m.pml", "--reduce", "symmetry", "--check", "symmetry", "--claim", "none")
    assert answer["symmetry"]["order"] == 6 and answer["states"]["stored"] < 250, answer
    t.run("check", "m.pml", "--reduce", "symmetry", "--ltl", "[] !yes[1][0] || [] !yes[0][1]", status=1)
    t.file("m.pml", BROADCAST % "(_pid == 0 -> 1 : q)")
    assert "(6 renamings)" not in t.run("info", "m.pml").stdout


def check_symmetry_with_a_broadcast_that_opens_a_step(t):
    text = "chan net = [%d] unordered of { byte, byte };\nactive [3] proctype P() {\n" \
           "%s { each (q in P where q != _pid) { net!q, _pid } }; end: do :: net?eval(_pid), _ od }"
    answer = t.check(t.file("m.pml", text % (6, "d_step")), "--reduce", "symmetry", "--check", "symmetry")
    assert answer["symmetry"]["order"] == 6, answer
    t.run("check", t.file("m.pml", text % (5, "d_step")), "--reduce", "symmetry", "--check", "symmetry", status=1)
    assert "(6 renamings)" not in t.run("info", t.file("m.pml", text % (1, "atomic"))).stdout


@large
def check_raft(t):
    assert states(t, protocol(t, "raft-unordered"), *SMALL_RAFT, "--claim", "none", "--reduce", "dead") == 61653
    assert states(t, protocol(t, "raft-unordered"), *SMALL_RAFT, "--claim", "none", "--reduce",
                  "dead,symmetry") < 61653 / 5.9
    for size in [], ["-D", "K=2", "-D", "T=1"], ["-D", "T=4", "-D", "L=1", "-D", "ELECTED"]:
        assert "symmetry    permutations of server[0] to server[2]" in t.run("info", protocol(t, "raft-unordered"),
                                                                             *size).stdout


def check_predecessors(t):
    t.file("m.pml", """chan c = [3] unordered of { byte }; byte x; bit mode;
initially { if :: mode = 1; c!2 :: skip fi }
active proctype P() { do :: c!1 + mode :: c!0 :: c?x od }""")
    expected = states(t, "m.pml", *UNREDUCED)
    assert t.check("m.pml", *UNREDUCED, "--forget", "pseudo-root")["states"]["visited"] == expected


# ---- initial states ----

def check_initial_states(t):
    text = "byte x, same; chan c = [2] of { byte };\ninitially { %s }\nactive proctype P() { byte y = x; end: false }"
    for start, n in [("skip", 1), ("select (x : 1 .. 5); same = 3", 5), ("byte i; select (i : 0 .. 9); x = i / 5", 2),
                     ("do :: c!0 :: c!1 :: break od", 7), ("do :: x = (x + 1) % 4 :: break od", 4)]:
        assert count_everywhere(t, text % start) == n, start
        t.run("check", "m.pml", "--invariant", "P:y == x")


def check_no_property_sees_the_declared_values(t):
    t.file("m.pml", """byte x; bit done;
initially { select (x : 1 .. 3) }
active proctype P() { x != 2 -> done = 1 }""")
    for way in [[], *WAYS, ["--reduce", "auto"]]:
        t.run("check", "m.pml", "--ltl", "[] (x > 0)", "--ltl", "(x != 2) -> <> done", *way)
        for words in ["--ltl", "<> done"], []:
            report = t.run("check", "m.pml", "--trail", "t.trail", "--force", *words, *way, status=1).stdout
            assert "x = 2" in report and "x = 2" in t.run("trail", "m.pml", "t.trail").stdout, (words, way)


def check_errors_of_initially(t):
    for start, says in [("select (x : 0 .. 2); x > 2", "'initially' blocks"), ("x = 1 / x", "division by zero"),
                        ("select (x : 0 .. 2); assert(x < 2)", "an assertion fails"), ("do :: x++ od", "never ends")]:
        t.file("m.pml", f"byte x; initially {{ {start} }}\nactive proctype P() {{ x++ }}")
        for way in [[], *WAYS]:
            assert says in t.run("check", "m.pml", *way, status=1).stdout, (start, way)
        assert says in t.run("trail", "m.pml", "m.trail").stdout
    t.file("m.pml", "byte x; initially { select (x : 0 .. 2) }\nactive proctype P() { byte y = 2 / (x - 1) }")
    assert "x = 1" in t.run("check", "m.pml", status=1).stdout


def check_a_trail_keeps_its_initial_state(t):
    text = "byte x, y; initially { select (x : %s) }\nactive proctype P() { y = 1; assert(x != %d) }"
    assert "x = 0, P[0]" in t.run("check", t.file("m.pml", text % ("0 .. 3", 0)), status=1).stdout
    t.run("check", t.file("m.pml", text % ("1 .. 3", 3)), "--trail", "t.trail", status=1)
    for values in "2 .. 3", "0 .. 3":
        done = t.run("trail", t.file("m.pml", text % (values, 3)), "t.trail")
        assert "x = 3" in done.stdout and "still leads to its error" in done.stderr, (values, done)


def check_commands_that_need_one_initial_state(t):
    t.file("m.pml", 'byte x; initially { select (x : 0 .. 2) }\nactive [2] proctype P() { x++; printf("a\\n") }')
    t.error("cover", "m.pml", "-o", "runs", says="one initial state")
    t.error("check", "m.pml", "--memory-model", "tso", says="can neither choose")


# ---- reports ----

def check_a_failed_forall_names_its_values(t):
    t.file("m.pml", LEADERS % "skip")
    t.file("a.pml", LEADERS % f"assert({UNIQUE})")
    for words in ["a.pml"], ["m.pml", "--invariant", UNIQUE], ["m.pml", "--ltl", f"[] {UNIQUE}"]:
        report = t.run("check", *words, status=1).stdout
        assert "where forall fails for a = 1, b = 2: leads(1) is true, leader[1] = 1" in report, report
        assert UNIQUE in report and "leader[0]" not in report, report
    report = t.run("check", t.file("b.pml", LEADERS % UNIQUE), status=1).stdout
    assert f"{UNIQUE} is false: forall fails for a = 1, b = 2" in report, report
    t.run("check", "m.pml", "--reachable", "count (i : 0 .. 2) { leads(i) } == 2")
    t.error("check", "m.pml", "--invariant", "forall (i : 0 .. 2) { <> leads(i) }", says="--ltl")


def check_steps_show_the_text_and_the_values(t):
    t.file("m.pml", "byte a[3]; active proctype P() { do :: any (i : 1 .. 2) a[i]++; assert(a[2] == 0) od }")
    assert "a[i]++ (with i = 2)" in t.run("check", "m.pml", status=1).stdout
    t.file("m.pml", "bit m[2][2]; init { each (i : 1 .. 1) { each (k : 0 .. 1 where m[i][k]) { skip } }; false }")
    assert "!(m[i][k]) (with i = 1, k = 0)" in t.run("check", "m.pml", "--plan", "none", status=1).stdout


def check_a_large_forall_is_divided(t):
    t.file("m.pml", """#ifndef LAST
#define LAST 39
#endif
byte at; active proctype P() { do :: at = (at + 1) % 40 od }
ltl round { forall (i : 0 .. 39) { [] (at == i -> <> (at + 100 == (i < 39 -> 100 + i + 1 : 100 + LAST))) } }""")
    assert [c["name"] for c in t.check("m.pml")["claims"][1:]] == [f"round/{i + 1}" for i in range(40)]
    report = t.run("check", "m.pml", "-D", "LAST=50", "--claim", "round", status=1).stdout
    assert "ltl round/40 does not hold for i = 39" in report, report
    assert "for i = 39" in t.run("trail", "m.pml", "m.trail").stdout


def check_a_message_about_copies_needs_all_of_them(t):
    text = """byte a[3];
active proctype P() { do :: any (i : 0 .. 2) d_step { a[i] < %s -> a[i]++ } :: skip od }
ltl p { [] forall (i : 0 .. 2) { a[i] > 1 -> a[i] == 2 } }"""
    done = t.run("check", t.file("m.pml", text % "i"))
    assert "vacuous" not in done.stdout and "unreached" not in done.stdout and not done.stderr, done
    assert "the premise 'a[i] > 1' is never true" in t.run("check", t.file("m.pml", text % "1")).stdout
    assert t.run("check", t.file("m.pml", text % "0")).stdout.count("a[i]++") == 1
    done = t.run("check", t.file("m.pml", "byte x; init { each (i : 0 .. 5) { x = 300 }; each (i : 1 .. 0) { x++ } }"))
    assert done.stderr.count("warning") == 2 and "this range has no values" in done.stderr, done.stderr
    assert not t.run("check", protocol(t, "ewd840")).stderr


def check_a_proctype_without_active_instances_gets_one_message(t):
    model, formula = "byte n; proctype P() { L: n++ }\ninit { %s }\n", "[] forall (p in P) { n < p }"
    for body, status, message in ("run P()", 2, "but 'P' is run"), ("skip", 0, "'P' has no instances"):
        for claim, options in (f"ltl a {{ {formula} }}", []), ("", ["--ltl", formula]):
            said = t.run("check", t.file("m.pml", model % body + claim), *options, status=status).stderr
            assert said.count(message) == 1 and said.count("has no values") == (status == 0), said


def check_mutants_change_the_text(t):
    t.file("m.pml", """byte a[2];
let low(i) = a[i] < 2;
active proctype P() { end: do :: any (i : 0 .. 1) d_step {
  low(i) && exists (k : 0 .. 1 where k != i && a[k] < 9) { true } -> a[i]++ } od }
ltl p { [] (a[0] < 4) }""")
    report = t.run("mutate", "m.pml", status=None).stdout
    for mutant in ("move the boundary of 'a[i] < 2' to '<=' in the let low", "remove 'a[i]++'",
                   "drop the operand 'k != i'"):
        assert report.count(mutant) == 1, (mutant, report)


if __name__ == "__main__":
    sys.exit(main(globals()))
