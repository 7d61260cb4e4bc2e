#!/usr/bin/env python3
"""The symbolic engine: its verdicts, counts and trails, its limits, and its place in the plan."""

import json
import re
import signal
import sys
from pathlib import Path

from harness import DIVIDES, LOCKS, ROUND, large, main
from readiness import HANG_SECONDS, Progress, wait_until

SETS = ["--engine", "symbolic"]
UNREDUCED = [*SETS, "--plan", "none"]
CYCLE = """byte x, y;
active proctype P() { do :: x < 5 -> x++ :: x == 5 -> x = 0
                         :: x == 9 ->
                            y = 7 od }
active proctype Q() { do :: y = 1 - y od }
"""
# Few of its states have anything in common, so neither engine finishes it.
SCRAMBLED = """byte a[6];
active [6] proctype P() {
  do :: a[_pid] = (a[_pid] * 5 + a[(_pid + 1) % 6] * 3 + a[(_pid + 3) % 6] + 1) % 251 od
}
"""
BYSTANDERS = "active [2] proctype B() { byte n; end: do :: n < 3 -> n++ od }\n"
ERRORS = [
    ("assertion", "m.pml", "byte x;\nactive [2] proctype P() { x++; x++; assert(x < 4) }\n" + BYSTANDERS, []),
    ("invalid-end-state", "m.pml", """chan c = [0] of { byte }; byte x;
        active proctype P() { if :: x = 1; x = 2; x = 3 :: x = 3 fi; c!x }
        active proctype Q() { c?2 }""", []),
    ("model-error", "m.pml", "byte a[3], i;\nactive proctype P() { do :: a[i] = 1; i++ od }\n" + BYSTANDERS, []),
    ("model-error", "m.dve", DIVIDES, []),
    ("invariant", "m.pml", CYCLE, ["--invariant", "x + y < 5"]),
    ("invariant", "m.dve", ROUND, ["--invariant", "x != 0"]),
    ("claim-violated", "m.pml", CYCLE, ["--claim", "none", "--ltl", "[] (x < 4)"]),
    ("deadlock", "m.dve", LOCKS, ["--property", "deadlock"]),
]


def dials(n):
    """Each of n dials turns while the next one is not at its last position. No reduction helps much."""
    return "".join(f"byte d{i};\n" for i in range(n + 1)) + "".join(
        f"active proctype P{i}() {{ do :: d_step {{ d{i + 1} < 4 -> d{i} = (d{i} + 1) % 5; assert(d{i} < 5) }} od }}\n"
        for i in range(n))


def verdicts(answer):
    return [claim["verdict"] for claim in answer["claims"]]


def counts(answer):
    return answer["states"]["stored"], answer["states"]["digits"], answer["deadlocks"]


def compare_engines(t, *words):
    expected = t.check(*words, "--engine", "explicit", "--plan", "none")
    found = t.check(*words, *UNREDUCED)
    assert (expected["engine"], found["engine"]) == ("explicit", "symbolic") and expected["sets"] is None
    assert counts(found) == counts(expected) and found["guarantee"] == "exact", (words, counts(found))
    assert found["sets"]["nodes"] > 0 and found["audit"]["sampled"] > 0 and found["audit"]["failed"] is None
    assert t.check(*words, *SETS)["engine"] == "symbolic"
    assert t.check(*words, "--engine", "auto")["engine"] == "explicit"  # the first stage suffices
    return found


def compare_errors(t, kind, model, *words):
    """Breadth-first search gives a shortest trail."""
    expected = t.check(model, *words, "--plan", "none", "--order", "bfs", "--force", status=1)["error"]
    answer = t.check(model, *words, *UNREDUCED, "--trail", "sets.trail", "--force", status=1)
    found = answer["error"]
    assert answer["engine"] == "symbolic" and found["kind"] == expected["kind"] == kind, (model, found, expected)
    assert found["length"] == expected["length"], (model, found, expected)
    assert t.run("trail", model, "sets.trail").stdout.startswith("violated: ")


# ---- verdicts and counts ----

def check_promela_and_dve(t):
    assert compare_engines(t, t.file("m.pml", CYCLE))["states"]["stored"] == 24
    assert counts(compare_engines(t, t.file("m.dve", LOCKS), "--property", "safety")) == (4, "4", 1)


def check_a_net(t):
    model = str(Path(t.source, "models/philosophers.pnml").resolve())
    assert compare_engines(t, model)["deadlocks"] == 1
    compare_errors(t, "deadlock", model, "--property", "deadlock")


def check_a_count_beyond_64_bits_is_exact(t):
    t.file("m.pml", "active [30] proctype P() { byte n; do :: n = (n + 1) % 5 od }\n")
    out = t.run("check", "m.pml", *UNREDUCED).stdout
    assert out.startswith("verified: no error in 9.31e20 states (exact)") and f"\nstates      {5**30:,}\n" in out, out
    states = t.check("m.pml", *UNREDUCED)["states"]
    assert states["digits"] == str(5**30) and type(states["stored"]) is int and states["stored"] == 2**64 - 1, states
    t.file("m.pml", "active [27] proctype P() { byte n; do :: n = (n + 1) % 5 od }\n")
    assert counts(t.check("m.pml", *UNREDUCED)) == (5**27, str(5**27), 0)  # more than a double holds


def check_the_report_names_the_engine(t):
    t.file("m.pml", CYCLE)
    out = t.run("check", "m.pml", *SETS).stdout
    assert re.search(r"^plan +reduced symbolic search", out, re.M) and re.search(r"^diagram +\d+ nodes", out, re.M), out
    assert re.search(r"^(plan|engine) .*symbolic", t.run("check", "m.pml", *UNREDUCED).stdout, re.M)
    assert "symbolic" not in t.run("check", "m.pml", "--engine", "explicit").stdout


def check_each_error_has_a_shortest_trail(t):
    for kind, name, text, words in ERRORS:
        compare_errors(t, kind, t.file(name, text), *words)


@large
def check_a_deep_error(t):
    t.file("m.pml", """byte a, b;
        active proctype P() { do :: d_step { a = (a + 1) % 100; b = b + (a == 0) }; assert(b < 25) od }
        active [20] proctype B() { bit on; do :: on = 1 - on od }""")
    for stress in "", "retrace":
        t.environment["CAIRN_SYMBOLIC"] = stress
        answer = t.check("m.pml", *UNREDUCED, "--memory", t.room(200), "--force", status=1)
        assert answer["error"]["kind"] == "assertion" and answer["error"]["length"] >= 5000, answer["error"]
        assert t.run("trail", "m.pml", "m.trail").stdout.startswith("violated: assertion")


@large
def check_an_inline_engine_yields_while_it_retraces(t):
    """The sets meet the assertion millions of steps deep, and a probe breaks the formula much sooner."""
    t.file("m.pml", """byte b[8], c, d, e, g;
        active [8] proctype Q() { do :: b[_pid] = (b[_pid] + 1 + 2 * _pid) % 251 od }
        active proctype P() {
          do :: c < 50 -> c++ :: c == 50 && d < 50 -> c = 0; d++ :: c == 50 && d == 50 && e < 50 -> c = 0; d = 0; e++
             :: c == 50 && d == 50 && e == 50 && g < 50 -> c = 0; d = 0; e = 0; g++ :: else -> break od;
          assert(b[0] + b[1] + b[2] + b[3] + b[4] + b[5] + b[6] + b[7] > 3000) }
        ltl live { [] (e == 8 -> [] (e == 8)) }""")
    t.environment["CAIRN_SYMBOLIC"] = "inline"
    out = t.run("check", "m.pml", "--fail-fast", "--time", "40", status=1).stdout
    assert out.startswith("violated: ltl live") and re.search(r"^plan .*probe", out, re.M), out[-2000:]


def check_formulas_and_vacuity(t):
    t.file("m.pml", CYCLE + """ltl low { [] (x <= 5) }
        ltl wrong { [] (x < 4) }
        ltl idle { [] (x == 9 -> y == 3) }
        ltl live { [] <> (x == 0) }""")
    done = t.run("check", "m.pml", *SETS, "--json", "-", status=1)
    answer = json.loads(done.stdout)
    assert verdicts(answer) == ["verified", "verified", "violated", "verified", "violated"], verdicts(answer)
    assert not any(claim["events"] for claim in answer["claims"]) and "explicit engine" not in done.stderr
    assert [(f["claim"], f["message"]) for f in answer["vacuity"]["findings"]] == [
        ("idle", "the premise 'x == 9' is never true")]
    for claim in answer["claims"][2::2]:
        assert f"{claim['what']} does not hold" in t.run("trail", "m.pml", claim["trail"]).stdout
    t.check("m.pml", *SETS, "--claim", "idle", "--fail-vacuous", status=1)
    t.check("m.pml", *SETS, "--claim", "low", "--invariant", "y < 2", "--fail-vacuous")


def check_what_is_left_to_the_explicit_engine(t):
    for model, says in ((CYCLE + "never { byte n; accept: do :: n = 1 - n od }", "has variables"),
                        (CYCLE + "active proctype R() { atomic { do :: skip :: break od } }\n"
                         "ltl live { [] <> (x == 0) }", "was not decided on sets")):
        done = t.run("check", t.file("m.pml", model), *SETS, "--force", status=1)
        assert f"{says}, so the explicit engine checks it" in done.stderr, done.stderr


def check_reachable(t):
    t.file("m.pml", CYCLE)
    answer = t.check("m.pml", *UNREDUCED, "--reachable", "x == 3 && y == 1", "--reachable", "x == 8", status=1)
    assert answer["engine"] == "symbolic" and verdicts(answer) == ["verified", "verified", "violated"]
    assert "holds in none of 24 states" in answer["claims"][2]["message"]
    out = t.run("trail", "m.pml", answer["claims"][1]["trail"]).stdout
    assert out.startswith("verified: 'x == 3 && y == 1' holds after 7 steps"), out


def check_unreached_statements(t):
    t.file("m.pml", CYCLE)
    for plan in "none", "auto":
        found, expected = (t.check("m.pml", "--engine", name, "--plan", plan) for name in ("symbolic", "explicit"))
        assert "y = 7" in [statement["text"] for statement in found["unreached"]], found["unreached"]
        assert all(found[key] == expected[key] for key in ("unreached", "never_possible", "unreached_incomplete"))


def check_priorities(t):
    model = """byte x;
        active proctype Low() { assert(x == 2) }
        active proctype High() priority 3 { x = 1; %s; x = 2 }
        """
    assert compare_engines(t, t.file("m.pml", model % "skip"))["verdict"] == "verified"
    compare_errors(t, "assertion", t.file("m.pml", model % "set_priority(_pid, 1)"))
    compare_errors(t, "assertion", t.file("m.pml", model % "x == 5"))


def check_the_profile(t):
    t.file("m.pml", CYCLE)
    answer = t.check("m.pml", *UNREDUCED, "--profile")
    rows = {row["name"]: (row["values"], row["low"], row["high"]) for row in answer["profile"]["rows"]}
    assert rows["x"] == (6, 0, 5) and rows["y"] == (2, 0, 1), rows
    out = t.run("check", "m.pml", *UNREDUCED, "--profile").stdout
    assert f"\nwidest      {answer['sets']['widest'][0]['name']} (" in out and "\nprofile " in out, out
    assert "\nwidest " not in t.run("check", "m.pml", *UNREDUCED).stdout


# ---- refusals ----

def check_a_model_is_refused_with_the_reason(t):
    t.file("m.pml", "int x;\nactive proctype P() { c_code { now.x = 1; } }\n")
    t.error("check", "m.pml", "--allow-c", *SETS, says="because it has C code: use --engine explicit")
    assert t.check("m.pml", "--allow-c")["engine"] == "explicit"
    t.error("check", t.file("m.dve", ROUND.replace("async", "sync")), *SETS, says="because it is synchronous")


def check_explicit_methods_are_refused(t):
    t.file("m.pml", CYCLE)
    for words in (["--order", "dfs"], ["--store", "tree"], ["--forget", "cache"], ["--reduce", "por"],
                  ["--reduce", "symmetry"], ["--keep-going"], ["--max-errors", "2"], ["--max-states", "9"],
                  ["--max-depth", "9"], ["--self-check"]):
        said = t.error("check", "m.pml", *SETS, *words, says="--engine symbolic").stderr
        assert words[0] in said, said
    assert t.files() == ["m.pml"]
    t.error("check", "m.pml", "--engine", "sets", says="symbolic")


# ---- limits ----

def has_covered_states(answer):
    return answer["engine"] == "symbolic" and answer["states"]["stored"] > 1


def says_how_far_it_got(out, answer):
    stored = answer["states"]["stored"]
    assert answer["verdict"] == "inconclusive" and answer["guarantee"] == "partial" and has_covered_states(answer)
    assert answer["states"]["digits"] == str(stored) and f"\nstates      {stored:,}\n" in out, out
    assert re.match(r"inconclusive: .* after .* states; no error so far", out), out
    assert "\nwidest      a[" in out, out


def check_the_time_limit(t):
    out, answer = t.timed(0.3, t.file("m.pml", SCRAMBLED), *UNREDUCED)
    says_how_far_it_got(out, answer)
    assert "time limit" in answer["limit"] and "--engine explicit" in out, out


@large
def check_one_core_is_shared_and_the_advice_names_the_engine_that_leads(t):
    t.environment.update(CAIRN_CLOCK="work", CAIRN_CPUS="1")
    t.file("m.pml", "byte a[5]; active [5] proctype A() {\n"
           "  do :: a[_pid] = (a[_pid] * 2 + a[(_pid + 1) % 5] * 4 + a[(_pid + 3) % 5] + 1) % 13;"
           " assert(a[0] < 13) od }\n" + dials(11))
    whole = t.check("m.pml")
    alone = t.check("m.pml", *SETS)
    assert 1.5 < whole["totals"]["seconds"] / alone["totals"]["seconds"] < 2.5, (whole["totals"], alone["totals"])
    limit = ["--time", f"{0.8 * whole['totals']['seconds']:.1f}"]
    out = t.run("check", "m.pml", *limit, "--json", "a.json", status=3).stdout
    answer = json.loads((t.folder / "a.json").read_text())
    assert answer["plan"]["symbolic_states"] > 4 * answer["states"]["stored"] > 0, answer["plan"]
    assert "the symbolic engine covered" in out and "--engine symbolic, which was far ahead" in out, out
    assert t.check("m.pml", *limit, *SETS)["verdict"] == "verified"


def check_an_interrupt(t):
    t.file("m.pml", SCRAMBLED)
    with Progress() as progress:
        process = t.start("check", "m.pml", *UNREDUCED, "--memory", "2G", "--json", "a.json", text=True,
                          stderr=progress.theirs)
        line = wait_until(process, lambda: progress.exceeds(1, "states"))
        process.send_signal(signal.SIGINT)
        out = process.communicate(timeout=HANG_SECONDS)[0]
    assert process.returncode == 3 and " nodes" in line and "iB" in line, (process.returncode, line)
    says_how_far_it_got(out, json.loads((t.folder / "a.json").read_text()))


@large
def check_a_small_budget(t):
    t.file("m.pml", SCRAMBLED)
    for mib in 8, 20:
        out = t.run("check", "m.pml", *UNREDUCED, "--memory", t.room(mib), "--json", f"{mib}.json", status=3).stdout
        answer = json.loads((t.folder / f"{mib}.json").read_text())
        says_how_far_it_got(out, answer)
        assert "try more --memory\n" in out, out
        assert "memory" in answer["limit"] and answer["memory"]["peak_resident"] <= answer["memory"]["budget"], answer


def check_garbage_is_collected(t):
    t.file("m.pml", dials(8))
    expected = t.check("m.pml", *UNREDUCED)
    t.environment["CAIRN_SYMBOLIC"] = "collect"
    found = t.check("m.pml", *UNREDUCED)
    assert found["sets"]["collections"] > expected["sets"]["collections"] and counts(found) == counts(expected)


@large
def check_many_levels_fit_on_the_stack(t):
    """One step reads and writes all levels, so each operation recurses through them."""
    n = 30000
    t.file("m.pml", f"""bit a[{n}]; short i;
        active proctype P() {{ do :: d_step {{ for (i : 0 .. {n - 1}) {{ a[i] = 1 - a[i] }} i = 0 }} od }}""")
    answer = t.check("m.pml", *UNREDUCED)
    assert answer["engine"] == "symbolic" and answer["sets"]["levels"] >= n and answer["states"]["stored"] == 2, answer


# ---- the plan ----

@large
def check_the_plain_command_uses_sets(t):
    t.file("m.pml", dials(40))
    for cores in "1", "2":
        t.environment["CAIRN_CPUS"] = cores
        out = t.run("check", "m.pml", "--memory", "1G", "--json", "a.json").stdout
        answer = json.loads((t.folder / "a.json").read_text())
        (t.folder / "a.json").unlink()
        assert answer["engine"] == "symbolic" and answer["states"]["digits"] == str(5**40), (cores, answer["states"])
        assert re.search(r"^plan .*symbolic search", out, re.M), out


@large
def check_the_plain_command_finds_a_flaw_on_sets(t):
    """`once` fires once, and only after a meeting that no walk finds."""
    rings = [[f"p{i}_{k}" for k in range(6)] for i in range(14)]
    steps = {f"t{ring[k]}": ([ring[k]], [ring[k - 1]]) for ring in rings for k in range(6)}
    meeting = [ring[1 + i % 5] for i, ring in enumerate(rings)]
    steps["once"] = [*meeting, "fresh"], [*meeting, "used"]
    tokens = {p: int(p.endswith("_0")) for ring in rings for p in ring} | {"fresh": 1, "used": 0}
    arcs = [(p, s) for s, (before, _) in steps.items() for p in before]
    arcs += [(s, p) for s, (_, after) in steps.items() for p in after]
    t.file("n.pnml", '<pnml><net id="n" type="http://www.pnml.org/version-2009/grammar/ptnet"><page id="g">' +
           "".join(f'<place id="{p}"><initialMarking><text>{n}</text></initialMarking></place>'
                   for p, n in tokens.items()) +
           "".join(f'<transition id="{s}"/>' for s in steps) +
           "".join(f'<arc id="a{i}" source="{a}" target="{b}"/>' for i, (a, b) in enumerate(arcs)) +
           "</page></net></pnml>")
    answer = t.check("n.pnml", "--property", "live", "--ltl", "[] (used <= 1)", "--memory", "60M", "--trail", "n.trail",
                     status=1)
    assert sorted(verdicts(answer)) == ["verified", "violated"], answer["claims"]
    assert answer["engine"] == "symbolic" and "once is dead" in answer["error"]["message"], answer["error"]
    assert t.run("trail", "n.pnml", "n.trail", "--memory", "60M").stdout.startswith("violated: not live")


@large
def check_the_plain_command_checks_fairness_on_sets(t):
    """The last dial always can turn. The one before it is enabled only now and then."""
    t.file("m.pml", dials(20) + "ltl last { [] <> (d19 == 1) }\nltl before { [] <> (d18 == 1) }\n")
    for fairness, expected in (("none", ["violated", "violated"]), ("weak", ["verified", "violated"]),
                               ("strong", ["verified", "verified"])):
        answer = t.check("m.pml", "--fairness", fairness, "--force", status=int("violated" in expected))
        assert verdicts(answer) == ["verified", *expected], (fairness, answer["claims"])
        for claim in answer["claims"]:
            if claim["verdict"] == "violated":
                assert "cycle" in t.run("trail", "m.pml", claim["trail"]).stdout


@large
def check_commands_that_count_or_bound_stay_explicit(t):
    """The plain command would leave this model to the sets."""
    t.file("m.pml", dials(6))
    t.environment.update(CAIRN_CPUS="2", CAIRN_SCALE="1000", CAIRN_SYMBOLIC="first")
    assert t.check("m.pml")["engine"] == "symbolic"
    for words in (["--engine", "explicit"], ["--plan", "none"], ["--keep-going"], ["--order", "dfs"],
                  ["--store", "full"], ["--plan", "auto", "--max-states", "1000000"]):
        answer = t.check("m.pml", *words)
        assert answer["engine"] == "explicit" and answer["events"] > 0, words


@large
def check_a_checkpoint_keeps_what_the_sets_answered(t):
    """Only the sets can answer the first two properties, and nothing the last."""
    t.file("m.pml", dials(40) + "ltl low { [] (d0 + d20 < 9) }\nnever counts { bit n; do :: n = 1 - n od }\n")
    before = json.loads(t.run("check", "m.pml", "--checkpoint", "c", "--time", "8", "--json", "-", status=3).stdout)
    after = t.check("m.pml", "--resume", "c", "--time", "0.001", status=3)
    assert verdicts(after) == ["verified", "verified", "inconclusive"], verdicts(after)
    assert after["claims"][:2] == before["claims"][:2], (after["claims"], before["claims"])


def check_many_options_take_quadratic_work(t):
    options = "".join(f":: x == {i} -> x = {(i + 1) % 600}\n" for i in range(600))
    t.file("m.pml", f"short x;\nactive proctype P() {{ do {options} od }}")
    answer = t.check("m.pml", "--engine", "symbolic")
    assert answer["sets"]["work"] < 4e6, answer["sets"]


if __name__ == "__main__":
    sys.exit(main(globals()))
