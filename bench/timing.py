#!/usr/bin/env python3
"""Behaviour that only a clock can show. Run it on an idle machine.

    bench/timing.py [--cairn PROGRAM]

Prints each figure beside its expected range, and exits with status 1 if one is outside.
"""

import argparse
import json
import resource
import subprocess
import sys
import tempfile
from pathlib import Path

# 250 ** 4 states, so every search ends at its time limit.
ENDLESS = "".join(f"process P{i} {{ byte n; state a; init a; trans a -> a {{ effect n = (n + 1) % 250; }}; }}\n"
                  for i in range(4)) + "system async;\n"


def share_of_first_search(cairn: Path, folder: Path, limit: int, *options: str) -> float:
    """The share that the first of two searches takes of the time that is left after loading the model."""
    (folder / "m.dve").write_text(ENDLESS)
    done = subprocess.run([str(cairn), "check", "m.dve", "--threads", "1", "--time", str(limit), "--json", "-",
                           *options], cwd=folder, capture_output=True, text=True, timeout=120)
    if done.returncode != 3:
        sys.exit(f"the search ended with status {done.returncode}: {done.stderr}")
    answer = json.loads(done.stdout)
    return float(answer["first_pass"]["seconds"] / (limit - answer["seconds"]["parse"] - answer["seconds"]["compile"]))


def seconds_to_read_net(cairn: Path, folder: Path, places: int) -> float:
    """The least CPU time of three runs of `cairn info` on a ring of places, behind a comment that grows with it."""
    ring = "".join(f'<place id="p{i}"><initialMarking><text>1</text></initialMarking></place><transition id="t{i}"/>'
                   f'<arc id="a{i}" source="p{i}" target="t{i}"/>'
                   f'<arc id="b{i}" source="t{i}" target="p{(i + 1) % places}"/>' for i in range(places))
    (folder / "m.pnml").write_text('<pnml><net id="n" type="http://www.pnml.org/version-2009/grammar/ptnet">'
                                   f'<page id="g"><!--{" " * 100 * places}-->{ring}</page></net></pnml>')
    taken = []
    for _ in range(3):
        before = resource.getrusage(resource.RUSAGE_CHILDREN)
        subprocess.run([str(cairn), "info", "m.pnml", "--json", "m.json"], cwd=folder, check=True,
                       stdout=subprocess.DEVNULL, timeout=120)
        after = resource.getrusage(resource.RUSAGE_CHILDREN)
        taken.append(after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime)
    return min(taken)


def main() -> int:
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", type=Path, default=Path("build/cairn"))
    cairn = parser.parse_args().cairn.resolve()
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        rows = [("share of the first search, --forget in-degree",
                 share_of_first_search(cairn, folder, 2, "--forget", "in-degree"), "below", 0.95)]
        rows.append(("share of the first search, --forget in-degree --checkpoint",
                     share_of_first_search(cairn, folder, 1, "--forget", "in-degree", "--checkpoint", "saved"),
                     "at least", 0.95))
        # Linear reading gives 8, quadratic reading 64.
        rows.append(("time to read a net, 24,000 places over 3,000",
                     seconds_to_read_net(cairn, folder, 24000) / seconds_to_read_net(cairn, folder, 3000), "below", 24))
    print("| figure | measured | expected |\n| --- | --: | --- |")
    for figure, value, side, bound in rows:
        print(f"| {figure} | {value:.2f} | {side} {bound} |")
    return 0 if all((value < bound) == (side == "below") for _, value, side, bound in rows) else 1


if __name__ == "__main__":
    sys.exit(main())
