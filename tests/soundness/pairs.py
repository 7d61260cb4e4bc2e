#!/usr/bin/env python3
"""Tests the reductions on every pair of Promela constructs.

    pairs.py [--cairn PROGRAM] [--sample N] [--seed N] [--jobs N] [--show] [--symmetry] [CELL [CELL]]

A cell is an access in a context, such as send/xs; pair_table.py lists both. For each pair of cells, a model with two
processes is searched without reduction and under the self-checks, and the results must agree. Without --sample, the
whole table is tested. CELL is a shell pattern that selects the cells of one process. --show prints the models.
--symmetry tests the table of replicated processes instead.
"""
import argparse
import fnmatch
import json
import os
import random
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor

import pair_table

SAFETY = ["--property", "safety"]
CLAIMS = ["--claim", "ignored", "--claim", "observed"]
# Under --keep-going, `auto` leaves out the reductions that merge errors, so they are named.
ALL = ["--reduce", "auto,slice,join,calls"]
# A never claim and weak fairness. With --keep-going, they are reduced only by reductions that are named.
RUNS = [["-DRUNS", "--claim", "watched"], ["-DRUNS", "--claim", "served", "--fairness", "weak"]]
NO_FAULTS = ("invalid-end-state", "claim-violated", "acceptance-cycle")
# Accesses to the same object are checked with all default reductions, and in one of these ways.
TURNS = [["--check", "por", "--reduce", "por:stubborn", *SAFETY],
         ["--check", "por", "--reduce", "por:stubborn", *CLAIMS],
         ["--check", "por", "--reduce", "por:chosen", "--order", "dfs", *SAFETY],
         ["--check", "por", "--reduce", "por", *CLAIMS],
         ["--check", "por", "--threads", "2", *SAFETY],
         ["--check", "merge", *SAFETY],
         ["--check", "dead", *SAFETY],
         ["--check", "slice", *SAFETY],
         ["--check", "join", *SAFETY],
         ["--check", "calls", *SAFETY],
         ["--check", "independence", "--self-check", *SAFETY]]


class Failure(Exception):
    pass


def search(cairn, path, options, errors="--keep-going"):
    command = [cairn, "check", path, errors, "--time", "60", "--json", "-", "--trail", os.devnull,
               "--compiler", "tcc", *options]
    done = subprocess.run(command, capture_output=True, text=True, timeout=200, check=False)
    answer = json.loads(done.stdout) if done.stdout else {}
    if done.returncode not in (0, 1) or "internal error" in done.stderr or answer["limit"] or answer["reason"]:
        raise Failure(f"{' '.join(options)}: status {done.returncode} {answer.get('reason') or ''}\n{done.stderr}")
    return answer


def has_faults(answer):
    return answer["errors"] > answer["deadlocks"]


def safety_result(answer, with_xr_or_xs):
    """What no reduction may change. Behind a violated xr or xs, further results may be lost."""
    if with_xr_or_xs and has_faults(answer):
        return "faults"
    unreached = sorted((u["line"], u["column"]) for u in answer["unreached"] or [])
    return {"deadlocks": answer["deadlocks"] > 0, "faults": has_faults(answer), "unreached": unreached}


def claim_verdicts(answer):
    return {claim["name"]: claim["verdict"] for claim in answer["claims"] if claim["name"]}


def is_reduced(answer):
    return any((answer["reduced"] or {}).get(strategy) for strategy in ("alone", "chosen", "stubborn"))


def compare_verdicts(cairn, path):
    """The cheaper test, for accesses to different objects. Returns True if some state was reduced."""
    answers = [search(cairn, path, options) for options in (["--reduce", "none"], ["--check", "por"])]
    # A claim need not follow the runs that lead to a fault, so only safety can be compared then.
    faults = any(claim["error"] not in (None, *NO_FAULTS) for answer in answers for claim in answer["claims"])
    expected, found = ([claim["verdict"] for claim in answer["claims"][:1 if faults else 3]] for answer in answers)
    if found != expected:
        raise Failure(f"--check por: {found}, but without reduction {expected}")
    return is_reduced(answers[1])


def compare_shared(cairn, path, pair):
    """Two invariants over the object of A's access share the search for safety, which must not end at an error."""
    proposition = pair_table.PROPOSITIONS[pair[0].access.object]
    formulas = ["--ltl", f"[] ({proposition})", "--ltl", f"[] (!done || !({proposition}))"]
    formulas += [*SAFETY, "--plan-after", "1"]
    expected, found = (claim_verdicts(search(cairn, path, [*formulas, "--reduce", how], "--no-deadlock"))
                       for how in ("none", "auto"))
    if found != expected:
        raise Failure(f"{' '.join(formulas)}: {found}, but separately {expected}")


def compare_results(cairn, path, pair, turn):
    """Returns True if some state was reduced."""
    exclusive = any(cell.context.is_exclusive for cell in pair)
    plain = search(cairn, path, ["--reduce", "none", *SAFETY])
    verdicts = None if has_faults(plain) else claim_verdicts(search(cairn, path, ["--reduce", "none", *CLAIMS]))
    reduced = False
    for options in (["--check", "por", *SAFETY], ["--check", "por", *CLAIMS], [*ALL, *SAFETY], [*ALL, *CLAIMS], turn):
        answer = search(cairn, path, options)
        if "--claim" not in options:
            expected, found = safety_result(plain, exclusive), safety_result(answer, exclusive)
        else:
            expected, found = verdicts, verdicts and claim_verdicts(answer)
        if found != expected:
            raise Failure(f"{' '.join(options)}: {found}, but without reduction {expected}")
        reduced |= is_reduced(answer)
    for options in RUNS if verdicts else []:
        expected, found = (claim_verdicts(search(cairn, path, [*options, *way]))
                           for way in (["--reduce", "none"], ["--check", "por", "--reduce", "por,merge,dead"]))
        if found != expected:
            raise Failure(f"{' '.join(options)}: {found}, but without reduction {expected}")
    if verdicts is not None:
        compare_shared(cairn, path, pair)
    return reduced


def model_of(args, pair):
    if not args.symmetry:
        return pair_table.model(*pair)
    return pair_table.replicated(*pair, random.Random(f"{args.seed} {pair[0].name} {pair[1].name}").random() < 0.4)


def compare_renamed(cairn, path):
    """Returns True if a group was found. Every counterexample is replayed by the search that finds it."""
    plain = search(cairn, path, ["--reduce", "none", *SAFETY])
    expected = safety_result(plain, False)
    for options in (["--check", "symmetry"], ["--reduce", "auto,slice,join,symmetry"]):
        answer = search(cairn, path, [*options, *SAFETY])
        found = safety_result(answer, False)
        if answer["unreached_incomplete"] and set(found["unreached"]) <= set(expected["unreached"]):
            found["unreached"] = expected["unreached"]
        if found != expected:
            raise Failure(f"{' '.join(options)}: {found}, but without reduction {expected}")
    if answer["symmetry"]["applied"] and not has_faults(plain):
        verdicts = [claim_verdicts(search(cairn, path, options, "--no-deadlock"))
                    for options in (["--reduce", "none", *SAFETY, "--claim", "settles", "--claim", "first"],
                                    ["--reduce", "auto", "--check", "symmetry"])]
        if verdicts[0] != verdicts[1]:
            raise Failure(f"--reduce auto --check symmetry: {verdicts[1]}, but without reduction {verdicts[0]}")
    return answer["symmetry"]["applied"]


def test(args, folder, pair):
    """Returns "reduced", "full" or "failed"."""
    name = " ".join(cell.name for cell in pair)
    path = os.path.join(folder, name.replace("/", ".").replace(" ", "+") + ".pml")
    with open(path, "w", encoding="utf-8") as file:
        file.write(model_of(args, pair))
    try:
        if args.symmetry:
            reduced = compare_renamed(args.cairn, path)
        elif pair[0].access.object == pair[1].access.object:
            reduced = compare_results(args.cairn, path, pair, random.Random(f"{args.seed} {name}").choice(TURNS))
        else:
            reduced = compare_verdicts(args.cairn, path)
        return "reduced" if reduced else "full"
    except Failure as failure:
        print(f"FAIL {name}: {failure}", flush=True)
        return "failed"
    finally:
        os.remove(path)


def cells_of(args):
    return pair_table.REPLICATED_CELLS if args.symmetry else pair_table.CELLS


def select(args):
    """The seed decides which cell of a pair belongs to the first process."""
    patterns = (args.cells + ["*", "*"])[:2]
    first, second = ([cell for cell in cells_of(args) if fnmatch.fnmatch(cell.name, p)] for p in patterns)
    pairs = list({tuple(sorted((a.name, b.name))): (a, b) for a in first for b in second}.values())
    generator = random.Random(args.seed)
    pairs = generator.sample(pairs, min(args.sample or len(pairs), len(pairs)))
    return [generator.sample(pair, 2) for pair in pairs]


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn")
    parser.add_argument("--sample", type=int, default=0)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--jobs", type=int, default=1)
    parser.add_argument("--show", action="store_true")
    parser.add_argument("--symmetry", action="store_true")
    parser.add_argument("cells", nargs="*")
    args = parser.parse_args()
    pairs = select(args)
    if args.show:
        print("\n".join(model_of(args, pair) for pair in pairs))
        return 0
    with tempfile.TemporaryDirectory() as folder, ThreadPoolExecutor(args.jobs) as pool:
        results = list(pool.map(lambda pair: test(args, folder, pair), pairs))
    failed, reduced = results.count("failed"), results.count("reduced")
    print(f"{len(cells_of(args))} cells; states were reduced in {reduced} of {len(pairs)} models")
    print(f"{len(pairs) - failed} passed, {failed} failed")
    return 0 if failed == 0 and reduced > 0 else 1


if __name__ == "__main__":
    sys.exit(main())
