#!/usr/bin/env python3
"""Work outside the search must not grow faster than its input, and a limit or a signal must end it.

Work is counted in instructions, which no other process disturbs, or by the work clock.
"""

import json
import os
import re
import signal
import subprocess
import sys

from harness import huge, large, main, schema
from limit_models import WHEEL, each
from readiness import HANG_SECONDS, children


def instructions(t, *words, status=0):
    """Of Cairn itself."""
    t.need("valgrind")
    done = subprocess.run(["valgrind", "--tool=cachegrind", "--cache-sim=no", "--cachegrind-out-file=/dev/null",
                           t.cairn, *words], cwd=t.folder, env=t.environment, capture_output=True, text=True,
                          timeout=HANG_SECONDS, check=False)
    assert done.returncode == status, done.stderr[-1000:]
    return int(re.search(r"I +refs: +([\d,]+)", done.stderr)[1].replace(",", ""))


def invariants(t, n):
    return t.file("m.pml", WHEEL + each(n, "ltl f@ { [] (x != 10 + @) }\n"))


def chain_of_tasks(t, n):
    tasks = "".join(f'<place id="p{i + 1}"/><transition id="t{i}"/><arc source="p{i}" target="t{i}"/>'
                    f'<arc source="t{i}" target="p{i + 1}"/>\n' for i in range(n))
    return t.file("m.pnml", '<pnml><net id="n"><place id="p0"><initialMarking><text>1</text></initialMarking></place>'
                  f"{tasks}</net></pnml>\n")


@huge
def check_a_step_of_a_trail_costs_what_it_changes(t):
    """Formatting a slot takes over 500 instructions, and copying the state about one."""
    def cost(length, *options):
        t.file("m.pml", f"byte table[{length}], i; active proctype P() {{\n"
               "do :: i < 250 -> table[i % 2] = i; i++ :: else -> break od; assert(table[0] == 1) }\n")
        t.run("check", "m.pml", "--plan", "none", status=1)
        return instructions(t, "trail", "m.pml", "--compiler", "none", *options)
    for options in ([], ["--json", "-"]):
        per_slot_and_step = (cost(2002, *options) - cost(2, *options)) / 2000 / 750
        assert per_slot_and_step < 50, (options, per_slot_and_step)


@huge
def check_formulas_cost_the_same_however_many_there_are(t):
    few, many = (instructions(t, "check", invariants(t, n), "--quiet", "--compiler", "tcc") / n for n in (100, 400))
    assert many < 1.3 * few, (few, many)


@huge
def check_variables_of_c_cost_the_same_however_many_there_are(t):
    def cost(n):
        t.file("m.pml", each(n, "hidden int h@; int g@;\n") + "active proctype P() {\n" +
               each(n, "c_code { h@ = now.g@; };\n") + "}\n")
        return instructions(t, "check", "m.pml", "--allow-c", "--compiler", "tcc", "--max-states", "1", status=3) / n
    few, many = cost(200), cost(800)
    assert many < 1.3 * few, (few, many)


@large
def check_an_expansion_costs_the_same_per_element(t):
    def cost(n):
        t.file("m.pml", f"byte a[{n}]; bool open; byte table[{n}] = {{ {', '.join('7' * n)} }};\n"
               "active proctype P() { open = true; a[7] = table[7] }\nltl kept { [] (unchanged(a) || open) }\n")
        return instructions(t, "expand", "m.pml") / n
    few, many = cost(500), cost(3000)
    assert many < 1.3 * few, (few, many)


@large
def check_an_unrolling_costs_the_same_per_copy(t):
    def cost(text, n):
        t.file("m.pml", f"#define All 0 .. {n} - 1\nshort a[{n}], x; let at(i) = a[i] == x;\n{text}\n")
        return instructions(t, "check", "m.pml", *options, status=3) / n
    options = ["--plan", "none", "--compiler", "none", "--max-states", "1", "--quiet"]
    for text in ["init { do :: any (i : All where at(i)) a[i]++ od }", "init { each (i : All where at(i)) { a[i]++ } }",
                 "init { do :: x++ od }\nltl p { [] forall (i : All) { at(i) -> x < 9 } }"]:
        few, many = cost(text, 250), cost(text, 1000)
        assert many < 1.3 * few, (text, few, many)


@large
def check_a_match_costs_the_same_however_long_its_line_is(t):
    def cost(n, options):
        t.file("a.log", "dump" + " 0x1f" * n + "\n")
        return instructions(t, "conform", "m.pml", "a.log", "--compiler", "none", *options, status=status)
    t.file("m.pml", 'init { printf("dump\\n") }')
    for status, *options in ((0, "--ignore", r" 0x\w+"), (0, "--ignore", " 0x[0-9a-f]+"),
                             (1, "--ignore", "(?i)x1f"),
                             (1, "--bind", r"0x\w+", "--bind", "dump|[g-z][0-9][0-9][0-9]")):
        none, few, many = (cost(n, options) for n in (1, 10000, 40000))
        assert many - none < 1.15 * 4 * (few - none), (options, none, few, many)


@large
def check_a_time_limit_ends_many_tiny_searches(t):
    whole = t.check(invariants(t, 300))["totals"]["seconds"]
    answer = t.check("m.pml", "--time", f"{whole / 2:.3f}", status=3)
    assert answer["totals"]["searches"] < 250 and answer["totals"]["seconds"] < 0.6 * whole, answer["totals"]


@large
def check_the_rules_decide_a_long_workflow_before_its_markings_are_searched(t):
    """A marking takes a byte for each place, so the search alone is quadratic."""
    answer = json.loads(t.run("check", chain_of_tasks(t, 8000), "--property", "sound", "--json", "-").stdout)
    assert answer["verdict"] == "verified" and answer["states"]["stored"] == 2, answer["states"]
    assert answer["totals"]["states"] < 2500, answer["totals"]


@large
def check_the_translation_of_a_chain_is_not_cubic(t):
    short, long = (instructions(t, "automaton", "X " * n + "p") for n in (50, 100))
    assert long < 5 * short, (short, long)


@huge
def check_wide_and_deep_formulas_are_translated_promptly(t):
    """Each is exponential, or nearly, if labels are split or moves multiplied without a shortcut."""
    assert instructions(t, "automaton", "--degeneralise", each(24, "[] <> p@", " && ")) < 5e8
    assert instructions(t, "automaton", "!(" + each(7, "p@ U (") + "q" + ")" * 8) < 1e9


@huge
def check_the_profile_takes_no_walk_among_very_many_transitions(t):
    """Each transition needs both tokens, which never meet. One step of a walk would test them all."""
    def cost(states):
        return instructions(t, "check", "m.pnml", "--plan", "none", "--max-states", str(states), status=3)

    t.file("m.pnml", '<pnml><net id="n"><place id="a"><initialMarking><text>1</text></initialMarking></place>'
           '<place id="b"/><place id="count"/><transition id="go"/><transition id="back"/><arc source="a" target="go"/>'
           '<arc source="go" target="b"/><arc source="b" target="back"/><arc source="back" target="a"/>'
           '<arc source="back" target="count"/>' + each(
               40000, '<transition id="t@"/><arc source="a" target="t@"/><arc source="b" target="t@"/>', "\n")
           + "</net></pnml>\n")
    assert cost(20) < 1.2 * cost(1)


@large
def check_a_killed_check_is_in_the_json(t):
    """The second model is a pipe, so its check waits until it is killed."""
    os.mkfifo(t.folder / "waits.pml")
    process = t.start("check", t.file("m.pml", WHEEL), "waits.pml", "--json", "-")
    with open(t.folder / "waits.pml", "w", encoding="utf-8"):
        try:
            [child] = children(process.pid)
        except FileNotFoundError:
            t.skip("this system does not list the children of a process")
        os.kill(child, signal.SIGKILL)
    answer = json.loads(process.communicate(timeout=HANG_SECONDS)[0])
    assert process.returncode == 3 and answer["not_checked"] == 0
    assert [(m["model"], m["verdict"]) for m in answer["models"]] == [("m.pml", "verified"),
                                                                      ("waits.pml", "inconclusive")]
    assert "killed by signal 9" in answer["models"][1]["reason"]
    assert not schema.complaints(answer, "several")


@large
def check_a_loop_within_a_step_is_a_c_loop(t):
    """With a call or a test for cycles in each iteration, one takes over 100 instructions."""
    t.need("cc")

    def cost(kind, rounds):
        t.file("m.pml", f"""hidden int i; byte a[64], n; int sum;
            active proctype P() {{ do :: {kind} {{ n++; sum = 0;
              for (i : 1 .. {rounds}) {{ if :: a[i & 63] < n -> sum++ :: else fi }}; a[n & 63] = 1 }} od }}""")
        return instructions(t, "check", "m.pml", "--plan", "none", "--compiler", "cc")
    for kind in "d_step", "atomic":
        per_iteration = (cost(kind, 240) - cost(kind, 40)) / (200 * 320)  # events
        assert 1 < per_iteration < 30, (kind, per_iteration)


@large
def check_shortening_leaves_time_for_a_long_trail(t):
    """No trail is much shorter than the first one, so shortening would go on until the limit."""
    t.file("m.pml", """int n, noise;
        active proctype P() { do :: n++; assert(n < 60000) :: noise = noise * 3 + n; n++ od }
        active proctype Q() { do :: noise++; n++ od }""")
    cut = t.check("m.pml", "--plan", "auto", "--engine", "explicit", "--plan-after", "1000", "--time", "5", status=1)
    assert cut["error"]["length"] > 50000 and cut["totals"]["seconds"] < 4.5, (cut["totals"], cut["error"])


@large
def check_the_second_replay_leaves_time_for_a_long_trail(t):
    """Comparing each merged step with the unmerged model would take until after the limit."""
    t.file("m.pml", "int n;\nactive proctype P() { byte a; do :: n++; a = 1; a = a + 1; assert(n < 100000) od }\n")
    answer = t.check("m.pml", "--reduce", "merge", "--time", "1", status=1)
    assert answer["error"]["length"] >= 100000 and answer["totals"]["seconds"] < 0.7, answer["totals"]
    t.run("trail", "m.pml", "m.trail")


if __name__ == "__main__":
    sys.exit(main(globals()))
