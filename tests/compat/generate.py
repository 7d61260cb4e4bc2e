#!/usr/bin/env python3
"""Writes golden/RELEASE from a built checkout of that release: generate.py RELEASE CHECKOUT [CASE...]

With CASE names, only these trails and checkpoints are written: enough for a new file format. The name `json`
stands for the keys of all commands.
Stored files that are already there are kept, so that running it again only adds new cases. Commands, JSON keys,
headers and examples that another release has in the same form are not stored again.
"""

import json
import lzma
import shutil
import sys
from pathlib import Path

import cases
from common import HERE, all_cases, claims, keys, one_engine, summary, workspace


def store(path, data):
    if not path.exists():
        path.write_bytes(data)


def trails(w, golden):
    for name, arguments in cases.TRAILS.items():
        w.run(f"{'conform' if '.log' in arguments else 'check'} {arguments} --trail {name}.trail")
        if (w.folder / f"{name}.trail").exists():
            if not (golden / f"{name}.trail").exists():
                store(golden / f"{name}.trail.xz", lzma.compress((w.folder / f"{name}.trail").read_bytes()))
            yield name, arguments


def checkpoints(w, golden, table, more=""):
    has_engines = w.run("check counters.dve --engine explicit").returncode != 2
    for name, arguments in table.items():
        # The search saves itself as often as it can, and stops at the limit without saving again.
        visits, w.variables = cases.VISITS.get(name, 150), cases.VARIABLES.get(name, {})
        stop = cases.MIGRATIONS[name][1] if name in cases.MIGRATIONS else f",0.000001 --max-visits {visits}"
        if w.run(f"check {arguments}{more} --checkpoint {name}.ckpt{stop}").returncode == 2:
            continue
        if not (w.folder / f"{name}.ckpt").exists():  # a reduced search may end before its first checkpoint
            continue
        for path in [] if (golden / f"{name}.ckpt.xz").exists() else w.folder.glob(f"{name}.ckpt*"):
            store(golden / f"{path.name}.xz", lzma.compress(path.read_bytes()))
        engine = one_engine(arguments + more) if has_engines else ""
        assert w.run(f"check {arguments}{more}{engine} --resume {name}.ckpt --json result.json").returncode != 2, name
        answer = json.loads((w.folder / "result.json").read_text())
        yield name, {"arguments": arguments + more, "result": summary(answer), "claims": claims(answer)}
    w.variables = {}


def snapshots(w, golden):
    for name, (arguments, seconds, w.variables) in cases.SNAPSHOTS.items():
        path = w.folder / f"{name}.ckpt"
        done = w.run(f"check {arguments} --checkpoint {path.name},{seconds} --json -")
        if done.returncode == 0 and path.exists() and b"sets.snapshot" in path.read_bytes():
            store(golden / f"{path.name}.xz", lzma.compress(path.read_bytes()))
            yield name, {"arguments": arguments, "result": ["verified", json.loads(done.stdout)["states"]["digits"]]}
    w.variables = {}


def json_keys(w):
    for arguments in cases.JSON:
        if w.run(arguments + " --json -").returncode != 2:
            found = keys(w.json(arguments))
            typed = {key.split(":")[0] for key in found if ":" in key}
            yield arguments, " ".join(sorted(found - typed)).strip()


def commands(w):
    for arguments in cases.COMMANDS:
        with workspace(w.cairn) as fresh:
            done = fresh.run(arguments)
        if "error:" not in done.stderr:
            yield arguments, done.returncode


def bench(w, golden):
    assert w.run("bench suite.tsv").returncode == 0
    store(golden / "suite.jsonl", (w.folder / "suite.jsonl").read_bytes().replace(bytes(w.folder) + b"/", b""))
    shutil.copy(golden / "suite.jsonl", w.folder)
    return {"suite.tsv": w.run("bench suite.tsv --show --table tsv").stdout}


def sources(headers, examples):
    paths = [*sorted(headers.rglob("*.h")), *(examples / f"{name}.c" for name in cases.CLIENTS)]
    return [path.read_bytes() for path in paths]


def interfaces(w, golden, checkout):
    others = [sources(path, path.parent) for path in HERE.glob("golden/*/include") if path.parent != golden]
    if not (checkout / "include").exists() or sources(checkout / "include", checkout / "examples") in others:
        return {}
    shutil.copytree(checkout / "include", golden / "include", dirs_exist_ok=True)
    clients = {}
    for name, arguments in cases.CLIENTS.items():
        shutil.copy(checkout / "examples" / f"{name}.c", golden)
        output = w.client(golden, name, arguments, checkout / "build/src/library/libcairn.so")
        clients[name] = {"arguments": arguments, "output": output}
    return {"client": clients, "model": {"grid.c": summary(w.json("check grid.c --invariant !corner --keep-going"))}}


def write_manifest(golden, manifest):
    """One line for each case."""
    known = [case for other, *case in all_cases() if other != golden and case[0] in ("json", "command")]
    parts = [f'"{kind}": {{' + ",".join(f"\n {json.dumps(name)}: {json.dumps(case)}" for name, case in entries.items()
                                        if [kind, name, case] not in known) + "}" for kind, entries in manifest.items()]
    (golden / "manifest.json").write_text("{" + ",\n".join(parts) + "}\n")


def main():
    golden, checkout = HERE / "golden" / sys.argv[1], Path(sys.argv[2]).resolve()
    golden.mkdir(parents=True, exist_ok=True)
    if sys.argv[3:]:
        cases.CHECKPOINTS |= {name: arguments for name, (arguments, _) in cases.MIGRATIONS.items()}
        cases.TRAILS, cases.CHECKPOINTS, cases.SETS, cases.SNAPSHOTS = (
            {name: table[name] for name in sys.argv[3:] if name in table}
            for table in (cases.TRAILS, cases.CHECKPOINTS, cases.SETS, cases.SNAPSHOTS))
        cases.JSON = cases.JSON if "json" in sys.argv[3:] else []
    with workspace(checkout / "build/cairn") as w:
        manifest = {"trail": dict(trails(w, golden)), "checkpoint": dict(checkpoints(w, golden, cases.CHECKPOINTS)),
                    "set": dict(checkpoints(w, golden, cases.SETS, " --mpi")), "snapshot": dict(snapshots(w, golden)),
                    "json": dict(json_keys(w))}
        if not sys.argv[3:]:
            manifest.update(command=dict(commands(w)), bench=bench(w, golden), **interfaces(w, golden, checkout))
    if sys.argv[3:] and (golden / "manifest.json").exists():
        stored = json.loads((golden / "manifest.json").read_text())
        manifest = stored | {kind: stored.get(kind, {}) | entries for kind, entries in manifest.items()}
    write_manifest(golden, manifest)
    for kind, wanted in [("trail", cases.TRAILS), ("checkpoint", cases.CHECKPOINTS), ("set", cases.SETS),
                         ("snapshot", cases.SNAPSHOTS), ("json", cases.JSON)]:
        print(f"{kind}: {len(manifest[kind])} written; not supported:", *(n for n in wanted if n not in manifest[kind]))


if __name__ == "__main__":
    main()
