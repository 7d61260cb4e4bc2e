#!/usr/bin/env python3
"""The last screen of `cairn check` on a terminal of 80 by 24, and what the report folds and puts first.

    screens.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]

tests/screens/NAME.txt has a command and the screen from its verdict on. With CAIRN_UPDATE=1, the test rewrites the
screens; read the difference before you commit it.
"""

import difflib
import json
import os
import re
import shlex
import shutil
import sys
from pathlib import Path

from harness import large, main, on_wide_terminal

COLUMNS, ROWS = 80, 24
VERDICT = re.compile(r"(verified|violated|inconclusive): ")


def copy_models(t):
    source = Path(t.source)
    (t.folder / "models").symlink_to(source.resolve() / "models")
    for pattern in ("models/*.pml", "models/*.dve", "models/*.pnml", "tests/screens/*.pml", "tests/protocols/*.pml",
                    "tests/faults/inputs/chain-*.pml", "tests/faults/inputs/select-starves-*.pml"):
        for model in source.glob(pattern):
            shutil.copy(model, t.folder)


def screen(t, *words, rows=ROWS):
    """The lines from the verdict on, which must be in view above the prompt."""
    (t.folder / "bin").mkdir(exist_ok=True)
    if not (t.folder / "bin" / "cairn").exists():
        (t.folder / "bin" / "cairn").symlink_to(Path(t.cairn).resolve())
        t.environment["PATH"] = f"{t.folder / 'bin'}:{t.environment['PATH']}"
        t.cairn = "cairn"
    for name in ("COLUMNS", "LINES"):
        t.environment.pop(name, None)
    lines = on_wide_terminal(t, COLUMNS, "check", *words, rows=rows)
    verdicts = [i for i, line in enumerate(lines) if VERDICT.match(line)]
    assert len(verdicts) == 1, "\n".join(lines)
    lines = lines[verdicts[0]:]
    assert sum(max(1, -(-len(line) // COLUMNS)) for line in lines) < rows, "\n".join(lines)
    return lines


def without_figures(lines):
    """Counts of states depend on the reductions, which have their own tests."""
    text = re.sub(r"(?m)^(statistics +).*?( \(more: --details\))?$", r"\1...\2", "\n".join(lines))
    return text + "\n"


@large
def check_the_stored_screens(t):
    copy_models(t)
    files, differences = sorted((Path(t.source) / "tests" / "screens").glob("*.txt")), []
    assert len(files) >= 10
    for file in files:
        command, _, expected = file.read_text().partition("\n")
        for trail in t.folder.glob("*.trail"):
            trail.unlink()
        shown = without_figures(screen(t, *shlex.split(command.removeprefix("$ cairn check "))))
        if os.environ.get("CAIRN_UPDATE"):
            file.write_text(f"{command}\n{shown}")
        else:
            differences += difflib.unified_diff(expected.splitlines(), shown.splitlines(), file.name, lineterm="")
    assert not differences, "\n".join(differences)


@large
def check_every_example_fits(t):
    copy_models(t)
    for model in sorted(p.name for p in t.folder.iterdir() if p.suffix in (".pml", ".dve", ".pnml")):
        lines = screen(t, model, "--max-states", "50000", "--allow-c")
        assert re.match(r"cairn (trail|check) ", lines[-1]), lines


def check_a_long_cause_gives_way(t):
    t.file("m.pml", "byte x;\n" + "".join(f"active proctype {name}() {{ if :: x == 1 :: x == 2 fi }}\n"
                                          for name in "abcdefgh") +
           "".join(f"ltl p{i} {{ [] (x < {i + 1}) }}\n" for i in range(4)))
    lines = screen(t, "m.pml")
    assert len(lines) == ROWS - 1 and "  … and more, which --details shows" in lines, lines
    assert [line.split()[-4:-3] for line in lines if line.startswith("ltl ")] == [["verified"]] * 4, lines
    tall = screen(t, "m.pml", rows=50)
    assert "  h[7] waits at m.pml:9" in tall and not any("…" in line for line in tall), tall
    assert "h[7] waits at m.pml:9" in "\n".join(on_wide_terminal(t, COLUMNS, "check", "m.pml", "--details", rows=ROWS))


def check_a_clipped_cause_ends_with_no_heading(t):
    copy_models(t)
    for rows in (22, 23, 24, 25):
        lines = screen(t, "allocator.pml", "-DBUG", rows=rows)
        assert not lines[lines.index("  … and more, which --details shows") - 1].endswith(":"), lines


def check_a_quick_check_announces_no_violation_early(t):
    copy_models(t)
    words = ["check", "chain-polling-master.pml", "-D", "BUG"]
    assert "note: violated" in t.run(*words, status=1).stderr
    assert not [line for line in on_wide_terminal(t, COLUMNS, *words) if line.startswith("note: ")]


def check_a_long_lasso_gets_a_hint(t):
    t.file("m.pml", "short n; active proctype p() { do :: n = (n + 1) % LAST od }\nltl { <> (n < 0) }\n")
    for more, has_hint in [(["-DLAST=2000"], True), (["-DLAST=20"], False), (["-DLAST=2000", "--order", "bfs"], False),
                           (["-DLAST=2000", "--fairness", "weak"], False)]:
        assert ("hint: --order bfs" in t.run("check", "m.pml", *more, status=1).stdout) == has_hint, more


def check_details_and_statistics_leave_the_search_alone(t):
    copy_models(t)
    words = ["commit.pml", "-D", "N=8", "--claim", "none"]
    usual = t.check(*words)
    t.run("check", *words, "--stats", "--json", "stats.json")
    for other in t.check(*words, "--details"), json.loads((t.folder / "stats.json").read_text()):
        assert usual["plan"]["reductions"] and (usual["plan"], usual["states"]) == (other["plan"], other["states"])


LEADERS = """byte n, m; bit spin; bool done, never_set;
active proctype spinner() { do :: spin = !spin :: STOP -> break od }
active proctype worker() { do :: n < 30 -> n++ :: else -> break od; done = true; LAST }
ltl unfair { <> done }
ltl fair { [] (done -> <> never_set) }
ltl bounded { [] (n < BOUND) }
"""


def check_the_most_useful_violation_leads(t):
    t.file("m.pml", LEADERS)
    for stop, last, bound, claims, leader in [
            ("false", "assert(n < 30)", 9, [], "assertion: n < 30"),
            ("false", "n = 1 / m", 9, [], "model error: division"),
            ("done", "never_set", 99, [], "invalid end state"),
            ("false", "end: false", 9, [], "ltl bounded"),
            ("false", "end: false", 99, [], "ltl fair"),
            ("false", "end: false", 99, ["--claim", "unfair"], "ltl unfair")]:
        words = ["m.pml", f"-DSTOP={stop}", f"-DLAST={last}", f"-DBOUND={bound}", *claims, "--force"]
        lines = t.run("check", *words, status=1).stdout.splitlines()
        assert lines[0].startswith("violated: " + leader) and lines[-1] == lines[0], (leader, lines[0])
        assert t.check(*words, status=1)["error"]["message"].startswith(leader)
        command = next(line for line in lines if " trail m.pml " in line)
        assert t.run(*shlex.split(command)[1:]).stdout.splitlines()[0] == lines[0]


def check_an_unreachable_goal_comes_before_an_unfair_lasso(t):
    t.file("m.pml", LEADERS)
    words = ["m.pml", "-DSTOP=false", "-DLAST=skip", "-DBOUND=99", "--claim", "unfair", "--reachable", "n == 31"]
    assert t.run("check", *words, status=1).stdout.startswith("not reachable: 'n == 31' holds in none")
    assert t.check(*words, status=1)["error"]["kind"] == "unreachable"


def check_each_property_has_one_line(t):
    copy_models(t)
    t.file("index.pml", "byte a[3], i; active proctype p() { do :: i = (i + 1) % 4 od }\nltl f { [] (a[i] == 0) }\n")
    for words, row in [(["commit.pml", "-DN=3", "--store", "bitstate"], "no error, but states may have been missed"),
                       (["commit.pml", "-DN=2", "--memory-model", "tso"], "ltl terminates "),
                       (["index.pml"], "undecided  it cannot be evaluated"),
                       (["index.pml", "--claim", "f"], "undecided  it cannot be evaluated"),
                       (["philosophers.pnml", "--property", "live"], "live"),
                       (["lock.pml", "-DFIXED", "--ltl", "[] (inside == 7 -> busy)", "--fail-vacuous"],
                        "--fail-vacuous"),
                       (["commit.pml", "-DDEAF", "-DN=4", "--fail-fast"], "no error so far"),
                       (["commit.pml", "-DDEAF", "-DN=4", "--fail-fast", "--invariant", "false"], "not searched")]:
        lines = screen(t, *words)
        table = lines[lines.index("") + 1:next(i for i, line in enumerate(lines) if line.startswith("statistics"))]
        rows = [line for line in table if not line.startswith("not checked")]
        assert any(row in line for line in rows) and "--claim" not in "".join(rows), (words, lines)
        assert not any(line.startswith(" ") for line in rows), (words, lines)
        assert "index.pml" not in words or not any(re.match("safety +violated", line) for line in rows), lines


def check_an_instance_with_an_odd_value_is_not_folded(t):
    t.file("m.pml", "byte epoch[5] = 1; active [5] proctype node() { byte e = (_pid == 3 -> 7 : 1);"
                    " epoch[_pid] > e }\n")
    shown = t.run("check", "m.pml", status=1).stdout
    assert "likewise node[1], node[2] and node[4]" in shown and "epoch[3] is 1, e is 7\n" in shown, shown


def check_the_writer_before_the_last_is_named(t):
    copy_models(t)
    assert "before that, user[1] changed it in step 6" in t.run("check", "lock.pml", status=1).stdout


def check_the_first_violation_found_keeps_the_plain_file_name(t):
    copy_models(t)
    answer = t.check("chain-polling-master.pml", "-D", "BUG", status=1)
    assert answer["error"]["kind"] == "assertion" and answer["trail"] == "chain-polling-master.safety.trail", answer
    assert t.run("trail", "chain-polling-master.pml").stdout.startswith("violated: ltl finishes")


def check_an_open_property_is_not_listed_as_checked(t):
    t.file("m.pml", "int n; bit b; active proctype p() { do :: n++; assert(n != 0) od }\n"
                    "ltl early { b == 0 }\nltl late { [] (n >= 0) }\n")
    shown = t.run("check", "m.pml", "--max-states", "1000", status=3).stdout
    assert "\nchecked     ltl early\nlooked for  1 assertion, deadlocks (invalid end states), ltl late," in shown, shown
    shown = t.run("check", "m.pml", "--max-states", "1000", "--claim", "none", status=3).stdout
    assert "\nchecked " not in shown and "\nlooked for  1 assertion" in shown, shown


def check_sentences_about_conditions(t):
    head = "chan box[2] = [2] of { byte }; bool up[2] = true; byte n = 2, a[3];\nactive proctype p() { box[1]!7; "
    for guard, sentence in [
            ("n < 2", "n < 2 is false: n is 2"), ("nempty(box[_pid])", "box[0] is empty"),
            ("box[_pid]?[1]", "box[0] is empty"), ("full(box[1])", "box[1] holds 1 of 2 messages"),
            ("box[1]?[8]", "the first message in box[1] is <7>, which does not match"),
            ("!up[_pid]", "up[0] is true"), ("a[n]", "a[2] is 0"),
            ("n == 2 && !up[1] && up[0]", "up[1] is true"), ("!(n == 2 || a[0] == 1)", "n == 2 is true: n is 2"),
            ("empty(box[1]) || n > 2", "box[1] holds 1 of 2 messages; n > 2 is false: n is 2"),
            ("len(box[_pid]) > a[_pid]", "len(box[_pid]) > a[_pid] is false: len(box[0]) is 0, a[0] is 0")]:
        t.file("m.pml", head + guard + " }\n")
        assert t.check("m.pml", status=1)["stuck"][0]["waits"][0]["because"] == sentence, guard
        assert f"p[0] waits at m.pml:2: {sentence}\n" in t.run("check", "m.pml", status=1).stdout, guard


def check_an_unexpected_message_comes_first(t):
    t.file("m.pml", "chan c = [1] of { bit }; active proctype a() { do :: empty(c) && full(c) od }\n"
                    "active proctype b() { c!0; c!1 } active proctype z() { do :: c?1 od }\n")
    assert re.findall(r"(\w)\[\d\] waits at", t.run("check", "m.pml", status=1).stdout) == ["z", "b", "a"]


def check_a_lost_message_is_marked(t):
    t.file("m.pml", "chan c = [1] of { byte }; init { c!1; c!2; assert(false) }\n")
    shown = t.run("check", "m.pml", "--send-full", "lose", status=1).stdout
    assert "c ! 1\n" in shown and "c ! 2 (lost: the channel is full)\n" in shown, shown


def check_a_select_of_the_priority(t):
    for low, error in (0, "model error: priority out of range"), (1, "assertion: _priority != 3"):
        t.file("m.pml", f"byte x = {low}; active proctype p() {{ select(_priority : x .. 4); assert(_priority != 3) }}")
        assert t.run("check", "m.pml", "--force", status=1).stdout.startswith(f"violated: {error}")
        assert t.run("trail", "m.pml", "m.trail").stdout.startswith(f"violated: {error}")


def check_a_select_is_one_step(t):
    for declared, around in [("active proctype p() { byte v;", "%s"), ("byte v; active proctype p() {", "%s"),
                             ("active proctype p() { byte v;", "atomic { skip; %s; skip }")]:
        t.file("m.pml", f"#define LAST 40\n{declared} {around % 'select(v : 2 .. LAST)'}; assert(v != 37) }}\n")
        t.run("check", "m.pml", "--force", status=1)
        for more in [], ["--chart"]:
            shown = t.run("trail", "m.pml", "m.trail", *more).stdout
            assert "v++" not in shown and "left out" not in shown and "< LAST" not in shown, shown
            assert ("select: v = 37\n" if more else "select(v : 2 .. LAST): v = 37\n") in shown, shown
            assert more or "by p[0]: select(v" in shown, shown
        assert t.run("trail", "m.pml", "m.trail", "--full").stdout.count("v++") == 35


def check_a_value_on_the_way_is_shown_if_another_process_sees_it(t):
    t.file("m.pml", "byte v, last = 5; bool done; active proctype p() { select(v : 1 .. last); done = true }\n"
                    "active proctype q() { end: atomic { v == 3 -> assert(done) } }\n")
    shown = t.run("check", "m.pml", status=1).stdout
    assert re.findall(r"v: \d -> \d", shown) == ["v: 2 -> 3"], shown
    assert "select(v : 1 .. last): not yet chosen" in shown and "v++" not in shown, shown


def check_a_fair_lasso_names_the_value_that_is_never_chosen(t):
    for n, wanted, forms in [*((4, v, ["%s", "atomic { %s }"]) for v in range(4)), (200, 170, ["%s"])]:
        for around in forms:
            t.file("m.pml", f"#define N {n}\nbool hit; active proctype p() {{ byte v; do :: "
                            f"{around % 'select(v : 0 .. N - 1)'}; hit = (v == {wanted}) od }}\nltl {{ <> hit }}\n")
            untaken = t.check("m.pml", "--fairness", "strong", status=1)["cycle"]["untaken"]
            assert [o["statement"] for o in untaken] == [f"select(v : 0 .. N - 1): v = {wanted}"], untaken


if __name__ == "__main__":
    sys.exit(main(globals()))
