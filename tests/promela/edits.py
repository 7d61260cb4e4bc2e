#!/usr/bin/env python3
"""Harmless edits of a Promela model must not change a verdict. This needs no other tool as its oracle.

    edits.py [--cairn PROGRAM] [--count N] [--first SEED] [--versions N] [--from scopes|features|reference] [--most N]

The models are random ones about labels and scopes, random ones with most features of the language, or the reference
models of at most --most states. Each of their versions gets several of these edits:

    wrap      puts braces around a sequence, with its labels
    extract   moves a sequence into an inline, whose parameters stand for some of its variables
    rename    gives a local or a label of an inline a fresh name, or one that its caller uses
    reorder   shuffles the options of a selection or loop
    label     puts an end or progress label where it has no effect: at the start of an option

The conditions under which an edit is harmless are those of docs/reference/promela.md.
"""
import argparse
import itertools
import json
import os
import random
import re
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

sys.path.append(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
import random_model  # noqa: E402
import random_scopes  # noqa: E402
import sample  # noqa: E402
from outline import Outline, Statement, Unit, Unreadable, walk  # noqa: E402
from reference import SHARED, read_table, skips  # noqa: E402

SPECIAL = re.compile("end|accept|progress|")
MOST_STATES = 200000


def words_of(sequence):
    return [word for s in walk(sequence) for word in s.labels + s.words]


def labels_of(sequence):
    return [label for s in walk(sequence) for label in s.labels]


def replace(sequence, names, is_label=False):
    """Renames labels, or else variables. Fields and the names in remote references stay."""
    for s in walk(sequence):
        if is_label:
            s.labels = [names.get(label, label) for label in s.labels]
        for i, word in enumerate(s.words):
            before = s.words[i - 1] if i else ""
            is_remote = before == ":" and i > 1 and s.words[i - 2] == "]" and s.words[0] not in ("for", "select")
            if (before == "goto") == is_label and before not in (".", "@") and not is_remote:
                s.words[i] = names.get(word, word)


class Editor:
    """Each edit returns whether it found a place."""

    def __init__(self, text, seed):
        self.r, self.model, self.numbers = random.Random(seed), Outline(text), itertools.count()
        self.kind = "progress" if "progress" in text else "end"  # of a label that is checked
        owners = "|".join(self.model.proctypes or ["init"])
        self.remote = set(re.findall(rf"\b(?:{owners})\s*(?:\[[^]]*\]\s*)?[@:]\s*(\w+)", text))

    def fresh(self, like=""):
        return f"{SPECIAL.match(like)[0]}Fresh{next(self.numbers)}"

    def inline(self, statement):
        """The inline that the statement calls, or None."""
        return next((u for u in self.model.units if u.kind == "inline" and u.name in statement.words), None)

    def expanded(self, sequence, skipped=None):
        """The statements, and those of the inlines that they call."""
        for s in walk(sequence):
            yield s
            if (called := self.inline(s)) not in (None, skipped):
                yield from self.expanded(called.body, skipped)

    def declared(self, statements):
        """The names that these statements declare."""
        return [b for s in statements if s.words[:1] and s.words[0] in self.model.types - {"xr", "xs"}
                for a, b in itertools.pairwise(s.words[:s.words.index("=")] if "=" in s.words else s.words)
                if a in self.model.types | {","} and re.match(r"[A-Za-z_]", b) and b not in self.model.types]

    def is_declaration(self, statement):
        return statement.kind == "simple" and statement.words[0] in self.model.types

    def openers(self, sequence):
        """The statements with which a sequence can begin, compound ones included."""
        for s in itertools.islice((s for s in sequence if s.words[:1] not in (["xr"], ["xs"])), 1):
            yield s
            for part in [called.body] if (called := self.inline(s)) else s.parts:
                yield from self.openers(part)

    def some_range(self):
        """A unit, one of its sequences, and the bounds of statements in it that braces do not affect."""
        units = [u for u in self.model.units if u.kind and max(Counter(labels_of(u.body)).values(), default=0) <= 1]
        places = [(u, part, i) for u in units
                  for part in [u.body] + [part for s in walk(u.body) if s.kind != "unless" for part in s.parts]
                  for i, s in enumerate(part) for _ in range(1 + bool(s.labels) * (15 if s.kind == "do" else 3))]
        if not places:
            return None
        unit, sequence, begin = self.r.choice(places)
        end = self.r.randint(begin + 1, len(sequence))
        inside = sequence[begin:end]
        # Braces end the scope of a declaration, and make a step of a jump that follows them.
        scoped = [s for s in walk(inside) if self.is_declaration(s)]
        outside = Counter(w for s in self.expanded(unit.body) for w in s.words)
        outside -= Counter(w for s in self.expanded(inside) for w in s.words)
        is_late = any(not self.is_declaration(s) for s in sequence[:begin])
        if scoped and (not is_late or any(outside[n] or n in self.remote for n in self.declared(scoped))
                       or any("," in s.words or s.words[0] in ("xr", "xs", "chan") for s in scoped)):
            return None
        first = next(s for s in self.openers(inside) if s.kind != "unless")
        return None if first.words[:1] in (["goto"], ["break"]) else (unit, sequence, begin, end)

    def wrap(self):
        if place := self.some_range():
            _, sequence, begin, end = place
            sequence[begin:end] = [Statement("block", parts=[sequence[begin:end]])]
        return bool(place)

    def extract(self):
        if not (place := self.some_range()):
            return False
        unit, sequence, begin, end = place
        body = sequence[begin:end]
        words = {word for s in self.expanded(body) for word in s.words}
        if "return" in words or set(labels_of(body)) & set(unit.parameters):
            return False
        before = self.model.units[:self.model.units.index(unit) + 1]
        globals_ = re.findall(r"\b(?:byte|bit|bool|short|int) (\w+)", " ".join(w for u in before for w in u.words))
        known = sorted(set(self.declared(walk(unit.body)) + globals_) - set(self.declared(walk(body))))
        passed = [n for n in dict.fromkeys(words_of(body)) if n in unit.parameters and unit.kind == "inline"
                  or (n in known and self.r.random() < 0.7)]
        unused = [n for n in known if n not in words and n not in labels_of(body)]
        self.r.shuffle(unused)
        names = {n: n if unit.kind == "inline" and n in unit.parameters else
                 unused.pop() if unused and self.r.random() < 0.5 else self.fresh() for n in passed}
        replace(body, names)
        inline = Unit([], "inline", self.fresh(), list(names.values()), body)
        inline.words = ["inline", inline.name, "(", ", ".join(inline.parameters), ")"]
        self.model.units.insert(0, inline)
        sequence[begin:end] = [Statement("simple", [inline.name, "(", *" , ".join(names).split(), ")"])]
        return True

    def rename(self):
        calls = [(u, s) for u in self.model.units for s in walk(u.body) if self.inline(s)]
        if not calls:
            return False
        caller, call = self.r.choice(calls)
        inline, is_label = self.inline(call), self.r.random() < 0.5
        own = labels_of(inline.body) if is_label else self.declared(walk(inline.body))
        deeper = {w for s in walk(inline.body) if self.inline(s) for t in self.expanded(self.inline(s).body)
                  for w in t.labels + t.words}
        targets = {s.words[1] for u in self.model.units if u is not inline for s in walk(u.body)
                   if s.words[:1] == ["goto"]}
        own = [n for n in own if own.count(n) == 1 and n not in deeper | self.remote | targets | set(inline.parameters)]
        if not own:
            return False
        old = self.r.choice(own)
        if not is_label and old not in self.declared([next(s for s in walk(inline.body) if old in s.words)]):
            return False
        # What a remote reference or a goto names must be the process's own, and the only one in other inlines.
        theirs = labels_of(caller.body) if is_label else self.declared(walk(caller.body)) + call.words[2:-1:2] * 3
        home = labels_of(caller.body) if is_label else self.declared(caller.body)
        others = [u for u, s in calls if self.inline(s) is inline and u is not caller]
        is_safe = caller.kind == "process" and not others
        taken = deeper | set(words_of(inline.body)) | set(inline.parameters) | set(call.words[:1])
        theirs = [n for n in theirs if re.fullmatch(r"[A-Za-z]\w*", n) and n not in taken
                  and (n in self.declared(walk(caller.body)) or is_label)
                  and (not is_label or SPECIAL.match(n)[0] == SPECIAL.match(old)[0])
                  and (n not in self.remote | targets or (is_safe and n in home))]
        replace(inline.body, {old: self.r.choice(theirs) if theirs else self.fresh(old)}, is_label)
        return True

    def some_selection(self):
        """One outside every d_step, where the order of the options decides."""
        fixed = {t for u in self.model.units for s in walk(u.body) if s.words[:1] == ["d_step"]
                 for t in self.expanded([s])}
        found = [s for u in self.model.units for s in walk(u.body) if s.kind in ("if", "do") and s not in fixed]
        return self.r.choice(found) if found else None

    def reorder(self):
        """The order also decides for the else of a nested selection, and between escapes."""
        if not (selection := self.some_selection()):
            return False
        first = [s for part in selection.parts for s in self.openers(part)]
        inner = [t for s in first if s.kind in ("if", "do") for part in s.parts for t in self.openers(part)]
        if any(s.kind == "unless" for s in first) or any(s.words == ["else"] for s in inner):
            return False
        self.r.shuffle(selection.parts)
        return True

    def label(self):
        if not (selection := self.some_selection()):
            return False
        first = self.r.choice(selection.parts)[0]
        if first.labels or first.kind == "unless" or self.is_declaration(first) or any(
                s.labels or s.kind == "do" or s.words[:1] in (["goto"], ["break"]) for s in self.openers([first])):
            return False
        first.labels.append(self.fresh(self.kind))
        return True

    def edit(self):
        """Renaming comes last, because the other edits take equal names for the same thing."""
        edits = [self.wrap, self.extract, self.reorder, self.label]
        some = self.r.choices(edits, [3, 3, 2, 2], k=self.r.randint(2, 12))
        return [edit.__name__ for edit in some + [self.rename] * self.r.choice([0, 6, 12]) if edit()]


def verdicts(cairn, text, properties):
    """The verdicts, or None if the model is too large. An error of the system would make the others depend on the
    order of the search."""
    found = {}
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "m.pml").write_text(text, "latin-1")
        for asked in ["--property safety --no-deadlock", "--property safety", *properties]:
            done = subprocess.run([cairn, "check", "m.pml", *asked.split(), "--plan", "none", "--compiler", "none",
                                   "--no-audit", "--max-states", str(MOST_STATES), "--trail", os.devnull, "--json=-"],
                                  cwd=folder, capture_output=True, text=True, errors="replace", timeout=300)
            report = json.loads(done.stdout[done.stdout.index("{"):])
            if done.returncode == 2:
                return {"refused": re.findall("error: .*", done.stderr)[:1]}
            if report["limit"] is not None:
                return None
            found[asked] = report["verdict"]
            found.update((claim["name"], claim["verdict"]) for claim in report["claims"] or [])
            if len(found) == 1 and report["verdict"] != "verified":
                break
        if "Packet" in text:  # random_scopes declares it only in loops
            found["has the note on structs"] = "reinitialised each time" in done.stderr
    return found


def models(args):
    """Pairs of a name and a text."""
    if args.source == "reference":
        for row in read_table("promela-unreduced.tsv"):
            if int(row["states"]) <= args.most:
                done = subprocess.run(["cc", "-E", "-P", "-undef", "-w", "-x", "c", *row["defines"].split(),
                                       Path(SHARED, "models/promela", row["file"])], capture_output=True)
                yield row["file"], done.stdout.decode("latin-1")
        return
    for seed in range(args.first, args.first + args.count):
        yield f"seed {seed}", random_scopes.text(seed) if args.source == "scopes" else random_model.Model(seed).text()


def compare(args, name, text, made):
    """True if all versions agree with the model; None if it is left out."""
    properties = ["--property progress"] * ("progress" in text) + ["--property acceptance"] * ("accept" in text)
    properties += ["--no-deadlock"] * bool(re.search(r"\b(ltl|never)\b", text))
    wanted = verdicts(args.cairn, text, properties)
    if wanted is None or "refused" in wanted:
        return None
    if wanted.get("has the note on structs") is False:
        print(f"FAIL {name}: there is no note on the struct that is declared in a loop\n{text}")
        return False
    for version in range(args.versions):
        try:
            editor = Editor(text, f"{name} {version}")
        except Unreadable:
            return None
        edits = editor.edit()
        made.update(edits)
        got = verdicts(args.cairn, str(editor.model), properties)
        if got not in (None, wanted):
            changed = {key: value for key, value in got.items() if wanted.get(key) != value}
            print(f"FAIL {name}, version {version} ({', '.join(edits)}) has {changed}")
            print(f"{text}\n---- became ----\n{editor.model}" if len(text) < 3000 or args.verbose else "")
            return False
    return True


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn", type=os.path.abspath)
    parser.add_argument("--from", dest="source", default="scopes", choices=["scopes", "features", "reference"])
    for option, default in ("count", 100), ("first", 1), ("versions", 3), ("most", 1000):
        parser.add_argument("--" + option, type=int, default=default)
    parser.add_argument("--verbose", action="store_true")
    args = parser.parse_args()
    if args.source == "reference" and skips():
        return 77
    made = Counter()
    results = [compare(args, name, text, made) for name, text in models(args)]
    print("edits:", ", ".join(f"{n} {edit}" for edit, n in made.most_common()))
    if len(made) < 5:
        print("FAIL: some kind of edit was never made")
        results.append(False)
    return sample.conclude(results.count(True), results.count(False), results.count(None), share=0.75, slack=2)


if __name__ == "__main__":
    sys.exit(main())
