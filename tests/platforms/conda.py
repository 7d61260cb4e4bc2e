#!/usr/bin/env python3
"""Builds and installs the last commit with conda-forge's packages, as the manual says, and lints the workflows.

The user is not root, and has neither apt nor the system's compiler on the PATH. It needs micromamba.
"""

import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from steps import WITH_COMPILER, WITHOUT_COMPILER, Steps, clone, fenced, need, printed

NOBODY = 65534
BASE_TOOLS = """awk basename bash cat chmod cp cut dirname echo env false find grep head id ln ls make micromamba mkdir
    mktemp mv printf readlink rm rmdir sed sh shellcheck sort test tr true uname""".split()


def new_user(home: Path) -> Steps:
    (home / "bin").mkdir()
    for tool in BASE_TOOLS:
        shutil.copy(need(tool), home / "bin" / tool)
    clone(home / "cairn")
    (home / "job.yml").write_text(fenced("ci.md", "yaml"))
    # GitHub hosts this runner, but actionlint 1.7.12 predates it.
    (home / "actionlint.yml").write_text("self-hosted-runner:\n  labels: [ubuntu-26.04]\n")
    environment = {name: value for name, value in os.environ.items()
                   if name.upper().endswith(("_PROXY", "_CA_BUNDLE")) or name.startswith("SSL_") or name == "CFLAGS"}
    environment.update(PATH=f"{home}/bin", HOME=str(home), MAMBA_ROOT_PREFIX=f"{home}/mamba", MAMBA_ALWAYS_YES="true",
                       CI="true")
    who = {}
    if os.geteuid() == 0:
        subprocess.run(["chown", "-R", f"{NOBODY}:{NOBODY}", home], check=True)
        who = {"user": NOBODY, "group": NOBODY, "extra_groups": []}
    return Steps(["bash", "-ec"], cwd=home / "cairn", env=environment, **who)


def use(home: Path) -> int:
    steps = new_user(home)
    steps.run("micromamba create -p ~/lint -c conda-forge actionlint")
    steps.run("~/lint/bin/actionlint -config-file ~/actionlint.yml .github/workflows/*.yml ~/job.yml")
    steps.run("shellcheck scripts/compiler scripts/configure scripts/dist scripts/setup src/library/archive")
    create = printed("install.md", "micromamba create")
    steps.run("make try", create, 2)
    steps.require(create)
    steps.options["env"]["PATH"] += f":{home}/my cairn/bin"
    plain, activate = steps.shell, printed("install.md", "micromamba activate")
    steps.shell = ["bash", "-c", f'eval "$(micromamba shell hook -s bash)"; {activate}; set -e; eval "$0"']
    shown = steps.require('make install PREFIX="$HOME/my cairn"')
    warnings = [line for line in shown.splitlines() if "warning: " in line]
    steps.expect("no warnings", not warnings, "\n".join(warnings))
    steps.run("grep -c -e -Werror -e -ltcc build/build.ninja", "0", 1)
    steps.run("make try", "verified: no error in 20 states")
    steps.run_all(WITH_COMPILER)
    steps.run('export PKG_CONFIG_PATH="$HOME/my cairn/lib/pkgconfig"\n'
              'eval "$CC examples/verdict.c $(pkg-config --cflags --libs cairn) -o shared"\n'
              'flags=$(pkg-config --cflags --libs --static cairn)\n'
              'eval "$CC examples/verdict.c ${flags/-lcairn/-l:libcairn.a} -o static"')
    steps.shell = plain
    steps.run('LD_LIBRARY_PATH="$HOME/my cairn/lib" ./shared models/peterson.dve', "20 states")
    steps.run("./static models/peterson.dve", "20 states")
    steps.run_all(WITHOUT_COMPILER)
    steps.run("cairn check models/philosophers.pnml", "verified")
    steps.run('make uninstall PREFIX="$HOME/my cairn"; test -z "$(find ~/"my cairn" ! -type d)"')
    return steps.finish()


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch:
        sys.exit(use(Path(scratch)))
