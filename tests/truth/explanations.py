#!/usr/bin/env python3
"""Checks what the reports on random models claim, against a machine that repeats their runs (small_machine.py).

    explanations.py [--cairn PROGRAM] [--count N] [--first SEED] [--show]

Each seed gives a model with messages, one under weak memory and one with options. Every kind of claim must occur.
"""
import argparse
import json
import os
import random
import re
import subprocess
import sys
import tempfile
from collections import Counter

from small_machine import SHARED, Machine, matches, message_model, option_model, value_of, weak_model

PLACE = r"([ABC])\[\d\]: .*? \(m\.pml:(\d+)\)"
KINDS = ("false part", "values", "last written", "initial value", "sender", "guard", "mismatch", "rendezvous",
         "atomic", "order of commits", "committed store", "reordering", "no reordering", "never takes")
seen = Counter()


def claim(kind, is_true, text):
    assert is_true, f"{kind}: {text}"
    seen[kind] += 1


def check(cairn, folder, model, *options):
    """The report, and the steps of its counterexample if it has one."""
    with open(os.path.join(folder, "m.pml"), "w", encoding="utf-8") as file:
        file.write(model.text())
    done = subprocess.run([cairn, "check", "m.pml", "--json", "m.json", "--force", "--trail", "m.trail", *options],
                          cwd=folder, capture_output=True, text=True, timeout=120)
    assert done.returncode in (0, 1), done.stdout + done.stderr
    with open(os.path.join(folder, "m.json"), encoding="utf-8") as file:
        return done.stdout, json.load(file)


def replay(model, answer, before_step=lambda machine, step: None):
    """Returns the machine, and the process and the condition of the assertion that has failed, if one has."""
    machine = Machine(model)
    for step in answer["counterexample"]["steps"]:
        machine.step = step["step"]
        before_step(machine, step)
        for move in step["moves"]:
            process, line = move["process"][0], move["line"]
            line = move["calls"][0]["line"] if move["statement"] == "skip" else line
            if move["statement"].startswith("commit "):
                machine.commit(process, move["statement"].split()[1])
            elif line in model.statements:
                kind, *operands = model.statements[line]
                if kind == "assert" and not machine.value(process, operands[0]):
                    return machine, process, operands[0]
                machine.run(process, line)
    return machine, None, None


def check_reasons(machine, process, test, text, r):
    """The parts and values are as stated, and these values alone make the condition false."""
    for part, result in re.findall(r"(?:^|; )([^;:]*?) is (true|false)", text):
        claim("false part", bool(machine.value(process, part)) == (result == "true"), text)
    named = dict(re.findall(r"\b([a-z]\w*) (?:=|is) (\d+)", text))
    values = machine.values(process)
    claim("values", all(values[name] == int(value) for name, value in named.items()), text)
    for _ in range(0 if "more" in text else 30):
        others = {name: values[name] if name in named else r.randint(0, 4) for name in values}
        assert not value_of(test, others, machine.model.macros), f"these values do not decide: {text}"
    return named


def check_writers(machine, process, named, report):
    for name in (machine.name(process, n) for n in named):
        label = re.escape(name) if ":" not in name else rf"{name[0]}\[\d\]:{name[2:]}"
        write = machine.writes.get(name)
        if write is None:
            claim("initial value", not re.search(f" {label} was last", report), name)
            continue
        found = re.search(rf" {label} was last written in step (\d+)(?:, which committed the store of step (\d+))? by "
                          rf"{PLACE}\n(?: +before that.*\n)?(?: +its value was sent in step (\d+)(?: by {PLACE})?\n)?",
                          report)
        assert found, f"no writer of {name}"
        claim("last written", (int(found[1]), found[3], int(found[4])) == write[:3], found[0])
        if found[2]:
            claim("committed store", any((s["step"], s["line"]) == (int(found[2]), write.line) for s in machine.stores),
                  found[0])
        used = re.match(rf" +step {write.step} read a value that was sent in step (\d+) by {PLACE}",
                        report[found.end():])
        if used:
            claim("sender", any(w and w.sent == (int(used[1]), used[2], int(used[3])) for w in write.read),
                  used[0])
        if write.sent or found[5]:
            claim("sender", write.sent and found[5] and int(found[5]) == write.sent[0] and
                  (not found[6] or (found[6], int(found[7])) == write.sent[1:]), found[0])


def check_rendezvous(machine, waiters, process, statement, because):
    sends = statement[0] == "send"
    partners = {p: s for p, s in waiters.items() if p != process and s[:2] == ("receive" if sends else "send", "r")}
    if because.startswith("no process"):
        return not partners
    other = because[0]
    if because.endswith("provided clause is false"):
        return other in partners and machine.memory[machine.model.provided[other]] != 0
    send, receive = (statement, partners[other]) if sends else (partners[other], statement)
    return because.endswith("does not match") and not matches(receive[2], [int(send[2][0])])


def check_deadlock(machine, answer, report, r):
    model, queue = machine.model, machine.queue
    stuck = [w for w in answer["stuck"] if not w["ended"]]
    waiters = {w["process"][0]: model.statements[w["line"]] for w in stuck}
    for waiter in stuck:
        process, because = waiter["process"][0], waiter["waits"][0]["because"]
        statement = waiters[process]
        is_said = re.search(rf"waits? at m\.pml:{waiter['line']} in the middle of an atomic", report)
        if is_said or waiter["line"] in model.inner:
            claim("atomic", is_said and waiter["line"] in model.inner, process)
        if because.startswith("in its provided clause"):
            claim("guard", machine.memory[model.provided[process]] != 0, because)
        elif statement[0] == "guard":
            check_reasons(machine, process, statement[1], because, r)
            seen["guard"] += 1
        elif statement[1] == "r":
            claim("rendezvous", check_rendezvous(machine, waiters, process, statement, because), because)
        elif "match" in because:
            _, _, tag, _, is_random = statement
            claim("mismatch", queue and not any(matches(tag, m.fields) for m in (queue if is_random else queue[:1])) and
                  (is_random or f"<{queue[0].fields[0]}, {queue[0].fields[1]}>" in because), because)
        else:
            assert because == {0: "q is empty", 3: "q is full"}.get(len(queue)), because
    senders = re.findall(rf"the (?:value of|first message in) (\S+) was sent in step (\d+) by {PLACE}", report)
    for name, *sent in senders:
        origin = queue[0].sent if name == "q" else machine.writes[re.sub(r"\[\d\]", "", name)].sent
        claim("sender", origin == (int(sent[0]), sent[1], int(sent[2])), name)


def check_messages(cairn, folder, r):
    model = message_model(r)
    report, answer = check(cairn, folder, model, *(["--no-deadlock"] if r.random() < 0.6 else []))
    if answer["counterexample"] is None:
        return
    machine, process, test = replay(model, answer)
    if process is None:
        check_deadlock(machine, answer, report, r)
    elif answer["error"]["values"]:
        check_writers(machine, process, check_reasons(machine, process, test, answer["error"]["values"], r), report)


def check_reordering(machine, named, sentence):
    """The store is delayed and overtaken, and a used load or a store of another process has seen that."""
    store = next(s for s in machine.stores if f"m.pml:{s['line']}, step {s['step']}) had not" in sentence)
    line, time = map(int, re.search(r"m\.pml:(\d+), step (\d+)\)$", sentence).groups())
    overtakers = [(step, at) for step, process, at, _ in machine.loads if process == store["process"]]
    overtakers += [(s["committed"], s["line"]) for s in machine.stores
                   if s["process"] == store["process"] and s["step"] > store["step"]]
    overtakers += [(w.step, w.line) for name, w in machine.writes.items() if name == "result" + store["process"]]
    overtakers = [o for o in overtakers if store["step"] < o[0] <= time < store["committed"]]
    if " loaded " not in sentence:
        return (time, line) in overtakers and any(
            s["name"] == store["name"] and s["process"] != store["process"] and
            time <= s["committed"] < store["committed"] for s in machine.stores)
    if time == machine.step:
        return overtakers and store["name"] in named
    return (overtakers and any(load[0] == time and load[2:] == (line, store["name"]) for load in machine.loads) and
            any(time in machine.stale[name] for name in ("resultA", "resultB")))


def check_weak(cairn, folder, r):
    """The assertion excludes the outcome of a random run, in which stores are often delayed."""
    model, memory = weak_model(r), r.choice(["tso", "pso"])
    machine = Machine(model)
    lines = sorted(model.statements)[:-2]
    split = next(i for i, line in enumerate(lines) if model.statements[line][1:2] == ("resultA",)) + 1
    left = {"A": lines[:split], "B": lines[split:]}
    while any(left.values()) or any(machine.buffers.values()):
        process = r.choice("AB")
        if left[process] and r.random() < 0.85:
            machine.run(process, left[process].pop(0))
        elif machine.buffers[process]:
            machine.commit(process, r.choice(machine.buffers[process][:1 if memory == "tso" else 9])["name"])
    test = " || ".join(f"{name} != {machine.memory[name]}" for name in ("resultA", "resultB", r.choice(SHARED[:3])))
    model.lines[-2] = f"assert({test})"
    model.statements[len(model.lines) - 1] = ("assert", test)
    report, answer = check(cairn, folder, model, "--memory-model", memory, "--delayed", "x,y,z",
                           "--ghost", "resultA,resultB", "--buffer", "5")
    machine, process, test = replay(model, answer)
    named = check_reasons(machine, process, test, answer["error"]["values"], r)
    check_writers(machine, process, named, report)
    listed = [(name, int(value)) for name, value in re.findall(r"committed: (\w) = (\d+)", report)]
    expected = [(s["name"], s["value"]) for s in machine.commits]
    claim("order of commits", listed == expected if memory == "tso" else sorted(listed) == sorted(expected), listed)
    sentence = answer["memory_model"]["reordering"]
    if sentence:
        claim("reordering", check_reordering(machine, named, sentence), sentence)
    else:
        claim("no reordering", "without it  violated" in report, "the model fails only with weak memory")


def check_options(cairn, folder, r):
    model = option_model(r)
    report, answer = check(cairn, folder, model, "--fairness", "weak")
    if answer["counterexample"] is None:
        return
    cycle = []

    def note(machine, step):
        move = step["moves"][0]
        if step["step"] > answer["error"]["cycle_start"]:
            cycle.append((move["line"], move["calls"][0]["line"] if move["calls"] else 0, machine.values("A")))

    replay(model, answer, note)
    for found in re.finditer(r"never takes the option at m\.pml:(\d+)(?: in the call choose\(\) at m\.pml:(\d+):\d+)?, "
                             r"although it could in (\d+) of the (\d+)", report):
        line, call, enabled, length = (int(n or 0) for n in found.groups())
        states = [(at, values) for at, called, values in cycle if called == call or not call]
        claim("never takes", length == len(cycle) and all(at != line for at, _ in states) and
              enabled == sum(value_of(model.statements[line][1], values, {}) for _, values in states), found[0])


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn", type=os.path.abspath)
    parser.add_argument("--count", type=int, default=100)
    parser.add_argument("--first", type=int, default=1)
    parser.add_argument("--show", action="store_true", help="print the models that fail")
    args = parser.parse_args()
    failed = 0
    for seed in range(args.first, args.first + args.count):
        for test in (check_messages, check_weak, check_options):
            with tempfile.TemporaryDirectory() as folder:
                try:
                    test(args.cairn, folder, random.Random(seed))
                except AssertionError as error:
                    failed += 1
                    print(f"FAIL seed {seed}, {test.__name__}: {error}")
                    if args.show:
                        subprocess.run(f"cat -n m.pml; '{args.cairn}' trail m.pml m.trail", shell=True, cwd=folder)
    print(", ".join(f"{kind}: {seen[kind]}" for kind in KINDS))
    missing = [kind for kind in KINDS if not seen[kind]]
    print(f"{3 * args.count - failed} passed, {failed + len(missing)} failed")
    return 1 if failed or missing else 0


if __name__ == "__main__":
    sys.exit(main())
