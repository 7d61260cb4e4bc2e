#!/usr/bin/env python3
"""split.py - CPU time and peak memory of `cairn conform --split`, for JSON logs with ten lines for each key.

    split.py CAIRN [KEYS...]

The lines of all keys are interleaved at random. In the log "alike", the keys print 64 different sequences; in
"distinct", no two print the same, so each needs a search; in "failing", each of those also ends in a wrong line.
"""

import array
import os
import random
import subprocess
import sys
import tempfile
from pathlib import Path

LINES = 10
MODEL = r"""active proctype order() {
  byte item;
  printf("begin\n");
  do :: atomic { select (item : 0 .. 7); printf("add %d\n", item); item = 0 } :: break od;
  printf("commit\n")
}
"""


def write_log(path: Path, n_keys: int, kind: str) -> None:
    order = array.array("I", range(n_keys)) * LINES
    random.Random(1).shuffle(order)
    printed = bytearray(n_keys)
    with path.open("w") as log:
        for key in order:
            step = printed[key]
            printed[key] += 1
            if 0 < step < LINES - 1:
                event = f"add {(key % 64 if kind == 'alike' else key) // 8 ** (step - 1) % 8}"
            else:
                event = "begin" if step == 0 or kind == "failing" else "commit"
            log.write(f'{{"level": "info", "id": "tx-{key}", "event": "{event}"}}\n')


def measure(cairn: Path, folder: Path, n_keys: int, kind: str) -> None:
    write_log(folder / "order.log", n_keys, kind)
    words = [str(cairn), "conform", "order.pml", "order.log", "--fields", "{event}", "--split", "{id}", "--complete"]
    with subprocess.Popen(words, cwd=folder, stdout=subprocess.DEVNULL) as process:
        _, status, used = os.wait4(process.pid, 0)
    assert os.waitstatus_to_exitcode(status) == (1 if kind == "failing" else 0), status
    print(f"{kind:8} {n_keys * LINES:9,} lines {n_keys:7,} keys {used.ru_utime + used.ru_stime:6.2f} s "
          f"{used.ru_maxrss / 1024:5.0f} MiB", flush=True)


def main() -> None:
    if len(sys.argv) < 2 or sys.argv[1].startswith("-"):
        sys.exit(__doc__)
    with tempfile.TemporaryDirectory() as name:
        Path(name, "order.pml").write_text(MODEL)
        for kind in "alike", "distinct", "failing":
            for n_keys in [int(word) for word in sys.argv[2:]] or [25000, 50000, 100000]:
                measure(Path(sys.argv[1]).resolve(), Path(name), n_keys, kind)


if __name__ == "__main__":
    main()
