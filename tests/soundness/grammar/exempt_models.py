"""Small random models for exempt.py, with a semantics and a test for fair cycles that share nothing with Cairn.

A template is a list of locations, and a location a list of edges. The variables are the global bits x, y and z, and the
local bit v. Channel b holds one message, and r is a rendezvous channel.
"""
import random
from collections import namedtuple

# kind: step, send, receive, offer, accept, timeout or run. A step has a guard, a change, or both.
Edge = namedtuple("Edge", "kind guard change value to")
Process = namedtuple("Process", "name template location v")
State = namedtuple("State", "x y z buffer processes")

MOST_PROCESSES = 4
FORMULAS = ["[] <> {p}", "<> {p}", "[] ({q} -> <> {p})", "<> [] {p}"]


class TooLarge(Exception):
    pass


class Model:
    """In Promela a process is named after its template. In DVE each copy has a name of its own."""

    def __init__(self, seed):
        r = self.random = random.Random(seed)
        self.is_dve = r.random() < 0.3
        self.kinds = ["step"] * 5 + ["send", "receive"] * 2 * (r.random() < 0.5)
        self.kinds += ["offer", "accept"] * (r.random() < 0.3)
        self.kinds += ["timeout"] * (not self.is_dve and r.random() < 0.15)
        self.starts = not self.is_dve and r.random() < 0.45
        self.templates = [self.template(k) for k in range(r.choice([3, 4]) if self.starts else r.choice([2, 3, 3]))]
        self.copies = [int(k < 2 or not self.starts) for k in range(len(self.templates))]
        self.copies[1] += not self.starts and r.random() < 0.4
        self.p, self.q = ((r.choice("xyz"), r.choice([0, 1, 1])) for _ in range(2))
        self.shape = r.choice(FORMULAS)
        if r.random() < 0.5:
            self.plant_helper()
        self.initial = State(0, 0, 0, (), tuple(
            Process(f"P{k}_{i}" if self.is_dve else f"P{k}", k, 0, 0)
            for k, n in enumerate(self.copies) for i in range(n)))
        names = [p.name for p in self.initial.processes] if self.is_dve else [f"P{k}" for k in range(len(self.copies))]
        self.exempt = [name for name in names if r.random() < (0.7 if name.startswith("P1") else 0.2)] or names[-1:]

    def template(self, k):
        r = self.random
        n = r.choice([1, 2, 2, 3])
        ends = r.random() < (0.8 if self.starts and k > 1 else 0.15)
        locations = [[self.edge(r.choice([(at + 1) % (n + ends), r.randrange(n + ends)]))
                      for _ in range(r.choice([1, 1, 2]))] for at in range(n)]
        if self.starts and k == 0:
            locations[0] += [Edge("run", None, None, started, r.randrange(n)) for started in (2, -1)]
        return locations + [[Edge("step", None, None, None, n + 1)], []] * ends

    def edge(self, to):
        r, kind = self.random, self.random.choice(self.kinds)
        if kind != "step":
            return Edge(kind, None, None, r.randrange(2), to)
        names = r.choice(["v", "xyzv", "xyz"])
        guard = (r.choice(names), r.randrange(2)) if r.random() < 0.35 else None
        change = (r.choice(names), r.choice([0, 1, 1, "flip"])) if guard is None or r.random() < 0.6 else None
        return Edge(kind, guard, change, None, to)

    def plant_helper(self):
        """Template 0 makes p true once template 1 has let it, while the last one may keep the run going."""
        r = self.random
        wait, give = r.choice([(Edge("receive", None, None, 0, 1), Edge("send", None, None, 0, 0)),
                               (Edge("accept", None, None, 0, 1), Edge("offer", None, None, 0, 0)),
                               (Edge("step", ("z", 1), None, None, 1), Edge("step", None, ("z", 1), None, 0))])
        runs = [edge._replace(to=0) for edge in self.templates[0][0] if edge.kind == "run"]
        self.templates[0] = [[wait, *runs], [Edge("step", None, self.p, None, 0)]]
        self.templates[1] = [[Edge("step", None, ("v", "flip"), None, 1)], [give]][::-1 if r.random() < 0.2 else 1]
        if len(self.templates) > 2 and not self.starts:
            self.templates[-1][0].append(Edge("step", None, ("v", "flip"), None, 0))

    # ---- text ----

    def formula(self):
        return self.shape.format(p="(%s == %d)" % self.p, q="(%s == %d)" % self.q)

    @staticmethod
    def assignment(change):
        name, value = change
        return f"{name} = 1 - {name}" if value == "flip" else f"{name} = {value}"

    def statement(self, e):
        if e.kind != "step":
            started = f"P{e.value % len(self.templates)}"
            return {"send": f"b!{e.value}", "receive": "b?v", "offer": f"r!{e.value}", "accept": "r?v",
                    "timeout": "timeout", "run": f"atomic {{ _nr_pr < {MOST_PROCESSES} -> run {started}() }}"}[e.kind]
        parts = ["%s == %d" % e.guard] if e.guard else []
        parts += [self.assignment(e.change)] if e.change else []
        return f"d_step {{ {'; '.join(parts)} }}" if len(parts) == 2 else parts[0] if parts else "skip"

    def transition(self, at, e):
        sync = {"send": f"b!{e.value}", "receive": "b?v", "offer": f"r!{e.value}", "accept": "r?v"}.get(e.kind)
        return (f"L{at} -> L{e.to} {{ " + ("guard %s == %d; " % e.guard if e.guard else "")
                + (f"sync {sync}; " if sync else "") + (f"effect {self.assignment(e.change)}; " if e.change else "")
                + "}")

    def text(self):
        if self.is_dve:
            lines = ["byte x, y, z;", "channel {byte} b[1];", "channel {byte} r[0];"]
            for p in self.initial.processes:
                locations = self.templates[p.template]
                lines += [f"process {p.name} {{ byte v; state {', '.join(f'L{at}' for at in range(len(locations)))};",
                          "init L0; trans",
                          ",\n".join(self.transition(at, e) for at, edges in enumerate(locations) for e in edges),
                          "; }"]
            return "\n".join([*lines, "system async;\n"])
        lines = ["bit x, y, z;", "chan b = [1] of { bit };", "chan r = [0] of { bit };"]
        for k, locations in enumerate(self.templates):
            lines.append(f"active [{self.copies[k]}] " * (self.copies[k] > 0) + f"proctype P{k}() {{ bit v;")
            ends = not locations[-1]
            for at, edges in enumerate(locations[:-2] if ends else locations):
                lines.append(f"L{at}: if " + " ".join(f":: {self.statement(e)}; goto L{e.to}" for e in edges) + " fi;")
            lines.append(f"L{len(locations) - 2}: skip }}" if ends else "}")
        return "\n".join(lines) + "\n"

    # ---- semantics ----

    @staticmethod
    def update(state, pid, **fields):
        processes = list(state.processes)
        processes[pid] = processes[pid]._replace(**fields)
        return state._replace(processes=tuple(processes))

    def take(self, state, pid, e):
        """The successor by an edge that needs no partner, or None."""
        def value(name):
            return state.processes[pid].v if name == "v" else getattr(state, name)
        after = self.update(state, pid, location=e.to)
        if e.kind == "send":
            return None if state.buffer else after._replace(buffer=(e.value,))
        if e.kind == "receive":
            return self.update(after, pid, v=state.buffer[0])._replace(buffer=()) if state.buffer else None
        if e.kind == "run":
            k = e.value % len(self.templates)
            is_full = len(state.processes) >= MOST_PROCESSES
            return None if is_full else after._replace(processes=(*after.processes, Process(f"P{k}", k, 0, 0)))
        if e.kind != "step" or (e.guard and value(e.guard[0]) != e.guard[1]):
            return None
        if not e.change:
            return after
        name, new = e.change
        new = 1 - value(name) if new == "flip" else new
        return self.update(after, pid, v=new) if name == "v" else after._replace(**{name: new})

    def events(self, state):
        """Pairs of the movers, each a pid with its name, and the successor."""
        edges = [(pid, p.name, e) for pid, p in enumerate(state.processes)
                 for e in self.templates[p.template][p.location]]
        found = [({(pid, name)}, to) for pid, name, e in edges if (to := self.take(state, pid, e))]
        found += [({(a, sender), (b, receiver)},
                   self.update(self.update(state, a, location=e.to), b, location=f.to, v=e.value))
                  for a, sender, e in edges for b, receiver, f in edges
                  if a != b and (e.kind, f.kind) == ("offer", "accept")]
        last = state.processes[-1] if state.processes and not self.is_dve else None
        if last and not self.templates[last.template][last.location]:
            found.append(({(len(state.processes) - 1, last.name)}, state._replace(processes=state.processes[:-1])))
        found = found or [({(pid, name)}, self.update(state, pid, location=e.to))
                          for pid, name, e in edges if e.kind == "timeout"]
        return found or [(set(), state)]


class Graph:
    def __init__(self, model, most):
        self.model, self.states, self.arcs = model, [model.initial], []
        number = {model.initial: 0}
        for state in self.states:
            self.arcs.append([])
            for movers, to in model.events(state):
                if to not in number:
                    number[to] = len(self.states)
                    self.states.append(to)
                self.arcs[-1].append((movers, number[to]))
            if len(self.states) > most:
                raise TooLarge

    def where(self, atom):
        return {i for i, state in enumerate(self.states) if getattr(state, atom[0]) == atom[1]}

    @staticmethod
    def closure(starts, neighbours, within):
        seen = set(starts) & within
        queue = list(seen)
        for i in queue:
            new = set(neighbours(i)) & within - seen
            seen |= new
            queue += new
        return seen

    def reach(self, starts, within):
        return self.closure(starts, lambda i: (to for _, to in self.arcs[i]), within)

    def components(self, within):
        before = {i: [] for i in within}
        for i in within:
            for _, to in self.arcs[i]:
                before.get(to, []).append(i)
        left = set(within)
        while left:
            root = {max(left)}
            component = self.closure(root, before.get, self.reach(root, left))
            left -= component
            yield component

    def has_fair_cycle(self, within, marked, fairness, exempt):
        """True if a cycle within the set passes a marked state, and is fair to all processes but the exempt ones."""
        for component in self.components(within):
            inner = [movers for i in component for movers, to in self.arcs[i] if to in component]
            if not inner or not component & marked:
                continue
            moved = set().union(*inner)
            starved = {i: {m for movers, _ in self.arcs[i] for m in movers if m[1] not in exempt} - moved
                       for i in component}
            if fairness == "weak":
                if not set.intersection(*starved.values()):
                    return True
            elif not any(starved.values()) or self.has_fair_cycle(
                    {i for i in component if not starved[i]}, marked, fairness, exempt):
                return True
        return False

    def holds(self, fairness, exempt):
        m, everywhere = self.model, set(range(len(self.states)))
        unmet = everywhere - self.where(m.p)
        within = [unmet, self.reach({0}, unmet), self.reach(self.where(m.q), unmet), everywhere]
        return not self.has_fair_cycle(within[FORMULAS.index(m.shape)], unmet, fairness, exempt)
