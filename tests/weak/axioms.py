"""The outcomes of straight-line programs by the published axioms of each memory model. It has no buffers and no views.

An execution has the program order `po`, an order `mo` of the writes to each cell, and the write `rf` that each read
takes. `fr` leads from a read to the writes after that one. An update is one event that reads and writes, and it takes
the write just before itself in `mo`.

sc    po, rf, mo and fr have no cycle.
tso   x86-TSO (Owens, Sarkar and Sewell, 2009), in the form of Alglave, Maranget and Tautschnig (2014). Each cell by
      itself is sequentially consistent. And there is no cycle of mo, fr, rf between threads, and the pairs of po other
      than a plain store before a plain load. A compare-and-swap that fails writes back the value that it has read.
pso   SPARC's partial store order. As tso, but a plain store stays only before fences and writes to its own cell. So an
      update may overtake stores to other cells, and, being a load, is overtaken by nothing.
ra    Strong release/acquire (Lahav, Giannarakis and Vafeiadis, 2016). With hb the closure of po and rf, hb and mo have
      no cycle, and no fr runs against hb. A fence updates one hidden cell. A compare-and-swap that fails is a load.
"""
import itertools
from collections import namedtuple

# The kinds are fence, load, store, exchange, add, cas and try. `result` names what receives the value read, if anything
# does. A `try` is a compare-and-swap whose result is only whether it has succeeded.
Instruction = namedtuple("Instruction", "kind cell result operand expected", defaults=[None] * 4)
Event = namedtuple("Event", (*Instruction._fields, "thread", "reads", "writes"))
COMPARING = ("cas", "try")


def events_of(thread, instruction, model):
    """The events that an instruction may become. The hidden cell is None."""
    if instruction.kind == "fence":
        accesses = [(model == "ra", model == "ra")]
    elif instruction.kind in COMPARING and model == "ra":
        accesses = [(True, True), (True, False)]
    else:
        accesses = [(instruction.kind != "store", instruction.kind != "load")]
    return [Event(*instruction, thread, *access) for access in accesses]


def written(old, event):
    if event.kind == "add":
        return old + event.operand
    return old if event.kind in COMPARING and old != event.expected else event.operand


def closure(pairs):
    later = {}
    for a, b in pairs:
        later.setdefault(a, set()).add(b)
    for middle in later:
        for reached in later.values():
            if middle in reached:
                reached |= later[middle]
    return {(a, b) for a in later for b in later[a]}


def is_acyclic(pairs):
    return all(a != b for a, b in closure(pairs))


def histories(model, events, po, cell):
    """The sequentially consistent executions of one cell, which all models demand: rf, mo, fr and the final values."""
    own = [n for n, event in enumerate(events) if event.cell == cell]
    reads, po = [n for n in own if events[n].reads], {(a, b) for a, b in po if a in own and b in own}
    for chain in itertools.permutations(n for n in own if events[n].writes):
        mo = set(itertools.combinations(chain, 2))
        if any((b, a) in po for a, b in mo):
            continue
        values = list(itertools.accumulate((events[n] for n in chain), written, initial=0))
        # A read takes the last of so many writes.
        for counts in itertools.product(*([chain.index(n)] if n in chain else range(len(values)) for n in reads)):
            seen = [(events[read], values[count]) for read, count in zip(reads, counts)]
            if model == "ra" and any(e.kind in COMPARING and e.writes != (old == e.expected) for e, old in seen):
                continue
            rf = {(chain[count - 1], read) for read, count in zip(reads, counts) if count}
            fr = {(read, write) for read, count in zip(reads, counts) for write in chain[count:] if write != read}
            if is_acyclic(po | rf | mo | fr):
                results = {(e.result, int(old == e.expected) if e.kind == "try" else old) for e, old in seen}
                yield rf, mo, fr, {(name, value) for name, value in results | {(cell, values[-1])} if name}


def is_consistent(model, events, po, rf, mo, fr):
    if model == "ra":
        hb = closure(po | rf)
        return is_acyclic(hb | mo) and not any((write, read) in hb for read, write in fr)

    def is_kept(a, b):
        if model == "sc" or a.kind != "store" or b.kind == "fence":
            return True
        return b.writes and (model == "tso" or a.cell == b.cell)
    kept = {(a, b) for a, b in po if is_kept(events[a], events[b])}
    external = {(a, b) for a, b in rf if events[a].thread != events[b].thread}
    return is_acyclic(kept | external | mo | fr)


def outcomes(threads, model):
    """A thread is a list of instructions, and cells start at 0. An outcome has sorted pairs of a cell or result and its
    final value."""
    found = set()
    for events in itertools.product(*(events_of(n, i, model) for n, thread in enumerate(threads) for i in thread)):
        po = {(a, b) for a, b in itertools.combinations(range(len(events)), 2) if events[a].thread == events[b].thread}
        for parts in itertools.product(*(histories(model, events, po, cell) for cell in {e.cell for e in events})):
            rf, mo, fr, values = (set().union(*part) for part in zip(*parts))
            outcome = tuple(sorted(values))
            if outcome not in found and is_consistent(model, events, po, rf, mo, fr):
                found.add(outcome)
    return found
