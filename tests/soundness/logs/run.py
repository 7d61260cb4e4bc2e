#!/usr/bin/env python3
"""Compares `cairn conform` and `cairn cover` with an enumeration of the outputs of random models.

    run.py [--cairn PROGRAM] [--count MODELS] [--first SEED] [--spin] [--keep FOLDER]

With --spin, the logs are Spin's simulations. --keep saves the files of each seed that fails.
"""
import argparse
import itertools
import json
import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

from outputs import Outputs
from printing import Model
from semantics import Graph, TooLarge

sys.path.append(str(Path(__file__).resolve().parents[2]))
import spin_answers  # noqa: E402

MOST_STATES = 800
MOST_INSTEAD = 8
FILTERS = [("^a", None), ("^[bc]", None), ("[12]$", None), ("a|0", None), (None, "[0-9]"), (None, "^a"),
           (None, "b.*"), ("^[ab]", "^[a-c]"), ("^[0-9]", "[ac]")]
# How often each must be compared in 100 models.
LEAST = {"conforms": 300, "mismatch": 300, "violated": 30, "instead": 200, "trails": 30, "runs": 60, "covered": 300,
         "unreachable": 50, "lines": 50, "end": 20}


def simulate(text, seed):
    """The whole lines that Spin's simulation prints before it ends or reports an error."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "m.pml").write_text(text)
        said = spin_answers.run(["spin", "-T", f"-n{seed}", "-u60", "m.pml"], folder).stdout
    printed = re.match(r"[abc\d \n]*", said.replace("timeout\n", ""))[0]
    return printed[:printed.rfind("\n") + 1]


class Case:
    def __init__(self, program, folder, seed, counts):
        self.program, self.folder, self.counts, self.random = program, folder, counts, random.Random(seed)
        self.command = []
        for attempt in itertools.count():
            self.model = Model(f"{seed}.{attempt}")
            try:
                self.graph = Graph(self.model, MOST_STATES)
            except TooLarge:
                continue
            self.plain = Outputs(self.graph)
            self.lines = sorted({line for steps in self.plain.steps.values() for step in steps for line in step.lines})
            if len(self.lines) > 1:
                break
        (folder / "m.pml").write_text(self.model.text)

    def chance(self, probability):
        return self.random.random() < probability

    def cairn(self, command, *words):
        self.command = [command, "m.pml", *words, *["--compiler", "none"] * self.chance(0.3)]
        done = subprocess.run([self.program, *self.command], cwd=self.folder, capture_output=True, text=True,
                              timeout=900)
        assert done.returncode in (0, 1), (done.returncode, done.stderr, done.stdout[:500])
        assert not re.search("Sanitizer|runtime error|the audit has found", done.stderr), done.stderr
        return done

    def answer(self, *words):
        done = self.cairn(*words, "--json", "-")
        answer = json.loads(done.stdout)
        assert not answer["audit"] or not answer["audit"]["failed"], answer["audit"]
        assert done.returncode == any(log["verdict"] != "conforms" for log in answer.get("logs", [])), "exit status"
        return answer

    def true_log(self):
        state, lines = 0, []
        for _ in range(self.random.choice([6, 15, 50, 50])):
            if steps := [step for step in self.graph.steps[state] if step.target is not None]:
                step = self.random.choice(steps)
                state, lines = step.target, lines + step.lines
        return [line for line in [*lines, self.graph.states[state].output] if line]

    def logs(self):
        """True logs, and each with a line dropped, doubled, swapped and changed."""
        for log in filter(None, [self.true_log() for _ in range(3)]):
            yield log
            for damage in range(4):
                i = self.random.randrange(len(log))
                line, following = log[i], log[i + 1:i + 2]
                other = self.random.choice([*self.lines, line[:-1], line + "1"])
                middle = [following, [line, line, *following], [*following, line], [other, *following]][damage]
                yield log[:i] + middle + log[i + 2:]

    def conform(self, outputs, texts, complete=False):
        """Compares the answers for the logs in which a line counts, and returns the set of verdicts."""
        logs = {f"{n}.log": text for n, text in enumerate(dict.fromkeys(texts)) if outputs.select(text.split("\n"))}
        if not logs:
            return set()
        for name, text in logs.items():
            (self.folder / name).write_text(text)
        answers = self.answer("conform", *logs, *outputs.options, *["--complete"] * complete)["logs"]
        assert [answer["log"] for answer in answers] == list(logs), answers
        for answer, text in zip(answers, logs.values()):
            verdict, line, match = outputs.judge(text, complete)
            assert (answer["verdict"], answer["line"]) == (verdict, line), ("expected", verdict, line, text, answer)
            self.counts[verdict] += 1
            if verdict == "mismatch":
                assert answer["explained"] == match.explained, ("explained", match.explained, text, answer)
                self.check_instead(outputs, answer, match)
        if (rejected := [answer for answer in answers if answer["trail"]]) and self.chance(0.4):
            answer = self.random.choice(rejected)
            self.check_trail(outputs, answer, logs[answer["log"]])
        return {answer["verdict"] for answer in answers}

    def check_instead(self, outputs, answer, match):
        whole = {other["text"] for other in answer["instead"] if other["whole"]}
        begun = tuple(other["text"].strip() for other in answer["instead"] if not other["whole"])
        possible = match.instead.union(*(outputs.unfinished.get(state, []) for state in match.states))
        assert whole <= match.instead and len(answer["instead"]) <= MOST_INSTEAD, ("instead", match.instead, answer)
        assert all(any(line.startswith(text) for line in possible) for text in begun), ("begun", possible, answer)
        if len(answer["instead"]) < MOST_INSTEAD:
            assert all(line.startswith(begun) for line in match.instead - whole), ("missing", match.instead, answer)
        self.counts["instead"] += len(answer["instead"])

    def check_trail(self, outputs, answer, text):
        printed = outputs.select(self.cairn("trail", answer["trail"], "-q").stdout.split("\n"))
        before = outputs.select(text.split("\n")[:answer["line"] - 1])
        if answer["verdict"] == "violated":  # the trail stops at the fault, which may be within a line
            before = before[:len(printed[:-1])]
        assert printed[:len(before)] == before, ("trail", printed, text, answer)
        self.counts["trails"] += 1

    def check_run(self, outputs, run, text):
        """The run can end as it claims, and is endless only where no end state is reachable."""
        lines = text.split("\n")
        log = outputs.select(lines if run["end"] in ("end", "deadlock") else lines[:-1])
        match = outputs.match(log)
        if run["end"] == "error":
            is_right = any(step.fails for state in match.states for step in outputs.steps[state])
        elif run["end"] == "endless":
            is_right = any(outputs.steps[state] and "end" not in outputs.reachable(state) for state in match.states)
        else:
            is_right = run["end"] in match.states
        assert match.accepts and is_right, ("ending", run, text)
        self.counts.update(["runs", run["end"]])

    def check_statements(self, answer, steps):
        """A break after a guard is no statement of its own, and an else need not be listed as unreachable."""
        statements = {s.line for s in self.graph.next if not s.parts and s.kind != "break"}
        executed = {line for step in steps for line in step.executed}
        omitted = {s.line for s in self.graph.next if s.kind == "else"} - {g["line"] for g in answer["unreachable"]}
        for key, expected in ("covered", statements & executed), ("unreachable", statements - executed - omitted):
            found = {goal["line"] for goal in answer[key] if goal["text"] != "break"}
            assert found == expected, (key, "lacks", expected - found, "has", found - expected)
            self.counts[key] += len(found)

    def cover(self, outputs, by_lines):
        answer = self.answer("cover", "-o", "runs", *outputs.options, *["--lines"] * by_lines,
                             "--steps", self.random.choice(["1", "1", "30"]))
        assert not answer["undecided"], answer
        steps = [step for state in outputs.reachable(0) for step in outputs.steps[state]]
        texts = [(self.folder / "runs" / f"{run['name']}.txt").read_text() for run in answer["runs"]]
        if by_lines:
            expected = {line for step in steps if not step.fails for line in step.lines}
            assert sorted(answer["covered"]) == sorted(expected), ("lines", expected, answer["covered"])
            assert expected <= set(outputs.select("\n".join(texts).split("\n"))), ("printed", expected, texts)
            self.counts["lines"] += len(expected)
        else:
            self.check_statements(answer, steps)
        for run, text in zip(answer["runs"], texts):
            self.check_run(outputs, run, text)
        assert self.conform(outputs, texts) <= {"conforms"}, ("runs", texts)

    def compare(self):
        filtered = Outputs(self.graph, *self.random.choice(FILTERS))
        for outputs in self.plain, filtered:
            texts = ["\n".join(log) + "\n" * self.chance(0.7) for log in self.logs()]
            self.conform(outputs, texts, complete=self.chance(0.5 if self.graph.ends else 0.1))
        by_lines = self.chance(0.4)
        self.cover(filtered if by_lines and self.chance(0.5) else self.plain, by_lines)

    def compare_with_spin(self):
        """Spin may stop within an atomic sequence that fails, and its log is then violated."""
        texts = [spin_answers.answer("simulations", simulate, self.model.text, seed) for seed in (1, 2)]
        may_fail = any(step.fails and step.lines for steps in self.graph.steps for step in steps)
        assert self.conform(self.plain, texts) <= {"conforms", *["violated"] * may_fail}, ("Spin", texts)


def main(kind, least):
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn", type=os.path.abspath)
    parser.add_argument("--count", type=int, default=200)
    parser.add_argument("--first", type=int, default=1)
    parser.add_argument("--spin", action="store_true")
    parser.add_argument("--keep", type=Path)
    args = parser.parse_args()
    counts, failed = Counter(), 0
    for seed in range(args.first, args.first + args.count):
        with tempfile.TemporaryDirectory() as folder:
            case = kind(args.cairn, Path(folder), seed, counts)
            try:
                (case.compare_with_spin if args.spin else case.compare)()
            except AssertionError as problem:
                print(f"FAIL seed {seed}: {problem}\n  {case.command}\n{'' if failed else case.model.text}", flush=True)
                failed += 1
                if args.keep:
                    shutil.copytree(folder, args.keep / str(seed), dirs_exist_ok=True)
    print(", ".join(f"{name}: {n}" for name, n in sorted(counts.items())))
    least = {"conforms": 100} if args.spin else least
    if rare := [name for name, n in least.items() if counts[name] < max(1, n * args.count // 100)]:
        print(f"FAIL: too few comparisons of {', '.join(rare)}")
    print(f"{args.count - failed} passed, {failed} failed")
    return 1 if failed or rare else 0


if __name__ == "__main__":
    sys.exit(main(Case, LEAST))
