#!/usr/bin/env python3
"""Compares each result of `cairn mutate` with `cairn check --plan none` on the mutant, written out as a file.

    mutated.py [--cairn PROGRAM] [--count MUTANTS] [--first SEED] [--reference]
"""
import argparse
import json
import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

import engines_files
import run

FAMILIES = ["promela", "dve", "collisions", "idioms", "replicated-promela", "replicated-dve"]
STATUS = {"noticed": 1, "invalid": 2}
MOST_STATES = 5000  # of a model; a mutant may have 40 times as many
MOST_BYTES = 6000  # of a public model


def cairn(args, folder, *words):
    done = subprocess.run([args.cairn, *words], cwd=folder, capture_output=True, errors="replace", timeout=900)
    assert done.returncode in range(4) and "Sanitizer" not in done.stderr, (words, done.stderr)
    return done


def check(args, folder, words, states):
    return cairn(args, folder, "check", *words, "--plan", "none", "--max-states", str(states), "--time", "5").returncode


def count_states(args, folder, words):
    words = [word for i, word in enumerate(words) if not {word, words[i - 1]} & {"--ltl", "--claim", "--property"}]
    done = cairn(args, folder, "check", *words, "--plan", "none", "--property", "safety", "--json", "-")
    return json.loads(done.stdout)["states"]["stored"]


def compare(args, folder, words, mutant):
    path = Path(folder, mutant["file"])
    text = path.read_text(errors="replace")
    *head, rest = text.split("\n", mutant["first_line"] - 1)
    assert rest.startswith(mutant["before"]) and mutant["before"] != mutant["after"], mutant
    assert mutant["before"].count("\n") == mutant["after"].count("\n"), mutant
    path.write_text("\n".join([*head, mutant["after"] + rest[len(mutant["before"]):]]))
    status = check(args, folder, words, 40 * MOST_STATES)
    is_same = mutant["reason"] == "the operand never decides the condition"
    own = is_same and count_states(args, folder, words)
    path.write_text(text)
    if is_same and own != count_states(args, folder, words):
        status = "0 with other states"
    if status == 3 or mutant["result"] == "undecided":
        return "left out"
    if status == STATUS.get(mutant["result"], 0):
        return "passed"
    print(f"FAIL {words}: status {status} for {mutant}\n{text}")
    return "failed"


def true_properties(args, folder, words):
    """Some properties that hold, since those of a random model notice little."""
    text = Path(folder, words[0]).read_text(errors="replace")
    names = re.findall(r"(?m)^(?:bit|bool|byte|short|int) (\w+)\s*[=;,]", text)
    choices = [option for name in names for value in range(3) for option in (
        ["--invariant", f"{name} != {value}"], ["--ltl", f"[] <> ({name} == {value})"],
        ["--ltl", f"<> ({name} != {value})"])]
    random.Random(text).shuffle(choices)
    return [word for option in choices[:12] if check(args, folder, words + option, MOST_STATES) == 0 for word in option]


def own_claims(args, folder, words):
    """Options that name the model's claims, which `--property safety` would otherwise leave out."""
    answer = json.loads(cairn(args, folder, "check", *words, "--plan", "none", "--json", "-").stdout)
    return [word for claim in answer["claims"] or [] if claim["name"] for word in ("--claim", claim["name"])]


def compare_all(args, folder, words, counts):
    """Most random models deadlock."""
    for more in [], ["--no-deadlock"]:
        if check(args, folder, words + more, MOST_STATES) == 0:
            more += true_properties(args, folder, words + more)
            answer = json.loads(cairn(args, folder, "mutate", *words, *more, "--json", "-", "--time", "10").stdout)
            assert answer["verdict"] == "verified", (words, answer)
            names = [p["name"] for p in answer["properties"]]
            if "--ltl" in more and words[0].endswith(".pml") and "deadlocks" in names:
                more += ["--property", "safety", *own_claims(args, folder, words)]
            for mutant in answer["mutants"]:
                counts.update([compare(args, folder, words + more, mutant), mutant["result"], mutant["kind"]])
                counts["replayed"] += mutant["replayed"]
            counts["models"] += 1
            return


def generated(args, folder):
    for seed in range(args.first, args.first + 20 * args.count):
        model = run.FAMILIES[FAMILIES[seed % len(FAMILIES)]](seed, None)
        Path(folder, f"m{seed}{model.suffix}").write_text(model.text)
        yield [f"m{seed}{model.suffix}", *model.options]


def public(args, folder):
    args.least, args.most = 20, MOST_STATES
    models = [m for m in engines_files.GROUPS["reference"](args) if m.suffix != ".pnml" and len(m.text) < MOST_BYTES]
    random.Random(args.first).shuffle(models)
    for model in models:
        for path in [model.path, *model.path.parent.glob("*.h")]:
            shutil.copyfile(path, Path(folder, path.name))
        yield [model.path.name, *model.options, *["--property", "deadlock"] * (model.suffix == ".dve")]


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn", type=os.path.abspath)
    parser.add_argument("--count", type=int, default=1000)
    parser.add_argument("--first", type=int, default=1)
    parser.add_argument("--reference", action="store_true")
    args = parser.parse_args()
    if args.reference and engines_files.skips():
        return 77
    counts = Counter()
    with tempfile.TemporaryDirectory() as folder:
        for words in (public if args.reference else generated)(args, folder):
            compare_all(args, folder, words, counts)
            if counts["passed"] + counts["failed"] >= args.count and counts["noticed"] and counts["unnoticed"]:
                break
    print(", ".join(f"{name}: {n}" for name, n in sorted(counts.items())))
    print(f"{counts['passed']} passed, {counts['failed']} failed, {counts['left out']} left out")
    is_sample = counts["passed"] >= max(args.count, 4 * counts["left out"], 20 * counts["invalid"])
    return 0 if is_sample and counts["noticed"] and not counts["failed"] else 1


if __name__ == "__main__":
    sys.exit(main())
