#!/usr/bin/env python3
"""lint.py - formatting and the static checkers, over all C files of the project.

    lint.py format|tidy|tidy-all|cppcheck|cppcheck-all [SOURCE_ROOT [BUILD_FOLDER]]

The folders are . and SOURCE_ROOT/build where not given.
Exit 77 (skipped, in Meson's words) where the tool is not installed. clang-tidy is
slow, so a file found clean is remembered in the user's cache folder by the hash of everything
that its result depends on: the tool, its command, and the files that it includes.

`tidy` and `cppcheck` check the files affected by changes since the commit in .ci/tidy-base, and all files
if Git does not know that commit or the configuration changed. The slow analyzer runs only on
the .c files that have changed themselves. With `-all`, everything runs on all files.
"""

import hashlib
import json
import os
import re
import shutil
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from changes import changed_lines, git

FORMAT = "clang-format-22"
TIDY = "clang-tidy-22"
JOBS = os.cpu_count() or 1
# The analyzer chases pointers through a large heap, which is faster in huge pages.
HUGE_PAGES = {"GLIBC_TUNABLES": "glibc.malloc.hugetlb=1"}
PROGRESS = 100  # files between two lines that say how far clang-tidy is


def c_files(root, kinds=(".c", ".h")):
    return sorted(path for folder in ("src", "include", "tests", "bench") for path in (root / folder).rglob("*")
                  if path.suffix in kinds)


def check_format(root, _build):
    command = [FORMAT, "--dry-run", "--Werror"] + [str(path) for path in c_files(root)]
    return subprocess.run(command, cwd=root).returncode


# What others do better: the analyzer of clang-tidy follows pointers to what is not
# yet written, and -Wformat knows the types after an argument. And a string's NUL
# is a limit, which arrayIndexThenCheck does not see.
CPPCHECK_LEAVES = ["arrayIndexThenCheck", "missingIncludeSystem", "uninitvar", "ctuuninitvar",
                   "invalidPrintfArgType_uint", "invalidPrintfArgType_sint"]


def check_cppcheck(root, build, everything=False):
    files = sorted((root / "src").rglob("*.c"))
    files = files if everything else affected(root, files, Included(root))[0]
    print(f"cppcheck: {len(files)} files to check", flush=True)
    cache = build / "cppcheck"
    cache.mkdir(exist_ok=True)
    command = ["cppcheck", "--quiet", "--std=c11", "--language=c", "--inline-suppr", "--error-exitcode=1",
               "--enable=warning,performance,portability", f"--cppcheck-build-dir={cache}",
               f"-j{JOBS}", "-D_GNU_SOURCE", "-Dthread_local=_Thread_local", "-I", "src"]
    command += [f"--suppress={name}" for name in CPPCHECK_LEAVES] + [str(file.relative_to(root)) for file in files]
    return subprocess.run(command, cwd=root).returncode if files else 0


INCLUDE = re.compile(rb'^[ \t]*#[ \t]*include[ \t]*"([^"]+)"', re.MULTILINE)


class Included:
    """Which files of the project a file includes, directly or not; those that the build makes stand for all headers."""

    def __init__(self, root):
        self.root, self.texts, self.direct = root, {}, {}
        self.headers = c_files(root, (".h", ".def"))

    def text(self, path):
        if path not in self.texts:
            self.texts[path] = path.read_bytes()
        return self.texts[path]

    def found(self, path):
        """The files that it includes itself."""
        if path not in self.direct:
            self.direct[path] = []
            for name in INCLUDE.findall(self.text(path)):
                there = [folder / name.decode() for folder in (path.parent, self.root / "src", self.root / "include", self.root)]
                there = [one.resolve() for one in there if one.is_file()]
                self.direct[path] += there[:1] or self.headers
        return self.direct[path]

    def all(self, path):
        seen, left = {path}, [path]
        while left:
            new = [one for one in self.found(left.pop()) if one not in seen]
            seen.update(new)
            left += new
        return sorted(seen)


def clean_marks():
    """Where it is remembered what was found clean: for all folders of this user, as a compiler's cache is."""
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "cairn-tidy"
    cache.mkdir(parents=True, exist_ok=True)
    return cache


def flags_may_differ(root: Path, base: str) -> bool:
    """Whether the top meson.build differs from that of the commit in more than comments and the project's version."""
    try:
        texts = git(root, "show", f"{base}:./meson.build"), (root / "meson.build").read_text()
    except subprocess.CalledProcessError:
        return True
    old, new = ([line for line in text.splitlines() if not re.fullmatch(r"\s*(#.*|version: '[\w.-]+',)?", line)]
                for text in texts)
    return old != new


def affected(root, files, included):
    """The files whose result may differ from that at the last commit known to be clean, and those to analyze."""
    base = (root / ".ci" / "tidy-base").read_text().strip()
    changed = changed_lines(root, base)
    if changed is None:
        print(f"clang-tidy: commit {base} is unknown; checking everything")
        return files, files
    if root / ".clang-tidy" not in changed and not flags_may_differ(root, base):
        files = [file for file in files if any(path in changed for path in included.all(file))]
    return files, [file for file in files if file in changed]


def tidy_scope(root, compiled, included):
    """The files to check, each with the line ranges to report on; no ranges means all lines."""
    scope = {file: [] for file in compiled if root / "src" in file.parents}
    if not scope:
        sys.exit(f"the build folder compiles no file of {root / 'src'}")
    # Outside src/, clang-tidy reports only on lines that are newer than this release.
    exempt = (root / ".ci/tidy-exempt").read_text().strip()
    new = changed_lines(root, exempt)
    if new is None:
        print(f"clang-tidy: commit {exempt} is unknown (a shallow clone?); skipping the files outside src/")
        return scope
    for file in c_files(root, (".c",)) + sorted((root / "examples").rglob("*.c")):
        own = [path for path in included.all(file) if path.relative_to(root).parts[0] not in ("src", "include")]
        lines = [{"name": path.name, "lines": new[path]} for path in own if new.get(path)]
        if lines and file in own:
            scope[file] = lines
    return scope


def only_old_lines(output, scope):
    """clang-tidy also reports a finding in an exempt line if one of its notes is in a newer line."""
    findings = re.findall(r"^(\S+):(\d+):\d+: error: .*\[(.*)\]$", output, re.MULTILINE)
    return bool(scope and findings) and not any(
        check.startswith("clang-diagnostic-error") or "src" in Path(name).parts[-4:] or
        any(Path(name).name == part["name"] and low <= int(line) <= high
            for part in scope for low, high in part["lines"])
        for name, line, check in findings)


def check_tidy(root, build, everything=False):
    root, build = root.resolve(), build.resolve()
    shared = hashlib.sha256((root / ".clang-tidy").read_bytes())
    shared.update(subprocess.run([TIDY, "--version"], capture_output=True).stdout)
    clean = clean_marks()
    commands = json.loads((build / "compile_commands.json").read_text())
    compiled = {(Path(c["directory"]) / c["file"]).resolve(): c["command"] for c in commands}
    included = Included(root)
    scope = tidy_scope(root, compiled, included)
    files, analyzed = (sorted(scope), scope) if everything else affected(root, sorted(scope), included)

    def check(file):
        checks = [] if file in analyzed else ["--checks=-clang-analyzer-*"]
        key = shared.copy()
        key.update((compiled.get(file, "").replace(str(root), "") + json.dumps([scope[file], checks])).encode())
        for path in included.all(file):
            key.update(str(path.relative_to(root)).encode() + b"\0" + included.text(path) + b"\0")
        mark = clean / key.hexdigest()
        if mark.exists():
            return True
        only = ["--line-filter=" + json.dumps(scope[file])] if scope[file] else []
        flags = [] if file in compiled else ["--", "-std=gnu23", "-D_GNU_SOURCE", "-Iinclude", "-Isrc"]
        run = subprocess.run([TIDY, "-p", str(build), "--quiet", "--warnings-as-errors=*",
                              "--extra-arg=-Wno-unknown-warning-option", "--extra-arg=-Wno-enum-float-conversion",
                              "--header-filter=(src|tests|bench)/",
                              *checks, *only, str(file), *flags],
                             cwd=root, env={**HUGE_PAGES, **os.environ}, capture_output=True, text=True)
        if run.returncode == 0 or only_old_lines(run.stdout, scope[file]):
            mark.touch()
            return True
        print(run.stdout + ("" if run.stdout else run.stderr), end="", flush=True)
        return False

    print(f"clang-tidy: {len(files)} of {len(scope)} files to check, {len(analyzed)} with the analyzer", flush=True)
    failed = []
    with ThreadPoolExecutor(JOBS) as pool:
        for done, (file, is_clean) in enumerate(zip(files, pool.map(check, files)), 1):
            if not is_clean:
                failed.append(file)
            if done % PROGRESS == 0:
                print(f"clang-tidy: {done} files checked, {len(failed)} with findings", flush=True)
    for file in failed:
        print(f"failed: {file.relative_to(root)}")
    print(f"{len(files) - len(failed)} passed, {len(failed)} failed")
    return 1 if failed else 0


CHECKS = {"format": (FORMAT, check_format), "tidy": (TIDY, check_tidy),
          "tidy-all": (TIDY, lambda root, build: check_tidy(root, build, everything=True)),
          "cppcheck": ("cppcheck", check_cppcheck),
          "cppcheck-all": ("cppcheck", lambda root, build: check_cppcheck(root, build, everything=True))}


def main():
    if not 2 <= len(sys.argv) <= 4 or sys.argv[1] not in CHECKS:
        print(__doc__)
        return 2
    tool, check = CHECKS[sys.argv[1]]
    if shutil.which(tool) is None:
        print(f"{tool} is not installed (scripts/setup installs it)")
        return 77
    root = Path(sys.argv[2] if len(sys.argv) > 2 else ".").resolve()
    return check(root, Path(sys.argv[3]).resolve() if len(sys.argv) > 3 else root / "build")


if __name__ == "__main__":
    sys.exit(main())
