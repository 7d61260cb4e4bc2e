#!/usr/bin/env python3
"""Unpacks an archive of `make dist` into a folder with a space, and uses it with and without a compiler.

    archive.py ARCHIVE
"""

import os
import subprocess
import sys
import tempfile
from pathlib import Path

from steps import WITH_COMPILER, WITHOUT_COMPILER, Steps

LICENCES = {"xxhash": ["Redistributions in binary form"], "jansson": ["Permission is hereby granted"],
            "pcre2": ["University of Cambridge"], "zstd": ["Meta Platforms"],
            "gmp": ["GNU LESSER GENERAL PUBLIC LICENSE", "GNU GENERAL PUBLIC LICENSE"]}


def use(archive: Path, folder: Path) -> int:
    subprocess.run(["tar", "-xzf", archive, "-C", folder], check=True)
    prefix, = folder.iterdir()
    doc = prefix / "share/doc/cairn"
    (folder / "models").symlink_to(doc / "models")
    steps = Steps(["/bin/sh", "-ec"], cwd=folder, env={"PATH": f"{prefix}/bin", "HOME": str(folder)})
    steps.run_all(WITHOUT_COMPILER)
    steps.run(f"'{prefix}/lib/cairn/bin/spin' -run models/lock.pml", "errors: 1")
    licences = dict(LICENCES)
    if sys.platform == "linux":
        steps.run("cairn check models/peterson.dve --json -", '"compiler": "tcc"')
        licences["tcc"] = ["Version 2.1, February 1999"]
    steps.options["env"]["PATH"] += ":" + os.defpath
    steps.run_all(WITH_COMPILER)
    linked = steps.run(f"{'ldd' if sys.platform == 'linux' else 'otool -L'} '{prefix}/bin/cairn'")
    for library, phrases in licences.items():
        steps.expect(f"{library} is linked statically", f"lib{library}" not in linked, linked)
        text = "".join(file.read_text(errors="replace") for file in doc.glob(f"licences/{library}/*"))
        steps.expect(f"the licence of {library}", all(phrase in text for phrase in phrases))
    for name in ("LICENSE", "NOTICE", "docs/start/tutorial.md", "../../man/man1/cairn.1"):
        steps.expect(f"it has {name}", (doc / name).is_file())
    return steps.finish()


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    with tempfile.TemporaryDirectory(prefix="my cairn") as scratch:
        sys.exit(use(Path(sys.argv[1]), Path(scratch)))
