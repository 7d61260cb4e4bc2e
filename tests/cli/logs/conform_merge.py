#!/usr/bin/env python3
"""`cairn conform` on logs as programs write them: --fields, --bind and --merge."""

import json
import re
import sys

from conform import LOCK, STATUS, YES, conform, one, verdict
from harness import large, main

RING = r"""byte turn; int round;
active [3] proctype node() {
  do :: d_step { turn == _pid -> printf("node %d passes %d\n", _pid, round); turn = (turn + 1) % 3; round++ } od
}
"""


def records(*values):
    return "".join(json.dumps(value) + "\n" for value in values)


def built(t, record, *templates):
    """The line that the templates make of a record."""
    options = [word for template in templates for word in ("--fields", template)]
    return conform(t, one(r'printf("never\n")'), record + "\n", *options)["compared"]


def merge(t, model, logs, *options):
    names = [t.file(f"{i}.log", log) for i, log in enumerate(logs)]
    done = t.run("conform", t.file("m.pml", model), *names, "--merge", "--json", "-", *options, status=None)
    result, = json.loads(done.stdout)["logs"]
    assert done.returncode == STATUS[result["verdict"]] and "checked alone" not in done.stderr, done
    return result


def binding(result):
    return {bound["match"]: bound["number"] for bound in result["binding"]}


def check_fields(t):
    log = records({"e": "enter", "ctx": {"id": 1}}, {"ctx": {"n": 1, "id": 1}, "e": "leave"})
    options = ["--fields", "{e} {ctx.id} of {ctx.n}", "--fields", "{e} {ctx.id}"]
    assert verdict(t, LOCK, log, *options) == YES
    assert verdict(t, LOCK, "\ufeff" + log.replace("\n", "\r\n\r\n"), *options) == YES
    assert verdict(t, LOCK, log.replace('"n": 1', '"n": 2'), *options) == ("mismatch", 2)
    assert verdict(t, LOCK, "panic\n" + log, *options) == ("mismatch", 1)
    assert verdict(t, LOCK, "panic\n" + log, *options, "--only", "^(enter|leave)") == YES
    assert built(t, '{"a": 18446744073709551615, "b": -1.50e3, "c": true}', "{a} {b} {c}") == \
        "18446744073709551615 -1.50e3 true"
    assert built(t, '{"a": 30.00, "b": 3.05, "c": NaN, "d": -Infinity}', "{a} {b} {c} {d}") == "30 3.05 NaN -Infinity"
    assert built(t, r'{"a": "x\"1\\", "b": "\u00e9\n2"}', "{{{a}}} {b}") == '{x"1\\} \u00e9 2'
    assert built(t, '{"log.level": "i", "x": {"a.b": [5, {"c": 6}]}}', "{log.level} {x.a.b.0} {x.a.b.1.c}") == "i 5 6"
    assert built(t, '{"a": 1, "b": null, "d": 4}', "{a} {b} {c} {d}") == "1 4"


def check_bad_fields(t):
    words = ["conform", t.file("m.pml", LOCK), t.file("a.log", '{"e": "enter 1", "o": {}}\n{"e": "lea')]
    for template in "{e", "e}", "{}", "{a{b}}":
        t.error(*words, "--fields", template, says="encloses no key")
    t.error(*words, "--fields", "e", says="has no field")
    t.error(*words, "--fields", "{o}", says="a.log:1: {o} is an object")
    assert "no record has the field {typo}" in t.error(*words, "--fields", "{typo}", says="leave none").stderr
    assert "a.log:2 is not checked: the log is cut off" in t.run(*words, "--fields", "{e}").stderr
    for log, says in [('{"e": "enter 1"}\n{"e": "lea\n', "a.log:2 is no JSON record"), ("enter 1\n", "no line is a"),
                      ('{\n "e": "enter 1"\n}\n', "a.log:1 is no JSON record"), ('[{"e": "enter 1"}]', "is no JSON"),
                      ('{"e": "enter 1"} {"e": "enter 0"}\n', "a.log:1 is no JSON record")]:
        t.error(*words[:2], t.file("a.log", log), "--fields", "{e}", says=says)


def check_only_an_unfinished_record_is_cut_off(t):
    words, first = ["conform", t.file("m.pml", LOCK), "a.log", "--fields", "{e}"], '{"e": "enter 1"}\n'
    for last in '{"e": "bad"}{"e": "bad"}', '{"e": "bad",}', '{"e": "}"} {':
        t.file("a.log", first + last)
        t.error(*words, says="a.log:2 is no JSON record")
    t.file("a.log", first)
    assert "b.log:1 is not checked" in t.run(*words, t.file("b.log", '{"o": {}, "e": "}'), "--merge").stderr


def check_escapes_that_are_no_text(t):
    words = ["conform", t.file("m.pml", LOCK), "a.log", "--fields", "{e}"]
    for text in r"a\u0000b", r"\udcff", r"\ud83d", r"\ud83d\ude00\ud83d", r"\\u0000":
        for event, status in (r"\u0065nter 1", 0), ("enter 1" + text, 1):
            t.file("a.log", f'{{"e": "{event}", "other": "{text}"}}')
            t.run(*words, status=status)


def check_only_may_leave_no_line_of_the_model(t):
    words = ["conform", t.file("m.pml", LOCK), t.file("a.log", "enter #7\n")]
    assert "--only also selects the model's lines" in t.run(*words, "--only", "#", status=1).stderr


def check_bind(t):
    log = "enter 0xb\nleave 0xb of 1\nenter 0xa\nsecond\nleave 0xa of 2\n"
    bind = ["--bind", "0x[a-f0-9]+"]
    assert sorted(binding(conform(t, LOCK, log, *bind)).values()) == ["0", "1"]
    assert verdict(t, LOCK, log.replace("leave 0xb", "leave 0xa"), *bind) == ("mismatch", 2)
    assert verdict(t, LOCK, log.replace("0xa", "0xb"), *bind) == ("mismatch", 3)
    pair = one(r'printf("%d %d\n", -7, -7)')
    assert verdict(t, pair, "a b\n", "--bind", "[ab]") == ("mismatch", 1)
    assert binding(conform(t, pair, "a b\n", "--bind", "a", "--bind", "b")) == {"a": "-7", "b": "-7"}
    shown = t.run("conform", t.file("m.pml", one(r'printf("a 3\na 4\n")')), t.file("a.log", "a 0xf\na 0xf\n"), *bind,
                  status=1).stdout
    assert "under the binding\n  0xf = 3\n" in shown and "model 4, log 3" in shown, shown
    words = ["conform", "m.pml", "a.log", "--bind"]
    t.error(*words, "x*", says="matches the empty text")
    t.error(*words, "[0x]", says="a.log:1: a digit or another match follows '0'")
    assert "--bind 'z' matches nothing" in t.run(*words, "z", status=1).stderr


def check_merge(t):
    model = one(r'printf("a\n"); printf("b\n"); printf("a\n"); printf("c\n")')
    assert merge(t, model, ["a\nc\n", "a\nb\n", ""], "--complete")["verdict"] == "conforms"
    result = merge(t, model, ["a\nc\nd\n", "a\nb\n"])
    assert [(line["log"], line["line"]) for line in result["next"]] == [("0.log", 3), ("1.log", None)], result
    remarks = re.findall(r"= (\d).log:(\d)", t.run("trail", "m.pml", result["trail"]).stdout)
    assert remarks == [("1", "1"), ("1", "2"), ("0", "1"), ("0", "2")], remarks
    done = t.run("conform", "m.pml", "0.log", "1.log", "--merge", "--diagnostics", "gcc", status=1)
    assert "  0.log:3: d\n  1.log has no further line\n" in done.stdout and done.stderr.startswith("0.log:3:1: "), done
    assert merge(t, model, ["b\na\n", "c\na\n"])["explained"] == 0
    assert "each log was checked alone" in t.run("conform", "m.pml", "0.log", "1.log", "-q", status=1).stderr
    assert merge(t, model, ["a\n", "b\n"], "--invariant", "x > 0")["verdict"] == "violated"
    t.error("conform", "m.pml", "0.log", "none.log", "--merge", says="none.log")


def ring_logs(rounds):
    return ["".join(f"node 0x{'abc'[node]} passes r{3 * i + node}\n" for i in range(rounds)) for node in range(3)]


@large
def check_work_is_linear_in_a_forced_order(t):
    """Each line has a new id. The states are more than may be stored, so the logs are swept in stretches."""
    options = ["--bind", "0x[abc]", "--bind", "r[0-9]+", "--max-states", "100", "--compiler", "tcc"]
    assert len(binding(merge(t, RING, ring_logs(2000), *options))) == 6003
    visited = []
    for rounds in 200, 2000:
        logs = ring_logs(rounds)
        result = merge(t, RING, [logs[0] + "node 0xa passes r0\n", *logs[1:]], *options)
        assert (result["verdict"], result["explained"]) == ("mismatch", 3 * rounds), result["message"]
        visited.append(result["visited"])
    assert visited[1] <= 11 * visited[0], visited


@large
def check_stretches_keep_the_cuts(t):
    """The paths for all values of x need more than the memory."""
    model = one(r'select (x : 0 .. 29); printf("%d\n", 5); do :: printf("a\n"); printf("b\n") :: printf("%d\n", x) od')
    options = ["--bind", "id", "--memory", t.room(8), "--max-states", "1000", "--compiler", "tcc"]
    logs = ["id\n" + "a\n" * 5000, "b\n" * 5000]
    assert merge(t, model, [logs[0], logs[1] + "21\n"], *options)["verdict"] == "conforms"
    result = merge(t, model, [logs[0], logs[1] + "21\nid\n"], *options)
    assert (result["explained"], binding(result)) == (10002, {"id": "5"}) and result["trail"], result


if __name__ == "__main__":
    sys.exit(main(globals()))
