#!/usr/bin/env python3
"""`cairn conform`: its verdicts, how it reads logs, what it says of a mismatch, and its limits."""

import gzip
import json
import re
import signal
import subprocess
import sys

import browser
from harness import ROUND, large, main
from readiness import HANG_SECONDS, has_grown_to, wait_until

LOCK = r"""bool busy; byte n;
active [2] proctype P() {
  atomic { !busy -> busy = true };
  printf("enter %d\n", _pid);
  atomic { n++; if :: n > 1 -> printf("second\n") :: else fi };
  printf("leave "); printf("%d of %d\n", _pid, n);
  busy = false
}
"""
LOG = "enter 1\nleave 1 of 1\nenter 0\nsecond\nleave 0 of 2\n"
STATUS = {"conforms": 0, "mismatch": 1, "violated": 1, "rejected": 2, "inconclusive": 3}


def one(body):
    return f"byte x; active proctype P() {{ {body} }}\n"


def conform(t, model, log, *options):
    done = t.run("conform", t.file("m.pml", model), t.file("a.log", log), "--json", "-", *options, status=None)
    result, = json.loads(done.stdout)["logs"]
    assert done.returncode == STATUS[result["verdict"]], done
    if result["trail"]:
        t.run("trail", "m.pml", result["trail"], "--quiet")
    return result


def verdict(t, *arguments):
    result = conform(t, *arguments)
    return result["verdict"], result["line"]


YES = ("conforms", None)


def check_forms_of_a_log(t):
    forms = [LOG, LOG[:-1], LOG.replace("\n", "\r\n"), "\ufeff" + LOG, LOG.encode("utf-16"),
             LOG.replace(" ", "\u00a0"), LOG.replace("of", "\x1b[1;31mof\x1b[0m"),
             LOG.replace("of", "of\x1b(B\x1b[m\x0f\x1b[K"), LOG.replace("\n", "\r"), LOG.replace("\n", " \n\n\t")]
    names = [t.file(f"{i}.log", form) for i, form in enumerate(forms)]
    out = t.run("conform", t.file("m.pml", LOCK), *names, "-", "--complete", give=LOG).stdout
    assert out.count("prints its 5 lines and ends\n") == len(forms) + 1 and "conforms: <stdin>: " in out, out
    assert t.files() == [*names, "m.pml"]
    assert verdict(t, LOCK, "\ufeff\r\nenter 1\r\n\r\nenter 0") == ("mismatch", 4)
    assert verdict(t, LOCK, "\r\r\nenter 1\r\r\renter 0") == ("mismatch", 5)


def check_selection(t):
    stamped = "".join(f"12:0{i} {line}\nnoise\n" for i, line in enumerate(LOG.splitlines()))
    assert verdict(t, LOCK, stamped) == ("mismatch", 1)
    assert "hint: --ignore" in t.run("conform", "m.pml", "a.log", status=1).stdout
    result = conform(t, LOCK, stamped, "--ignore", "^[0-9:]*", "--only", "^enter", "--only", "^leave")
    assert (result["verdict"], result["lines"], result["skipped"]) == ("conforms", 4, 6), result
    assert verdict(t, LOCK, "leave 7 of 9\n", "--only", "of", "--ignore", "[0-9]|of") == YES
    assert verdict(t, LOCK, "enter 1\nnoise\nenter 1\n", "--only", "enter") == ("mismatch", 3)


def check_bad_input(t):
    words = ["conform", t.file("m.pml", LOCK), t.file("a.log", LOG)]
    t.error(*words, "--only", "nothing", says="leave none of its lines")
    t.error(*words, "--only", "(", says="is no regular expression")
    t.error(*words, "--ignore", r"\d+(", says="is no regular expression")
    t.error(*words, "--trail", "a.log", "--force", says="names the log itself")
    t.error(*words, "-", "-", says="standard input")
    t.error(*words[:2], t.file("blank.log", "\n \n"), says="the log is empty")
    t.error(*words[:2], t.file("binary.log", "enter 1\n\0"), says="binary.log:2 has a null byte")
    assert "conforms: a.log" in t.error(*words[:2], "none.log", "a.log", says="none.log").stdout
    t.error("conform", t.file("silent.pml", one("x++")), "a.log", says="prints nothing")
    t.error("conform", t.file("start.pml", one('byte y = 1 / x; printf("a")')), "a.log", says="division by zero")
    t.error("conform", t.file("m.dve", ROUND), "a.log", says="needs a Promela model")
    t.error("conform", t.file("c.pml", one("c_code { now.x++; }")), "a.log", says="without embedded C")


def check_the_end(t):
    assert verdict(t, LOCK, "enter 1\n") == YES
    assert verdict(t, LOCK, "enter 1\n", "--complete") == ("mismatch", 1)
    blocked, = conform(t, one(r'printf("a\n"); x > 0'), "a\n", "--complete")["blocked"]
    assert (blocked["process"], blocked["statement"]) == ("P[0]", "x > 0"), blocked
    assert verdict(t, one(r'printf("a\n"); end: x > 0'), "a\n", "--complete") == YES
    assert verdict(t, one(r'printf("a\n"); atomic { do :: skip od }'), "a\n", "--complete") == ("mismatch", 1)


def check_unfinished_lines(t):
    assert verdict(t, LOCK, "enter 1\nleave") == YES
    assert verdict(t, LOCK, "enter 1\nleave\n") == ("mismatch", 2)
    assert verdict(t, one('printf("a")'), "a\n", "--complete") == YES
    assert verdict(t, one('printf("a")'), "a\nb\n") == ("mismatch", 2)
    assert conform(t, one('printf("a")'), "ab\n")["instead"][0]["text"] == "a"


def check_alternatives(t):
    model = one(r'if :: printf("sent 1 to 7!\n") :: printf("stop\n") :: printf("sent %d to %d\n", 12, 34) '
                r':: printf("sent 1 to %d\n", 2) fi')
    found = [(a["text"], a["difference"]) for a in conform(t, model, "sent 1 to 7\n")["instead"]]
    assert found == [("sent 1 to 2", "model 2, log 7"), ("sent 12 to 34", "model 12, log 1; model 34, log 7"),
                     ("sent 1 to 7!", None), ("stop", None)], found
    many = conform(t, one(r'select (x : 0 .. 200); printf("%d %d\n", x, x)'), "177 1777\n")["instead"]
    assert len(many) == 8 and many[0]["text"] == "177 177", many


def check_obstacles(t):
    def first(model, log):
        blocked = conform(t, model, log)["blocked"][0]
        return blocked["print"]["line"], blocked["process"], blocked["reason"]
    assert first(LOCK, "enter 1\nenter 0\n") == (4, "P[0]", "busy is true")
    assert first(LOCK, "enter 1\nsecond\n") == (5, "P[1]", "n > 1 is false: n is 1")
    assert first(LOCK, "second\n") == (5, None, None)
    guarded = one(r'printf("a\n"); x = 2; if :: x > 5 -> printf("b\n") :: else fi')
    assert first(guarded, "a\nb\n")[2] == "x > 5 is false: x is 2"


def check_the_trail(t):
    t.file("m.pml", LOCK)
    t.file("a.log", "1 enter 1\n2 </script>\x1b[2J\n")
    done = t.run("conform", "m.pml", "a.log", "--ignore", "^[0-9]", "--diagnostics", "gcc", status=1)
    assert done.stdout.startswith("mismatch: a.log:2: ") and done.stderr.startswith("a.log:2:1: error: "), done
    shown = t.run("trail", "m.pml", "m.log.trail", "--json", "t.json").stdout
    assert "cannot print a.log:2: 2 </script>?[2J" in shown, shown
    assert "> enter 1\n        = a.log:1: 1 enter 1\n" in shown, shown
    assert "\x1b" not in done.stdout + shown
    for form in ("--html", "--svg"):
        assert "2 </script>" not in t.run("trail", "m.pml", "m.log.trail", form, "-").stdout
    text = (t.folder / "m.log.trail").read_text()
    for damaged in (text.replace("remark ", "remark 9"), text.replace("purpose", "remark 1")):
        t.error("trail", "m.pml", t.file("bad.trail", damaged), says="damaged")
    t.run("conform", "m.pml", t.file("b.log", LOG), "a.log", "--trail", "t.trail", status=1)
    assert t.run("trail", "m.pml", "t.log-1.trail", "-q").stdout == LOG and "t.log-2.trail" in t.files()


def check_faults(t):
    assert verdict(t, one(r'printf("a\n"); assert(x); printf("b\n")'), "a\n") == YES
    assert verdict(t, one(r'printf("a\n"); x = 1 / x'), "a\n") == YES
    assert verdict(t, one(r'if :: assert(x) :: x++; x++; x++ fi; printf("a\n")'), "a\n") == YES
    result = conform(t, one(r'printf("a\n"); assert(x); printf("b\n"); printf("c\n")'), "a\nb\nc\n")
    assert (result["verdict"], result["line"]) == ("violated", 2) and "assertion: x (m.pml:1)" in result["message"]
    assert t.run("trail", "m.pml", "m.log.trail").stdout.startswith("violated: assertion: x")
    assert verdict(t, one(r'if :: printf("a\nc\n") :: assert(0); printf("a\nb\n") fi'), "a\nb\n") == ("violated", 2)
    assert verdict(t, one(r'atomic { printf("a\n"); x = 1 / x }'), "a\n") == ("violated", 1)
    twice = one(r'assert(x); printf("a\n"); atomic { printf("b\n"); x = 1 / x }')
    assert verdict(t, twice, "a\nb\n") == ("violated", 1)
    assert "division by zero" in conform(t, one(r'printf("a\n"); x = 1 / x; printf("b\n")'), "a\nb\n")["error"]


def check_invariants(t):
    model = one(r'printf("a\n"); x = 1; x = 0; printf("b\n"); atomic { x = 2; printf("c\n") }')
    model += "ltl small { [] (x < 2) } ltl zero { [] (x == 0) } ltl live { <> (x == 2) }"
    assert verdict(t, model, "a\nb\nc\n") == YES
    for options, line in [(["--invariant", "x < 2"], 3), (["--claim", "small"], 3), (["--ltl", "[] (x != 1)"], 2),
                          (["--claim", "small", "--claim", "zero"], 2), (["--invariant", "x > 0"], 1)]:
        assert verdict(t, model, "a\nb\nc\n", *options) == ("violated", line), options
    assert "violates the invariant x > 0" in t.run("trail", "m.pml", "m.log-4.trail").stdout
    assert verdict(t, model, "a\n", "--claim", "zero") == YES
    assert verdict(t, model, "a\nc\n", "--claim", "zero") == ("mismatch", 2)
    assert verdict(t, one(r'if :: x = 1 :: skip; skip fi; x = 0; printf("a\n")'), "a\n", "--ltl", "[] !x") == YES
    words = ["conform", t.file("m.pml", model), t.file("a.log", "a\n")]
    t.error(*words, "--claim", "live", says="ltl live cannot be checked along a log")
    t.error(*words, "--claim", "other", says="it has small, zero, live")


def check_unchecked_claims_are_named(t):
    model = one(r'printf("a\n")') + "ltl p { [] (x < 2) } ltl q { <> x } never { skip }"
    words = ["conform", t.file("m.pml", model), t.file("a.log", "a\n")]
    assert "not checked: the model's claims p, q, never_0;" in t.run(*words, "--quiet").stderr
    assert json.loads(t.run(*words, "--claim", "p", "--json", "-").stdout)["unchecked"] == ["q", "never_0"]
    t.file("m.pml", one(r'printf("a\n")') + "ltl p { [] (x < 2) }")
    assert t.run(*words, "--claim", "p").stderr == ""


def check_a_last_line_that_is_cut_off(t):
    assert conform(t, LOCK, "enter 1\nleave 1 o")["cut_off"]
    assert not conform(t, LOCK, "enter 1\nleave 1 o\n")["cut_off"] and not conform(t, LOCK, "enter 1\nsec")["cut_off"]
    t.error("conform", "m.pml", t.file("a.gz", gzip.compress(LOG.encode())), says="gzip -dc")


def check_a_silent_pipe(t):
    """The pipe stays open, so only the limit can end the command."""
    t.use_real_time()
    process = t.start("conform", t.file("m.pml", LOCK), "-", "--time", "0.3", stdin=subprocess.PIPE)
    assert process.wait(timeout=HANG_SECONDS) == 3
    assert b"time limit" in process.stdout.read() + process.stderr.read()


@large
def check_an_interrupt(t):
    """Without the signal, the search would go on until its memory is full, and say that."""
    model = 'int a, b; active proctype P() { do :: a++ :: b++ :: a == b + 2000000000 -> printf("far\\n") od }'
    for number in signal.SIGINT, signal.SIGTERM:
        process = t.start("conform", t.file("m.pml", model), t.file("a.log", "far\n"), "--memory", t.room(1000),
                          "--compiler", "tcc", "--json", "-")
        wait_until(process, lambda: has_grown_to(process, float(t.room(60).rstrip("M"))))
        process.send_signal(number)
        result, = json.loads(process.communicate(timeout=HANG_SECONDS)[0])["logs"]
        assert process.returncode == 3 and "interrupt" in result["message"], result


def check_atomic_sequences(t):
    for compiler in ("tcc", "none"):
        loop = one(r'atomic { do :: printf("a\n") :: break od }; printf("b\n")')
        assert verdict(t, loop, "a\n" * 50 + "b\n", "--compiler", compiler, "--trail", "t.trail") == YES
    assert verdict(t, one(r'atomic { do :: printf("a\n") od }'), "a\na\n") == ("inconclusive", 2)


@large
def check_many_paths(t):
    model = one(r'atomic { for (x : 1 .. 40) { if :: printf("a\n") :: printf("b\n") fi } }')
    assert verdict(t, model, "a\nb\n" * 20) == YES
    assert verdict(t, model, "a\nb\n" * 19 + "c\n") == ("mismatch", 39)


def check_many_processes(t):
    model = r'proctype Q(byte n) { printf("%d\n", _pid); if :: run Q(n) :: skip fi } init { run Q(0) }'
    assert verdict(t, model, "".join(f"{i}\n" for i in range(1, 40))) == YES


def check_limits(t):
    model = r'int n; active proctype P() { do :: n++ :: printf("%d\n", n) od }'
    assert verdict(t, model, "3\n70\n") == YES
    for limit in (["--max-states", "500"], ["--time", "0.05"]):
        assert verdict(t, model, "3\n2\n", *limit) == ("inconclusive", 2)
    assert verdict(t, model.replace(", n)", ", 3)"), "3\n2\n") == ("mismatch", 2)


def check_the_interpreter_alone(t):
    words = ["conform", t.file("m.pml", LOCK), t.file("a.log", "second"), "--json", "-", "--compiler"]
    for compiler in "none", "tcc":
        assert json.loads(t.run(*words, compiler, status=1).stdout)["interpreter_only"] == (compiler == "none")


@large
def check_a_limit_while_an_error_is_located(t):
    """Line 1 is the first that needs an error. The time limits end each of the searches in turn."""
    model = "short n; " + one(r'do :: n < 5000 -> n++ :: break od; atomic { printf("a\nb\nc\n"); assert(0) }')
    seen = set()
    for i in range(100):
        done = t.run("conform", t.file("m.pml", model), t.file("a.log", "a\nb\nc\n"), "--no-audit", "--no-reduce",
                     "--time", f"{0.002 * 1.2 ** i:.6f}", status=None)
        if done.returncode == 1:
            seen.add((done.stdout.split(":")[2], "earlier lines undecided" in done.stdout))
        if ("1", False) in seen:
            break
    assert seen == {("3", True), ("1", False)}, seen


def check_progress_within_a_line(t):
    model = 'int n, m; active proctype P() { do :: n++ :: m++ :: n + m > 0 -> printf(".") od }'
    assert verdict(t, model, "." * 100, "--max-states", "5000") == YES


@large
def check_endless_line(t):
    assert "without a newline" in conform(t, one('do :: printf("........") od'), "a\n", "--only", "a")["message"]


@large
def check_long_logs(t):
    """The states of the whole log are far more than may be stored."""
    model = r'byte x; active proctype P() { do :: x = (x + 1) % 8 :: x == 7 -> x = 0; printf("a\n") od }'
    short, long = (conform(t, model, "a\n" * n + "b\n", "--max-states", "100") for n in (1000, 10000))
    assert (long["verdict"], long["line"]) == ("mismatch", 10001) and long["visited"] <= 10 * short["visited"]


@large
def check_runs_that_never_meet(t):
    """The paths for all values of x need 10 MB."""
    model = one(r'select (x : 0 .. 29); do :: printf("a\n") :: printf("%d\n", x); assert(x != 7) od')
    limits = ["--memory", t.room(8), "--max-states", "1000", "--compiler", "tcc", "--trail", "t.trail"]
    for last, expected in [("21\n", YES), ("61\n", ("mismatch", 10001))]:
        assert verdict(t, model, "a\n" * 10000 + last, *limits) == expected
        assert t.run("trail", "m.pml", "t.trail", "-q").stdout.startswith("a\n" * 10000)
    assert verdict(t, model, "a\n" * 3000 + "7\n", *limits) == YES
    assert verdict(t, model, "a\n" * 3000 + "7\na\n", *limits) == ("violated", 3002)


@large
def check_a_log_larger_than_memory(t):
    model = r'int n; active proctype P() { do :: d_step { n++; printf("%d\n", n) } od }'
    log = "".join(f"{i}{' ' * 50}\n" for i in range(1, 400001)).replace("\n20000 ", "\n7 ")
    result = conform(t, model, log, "--memory", t.room(16), "--compiler", "tcc", "--max-states", "1000")
    assert (result["verdict"], result["line"], result["lines"]) == ("mismatch", 20000, 400000), result
    remarks = re.findall(r"a.log:(\d+): (\d+)", (t.folder / result["trail"]).read_text())
    assert remarks == [("20000", "7")] + [(str(i), str(i)) for i in range(1, 20000)]
    wide = "".join(f"{i % 100}{' ' * 5000}\n" for i in range(1, 5000))
    assert verdict(t, model, wide, "--memory", t.room(16), "--compiler", "tcc") == ("mismatch", 100)
    t.environment["TMPDIR"] = "none"
    t.error("conform", "m.pml", "a.log", "--compiler", "none", status=3, says="set TMPDIR")
    assert verdict(t, model, "1\n2\n", "--compiler", "none") == YES


@large
def check_blocks_of_a_log(t):
    """The padding moves the end of the first 64 KiB through every byte of a line."""
    t.file("m.pml", one('do :: printf("\U0001F600\\n") od'))
    names = [t.file(f"{encoding}-{i}.log", (" " * i + "\U0001F600\r\n" * 17000 + "b").encode(encoding))
             for encoding in ("utf-8", "utf-16", "utf-32") for i in range(6)]
    logs = json.loads(t.run("conform", "m.pml", *names, "--json", "-", status=1).stdout)["logs"]
    assert [(log["line"], log["text"]) for log in logs] == [(17001, "b")] * len(names)
    t.error("conform", "m.pml", t.file("a.log", "abc".encode("utf-16")[:-1]), says="begins like UTF-16")
    t.error("conform", "m.pml", t.file("a.log", "abc".encode("utf-16-le")), says="without a byte order mark")
    t.error("conform", "m.pml", t.file("a.log", "a\n" + "b" * (2 ** 24 + 1)), says="line 2 is longer than 16 MiB")


@large
def check_unfinished_lines_are_forgotten(t):
    """Each step ends a line and begins the next, in three ways. All of these need 25 MB."""
    model = r"""int n; byte x; active proctype P() {
      do :: atomic { n++; select (x : 0 .. 2); printf("\n%d %d_", n, x); x = 0 } od }""".replace("_", " " * 800)
    limits = ["--memory", t.room(12), "--max-states", "1000", "--compiler", "tcc", "--only", "."]
    log = "".join(f"{i} {i % 7 % 3}\n" for i in range(1, 10001))
    assert verdict(t, model, log, *limits) == YES
    result = conform(t, model, log + "10001 3\n", *limits)
    assert (result["verdict"], result["line"]) == ("mismatch", 10001) and result["trail"], result


@large
def check_the_page(t):
    browser.need(t)
    conform(t, LOCK, "<b> enter 1\n<b> enter 0\n", "--ignore", "<b>")
    t.run("trail", "m.pml", "m.log.trail", "--html", "m.html")
    with browser.Browser(t.folder / "m.html") as page:
        assert "cannot print a.log:2: <b> enter 0" in page.value("document.getElementById('verdict').innerText")
        assert "= a.log:1: <b> enter 1" in page.value("document.querySelectorAll('#steps li')[2].innerText")


if __name__ == "__main__":
    sys.exit(main(globals()))
