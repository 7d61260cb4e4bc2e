#!/usr/bin/env python3
"""What goes together: the program's own page about it, and every refusal with its way out.

    combinations.py CAIRN SOURCE_ROOT

docs/reference/combinations.md is a summary of what `cairn --combinations` prints. Each rule that the command lists
comes with options that break it and with the nearest ones that do not: both are run. The values that it lists are
those that help, manual and completion know.
"""

import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__)))))
from loopback import confined  # noqa: E402

MODEL = """byte x;
process P { state a; init a; trans a -> a { effect x = (x + 1) % 5; }; }
process Q { byte y; state a; init a; trans a -> a { guard y < 3; effect y = y + 1; }; }
system async;
"""
PROMELA = "byte x; active proctype P() { do :: x = (x + 1) % 5 od }\n"
EMBEDDED = "byte x; active proctype P() { c_code { now.x = 1; } }\n"

RULE = re.compile(r"^- \d+\. \*\*(.+)\*\*: (.+)\.\n  Refused: `(.*)`\. Instead: (?:`(.+)`|no option)\.$",
                  re.MULTILINE)


def main():
    cairn, source = Path(sys.argv[1]).resolve(), Path(sys.argv[2])
    page = run(cairn, "--combinations").stdout
    failed = []

    def check(holds, says):
        if not holds:
            failed.append(says)

    summary = (source / "docs/reference/combinations.md").read_text()
    check(summary == run(sys.executable, source / "tools/combinations.py", cairn).stdout,
          "docs/reference/combinations.md is not up to date: tools/combinations.py CAIRN prints it")
    found = RULE.findall(page)
    check(summary.count("\n- (") == len(found), "the summary lacks a rule")
    check(refused_pairs(summary) == page.count(" no ("), "the summary lacks a refused pair")
    table = (source / "src/search/rules.c").read_text()
    rows = re.findall(r'^    \{"([a-z, ]+)", [a-z_]+,', table, re.MULTILINE)
    internal = {name for name in rows if re.search(r'\{"' + name + r'".*?NULL,\s+NULL,\s+(?:true|false)\},', table, re.DOTALL) and
                name not in [rule[0] for rule in found]}
    check(len(rows) >= 20 and sorted(rows) == sorted([rule[0] for rule in found] + list(internal)),
          f"rules in the table and on the page differ: {rows}")
    check(internal <= {"no method", "time", "reduction, number", "checkpoint, store"},
          f"rules without an example: {internal}")
    check("although every two" not in page, "a combination is refused that no pair explains")
    check(" no |" not in page, "a pair is refused without a reason")
    with tempfile.TemporaryDirectory() as folder:
        os.environ.update(confined(folder))
        (Path(folder) / "m.dve").write_text(MODEL)
        (Path(folder) / "m.pml").write_text(PROMELA)
        (Path(folder) / "c.pml").write_text(EMBEDDED)
        for name, sentence, refused, instead in found:
            model = "m.pml" if "--no-deadlock" in refused else "m.dve"  # where deadlocks are errors
            if "--allow-c" in refused:
                model = "c.pml"
            if "--token-bits" in refused or "--property live" in refused:
                model = source.resolve() / "models/philosophers.pnml"
            done = run(cairn, "check", *refused.split(), model, cwd=folder)
            check(done.returncode == 2 and done.stderr == f"error: {sentence}\n",
                  f"{name}: {refused}: {done.stderr}not: {sentence}")
            check(sentence.count(": ") >= 1, f"{name}: no way out")
            done = run(cairn, "check", *instead.split(), model, cwd=folder)
            check(done.returncode in (0, 3) and done.stderr == "", f"{name}: {instead}: {done.stderr}")
    values = re.findall(r"^\| `([^`]+)` \|", page, re.MULTILINE)
    check(len(values) >= 20, "no values are listed")
    manual = run(cairn, "--man").stdout.replace("\\-", "-")
    completion = run(cairn, "--completion", "bash").stdout
    for value in values:
        check(f"\n\\fB{value}\\fR: " in manual, f"the manual lacks {value}")
        word = value.split("[")[0]
        word = word if word.count(":") == 0 or word.startswith(("tnf", "sleep", "por")) else word.split(":")[0] + ":"
        check(re.search(rf"[' ]{re.escape(word)}[' ]", completion), f"the completion lacks {word}")
    for says in failed:
        print(says)
    print(f"{len(found)} rules, {len(failed)} failed")
    return 1 if failed or not found else 0


def refused_pairs(summary):
    rows = re.findall(r"^\| `(.+) \| `(.+) \| [\d, ]+ \|$", summary, re.MULTILINE)
    return sum(len(first.split(", ")) * len(second.split(", ")) for first, second in rows)


def run(*words, cwd=None):
    return subprocess.run(words, cwd=cwd, capture_output=True, text=True, timeout=300)


if __name__ == "__main__":
    sys.exit(main())
