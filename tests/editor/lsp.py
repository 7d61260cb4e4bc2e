#!/usr/bin/env python3
"""`cairn lsp`: the protocol, diagnostics, navigation and checks."""

import json
import os
import re
import sys
from pathlib import Path

from clients import Editor, frame, large, main

ERROR, WARNING, INFORMATION, HINT = 1, 2, 3, 4
HEADER = """#define N 3
#define TWICE (2 * N)
mtype = { req, ack };
typedef Pair { byte key; short value[N] };
typedef Other { bit key };
"""
MODEL = """#include "defs.h"
#define BUMP(v) v = v + step
#define DECLARE byte hidden_one
Pair pair[2]; Other other;
chan c = [2] of { mtype, byte };
byte step = 1;
inline push(p) {
  c!req, p.key + mine
}
active proctype P() {
  byte mine, step;
  DECLARE;
  BUMP(mine);
again:
  push(pair[other.key]);
  hidden_one = TWICE;
  goto again
}
active proctype Q() {
  unsigned mine : 3;
again:
  push(pair[0]); step++
}
ltl safe { [] (P[0]:mine < N || Q@again) }
"""
COUNTER = """byte x;
active proctype P() {
  do
  :: x < 3 -> x++
  :: x > 7 -> x = 0
  :: x == 3 -> assert(x < LIMIT)
  od
}
ltl idle { [] (x > 5 -> <> (x == 0)) }
ltl { [] <> (x == 0) }
ltl { [] (x < 4) }
"""
ENDLESS = """int a = 1, b;
active proctype P() { do :: a = a * 69069 + b :: b = b * 1664525 + a + 1 :: assert(a != 7 || b != 7) od }
"""
NESTED = {"textDocument": {"documentSymbol": {"hierarchicalDocumentSymbolSupport": True}}}


def opened(t, text=MODEL, capabilities=None):
    t.file("defs.h", HEADER)
    e = Editor(t, capabilities)
    e.open("m.pml", text)
    return e


def place(text, line, word, nth=0):
    return line, [m.start() for m in re.finditer(rf"\b{word}\b", text.split("\n")[line - 1])][nth]


def lines(locations):
    return sorted((os.path.basename(at["uri"]), at["range"]["start"]["line"] + 1) for at in locations)


# ---- the protocol ----


def check_the_life_cycle(t):
    e = Editor(t, False)
    assert e.response(e.begin("textDocument/hover"))["error"]["code"] == -32002
    assert e.ask("initialize", capabilities={})["capabilities"]["textDocumentSync"]["change"] == 1
    assert e.response(e.begin("initialize"))["error"]["code"] == -32600
    assert e.response(e.begin("textDocument/rename"))["error"]["code"] == -32601
    assert (
        e.response(e.begin("textDocument/hover", textDocument={"uri": "file:///none.pml"}))["error"]["code"] == -32602
    )
    assert e.ask("shutdown") is None
    assert e.response(e.begin("textDocument/hover"))["error"]["code"] == -32600
    e.tell("exit")
    assert e.process.wait() == 0
    e = Editor(t)
    e.tell("exit")
    assert e.process.wait() == 1
    assert t.run("lsp", give="", status=1).stdout == ""


def check_messages_may_arrive_in_any_pieces(t):
    e = Editor(t)
    body = b'{"jsonrpc":"2.0","id":"\xc3\xa9","method":"x"}'
    whole = b"content-type: application/vscode-jsonrpc; charset=utf-8\r\ncontent-length:%d\r\n\r\n%s" % (
        len(body),
        body,
    )
    for byte in whole:
        e.write(bytes([byte]))
    e.write(whole * 2)
    assert [e.read()["id"] for _ in range(3)] == ["é"] * 3
    e.end()


def check_a_bad_message_gets_an_error_and_the_next_one_an_answer(t):
    e = opened(t)
    big = 65 << 20
    for bad, code, says in (
        (b"Content-Length: 3\r\n\r\n{]}", -32700, "not JSON"),
        (b"Content-Length: 0\r\n\r\n", -32700, "not JSON"),
        (b"Content-Length: 3\r\n\r\n\"\xff\"", -32700, "not JSON"),
        (b"Content-Length: 9000\r\n\r\n" + b"[" * 9000, -32700, "not JSON"),
        (b"Length: 2\r\n\r\n{}", -32700, "Content-Length"),
        (b"Content-Length: -2\r\n\r\n{}", -32700, "Content-Length"),
        (b"x" * 20000, -32700, "Content-Length"),
        (b"Content-Length: %d\r\n\r\n" % big + b" " * big, -32700, "64 MiB"),
        (frame([]), -32600, "no request"),
        (frame({"id": {}, "method": "x"}), -32600, "no request"),
    ):
        e.write(bad)
        error = e.response(None)["error"]
        assert error["code"] == code and says in error["message"], (bad[:40], error)
        assert e.at("hover", "m.pml", 6, 6)
    for params in ({}, {"textDocument": 1}, {"textDocument": {"uri": e.uri("m.pml")}, "contentChanges": [1]}):
        for method in "didOpen", "didChange":
            e.tell("textDocument/" + method, **params)
    assert e.at("hover", "m.pml", -5, 2**40) is None and e.at("hover", "m.pml", 6, 6)
    e.end()


def check_positions_count_utf16_units_with_any_line_end(t):
    e = Editor(t)
    for end in "\n", "\r\n", "\r":
        text = f"/* é😀 */ byte x;{end}init {{ /* 😀😀 */ x = y }}{end}"
        e.open("m.pml", text)
        assert e.diagnostics[e.uri("m.pml")][0]["range"] == {
            "start": {"line": 1, "character": 22},
            "end": {"line": 1, "character": 23},
        }
        assert e.at("definition", "m.pml", 2, 18)[0]["range"]["start"] == {"line": 0, "character": 15}
    e.end()


def check_uris_with_spaces_and_accents(t):
    (t.folder / "été 100%").mkdir()
    t.file("été 100%/a b#.h", "byte x = oops;\n")
    e = Editor(t)
    e.open("été 100%/m.pml", '#include "../été 100%/a b#.h"\ninit { x++ }\n')
    assert e.shown("été 100%/a b#.h") == [(1, ERROR, "undeclared name 'oops'")]
    assert e.open("été 100%/a b#.h", "byte x;\n") == [] == e.shown("été 100%/m.pml")
    assert e.at("definition", "été 100%/m.pml", 2, 7)[0]["uri"] == e.uri("été 100%/a b#.h")
    e.tell(
        "textDocument/didOpen", textDocument={"uri": "untitled:1", "languageId": "dve", "version": 1, "text": "byte;"}
    )
    e.settle()
    assert e.diagnostics["untitled:1"][0]["severity"] == ERROR
    e.end()


# ---- diagnostics ----


def check_diagnostics_follow_the_unsaved_text(t):
    t.file("m.pml", "init { skip }\n")
    e = Editor(t)
    assert e.open("m.pml", "byte count;\ninit { cuont++ }\n") == [
        (2, ERROR, "undeclared name 'cuont'\nhint: did you mean 'count'?")
    ]
    assert e.change("m.pml", "byte x;\nbyte x;\ninit { skip }\n")[0][:2] == (2, ERROR)
    assert e.diagnostics[e.uri("m.pml")][0]["relatedInformation"][0]["location"]["range"]["start"]["line"] == 0
    assert e.change("m.pml", "init { skip }\n") == []
    assert e.open("m.dve", "process P { state a; init b; }\nsystem async;\n")[0][:2] == (1, ERROR)
    e.close("m.dve")
    assert e.shown("m.dve") == []
    e.end()


def check_an_included_file_is_read_as_part_of_its_model(t):
    t.file("part.h", "inline f() { x++ }\n")
    e = Editor(t)
    assert e.open("m.pml", 'byte x;\n#include "part.h"\ninit { f() }\n') == []
    assert e.open("part.h", "inline f() { x++ }\n") == []
    assert lines(e.at("definition", "part.h", 1, 13)) == [("m.pml", 1)]
    assert e.change("part.h", "inline g() { x++ }\n") == [] and e.shown("m.pml")[0][:2] == (3, ERROR)
    e.close("part.h")
    assert e.shown("m.pml") == []
    e.end()


def check_the_model_of_an_included_file_is_found_on_disk(t):
    for folder in "lib", "models":
        (t.folder / folder).mkdir()
    part, model = "inline f() { x++ }\nproctype P() { f() }\n", 'byte x;\n#include "../lib/all.h"\ninit { run P() }\n'
    t.file("lib/part.h", part)
    t.file("lib/a.pml", "init { nothing } // part.h\n")
    t.file("lib/all.h", '#include "part.h"\n')
    t.file("models/m.pml", model)
    e = Editor(t)
    assert e.open("lib/part.h", part) == e.shown("lib/a.pml") == e.shown("lib/all.h") == []
    assert lines(e.at("definition", "lib/part.h", 1, 13)) == [("m.pml", 1)]
    assert "'y'" in e.change("lib/part.h", part.replace("x", "y"))[0][2]
    assert e.change("lib/part.h", part) == e.open("models/m.pml", model) == []
    e.close("models/m.pml")
    assert e.shown("lib/part.h") == [] and e.check("lib/part.h") == "verified"
    (t.folder / "models/m.pml").unlink()
    e.tell("workspace/didChangeWatchedFiles")
    assert "'x'" in e.shown("lib/part.h")[0][2]
    e.close("lib/part.h")
    assert e.shown("lib/part.h") == []
    e.end()


def check_the_outermost_includer_without_errors_is_the_model(t):
    part = "proctype P() { x++ }\n"
    t.file("part.h", part)
    t.file("a.h", '#include "part.h"\n')
    t.file("b.h", 'byte x;\n#include "part.h"\n')
    t.file("m.pml", '#include "b.h"\ninit { run P(); assert(x == 0) }\n')
    e = Editor(t)
    assert e.open("part.h", part) == [] and e.check("part.h") == "violated"
    e.end()


def check_an_inactive_include_causes_no_errors(t):
    model = 'byte x;\ninit { x++ }\n#ifdef F\nltl f {\n#include "f.pml"\n}\n#endif\n'
    t.file("m.pml", model)
    t.file("f.pml", "[] y\n")
    e = Editor(t)
    (note,) = e.open("f.pml", "[] y\n")
    assert note[1] != ERROR and "not reached" in note[2], note
    assert e.open("m.pml", model) == [] and e.shown("f.pml") == [note]
    e.change("m.pml", "#define F\n" + model)
    assert "'y'" in e.shown("f.pml")[0][2]
    e.end()


def check_a_library_needs_no_process(t):
    t.file("lib.pml", "byte x;\n")
    t.file("m.pml", '#include "lib.pml"\ninit { x++ }\n')
    e = Editor(t)
    assert e.open("lib.pml", "byte x;\n") == []
    e.end()


def check_kinds_are_those_that_the_client_knows(t):
    kinds = {"valueSet": list(range(1, 26))}
    modern = {"documentSymbol": {"symbolKind": kinds}, "completion": {"completionItemKind": kinds}}
    for capabilities in {}, modern:
        e = Editor(t, {"textDocument": capabilities})
        e.open("m.pml", "#define N 1\nmtype = { a }; typedef T { bit b }\ninit { l: skip }\n")
        for method in modern:
            assert any(s["kind"] > 18 for s in e.at(method, "m.pml", 3, 6)) == bool(capabilities), method
        e.end()


def check_settings(t):
    e = Editor(t, defines=["N=2"])
    assert e.open("m.pml", "byte a[N];\ninit { skip }\n") == []
    assert (
        "#define N 2" in e.at("hover", "m.pml", 1, 7)["contents"]["value"] and e.at("definition", "m.pml", 1, 7) == []
    )
    for settings, says in (
        ({}, "undeclared name 'N'"),
        ({"arguments": ["--oops"]}, "in the settings"),
        ({"defines": "N=2"}, "in the settings"),
        ({"arguments": ["other.pml"]}, "one model"),
    ):
        e.tell("workspace/didChangeConfiguration", settings={"cairn": settings})
        assert says in e.shown("m.pml")[0][2], settings
    e.end()


def check_weak_memory_in_the_settings(t):
    text = "byte data; bit flag;\nactive proctype W() { data = 7; flag = 1 }\n" \
           "active proctype R() { flag; assert(data == 7) }\n"
    for model, verdict in (("tso", "verified"), ("pso", "violated")):
        e = Editor(t, arguments=["--memory-model", model])
        assert e.open("m.pml", text) == [] and e.check("m.pml") == verdict
        assert "cannot treat _last" in e.open("last.pml", text.replace("flag;\n", "flag;\ninit { _last }\n"))[0][2]
        e.end()


def check_editing_runs_no_c_and_writes_nothing(t):
    t.file("cc", '#!/bin/sh\ntouch "$0.ran"\n')
    os.chmod(t.folder / "cc", 0o755)
    t.environment["CC"] = str(t.folder / "cc")
    text = (
        'c_decl {\n\\#include <stdio.h>\n}\n'
        'c_code { __attribute__((constructor)) void f(void) { fopen("ran", "w"); } }\n'
        'init { c_code { f(); } }\n'
    )
    for arguments, expected in (
        ([], ["embedded C is run only with --allow-c"]),
        (["--allow-c", "--disk-folder", ".", "--json", "r.json"], []),
    ):
        e = Editor(t, arguments=arguments)
        assert [message.split("\n")[0] for _, _, message in e.open("m.pml", text)] == expected, e.shown("m.pml")
        assert e.open("m.c", "int main(void) { return 0; }\n")[0][1] == ERROR
        for method in "hover", "completion", "documentSymbol", "codeLens":
            e.at(method, "m.pml", 5, 1)
        e.end()
    assert t.files() == ["cc"] and not [path for path in (t.folder / "cache").rglob("*") if path.is_file()]


@large
def check_a_model_beyond_the_limits_does_not_end_the_server(t):
    os.mkfifo(t.folder / "pipe")
    e = Editor(t)
    bomb = "#define A0 1 +\n" + "".join(f"#define A{i + 1} A{i} A{i}\n" for i in range(40)) + "byte x = A40 1;\n"
    for text in (
        bomb,
        "init { " + "(" * 50000 + " }",
        '#include "pipe"\n',
        '#include "/dev/stdin"\nbyte;',
        '#include "m.pml"\n',
    ):
        t.file("m.pml", "")
        assert e.open("m.pml", text), text[:40]
        if "pipe" not in text:
            e.at("documentSymbol", "m.pml")
    assert e.change("m.pml", "init { skip }") == []
    e.end()


# ---- navigation ----

DEFINITIONS = [  # line, word, its occurrence there: the files and lines of its declarations
    (4, "Pair", 0, [("defs.h", 4)]),
    (8, "req", 0, [("defs.h", 3)]),
    (8, "key", 0, [("defs.h", 4)]),
    (15, "key", 0, [("defs.h", 5)]),
    (8, "p", 0, [("m.pml", 7)]),
    (8, "mine", 0, [("m.pml", 11), ("m.pml", 20)]),
    (2, "v", 1, [("m.pml", 2)]),
    (2, "step", 0, [("m.pml", 11)]),
    (13, "BUMP", 0, [("m.pml", 2)]),
    (13, "mine", 0, [("m.pml", 11)]),
    (15, "push", 0, [("m.pml", 7)]),
    (15, "pair", 0, [("m.pml", 4)]),
    (16, "hidden_one", 0, [("m.pml", 3)]),
    (16, "TWICE", 0, [("defs.h", 2)]),
    (17, "again", 0, [("m.pml", 14)]),
    (22, "step", 0, [("m.pml", 6)]),
    (24, "mine", 0, [("m.pml", 11)]),
    (24, "again", 0, [("m.pml", 21)]),
    (24, "Q", 0, [("m.pml", 19)]),
]


def check_definitions_through_macros_inlines_structures_and_includes(t):
    e = opened(t)
    assert ["'step' hides the global" in str(d) for d in e.shown("m.pml") if d[1] == ERROR] == [True]
    for line, word, nth, expected in DEFINITIONS:
        assert lines(e.at("definition", "m.pml", *place(MODEL, line, word, nth))) == expected, (line, word)
    assert e.at("definition", "m.pml", 17, 3) == []
    e.end()


FORMS = """byte seen[2][3];
let any_of(i) = exists (k : 0 .. 2) { seen[i][k] };
initially { each (k : 0 .. 1) { seen[k][0] = 1 } }
active proctype P() {
  do :: any (k : 0 .. 1) any_of(k) -> seen[k][1] = 1 od
}
"""


def check_lets_and_binders(t):
    e = opened(t, FORMS)
    assert e.shown("m.pml") == []
    for line, word, nth, expected in [(5, "any_of", 0, 2), (5, "k", 2, 5), (3, "k", 1, 3), (2, "k", 1, 2),
                                      (2, "i", 1, 2)]:
        assert lines(e.at("definition", "m.pml", *place(FORMS, line, word, nth))) == [("m.pml", expected)], (line, word)
    for word, expected in ("any_of", "let any_of(i) = exists (k : 0 .. 2) { seen[i][k] }"), ("seen", "byte seen[2][3]"):
        assert e.at("hover", "m.pml", *place(FORMS, 5, word))["contents"]["value"].startswith(expected), word
    e.end()


def check_navigation_survives_syntax_errors(t):
    e = opened(t)
    for line, junk in (
        (9, " if"),
        (12, " do ::"),
        (12, " x = (;"),
        (18, " }"),
        (18, " /*"),
        (18, ' "'),
        (18, " BUMP(1, 2)"),
        (18, " proctype"),
        (18, " typedef T {"),
        (9, " inline f( {"),
    ):
        rows = MODEL.split("\n")
        rows[line - 1] += junk
        assert ERROR in [severity for _, severity, _ in e.change("m.pml", "\n".join(rows))], junk
        for line, word, nth, expected in DEFINITIONS[-4:] + DEFINITIONS[:2]:
            assert lines(e.at("definition", "m.pml", *place(MODEL, line, word, nth))) == expected, (junk, line, word)
    e.change("m.pml", MODEL.replace("#define BUMP(v) v = v + step", '#include "no'))
    assert lines(e.at("definition", "m.pml", *place(MODEL, 22, "step"))) == [("m.pml", 6)]
    e.end()


def check_references(t):
    e = opened(t)
    for line, word, declared, expected in (
        (6, "step", True, [6, 22]),
        (6, "step", False, [22]),
        (11, "mine", False, [8, 13, 24]),
        (7, "push", False, [15, 22]),
    ):
        found = e.at("references", "m.pml", *place(MODEL, line, word), context={"includeDeclaration": declared})
        assert lines(found) == [("m.pml", n) for n in expected], word
    found = e.at("references", "m.pml", *place(MODEL, 24, "N"), context={"includeDeclaration": True})
    assert lines(found) == [("defs.h", 1), ("defs.h", 2), ("defs.h", 4), ("m.pml", 24)]
    e.end()


def check_hover(t):
    e = opened(t)
    for line, word, expected in (
        (22, "step", "byte step  // global, from 0 to 255"),
        (16, "TWICE", "#define TWICE (2 * N)  // = 6"),
        (20, "mine", "unsigned mine : 3  // a local of Q, from 0 to 7"),
        (8, "req", "mtype req  // the value 2"),
        (8, "c", "chan c = [2] of { mtype, byte }  // global"),
        (15, "push", "inline push(p)"),
        (24, "N", "#define N 3"),
        (15, "pair", "Pair pair[2]  // global"),
        (24, "P", "active proctype P()"),
    ):
        assert e.at("hover", "m.pml", *place(MODEL, line, word))["contents"] == {
            "kind": "plaintext",
            "value": expected,
        }, word
    e.end()


def check_outline(t):
    e = opened(t, capabilities=NESTED)
    outline = {s["name"]: [child["name"] for child in s["children"]] for s in e.at("documentSymbol", "m.pml")}
    assert outline == {
        "BUMP": [],
        "DECLARE": [],
        "hidden_one": [],
        "pair": [],
        "other": [],
        "c": [],
        "step": [],
        "push": [],
        "P": ["mine", "step", "again"],
        "Q": ["mine", "again"],
        "safe": [],
    }, outline
    e.end()
    e = opened(t)
    assert ("again", "Q") in [(s["name"], s.get("containerName")) for s in e.at("documentSymbol", "m.pml")]
    e.end()


def check_completion(t):
    e = opened(t)

    def offered(typed, **more):
        e.change("m.pml", MODEL.replace("step++\n", "step++; " + typed + "\n"))
        return {item["label"] for item in e.at("completion", "m.pml", 22, 25 + len(typed), **more)}

    assert offered("pair[other.key].") == offered("pair[0].va") == {"key", "value"} and offered("other.") == {"key"}
    assert offered("goto ") == offered("P@") == {"again"} and offered("P[0]:") == {"mine", "step", "hidden_one"}
    words = offered("mi")
    assert {"mine", "step", "push", "TWICE", "req", "atomic"} <= words and not {
        "hidden_one",
        "key",
        "again",
        "p",
        "safe",
    } & words
    assert offered("if ::", context={"triggerKind": 2, "triggerCharacter": ":"}) == set()
    e.end()


# ---- checks ----


def check_lenses_check_and_put_the_results_at_their_lines(t):
    e = Editor(t, defines=["LIMIT=3"], showsTrails=True)
    e.open("m.pml", COUNTER)
    lenses = e.at("codeLens", "m.pml")
    assert [(x["range"]["start"]["line"] + 1, x["command"]["arguments"][1:]) for x in lenses] == [
        (1, []),
        (9, ["idle"]),
        (10, ["ltl_0"]),
        (11, ["ltl_1"]),
    ]
    assert e.check("m.pml") == "violated"
    assert e.shown("m.pml")[0][:2] == (6, ERROR) and "assertion: x < LIMIT (m.pml:6)" in e.shown("m.pml")[0][2].replace(
        "< 3", "< LIMIT"
    )
    debug = [x for x in e.at("codeLens", "m.pml") if x["command"]["command"] == "cairn.debug"][0]
    assert debug["range"]["start"]["line"] == 5 and debug["command"]["arguments"] == [
        e.uri("m.pml"),
        str(t.folder / "m.trail"),
    ]
    t.file("m.pml", COUNTER)
    assert t.run("trail", "m.pml", "m.trail").stderr == ""
    assert e.change("m.pml", COUNTER.replace("LIMIT", "LIMIT + 1")) == [] and len(e.at("codeLens", "m.pml")) == 4
    assert e.check("m.pml") == "violated"
    assert [d[:2] for d in e.shown("m.pml")][:5] == [
        (10, ERROR),
        (1, INFORMATION),
        (9, INFORMATION),
        (11, INFORMATION),
        (9, WARNING),
    ], e.shown("m.pml")
    assert e.check("m.pml", "ltl_1") == "verified" and (11, INFORMATION) in [d[:2] for d in e.shown("m.pml")]
    e.change("m.pml", COUNTER.split("ltl")[0].replace("LIMIT", "LIMIT + 1"))
    assert e.check("m.pml") == "verified" and (5, HINT, "unreached: x = 0") in e.shown("m.pml")
    e.change("m.pml", "byte x = LIMIT;\nactive proctype P() {\n  x == 0\n}\n")
    assert e.check("m.pml") == "violated" and e.shown("m.pml")[0][:2] == (3, ERROR)
    e.change("m.pml", "byte x = LIMIT +;")
    assert e.check("m.pml") == "rejected"
    e.end()


def check_the_leading_violation_comes_first_with_its_cause(t):
    e = Editor(t, defines=["BUG"], showsTrails=True)
    e.open("m.pml", Path(t.source, "tests/faults/inputs/chain-polling-master.pml").read_text())
    assert e.ask("workspace/executeCommand", command="cairn.check", arguments=[e.uri("m.pml")]) == {
        "verdict": "violated", "model": e.uri("m.pml"), "trail": str(t.folder / "m.safety.trail")}
    shown = e.shown("m.pml")
    assert shown[0][:2] == (44, ERROR) and shown[0][2].split("\n")[1] == "  where v = 2, applied[2] = 0", shown
    starved = [d[2] for d in shown if d[0] == 103][0]
    assert starved.endswith("; weak fairness to all processes excludes this run"), shown
    debug = [x for x in e.at("codeLens", "m.pml") if x["command"]["command"] == "cairn.debug"][0]
    assert debug["range"]["start"]["line"] == 43 and debug["command"]["arguments"][1].endswith("m.safety.trail")
    assert "inbox[_pid]?update, v (m.pml:41)" in shown[0][2], shown
    e.end()

    e = Editor(t)
    e.open("m.pml", "byte x;\ninit { x = 1; assert(x == 0) }\nltl a { <> (x == 2) }\n")
    assert e.check("m.pml") == "violated"
    assert e.shown("m.pml")[1][:2] == (3, WARNING)
    assert e.shown("m.pml")[1][2].startswith("ltl a undecided: its search ended at this error: assertion")

    e.change("m.pml", "byte x;\nltl a { <> (x == 2) }\nltl b { [] (x == 0) }\ninit { x = 1 }\n")
    assert e.check("m.pml") == "violated" and [d[0] for d in e.shown("m.pml")][:3] == [3, 1, 2]
    e.end()


def check_a_deadlock_is_shown_at_the_process_in_the_middle_of_its_work(t):
    e = Editor(t)
    e.open("m.pml", "chan c = [1] of { byte }; byte x;\nactive [2] proctype Server() { end: do :: c?_ od }\n"
                    "active proctype Poller() { do :: x == 1 od }\nactive proctype Client() { x = 2; x == 3 }\n")
    assert e.check("m.pml") == "violated"
    line, severity, message = e.shown("m.pml")[0]
    assert (line, severity) == (4, ERROR) and message.split("\n") == [
        "violated: invalid end state after 1 step (deadlock)",
        "  Client[3] waits at m.pml:4: x == 3 is false: x is 2",
        "  Poller[2] waits at m.pml:3: x == 1 is false: x is 2",
        "  Server[0] and Server[1] wait at a valid end"], message
    e.end()


def check_a_check_shows_progress_and_can_be_cancelled(t):
    e = Editor(t, {"window": {"workDoneProgress": True}}, arguments=["--engine", "explicit"])
    e.open("m.pml", ENDLESS)
    for by_token in True, False:
        request = e.begin("workspace/executeCommand", command="cairn.check", arguments=[e.uri("m.pml")])
        create = e.wait(lambda m: m.get("method") == "window/workDoneProgress/create")
        e.write(frame({"jsonrpc": "2.0", "id": create["id"], "result": None}))
        progress = [e.wait(lambda m: m.get("method") == "$/progress")["params"] for _ in range(2)]
        assert progress[0]["token"] == create["params"]["token"] and progress[0]["value"]["cancellable"]
        assert re.fullmatch(r"[\d,]+ states", progress[1]["value"]["message"])
        assert e.at("hover", "m.pml", 1, 4)
        assert (
            "is running"
            in e.response(e.begin("workspace/executeCommand", command="cairn.check", arguments=[e.uri("m.pml")]))[
                "error"
            ]["message"]
        )
        if by_token:
            e.tell("window/workDoneProgress/cancel", token=create["params"]["token"])
            assert e.response(request)["result"] == {"verdict": "inconclusive", "model": e.uri("m.pml"), "trail": None}
        else:
            e.tell("$/cancelRequest", id=request)
            assert e.response(request)["error"]["code"] == -32800
        e.wait(lambda m: m.get("method") == "$/progress" and m["params"]["value"]["kind"] == "end")
        shown = e.shown("m.pml")
        assert shown[0][1] == WARNING and any(
            line == 1 and message.startswith("profile: a has") for line, _, message in shown
        ), shown
        e.unread = []
    e.end()


def check_a_verdict_goes_when_an_included_file_changes(t):
    t.file("d.h", "#define N 2\n")
    e = Editor(t)
    e.open("m.pml", '#include "d.h"\ninit { assert(N == 1) }\n')
    e.open("d.h", "#define N 1\n")
    assert e.check("m.pml") == "verified" and e.shown("m.pml")
    e.close("d.h")
    assert e.shown("m.pml") == [] and e.check("m.pml") == "violated"
    e.tell("workspace/didChangeWatchedFiles", changes=[])
    assert e.shown("m.pml")
    t.file("d.h", "#define N 1\n")
    e.tell("workspace/didChangeWatchedFiles", changes=[])
    assert e.shown("m.pml") == []
    e.end()


def check_an_assertion_that_fails_under_a_formula_is_shown(t):
    e = Editor(t, showsTrails=True)
    e.open("m.pml", "byte x;\ninit { x = 1;\n  assert(x == 0) }\nltl a { [] (x < 2) }\n")
    assert e.check("m.pml", "a") == "violated" and (3, ERROR) in [d[:2] for d in e.shown("m.pml")]
    assert "cairn.debug" in [lens["command"]["command"] for lens in e.at("codeLens", "m.pml")]
    e.end()


def check_half_a_character_and_a_redefined_macro(t):
    e = Editor(t)
    e.open("m.pml", "")
    text = "#define N 1\n#undef N\n#define N 2\ninit { /* \ud83d \ud83d\ude00 \\ud83d */ N; y }\n"
    params = {"textDocument": {"uri": e.uri("m.pml")}, "contentChanges": [{"text": text}]}
    body = json.dumps({"method": "textDocument/didChange", "params": params}).encode()
    e.write(b"Content-Length: %d\r\n\r\n%s" % (len(body), body))
    assert e.shown("m.pml")[0][:2] == (4, ERROR)
    assert lines(e.at("definition", "m.pml", 4, 25)) == [("m.pml", 3)]
    e.end()


def check_a_verdict_on_an_earlier_text_is_not_put_at_lines(t):
    e = Editor(t)
    e.open("m.pml", "init { skip }\n")
    e.write(
        frame(
            {
                "jsonrpc": "2.0",
                "id": "c",
                "method": "workspace/executeCommand",
                "params": {"command": "cairn.check", "arguments": [e.uri("m.pml")]},
            }
        )
        + frame(
            {
                "jsonrpc": "2.0",
                "method": "textDocument/didChange",
                "params": {
                    "textDocument": {"uri": e.uri("m.pml"), "version": 2},
                    "contentChanges": [{"text": "init { assert(false) }\n"}],
                },
            }
        )
    )
    e.response("c")
    assert (
        e.shown("m.pml") == []
        and "has changed since" in e.wait(lambda m: m.get("method") == "window/showMessage")["params"]["message"]
    )
    e.end()


def check_a_check_keeps_other_counterexamples(t):
    text = "byte x;\ninit { x = N }\nltl a { [] (x == 0) }\nltl b { [] (x < 2) }\n"
    t.run("check", t.file("m.pml", text), "-D", "N=5", "--claim", "a", status=1)
    kept = (t.folder / "m.trail").read_text()
    e = Editor(t, defines=["N=2"])
    e.open("m.pml", text)
    for claim, name in ("a", "m-2.trail"), ("b", "m-3.trail"), ("a", "m-2.trail"):
        answer = e.ask("workspace/executeCommand", command="cairn.check", arguments=[e.uri("m.pml"), claim])
        assert answer["trail"] == str(t.folder / name), answer
    e.end()
    assert (t.folder / "m.trail").read_text() == kept


if __name__ == "__main__":
    sys.exit(main(globals()))
