"""Waits until a child process has reached a state, so that a signal arrives there on any machine."""

import os
import time
from pathlib import Path

HANG_SECONDS = 120


def wait_until(process, condition):
    """Polls the condition and returns its first true value. Fails if the process exits or hangs."""
    deadline = time.monotonic() + HANG_SECONDS
    while not (value := condition()):
        assert process.poll() is None, f"{process.args} exited early: {process.communicate()}"
        assert time.monotonic() < deadline, f"{process.args} never became ready"
        time.sleep(0.005)
    return value


def status(process, field):
    lines = Path(f"/proc/{process.pid}/status").read_text().splitlines()
    return next(line.split()[1] for line in lines if line.startswith(field + ":"))


def catches(process, number):
    """Whether the process has installed a handler for the signal."""
    return bool(int(status(process, "SigCgt"), 16) >> (number - 1) & 1)


def ignores(process, number):
    return bool(int(status(process, "SigIgn"), 16) >> (number - 1) & 1)


def is_blocked(process):
    return status(process, "State") == "S"


def is_searching(process):
    """Whether it has used far more user CPU time than loading a tiny model takes, whatever the machine's load."""
    ticks = int(Path(f"/proc/{process.pid}/stat").read_text().rpartition(")")[2].split()[11])
    return ticks >= 0.3 * os.sysconf("SC_CLK_TCK")
