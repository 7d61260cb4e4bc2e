"""The whole state graph of a model from printing.py, by an interpreter that shares nothing with Cairn."""
import functools
from collections import namedtuple

from printing import CAPACITY

Process = namedtuple("Process", "at x y i")  # `at` is a statement, or None at the end
State = namedtuple("State", "g h q processes output")  # between steps, `output` is the unfinished line
# An atomic sequence is one step. `target` is None after a model error, and `executed` has its source lines.
Step = namedtuple("Step", "target lines fails executed")


class TooLarge(Exception):
    pass


@functools.cache
def function(expression):
    return eval(f"lambda g, h, q, x, y, i, _pid, _nr_pr, timeout: {expression}")


def with_process(state, pid, **values):
    processes = state.processes
    return state._replace(processes=(*processes[:pid], processes[pid]._replace(**values), *processes[pid + 1:]))


def stored(state, pid, name, value):
    """The state after an assignment or a receive, or None if `name` is a constant other than the value."""
    if name.isdigit():
        return state if int(name) == value else None
    return state._replace(**{name: value}) if name in "gh" else with_process(state, pid, **{name: value})


def heads(s):
    """The simple statements that a process at `s` can start with."""
    if s is None:
        return []
    return [head for part in s.parts for head in heads(part[0])] if s.parts else [s]


class Graph:
    """steps[n] leave states[n]. State 0 is the initial one."""

    def __init__(self, model, most):
        self.bodies, self.next, self.block = model.bodies, {}, {None: None}
        for body in model.bodies.values():
            self.link(body, None, None, None)
        self.states = [State(0, 0, (), tuple(Process(model.bodies[name][0], 0, 0, 0) for name in model.active), "")]
        self.numbers, self.steps = {self.states[0]: 0}, []
        for state in self.states:
            self.steps.append(self.expand(state, False) or self.expand(state, True))
            if len(self.states) > most:
                raise TooLarge
        self.ends = {n for n, state in enumerate(self.states)
                     if not self.steps[n] and all(p.at is None or p.at.is_end for p in state.processes)}

    def link(self, sequence, after, after_loop, block):
        for s, following in zip(sequence, [*sequence[1:], after]):
            self.next[s], self.block[s] = after_loop if s.kind == "break" else following, block
            for part in s.parts:
                if s.kind == "do":
                    self.link(part, s, following, block)
                else:
                    self.link(part, following, after_loop, block if s.kind == "if" else s)

    def execute(self, state, pid, s, timeout):
        """Yields the next state, the process that has control, the statements executed, and whether they fail."""
        try:
            value = function(s.value)(*state[:3], *state.processes[pid][1:], pid, len(state.processes), timeout)
        except ZeroDivisionError:
            yield None, pid, [s], True
            return
        if s.kind == "receive" or (s.kind == "guard" and not value):
            return
        state = with_process(state, pid, at=self.next[s])
        if s.kind == "send":
            for other, process in enumerate(state.processes):
                for head in heads(process.at):
                    if other != pid and head.kind == "receive" and (after := stored(state, other, head.name, value)):
                        yield with_process(after, other, at=self.next[head]), other, [s, head], False
            return
        if s.kind == "set":
            state = stored(state, pid, s.name, value)
        elif s.kind == "print":
            state = state._replace(output=state.output + s.name.replace("%d", str(value)))
        elif s.kind == "put":
            state = len(state.q) < CAPACITY and state._replace(q=(*state.q, value))
        elif s.kind == "get":
            state = state.q and stored(state._replace(q=state.q[1:]), pid, s.name, state.q[0])
        elif s.kind == "run":
            state = state._replace(processes=(*state.processes, Process(self.bodies[s.name][0], value, 0, 0)))
        if state:
            yield state, pid, [s], s.kind == "assert" and not value

    def moves(self, state, pid, timeout):
        at, found = state.processes[pid].at, []
        for s in heads(at):
            if s.kind != "else" or not found:  # else is the last option
                found += self.execute(state, pid, s, timeout)
        return found[:1] if self.block[at] and self.block[at].kind == "d_step" else found

    def finish(self, move, has_failed, executed):
        """The steps that begin with a move: an atomic sequence continues until it ends or blocks."""
        state, pid, statements, fails = move
        executed = executed + [s.line for s in statements]
        block = self.block[statements[-1]]
        if state and block and block is self.block[state.processes[pid].at] and (more := self.moves(state, pid, False)):
            return [step for move in more for step in self.finish(move, has_failed or fails, executed)]
        return [self.step(state, has_failed or fails, executed)]

    def step(self, state, fails, executed):
        if state is None:
            return Step(None, [], True, executed)
        *lines, rest = state.output.split("\n")
        state = state._replace(output=rest)
        number = self.numbers.setdefault(state, len(self.states))
        if number == len(self.states):
            self.states.append(state)
        return Step(number, lines, fails, executed)

    def expand(self, state, timeout):
        steps = [step for pid in range(len(state.processes)) for move in self.moves(state, pid, timeout)
                 for step in self.finish(move, False, [])]
        if state.processes and state.processes[-1].at is None:
            steps.append(self.step(state._replace(processes=state.processes[:-1]), False, []))
        return steps
