#!/usr/bin/env python3
"""hard.py with other defaults: --rows large --rows symbolic --only two --seconds 30 --memory 2G."""
import sys

import hard

if __name__ == "__main__":
    sys.exit(hard.main(["large", "symbolic"], ["two"], 30, "2G"))
