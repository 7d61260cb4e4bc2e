#!/usr/bin/env python3
"""The command line, end to end: why a counterexample ends as it does, as text, as JSON and from a trail.

    error_causes.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import re
import sys
from pathlib import Path

from harness import LOCKS, main

STUCK = """#define N 3
byte fork[N];
mtype = { req, ack };
chan c = [1] of { mtype, byte };
chan r = [0] of { byte };
byte turn;

active [N] proctype phil() {
  byte left = _pid; byte right = (_pid + 1) % N;
  do
  :: atomic { fork[left] == 0 -> fork[left] = 1 }
hungry:
     fork[right] == 0;
     fork[right] = 1;
     fork[left] = 0; fork[right] = 0
  od
}
active proctype sender() { c!req,1; c!req,2 }
active proctype receiver() { end: r?3 }
active proctype other() { r!4 }
active proctype third() { byte x; c?ack,x }
active proctype both() { turn == 1 && c?[req,1] }
active proctype late() { (turn == 2 || turn == 3) }
"""


def waits(answer, process):
    (one,) = [w for w in answer["stuck"] if w["process"] == process]
    return one


def check_what_the_text_says_is_not_repeated(t):
    t.file("m.pml", "byte x, y; active proctype p() { x = 300 % 0 }\n")
    assert "where" not in t.run("check", "m.pml", status=1).stdout
    t.file("m.pml", "byte x, y; active proctype p() { x = 300 % y }\n")
    assert "where 300 % y is 300 % 0" in t.run("check", "m.pml", status=1).stdout


def check_who_is_stuck(t):
    t.file("m.pml", STUCK)
    answer = t.check("m.pml", status=1)
    assert answer["error"]["kind"] == "invalid-end-state" and answer["error"]["values"] is None
    needs = {w["process"]: [n["because"] for n in w["waits"]] for w in answer["stuck"]}
    assert needs == {
        "phil[0]": ["fork[right] == 0 is false: fork[1] is 1, right is 1"],
        "phil[1]": ["fork[right] == 0 is false: fork[2] is 1, right is 2"],
        "phil[2]": ["fork[right] == 0 is false: fork[0] is 1, right is 0"],
        "sender[3]": ["c is full"],
        "receiver[4]": ["other[5] (line 20) sends to r, but the message does not match"],
        "other[5]": ["receiver[4] (line 19) receives from r, but the message does not match"],
        "third[6]": ["the first message in c is <req, 1>, which does not match"],
        "both[7]": ["turn == 1 is false: turn is 0"],
        "late[8]": ["turn == 2 is false: turn is 0; turn == 3 is false: turn is 0"]}, needs
    assert [w["process"] for w in answer["stuck"] if w["valid_end"]] == ["receiver[4]"]
    one = waits(answer, "phil[0]")
    assert (one["file"], one["line"], one["label"], one["left_out"]) == ("m.pml", 13, "hungry", 0)
    assert waits(answer, "sender[3]")["label"] is None
    assert waits(answer, "sender[3]")["waits"][0]["statement"] == "c!req,2"


def check_text_and_trail_say_the_same(t):
    t.file("m.pml", STUCK)
    shown = t.run("check", "m.pml", status=1).stdout
    block = shown[shown.index("nobody can move"):shown.index("written to")].rstrip()
    assert ("phil[0] waits at m.pml:13 (hungry): fork[right] == 0 is false: fork[1] is 1, right is 1\n"
            "        likewise phil[1] and phil[2], with other values\n") in block, block
    assert "sender[3] waits at m.pml:18 for c!req,2: c is full\n" in block, block
    assert block.endswith("receiver[4] waits at a valid end"), block
    unfolded = t.run("trail", "m.pml", "m.trail", "--details").stdout
    assert "phil[2] waits at m.pml:13 (hungry): fork[right] == 0 is false: fork[0] is 1" in unfolded, unfolded
    assert "receiver[4] waits at m.pml:19 (end, a valid end) for r?3: other[5] (line 20) sends to r" in unfolded, unfolded
    again = t.run("trail", "m.pml", "m.trail").stdout
    assert block in again, again


def check_alternatives_of_a_process(t):
    t.file("m.pml", """byte i; byte a[3]; chan c = [2] of { byte, byte }; byte want = 9;
active proctype p() { c!1,2;
  if :: i == 7 -> skip :: c?eval(want),_ -> skip :: c??8,8 -> skip :: a[0] > 4 && i == 1 -> skip fi }
active proctype q() { i == 3 }
""")
    answer = t.check("m.pml", status=1)
    assert [n["because"] for n in waits(answer, "p[0]")["waits"]] == [
        "i == 7 is false: i is 0", "the first message in c is <1, 2>, which does not match (want = 9)",
        "no message in c matches", "a[0] > 4 is false: a[0] is 0; i == 1 is false: i is 0"], answer["stuck"]
    shown = t.run("check", "m.pml", status=1).stdout
    assert "c?eval(want),_ is blocked: the first message in c is <1, 2>, which does not match (want = 9)" in shown, shown


def check_ends_of_processes(t):
    t.file("m.pml", """byte x;
active proctype older() { skip }
active proctype younger() { x == 1 }
""")
    answer = t.check("m.pml", status=1)
    older = waits(answer, "older[0]")
    assert older["valid_end"] and older["waits"][0]["because"] == \
        "younger[1] was started later, and must end first", older


def check_provided_and_locals_of_others(t):
    t.file("m.pml", """byte x; mtype = { red, green };
active proctype p() provided (x == 2) { x = 1 }
active proctype q() { mtype m = red; m == green }
""")
    answer = t.check("m.pml", status=1)
    assert waits(answer, "p[0]")["waits"][0]["because"] == "in its provided clause, x == 2 is false: x is 0"
    assert waits(answer, "q[1]")["waits"][0]["because"] == "m == green is false: m is red"


def check_stuck_in_dve(t):
    t.file("m.dve", """byte taken; channel c; channel {byte} d[1];
process P { byte y; state a, b; init a; trans a -> b { guard taken == 1 and y == 0; }, a -> b { sync c!; }; }
process Q { byte y; state a; init a; trans a -> a { sync d?y; }; }
process R { state a, b; init a; trans a -> b { guard taken == 2; sync c?; }; }
system async;
""")
    answer = t.check("--property", "deadlock", "m.dve", status=1)
    needs = {w["process"]: [n["because"] for n in w["waits"]] for w in answer["stuck"]}
    assert needs == {
        "P": ["taken == 1 is false: taken is 0", "R (line 4) receives from c, but its guard is false"],
        "Q": ["d is empty"],
        "R": ["taken == 2 is false: taken is 0"]}, needs
    assert waits(answer, "P")["label"] == "a" and not any(w["valid_end"] for w in answer["stuck"])
    assert t.check("m.dve")["stuck"] is None


def check_stuck_philosophers_of_the_examples(t):
    model = str(Path(t.source).resolve() / "models" / "philosophers.dve")
    shown = t.run("check", "--property", "deadlock", model, status=1).stdout
    for name, fork in [("Aristotle", 1), ("Boethius", 2), ("Chrysippus", 3), ("Diotima", 0)]:
        assert re.search(rf"{name} waits at \S+:\d+ \(has_left\): taken\[{fork}\] == 0 is false: taken\[{fork}\] is 1", shown), shown


def check_values_of_what_failed(t):
    head = "byte i = 2; byte a[3]; byte x = 3; chan c = [1] of { byte };\nactive proctype p() { "
    for body, values in [
            ("atomic { i = 4; x = 3; assert(i + x < 7); x = 0; i = 0 }", "i = 4, x = 3"),
            ("atomic { c!x; x = 0; c?x; i = x; a[i] = 1 }", "the index i is 3"),
            ("a[a[0] + 3] = 1", "the index a[0] + 3 is 3 (a[0] = 0)"),
            ("d_step { x = x - 3; i = 7 / x }", "7 / x is 7 / 0"),
            ("i = 7 % (x - 3)", "7 % (x - 3) is 7 % 0"),
            ("i = 1 << (x + 40)", "1 << (x + 40) is 1 << 43"),
            ("a[i + 1] == 0", "the index i + 1 is 3 (i = 2)"),
            ("assert(a[1] == x)", "a[1] = 0, x = 3")]:
        t.file("m.pml", head + body + " }\n")
        answer = t.check("m.pml", status=1)
        assert answer["error"]["values"] == values and answer["stuck"] is None, (body, answer["error"])
        shown = t.run("check", "m.pml", status=1).stdout
        assert f"where {values}" in shown and f"where {values}" in t.run("trail", "m.pml", "m.trail").stdout


def check_values_that_do_not_fit(t):
    """Numbers of channels and processes, priorities: the number is shown, and what it is made of."""
    for text, values in [
            ("chan c; byte x; active proctype p() { c = x + 7; c!1 }", "c is 7"),
            ("chan c; byte x; active proctype p() { x = len(c) }", "c is 0"),
            ("chan c[2] = [1] of { byte }; byte x = 3; active proctype p() { c[x]!1 }", "the index x is 3"),
            ("byte x = 3; active proctype p() priority 5 { x = 250; set_priority(_pid, x + 10) }", "x + 10 is 260 (x = 250)"),
            ("byte x = 2; proctype q() { byte y; false } active proctype p() { x = q[x]:y; run q() }", "there is no process 2 (x = 2)"),
            ("byte x; proctype q() { byte y; false } active proctype p() { x = q[x]:y; run q() }", "process 0 (x = 0) is p")]:
        t.file("m.pml", text + "\n")
        answer = t.check("m.pml", status=1)
        assert answer["error"]["kind"] == "model-error" and answer["error"]["values"] == values, (text, answer["error"])
        assert f"where {values}" in t.run("trail", "m.pml", "m.trail").stdout, text


def check_values_after_handshakes_and_new_processes(t):
    """What was passed, cut to the channel's field; a process that began is there, with its variables."""
    head = "chan r = [0] of { byte, bit }; int x; bit z; int w; chan b = [1] of { byte };\nproctype s() { byte mine = 3; here: mine = 4 }\n"
    sender = "active proctype p() { r!300,3 }\n"
    for text, values in [
            (sender + "active proctype q() { atomic { r?x,z; assert(x == 4) } }", "x = 44"),
            (sender + "active proctype q() { atomic { r?x,z; assert(z == 0 || x != 44) } }", "z = 1, x = 44"),
            ("active proctype p() { atomic { r!x + 5,1; w = 7; assert(w == 0) } }\nactive proctype q() { int y; r?y,1; y == 9 }", "w = 7"),
            ("active proctype p() { int a[4]; atomic { r?x,_; a[x] = 1 } }\nactive proctype q() { r!9,0 }", "the index x is 9"),
            ("init { atomic { w = run s(); x = 5; assert(x < w) } }", "x = 5, w = 1"),
            ("init { atomic { run s(); run s(); x = _nr_pr; assert(x == 2) } }", "x = 3"),
            ("init { pid a; atomic { a = run s(); b!a; assert(x == 0 && nempty(b)); b?x; assert(_nr_pr + x == 9) } }", "_nr_pr = 2, x = 1"),
            ("init { pid a; atomic { a = run s(); w = 2; b!s[a]:mine; x = w / (w - s[a]:mine + 1) } }", "w / (w - s[a]:mine + 1) is 2 / 0")]:
        t.file("m.pml", head + text + "\n")
        answer = t.check("m.pml", status=1)
        found = answer["error"]["values"]
        assert answer["error"]["kind"] in ("assertion", "model-error"), (text, answer["error"])
        assert found == values, (text, answer["error"])


def check_values_in_dve(t):
    for effect, values in [("z = 1, i = z + 3, a[i] = 1", "the index i is 4"),
                           ("z = z - z, i = 7 / z", "7 / z is 7 / 0")]:
        t.file("m.dve", f"byte a[3], i, z;\nprocess P {{ state s, t; init s; trans s -> t {{ effect {effect}; }}; }}\n"
                        "system async;\n")
        assert t.check("m.dve", status=1)["error"]["values"] == values
    model = str(Path(t.source).resolve() / "models" / "mutex-wrong.dve")
    assert t.check(model, status=1)["error"]["values"] == "B.critical = 1, A.critical = 1"
    t.file("m.dve", LOCKS)
    invariant = t.check("--invariant", "x + P.y < 7 or Q.a", "m.dve", status=1)
    assert invariant["error"]["values"] == "x = 2, P.y = 5, Q.a = 0", invariant["error"]


def check_values_with_reductions(t):
    t.file("m.pml", STUCK)
    plain = t.check("m.pml", status=1)["stuck"]
    for words in [["--reduce", "por"], ["--reduce", "merge"], ["--reduce", "dead"], ["--order", "dfs"],
                  ["--store", "tree"]]:
        again = t.check(*words, "m.pml", status=1)["stuck"]
        assert {w["process"] for w in again} == {w["process"] for w in plain}, words
        assert [w["waits"] for w in again if w["process"] == "late[8]"] == \
            [w["waits"] for w in plain if w["process"] == "late[8]"], words


TERMS = """typedef T { byte f[2] }; T u; byte x = 3;
chan c = [3] of { byte }, one = [1] of { byte }, records = [1] of { T };
inline wait() { L: end: x == 7 }
inline when(q, v) { nfull(q) || q?[eval(v)] || enabled(v) }
active proctype Q() { if :: x == 0 -> wait() :: else -> wait() fi }
#define WAITS Q@L
#define NEXT Q[0]:_pid + 1
#define RANK get_priority(0) + 1
active proctype P() { WAITS; c!7; c!7; one!1; records!u; u.f[1] = 4; %s }
"""


PARTS = '''mtype = { req, ack }; byte a[4], b[4], x, y; bool go; chan c = [2] of { mtype, byte };
#define Small (x < 10 && y < 10)
#define Same(i, j) (a[i] == 0 || a[j] == 0 || a[i] == a[j] || (b[i] > 3 && b[j] > 3) || x + y == 77)
#define Agree (Same(0, 1) && Same(0, 2))
#define Inv (Small && Agree)
#define Loose a[0] == 1 || y == 1
let ok(i) = a[i] < 5 && b[i] < 1;
active proctype P() { byte v; c!req, 2; a[0] = 1; c!ack, 3; c?req, v; a[2] = v; b[1] = 1; go = true; %s }
'''


def check_the_false_part_is_named(t):
    same = "Same(0, 2) is false (in Agree): a[0] = 1, a[2] = 2, b[0] = 0, b[2] = 0, x = 0, y = 0"
    for last, options, values in [
            ("assert(Inv)", [], same), ("skip", ["--ltl", "[] Inv"], same),
            ("assert(Small && !Loose)", [], "!a[0] == 1 is false: a[0] = 1; y == 1 is false: y = 0"),
            ("assert(x < 1 && forall (i : 0 .. 3) { ok(i) })", [],
             "forall (i : 0 .. 3) { ok(i) } is false: forall fails for i = 1: ok(1) is false; b[1] < 1 is false: b[1] = 1"),
            ("assert(a[0] + a[1] + a[2] + a[3] + b[0] + b[1] + b[2] + b[3] + x == 0)", [],
             "a[0] = 1, a[2] = 2, b[1] = 1; the other values are 0"),
            ("assert(sum (i : 0 .. 1) { a[i] } == 0)", [], "the sum is 1, a[0] = 1, a[1] = 0"),
            ("assert(x + 3 <= count (i : 0 .. 2) { a[i] > 0 })", [],
             "x = 0, the count is only 2; count fails for i = 1: a[1] = 0"),
            ("assert(c?[req, 3])", [], "c?[req, 3] = 0, c = [<ack, 3>]"),
            ("d_step { x = 1; go && x == 2 }", [], "x == 2 is false: x = 1"),
            ("skip", ["--invariant", "go -> x == 0 && a[2] < 2"], "go = 1; a[2] < 2 is false: a[2] = 2"),
            ("skip", ["--invariant", "(go -> x : a[2]) < 2"], "go = 0, a[2] = 2"),
            ("skip", ["--ltl", "[] (x < 1) && [] (b[1] == 0)"], "b[1] == 0 is false: b[1] = 1"),
            ("skip", ["--ltl", "[] (unchanged(a, b) || x > 0 && y == 0)"],
             "unchanged(a[0], …) is false: a[0] = 1, old(a[0]) = 0; x > 0 is false: x = 0")]:
        t.file("m.pml", PARTS % last)
        assert t.check("m.pml", *options, status=1)["error"]["values"] == values, (last, options)


def check_a_long_assertion_keeps_its_macros(t):
    t.file("m.pml", PARTS % "assert(Inv)")
    answer = t.check("m.pml", status=1)
    assert answer["error"]["message"] == "assertion: Inv (m.pml:8)"
    sent = {w["name"]: w["sent"]["statement"] for w in answer["writers"] if "sent" in w}
    assert sent == {"a[2]": "c!req, 2"}


def check_a_constant_part_of_a_macro_is_left_out(t):
    head = "byte a[3] = { 1, 2, 1 };\n#define Rises(i) (i == 0 || a[i] >= a[i - 1])\n#define One(i) (i < 2 && a[i] == 1)\n"
    t.file("m.pml", head + "init { assert(Rises(1) && Rises(2) || !One(0)) }")
    assert t.check("m.pml", status=1)["error"]["values"] == \
        "a[2] >= a[1] is false (in Rises(2)): a[2] = 1, a[1] = 2; a[0] == 1 is true (in One(0)): a[0] = 1"
    t.file("m.pml", head + "init { Rises(1) && Rises(2) }")
    assert "m.pml:4: a[2] >= a[1] is false (in Rises(2)): a[2] is 1, a[1] is 2\n" in t.run("check", "m.pml", status=1).stdout


def check_each_value_has_its_own_send(t):
    t.file("m.pml", "chan c = [2] of { byte }; byte x, y; active proctype A() { y = 7; atomic { c!1; c!2 } }\n"
                    "active proctype B() { c?x; c?y; assert(x == y) }")
    shown = [line.strip() for line in t.run("check", "m.pml", status=1).stdout.splitlines()]
    first = shown.index("x was last written in step 3 by B[1]: c?x (m.pml:2)")
    assert shown[first + 1:first + 5] == [
        "its value was sent in step 2 by A[0]: c!1 (m.pml:1)", "y was last written in step 4 by B[1]: c?y (m.pml:2)",
        "its value was sent in step 2 by A[0]: c!2 (m.pml:1)", "before that, A[0] changed it in step 1"], shown


def check_what_is_unsure_is_left_out(t):
    t.file("m.pml", "chan c = [2] of { byte }; byte p, q, s;\ninit { c!9; c!1; c?p; c?q; s = p + q; assert(s < 5) }")
    assert "sent in" not in t.run("check", "m.pml", status=1).stdout
    t.file("m.pml", "chan c = [2] of { byte }; byte p, s;\ninit { c!9; c?p; s = p + 1; assert(s < 5) }")
    assert "step 3 read a value that was sent in step 1 by" in t.run("check", "m.pml", status=1).stdout
    t.file("m.pml", "byte x; chan c = [0] of { byte }; active proctype D() { x = 7 }\n"
                    "active proctype A() { atomic { x == 7; x = 1; c!5 } }\n"
                    "active proctype B() { atomic { c?_; x++ }; assert(x == 8) }\n")
    assert "before that" not in t.run("check", "m.pml", status=1).stdout


def check_a_reordering_is_named_if_it_matters(t):
    t.file("m.pml", "byte x, y; bool d; active proctype A() { x = 1; x = 2; if :: y == 0 -> d = 1 :: else fi }\n"
                    "active proctype B() { y = 1; x == 1 }\n")
    assert t.check("m.pml", "--memory-model", "ra", status=1)["memory_model"]["reordering"] is None
    t.file("m.pml", "byte x, y, u, v, done; active proctype A() { x = 1; u = y; done++ }\n"
                    "active proctype B() { y = 1; v = x; done++ } active proctype C() { done == 2; assert(u || v) }\n")
    assert " loaded " in t.check("m.pml", "--memory-model", "pso", status=1)["memory_model"]["reordering"]


def check_a_shown_value_is_that_of_its_text(t):
    def where(name, text, *options):
        return re.search(r"\n +where (.*)", t.run("check", t.file(name, text), *options, status=1).stdout)[1]

    for condition, values in [
            ("full(c)", "full(c) = 0, len(c) = 2"), ("nfull(one)", "nfull(one) = 0, len(one) = 1"),
            ("nempty(c) && empty(c)", "empty(c) = 0, len(c) = 2"),
            ("nempty(c) && nempty(c) && x == 0 || empty(c)", "x == 0 is false: x = 3; empty(c) = 0, len(c) = 2"),
            ("NEXT == 0", "Q[0]:_pid = 0"),
            ("!Q@L", "Q@L = 1"), ("!WAITS", "Q@L = 1"), ("RANK == (x)", "get_priority(0) = 1, x = 3")]:
        assert where("m.pml", TERMS % f"assert({condition})") == values, condition
    assert where("m.pml", "bit b; init { assert(_nr_pr == 1) } ltl { [] !b }", "--spin", "--claim", "ltl_0") == \
        "_nr_pr = 2"
    assert where("m.pml", "chan c;\n#define SEND c!1\ninit { SEND }") == "the operand is 0"
    assert where("m.pml", "chan c; inline send(to) { to!1 }\ninit { send(c) }") == "c is 0"
    process = "process %s { byte x = %d; state s; init s; assert s: %s; }\n"
    assert where("m.dve", process % ("P", 1, "x > 0") + process % ("Q", 2, "P->x == x") + "system async;") == \
        "Q.s = 1, P->x = 1, x = 2"


def check_a_blocked_term_is_explained_as_written(t):
    options = "if :: full(c) :: empty(c) :: when(one, x) :: records?eval(u) fi"
    waiter = t.check(t.file("m.pml", TERMS % options), status=1)["stuck"][-1]
    assert [w["because"] for w in waiter["waits"]] == [
        "c holds 2 of 3 messages", "c holds 2 of 3 messages",
        "one is full; the first message in one is <1>, which does not match (x = 3); "
        "enabled(x) is false: enabled(x) is 0, x is 3",
        "the first message in records is <0, 0>, which does not match (u.f[0] = 0, u.f[1] = 4)"], [w["because"] for w in waiter["waits"]]


if __name__ == "__main__":
    sys.exit(main(globals()))
