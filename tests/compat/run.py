#!/usr/bin/env python3
"""Checks that the files of earlier releases open, and that programs which follow the manual still work.

See docs/reference/checkpoints.md.
"""

import argparse
import fnmatch
import json
import lzma
import re
import shutil
import sys
import zlib
from pathlib import Path

from cases import DECIDED
from cases import NOW_VIOLATED
from cases import VARIABLES
from common import all_cases, claims, is_sampled, keys, one_engine, releases, stored, summary, workspace

# Results of a release that were not justified. These searches merged statements unsoundly, so they are resumed
# and then repeated with the remaining reductions. A search for a formula reported 0 deadlocks without counting.
REPEATED = {("c9a53667", name): reduce for name, reduce in [
    ("workers-merge-weak", "none"), ("workers-auto-weak", "dead"), ("workers-auto-strong", "dead"),
    ("spinning-merge", "none"), ("spinning-auto", "por,dead")]}
# Cases that hold a search which the writers of formats up to 17 could get wrong. It starts again, so the counts are
# those of a new command. Those that have "missed" in their names must now find an error.
RESTARTED = {
    "partial order reduction with a claim": [
        "*-auto-ltl", "ndfs-auto", "scc-auto", "owcty-auto", "planned", "several-planned", "*missed-goto*",
        "missed-channel"],
    "partial order reduction with 'xr' or 'xs'": ["missed-xs*"],
    "partial order reduction with a guard that computes with an index": ["missed-computed"],
    "'provided'": ["*provided*"],
    "enabled()": ["missed-enabled"],
    "initial values, prints or '_ =' that may fail": ["missed-print", "missed-discard", "missed-initial"]}
# The same for the formats up to 23, whose cases have "lost" in their names.
RESTARTED_LATER = {
    "partial order reduction with a receive from a variable channel": ["lost-receive", "missed-channel"],
    "dead variable reduction with an initial value that reads a variable": ["*lost-initial*"],
    "reductions with 'run' and an initial value that reads shared data": ["lost-pid"],
    "partial order reduction with a guard that may fail": ["lost-element", "lost-folded"],
    "reductions with 'run' of a process that begins with a receive": ["lost-rendezvous"],
    "partial order reduction with 'run' of a process that ends": ["lost-restart"],
    "'xr' or 'xs' with a variable index": ["lost-xr"],
    "reductions with enabled(), pc_value() or _p": ["lost-location"],
    "partial order reduction with 'else' or 'unless' beside a send": ["lost-else"],
    "priorities in an option": ["lost-priority"]}
# And for those up to 25, with "overlooked".
RESTARTED_LAST = {
    "its rules of Promela": ["overlooked-meaning-*"],
    "partial order reduction with 'run' and a rendezvous in one step": ["overlooked-receiver"],
    "statement merging with priorities": ["overlooked-stall", "stall-violated"]}
# With threads, the main search finds the violation of the third claim before the probe that found it in the release.
# Its count is that of checkpoint24/shared-threads, and of a new command.
CLAIMS_WITH_THREADS = {
    ("24eb4b1c", "shared-threads"): [["verified", 1441], ["violated", 78], ["violated", 1432], ["verified", 1441]]}


def is_since(golden, version):
    """True of the folder of a release that has this version or a later one."""
    return releases().get(golden.name, ()) >= version


def same(found, expected):
    assert found == expected, f"{found}, expected {expected}"


def check_trail(w, golden, name, arguments, _):
    """`cairn trail` succeeds only if every step is enabled and the run ends in the recorded error."""
    text = stored(golden / f"{name}.trail").decode()
    (w.folder / "golden.trail").write_text(text)
    # Format 1 does not record the options of the model, and no format grants --allow-c.
    needed = r"(?:-D|--send-full|--end-queues) \S+" if text.startswith("cairn trail 1\n") else "--allow-c"
    words = ["trail --json -", arguments.split()[0], "golden.trail", *re.findall(needed, arguments)]
    done = w.run(" ".join(words))
    assert done.returncode == 0 and "the run still" not in done.stderr, done.stderr  # the hash must still match
    same((json.loads(done.stdout)["error"] or {"kind": "none"})["kind"], re.search(r"^error (\S+)", text, re.M)[1])
    if remarks := re.findall(r"(?m)^remark \d+ (.*)", text):
        same(re.findall(r"(?m)^ += (.*)", w.run(" ".join(["trail", *words[1:]])).stdout), remarks)


def unpack(w, golden, name):
    """Returns the features for which the checkpoint must start again."""
    for path in golden.glob(f"{name}.ckpt*.xz"):
        (w.folder / path.stem).write_bytes(lzma.decompress(path.read_bytes()))
    version = int.from_bytes((w.folder / f"{name}.ckpt").read_bytes()[8:12], sys.byteorder)
    tables = [(17, RESTARTED), (23, RESTARTED_LATER), (25, RESTARTED_LAST),
              (27, {"its rules of Promela": ["overlooked-scope-*"]}),
              (29, {"its rules of Promela": ["overlooked-accept"]}),
              (29 if is_since(golden, (1, 1, 0)) else 31, {"its rules of Promela": ["overlooked-delayed-*"]}),
              (29 if is_since(golden, (1, 2, 0)) else 31,
               {"an #include with a macro, a comment or a continued line": ["included-[cm]*"]})]
    return [feature for last, table in tables for feature, names in table.items()
            if version <= last and any(fnmatch.fnmatch(name, n) for n in names)][:1]


def without_progress(golden, arguments):
    """Up to 2.0.0, a check left out the progress label of workers.pml unless it was asked for. This renames it."""
    is_affected = re.match(r"check .*workers\.pml", arguments) and "--property" not in arguments
    return arguments + " -D progress=works" if is_affected and not is_since(golden, (3, 0, 0)) else arguments


def resume(w, name, arguments):
    done = w.run(f"check {arguments} --resume {name}.ckpt --json result.json")
    assert done.returncode in (0, 1, 3), done.stderr
    return json.loads((w.folder / "result.json").read_text()), done.stderr


def check_checkpoint(w, golden, name, case, options):
    features, given = unpack(w, golden, name), case["arguments"].replace(" --allow-lossy", "")
    w.variables = VARIABLES.get(name, {})
    bare = " ".join([given.split()[0], *re.findall(r"--allow-c|--mpi", given)])
    is_missed = "lost" in name or ("missed" in name and golden.name != "d2d5d3e0")
    is_missed &= not is_since(golden, (0, 3, 0))  # these find the errors themselves
    is_missed |= "overlooked" in name and bool(features)
    expected, reduce = case, REPEATED.get((golden.name, name))
    if reduce or (features and name != "planned" and not is_missed):  # there, a new command would share a search
        basic = given.replace("--reduce auto", "--reduce por,merge,dead")  # what `auto` meant to the writer
        basic = given if golden.name == "d2d5d3e0" else basic
        fresh = w.json(without_progress(
            golden, "check " + (re.sub(r"--reduce \S+", "--reduce " + reduce, given) if reduce else basic)))
        if "partial order reduction with a claim" in features and not reduce:
            # With --keep-going, `auto` cuts loops as the writer did. Complete searches are otherwise the same.
            complete = w.json(without_progress(golden, f"check {given} --keep-going"))["claims"]
            fresh["claims"] = [b if a["verdict"] == "verified" else a for a, b in zip(fresh["claims"], complete)]
        expected = {"result": summary(fresh), "claims": claims(fresh)}
    is_bare = zlib.crc32(f"{golden.name}/{name}".encode()) % 2
    for arguments in [bare if is_bare else given] if options.turns else sorted({given, bare}):
        answer, said = resume(w, name, arguments + one_engine(given))
        same(re.findall(r"could miss errors under (.*); the affected searches start again", said), features)
        same("again without statement merging" in said, bool(reduce))
        if is_missed:
            same(case["result"]["verdict"], "verified")
        elif name == "provided-violated":  # a new search would stop at the model error
            same(claims(answer)[0], case["claims"][0])
        elif features and not reduce and golden.name == "c9a53667":  # it keeps that release's merging
            same(answer["guarantee"], "exact")
        elif "--threads" in arguments and (golden.name, name) in CLAIMS_WITH_THREADS:
            same(summary(answer), expected["result"])
            same(claims(answer), CLAIMS_WITH_THREADS[golden.name, name])
        else:
            same(summary(answer), expected["result"])
            same(claims(answer), expected.get("claims", claims(answer)))
        same(answer["verdict"], "violated" if is_missed else case["result"]["verdict"])


def check_answer(w, golden, name, case, _):
    """A checkpoint of a check that never ends, written after the symbolic engine had refuted a property."""
    unpack(w, golden, name)
    done = w.run(f"check {case['model']} --resume {name}.ckpt --time {case['time']} --json -")
    assert done.returncode in case["status"] and "fault in Cairn" not in done.stderr, done.stderr
    assert "replay" not in done.stdout, json.loads(done.stdout)["reason"]
    if done.returncode == 1:
        same(json.loads(done.stdout)["error"]["kind"], case["error"])
        same(w.run(f"trail {case['model']}").returncode, 0)


def check_snapshot(w, golden, name, case, _):
    """A checkpoint with work of the symbolic engine. A version that cannot use that starts the engine afresh."""
    unpack(w, golden, name)
    answer, _ = resume(w, name, case["arguments"])
    same([answer["verdict"], answer["states"]["digits"]], case["result"])


def is_blank(key, found):
    """True if the key, or an object or array around it, is present and has no contents."""
    paths = [key[:end.start()] for end in re.finditer(r"[.:[]|$", key) if end.start() > 0]
    return any(path in found and not any(re.match(re.escape(path) + r"[.:[]", other) for other in found)
               for path in paths)


def check_json(w, golden, arguments, expected, _):
    (w.folder / "promela-include.trail").write_bytes(stored(golden / "promela-include.trail"))
    found = keys(w.json(without_progress(golden, arguments)))
    missing = set(expected.split()) - found
    same(sorted(key for key in missing if arguments not in DECIDED or not is_blank(key, found)), [])


def check_command(w, golden, arguments, status, _):
    done, status = w.run(without_progress(golden, arguments)), 1 if arguments in NOW_VIOLATED else status
    assert done.returncode == status, f"status {done.returncode}, expected {status}: {done.stderr}"


def check_bench(w, golden, suite, table, _):
    shutil.copy(golden / "suite.jsonl", w.folder)
    same(w.run(f"bench {suite} --show --table tsv").stdout, table)


def check_client(w, golden, name, case, options):
    library = options.library
    same(w.client(golden, name, case["arguments"], library), case["output"])
    for function in re.findall(r"^CAIRN_EXPORT .*?(cairn_\w+)\(", (golden / "include/cairn/cairn.h").read_text(), re.M):
        assert re.search(rf" T {function}\b", w.execute("nm", "-D", library).stdout), f"{function} is not exported"


def check_model(w, golden, name, expected, _):
    w.compile(golden, "-shared", "-fPIC", name, "-o", "model.so")
    same(summary(w.json("check model.so --invariant !corner --keep-going")), expected)


CHECKS = {"trail": check_trail, "checkpoint": check_checkpoint, "set": check_checkpoint, "json": check_json,
          "command": check_command, "bench": check_bench, "client": check_client, "model": check_model,
          "answer": check_answer, "snapshot": check_snapshot}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--cairn", required=True)
    parser.add_argument("--library", type=lambda path: Path(path).resolve(), help="libcairn.so")
    parser.add_argument("--no-mpi", action="store_true", help="all but */set/*, which need mpirun")
    parser.add_argument("--every", type=int, default=1, metavar="N", help="each Nth case of each release and kind")
    parser.add_argument("--sample", type=int, default=1, metavar="N", help="one case in N of each older release")
    parser.add_argument("--turns", action="store_true", help="resume with or without the options, not both")
    parser.add_argument("pattern", nargs="?", default="*", help="RELEASE/KIND/NAME, with wildcards")
    options = parser.parse_args()
    passed = failed = skipped = 0
    for golden, kind, name, case in all_cases(options.every):
        label = f"{golden.name}/{kind}/{name}"
        if not fnmatch.fnmatch(label, options.pattern) or (kind == "set" and options.no_mpi):
            continue
        if not is_sampled(golden, name, options.sample):
            continue
        if kind == "client" and not options.library:
            print(f"SKIPPED {label}: needs --library")
            skipped += 1
            continue
        if kind == "set" and not (shutil.which("mpirun") and Path(options.cairn).with_name("cairn-mpi.so").exists()):
            print(f"SKIPPED {label}: needs mpirun and cairn-mpi.so")
            skipped += 1
            continue
        try:
            with workspace(options.cairn) as w:
                CHECKS[kind](w, golden, name, case, options)
            passed += 1
        except (AssertionError, ValueError) as problem:
            failed += 1
            print(f"FAILED {label}: {str(problem).strip()}")
    print(f"{passed} passed, {failed} failed, {skipped} skipped")
    return failed > 0 or passed == 0


if __name__ == "__main__":
    sys.exit(main())
