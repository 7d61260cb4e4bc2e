#!/usr/bin/env python3
"""The profile of a state space, the advice that starts from it, and the progress line."""

import re
import signal
import sys
import time

from harness import ENDLESS, large, main, on_terminal

FILTER = """byte level[3], victim[3], inside;
%s
active [3] proctype P() {
  byte l, k; %s
  do
  :: l = 1;
     do
     :: l < 3 -> level[_pid] = l; victim[l] = _pid; k = 0;
        do
        :: k < 3 -> (k == _pid || level[k] < l || victim[l] != _pid); k++
        :: else -> break
        od;
        l++
     :: else -> break
     od;
     inside++; assert(inside == 1); %s; inside--; level[_pid] = 0
  od
}
"""
LINK = """mtype = { data, ack, junk };
chan down = [%d] of { mtype, byte }, up = [%d] of { mtype, byte };
%s
active proctype Sender() {
  byte number, seen;
  end: do
  :: down ! data, number
  :: up ? ack, seen -> if :: seen == number -> number = (number + 1) %% 4; %s :: else fi
  :: up ? junk, _
  od
}
active proctype Receiver() {
  byte got, wanted;
  end: do
  :: down ? data, got -> if :: got == wanted -> wanted = (wanted + 1) %% 4 :: else fi; up ! ack, got
  :: down ? data, _
  :: down ? data, _ -> up ! junk, 0
  od
}
"""
SHUFFLE = """byte card[5] = { 0, 1, 2, 3, 4 }, t;
active [4] proctype Swap() {
  do :: d_step { t = card[_pid]; card[_pid] = card[_pid + 1]; card[_pid + 1] = t; t = 0; assert(card[0] < 5) } od
}
%s
"""
CLOCKS = """int clock[3]; chan post = [1] of { int };
active [3] proctype Node() {
  int stamp;
  end: do
  :: atomic { post ! clock[_pid]; clock[_pid]++ }
  :: atomic { post ? stamp -> if :: stamp > clock[_pid] -> clock[_pid] = stamp :: else fi; stamp = 0 }
  od
}
"""
DVE = """byte flag[3]; int laps;
""" + "".join(f"""process P{i} {{ byte n; state a, b; init a; trans a -> b {{ effect flag[{i}] = n, n = (n + 1) % 3; }},
  b -> a {{ guard laps >= 0; effect laps = laps + {int(i == 0)}; }}; }}
""" for i in range(3)) + "system async;\n"

PLANTED = [
    ("entries", FILTER % ("int entries;", "", "entries++; assert(entries > 0)")),
    ("P:visits", FILTER % ("", "short visits;", "visits++; assert(visits != 0)")),
    ("wins", FILTER % ("int wins[3];", "", "wins[_pid]++; assert(wins[_pid] > 0)")),
    ("down", LINK % (60, 1, "", "skip")),
    ("up", LINK % (1, 40, "", "skip")),
    ("sent", LINK % (2, 2, "int sent;", "sent++; assert(sent > 0)")),
    ("debt", SHUFFLE % ("int debt;\n"
                        "active proctype Bank() { do :: card[0] == 4 -> debt = debt - 3; assert(debt < 0) od }")),
    ("log", SHUFFLE % "chan log = [20] of { byte };\nactive proctype L() { end: do :: log ! card[0] :: log ? 3 od }"),
    ("clock", CLOCKS),
    ("laps", DVE),
]


def first_row(t, text, *options):
    model = t.file("m.dve" if "system async" in text else "m.pml", text)
    return t.check(model, "--max-states", "35000" if options else "150000", *options, status=3)["profile"]["rows"][0]


@large
def check_a_planted_cause_comes_first(t):
    for name, text in PLANTED:
        assert first_row(t, text)["name"] == name, name


@large
def check_it_comes_first_with_any_method(t):
    for name, text in PLANTED:
        for options in (["--plan", "auto", "--plan-after", "1000"], ["--threads", "2", "--store", "tree"],
                        ["--order", "dfs", "--store", "bitstate"]):
            row = first_row(t, text, *options)
            assert row["name"] == name, (name, options, row)


def check_the_advice_starts_from_it(t):
    out = t.run("check", t.file("m.pml", PLANTED[5][1]), "--max-states", "100000", status=3).stdout
    assert re.search(r"\n +sent +m.pml:3 +\d+ values from 0 to \d+; still growing\n", out), out
    assert re.search(r"\nadvice +sent is still growing; bound it \(see docs/tasks/patterns.md#timers\)\n +or try ",
                     out), out
    out = t.run("check", t.file("m.pml", PLANTED[3][1]), "--max-states", "100000", status=3).stdout
    assert re.search(r"\nadvice +lower the capacity of down, or send fewer different messages\n", out), out


def advice_of(t, *words):
    out = t.run("check", *words, status=3).stdout
    lines = re.search(r"^advice .*\n(?: {12}.*\n)*", out, re.MULTILINE)[0].splitlines()
    assert len(lines) <= 6 and max(map(len, lines)) <= 80, lines
    return " ".join(line[12:] for line in lines)


SERVERS = """byte seen[5], total; chan jobs = [2] of { byte };
inline note(n) { seen[_pid] = n;
  total = (total + n) %% 3 }
active [5] proctype server() {
  byte job;
  end: do
  :: %s { jobs?job;
       note(job);
       assert(seen[_pid] + total < 9) }
  od
}
active proctype client() { end: do :: jobs!0 :: jobs!1 :: jobs!2 :: jobs!3 od }
"""


@large
def check_handlers_are_named_before_an_array(t):
    words = ["m.pml", "--plan", "none", "--max-states", "1500000"]
    t.file("m.pml", SERVERS % "")
    assert re.fullmatch(r"in \d+ % of the states a process is midway through a handler or loop "
                        r"at lines 7-9 \(server\); "
                        r"make it atomic \(this changes the model: it hides races\) or shorten seen, .* or try .*",
                        advice_of(t, *words)), advice_of(t, *words)
    t.file("m.pml", SERVERS % "atomic")
    assert t.check(*words)["verdict"] == "verified"
    assert "atomic" not in advice_of(t, *words[:-1], "20000")


def check_a_process_that_waits_is_not_in_a_handler(t):
    t.file("m.pml", """byte turn; chan c = [3] of { byte };
        active [7] proctype P() { end: do :: c?0; c?1; turn == 0; c?2 od }
        active proctype Q() { end: do :: c!0 :: c!1 :: c!2 :: turn = 1 - turn od }""")
    assert "atomic" not in advice_of(t, "m.pml", "--plan", "none", "--max-states", "50000")


@large
def check_the_advice_fits_the_screen(t):
    chain = [f"{t.source}/tests/faults/inputs/chain-with-failover.pml",
             "-D", "N=5", "-D", "WRITES=4", "-D", "CRASHES=2"]
    small = ["--memory", t.room(4), "--disk", "0", "--compiler", "tcc"]
    for words in (["--claim", "none", "--time", "3"], ["--claim", "finishes", "--fairness", "weak", *small],
                  ["--claim", "none", "--forget", "cache", *small]):
        advice = advice_of(t, *chain, *words)
        assert re.search(r"at lines \d+-\d+.* \((node|master)\)", advice), advice
        assert "changes the model" in advice and " or try " in advice, advice


COUNTERS = """int n, copy; chan c = [1] of { int };
active proctype P() { int i; end: do :: %s od }
active proctype Q() { end: do :: c?copy; assert(copy != -7 && n != 7000000) od }
"""


def check_a_counter_with_a_visible_bound_is_not_growing(t):
    def trends(step):
        answer = t.check(t.file("m.pml", COUNTERS % step), "--plan", "none", "--max-states", "3000", status=3)
        return {r["name"]: r["trend"] for r in answer["profile"]["rows"] if r["name"] in ("n", "copy")}
    for step in ["n < 1000000 -> n++; c!n", "n = (n + 1) % 1000000; c!n", "n++; n = n % 1000000; c!n",
                 "n = (n + 1) & 1048575; c!n", "for (n : 1 .. 1000000) { c!n }", "n + 2 <= 1000000 -> n = n + 2; c!n",
                 "n++; c!n; if :: n == 1000000 -> n = 0 :: else fi", "if :: n >= 1000000 :: else -> n++; c!n fi",
                 "n = (n < 1000000 -> n + 1 : 0); c!n", "n > -1000000 -> n = n - 2; c!n"]:
        assert trends(step) == {"n": "spreading", "copy": "spreading"}, step
    assert advice_of(t, "m.pml", "--max-states", "3000").startswith("lower the model's bound on n ")
    for step in ["n >= 0 -> n++; c!n", "n < 1000000 -> n = n - 2; c!n", "n < 5 -> n++ :: n++; c!n",
                 "n < 5 || n > 0 -> n++; c!n",
                 "n <= copy -> n++; c!n", "n < copy + 2 -> n++; c!n", "n - copy < 2 -> n++; c!n",
                 "i = n; i++; n = i; i = 0; c!n", "if :: n == 0 :: else fi; n++; c!n", "for (i : 1 .. 3) { n++; c!n }"]:
        assert trends(step) == {"n": "growing", "copy": "growing"}, step


def check_a_loop_or_a_clause_bounds_a_counter(t):
    for body, trend in [("{ do :: i < 1000000 -> i++; n++ :: else -> break od }", "spreading"),
                        ("{ for (i : 1 .. 1000000) { n++ } }", "spreading"),
                        ("provided (n < 1000000) { do :: n++ od }", "spreading"),
                        ("{ do :: i < 1000000 -> i++ :: n++ od }", "growing"),
                        ("{ do :: a[0] < 3 -> a[1]++; n = a[1] od }", "growing")]:
        model = t.file("m.pml", f"int n, i, a[2]; active proctype p() {body}")
        rows = t.check(model, "--plan", "none", "--max-states", "30000", status=3)["profile"]["rows"]
        assert [r["trend"] for r in rows if r["name"] == "n"] == [trend], (body, rows)


@large
def check_a_loop_that_polls_is_no_part_of_a_handler(t):
    lines = (SERVERS % "").split("\n")
    lines[6] += " do :: total < 100 -> break :: else -> skip od;"
    advice = advice_of(t, t.file("m.pml", "\n".join(lines)), "--plan", "none", "--max-states", "1500000")
    assert "at lines 8-9 (server)" in advice, advice


def check_a_small_search_is_counted_exactly(t):
    model = t.file("m.pml", SHUFFLE % "")
    assert t.check(model)["profile"] is None and "profile" not in t.run("check", model).stdout
    for options in ([], ["--threads", "2", "--plan", "none"], ["--ltl", "[] (t == 0)"], ["--store", "comback"]):
        row, = t.check(model, "--profile", *options)["profile"]["rows"]
        assert (row["name"], row["kind"], row["line"], row["values"], row["high"], row["trend"]) == \
            ("card", "array", 1, 120, 4, "steady"), row
    out = t.run("check", model, "--profile").stdout
    assert "distinct values in all visited states" in out and "advice" not in out, out


def check_a_bounded_model_is_not_told_to_bound_anything(t):
    out = t.run("check", t.file("m.pml", FILTER % ("", "", "skip")), "--max-states", "3000", status=3).stdout
    assert "\nprofile " in out and "growing" not in out and "bound it" not in out, out
    rounds = """byte a[14], round;
    active [14] proctype P() {
      end: do :: atomic { a[_pid] < 3 -> a[_pid]++ } :: atomic { a[_pid] == 3 && round < 50 -> round++; a[_pid] = 0 } od
    }"""
    row = first_row(t, rounds)
    assert row["name"] == "a" and row["trend"] != "growing", row


def check_an_interrupt_shows_it(t):
    process = t.start("check", t.file("m.pml", PLANTED[0][1]), "--checkpoint", "saved,0.1", text=True)
    while not (t.folder / "saved").exists():
        assert process.poll() is None
        time.sleep(0.02)
    process.send_signal(signal.SIGINT)
    out = process.communicate(timeout=100)[0]
    assert process.returncode == 3 and re.search(r"\nprofile .*\n +\S+ +m.pml:\d+ ", out), out


@large
def check_the_progress_line_names_the_property(t):
    _, _, shown = on_terminal(t, "check", t.file("m.dve", ENDLESS), "--time", "2")
    assert re.search(rb"safety: [\d,]+ states, [\d,]+ open \(growing\)", shown), shown


def check_symbolic_values_have_their_names(t):
    model = t.file("m.pml", "mtype = { idle, lost, busy }; mtype:side = { left, right };\n"
                   "mtype phase = idle; mtype:side at[2]; init { phase = busy; at[1] = left; assert(phase && at[1]) }")
    rows = t.check(model, "--profile")["profile"]["rows"]
    assert {r["name"]: r["names"] for r in rows if "names" in r} == {"phase": ["idle", "busy"], "at": ["left", "0"]}
    out = t.run("check", model, "--profile").stdout
    assert " 2 values in {idle, busy}\n" in out and " 2 contents of 2 elements in {left, 0}\n" in out, out


def check_a_clock_comes_before_its_copies(t):
    model = "int due, clock; chan c = [1] of { int };\ninit { do :: atomic { %s; assert(due + clock > 0) } od }"
    for step in ["clock++; due = clock + 50", "clock++; due = clock; due = 2 * due",
                 "clock++; c!clock * 2; c?due", "due = clock + 1; clock = due; clock++"]:
        answer = t.check(t.file("m.pml", model % step), "--max-states", "2000", status=3)
        assert [(r["name"], r.get("follows")) for r in answer["profile"]["rows"]] == \
            [("clock", None), ("due", "clock")], step
    out = t.run("check", "m.pml", "--max-states", "2000", status=3).stdout
    assert "; still growing; follows clock\nadvice      clock is still growing" in out, out


def check_a_marker_fills_no_type(t):
    links = """%s after[9] = %s, last = %s;
        active [9] proctype user() { do :: atomic { after[_pid] = last; last = %s } :: after[_pid] = %s od }"""
    for kind, marker, value in [("byte", 255, "_pid"), ("byte", 255, "30 * _pid"), ("short", 32767, "_pid - 32768")]:
        model = t.file("m.pml", links % (kind, marker, marker, value, marker))
        rows = t.check(model, "--plan", "none", "--max-states", "20000", status=3)["profile"]["rows"]
        assert {r["trend"] for r in rows} <= {"steady", "spreading"}, rows
    model = t.file("m.pml", "byte n[2], m; init { do :: n[0]++; m++ :: m == 0 -> n[1] = n[1] + 3 od }")
    rows = t.check(model, "--plan", "none", "--order", "dfs", "--max-states", "60000", status=3)["profile"]["rows"]
    assert [r["trend"] for r in rows[:2]] == ["exhausted"] * 2, rows


def check_a_counter_leads_after_its_last_rise(t):
    """The search raises n first, and then only the other variables. A random run may end early, or need not."""
    phases = """int n; byte a[8], phase;
        active proctype P() { end: do :: !phase -> atomic { n++; phase = (n == 30000) } %s od }
        active [7] proctype Q() { end: do :: phase -> a[_pid]++ od }"""
    for option, trend in [("", "growing"), (":: !phase -> break", "steady")]:
        profile = t.check(t.file("m.pml", phases % option), "--plan", "none", "--max-states", "400000",
                          status=3)["profile"]
        assert (profile["rows"][0]["name"], profile["rows"][0]["trend"]) == ("n", trend), profile
        assert " n" in " " + profile["advice"][0]["text"], profile


def check_a_probe_that_decides_has_a_profile(t):
    model = t.file("m.pml", "byte a, b; active [2] proctype P() { end: do :: a < 9 -> a++ :: b < 9 -> b++ od }\n"
                   "active proctype Q() { assert(a + b < 21) }")
    t.environment = {**t.environment, "CAIRN_CPUS": "2", "CAIRN_WINNER": "probe"}
    out = t.run("check", model, "--profile", "--plan-after", "10").stdout
    assert re.search(r"depth-first probe.*\nprofile +distinct .* a +m.pml:1 ", out, re.DOTALL), out


if __name__ == "__main__":
    sys.exit(main(globals()))
