#!/usr/bin/env python3
"""The three ways to run a model, and the fallbacks between them."""

import json
import re
import subprocess
import sys
from pathlib import Path

from harness import HANG_SECONDS, large, main

DIALS = """byte d[3];
active [3] proctype P() { do :: atomic { skip; if :: d[_pid]++ :: skip fi; d[_pid] = d[_pid] % 12 } od }"""
EMBEDDED = "byte x; init { c_code { now.x = 1; }; assert(x == 1) }"


def shipped(t, name):
    return str(Path(t.source, "models", name))


def need_libtcc(t):
    if t.check(t.file("empty.pml", "init { skip }"), "--compiler", "tcc")["compiler"] != "tcc":
        t.skip("this build has no libtcc")


def hardened(t, *words, status=0):
    """Checks a model where memory cannot become executable."""
    script = Path(t.source, "tests/faults/inputs/deny-writable-code.py")
    done = subprocess.run([sys.executable, script, t.cairn, "check", "--json", "-", *words], cwd=t.folder,
                          env=t.environment, capture_output=True, text=True, timeout=HANG_SECONDS)
    if done.returncode == 77 or sys.platform != "linux":
        t.skip("this kernel cannot forbid writable code")
    assert done.returncode == status, done.stderr
    return json.loads(done.stdout), done.stderr


def check_the_order_of_faults(t):
    """Trails store these numbers. src/ir/model/faults.h gives the order."""
    model = """byte a[2], i = 2, n, k = %d; chan c = [0] of { byte };
    active proctype P() {
      if
      :: k == 7 -> _ = a[i]
      :: k == 3 || k == 4 || k == 5 -> n = (k - 3) * (k - 4) / 2 + (k == 3) * 3; assert(a[i / n])
      :: k == 2 -> c?a[i]
      :: k == 1 -> d_step { skip; a[i] = 1 }
      fi }
    active proctype Q() { end: c!1; i++; k++ }"""
    for k in (1, 2, 3, 4, 5, 7):
        for compiler in ("auto", "none"):
            t.check(t.file("m.pml", model % k), "--reduce", "none", "--compiler", compiler, status=1)
            assert int(re.search(r"^error \S+ (\d+)", (t.folder / "m.trail").read_text(), re.M)[1]) == k, (k, compiler)


def check_the_audit_says_that_nothing_was_compiled(t):
    t.file("m.pml", DIALS)
    for way in [], ["--reduce", "auto"], ["--engine", "symbolic"]:
        assert "no compiled model to compare" in t.run("check", "m.pml", "--compiler", "none", *way).stdout, way
        answer = t.check("m.pml", "--compiler", "none", *way)
        assert answer["interpreter_only"] and answer["compiler"] == "none", way
    assert not t.check("m.pml", "--compiler", "cc")["interpreter_only"]


def check_what_needs_a_compiler_says_so(t):
    t.file("wide.pml", "chan c = [1] of {%s}; init { skip }" % ", ".join(["bit"] * 513))
    t.file("deep.pml", "byte z; active [250] proctype P() { end: enabled(_pid + 1) %s }" % (" + z" * 90))
    for model in "wide.pml", "deep.pml", t.file("c.pml", EMBEDDED), shipped(t, "frogs.c"):
        t.error("check", model, "--allow-c", "--compiler", "none", says="needs a compiler")


@large
def check_checkpoints_pass_between_the_ways(t):
    t.file("m.pml", DIALS.replace("12", "36") + "active proctype Q() { assert(d[0] + 2 * d[1] + 3 * d[2] < 999) }")
    for way in ["--order", "dfs"], ["--reduce", "auto"]:
        whole = t.check("m.pml", *way)
        for first, second in ("none", "cc"), ("cc", "none"):
            t.check("m.pml", *way, "--compiler", first, "--time", "0.05", "--checkpoint", "c", status=3)
            rest = t.check("m.pml", *way, "--compiler", second, "--resume", "c")
            assert (rest["states"], rest["events"]) == (whole["states"], whole["events"]), (way, first)
            (t.folder / "c").unlink()


def check_predecessors_are_interpreted(t):
    for model in shipped(t, "peterson.dve"), t.file("m.pml", DIALS):
        words = [model, "--property", "safety", "--forget", "pseudo-root"]
        assert t.check(*words, "--compiler", "none")["states"] == t.check(*words)["states"]


def check_threads_have_stack_for_the_deepest_expression(t):
    t.file("m.pml", "byte x; active [2] proctype P() { do :: x = %s + 1 od }" % " + ".join(["x"] * 989))
    answer = t.check("m.pml", "--compiler", "none", "--plan", "none", "--threads", "2")
    assert answer["states"]["stored"] == 256


@large
def check_without_writable_code(t):
    t.file("m.pml", DIALS)
    assert hardened(t, t.file("c.pml", EMBEDDED), "--allow-c")[0]["compiler"] == "cc"
    assert hardened(t, "m.pml", "--forget", "pseudo-root")[0]["compiler"] == "cc"
    t.environment["TMPDIR"] = t.environment["XDG_CACHE_HOME"] = "/dev/null/missing"
    assert hardened(t, "m.pml", "--forget", "pseudo-root")[0]["compiler"] == "none"
    t.environment["CC"] = "no-such-compiler"
    answer, messages = hardened(t, "m.pml")
    assert answer["compiler"] == "none" and "was interpreted" in messages


def check_c_without_a_temporary_folder(t):
    need_libtcc(t)
    frogs = t.check(shipped(t, "frogs.c"), status=1)
    t.environment["TMPDIR"] = "/dev/null/missing"
    assert t.check(shipped(t, "frogs.c"), status=1)["states"] == frogs["states"]
    t.check(t.file("c.pml", EMBEDDED), "--allow-c")
    t.environment["CC"] = "cc -DMEANS_SOMETHING"
    t.error("check", "c.pml", "--allow-c", status=3, says="temporary folder")


@large
def check_without_memory_for_libtcc(t):
    """Each channel has another layout, so the code of a send is far larger than its IR."""
    need_libtcc(t)
    channels = "".join(f"chan c{i} = [{i}] of {{byte}};" for i in range(1, 30))
    t.file("m.pml", channels + "chan c; init { if :: c = c1 :: c = c2 fi; %s }" % ("c!1; c?_; " * 100))
    whole, short = (t.check("m.pml", "--plan", "none", "--memory", t.room(mib)) for mib in (200, 12))
    assert (whole["compiler"], short["compiler"]) == ("tcc", "none")
    assert whole["states"] == short["states"]


if __name__ == "__main__":
    sys.exit(main(globals()))
