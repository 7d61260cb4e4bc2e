#!/usr/bin/env python3
"""Compares Cairn's verdicts for formulas under each memory model with a search for fair cycles in oracle.py's graph.

    liveness.py [--cairn PROGRAM] [--count N] [--first SEED] [--model NAME]

In a fair run every store arrives, for each thread and cell, whatever --fairness says. An arrival is no step of a
thread. Under ra, it is a thread's view passing a message, which may happen at any time. A fence or a locked step
waits until the stores that it needs have arrived, so a formula sees each of them.

The graph is cut where more than BOUND stores are pending in one buffer or cell. A cycle in the rest is real, so Cairn
must find a violation. If a graph that was cut has none, Cairn must not find one with `--buffer BOUND`.
"""
import itertools
import random
import sys
from collections import Counter

from oracle import END, Ambiguous, Move, Step, System, TooLarge, join, put
from programs import BREAK, ELSE, FENCE, SKIP, Global, Proctype, Program, Variable, loads, promela, spell, stores, walk
from running import Check, drive, role_options

BOUND, MOST_STATES = 2, 1200
FORMULAS = ("<> {p}", "[] <> {p}", "<> [] {p}", "[] ({q} -> <> {p})")
WAYS = {"plain": [], "symbolic": ["--engine", "symbolic"], "unreduced": ["--engine", "explicit", "--plan", "none"],
        "reduced": ["--plan-after", "1"]}
DONE, TICK = Global("done"), Global("tick")


def draw_bodies(rng, x, y, z):
    """Threads that wait for x, or whose store to x may stay pending while they keep busy with y and z."""
    def fence(chance):
        return [FENCE] * (rng.random() < chance)

    def until(cell, value=1):
        test = ("wait", ("==", cell, value))
        return rng.choice([test, ("do", [test, BREAK], [ELSE]), ("do", [test, BREAK], [ELSE, flip(TICK)]),
                           ("do", [("set", "r", cell), ("if", [("wait", ("==", "r", value)), BREAK], [ELSE])]),
                           ("do", [test, BREAK], [ELSE, FENCE])])

    def flip(cell):
        return "set", cell, ("-", 1, cell)

    def forever(*body):
        return "do", [SKIP] * (body[0][0] == "do") + list(body)

    def noise():
        cell = rng.choice([x, y, z])
        return rng.choice([("set", cell, rng.randint(0, 1)), flip(cell), until(cell, rng.randint(0, 1)), FENCE,
                           flip(TICK), ("atomic", [("wait", ("==", cell, 0)), ("set", cell, 1)])])

    def lock(mine, other, inside):
        return [("set", mine, 1), *fence(0.5), until(other, 0), inside, ("set", mine, 0)]
    finish, start = ("set", DONE, 1), ("set", x, 1)
    ping, pong = forever(flip(y), ("wait", ("==", z, y))), forever(("wait", ("!=", z, y)), flip(z))
    spin = ("atomic", [("wait", ("==", x, 0)), start])
    strobe = [start, *[("set", y, 1)] * (rng.random() < 0.2), ("set", x, 0),
              rng.choice([FENCE, FENCE, *(("atomic", [("set", "r", cell), ("set", cell, 0)]) for cell in (x, z))])]
    bodies = rng.choice([
        [[forever(*strobe)], [until(x), finish]],
        [[*strobe, flip(TICK)], [until(x), finish]],
        [[forever(start, ("set", y, 1), FENCE, ("set", y, 0), ("set", x, 0), FENCE)], [until(y), until(x, 0), finish]],
        [[start, rng.choice([forever(flip(TICK)), until(y), forever(("set", "r", x))])], [until(x), finish]],
        [[start, ping], [pong]],
        [[start, ping], [pong], [until(x), finish]],
        [[("set", y, 1), start, ping], [pong]],
        [[start, forever(flip(y), *fence(0.5))], [until(rng.choice([x, y])), finish]],
        [[forever(start, *fence(0.7), ("set", x, 0), FENCE)], [until(x), finish]],
        [[start, *fence(0.4), ("if", [("wait", ("==", y, 1)), ("set", z, 1)], [ELSE])],
         [("set", y, 1), *fence(0.6), ("if", [("wait", ("==", x, 0)), until(z)], [ELSE]), finish]],
        [[("set", y, 1), *fence(0.3), start], [until(x), ("if", [("wait", ("==", y, 1)), finish], [ELSE, until(z)])]],
        [lock(x, y, finish), lock(y, x, flip(TICK))],
        [[forever(*lock(x, y, flip(TICK)), FENCE)], lock(y, x, finish)],
        [[forever(spin, flip(TICK), ("set", x, 0))], [spin, finish, ("set", x, 0)]],
        [[noise(), forever(noise(), noise(), *fence(0.7))], [noise(), noise(), finish]]])
    for body in bodies:
        if rng.random() < 0.2:
            body.insert(rng.randrange(len(body)), noise())
    return bodies


class Graph:
    def __init__(self, program, model, is_stepwise=True):
        """Unless `is_stepwise`, a fence may commit several stores at once, which is wrong."""
        self.system = system = System(program, model)
        self.states, self.edges, self.is_cut = [system.initial], [], False
        self.enabled, self.pending, numbers = [], [], {system.initial: 0}
        for state in self.states:
            moves = [m for m in system.moves(state) if not (m.movers and m.arrived and is_stepwise)]
            moves += self.arrivals(state)
            moves = [m._replace(arrived=m.arrived + self.passed(state, m.state)) for m in moves]
            self.enabled.append({me for me in range(len(state.threads)) if Step(system, state, me).run()})
            self.pending.append(self.pending_in(state))
            self.edges.append([])
            for move in moves or [Move(state, (), ())]:
                after = system.forget(move.state)
                if self.backlog(after) > BOUND:
                    self.is_cut = True
                    continue
                if after not in numbers:
                    numbers[after] = len(self.states)
                    self.states.append(after)
                self.edges[-1].append((numbers[after], {*move.movers, *move.arrived}))
            if len(self.states) > MOST_STATES:
                raise TooLarge

    def pending_in(self, state):
        pending = {(me, cell) for me, thread in enumerate(state.threads) for cell, _ in thread.buffer}
        return pending | {(me, cell) for me, thread in enumerate(state.threads) if thread.place != END
                          for cell, time in enumerate(thread.view) if time + 1 < len(state.messages[cell])}

    def arrivals(self, state):
        moves = []
        for me, cell in sorted(self.pending_in(state)) if self.system.model == "ra" else ():
            thread = state.threads[me]
            for message in state.messages[cell][thread.view[cell] + 1:]:
                after = thread._replace(view=join(thread.view, message.view))
                moves.append(Move(state._replace(threads=put(state.threads, me, after)), (), ()))
        return moves

    @staticmethod
    def passed(before, after):
        return tuple((me, cell) for me, (old, new) in enumerate(zip(before.threads, after.threads))
                     for cell, time in enumerate(old.view) if new.view[cell] > time)

    def backlog(self, state):
        if self.system.model == "ra":
            return max(map(len, state.messages)) - 1
        buffers = Counter((me, cell if self.system.model == "pso" else None)
                          for me, thread in enumerate(state.threads) for cell, _ in thread.buffer)
        return max(buffers.values(), default=0)

    def where(self, expression):
        _, name, value = expression
        return {n for n, state in enumerate(self.states) if state.memory[self.system.names.index(name)] == value}

    def reach(self, starts, within, edges=None):
        seen, todo = starts & within, list(starts & within)
        while todo:
            for target, _ in (edges or self.edges)[todo.pop()]:
                if target in within and target not in seen:
                    seen.add(target)
                    todo.append(target)
        return seen

    def components(self, within):
        backward = [[] for _ in self.states]
        for source in within:
            for target, _ in self.edges[source]:
                backward[target].append((source, None))
        left = set(within)
        while left:
            root = {max(left)}
            component = self.reach(root, self.reach(root, left), backward)
            left -= component
            yield component

    def has_fair_cycle(self, within, visited, fairness, stores_arrive):
        """Whether a fair run can stay within these states, and visit one of `visited` again and again."""
        for component in self.components(within):
            labels = [label for source in component for target, label in self.edges[source] if target in component]
            if not labels or not component & visited:
                continue
            happens = set().union(*labels)
            if stores_arrive and set.intersection(*(self.pending[n] for n in component)) - happens:
                continue
            if fairness == "weak" and set.intersection(*(self.enabled[n] for n in component)) - happens:
                continue
            rest = {n for n in component if fairness != "strong" or self.enabled[n] <= happens}
            if rest == component or self.has_fair_cycle(rest, visited, fairness, stores_arrive):
                return True
        return False

    def holds(self, formula, p, q, fairness, stores_arrive=True):
        everywhere = set(range(len(self.states)))
        bad = everywhere - self.where(p)
        within = [self.reach({0}, bad), bad, everywhere, self.reach(self.where(q), bad)][FORMULAS.index(formula)]
        return not self.has_fair_cycle(within, bad, fairness, stores_arrive)


def draw(model, seed):
    """A program, its graph, a formula with its propositions, and a fairness. Most of those that are kept would have
    another verdict if stores need not arrive, or arrived at once."""
    for attempt in itertools.count():
        rng = random.Random(f"{model}.{seed}.{attempt}")
        is_array = rng.random() < 0.25
        cells = [Global("a", index) for index in range(3)] if is_array else [Global(name) for name in "xyz"]
        variables = {cell.name: Variable("bit", 3 if is_array else None) for cell in cells}
        bodies = draw_bodies(rng, *cells)
        program = Program({**variables, "done": Variable("bit", role="ghost"), "tick": Variable("bit", role="ghost")},
                          [Proctype(name, body) for name, body in zip("PQR", bodies)])
        try:
            graph, plain = Graph(program, model), Graph(program, "sc")
            hasty = graph if model == "ra" else Graph(program, model, False)
        except (Ambiguous, TooLarge):
            continue
        # Under ra, whether a thread is enabled again and again would depend on which old values it is shown.
        stores_forever = any(name.name in variables for body in bodies for s in walk(body) if s[0] == "do"
                             for name in stores([s]))
        written = [name for body in bodies for name in stores(body)]
        for _ in range(4):
            p, q = (("==", rng.choice(written), rng.choice([1, 1, 1, 0])) for _ in range(2))
            question = (rng.choice(FORMULAS), p, q,
                        rng.choice(["none", "weak", "weak", "strong"][:3 if model == "ra" and stores_forever else 4]))
            holds = graph.holds(*question)
            notes = {"verified" if holds else "violated": True, "cut": graph.is_cut,
                     "decided by arrival": holds != graph.holds(*question, False),
                     "decided by the memory model": holds != plain.holds(*question),
                     "decided within a fence": holds != hasty.holds(*question),
                     "decided by fairness": holds != graph.holds(*question[:3], "none")}
            if holds and graph.is_cut and model == "ra":
                continue  # the bounds cannot be compared
            if (notes["decided by arrival"] or notes["decided by the memory model"] or notes["decided within a fence"]
                    or rng.random() < 0.15):
                return program, question, [note for note in notes if notes[note]]


def test(cairn, model, seed):
    program, (formula, p, q, fairness), notes = draw(model, seed)
    used = {name.name for proctype in program.proctypes for name in loads(proctype.body) + stores(proctype.body)}
    program.variables = {name: variable for name, variable in program.variables.items() if name in used}
    options = ["--memory-model", model, *role_options(program, True), "--locked", "all", "--fairness", fairness,
               "--ltl", formula.format(p=spell(p), q=spell(q))]
    is_open = "cut" in notes and "verified" in notes
    for way in (list(WAYS)[seed % 2], list(WAYS)[2 + seed // 2 % 2]):
        check = Check(cairn, promela(program, True, has_init=False) if seed % 3 else promela(program, False),
                      options + WAYS[way] + ["--buffer", str(BOUND)] * is_open)
        claim, = (claim for claim in check.answer["claims"] if claim["name"] is not None)
        check.expect("verified" if "verified" in notes else "violated", *["inconclusive"] * is_open, claim=claim)
    return notes


if __name__ == "__main__":
    sys.exit(drive(test, [("verified", 20), ("violated", 20), ("decided by arrival", 20),
                          ("decided by the memory model", 100), ("decided by fairness", 100),
                          ("decided within a fence", 100, "tso", "pso")]))
