#!/usr/bin/env python3
"""Forces the symbolic engine to hide data, and compares with the unreduced explicit search.

    data.py [--cairn PROGRAM] [--count N] [--first SEED] [--jobs N] [--keep-going] [--no-shrink]

Two in three models are from data_models.py, and the others as in coarse.py.
"""
import sys

import coarse
import coarse_models
import data_models
import engines

KINDS = [*[data_models.Clocks] * 2, *[data_models.Leftovers] * 3, data_models.Clocks,
         coarse_models.Counters, coarse_models.Buffers, None]
STRESS = ["", "eager", "guide,retrace", "collect,eager", "", "reorder,guide", "restore", "inline"]
MIN_SHARES = {"proved with hidden": 0.2}


def test(args, seed):
    model = coarse.model_of(seed, KINDS)
    return coarse.compare(args, seed, model, STRESS[seed % len(STRESS)], ["hide", "hide"])


if __name__ == "__main__":
    sys.exit(engines.main(test, MIN_SHARES))
