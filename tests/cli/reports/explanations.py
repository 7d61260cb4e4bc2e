#!/usr/bin/env python3
"""What a counterexample explains: wrapped values, blocked processes, filters, and messages in charts and pages.

    explanations.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import json
import random
import re
import sys
import xml.etree.ElementTree

import browser
from harness import large, main
from trails import json_of

SVG = "{http://www.w3.org/2000/svg}"


def trail_of(t, text, name="m.pml", *words):
    t.run("check", "-q", "--trail", "last.trail", *words, t.file(name, text), status=1)
    return name, "last.trail"


# ---- wraps ---------------------------------------------------------------------------------

WRAPS = """chan c = [2] of { bit, byte }; chan r = [0] of { short };
byte g = 250, a[2]; int big = 2147483647; hidden byte h;
proctype child(byte k) { byte z = k + 250; chan own = [1] of { int }; own!256; own?z }
active proctype p() { byte first = g + 6; short s = 300; unsigned u : 3; bit b;
  atomic { g = g + 10; g = 250 }
  d_step { do :: a[0] < 200 -> a[0]++; u++ :: else -> break od; a[1]-- }
  c!!1, s;
  c?_, b;
  r!s;
  atomic { h = 255; h++ }
  big++;
  big = big - 1 + 1;
  run child(s);
  _nr_pr == 2; assert(false) }
active proctype q() { byte y; r?y; end: false }
"""


def wraps_of(run):
    return [(w["line"], w["name"], w["field"], w["value"], w["stored"], w["count"])
            for wraps in [run["initial_wraps"]] + [s["wraps"] for s in run["steps"]] for w in wraps]


def check_wraps_in_every_view(t):
    names = trail_of(t, WRAPS)
    run = json_of(t, *names)["counterexample"]
    assert wraps_of(run) == [
        (4, "p[0]:first", None, 256, 0, 1), (5, "g", None, 260, 4, 1), (6, "p[0]:u", None, 8, 0, 25),
        (6, "a[1]", None, -1, 255, 1),
        (7, "c", 2, 300, 44, 1), (8, "p[0]:b", None, 44, 0, 1), (15, "q[1]:y", None, 300, 44, 1),
        (10, "h", None, 256, 0, 1),
        (11, "big", None, 2 ** 31, -2 ** 31, 1), (13, "child[2]:k", None, 300, 44, 1),
        (3, "child[2]:z", None, 294, 38, 1),
        (3, "child[2]:z", None, 256, 0, 1)], wraps_of(run)
    assert run["wraps"] == 36 and t.check(names[0], status=1)["counterexample"] == run
    said = [w["message"] for wraps in [run["initial_wraps"]] + [s["wraps"] for s in run["steps"]] for w in wraps]
    assert said[1] == "g wraps around: 260 becomes 4, as its range is 0 to 255 (m.pml:5)", said
    for words, status in [(["check", names[0]], 1), (["check", "--reduce", "auto", names[0]], 1),
                          (["trail", *names], 0),
                          (["trail", "--svg", "-", *names], 0), (["trail", "--html", "-", *names], 0)]:
        shown = t.run(*words, status=status).stdout
        assert all(text in shown for text in said), (words, shown)
    assert t.run("trail", "--chart", *names).stdout.count("wraps around") == len(said)


def check_wraps_at_32_bits_and_in_masks(t):
    names = trail_of(t, """typedef U { unsigned v : 32 }; chan c = [1] of { U }; U s; unsigned u : 32; int x; byte b, m;
init { u = 2147483647; u++; u = u + 2147483647; s.v = u; c!s; c?u; m = ~b; m = b | ~b << 1; c!s;
  u++;
  u--;
  x = 2147483647; x = x << 1;
  c?x;
  assert(false) }
""")
    run = json_of(t, *names)["counterexample"]
    assert wraps_of(run) == [(3, "u", None, 2 ** 32, 0, 1), (4, "u", None, -1, 2 ** 32 - 1, 1),
                             (5, "x", None, 2 ** 32 - 2, -2, 1), (6, "x", None, 2 ** 32 - 1, -1, 1)], wraps_of(run)
    assert "-1 becomes 4294967295, as its range is 0 to 4294967295" in t.run("trail", *names).stdout


def check_the_search_for_wraps_is_bounded(t):
    t.file("m.pml", "short n, i; init { do :: n < 200 -> d_step { for (i : 1 .. 1000) { skip }; n++ }\n"
                    ":: else -> assert(n == 0) od }\n")
    shown = t.run("check", "m.pml", status=1).stdout
    assert re.search(r"where n = 200\n +n was .* step 400 .*\n +steps \d+ to \d+ were not searched for wraps",
                     shown), shown


@large
def check_json_counts_the_steps_that_were_not_searched(t):
    t.file("m.pml", "short n, i; init { do :: d_step { n < 11000; i = 0\n"
                    "do :: n >= 5000 && n < 6000 && i < 200 -> i++ :: else -> break od; n++ }\n"
                    ":: n == 11000 -> assert(false) od }\n")
    run = t.check("m.pml", status=1)["counterexample"]
    assert 0 < run["unsearched"] < run["left_out"]


def check_wraps_in_dve(t):
    head = "byte x = 255, y; channel {byte} b[1]; channel r;\n"
    names = trail_of(t, head + """process P { state s, t, u, v; init s; trans
 s -> t { sync b!x + 2; }, t -> u { sync r!x + 3; effect x = x + y; }; }
process Q { state s, t, u; init s; trans s -> t { sync b?y; }, t -> u { sync r?y; effect y = y + 1; }; }
system async;
""", "m.dve", "--property", "deadlock")
    assert wraps_of(json_of(t, *names)["counterexample"]) == [
        (3, "b", 1, 257, 1, 1), (4, "y", None, 258, 2, 1), (3, "x", None, 258, 2, 1)]
    assert pairs_of(t, *names) == [("b!1  #1", "#1 b: 1")]
    assert "3 of 3 steps shown" in t.run("trail", "--messages", *names).stdout
    names = trail_of(t, head + """process P { state s, t; init s; trans s -> t { effect x = 0; }; }
process Q { state s, t; init s; trans s -> t { effect y = x + 1; }; }
system sync;
""", "m.dve", "--property", "deadlock")
    assert wraps_of(json_of(t, *names)["counterexample"]) == [(3, "y", None, 256, 0, 1)]


def check_no_wrap_is_invented(t):
    """Not after a model error, not on a path that was not taken, and not from a value that only C code knows."""
    names = trail_of(t, "byte x = 255, a[1]; process P { state s; init s; "
                        "trans s -> s { effect a[x] = 1, x = x + 1; }; }\n"
                        "system async;\n", "m.dve")
    assert json_of(t, *names)["counterexample"]["wraps"] == 0
    names = trail_of(t, "byte x = 255; init { atomic { skip; if :: x++ :: x-- fi }; assert(x != 254) }\n")
    assert json_of(t, *names)["counterexample"]["wraps"] == 0
    names = trail_of(t, "byte x = 255; chan c = [2] of { byte };\n"
                        "init { atomic { c_code { now.x = 1; }; x++; c!x; c!!0; c?x; x = x + 0 }; "
                        "c?x; assert(false) }\n",
                     "m.pml", "--allow-c")
    assert json_of(t, "--allow-c", *names)["counterexample"]["wraps"] == 0
    assert pairs_of(t, "--allow-c", *names) == [("c!2  #1", "#1 c: 2"), ("c!0  #2", "#2 c: 0")]


def check_wraps_in_steps_that_are_left_out(t):
    t.file("m.pml", "byte x = 200; short n; init { do :: n < 150 -> n++; x++ :: else -> assert(false) od }\n")
    shown = t.run("check", "m.pml", status=1).stdout
    assert "steps left out" in shown and "in step 168, not shown, x wraps around: 256 becomes 0" in shown, shown
    assert "in step 168, not shown" in t.run("trail", "--variable", "n", "m.pml").stdout


@large
def check_wraps_agree_with_compiled_code(t):
    """In a model with one run, --warn truncation names the same statements, with the same first values."""
    total = 0
    for seed in range(20):
        r = random.Random(seed)
        names = ["b", "y", "s", "u", "a[y % 3]", "f.v[b]"]

        def statement():
            value = f"{r.choice(names)} {r.choice('+-*')} {r.choice([*names, 1, 7, 200])}"
            return r.choice([f"{r.choice(names)} = {value}", f"{r.choice(names)}--",
                             f"c!!{value}; c!y;\nc?{r.choice(names)}; c?_"])
        blocks = [r.choice(["atomic", "d_step", ""]) + " {\n" + ";\n".join(statement() for _ in range(3)) + " }"
                  for _ in range(3)]
        t.file("m.pml", "typedef F { byte v[2] }; F f; byte a[3] = 9; chan c = [2] of { byte };\n"
                        "init { bit b; byte y = 3; short s = 99; unsigned u : 4;\n" +
                        ";\n".join(blocks) + "; assert(false) }\n")
        answer = t.check("--warn", "truncation", "m.pml", status=1)
        said = t.run("check", "-q", "--warn", "truncation", "--diagnostics", "gcc", "m.pml", status=1).stderr
        warned = {(int(line), int(value)) for line,
                  value in re.findall(r"m\.pml:(\d+):\d+: warning: \D*?(-?\d+)", said)}
        found = {(w[0], w[3]) for w in wraps_of(answer["counterexample"])}
        assert warned == found or (len(warned) == 10 and warned < found), (seed,
                                                                           warned ^ found)  # ten warnings are printed
        total += len(warned)
    assert total > 50, total


def check_values_after_run_and_sorted_send(t):
    t.file("m.pml", "chan c = [2] of { byte }; byte x; proctype p(byte k) { byte z = k + 1; end: false }\n"
                    "init { atomic { c!5; c!!3; run p(1); c?x; assert(x == 5) } }\n")
    assert t.check("m.pml", status=1)["error"]["values"] == "x = 3"


# ---- blocked processes ---------------------------------------------------------------------

BESIDE = """byte seq = 2, head; bool done, spin; chan c = [1] of { bit };
active proctype Producer() { do :: spin = !spin od }
active proctype Consumer() { if :: seq == head + 1 :: c?_ fi; done = true }
active proctype Sometimes() { spin; spin }
ltl ends { <> done }
"""


def check_a_process_blocked_in_a_cycle(t):
    t.file("m.pml", BESIDE)
    shown = t.run("check", "m.pml", status=1).stdout
    assert """
      blocked throughout (with the values after step 0)
        Consumer[1] waits at m.pml:3
          line 3: seq == head + 1 is false: seq is 2, head is 0
          line 3: c?_ is blocked: c is empty
""" in shown, shown
    cycle = json_of(t, "m.pml")["cycle"]
    assert [w["process"] for w in cycle["blocked"]] == [p["process"] for p in cycle["idle"] if p["enabled"] == 0]
    assert len(cycle["blocked"][0]["waits"]) == 2


def check_a_process_that_others_preempt(t):
    t.file("m.pml", "bit x; bool done; active proctype Hi() priority 5 { do :: x = 1 - x od }\n"
                    "active proctype Lo() priority 2 { done = true } ltl { <> done }\n")
    t.file("m.dve", "byte done; process Hi { state s; init s; commit s; trans s -> s {}; }\n"
                    "process Lo { state s, t; init s; trans s -> t { effect done = 1; }; } system async;\n")
    t.file("r.pml", "bit x; chan r = [0] of { bit }; active proctype Hi() priority 5 { do :: x = 1 - x od }\n"
                    "active proctype S() priority 2 { r!1 } active proctype R() { r?1 } ltl { <> (x == 2) }\n")
    higher = "its priority is only 2, and Hi[0] has 5"
    for words, needs in [(["m.pml"], higher), (["r.pml"], higher),
                         (["m.dve", "--ltl", "<> (done == 1)"], "Hi is in a committed state")]:
        assert t.check(*words, status=1)["cycle"]["blocked"][0]["waits"][0]["because"] == needs


# ---- filters -------------------------------------------------------------------------------

TALK = """typedef R { byte f[2] }; R rec; byte n, nn; chan c[2] = [1] of { byte }; chan r = [0] of { bit };
active [2] proctype W() { byte x; c[_pid]?x; rec.f[_pid] = x }
active proctype Other() { r?_; nn++ }
init { n++; c[0]!5; c[1]!6; r!1; rec.f[0] + rec.f[1] + nn == 12; assert(false) }
"""


def numbers(shown):
    return [int(n) for n in re.findall(r"(?m)^ {0,3}([1-9]\d*)  ", shown)]


def expected_steps(run, messages=False, processes=None, variables=None):
    return [s["step"] for s in run["steps"] if s["fault"] or (
        (not messages or any(m["messages"] for m in s["moves"])) and
        (not processes or any(m["process"] in processes for m in s["moves"])) and
        (not variables or any(c["name"] in variables for c in s["changes"]) or
         any(x["channel"] in variables for m in s["moves"] for x in m["messages"])))]


FILTERS = [
    (["--messages"], {"messages": True}),
    (["--process", "W"], {"processes": ["W[0]", "W[1]"]}),
    (["--process", "W[1]", "--process", "Other"], {"processes": ["W[1]", "Other[2]"]}),
    (["--process", "init", "--messages"], {"processes": [":init:[3]"], "messages": True}),
    (["--variable", "r"], {"variables": ["r"]}),
    (["--variable", "n"], {"variables": ["n"]}),
    (["--variable", "x", "--variable", "rec.f[1]"], {"variables": ["W[0]:x", "W[1]:x", "rec.f[1]"]}),
    (["--variable", "W[0]:x"], {"variables": ["W[0]:x"]}),
    (["--variable", "c", "--process", "W"], {"variables": ["c[0]", "c[1]"], "processes": ["W[0]", "W[1]"]}),
]


def check_filters(t):
    names = trail_of(t, TALK)
    run = json_of(t, *names)["counterexample"]
    for words, meaning in FILTERS:
        want = expected_steps(run, **meaning)
        shown = t.run("trail", *words, *names).stdout
        assert numbers(shown) == want and 1 < len(want) < len(run["steps"]), (words, want, shown)
        assert f"{len(want)} of {len(run['steps'])} steps shown" in shown
        if "variables" in meaning:
            assert set(re.findall(r"(\S+): \S+ -> ", shown)) == set(meaning["variables"]) - {"r"}, shown
        chart = numbers(t.run("trail", "--chart", *words, *names).stdout)
        assert chart == want, (words, chart)
        picture = xml.etree.ElementTree.fromstring(t.run("trail", "--svg", "-", *words, *names).stdout)
        assert [int(e.text) for e in picture.iter(SVG + "text") if e.get("class") == "n"] == chart
    chart = t.run("trail", "--chart", "--process", "W[0]", *names).stdout
    assert "(from :init:[3])" in chart and "W[1]" not in chart, chart


def check_the_values_follow_the_error(t):
    names = trail_of(t, "byte x; init { x--; assert(x == 0) }\n")
    assert ("(m.pml:1)\n        where x = 255\n        x was last written in step 1 by :init:[0]: x-- (m.pml:1)\n"
            "      1 of 2 steps shown\n") in t.run("trail", "--messages", *names).stdout


def check_the_values_of_an_assertion_with_timeout(t):
    for body, where in [("assert(timeout || x == 0)", "timeout = 0, x = 3"),
                        ("atomic { timeout; assert(timeout || x == 0) }", "timeout = 0, x = 3"),
                        ("d_step { timeout; x++; assert(!timeout || x == 0) }", "timeout = 1, x = 4"),
                        ("d_step { timeout; x = timeout }; assert(x == 0)", "x = 1"),
                        ("assert(x == 3 && timeout)", "timeout = 0")]:
        out = t.run("check", t.file("m.pml", f"byte x = 3; init {{ {body} }}"), status=1).stdout
        assert re.search(f"^ +where {where}$", out, re.M), out


def check_wrong_filters(t):
    names = trail_of(t, TALK)
    t.error("trail", "--process", "w", *names, says="unknown process 'w'; choose from :init:, Other, W")
    t.error("trail", "--process", "W[2]", "--chart", *names, says="W[1], W[0]")
    t.error("trail", "--process", "", *names, says="")
    said = t.error("trail", "--variable", "re", "--html", "p.html", *names,
                   says="unknown variable 're'; choose from ").stderr
    assert {"rec.f", "n", "c", "W:x"} <= set(said.strip().split("from ")[1].split(", ")) and "p.html" not in t.files()
    t.error("trail", "--messages", "-q", *names, says="--messages has no effect with --quiet")
    t.error("trail", "--process", "W", "--json", "-", *names, says="--process has no effect with --json -")


# ---- charts --------------------------------------------------------------------------------

def marks_of(t, *words):
    """The SVG's labels by the height of their dots, and its lines as (class, y at the start, y at the end)."""
    root = xml.etree.ElementTree.fromstring(t.run("trail", "--svg", "-", *words).stdout)
    labels = {int(g.find(SVG + "circle").get("cy")): g.find(SVG + "title").text for g in root.iter(SVG + "g")}
    lines = [(e.get("class"), *map(int, re.fullmatch(r"M\d+ (\d+)[LC].* (\d+)", e.get("d")).groups()))
             for e in root.iter(SVG + "path") if e.get("class") in ("m", "m d")]
    return labels, lines


def pairs_of(t, *words):
    labels, lines = marks_of(t, *words)
    return [(labels[a], labels[b]) for kind, a, b in lines if kind == "m" and a != b]


def receipts(t, body, *words, capacity=3):
    """The numbers of the messages in the order of their receipt."""
    names = trail_of(t, f"chan c = [{capacity}] of {{ byte }}; byte x; init {{ {body}; assert(false) }}\n", "m.pml",
                     *words)
    pairs = pairs_of(t, *names)
    assert all(send.split("#")[1] == receipt[1:].split()[0] for send, receipt in pairs), pairs
    return [int(n) for n in re.findall(r"\* #(\d+) c: ",
                                       t.run("trail", "--chart", *names).stdout)], marks_of(t, *names)[0].values()


def check_messages_are_paired(t):
    order, labels = receipts(t, "atomic { c!1; c!2; c?x }")
    assert order == [1] and list(labels)[:3] == ["c!1  #1", "c!2  #2 (never received)", "#1 c: 1"], labels
    assert receipts(t, "c!5; c!3; c!!3; c?x; c?x; c?x")[0] == [3, 1, 2]
    assert receipts(t, "c!!3; c!!3; c!!1; c?x; c?x; c?x")[0] == [3, 1, 2]
    assert receipts(t, "c!1; c!2; c!2; c??2; c?x; c?x")[0] == [2, 1, 3]
    order, labels = receipts(t, "c!1; c?<x>; c!1; c?x; c?x")
    assert order == [1, 1, 2] and "#1 c: 1 (stays in the channel)" in labels, labels
    order, labels = receipts(t, "c!1; c!1; c?x; c!1; c?x", "--send-full", "lose", capacity=1)
    assert order == [1, 3] and "c!1  #2 (lost: the channel is full)" in labels, labels
    assert receipts(t,
                    "d_step { do :: x < 150 -> c!x; c?x; x++ :: else -> break od; c!7 }; c?x")[0] == list(range(1, 152))
    names = trail_of(t, "proctype p(bit takes) { chan c = [1] of { bit }; c!1; if :: takes -> c?_ :: else fi }\n"
                        "init { run p(0); _nr_pr == 1; run p(1); _nr_pr == 1; assert(false) }\n")
    assert pairs_of(t, *names) == [("p[1]:c!1  #2", "#2 p[1]:c: 1")]


def check_charts_mark_the_error(t):
    for text, words, last in [("init { skip; assert(false) }", [], "assertion: false (m.pml:1)"),
                              ("byte x; init { x = 1 / x }", [], "model error: division by zero (m.pml:1)"),
                              ("init { skip; false }", [], "invalid end state (deadlock)"),
                              ("byte x; init { x++ }", ["--invariant", "x == 0"], "invariant 'x == 0' fails")]:
        names = trail_of(t, text + "\n", "m.pml", *words)
        for more in [], ["--messages"]:
            assert t.run("trail", "--chart", *more, *names).stdout.splitlines()[-1].split("XX ")[1].startswith(last)
            root = xml.etree.ElementTree.fromstring(t.run("trail", "--svg", "-", *more, *names).stdout)
            assert [e.text for e in root.iter(SVG + "text") if e.get("class") == "w p"] == [last]


def check_a_long_label_is_printed_once_and_whole(t):
    c = "a_channel_with_a_name_that_is_too_long_for_a_column"
    names = trail_of(t, f"chan {c} = [2] of {{ bit }}; active proctype P() {{ {c}!0; {c}!1 }}\n"
                        f"active proctype Q() {{ full({c}); {c}?_; assert(false) }}\n")
    chart = t.run("trail", "--chart", *names).stdout
    messages = "".join(line for line in chart.splitlines() if "full(" not in line)
    assert "~" not in messages and messages.count(c[:5]) == messages.count(c) == 3, chart
    assert re.findall(r"\*[- ]+(#\d)[- ]", chart)[:2] == ["#1", "#2"], chart
    assert re.findall(c + r"!\d  (#\d)", chart) == ["#1", "#2"]
    assert re.findall(c + r"!\d  (#\d)<(?!/title)", t.run("trail", "--svg", "-", *names).stdout) == ["#1", "#2"]


def check_only_messages_that_cross_are_drawn_so(t):
    def crossings(one, other):
        names = trail_of(t, f"""chan a = [3] of {{ bit }}, b = [3] of {{ bit }}; byte turn;
#define T(n, s) atomic {{ turn == n; s; turn = n + 1 }}
active proctype P() {{ {one} }} active proctype Q() {{ {other}; assert(false) }}\n""")
        chart = t.run("trail", "--chart", "--messages", *names).stdout
        assert chart.count("'") == chart.count(">*") + chart.count("*<") == len(pairs_of(t, *names)), chart
        return chart.count("+")
    assert crossings("T(0, a!0); T(1, b!0)", "T(2, a?_); T(3, b?_)") == 0
    assert crossings("T(0, a!0); T(1, b!0)", "T(2, b?_); T(3, a?_)") == 1
    assert crossings("T(0, a!0); T(2, b?_)", "T(1, b!0); T(3, a?_)") == 1
    assert crossings("T(0, a!0); T(1, a!0); T(3, a!0); T(5, a!0)", "T(2, a?_); T(4, a?_); T(6, a?_); T(7, a?_)") == 0
    assert crossings("T(0, skip); T(3, a?_); T(5, a?_); T(6, a?_)", "T(1, a!0); T(2, a!0); T(4, a!0); T(7, skip)") == 0


LASSO = """chan c = [3] of { bit }, d = [1] of { bit }; bool done;
active proctype S() { d!1; c!1; c!1; do :: atomic { len(c) == 2 -> c!1 } od }
active proctype R() { do :: atomic { len(c) == 3 -> c?_ } od }
ltl ends { <> done }
"""


def check_messages_in_a_lasso(t):
    names = trail_of(t, LASSO)
    labels, lines = marks_of(t, *names)
    step = len(json_of(t, *names)["counterexample"]["steps"])
    later = [text for text in labels.values() if text.endswith(f"(received when step {step} repeats)")]
    assert len(later) == 2 == len([line for line in lines if line[0] == "m d"]), labels
    assert [text for text in labels.values() if "never" in text] == ["d!1  #1 (never received)"], labels
    chart = t.run("trail", "--chart", *names).stdout
    assert "== the cycle begins here" in chart and f"== steps {step - 1} to {step} repeat forever" in chart, chart
    assert chart.count("repeats)") == 2, chart


# ---- the page ------------------------------------------------------------------------------

SEEN = """({
  now: [...document.getElementById("steps").children].findIndex(li => li.classList.contains("now")),
  steps: [...document.getElementById("steps").children].flatMap((li, i) => i && !li.hidden ? [i] : []),
  state: [...document.querySelectorAll("#state tr")].map(row => row.children[0].textContent),
  chart: !document.getElementById("chart").hidden,
  rows: [...document.querySelectorAll("#chart [data-step]")].map(e => +e.dataset.step),
  lines: document.querySelectorAll("#chart .message").length,
  wide: document.documentElement.scrollWidth > innerWidth})"""


def box(kind, name):
    return f"document.querySelector('#{kind} input[value={json.dumps(name)}]')"


@large
def check_the_page_has_the_chart_and_the_filters(t):
    browser.need(t)
    names = trail_of(t, TALK)
    run = json_of(t, *names)["counterexample"]
    last = len(run["steps"])
    t.run("trail", "--html", "p.html", *names)
    with browser.Browser(t.folder / "p.html") as b:
        seen = b.value(SEEN)
        assert seen["now"] == last and len(seen["steps"]) == last and not seen["chart"], seen
        b.key("c")
        seen = b.value(SEEN)
        assert seen["chart"] and seen["lines"] == 3 and not seen["wide"], seen
        b.click("document.querySelector('#chart [data-step=\"2\"]')")
        assert b.value(SEEN)["now"] == 2
        b.key("End")
        b.click("document.getElementById('only-messages')")
        b.click("document.querySelector('#processes summary')")
        b.click(box("processes", "W[1]"))
        want = expected_steps(run, True, ["W[1]"])
        assert b.value(SEEN)["steps"] == want and b.value(SEEN)["rows"] == want
        b.click("document.getElementById('as-steps')")
        b.key("ArrowUp")
        assert b.value(SEEN)["now"] == want[-2]
        for i, (words, meaning) in enumerate(FILTERS):
            t.run("trail", "--html", f"{i}.html", *words, *names)
            b.open(t.folder / f"{i}.html")
            b.key("c")
            seen = b.value(SEEN)
            assert seen["steps"] == expected_steps(run, **meaning) and seen["now"] == last, (words, seen)
            assert seen["rows"] == numbers(t.run("trail", "--chart", *words, *names).stdout), (words, seen)
            assert "variables" not in meaning or set(seen["state"]) == set(meaning["variables"]) - {"r"}, seen
        for name, text, element, says in [("w", WRAPS, "wraps", "step 1: g wraps around"),
                                          ("b", BESIDE, "blocked", "seq == head + 1")]:
            t.run("trail", "--html", f"{name}.html", *trail_of(t, text, f"{name}.pml"))
            b.open(t.folder / f"{name}.html")
            assert says in b.value(f"document.getElementById('{element}').innerText"), name
        assert all(url.startswith("file:") for url in b.asked), b.asked


@large
def check_the_page_shows_the_state_and_a_witness(t):
    browser.need(t)
    names = trail_of(t, "byte x; active [12] proctype P() { x--; x == 7 }\n")
    t.run("trail", "--html", "p.html", *names)
    t.run("check", "--reachable", "x == 255", "--no-deadlock", "m.pml")
    t.run("trail", "--html", "w.html", "m.pml", "m.reachable-1.trail")
    color = "getComputedStyle(document.getElementById('verdict')).color"
    with browser.Browser(t.folder / "p.html", 1200, 750) as b:
        assert b.value("(row => { const box = row.getBoundingClientRect();"
                       "return row.contains(document.elementFromPoint(box.x + 2, box.y + box.height / 2)) })"
                       "(document.querySelectorAll('#state tr')[3])")
        red = b.value(color)
        b.open(t.folder / "w.html")
        b.key("c")
        assert b.value(color) != red
        assert b.value("document.querySelector('#chart .good').textContent") == "'x == 255' holds"


MARKUP = "<img src=x onerror=\\\"document.title='run'\\\"><svg onload=x>&amp;]]><!--"


@large
def check_text_stays_text(t):
    name = "<b>&'\".pml"
    names = trail_of(t, f'byte x; init {{ printf("</script>{MARKUP} \uffff"); x--; assert(false) }}\n', name)
    root = xml.etree.ElementTree.fromstring(t.run("trail", "--svg", "-", *names).stdout)
    assert {e.tag.removeprefix(SVG) for e in root.iter()} <= {"svg", "title", "style", "defs", "marker", "path",
                                                              "rect", "text", "g", "circle"}
    assert f"({name}:1)" in "".join(root.itertext()) and "</script><img" in "".join(root.itertext())
    t.run("trail", "--html", "p.html", *names)
    browser.need(t)
    with browser.Browser(t.folder / "p.html") as b:
        b.key("c")
        assert b.value("document.querySelectorAll('img, [onload], #wraps b, #chart b').length") == 0
        shown = b.value("document.getElementById('chart').textContent")
        assert "</script><img" in shown and f"({name}:1)" in shown and b.asked == [(t.folder / "p.html").as_uri()]


if __name__ == "__main__":
    sys.exit(main(globals()))
