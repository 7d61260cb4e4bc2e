#!/usr/bin/env python3
"""--mpi on several hosts (hosts.sh), with the commands of the guide. It needs root; `make check-cluster` runs it.

    run.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]

These tests wait for real launchers and timeouts, so they use the real clock, with wide margins.
"""

import contextlib
import json
import os
import re
import shutil
import subprocess
import sys
import textwrap
import time
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "cli"))
from harness import main  # noqa: E402

GUIDE = (HERE.parents[1] / "docs/tasks/clusters.md").read_text()
INPUTS = HERE.parent / "faults/inputs"
WHEELS = "ranks-three-wheels.pml -D TEETH={} --plan none"
ENDLESS = "ranks-nine-valves.pml --plan none --memory 4G"
LIBRARIES = {"openmpi": "mpirun -H node1,node2", "mpich": "mpiexec -hosts node1,node2"}
HANG_SECONDS = 200


def block(start):
    """The guide's block of code that begins like this."""
    return textwrap.dedent(re.search(rf"\n\n(    {re.escape(start)}.*\n(?:    .*\n)*)", GUIDE)[1])


def await_true(condition, what):
    deadline = time.monotonic() + HANG_SECONDS
    while not condition():
        assert time.monotonic() < deadline, f"waited in vain for {what}"
        time.sleep(0.1)


class Lab:
    """Hosts with an installation of Cairn, whose module the guide's command has built."""

    def __init__(self, t):
        self.t, self.folder, self.n_started = t, t.folder / "lab", 0
        self.shared = self.folder / "shared"

    def hosts(self, *words):
        subprocess.run([HERE / "hosts.sh", *words], env={**os.environ, "LAB": str(self.folder)}, check=True,
                       stdin=subprocess.DEVNULL, timeout=HANG_SECONDS)

    def install(self, library):
        staged = self.t.folder / "staged"
        subprocess.run(["meson", "install", "-C", Path(self.t.cairn).parent, "--no-rebuild", "--quiet", "--destdir",
                        staged], check=True)
        prefix = next(path for path in staged.rglob("cairn") if path.parent.name == "bin").parents[1]
        shutil.copytree(prefix, self.shared, symlinks=True, dirs_exist_ok=True)
        (self.shared / "lib/cairn/cairn-mpi.so").unlink()
        for tool in "mpicc", "mpirun", "mpiexec":
            (self.shared / "bin" / tool).symlink_to(shutil.which(f"{tool}.{library}"))
        (self.shared / "bin/hydra_pmi_proxy").symlink_to(shutil.which("hydra_pmi_proxy"))
        self.run(block("mpicc").replace("PREFIX", "/srv/shared"))
        for model in INPUTS.glob("ranks-*.p*"):
            shutil.copy(model, self.shared)

    def start(self, command, host="node1"):
        """Its output goes to a file, since a launcher's helper on a lost host would keep a pipe open."""
        self.n_started += 1
        log = self.t.folder / f"{self.n_started}.log"
        with open(log, "w", encoding="utf-8") as out:
            process = subprocess.Popen([HERE / "hosts.sh", host, f"cd /srv/shared; {command}"], stdout=out, stderr=out,
                                       env={**os.environ, "LAB": str(self.folder)}, stdin=subprocess.DEVNULL)
        process.log = log
        self.t.started.append(process)
        return process

    def finish(self, process, statuses=(0,), seconds=HANG_SECONDS):
        process.wait(timeout=seconds)
        output = process.log.read_text()
        assert statuses is None or process.returncode in statuses, (process.args[-1], process.returncode, output)
        return output

    def run(self, command, statuses=(0,), host="node1"):
        return self.finish(self.start(command, host), statuses)

    def processes(self, host, name):
        holder = (self.folder / f"{host}.pid").read_text().strip()
        found = subprocess.run(["pgrep", "--ns", holder, "--nslist", "net", "--runstates", "RSD", "-x", name],
                               capture_output=True, text=True, check=False)
        return [int(pid) for pid in found.stdout.split()]

    def start_saving(self, command):
        """Returns once the search has written a checkpoint."""
        (self.shared / "run.ckpt").unlink(missing_ok=True)
        process = self.start(f"{command} --mpi --checkpoint run.ckpt,0.5")
        await_true(lambda: (self.shared / "run.ckpt").exists() or process.poll() is not None, "a checkpoint")
        assert process.poll() is None, process.log.read_text()
        return process

    def start_slurm(self):
        for folder in "state", "log":
            (self.shared / "slurm" / folder).mkdir(parents=True)
        shutil.copy(HERE / "slurm.conf", self.shared / "slurm")
        (self.shared / "slurm/key").write_bytes(os.urandom(64))
        (self.shared / "slurm/key").chmod(0o600)
        for host in "node1", "node2", "node3":
            self.run("munged --force --key-file /srv/shared/slurm/key --socket /run/munge.socket --log-file /tmp/munged"
                     " --pid-file /run/munged.pid --seed-file /tmp/seed", host=host)
        self.run("slurmctld")
        for host in "node1", "node2", "node3":
            self.run("slurmd", host=host)
        await_true(lambda: self.run("sinfo -h -p low -t idle -o %D", None).strip() == "3", "Slurm's nodes")


@contextlib.contextmanager
def hosts(t, n, library="openmpi"):
    lab = Lab(t)
    try:
        lab.hosts("up", str(n))
        lab.install(library)
        yield lab
    finally:
        lab.hosts("down")
        shutil.rmtree(lab.folder)
        shutil.rmtree(t.folder / "staged", ignore_errors=True)


def check_the_guides_commands(t):
    for library, start in ("openmpi", "mpirun --hostfile"), ("mpich", "mpiexec"):
        with hosts(t, 2, library) as lab:
            (lab.shared / "hosts").write_text(block("node1 slots"))
            output = lab.run(block(start).replace("MODEL", WHEELS.format(130)))
            assert "no error in 2,197,000 states" in output and re.search(r"(?m)^ranks +4\b", output), output
            assert "verified" in lab.run(block(start).replace("MODEL", "ranks-nine-valves.pml"))
            lab.run(block(start).replace("MODEL", WHEELS.format(9) + " --invariant 'a < 8'"), [1])


def check_checks_are_spread(t):
    with hosts(t, 3) as lab:
        (lab.shared / "hosts").write_text(block("node1 slots"))
        shutil.copytree(HERE.parents[1] / "models", lab.shared / "models")
        alone = json.loads(lab.run("cairn test models/mutex.pml models/lossy.pml --json - 2>/dev/null"))
        spread = lab.run("mpirun --hostfile hosts cairn test models/mutex.pml models/lossy.pml --mpi --json - 2>&-")
        assert json.loads(spread)["checks"] == alone["checks"] != [], spread


def check_four_hosts_hold_what_one_cannot(t):
    check = f"cairn check {WHEELS.format(200)} --store full --mpi --memory 64M"
    with hosts(t, 4) as lab:
        output = lab.run(f"mpirun -H node1 {check} --checkpoint run.ckpt", [3])
        assert "(host node1) has used up its budget" in output, output
        assert "no error in 8,000,000 states" in lab.run(f"mpirun -H node1,node2,node3,node4 {check} --resume run.ckpt")


def check_delay(t):
    with hosts(t, 3) as lab:
        lab.hosts("delay", "2")
        check = "mpirun -H node1,node2,node3 cairn check --mpi"
        answer = json.loads(lab.run(f"{check} ranks-long-staircase.pml --engine explicit --time 60 --json -"))
        assert answer["parallel"] is None, answer
        assert "no error in 64,000 states" in lab.run(f"{check} {WHEELS.format(40)}")
        (lab.shared / "deep.pml").write_text("int n; active proctype p() { do :: d_step { n++; assert(n < 600) } od }")
        whole = json.loads(lab.run(f"{check} deep.pml --plan none --json - 2>&-", [1]))
        limit = 0.8 * whole["seconds"]["search"]  # a third of it is for the trail
        answer = json.loads(lab.run(f"{check} deep.pml --plan none --time {limit} --json - 2>&-", [1, 3]))
        assert answer["totals"]["seconds"] < limit + 2, (limit, answer["totals"])


def check_a_lasting_partition(t):
    for library, limit, seconds in ("openmpi", "", 60), ("openmpi", "--time 8", 8), ("mpich", "--time 8", 8):
        with hosts(t, 2, library) as lab:
            process = lab.start_saving(f"{LIBRARIES[library]} cairn check {ENDLESS} {limit} --json out.json")
            lab.hosts("cut", "node2")
            output = lab.finish(process, None, seconds + 10)
            assert process.returncode not in (0, 1) and "rank 1 (host node2) has been silent" in output, output
            assert json.loads((lab.shared / "out.json").read_text())["verdict"] == "inconclusive"
            await_true(lambda: not lab.processes("node2", "cairn"), "the lost rank to end")


def check_a_killed_rank(t):
    for library, launcher in LIBRARIES.items():
        with hosts(t, 2, library) as lab:
            process = lab.start_saving(f"{launcher} cairn check {WHEELS.format(220)}")
            os.kill(lab.processes("node2", "cairn")[0], 9)
            output = lab.finish(process, None)
            assert process.returncode not in (0, 1) and "verified" not in output, output
            output = lab.run(f"{launcher},node2 cairn check {WHEELS.format(220)} --mpi --resume run.ckpt")
            assert "no error in 10,648,000 states" in output, output


def check_an_interrupted_search_does_not_succeed(t):
    for library, launcher in LIBRARIES.items():
        with hosts(t, 2, library) as lab:
            for name in "USR1", "INT", "TERM":
                process = lab.start_saving(f"{launcher} cairn check {ENDLESS}")
                subprocess.run(["kill", "-" + name, str(lab.processes("node1", launcher.split()[0])[0])], check=True)
                lab.finish(process, [3] if name == "USR1" or library == "mpich" else [1])


def check_slurm_gives_cores_and_memory(t):
    with hosts(t, 3, "mpich") as lab:
        lab.start_slurm()
        answer = json.loads(lab.run("srun -c1 --mem=100M cairn check ranks-nine-valves.pml --json - 2>&-"))
        assert answer["cpu"]["cores"] == 1 and answer["memory"]["budget"] <= 100 << 20, answer
        check = f"cairn check {WHEELS.format(20)} --mpi --json -"
        answer = json.loads(lab.run(f"srun --mpi=pmi2 -N2 --ntasks-per-node=2 --mem=400M {check} 2>&-"))
        assert answer["parallel"]["ranks"] == 4 and answer["memory"]["budget"] <= 200 << 20, answer
        assert lab.run(f"srun -N2 {check}", [2]).count("error: the 2 processes cannot reach each other") == 1
        assert "add --mpi" in lab.run(f"srun -N2 cairn check {WHEELS.format(20)}")


def check_slurm_requeues_the_guides_job(t):
    with hosts(t, 3) as lab:
        lab.start_slurm()
        assert "--mpi=pmix" in lab.run(f"srun -N2 cairn check {WHEELS.format(20)} --mpi", [1])
        (lab.shared / "check.sh").write_text(block("#!/bin/sh"))
        # The search must outlast both waits below by far, even on a fast machine. A byte allows too few teeth for that.
        wheels = (INPUTS / "ranks-three-wheels.pml").read_text()
        (lab.shared / "large.pml").write_text(wheels.replace("byte", "short"))
        model = "large.pml -D TEETH=400 --plan none"
        job = lab.run(block("sbatch").replace("MODEL", model)).split()[-1]
        log = lab.shared / f"slurm-{job}.out"
        for preemptions in 1, 2:
            await_true(lambda: lab.processes("node1", "cairn"), "the job to start")
            time.sleep(2)
            lab.run("srun -p high -N3 --exclusive true")
            assert log.read_text().count("this command resumes") == preemptions, log.read_text()
            # Slurm would wait for two minutes. It kills a job that restarts in the second in which it was pre-empted.
            lab.run(f"scontrol update job={job} StartTime=now+2seconds", None)
        await_true(lambda: "verified" in log.read_text(), "the verdict")
        alone = lab.run(f"cairn check {model} --quiet")
        assert "64,000,000" in alone and alone in log.read_text(), log.read_text()


if __name__ == "__main__":
    sys.exit(main(globals()))
