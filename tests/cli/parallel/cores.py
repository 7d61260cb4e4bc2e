#!/usr/bin/env python3
"""How the cores are used: by the activities of one check, and by several checks side by side.

No test assumes which search wins a race, unless it forces that.
"""

import json
import re
import signal
import sys

from harness import HANG_SECONDS, large, main, on_terminal

EXPLICIT = ["--engine", "explicit"]
# No reduction shrinks this grid of (N + 1)^2 states.
GRID = """#ifndef N
#define N 150
#endif
short x, y;
active proctype P() { end: do :: d_step { x < N -> x++ } :: d_step { y < N -> y++ } od }
"""
FORMULAS = "".join(f"ltl p{i} {{ <> (x + y > {250 + i}) }}\n" for i in range(4))
ENDLESS = "int x, y;\nactive proctype P() { do :: x++ :: y = y * 31 + x od }\n" \
          "active proctype Q() { do :: assert(x != -1 || y != 7) od }\n"
# Each step fills 240 bytes with values that do not compress.
MIX = "; ".join(f"w[{i}] = (x * 1000 + y + 1) * {1000003 + 15838 * i} ^ (y * {40503 + 2 * i} << 13)" for i in range(60))
WIDE_GRID = f"end: do :: d_step {{ x < N -> x++; {MIX} }} :: d_step {{ y < N -> y++; {MIX} }} od"
# The search for a never ends, and takes little memory. That for b is finite, and takes much.
WAITING = f"""#define N 330
short x, y; bit mode; int c, h, w[60];
active proctype P() {{ short i;
  if :: mode = 1; do :: d_step {{ c++; for (i : 1 .. 20) {{ h = h * 31 + i }}; i = 0 }} od
     :: c = -1; {WIDE_GRID}
  fi }}
never a {{ do :: (c >= 0) :: h == 77 && c == 1 -> break od; accept: do :: true od }}
never b {{ do :: (mode == 0) :: x > N && w[x % 60] == 5 -> break od; accept: do :: true od }}
"""
# Sizes from 4 on are violated.
SIZES = "#define N 1\nbyte n;\nactive [N] proctype P() { n++; assert(n < 4) }\n"


def on_cores(t, cores, **more):
    t.environment.update(CAIRN_CPUS=str(cores), CAIRN_SCALE="100", **more)


def activities(answer):
    return set(answer["cpu"]["seconds"])


def batch(t, command, *words, status=0):
    return json.loads(t.run(command, *words, "--json", "-", status=status).stdout)


# ---- one check ----

def check_the_leader_has_a_partition_for_each_of_its_cores(t):
    t.file("m.pml", "byte v[4];\n#define UP(i) :: d_step { v[i] < 14 -> v[i]++ }\n"
                    "active proctype P() { end: do UP(0) UP(1) UP(2) UP(3) od }\n")
    for cores, partitions in (2, 2), (4, 4), (7, 7), (8, 7), (16, 15):
        on_cores(t, cores)
        answer = t.check("m.pml", *EXPLICIT)
        assert answer["parallel"]["partitions"] == partitions and answer["cpu"]["cores"] == cores, answer
        assert answer["states"]["stored"] == 15 ** 4 and ("spare_probes" in activities(answer)) == (cores >= 8)
    assert t.check("m.pml", *EXPLICIT, "--threads", "16")["parallel"]["partitions"] == 16


def check_waiting_properties_get_spare_cores(t):
    t.file("m.pml", GRID + FORMULAS)
    for cores in 1, 8:
        on_cores(t, cores)
        answer = t.check("m.pml", *EXPLICIT, "--fairness", "weak")
        assert [claim["verdict"] for claim in answer["claims"]] == ["verified"] * 5, answer["claims"]
        assert ({"spare_turns", "spare_probes"} <= activities(answer)) == (cores > 1), answer["cpu"]


def check_a_sequential_leader_continues_its_turns(t):
    """So all but the first searches and the probes is counted once."""
    t.file("m.pml", GRID + FORMULAS)
    on_cores(t, 3, CAIRN_WINNER="main")
    alone = t.check("m.pml", *EXPLICIT, "--property", "acceptance")["totals"]["states"]
    t.environment["CAIRN_CPUS"] = "1"
    del t.environment["CAIRN_WINNER"]
    answer = t.check("m.pml", *EXPLICIT, "--property", "acceptance")
    assert "turns" in activities(answer) and answer["totals"]["states"] < 1.45 * alone, (answer["totals"], alone)


@large
def check_explicit_results_repeat(t):
    t.file("m.pml", GRID + FORMULAS + "ltl wrong { [] (x != 140 || y != 70) }\nltl late { <> [] (x < 149) }\n")
    for cores in 2, 3, 16:
        on_cores(t, cores)
        answers = [t.check("m.pml", *EXPLICIT, "--force", status=1) for _ in range(3)]
        results = [([(c["verdict"], c["stored"], c["events"], c["length"]) for c in a["claims"]],
                    a["totals"]["searches"], a["totals"]["events"]) for a in answers]
        assert results[0] == results[1] == results[2], results


def check_each_activity_can_answer_beside_the_leader(t):
    t.file("m.pml", GRID.replace("x++", "x++; assert(x + y < 290)"))
    for winner in "probe", "reversed_probe", "random_probe", "short_probes", "spare_probes":
        on_cores(t, 8, CAIRN_WINNER=winner)
        answer = t.check("m.pml", *EXPLICIT, "--force", status=1)
        assert answer["plan"]["stage"] == "probe", answer["plan"]
        assert activities(answer) - {"plain", "main", "other", "vacuity", "shortening"} == {winner}, answer
        t.run("trail", "m.pml", "m.trail")


def check_reports_give_the_time_of_each_activity(t):
    on_cores(t, 2)
    t.file("m.pml", GRID)
    report = t.run("check", "m.pml", "-v").stdout
    assert re.search(r"^cpu +\S+ m?s on 2 cores: .*probe \d.*main \d", report, re.M), report
    assert t.check("m.pml")["cpu"]["critical_path"] is None
    on_cores(t, 2, CAIRN_SYMBOLIC="first", CAIRN_PATH="1")
    cpu = t.check("m.pml")["cpu"]
    assert cpu["seconds"]["symbolic"] > 0 and cpu["critical_path"] > 0, cpu


def check_the_progress_line_says_what_the_cores_do(t):
    on_cores(t, 8)
    shown = on_terminal(t, "check", t.file("m.pml", ENDLESS), *EXPLICIT, "--time", "5")[2].decode()
    assert re.search(r"cores: \d search", shown) and re.search(r"cores: [^\r]*\d probes", shown), shown


def check_a_limit_or_a_signal_stops_all_activities(t):
    t.file("m.pml", ENDLESS + "ltl p { [] <> (x != -2) }\nltl q { [] <> (x != -3) }\n")
    on_cores(t, 16, CAIRN_SYMBOLIC="last")
    assert "time limit" in t.timed(3, "m.pml", "--no-abstraction")[1]["limit"]
    process = t.start("check", "m.pml", "--no-abstraction", "--checkpoint", "saved,0.1")
    while process.poll() is None and "saved" not in t.files():
        continue
    process.send_signal(signal.SIGTERM)
    assert process.wait(HANG_SECONDS) == 3 and b"interrupted" in process.stdout.read()


def check_a_checkpoint_is_written_beside_other_searches(t):
    t.file("m.pml", GRID + FORMULAS)
    on_cores(t, 8)
    whole = t.check("m.pml", *EXPLICIT, "--checkpoint", "saved,0.01")
    assert whole["checkpoints"]["written"] > 0 and "spare_turns" in activities(whole), whole
    resumed = t.check("m.pml", *EXPLICIT, "--resume", "saved")
    assert [claim["verdict"] for claim in resumed["claims"]] == ["verified"] * 5, resumed["claims"]


@large
def check_a_waiting_property_is_not_starved_of_memory_on_a_spare_core(t):
    """Its search needs more than a slice's part of the memory, and the leader never ends."""
    t.file("m.pml", WAITING)
    for cores, words in (2, []), (4, ["--threads", "4"]):
        t.environment.update(CAIRN_CPUS=str(cores), CAIRN_SCALE="8", CAIRN_WITHOUT="turns")
        answer = t.timed(2, "m.pml", *EXPLICIT, "--claim", "a", "--claim", "b", "--memory", t.room(90), *words)[1]
        verdicts = [claim["verdict"] for claim in answer["claims"] if claim["name"]]
        assert verdicts == ["inconclusive", "verified"], answer["claims"]


# ---- several checks ----

def check_models_share_the_cores_and_the_memory_in_order(t):
    names = [t.file(f"m{i}.pml", f"#define N {size}\n" + GRID) for i, size in enumerate([200, 3, 100, 1, 50, 2])]
    t.environment["CAIRN_CPUS"] = "4"
    models = batch(t, "check", *names, "--memory", "1G")["models"]
    assert [model["model"] for model in models] == names and {model["verdict"] for model in models} == {"verified"}
    assert [model["cpu"]["cores"] for model in models][:4] == [1] * 4, models
    assert sum(model["memory"]["budget"] for model in models[:4]) <= 1 << 30
    models = batch(t, "check", *names, "--memory", "1G", "--threads", "2")["models"]
    assert {(model["memory"]["budget"], model["cpu"]["cores"]) for model in models} == {(1 << 30, 2)}


@large
def check_a_check_that_lacks_its_part_of_the_memory_is_repeated_alone(t):
    t.file("large.pml", "#define N 700\n" + GRID)
    t.file("small.pml", "#define N 2\n" + GRID)
    on_cores(t, 8)
    words = ["--plan", "none", "--store", "full", "--memory", t.room(40)]
    models = batch(t, "check", "large.pml", *["small.pml"] * 7, *words)["models"]
    assert models[0]["states"]["stored"] == 701 ** 2 and models[0]["memory"]["budget"] > 40 << 20, models[0]


@large
def check_any_property_or_vacuity_that_lacks_memory_repeats_the_check(t):
    """The property that the report shows has met another limit, or has been verified."""
    on_cores(t, 2)
    t.file("small.pml", "init { skip }\nnever a { do :: true od }\nnever b { do :: true od }\n")
    t.file("m.pml", """short x, y; bit mode; int c;
        active proctype P() { if :: mode = 1; do :: d_step { c++ } od
                                 :: c = -1; end: do :: d_step { x < 600 -> x++ } :: d_step { y < 600 -> y++ } od fi }
        never a { do :: (c >= 0) od }
        never b { do :: (mode == 0) :: x == 600 && y == 600 -> break od }""")
    t.run("check", "m.pml", "small.pml", "--plan", "none", "--store", "full", "--max-depth", "1500",
          "--memory", t.room(16), "--claim", "a", "--claim", "b", status=1)
    text = f"#define N 200\nshort x, y; int w[60];\nactive proctype P() {{ {WIDE_GRID} }}\n" \
           "ltl p { (x > N + 5 && w[x % 60] == 5 -> y == 0) U (x + y == 2) }\n"
    done = t.run("check", t.file("a.pml", text), t.file("b.pml", text), "--claim", "p", "--plan", "none",
                 "--fail-vacuous", "--memory", t.room(20), status=1)
    assert "2 with a vacuous pass" in done.stdout, done.stdout


def check_a_pipe_is_read_once(t):
    t.environment["CAIRN_CPUS"] = "2"
    done = t.run("check", t.file("ok.pml", "init { skip }\n"), "/dev/stdin", "--fail-fast",
                 give="init { assert(false) }\n", status=1)
    assert "1 verified, 1 violated" in done.stdout, done.stdout


def check_unwanted_checks_leave_nothing(t):
    t.file("m.pml", SIZES)
    outputs = []
    for cores in "1", "8":
        t.environment["CAIRN_CPUS"] = cores
        done = t.run("check", "m.pml", "--vary", "N=1..9", status=1)
        table = re.sub(r" +[\d.]+ m?s +[\d.]+ MiB", "", done.stdout)
        outputs.append((table, done.stderr, (t.folder / "m.trail").read_text()))
        assert t.files() == ["m.pml", "m.trail"] and "N=5" not in done.stdout
        (t.folder / "m.trail").unlink()
    assert outputs[0] == outputs[1], outputs


def check_models_of_one_name_keep_the_order_of_their_trails(t):
    for folder in "abcd":
        (t.folder / folder).mkdir()
        t.file(f"{folder}/m.pml", f"init {{ assert({'abcd'.index(folder)} < 0) }}\n")
    trails = []
    for cores in "1", "4":
        t.environment["CAIRN_CPUS"] = cores
        trails.append([model["trail"] for model in batch(t, "check", *"abcd", status=1)["models"]])
        for name in set(trails[-1]):
            (t.folder / name).unlink()
    assert trails[0] == trails[1], trails


def check_listed_tests_run_side_by_side(t):
    lines = ["-D N=3", "-D N=4 --expect violated", "-D N=5", "-D N=2", "-D N=6"]
    t.file("m.pml", "".join(f"/* cairn test: {line} */\n" for line in lines) + SIZES.replace("#define N 1\n", ""))
    t.environment["CAIRN_CPUS"] = "3"
    answer = batch(t, "test", "m.pml", "--memory", "3G", status=1)
    results = [(check["options"], check["passed"]) for check in answer["checks"]]
    assert results == list(zip(lines, [True, True, False, True, False]))
    assert answer["models"][0]["memory"]["budget"] == 1 << 30 and len(t.files()) == 3, t.files()
    for name in t.files():
        if name.endswith(".trail"):
            (t.folder / name).unlink()
    answer = batch(t, "test", "m.pml", "--fail-fast", status=1)
    assert len(answer["checks"]) == 3 and answer["not_checked"] == 2 and len(t.files()) == 2, t.files()


def check_a_signal_ends_all_checks(t):
    t.file("tests.pml", "/* cairn test: -D QUICK */\n" + "/* cairn test: --plan none */\n" * 5 +
           "#ifdef QUICK\ninit { skip }\n#else\n" + ENDLESS + "#endif\n")
    t.environment["CAIRN_CPUS"] = "2"
    process = t.start("test", "tests.pml", text=True)
    while "passed" not in process.stdout.readline():
        assert process.poll() is None
    process.send_signal(signal.SIGTERM)
    assert process.wait(HANG_SECONDS) == 3 and re.search(r"1 passed, [12] failed, [34] not run", process.stdout.read())


if __name__ == "__main__":
    sys.exit(main(globals()))
