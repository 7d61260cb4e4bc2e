"""Memory budgets relative to the program's own size, so that no test limits how much it may grow."""

import functools
import re
import subprocess


@functools.cache
def own_mib(cairn: str) -> float:
    """What the program says it needs before it has read a model."""
    said = subprocess.run([cairn, "info", "--memory", "1M", "-"], input="", capture_output=True, text=True,
                          timeout=60).stderr
    found = re.search(r"the program itself needs ([0-9.]+) MiB", said)
    assert found, said
    return float(found[1])


def with_room(cairn: str, mib: float) -> str:
    """The value of --memory that leaves this much for the model and its search."""
    return f"{own_mib(cairn) + mib:.1f}M"
