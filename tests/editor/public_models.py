#!/usr/bin/env python3
"""The language server on the public Promela models, as they are and while they are typed and damaged.

EDITOR_SHARE=N takes every Nth model, and types and edits with that stride.
"""

import json
import os
import random
import re
import sys
from pathlib import Path
from urllib.parse import unquote

from clients import Editor, main

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))
from reference import SHARED, lack  # noqa: E402

STRIDE = int(os.environ.get("EDITOR_SHARE", 10))
SEVERITY = {"error": 1, "warning": 2, "note": 3}
QUERIES = "hover", "definition", "references", "completion", "documentSymbol", "codeLens"
# Comments, strings and directives, or else a name.
TOKEN = re.compile(
    r'/\*.*?\*/|//[^\n]*|"(?:\\.|[^"\n])*"|\'\\?.\'|^[ \t]*#(?:\\\n|[^\n])*|\b([A-Za-z_]\w*)', re.S | re.M
)
INCLUDE = re.compile(r'^[ \t]*#[ \t]*include[ \t]*"([^"]+)"', re.M)


def models(t):
    folder = Path(SHARED, "models/promela").resolve()
    if lack("models/promela"):
        t.skip(lack("models/promela"))
    texts = {
        path: path.read_bytes()
        for path in sorted(folder.rglob("*"))
        if path.suffix in (".pml", ".prom", ".promela", ".pm", ".pr", ".prm") and path.is_file()
    }
    return [(path, text.decode()) for path, text in texts.items() if text.decode(errors="ignore").encode() == text]


def check_diagnostics_equal_those_of_the_command(t):
    e, compared = Editor(t), 0
    parts = {(path.parent / name).resolve() for path, text in models(t) for name in INCLUDE.findall(text)}
    for path, text in models(t)[::STRIDE] + [m for m in models(t) if m[0] not in parts][1::STRIDE // 2 + 1]:
        t.run(
            "check", path, "--plan", "none", "--max-states", "1", "--trail", "t.trail", "--json", "r.json", status=None
        )
        expected = json.loads((t.folder / "r.json").read_text())["diagnostics"]
        e.diagnostics = {}
        e.open(path, text)
        shown = [d for ds in e.diagnostics.values() for d in ds]
        said = [
            line
            for d in shown
            for line in d["message"].split("\n") + [r["message"] for r in d.get("relatedInformation", [])]
        ]
        if path in parts and any(d["severity"] == "error" for d in expected):  # read through its includer
            errors = [d["message"] for d in shown if d["severity"] == SEVERITY["error"]]
            assert all(message.startswith("#error") for message in errors), (path, said)  # that asks for a -D
            e.close(path)
            e.settle()
            continue
        assert sorted(re.sub("^(hint|note): ", "", line) for line in said) == sorted(d["message"] for d in expected), (
            path,
            said,
            expected,
        )
        places = {(SEVERITY.get(d["severity"]), d["line"] or 1) for d in expected}
        assert all((d["severity"], d["range"]["start"]["line"] + 1) in places for d in shown), (path, shown, expected)
        e.close(path)
        e.settle()
        compared += len(expected)
    assert compared > 0
    e.end()


def text_at(location, texts):
    path = location["uri"]
    if path not in texts:
        texts[path] = re.split(
            r"\r\n|\r|\n", Path(unquote(path.removeprefix("file://"))).read_bytes().decode(errors="replace")
        )
    start, end = location["range"]["start"], location["range"]["end"]
    return (
        texts[path][start["line"]]
        .encode("utf-16-le")[2 * start["character"]:2 * end["character"]]
        .decode("utf-16-le")
    )


def check_each_use_of_a_variable_leads_to_its_declaration(t):
    """The variables are those of `cairn info`. A definition is asked for once for all references to it."""
    e, uses = Editor(t), 0
    for path, text in models(t)[::STRIDE]:
        info = t.run("info", path, "--json", "-", status=None)
        if info.returncode != 0 or len(text) > 100000:
            continue
        names = {
            re.sub(r"\[.*?\]|.*:", "", v["name"]).split(".")[0]
            for v in json.loads(info.stdout)["variables"]
            if not v.get("location")
        }
        e.open(path, text)
        text, texts, resolved = re.sub(r"\r\n?", "\n", text), {}, set()
        for m in TOKEN.finditer(text):
            if m[1] not in names or m[1] in ("processes", "claim", "for") or m[1].startswith("_"):
                continue
            line = text.count("\n", 0, m.start()) + 1
            column = len(text[text.rfind("\n", 0, m.start()) + 1:m.start()].encode("utf-16-le")) // 2
            uses += 1
            if (line, column) in resolved:
                continue
            found = e.at("definition", path, line, column)
            assert found and all(text_at(at, texts) == m[1] for at in found), (path, line, m[1], found)
            resolved |= {
                (at["range"]["start"]["line"] + 1, at["range"]["start"]["character"])
                for at in e.at("references", path, line, column, context={"includeDeclaration": True})
                if at["uri"] == e.uri(path)
            }
        e.close(path)
    assert uses > 0
    print(f"{uses} uses")
    e.end()


def resident_kib(e):
    return int(re.search(r"VmRSS:\s*(\d+)", Path(f"/proc/{e.process.pid}/status").read_text())[1])


def damaged(text, chance):
    at, other = chance.randrange(len(text) + 1), chance.randrange(len(text) + 1)
    insert = chance.choice(
        [
            text[other:other + chance.randrange(40)],
            "",
            chance.choice("{}()[]\"'#\\.@:;\n\0é😀"),
            "/*",
            "\n#if ",
            " inline ",
            " typedef ",
            " ltl ",
        ]
    )
    return text[:at] + insert + text[at + chance.choice([0, 1, 5, 50]):], at


def check_typing_and_damage_neither_end_it_nor_make_it_grow(t):
    chance, e, sizes = random.Random(1), Editor(t), []
    small = [(path, text) for path, text in models(t) if 300 < len(text) < 4000 and "#" in text]
    parts = {Path(name).name for _, text in models(t) for name in INCLUDE.findall(text)}
    for path, text in chance.sample(small, 20):
        e.open(path, "")
        versions = [(text[:n], n) for n in range(0, len(text), STRIDE)]
        for _ in range(400 // STRIDE):
            versions.append(damaged(text if chance.random() < 0.3 else versions[-1][0], chance))
        # Each keystroke in an included file parses its includer too, which may be large.
        for version, at in versions[::1 + STRIDE // 6 if path.name in parts else 1]:
            e.change(path, version)
            e.at(chance.choice(QUERIES), path, version.count("\n", 0, at) + 1, at - version.rfind("\n", 0, at) - 1)
        e.close(path)
        sizes.append(resident_kib(e))
    assert sizes[-1] <= sizes[2] + 1024, sizes
    e.end()


if __name__ == "__main__":
    sys.exit(main(globals()))
