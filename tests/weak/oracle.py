"""The operational semantics of sc, tso, pso and ra for the programs of programs.py. It shares nothing with Cairn.

tso   x86-TSO (Owens, Sarkar and Sewell, 2009): an unbounded FIFO of stores for each thread.
pso   The same, but only stores to one cell keep their order. A cell is a scalar or an element of an array.
ra    Strong release/acquire (Lahav, Giannarakis and Vafeiadis, 2016), with timestamps and views. A store adds a message
      with the next timestamp of its cell and the view of its thread. A load takes any message that is not older than
      the thread's view, and joins the message's view into that.

A locked step acts directly on memory. Under tso it empties the buffer, and under pso it commits the cells that it
accesses. An exchange is a block that loads a cell and then stores it, and touches nothing else that a thread loads. It
is locked for that variable alone, and so is an `else` beside it. Under ra, one that stores nothing is a plain load. All
other locked steps are guesses, and so are the fences of buffered channels: the plain reading has neither.

Promela needs three decisions under ra. An indivisible step reads all its cells from one view. A guard that blocks is a
spin loop, so a load that fails still moves the view. And a locked step acquires only the cells that it really reads.
"""
import itertools
import operator
from collections import namedtuple

from programs import BLOCKS, CHOICES, ELSE, REGISTERS, Global, leaves, loads, stores, walk

OPERATORS = {"+": operator.add, "-": operator.sub, "*": operator.mul, "&": operator.and_, "==": operator.eq,
             "!=": operator.ne, "<": operator.lt, "&&": lambda a, b: bool(a and b), "||": lambda a, b: bool(a or b)}
TRUNCATE = {"bit": lambda v: v & 1, "byte": lambda v: v & 255, "short": lambda v: (v + 32768) % 65536 - 32768,
            "int": int}
START, END, UNBORN = 0, 1, 2  # places of a thread

# `variables` are those that a step accesses directly.
Lock = namedtuple("Lock", "variables is_exchange")
PLAIN = Lock((), False)
Edge = namedtuple("Edge", "statement target lock")
Thread = namedtuple("Thread", "place registers buffer view")
Message = namedtuple("Message", "value view")  # its timestamp is its position among the messages of its cell
# Under ra, `memory` has the newest values, and `fenced` is the view of the last update of the fences' hidden cell.
State = namedtuple("State", "threads memory channels messages fenced")
# `movers` are the threads that executed a statement. `arrived` has a pair (thread, cell) for each store that arrived.
Move = namedtuple("Move", "state movers arrived")


class TooLarge(Exception):
    pass


class Ambiguous(Exception):
    """Whether a step is locked depends on how well an analysis tells the elements of an array apart."""


def join(a, b):
    return tuple(map(max, a, b))


def put(values, position, value):
    return values[:position] + (value,) + values[position + 1:]


class Code:
    """The control flow graph of one thread."""

    def __init__(self, system, me):
        self.system, self.me = system, me
        self.edges, self.inside, self.block = [[], [], []], set(), None
        self.add(system.threads[me].body, START, END, None, None)
        for edges in self.edges:
            exchanges = [edge.lock for edge in edges if edge.lock.is_exchange]
            edges[:] = [e._replace(lock=exchanges[0]) if exchanges and e.statement == ELSE else e for e in edges]
        self.reads = [sorted(self.plain_reads(place)) for place in range(len(self.edges))]

    def add(self, body, place, end, loop_end, lock):
        """`lock` is None outside blocks."""
        for position, statement in enumerate(body):
            kind, target = statement[0], end
            if position + 1 < len(body):
                target = len(self.edges)
                self.edges.append([])
                if lock is not None and not self.is_interrupted(body, position + 1, lock):
                    self.inside.add(target)
            if kind in CHOICES:
                for option in statement[1:]:
                    self.add(option, place, *((target, loop_end) if kind == "if" else (place, target)), lock)
            else:
                own = self.system.lock_of(self.me, statement) if lock is None else lock
                if kind in BLOCKS:
                    self.block = statement
                    self.add(statement[1], place, target, loop_end, own)
                else:
                    if lock == PLAIN and not self.system.guesses:
                        own = self.exchange_in_block(statement)
                    self.edges[place].append(Edge(statement, loop_end if kind == "break" else target, own))
            place = target

    def exchange_in_block(self, statement):
        """In the plain reading, a first load and the store after it are locked if others store the cell too, and so is
        an update."""
        steps = [s for s in walk([self.block]) if s[0] not in BLOCKS + CHOICES]
        for name in loads([statement]) + stores([statement]):
            own = [s for s in steps if name in loads([s]) + stores([s])]
            end = next((n + 1 for n, s in enumerate(own) if name in stores([s])), 0)
            is_update = name in loads([statement]) and name in stores([statement])
            is_part = name in loads(own[:1]) and any(s is statement for s in own[:end])
            if (is_update or is_part) and self.system.is_contended(self.me, name):
                return Lock((name.name,), True)
        return PLAIN

    def is_interrupted(self, body, position, lock):
        """The plain reading doubts that a fence or an exchange is one instruction with the accesses before it."""
        if self.system.guesses or lock != PLAIN or body[position][0] in CHOICES:
            return False
        model, memory = self.system.model, self.system.program.with_role("memory")
        before = list(itertools.takewhile(lambda s: s[0] != "fence", reversed(body[:position])))
        stored, loaded = ([name.name for s in before for name in accesses([s])
                           if name.name in memory and name.name not in self.exchange_in_block(s).variables]
                          for accesses in (stores, loads))
        exchanged = self.exchange_in_block(body[position]).variables
        n_stores = sum(name.name in memory for name in stores(body[:position]))
        is_fence = body[position][0] == "fence" or model == "tso" and exchanged
        return bool(is_fence and (n_stores > (model == "tso") or stored and loaded)
                    or model != "ra" and set(stored) & set(exchanged))

    def plain_reads(self, place):
        """The cells that a step from this place may load without being locked."""
        cells = set()
        for edge in self.edges[place]:
            if edge.lock == PLAIN or edge.lock.is_exchange:
                cells |= self.system.cells_of(self.me, loads([edge.statement]))
                cells |= self.plain_reads(edge.target) if edge.target in self.inside else set()
        return cells


class Step:
    """A copy of a state, which one thread changes during an indivisible step."""

    def __init__(self, system, state, me, timeout=False):
        self.system, self.me, self.timeout = system, me, timeout
        self.threads, self.memory, self.channels, self.messages, self.fenced = state
        self.place, self.registers, self.buffer, self.view = self.threads[me]
        self.arrived = ()
        self.must_fail = self.has_swapped = False  # of an exchange

    def state(self):
        me = Thread(self.place, self.registers, self.buffer, self.view)
        return State(put(self.threads, self.me, me), self.memory, self.channels, self.messages, self.fenced)

    def copy(self):
        other = Step(self.system, self.state(), self.me, self.timeout)
        other.arrived, other.must_fail, other.has_swapped = self.arrived, self.must_fail, self.has_swapped
        return other

    def cell(self, name, lock):
        return self.system.first[name.name] + (0 if name.index is None else self.value(name.index, lock))

    def value(self, expression, lock=PLAIN):
        if isinstance(expression, int):
            return expression
        if isinstance(expression, str):
            if expression in REGISTERS:
                return self.registers[REGISTERS.index(expression)]
            return self.me + 1 if expression == "_pid" else self.timeout
        if isinstance(expression, Global):
            return self.load(self.cell(expression, lock), lock)
        sign, left, right = expression
        return int(OPERATORS[sign](self.value(left, lock), self.value(right, lock)))

    def load(self, cell, lock):
        is_locked = self.system.names[cell].name in lock.variables and not (lock.is_exchange and self.must_fail)
        if self.system.model == "ra" and self.system.cells[cell].role == "memory":
            message = self.messages[cell][-1 if is_locked else self.view[cell]]
            if is_locked:
                self.view = join(self.view, message.view)
            return message.value
        if is_locked:
            self.commit_cell(cell)
        for buffered, value in reversed(self.buffer):
            if buffered == cell:
                return value
        return self.memory[cell]

    def store(self, cell, value, lock):
        variable, model = self.system.cells[cell], self.system.model
        value = TRUNCATE[variable.type](value)
        if variable.role == "strong":
            self.fence()
        if self.system.names[cell].name in lock.variables:
            self.commit_cell(cell)
            self.has_swapped = True
        elif variable.role == "memory" and model in ("tso", "pso"):
            self.buffer += ((cell, value),)
            if model == "pso":  # the order between cells means nothing
                self.buffer = tuple(sorted(self.buffer, key=operator.itemgetter(0)))
            return
        self.memory = put(self.memory, cell, value)
        if variable.role == "memory" and model == "ra":
            self.view = put(self.view, cell, len(self.messages[cell]))
            self.messages = put(self.messages, cell, self.messages[cell] + (Message(value, self.view),))

    def commit(self, position):
        cell, value = self.buffer[position]
        self.buffer = self.buffer[:position] + self.buffer[position + 1:]
        self.memory = put(self.memory, cell, value)
        self.arrived += ((self.me, cell),)

    def commit_cell(self, cell):
        while cell in (cells := [buffered for buffered, _ in self.buffer]):
            self.commit(cells.index(cell))

    def drain(self):
        while self.buffer:
            self.commit(0)

    def fence(self):
        self.drain()
        self.view = self.fenced = join(self.view, self.fenced)

    def assign(self, register, value):
        self.registers = put(self.registers, REGISTERS.index(register), TRUNCATE["short"](value))

    def is_executable(self, edge):
        """A rendezvous is not, since it takes two threads."""
        kind, *parts = edge.statement
        if kind == "wait":
            return (self if edge.lock == PLAIN else self.copy()).value(parts[0], edge.lock)
        if kind in ("send", "receive"):
            length = len(self.channels[self.system.channel[parts[0]]])
            return length > 0 if kind == "receive" else length < self.system.program.channels[parts[0]]
        return kind != "else"

    def execute(self, edge):
        (kind, *parts), lock = edge.statement, edge.lock
        if (lock != PLAIN and self.system.model == "tso" or kind == "run"
                or kind in ("send", "receive") and self.system.guesses):
            self.drain()
        if kind == "set" and isinstance(parts[0], Global):
            self.store(self.cell(parts[0], lock), self.value(parts[1], lock), lock)
        elif kind == "set":
            self.assign(parts[0], self.value(parts[1], lock))
        elif kind in ("wait", "else") and lock != PLAIN:
            for tried in [edge] if kind == "wait" else self.system.code[self.me].edges[self.place]:
                if tried.statement[0] == "wait":
                    self.value(tried.statement[1], lock)
        elif kind == "fence":
            self.fence()
        elif kind == "run":
            child = [p.name for p in self.system.threads].index(parts[0])
            self.threads = put(self.threads, child, self.threads[child]._replace(place=START, view=self.view))
        elif kind in ("send", "receive"):
            channel = self.system.channel[parts[0]]
            queue = self.channels[channel]
            if kind == "receive":
                self.assign(parts[1], queue[0])
            queue = queue[1:] if kind == "receive" else queue + (self.value(parts[1]),)
            self.channels = put(self.channels, channel, queue)
        self.place = edge.target

    def run(self):
        """The ends of the indivisible steps from here. A block goes on until it ends or blocks. This uses up self."""
        code, ends = self.system.code[self.me], []
        edges = code.edges[self.place]
        edges = [e for e in edges if self.is_executable(e)] or [e for e in edges if e.statement[0] == "else"]
        for edge in edges:
            after = self if edge is edges[-1] else self.copy()
            after.execute(edge)
            ends += (after.place in code.inside and after.run()) or [after]
        return ends

    def failures(self):
        """Under ra, the ends of the exchanges from here that load from the view, and store nothing."""
        edges = self.system.code[self.me].edges[self.place]
        if self.system.model != "ra" or not any(edge.lock.is_exchange for edge in edges):
            return []
        step = self.copy()
        step.must_fail = True
        return [end for end in step.run() if not end.has_swapped]


class System:
    def __init__(self, program, model, guesses=True):
        assert model != "ra" or not (program.channels or program.with_role("strong")), "these have no meaning here"
        self.program, self.model, self.threads, self.guesses = program, model, program.threads(), guesses
        self.cells, self.names, self.first = [], [], {}
        for name, variable in program.variables.items():
            self.first[name] = len(self.cells)
            for index in range(variable.length) if variable.length else [None]:
                self.cells.append(variable)
                self.names.append(Global(name, index))
        self.channel = {name: number for number, name in enumerate(program.channels)}
        self.code = [Code(self, me) for me in range(len(self.threads))]
        self.zero = (0,) * len(self.cells) if model == "ra" else ()
        memory = tuple(variable.initial for variable in self.cells)
        threads = [Thread(UNBORN if p.is_child else START, (0,) * len(REGISTERS), (), self.zero) for p in self.threads]
        messages = tuple((Message(value, self.zero),) for value in memory) if model == "ra" else ()
        self.initial = State(tuple(threads), memory, ((),) * len(self.channel), messages, self.zero)

    def cells_of(self, me, names, is_exact=True):
        """The cells of memory that these Globals may denote in a thread."""
        def constant(e):
            if isinstance(e, tuple):
                return OPERATORS[e[0]](constant(e[1]), constant(e[2]))
            return me + 1 if e == "_pid" else e or 0
        cells = set()
        for name, index in names:
            variable = self.program.variables[name]
            if variable.role == "memory":
                is_known = is_exact and all(leaf == "_pid" or isinstance(leaf, int) for leaf in leaves(index))
                offsets = [constant(index)] if is_known else range(variable.length or 1)
                cells |= {self.first[name] + offset for offset in offsets}
        return cells

    def exchanged(self, statement):
        """The variable of an exchange, or None."""
        steps = [s for s in walk([statement]) if s[0] not in BLOCKS + CHOICES]
        if statement[0] not in BLOCKS or any(s[0] in ("send", "receive") for s in steps):
            return None
        loaded = {name.name for p in self.threads for name in loads(p.body)} & set(self.program.with_role("memory"))
        touched = {name for name in loads(steps) + stores(steps) if name.name in loaded}
        updated = {name for n, s in enumerate(steps) for name in stores([s]) if name in loads(steps[:n + 1])}
        if len(touched) != 1 or not touched <= updated:
            return None
        name = touched.pop()
        return name.name if name in loads([next(s for s in steps if name in loads([s]) + stores([s]))]) else None

    def is_contended(self, me, name):
        return (self.program.variables[name.name].role == "memory"
                and not any(isinstance(leaf, str) for leaf in leaves(name.index))
                and any(name in stores(p.body) for other, p in enumerate(self.threads) if other != me))

    def lock_of(self, me, statement):
        if variable := self.exchanged(statement):
            return Lock((variable,), True)
        return Lock(tuple(self.first), False) if self.guesses and self.seems_locked(me, statement) else PLAIN

    def seems_locked(self, me, statement):
        def decide(me, is_exact):
            others = set().union(*(self.cells_of(other, stores(p.body), is_exact)
                                   for other, p in enumerate(self.threads) if other != me))
            read, written = (self.cells_of(me, f([statement]), is_exact) for f in (loads, stores))
            if statement[0] == "set":
                return bool(read & written & others) and (not is_exact or statement[1] in loads([statement]))
            uses_channel = any(s[0] in ("send", "receive") for s in walk([statement]))
            return bool(written and (read & others or uses_channel))
        answers = {decide(twin, is_exact) for twin, p in enumerate(self.threads) if p is self.threads[me]
                   for is_exact in (False, True)}
        if len(answers) > 1:
            raise Ambiguous
        return answers.pop()

    def views(self, state, me):
        """The views that a thread may have after it has taken a message for each cell that it is about to load."""
        thread = state.threads[me]
        views = {thread.view}
        for cell in self.code[me].reads[thread.place] if self.model == "ra" else ():
            views = {join(view, message.view) for view in views for message in state.messages[cell][view[cell]:]}
        return views

    def rendezvous(self, state):
        for sender, receiver in itertools.permutations(range(len(self.threads)), 2):
            for send, receive in itertools.product(*(self.code[t].edges[state.threads[t].place]
                                                     for t in (sender, receiver))):
                if (send.statement[0] == "send" and receive.statement[:2] == ("receive", send.statement[1])
                        and self.program.channels[send.statement[1]] == 0):
                    first = Step(self, state, sender)
                    first.drain()
                    first.place = send.target
                    second = Step(self, first.state(), receiver)
                    second.drain()
                    second.assign(receive.statement[2], first.value(send.statement[2]))
                    second.place = receive.target
                    yield Move(second.state(), (sender, receiver), first.arrived + second.arrived)

    def moves(self, state, timeout=False):
        moves = list(self.rendezvous(state)) if 0 in self.program.channels.values() else []
        for me, thread in enumerate(state.threads):
            for view in self.views(state, me) if thread.place not in (END, UNBORN) else ():
                step = Step(self, state, me, timeout)
                step.view = view
                ends = step.failures() + step.run()
                moves += [Move(end.state(), (me,), end.arrived) for end in ends]
                if not ends and view != thread.view:
                    moves.append(Move(step.state(), (), ()))
            for position, (cell, _) in enumerate(thread.buffer):
                if position == 0 or self.model == "pso" and thread.buffer[position - 1][0] != cell:
                    step = Step(self, state, me)
                    step.commit(position)
                    moves.append(Move(step.state(), (), step.arrived))
        return moves if moves or timeout else self.moves(state, True)

    def forget(self, state):
        """Drops the messages that no running thread can load any more, and renumbers the others."""
        if self.model != "ra":
            return state
        newest = tuple(len(messages) - 1 for messages in state.messages)
        oldest = tuple(map(min, newest, newest, *(t.view for t in state.threads if t.place not in (END, UNBORN))))
        threads = tuple(t._replace(view=self.zero) if t.place == END else t for t in state.threads)
        if oldest == self.zero:
            return state._replace(threads=threads)

        def shift(view):
            return tuple(map(operator.sub, join(view, oldest), oldest))
        messages = tuple(tuple(Message(m.value, shift(m.view)) for m in messages[first:])
                         for messages, first in zip(state.messages, oldest))
        return State(tuple(t._replace(view=shift(t.view)) for t in threads), state.memory, state.channels, messages,
                     shift(state.fenced))

    def outcomes(self, most_states=10**6):
        """The contents of memory with which the program can end, and whether it can deadlock."""
        seen, todo, outcomes, can_deadlock = {self.initial}, [self.initial], set(), False
        while todo:
            state = todo.pop()
            moves = self.moves(state)
            if not moves and all(thread.place in (END, UNBORN) for thread in state.threads):
                outcomes.add(state.memory)
            elif not moves:
                can_deadlock = True
            for move in moves:
                if (after := self.forget(move.state)) not in seen:
                    seen.add(after)
                    todo.append(after)
            if len(seen) > most_states:
                raise TooLarge
        return outcomes, can_deadlock
