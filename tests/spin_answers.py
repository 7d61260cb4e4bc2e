#!/usr/bin/env python3
"""Spin's answers, stored so that tests on fixed models and seeds need no Spin.

A line of spin-answers/TABLE.tsv holds the hash of a question, and the parsed answer in JSON. Other questions go to the
real Spin, or fail if it is absent or CAIRN_NO_SPIN is set. With CAIRN_RENEW_SPIN=FOLDER all questions go to Spin, and
the answers are collected in that folder. `spin_answers.py FOLDER` then replaces the tables that it has.
"""
import collections
import functools
import hashlib
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

TABLES = Path(__file__).resolve().with_name("spin-answers")
RENEWED = os.environ.get("CAIRN_RENEW_SPIN")


@functools.cache
def read(table):
    path = TABLES / f"{table}.tsv"
    return {} if RENEWED or not path.exists() else dict(line.split("\t") for line in path.read_text().splitlines())


def answer(table, ask, *question):
    """The value of ask(*question), which runs Spin. The question must hold all that the answer depends on."""
    known, key = read(table), hashlib.sha256(json.dumps(question).encode()).hexdigest()[:12]
    if key not in known:
        if (os.environ.get("CAIRN_NO_SPIN") and not RENEWED) or not shutil.which("spin"):
            sys.exit(f"FAIL: spin-answers/{table}.tsv lacks answer {key}: install Spin and run `make spin-answers`")
        known[key] = json.dumps(ask(*question), separators=(",", ":"))
        if RENEWED:
            with open(Path(RENEWED, f"{table}.tsv"), "ab", buffering=0) as file:  # one write: tests share the file
                file.write(f"{key}\t{known[key]}\n".encode())
    return json.loads(known[key])


def run(command, folder=None):
    return subprocess.run(command, cwd=folder, capture_output=True, timeout=300, text=True, errors="replace")


# ---- searches ----

Search = collections.namedtuple("Search", "states transitions errors notes")
MOST_STEPS = 2000000
# What pan may report beside its counts. It goes on after the model errors, which have Cairn's words as their names.
MISUSE = {"number of fields": "too (few|many) parameters in send|missing pars in receive|too many fields in recv",
          "cannot be polled": "error to poll rendezvous|polling rv chan"}
NOTES = {**MISUSE, "assertion": "assertion violated",
         "aborted": "max search depth too small|VECTORSZ is too small|Uerror|aborted|too many (processes|queues)|"
                    "bad queue|block in d_step|blocking sel"}


def edit(path, pattern, replacement):
    path.write_text(re.sub(pattern, replacement, path.read_text("latin-1")), "latin-1")


def run_pan(text, macros, flags, mend, most_steps):
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        (folder / "m.pml").write_text(text)
        has_complained = re.search("Error: |placed incorrectly", run("spin -a -o1 -o2 -o3 m.pml".split(), name).stdout)
        if not (folder / "pan.c").exists() or (has_complained and not mend):
            return "refused"
        for file in "pan.c", "pan.m":  # bounds the steps of the search, and those inside a d_step
            edit(folder / file, r"\n(Down|S_\w+):", rf"\g<0> {{ static long n; if (++n > {most_steps}) exit(99); }}")
        if mend:  # pan undoes a set_priority of a process that is gone, though it saved nothing, and spoils another
            edit(folder / "pan.c", r"no such process \(set_priority\).*\n\t#endif\n(?=\t\treturn 1;)",
                 r"\g<0>if (!TstOnly) (trpt+1)->o_priority = -1;\n")
            edit(folder / "pan.b", re.escape("((P0 *)pptr((trpt->o_priority >> 8)))->_priority"),
                 r"if (trpt->o_priority >= 0) \g<0>")
        compiler = "tcc" if shutil.which("tcc") else "cc"  # tcc takes a twentieth of the time
        if run([compiler, "-w", "-DNOREDUCE", *macros.split(), "-o", "pan", "pan.c"], folder).returncode != 0:
            return "not compiled"
        done = run(["./pan", "-n", "-w18", *flags.split()], folder)
        said = done.stdout + done.stderr
        if "non-determinism in event" in said:
            return "ambiguous trace"
        found = re.search(r"depth reached (\d+), errors: (\d+).*?(\d+) states, stored.*?(\d+) transitions", said, re.S)
        if not found:
            return "too large" if done.returncode == 99 else "no counts"
        depth, errors, states, transitions = map(int, found.groups())
        notes = [note for note, pattern in NOTES.items() if re.search(pattern, said)]
        notes += sorted(set(re.findall(r"(?m)^value \d+$", said)))  # printed by the model, under -DPRINTF
        if depth >= int(re.search(r"-m(\d+)", flags)[1]) - 1:
            notes.append("too deep")
        if re.search(r"pan:\d+: acceptance cycle", said) and "\n-1:" not in "\n" + (folder / "m.pml.trail").read_text():
            notes.append("no cycle in the trail")
        return states, transitions, errors, *notes


def search(table, text, macros, flags, mend=True):
    """pan's unreduced Search, or a string that says why there is none. The flags must include -m.

    With `mend`, pan's priorities are corrected, and it runs even if Spin complained while writing it.
    """
    found = answer(table, run_pan, text, macros, flags, mend, MOST_STEPS)
    return found if isinstance(found, str) else Search(*found[:3], found[3:])


# ---- formulas ----

def claim_text(states):
    """A state has labels and edges. An edge is a guard, alone or with a target; the target "" ends the claim."""
    def option(guard, target=None):
        if target == "":
            return f":: atomic {{ {guard} -> assert(!{guard}) }}\n"
        return f":: {guard} -> goto {target}\n" if target else f":: {guard}\n"

    return "never {\n" + "".join("".join(label + ":\n" for label in labels.split()) + (
        "do\n" + "".join(option(*edge) for edge in edges) + "od;\n" if edges else "skip\n")
        for labels, *edges in states) + "}\n"


def translate(formula):
    text, states = re.sub(r"/\*.*\*/", "", run(["spin", "-f", formula]).stdout), []
    for labels, body in re.findall(r"((?:\w+:\n)+)((?:\t.*\n)+)", text):
        options = re.findall(r":: (?:atomic \{ )?(.*?)( -> (?:goto (\w+)|assert.*))?\n", body)
        states.append([" ".join(re.findall(r"\w+", labels)),
                       *([guard, target] if arrow else [guard] for guard, arrow, target in options)])
    assert claim_text(states).split() == text.split(), f"the claim of {formula} has an unknown form: {text}"
    return states


def never_claim(formula):
    """The claim of `spin -f`, written from its stored automaton."""
    return claim_text(answer("automata", translate, formula))


if __name__ == "__main__":
    for collected in sorted(Path(sys.argv[1]).glob("*.tsv")) or sys.exit("no test has asked Spin"):
        lines = sorted(set(collected.read_text().splitlines(keepends=True)))
        assert len({line.split("\t")[0] for line in lines}) == len(lines), f"{collected}: a question has two answers"
        (TABLES / collected.name).write_text("".join(lines))
        print(f"{collected.name}: {len(lines)} answers")
