"""What archive.py, conda.py and debian.py share: a user's commands, and those that the manual prints."""

import re
import shutil
import subprocess
import sys
import textwrap
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# A command, a part of its output, and its exit status.
WITHOUT_COMPILER = [
    ("cairn check models/lock.pml", "violated: assertion", 1),
    ("cairn trail models/lock.pml lock.trail", "where inside = 2", 0),
    ("cairn check models/peterson.dve --threads 2", "verified: no error in 20 states", 0),
    ("cairn check models/peterson.dve --engine symbolic", "verified", 0),
    ("cairn test models/mutex.pml models/lossy.pml models/mutex-wrong.dve", "", 0),
]
# These need a C compiler or libxml2.
WITH_COMPILER = [
    ("cairn check models/peterson.dve --compiler cc --json -", '"compiler": "cc"', 0),
    ("cairn check models/frogs.c", "violated: invalid end state", 1),
    ("cairn check models/bounded-stack.pml --allow-c", "verified: no error in 423 states", 0),
    ("cairn check models/philosophers.pnml", "verified", 0),
]


class Steps:
    """Runs commands in a shell, with options for subprocess.run(), and counts the results."""

    def __init__(self, shell, **options):
        self.shell, self.options, self.passed, self.failed = shell, options, 0, 0

    def expect(self, what, holds, shown=""):
        self.passed += bool(holds)
        self.failed += not holds
        print(f"ok {what}" if holds else f"FAILED {what}\n{shown[-4000:]}", flush=True)

    def run(self, command, part="", status=0):
        done = subprocess.run([*self.shell, command], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True,
                              stderr=subprocess.STDOUT, errors="replace", timeout=3600, **self.options)
        self.expect(command, done.returncode == status and part in done.stdout,
                    f"{done.stdout}status {done.returncode}")
        return done.stdout

    def run_all(self, commands):
        for command in commands:
            self.run(*command)

    def require(self, command, part=""):
        """Ends the test if the command fails, since all later ones would."""
        before = self.failed
        shown = self.run(command, part)
        if self.failed > before:
            sys.exit(self.finish())
        return shown

    def finish(self):
        print(f"{self.passed} passed, {self.failed} failed")
        return int(self.failed > 0)


def skip(reason):
    print(f"SKIP {reason}")
    sys.exit(77)


def need(program):
    return shutil.which(program) or skip(f"{program} is not installed")


def clone(target, *options):
    """The last commit, without its history."""
    subprocess.run(["git", "clone", "-q", "--depth", "1", *options, ROOT.as_uri(), target], check=True)


def guide(name):
    return next((ROOT / "docs").glob(f"*/{name}")).read_text()


def printed(page, start):
    """The indented lines of a guide that start so."""
    lines = re.findall(rf"(?m)^    ({re.escape(start)}.*)", guide(page))
    assert lines, f"{page} has no line that starts with {start!r}"
    return "\n".join(lines)


def fenced(page, language):
    return re.search(rf"(?s)```{language}\n(.*?)```", guide(page))[1]


def job_commands():
    """The `run` steps of the CI guide's job."""
    found = re.findall(r"(?m)^ {6}[ -] run: (?:\|\n((?: {10}.*\n)+)|(.*))", fenced("ci.md", "yaml"))
    return [line or textwrap.dedent(block).strip() for block, line in found]
