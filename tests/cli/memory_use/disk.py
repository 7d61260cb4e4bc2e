#!/usr/bin/env python3
"""The queue and the parent links on disk."""

import resource
import sys

from harness import large, main

N = 7
# Its 7^7 states are wide, so that a queue of them outgrows an automaton of all.
MODEL = f"""byte a[{N}];
active [{N}] proctype P() {{ int pad[6] = 123456789 + _pid; end: do :: d_step {{ a[_pid] < 6 -> a[_pid]++;
  assert({" + ".join(f"a[{i}]" for i in range(N))} < MOST) }} od }}
"""


def check(t, most, mib, *words, status):
    (t.folder / "files").mkdir(exist_ok=True)
    answer = t.check(t.file("m.pml", MODEL), "-D", f"MOST={most}", "--plan", "none", "--compiler", "tcc", "--force",
                     "--memory", t.room(mib), "--disk-folder", "files", *words, status=status)
    assert not list((t.folder / "files").iterdir())
    return answer


@large
def check_counts_are_exact(t):
    assert check(t, 99, 16, "--store", "automaton", "--disk", "0", status=3)["memory"]["disk"] == 0
    for store, mib in ("auto", 4), ("automaton", 16):
        answer = check(t, 99, mib, "--store", store, status=0)
        assert (answer["states"]["stored"], answer["events"]) == (7**N, N * 6 * 7**(N - 1)), store
        assert answer["memory"]["disk"] > 0 and answer["memory"]["peak_resident"] <= answer["memory"]["budget"]


@large
def check_a_trail_is_read_from_the_disk(t):
    answer = check(t, 6 * N, 16, "--store", "automaton", status=1)
    assert answer["memory"]["disk"] > 0 and answer["error"]["length"] == 6 * N, answer["error"]
    t.run("trail", "m.pml", answer["trail"])


def check_a_full_disk_is_inconclusive(t):
    mib = 16 if t.is_sanitized() else 5  # the queue must fill an eighth of a budget that also holds the program
    words = ["check", t.file("m.pml", MODEL), "-D", "MOST=99", "--store", "automaton", "--compiler", "tcc",
             "--memory", t.room(mib), "--disk-folder", "."]
    assert "the files in . would exceed 2.0 MiB (--disk)" in t.run(*words, "--disk", "2M", status=3).stdout
    done = t.run(*words, status=3, preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (1 << 21, 1 << 21)))
    assert "the files in . have failed: File too large" in done.stdout, done.stdout
    assert [file.name for file in t.folder.iterdir() if file.name.startswith("cairn-")] == []


def check_a_folder_that_takes_no_files_is_refused(t):
    t.error("check", t.file("m.pml", MODEL), "--disk-folder", "nowhere", says="--disk-folder nowhere: No such file")


if __name__ == "__main__":
    sys.exit(main(globals()))
