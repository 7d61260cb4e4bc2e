#!/usr/bin/env python3
"""The command line, end to end: the default store encodes wide states, and `--store full` is the oracle.

    wide_states.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import sys

from harness import large, main
from threads import counts

# The codec learns after 16,384 of the 60,000 and more states. Values grow after that, one turns negative, and a process
# starts and ends, so that the length changes. Cycles lead back to the first states.
GROWS = """int a, b, c, copy[12]; short late;
proctype Guest() { int own = 70000; own++ }
active proctype A() { end: do :: d_step { a = (a + 1) % 40; copy[0] = a * 1000; copy[11] = a } od }
active proctype B() { end: do :: d_step { b = (b + 1) % 40; copy[5] = -b } od }
active proctype C() {
  end: do
  :: c = (c + 1) % 38
  :: atomic { c == 37 && a == 39 && b > 30 && late == 0 -> late = -3; run Guest(); c = 0 }; break
  od
}
"""

# One cell is set at a time, and in the end each has been: the encoding outgrows the packed form.
MARKER = """int cell[400]; short at; byte x, y;
active proctype P() {
  end: do
  :: d_step { cell[at] = 0; at = (at + 1) % 400; cell[at] = (at < 150 -> 0 : -1) }
  :: x = (x + 1) % 12
  :: y = (y + 1) % 12
  od
}
"""

PLAIN = ["--plan", "none"]


def size(answer):
    return answer["memory"]["store_vectors"] / answer["states"]["stored"]


@large
def check_counts_in_all_orders_and_partitions(t):
    for text, is_smaller in [(GROWS, True), (MARKER, False)]:
        model = t.file("m.pml", text)
        full = t.check(model, "--store", "full")
        assert full["states"]["stored"] > 50000, full
        for threads in ["1", "2", "3", "8"]:
            answer = t.check(model, *PLAIN, "--threads", threads)
            assert counts(answer) == counts(full), (threads, answer)
            assert not is_smaller or threads == "8" or size(answer) < 0.75 * size(full), (size(answer), size(full))
        deep = t.check(model, "--order", "dfs")
        assert (deep["states"]["stored"], deep["events"]) == (full["states"]["stored"], full["events"]), deep


@large
def check_a_value_that_one_partition_sees_is_covered_by_all(t):
    """Each rare value is in a single state. A store that got it before its codec was extended would stop encoding."""
    t.file("m.pml", """int a, b, c, copy[12], rare[8];
active proctype P() {
  do
  :: d_step { a < 39 -> a++; copy[0] = a * 1000; copy[1] = -a; copy[2] = a * 70000; copy[3] = -70000 }
  :: d_step { b < 39 -> b++; copy[5] = -b; copy[6] = b * 1000; copy[7] = b * 70000; copy[8] = -70000 }
  :: d_step { c < 39 -> c++ }
  :: d_step { a == 18 && b == 18 && c >= FROM && c < FROM + 8 -> rare[c - FROM] = 1 }; break
  od;
  end: false
}
""")
    without, with_rare = (t.check("m.pml", *PLAIN, "--threads", "3", "--no-deadlock", f"-DFROM={n}") for n in (99, 16))
    assert with_rare["states"]["stored"] == without["states"]["stored"] + 8, (with_rare["states"], without["states"])
    assert size(with_rare) < 1.1 * size(without), (size(with_rare), size(without))


@large
def check_errors_in_encoded_states(t):
    model = t.file("m.pml", GROWS)
    for words in [["--invariant", "!(late == -3 && a == 7)"], ["--ltl", "[] (late == -3 -> <> (late == 0))"]]:
        full = t.check(model, "--store", "full", "--cycles", "owcty", *words, status=1) if "--ltl" in words else \
            t.check(model, "--store", "full", *words, status=1)
        for threads in ["1", "3"]:
            answer = t.check(model, *PLAIN, "--threads", threads, *words, status=1)
            assert answer["error"]["kind"] == full["error"]["kind"], answer
            assert "--ltl" in words or answer["error"]["length"] == full["error"]["length"], answer["error"]
            t.run("trail", model, answer["trail"])


def check_migration(t):
    model = t.file("m.pml", GROWS)
    full = t.check(model, "--store", "full")
    for threads in ["1", "3"]:
        answer = t.check(model, "--move-after", "45000", "--threads", threads)
        assert answer["moves"] and counts(answer) == counts(full), answer


@large
def check_checkpoints_of_partitions(t):
    """A checkpoint follows every round, so the last one has encoded states in its boxes."""
    for text, visits in [(GROWS, "17000"), (GROWS, "30000"), (MARKER, "30000")]:
        model = t.file("m.pml", text)
        t.check(model, "--threads", "3", "--checkpoint", "c,0.000001", "--max-visits", visits, "--force", status=3)
        answer = t.check(model, "--resume", "c", "--max-visits", "9000000")
        assert counts(answer) == counts(t.check(model, "--store", "full")), (visits, answer)


def check_the_index_widens_without_changing_the_search(t):
    """At the larger scale, the index widens when the store has both packed and encoded states."""
    model = t.file("m.pml", """int a, b, copy[8];
active proctype A() { end: do :: d_step { a = (a + 1) % 250; copy[0] = a * 1000 } od }
active proctype B() { end: do :: d_step { b = (b + 1) % 250; copy[7] = -b } od }
""")
    for words in [], ["--threads", "2"], ["--ltl", "[] <> (a < 250)", "--cycles", "ndfs"]:
        answers = []
        for scale in "1", "12000":
            t.environment["CAIRN_SCALE"] = scale
            answers.append(t.check(model, "--plan", "none", "--engine", "explicit", "--compiler", "tcc", *words))
        narrow, wide = answers
        assert narrow["states"]["stored"] == wide["states"]["stored"] == 250 * 250, words
        assert narrow["events"] == wide["events"], words
        assert narrow["memory"]["store_index"] < 0.8 * wide["memory"]["store_index"], words


if __name__ == "__main__":
    sys.exit(main(globals()))
