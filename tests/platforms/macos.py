#!/usr/bin/env python3
"""Compiles every C file for macOS on Arm without warnings, and links the program. Nothing is run.

zig has a current Clang, Apple's headers and the names in libSystem. The other libraries, cmocka 2 among them, are
represented by their headers for Linux and by stubs. Only a recent Meson knows zig's linker.
"""

import json
import os
import subprocess
import sys

from cross import configure
from steps import ROOT, Steps, need

FOLDER = ROOT / "build-macos"
TOOLS, STUBS = FOLDER / "tools", FOLDER / "stubs"
ZIG = str(TOOLS / "bin/zig")
CC = [ZIG, "cc", "-target", "aarch64-macos", "-fno-sanitize=undefined", "-g0"]
LIBRARIES = {"libxxhash": "xxhash", "gmp": "gmp", "jansson": "jansson", "cmocka": "cmocka", "libxml-2.0": "xml2",
             "iconv": "iconv", "libpcre2-8": "pcre2-8", "libzstd": "zstd"}


def make_stubs():
    (STUBS / "pkgconfig").mkdir(parents=True, exist_ok=True)
    for package, name in LIBRARIES.items():
        listed = subprocess.check_output(["nm", "-DP", "--defined-only", TOOLS / f"lib/lib{name}.so"], text=True)
        symbols = {line.split()[0].split("@")[0].removeprefix("lib")  # Apple's iconv has no prefix
                   for line in listed.splitlines() if line.split()[1] == "T"}
        (STUBS / "stub.c").write_text("".join(f"void {symbol}(void) {{}}\n" for symbol in sorted(symbols)))
        subprocess.run([*CC, "-shared", "stub.c", "-o", f"lib{name}.dylib"], cwd=STUBS, check=True)
        (STUBS / f"pkgconfig/{package}.pc").write_text(f"Name: {name}\nDescription:\nVersion: 99\nLibs: -l{name}\n")


def main():
    need("micromamba")
    steps = Steps(["sh", "-ec"], cwd=ROOT, env=dict(os.environ, PATH=f"{TOOLS}/bin:{os.environ['PATH']}"))
    if not (TOOLS / "bin/zig").exists():
        steps.require('micromamba create -y -p "$PWD/build-macos/tools" -c conda-forge '
                      "zig meson xxhash gmp jansson pcre2 zstd libxml2-devel libiconv 'cmocka>=2'")
    make_stubs()
    configure(steps, FOLDER, "darwin", {"c": CC, "ar": [ZIG, "ar"], "exe_wrapper": "true"}, STUBS,
              [f"-isystem{TOOLS}/include", f"-isystem{TOOLS}/include/libxml2"])
    # --werror adds an option that zig's linker lacks.
    steps.require("cd build-macos; ninja build.ninja; sed -i 's/-Wl,--fatal-warnings//' build.ninja")
    files = {entry["file"]: entry["output"] for entry in json.loads((FOLDER / "compile_commands.json").read_text())}
    built = subprocess.run(["ninja", "--quiet", "-k", "0", "cairn", *files.values()], cwd=FOLDER)
    steps.expect(f"{len(files)} files compile, and the program links", built.returncode == 0)
    return steps.finish()


if __name__ == "__main__":
    sys.exit(main())
