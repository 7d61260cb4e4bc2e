#!/usr/bin/env python3
"""`make papers` at its smallest size: every claim holds, and a wrong figure makes it fail."""

import contextlib
import importlib
import os
import re
import shutil
import signal
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor, wait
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
    assert re.search(r"(?m)^differs +Spin does not merge", text) and "class='differs'" in page


@large
def check_a_wrong_figure_fails(t):
    for folder in "bench", "models":
        shutil.copytree(Path(t.source, folder), t.folder / folder)
    figures = t.folder / "bench/papers/figures/pseudo-root.tsv"
    figures.write_text(figures.read_text().replace("\t832\t", "\t833\t").replace("\t11\n", "\t10\n"))
    done = repeat(t, t.folder, "--size", "smallest", "pseudo-root")
    assert done.returncode == 1 and re.search(r"FAILS .*\n.*154; 833; .*\n.*154; 832; ", done.stdout), done
    assert (t.folder / "out <&>/report.html").read_text().count("class='FAILS'") == 2


def searches_of(folder):
    """The running searches of the models in the folder."""
    for command in Path("/proc").glob("[0-9]*/cmdline"):
        with contextlib.suppress(OSError):
            words = command.read_bytes().decode(errors="replace").split("\0")
            if words[1:2] == ["check"] and any(str(folder) in word for word in words):
                yield int(command.parent.name)


@large
def check_only_whole_runs_are_kept(t):
    if not Path("/proc/self/cmdline").exists():
        t.skip("there is no /proc")
    sys.path.insert(0, str(Path(t.source, "bench").absolute()))
    runs = importlib.import_module("papers.runs")
    bench = runs.Bench(t.cairn, t.folder, "smallest")
    endless = runs.Model("endless", t.folder / t.file("endless.pml", "int a, b; init { do :: a++ :: b++ od }"))
    for number in signal.SIGTERM, signal.SIGKILL:
        with ThreadPoolExecutor(1) as pool:
            run = pool.submit(bench.run, endless, "--max-states 200000000")
            while not run.done():
                for search in searches_of(t.folder):
                    with contextlib.suppress(ProcessLookupError):
                        os.kill(search, number)
                wait([run], timeout=0.5)
        assert isinstance(run.exception(), runs.RunFailed) and not list(t.folder.glob("*.jsonl")), run
    first = bench.run(endless, "--max-states 1000")
    assert first.stored == 1000 and bench.run(endless, "--max-states 1000") == first  # with the same seconds
    assert len(next(t.folder.glob("*.jsonl")).read_text().splitlines()) == 1


@large
def check_the_full_size_names_what_it_lacks(t):
    done = repeat(t, t.source, "--size", "full")
    assert done.returncode != 0 and done.stderr.count("\n") == 1 and "make public-models" in done.stderr, done


if __name__ == "__main__":
    sys.exit(main(globals()))
