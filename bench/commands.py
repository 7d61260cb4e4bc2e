"""Whole commands of Cairn and Spin, timed by the wall clock."""
import json
import os
import re
import shutil
import signal
import subprocess
import tempfile
import time
from pathlib import Path
from typing import Any

# Two ranks on this host.
MPIRUN = ["mpirun", "--allow-run-as-root", "--oversubscribe", "--mca", "oob_tcp_if_include", "lo",
          "--mca", "btl_tcp_if_include", "lo", "-np", "2"]


def on_cores(n: int) -> list[str]:
    """The words that keep a command and its children to n cores."""
    return ["taskset", "-c", ",".join(map(str, sorted(os.sched_getaffinity(0))[:n]))]


def timed(command: list[str], model: Path, limit: float) -> tuple[float, int | None, str]:
    """Seconds, exit status and output, in a copy of the model's folder and with an empty compiler cache.

    At the limit the status is None, and the command is interrupted, so that it prints how far it got.
    """
    with tempfile.TemporaryDirectory() as folder:
        shutil.copytree(model.parent, folder, dirs_exist_ok=True)
        began = time.monotonic()
        with subprocess.Popen([*command, model.name], cwd=folder, text=True, errors="replace",
                              env={**os.environ, "XDG_CACHE_HOME": folder}, start_new_session=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as process:
            try:
                output = process.communicate(timeout=limit)[0]
                return time.monotonic() - began, process.returncode, output
            except subprocess.TimeoutExpired:
                os.killpg(process.pid, signal.SIGINT)
            try:
                return limit, None, process.communicate(timeout=10)[0]
            except subprocess.TimeoutExpired:
                os.killpg(process.pid, signal.SIGKILL)
                return limit, None, ""


def answer_in(output: str) -> dict[str, Any] | None:
    """Cairn's JSON object, among the warnings that it has printed too."""
    start = output.find('{\n  "format"')
    answer: dict[str, Any] | None = None if start < 0 else json.JSONDecoder().raw_decode(output, start)[0]
    return answer


def spin_status(output: str) -> int | None:
    """As Cairn's: 0 verified, 1 violated; None if the search was not complete."""
    errors = re.search(r"errors: (\d+)", output)
    if errors is not None and errors[1] != "0":
        return 1
    return None if errors is None or re.search("depth too small|out of memory|not completed", output) else 0
