"""What arm.py and macos.py share: a build folder for 64-bit Arm."""

import shlex
import sys


def configure(steps, folder, system, binaries, libraries, flags):
    """`libraries` is the folder of the target's libraries. The script's arguments go to `meson setup`."""
    lines = ["[host_machine]", f"system = '{system}'", "cpu_family = 'aarch64'", "cpu = 'aarch64'", "endian = 'little'",
             "[binaries]", "pkgconfig = 'pkg-config'", *(f"{name} = {words!r}" for name, words in binaries.items()),
             "[properties]", f"pkg_config_libdir = '{libraries}/pkgconfig'",
             "[built-in options]", f"c_args = {flags!r}", f"c_link_args = ['-L{libraries}']"]
    if not (folder / "build.ninja").exists():
        (folder / "cross.ini").write_text("\n".join(lines) + "\n")
        steps.require(shlex.join(["meson", "setup", folder.name, "--cross-file", f"{folder.name}/cross.ini", "--werror",
                                  "-Dmpi=disabled", *sys.argv[1:]]))
