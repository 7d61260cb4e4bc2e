"""What `cairn conform` must answer, computed from the state graph."""
import re
from collections import defaultdict, namedtuple

from semantics import Step

# `explained` counts lines. `states` are those reached with exactly these lines, and `instead` may come next.
Match = namedtuple("Match", "accepts explained states instead")


class Outputs:
    """The graph with the lines that count. A last step, to "end" or "deadlock", prints the unfinished line."""

    def __init__(self, graph, only=None, ignore=None):
        self.graph, self.only, self.ignore = graph, only, ignore
        self.options = ["--only", only] * bool(only) + ["--ignore", ignore] * bool(ignore)
        self.steps, self.unfinished = {"end": [], "deadlock": [], None: []}, {}
        for n, state in enumerate(graph.states):
            steps = graph.steps[n] or [Step("end" if n in graph.ends else "deadlock", [state.output], False, [])]
            self.steps[n] = [step._replace(lines=self.select(step.lines)) if step.lines else step for step in steps]
            self.unfinished[n] = self.select([state.output])

    def select(self, lines):
        pairs = [(line.strip(), re.sub(self.ignore or "$", "", line.strip()).strip()) for line in lines if line]
        return [pair[1] for pair in pairs if pair[1] and any(re.search(self.only or "", text) for text in pair)]

    def reachable(self, start):
        """The states that runs without a fault reach."""
        seen, stack = {start}, [start]
        while stack:
            new = {step.target for step in self.steps[stack.pop()] if not step.fails} - seen
            seen |= new
            stack += new
        return seen

    def match(self, log, complete=False, is_open=False, may_fail=False):
        """`is_open` says that the last line of the log has no newline."""
        states, instead, stack, explained = defaultdict(set, {0: {0}}), defaultdict(set), [(0, 0)], 0
        while stack:
            state, start = stack.pop()
            if is_open and start == len(log) - 1 and self.unfinished.get(state) == log[-1:]:
                explained = len(log)
            for target, lines, fails, _ in self.steps[state]:
                if fails and not may_fail:
                    continue
                at = start
                for line in lines:
                    if at == len(log) or line != log[at]:
                        instead[at].add(line)
                        break
                    at += 1
                    explained = max(explained, at)
                else:
                    if target not in states[at]:
                        states[at].add(target)
                        stack.append((target, at))
        accepts = "end" in states[len(log)] if complete else explained == len(log)
        return Match(accepts, explained, states[explained], instead[explained])

    def judge(self, text, complete):
        """The verdict, the number of the line to name, and the Match that they rest on."""
        lines = text.split("\n")
        log, numbers = self.select(lines), [n for n, line in enumerate(lines, 1) if self.select([line])]
        is_open = numbers[-1] == len(lines)
        faultless = self.match(log, complete, is_open)
        if faultless.accepts:
            return "conforms", None, faultless
        failing = self.match(log, complete, is_open, may_fail=True)
        verdict, match = ("violated", faultless) if failing.accepts else ("mismatch", failing)
        return verdict, numbers[min(match.explained, len(log) - 1)], match
