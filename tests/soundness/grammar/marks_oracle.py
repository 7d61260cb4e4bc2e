"""The meaning of the trees of marks_models.py: an interpreter, a tableau for LTL, and a search for fair cycles.

It shares nothing with Cairn, and reduces nothing.
"""
import functools
import re
from collections import namedtuple

from marks_models import GLOBALS, LOCALS, SKIP

MAX_ATOMIC = 20  # steps; two processes can pass control to each other forever
END = 0  # the location of a process that has ended

# `values` are those of the binders, `wheres` their conditions, and `marks` the conditions of the options that it opens.
Edge = namedtuple("Edge", "statement target values wheres marks", defaults=[(), frozenset()])
Context = namedtuple("Context", "values exit is_atomic")
State = namedtuple("State", [*GLOBALS, "a", "c", "processes"])
Process = namedtuple("Process", ["proctype", "location", *LOCALS])
Condition = namedtuple("Condition", "pid proctype mark option values")
# `enables` and `takes` are sets of conditions, as bits.
Event = namedtuple("Event", "target enables takes")


class TooLarge(Exception):
    pass


# ---- expressions ----

@functools.cache
def compiled(text):
    text = re.sub(r"\b(old|unchanged)\(((?:[^()]|\([^()]*\))*)\)", r"\1('\2')", text)
    text = re.sub(r"!(?!=)", " not ", text).replace("&&", " and ").replace("||", " or ")
    text = re.sub(r"[PQR]\[(\d)\]:", r"processes[\1].", text)
    return compile(re.sub(r"[PQR]\[(\d)\]@L", r"at_label[\1]", text).strip(), "", "eval")


def evaluate(text, names):
    return eval(compiled(text), {"skip": 1}, names)


def names_in(state, pid, edge, timeout):
    return {**state._asdict(), **state.processes[pid]._asdict(), **edge.values, "_pid": pid, "timeout": timeout,
            "_nr_pr": len(state.processes)}


def with_process(state, pid, **fields):
    processes = state.processes
    return state._replace(processes=(*processes[:pid], processes[pid]._replace(**fields), *processes[pid + 1:]))


def assigned(state, pid, target, value, names):
    if target in LOCALS:
        return with_process(state, pid, **{target: int(value)})
    if target in GLOBALS:
        return state._replace(**{target: int(value)})
    k = evaluate(target[2:-1], names)
    return state._replace(a=(*state.a[:k], int(value), *state.a[k + 1:]))


def received(state, pid, target, value, names):
    if target.isdigit() or target == "_":
        return state if target in ("_", str(value)) else None
    return assigned(state, pid, target, value, names)


# ---- control ----

class Automaton:
    """`edges` lists those of each location. The locations `within` an atomic sequence keep the control."""

    def __init__(self, body):
        self.edges, self.within, self.label = [[]], set(), None
        self.start = self.sequence(body, END, Context({}, None, False))
        self.edges = [[edge._replace(target=self.label) if edge.target == "L" else edge for edge in edges]
                      for edges in self.edges]

    def sequence(self, body, after, context):
        for k, statement in reversed(list(enumerate(body))):
            if statement[0] in ("break", "goto"):
                after = "L" if statement[0] == "goto" else context.exit
                if k > 0:
                    continue
                statement = SKIP
            after = self.location(statement, after, context)
        return after

    def location(self, statement, after, context):
        kind, here = statement[0], len(self.edges)
        if kind == "label":
            self.label = self.location(statement[1], after, context)
            return self.label
        self.edges.append([])
        self.within |= {here} if context.is_atomic else set()
        if kind == "atomic":
            self.edges[here] = self.edges[self.sequence(statement[1], after, context._replace(is_atomic=True))]
        elif kind in ("if", "do"):
            context, after = (context._replace(exit=after), here) if kind == "do" else (context, after)
            for k, (prefixes, body) in enumerate(statement[1]):
                self.edges[here] += self.members(prefixes, body, after, context, (here, k))
        else:
            self.edges[here] = [Edge(statement, after, context.values)]
        return here

    def members(self, prefixes, body, after, context, option):
        if not prefixes:
            return self.edges[self.sequence(body, after, context)]
        first, *rest = prefixes
        if isinstance(first, str):
            mark = first, option, tuple(context.values.values())
            edges = self.members(rest, body, after, context, option)
            return [edge._replace(marks=edge.marks | {mark}) for edge in edges]
        _, name, last, where = first
        return [edge._replace(wheres=(*edge.wheres, where or "1")) for value in range(last + 1) for edge in
                self.members(rest, body, after, context._replace(values={**context.values, name: value}), option)]


# ---- the state graph ----

class Graph:
    """`states` and their `events` are numbered alike, and the first `n_initial` are initial."""

    def __init__(self, tree, most):
        self.tree, self.bits = tree, {}
        self.automata = [Automaton(p.body) for p in tree.proctypes] + [Automaton(tree.initially)]
        self.has_marks = any(p.marks for p in tree.proctypes) or any(
            edge.marks for automaton in self.automata for edges in automaton.edges for edge in edges)
        self.states, self.events = list(dict.fromkeys(self.initial_states())), []
        self.n_initial = len(self.states)
        numbers = {state: k for k, state in enumerate(self.states)}
        for state in self.states:
            found = set()
            for after, parts in list(self.events_of(state, False)) or self.events_of(state, True):
                if numbers.setdefault(after, len(self.states)) == len(self.states):
                    self.states.append(after)
                found.add(Event(numbers[after], *self.conditions_of(parts)))
            self.events.append(sorted(found))
            if len(self.states) > most:
                raise TooLarge
        self.enabled = [union(event.enables for event in events) for events in self.events]
        self.names = [{**state._asdict(), "at_label": [p.location == self.automata[p.proctype].label
                                                       for p in state.processes]} for state in self.states]

    def started(self, proctype):
        return Process(proctype, self.automata[proctype].start, *[0] * len(LOCALS))

    def initial_states(self):
        active = tuple(self.started(k) for k, p in enumerate(self.tree.proctypes) for _ in range(p.active))
        todo = [State(*[0] * len(GLOBALS), (0,) * self.tree.width, (), (self.started(-1),))]
        for state in todo:
            if state.processes[0].location == END:
                yield state._replace(processes=active)
            else:
                todo += [after for after, *_ in self.steps(state, 0, False)]

    def executed(self, statement, state, pid, edge, timeout):
        """The next state, or None if the statement blocks."""
        kind, names = statement[0], names_in(state, pid, edge, timeout)
        if kind == "d_step":
            for inner in statement[1]:
                state = state and self.executed(inner, state, pid, edge, timeout)
            return state
        if kind == "test":
            return state if evaluate(statement[1], names) else None
        if kind == "set":
            return assigned(state, pid, statement[1], evaluate(statement[2], names), names)
        if kind == "send":
            is_full = len(state.c) == self.tree.capacity
            return None if is_full else state._replace(c=(*state.c, evaluate(statement[1], names)))
        if kind == "receive":
            return received(state._replace(c=state.c[1:]), pid, statement[1], state.c[0], names) if state.c else None
        if kind == "run":
            return state._replace(processes=(*state.processes, self.started(len(self.tree.proctypes) - 1)))
        return state

    def offered(self, state, pid):
        process = state.processes[pid]
        return [edge for edge in self.automata[process.proctype].edges[process.location]
                if all(evaluate(where, names_in(state, pid, edge, False)) for where in edge.wheres)]

    def steps(self, state, pid, timeout):
        """Each has the next state, and a part for each process that moves: its pid, proctype and edge."""
        found, proctype = [], state.processes[pid].proctype
        if state.processes[pid].location == END and pid == len(state.processes) - 1:
            return [(state._replace(processes=state.processes[:-1]), [(pid, proctype, None)])]
        for edge in self.offered(state, pid):
            moved, part = with_process(state, pid, location=edge.target), (pid, proctype, edge)
            if edge.statement[0] == "send" and self.tree.capacity == 0:
                value = evaluate(edge.statement[1], names_in(state, pid, edge, timeout))
                found += [(after, [part, other]) for after, other in self.receivers(moved, pid, value)]
            elif edge.statement[0] != "else" or not found:  # it waits for the options before it
                after = self.executed(edge.statement, moved, pid, edge, timeout)
                found += [(after, [part])] if after else []
        return found

    def receivers(self, state, sender, value):
        for pid, process in enumerate(state.processes):
            for edge in self.offered(state, pid) if pid != sender else []:
                if edge.statement[0] == "receive" and (after := received(
                        state, pid, edge.statement[1], value, names_in(state, pid, edge, False))):
                    yield with_process(after, pid, location=edge.target), (pid, process.proctype, edge)

    def events_of(self, state, timeout):
        for pid in range(len(state.processes)):
            for after, parts in self.steps(state, pid, timeout):
                yield from self.completed(after, parts, parts[-1], 0)

    def completed(self, state, parts, last, length):
        """The process that moved last goes on within an atomic sequence. `parts` has only the steps that begin one."""
        pid, proctype, edge = last
        further = self.steps(state, pid, False) if edge and edge.target in self.automata[proctype].within else []
        if length > MAX_ATOMIC:
            raise TooLarge
        if not further:
            yield state, parts
        for after, more in further:
            yield from self.completed(after, parts + more[1:], more[-1], length + 1)

    def bit(self, *condition):
        return self.bits.setdefault(Condition(*condition), 1 << len(self.bits))

    def conditions_of(self, parts):
        """A removal settles all conditions of its process, since the next one with that pid is another instance."""
        enables = takes = 0
        for pid, proctype, edge in parts:
            all_marks = {mark for edges in self.automata[proctype].edges for e in edges for mark in e.marks} \
                if edge is None else edge.marks
            options = union(self.bit(pid, proctype, *mark) for mark in sorted(all_marks) if mark[0] != "unfair")
            own = union(self.bit(pid, proctype, mark, None, ())
                        for mark in self.tree.proctypes[proctype].marks if mark != "unfair")
            takes |= own | options
            enables |= own if edge is None else options | own * all(mark[0] != "unfair" for mark in edge.marks)
        return enables, takes

    # ---- verdicts ----

    def has_deadlock(self):
        return any(not events and any(p.location != END for p in state.processes)
                   for state, events in zip(self.states, self.events))

    def bad_steps(self, text):
        """How many pairs of states violate a property of steps."""
        def holds(before, after):
            return evaluate(text, {**after, "old": lambda e: evaluate(e, before),
                                   "unchanged": lambda e: evaluate(e, before) == evaluate(e, after)})

        return sum(not holds(self.names[k], self.names[target]) for k, events in enumerate(self.events)
                   for target in {k, *(event.target for event in events)})

    def holds(self, formula, reading="as marked"):
        """The other readings are wrong on purpose: "no conditions", "all strong" and "no stops"."""
        if formula[0] == "step":
            return not self.bad_steps(formula[1])
        strong = union(bit for c, bit in self.bits.items() if c.mark != "fair" or reading == "all strong")
        enabled = [0] * len(self.states) if reading == "no conditions" else self.enabled
        edges = self.product(negated(formula), enabled, self.has_marks and reading != "no stops")
        return not has_fair_cycle(edges, set(edges), strong)

    def product(self, formula, enabled, may_stop):
        """A node is a state, whether the run has stopped, and the formulas that must hold from there on."""
        atoms = sorted(set(atoms_of(formula)))
        truths = [frozenset(atom for atom in atoms if evaluate(atom, names)) for names in self.names]
        nodes = [(k, False, frozenset([formula])) for k in range(self.n_initial)]
        numbers, edges = {node: k for k, node in enumerate(nodes)}, {}
        for source, (k, has_stopped, due) in enumerate(nodes):
            moves = [] if has_stopped else [(event.target, False, event.takes) for event in self.events[k]]
            moves += [(k, True, 0)] * (not moves or may_stop and not enabled[k])
            edges[source] = []
            for later, postponed in tableau(due, truths[k]):
                for target, stops, takes in moves:
                    if numbers.setdefault((target, stops, later), len(nodes)) == len(nodes):
                        nodes.append((target, stops, later))
                    edges[source].append((numbers[target, stops, later], enabled[k], takes, postponed))
        return edges


def union(masks):
    return functools.reduce(int.__or__, masks, 0)


# ---- formulas ----

def negated(formula, negate=True):
    """In negation normal form, with the operators && || X U V and ("is", atom, truth)."""
    if isinstance(formula, str):
        return "is", formula, not negate
    operator, *operands = formula
    if operator == "!":
        return negated(operands[0], not negate)
    if operator in ("->", "<>", "[]"):
        return negated({"->": ("||", ("!", operands[0]), operands[-1]), "<>": ("U", "1", operands[0]),
                        "[]": ("V", "0", operands[0])}[operator], negate)
    dual = {"&&": "||", "||": "&&", "U": "V", "V": "U", "X": "X"}
    return dual[operator] if negate else operator, *(negated(operand, negate) for operand in operands)


def atoms_of(formula):
    return [formula[1]] if formula[0] == "is" else [atom for operand in formula[1:] for atom in atoms_of(operand)]


@functools.lru_cache(10000)
def tableau(due, truths):
    """The ways to meet the formulas where the atoms `truths` hold: what is due next, and which U are postponed."""
    def ways(todo, later, postponed):
        if not todo:
            return {(later, postponed)}
        formula, *rest = todo
        operator, a, b = formula[0], formula[1], formula[-1]
        if operator == "is":
            return ways(rest, later, postponed) if (a in truths) == b else set()
        if operator == "X":
            return ways(rest, later | {a}, postponed)
        if operator == "&&":
            return ways([a, b, *rest], later, postponed)
        if operator == "||":
            return ways([a, *rest], later, postponed) | ways([b, *rest], later, postponed)
        if operator == "U":
            return ways([b, *rest], later, postponed) | ways([a, *rest], later | {formula}, postponed | {formula})
        return ways([a, b, *rest], later, postponed) | ways([b, *rest], later | {formula}, postponed)

    return ways(list(due), frozenset(), frozenset())


# ---- fair cycles ----

def components(edges, nodes):
    """The strongly connected components within `nodes`, by Kosaraju's algorithm."""
    order, seen, sources = [], set(), {node: [] for node in nodes}
    stack = [(node, False) for node in nodes]
    while stack:
        node, is_finished = stack.pop()
        if is_finished:
            order.append(node)
        elif node not in seen:
            seen.add(node)
            stack.append((node, True))
            for target in {edge[0] for edge in edges[node]} & nodes:
                sources[target].append(node)
                stack.append((target, False))
    for root in reversed(order):
        component = [root] if root in seen else []
        seen.discard(root)
        for node in component:
            component += [source for source in sources[node] if source in seen]
            seen.difference_update(sources[node])
        yield set(component)


def has_fair_cycle(edges, nodes, strong):
    """Streett emptiness. An edge has its target, the conditions enabled before it, those taken, and the postponed U."""
    for component in components(edges, nodes):
        inner = [edge for node in component for edge in edges[node] if edge[0] in component]
        if not inner or frozenset.intersection(*(edge[3] for edge in inner)):
            continue
        taken = union(edge[2] for edge in inner)
        if functools.reduce(int.__and__, (edge[1] for edge in inner)) & ~taken:
            continue
        owed = union(edge[1] for edge in inner) & strong & ~taken
        if not owed or has_fair_cycle(edges, {node for node in component if not edges[node][0][1] & owed}, strong):
            return True
    return False
