#!/usr/bin/env python3
"""Compares reduced searches for claims with the plain search, on small random models.

    random_runs.py [--cairn PROGRAM] [--count N] [--first SEED] [--show] claims|fairness

claims:   never claims as `spin -f` and ltl2ba write them, random hand-written ones (most of which count steps), DVE
          property processes, and formulas with X.
fairness: formulas, never claims and progress labels under --fairness weak. One process can be starved, and waits for
          a condition, a message, a rendezvous, a timeout or the end of another.

Models are generated until the reduction has applied to N of them. Each of those is searched with --plan none, with
--reduce auto under --check por, and by the plan, with one and two threads. The verdicts must agree, and trails must
replay.
"""
import argparse
import collections
import json
import os
import random
import re
import subprocess
import sys
import tempfile

sys.path.append(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
import spin_answers  # noqa: E402

CONDITIONS = ["p", "q", "!p", "!q", "(p && q)", "(p || !q)", "(!p && !q)"]
DEFINES = "#define p (a == 1)\n#define q (b != 0)\n"


class Failure(Exception):
    pass


# ---- claims ----

def formula(r, depth, with_next=False):
    if depth == 0 or r.random() < 0.1:
        return r.choice(["p", "q", "!p", "!q"])
    operator = r.choice(["[]", "<>", "[]<>", "<>[]", "U", "V", "&&", "||", "!"] + ["X", "X"] * with_next)
    if operator in ("U", "V", "&&", "||"):
        return f"({formula(r, depth - 1, with_next)} {operator} {formula(r, depth - 1, with_next)})"
    return f"({operator} ({formula(r, depth - 1, with_next)}))"


def formula_with_next(r):
    """Half of them are stutter-invariant in spite of their X."""
    f, g = r.choice(CONDITIONS), r.choice(CONDITIONS)
    return r.choice([f"[] ({f} -> X ({f} || {g}))", f"<> ({f} && X !{f})", f"[]<> ({f} && X !{f})", f"X <>[] {f}",
                     f"[] ({f} -> X {g})", f"X {formula(r, 2, True)}", f"[] {formula(r, 2, True)}"]).replace("!!", "")


def as_ltl2ba(claim):
    """ltl2ba uses `if`, and goes to a final `skip` where Spin asserts."""
    claim = re.sub(r"atomic \{ (.*) -> assert\(.*\) \}", r"\1 -> goto accept_all", claim)
    return re.sub(r"\bod\b", "fi", re.sub(r"\bdo\b", "if", claim))


def written_claim(r):
    states = [r.choice(["S", "S", "accept"]) + str(i) for i in range(r.randint(1, 3))]
    lines = []
    for state in states:
        options = []
        for guard in r.sample(CONDITIONS + ["true", "true", "skip"], r.randint(1, 2)) + ["else"] * (r.random() < 0.4):
            check = f"assert({r.choice(CONDITIONS)})"
            jump = f"goto {r.choice(states)}"
            options.append(r.choice([guard, guard, f"{guard} -> {jump}", f"{guard} -> {jump}", f"{guard} -> {check}",
                                     f"{guard} -> skip; {jump}", f"{guard} -> break", check,
                                     f"atomic {{ {guard} -> {check} }}", f"d_step {{ {guard} -> {check} }}"]))
        if state == states[0] and r.random() < 0.6:  # it can wait, and so may have a stutter closure
            options += ["true", f"{r.choice(CONDITIONS)}; {r.choice(CONDITIONS)}; {r.choice(CONDITIONS)} -> break"]
        lines.append(f"{state}: do :: " + " :: ".join(options) + " od;")
    return "never {\n" + "\n".join(lines) + "\n" + r.choice(["skip", "skip", "skip; false"]) + "\n}\n"


def property_of(r):
    """Returns the kind, the text and the options that select it."""
    kind = r.choice(["spin", "ltl2ba", "written", "written", "next"])
    if kind == "next":
        return kind, f"ltl f {{ {formula_with_next(r)} }}\n", ["--claim", "f"]
    text = written_claim(r) if kind == "written" else spin_answers.never_claim(formula(r, 2))
    return kind, as_ltl2ba(text) if kind == "ltl2ba" else text, ["--claim", "never_0"]


# ---- models ----

LOCAL = ["x = 1 - x", "x = 0", "skip", "x = g", "if :: x = 0 :: x = 1 fi", "if :: x -> x = 0 :: else fi"]
LOOPS = ["i = 0; do :: i < 2 -> i++ :: else -> break od", "do :: i == 2 -> break :: else -> i++ od; i = 0",
         "do :: i > 0 -> i-- :: i == 0 -> break od; i = 2", "do :: i++ :: x -> break od",
         "do :: i < 2 -> i++ :: i == 2 -> i = 0 :: x -> break od", "do :: i <= 3 -> i++ :: else -> break od",
         "do :: i < 2 -> i++ :: i > 0 -> i-- :: break od"]
SHARED = ["g = 1", "g = 0", "h = 1", "h = 0", "g = 1 - g", "g == 1", "h == 0"]
VISIBLE = ["a = 1", "a = 0", "b = 1", "b = 0", "a = g", "b = x", "a = 1 - a"]
CHANNELS = ["c!1", "c?x", "c!x", "c?_", "r!1", "r?x", "atomic { x = 0; r!x }", "if :: r!0 :: else fi"]
DECLARATIONS = DEFINES + "bit a, b, g, h;\nchan c = [1] of { bit };\nchan r = [0] of { bit };\n"


def process(r, name, pools, loops, provided=""):
    steps = [r.choice(r.choice(pools)) for _ in range(r.randint(1, 3))]
    if r.random() < 0.15:
        steps[0] = f"atomic {{ {steps[0]}; {r.choice(LOCAL)} }}"
    body = "; ".join(steps + [r.choice(LOCAL[:2] * 2 + ["atomic { x = 0; x = 1 }"])])
    body = f"do :: {body} od" if r.random() < loops else body
    return f"active proctype {name}() {provided}{{ bit x; unsigned i : 2; {body} }}\n"


def dve_case(r):
    def guard():
        return r.choice(["a == 1", "a != 1", "b == 0", "not (b == 0)", "a == 1 && b == 0", "1", "1"])

    text = "byte a, b, g;\n"
    for name in "PQR"[:r.randint(2, 3)]:
        effects = ["x = 1 - x", "x = 1 - x", "x = g", "g = 1 - g", "a = 1 - a", "b = x", "a = 1"]
        edges = [f"s{i} -> s{(i + 1) % 3} {{ effect {r.choice(effects)}; }}" for i in range(r.randint(2, 3))]
        text += f"process {name} {{ byte x; state s0, s1, s2; init s0; trans {', '.join(edges)}; }}\n"
    edges = [f"q{i} -> q{r.randrange(3)} {{ guard {guard()}; }}" for i in range(3) for _ in range(r.randint(1, 2))]
    if r.random() < 0.5:
        last = guard()
        edges = ["q0 -> q0 {}", f"q0 -> q2 {{ guard {guard()} && {last}; }}", f"q2 -> q2 {{ guard {last}; }}"]
    text += f"process L {{ state q0, q1, q2; init q0; accept q2; trans {', '.join(edges)}; }}\n"
    return "dve", text + "system async property L;\n", ["--claim", "L"]


def claims_case(r):
    if r.random() < 0.15:
        return dve_case(r)
    pools = [LOCAL, LOCAL, LOOPS, SHARED, VISIBLE, VISIBLE] + [CHANNELS] * (r.random() < 0.3)
    pools += [["assert(!g)", "assert(!x)"]] * (r.random() < 0.15)
    kind, text, options = property_of(r)
    processes = [process(r, name, pools, 0.4) for name in "PQR"[:r.randint(2, 3)]]
    return kind, DECLARATIONS + "".join(processes) + text, options


# What the starved process waits for, and the steps of other processes that bear on it.
WAITS = [("g || h", ["g = 1", "g = 0", "h = 1", "h = 0", "g = 1; g = 0", "h = 0; h = 1"]),
         ("g", SHARED),
         ("c?x", ["c!1", "c!1", "c?_", "g = 1"]),
         ("c!0", ["c!1", "c?_", "c?_"]),
         ("if :: c?x :: g fi", ["c!1", "c?_", "g = 0; g = 1", "g = 0"]),
         ("r?x", ["r!1", "r?x", "atomic { x = 0; r!x }", "if :: r!0 :: else fi"]),
         ("r!1", ["r!1", "r?x", "r?x", "if :: r?x :: x = 0 fi"]),
         ("timeout", ["timeout", "timeout", "g = 1"]),
         ("if :: timeout :: g fi", ["timeout", "timeout; g = 1", "g = 0", "g -> g = 0"]),
         ("_nr_pr < 5 && g", ["atomic { _nr_pr < 5 -> run Child() }", "g = 1", "g = 0; g = 1"]),
         ("skip", SHARED + CHANNELS)]


def dve_fairness_case(r):
    steps = ["effect x = 1 - x;"] * 4 + ["effect g = 1;", "effect g = 0;", "effect h = 1 - h;", "guard g;",
                                         "sync c!1;", "sync c?x;", "sync r!1;", "sync r?x;"]
    wait = r.choice(["guard g || h;", "guard g;", "sync c?x;", "sync r?x;", "sync r!0;", ""])
    text = "byte a, g, h;\nchannel {byte} c[1], r[0];\n"
    text += f"process Starved {{ byte x; state s, t; init s; trans s -> t {{ {wait} effect a = 1; }}; }}\n"
    for name in "PQR"[:r.randint(2, 3)]:
        edges = [f"s{i} -> s{(i + 1) % 3} {{ {r.choice(steps)} }}" for i in range(3)]
        commit = "commit s1; " * (r.random() < 0.1)
        text += f"process {name} {{ byte x; state s0, s1, s2; init s0; {commit}trans {', '.join(edges)}; }}\n"
    return "dve", text + "system async;\n", ["--ltl", "<> (a == 1)", "--fairness", "weak"]


def fairness_case(r):
    if r.random() < 0.15:
        return dve_fairness_case(r)
    wait, steps = r.choice(WAITS)
    pools = [LOCAL, steps, steps, steps] + [LOOPS] * (r.random() < 0.3) + [VISIBLE[2:4]] * (r.random() < 0.2)
    provided = r.choice([""] * 6 + ["provided (g || h) ", "provided (!h) "])
    processes = [process(r, name, pools, 0.9) for name in "PQR"[:r.randint(2, 3)]]
    processes.insert(r.randint(0, 2), f"active proctype Starved() {provided}{{ bit x; {wait}; a = 1;\n"
                                      "  progress: do :: x = 0; x = 1 od }\n")
    text = DECLARATIONS + "proctype Child() { skip }\n" * ("_nr_pr" in wait) + "".join(processes)
    choice = r.random()
    if choice < 0.6:
        return "starved", text + "ltl f { <> p }\n", ["--claim", "f", "--fairness", "weak"]
    if choice < 0.7:
        return "progress", text, ["--property", "progress", "--fairness", "weak"]
    if choice < 0.85:
        return "formula", text + f"ltl f {{ <> {formula(r, 2)} }}\n", ["--claim", "f", "--fairness", "weak"]
    claim = r.choice(["never { accept: do :: !p od }\n", "never { accept: do :: !p; !p od }\n", written_claim(r)])
    return "never", text + claim, ["--claim", "never_0", "--fairness", "weak"]


# ---- searches ----

def search(cairn, path, options):
    trail = path + ".trail"
    command = [cairn, "check", path, "--json", "-", "--trail", trail, "--compiler", "tcc", *options]
    done = subprocess.run(command, capture_output=True, text=True, timeout=200, check=False)
    if done.returncode == 2:
        return None
    is_endless = done.returncode == 3 and "can stay in an atomic sequence forever" in done.stdout
    is_faulty = "internal error" in done.stderr or "the audit has found" in done.stderr
    if done.returncode not in (0, 1) and not is_endless or is_faulty:
        raise Failure(f"{' '.join(options)}: status {done.returncode}\n{done.stderr}")
    return json.loads(done.stdout)


def replay(cairn, path, options):
    done = subprocess.run([cairn, "trail", path, path + ".trail"], capture_output=True, text=True, timeout=200,
                          check=False)
    if done.returncode != 0:
        raise Failure(f"{' '.join(options)}: the trail does not replay\n{done.stderr}")


def agrees(answer, plain):
    """A merged event may run into a failing assertion of the model after a formula has stopped following it."""
    return answer["verdict"] == plain["verdict"] or (
        not plain["claims"][0]["what"].startswith("never")
        and plain["verdict"] == "verified" and answer["merged"] and answer["claims"][0]["verdict"] == "inconclusive")


def compare(cairn, path, options, seed, point):
    """Returns the verdict, or None if the reduction did not apply."""
    checked = [*options, "--reduce", "auto", "--check", "por"]
    first = search(cairn, path, checked)
    if first is None:
        return None
    is_reduced = any((first["reduced"] or {}).get(strategy) for strategy in ("alone", "chosen", "stubborn"))
    is_repeated = first["totals"]["searches"] > 1
    if not is_reduced and not is_repeated:
        return None
    if first["verdict"] == "violated" and seed % 2:
        replay(cairn, path, checked)
    plain = search(cairn, path, [*options, "--plan", "none"])
    answers = [(checked, first)]
    # Fairness needs one thread outside the plan.
    other = ["--reduce", "por:stubborn"] if point == "fairness" else ["--reduce", "auto", "--threads", "2"]
    for way in (other, ["--plan", "auto", "--plan-after", "1", "--threads", str(1 + seed // 2 % 2)]):
        answers.append((way, search(cairn, path, [*options, *way])))
    for way, answer in answers:
        if answer is None or not agrees(answer, plain):
            raise Failure(f"{' '.join(way)}: {answer and answer['verdict']}, but {plain['verdict']} without reduction")
    if answers[-1][1]["verdict"] == "violated" and not seed % 2:
        replay(cairn, path, answers[-1][0])
    return plain["verdict"] if is_reduced else "repeated"


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn")
    parser.add_argument("--count", type=int, default=100)
    parser.add_argument("--first", type=int, default=0)
    parser.add_argument("--show", action="store_true")
    parser.add_argument("point", choices=["claims", "fairness"])
    args = parser.parse_args()
    make = claims_case if args.point == "claims" else fairness_case
    verdicts, kinds = collections.Counter(), collections.Counter()
    with tempfile.TemporaryDirectory() as folder:
        # All are made first, so that the questions to Spin do not depend on which models Cairn reduces.
        cases = {seed: make(random.Random(seed)) for seed in range(args.first, args.first + 4 * args.count)}
        for seed, (kind, text, options) in cases.items():
            path = os.path.join(folder, "model.dve" if kind == "dve" else "model.pml")
            with open(path, "w", encoding="utf-8") as file:
                file.write(text)
            try:
                verdict = compare(args.cairn, path, options, seed, args.point)
            except Failure as failure:
                print(f"FAIL seed {seed}, {' '.join(options)}: {failure}\n{text}", flush=True)
                verdict = "failed"
            if args.show:
                print(text)
            verdicts[verdict or "unreduced"] += 1
            kinds[kind] += verdict in ("verified", "violated")
            if kinds.total() == args.count or verdicts["failed"] == 5:
                break
    print(f"{verdicts.total()} models: {dict(verdicts)}; reduced, by kind: {dict(kinds)}")
    is_enough = kinds.total() == args.count and min(verdicts["verified"], verdicts["violated"]) >= args.count // 20
    return 0 if is_enough and verdicts["failed"] == 0 else 1


if __name__ == "__main__":
    sys.exit(main())
