"""Shared by generate.py and run.py: a scratch folder with the models, and the stable parts of a result."""

import contextlib
import json
import lzma
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import zlib
from pathlib import Path

HERE = Path(__file__).resolve().parent

sys.path.append(str(HERE.parent / "cli"))
from harness import confined  # noqa: E402
from mpirun import MPIRUN  # noqa: E402


class Workspace:
    def __init__(self, cairn, folder):
        self.cairn, self.folder = Path(cairn).resolve(), folder
        self.variables = {}

    def execute(self, *command):
        environment = dict(os.environ, XDG_CACHE_HOME=str(self.folder / "cache"), CAIRN_CPUS="1")
        environment.update(confined(self.folder / "cache"), **self.variables)
        return subprocess.run(command, cwd=self.folder, env=environment, stdin=subprocess.DEVNULL,
                              capture_output=True, text=True, timeout=120)

    def run(self, arguments):
        words = shlex.split(arguments)
        launcher = [*MPIRUN, "--mca", "btl", "self,vader", "-np", "2"] if "--mpi" in words else []
        return self.execute(*launcher, self.cairn, *words)

    def json(self, arguments):
        done = self.run(arguments + " --json -")
        assert done.returncode != 2, f"cairn {arguments}: {done.stderr}"
        return json.loads(done.stdout)

    def compile(self, golden, *arguments):
        """Runs the C compiler with the headers of a release."""
        done = self.execute(*shlex.split(os.environ.get("CC", "cc")), "-I", golden / "include", *arguments)
        assert done.returncode == 0, done.stderr

    def client(self, golden, name, arguments, library):
        """Exit status and counterexample steps of one of a release's example programs."""
        self.compile(golden, golden / f"{name}.c", library, f"-Wl,-rpath,{library.parent}", "-pthread", "-o", name)
        done = self.execute(self.folder / name, *arguments)
        lines = done.stdout.splitlines()
        return [done.returncode] + [line.split(":")[0] if line.startswith(("verified", "violated")) else line
                                    for line in lines]


@contextlib.contextmanager
def workspace(cairn):
    with tempfile.TemporaryDirectory() as folder:
        shutil.copytree(HERE / "models", folder, dirs_exist_ok=True)
        yield Workspace(cairn, Path(folder))


def releases():
    """The version of each folder of golden/ that holds a release, the oldest first."""
    rows = [line.split() for line in (HERE / "releases.txt").read_text().splitlines() if not line.startswith("#")]
    return {folder: tuple(map(int, version.split("."))) for folder, version in rows}


def all_cases(every=1):
    for path in sorted(HERE.glob("golden/*/manifest.json")):
        for kind, entries in json.loads(path.read_text()).items():
            for name, case in list(entries.items())[::every]:
                yield path.parent, kind, name, case


def is_sampled(golden, name, every):
    """Leaves out only cases of releases before the latest. Of any `every` successive ones, one runs each name."""
    earlier = list(releases())[:-1]
    return golden.name not in earlier or (zlib.crc32(name.encode()) + earlier.index(golden.name)) % every == 0


def one_engine(arguments):
    """With several threads or ranks the plan's engines race, and the counts are the winner's."""
    return " --engine explicit" * ("--plan auto" in arguments and bool(re.search("--threads [2-9]|--mpi", arguments)))


def stored(path):
    """The contents of a golden file, which may be compressed."""
    return path.read_bytes() if path.exists() else lzma.decompress(Path(f"{path}.xz").read_bytes())


def summary(answer):
    """The verdict of a check, and the size of its last search: that of the claim, if there is one."""
    claims = [claim for claim in answer.get("claims") or [] if claim["name"] is not None]
    states = claims[-1]["stored"] if claims else answer["states"]["stored"]
    return {"verdict": answer["verdict"], "error": (answer["error"] or {}).get("kind"), "states": states,
            "events": (claims[-1] if claims else answer)["events"]}


def claims(answer):
    """The verdict and size of each search for a claim."""
    return [[claim["verdict"], claim["stored"]] for claim in answer.get("claims") or [] if claim["name"] is not None]


def keys(value, path=""):
    """Every key path in a JSON value, and for values other than null also "path:type"."""
    found = {path}
    if isinstance(value, dict):
        return found.union(*(keys(item, f"{path}.{key}") for key, item in value.items()))
    if isinstance(value, list):
        return found.union(*(keys(item, path + "[]") for item in value))
    if value is not None:
        found.add(f"{path}:{ {bool: 'boolean', str: 'string'}.get(type(value), 'number')}")
    return found
