#!/usr/bin/env python3
"""Compares the symbolic engine with the unreduced explicit search, as engines.py does, on models in files.

    engines_files.py GROUP... [--cairn PROGRAM] [--every N] [--stress collect,retrace] [--only TEXT] [--verbose]
                     [--most STATES] [--least STATES] [--explicit STATES] [--seconds N]

    own        models/, tests/models and tests/faults
    cases      tests/cases
    reference  the models with published counts from --least to --most states
    ltsmin     those that LTSmin has counted, whatever their size

A published count must be that of the symbolic engine. The explicit search is compared too if it needs at most
--explicit states. A model may be left unfinished after --seconds only if it is a published one, or under --stress.
"""
import argparse
import csv
import os
import re
import sys
import tempfile
from collections import Counter
from pathlib import Path

from engines import Engines
from searches import Failure, Unusable, is_cut_short

sys.path.insert(0, str(Path(__file__).resolve().parents[3]))
from tests.pnml import counts as net_counts  # noqa: E402
from tests.promela import cases, counts as promela_counts  # noqa: E402
from tests.reference import CASES, ROOT, SHARED, read_table, skips  # noqa: E402

SUFFIXES = (".pml", ".dve", ".pnml")


class Unfinished(Exception):
    """The symbolic engine ran out of time or memory."""


class File:
    """Stands for a generated Model. `states` and `deadlocks` are published counts."""

    def __init__(self, path, options=(), states=None, deadlocks=None):
        self.path, self.options, self.states, self.deadlocks = Path(path).resolve(), list(options), states, deadlocks
        self.suffix = {".dve": ".dve", ".pnml": ".pnml", ".xml": ".pnml"}.get(self.path.suffix, ".pml")
        self.text = self.path.read_text(errors="replace")
        self.has_claims = re.search(r"\b(ltl|never|system async property)\b", self.text) is not None

    def __str__(self):
        return " ".join([os.path.relpath(self.path), *self.options])


class FileEngines(Engines):
    def __init__(self, args, folder, model, notes):
        super().__init__(args.cairn, folder, model, notes)
        self.args, self.stress = args, args.stress

    def file_of(self, model):
        return str(model.path)

    def run(self, model, command, options):
        return super().run(model, command, options + model.options * (command == "trail"))

    def plain(self, *options, model=None, safety=False):
        if (options, safety) not in self.known:
            limits = ["--max-states", str(self.args.explicit), "--time", self.args.seconds]
            self.known[options, safety] = self.search(["--plan", "none", *limits, *options], safety=safety)
        answer = self.known[options, safety]
        if is_cut_short(answer):
            raise Unusable("too large")
        if answer["events"] is None:
            raise Unusable("not searched")
        if (answer["error"] or {}).get("kind") == "unbounded":  # only the explicit engine reports that
            raise Unusable("unbounded")
        return answer

    def reduced(self, options, model=None, safety=False):
        try:
            answer = self.search([*options, "--time", self.args.seconds, "--memory", "2G"], safety=safety)
        except Unusable as why:
            if "--engine symbolic cannot check this model" in str(why):
                raise Unusable("refused") from None
            raise Failure("a refusal", options, str(why)) from None
        if "limit of 65,535" in (answer["limit"] or ""):
            raise Unusable("too wide")
        if answer["limit"]:
            raise Unfinished(answer["limit"])
        return answer

    def counting(self):
        """Options with which deadlocks are no errors, so that they are counted."""
        return ["--property", "safety", *["--no-deadlock"] * (self.model.suffix == ".pml")]

    def compare_counts(self, states, deadlocks):
        options = ["--plan", "none", *self.counting()]
        answer = self.symbolic(options, False)
        if answer["verdict"] != "verified":
            return False
        found = int(answer["states"]["digits"]), answer["deadlocks"]
        if found[0] != states or deadlocks not in (None, found[1]):
            raise Failure("other counts", options, f"{found}, not {states, deadlocks}")
        return True

    def compare_beyond_deadlocks(self):
        if self.model.suffix == ".pml":
            self.compare_safety_of(["--plan", "none"], ["--no-deadlock"])
        elif (plain := self.plain(*self.counting()))["verdict"] == "verified":
            if not self.compare_counts(plain["states"]["stored"], plain["deadlocks"]):
                raise Failure("other verdicts", self.counting(), "an error that the explicit search does not find")
            self.notes.add("counted")

    def compare_coarse(self):
        """Only the plan abstracts, and never a net."""
        self.compare_safety_of(["--plan", "auto"], [])
        if self.model.suffix == ".pml":
            self.compare_safety_of(["--plan", "auto"], ["--no-deadlock"])
        if self.model.has_claims:
            self.compare_all(["--plan", "auto"])

    def compare(self):
        if is_coarse(self.args):
            self.compare_coarse()
            return
        if self.model.states is not None:
            is_counted = self.compare_counts(self.model.states, self.model.deadlocks)
            self.notes.add("published count" if is_counted else "an error ends the count")
            if is_counted and self.model.states > self.args.explicit:
                return
        for plan in ("none", "auto"):
            self.compare_safety_of(["--plan", plan], [])
        if (self.plain(safety=True)["error"] or {}).get("kind") in ("invalid-end-state", "deadlock"):
            self.compare_beyond_deadlocks()
        if self.model.has_claims and self.model.states is None:
            self.compare_all(["--plan", "auto"])


def is_coarse(args):
    return bool({"ranges", "sets", "hide"} & set(args.stress.split(",")))


def rows_of(table):
    with open(table, encoding="utf-8") as file:
        return list(csv.DictReader(file, delimiter="\t", quoting=csv.QUOTE_NONE))


def files_in(folder):
    return [path for path in sorted(Path(folder).rglob("*")) if path.suffix in SUFFIXES]


def fault_models(folder):
    """Each model as it is, and with the macros that a row defines."""
    commands = [row["command"] for row in rows_of(Path(folder, "expected.tsv"))]
    for path in files_in(folder):
        defined = {tuple(re.findall(r" (-D) ?(\w+(?:=\w+)?)(?= |$)", command)) for command in commands
                   if f" {path.name}" in command and path.suffix == ".pml"}
        yield from (File(path, sum(macros, ())) for macros in sorted(defined | {()}))


def own_models(_):
    yield from (File(path) for folder in ("models", "tests/models") for path in files_in(Path(ROOT, folder)))
    yield from fault_models(Path(ROOT, "tests/faults"))


def case_models(_):
    asked = {(row["file"], tuple(word for name in row["options"].split() if name.startswith(("queues", "sendfull"))
                                 for word in cases.OPTIONS[name])) for row in cases.read_cases()}
    return [File(CASES / name, options) for name, options in sorted(asked)]


def published_counts():
    """Tuples of file, options, states and deadlocks."""
    for row in read_table("beem-own.tsv"):
        if row["status"] == "ok":
            yield f"dve/{row['model']}.dve", [], int(row["states"]), int(row["deadlocks"])
    for row in read_table("promela-unreduced.tsv"):
        if row["file"] not in promela_counts.KNOWN and not row["first_error_kind"].startswith("runtime:"):
            yield "promela/" + row["file"], row["defines"].split(), int(row["states"]), None
    for row in read_table("pnml.tsv"):
        counts = net_counts.wanted(row)
        if row["file"] not in net_counts.KNOWN and counts["states"] is not None:
            yield "pnml/" + row["file"], [], counts["states"], counts["deadlocks"]
    for row in read_table("pnml-editors.tsv"):
        if row["states"].isdigit():  # the table takes a final marking for a deadlock
            yield "pnml-editors/" + row["file"], [], int(row["states"]), None


def reference_models(args):
    return [File(Path(SHARED, "models", name), options, states, deadlocks)
            for name, options, states, deadlocks in sorted(published_counts(), key=lambda row: row[2])
            if args.least <= states <= args.most]


def ltsmin_models(_):
    return [File(Path(SHARED, "models", row["file"]), states=int(row["ltsmin_states"]))
            for row in sorted(read_table("symbolic.tsv"), key=lambda row: float(row["seconds"]))
            if row["ltsmin_states"]]


GROUPS = {"own": own_models, "cases": case_models, "reference": reference_models, "ltsmin": ltsmin_models}


def test(args, model, kind):
    notes, problem = set(), ""
    with tempfile.TemporaryDirectory() as folder:
        engines = kind(args, folder, model, notes)
        try:
            if model.states is not None and model.suffix == ".pml" and re.search(r"\bc_[a-z]+\b *[{\"[]", model.text):
                raise Unusable("refused")
            engines.compare()
        except Unusable as why:
            notes.add(str(why).partition(":")[0])
        except Unfinished as limit:
            notes.add("failed" if model.states is None and not args.stress else "unfinished")
            problem = f"unfinished: {limit}"
        except Failure as failure:
            notes.add("failed")
            problem = str(failure)
    notes -= {"merged", "cleared", "shared", "symmetry"} | {note for note in notes if note.startswith("por:")}
    if "failed" in notes or args.verbose:
        print(f"{'FAIL ' * ('failed' in notes)}{model}: {problem or ', '.join(sorted(notes))}", flush=True)
    if not problem and notes & {"verified", "violated", "published count"}:
        notes.add("passed")
    return notes


def main(kind=FileEngines):
    parser = argparse.ArgumentParser()
    parser.add_argument("groups", nargs="+", choices=GROUPS)
    parser.add_argument("--cairn", default="build/cairn", type=os.path.abspath)
    parser.add_argument("--every", type=int, default=1)
    parser.add_argument("--stress", default="", help="the value of CAIRN_SYMBOLIC")
    parser.add_argument("--only", default="", help="a part of the file's name")
    parser.add_argument("--least", type=int, default=0)
    parser.add_argument("--most", type=int, default=10**100)
    parser.add_argument("--explicit", type=int, default=20000)
    parser.add_argument("--seconds", default="100")
    parser.add_argument("--verbose", action="store_true")
    args = parser.parse_args()
    if all(group not in ("own", "cases") and skips() for group in args.groups):
        return 77
    models = [model for group in args.groups for model in GROUPS[group](args)
              if args.only in str(model) and not (is_coarse(args) and model.suffix == ".pnml")][::args.every]
    counts = Counter(note for model in models for note in test(args, model, kind))
    passed, failed = counts.pop("passed", 0), counts.pop("failed", 0)
    print("models with: " + ", ".join(f"{note} {counts[note]}" for note in sorted(counts)))
    print(f"{passed} passed, {failed} failed, {len(models) - passed - failed} left out")
    return 1 if failed or 2 * passed <= len(models) - counts["unfinished"] or not passed else 0


if __name__ == "__main__":
    sys.exit(main())
