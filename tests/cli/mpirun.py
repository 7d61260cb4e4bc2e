"""Starts cairn under Open MPI's mpirun, with all traffic confined to the loopback interface.

Open MPI 5 accepts that interface only if there is no other: run the tests in `unshare -n`, after `ip link set lo up`.
"""

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

from harness import contradictions, json_complaints
from readiness import children

# Open MPI 4 and 5 name the first parameter differently, and each ignores that of the other.
LOOPBACK = ["OMPI_MCA_oob_tcp_if_include=lo", "PRTE_MCA_prte_if_include=lo", "OMPI_MCA_btl_tcp_if_include=lo"]
# Version 5 has no way to omit its remark on an exit status.
QUIET = "OMPI_MCA_orte_execute_quiet=1"
REMARK = re.compile(r"-+\nprterun detected that one or more processes exited with non-zero status,.*?\n-+\n", re.S)
MPIRUN = ["env", *LOOPBACK, QUIET, "mpirun", "--allow-run-as-root", "--oversubscribe", "--mca", "pml", "ob1",
          "--mca", "mtl", "^ofi,psm,psm2", "--mca", "osc", "sm", "--mca", "odls_base_sigkill_timeout", "0"]


def skip_without_mpi(cairn=None):
    cairn = cairn or Path(sys.argv[sys.argv.index("--cairn") + 1] if "--cairn" in sys.argv else "build/cairn")
    if not (cairn.parent / "cairn-mpi.so").exists() or shutil.which("mpirun") is None:
        print("SKIPPED: there is no cairn-mpi.so or no mpirun (install openmpi-bin and libopenmpi-dev)")
        sys.exit(77)


def start(t, *groups, tcp=False, command="check"):
    """Each group is a number of ranks and their arguments. In front of these, a Path replaces the program, and a
    dictionary has options of mpirun."""
    line = [*MPIRUN, "--mca", "btl", "self,tcp" if tcp else "self,vader"]
    for n, *words in groups:
        program = words.pop(0) if isinstance(words[0], Path) else t.cairn
        options = [word for pair in words.pop(0).items() for word in pair] if isinstance(words[0], dict) else []
        line += ["-np", str(n), *options, str(program), command, "--mpi", *words, ":"]
    t.started.append(subprocess.Popen(line[:-1], cwd=t.folder, env=t.environment, stdin=subprocess.DEVNULL,
                                      stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True))
    return t.started[-1]


def finish(process, status):
    try:
        out, err = process.communicate(timeout=120)
    except subprocess.TimeoutExpired:
        process.terminate()
        raise
    assert status in (None, process.returncode), f"{process.args}: status {process.returncode}\n{out[-1500:]}{err}"
    return out, REMARK.sub("", err)


def answer_of(process, status, is_faulty=False):
    out, _ = finish(process, status)
    wrong = json_complaints("check", out) or contradictions(json.loads(out), process.returncode, is_faulty)
    assert not wrong, f"{process.args}: {wrong}"
    return json.loads(out)


def check(t, n, *words, status=0, tcp=False):
    return answer_of(start(t, [n, *words, "--json", "-"], tcp=tcp), status, t.is_faulty())


def pid_of(process, rank):
    """The process of a rank, among the children of this mpirun."""
    for child in children(process.pid):
        if f"OMPI_COMM_WORLD_RANK={rank}".encode() in Path(f"/proc/{child}/environ").read_bytes().split(b"\0"):
            return child
    raise ProcessLookupError(f"rank {rank} is not running")


def children_of(process, rank):
    """Empty also if the rank has yet to start."""
    try:
        return children(pid_of(process, rank))
    except (ProcessLookupError, FileNotFoundError):
        return []


def signal_rank(process, rank, number):
    os.kill(pid_of(process, rank), number)
