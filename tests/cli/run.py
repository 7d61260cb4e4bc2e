#!/usr/bin/env python3
"""Runs a script of one of the folders here. Such scripts import the harness and each other by name.

    run.py SCRIPT [ARGUMENT...]    SCRIPT is a path, or just a name such as fairness.py
"""

import runpy
import sys
from pathlib import Path

from harness import GROUPS

if len(sys.argv) < 2:
    sys.exit(__doc__)
name = Path(sys.argv[1]).stem + ".py"
found = [group / name for group in GROUPS if (group / name).exists()]
if len(found) != 1:
    sys.exit(f"{len(found)} folders have a script {name}")
sys.argv = sys.argv[1:]
runpy.run_path(str(found[0]), run_name="__main__")
