"""Small random symmetric Promela models whose liveness depends on fairness, for random_orbits.py.

A *theme* says what the members do, as a list of tasks. A *task* is a group of moves that shares one condition of
fairness for each member. In a move, ME stands for the member's id, and YOU, KEY and VAL for further choices. A *layout*
distributes the tasks over processes, and the *fairness* decides whether they get marks, options or premises.
"""
import random
import re
from collections import namedtuple

# `careless` is the text without marks and premises, and `features` are what the sample must cover.
Model = namedtuple("Model", "text options careless fairness features")
# A move is a guard with an effect, or a sequence as one string. `mark` is WEAK, STRONG or empty.
Task = namedtuple("Task", "mark moves")
# `goal` is the formula that the theme is about. `facts` are conditions on ME. `servers` are proctypes: name, number of
# instances and tasks, with ME for the number of the instance.
Theme = namedtuple("Theme", "n variables start tasks goal facts servers", defaults=[()])

WEAK, STRONG = "fair", "strongly fair"
BINDERS = {"ME": "i : Id", "YOU": "j : Id", "KEY": "k : 0 .. 1", "VAL": "v : 1 .. 2"}
# p and q are facts about w, and s is one about u.
FORMULAS = [
    "forall (w : Id) { [] <> {p} }", "forall (w : Id) { <> {p} }", "forall (w : Id) { [] ({p} -> <> {q}) }",
    "forall (w : Id) { [] ({p} -> <> !{p}) }", "forall (w : Id) { <> [] {p} || [] <> {q} }",
    "forall (w : Id) { [] <> {p} -> [] <> {q} }", "forall (w : Id) { [] ({p} -> <> ({q} && <> !{q})) }",
    "forall (w : Id) { [] ({p} -> ({p} U {q})) }", "forall (w : Id) { [] ({p} -> ({p} W {q})) }",
    "forall (w : Id) { !{p} W {q} }", "forall (w : Id) { [] ({p} -> X ({p} || {q})) }",
    "forall (w : Id) { <> [] {p} || <> [] !{p} }", "exists (w : Id) { [] <> {p} }", "exists (w : Id) { <> [] !{p} }",
    "exists (w : Id) { [] !{p} }", "exists (w : Id) { [] ({p} -> <> {q}) }", "[] <> (exists (w : Id) { {p} })",
    "forall (w : Id) { forall (u : Id where u != w) { [] ({p} && {s} -> <> !{p}) } }",
    "forall (w : Id) { forall (u : Id where u != w) { [] ({p} -> ({p} W {s})) } }",
    "forall (w : Id) { exists (u : Id where u != w) { [] ({p} -> <> {s}) } }"]


def mark(r):
    return r.choice([WEAK] * 5 + [STRONG] * 6 + [""])


def perhaps(r, probability, *items):
    return list(items) if r.random() < probability else []


# ---- themes in which all ids stand in a line ----

class Line:
    """The members stand in a line, which moves permute until one sets `done`. A representative is little more than the
    phase `g`, so the renamings on the arcs decide which members get to which places."""

    def __init__(self, r, n):
        self.r, self.n, self.lists_ids = r, n, r.random() < 0.6

    def at(self, place, who="ME"):
        return f"line[{place}] == {who}" if self.lists_ids else f"place[{who}] == {place}"

    def swap(self, a, b):
        if self.lists_ids:
            return f"t = line[{a}]; line[{a}] = line[{b}]; line[{b}] = t; t = 255"
        return "; ".join(f"place[{i}] = (place[{i}] == {a} -> {b} : (place[{i}] == {b} -> {a} : place[{i}]))"
                         for i in range(self.n))

    def turn(self, length, phase):
        """Rotates that many places, and goes to a phase."""
        places = self.r.sample(range(self.n), length)
        return "; ".join([*map(self.swap, places, places[1:]), f"g = {phase}"])

    def theme(self, tasks):
        r, name = self.r, "line" if self.lists_ids else "place"
        start = "; ".join(f"{name}[{i}] = {k}" for i, k in enumerate(r.sample(range(self.n), self.n)))
        tasks = [Task(t.mark, [("!done && " + guard, effect) for guard, effect in t.moves]) for t in tasks]
        facts = [f"{self.at(p)}{more}" for p in range(self.n) for more in (" || done", " && !done", " && g == 0")]
        variables = f"byte {name}[N], g{', t = 255' * self.lists_ids}; bool done;"
        return Theme(self.n, variables, start, tasks, "<> done", facts)


def duty(r, line, phases):
    """A task that ends the run, except for the members in a few places."""
    spots = [(r.randrange(phases), r.randrange(line.n)) for _ in range(r.choice([1, 2, 2, 3]))]
    guards = [f"g == {phase} && {line.at(place)}" for phase, place in spots]
    stays = [(guard, "skip") for guard in guards]
    elsewhere = " && ".join(f"!({guard})" for guard in guards)
    if r.random() < 0.4:
        return Task(STRONG, stays + [(f"g == {r.randrange(phases)} && {elsewhere}", "done = true")])
    return Task(WEAK, stays[r.random() < 0.4:] + [(elsewhere, "done = true")])


def wheel(r):
    """A cycle of phases with random permutations. The run can go on if each member gets to a place without duty."""
    line, phases = Line(r, r.choice([3, 3, 4])), r.choice([1, 2, 3, 3])
    turns = [(f"g == {g} && {line.at(r.randrange(line.n))}", line.turn(r.randint(2, line.n), (g + 1) % phases))
             for g in range(phases)]
    turns += perhaps(r, 0.2, (f"g == {r.randrange(phases)}", line.turn(2, r.randrange(phases))))
    duties = [duty(r, line, phases) for _ in range(r.choice([1, 1, 2]))]
    return line.theme([Task(r.choice(["", "", WEAK]), turns), *duties])


def forks(r):
    """Parallel arcs with different renamings, all of which a fair cycle needs. Any member may take the idle step, so
    its successor does not tell which condition it meets."""
    line, phases = Line(r, r.choice([3, 3, 4])), r.choice([1, 2])
    order = r.sample(range(line.n), line.n)
    pairs = list(zip(order, order[1:]))[r.random() < 0.3:]
    turns = [(f"g == 0 && {line.at(order[0])}", f"{line.swap(a, b)}; g = {phases - 1}") for a, b in pairs]
    turns += [("g == 1", "g = 0")] * (phases - 1)
    head = line.at(r.randrange(line.n))
    return line.theme([Task("", turns), Task(mark(r), [(head, "skip"), (f"!({head})", "done = true")]),
                       Task(r.choice([WEAK, STRONG]), [("true", "skip")])])


def turnstile(r):
    """The line turns fully only in a phase that strong fairness removes. What remains turns less, or not at all."""
    line = Line(r, r.choice([3, 3, 4]))
    head = line.at(r.randrange(line.n))
    turns = [(f"g == 0 && {head}", "g = 1"), (f"g == 1 && {head}", line.turn(line.n, 0))]
    turns += perhaps(r, 0.4, (f"g == 0 && {head}", line.turn(r.choice([2, 2, line.n]), 0)))
    leave = Task(r.choice([STRONG] * 4 + [WEAK]), [(f"g == 1 && {line.at(r.randrange(line.n))}", "done = true")])
    return line.theme([Task("", turns), leave,
                       Task(r.choice([WEAK, STRONG]), [(head, "skip"), (f"!({head})", "done = true")])])


def neighbours(r):
    """Each pair has a condition. Greeting some places turns the line, and greeting the others ends the run."""
    line = Line(r, r.choice([3, 3, 4]))
    pairs = [r.sample(range(line.n), 2) for _ in range(r.randint(1, line.n))]
    near = " || ".join(f"{line.at(a)} && {line.at(b, 'YOU')}" for a, b in pairs)
    greet = [(f"({near})", line.turn(line.n, 0)), (f"ME != YOU && !({near})", "done = true")]
    return line.theme([Task(r.choice([WEAK, STRONG]), greet), *perhaps(r, 0.3, Task("", [("true", line.turn(2, 0))]))])


# ---- protocols ----

def semaphore(r):
    """Waiters stand in a queue. A newcomer may perhaps overtake, and the first waiter go back to the end."""
    idle, first = "!waits[ME] && !holds[ME]", "queue?[eval(ME)]"
    tasks = [Task(r.choice(["", "", WEAK]), [(idle, "waits[ME] = true; queue!ME")]),
             Task(mark(r), [(f"free > 0 && {first}", "queue?_; free--; waits[ME] = false; holds[ME] = true")]),
             Task(mark(r), [("holds[ME]", "holds[ME] = false; free++")]),
             *perhaps(r, 0.3, Task("", [(f"{idle} && free > 0", "free--; holds[ME] = true")])),
             *perhaps(r, 0.4, Task(mark(r), [(first + r.choice(["", " && free == 0"]), "queue?_; queue!ME")]))]
    return Theme(r.choice([3, 3, 4]),
                 f"chan queue = [N] of {{ byte }}; byte free = {r.choice('112')}; bool waits[N], holds[N];",
                 r.choice(["", "", "waits[1] = true; queue!1"]), tasks,
                 "forall (w : Id) { [] (waits[w] -> <> holds[w]) }", ["waits[ME]", "holds[ME]", "!holds[ME]"])


def baton(r):
    """Members inherit a baton in the order in which they signed up. One has it at the start."""
    n = r.choice([3, 3, 4])
    tasks = [Task(mark(r), [("!signed[ME] && holder != ME", "signed[ME] = true; heirs!ME")]),
             Task(mark(r), [("holder == ME && len(heirs) > 0", "heirs?holder; signed[holder] = false")]),
             *perhaps(r, 0.25, Task("", [("heirs?[eval(ME)] && len(heirs) > 1", "heirs?_; heirs!ME")]))]
    return Theme(n, f"chan heirs = [N] of {{ byte }}; bool signed[N]; byte holder = {r.randrange(n)};", "", tasks,
                 f"forall (w : Id) {{ {r.choice(['', '[] '])}<> (holder == w) }}", ["holder == ME", "signed[ME]"])


def lock(r):
    """A lock without a queue, which only strong fairness makes free of starvation."""
    tasks = [Task(r.choice(["", WEAK]), [("!wants[ME]", "wants[ME] = true")]),
             Task(mark(r), [("wants[ME] && owner == 255", "owner = ME")]),
             Task(mark(r), [("owner == ME", "owner = 255; wants[ME] = false")]),
             *perhaps(r, 0.4, Task(mark(r), [("owner == ME && ME != YOU && wants[YOU]",
                                              "owner = YOU; wants[ME] = false")]))]
    return Theme(r.choice([2, 3, 3, 4]), "bool wants[N]; byte owner = 255;", "", tasks,
                 "forall (w : Id) { [] (wants[w] -> <> (owner == w)) }", ["wants[ME]", "owner == ME", "owner != ME"])


def ring(r):
    """A token goes round, perhaps backwards or in strides that leave stations out."""
    n = r.choice([3, 3, 4])

    def passing(stride):
        return ("token[ME]" + r.choice(["", " && !busy[ME]"]), f"token[ME] = false; token[(ME + {stride}) % N] = true")
    tasks = [Task(r.choice(["", WEAK]), [("!busy[ME]" + r.choice(["", " && !token[ME]"]), "busy[ME] = true")]),
             Task(mark(r), [("token[ME] && busy[ME]", "busy[ME] = false")]),
             Task(mark(r), [passing(r.choice([1, 1, 2]))]), *perhaps(r, 0.3, Task(mark(r), [passing(n - 1)]))]
    return Theme(n, "bool token[N], busy[N];", f"token[{r.randrange(n)}] = true", tasks,
                 "forall (w : Id) { [] (busy[w] -> <> token[w]) }", ["token[ME]", "busy[ME]", "!busy[ME]"])


def store(r):
    """Members write interchangeable values to interchangeable keys."""
    tasks = [Task(mark(r), [("mine[ME] == 0", "mine[ME] = VAL")]),
             Task(mark(r), [("mine[ME] != 0 && cell[KEY] == 0", "cell[KEY] = mine[ME]; mine[ME] = 0")]),
             Task(mark(r), [(r.choice(["cell[KEY] != 0", "cell[KEY] == VAL"]), "cell[KEY] = 0")])]
    goal = r.choice(["forall (w : Id) { [] <> (mine[w] == 0) }", "forall (c : 0 .. 1) { [] <> (cell[c] != 0) }",
                     "forall (x : 1 .. 2) { [] <> (cell[0] == x || cell[1] == x) }",
                     "forall (c : 0 .. 1) { forall (x : 1 .. 2) { [] <> (cell[c] != x) } }"])
    return Theme(r.choice([2, 2, 3]), "byte mine[N], cell[2];", r.choice(["", "cell[0] = 2"]), tasks, goal,
                 ["mine[ME] == 0", "mine[ME] != 0", "mine[ME] == cell[0] || mine[ME] == cell[1]"])


def calls(r):
    """Clients meet one server by rendezvous, or each has a server of its own, and those share a lock."""
    if r.random() < 0.5:
        channels, call = "chan ask = [0] of { byte };", "ask!ME"
        accept = r.choice(["owner == 255 -> ask?owner", "ask?owner"])
        server = ("Server", "1", [Task(mark(r), [accept + "; atomic { wants[owner] = false; owner = 255 }"])])
    else:
        channels, call = "chan ask[N] = [0] of { bit };", "ask[ME]!1"
        server = ("Server", "N", [Task(mark(r), ["atomic { ask[ME]?_; called[ME] = true }"]),
                                  Task(mark(r), [("called[ME] && owner == 255", "owner = ME; called[ME] = false")]),
                                  Task(mark(r), [("owner == ME", "owner = 255; wants[ME] = false")])])
        channels += " bool called[N];"
    tasks = [Task(mark(r), [f"atomic {{ !wants[ME] -> wants[ME] = true }}; {call}"])]
    return Theme(r.choice([2, 3, 3]), channels + " bool wants[N]; byte owner = 255;", "", tasks,
                 "forall (w : Id) { [] (wants[w] -> <> (owner == w)) }", ["wants[ME]", "owner == ME"], [server])


THEMES = [wheel, semaphore, forks, ring, turnstile, wheel, baton, neighbours, calls, wheel, store, lock, turnstile]


# ---- the text ----

def fill(text, **words):
    return re.sub(r"\b(ME|YOU|KEY|VAL)\b", lambda match: words.get(match[0], BINDERS[match[0]][0]), text)


def choices(task):
    return [word for word in ("YOU", "KEY", "VAL") if word in str(task.moves)]


class Writer:
    """Writes a theme as Promela. Marks and premises stand between < and > doubled, so that they can be left out."""

    def __init__(self, r, theme, fairness, is_exact):
        """If `is_exact`, each task of each member gets its own condition, as the theme intends."""
        self.r, self.theme, self.fairness, self.is_exact = r, theme, fairness, is_exact
        self.has_marks = fairness in ("marks", "marks and premises")
        self.is_by_process = fairness in ("weak", "strong")
        self.options = ["--fairness", fairness] if self.is_by_process else []
        self.features = set()
        self.n_processes = 0
        self.premised = [k for k, task in enumerate(theme.tasks) if task.mark and "premises" in fairness and
                         not theme.servers and (not self.has_marks or k % 2)]
        # The last member is less fair than the others, and differs in nothing else.
        self.has_odd_one = (fairness != "none" and theme.n > 2 and not theme.servers and not is_exact and
                            r.random() < 0.35)
        self.facts = list(theme.facts)

    def marked(self, word):
        return f"<<{word} >>" if word and self.has_marks else ""

    def weakened(self, word):
        return self.r.choice(["", WEAK]) if word == STRONG else ""

    def body(self, task, number):
        """Records who moved, if a premise needs that."""
        note = f"; last = ME; what = {number}" if number in self.premised else ""
        note = note or "; last = 255; what = 255" * bool(self.premised)
        moves = [m if isinstance(m, str) else f"{self.block} {{ {m[0]} -> {m[1]}{note} }}" for m in task.moves]
        return moves[0] if len(moves) == 1 else "if\n" + "".join(f"     :: {m}\n" for m in moves) + "     fi"

    def option(self, task, number, word, me, first=()):
        """The mark stands after all binders, or now and then among them."""
        binders = [f"any ({b}) " for b in (*first, *(BINDERS[c] for c in choices(task)))]
        is_last = self.is_exact or word == "unfair" or self.r.random() < 0.7
        at = len(binders) if is_last else self.r.randint(0, len(binders))
        word = "" if number in self.premised else self.marked(word)
        if word and binders:
            self.features.add("mark left of a binder" if at < len(binders) else "mark right of the binders")
        return f"  :: {''.join(binders[:at])}{word}{''.join(binders[at:])}{fill(self.body(task, number), ME=me)}\n"

    def padding(self):
        """Conditions that are never enabled, and push the others beyond the first word."""
        if not self.has_marks or self.r.random() > 0.15:
            return ""
        self.features.add("over 64 conditions")
        self.n_processes += 1
        last = self.r.randint(60, 66) // self.theme.n
        return (f"active proctype Idle() {{\nend: do :: any (a : Id) any (b : 0 .. {last}) <<fair >>"
                "d_step { never_set && spare[a] == b -> spare[a]++ } od\n}\n")

    def proctype(self, name, count, tasks, is_odd=False, first_id=0, is_run=False):
        """`tasks` are numbered. Marks go on the proctype or on its options."""
        me = "me" if is_run else f"(_pid - {self.n_processes - first_id})" if self.n_processes != first_id else "_pid"
        words = [self.weakened(t.mark) if is_odd else t.mark for _, t in tasks]
        own = max(words, key=len) if self.marks_proctypes else ""
        if own:
            words = ["" if word else "unfair" for word in words]
            self.features |= {"marked proctype"} if self.has_marks else set()
        if self.is_by_process and (is_odd or not any(t.mark for _, t in tasks)):
            self.options += ["--unfair", name]
            self.features.add("--unfair")
        options = [self.option(task, k, word, me) for (k, task), word in zip(tasks, words)]
        if name == "P" and self.has_label and not choices(tasks[-1][1]):
            options[-1] += f"     ; here: if :: {self.marked('' if own else WEAK)}skip fi\n"
            self.facts += [f"P[ME + {self.n_processes + self.is_run}]@here"] * 2
            self.features.add("label")
        self.n_processes += 0 if is_run else count
        head = f"{self.marked(own)}proctype {name}({'byte me' * is_run})"
        return f"{'' if is_run else f'active [{count}] '}{head} {{\nend: do\n{''.join(options)}  od\n}}\n"

    def family(self, name, tasks):
        n = self.theme.n
        if not self.has_odd_one or not any(t.mark for _, t in tasks):
            return self.proctype(name, n, tasks)
        return self.proctype(name, n - 1, tasks) + self.proctype(name + "odd", 1, tasks, True, n - 1)

    def one_process(self, tasks):
        options = []
        for k, task in tasks:
            if self.has_odd_one and task.mark:
                options += [self.option(task, k, task.mark, "i", ["i : Id where i < N - 1"]),
                            self.option(task, k, self.weakened(task.mark), "i", ["i : Id where i == N - 1"])]
            else:
                options.append(self.option(task, k, task.mark, "i", ["i : Id"]))
        return f"active proctype All() {{\nend: do\n{''.join(options)}  od\n}}\n"

    def selecting(self, tasks):
        options = "".join(self.option(task, k, task.mark, "s") for k, task in tasks)
        return (f"active {self.marked(WEAK)}proctype All() {{\n  byte s;\n  do :: atomic {{ select (s : 0 .. N - 1) }};"
                f" if\n{options}  :: skip\n  fi od\n}}\n")

    def processes(self):
        r, theme = self.r, self.theme
        tasks = list(enumerate(theme.tasks))
        layouts = ["members"] * 3 + ["init"] * (not self.has_odd_one)
        if not theme.servers:
            layouts += ["process per task"] * (8 if self.is_by_process else 1)
            layouts += [] if self.is_by_process else ["any"] * 4 + ["select"] * (not self.has_odd_one)
        if self.is_exact:
            layouts = ["process per task"] if self.is_by_process else [name for name in layouts if name != "select"]
        layout = r.choice(layouts)
        self.features |= {layout, *["odd one"] * self.has_odd_one}
        self.block = r.choice(["d_step", "d_step", "atomic"])
        self.marks_proctypes = not self.premised and not self.is_exact and r.random() < (0.8 if theme.servers else 0.6)
        self.has_label = theme.n < 4 and not self.has_odd_one and not self.is_exact and r.random() < 0.6
        self.is_run = layout == "init"
        text = self.padding()
        for name, count, own in theme.servers:
            text += self.proctype(name, theme.n if count == "N" else 1, [(None, task) for task in own])
        if layout == "members":
            return text + self.family("P", tasks)
        if layout == "process per task":
            return text + "".join(self.family(f"T{k}", [(k, task)]) for k, task in tasks)
        if layout == "init":
            runs = "; ".join(f"run P({i})" for i in range(theme.n))
            return (text + self.proctype("P", theme.n, tasks, is_run=True) +
                    f"{self.marked(WEAK)}init {{ atomic {{ {runs} }} }}\n")
        return text + (self.one_process(tasks) if layout == "any" else self.selecting(tasks))

    def premise(self, number):
        task = self.theme.tasks[number]
        enabled = " || ".join(f"({guard})" for guard, _ in task.moves)
        for choice in choices(task):
            enabled = f"exists ({BINDERS[choice]}) {{ {enabled} }}"
        often = "[] <>" if task.mark == STRONG else "<> []"
        return fill(f"(forall (i : Id{' where i < N - 1' * self.has_odd_one}) "
                    f"{{ {often} ({enabled}) -> [] <> (last == i && what == {number}) }})")

    def formula(self):
        text = self.r.choice(FORMULAS)
        for name, fact, who in zip("pqs", [*self.r.sample(self.facts, 2), self.r.choice(self.facts)], "wwu"):
            text = text.replace(f"{{{name}}}", f"({fill(fact, ME=who)})")
        return text

    def text(self):
        theme, processes = self.theme, self.processes()
        premises = [self.premise(k) for k in self.premised]
        if "premises" in self.fairness and (not premises or self.r.random() < 0.2):
            p, q = (fill(fact) for fact in self.r.sample(self.facts, 2))
            premises.append(f"(forall (i : Id) {{ [] <> ({p}) -> [] <> ({q}) }})")
        # Many premises are slow to translate beside a long conclusion.
        formulas = [(premises, theme.goal), (premises[-1:], self.formula()), (premises[:1], self.formula())]
        formulas = [f"<<({' && '.join(assumed)}) -> >>" * bool(assumed) + f"({f})" for assumed, f in formulas]
        return "".join([
            f"#define N {theme.n}\n#define Id 0 .. N - 1\n{theme.variables}\n",
            "byte last = 255, what = 255;\n" * bool(self.premised),
            "bool never_set; byte spare[N];\n" * ("over 64 conditions" in self.features),
            f"initially {{ {theme.start} }}\n" * bool(theme.start), processes,
            *(f"ltl f{k} {{ {formula} }}\n" for k, formula in enumerate(formulas))])


def orbit_model(seed):
    r = random.Random(seed)
    make = THEMES[seed % len(THEMES)]
    is_exact = make in (wheel, forks, turnstile, neighbours) and r.random() < 0.75
    fairness = r.choice(["marks"] * 7 + ["strong", "premises"] * 2 + ["premises", "marks and premises"] +
                        (["weak"] if is_exact else ["weak", "none"] * 3))
    writer = Writer(r, make(r), fairness, is_exact)
    text = writer.text()
    if "<<" not in text and not writer.options:
        fairness = "none"
    return Model(re.sub("<<|>>", "", text), writer.options, re.sub("<<.*?>>", "", text), fairness,
                 {make.__name__, *writer.features})
