#!/usr/bin/env python3
"""Runs the tests of `make check` with the POSIX layer in place of Linux's, and the other tests that concern it.

Arguments go to `meson setup`, for a new folder build-posix.
"""

import shlex
import sys

from steps import ROOT, Steps

steps = Steps(["sh", "-ec"], cwd=ROOT)
steps.require(f"scripts/configure build-posix --werror -Dsystem=posix {shlex.join(sys.argv[1:])}")
for tests in "--suite quick", "--suite full cli-bench cli-embedded cli-foreign":
    print(steps.run(f"tools/check.py build-posix {tests}").splitlines()[-1])
sys.exit(steps.finish())
