#!/usr/bin/env python3
"""The linters find faults planted in a scratch repository, and check all of src/ when its history is unknown."""

import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

TOOLS = Path(__file__).resolve().parents[2] / "tools"
GOOD = "int f(int x) { return x; }\n"
BAD = "int g(int x) { return x == x; }\n"


def write(name, text):
    Path(name).parent.mkdir(exist_ok=True)
    Path(name).write_text(text)


def commit():
    for words in (["add", "."], ["commit", "-qm", "Step", "--allow-empty", "--no-gpg-sign"]):
        subprocess.run(["git", "-c", "user.name=Test", "-c", "user.email=test@example.org", *words], check=True)
    return subprocess.check_output(["git", "rev-parse", "HEAD"], text=True)


def expect(status, text, tool, *words):
    done = subprocess.run([sys.executable, TOOLS / tool, *words], capture_output=True, text=True)
    assert done.returncode == status and text in done.stdout, done


def check_tidy():
    write(".ci/tidy-exempt", commit())
    files = {"src/a.c": '#include "a.h"\n' + GOOD, "src/a.h": "\n", "src/b.c": GOOD, "tests/t.c": GOOD}
    for name, text in files.items():
        write(name, text)
    write(".clang-tidy", "Checks: '-*,misc-redundant-expression,clang-analyzer-core.*'\n")
    write("build/compile_commands.json", json.dumps(
        [{"directory": os.getcwd(), "file": name, "command": f"cc -c {name}"} for name in files if name[-1] == "c"]))
    project = "project('a', 'c',\n  version: '1.0',\n  default_options: ['c_std=c11'])\n"
    write("meson.build", project)
    write(".ci/tidy-base", commit())
    write("meson.build", project.replace("c11", "c17"))
    expect(0, "3 of 3 files", "lint.py", "tidy")
    write("meson.build", "# A comment.\n" + project.replace("1.0", "1.1"))
    expect(0, "0 of 3 files", "lint.py", "tidy")
    expect(0, "3 of 3 files", "lint.py", "tidy-all")
    for name, text in files.items():
        write(name, text + BAD)
        commit()
        commit()
        expect(1, name + ":", "lint.py", "tidy")
        write(name, text)
    write("src/a.h", "\n\n")
    expect(0, "1 of 3 files to check, 0 with the analyzer", "lint.py", "tidy")
    write("src/b.c", "int f(void) { int *p = 0; return *p; }\n")
    expect(1, "NullDereference", "lint.py", "tidy")
    write("src/b.c", GOOD)
    write("tests/unbuilt.c", BAD)
    expect(1, "tests/unbuilt.c:", "lint.py", "tidy")
    expect(1, "\nfailed: tests/unbuilt.c\n", "lint.py", "tidy")
    write(".ci/tidy-base", "1" * 40)
    expect(1, "4 of 4 files", "lint.py", "tidy")
    write(".ci/tidy-exempt", "1" * 40)
    expect(0, "skipping the files outside src/", "lint.py", "tidy")


def check_python():
    write("tools/python-exempt.txt", "tools/old.py\n")
    write("tools/old.py", "import os\n")
    write("tests/new.py", "import os\n")
    expect(1, "F401", "lint_python.py")
    write("tests/new.py", "def f(x):\n    return x\n")
    expect(0, "1 passed", "lint_python.py")
    write("tools/new.py", "def f(x):\n    return x\n")
    expect(1, "no-untyped-def", "lint_python.py")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        for variable in [name for name in os.environ if name.startswith("GIT_")]:
            del os.environ[variable]
        os.environ["XDG_CACHE_HOME"] = folder + "/.cache"
        subprocess.run(["git", "init", "-q"], check=True)
        check_tidy()
        check_python()
    print("2 passed, 0 failed")
