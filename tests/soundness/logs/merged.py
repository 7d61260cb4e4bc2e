#!/usr/bin/env python3
"""Compares `cairn conform --merge`, `--bind` and `--invariant` with an enumeration, on random models.

    merged.py [--cairn PROGRAM] [--count MODELS] [--first SEED] [--keep FOLDER]

Cairn binds a match when it meets it, and follows all orders of the files at once. The enumeration instead tries each
whole binding in turn, and searches the pairs of a state of the model and a position in each file.
"""
import itertools
import json
import re
import sys

from outputs import Outputs
from run import FILTERS, Case, main

ID = re.compile(r"<[a-z]+>|@[a-z]+@")
EXPRESSIONS = {"<": "<[a-z]+>", "@": "@[a-z]+@"}  # by the first character of their matches
MOST_LINES = 12
MOST_IDS = 4
INVARIANTS = ["g != 1", "g + h < 2", "h == 0", "g <= h"]
LEAST = {"conforms": 150, "mismatch": 150, "violated": 10, "merged": 200, "bound": 200, "invariants": 20, "trails": 20}


def all_bindings(ids, numbers):
    """None stands for a number that the model never prints."""
    groups = [[name for name in ids if name[0] == first] for first in EXPRESSIONS]
    choices = [set(itertools.permutations([*numbers, *[None] * len(group)], len(group))) for group in groups]
    for chosen in itertools.product(*choices):
        yield dict(zip(itertools.chain(*groups), itertools.chain(*chosen)))


def substitute(line, binding):
    return ID.sub(lambda match: binding.get(match[0]) or "?", line)


class Enumeration:
    """`cuts` are the positions in the files that some run prints, under one binding."""

    def __init__(self, outputs, files, is_open, may_fail):
        self.files, start = files, (0,) * len(files)
        whole = tuple(map(len, files))
        self.cuts, seen, stack = {start}, {(0, start)}, [(0, start)]
        while stack:
            state, cut = stack.pop()
            if sum(cut) == sum(whole) - 1 and any(is_open[i] and file[at:] == outputs.unfinished.get(state) != []
                                                  for i, (file, at) in enumerate(zip(files, cut))):
                self.cuts.add(whole)
            for step in outputs.steps[state]:
                if step.fails and not may_fail:
                    continue
                cuts = {cut}
                for line in step.lines:
                    cuts = {after for before in cuts for after in self.following(before, line)}
                    self.cuts |= cuts
                new = {(step.target, after) for after in cuts} - seen
                seen |= new
                stack += new
        self.prints_all, self.ends = whole in self.cuts, ("end", whole) in seen

    def following(self, cut, line):
        return [(*cut[:i], at + 1, *cut[i + 1:]) for i, at in enumerate(cut) if self.files[i][at:at + 1] == [line]]


class MergedCase(Case):
    def with_invariant(self, outputs):
        """A step into a state that violates it counts as one that fails."""
        condition = self.random.choice(INVARIANTS)
        for state, steps in outputs.steps.items():
            outputs.steps[state] = [step._replace(fails=step.fails or self.violates(step.target, condition))
                                    for step in steps]
        outputs.options += self.random.choice([["--invariant", condition], ["--ltl", f"[] ({condition})"]])

    def violates(self, target, condition):
        return isinstance(target, int) and not eval(condition, self.graph.states[target]._asdict())

    def with_ids(self, log):
        """Replaces the numbers in the lines that begin with some letters."""
        forms = {letter: self.random.choice(["<{}>", "<{}>", "@{}@", None]) for letter in "abc"}
        names = self.random.sample(["p", "q", "pq", "qq", "r", "s", "t", "u", "v", "w"], 10)
        return [re.sub(r"\d", lambda digit: forms[line[0]].format(names[int(digit[0])]), line)
                if forms.get(line[0]) and not re.search(r"\d\d", line) else line for line in log]

    def divide(self, log, n):
        files, by_letter = [[] for _ in range(n)], self.chance(0.4)
        for line in log:
            files[ord(line[0]) % n if by_letter else self.random.randrange(n)].append(line)
        return files

    def damage(self, files, lines):
        files = [list(file) for file in files]
        file = self.random.choice([file for file in files if file])
        i = self.random.randrange(len(file))
        line, kind = file.pop(i), self.random.choice(["drop", "double", "swap", "move", "change", "id", "id"])
        if kind == "double":
            file[i:i] = [line, line]
        elif kind == "swap":
            file.insert(i + 1, line)
        elif kind == "move":
            other = self.random.choice(files)
            other.insert(self.random.randint(0, len(other)), line)
        elif kind == "id" and ID.search(line):
            file.insert(i, ID.sub(self.random.choice([*ID.findall(" ".join(lines)), "<new>"]), line, 1))
        elif kind != "drop":
            file.insert(i, self.random.choice(lines))
        return files

    def ask(self, outputs, files, is_open, complete, binds):
        is_json = self.chance(0.2)
        for i, file in enumerate(files):
            lines = [json.dumps({"at": 1.5, "log": {"text": line}}) for line in file] if is_json else file
            (self.folder / f"{i}.log").write_text("\n".join(lines) + "\n" * (not is_open[i]))
        words = [word for expression in EXPRESSIONS.values() for word in ("--bind", expression)] * binds
        words += ["--fields", "{log.text}"] * is_json + ["--complete"] * complete + ["--trail", "t.trail"]
        answer, = self.answer("conform", *(f"{i}.log" for i in range(len(files))), "--merge", *outputs.options,
                              *words)["logs"]
        return answer

    def check(self, outputs, files, binds):
        ids = sorted({name for file in files for line in file for name in ID.findall(line)})
        if len(ids) > MOST_IDS or not any(files):
            return
        is_open, complete = [self.chance(0.2) for _ in files], self.chance(0.3 if self.graph.ends else 0.05)
        answer = self.ask(outputs, files, is_open, complete, binds)
        numbers = {number for line in [*self.lines, *itertools.chain(*outputs.unfinished.values())]
                   for number in re.findall(r"\d+", line)}
        bindings = list(all_bindings(ids, numbers))
        faultless, failing = ([Enumeration(outputs, [[substitute(line, binding) for line in file] for file in files],
                                           is_open, may_fail) for binding in bindings] for may_fail in (False, True))

        def accepts(enumeration):
            return enumeration.ends if complete else enumeration.prints_all
        is_printed = any(map(accepts, failing))
        verdict = "conforms" if any(map(accepts, faultless)) else "violated" if is_printed else "mismatch"
        found = failing if verdict == "mismatch" else faultless
        explained = max(sum(cut) for enumeration in found for cut in enumeration.cuts)
        assert (answer["verdict"], answer["explained"]) == (verdict, explained), (verdict, explained, files, answer)

        # What the report shows must be true under the binding that it shows.
        shown = {bound["match"]: bound["number"] for bound in answer["binding"]}
        agreeing = [i for i, binding in enumerate(bindings) if shown.items() <= binding.items()]
        if verdict == "conforms":
            assert sorted(shown) == ids and accepts(faultless[agreeing[0]]), ("binding", files, answer)
        else:
            assert len(answer["next"]) == len(files), ("next lines", files, answer)
            cut = tuple(len(file) if line["line"] is None else line["line"] - 1
                        for file, line in zip(files, answer["next"]))
            assert sum(cut) == explained and agreeing, ("next lines", files, answer)
            assert all(cut in failing[i].cuts for i in agreeing), ("cut", files, answer)
        if self.chance(0.15):
            self.check_order(outputs, files, shown)
        self.counts.update([verdict, *["merged"] * (len(files) > 1), *["bound"] * bool(ids)])

    def check_order(self, outputs, files, binding):
        """The trail shows each file's lines in their order, beside the steps that print them."""
        printed = outputs.select(self.cairn("trail", "t.trail", "-q").stdout.split("\n"))
        taken = [0] * len(files)
        remarks = re.findall(r"(?m)^remark \d+ (\d+)\.log:(\d+): ", (self.folder / "t.trail").read_text())
        assert len(remarks) <= len(printed), ("remarks", remarks, printed)
        for (file, number), line in zip(remarks, printed):
            taken[int(file)] += 1
            assert int(number) == taken[int(file)], ("order", remarks)
            assert substitute(files[int(file)][int(number) - 1], binding) == line, ("remark", remarks, printed, files)
        self.counts["trails"] += bool(remarks)

    def compare(self):
        for _ in range(2):
            # Ids do not change which lines these select.
            outputs = Outputs(self.graph, *self.random.choice([(None, None)] * 4 + FILTERS[:2]))
            if "shared" in self.model.features and self.chance(0.4):
                self.with_invariant(outputs)
                self.counts["invariants"] += 1
            n_files, binds = self.random.choice([(1, True), (2, False), (3, False), (2, True), (2, True), (3, True)])
            log = outputs.select(self.true_log())[:MOST_LINES]
            if not log:
                continue
            log = self.with_ids(log) if binds else log
            files = self.divide(log, n_files)
            others = [*log, *outputs.select(self.lines)]
            for variant in [files, *(self.damage(files, others) for _ in range(3))]:
                self.check(outputs, variant, binds)


if __name__ == "__main__":
    sys.exit(main(MergedCase, LEAST))
