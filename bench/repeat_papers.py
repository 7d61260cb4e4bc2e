#!/usr/bin/env python3
"""Repeats the experiments of the five papers, and writes report.txt and report.html into the folder.

The exit status is 1 if an exact count differs or a claim does not hold, 2 if a run fails, and 3 after an interruption.
The size `full` needs the public models, and continues with the runs that the folder has. The other sizes start afresh.
"""
import argparse
import os
import shutil
import sys
from collections.abc import Callable
from pathlib import Path

import public
from papers import caching, comback, edge_lean, pseudo_root, report, spin
from papers.runs import SIZES, Bench, RunFailed

Experiment = Callable[[Bench], report.Section]
PAPERS: dict[str, Experiment] = {"comback": comback.repeat, "pseudo-root": pseudo_root.repeat,
                                 "caching": caching.repeat, "edge-lean": edge_lean.repeat, "spin": spin.repeat}
TABLES: dict[str, Experiment] = {"caching-table-2": lambda bench: caching.section_of(bench, [caching.table_2]),
                                 "caching-table-3": lambda bench: caching.section_of(bench, [caching.table_3])}


def main() -> int:
    experiments = {**PAPERS, **TABLES}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--cairn", default="build/cairn")
    parser.add_argument("--folder", default="build/papers", type=Path)
    parser.add_argument("--size", default="default", choices=SIZES)
    parser.add_argument("names", nargs="*", metavar="NAME", help="only these of " + ", ".join(experiments))
    args = parser.parse_args()
    if unknown := [name for name in args.names if name not in experiments]:
        parser.error(f"there is no experiment {unknown[0]}: choose from {', '.join(experiments)}")
    if not os.access(args.cairn, os.X_OK):
        parser.error(f"there is no program {args.cairn}: run make")
    bench = Bench(os.path.abspath(args.cairn), args.folder / f"runs-{args.size}", args.size)
    if args.size == "full":
        public.require("models/dve")
        for file in edge_lean.PUBLIC.values() if "edge-lean" in (args.names or PAPERS) else []:
            public.promela(file)
    else:
        shutil.rmtree(bench.folder, ignore_errors=True)
    bench.folder.mkdir(parents=True, exist_ok=True)
    text, page = args.folder / "report.txt", args.folder / "report.html"
    for old in text, page:
        old.unlink(missing_ok=True)
    sections = []
    try:
        for name in args.names or PAPERS:
            print(f"{name}: ", end="", flush=True)
            sections.append(experiments[name](bench))
            print(report.summary(sections[-1:]))
    except KeyboardInterrupt:
        print("interrupted" + "; the same command continues" * (args.size == "full"), file=sys.stderr)
        return 3
    except RunFailed as problem:
        print(f"error: this run failed: {problem}", file=sys.stderr)
        return 2
    text.write_text(report.as_text(sections), encoding="utf-8")
    page.write_text(report.as_html(sections), encoding="utf-8")
    failed = [claim for section in sections for claim in section.claims if claim.verdict == "FAILS"]
    print(*map(report.claim_text, failed), f"{report.summary(sections)}: see {text} and {page}", sep="\n")
    if not report.can_plot():
        print("note: the page has no plots, because gnuplot is not installed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
