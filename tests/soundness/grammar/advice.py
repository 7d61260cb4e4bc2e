#!/usr/bin/env python3
"""Follows Cairn's advice on random models, as a user would.

    advice.py [--cairn PROGRAM] [--count N] [--first SEED] [--jobs N] [--keep-going]

Each hint that names an edit or an option is applied to the text or the command. The result must load, and the obstacle
must be gone: the trail of a lasso no longer replays as a fair run, a process is no longer stuck, and the same advice is
not given again. A hint that this script cannot read fails the test.
"""
import json
import os
import random
import re
import subprocess
import sys
import tempfile
from pathlib import Path

import engines
import marks_models

MAX_HINTS = 5  # that are followed in a row
# Hints of each kind that are followed, per model: about half of what a large sample has.
MIN_SHARES = {"option": 0.05, "option behind a binder": 0.01, "process": 0.05, "--fairness": 0.02, "select": 0.03,
              "message": 0.03, "out of atomic": 0.03, "end label": 0.02, "unstarted": 0.015, "label": 0.05,
              "make atomic": 0.02, "option after a limit": 0.03}
ENVIRONMENT = dict(os.environ, CAIRN_CPUS="1", CAIRN_CLOCK="work")


class Wrong(Exception):
    pass


class User:
    """A model and the options of its check, which hints change."""

    def __init__(self, cairn, folder, text, words):
        self.cairn, self.folder, self.text, self.words, self.followed = cairn, Path(folder), text, words, []

    def run(self, *words):
        (self.folder / "m.pml").write_text(self.text)
        return subprocess.run([self.cairn, *words], cwd=self.folder, env=ENVIRONMENT, capture_output=True, text=True,
                              timeout=300)

    def check(self):
        """The text and the JSON of the report."""
        done = self.run("check", "m.pml", "--trail", "m.trail", "--json", "m.json", "--force", *self.words)
        if done.returncode not in (0, 1, 3):
            raise Wrong(f"it does not load: {done.stderr}")
        return done.stdout, json.loads((self.folder / "m.json").read_text())

    def line(self, number):
        return self.text.split("\n")[int(number) - 1]

    def set_line(self, number, line):
        lines = self.text.split("\n")
        demand(lines[int(number) - 1] != line, "the line reads so already")
        lines[int(number) - 1] = line
        self.text = "\n".join(lines)

    def without(self, option):
        """Removes the option with its value, and returns that."""
        if option not in self.words:
            return None
        k = self.words.index(option)
        value, self.words = self.words[k + 1], self.words[:k] + self.words[k + 2:]
        return value

    def attempt(self, *words):
        """Checks with further options, which replace those of the same names."""
        for option in (word for word in words if word.startswith("--")):
            self.without(option)
        self.words = self.words + list(words)
        return self.check()


def demand(holds, complaint):
    if not holds:
        raise Wrong(complaint)


# ---- lassos ----

def lasso_model(r):
    """A model of marks_models.py, in some of which values are selected, or messages overtake each other."""
    generator = marks_models.Generator(r, r.random() < 0.6)
    is_unordered = r.random() < 0.3
    if is_unordered:
        generator.capacity, generator.has["channel"] = 2, True
    tree = generator.tree()
    text = marks_models.text(tree).replace("] of {", "] unordered of {" if is_unordered else "] of {")
    if r.random() < 0.4:
        last = r.choice(["1", "2 - 1", "1 + x"])
        text = re.sub(r"(?m)(?<=[;:] )([wyl]) = (?:[01]|!\1)$", rf"select (\1 : 0 .. {last})", text)
    atoms = [f"{name} {sign} 0" for name in ("x", "y", "w", "w", "a[1]") for sign in ("==", "!=")]
    p, q = r.choice(atoms), r.choice(atoms)
    return text, r.choice([f"<> ({p})", f"[] <> ({p})", f"[] <> ({p})", f"[] ({q} -> <> ({p}))"])


def choice_model(r):
    """A process with one choice that no mark can reach."""
    choice = r.choice(["c?x", "d_step { c?x; y = 0 }", "atomic { c?x; y = 0 }", "select (x : 0 .. 2)",
                       "atomic { y = 0; if\n     :: x = 0\n     :: x = 1\n     fi }", "atomic { y = 0; c?x }",
                       "atomic { y = 0; select (x : 0 .. 1) }"])
    sends = r.sample(["c!1", "c!0", "c!0"], 3)
    return f"""byte x, y; chan c = [3] unordered of {{ byte }};
active fair proctype P() {{ {'; '.join(sends)}; end: do :: c!0 od }}
active {r.choice(["", "fair "])}proctype Q() {{
  end: do
  :: {r.choice(["", "fair ", "strongly fair "])}{choice}
  od
}}
""", "<> (x == 1)"


def mark_process(user, name, mark):
    user.text, n = re.subn(rf"((strongly )?fair )?proctype {name}\b", f"{mark} proctype {name}", user.text)
    demand(n == 1, f"there is no proctype {name}")


def replace_command(user):
    """The marks of the proctypes say what --fairness did."""
    mark = {"weak": "fair", "strong": "strongly fair"}[user.without("--fairness")]
    for name in re.findall(r"proctype (\w+)", user.text):
        mark_process(user, name, mark)
    trail = user.folder / "m.trail"
    trail.write_text(re.sub(r"(?m)^fairness .*\n", "", trail.read_text()))


def rewrite_option(user, number, new):
    """A long line is cut, and keeps its end."""
    old = user.line(number)
    if new.endswith(" …"):
        kept = re.split(r"\bfair ", new[:-2], maxsplit=1)[1]
        new = new[:-2] + old[old.rindex(kept) + len(kept):]
    user.set_line(number, old[:old.index("::")] + new)
    return "option behind a binder" if "any (" in new else "option"


def split_messages(user, number):
    old = user.line(number)
    simple = re.fullmatch(r"(\s*:: )((?:strongly )?fair )?((?:d_step|atomic) \{ )?c\?([\w\[\]]+)(.*)", old)
    if simple and simple[3]:
        user.set_line(number, f"{simple[1]}any (v : 0 .. 1) strongly fair {simple[3]}c?v; {simple[4]} = v{simple[5]}")
    else:
        family = r"if :: any (v : 0 .. 1) strongly fair atomic { c?v; \1 = v } fi"
        user.set_line(number, re.sub(r"c\?([a-z_](?:\[\w+\])?)", family, old))


def leave_atomic(user, number):
    lines = user.text.split("\n")
    first = max(k for k in range(int(number)) if "atomic {" in lines[k])
    user.set_line(first + 1, lines[first].replace("atomic {", "{"))


def follow_lasso(user, advice, cycle):
    """Returns the kind of the hint, and whether the edit keeps the model's statements."""
    if advice.endswith(" Then mark the proctypes in place of --fairness."):
        replace_command(user)
    if found := re.search(r"the option at line (\d+) is taken in the end\? If so, write '(.*)'\.", advice):
        return rewrite_option(user, found[1], found[2]), True
    if found := re.search(r"unfair to (\w+).* If so, write '((?:strongly )?fair)\b", advice):
        mark_process(user, found[1], found[2])
        return "process", True
    if found := re.search(r"replace the select by '(.*)'\.", advice):
        number = next(o["line"] for o in cycle["untaken"] if "select" in user.line(o["line"]))
        family = found[1].replace("first .. last", "0 .. 2")
        user.set_line(number, re.sub(r"select \([^()]*\)", family, user.line(number)))
        return "select", False
    if found := re.search(r"line (\d+) needs an option for each", advice):
        split_messages(user, found[1])
        return "message", False
    if found := re.search(r"the choice at line (\d+) is fair\? If so, move it out of its atomic", advice):
        leave_atomic(user, found[1])
        return "out of atomic", False
    raise Wrong("the test cannot read this hint")


def follow_fairness_option(user, name):
    """The new report must not name that fairness again."""
    words = user.words
    cycle = user.attempt("--fairness", name)[1]["cycle"]
    demand(cycle is None or cycle["excluded_by"] not in (name, "weak"), f"--fairness {name} leaves such a lasso")
    user.followed.append("--fairness")
    return words


def initial_state(shown):
    return re.search(r" 0  initial state\n(.*)", shown)[1]


def demand_unfair(user, shown):
    """The run that was shown still replays, but for its stop, and is refused as unfair. From another initial state,
    the same statements make another run, which may be fair."""
    done = user.run("trail", "m.pml", "m.trail")
    stop = re.search(r"(\d+) .*the run stops here", shown)
    demand("the cycle does not satisfy the fairness" in done.stderr
           or stop and f"step {stop[1]} cannot be taken" in done.stderr
           or done.returncode == 0 and initial_state(done.stdout) != initial_state(shown),
           f"the lasso remains: {done.stderr}")


def test_lassos(r, new_user):
    text, formula = choice_model(r) if r.random() < 0.15 else lasso_model(r)
    has_marks = re.search(r"\b(un)?fair\b", text)
    fairness = [] if has_marks or r.random() < 0.5 else ["--fairness", r.choice(["weak", "strong"])]
    user = new_user(text, ["--ltl", formula, "--max-states", "20000", *fairness])
    if user.run("info", "m.pml").returncode != 0:
        return
    cycle = user.check()[1]["cycle"]
    for _ in range(MAX_HINTS):
        if cycle is None or cycle["advice"] is None or "no mark can force" in cycle["advice"]:  # which names no edit
            return
        advice = user.hint = cycle["advice"]
        trail, shown = (user.folder / "m.trail").read_text(), user.run("trail", "m.pml", "m.trail").stdout
        if found := re.search(r"--fairness (weak|strong) (would force|excludes)", advice):
            words = follow_fairness_option(user, found[1])
            if found[2] == "excludes":
                cycle = user.check()[1]["cycle"]
                continue
            user.words = words
            (user.folder / "m.trail").write_text(trail)
        kind, keeps_statements = follow_lasso(user, advice, cycle)
        if keeps_statements:
            demand_unfair(user, shown)
        before, cycle = cycle, user.check()[1]["cycle"]
        is_same = cycle is not None and (cycle["advice"], cycle.get("untaken")) == (advice, before.get("untaken"))
        demand(keeps_statements or not is_same, "the hint comes again")
        user.followed.append(kind)


# ---- deadlocks and labels ----

def test_deadlocks(r, new_user):
    loop = r.choice(["do :: c?x od", "do :: c?x; x++ :: c?0 od", "do :: atomic { c?x; x++ } od",
                     "again: c?x; goto again"])
    start = r.choice(["", "x = 1; ", "if :: x = 1 :: x = 2 fi; "])
    server = r.choice(["%s", "%s", "{ %s }", "atomic { %s }", "if :: x >= 0 -> %s fi"]) % ("\n" + loop + "\n")
    helper = r.choice(["", "proctype helper() { c!1 }", "proctype helper(byte n) { c!n }"])
    user = new_user(f"chan c = [1] of {{ byte }}; byte x;\n{helper}\nactive [{r.choice('12')}] proctype S() {{ "
                    f"{start}{server} }}\nactive proctype C() {{ {r.choice(['skip', 'c!1', 'c!1; c!0'])} }}\n", [])
    said = user.hint = user.check()[0]
    if "proctype helper is never started: make it active" in said:
        user.text = user.text.replace("proctype helper", "active proctype helper")
        said = user.check()[0]
        demand("never started" not in said, "the hint comes again")
        user.followed.append("unstarted")
    if "put the label end: before that loop" in said:
        user.text = user.text.replace(loop, "end: " + loop)
        demand(user.check()[1]["verdict"] == "verified", "the deadlock remains")
        user.followed.append("end label")


def test_labels(r, new_user):
    label = r.choice(["accept", "accept_conn", "progress", "progress_bar"])
    options = r.sample([f"x == 0; {label}: x = 1", "x == 1 -> x = 0", "skip"], 3)
    text = f"bit x; active [{r.choice('12')}] proctype P() {{ end: do :: {' :: '.join(options)} od }}\n"
    user = new_user(text, ["--no-deadlock"])
    user.hint = user.check()[0]
    demand("rename the label, or give --property safety" in user.hint, "there is no hint")
    user.text = text.replace(label, "other")
    demand(user.check()[1]["verdict"] == "verified", "the cycle remains")
    user.text = text
    demand(user.attempt("--property", "safety")[1]["verdict"] == "verified", "the cycle remains")
    user.followed += ["label"] * 2


# ---- limits ----

def handler(r):
    """On one line. Some have a loop that searches."""
    def step():
        return r.choice(["a[_pid] = (a[_pid] + 1) % 3", "x = (x + a[_pid]) % 3", "y = x", "a[_pid] = y",
                         "x = _pid % 3"])
    steps = [step() for _ in range(r.choice([3, 4, 5]))]
    if r.random() < 0.2:
        steps[1] = f"for (i : 1 .. 30) {{ if :: {step()} :: {step()} fi }}"
    return "; ".join(steps)


def limit_model(r):
    """Servers, or a puzzle that init solves while another process watches."""
    options = "".join(f"  :: {handler(r)}\n" for _ in range(r.choice([1, 2])))
    if r.random() < 0.7:
        return f"byte a[6], x, y;\nactive [5] proctype server() {{ byte i; do\n{options}  od }}\n", False
    watcher = r.choice(["end: x == 9 -> assert(false)", "do :: assert(x != 9) od", "end: x == 9 -> y = 0"])
    return (f"byte a[9], x, y;\nactive proctype watcher() {{ {watcher} }}\ninit {{ byte i; do\n"
            f"  :: select (i : 0 .. 8); x = a[i]; y = (x + 1) % 3; a[i] = y; {handler(r)}\n  od }}\n"), True


def advised_options(said):
    """The options that can be typed as they stand."""
    advice = said[said.index("\nadvice "):] if "\nadvice " in said else ""
    advice = advice[:advice.find("\n", 1)] + "".join(re.findall(r"\n {12}.*", advice))
    found = re.findall(r"(?:--(?:reduce|engine|order|store|plan|cycles) [a-z-]+ ?)+", advice)
    return [options.split() for options in found]


def test_limits(r, new_user):
    text, is_puzzle = limit_model(r)
    limit = r.choice([["--max-states", "30000"], ["--max-states", "30000"], ["--time", "0.2"]])
    words = [*limit, *r.choice([["--plan", "none"], ["--engine", "explicit"], ["--reduce", "por"]])]
    user = new_user(text, words)
    said, answer = user.check()
    user.hint = said
    for options in advised_options(said):
        user.words = words
        demand(options not in advised_options(user.attempt(*options)[0]), f"{options} is advised again")
        user.followed.append("option after a limit")
    user.words = words
    for advice in [a["text"] for a in (answer["profile"] or {"advice": []})["advice"] if " atomic " in a["text"]]:
        demand(not is_puzzle, "nothing can interrupt the only process that acts")
        lines = set(re.findall(r"\d+", advice[advice.index(" at line"):]))
        for number in lines:
            demand("for (" not in user.line(number), "it would search atomically")
            user.set_line(number, re.sub(r"(?<=:: )(.*)", r"atomic { \1 }", user.line(number)))
        again = [a["text"] for a in (user.check()[1]["profile"] or {"advice": []})["advice"] if " atomic " in a["text"]]
        demand(not any(lines & set(re.findall(r"\d+", a[a.index(" at line"):])) for a in again), "it is advised again")
        user.followed.append("make atomic")


def test(args, seed):
    users = []
    subject = {0: test_limits, 1: test_deadlocks, 11: test_labels, 10: test_limits}.get(seed % 20, test_lassos)
    with tempfile.TemporaryDirectory() as folder:
        def new_user(text, words):
            users.append(User(args.cairn, folder, text, words))
            users[0].hint = None
            return users[0]
        try:
            subject(random.Random(seed), new_user)
        except Wrong as complaint:
            user = users[0]
            print(f"FAIL seed {seed}: {complaint}\nafter: {user.hint}\nwith {user.words}\n{user.text}", flush=True)
            return ["failed"]
    return users[0].followed


if __name__ == "__main__":
    sys.exit(engines.main(test, MIN_SHARES))
