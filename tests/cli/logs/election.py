#!/usr/bin/env python3
"""The example of docs/tasks/logs.md: processes that log JSON into separate files."""

import json
import sys

from harness import main
from tickets import WARNINGS, example, execute

LOGS = ["node-1.log", "node-2.log", "node-3.log"]


def run_program(t, *flags):
    """Returns the process id in each log."""
    t.need("cc")
    execute(t, "cc", *WARNINGS, *flags, example(t, "election.c"), "-o", "election")
    execute(t, "./election")
    return [str(json.loads((t.folder / log).read_text().splitlines()[0])["ctx"]["pid"]) for log in LOGS]


def conform(t, *options, status=0):
    done = t.run("conform", example(t, "election.pml"), *LOGS, "--fields", "node {ctx.pid} {event} {leader}",
                 "--bind", "[0-9]+", "--json", "-", *options, status=status)
    return json.loads(done.stdout)["logs"]


def check_a_run_conforms(t):
    ids = run_program(t)
    answer, = conform(t, "--merge", "--complete")
    assert [bound["match"] for bound in answer["binding"]].count(ids[0]) == 1, answer
    assert sorted(bound["number"] for bound in answer["binding"]) == ["0", "1", "2"], answer


def check_no_single_file_shows_the_bug(t):
    ids = run_program(t, "-DINHERIT")
    assert [answer["verdict"] for answer in conform(t)] == ["conforms"] * 3
    answer, = conform(t, "--merge", status=1)
    unexplained = [line["compared"] for line in answer["next"] if line["line"]]
    assert answer["explained"] == 4 and len(unexplained) == 2, answer
    assert set(unexplained) < {f"node {pid} leads" for pid in ids}, answer


if __name__ == "__main__":
    sys.exit(main(globals()))
