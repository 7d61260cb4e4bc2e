"""Small random Promela models with fairness marks, as syntax trees and as text. marks.py tests with them.

Nodes are tuples, and whatever may lose an element is a list. Expressions are text.

    statement   ("test", e)  ("set", target, e)  ("send", e)  ("receive", target or number)  ("run",)
                ("else",)  ("break",)  ("goto",)  ("label", statement)  ("atomic" | "d_step", [statement])
                ("if" | "do", [option])
    option      ([prefix], [statement]), where a prefix is a mark or ("any", name, last value, where or None)
    formula     an atom, (operator, formula...), or ("step", e) for `[] (e)`
"""
from collections import namedtuple

# `capacity` is that of the channel c. The array a has `width` elements. A proctype's `marks` are none or one.
Tree = namedtuple("Tree", "capacity width initially proctypes formulas")
Proctype = namedtuple("Proctype", "name active marks body")
# What a statement may use, by its place. An unfair option must not open a fair one.
Place = namedtuple("Place", "binders depth in_loop is_atomic opens_fair", defaults=[(), 0, False, False, False])
GLOBALS, LOCALS = ("x", "y", "n", "w"), ("l", "m")  # no process tests w or m
SKIP = ("test", "skip")
FEATURES = {"locals": 0.6, "any": 0.35, "nested": 0.4, "else": 0.25, "timeout": 0.15, "break": 0.3, "goto": 0.15,
            "atomic": 0.4, "d_step": 0.5, "channel": 0.4, "copies": 0.3, "run": 0.15, "initially": 0.2,
            "counter": 0.15, "unread": 0.4, "array": 0.25, "strong": 0.6, "proctypes": 0.5, "options": 0.85,
            "goal": 0.55}


class Generator:
    """Each model has only some of the FEATURES, since further dependence between processes hides faults."""

    def __init__(self, r, has_marks=True):
        self.r = r
        self.has = {name: r.random() < chance for name, chance in FEATURES.items()}
        self.has["options"] |= not self.has["proctypes"]
        if not has_marks:
            self.has.update(options=False, proctypes=False, goal=False)
        self.capacity = r.choice([0, 0, 0, 1, 2]) if self.has["channel"] else None
        self.width = r.choice([2, 2, 2, 3]) if self.has["copies"] else 2
        self.is_fair = self.is_private = self.owns_element = False  # of the current proctype

    def pick(self, *choices):
        """A choice is a weight, a value, and the features that it needs."""
        allowed = [choice for choice in choices if all(self.has[name] for name in choice[2:])]
        return self.r.choices([choice[1] for choice in allowed], [choice[0] for choice in allowed])[0]

    # ---- simple statements ----

    def variable(self, place):
        index = self.r.choice([*place.binders, *["_pid"] * self.owns_element] or ["0"])
        return self.pick((3, "x"), (2, "y"), (14 if self.is_private else 3, "l", "locals"), (4, f"a[{index}]", "array"))

    def value(self, place):
        return self.r.choice(["0", "1", "1", self.variable(place), *place.binders])

    def test(self, place):
        def comparison():
            return f"{self.variable(place)} {self.r.choice(['==', '==', '!='])} {self.r.choice('01' + names)}"
        names = "".join(place.binders)
        return "test", self.pick((8, comparison()), (1, f"{comparison()} {self.r.choice(['&&', '||'])} {comparison()}"),
                                 (2, f"n {self.r.choice(['<', '>'])} {self.r.choice('12')}", "counter"),
                                 (bool(self.capacity), f"len(c) {self.r.choice(['==', '>'])} 0"))

    def change(self, place):
        target = self.pick((6, self.variable(place)), (not self.has["goal"], "w", "unread"),
                           (1, "m", "unread", "locals"))
        return self.pick((5, ("set", target, self.value(place))), (4, ("set", target, f"!{target}")),
                         (1, ("set", "n", "0"), "counter"))

    def message(self, place):
        return self.r.choice([("send", self.value(place)), ("send", self.value(place)),
                              ("receive", self.variable(place)), ("receive", self.r.choice("01_"))])

    def simple(self, place):
        return self.pick((5, self.change(place)), (3, self.test(place)), (0.4, SKIP),
                         (5, self.message(place), "channel"))

    # ---- compound statements ----

    def d_step(self, place):
        first = self.message(place) if self.capacity and self.r.random() < 0.3 else self.test(place)
        return self.pick((3, ("d_step", [first] + [self.change(place) for _ in range(self.r.choice([1, 1, 2]))])),
                         (3, ("d_step", [("test", "n < 3"), ("set", "n", "n + 1")]), "counter"))

    def atomic(self, place):
        inner = place._replace(is_atomic=True, depth=2)
        body = [self.simple(inner) for _ in range(self.r.choice([2, 2, 3]))]
        if self.r.random() < 0.2:
            body[self.r.randrange(2)] = self.selection("if", inner, False)
        return "atomic", body + [("break",)] * (place.in_loop and self.has["break"] and self.r.random() < 0.15)

    def statement(self, place, may_else=True):
        if place.is_atomic:
            return self.simple(place)
        may_nest = place.depth < 2
        return self.pick((8, lambda: self.simple(place)), (3, lambda: self.atomic(place), "atomic"),
                         (4, lambda: self.d_step(place), "d_step"), (1.5, lambda: ("test", "timeout"), "timeout"),
                         (3 * may_nest, lambda: self.selection("if", place, may_else), "nested"),
                         (may_nest, lambda: self.selection("do", place, may_else), "nested", "break"))()

    def mark(self):
        return self.pick((3, "fair"), (2, "strongly fair", "strong"))

    def option(self, place, may_else):
        r, prefixes = self.r, []
        while self.has["any"] and len(place.binders) < 2 and r.random() < 0.35:
            name = "ij"[len(place.binders)]
            where = self.pick((4, None), (2, f"{name} != _pid"), (2, f"{self.variable(place)} != {name}"))
            prefixes.append(("any", name, self.width - 1, where))
            place = place._replace(binders=(*place.binders, name))
        jump = self.pick((8, []), (3 * place.in_loop, [("break",)], "break"), (2, [("goto",)], "goto"))
        jump = [] if place.is_atomic else jump
        is_guarded = any(prefix[3] and "_pid" != prefix[3][-4:] for prefix in prefixes)
        may_else, prefixes = may_else and not prefixes, self.marked(prefixes, place)
        first = place._replace(opens_fair=place.opens_fair or "fair" in prefixes or "strongly fair" in prefixes)
        if is_guarded:
            body = [r.choice([self.test(place), self.change(place)])]
        else:
            body = [] if jump and not place.binders and r.random() < 0.3 else [self.statement(first, may_else)]
        body += [self.statement(place) for _ in range(r.choice([0, 0, 0, 1, 1, 2]) if body else 0)]
        if place.is_atomic and self.capacity == 0 and body[-1][0] == "send":
            body.append(SKIP)  # or else the `fi` would be a step, as in Spin, which the oracle does not know
        return prefixes, body + jump

    def marked(self, prefixes, place):
        mark = self.pick((4, None), (5, self.mark(), "options"),
                         (3 * (self.is_fair and not place.opens_fair), "unfair"))
        if mark and not place.is_atomic:
            prefixes.insert(self.r.randint(0, len(prefixes)), mark)
        return prefixes

    def selection(self, kind, place, may_else=True):
        """A location has at most one `else`, also through the selections that open its options."""
        place = place._replace(depth=place.depth + 1, in_loop=place.in_loop or kind == "do")
        has_else = may_else and self.has["else"] and self.r.random() < 0.5
        options = [self.option(place, may_else and not has_else and k == 0) for k in range(self.r.choice([1, 2, 2, 3]))]
        if has_else:
            options.append((self.marked([], place), [("else",), self.change(place)][:self.r.choice([1, 2, 2])]))
        return kind, options

    # ---- the model ----

    def goal(self):
        """The only option that changes w, and one with short steps that may disable it for a moment."""
        r, place = self.r, Place(depth=1, in_loop=True)
        prefixes, body = self.option(place._replace(in_loop=False, opens_fair=True), False)
        prefixes = [prefix for prefix in prefixes if not isinstance(prefix, str)]
        prefixes.insert(r.randint(0, len(prefixes)), r.choice(["fair", "fair", self.mark()]))
        name = r.choice(["l", "l", "l", "x", "y"])
        detour = r.choice([[("set", name, "1"), ("set", name, "0")], [("set", name, "!" + name)],
                           [self.change(place), self.simple(place)]])
        first = body[:1] if prefixes[1:] or r.random() < 0.6 else [("test", name + " == 0")]
        return [(prefixes, first + [("set", "w", "!w")]), (self.marked([], place), detour)]

    def proctype(self, name, active):
        r, place = self.r, Place()
        mark = self.pick((2, None), (4, self.mark(), "proctypes"), (0.5, "unfair", "proctypes"),
                         (8, self.mark(), "goal"))
        self.is_fair, self.is_private = mark not in (None, "unfair"), r.random() < 0.4
        self.owns_element = name == "P" or name == "Q" and not self.has["copies"]
        ends = r.random() < (0.8 if active == 0 else 0.15)
        body = [("label", self.selection("if" if ends else "do", place))]
        if name == self.goal_owner:
            options = body[0][1][1]
            options[:] = self.goal() + options[r.choice([0, 1, 2, 2]):]
        if name == "P" and self.has["run"]:
            start = ("atomic", [("test", f"_nr_pr < {self.n_active + r.choice([1, 1, 2])}"), ("run",)])
            body[0][1][1].insert(0, (self.marked([], place), [start]))
        before = [self.simple(place) for _ in range(r.choice([0, 0, 0, 1, 2]))]
        after = [self.statement(place)] * ((ends or self.has["break"]) and r.random() < 0.6)
        return Proctype(name, active, [mark] * bool(mark), before + body + after)

    def tree(self):
        r = self.r
        counts = [self.width, *[1] * r.randrange(2)] if self.has["copies"] else [1] * r.choice([1, 2, 2, 2, 3])
        counts += [1] * (self.capacity == 0 and counts == [1])
        self.n_active = sum(counts)
        self.goal_owner = r.choice(["P", "PQR"[len(counts) - 1], *["W0"] * self.has["run"]]) * self.has["goal"]
        proctypes = [self.proctype(name, active) for name, active in zip("PQR", counts)]
        proctypes += [self.proctype("W0", 0)] if self.has["run"] else []
        choices = [("if", [([("any", "i", 1, None)], [("set", name, "i")])]) for name in r.sample("xyw", 2)]
        return Tree(self.capacity, self.width, choices[:r.choice([1, 2]) * self.has["initially"]], proctypes, [])


# ---- formulas ----

def temporal(r, atoms):
    def often(p):
        return "[]", ("<>", p)

    def finally_always(p):
        return "<>", ("[]", p)

    p, q, s = (r.choice(atoms) for _ in range(3))
    response = "[]", ("->", p, ("<>", q))
    plain = [("<>", p), often(p), response, finally_always(p)]
    return r.choice(plain * 3 + [
        ("U", p, q), ("[]", ("->", p, ("U", q, s))), ("||", often(p), finally_always(q)), ("[]", ("||", p, q)),
        ("[]", ("->", p, ("X", q))), ("X", ("X", p)), ("<>", ("&&", p, ("X", q))), often(("&&", p, ("X", ("!", p)))),
        ("[]", ("->", ("&&", p, ("X", p)), ("X", ("X", p)))),
        ("->", often(s), r.choice(plain)), ("->", ("&&", often(s), often(q)), r.choice(plain)),
        ("->", ("->", often(s), often(q)), r.choice(plain)), ("->", ("->", finally_always(s), often(q)), often(p))])


def of_steps(r, atoms, terms):
    """`terms` are numbers, and the first is the array."""
    def literal():
        atom, term, sign = r.choice(atoms), r.choice(terms[1:]), r.choice([">=", "<=", "!="])
        return r.choice([f"({atom})", f"old({atom})", f"(!old({atom}))", f"unchanged({r.choice(terms)})",
                         f"(!unchanged({term}))", f"({term} {sign} old({r.choice(terms[1:])}))"])

    first = r.choice([f"unchanged({r.choice(terms)})", f"unchanged({r.choice(terms)}, {r.choice(terms)})",
                      f"old({r.choice(atoms)})", "({0} >= old({0}))".format(r.choice(terms[1:]))])
    return "step", " || ".join([first] + [literal() for _ in range(r.choice([0, 1, 1, 2, 2, 3]))])


# ---- text ----

def sequence_text(sequence, indent):
    return "; ".join(statement_text(statement, indent) for statement in sequence)


def prefix_text(prefix):
    if isinstance(prefix, str):
        return prefix + " "
    _, name, last, where = prefix
    return f"any ({name} : 0 .. {last}{' where ' + where if where else ''}) "


def statement_text(statement, indent):
    kind, *parts = statement
    if kind in ("if", "do"):
        options = [f"{indent}:: {''.join(map(prefix_text, prefixes))}{sequence_text(body, indent + '   ')}"
                   for prefixes, body in parts[0]]
        return kind + "".join(options) + indent + kind[::-1]
    if kind in ("atomic", "d_step"):
        return f"{kind} {{ {sequence_text(parts[0], indent + '   ')} }}"
    if kind == "label":
        return "L: " + statement_text(parts[0], indent)
    forms = {"test": "{}", "set": "{} = {}", "send": "c!{}", "receive": "c?{}", "run": "run W0()", "goto": "goto L"}
    return forms.get(kind, kind).format(*parts)


def formula_text(formula):
    if isinstance(formula, str):
        return f"({formula})"
    operator, operands = formula[0].replace("step", "[]"), [formula_text(operand) for operand in formula[1:]]
    return f"({operator} {operands[0]})" if len(operands) == 1 else f"({operands[0]} {operator} {operands[1]})"


def text(tree):
    lines, indent = [f"byte {', '.join(GLOBALS)}, a[{tree.width}];"], "\n  "
    lines += [f"chan c = [{tree.capacity}] of {{ byte }};"] * (tree.capacity is not None)
    lines += [f"initially {{ {sequence_text(tree.initially, indent)} }}"] * bool(tree.initially)
    for p in tree.proctypes:
        head = " ".join([f"active [{p.active}]"] * (p.active > 0) + p.marks + ["proctype", p.name])
        lines.append(f"{head}() {{{indent}byte {', '.join(LOCALS)};{indent}{sequence_text(p.body, indent)}\n}}")
    return "\n".join(lines + [f"ltl f{k} {{ {formula_text(f)} }}" for k, f in enumerate(tree.formulas)]) + "\n"


def smaller(node):
    """The trees in which a list has lost one element, or a compound statement is replaced by its contents."""
    if not isinstance(node, (list, tuple)):
        return
    for k, part in enumerate(node if isinstance(node, list) else []):
        yield node[:k] + node[k + 1:]
        if part[0] in ("atomic", "d_step", "if"):
            yield node[:k] + (part[1][0][1] if part[0] == "if" else part[1]) + node[k + 1:]
    for k, part in enumerate(node):
        for other in smaller(part):
            yield getattr(node, "_make", type(node))([*node[:k], other, *node[k + 1:]])
