#!/usr/bin/env python3
"""--refines: the known pairs, the reports, the limits, and each method on a pair that it could get wrong."""

import csv
import itertools
import json
import re
import shutil
import sys
from pathlib import Path

from harness import large, main

MANY_STATES = 50000
ALONE = ["--claim", "refinement"]
REDUCED = [*ALONE, "--reduce", "auto", "--no-audit"]
COVERED = [*ALONE, "--reduce", "dead", "--no-audit"]


def copy_cases(t):
    source = Path(t.source)
    for model in [*source.glob("tests/refinement/cases/*.pml"), *source.glob("models/*.pml")]:
        shutil.copy(model, t.folder)


def pair(t, model, specification, *words, status=0):
    return t.check(t.file("m.pml", model), "--refines", t.file("s.pml", specification), *words, status=status)


def refused(t, model, specification, says, *words):
    t.error("check", t.file("m.pml", model), "--refines", t.file("s.pml", specification), *words, says=says)


def looping(options, globals_="", n=1):
    return f"{globals_}\nactive [{n}] proctype p() {{ end: do {options} od }}\n"


def once(body, globals_="", n=1):
    return f"{globals_}\nactive [{n}] proctype p() {{ {body} }}\n"


def observed(answer):
    return [o["text"] for o in answer["error"]["observations"]]


def run_table(t, is_large):
    copy_cases(t)
    with open(Path(t.source, "tests/refinement/cases/expected.tsv")) as table:
        rows = [r for r in csv.DictReader(table, delimiter="\t") if (int(r["product"] or 0) > MANY_STATES) == is_large]
    assert len(rows) >= 6
    for row in rows:
        words, status = [row["file"], *row["options"].split()], int(row["status"])
        if status == 2:
            t.error("check", *words)
            continue
        words = [word.replace("--vary", "-D") for word in words] if "--vary" in words else words
        answer = t.check(*words, status=status)
        assert status != 1 or len(observed(answer)) >= int(row["observations"]), row
        plain = t.check(*words, *ALONE, "--reduce", "none", "--keep-going", status=status)
        assert plain["states"]["stored"] == int(row["product"]), (row, plain["states"]["stored"])


def check_small_pairs(t):
    run_table(t, False)


@large
def check_large_pairs(t):
    run_table(t, True)


def check_a_counterexample_explains_itself(t):
    copy_cases(t)
    words = ["abp.pml", "--refines", "fifo.pml", "--ignore", "DEBUG.+", "-D", "BUG"]
    answer = t.check(*words, status=1)
    assert answer["error"]["kind"] == "claim-violated" and answer["error"]["instead"], answer["error"]
    assert [d["text"] for d in answer["refinement"]["dropped"]], answer["refinement"]
    replayed = json.loads(t.run("trail", "abp.pml", answer["trail"], "--json", "-", status=None).stdout)
    assert observed(replayed) == observed(answer)
    for more in [], ["--table", "data"]:
        shown = t.run("trail", "abp.pml", answer["trail"], *more).stdout
        assert f"observation 1: {observed(answer)[0]}" in shown


def check_a_trail_keeps_its_patterns(t):
    model = once('printf("noise\\n"); printf("7 send 1\\n"); printf("8 send 2\\n")')
    specification = once('printf("send 1\\n"); printf("send 3\\n")')
    answer = pair(t, model, specification, "--only", "send", "--ignore", "^[0-9]", status=1)
    replayed = json.loads(t.run("trail", "m.pml", "--json", "-").stdout)
    assert observed(replayed) == observed(answer) == ["send 1", "send 2"]
    t.error("sim", "m.pml", "--from", "m.trail", says="--refines")


def check_the_report_describes_the_search_for_refinement(t):
    copy_cases(t)
    answer = t.check("speakers.pml", "--refines", "lopsided.pml", "-D", "LAST=3", "--reduce", "symmetry")
    assert not answer["symmetry"]["applied"] and answer["states"]["stored"] == 27, answer["symmetry"]
    answer = pair(t, once('printf("a\\n"); end: x; x = 2', "byte x;"), once('printf("a\\n")'))
    assert "x = 2" in [s["text"] for s in answer["unreached"]], answer["unreached"]


@large
def check_a_product_on_disk(t):
    copy_cases(t)
    words = ["seqlock.pml", "--refines", "pair.pml", "-D", "R=2", "-D", "K=3", "--reduce", "none", "--disk", "1G"]
    answer = t.check(*words, *ALONE, "--memory", t.room(6))
    assert (answer["store_in_use"], answer["states"]["stored"]) == ("sorted", 647544), answer["store_in_use"]


def check_the_obstacles_of_the_specification(t):
    thrice = once('printf("put\\n"); printf("put\\n"); printf("put\\n")')
    answer = pair(t, thrice, looping(':: d_step { q!1; printf("put\\n") }', "chan q = [2] of { bit };"), status=1)
    assert [(o["kind"], o["line"]) for o in answer["error"]["obstacles"]] == [("blocks", 2)], answer["error"]
    answer = pair(t, thrice, looping(':: d_step { a[n] = 1; n++; printf("put\\n") }', "bit a[2]; byte n;"), status=1)
    assert [o["kind"] for o in answer["error"]["obstacles"]] == ["fails"], answer["error"]
    assert "s.pml:2:" in t.run("check", "m.pml", "--refines", "s.pml", status=1).stderr.partition("is left out")[0]
    t.file("s.pml", once('atomic { printf("put\\n"); do :: skip od }'))
    assert "never leaves" in t.run("check", "m.pml", "--refines", "s.pml", status=1).stderr


def check_only_changed_values_are_listed(t):
    answer = pair(t, once("a[1] = 1; a[0] = 2", "byte a[2];"), once("a[1] = 1; a[0] = 1", "show byte a[2];"), status=1)
    assert observed(answer) == ["a[0] = 0, a[1] = 0", "a[1] = 1", "a[0] = 2"]
    assert answer["error"]["instead"] == ["a[0] = 1"]


def check_lines_end_with_their_step(t):
    whole = once('printf("a b\\nc\\n")')
    pair(t, once('atomic { printf("a "); printf("b\\n\\n") }; printf("c")'), whole)
    assert observed(pair(t, once('printf("a "); printf("b\\n")'), whole, status=1)) == ["a"]
    for cut in 'printf("%c bad\\n", 0)', 'printf("bad 100%\\n")':
        pair(t, once(f'printf("a\\n"); {cut}'), once('printf("a\\n")'), status=1)


def check_an_mtype_is_compared_by_name(t):
    names = "mtype:f = { o, q }; mtype = { u, v }; mtype:f y = o; bit d;"
    specification = once("x = v", "mtype = { v, u }; show mtype x = u;")
    assert observed(pair(t, once("y = q", f"{names} let x = y;"), specification, status=1)) == ["x = o"]
    pair(t, once("d = 1", f"{names} let x = (d -> v : u);"), specification)
    pair(t, once("d = 1", f"{names} let x = (d -> v : u);"), specification.replace("mtype", "mtype:g"))
    pair(t, once("x = v", "mtype = { u, v }; byte x = u;"), specification)
    for definition in f"{names} let x = (d -> q : u);", f"{names} let x = d + 1;", "bit d; let x = d + 1;":
        refused(t, once("d = 1", definition), specification, "as an mtype")


def check_passes_that_mean_little(t):
    both = looping(':: printf("a\\n") :: printf("b\\n")')
    findings = pair(t, once('printf("a\\n")'), both)["vacuity"]["findings"]
    assert [(f["kind"], f["file"]) for f in findings] == [("unmatched", "s.pml")], findings
    assert '"b' in findings[0]["message"], findings
    t.run("check", "m.pml", "--refines", "s.pml", "--fail-vacuous", status=1)
    assert pair(t, both, both)["vacuity"]["findings"] == []
    assert pair(t, once("x = 1", "bit x;"), once("x = 0; x = 1", "show bit x;"))["vacuity"]["findings"] == []
    switching = looping(":: x = 0\n:: x = 1", "show bit x;")
    assert len(pair(t, once("x = 1", "bit x;"), switching)["vacuity"]["findings"]) == 1
    assert "nothing was compared" in pair(t, once("skip"), both, status=3)["reason"]
    answer = pair(t, once("x = 1; y = 1", "byte x, y;"), once("x = 1; y = 1; x = 2", "show byte x; byte y;"))
    assert answer["refinement"]["hidden"] == ["y"] and "x = 2" in answer["vacuity"]["findings"][0]["message"]


def check_what_is_refused(t):
    prints = once('printf("a\\n")')
    refused(t, prints, once("skip"), "observes nothing")
    refused(t, prints, once("x = 1", "show byte x;"), "'x'")
    refused(t, once("x[0] = 1", "byte x[3];"), once("x[0] = 1", "show byte x[2];"), "x[2]")
    refused(t, once("c!1", "chan c = [1] of { bit };"), once("c!1", "show chan c = [1] of { bit };"), "channel")
    refused(t, once("x = 1", "byte x;", 2), once("x = 1", "show byte x;"), "weak memory", "--memory-model", "tso")
    refused(t, prints, once('c_code { ; }; printf("a\\n")'), "embedded C")
    for texts in itertools.permutations([prints, prints + 'initially { printf("b\\n") }']):
        refused(t, *texts, "'initially' prints nothing")
    refused(t, prints, prints, "--checkpoint", "--checkpoint", "c")
    refused(t, once("x = 1", "byte x;"), once("x = 1", "show byte x;"), "no printf", "--only", "a")
    t.error("check", "m.pml", "--only", "a", says="--refines")
    t.error("check", "m.pml", "--refines", "missing.pml", says="missing.pml")
    t.error("check", "m.pml", "--refines", "s.pml", "--json", "s.pml", "--force", says="s.pml")


def check_other_properties_stay_separate(t):
    model = once('printf("a\\n"); assert(false); printf("b\\n")')
    answer = pair(t, model, once('printf("a\\n"); false', "bit x; ltl p { [] x }"), status=1)
    assert {c["what"]: c["error"] for c in answer["claims"]} == {"safety": "assertion", "refinement": "claim-violated"}


def check_a_limit_of_the_specification_is_no_rejection(t):
    endless = looping(':: n++ :: n < 0 -> printf("a\\n")', "int n;")
    assert "--max-states" in pair(t, once('printf("a\\n")'), endless, "--max-states", "1000", status=3)["reason"]
    counting = looping(':: d_step { n++; printf("%d\\n", n) }', "int n;")
    pair(t, counting.replace("n++", "n < 9 -> n++"), counting)


def check_the_stated_limits(t):
    def repeating(n, text):
        return once(f'd_step {{ do :: i < {n} -> i++; printf("{text}") :: else -> break od }}', "int i;")

    for n, status in (4096, 0), (4097, 3):
        answer = pair(t, once('printf("a\\n")'), repeating(n, "a\\n"), status=status)
        assert status == 0 or "4,096 lines" in answer["reason"]
        answer = pair(t, repeating(n, "a"), repeating(n, "a"), status=status)
        assert status == 0 or "4,096 bytes" in answer["reason"]
    pair(t, once("x[4095] = 1", "bit x[4096];"), once("x[4095] = 1", "show bit x[4096];"))
    refused(t, once("x[0] = 1", "bit x[4097];"), once("x[0] = 1", "show bit x[4097];"), "4,096")


def check_a_shown_let_reports_its_error(t):
    model = once("i = 1; i = 2", "byte a[2], i; let x = a[i] + i % 2;")
    for words in ALONE, REDUCED:
        answer = pair(t, model, looping(":: x = 0 :: x = 1", "show byte x;"), *words, status=1)
        assert answer["error"]["kind"] == "model-error" and "(m.pml:1)" in answer["error"]["message"], answer["error"]


def check_merging_keeps_what_is_shown(t):
    for model, specification in itertools.permutations(["x = 7; x = 1", "x = 1"]):
        pair(t, once(model, "byte w, x;"), once(specification, "show byte w, x;"), *REDUCED, status=1)


def check_steps_that_show_values_do_not_commute(t):
    model = "bit x, y; active proctype p() { x = 1 } active proctype q() { y = 1 }"
    for body in "x = 1; y = 1", "y = 1; x = 1":
        for reduction in "por:always", "edge-lean", "sleep:1":
            words = ["--reduce", reduction, "--order", "dfs", "--no-audit"]
            pair(t, model, once(body, "show bit x, y;"), *words, status=1)


def check_symmetry_fixes_every_observation(t):
    copy_cases(t)
    words = [*ALONE, "--reduce", "symmetry", "--no-audit"]
    for last in range(3):
        t.check("speakers.pml", "--refines", "lopsided.pml", "-D", f"LAST={last}", *words, status=1)
        turns = " ".join(f":: d_step {{ !a[{i}] -> a[{i}] = 1 }}" for i in range(3) if i != last)
        anyone = ":: a[0] = 1 :: a[1] = 1 :: a[2] = 1"
        later = f"if {anyone} fi; if {turns} fi; end: do {anyone} od"
        pair(t, once("a[_pid] = 1; end: false", "bit a[3];", 3), once(later, "show bit a[3];"), *words, status=1)
    counting = once('a[_pid] = 1; a[_pid] = 2; d_step { n++; printf("%d\\n", n) }; end: false', "byte a[4], n;", 4)
    for limit, status in (4, 0), (3, 1):
        specification = looping(f':: d_step {{ n < {limit} -> n++; printf("%d\\n", n) }}', "show byte n;")
        states = [pair(t, counting, specification, *ALONE, "--reduce", r, status=status)["states"]["stored"]
                  for r in ("symmetry", "none")]
        assert states[0] * 4 < states[1], states


def check_covering_saves_states(t):
    copy_cases(t)
    words = ["hwqueue.pml", "--refines", "queue.pml", *REDUCED]
    assert t.check(*words)["states"]["stored"] < 0.8 * t.check(*words, "--order", "dfs")["states"]["stored"]


def printing(body):
    """Each lowercase letter that stands alone is printed."""
    return once(re.sub(r"\b([a-z])\b", r'printf("\1\\n")', body))


def check_covering_needs_a_subset(t):
    model = printing("if :: if :: a :: b fi; c :: e; d fi")
    for x, y in "ab", "ba":
        pair(t, model, printing(f"if :: {x}; c :: if :: {y} :: e fi; d fi"), *COVERED, status=1)


def check_covering_causes_no_vacuous_pass(t):
    for x in "ab":
        specification = printing(f"if :: if :: a :: b fi; c :: {x}; c fi")
        assert pair(t, printing("if :: a :: b fi; c"), specification, *COVERED)["vacuity"]["findings"] == []


def check_a_set_is_no_clock(t):
    copy_cases(t)
    answer = t.check("hwqueue.pml", "--refines", "queue.pml", *ALONE, "--max-states", "5000", status=3)
    assert "back" in json.dumps(answer["profile"]) and "_output" not in json.dumps(answer["profile"])


def check_a_printed_load_is_no_ghost(t):
    model = """byte x, y;
active proctype p() { x = 1; printf("y %d\\n", y) }
active proctype q() { y = 1; printf("x %d\\n", x) }"""
    pair(t, model, model)
    assert sorted(observed(pair(t, model, model, "--memory-model", "tso", status=1))) == ["x 0", "y 0"]


def check_each_engine_and_store(t):
    copy_cases(t)
    t.environment.update(CAIRN_SCALE="1000", CAIRN_CPUS="2")
    for words in ["--engine", "symbolic"], ["--threads", "2"], ["--store", "sorted"], ["--compiler", "none"]:
        for bug, status in ([], 0), (["-D", "BUG"], 1):
            t.check("hwqueue.pml", "--refines", "queue.pml", *words, *bug, status=status)


def check_the_self_checks(t):
    copy_cases(t)
    for words in ["journal.pml", "--refines", "ledger.pml"], ["seqlock.pml", "--refines", "pair.pml"]:
        t.check(*words, "--self-check")
        for what in "independence", "merge", "dead", "slice", "join", "por", "symmetry":
            t.check(*words, "--check", what)


def check_sizes_expectations_and_tests(t):
    copy_cases(t)
    words = ["check", "twophase.pml", "--refines", "commit.pml"]
    t.run(*words, "--vary", "N=2..3")
    t.run(*words, "-D", "BUG", "--vary", "N=1..2", status=1)
    t.run(*words, "-D", "BUG", "--expect", "refinement=violated")
    t.run(*words, "--expect", "refinement=violated", status=1)
    assert "4 passed" in t.run("test", "twophase.pml", "hwqueue.pml").stdout
    assert "does not support --refines" in t.run("mutate", "twophase.pml", "-D", "N=1", status=1).stderr
    answer = pair(t, "#define N 2\n" + once('printf("a\\n")'), "#define N 3\n" + once('printf("a\\n")'))
    assert [d["severity"] for d in answer["diagnostics"] if "N is" in d["message"]] == ["warning"]


if __name__ == "__main__":
    sys.exit(main(globals()))
