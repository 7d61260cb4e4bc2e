"""Random Promela models: declarations, processes and properties."""
import re

from model import Model, expression, option, optional, parts, statement
from promela_expressions import Proctype
from promela_statements import Statements
from swarm import Swarm

CONTROL = "branching else- atomic- d_step- unless- loop- forever- assert- "
INDEXED = "array! variable-index! "
CHANNELS = ("channel! variable-index! pid- global-channel-variable- own-channel- channel-assignment fields- match- "
            "eval- ")
SUBJECTS = {
    "data": CONTROL + "second initialiser! private! logic- arithmetic- division- bits- conditional- truth-value- "
                      "print- hidden- select- declaration- inline- types- struct- invariant-",
    "indices": INDEXED + "nested! pid- offset- any-index- logic- second- local-array- struct- atomic-",
    "sums": INDEXED + "arithmetic! wide! second! offset-",
    "errors": INDEXED + "range! fold! often-folded! logic- division- conditional-",
    "buffers": CHANNELS + "buffered! busy! channel-array! local-channel-variable- test- length- poll- sorted- "
                          "random- keep- assigned-array- lossy- trace- loop- else- atomic- unless-",
    "rendezvous": CHANNELS + "rendezvous! buffered- channel-array- run! run-anywhere- serving else atomic unless "
                             "provided- greeting",
    "exclusive": CHANNELS + "exclusive! buffered! rendezvous- channel-array test assigned-array- else! atomic- unless",
    "initialisers": "run! initialiser! remote pid array count- run-anywhere- run-value- label- parameter-",
    "restarts": "run! restart! parameter! choice! pid! array!",
    "priorities": "run! parameter! priority! set-priority- read-priority- assert-",
    "calls": "run! many-channels parameter- channel- own-channel channel-parameter local-channel-variable run-value-",
    "provided": INDEXED + "provided! atomic! sequences!",
    "timeouts": INDEXED + "timeout! provided! range! second! logic! compound!",
    "status": CONTROL + "timeout enabled label remote count pc-value- location- last- read-priority- formula "
                        "deterministic- initialiser-",
    "liveness": CONTROL + "formula! forever! local-work! choice loop- atomic never- fairness- accept- progress- "
                          "timeout- label- channel- rendezvous buffered next- second",
    "pipelines": "channel! variable-index! formula! forever! serving! second! busy! buffered rendezvous channel-array! "
                 "local-channel-variable- channel-assignment sorted-",
}
REPLICATED = {
    "data": CONTROL + "owner array ring second- logic- conditional- struct- hidden- formula- near-copy- "
                      "invariant- division- types- arithmetic- print- select- atomic else",
    "channels": "channel! channel-array id-field owner buffered rendezvous fields match- eval poll- length- test- "
                "array- random- keep- sorted- ring- all-members- else- atomic- forever server setup- formula- "
                "near-copy-",
    "loops": "all-members! array! owner ring second- logic- conditional- atomic- else- arithmetic- bits- division-",
    "ports": "all-members! starting-loop! array! invariant-loop! hidden owner- logic conditional- assert- else-",
    "messages": "channel! buffered! fields! id-field! eval! poll! any-index! array! server! served! ring!",
    "exclusive": "channel! exclusive! server! local-channel-variable! rendezvous! busy! choice!",
    "setup": "channel! channel-array! rendezvous! setup! serving! owner- array-",
    "claims": "formula! never! claim-variable- owner array all-members- forever",
    "endings": "formula! watched! location pc-value- count- label- remote- read-priority- invariant- setup-",
    "lifetimes": "channel! quiet! own-channel! global-channel-variable! length! buffered! setup! formula! invariant-",
}
FORMULAS = ["[] {0}", "[] {0}", "[] ({0} || {1})", "<> {0}", "[] <> {0}", "<> [] {0}", "[] ({0} -> <> {1})",
            "{0} U {1}", "[] ({0} -> [] {1})", "([] <> {0}) -> ([] <> {1})", "! ({0} V {1})", "{0} W {1}"]


class Promela(Statements):
    # ---- declarations ----

    def initial_list(self):
        r = self.r
        if r.random() < 0.5:
            return ""
        values = [self.constant()] * self.length if self.members else [self.constant() for _ in range(self.length)]
        return optional(f" = {{ {', '.join(values)} }}")

    def channel_type(self):
        r = self.r
        buffers = [2, 2, 2] if r.has("poll fields") else [1, 1, 2]
        capacities = buffers * (r.has("buffered") or not r.has("rendezvous")) + [0, 0, 0] * r.has("rendezvous")
        return f"[{r.choice(capacities)}] of {{ {', '.join(['byte'] * self.fields)} }}"

    def type_name(self):
        return self.r.choice(["bit", "short", "int", "pid", "byte"]) if self.r.has("types") else "byte"

    def words(self, text):
        return set(re.findall(r"\w+", re.sub("⟦.", " ", text)))

    def globals(self, text):
        """Declares those that the text uses."""
        r, n = self.r, self.length
        declarations = [
            ("red|green", "mtype = { red, green }"),
            ("g", f"{self.type_name()} g{optional(f' = {self.constant()}')}"),
            ("h", f"unsigned h : 3 = {self.constant()}" if r.has("types") else f"byte h = {self.constant()}"),
            ("u", "byte u = 1"),
            ("z", "hidden byte z"),
            ("i", f"{'hidden ' * r.has('hidden')}byte i"),
            ("o", f"byte o = {r.choice([0, self.members])}"),
            ("a", f"{self.type_name()} a[{n}]{self.initial_list()}"),
            ("s|w", f"typedef S {{ byte f = {self.constant()}; byte e[{n}] }}; S s[{n}]"),
            ("w", "chan w = [1] of { S }"),
            ("c", f"chan c = {self.channel_type()}"),
            ("q", f"chan q[{n}] = {self.channel_type()}"),
            ("d", f"chan d = {self.channel_type()}"),
            ("copy", "inline copy(to, from) { to = from }")]
        words = self.words(text)
        return "".join(f"{line};\n" for names, line in declarations if words & set(names.split("|")))

    def declare(self, p):
        """Chooses the locals of a proctype."""
        r = self.r
        is_wanted = r.random() < (0.25 if self.is_small else 0.6)
        p.locals = ["x"] * (is_wanted or any(map(r.has, ("local-work", "remote", "initialiser"))))
        p.locals += ["y"] * r.maybe("initialiser", 0.9 if r.has("remote") else 0.4) + ["b"] * r.maybe("local-array")
        p.locals += ["m"] * (p.is_run and not p.me and r.has("parameter"))
        p.locals += ["l"] * r.maybe("channel own-channel", 0.1 if p.me else 0.8)
        p.locals += ["k"] * r.maybe("channel local-channel-variable", 0.9)
        if self.members:
            p.locals += ["v"] * (r.maybe("owner") or r.maybe("id-field", 0.9)) + ["j"] * r.has("all-members")

    def initial_value(self):
        r = self.r
        if r.maybe("initialiser remote", 0.5):
            return optional(f" = {self.remote_variable(1)}")
        if r.maybe("initialiser", 0.8):
            return optional(f" = {self.value(r.choice([1, 1, 2]))} % {self.top + 1}")
        return optional(f" = {self.constant()}") * (r.random() < 0.3)

    def locals(self, p):
        """Each initialiser sees the parameters and the variables before it."""
        r, names, text = self.r, p.locals, ""
        parameters = ["m"] + ["k"] * (p.is_run and r.has("channel-parameter"))
        p.locals = [name for name in names if name in parameters]
        self.in_initialiser = True
        for name in (name for name in names if name not in parameters):
            text += {"l": lambda: f"chan l = {self.channel_type()}",
                     "k": lambda: f"chan k = {'c' if self.members else self.channel()}",
                     "b": lambda: f"byte b[{self.length}]{self.initial_value()}",
                     "v": lambda: f"byte v = {p.me or self.members}",
                     "j": lambda: "byte j"}.get(name, lambda: f"byte {name}{self.initial_value()}")() + "; "
            p.locals.append(name)
        self.in_initialiser = False
        if p.is_run and r.has("many-channels"):  # three such processes exceed the limit
            text += optional("chan spare[100] = [0] of { bit }; ")
        if r.maybe("channel exclusive", 0.9) and not (p.me and not r.has("channel-array")):
            text += optional(f"{r.choice(['xr', 'xs'] + ['xr'] * 2 * r.has('rendezvous'))} {self.channel()}; ")
        if "l" in names and r.maybe("global-channel-variable", 0.7):
            text += optional("d = l; ")
        return text

    # ---- processes ----

    def head(self, p):
        r = self.r
        parameters = ["byte m"] * ("m" in p.locals or p.me == "m")
        parameters += ["chan k"] * ("k" in p.locals and p.is_run and r.has("channel-parameter"))
        count = "" if p.is_run else "active " if p.me == "$I" or len(p.pids) == 1 else f"active [{len(p.pids)}] "
        text = f"{count}{'D_' * r.maybe('deterministic')}proctype {p.name}({'; '.join(parameters)})"
        text += optional(f" priority {r.choice('12')}") if not p.is_run and r.maybe("priority", 0.3) else ""
        if r.maybe("provided", 0.9):
            names, p.locals = p.locals, [name for name in p.locals if name == "m"]
            self.in_initialiser = True
            text += optional(f" provided ({self.condition(1)})")
            p.locals, self.in_initialiser = names, False
            self.earlier = {symbol: [] for symbol in self.earlier}
        return text

    def near_copy(self, text):
        """Another expression in one place of one member."""
        places = [(a, b) for a, b in parts(text) if text[a + 1] == "e" and "«" not in text[a:b]]
        if not places:
            return text
        a, b = self.r.choice(places)
        other = self.r.choice([self.constant(), self.identity(), self.scalar()])
        return f"{text[:a]}«{self.r.randrange(self.members)}¦{other}¦{text[a:b]}»{text[b:]}"

    def proctype(self, p):
        self.inside = p
        head = self.head(p)
        self.declared += [p] * (p.name != "init" and p.me != "$I")
        declarations = self.locals(p)
        body = self.starts() if p.name == "init" else self.body()
        if p.is_run and self.is_greeted():
            body = f"{statement(self.receive())}; {body}"
        self.inside = None
        if p.name == "init":
            return f"init {{ {declarations}{body} }}\n"
        if p.me != "$I":
            return f"{head} {{ {declarations}{body} }}\n"
        body = self.near_copy(body) if self.r.has("near-copy") else body
        return f"${self.members} {head.replace(' P(', ' P$I(')} {{ {declarations}{body} }}\n"

    def is_greeted(self):
        """True if a process gets its first message from the atomic sequence that starts it."""
        return "greeting" in self.r.odds and self.r.has("greeting")

    def starting_loop(self, p):
        """Counts with a global that the loops of the members may use too, and may make a choice for each."""
        r = self.r
        choice = optional(r.choice(["if :: a[i] = 0 :: a[i] = 1 fi; ", "select (z : 0 .. 2 - 1); a[i] = z; "]))
        step = choice * r.maybe("array") + self.run(p, "i")
        loop = r.choice([f"for (i : 0 .. {self.members - 1}) {{ {step} }}",
                         f"i = 0; do :: i < {self.members} -> {step}; i++ :: else -> break od"]) + optional("; i = 0")
        return f"atomic {{ {loop} }}" if r.random() < 0.85 or r.has("all-members") else loop

    def starts(self):
        """The body of init."""
        r = self.r
        started = [p for p in self.proctypes if p.is_run]
        if self.members:
            runs = [self.run(p, str(k)) for p in started for k in range(self.members)]
            runs = [self.starting_loop(started[0])] if runs and r.has("starting-loop") else runs
        else:
            is_numbered = r.random() < 0.7
            runs = [statement(self.run(p, str(k) * is_numbered)) for p in started for k in range(len(p.pids))]
            runs += [statement(self.run()) for _ in range(3 - len(runs)) if runs and r.has("many-channels")]
        if runs and self.is_greeted():
            runs[-1] = f"atomic {{ {runs[-1]}; {statement(self.send())} }}"
        if runs and not self.members and r.has("restart"):
            count = r.choice(started[-1].pids)
            again = self.repeated(lambda: self.run(None, "1" * is_numbered))
            runs.append(statement(r.choice([f"end: do :: _nr_pr == {count} -> {again} od", again, again,
                                            f"end: _nr_pr <= {count} -> {again}", again])))
        if runs and r.random() < (0.8 if r.has("priority") else 0.3) and not r.has("restart"):
            runs = [f"atomic {{ {'; '.join(runs)} }}"]
        is_busy = r.has("setup") or not runs
        for _ in range(r.choice([1, 1, 1, 2]) if is_busy else int(r.random() < (0.1 if self.is_small else 0.5))):
            step = statement(self.send()) if r.maybe("channel serving", 0.8) else self.statement(r.choice([0, 0, 0, 1]))
            runs.insert(r.randint(0, len(runs)), step)
        return "; ".join(runs) + optional(f"; end_of_init: {self.guard()}") * r.maybe("setup", 0.3)

    def plan_processes(self, pid=0):
        """`pid` is the number of the first."""
        r = self.r
        few = [1] if r.has("restart") else [1, 1, 2]
        is_run = [r.maybe("run", 0.4) for _ in range(r.choice(few if self.is_small else [2, 2, 2, 3]))]
        is_run[-1] |= r.has("run")
        names = [f"P{i}" for i, started in enumerate(is_run) if not started] + ["init"] * any(is_run)
        names += [f"P{i}" for i, started in enumerate(is_run) if started]
        for name in names:
            started = name != "init" and is_run[int(name[1])]
            twice = 0.7 if started and not r.has("restart") and not r.has("channel") else 0.1
            count = 2 if name != "init" and len(is_run) < 3 - self.is_small and r.random() < twice else 1
            self.proctypes.append(Proctype(name, list(range(pid, pid + count)), is_run=started))
            pid += count

    def plan_members(self):
        r = self.r
        self.members = self.length = 3 if r.maybe("array ring", 0.8) else r.choice([2, 2, 3])
        self.top = 1
        self.is_small = r.random() < 0.7
        copies = 6 if r.has("serving") or r.has("exclusive") else 1
        style = r.choice(["active", "active", "run", "parameter"] + ["copies"] * copies)
        style = r.choice(["run", "parameter"]) if "starting-loop" in r.odds else style
        is_run = style in ("run", "parameter")
        others = ["Q"] * r.has("server") + ["init"] * (is_run or r.has("setup"))
        self.proctypes = [Proctype(name, [pid]) for pid, name in enumerate(others)]
        first = len(others)
        me = {"copies": "$I", "parameter": "m"}.get(style, f"(_pid - {first})" if first else "_pid")
        self.proctypes.append(Proctype("P", list(range(first, first + self.members)), is_run=is_run, me=me))

    # ---- properties ----

    def proposition(self):
        """Over replicated processes it is mostly symmetric."""
        r = self.r
        if not self.members or r.random() < (0.8 if self.has_status or r.has("length") else 0.3):
            return f"({self.condition(1)})"
        first = self.proctypes[-1].pids[0]
        one = r.derive("member's fact", (1, "", "P[#]@L"), (2, "array", f"(a[@] == {self.constant()})"),
                       (1, "owner", "(o == @)"), (2, "channel channel-array", "(len(q[@]) > 0)"))
        each = [one.replace("#", str(first + k)).replace("@]", f"{k}]").replace("@)", f"{k})")
                for k in range(self.members)]
        alike = [f"({' || '.join(each)})", f"(!({' && '.join(each)}))", f"({' + '.join(each)} < 2)"]
        return expression(r.choice(each if r.random() < (0.7 if self.names_members else 0.1) else alike))

    def formula(self):
        shapes = FORMULAS + ["[] ({0} -> X {1})", "X {0}"] * 3 * self.r.has("next")
        return self.r.choice(shapes).format(self.proposition(), self.proposition())

    def claim_step(self):
        r, p = self.r, self.proposition
        return statement(r.derive(
            "claim step", (5, "", p), (1, "", "true"), (1, "", lambda: f"assert({p()})"),
            (1, "atomic", lambda: f"atomic {{ {p()} -> assert({p()}) }}"),
            (1, "d_step", lambda: f"d_step {{ {p()}; assert({p()}) }}"),
            (1, "unless", lambda: f"{{ {p()} }} unless {{ {p()} }}")))

    def never(self):
        r = self.r
        first = r.choice(["", ":: true ", ":: true ", ":: else "]) + f":: {self.claim_step()}"
        rest = r.choice([" od", " -> break od", f" -> break od; accept: do :: {self.claim_step()} od",
                         f" -> break od; accept: do :: {self.claim_step()} od", f" -> accept: {self.claim_step()} od"])
        counter = optional("bit n; n = 1 - n; ") * r.maybe("claim-variable")
        return optional(f"never {{ {counter}do {first}{rest} }}\n")

    def trace(self):
        events = [f"c{self.r.choice('!?')}{', '.join(self.constant() for _ in range(self.fields))}" for _ in range(2)]
        return optional(f"{self.r.choice(['trace', 'notrace'])} {{ {events[0]}; do :: {events[1]} od }}\n")

    def properties(self, processes):
        """A formula may have the name that an unnamed claim gets."""
        r = self.r
        text = option("--invariant", self.proposition()) if r.has("invariant") else ""
        self.in_claim = True
        names = ["never_0", "f"][:r.choice([1, 1, 2])] if r.has("formula") else []
        text += "".join(optional(f"ltl {name} {{ {self.formula()} }}\n") for name in names)
        self.names_members = True
        text += self.never() if r.has("never") else ""
        self.in_claim = False
        text += option("--reachable", self.proposition()) if r.has("goal") else ""
        text += self.trace() if r.has("channel trace") else ""
        if "accept:" in processes or "progress:" in processes:
            text += option("--property", "acceptance,safety" + ",progress" * ("progress:" in processes))
        text += option("--fairness", r.choice(["weak", "weak", "weak", "strong"])) if r.has("fairness") else ""
        text += option("--send-full", "lose") if r.has("channel lossy") else ""
        return text + (option("--end-queues", "empty") if r.has("channel empty-at-end") else "")

    def surroundings(self, processes):
        """Further processes, which come first."""
        return ""

    def model(self):
        for p in self.proctypes:
            self.declare(p)
        order = sorted(self.proctypes, key=lambda p: not p.is_run) if self.r.random() < 0.5 else self.proctypes
        processes = "".join(self.proctype(p) for p in order)
        self.declared = [p for p in self.proctypes if p.name != "init"]
        text = self.surroundings(processes) + processes + self.properties(processes)
        if self.members and self.proctypes[-1].me == "$I":
            first = self.proctypes[-1].pids[0]
            text = re.sub(r"(⟦.|\b)P\[(\d)\]", lambda m: f"{m[1]}P{int(m[2]) - first}[{m[2]}]", text)
            text = re.sub(r"(⟦.|\b)P(?=[\[@:])", r"\1P0", text)
        return Model("// replicated\n" * bool(self.members) + self.globals(text) + text, ".pml")


def general(seed, subject=None):
    grammar = Promela(Swarm(seed, SUBJECTS, subject))
    grammar.plan_processes()
    return grammar.model()


def replicated(seed, subject=None):
    grammar = Promela(Swarm(seed, REPLICATED, subject))
    grammar.plan_members()
    return grammar.model()
