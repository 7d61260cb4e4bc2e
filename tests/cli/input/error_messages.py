#!/usr/bin/env python3
"""Messages that name their cause, and warnings about models that are valid but suspect.

    error_messages.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import json
import sys

from harness import main


def check_what_fills_the_state_vector(t):
    for text, says in [
            ("byte x; int log[20000]; init { log[0] = x }", "log (m.pml:1) takes 80000 bytes"),
            ("int a[9000], b[8000]; byte c[99]; init { a[0] = b[0] }",
             ": a (m.pml:1) takes 36000 bytes, b (m.pml:1) takes 32000 bytes\n"),
            ("active [20] proctype P() { int mine[1000]; mine[0]++ }",
             "mine of P (m.pml:1) takes 4000 bytes in each of 20 processes"),
            ("chan q[20] = [1000] of { int }; init { q[0]!1 }", "q (m.pml:1) takes 80040 bytes"),
            ("typedef E { int a, b, c }; E log[6000]; init { log[0].a++ }", "log (m.pml:1) takes 72000 bytes"),
            ("typedef A { int a[60000] }; typedef B { A b[60000] }; B log[60000]; init { skip }",
             "'log' takes 864000000000000 bytes"),
            ("typedef A { int a[60000] }; typedef B { A b[60000] }; chan q = [2] of { B }; init { skip }",
             "'q' takes 28800000001 bytes")]:
        done = t.error("check", t.file("m.pml", text + "\n"), says=says)
        assert "the state vector would be longer than 65536 bytes" in done.stderr
    t.file("m.dve",
           "process P { int log[40000]; state a; init a; trans a -> a { effect log[0] = 1; }; }\nsystem async;\n")
    t.error("check", "m.dve", says="log of P (m.dve:1) takes 80000 bytes")
    t.file("m.pml", "proctype P() { int mine[5000]; end: mine[0] }\ninit { do :: run P() od }\n")
    assert "mine of P (m.pml:1) takes 20000 bytes in each of 4 processes" in t.run("check", "m.pml", status=3).stdout


def check_a_bad_index_into_channels(t):
    head = ("chan c[2] = [1] of { bit }; chan r[2] = [0] of { bit }; chan some[2]; "
            "typedef T { chan c[2] = [1] of { bit } }; T s; byte i = 2;\n")
    for name, body in [("c", "c[i]!1"), ("c", "c[i]?_"), ("c", "c[2]!1"), ("c", "c[i - 3]!1"),
                       ("c", "len(c[i]) == 0"), ("c", "c[i]?[1]"),
                       ("c", "d_step { skip; c[i]!1 }"), ("c", "_ = len(c[i])"), ("r", "r[i]!1"), ("r", "r[i]?_"),
                       ("s.c", "s.c[i]!1"),
                       ("some", "some[0] = c[0]; some[i]!1"), ("own", "chan own[2] = [1] of { bit }; own[i]!1")]:
        t.file("m.pml", head + f"init {{ {body} }}\n")
        error = t.check("m.pml", status=1)["error"]
        assert f"index of '{name}' out of range (0 to 1)" in error["message"], body
        assert error["values"].startswith("the index "), (body, error)
        assert ("no such channel" in error["message"]) == (name in ("some", "own", "s.c")), (body, error)


def check_an_element_that_holds_no_channel(t):
    head = "chan c = [1] of { bit }; chan some[2]; byte i = 1;\n"
    for body, words in [("some[i]!1", []), ("some[0] = c; some[i]!1", []), ("some[0] = c; _ = len(some[i])", []),
                        ("some[0] = c; some[i]?[1]", []),
                        ("some[0] = c", ["--invariant", "i < 9", "--invariant", "len(some[i]) < 5"])]:
        t.file("m.pml", head + f"init {{ {body} }}\n")
        error = t.check("m.pml", *words, "--trail", "m.trail", status=1)["error"]
        assert "no such channel" in error["message"] and error["values"] == "some[i] is 0 (i = 1)", (body, error)
        t.run("trail", "m.pml")


def check_bench_shows_the_whole_error(t):
    t.file("m.pml", "byte count;\ninit { cuont++;\n  other++ }\n")
    own = t.run("check", str(t.folder.resolve() / "m.pml"), status=2).stderr.splitlines()
    said = t.run("bench", "m.pml", status=1).stderr
    assert len(own) > 5 and "".join(f"\n  {line}" for line in own) in said, said
    loud = "seq 9000 >&2; echo 'error: the cause' >&2; seq 9000 >&2; exit 1"
    t.file("s.tsv", f"model\tm\tm.pml\ntool\tloud\ttrue\t{loud}\n")
    said = t.run("bench", "s.tsv", status=1).stderr
    assert "exit status 1:\n  error: the cause\n  1\n" in said and len(said) < 20000, said[:300]


def warnings(t, text, *words, severity="warning"):
    done = t.run("check", "--diagnostics", "json", *words, t.file("m.pml", text + "\n"), status=None)
    assert done.returncode in ((2,) if severity == "error" else (0, 1)), done
    said = [json.loads(line) for line in done.stderr.splitlines() if line.startswith("{")]
    return [d["message"] for d in said if d["severity"] == severity and "does not fit" not in d["message"]]


def errors(t, text, *words):
    return warnings(t, text, *words, severity="error")


def check_a_local_hides_a_global(t):
    hides = " 'g' hides the global variable of that name"
    assert errors(t, "bool g; active proctype P() { bool g; g = true }") == ["the local variable" + hides]
    assert warnings(t, "byte g; proctype P(byte g) { g++ } init { run P(1) }") == ["the parameter" + hides]
    assert warnings(t, "byte g; inline f() { byte g; g++ } init { f(); f() }") == ["the local variable" + hides]
    assert not warnings(t, "typedef T { byte g }; byte g; init { byte l; { byte l; l++ } } "
                           "active proctype P() { byte l; l++ }")


def check_a_property_reads_a_global_that_is_declared_later(t):
    late = "active proctype P() { bool g; g = true } bool g; "
    hides = ["the local variable 'g' hides the global variable of that name"]
    for text, words in [(late + "ltl { <> g && [] (g || !g) }", []), (late + "never { do :: !g od }", []),
                        (late, ["--invariant", "!g"]), (late, ["--ltl", "<> g"]), (late, ["--reachable", "g"]),
                        ("bool g; active proctype P() { bool g; g = true }", ["--invariant", "!g"])]:
        assert errors(t, text, *words) == hides, (text, words)
        assert not warnings(t, text, *words, "--warn", "no-suspect")
    assert not warnings(t, late + "init { g = true }")


def check_the_hint_on_the_order_of_fields(t):
    for message, has_hint in [("n, A", True), ("A, B", False), ("m, B", False)]:
        t.file("m.pml", "mtype = { A, B }; chan c = [1] of { mtype, byte }; mtype m; byte n;\n"
                        f"init {{ c!{message} }}\n")
        said = t.run("info", "m.pml").stderr
        assert "declared as byte" in said and ("right order" in said) == has_hint, said
        assert t.run("info", "--warn", "no-suspect", "m.pml").stderr == ""


def check_an_mtype_name_in_another_type(t):
    head = ("mtype = { A, B }; mtype:f = { X, Y }; typedef T { mtype m; byte n[2] }; T s; byte n; "
            "mtype m; mtype:f fruit;\n"
            "chan c = [1] of { mtype, byte }; chan d = [1] of { mtype:f }; chan e = [1] of { T, mtype }; "
            "proctype P(mtype k; bit b) { skip }\n")
    for body, name, target, declared in [
            ("c!n, B; c!n, A", "'B' is a name of mtype", "field 2 of 'c'", "byte"),
            ("c?m, A", "'A' is a name of mtype", "field 2 of 'c'", "byte"),
            ("c?[m, eval(A)]", "'A' is a name of mtype", "field 2 of 'c'", "byte"),
            ("c!X, 1", "'X' is a name of mtype:f", "field 1 of 'c'", "mtype"),
            ("d!A", "'A' is a name of mtype", "field 1 of 'd'", "mtype:f"),
            ("e!X, 1, 2, B", "'X' is a name of mtype:f", "'m'", "mtype"),
            ("e!s, X", "'X' is a name of mtype:f", "field 2 of 'e'", "mtype"),
            ("m = (n -> A : X)", "'X' is a name of mtype:f", "'m'", "mtype"),
            ("bool i = A; i++", "'A' is a name of mtype", "'i'", "bool"),
            ("fruit == B", "'B' is a name of mtype", "'fruit'", "mtype:f"),
            ("run P(A, B)", "'B' is a name of mtype", "'b'", "bit")]:
        messages = warnings if target.startswith("field") else errors
        assert messages(t, head + f"init {{ {body} }}") == [f"{name}, but {target} is declared as {declared}"], body
    assert not warnings(t, head + "init { c!A, n; c?B, n; d!X; e!s, A; e!A, 1, 2, B; "
                                  "m = A; fruit = Y; m != B; s.m = A; run P(A, 1) }")
    plain = "mtype = { A, B }; mtype m; chan c = [1] of { byte }, d = [1] of { chan }; byte n; bit b; "
    plain += "init { c!A; d!A; c?n; n == B; n = A; %s }"
    assert not warnings(t, plain % "skip")
    assert errors(t, plain % "b = A") == ["'A' is a name of mtype, but 'b' is declared as bit"]


def check_a_trail_of_a_search_with_predecessors_replays(t):
    t.file("m.pml", "byte a[2]; active proctype P() { byte i, b[2]; b[i] = 1; i = 2; _ = a[i] }")
    t.run("check", "m.pml", "--forget", "pseudo-root", status=1)
    assert "_ = a[i]" in t.run("trail", "m.pml").stdout


def check_only_a_failed_lookup_blames_an_uninitialised_channel(t):
    model = "chan r = [0] of {byte}; chan v; active proctype P() { d_step { skip; %s } }"
    assert "not initialised" in t.run("check", t.file("m.pml", model % "v!1"), "-q", status=1).stdout
    assert "not initialised" not in t.run("check", t.file("m.pml", model % "r!len(v)"), "-q", status=1).stdout


if __name__ == "__main__":
    sys.exit(main(globals()))
