#!/usr/bin/env python3
"""manual.py - Meson's install script: turns links to pages that are not installed into their paths in the source.

    manual.py FOLDER    (the installed manual, relative to the prefix)
"""

import os
import re
import sys
from pathlib import Path

LINK = re.compile(r"\[([^\[\]]+)\]\((?:\.\./|docs/)?(internals/[\w-]+\.md|architecture\.md)(?:#[\w-]+)?\)")


def main(folder: str) -> None:
    manual = Path(os.environ.get("DESTDIR", "") + folder if os.path.isabs(folder)
                  else os.path.join(os.environ["MESON_INSTALL_DESTDIR_PREFIX"], folder))
    for page in manual.rglob("*.md"):
        text, n = LINK.subn(r"\1 (`docs/\2` in the source)", page.read_text(encoding="utf-8"))
        if n > 0:
            page.write_text(text, encoding="utf-8")


if __name__ == "__main__":
    main(sys.argv[1])
