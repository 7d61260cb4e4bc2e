"""What the tests of weak memory have in common: running Cairn, and the main program of those with seeds."""
import argparse
import json
import os
import shlex
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

from programs import BLOCKS, CHOICES, loads, stores, walk

sys.path.append(str(Path(__file__).resolve().parents[1]))
from sample import conclude  # noqa: E402

MODELS = ("tso", "pso", "ra")
STATUS = {"verified": 0, "violated": 1, "inconclusive": 3}


class Failure(Exception):
    pass


class Check:
    """One run of `cairn check`."""

    def __init__(self, cairn, text, options):
        self.text, self.options = text, options
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "m.pml").write_text(text, encoding="utf-8")
            try:
                done = subprocess.run([cairn, "check", "m.pml", "--json", "-", *options], cwd=folder, text=True,
                                      stdin=subprocess.DEVNULL, capture_output=True, timeout=200, check=False)
            except subprocess.TimeoutExpired:
                self.fail("it hangs")
        # The audit would repair the verdict of a wrong reduction.
        if (done.returncode not in STATUS.values() or not done.stdout or "internal error" in done.stderr
                or "the audit has found" in done.stderr):
            self.fail(f"status {done.returncode}: {done.stderr}")
        self.answer = json.loads(done.stdout)
        if STATUS[self.answer["verdict"]] != done.returncode:
            self.fail(f"{self.answer['verdict']} with status {done.returncode}")
        if "--memory-model" in options and not self.answer.get("memory_model"):
            self.fail("the report does not name the memory model")

    def fail(self, what):
        raise Failure(f"{what}\n/* cairn check m.pml {shlex.join(self.options)} */\n{self.text}")

    def expect(self, *verdicts, claim=None):
        """Of the whole check, or of one element of "claims"."""
        found = claim or self.answer
        if found["verdict"] not in verdicts:
            what = claim["name"] or "safety" if claim else "the model"
            reason = found.get("message") or (self.answer.get("error") or {}).get("message")
            self.fail(f"{what} is {found['verdict']} ({reason}), but must be {' or '.join(verdicts)}")


def drive(test, required):
    """test(cairn, model, seed) returns notes, which are counted. `required` has pairs of a note and a sample size: a
    sample of at least that size fails if no program has the note. Memory models may follow, if it is only for those."""
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn", type=os.path.abspath)
    parser.add_argument("--count", type=int, default=100, help="programs for each memory model")
    parser.add_argument("--first", type=int, default=1, help="the first seed")
    parser.add_argument("--model", action="append", choices=MODELS)
    args = parser.parse_args()
    passed = failed = 0
    for model in args.model or MODELS:
        notes = Counter()
        for seed in range(args.first, args.first + args.count):
            try:
                notes.update(test(args.cairn, model, seed))
                passed += 1
            except Failure as failure:
                print(f"FAIL {model}, seed {seed}: {failure}", flush=True)
                failed += 1
        print(f"{model}: {args.count} programs; " + ", ".join(f"{notes[n]} {n}" for n in sorted(notes)), flush=True)
        for note, size, *only in required:
            if args.count >= size and model in (only or MODELS) and not notes[note]:
                print(f"FAIL {model}: no program counts as '{note}'")
                failed += 1
    return conclude(passed, failed, 0, 1)


def role_options(program, states_counters=False):
    """The options for the roles that do not follow from the program beyond doubt."""
    def is_loaded(name):
        """Other than by its own update."""
        return any(name in {found.name for found in loads([s])} - {found.name for found in stores([s])}
                   for p in program.proctypes for s in walk(p.body) if s[0] not in BLOCKS + CHOICES)

    def is_shared(name):
        return sum(name in {found.name for found in loads(p.body) + stores(p.body)} for p in program.threads()) > 1

    def is_counter(name):
        return not is_loaded(name) and all(s[1] in loads([s]) for p in program.proctypes for s in walk(p.body)
                                           if s[0] == "set" and s[1] in stores([s]) and s[1].name == name)
    names = {"--delayed": [name for name in program.with_role("memory") if not (is_shared(name) and is_loaded(name))],
             "--ghost": [name for name in program.with_role("ghost") if states_counters or not is_counter(name)],
             "--strong": program.with_role("strong")}
    return [word for option in names if names[option] for word in (option, ",".join(names[option]))]
