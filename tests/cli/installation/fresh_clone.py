#!/usr/bin/env python3
"""What a newcomer does first, in a fresh clone: no library of the tests is there, and no models beside it.

    fresh_clone.py [--source SOURCE_ROOT]

make try, the commands of README.md, make install to a prefix, running from there (own philosophers that get stuck, a wrong
lock, a trail read from JSON, its page in a browser, completion in three shells, terminals of three widths), to another prefix
below DESTDIR, make uninstall, make deb. The prefix and the package are both used as installed.py describes, while the clone
is out of reach. Benchmarks run on generated models, or say where to get the public ones. It builds the program anew, so it
takes some minutes, and is not among the tests of a build folder: `make walk`.
"""

import argparse
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import installed

# pkg-config as if libcmocka-dev were not installed.
HIDES = '#!/bin/sh\ncase " $* " in *" cmocka "*) exit 1 ;; esac\nexec "{}" "$@"\n'


class Walk:
    def __init__(self, source, folder):
        self.clone, self.folder, self.passed, self.failed = folder / "cairn", folder, 0, 0
        subprocess.run(["git", "clone", "-q", source.resolve().as_uri(), str(self.clone)], check=True)
        folder.chmod(0o755)
        (folder / "bin").mkdir()
        hides = folder / "bin" / "pkg-config"
        hides.write_text(HIDES.format(shutil.which("pkg-config")))
        hides.chmod(0o755)
        self.environment = dict(os.environ, PATH=f"{folder / 'bin'}:{os.environ['PATH']}", PKG_CONFIG=str(hides), HOME=str(folder))
        for name in ("CAIRN_SHARED", "CAIRN_SOURCE", "DESTDIR", "PREFIX"):
            self.environment.pop(name, None)

    def run(self, *words, where=None):
        done = subprocess.run(words, cwd=where or self.clone, env=self.environment, stdin=subprocess.DEVNULL, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=1200)
        return done.returncode, done.stdout

    def expect(self, what, holds, shown=""):
        self.passed += bool(holds)
        self.failed += not holds
        if not holds:
            print(f"FAILED {what}\n{shown[-3000:]}", flush=True)


def files_in(folder):
    return sorted(str(path.relative_to(folder)) for path in folder.rglob("*") if path.is_file() or path.is_symlink())


def use_without_clone(w: Walk, name: str, prefix: Path) -> None:
    away = w.clone.rename(w.folder / "away")
    installed.use_installation(name, prefix, w.folder / f"home-{name}", w.expect)
    away.rename(w.clone)


def use_checkout(w: Walk) -> None:
    """After make try: every language without a compiler, and the targets that want public models."""
    installed.check_languages(installed.User("checkout", w.clone / "build" / "cairn", w.clone / "models", w.folder / "home", w.expect))
    status, shown = w.run("make", "bench")
    w.expect("make bench", status == 0 and "generated ones are used" in shown and "**median**" in shown, shown)
    for target in ("counts", "promela", "nets", "ranks", "bench-stores", "bench-caching", "bench-sweep",
                   "bench-cycles", "bench-promela", "bench-events", "bench-plan", "bench-threads", "papers-full", "figures"):
        status, shown = w.run("make", target)
        w.expect(f"make {target} says where the models are", status != 0 and "make public-models" in shown and "Traceback" not in shown, shown)


def walk(w):
    status, shown = w.run("make", "install", f"PREFIX={w.folder / 'first'}")
    w.expect("make install before anything was built", status == 0, shown)
    w.expect("nothing else is built", not list((w.clone / "build" / "tests").rglob("*.o")))
    status, shown = w.run("make", "try")
    w.expect("make try", status == 0 and "verified: no error in 20 states (exact)" in shown and "violated: assertion" in shown, shown)
    w.expect("make try builds no test program", not list((w.clone / "build" / "tests").rglob("*.o")))
    use_checkout(w)
    use_without_clone(w, "prefix", w.folder / "first")
    (w.folder / "work").mkdir()
    status, shown = w.run(str(w.folder / "first" / "bin" / "cairn"), "check", "--quiet", str(w.clone / "models" / "peterson.dve"), where=w.folder / "work")
    w.expect("the installed program runs", status == 0 and shown.startswith("verified"), shown)
    status, shown = w.run(str(w.folder / "first" / "bin" / "cairn"), "check", "--threads", "2",
                          str(w.clone / "models" / "peterson.dve"), where=w.folder / "work")
    w.expect("it runs on two threads", status == 0 and "20 states (exact)" in shown and "threads     2" in shown, shown)
    status, shown = w.run(sys.executable, "tests/docs/run.py", "--cairn", str(w.clone / "build" / "cairn"), "--source", str(w.clone), "README.md")
    w.expect("what the README says", status == 0, shown)
    for test in ("newcomer", "widths", "trails"):
        status, shown = w.run(sys.executable, "tests/cli/run.py", f"{test}.py", "--cairn", str(w.folder / "first" / "bin" / "cairn"), "--source", str(w.clone))
        w.expect(f"what a newcomer does with the installed program: {test}", status == 0, shown)
        print("".join(f"{line}\n" for line in shown.splitlines() if line.startswith("SKIP")), end="")
    first = files_in(w.folder / "first")
    status, shown = w.run("make", "install", "PREFIX=/opt/my cairn", f"DESTDIR={w.folder / 'root'}")
    w.expect("another prefix, with a space, below DESTDIR", status == 0 and files_in(w.folder / "root" / "opt" / "my cairn") == first, shown)
    for words in (["PREFIX=/opt/my cairn", f"DESTDIR={w.folder / 'root'}"], [f"PREFIX={w.folder / 'first'}"]):
        status, shown = w.run("make", "uninstall", *words)
        w.expect("make uninstall", status == 0, shown)
    w.expect("nothing is left", not files_in(w.folder / "root") and not files_in(w.folder / "first"))
    if shutil.which("dpkg-deb") is None:
        print("SKIP make deb: there is no dpkg-deb")
        return
    status, shown = w.run("make", "deb")
    packages = list((w.clone / "build").glob("cairn_*.deb"))
    w.expect("make deb", status == 0 and len(packages) == 1, shown)
    status, shown = w.run("dpkg-deb", "--contents", str(packages[0])) if packages else (1, "")
    w.expect("the package has the program", status == 0 and "./usr/bin/cairn" in shown and "./usr/share/man/man1/cairn.1.gz" in shown, shown)
    if packages:
        use_package(w, packages[0])


def use_package(w, package):
    """Unpacked outside the clone."""
    status, shown = w.run("dpkg-deb", "--field", str(package), "Depends")
    w.expect("dependencies have versions", status == 0 and "libc6 (>= " in shown and "tcc (>= " in shown, shown)
    status, shown = w.run("dpkg-deb", "--field", str(package), "Recommends")
    optional = ["gcc", "libxml2"] + ["openmpi-bin"] * (w.clone / "build" / "cairn-mpi.so").exists()
    w.expect("what is optional is recommended", status == 0 and all(name in shown for name in optional), shown)
    root = w.folder / "package"
    w.run("dpkg-deb", "--extract", str(package), str(root))
    doc = root / "usr" / "share" / "doc" / "cairn"
    w.expect("the package has the manual", (doc / "docs" / "start" / "tutorial.md").is_file())
    w.expect("and the notice of libtcc", "Lesser General Public License" in (doc / "copyright").read_text())
    use_without_clone(w, "package", root / "usr")


def main():
    options = argparse.ArgumentParser()
    options.add_argument("--source", default=str(Path(__file__).resolve().parents[3]))
    with tempfile.TemporaryDirectory() as folder:
        w = Walk(Path(options.parse_args().source), Path(folder))
        walk(w)
    print(f"{w.passed} passed, {w.failed} failed")
    return w.failed > 0


if __name__ == "__main__":
    sys.exit(main())
