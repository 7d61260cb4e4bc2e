"""Random Promela models with clocks and with leftovers, for data.py. They are built like those of coarse_models.py.

Most statements treat the data as a careful protocol would. The rare ones are planted bugs, or harmless uses, that
depend on a clock or on a leftover.
"""
from coarse_models import Parts
from model import option, optional


class Protocol(Parts):
    def rarely(self, usual, *rare):
        return self.pick(*rare) if self.random.random() < 0.12 else usual

    def proposition(self):
        return self.pick("v", "!v", "v", self.rarely("!v", *self.secrets))

    def liveness(self):
        formula = self.pick("[] <> v", "<> [] (k != 1)", "[] (k == 1 -> <> v)", "!v U (k > 0)",
                            "([] <> v -> [] <> (k == 2)) -> [] <> (k == 1)", f"<> {self.proposition()}")
        return self.pick("", "", optional(f"ltl live {{ {formula} }}\n"))

    def processes(self):
        bodies = [f"byte mine;\n  {self.loop()}" for _ in range(self.pick(1, 2, 2))]
        if self.random.random() < 0.7:
            return "".join(f"active proctype P{i}() {{\n  {body}\n}}\n" for i, body in enumerate(bodies))
        runs = "; ".join(f"run P{i}({self.pick(0, 1, self.argument)})" for i in range(len(bodies)))
        return ("".join(f"proctype P{i}(byte given) {{\n  {body}\n}}\n" for i, body in enumerate(bodies)) +
                f"init {{ {self.pick('%s', 'atomic { %s }') % runs} }}\n")

    def text(self):
        fairness = self.pick("", "", "", option("--fairness", "weak"))
        return f"{fairness}byte k;\nbit v;\n{self.declarations()}{self.processes()}{self.formulas()}{self.liveness()}"


class Clocks(Protocol):
    argument = "now"
    secrets = ["(now > 5)", "(due[0] == 3)", "(now - due[1] < 2)"]

    def __init__(self, seed):
        super().__init__(seed)
        self.type, self.start, self.end = self.pick(("byte", 0, 6), ("byte", 250, 255), ("short", -2, 5),
                                                    ("short", 32762, 32767), ("int", 2147483642, 2147483647))

    def due(self):
        return self.pick("due[0]", "due[0]", "due[1]", "due[v]")

    def condition(self):
        relation = self.pick(">=", ">=", "<", "==", "!=")
        return self.pick(f"now {relation} {self.due()}", f"now {relation} {self.due()}", f"k == {self.pick(0, 1, 2)}",
                         f"now - {self.due()} {relation} {self.pick(0, 2)}", "v", f"c!{self.pick('now', 'now + 1')},v",
                         f"c?{self.due()},v", self.rarely("!v", "c?eval(now),_", "now % 2", "due[0] - due[1]",
                                                          f"c?{self.start + 3},_", "(v -> now : due[0]) > 3"))

    def bug(self):
        at = self.start + self.random.randint(0, 7)
        return self.pick(f"assert(now != {min(at, 2 ** 31 - 1)})", f"assert({self.due()} >= {self.start})",
                         f"slot[now - {self.start}] = 1", f"slot[(now - {self.start}) % 4] = 1", "k = now & 3",
                         f"k = (6 / (now - {min(at, self.end)}) > 2)", "mine = now", "assert(due[0] <= now + 2)",
                         f"if :: now >= {self.start} && now < {self.start + 4} -> slot[now - {self.start}] = 1 "
                         ":: else fi", f'printf("%d", slot[{self.due()} & {self.pick(3, 7)}])', "v = now >> 2 & 1")

    def step(self):
        tick = f"if :: now < {self.end} -> now++ :: else fi"
        test = f"now {self.pick('>=', '<', '==')} {self.due()}"
        return self.rarely(self.pick(tick, f"d_step {{ {tick}; skip }}", f"{self.due()} = now + {self.pick(1, 2)}",
                                     f"{self.due()} = now", f"k = {self.pick(0, 1, 2, 3)}", "v = !v",
                                     f"if :: {test} -> k = {self.pick(1, 2, 3)} :: else fi",
                                     f"{self.due()} = (due[0] < due[1] -> due[0] : due[1])"), self.bug())

    def declarations(self):
        return (f"{self.type} now = {self.start}, due[2] = {self.start};\nbit slot[4];\n"
                f"chan c = [{self.pick(0, 1, 2)}] of {{ {self.pick(self.type, self.type, 'byte')}, bit }};\n")


class Leftovers(Protocol):
    """item[i] counts only while used[i], and the second field of a message only in kind 1."""
    argument = "item[0]"
    secrets = ["(item[0] == 2)", "(used[1] && item[1] == 1)", "(spare > 1)"]

    def place(self):
        return self.pick(0, 1, "v")

    def condition(self):
        i = self.place()
        return self.rarely(self.pick(f"used[{i}]", f"!used[{i}]", f"used[{i}] && item[{i}] == {self.pick(1, 2)}",
                                     f"k == {self.pick(0, 1, 2)}", f"c!0,item[{i}]", "c!0,spare", "c?0,spare",
                                     "c?0,_", f"c!1,{self.pick(1, 2)}", "c?1,k", "true"),
                           f"item[{i}] == 2", "spare == 1", "c?_,2", f"c!1,item[{i}]", "c?0,k")

    def bug(self):
        i = self.place()
        return self.pick(f"assert(item[{i}] != 2)", f"used[{i}] = 1", f"k = item[{i}]", f"v = used[item[{i}]]",
                         "k = spare", f"item[{i}] = spare", "spare = (spare + 1) % 3", "v = mine",
                         "d_step { mine = item[0]; item[0] = item[1]; item[1] = mine }")

    def step(self):
        i, j = self.place(), self.place()
        return self.rarely(self.pick(
            *[f"d_step {{ used[{i}] = 1; item[{i}] = {self.pick(1, 2, 2, 'k')} }}", f"used[{i}] = 0"] * 2,
            f"atomic {{ if :: used[{i}] -> k = item[{i}]; used[{i}] = 0 :: else fi }}", f"spare = item[{i}]",
            f"d_step {{ item[{i}] = item[{j}]; used[{i}] = used[{j}] }}", "v = !v", f"k = {self.pick(0, 1, 3)}",
            "d_step { mine = spare; spare = other; other = mine }", f"if :: spare = {self.pick(0, 2)} :: skip fi",
            f"atomic {{ if :: !used[{i}] -> if :: item[{i}] = 0 :: skip :: item[{i}] = 1 fi :: else fi; v = !v }}"),
            self.bug())

    def declarations(self):
        return (f"bit used[2];\nbyte item[2] = {self.pick(0, 1)}, spare, other = 1;\n"
                f"chan c = [{self.pick(0, 1, 2)}] of {{ bit, byte }};\n")
