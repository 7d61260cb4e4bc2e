#!/usr/bin/env python3
"""Where the public models are. As a command it fails, with instructions, if they are not there."""
import os
import shutil
import sys
from pathlib import Path

SHARED = Path(os.environ.get("CAIRN_SHARED", Path(__file__).resolve().parents[2] / "shared"))


def require(part: str = "models") -> None:
    """Ends the program unless this file or folder is among the public data."""
    if not (SHARED / part).exists():
        sys.exit(f"error: this benchmark needs {SHARED / part}: get the public models and set CAIRN_SHARED to their "
                 "folder, as docs/benchmarks/README.md describes")


def require_spin() -> None:
    if shutil.which("spin") is None:
        sys.exit("error: this benchmark compares with Spin: install it (Debian: apt-get install spin)")


if __name__ == "__main__":
    require()
