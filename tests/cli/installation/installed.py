"""What a user without privileges does with an installation. fresh_clone.py runs this on a prefix and on the package.

The user has only the installed files: the tutorial and the models are the copies in share/doc/cairn. If the tests run
as root, the commands run as "nobody".
"""

import os
import re
import shutil
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "docs"))
from run import blocks, is_alike, lines_of  # noqa: E402
from terminal import is_terminal_block, restore_omitted, shown_by  # noqa: E402

NOBODY = 65534
# The arguments of `cairn check`, the exit status and a part of the output.
LANGUAGES = [
    ("mutex.pml", 0, "verified"),
    ("peterson.dve", 0, "verified: no error in 20 states"),
    ("philosophers.pnml", 0, "verified"),
    ("frogs.c", 1, "violated: invalid end state"),
    ("stack.c", 1, "violated: assertion"),
    ("bounded-stack.pml --allow-c", 0, "verified: no error in 423 states"),
]
Expect = Callable[[str, object, str], None]


class User:
    """A user with an empty home, who has copied the example models into it."""

    def __init__(self, name: str, program: Path, models: Path, home: Path, expect: Expect) -> None:
        self.name, self.program, self.home, self.report = name, program, home, expect
        home.mkdir()
        home.chmod(0o777)
        self.expect(f"cp -r '{models}' models", 0, "")

    def settings(self, path: str | None = None) -> dict[str, Any]:
        """The arguments that make a process the user's."""
        environment = {"PATH": path or f"{self.program.parent}:{os.defpath}", "HOME": str(self.home)}
        who = NOBODY if os.geteuid() == 0 else None
        return {"cwd": self.home, "env": environment, "user": who, "group": who,
                "extra_groups": None if who is None else []}

    def shell(self, line: str, path: str | None = None) -> tuple[int, str]:
        done = subprocess.run(["/bin/sh", "-c", line], stdin=subprocess.DEVNULL, text=True, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, timeout=600, **self.settings(path))
        return done.returncode, done.stdout

    def expect(self, line: str, status: int, part: str, path: str | None = None) -> None:
        ended, shown = self.shell(line, path)
        where = "" if path is None else f", with PATH={path}"
        self.report(f"{self.name}: {line}{where}", ended == status and part in shown, shown)


def follow_tutorial(user: User, page: Path) -> None:
    """Every command works, and those after "$" print what the page shows."""
    commands = 0
    for number, lines in blocks(page.read_text()):
        begins = r"\$ " if lines and lines[0].startswith("$ ") else "cairn "
        for part in re.split(f"(?m)^(?={begins})", "\n".join(lines)):
            line, _, printed = part.partition("\n")
            if not line.startswith(("$ ", "cairn ")):
                continue
            commands += 1
            if is_terminal_block(page.read_text(), number):
                status, shown = shown_by(line[2:], **user.settings())
                printed = "\n".join(restore_omitted(lines_of(shown)[:-1], lines_of(printed)[:-1]))
            else:
                status, shown = user.shell(f"exec 2>/dev/null; {line[2:]}" if line.startswith("$ ") else line)
            is_same = all(map(is_alike, lines_of(shown), lines_of(printed)))
            holds = status in (0, 1) and (not line.startswith("$ ") or is_same)
            user.report(f"{user.name}: the tutorial's {line}", holds, shown)
    user.report(f"{user.name}: the tutorial has commands", commands >= 10, str(commands))


def check_languages(user: User) -> None:
    """With the system's compiler, and with nothing on the PATH."""
    for path in (None, str(user.home)):
        for arguments, status, part in LANGUAGES:
            user.expect(f"'{user.program}' check models/{arguments}", status, part, path)


def use_threads(user: User) -> None:
    """Without an order, the automatic plan would finish the Promela model before it starts a thread."""
    for model in ("lock.pml -D FIXED --order bfs", "peterson.dve", "philosophers.pnml"):
        user.expect(f"cairn check models/{model} --threads 2", 0, "threads     2")


def use_spin_link(user: User, prefix: Path) -> None:
    """Only the private folder is added to the PATH, so pan must find the program by itself."""
    folder = prefix / "lib" / "cairn" / "bin"
    path = f"{folder}:{os.defpath}"
    user.expect("command -v spin", 0, str(folder), path)
    user.expect("spin -a models/lock.pml && cc -o pan pan.c && ./pan", 0, "errors: 1", path)
    user.expect("grep -c 'Written by cairn' pan.c", 0, "1", path)
    user.expect("spin -t -p models/lock.pml", 0, "assertion violated", path)
    user.expect("spin -DFIXED -a models/lock.pml && cc -o pan pan.c && ./pan", 0, "errors: 0", path)


def use_library(user: User, prefix: Path) -> None:
    """pkg-config sees no other package, as on a system without the development files of Cairn's dependencies."""
    flags = (f"$(PKG_CONFIG_LIBDIR='{prefix}/lib/pkgconfig' "
             f"pkg-config --define-variable=prefix='{prefix}' --cflags --libs cairn)")
    user.expect(f"cc '{prefix}/share/doc/cairn/examples/verdict.c' {flags} -o verdict", 0, "")
    _, shown = user.shell(f"LD_LIBRARY_PATH='{prefix}/lib' ./verdict models/lock.pml")
    user.report(f"{user.name}: a program that uses the library", "assert(inside == 1)" in shown, shown)


def use_ranks(user: User, prefix: Path) -> None:
    if (prefix / "lib" / "cairn" / "cairn-mpi.so").exists() and shutil.which("mpirun", path=os.defpath):
        user.expect("mpirun --oversubscribe -np 2 cairn check --mpi models/peterson.dve", 0, "no error in 20 states")
    else:
        print(f"SKIP {user.name}: --mpi, because MPI is not installed")


def use_installation(name: str, prefix: Path, home: Path, expect: Expect) -> None:
    doc = prefix / "share" / "doc" / "cairn"
    user = User(name, prefix / "bin" / "cairn", doc / "models", home, expect)
    follow_tutorial(user, doc / "docs" / "start" / "tutorial.md")
    check_languages(user)
    use_threads(user)
    use_spin_link(user, prefix)
    use_library(user, prefix)
    use_ranks(user, prefix)
