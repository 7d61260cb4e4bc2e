"""Random Promela models with properties, and a naive interpreter that knows which of these are vacuous.

Each process repeats a choice between guarded sequences. A state is a tuple of the globals and of each process's
position and local. An expression is a pair of its text and a function of the globals, the local and all positions.
"""
import random
from dataclasses import dataclass, field

GLOBALS = ["a", "b", "c", "d"]
MAX_STATES = 1500

# A formula, the conditions that must be true somewhere, those that must be false somewhere, and whether the first
# state decides it. Conditions are written over the propositions p, q and r; a leading * marks a premise.
FORMULAS = [
    ("[] (p -> <> q)", ["*p", "q"], ["q"], None),
    ("[] (p -> q)", ["*p"], [], None),
    ("[] (p && q -> <> r)", ["*p && q", "p", "q", "r"], ["r"], None),
    ("[] (!p -> <> q)", ["p", "q"], ["*p", "q"], None),
    ("[] !(p && q)", ["p", "q"], [], None),
    ("[] (!p && !q)", [], [], None),
    ("[] (p || q || r)", ["p", "q", "r"], [], None),
    ("[] (p || <> q)", ["p", "q"], ["p", "q"], None),
    ("[] <> p", ["p"], ["p"], None),
    ("<> [] !p", ["p"], [], None),
    ("([] <> p) -> ([] <> q)", ["p", "q"], ["q"], None),
    ("[] (p -> X q)", ["*p"], [], None),
    ("p -> <> q", ["*p", "q"], ["q"], lambda p, q, r: not p or q),
    ("<> p", ["p"], ["p"], lambda p, q, r: p),
    ("!p W q", ["p", "q"], [], lambda p, q, r: q),
    ("p U q", ["q"], ["q"], lambda p, q, r: q),
]
INVARIANTS = [("p -> q", ["*p"], lambda p, q, r: not p or q),
              ("!(p && q)", ["p", "q"], lambda p, q, r: not (p and q))]


@dataclass
class Option:
    guard: tuple
    steps: list  # (text, effect); the effect maps globals and local to new ones, and is None for an assertion
    is_atomic: bool
    label: str = None
    labelled: int = 0  # the index of the step with the label, counting the guard


@dataclass
class Model:
    text: str = ""
    options: list = field(default_factory=list)
    findings: dict = field(default_factory=dict)  # by claim name or None: the messages, if that is verified
    reachable: dict = field(default_factory=dict)  # by claim name
    values: dict = field(default_factory=dict)  # by global: the number of its values


def comparison(r):
    i, k = r.randrange(len(GLOBALS)), r.randrange(4)
    return r.choice([(f"{GLOBALS[i]} == {k}", lambda g, x, at: g[i] == k),
                     (f"{GLOBALS[i]} > {k}", lambda g, x, at: g[i] > k),
                     (f"{GLOBALS[i]} <= {k}", lambda g, x, at: g[i] <= k)])


def step(r, own, number):
    i, j, k = r.choice(own), r.choice(own), r.randrange(3)

    def put(value):
        return lambda g, x: (g[:i] + (value(g, x),) + g[i + 1:], x)
    return r.choice([(f"{GLOBALS[i]} = {k}", put(lambda g, x: k)),
                     (f"{GLOBALS[i]} = {k}", put(lambda g, x: k)),
                     (f"{GLOBALS[i]} = ({GLOBALS[j]} + 1) % 3", put(lambda g, x: (g[j] + 1) % 3)),
                     (f"{GLOBALS[i]} = x", put(lambda g, x: x)),
                     ("x = 1 - x", lambda g, x: (g, 1 - x)),
                     (f"assert(x < {number + 10})", None)])


def draw_options(r, numbers):
    own = r.sample(range(len(GLOBALS)), r.choice([1, 1, 2]))
    options = []
    for _ in range(r.choice([1, 2, 2, 3])):
        k = r.randrange(2)
        guard = r.choice([comparison(r), comparison(r), (f"x == {k}", lambda g, x, at, k=k: x == k),
                          ("x < 2", lambda g, x, at: True)])
        option = Option(guard, [step(r, own, next(numbers)) for _ in range(r.choice([1, 2, 2, 3]))], r.random() < 0.3)
        if r.random() < 0.5:
            option.label = f"l{next(numbers)}"
            option.labelled = r.randint(1, len(option.steps)) if option.is_atomic or r.random() < 0.9 else 0
        options.append(option)
    return options


def explore(processes):
    """The successors of each reachable state and the assertions executed, or None if there are too many states."""
    start = ((0,) * len(GLOBALS), (0,) * len(processes), (None,) * len(processes))
    states, queue, executed = {start: []}, [start], set()
    for g, xs, ats in queue:
        for i, (_, options) in enumerate(processes):
            for n, done in [ats[i]] if ats[i] else [(n, 0) for n, o in enumerate(options) if o.guard[1](g, xs[i], ats)]:
                option, h, x = options[n], g, xs[i]
                last = len(option.steps) if option.is_atomic else done
                for text, effect in option.steps[max(done - 1, 0):last]:
                    executed.add(text)
                    h, x = effect(h, x) if effect else (h, x)
                at = (n, last + 1) if last < len(option.steps) else None
                state = (h, xs[:i] + (x,) + xs[i + 1:], ats[:i] + (at,) + ats[i + 1:])
                states[g, xs, ats].append(state)
                if state not in states:
                    states[state] = []
                    queue.append(state)
        if len(states) > MAX_STATES:
            return None
    return states, executed


def recurs(states, state):
    """True if some run is in this state again and again. One that ends repeats its last state."""
    seen, queue = set(), [state]
    for source in queue:
        queue += set(states[source]) - seen
        seen.update(states[source])
    return state in seen or not seen


def propositions(r, processes, states):
    """Three different ones. The third item of each is the label at which no process can be, if it names one."""
    pool = [(*comparison(r), None) for _ in range(12)]
    for i, (name, options) in enumerate(processes):
        pool += [(f"{name}[{i}]@{o.label}", lambda g, x, at, i=i, where=(n, o.labelled): at[i] == where,
                  None if o.labelled else f"{name}@{o.label}") for n, o in enumerate(options) if o.label]
    pool = list({p[0]: p for p in pool}.values())
    varying = [p for p in pool if len({p[1](g, 0, at) for g, _, at in states}) > 1]
    pool = varying if len(varying) >= 3 and r.random() < 0.7 else pool
    return r.sample(pool, 3) if len(pool) >= 3 else propositions(r, processes, states)


def fill(template, chosen):
    return "".join(chosen["pqr".index(c)][0].join("()") if c in "pqr" else c for c in template)


def judge(template, true, false, decided, chosen, letters, states):
    """The findings that a verified property must get."""
    dead = {p[2] for name, p in zip("pqr", chosen) if name in template and p[2]}
    if dead:
        return {f"no process can be at the label {label}" for label in dead}
    if decided and decided(*letters[0]):
        return {"initial"}
    found = set()
    has_fairness = template.startswith("([] <> p) ->")
    if has_fairness and not any(letter[0] and recurs(states, state) for state, letter in zip(states, letters)):
        found.add("no run meets its fairness premises")
    for conditions, value in ((true, True), (false, False)):
        for condition in conditions:
            names = condition.lstrip("*").split(" && ")
            if not any(all(letter["pqr".index(n)] for n in names) == value for letter in letters):
                text = fill(" && ".join(names), chosen) if len(names) > 1 else chosen["pqr".index(names[0])][0]
                if condition[0] == "*":
                    found.add(f"the premise '{text if value else f'!({text})'}' is never true")
                else:
                    found.add(f"'{text}' is {'never' if value else 'always'} true")
    return found


def process_text(name, count, options):
    lines = []
    for option in options:
        parts = [option.guard[0]] + [text for text, _ in option.steps]
        if option.label:
            parts[option.labelled] = f"{option.label}: {parts[option.labelled]}"
        body = "; ".join(parts)
        lines.append(f"  :: atomic {{ {body} }}" if option.is_atomic else f"  :: {body}")
    return f"active [{count}] proctype {name}() {{\n  byte x;\n  do\n" + "\n".join(lines) + "\n  od\n}\n"


def add_properties(r, model, processes, states, executed):
    def draw():
        chosen = propositions(r, processes, states)
        return chosen, [tuple(p[1](g, 0, at) for p in chosen) for g, _, at in states]
    model.findings[None] = {f"'{text}' is never executed" for _, options in processes for o in options
                            for text, effect in o.steps if effect is None and text not in executed}
    for number in range(3):
        (template, *rules), (chosen, letters) = r.choice(FORMULAS), draw()
        name = f"f{number}" if number else fill(template, chosen)
        model.findings[name] = judge(template, *rules, chosen, letters, states)
        model.text += f"ltl {name} {{ {fill(template, chosen)} }}\n" if number else ""
        model.options += [] if number else ["--ltl", name, "--property", "safety,acceptance"]
    (template, true, holds), (chosen, letters) = r.choice(INVARIANTS), draw()
    if all(holds(*letter) for letter in letters) and not any(p[2] for p in chosen):
        model.options += ["--invariant", fill(template, chosen)]
        model.findings[None] |= judge(template, true, [], None, chosen, letters, states)
    chosen, letters = draw()
    model.options += ["--reachable", fill("p && q", chosen)]
    model.reachable["reachable " + fill("p && q", chosen)] = any(p and q for p, q, _ in letters)


def vacuity_model(seed):
    r, numbers = random.Random(seed), iter(range(1000))
    while True:
        types = [(name, r.choice([1, 1, 1, 2, 3]), draw_options(r, numbers)) for name in "PQR"[:r.choice([1, 2, 2, 3])]]
        processes = [(name, options) for name, count, options in types for _ in range(count)]
        explored = explore(processes)
        if explored and (len(explored[0]) > 20 or r.random() < 0.1):
            break
        numbers = iter(range(1000))
    model = Model(f"byte {', '.join(GLOBALS)};\n" + "".join(process_text(*t) for t in types), ["--no-deadlock"])
    model.values = {name: len({g[i] for g, _, _ in explored[0]}) for i, name in enumerate(GLOBALS)}
    add_properties(r, model, processes, *explored)
    return model
