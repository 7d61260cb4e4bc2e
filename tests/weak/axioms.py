"""The outcomes of straight-line programs by the axioms of each memory model, as a check of oracle.py.

The statements are fences, stores of constants, loads into ghosts, and exchanges: `atomic { GHOST = x; x = CONSTANT }`.
An execution chooses an order `mo` of the writes to each variable, and the write `rf` that each read takes.
"""
import itertools
from collections import namedtuple

from programs import Global

# An update has both a `ghost` to read into and a `value` to write. A fence is an update of a hidden variable.
Event = namedtuple("Event", "thread variable ghost value")
HIDDEN = "(fence)"


def event_of(thread, statement):
    if statement[0] == "fence":
        return Event(thread, HIDDEN, HIDDEN, 0)
    if statement[0] == "atomic":
        (_, ghost, variable), (_, _, value) = statement[1]
        return Event(thread, variable.name, ghost.name, value)
    _, target, source = statement
    if isinstance(source, Global):
        return Event(thread, source.name, target.name, None)
    return Event(thread, target.name, None, source)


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


def is_consistent(model, events, po, rf, mo, fr):
    if model == "ra":
        hb = closure(po | rf)
        return is_acyclic(hb | mo) and not any((write, read) in hb for read, write in fr)

    def is_kept(a, b):
        """Only a plain store can be overtaken: by a plain load, and under pso by a plain store too."""
        if model == "sc" or a.ghost:
            return True
        return b.value is not None and (model == "tso" or bool(b.ghost) or a.variable == b.variable)
    same_variable = {(a, b) for a, b in po if events[a].variable == events[b].variable}
    kept = {(a, b) for a, b in po if is_kept(events[a], events[b])}
    external = {(a, b) for a, b in rf if events[a].thread != events[b].thread}
    return is_acyclic(same_variable | rf | mo | fr) and is_acyclic(kept | external | mo | fr)


def outcomes(program, model):
    """The final values of all variables, which are scalars that start at 0."""
    events = [event_of(thread, s) for thread, p in enumerate(program.threads()) for s in p.body]
    po = {(a, b) for a, b in itertools.combinations(range(len(events)), 2) if events[a].thread == events[b].thread}
    writes = {e.variable: [n for n, w in enumerate(events) if w.variable == e.variable and w.value is not None]
              for e in events}
    reads, found = [n for n, e in enumerate(events) if e.ghost], set()
    for orders in itertools.product(*map(itertools.permutations, writes.values())):
        order = dict(zip(writes, orders))
        mo = {pair for chain in orders for pair in itertools.combinations(chain, 2)}
        # A read takes the last of so many writes. An update takes the one just before itself.
        chains = [order[events[read].variable] for read in reads]
        choices = [[chain.index(n)] if n in chain else range(len(chain) + 1) for n, chain in zip(reads, chains)]
        for counts in itertools.product(*choices):
            rf = {(chain[count - 1], read) for read, chain, count in zip(reads, chains, counts) if count}
            fr = {(read, w) for read, chain, count in zip(reads, chains, counts) for w in chain[count:] if w != read}
            values = {variable: events[chain[-1]].value for variable, chain in order.items() if chain}
            values.update({events[read].ghost: events[write].value for write, read in rf})
            outcome = tuple(values.get(name, 0) for name in program.variables)
            if outcome not in found and is_consistent(model, events, po, rf, mo, fr):
                found.add(outcome)
    return found
