"""reference.py - the reference tables, and the command line of the programs that compare with them.

The tables are in tests/tables, and bench/public.py finds the models. Without them everything is skipped, and says so.
"""
import argparse
import os
import sys
from pathlib import Path

ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
# Only for this import: scripts in bench/ have the names of folders in tests/.
sys.path.insert(0, os.path.join(ROOT, "bench"))
from public import SHARED, lack, table as read_table  # noqa: E402
del sys.path[0]

CASES = Path(ROOT, "tests/cases")
TYPES = {"least": int, "most": int, "jobs": int, "timeout": float}
STATE_SPACE = ["STATES", "TRANSITIONS", "MAX_TOKEN_IN_PLACE", "MAX_TOKEN_PER_MARKING"]


def skips():
    """Whether the public models are absent, which is then reported."""
    if lack():
        print("SKIP: " + lack(), flush=True)
    return bool(lack())


def read_verdicts(name):
    """A table of the Model Checking Contest, with a row for each formula."""
    for row in read_table(name):
        instance, examination, verdicts = row["instance"], row["examination"], row["verdicts"].split()
        formulas = (STATE_SPACE if examination == "StateSpace" else [examination] if len(verdicts) == 1 else
                    ["%s-%s-%02d" % (instance, examination, i) for i in range(len(verdicts))])
        for formula, verdict in zip(formulas, verdicts):
            yield {"instance": instance, "examination": examination, "formula": formula,
                   "verdict": {"T": "TRUE", "F": "FALSE"}.get(verdict, verdict)}


def arguments(what, **defaults):
    """The options of the command line: --cairn, --verbose, one for each default, and names of `what`.

    Ends the program if there are no models.
    """
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default=os.environ.get("CAIRN", "build/cairn"))
    parser.add_argument("--verbose", action="store_true")
    for name, default in defaults.items():
        parser.add_argument("--" + name, type=TYPES.get(name, str), default=default)
    parser.add_argument(what, nargs="*")
    args = parser.parse_args()
    if skips():
        sys.exit(77)
    args.cairn = os.path.abspath(args.cairn)
    return args
