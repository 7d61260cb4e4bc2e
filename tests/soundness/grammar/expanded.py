#!/usr/bin/env python3
"""Compares both engines on the random models of forms.py with Spin on the output of `cairn expand`.

    expanded.py [--cairn PROGRAM] [--count N] [--first SEED] [--no-spin] [--keep-going] [--no-shrink]

Verdicts and unreduced counts must agree; `initially` gives the expansion one more state. On the model itself, the plain
command, the reductions with their self-checks and the interpreter must agree with the unreduced search, and trails must
replay. With --no-spin, Cairn's search of the expansion takes the place of Spin's.
"""
import argparse
import os
import re
import sys
import tempfile
from collections import Counter

import forms
import run
from model import Model
from searches import Failure, Searches, Unusable, has_faults

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", ".."))
import spin_answers  # noqa: E402

MIN_SHARES = {"counted on sets": 0.3, "symmetry": 0.08, "safety violated": 0.05, "claim verified": 0.08,
              "claim violated": 0.08, "initially": 0.2, "unordered": 0.15, "never claim": 0.01}
MAX_UNUSABLE = 0.25
REDUCED = [["--reduce", "auto,symmetry"], ["--check", "symmetry", "--reduce", "symmetry"], ["--check", "por"],
           ["--reduce", "auto,slice,join,symmetry", "--order", "dfs"]]


class Expanded(Searches):
    asks_spin = True
    compiler = "tcc"

    def run(self, model, command, options):
        return super().run(model, command, [self.compiler if word == "tcc" else word for word in options])

    def expansion(self):
        done = self.run(self.model, "expand", [])
        if done.returncode != 0:
            raise Failure("a refused expansion", [], done.stderr)
        self.notes |= {"never claim"} if "\nnever " in done.stdout else set()
        return done.stdout

    def spin(self, text, macros, flags):
        may_complain = ":: else ->" in self.model.text and "chan " in text  # of an else next to a send or receive
        found = spin_answers.search("forms", text, macros + " -DNOFAIR -DVECTORSZ=4096", "-m100000 " + flags,
                                    may_complain)
        if isinstance(found, str) or {"aborted", "too deep"} & set(found.notes):
            raise Failure("no answer of Spin", [], str(found))
        return found

    def expected_safety(self, text):
        """The number of states, and whether there is an error."""
        if self.asks_spin:
            found = self.spin(re.split(r"\n(ltl|#define) ", text)[0], "-DSAFETY", "-c0")
            return found.states, found.errors > 0
        answer = self.reduced(["--plan", "none", "--keep-going"], Model(text, ".pml"), safety=True)
        return answer["states"]["stored"], answer["errors"] > 0

    def expected_claim(self, text):
        if self.asks_spin:
            return "violated" if self.spin(text, "", "-a").errors else "verified"
        return self.reduced(["--plan", "none", "--no-deadlock"], Model(text, ".pml"))["claims"][-1]["verdict"]

    def replayed(self, options, safety=False):
        self.writes_trails = True
        answer = self.reduced([*options, "--force"], safety=safety)
        self.writes_trails = False
        for claim in answer["claims"]:
            if claim["trail"] and (done := self.run(self.model, "trail", [claim["trail"]])).returncode != 0:
                raise Failure("a trail that does not replay", options, done.stderr)
        return answer

    def compare_with_expansion(self):
        plain, text = self.all_errors(), self.expansion()
        extra = "initially" in self.model.text
        found, expected = (plain["states"]["stored"] + extra, plain["errors"] > 0), self.expected_safety(text)
        if found != expected:
            raise Failure("other counts", [], f"{found} for states and errors, but {expected} in the expansion")
        self.notes.add("safety violated" if plain["errors"] else "safety verified")
        if self.model.has_claims and not has_faults(plain):  # Spin takes a failed assertion for a violated claim
            verdict = self.plain("--no-deadlock")["claims"][-1]["verdict"]
            if verdict != self.expected_claim(text):
                raise Failure("another verdict", [], f"{verdict}, but not in the expansion")
            self.notes.add("claim " + verdict)

    def compare_symbolic(self):
        plain, options = self.all_errors(), ["--engine", "symbolic", "--reduce", "none"]
        answer = self.replayed(options, safety=True)
        if answer["verdict"] != plain["verdict"] or answer["engine"] != "symbolic":
            raise Failure("another verdict", options, f"{answer['verdict']} by {answer['engine']}")
        if plain["errors"] and not has_faults(plain):
            answer = self.reduced([*options, "--no-deadlock"], safety=True)
        if not has_faults(plain):
            if answer["states"]["stored"] != plain["states"]["stored"]:
                raise Failure("other counts", options, f"{answer['states']}, but {plain['states']} explicitly")
            self.notes.add("counted on sets")
        if self.model.has_claims:
            self.compare_all(["--engine", "symbolic"])

    def compare_all(self, options):
        common = ["--no-deadlock"] * self.model.has_claims
        plain = self.plain(*common) if self.model.has_claims else self.all_errors()
        self.compare_claims(options, self.replayed([*options, *common])["claims"], plain["claims"])

    def compare_interpreter(self):
        plain, self.compiler = self.all_errors(), "none"
        answer = self.reduced(["--plan", "none", "--keep-going"], safety=True)
        self.compiler = "tcc"
        found, expected = ([a["states"]["stored"], a["events"], a["errors"]] for a in (answer, plain))
        if found != expected:
            raise Failure("other counts", ["--compiler", "none"], f"{found}, but {expected} compiled")


def trials(seed):
    reduced = REDUCED[seed % len(REDUCED)]
    return [("compare_with_expansion", []), ("compare_symbolic", []), ("compare_interpreter", []),
            ("compare_all", [["--plan-after", "1", "--threads", "1"]]), ("compare_safety", [reduced])]


def test(args, seed):
    model, notes = forms.derive(seed), set()
    with tempfile.TemporaryDirectory() as folder:
        searches = Expanded(args.cairn, folder, model, notes)
        try:
            for trial in trials(seed):
                getattr(searches, trial[0])(*trial[1])
        except Unusable as why:
            if str(why) != "too large":
                print(f"seed {seed}: {why}", flush=True)
            return {"unusable"}
        except Failure as failure:
            print(f"FAIL seed {seed}: {run.shrunk(args, folder, model, trial, failure, Expanded)}", flush=True)
            return {"failed"}
    return notes | {word for word in ("initially", "unordered") if word in model.text}


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn", type=os.path.abspath)
    parser.add_argument("--count", type=int, default=100, help="of the models that are compared")
    parser.add_argument("--first", type=int, default=1)
    parser.add_argument("--no-spin", action="store_true")
    parser.add_argument("--keep-going", action="store_true")
    parser.add_argument("--no-shrink", action="store_true")
    args = parser.parse_args()
    Expanded.asks_spin = not args.no_spin
    counts, total = Counter(), 0
    while total - counts["unusable"] < args.count and total < 2 * args.count + 10:
        counts.update(test(args, args.first + total))
        total += 1
        if counts["failed"] and not args.keep_going:
            break
    print("models with: " + ", ".join(f"{note} {counts[note]}" for note in sorted(counts)))
    is_judged = total >= run.MIN_SAMPLE and not counts["failed"]
    complaints = [f"only {counts[note]} of {total} models have: {note}" for note, share in MIN_SHARES.items()
                  if is_judged and counts[note] < share * total]
    if counts["unusable"] > (MAX_UNUSABLE if is_judged else 0.5) * total and not counts["failed"]:
        complaints.append(f"{counts['unusable']} of {total} models are rejected or too large")
    for complaint in complaints:
        print("FAIL: " + complaint)
    print(f"{total - counts['unusable'] - counts['failed']} passed, {counts['failed']} failed")
    return 1 if counts["failed"] or complaints else 0


if __name__ == "__main__":
    sys.exit(main())
