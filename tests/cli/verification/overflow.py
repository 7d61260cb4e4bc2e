#!/usr/bin/env python3
"""The notes of a proof about values that wrap and options that a d_step passes over; --property no-overflow."""

import json
import random
import sys

from harness import huge, large, main

FORBID = ["--property", "no-overflow"]
WITHDRAWALS = """byte balance = 1, limit;
active [2] proctype withdraw() { end: balance > limit -> balance-- }
ltl covered { [] (balance >= limit) }
"""
COMPILERS = [["--compiler", "tcc"], ["--compiler", "none"]]


def process(body, declarations=""):
    return f"{declarations}\nactive proctype P() {{ {body} }}\n"


def notes(answer):
    return [note["message"] for note in answer["notes"]]


def check_constants_that_the_parser_folds(t):
    wraps = "65536 * 65536 + 1"
    for text in [process("skip", f"byte a[{wraps}];"), process("skip", f"chan c = [{wraps}] of {{ bit }};"),
                 f"active [{wraps}] proctype P() {{ skip }}", process(f"each (i : 0 .. {wraps}) {{ skip }}"),
                 process(f"each (i : 0 .. 1 where i < {wraps}) {{ skip }}"),
                 process("assert(forall (i : 1 .. 2) { i * 2000000000 != 7 })"),
                 process("assert(twice(2000000000) != 7)", "let twice(n) = 2 * n;"),
                 process(f"assert(same({wraps}))", "let same(n) = n;")]:
        t.error("check", t.file("m.pml", text), *FORBID, says="this constant overflows")
        t.run("check", "m.pml")
    t.file("m.pml", process("x = mask(40)", "int x; let mask(i) = (i < 31 -> 1 << i : 0); let twice(n) = 2 * n;"))
    t.run("check", "m.pml", *FORBID)
    t.error("check", "m.pml", *FORBID, "--invariant", "x != twice(2000000000)", says="this constant overflows")


def check_a_proof_mentions_a_wrap(t):
    out = t.run("check", t.file("m.pml", WITHDRAWALS)).stdout.splitlines()
    assert out[0].startswith("verified") and out[1] == "note: balance wraps around: -1 becomes 255 (m.pml:2)", out
    assert t.check("m.pml", "--invariant", "balance == 1", status=1)["notes"] == []
    for text, said in [
            (process("x++", "int x = 2147483647"), ["x wraps around to -2147483648"]),
            (process("x = x * x", "int x = 65536"), ["x wraps around to 0"]),
            (process("x = x + x - x", "int x = 2000000000"), ["an operation for x wraps around to 2000000000"]),
            (process("c!x", "int x = 300; chan c = [1] of {byte}"), ["field 1 of c wraps around: 300 does not fit"]),
            (process("byte y = x", "int x = 300"), ["y wraps around: 300 becomes 44"]),
            (process("d_step { do :: i < 300 -> i++; x++ :: else -> break od; skip }", "short i; byte x"),
             ["x wraps around: 256 becomes 0"]),
            (process("x = ~x; x--", "byte x"), []),
            (process("end: c!x", "int x = 300; chan c = [0] of {byte}"), [])]:
        for compiler in COMPILERS:
            assert notes(t.check(t.file("m.pml", text), *compiler)) == said, text


def check_a_reduced_proof_mentions_a_late_wrap(t):
    t.file("m.pml", "byte done, credit;\nactive proctype M() { done == 4 -> credit-- }\n"
           "active [4] proctype W() { byte i; do :: i < 9 -> i++ :: else -> break od; done++ }")
    answer = t.run("check", "m.pml", "--plan-after", "500").stdout
    assert "slice" in answer and "note: credit wraps around: -1 becomes 255 (m.pml:2)" in answer, answer


WORKERS = """byte turn, rounds;
active [%d] proctype W() {
  byte i;
  do :: i < %d -> i = %s :: else -> atomic { turn == 0 -> turn = 1 }; %s; turn = 0; i = 0 od
}
"""


def check_a_sliced_counter_is_followed_until_it_wraps(t):
    answer = t.check(t.file("m.pml", WORKERS % (4, 12, "i + 1", "rounds++")), "--plan-after", "20000")
    assert "slice" in answer["plan"]["reductions"] and notes(answer) == ["rounds wraps around: 256 becomes 0"], answer


def check_the_search_for_notes_is_short_without_a_counter(t):
    """The clock counts work. The second model has no statement that could wrap, and so gets no such search."""
    t.environment["CAIRN_CLOCK"] = "work"
    work = [t.check(t.file("m.pml", WORKERS % (6, 6, step, "skip")), "--plan-after", "100000")["totals"]["seconds"]
            for step in ("i + 1", "(i + 1) % 8")]
    assert work[1] < work[0] < 1.02 * work[1], work


def check_a_proof_mentions_an_option_of_a_d_step(t):
    for options, passed in [(":: x < 9 -> x++ :: x < 8 -> skip", ["x < 8"]), (":: x < 9 :: c!1", ["c!1"]),
                            (":: x < 9 :: else", []), (":: x > 0 :: x < 9 :: c?1", []), (":: x < 9 :: a[x + 5]", [])]:
        text = process(f"d_step {{ if {options} fi }}", "byte x, a[2]; chan c = [1] of {byte}")
        for compiler in COMPILERS:
            assert notes(t.check(t.file("m.pml", text), *compiler)) == [
                f"a d_step passes over the executable option '{option}'" for option in passed], text


def check_many_notes_take_few_lines(t):
    names = [f"v{i}" for i in range(20)]
    t.file("m.pml", process("; ".join(f"{v}--; {v}++" for v in names), "byte " + ", ".join(names)))
    assert "note: over 13 more such notes" in t.run("check", "m.pml").stdout.splitlines()[4]


def check_overflow_is_a_violation(t):
    big = "int x = 50000, least = -2147483648, minus = -1; chan c = [1] of {byte}, d = [1] of {int}"
    for body, said in [("assert(x * x != 1)", "'x * x'"), ("x = -least", "'-least'"), ("x << 16 -> skip", "'x << 16'"),
                       ("x = least / minus", "'least / minus'"), ("x = least - 1", "'least - 1'"),
                       ("printf(\"%d\", least + minus)", "'least + minus'"), ("c!x", "field 1 of c"),
                       ("byte y; d!x; d?y", "'y' leaves"), ("run Q(x)", "'n' leaves"), ("short y = x", "'y' leaves"),
                       ("_ = least - 1", "'least - 1'")]:
        t.file("m.pml", process(body, big + "\nproctype Q(byte n) { skip }"))
        for options in [*COMPILERS, ["--engine", "symbolic"]]:
            answer = t.check("m.pml", *FORBID, *options, "--trail", "t", "--force", status=1)
            assert "overflow" in answer["error"]["message"] and said in answer["error"]["message"], body
        assert said in t.run("trail", "m.pml", "t").stdout
    t.file("m.pml", process("x = x * 2 / minus", big))
    assert "model errors, overflow" in t.run("check", "m.pml", *FORBID).stdout
    t.check(t.file("m.pml", process("x++", "byte x")), *FORBID, "--invariant", "x * 65536 * 65536 == 0", status=1)
    t.check(t.file("m.pml", process("x++", "byte x") + "ltl p { [] (x == 0) }"), *FORBID, status=1)
    t.file("m.dve", "byte x;\nprocess P { state a; init a; trans a -> a { effect x = x + 3; }; }\nsystem async;\n")
    t.check("m.dve", *FORBID, status=1)


def check_no_reduction_hides_an_overflow(t):
    """Nothing reads the variable that overflows."""
    for text in [process("byte y = _pid + 256; skip"), process("r!x", "proctype Q() { byte y; r?y } init { run Q() }"),
                 process("run Q(x)", "proctype Q(int n) { byte y = n; skip }"), process("byte y; select(y : 250 .. x)"),
                 process("byte y; d_step { do :: x > 0 -> x--; y++ :: else -> break od; skip }"),
                 process("byte a[2]; atomic { a[x % 2] = x; a[0] = 0 }"), process("y = x", "hidden byte y"),
                 process("bit y; y = run Q(); y = run Q()", "proctype Q() { end: false }")]:
        t.file("m.pml", "int x = 300; chan r = [0] of {int};\n" + text)
        for way in WAYS[1:]:
            assert "overflow" in t.check("m.pml", *FORBID, *way, "--force", status=1)["error"]["message"], (text, way)


def check_a_claim_hides_no_overflow(t):
    t.file("m.pml", process("x = 200; x = x + 100", "byte x") + "never { x == 7 }")
    t.check("m.pml", "--claim", "never_0")
    t.check("m.pml", "--claim", "never_0", *FORBID, status=1)
    t.check("m.pml", "--property", "acceptance,no-overflow", status=1)


def check_a_constant_that_overflows(t):
    t.file("m.pml", process("skip", "int x = 3000000000"))
    assert "3000000000 does not fit in int" in t.run("check", "m.pml").stderr
    assert t.run("check", t.file("m.pml", process("x++", "int x = -2147483648")), *FORBID).stderr == ""
    for declaration in ["int x = 2147483648", "byte x = 300", "int x = 65536 * 65536"]:
        assert "this constant overflows" in t.run("check", t.file("m.pml", process("x++", declaration)), *FORBID,
                                                  status=2).stderr


# ---- generated models ----

RANGES = {"g": (0, 3), "unread": (0, 7), "own": (0, 3), "dead": (0, 1), "n": (0, 3)}
WAYS = [[], ["--plan-after", "1"], ["--reduce", "auto"], ["--reduce", "auto", "--threads", "2", "--store", "tree"],
        ["--compiler", "none", "--order", "dfs"], ["--engine", "symbolic"]]


def statement(r):
    """A statement, and a condition that holds just before it unless it overflows."""
    value = r.choice(["g", "own", "n", "_pid", "1", "1", "unread"]) + r.choice(["", "", "", " + 1", " - g", " * 2"])
    target = r.choice(["g", "own", "own", "unread", "unread", "dead"])
    kind = r.randrange(8)
    if kind == 0:
        return f"c!{value}", f"{value} >= 0 && {value} <= 255"
    if kind == 1:
        return f"c?{target}", None
    if kind == 2:
        return "wide = wide + g", "wide <= 2147483647 - g"
    if kind == 3:
        return f"g {r.choice(['<', '!='])} {r.randrange(1, 3)}", "true"
    return f"{target} = {value}", f"{value} >= 0 && {value} <= {RANGES[target][1]}"


def generate(seed):
    """A model, and the same with an assertion in place of each overflow."""
    r = random.Random(seed)
    plain, asserting = [], []
    for _ in range(r.randrange(2, 5)):
        text, fits = statement(r)
        plain.append(text)
        if fits is None:
            asserting.append(f"atomic {{ c?got; assert(got <= {RANGES[text[2:]][1]}); {text[2:]} = got }}")
        else:
            asserting.append(f"atomic {{ {'nfull(c)' if text[1] == '!' else text if fits == 'true' else 'true'}; "
                             f"assert({fits}); {text} }}")
    head = ("unsigned g : 2 = 2, unread : 3 = 1; int wide = 2147483644; chan c = [1] of {byte};\n"
            f"active [{r.randrange(1, 4)}] proctype P() {{\n"
            f"unsigned own : 2, n : 2 = {r.randrange(3)}; bit dead; byte got;\n")
    return [head + ";\n".join(body) + " }\n" for body in (plain, asserting)]


def compare(t, seeds):
    found = 0
    for seed in seeds:
        plain, asserting = generate(seed)
        common = [t.file("m.pml", plain), "--no-deadlock", "--no-audit", "--force"]
        status = t.run("check", t.file("a.pml", asserting), "--no-deadlock", "--plan", "none", status=None).returncode
        wrapped = {note.split(" wraps")[0] for note in notes(t.check(*common, "--plan", "none"))}
        assert status == bool(wrapped), plain
        found += status
        for way in WAYS:
            assert {note.split(" wraps")[0] for note in notes(t.check(*common, *way))} <= wrapped, (plain, way)
            done = t.run("check", *common, *way, *FORBID, "--json", "-", status=None)
            assert done.returncode == status and json.loads(done.stdout)["notes"] == [], (plain, way)
    assert len(seeds) // 5 <= found <= len(seeds) * 4 // 5, found


@large
def check_generated_models(t):
    compare(t, range(10))


@huge
def check_many_generated_models(t):
    compare(t, range(10, 400))


if __name__ == "__main__":
    sys.exit(main(globals()))
