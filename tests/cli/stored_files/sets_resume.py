#!/usr/bin/env python3
"""Checkpoints hold the work of the symbolic engine. With CAIRN_SYMBOLIC=restore, random models test that too."""

import sys
from typing import Any

from harness import large, main

# The dials are beyond an explicit search, and the mixers give the sets some work.
DIALS = "byte d[21];\n" + "".join(
    f"active proctype D{i}() {{ do :: d_step {{ d[{i + 1}] < 4 -> d[{i}] = (d[{i}] + 1) % 5 }} od }}\n"
    for i in range(20))
MIXERS = DIALS + """byte a[4];
active [4] proctype P() {
  do :: d_step { a[_pid % 4] = (a[_pid % 4] * 5 + a[(_pid + 1) % 4] * 3 + a[(_pid + 3) % 4] + 1) % 13;
                 assert(a[_pid % 4] < 13) }
     :: a[0] == 99 -> a[0] = 0
  od
}
"""
# Both wheels wrap, so no step is one-way, and trimming takes most of the work.
WHEELS = """byte a, b;
active proctype P() { end: do :: d_step { a + b < 126 -> a = (a + 1) % 61; b = (b + 1) % 67 } od }
ltl ends { <> (a + b == 126) }
"""
Answer = dict[str, Any]


def same_proof(found: Answer, expected: Answer) -> None:
    assert found["engine"] == "symbolic" and found["audit"]["passed"] and found["audit"]["sampled"] > 0, found["audit"]
    assert found["states"]["digits"] == expected["states"]["digits"] and found["unreached"] == expected["unreached"]


def save(t: Any, *words: str) -> Answer:
    """The file is the last that was written before the answer."""
    t.environment.update(CAIRN_CPUS="1", CAIRN_SCALE="1000")
    return t.check(t.file("m.pml", MIXERS), "--checkpoint", "c,0.01", *words)


def check_a_proof_goes_on(t: Any) -> None:
    whole = save(t, "--no-audit")
    for cores, words in ("1", ""), ("1", "inline"), ("2", "first"):
        t.environment.update(CAIRN_CPUS=cores, CAIRN_SYMBOLIC=words)
        rest = t.check("m.pml", "--resume", "c")
        same_proof(rest, whole)
        assert cores == "2" or rest["sets"]["work"] < 0.7 * whole["sets"]["work"], (rest["sets"], whole["sets"])


def check_damaged_sets_are_refused(t: Any) -> None:
    save(t)
    good = (t.folder / "c").read_bytes()
    first, last = good.index(b"sets.snapshot0"), good.index(b"sets.snapshot1")
    assert last - first > 1000
    for at in range(first, last, (last - first) // 3):
        for bad in good[:at], good[:at] + bytes([good[at] ^ 1]) + good[at + 1:]:
            (t.folder / "c").write_bytes(bad)
            t.error("check", "m.pml", "--resume", "c")


def check_the_engine_alone_is_saved(t: Any) -> None:
    """An inline engine is first saved at its first poll."""
    words = [t.file("m.pml", WHEELS), "--engine", "symbolic"]
    t.environment["CAIRN_SYMBOLIC"] = "inline"
    whole = t.check(*words, "--checkpoint", "c,0.000001")
    same_proof(t.check(*words, "--resume", "c"), whole)
    t.check("m.pml", "--resume", "c", "--engine", "explicit")
    t.error("check", t.file("other.pml", MIXERS), "--resume", "c", "--engine", "symbolic")
    t.error("check", *words, "--resume", "c", "--no-deadlock")
    (t.folder / "cut").write_bytes((t.folder / "c").read_bytes()[:-1])
    t.error("check", *words, "--resume", "cut")


@large
def check_the_choice_of_engine_may_change(t: Any) -> None:
    whole = save(t)
    before = (t.folder / "c").read_bytes()
    t.environment["CAIRN_SYMBOLIC"] = "inline"
    for words in ["--engine", "symbolic", "--checkpoint", "c,0.000001"], []:
        rest = t.check("m.pml", "--resume", "c", *words)
        same_proof(rest, whole)
        assert rest["sets"]["work"] < 0.7 * whole["sets"]["work"], (rest["sets"], whole["sets"])
    assert (t.folder / "c.1").read_bytes() == before != (t.folder / "c").read_bytes()


@large
def check_dropped_sets_keep_their_file(t: Any) -> None:
    save(t)
    good = (t.folder / "c").read_bytes()
    assert not (t.folder / "c.1").exists()
    for name, words in ("a", ["--engine", "explicit"]), ("b", ["--max-states", "100000000"]):
        (t.folder / name).write_bytes(good)
        done = t.run("check", "m.pml", "--resume", name, "--checkpoint", f"{name},0.2", "--time", "1", *words, status=3)
        assert done.stderr.count("holds the checkpoint of the symbolic engine") == 1, done.stderr
        assert (t.folder / f"{name}.1").read_bytes() == good != (t.folder / name).read_bytes()
    (t.folder / "cut").write_bytes(good[:-20])
    t.error("check", "m.pml", "--resume", "cut", "--engine", "symbolic", says="truncated")


@large
def check_each_job_of_the_plan_serves_both_engines(t: Any) -> None:
    """The later jobs are too short for a round of the leader. Neither engine is near its end."""
    t.environment.update(CAIRN_CPUS="1", CAIRN_SCALE="1")
    model = t.file("m.pml", """short a, b; bit d[14];
        active proctype P() { end: do :: d_step { a + b < 506 -> a = (a + 1) % 251; b = (b + 1) % 257 } od }
        active proctype D() { end: do :: d_step { a < 250 && !d[a % 14] -> d[a % 14] = 1 } od }""")
    words = [model, "--plan-after", "1000", "--checkpoint", "c"]
    covered = t.check(*words, "--time", "5", status=3)["plan"]["symbolic_states"]
    for _ in range(2):
        before, plan = covered, t.check(*words, "--resume", "c", "--time", "1", status=3)["plan"]
        covered = plan.get("symbolic_states", 0)
        assert covered > before, (before, plan)


def restored(t: Any, *words: str, status: int = 0) -> tuple[Answer, Answer]:
    """The answer of the last of many sessions, which must have had a small part of the work; and that of one."""
    answers = []
    for switch in "restore", "":
        t.environment["CAIRN_SYMBOLIC"] = switch
        answers.append(t.check(*words, "--engine", "symbolic", "--plan", "none", "--force", status=status))
    last, whole = answers
    assert status == 1 or last["sets"]["work"] < whole["sets"]["work"] / 2, (last["sets"], whole["sets"])
    return last, whole


@large
def check_a_stopped_engine_goes_on(t: Any) -> None:
    same_proof(*restored(t, t.file("m.pml", MIXERS)))


def check_a_product_goes_on(t: Any) -> None:
    same_proof(*restored(t, t.file("m.pml", WHEELS), "--claim", "ends"))
    t.file("m.pml", WHEELS + "active proctype Idle() { end: do :: a == 1 && b == 1 od }")
    restored(t, "m.pml", "--claim", "ends", status=1)


@large
def check_the_search_of_a_product_goes_on(t: Any) -> None:
    """Nearly all the work is one saturation, within the state of the claim that waits for c."""
    model = t.file("m.pml", """byte a, b, c;
        active proctype P() { do :: d_step { a = (a + 1) % 61; b = (b + 1) % 67 }
                                 :: d_step { c = 1 - c } :: d_step { c -> a = (a + 1) % 61 } od }
        ltl p { [] (a == 0 && b == 0 && !c -> (a < 99 W c)) }
        ltl q { [] (a == 0 && b == 0 && !c -> ((a < 60 || b < 66) W c)) }""")
    same_proof(*restored(t, model, "--claim", "p", "--threads", "1"))
    restored(t, model, "--claim", "q", "--threads", "1", status=1)


@large
def check_a_running_engine_is_saved(t: Any) -> None:
    whole = save(t)
    t.environment.update(CAIRN_CPUS="4", CAIRN_SYMBOLIC="crowd")
    same_proof(t.check("m.pml", "--checkpoint", "beside,0.01"), whole)
    same_proof(t.check("m.pml", "--resume", "beside"), whole)


if __name__ == "__main__":
    sys.exit(main(globals()))
