#!/usr/bin/env python3
"""Runs every test that has not yet passed with the current files. See tests/README.md.

The exit status is 1 if a test has failed, and 3 if one is still to do or has a skip that tests/skips.txt does not list.
"""

import argparse
import contextlib
import dataclasses
import fcntl
import json
import math
import os
import re
import signal
import subprocess
import sys
import time
import zlib
from pathlib import Path
from typing import Any

import check
from fingerprints import Dependencies, change_times, combine, of_file, of_folder

ROOT = Path(__file__).resolve().parents[1]
FOLDER = ROOT / "build/check-all"
MAKE = ["make", "--no-print-directory"]
# By build folder: the target that configures it, and its suites. A test that is in several runs once.
BUILDS = {"build": ("configure", ["quick", "lint", "full", "long"]),
          "build-sanitize": ("configure-sanitize", ["sanitize", "unit", "quick"])}
STATES = PASSED, SKIPPED, TO_DO, FAILED = "passed", "skipped", "to do", "failed"
TARGET_SECONDS = 3 * 3600  # only ends a target that hangs; Meson limits its own tests
GRACE_SECONDS = 10  # for each signal that ends a test


@dataclasses.dataclass
class Test:
    name: str
    command: list[str]
    build: str = ""  # empty for a target of the Makefile, which builds what it needs and runs alone
    definition: dict[str, Any] = dataclasses.field(default_factory=dict)  # Meson's
    fingerprint: str = ""
    state: str = TO_DO
    remarks: list[str] = dataclasses.field(default_factory=list)

    def file(self, suffix: str) -> Path:
        return FOLDER / (re.sub(r"[^\w-]+", "_", self.name) + suffix)

    def is_in(self, *suites: str) -> bool:
        return any(suite.rpartition(":")[2] in suites for suite in self.definition.get("suite", []))


def meson_tests(build: str) -> list[Test]:
    target, suites = BUILDS[build]
    # Ninja lets Meson read a changed suite.txt.
    for command in [*MAKE, target], ["ninja", "-C", build, "build.ninja"]:
        if subprocess.run(command).returncode != 0:
            return [Test(build, [], state=FAILED, remarks=["it cannot be configured"])]
    defined = json.loads(subprocess.check_output(["meson", "introspect", "--tests", build]))
    tests: dict[str, Test] = {}
    for suite in suites:
        for definition in defined:
            test = Test(f"{build} {suite}: {definition['name']}", [], build, definition)
            test.command = ["meson", "test", "-C", build, "--no-rebuild", "--print-errorlogs", "--suite", suite,
                            "--logbase", test.file("").name, definition["name"]]
            if test.is_in(suite) and (build == "build" or not test.is_in("structure")):
                environment = {name: value for name, value in definition["env"].items() if name != "MALLOC_PERTURB_"}
                tests.setdefault(json.dumps([definition["name"], definition["cmd"], environment]), test)
    return list(tests.values())


class Record:
    """Each pass is a file with the fingerprint of the test, so even SIGKILL loses only the tests that are running."""

    def __init__(self) -> None:
        self.times = change_times(ROOT)
        self.tree = {name: of_file(ROOT / name) for name in self.times}
        self.dependencies = Dependencies(ROOT, self.tree)
        self.models = of_folder(check.public_models())
        self.settings = [f"{name}={value}" for name, value in sorted(os.environ.items())
                         if name.startswith(("CAIRN_", "FUZZ_")) or name in ("CC", "CFLAGS")]
        self.builds = {build: combine(path.read_text() for part in ("buildoptions", "compilers", "dependencies")
                                      for path in Path(build).glob(f"meson-info/intro-{part}.json"))
                       for build in BUILDS}

    def fingerprint(self, test: Test, tree: dict[str, str]) -> str:
        reads_all = not test.build or test.is_in("lint", "structure")
        names = list(tree) if reads_all else self.dependencies.of_command(test.definition["cmd"], tree)
        # Some checks of platforms clone the last commit.
        commit = subprocess.getoutput("git rev-parse HEAD^{tree}") if test.name.startswith("make platform-") else ""
        return combine([json.dumps([test.definition.get("cmd"), test.definition.get("env")]), *self.settings, commit,
                        self.builds[test.build or "build"], self.models if reads_all or test.is_in("shared") else "",
                        *(f"{name} {tree[name]}" for name in names)])

    def recall(self, test: Test) -> None:
        test.fingerprint = self.fingerprint(test, self.tree)
        if test.file(".passed").exists() and test.file(".passed").read_text() == test.fingerprint:
            test.state = PASSED

    def keep(self, test: Test) -> None:
        tree = {name: self.tree[name] if changed == self.times.get(name) else "changed"
                for name, changed in change_times(ROOT).items()}
        if self.fingerprint(test, tree) == test.fingerprint:
            test.file(".passed").write_text(test.fingerprint)
        else:
            test.state, test.remarks = TO_DO, ["its files have changed meanwhile"]


def meson_log(test: Test) -> Path:
    return Path(test.build, "meson-logs", test.file(".json").name)


def judge(test: Test, status: int) -> None:
    output = test.file(".log").read_text(errors="replace")
    entry = {"name": test.name, "result": "FAIL" if status or test.build else "OK", "stdout": output}
    lines = meson_log(test).read_text().splitlines() if test.build and meson_log(test).exists() else []
    if len(lines) == 1:
        entry = json.loads(lines[0])
    elif not test.build and check.has_only_skipped(output):
        entry["result"] = "SKIP"
    if check.has_failed(entry):
        test.state, test.remarks = FAILED, [f"see {test.file('.log').relative_to(ROOT)}"]
    else:
        test.remarks = check.skips(entry)
        test.state = SKIPPED if test.remarks else PASSED


class Job:
    def __init__(self, test: Test) -> None:
        self.test, self.began = test, time.monotonic()
        meson_log(test).unlink(missing_ok=True)
        with test.file(".log").open("w") as log:
            self.process = subprocess.Popen(test.command, stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                                            start_new_session=True)

    def end(self) -> None:
        """SIGINT comes first, since it lets a script stop the servers that it has started."""
        for number in signal.SIGINT, signal.SIGTERM, signal.SIGKILL:
            with contextlib.suppress(ProcessLookupError, subprocess.TimeoutExpired):
                os.killpg(self.process.pid, number)
                self.process.wait(GRACE_SECONDS)


class Runner:
    def __init__(self, record: Record, deadline: float) -> None:
        self.record, self.deadline = record, deadline
        self.jobs: list[Job] = []
        self.builds: dict[str, Test] = {}

    def finish(self, job: Job) -> None:
        test = job.test
        self.jobs.remove(job)
        judge(test, job.process.returncode)
        if test.state == PASSED and test.fingerprint:
            self.record.keep(test)
        print(f"{test.name}: {test.state} ({time.monotonic() - job.began:.0f} s)", flush=True)

    def wait(self, most: int) -> bool:
        """Until at most so many tests are running. False if the time is up first."""
        while time.monotonic() < self.deadline:
            for job in list(self.jobs):
                if time.monotonic() > job.began + TARGET_SECONDS:
                    job.end()
                if job.process.poll() is not None:
                    self.finish(job)
            if len(self.jobs) <= most:
                return True
            time.sleep(0.05)
        return False

    def run_alone(self, test: Test) -> None:
        if self.wait(0):
            self.jobs.append(Job(test))
            self.wait(0)

    def start(self, test: Test) -> None:
        if not test.build:
            return self.run_alone(test)
        if test.build not in self.builds:
            self.builds[test.build] = Test(f"compiling {test.build}", ["ninja", "-C", test.build, "all",
                                                                       "meson-test-prereq"])
            self.run_alone(self.builds[test.build])
        if self.builds[test.build].state == FAILED:
            test.state, test.remarks = FAILED, self.builds[test.build].remarks
        elif self.wait((os.cpu_count() or 1) - 1):
            self.jobs.append(Job(test))

    def stop(self, *_: object) -> None:
        self.deadline = 0

    def run(self, tests: list[Test]) -> None:
        """Those that were tried longest ago come first, so that none takes the time of every call."""
        for number in signal.SIGINT, signal.SIGTERM, signal.SIGHUP:
            if number != signal.SIGHUP or signal.getsignal(number) != signal.SIG_IGN:  # as under nohup
                signal.signal(number, self.stop)
        try:
            for test in sorted(tests, key=lambda t: t.file(".log").stat().st_mtime if t.file(".log").exists() else 0):
                self.start(test)
            self.wait(0)
        finally:
            for job in self.jobs:
                job.end()


def report(tests: list[Test]) -> int:
    groups = {state: [test for test in tests if test.state == state] for state in STATES}
    print("== summary")
    for state, group in groups.items():
        for test in group:
            print("\n    ".join([f"{state}: {test.name}", *test.remarks]))
    print(", ".join(f"{len(groups[state])} {state}" for state in (PASSED, FAILED, SKIPPED, TO_DO)))
    are_listed = all(any(re.fullmatch(pattern, line) for pattern in check.listed_skips())
                     for test in groups[SKIPPED] for line in test.remarks)
    return 1 if groups[FAILED] else 3 if groups[TO_DO] or not are_listed or not groups[PASSED] else 0


def shard(text: str) -> tuple[int, int]:
    found = re.fullmatch(r"(\d+)/(\d+)", text)
    if not found or not 1 <= int(found[1]) <= int(found[2]):
        raise argparse.ArgumentTypeError(f"'{text}' is no shard: write K/N, with K from 1 to N")
    return int(found[1]), int(found[2])


def duration(text: str) -> float:
    found = re.fullmatch(r"(\d+(?:\.\d+)?)([smh]?)", text)
    if not found:
        raise argparse.ArgumentTypeError(f"'{text}' is no time: write seconds, or a number with m or h")
    return float(found[1]) * {"m": 60, "h": 3600}.get(found[2], 1)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--time", type=duration, default=math.inf, help="such as 90m; 0 only prints the list")
    parser.add_argument("--shard", type=shard, default=(1, 1), metavar="K/N")
    parser.add_argument("--only", default="", metavar="TEXT", help="a part of the tests' names")
    parser.add_argument("targets", nargs="*", help="of the Makefile, to run beside Meson's tests")
    args = parser.parse_args()
    deadline, (k, n) = time.monotonic() + args.time, args.shard
    os.chdir(ROOT)
    FOLDER.mkdir(parents=True, exist_ok=True)
    with (FOLDER / "lock").open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            parser.exit(2, "check-all is already running in this checkout\n")
        tests = [test for build in BUILDS for test in meson_tests(build)]
        tests += [Test(f"make {target}", [*MAKE, target]) for target in args.targets]
        assert len({test.file("") for test in tests}) == len(tests), "two tests of one part have the same name"
        tests = [test for test in tests
                 if test.state == FAILED or zlib.crc32(test.name.encode()) % n == k - 1 and args.only in test.name]
        record = Record()
        for test in tests:
            record.recall(test)
        Runner(record, deadline).run([test for test in tests if test.state == TO_DO])
    return report(tests)


if __name__ == "__main__":
    sys.exit(main())
