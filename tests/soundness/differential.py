"""What the differential tests on random models have in common: searches, and drawing models until enough count."""
import argparse
import glob
import itertools
import json
import os
import subprocess
import tempfile
from concurrent.futures import ThreadPoolExecutor


class Failure(Exception):
    pass


def run(cairn, folder, statuses, *words):
    done = subprocess.run([cairn, *words], cwd=folder, capture_output=True, text=True, timeout=200, check=False)
    # The audit repairs the verdict of a wrong reduction, so the comparison alone would hide it.
    if done.returncode not in statuses or "internal error" in done.stderr or "the audit has found" in done.stderr:
        raise Failure(f"{' '.join(words)}: status {done.returncode}\n{done.stderr}")
    return done


def model_in(folder):
    return "m.dve" if os.path.exists(os.path.join(folder, "m.dve")) else "m.pml"


def search(cairn, folder, *options):
    """Returns the JSON result and the messages. Only --max-states or an endless sequence may leave it inconclusive."""
    for trail in glob.glob(os.path.join(folder, "*.trail")):
        os.remove(trail)
    done = run(cairn, folder, (0, 1, 3), "check", model_in(folder), "--json", "-", "--compiler", "tcc", *options)
    if done.returncode == 3 and "--max-states" not in options and "atomic sequence forever" not in done.stdout:
        raise Failure(f"{' '.join(options)}: inconclusive\n{done.stderr}")
    if not done.stdout:
        raise Failure(f"{' '.join(options)}: no result\n{done.stderr}")
    return json.loads(done.stdout), done.stderr


def replay(cairn, folder, answer):
    """`cairn trail` succeeds only if the run ends in the recorded error. A formula's trail must name that formula."""
    for claim in answer["claims"]:
        if claim["verdict"] != "violated":
            continue
        run(cairn, folder, (0,), "trail", model_in(folder), claim["trail"])
        with open(os.path.join(folder, claim["trail"]), encoding="utf-8") as file:
            if claim["name"] is not None and f"claim {claim['name']}\n" not in file.read():
                raise Failure(f"{claim['trail']} is not a trail of {claim['name']}")


def drive(name, model, compare, suffix=lambda seed: ".pml"):
    """The main program. compare() returns the verdicts of a model, safety first, or None if it does not count."""
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn", type=os.path.abspath)
    parser.add_argument("--count", type=int, default=100)
    parser.add_argument("--first", type=int, default=1)
    parser.add_argument("--jobs", type=int, default=1)
    parser.add_argument("--show", action="store_true")
    args = parser.parse_args()
    if args.show:
        print(model(args.first))
        return 0

    def test(seed):
        with tempfile.TemporaryDirectory() as folder:
            with open(os.path.join(folder, "m" + suffix(seed)), "w", encoding="utf-8") as file:
                file.write(model(seed))
            try:
                return compare(args.cairn, folder, seed)
            except Failure as failure:
                print(f"FAIL seed {seed}: {failure}", flush=True)
                return "failed"

    seeds, results, drawn = itertools.count(args.first), [], 0
    with ThreadPoolExecutor(args.jobs) as pool:
        while len(results) < args.count and drawn < 4 * args.count + 40:
            batch = list(itertools.islice(seeds, args.count - len(results)))
            drawn += len(batch)
            results += [r for r in pool.map(test, batch) if r is not None]
    passed = [r for r in results if r != "failed"]
    for kind, found in (("safety", [r[0] for r in passed]), ("formulas", [v for r in passed for v in r[1:]])):
        print(f"{kind}: " + ", ".join(f"{found.count(v)} {v}" for v in ("verified", "violated", "inconclusive")))
    print(f"{name} applied to {len(results)} of {drawn} models")
    print(f"{len(passed)} passed, {args.count - len(passed)} failed")
    return 0 if len(passed) == args.count else 1
