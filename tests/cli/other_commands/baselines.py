#!/usr/bin/env python3
"""The gate of `cairn mutate`: which edits a baseline survives, and code that is no longer checked."""

import json
import sys
from pathlib import Path

from harness import main

GOLDEN = Path(__file__).resolve().parents[2] / "compat/golden/a8b4bc94"  # written by release 1.0.0
SHOP = (GOLDEN / "shop.pml").read_text()
TILL = "byte x;\n%s\ninit {\n%s\n}\n"
ABSENT = "no check includes this code"


def write(t, text, *options):
    t.run("mutate", t.file("m.pml", text), "--write-baseline", "known", *options)


def gate(t, text, *options, name="m.pml", baseline="known"):
    """What makes the gate fail."""
    done = t.run("mutate", t.file(name, text), "--baseline", str(baseline), "--json", "-", *options, status=None)
    answer = json.loads(done.stdout)
    found = [(u["file"], u["line"], u["text"], u["reason"]) for u in answer["unchecked"]]
    found += [m["description"] for m in answer["mutants"] if m["result"] == "unnoticed"]
    assert done.returncode == (1 if found else 0), done
    return found


def check_a_released_baseline_survives_prints_and_a_new_name(t):
    golden = GOLDEN / "shop.baseline"
    assert gate(t, SHOP, name="shop.pml", baseline=golden) == []
    t.run("mutate", "shop.pml", "--write-baseline", "known")
    copies = "# Copies of noticed code that no check includes, if any.\n"
    assert (t.folder / "known").read_text() == golden.read_text() + copies
    printing = SHOP.replace("made++;", 'LOG(1); made++ -> printf("; ) %d", made); tell();')
    printing = printing.replace("visits++", 'visits++; printf("v")').replace("0 fi", "0 -> printm(made) fi")
    printing = printing.replace("byte", '#define LOG(n) printf("%d", n)\ninline tell() { LOG(2) }\nbyte')
    assert gate(t, printing, "--fail-fast", baseline=golden) == []
    assert gate(t, SHOP.replace("made++;", 'made++;\n#ifdef LOUD\nprintf("m");\n#endif\n'), baseline=golden) == []


def check_a_print_in_a_long_sequence_or_a_busy_wait(t):
    model = "byte %s; active [2] proctype P() { atomic { LOG %s } }" % ("x" * 200, ("x" * 200 + "++; ") * 6)
    write(t, model.replace("LOG", ""))
    assert gate(t, model.replace("LOG", 'printf("a");')) == []
    model = "bit go; init { go = 1 } active proctype P() { do :: go -> break :: else -> skip od }"
    write(t, model)
    assert gate(t, model.replace("skip", 'printf("waiting")')) == []


def check_a_lost_test_line_fails_the_gate(t):
    golden, text = GOLDEN / "shop.baseline", SHOP.replace("// cairn test: -D REFUNDS", "")
    for name in "shop.pml", "m.pml":
        assert gate(t, text, name=name, baseline=golden) == [(name, 11, "till = till - 5", ABSENT)]
    done = t.run("mutate", "m.pml", "--baseline", str(golden), "--diagnostics", "gcc", status=1)
    assert f"\n  m.pml:11: remove 'till = till - 5': {ABSENT}\n" in done.stdout, done
    assert done.stdout.endswith("; 1 of the baseline no longer checked\n"), done
    assert f"m.pml:11:1: warning: no longer checked: remove 'till = till - 5': {ABSENT}\n" in done.stderr, done
    assert gate(t, text, "--mutant", "1", baseline=golden) == []
    assert gate(t, text.replace("#ifdef REFUNDS", "/*").replace("#endif", "*/"), baseline=golden) == []


def check_other_ways_to_leave_code_out(t):
    body = "x++;\nassert(x)"
    write(t, TILL % ("", body))
    assert gate(t, TILL % ("", body), "--skip", "init") == [("m.pml", 4, "x++", "it is skipped")]
    assert gate(t, TILL % ("// cairn mutate: off", body)) == [("m.pml", 4, "x++", "it is skipped")]
    assert gate(t, TILL % ("", f"skip;\n#if 0\n{body}\n#endif")) == [("m.pml", 6, "x++", ABSENT)]
    assert gate(t, TILL % ("", f"end: false;\n{body}")) == ["remove 'x++'"]
    assert gate(t, TILL % ("", "skip")) == []
    inline = "inline f() { x = (x < 1); assert(x) }"
    write(t, TILL % (inline, "f()"))
    assert gate(t, TILL % (inline, "skip")) == [("m.pml", 2, "x = (x < 1)", ABSENT)]
    write(t, TILL % ("", "byte own; own++; assert(own)"))
    assert gate(t, TILL % ("", "byte own; own++")) == ["remove 'own++'"]


def check_code_is_missed_whatever_its_line_looks_like(t):
    write(t, TILL % ("", "x = 1;\nassert(x)"))
    for body in 'x = 1; printf("a");\nprintf("b"); assert(x)', "x =\n1\nassert(x)", "if :: x = 1 fi":
        assert gate(t, TILL % ("", f"skip;\n#if 0\n{body}\n#endif")) == [("m.pml", 6, "x = 1", ABSENT)], body
    for rest, sum_ in ("skip", 1), ("x = 2", 3):
        text = TILL % ("#define OPT(s) " + rest, f"OPT(x = 1); x++; assert(x == {sum_})")
        assert gate(t, text) == [("m.pml", 4, "x = 1", ABSENT)], rest
    others = "skip;\n#if 0\nbyte y, x = 1; x = 10; x = 1 + y; a.x = 1; xx = 1\n#endif"
    assert gate(t, TILL % ("", others)) == []


def check_code_is_missed_in_a_new_scope(t):
    write(t, TILL % ("", "x = 1; assert(x)"))
    assert gate(t, TILL % ("inline f() { x = 1; assert(x) }", "skip")) == [("m.pml", 2, "x = 1", ABSENT)]
    renamed = TILL.replace("init", "active proctype Q()") % ("#define OPT(s) skip", "OPT(x = 1); assert(x < 2)")
    assert gate(t, renamed) == [("m.pml", 4, "x = 1", ABSENT)]
    write(t, TILL % ("inline f() { x = 1 }", "x = 1; assert(x)"))
    assert gate(t, TILL % ("inline f() { x = 1 }", "assert(!x)")) == []


def check_code_is_missed_in_another_known_scope(t):
    other = "#define OPT(s) skip\nbyte y; active proctype Q() { y++; assert(y); %s }"
    write(t, TILL % (other % "skip", "x = 1; assert(x)"))
    assert gate(t, TILL % (other % "OPT(x = 1)", "skip")) == [("m.pml", 3, "x = 1", ABSENT)]
    write(t, TILL % (other % "OPT(x = 1)", "x = 1; assert(x)"))
    assert gate(t, TILL % (other % "OPT(x = 1)", "skip")) == []


def check_rewritten_code_with_a_copy_that_the_baseline_lacks(t):
    model = TILL % ("", "%s;\nassert(x);\n#ifdef BUG\nx--; x++;\n#endif")
    write(t, model % "x++")
    t.file("known", (t.folder / "known").read_text().partition("# Copies")[0])
    assert gate(t, model % "x = x + 1") == []
    assert gate(t, TILL % ("inline unused() { x++; x-- }", "x = 1; assert(x == 1)")) == []


def check_new_code_does_not_excuse_what_it_displaces(t):
    model = TILL % ("#define OPT(s) skip", "%s;\nassert(x);\n%s")
    write(t, model % ("x++", "skip"))
    assert [entry[2] for entry in gate(t, model % ("x = 5", "OPT(x++)"))] == ["x++"]


def check_a_guard_is_missed_unless_it_was_rewritten(t):
    body = "if :: (x > 0 && x < 5) -> x = 1 :: else fi;"
    write(t, TILL % ("", body + "\nassert(!x)"))
    noticed = [line.split("\t")[-1] for line in (t.folder / "known").read_text().splitlines() if line[:7] == "noticed"]
    found = gate(t, TILL % ("", "skip;\n#if 0\n" + body.replace(" ", "\n") + "\n#endif"))
    assert len(noticed) == 3 and [entry[2] for entry in found] == noticed, (found, noticed)
    assert gate(t, TILL % ('#define LOG(e) printf("%d", e)', "LOG((x > 0 && x < 5)); assert(!(x > 0 && x < 5))")) == []


def check_a_file_that_is_no_longer_included(t):
    (t.folder / "parts").mkdir()
    part, model = "active proctype P() { x++; assert(x) }\n", TILL % ('#ifdef PART\n#include "%s"\n#endif', "skip")
    write(t, model % t.file("parts/p.h", part), "-D", "PART")
    assert gate(t, model % "parts/p.h") == [("parts/p.h", 1, "x++", ABSENT)]
    assert gate(t, model % t.file("q.h", part), "-D", "PART") == []
    write(t, model % "q.h", "-D", "PART")
    assert gate(t, TILL % ("", "skip")) == [("q.h", 1, "x++", ABSENT)]
    (t.folder / "q.h").unlink()
    assert gate(t, TILL % ("", "skip")) == []


def check_code_that_was_never_checked_is_not_missed(t):
    model = TILL % ("", "%s;\nassert(x);\n#ifdef BUG\nx++;\n#endif\n// cairn mutate: off\nx++;")
    write(t, model % "x++")
    assert gate(t, model % "x = 1") == []
    model = model.replace("BUG\nx++;", "BUG\nx--; x++;")
    write(t, model % "x++")
    assert gate(t, model % "x = 1") == []
    model = TILL % ("inline f() { x++ %s }", "f();\nassert(x)")
    write(t, model % "")
    assert gate(t, model % "; assert(x == 1)") == []


def check_a_failed_test_line_with_its_own_macros_is_no_pass(t):
    model = "// cairn test:\n// cairn test: %s\n" + TILL % ("", "x++; assert(x);\n#ifdef MORE\nx--; assert(x)\n#endif")
    for line in "-D MORE", "--nonsense -D MORE", "-D MORE --invariant nobody":
        done = t.error("mutate", t.file("m.pml", model % line), "--json", "-", status=3,
                       says="m.pml:2: no change was checked with the macros of this test line")
        assert json.loads(done.stdout)["failed_test_lines"] == ["m.pml:2"]
    t.run("mutate", t.file("m.pml", model % "-D MORE --expect violated"))


if __name__ == "__main__":
    sys.exit(main(globals()))
