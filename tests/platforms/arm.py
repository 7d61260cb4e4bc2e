#!/usr/bin/env python3
"""Builds Cairn for Linux on Arm without warnings, and compares it with build/cairn under qemu-user.

Debian's libraries for Arm are unpacked into build-arm, which needs no root.
"""

import json
import os
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path

from cross import configure
from steps import ROOT, Steps, need

FOLDER = ROOT / "build-arm"
TARGET = FOLDER / "root"
GCC = "aarch64-linux-gnu-gcc"
CLANG = ["clang-22", "--target=aarch64-linux-gnu"]  # Debian's GCC for Arm is too old, except for models
PACKAGES = """libgcc-12-dev
    libc6 libc6-dev linux-libc-dev libgcc-s1 libstdc++6 libtcc-dev tcc libxxhash0 libxxhash-dev libgmp10
    libgmp-dev libjansson4 libjansson-dev libpcre2-8-0 libpcre2-dev libzstd1 libzstd-dev libxml2 libxml2-dev libicu-dev
    ^libicu[0-9]+$ liblzma5 zlib1g""".split()
MODELS = ["lock.pml", "lossy.pml", "mutex.pml", "mutex-wrong.dve", "peterson.dve", "philosophers.pnml", "order.pnml"]
COMMANDS = [f"{model} {options}" for model in MODELS for options in (
    "", "--plan none --order dfs", "--plan none --store tree", "--plan none --threads 2", "--engine symbolic")]
COMMANDS += [f"{model} --compiler {compiler}" for compiler in ("tcc", "cc") for model in (
    "lock.pml", "frogs.c", "bounded-stack.pml --allow-c", "bounded-stack.pml --allow-c -D FULL=5")]


def unpack(steps):
    apt = ('apt-get -qq -o APT::Architecture=arm64 -o APT::Architectures=arm64 -o Dir::State="$PWD" '
           '-o Dir::Cache="$PWD" -o Dir::State::status=/dev/null')
    steps.require(f"mkdir -p build-arm/apt/lists/partial; cd build-arm/apt; {apt} update; "
                  f"{apt} download {shlex.join(PACKAGES)}; for file in *.deb; do dpkg -x $file root; done; "
                  "test -e root/lib || ln -s usr/lib root/lib; mv root ..")
    for file in TARGET.glob("usr/lib/*/pkgconfig/*.pc"):
        file.write_text(file.read_text().replace("=/usr", f"={TARGET}/usr"))


def emulated(name, *options):
    script = FOLDER / name
    command = shlex.join(["qemu-aarch64", *options, "-L", str(TARGET), str(FOLDER / "cairn")])
    script.write_text(f'#!/bin/sh\nCC="{GCC} --sysroot={TARGET}" exec {command} "$@"\n')
    script.chmod(0o755)
    return script


def result(program, command):
    """The exit status, the counts and the trails."""
    model, *options = command.split()
    with tempfile.TemporaryDirectory() as folder:
        done = subprocess.run([program, "check", ROOT / "models" / model, *options, "--memory", "1G", "--json", "-"],
                              cwd=folder, capture_output=True, text=True, timeout=600,
                              env=dict(os.environ, CAIRN_CPUS="1", CAIRN_CLOCK="work", XDG_CACHE_HOME=folder))
        answer = json.loads(done.stdout or "{}")
        return (done.returncode, answer.get("states"), answer.get("events"),
                sorted(file.read_text() for file in Path(folder).glob("*.trail")))


def main():
    for program in GCC, CLANG[0], "qemu-aarch64", "apt-get":
        need(program)
    steps = Steps(["sh", "-ec"], cwd=ROOT)
    if not TARGET.exists():
        unpack(steps)
    configure(steps, FOLDER, "linux", {"c": [*CLANG, f"--sysroot={TARGET}"], "ar": GCC + "-ar",
                                       "exe_wrapper": ["qemu-aarch64", "-L", str(TARGET)]},
              TARGET / "usr/lib/aarch64-linux-gnu", [])
    steps.require("ninja --quiet -C build-arm -k 0 cairn")
    arm = emulated("emulated")
    for command in COMMANDS:
        here, there = result(ROOT / "build/cairn", command), result(arm, command)
        steps.expect(command, here == there and here[0] in (0, 1), f"{here}\n{there}")
    large_pages = emulated("emulated-16k", "-p", "16384")
    for command in COMMANDS[::3]:
        steps.expect(f"{command}, with pages of 16 KiB", result(large_pages, command) == result(arm, command))
    steps.run("tests/cli/run.py hosts.py --cairn build-arm/emulated --source . libtcc system_compiler", "2 passed")
    return steps.finish()


if __name__ == "__main__":
    sys.exit(main())
