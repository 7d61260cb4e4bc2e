#!/usr/bin/env python3
"""`make papers` at its smallest size: every claim holds, and a wrong figure makes it fail."""

import re
import shutil
import subprocess
import sys
from pathlib import Path

from harness import large, main


def repeat(t, source, *words):
    return subprocess.run([sys.executable, Path(source, "bench/repeat_papers.py"), "--cairn", t.cairn, "--folder",
                           t.folder / "out <&>", *words], env={**t.environment, "CAIRN_SHARED": str(t.folder / "none")},
                          capture_output=True, text=True, timeout=1200, check=False)


@large
def check_every_claim_holds(t):
    t.need("gnuplot")
    done = repeat(t, t.source, "--size", "smallest")
    assert done.returncode == 0, done.stdout + done.stderr
    text, page = ((t.folder / "out <&>" / name).read_text() for name in ("report.txt", "report.html"))
    held = len(re.findall(r"(?m)^holds ", text))
    assert held >= 40 and f"\n{held} claims hold, 0 fail" in text and text.count("\n== ") == 5, text
    assert page.count("class='holds'") == held and page.count("<svg") == 6


@large
def check_a_wrong_figure_fails(t):
    for folder in "bench", "models":
        shutil.copytree(Path(t.source, folder), t.folder / folder)
    figures = t.folder / "bench/papers/figures/pseudo-root.tsv"
    figures.write_text(figures.read_text().replace("\t832\t", "\t833\t").replace("\t11\n", "\t10\n"))
    done = repeat(t, t.folder, "--size", "smallest", "pseudo-root")
    assert done.returncode == 1 and re.search(r"FAILS .*\n.*154; 833; .*\n.*154; 832; ", done.stdout), done
    assert (t.folder / "out <&>/report.html").read_text().count("class='FAILS'") == 2


@large
def check_the_full_size_names_what_it_lacks(t):
    done = repeat(t, t.source, "--size", "full")
    assert done.returncode != 0 and done.stderr.count("\n") == 1 and "make public-models" in done.stderr, done


if __name__ == "__main__":
    sys.exit(main(globals()))
