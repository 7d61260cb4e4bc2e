"""Single runs of `cairn check` by way of `cairn bench`, and the figures of the papers.

Many runs depend on earlier results, so each is a suite of one row. `cairn bench` keeps its result in the folder, and
returns that at once if it is asked again with the same program and model.
"""
import hashlib
import json
import os
import shlex
import subprocess
import sys
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from threading import Lock
from typing import NamedTuple, TypeVar

import public

ROOT = Path(__file__).resolve().parents[2]
SIZES = ("smallest", "default", "full")
MOST_SECONDS = 3600  # of one run; this only ends a hang
T = TypeVar("T")
U = TypeVar("U")


class RunFailed(Exception):
    """A run crashed, was refused or was interrupted."""


class Model(NamedTuple):
    name: str  # with a * if it is not the model of the paper
    path: Path
    options: str = ""


class Result(NamedTuple):
    """What a run has measured. A count that does not apply to it is 0."""
    verdict: str
    guarantee: str
    limit: str
    stored: int
    peak: int
    tree: int
    persistent: int
    visited: int
    events: int
    refired: int
    depth: int
    store_bytes: int
    open_bytes: int
    seconds: float

    @property
    def is_exact(self) -> bool:
        return self.guarantee == "exact"


FORMULAS = ("verdict guarantee limit states.stored states.peak_stored states.peak_tree states.persistent "
            "states.visited events refired depth memory.store memory.open seconds.search").split()


def figures(name: str) -> list[dict[str, str]]:
    """The rows of a table of a paper."""
    return public.rows_of(Path(__file__).with_name("figures") / f"{name}.tsv")


def own(name: str, file: str, options: str = "") -> Model:
    return Model(name + " *", ROOT / "models" / file, options)


def published(name: str, file: str) -> Model:
    public.require(f"models/{file}")
    return Model(name, public.SHARED / "models" / file)


@dataclass
class Bench:
    cairn: str
    folder: Path
    size: str
    is_stopping: bool = field(default=False, init=False)
    locks: dict[Path, Lock] = field(default_factory=dict, init=False)  # two jobs may ask for the same run

    def pick(self, smallest: T, default: T, full: T | None = None) -> T:
        """The value for this size. `full` is the default's unless it is given."""
        return (smallest, default, default if full is None else full)[SIZES.index(self.size)]

    def if_full(self, *items: T) -> list[T]:
        return list(items) if self.size == "full" else []

    def generate(self, name: str, script: str, family: str, size: int) -> Model:
        """A model that a script in models/ prints."""
        path = self.folder / f"{family}-{size}.{'pnml' if script == 'nets.py' else 'dve'}"
        path.write_bytes(subprocess.check_output([sys.executable, ROOT / "models" / script, family, str(size)]))
        return Model(name, path)

    def run(self, model: Model, options: str = "", is_timed: bool = False) -> Result:
        """Checks safety. The optimising compiler serves long runs, and those whose times are compared."""
        if self.is_stopping:
            raise RunFailed("interrupted")
        compiler = "cc" if self.pick(False, is_timed, True) or model.path.suffix == ".c" else "tcc"
        options = f"--property safety --compiler {compiler} {model.options} {options}"
        suite = self.folder / (hashlib.sha256(f"{model.path} {options}".encode()).hexdigest()[:16] + ".tsv")
        lines = [["set", "seconds", str(MOST_SECONDS)], ["model", "model", os.path.relpath(model.path, self.folder)],
                 ["run", "run", options], ["table", "run", "rows=run", *(f"show={f}:={f}" for f in FORMULAS)]]
        results = suite.with_suffix(".jsonl")
        with self.locks.setdefault(suite, Lock()):
            suite.write_text("".join("\t".join(line) + "\n" for line in lines), encoding="utf-8")
            done = subprocess.run([self.cairn, "bench", suite, "--results", results, "--repeat", "1", "--table",
                                   "json"], capture_output=True, text=True, check=False)
            row = json.loads(done.stdout)[0]["rows"][0] if done.returncode == 0 else None
            if row is None or "interrupted" in (row["limit"] or ""):
                results.unlink(missing_ok=True)  # so that the next command tries again
                raise RunFailed(f"cairn check {shlex.quote(str(model.path))} {options}\n"
                                + (row["limit"] if row else done.stderr.strip()))
        return Result(row["verdict"], row["guarantee"], row["limit"] or "", *(row[f] or 0 for f in FORMULAS[3:]))

    def map(self, job: Callable[[T], U], items: Iterable[T]) -> dict[T, U]:
        """The result for each item, computed on all cores."""
        with ThreadPoolExecutor(os.cpu_count()) as pool:
            futures = {item: pool.submit(job, item) for item in items}
            try:
                return {item: future.result() for item, future in futures.items()}
            except BaseException:
                self.is_stopping = True
                raise

    def grid(self, models: Iterable[Model], ways: dict[T, str],
             is_timed: bool = False) -> dict[tuple[Model, T], Result]:
        """Runs each model with the options of each way."""
        return self.map(lambda key: self.run(key[0], ways[key[1]], is_timed),
                        [(model, way) for model in models for way in ways])
