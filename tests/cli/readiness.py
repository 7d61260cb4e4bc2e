"""Waits until a child process has reached a state, so that a signal meets it there on any machine."""

import contextlib
import os
import pty
import re
import time
from pathlib import Path

HANG_SECONDS = 300


def wait_until(process, condition):
    """Polls the condition and returns its first true value. Fails if the process exits or hangs."""
    deadline = time.monotonic() + HANG_SECONDS
    while not (value := condition()):
        assert process.poll() is None, f"{process.args} exited early: {process.communicate()}"
        assert time.monotonic() < deadline, f"{process.args} never became ready"
        time.sleep(0.005)
    return value


def children(pid):
    return [int(child) for child in Path(f"/proc/{pid}/task/{pid}/children").read_text().split()]


def status_of(pid, field):
    lines = Path(f"/proc/{pid}/status").read_text().splitlines()
    return next(line.split()[1] for line in lines if line.startswith(field + ":"))


def status(process, field):
    return status_of(process.pid, field)


def waits_for(process, number):
    """Whether the process and its children are all blocked, with a handler for the signal."""
    def waits(pid):
        return int(status_of(pid, "SigCgt"), 16) >> (number - 1) & 1 and status_of(pid, "State") == "S"

    return waits(process.pid) and all(map(waits, children(process.pid)))


def ignores(process, number):
    return bool(int(status(process, "SigIgn"), 16) >> (number - 1) & 1)


def has_grown_to(process, mib):
    """Whether the process has had so much resident memory, which a long search takes."""
    return int(status(process, "VmHWM")) >= mib * 1024


class Progress:
    """A terminal for a child's standard error, on which a running search shows its progress line."""

    def __init__(self):
        self.ours, self.theirs = pty.openpty()
        os.set_blocking(self.ours, False)
        self.shown = b""

    def __enter__(self):
        return self

    def __exit__(self, *_):
        os.close(self.ours)
        if self.theirs is not None:
            os.close(self.theirs)

    def everything(self):
        """All that a child that has exited wrote. The kernel passes it on in parts, and later than the exit."""
        os.close(self.theirs)
        self.theirs = None
        os.set_blocking(self.ours, True)
        with contextlib.suppress(OSError):  # EIO, once it is empty
            while more := os.read(self.ours, 65536):
                self.shown += more
        return self.shown

    def line(self):
        """The last complete progress line so far, or an empty string."""
        try:
            self.shown += os.read(self.ours, 65536)
        except BlockingIOError:
            pass
        lines = [line for line in self.shown.split(b"\r\033[K")[:-1] if b" states" in line]
        return lines[-1].decode() if lines else ""

    def exceeds(self, count, what):
        """The last line if it shows more than `count` of `what`, such as "states" or "open"."""
        line = self.line()
        found = re.search(f"([0-9,]+) {what}", line)
        return line if found and int(found[1].replace(",", "")) > count else ""
