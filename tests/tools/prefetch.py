#!/usr/bin/env python3
"""All prefetching goes through base/prefetch.h, because GCC silently deletes some uses of the bare builtin."""

import sys
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2] / "src"
users = [str(path.relative_to(SOURCE)) for path in SOURCE.rglob("*.[ch]") if b"__builtin_prefetch" in path.read_bytes()]
if users != ["base/prefetch.h"]:
    sys.exit(f"FAIL: only base/prefetch.h may use __builtin_prefetch, but these do: {users}")
