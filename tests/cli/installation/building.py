#!/usr/bin/env python3
"""The Makefile and scripts/ on systems of stub programs, the packages that the manual names, and the archive.

    building.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import os
import re
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

from harness import large, main


class System:
    """A PATH with only stubs and a few tools. It has every header and library but those that it lacks."""

    def __init__(self, t, lacks="nothing", **stubs):
        self.folder = t.folder / str(len(list(t.folder.iterdir())))
        (self.folder / "bin").mkdir(parents=True)
        for name in ("Makefile", "make", "scripts"):
            (self.folder / name).symlink_to(Path(t.source).resolve() / name)
        for name in ("awk", "cat", "cut", "dirname", "env", "grep", "make", "mkdir"):
            (self.folder / "bin" / name).symlink_to(shutil.which(name))
        usual = {"cc": f"! grep -qE '{lacks}'", "pkg-config": f"! echo $2 | grep -qE '{lacks}'", "id": "echo 1000",
                 "uname": "echo Linux", "meson": 'mkdir -p build; echo "$* PREFIX=${PREFIX-unset}"', "ninja": "",
                 "ar": "", "python3": "", "tcc": ""}
        for name, text in {**usual, **stubs}.items():
            stub = self.folder / "bin" / name.replace("_", "-")
            stub.write_text(f"#!/bin/sh\n{text}\n")
            stub.chmod(0o755)

    def run(self, line, status=0):
        done = subprocess.run(line, shell=True, cwd=self.folder, env={"PATH": f"{self.folder}/bin"}, text=True,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        assert done.returncode == status, done
        return done.stdout


def check_the_manual_names_the_listed_packages(t):
    system = System(t)
    for page, command, manager in [("start/install", "apt-get install", "apt"),
                                   ("tasks/ci", "apt-get install -y", "apt"),
                                   ("start/install", "-c conda-forge", "conda"),
                                   ("start/install", "brew install", "brew")]:
        named = re.findall(f"{command} (.*\n)", Path(t.source, f"docs/{page}.md").read_text())
        assert named == [system.run(f"scripts/setup --list {manager} build")], (page, named)
    table = Path(t.source, "docs/start/install.md").read_text().split("| Debian package |")[1].split("\n\n")[0]
    named = {name for row in table.splitlines()[2:] for name in re.findall("`(.*?)`", row.split("|")[2])}
    assert named and named <= set(system.run("scripts/setup --list apt").split()), named


def check_every_library_of_the_build_is_listed(t):
    used = set(re.findall(r"\bdependency\('([^']+)'", Path(t.source, "meson.build").read_text()))
    listed = re.findall(r"(?m)^(?:build|optional) .*\| library (\S+)",
                        Path(t.source, "scripts/packages.txt").read_text())
    assert used - {"threads", "iconv", "mpi"} == set(listed), (used, listed)


def check_make_try_names_the_command(t):
    for stubs, command in [({"dnf": ""}, "sudo dnf install gmp-devel jansson-devel\nOr, without root:"),
                           ({"pacman": ""}, "sudo pacman -S gmp jansson\n"),
                           ({"apk": "", "id": "echo 0"}, "apk add gmp-dev jansson-dev\n"),
                           ({"uname": "echo Darwin"}, "brew install gmp jansson\n"),
                           ({"apt_get": ""}, "sudo apt-get install libgmp-dev libjansson-dev\nOr, without root:"),
                           ({"conda": ""}, "conda create -n cairn -c conda-forge c-compiler "),
                           ({}, "micromamba activate cairn\n")]:
        shown = System(t, "gmp|jansson", **stubs).run("make try", 2)
        assert "missing: GMP, Jansson.\n" in shown and f"\n  {command}" in shown, shown
    assert "xcode-select --install" in System(t, "stdio", uname="echo Darwin").run("make try", 2)
    assert "No dnf package is listed for: Spin" in System(t, dnf="").run("scripts/setup", 1)
    for wrong in ("bild", "--list", "--list yum"):
        assert "usage" in System(t).run(f"scripts/setup {wrong}", 2)


def check_an_old_compiler_gives_way_to_clang(t):
    meson = 'mkdir -p build; echo "built by $CC"'
    assert "built by cc\n" in System(t, meson=meson).run("make")
    assert "built by clang-22\n" in System(t, "C23", meson=meson, clang_22="cat").run("make")
    assert "apt-get install clang-22\n" in System(t, "C23", apt_get="").run("make try", 2)
    System(t, "C23", clang_22="cat").run("CC=cc scripts/compiler", 1)


def check_the_compiler_decides_between_conda_and_apt(t):
    system = System(t, "gmp|libtcc", apt_get='echo "ran $*"', id="echo 0")
    shown = system.run('CONDA_PREFIX="${PATH%/bin}" scripts/setup build', 1)
    assert "micromamba install -c conda-forge gmp\n" in shown and "ran " not in shown, shown
    shown = system.run("CONDA_PREFIX=/elsewhere scripts/setup build")
    assert re.search("ran install .* libgmp-dev libtcc-dev\n", shown), shown


def check_optional_libraries_do_not_stop_a_build(t):
    assert System(t, "libtcc", dnf="").run("scripts/setup build") == ""
    for line in ("scripts/setup build", "CI=true scripts/setup build"):
        shown = System(t, "libtcc", apt_get="", sudo="exit 1").run(line)
        assert "optional: libtcc." in shown and "apt-get install libtcc-dev" in shown, shown


def check_only_our_ci_makes_warnings_errors(t):
    assert "--werror" not in System(t).run("CI=true make")
    exports = re.search(r"(?m)^export .*", Path(t.source, ".ci/run").read_text())[0]
    assert "--werror" in System(t).run(f"{exports}; make")


def check_prefix_is_not_exported(t):
    for line in ("make install PREFIX='/a b/c/..'", "PREFIX='/a b' make install"):
        assert "-Dprefix=/a b PREFIX=unset\n" in System(t).run(line)


def check_uninstall_on_macos(t):
    shown = System(t, uname="echo Darwin").run("make -n uninstall")
    assert "lib/libcairn.1.dylib" in shown and "libcairn.so" not in shown, shown


@large
def check_pkg_config_with_a_space_and_without_libtcc(t):
    prefix = "/opt/Ann's cairn"
    subprocess.run(["meson", "setup", t.folder / "b", t.source, "--prefix", prefix, "-Dtcc=disabled", "-Dmpi=disabled"],
                   check=True, capture_output=True)
    flags = shlex.split(subprocess.check_output(["pkg-config", "--cflags", "--libs", "--static", "cairn"], text=True,
                                                env=dict(os.environ, PKG_CONFIG_PATH=t.folder / "b/src/library")))
    assert {f"-I{prefix}/include", f"-L{prefix}/lib", "-lgmp"} <= set(flags) and "-ltcc" not in flags, flags


@large
def check_archive(t):
    t.need("dpkg-query")
    archive = subprocess.check_output([Path(t.source, "scripts/dist"), Path(t.cairn).parent, t.folder], text=True)
    done = subprocess.run([sys.executable, Path(t.source, "tests/platforms/archive.py"), archive.strip()],
                          capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr


if __name__ == "__main__":
    sys.exit(main(globals()))
