#!/usr/bin/env python3
"""Temporary files that are damaged, or take no more: faults that a preloaded library injects."""

import json
import os
import resource
import subprocess
import sys
from pathlib import Path

from harness import large, main

# Only Cairn's temporary files lie in the folder "files".
SHIM = r"""
#define _GNU_SOURCE
#define _FILE_OFFSET_BITS 64
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

static int is_temporary(int fd) {
  char name[64], path[4096] = "";
  snprintf(name, sizeof name, "/proc/self/fd/%d", fd);
  return readlink(name, path, sizeof path - 1) > 0 && strstr(path, "/files/") != NULL;
}

static long setting(const char *name) {
  return getenv(name) != NULL ? atol(getenv(name)) : -1;
}

ssize_t pwrite(int fd, const void *from, size_t n, off_t at) {
  static _Atomic long written;
  if (setting("ROOM") >= 0 && is_temporary(fd) && (written += n) > setting("ROOM"))
    return errno = ENOSPC, -1;
  return syscall(SYS_pwrite64, fd, from, n, at);
}

ssize_t pread(int fd, void *to, size_t n, off_t at) {
  static _Atomic long reads;
  const ssize_t got = syscall(SYS_pread64, fd, to, n, at);
  if (got <= 0 || !is_temporary(fd))
    return got;
  if (++reads == setting("DAMAGED_READ"))
    *(char *)to ^= 1;
  if (setting("DAMAGED_READ") >= 0)
    fputs("read\n", stderr);
  return got;
}
"""
# Its 6 ** 7 states are wide, so that a queue of them outgrows an automaton of all.
WIDE = """byte a[7];
active [7] proctype P() { int pad[12] = 123456789 + _pid; end: do :: d_step { a[_pid] < 5 -> a[_pid]++;
  assert(a[0] + a[1] + a[2] + a[3] + a[4] + a[5] + a[6] < MOST) } od }
"""
DIALS = str(Path(__file__).resolve().parents[2] / "faults/inputs/dials-with-marks-lossy.pml")
FILES = ["--disk-folder", "files", "--compiler", "tcc", "--plan", "none", "--force"]


def preload(t):
    if sys.platform != "linux" or os.environ.get("CAIRN_LAYER") == "posix":
        t.skip("no library can be preloaded")
    t.need("cc")
    (t.folder / "files").mkdir()
    subprocess.run(["cc", "-shared", "-fPIC", "-o", "shim.so", t.file("shim.c", SHIM)], cwd=t.folder, check=True)
    t.environment["LD_PRELOAD"] = str(t.folder / "shim.so")


def tight_budget(t, mib):
    if t.is_sanitized():
        t.skip("the parts of the budget are too large")
    return t.room(mib)


def run_with_damage(t, words, read):
    """Damages this read. How many there are varies with the resident memory, so a shorter run is repeated."""
    t.environment["DAMAGED_READ"] = str(read)
    done = t.run(*words, status=None)
    reads = done.stderr.count("read\n")
    return done if reads >= read else run_with_damage(t, words, reads)


def expect_damage_noticed(t, words, status, tries):
    """Damages the first, the last and some other reads. The undamaged command has this status."""
    t.environment["DAMAGED_READ"] = "0"
    reads = t.run(*words, status=status).stderr.count("read\n")
    assert reads > tries, (words, reads)
    for i in range(tries):
        done = run_with_damage(t, words, 1 + i * (reads - 1) // (tries - 1))
        assert done.returncode == 3, (words, i, done.stdout)
        assert "a block is damaged" in done.stdout + done.stderr and "fault of" not in done.stdout, (words, i, done)


def check_a_damaged_path_log_gives_no_verdict(t):
    preload(t)
    t.environment["CAIRN_SCALE"] = "100"
    t.file("m.pml", "int n; active proctype P() { do :: d_step { n < 40000 -> n++ } :: else -> assert(false) od }")
    expect_damage_noticed(t, ["check", "m.pml", *FILES, "--forget", "sweep-line", "--progress", "n"], 1, 3)


@large
def check_damaged_arcs_give_no_verdict(t):
    preload(t)
    t.environment["CAIRN_SCALE"] = "3000"
    t.file("m.pml", "byte x, y; active proctype A() { do :: x < 60 -> x++ od }\n"
                    "active proctype B() { do :: y = (y + 1) % 9 od }\n")
    for formula, status in ("<> (x == 60)", 0), ("<> (x > 60)", 1):
        expect_damage_noticed(t, ["check", "m.pml", *FILES, "--ltl", formula, "--fairness", "weak", "--cycles", "owcty",
                                  "--memory", "64M", "--warn", "no-vacuity"], status, 6)


@large
def check_a_damaged_queue_gives_no_proof(t):
    preload(t)
    t.file("m.pml", WIDE)
    expect_damage_noticed(t, ["check", "m.pml", "-D", "MOST=99", *FILES, "--store", "automaton", "--no-parents",
                              "--memory", tight_budget(t, 6)], 0, 3)


@large
def check_damaged_parent_links_give_no_trail(t):
    preload(t)
    t.file("m.pml", WIDE)
    expect_damage_noticed(t, ["check", "m.pml", "-D", "MOST=35", *FILES, "--store", "automaton",
                              "--memory", tight_budget(t, 6)], 1, 2)


@large
def check_a_damaged_log_does_not_conform(t):
    preload(t)
    t.environment["TMPDIR"] = str(t.folder / "files")
    t.file("m.pml", 'active proctype P() { do :: printf("tick\\n") od }')
    expect_damage_noticed(t, ["conform", "m.pml", t.file("log", "tick\n" * 200000)], 0, 3)


@large
def check_a_full_disk_is_no_worse_than_none(t):
    """In this memory, the states fit into sorted runs, but not if they come there through `tree`."""
    preload(t)
    words = ["check", DIALS, *FILES, "--memory", tight_budget(t, 10.5), "--json", "-"]
    assert json.loads(t.run(*words, "--disk", "0").stdout)["states"]["stored"] == 9 ** 6
    done = t.run(*words, preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (100000, 100000)))
    assert [move["to"] for move in json.loads(done.stdout)["moves"]] == ["sorted"] and "again" not in done.stderr
    for room, restarts in (0, 0), (100000, 1):
        t.environment["ROOM"] = str(room)
        done = t.run(*words)
        assert json.loads(done.stdout)["states"]["stored"] == 9 ** 6, room
        assert done.stderr.count("again without the store tree: the files have failed: No space") == restarts, done


@large
def check_a_page_that_cannot_be_written_stays_in_memory(t):
    preload(t)
    t.environment["ROOM"] = "30000"
    answer = t.check(DIALS, *FILES, "--store", "sorted", "--memory", tight_budget(t, 14))
    assert answer["states"]["stored"] == 9 ** 6 and 0 < answer["memory"]["disk"] < 50000, answer["memory"]


if __name__ == "__main__":
    sys.exit(main(globals()))
