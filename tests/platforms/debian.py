#!/usr/bin/env python3
"""An ordinary user in a minimal Debian 13 uses the archive without a compiler, and then follows the CI guide.

The guide's job builds the last commit, with CFLAGS if that is set. This needs root, for debootstrap and chroot.
Each command has namespaces of its own, so that no mount or process outlives it.
"""

import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from steps import ROOT, WITH_COMPILER, WITHOUT_COMPILER, Steps, clone, fenced, job_commands, need, printed, skip

APART = ["unshare", "--mount", "--pid", "--fork", "--kill-child"]


def shell(root: Path, user: str, folder: str, programs: str = "/usr/sbin") -> list[str]:
    """sudo needs /proc, and Cairn reads it."""
    passed = [f"{name}={os.environ[name]}" for name in ("CFLAGS", "http_proxy") if name in os.environ]
    return [*APART, f"--mount-proc={root}/proc", "chroot", f"--userspec={user}:{user}", str(root),
            "env", "-i", "-C", folder, f"PATH={programs}:/usr/bin", "CI=true", "GITHUB_OUTPUT=/tmp/output", *passed,
            "HOME=" + ("/root" if user == "root" else f"/home/{user}"), "bash", "-ec"]


def use_archive(steps: Steps, root: Path) -> None:
    steps.shell = shell(root, "user", "/home/user", "/home/user/opt/cairn/bin")
    steps.run("command -v cc gcc clang tcc python3", "", 1)
    steps.require("cp /srv/cairn-*.tar.gz .\n" + printed("install.md", "mkdir -p"))
    steps.run("cp -r opt/cairn/share/doc/cairn/models .")
    steps.run_all(WITHOUT_COMPILER)
    steps.run("cairn check models/mutex.pml --json -", '"compiler": "tcc"')
    steps.run("cairn check models/philosophers.pnml", "libxml2", 2)
    for model in ("frogs.c", "bounded-stack.pml --allow-c"):
        steps.run(f"cairn check models/{model}", "compiler", 2)


def follow_guide(steps: Steps, root: Path) -> None:
    """A runner comes with Git and sudo. Recommended packages are left out, so the guide's list must be complete."""
    clone(root / "srv/cairn.git", "--bare")
    steps.shell = shell(root, "root", "/")
    steps.require("echo 'APT::Install-Recommends false;' >/etc/apt/apt.conf.d/minimal\n"
                  "sed -i 'p; s/^deb /deb-src /' /etc/apt/sources.list\n"
                  "apt-get update; apt-get install -y git sudo\n"
                  "printf 'Defaults !fqdn, env_keep += http_proxy\\nuser ALL=NOPASSWD: ALL\\n' >/etc/sudoers.d/user\n"
                  "chown -R user /srv/cairn.git; install -d -o user /home/user/project")
    steps.shell = shell(root, "user", "/home/user/project", "/home/user/cairn/bin")
    steps.require("git init -q; git config --global protocol.file.allow always\n"
                  "cp -r ../models .; mkdir spec; cp models/lock.pml models/peterson.dve models/order.pnml spec")
    steps.require(printed("ci.md", "git submodule").replace("URL", "file:///srv/cairn.git"))
    for command in job_commands():
        steps.require(command)
    steps.run("cat cairn.xml", "<testcase")
    steps.run(printed("ci.md", "cairn "))
    for _ in range(2):
        steps.run(fenced("ci.md", "sh"), "verified")
    steps.run_all(WITH_COMPILER)
    steps.run("grep -c -e -Werror tools/cairn/build/build.ninja", "0", 1)
    steps.run("cd tools/cairn; make dist; tests/platforms/archive.py build/cairn-*.tar.gz")
    shown = steps.run("cd tools/cairn; make dist-sources; tar -tf build/cairn-*-sources.tar.gz")
    steps.expect("the sources", all(name in shown for name in ("/cairn.tar", "/gmp_", "/tcc_")), shown)


def use(root: Path) -> int:
    made = subprocess.run(["make", "-s", "dist"], cwd=ROOT, check=True, stdout=subprocess.PIPE, text=True).stdout
    archive = next(line for line in made.splitlines() if line.endswith(".tar.gz"))
    steps = Steps([*APART, "sh", "-ec"])
    steps.require(f"debootstrap --variant=minbase trixie '{root}'")
    shutil.copy("/etc/hosts", root / "etc")
    shutil.copy(ROOT / archive, root / "srv")
    steps.shell = shell(root, "root", "/")
    steps.require("useradd -m user")
    use_archive(steps, root)
    follow_guide(steps, root)
    return steps.finish()


if __name__ == "__main__":
    if os.geteuid() != 0:
        skip("debootstrap needs root")
    need("debootstrap")
    # /tmp is often mounted without devices and setuid programs.
    with tempfile.TemporaryDirectory(dir="/var/tmp") as scratch:
        sys.exit(use(Path(scratch) / "root"))
