#!/usr/bin/env python3
"""The answers with which a report opens: --reachable with its parts, example runs of a formula, and --values."""

import random
import sys

from harness import ROUND, huge, large, main, on_wide_terminal

LOCK = """mtype = { idle, waiting, inside, lost };
mtype at[2] = idle; bool busy; byte rounds;
#define BOTH (at[0] == inside && at[1] == inside)
active [2] proctype user() {
  do :: at[_pid] = waiting; atomic { !busy -> busy = true }; at[_pid] = inside;
        rounds = (rounds + 1) % 4; at[_pid] = idle; busy = false
  od
}
"""


def lines(t, *words, status=0):
    return t.run("check", *words, status=status).stdout.splitlines()


def values(answer):
    return [{v for r in entry["ranges"] for v in range(r["low"], r["high"] + 1)} for entry in answer["values"]]


def check_a_report_opens_with_the_answer(t):
    out = lines(t, t.file("m.pml", LOCK), "--reachable", "busy")
    assert out[0] == "reachable: 'busy' holds after 2 steps" and out[1].startswith("verified: no error"), out
    out = lines(t, "m.pml", "--reachable", "rounds == 3 && at[1] == inside", "--max-states", "5", status=3)
    assert out[0].startswith("undecided: whether 'rounds == 3") and out[1].startswith("inconclusive"), out


def check_the_part_that_never_holds(t):
    t.file("m.pml", LOCK)
    out = lines(t, "m.pml", "--reachable", "busy && rounds > 3", status=1)
    assert out[0].startswith("not reachable: 'busy && rounds > 3' holds in none of "), out
    assert out[1] == "  'rounds > 3' is never true", out
    assert "never all together" in lines(t, "m.pml", "--reachable", "BOTH", status=1)[1]
    goals = ["BOTH", "rounds == 7", "at[0] == lost && rounds < 2 && at[rounds] == lost", "busy && at[0] == inside"]
    weak = ["--memory-model", "tso", "--delayed", "rounds"]
    for options in ([], ["--engine", "symbolic"], ["--reduce", "auto"], weak):
        answer = t.check("m.pml", *[word for goal in goals for word in ("--reachable", goal)], *options, status=1)
        assert [c["never_true"] for c in answer["claims"]] == [
            None, [], None, ["at[0] == lost", "at[rounds] == lost"], None], options


def check_the_parts_of_negations_and_formulas(t):
    t.file("m.pml", "#define N 2\nbit a = 1, b; byte x; init { x = 1; b = 1; a = 0 }")
    parts = {"!(a || b)": [], "!(x < 7 || b)": ["!(x < 7)"], "b && !(!(x == 4) || a)": ["x == 4"],
             "!(N == 2 || b)": ["!(N == 2)"], "!(x < 7 && x < 8)": None,
             "<> (a && x == 3)": ["x == 3"], "<> (!a && !b)": [], "<> !(x < 7 || b)": ["!(x < 7)"],
             "<> !(x == 5 -> b)": ["x == 5"], "<> (b && (x == 2 || x == 3))": ["x == 2 || x == 3"],
             "<> (x == 3)": None, "<> (!a && <> a)": None, "[] (a && b)": None}
    for options in ([], ["--engine", "symbolic"]):
        answer = t.check("m.pml", *[word for goal in parts for word in ("--reachable", goal)], *options, status=1)
        assert dict(zip(parts, (c["never_true"] for c in answer["claims"][1:]))) == parts, answer["claims"]
    assert lines(t, "m.pml", "--reachable", "<> (a && x == 3)", status=1)[1] == "  'x == 3' is never true"


def check_a_constant_part(t):
    t.file("m.pml", "#define N 2\nbit ok; init { ok = 1 }")
    answer = t.check("m.pml", "--reachable", "ok && N == 3", "--reachable", "(N == 3 && ok) && ok > 1", status=1)
    assert [c["never_true"] for c in answer["claims"]] == [None, ["N == 3"], ["N == 3", "ok > 1"]]


def check_an_answer_under_weak_memory_is_no_failure(t):
    t.file("m.pml", "byte x; active [2] proctype P() { x++ }")
    out = lines(t, "m.pml", "--memory-model", "tso", "--reachable", "x == 3", status=1)
    assert out[0].startswith("not reachable: 'x == 3' holds in none"), out


def check_errors_quote_the_goal(t):
    t.file("m.pml", "byte i, X; init { i++; X++ }")
    for goal, said in [("<> (i == 1", "1:4: error: this bracket is not closed"),
                       ("i U", "1:4: error: the formula ends"),
                       ("i U zz", "1:5: error: undeclared"), ("X == 1 && zz", "1:11: error: undeclared name 'zz'"),
                       ("forall (k : 0 .. 1) { <> zz }", "1:1: error: undeclared name 'zz'")]:
        printed = t.run("check", "m.pml", "--reachable", goal, status=2).stderr
        assert "--reachable:" + said in printed and f"| {goal}\n" in printed, printed


def check_many_answers_fit_the_screen(t):
    t.file("m.pml", "short v; byte a, b, c; init { a--; b--; c--; do :: v < 2000 -> v = v + 37 :: else -> break od }")
    asks = [word for k in range(1, 7) for word in ("--values", f"v*{k}00000")]
    for name in ("COLUMNS", "LINES"):
        t.environment.pop(name, None)
    out = on_wide_terminal(t, 80, "check", "m.pml", *asks, "--reachable", "v == 3 && a == 1 && b == 2", rows=24)
    assert sum(max(1, -(-len(line) // 80)) for line in out) < 24, out
    assert "values of 3 more expressions, which --details shows" in out, out


def check_an_example_run(t):
    starves = "<> [] (at[0] == waiting)"
    out = lines(t, t.file("m.pml", LOCK), "--reachable", starves, "--fairness", "weak")
    assert out[0].startswith(f"reachable: a run satisfies '{starves}' after ") and "a cycle of" in out[0], out
    shown = t.run("trail", "m.pml", "m.reachable-1.trail").stdout
    assert shown.startswith("verified: a run satisfies") and "violat" not in shown and "not hold" not in shown, shown
    out = lines(t, "m.pml", "--reachable", starves, "--fairness", "strong", status=1)
    assert out[0] == f"not reachable: '{starves}' holds in no run (exact), under strong fairness", out
    t.check(t.file("fair.pml", LOCK.replace("proctype", "fair proctype")),
            "--reachable", "<> [] (at[0] == idle)", status=1)
    for options in ([], ["--engine", "symbolic"], ["--threads", "2"]):
        answer = t.check("m.pml", "--reachable", "<> [] (at[0] == idle)", "--reachable", "<> BOTH", "--reachable",
                         "!busy U rounds == 1", "--reachable", "<> (busy && <> !busy)", *options, "--force", status=1)
        assert [c["verdict"] for c in answer["claims"]] == ["verified", "verified", "violated", "violated", "verified"]
    assert t.check("m.pml", "--reachable", "<> (busy && <> !busy)", "--force")["claims"][1]["length"] == 6
    t.check(t.file("m.dve", ROUND), "--reachable", "[] <> (x == 4)")
    t.check("m.pml", "--reachable", "forall (i : 0 .. 1) { [] <> (at[i] == inside) }", "--force")
    failing = t.file("a.pml", "byte x; init { x = 1; assert(x == 0) }")
    assert not lines(t, failing, "--reachable", "<> (x == 1)", status=1)[0].startswith("not reachable")
    assert "'U == 0' holds" in lines(t, t.file("u.pml", "byte U; init { U++ }"), "--reachable", "U == 0")[0]
    t.error("check", "m.pml", "--reachable", "<> nothing", says="--reachable:1:")
    t.error("check", "m.pml", "--reachable", "<> busy) && (busy", says="--reachable:1:")


def check_values(t):
    out = lines(t, t.file("m.pml", LOCK), "--values", "at[0]", "--values", "rounds", "--values", "rounds * 1000 - 1",
                "--values", "6 / rounds")
    assert out[:4] == ["values of at[0]: inside, waiting, idle (exact)", "values of rounds: 0..3 (exact)",
                       "values of rounds * 1000 - 1: -1, 999, 1999, 2999 (exact)",
                       "values of 6 / rounds: 2, 3, 6 (exact)"]
    assert t.check("m.pml", "--values", "at[1]")["values"][0]["names"] == ["inside", "waiting", "idle"]
    assert values(t.check(t.file("m.dve", ROUND), "--values", "x")) == [set(range(5))]
    assert "values of rounds: 0..3" in t.run("check", "m.pml", t.file("n.pml", LOCK), "--values", "rounds").stdout
    t.error("check", "m.pml", "--values", "nothing", says="--values:1:1")
    t.error("check", "m.pml", "--values", "busy", "--memory-model", "tso", says="weak memory")


def check_values_beyond_an_error_or_a_limit(t):
    t.file("m.pml", "hidden byte h; byte x; init { h = 1; x = h; assert(x == 0); x = 2; false }")
    answer = t.check("m.pml", "--values", "x", "--values", "h", "--invariant", "x < 2", status=1)
    assert values(answer) == [{0, 1, 2}, {0, 1}] and answer["values"][0]["exact"]
    t.run("trail", "m.pml", "m.trail")
    t.file("n.pml", "int n; init { do :: n++ od }")
    out = lines(t, "n.pml", "--values", "n", "--plan-after", "400", "--plan", "auto", "--max-states", "1000", status=3)
    assert out[0].startswith("values of n: at least 0..") and out[0].endswith("(there may be more)"), out
    out = lines(t, "n.pml", "--values", "n", "--max-depth", "20", status=3)
    assert out[0] == "values of n: at least 0..20 (there may be more)", out
    out = lines(t, "n.pml", "--values", "n", "--ltl", "<> (n == 5)", "--max-states", "100", "--expect", "verified",
                status=3)
    assert out[0] == "values of n: at least 0..99 (there may be more)", out


def check_values_of_a_process_that_is_not_alive(t):
    t.file("m.pml", "proctype Q(byte a) { a++ } init { run Q(5) }")
    assert values(t.check("m.pml", "--values", "Q[1]:a", "--reachable", "Q[1]:a == 0")) == [{0, 5, 6}]


# ---- generated models ----

WAYS = [["--engine", "explicit"], ["--threads", "2", "--engine", "explicit"], ["--engine", "symbolic"]]
EXPRESSIONS = ["g", "unread", "g + h", "g * 300 + h", "P[0]:own", "P[1]:own - P[0]:own", "last * 400", "len(c)"]


def generate(r):
    """Equal processes with private steps and an unread variable, which invite all reductions."""
    def statement():
        value = r.choice(["g", "h", "own", "own", "1", "2"])
        return r.choice([f"{r.choice(['g', 'h', 'own', 'own', 'unread'])} = ({value} + {r.randrange(1, 4)}) % 5",
                         f"own = own + {value}; own = own % 3", f"g != {r.randrange(4)}",
                         "last = _pid", "c!own", "c?own"])
    body = "; ".join(statement() for _ in range(4))
    return ("byte g, h, unread, last = 9; chan c = [2] of {byte};\n"
            f"active [{r.randrange(2, 4)}] proctype P() {{ byte own; {body}; end: false }}")


def compare(t, seeds):
    """After --plan-after 1, the first searches see next to nothing. The reference is one of them that is complete."""
    for seed in seeds:
        r = random.Random(seed)
        text, asked = generate(r), r.sample(EXPRESSIONS, 2)
        common = [t.file("m.pml", text), "--no-deadlock", "--no-audit"]
        asks = [word for e in asked for word in ("--values", e)]
        expected = values(t.check(*common, *asks))
        for e, taken in zip(asked, expected):
            t.check(*common, "--plan", "none", "--invariant", " || ".join(f"{e} == {v}" for v in taken),
                    *[word for v in taken for word in ("--reachable", f"{e} == {v}")], "--force")
        for way in WAYS:
            assert values(t.check(*common, *asks, *way, "--plan-after", "1")) == expected, (text, asked, way)


@large
def check_generated_models(t):
    compare(t, range(6))


@huge
def check_many_generated_models(t):
    compare(t, range(6, 300))


if __name__ == "__main__":
    sys.exit(main(globals()))
