#!/usr/bin/env python3
"""The command line, end to end: runs as tables, with --table of `cairn trail` and `cairn sim`.

    tables.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import json
import re
import sys

from harness import main, on_wide_terminal

KINDS = """mtype = { red, green };
typedef R { byte a[2]; mtype m = red; bool ok };
R r[2]; byte big[40], i, unread; hidden byte h;
chan c[2] = [2] of { mtype, byte }; chan meet = [0] of { byte };
#define ALL big
let twice(x) = 2 * x;
proctype P(chan to; byte k) { byte x;
  atomic { h = 1; x = h + k };
  to!red,k; r[k].m = green; r[k].a[1] = 5; big[20] = 1; unread = 7;
  meet!k; r[k].ok = true; i++;
  jump: goto done;
done: false
}
init { run P(c[0], 0); run P(c[1], 1); meet?_; meet?_; i == 2; assert(false) }
"""
COUNTS = "byte x, y; init { x = 1; y = 1; y = 2; y = 3; x = 2; y = 4; assert(x == 0) }\n"


def table_of(t, command, *words, status=0):
    t.run(command, *words, "--json", "out.json", status=status)
    return json.loads((t.folder / "out.json").read_text())["table"]


def steps_of(table):
    return [(row["first"], row["last"], row["cells"]) for row in table["rows"]]


def check_rows_and_folds(t):
    t.run("check", t.file("m.pml", COUNTS), "--reduce", "none", status=1)
    lines = t.run("trail", "m.pml", "--table", "x", "--table", "x > 1").stdout.splitlines()
    assert [" ".join(line.split()) for line in lines[:7]] == [
        "step process line statement x x > 1", "0 initial state 0 false", "1 :init:[0] 1 x = 1 *1 false",
        "2-4 … 3 steps", "5 :init:[0] 1 x = 2 *2 *true", "6 :init:[0] 1 y = 4", "7 :init:[0] 1 assert(x == 0) 2 true"]
    assert lines[8].startswith("violated: assertion: x == 0") and "in step 5" in "".join(lines[9:]), lines
    filtered = table_of(t, "trail", "m.pml", "--table", "x,y", "--variable", "x")
    assert steps_of(filtered)[2] == (2, 4, ["1", "3"]) and filtered["rows"][2]["changed"] == [1], filtered


def check_kinds_of_columns(t):
    t.run("check", t.file("m.pml", KINDS), status=1)
    wanted = {"r[0].m": ("red", "green"), "r.ok": ("[F,F]", "[T,T]"), "r[1].ok": ("false", "true"),
              "r.a": ("[[0,0],[0,0]]", "[[0,5],[0,5]]"), "r[i].a": ("[0,0]", "?"), "ALL": ("[0×40]", "[0×20,1,0×19]"),
              "c": ("[[],[]]", "[[<red,0>],[<red,1>]]"), "P[2]:to": ("?", "[<red,1>]"), "P:x": ("?", "[1,2]"),
              "P[1]:x + 1": ("?", "2"), "P[1]@done": ("false", "true"), "P[1]": ("?", "done"), "10 / i": ("?", "5"),
              "unread": ("0", "7"), "twice(i)": ("0", "4"), "c[0]?[red,0]": ("false", "true"),
              "count (k : 0 .. 1, j : 0 .. 1) { r[k].a[j] == 5 }": ("0", "2")}
    table = table_of(t, "trail", "m.pml", "--table", ", ".join(wanted))
    first, *_, last = (row["cells"] for row in table["rows"])
    assert dict(zip(table["columns"], zip(first, last))) == wanted, table
    assert table_of(t, "trail", "m.pml", "--table", "r[1],P")["columns"] == ["r[1].a", "r[1].m", "r[1].ok", "P"]
    assert "no process can be at the label" in t.run("trail", "m.pml", "--table", "P[1]@jump").stderr
    for column, says in [("nope,nada", "undeclared name 'nope'"), ("i,", "empty"), ("h", "hidden"),
                         ("h + 1", "hidden"), ("_last", "_last"), ("meet", "rendezvous"), ("r[2]", "out of range"),
                         ("r[j]", "'j'"), ("x", "P:x")]:
        assert t.error("trail", "m.pml", "--table", column, says=says).stdout == ""


def check_columns_leave_the_run_alone(t):
    t.file("m.pml", KINDS)
    words = ["sim", "m.pml", "--seed", "3", "--json"]
    plain = json.loads(t.run(*words, "-", status=1).stdout)
    said = t.run(*words, "out.json", "--table", "P[1]@jump,unread,enabled(1),timeout", status=1).stdout
    with_table = json.loads((t.folder / "out.json").read_text())
    assert with_table.pop("table") and with_table == plain
    assert re.search(r"(?m)^step \d+: assertion: false", said) and "deadlock: no event" in said, said


def check_cycle_is_never_folded(t):
    t.file("m.pml", "byte x, y; init { y = 1; y = 2; do :: y = 3; y = 4; y = 2 od }\nltl { <> (x == 1 && y == 9) }\n")
    t.run("check", "m.pml", "--reduce", "none", status=1)
    said = t.run("trail", "m.pml", "--table", "x").stdout
    assert re.search(r" 1-2 .*\n +the cycle begins here\n +3-4 .*\n +5 .*\n +steps 3 to 5 repeat forever\n", said), said


def check_model_error_and_wrap(t):
    t.file("m.pml", "byte x, y = 255; init { skip; y++; skip; x = 1 / y }\n")
    t.run("check", "m.pml", "--reduce", "none", status=1)
    said = t.run("trail", "m.pml", "--table", "x").stdout
    assert re.search(r"y\+\+ +0\n +y wraps around.*\n.*\n.*x = 1 / y +0\n\nviolated: .*division", said), said


def check_rows_show_what_the_statement_saw(t):
    def table(text, columns, *options):
        t.run("check", t.file("m.pml", text), "--trail", "m.trail", "--force", *options, status=1)
        return t.run("trail", "m.pml", "m.trail", "--table", columns).stdout

    assert re.search(r"assert\(x == 0\) +\*2\n", table("byte x; init { atomic { x = 2; assert(x == 0); x = 0 } }", "x"))
    assert re.search(r"a\[x\] = 1 +\*2\n", table("byte x, a[2]; init { x = 1; d_step { x = 2; a[x] = 1 } }", "x"))
    assert "x == 0; x = 1" in table("byte x; init { atomic { x == 0 -> x = 1 }; assert(!x) }", "x")
    assert "not yet" not in table("active proctype P() { byte i; select (i : 1 .. 40); assert(i < 40) }", "P:i")
    assert "delayed: y = 3 waits" in table("byte y; active [2] proctype P() { y = 3; assert(y == 7) }", "y",
                                           "--memory-model", "tso")


def check_other_languages(t):
    for model, columns, first in [("peterson.dve", "P,flag,flag[turn] + 1,P.waits", ["idle", "[0,0]", "1", "false"]),
                                  ("philosophers.pnml", "think<1>,fork<1> + fork<5>", ["1", "2"]),
                                  ("stack.c", "rounds,next[top],top + 1", ["[4,4]", "2", "2"])]:
        table = table_of(t, "sim", f"{t.source}/models/{model}", "--seed", "1", "--steps", "3", "--table", columns)
        assert table["rows"][0]["cells"] == first, table


def check_interactive(t):
    said = t.run("sim", t.file("m.pml", COUNTS), "-i", "--table", "x", give="1\n1\n1\n1\nu\nt\n").stdout
    assert re.search(r"1 +:init:\[0\] +1 +x = 1 +\*1\n", said) and said.count("initial state") == 2, said
    assert re.search(r"y = 1\n +3 .*y = 2 +1\n", said.split("back after step 3")[1]), said


def check_fits_the_terminal(t):
    words = ["sim", f"{t.source}/models/replicated-log.pml", "--seed", "1", "--steps", "14", "--table"]
    lines = on_wide_terminal(t, 80, *words, "log,watermark,leader,committed")
    assert len(lines) <= 16 and all(len(line) <= 80 for line in lines) and "committed" in lines[0], lines
    lines = on_wide_terminal(t, 60, *words, "log,watermark,acked,in_sync,exists (r : Replica) { down[r] }")
    headings = [line for line in lines if line.startswith("step ")]
    assert len(headings) == 2 and headings[1].endswith("(5)") and "\n(5) exists" in "\n".join(lines), lines
    t.file("m.pml", "mtype = { FOLLOWER, LEADER, LEARNER }; mtype role[5] = FOLLOWER; init { role[0] = LEADER }")
    assert "*[LEAD,FOL,FOL,FOL,FOL]" in on_wide_terminal(t, 60, "sim", "m.pml", "--seed", "1", "--table", "role")[2]


def check_claim_stops_once(t):
    t.file("m.pml", "byte x; init { x = 1 }\nltl late { X X X X X (x == 0) }\nltl never_two { <> (x == 2) }\n")
    said = t.run("sim", "m.pml", "--claim", "never_two", "--seed", "1").stdout
    assert said.count("(no process can move)") == 1, said
    said = t.run("sim", "m.pml", "--claim", "late", "--seed", "1", status=1).stdout
    assert said.count("(no process can move)") == 1 and "this run is an error" in said, said
    t.file("m.pml", "byte x; active proctype P() { do :: fair x == 1 :: x = 0 od }\nltl { <> (x == 2) }\n")
    said = t.run("sim", "m.pml", "--claim", "ltl_0", "--seed", "1").stdout
    assert said.count("(the run stops here)") == 1 and "x = 0" not in said, said


if __name__ == "__main__":
    sys.exit(main(globals()))
