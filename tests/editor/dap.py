#!/usr/bin/env python3
"""`cairn dap`: stepping through counterexamples and random runs."""

import json
import sys
from pathlib import Path

from clients import Debugger, main

RELAY = """mtype = { ping };
chan c = [1] of { mtype, byte };
byte total, seen[2];
active proctype Sender() {
  byte i = 4;
  c!ping, i
}
active proctype Receiver() {
  byte got;
  c?ping, got;
  atomic { total = got;
           seen[1] = 1 };
  assert(total < 4)
}
"""
LASSO = """byte x;
active proctype P() {
  x = 1;
  do
  :: x = 2;
     x = 3
  od
}
ltl back { [] <> (x == 0) }
"""
INLINES = """byte stock = 3, wanted = 2;
inline check(least) {
  byte n = least;
  assert(stock >= n)
}
inline take(amount) {
  check(amount + 1);
  stock = stock - amount
}
active proctype Shop() {
  take(1);
  take(wanted)
}
"""


def checked(t, text, name="m.pml", *more):
    t.run("check", t.file(name, text), "--quiet", *more, status=1)
    return Debugger(t)


def check_it_stops_at_the_error_and_steps_back(t):
    d = checked(t, RELAY)
    assert d.launch(model="m.pml") == ("exception", "Receiver[1] after step 4 of 4", 13)
    assert "assertion: total < 4" in d.stop["text"] and d.frame["source"]["path"] == str((t.folder / "m.pml").resolve())
    assert "c!ping, i" in d.output()
    assert [thread["name"] for thread in d.ask("threads")["threads"]] == ["Sender[0]", "Receiver[1]"]
    assert d.go("stepBack") == ("step", "Receiver[1] after step 3 of 4", 13)
    assert d.scope("Changed") == {"total": "0 -> 4", "seen[1]": "0 -> 1"} and d.scope("Locals") == {"got": "4"}
    assert d.go("stepBack")[2] == 11 and d.scope("Globals").items() >= {"total": "0", "seen[1]": "0"}.items()
    assert d.go("stepBack")[2] == 10 and d.scope("Channels") == {"c": "[<ping, 4>]"}
    assert d.go("stepBack") == d.go("stepBack") == ("step", "Sender[0] after step 0 of 4", 6)
    assert d.go("next")[1] == "Receiver[1] after step 1 of 4"
    assert d.go("continue") == d.go("continue") == d.go("next") == ("exception", "Receiver[1] after step 4 of 4", 13)
    d.end()


def check_weak_memory_is_marked(t):
    text = "byte data; bit flag;\nactive proctype W() {\n  data = 7;\n  flag = 1\n}\n" \
           "active proctype R() { flag; assert(data == 7) }\n"
    d = checked(t, text, "m.pml", "--memory-model", "pso")
    assert d.launch(model="m.pml") == ("exception", "R[1] after step 5 of 5", 6)
    said = d.output()
    for mark in ("delayed: data = 7 waits", "committed: flag = 1 reaches memory", "old value: data is 0 here",
                 "reordering: the store 'data = 7' of W[0] (m.pml:3, step 1) had not arrived"):
        assert mark in said, said
    assert d.scope("Globals") == {"data": "0", "flag": "1"} and d.scope("Locals") == {}
    d.end()


def check_breakpoints_in_both_directions(t):
    d = checked(t, RELAY)
    assert d.launch([3, 10, 12], model="m.pml") == ("breakpoint", "Receiver[1] after step 1 of 4", 10)
    assert [b["verified"] for b in d.breakpoints] == [False, True, True]
    assert [d.go("continue")[0::2] for _ in range(2)] == [("breakpoint", 11), ("exception", 13)]
    assert [d.go("reverseContinue")[0::2] for _ in range(3)] == [("breakpoint", 11), ("breakpoint", 10), ("entry", 6)]
    d.end()


def check_inlines_are_frames(t):
    d = checked(t, INLINES)
    assert d.launch([11, 12], model="m.pml") == ("breakpoint", "check(1 + 1)", 3)
    assert d.go("stepOut", threadId=1) == ("step", "take(1)", 8)
    assert d.go("continue") == ("breakpoint", "check(wanted + 1)", 3)
    assert d.go("continue") == ("exception", "check(wanted + 1)", 4)
    assert "stock was last written in step 3" in d.output()
    assert d.scope("Parameters") == {"least": "3"} and d.scope("Locals") == {"n (line 3)": "3"}
    assert d.value("n") == "3" and d.value("least + n") == "6"
    assert [frame["line"] for frame in d.ask("stackTrace", threadId=1)["stackFrames"]] == [4, 7, 12]
    (d.frame,) = d.ask("stackTrace", threadId=1, startFrame=1, levels=1)["stackFrames"]
    assert d.value("amount") == "2" and "undeclared" in d.value("least")
    d.end()


def check_values_are_those_at_the_failure(t):
    model = "byte x, a[3]; inline f(v) { %s }\n"
    model += "proctype P() { byte i; %s { for (i : 1 .. 5) { x++; f(x) } } } init { run P() }"
    for parts in (("assert(v < 3)", "atomic"), ("a[v] = 1", "d_step"), ("a[v] == 0", "atomic")):
        d = checked(t, model % parts)
        d.launch([], model="m.pml")
        assert d.scope("Parameters") == {"v": "3"} and d.value("v + i") == "6", parts
        d.end()


def check_uris_and_the_reason_for_a_failed_launch(t):
    t.run("check", t.file("a b.pml", INLINES), "--quiet", status=1)
    d, uri = Debugger(t, pathFormat="uri"), (t.folder / "a b.pml").resolve().as_uri()
    for trail in ("absent.trail", "{absent}.trail"):
        error = d.respond("launch", model="a b.pml", trail=trail)["body"]["error"]
        assert error["showUser"] and trail in error["format"].format(**error["variables"]), error
    d.ask("launch", model="a b.pml")
    d.ask("setBreakpoints", source={"path": uri}, breakpoints=[{"line": 8}])
    assert d.go("configurationDone") == ("breakpoint", "take(1)", 8) and d.frame["source"]["path"] == uri
    d.end()


def check_expressions(t):
    d = checked(t, RELAY)
    d.launch([11], model="m.pml")
    for expression, value in (
        ("got", "4"),
        ("got * 2 + _pid", "9"),
        ("Sender[0]:i", "4"),
        ("c", "[]"),
        ("len(c) == 0 && !total", "1"),
        ("seen", "[0] = 0, [1] = 0"),
        ("ping", "1"),
    ):
        assert d.value(expression) == value, expression
    for expression, says in (
        ("oops", "undeclared name"),
        ("got +", "expected"),
        ("seen[got]", "index"),
        ("1 / total", "zero"),
        ("", "expected"),
        ("_last", "not part of the state"),
    ):
        assert d.value(expression).startswith("error: ") and says in d.value(expression), (
            expression,
            d.value(expression),
        )
    d.go("next")
    assert d.value("len(c) == 0 && !total") == "0" and d.value("total + 1") == "5"
    d.end()


def check_names_mean_the_locals_of_the_frame(t):
    d = checked(
        t,
        "byte z = 7;\ninit { byte y = 2; y++; assert(false) }\n"
        "active proctype P() { byte z = 3; { byte b = 1; b++ };\n{ byte b = 2; b++ } }\n",
        "m.pml", "--warn", "no-suspect",
    )
    d.launch(model="m.pml")
    assert [d.value(text) for text in ("y", "y + z", "P[1]:z")] == ["3", "10", "3"]
    d.frame = {"id": next(thread["id"] for thread in d.ask("threads")["threads"] if thread["name"] == "P[1]")}
    assert d.value("(0 -> 1:z)") == "3" and "several blocks" in d.value("b")
    d.end()


def check_both_partners_of_a_rendezvous_are_at_their_statements(t):
    d = checked(
        t,
        "chan c = [0] of { byte };\nactive proctype S() { c!4 }\nactive proctype R() { byte x;\n"
        "if :: x > 0\n:: c?x fi; assert(x == 0) }\n",
    )
    assert d.launch(model="m.pml", stopOnEntry=True)[2] == 2 and d.scope("Locals") == {}
    assert d.ask("stackTrace", threadId=d.ask("threads")["threads"][1]["id"])["stackFrames"][0]["line"] == 5
    d.end()


def check_a_lasso_marks_its_cycle_and_goes_round(t):
    d = checked(t, LASSO)
    assert (
        d.launch(model="m.pml")[1].endswith("where the cycle begins")
        and d.stop["description"] == "the cycle begins here"
    )
    start = d.frame["name"]
    assert (
        "the cycle begins here" in d.output()
        and list(d.scope("Propositions").values()) == ["false"]
        and d.value("x > 0") == "1"
    )
    assert d.go("next")[1].endswith("in the cycle")
    assert d.go("continue")[0] == "exception" and "ltl back does not hold" in d.stop["text"]
    assert d.go("next")[1] == start
    d.end()


def check_a_deadlock_and_a_model_error(t):
    d = checked(t, "byte x;\nactive proctype A() { skip }\nactive proctype B() {\n  x == 1\n}\n")
    assert (
        d.launch(model="m.pml") == ("exception", "B[1] after step 1 of 1", 4)
        and d.scope("Locals")["(waits because)"] == "x == 1 is false: x is 0"
    )
    d.end()
    d = checked(
        t,
        "byte x = 1;\nprocess P { byte y = 7; state a; init a;\n"
        "trans a -> a { effect x = x - 1, y = 6 / x; }; }\nsystem async;\n",
        "m.dve",
        "--trail",
        "d.trail",
    )
    assert d.launch(model="m.dve", trail="d.trail") == ("exception", "P after step 1 of 1", 3)
    assert d.scope("Locals")["y"] == "7" and d.value("y + x") == "8"
    d.end()


def check_stuck_processes_come_first(t):
    d = checked(t, "chan c = [1] of { byte }; byte x;\nactive [2] proctype Server() { end: do :: c?_ od }\n"
                   "active proctype Poller() { do :: x == 1 od }\nactive proctype Client() { x = 2; x == 3 }\n")
    assert d.launch(model="m.pml") == ("exception", "Client[3] after step 1 of 1", 4)
    assert [(thread["id"], thread["name"]) for thread in d.ask("threads")["threads"]] == [
        (4, "Client[3]"), (3, "Poller[2]"), (1, "Server[0]"), (2, "Server[1]")]
    said = d.output()
    assert "Client[3] waits at m.pml:4: x == 3 is false: x is 2" in said, said
    assert "Server[0] and Server[1] wait at a valid end" in said, said
    d.go("stepBack")
    assert [thread["id"] for thread in d.ask("threads")["threads"]] == [1, 2, 3, 4]
    d.end()


def check_a_select_is_one_step(t):
    text = "byte top = 200, v = 7;\nactive proctype P() {\n  select(v : 0 .. top);\n  assert(v != 150)\n}\n"
    d = checked(t, text)
    assert d.launch([3], model="m.pml")[0::2] == ("breakpoint", 3)
    assert d.go("next")[2] == 4 and d.scope("Changed") == {"v": "7 -> 150"}
    said = d.output()
    assert said.count("select") == 1 and "v = 150" in said and "not shown" not in said, said
    assert d.go("stepBack")[1].startswith("P[0] after step 0 ")
    assert d.go("stepOut", threadId=1)[2] == 4
    assert d.go("reverseContinue")[1].startswith("P[0] after step 0 ")
    assert d.go("continue")[0] == "exception"
    d.end()


def check_a_fair_lasso_names_the_value_that_is_never_chosen(t):
    text = Path(t.source, "tests/faults/inputs/select-starves-first-slot.pml").read_text()
    d = checked(t, text, "m.pml", "--fairness", "strong")
    d.launch(model="m.pml")
    assert d.go("continue")[0] == "exception" and "select(slot : 0 .. SLOTS - 1): slot = 0" in d.output()
    d.end()


def check_a_simulation_is_that_of_cairn_sim(t):
    t.file("m.pml", "byte x;\nactive [2] proctype P() { do :: x = x * 3 + _pid :: x++ od }\n")
    words = ["--seed", "5", "--steps", "20"]
    run = json.loads(t.run("sim", "m.pml", *words, "--json", "-").stdout)["run"]
    d = Debugger(t, linesStartAt1=False)
    assert d.launch(model="m.pml", simulate=True, arguments=words, stopOnEntry=True)[0::2] == ("entry", 1)
    for step in run["steps"]:
        assert d.frame["name"].startswith(step["moves"][0]["process"])
        d.go("next")
    assert d.value("x") == run["final"]["x"] and "--seed 5" in d.stop["text"] and d.stop["reason"] == "step"
    d.go("reverseContinue")
    other = next(thread for thread in d.ask("threads")["threads"] if thread["id"] != d.stop["threadId"])
    assert d.go("stepOut", threadId=other["id"])[1].startswith(other["name"])
    d.end()


def check_mistakes_get_errors(t):
    d = checked(t, RELAY)
    assert not d.respond("threads")["success"]
    for arguments, says in (
        ({}, "MODEL"),
        ({"model": "none.pml", "trail": "m.trail"}, "none.pml"),
        ({"model": 3}, "strings"),
        ({"model": "m.pml", "trail": "m.pml"}, "error"),
        ({"model": "m.pml", "arguments": ["--oops"]}, "oops"),
        ({"model": "m.pml", "cwd": "nowhere"}, "nowhere"),
    ):
        response = d.respond("launch", **arguments)
        assert not response["success"] and says in response["message"], response
    d.write(b"Content-Length: 2\r\n\r\n{]")
    assert "not JSON" in d.read()["message"]
    d.launch(model="m.pml")
    assert not d.respond("launch", model="m.pml")["success"] and not d.respond("goto")["success"]
    for number in -1, 0, 99, 2**62:
        assert d.ask("stackTrace", threadId=number)["stackFrames"] == []
        d.ask("scopes", frameId=number)
        d.ask("variables", variablesReference=number)
    d.end()


def check_change_beyond_the_shown_messages_is_listed(t):
    d = checked(t, "chan c = [99] of { int }; byte i;\nactive proctype P() {\n"
                   "  d_step { for (i : 1 .. 98) { c!1000000 }; c!1 };\n  d_step { c??1; c!2 };\n  assert(i == 0)\n}\n")
    d.launch(model="m.pml")
    d.go("stepBack")
    assert list(d.scope("Changed")) == ["c"]
    d.end()


def check_the_lines_of_a_log(t):
    t.run("conform", t.file("m.pml", r'active proctype P() { printf("a\n"); printf("b\n") }'),
          t.file("a.log", "a\nc\n"), status=1)
    d = Debugger(t)
    d.launch(model="m.pml", trail="m.log.trail")
    assert "cannot print a.log:2: c" in d.stop["text"] and "= a.log:1: a\n" in d.output()
    d.end()


if __name__ == "__main__":
    sys.exit(main(globals()))
