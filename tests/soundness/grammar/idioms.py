"""Random protocols of a few members and a leader, with the idioms that symmetry reduction has rules for.

Each idiom comes with near misses, which look symmetric and are not. In a member, ME stands for its index.
"""
import re

from model import Model, option, optional, statement
from promela import FORMULAS
from swarm import Swarm

SUBJECTS = {
    "broadcasts": "broadcast! lossy- exclusive- formula- ending",
    "joins": "join! ending! formula broadcast- timeout- exclusive- bystander never-",
    "timeouts": "timeout! ending! formula broadcast- exclusive- bystander never- progress-",
    "selects": "select! formula ending",
    "formulas": "each! formula- ending- broadcast- select-",
}


class Protocol:
    def __init__(self, r):
        self.r, self.n = r, r.choice([2, 2, 2, 3] if r.has("broadcast") or r.has("select") else [2, 3, 3])
        self.is_run = r.random() < (0.7 if r.has("join") else 0.3)
        self.others = ["B"] * r.has("bystander") + ["L"]
        self.is_leader_last = not self.is_run and r.random() < (0.1 if r.has("ending") else 0.5)
        self.first = len(self.others) - self.is_leader_last  # the number of the first member
        self.capacity = r.choice([1, 1, 2])

    def each(self, text, separator):
        return separator.join(text.replace("ME", str(k)) for k in range(self.n))

    def one(self, text):
        return text.replace("ME", str(self.r.randrange(self.n)))

    # ---- the idioms ----

    def broadcast(self, me):
        r, n = self.r, self.n
        send = f"c[j]!{r.choice(['1', 'g', 'a[j]', 'j', 'o', me, 'len(c[j])'])}"
        space = r.choice(["nfull(c[j])", f"len(c[j]) < {self.capacity}", "empty(c[j])", "len(c[j]) < 2"])
        body = r.choice([send] * 3 + [
            f"if :: {send} :: else fi", f"if :: len(c[j]) {r.choice(['== 0', '!= 1', '< 2'])} -> {send} :: else fi",
            f"if :: nfull(c[j]) -> {send} :: full(c[j]) fi",
            f"if :: j != {me} -> {send} :: else fi", f"if :: a[j] -> {send}; a[j] = 0 :: else fi",
            f"if :: j != o -> {send} :: else -> c[j]!{n} fi", f"{send}; a[j] = len(c[j]) > 1",
            r.choice([f"{send}; {send}", "q!j", "q!a[j]", f"{send}; g = a[j]", f"g = 1 - g; {send}", "c[j]!!o",
                      f"c[j]!len(c[(j + 1) % {n}])", f"{send}; g = c[0]?[1]", "c[j]!g; g = len(c[j]) > 1",
                      f"if :: {send}; break :: else fi", f"if :: {send} :: skip fi", f"c[(j + 1) % {n}]!j",
                      f"if :: c[j]?_ :: else fi; {send}", "if :: q!j :: else fi"])])
        guard = r.choice(["", "", self.each(space.replace("j", "ME"), " && ") + " -> ", self.one("empty(c[ME]) -> ")])
        loop = f"for (j : {int(r.random() < 0.05)} .. {n - 1}) {{ {body} }}; j = 0"
        if r.random() < 0.15 and "break" not in body:
            loop = "skip; " * (r.random() < 0.7) + self.each(re.sub(r"\bj\b", "ME", body), "; ")
        return f"{r.choice(['d_step', 'atomic'])} {{ {guard}{loop} }}"

    def count(self):
        """A test of the number of processes, mostly for the end of all members."""
        r = self.r
        k = self.first if r.random() < 0.7 else r.randint(0, self.first + self.n + 1)
        return r.choice([f"_nr_pr == {k}"] * 4 + [f"_nr_pr <= {k}", f"_nr_pr < {k} + 1", f"{k} >= _nr_pr",
                        f"!(_nr_pr > {k})", f"_nr_pr != {k}", r.choice([f"_nr_pr - g == {k}", "_nr_pr % 2"])])

    def wait(self, condition):
        then = self.r.choice(["g = 1", "g = 1 - g", self.check(), self.check()])
        return self.r.choice([f"{condition} -> {then}"] * 3 + [
            f"if :: {condition} -> {then} :: g -> g = 0 fi", f"if :: {condition} -> {then} :: else fi",
            f"atomic {{ g = 0; {condition}; {then} }}", f"atomic {{ {condition} -> {then} }}", f"g = ({condition})",
            f"{{ g == 1; g = 0 }} unless {{ {condition} }}", f"do :: {condition} -> break :: g -> g = 0 od"])

    def select(self):
        r, n = self.r, self.n
        name = "o" if r.random() < 0.1 else "k"
        choice = r.choice([f"select ({name} : 0 .. {n} - 1)"] * 6 + [
            f"select ({name} : 1 .. {n} - 1)", f"select ({name} : 0 .. {n} - 2)", f"select ({name} : 0 .. {n} - 1 - g)",
            f"k = 0; do :: k < {n - 1} -> k++ :: break od", f"k = 0; do :: k < {n - 1} -> k++; g = 1 - g :: break od",
            f"k = 0; do :: k < {n - 1} -> k++ :: a[k] -> break od",
            f"k = 0; do :: k < {n - 1} -> k++ :: k = 0; break od"])
        use = r.choice(["o = k", "a[k] = 1 - a[k]", "if :: a[k] -> o = k :: else fi", "g = a[k]", "a[k]", "skip",
                        f"select (j : 0 .. {n} - 1); a[j] = a[k]"])
        return r.choice(["{}; {}"] * 3 + ["atomic {{ {}; {} }}", "atomic {{ g = 0; {} }}; {}",
                                          "d_step {{ {}; skip }}; {}", "if :: {}; {} :: g = 0 fi",
                                          "do :: {} :: break od; {}"]).format(choice, use)

    # ---- processes ----

    def check(self):
        return f"assert({self.fact()} || {self.fact()})"

    def fact(self):
        r = self.r
        own = r.choice(["a[ME]", "!a[ME]", "o == ME", "o != ME"])
        return r.choice(["g", "!g", f"o != {self.n}", f"({self.each(own, ' || ')})", f"({self.each(own, ' && ')})",
                         f"({self.one(own)})" if r.random() < 0.3 else "g == 0"])

    def step(self, me):
        """`me` is the index of a member, or no id."""
        r, is_member = self.r, me == "ME"
        return statement(r.derive(
            "member" if is_member else "leader",
            (1, "", lambda: r.choice(["g = 1 - g", "g = 1", f"o = {me}", self.check()])),
            (4 * is_member, "", lambda: r.choice(["a[ME] = 1", "a[ME] = g", "o = ME", "g = (o == ME)",
                                                  "a[ME] = 1 - a[ME]"])),
            (is_member, "ending", lambda: r.choice(["g", "o != ME", "if :: g :: !g -> a[ME] fi"])),
            (5 * is_member, "broadcast", lambda: r.choice([
                "c[ME]?_", "c[ME]?v; a[ME] = (v == ME)", "c[ME]?v; g = (v > 0)",
                "if :: c[ME]?_ :: q?v -> g = (v == ME) fi"])),
            (2 * is_member, "exclusive", lambda: r.choice(["q!0", "if :: q?_ :: empty(q) fi"])),
            (not is_member, "exclusive", "if :: q?_ :: empty(q) fi"),
            (1 if is_member else 8, "broadcast", lambda: self.broadcast(me)),
            (0.2 if is_member else 8, "join", lambda: self.wait(self.count())),
            (3, "timeout", lambda: self.wait(r.choice(["timeout"] * 4 + ["timeout && g", "timeout || g"]))),
            ((self.n == 2) * 0.5 if is_member else 8, "select", self.select)))

    def body(self, me, ends):
        r = self.r
        more = r.choice([0, 0, 1] if r.has("select") else [0, 1, 1])
        steps = self.step(me) + "".join(optional(f"; {self.step(me)}") for _ in range(more))
        mark = "progress: " * r.maybe("progress")
        text = f"{mark}{steps}" if ends else f"end: do :: skip; {mark}{steps} {':: break ' * r.maybe('ending')}od"
        names = [name for name in "jkv" if re.search(rf"\b{name}\b", text)]
        return "".join(f"byte {name}; " for name in names), text

    def processes(self):
        r = self.r
        locals_, text = self.body("ME", r.maybe("ending", 0.8))
        locals_ += optional(r.choice(["xr c[ME]; ", "xr q; ", "xs q; "])) if r.has("exclusive") else ""
        me = "me" if self.is_run else f"(_pid - {self.first})"
        head = "proctype M(byte me)" if self.is_run else f"active [{self.n}] proctype M()"
        members = f"{head} {{ {locals_}{text} }}\n".replace("ME", me)
        locals_, text = self.body(str(self.n), r.random() < 0.7)
        runs = self.each("run M(ME)", "; ")
        start = r.choice([f"atomic {{ {runs} }}; "] * 2 + [f"{runs}; "]) * self.is_run
        leader = f"{'init' if self.is_run else 'active proctype L()'} {{ {locals_}{start}{text} }}\n"
        work = r.choice(["g = 1 - g", "end: do :: g -> g = 0 od", "end: g; g = 0"])
        bystander = f"active proctype B() {{ {work} }}\n" * r.has("bystander")
        return bystander + (members + leader if self.is_run or self.is_leader_last else leader + members)

    # ---- properties ----

    def proposition(self):
        return f"({self.count()})" if self.r.maybe("join", 0.2) else f"({self.fact()})"

    def properties(self):
        r, formulas = self.r, []
        if r.has("each"):
            own = r.choice(["(a[ME] -> o == ME)", "(o == ME -> a[ME])", "(a[ME] <= 1)", "(!a[ME] || g || o != ME)",
                            f"(!a[ME] || !a[(ME + 1) % {self.n}])", "(o != ME || g)", "(o != ME || a[o] < 2)"])
            formulas = [f"[] {own}".replace("ME", str(k)) for k in range(self.n) if r.random() < 0.9]
            formulas += [self.one("[] (a[ME] -> g)")] * (r.random() < 0.15) + ["[] (g <= 1)"] * (r.random() < 0.3)
        if r.has("formula"):
            formulas.append(r.choice(FORMULAS).format(self.proposition(), self.proposition()))
        text = "".join(optional(f"ltl f{i} {{ {formula} }}\n") for i, formula in enumerate(formulas))
        if r.has("never"):
            text += "never { " + r.choice(["do :: assert({0}) od", "do :: {0} -> break :: else od",
                                           "do :: true :: {0} -> break od; accept: do :: {1} od"]).format(
                                               self.proposition(), self.proposition()) + " }\n"
        return text + (option("--send-full", "lose") if r.has("broadcast lossy") else "")

    def model(self):
        r, n = self.r, self.n
        text = self.processes()
        text += self.properties() + option("--property", "acceptance,safety,progress") * ("progress:" in text)
        odd = r.random() < 0.2  # the initial state need not be symmetric
        return Model(f"// replicated\nbit g; byte o = {r.randrange(n) if odd else n}, a[{n}];\n"
                     f"chan c[{n}] = [{self.capacity}] of {{ byte }}; chan q = [{n}] of {{ byte }};\n{text}", ".pml")


def derive(seed, subject=None):
    return Protocol(Swarm(seed, SUBJECTS, subject)).model()
