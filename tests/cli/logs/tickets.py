#!/usr/bin/env python3
"""The example of docs/tasks/logs.md: a threaded program, tested with `cairn cover` and `cairn conform`."""

import json
import subprocess
import sys
from pathlib import Path

from harness import main
from readiness import HANG_SECONDS

WARNINGS = "-Wall -Wextra -Wconversion -Wshadow -Wstrict-prototypes -Wmissing-prototypes -Werror".split()


def example(t, name):
    return Path(t.source, "examples", name).resolve()


def execute(t, *words):
    return subprocess.check_output(words, cwd=t.folder, text=True, timeout=HANG_SECONDS)


def build(t, *flags):
    t.need("cc")
    execute(t, "cc", "-pthread", *WARNINGS, *flags, example(t, "tickets.c"), "-o", "tickets")


def covering_runs(t, *options):
    t.run("cover", example(t, "tickets.pml"), "-o", "runs", *options)
    runs = sorted(t.folder.glob("runs/*.txt"))
    assert any("refunds" in run.read_text() for run in runs), runs
    return runs


def conform(t, log, *options, status=0):
    done = t.run("conform", example(t, "tickets.pml"), "-", "--json", "-", *options, give=log, status=status)
    return json.loads(done.stdout)["logs"][0]


def check_covering_runs_drive_the_program(t):
    build(t)
    for options in [], ["--lines"]:
        for run in [*covering_runs(t, *options), example(t, "tickets-overlap.txt")]:
            assert execute(t, "./tickets", run) == run.read_text(), run.read_text()


def check_a_free_run_conforms(t):
    build(t)
    log = execute(t, "./tickets")
    assert conform(t, log, "--ignore", "^[0-9.]+", "--complete")["verdict"] == "conforms", log
    assert conform(t, log, status=1)["line"] == 1, log


def check_the_race_is_caught_at_its_line(t):
    build(t, "-DRACE")
    answer = conform(t, execute(t, "./tickets", example(t, "tickets-overlap.txt")), status=1)
    assert (answer["verdict"], answer["line"], answer["text"]) == ("mismatch", 4, "clerk 1 sells seat 2"), answer
    assert answer["instead"][0]["text"] == "clerk 1 sells seat 1", answer


def check_covering_runs_expose_the_race(t):
    """A refund needs two sales that overlap, whichever runs are chosen."""
    build(t, "-DRACE")
    run = next(run for run in covering_runs(t) if "refunds" in run.read_text())
    log = execute(t, "./tickets", run)
    same = [a == b for a, b in zip(log.splitlines(), run.read_text().splitlines())]
    assert conform(t, log, status=1)["line"] == same.index(False) + 1, log


if __name__ == "__main__":
    sys.exit(main(globals()))
