#!/usr/bin/env python3
"""The fences that Cairn finds in models of real programs, against the barriers of their code.

    field.py [--cairn PROGRAM] [--most SECONDS] [NAME...]

--most leaves out the rows that take longer on one core. Without the public models everything is skipped, and says so.
"""
import json
import subprocess
import sys
import tempfile
from collections import namedtuple
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from reference import SHARED, arguments  # noqa: E402
from sample import conclude  # noqa: E402

MODELS = Path(SHARED, "models", "promela")
TSO, PSO, RA = (["--memory-model", name] for name in ("tso", "pso", "ra"))
FAIR = ["--fairness", "weak", "--no-deadlock"]
LOCKED = ["--locked", "all"]  # the code has atomic instructions there
NOTIFICATIONS = ["--locked", "82,121,128,152"]  # these sends are system calls, and so fences
TCG_GHOSTS = ["--ghost", "done_cpu,in_cpu,done_exclusive,in_exclusive"]
EXCLUSION = ["--invariant", "nCS <= 1"]
AIO, EVENT = "field/qemu/aio_notify_bug.promela", "field/qemu/win32-qemu-event.promela"
FUTEX = "field/urcu/futex-wakeup/"


def text_of(name):
    return (MODELS / name).read_text(encoding="utf-8")


def event_that_starts_set():
    return text_of(EVENT).replace("bool event;", "bool event = true;").replace("state = EV_FREE;", "state = EV_SET;", 1)


def futex():
    return text_of(FUTEX + "DEFINES") + text_of(FUTEX + "futex.spin")


def copier_with_plain_insertion():
    """The d_step of INSERT would make its update of the queue's tail a locked instruction."""
    return text_of("large/sddf-copy.pml").replace("d_step { \\\n        to.tail++;", "{ \\\n        to.tail++;")


# `model` is a file, or a function that gives the text. `result` is "proof" or "bounded".
Row = namedtuple("Row", "name seconds model options fences result")
ROWS = [
    Row("event", 1, EVENT, TSO, "", "proof"),
    Row("event-set", 1, event_that_starts_set, TSO, "96", "proof"),
    Row("event-set-ra", 1, event_that_starts_set, [*RA, "--strong", "event"], "84.2,96", "proof"),
    Row("aio", 1, AIO, [*TSO, *LOCKED, "-DCHECK_REQ", *FAIR], "39", "proof"),
    Row("futex", 1, futex, [*TSO, "--claim-file", str(MODELS / FUTEX / "futex.ltl"), *FAIR], "68,88", "proof"),
    Row("dyntick", 1, "field/perfbook/dyntick/dyntickRCU-base-s.spin", [*TSO, "--ghost", "grace_period_state"], "179",
        "proof"),
    Row("mcs", 1, "field/promela-locks/mcs.pml", [*TSO, *EXCLUSION], "", "proof"),
    Row("mcs-pso", 1, "field/promela-locks/mcs.pml", [*PSO, *EXCLUSION], "39,49,104", "proof"),
    Row("ticket", 1, "field/promela-locks/ticket.pml", [*TSO, *EXCLUSION], "", "proof"),
    Row("qrcu", 10, "field/perfbook/qrcu.spin", TSO, "", "proof"),
    Row("tcg", 10, "field/qemu/tcg-exclusive.promela", [*TSO, *TCG_GHOSTS], "192.1,196.1,208.2", "proof"),
    Row("gustedt", 10, "large/futex/gustedt_mutex2.pml", [*TSO, "--locked", "futex_wait,futex_wake", "-DNUM_THREADS=3"],
        "", "proof"),
    Row("aio-ra", 30, AIO, [*RA, *LOCKED, "--strong", "event", "-DCHECK_REQ", *FAIR], "39,85.1", "proof"),
    Row("sddf-copy", 60, copier_with_plain_insertion, [*TSO, *NOTIFICATIONS], "69,103,106,144,163", "proof"),
]


def complaint(cairn, row):
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, "m.pml") if callable(row.model) else MODELS / row.model
        if callable(row.model):
            path.write_text(row.model(), encoding="utf-8")
        done = subprocess.run([cairn, "check", path, *row.options, "--find-fences", "--json", "-"], cwd=folder,
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=1800, check=False)
    if not done.stdout:
        return done.stderr
    answer = json.loads(done.stdout)
    is_bounded = answer["check"]["memory_model"]["bounded"]
    result = "proof" if answer["verdict"] == "verified" else "bounded" if is_bounded else answer["message"]
    found = ",".join(place["place"] for place in answer["fences"])
    if (found, result) != (row.fences, row.result) or answer["doubtful_fences"]:
        return f"{found!r} and {result}, with {len(answer['doubtful_fences'])} in doubt"
    return None


def main():
    args = arguments("names", most=300)
    passed = failed = 0
    for row in ROWS:
        if row.seconds > args.most or (args.names and row.name not in args.names):
            continue
        wrong = complaint(args.cairn, row)
        if wrong:
            print(f"FAILED {row.name}: expected {row.fences!r} and {row.result}, found {wrong}", flush=True)
            failed += 1
        else:
            passed += 1
    return conclude(passed, failed, 0, 1)


if __name__ == "__main__":
    sys.exit(main())
