#!/usr/bin/env python3
"""Symmetry under each kind of fairness, for quantified formulas, and of data."""

import csv
import json
import math
import sys
from pathlib import Path

from harness import large, main

NAMED = ["--reduce", "symmetry"]
CHECKED = ["--check", "symmetry"]
PLANNED = ["--plan-after", "1", "--engine", "explicit", "--threads", "1"]

LOCK = """#ifndef N
#define N 3
#endif
#define User 0 .. N-1
byte owner = 255; bool asks[N];
active [N] proctype P() {
  do :: asks[_pid] = true; d_step { owner == 255 -> owner = _pid };
in:     d_step { asks[_pid] = false; owner = 255 } od
}
"""
SERVED = "forall (i : User) { [] (asks[i] -> <> P[i]@in) }"

QUEUE = """#define User 0 .. N-1
chan line = [N] of { byte }; bool queued[N], ahead[N][N]; byte owner = 255;
active [N] proctype user() {
  do
  :: d_step { !queued[_pid] && owner != _pid ->
       each (j : User where j != _pid) { ahead[j][_pid] = queued[j] }; queued[_pid] = true; line!_pid }
  :: fair d_step { owner == 255 && line?[eval(_pid)] ->
       line?_; queued[_pid] = false; owner = _pid; each (j : User) { ahead[_pid][j] = false } }
  :: fair d_step { owner == _pid -> owner = 255 }
  od
}
ltl fifo { forall (i : User, j : User where i != j) { [] (ahead[i][j] -> (owner != j U owner == i)) } }
"""

# The baton starts with station 0, so only the copies for i = 0 fail.
RELAY = """#define Station 0 .. N-1
byte holder; bool had[N];
active proctype relay() { do :: any (k : Station) d_step { holder != k -> had[holder] = true; holder = k } od }
ltl live { forall (i : Station, j : Station where i != j) {
  [] (had[i] && count (k : Station) { had[k] } == 1 -> <> had[j]) } }
"""

TWO_PHASE = """#define Site 0 .. 5
mtype = { BUSY, READY, COMMIT, ABORT };
mtype site[6] = BUSY, decision = BUSY; bool vote[6], heard[6];
active proctype next() {
  do
  :: any (s : Site) d_step { site[s] == BUSY -> site[s] = READY; vote[s] = true }
  :: any (s : Site) fair d_step { site[s] == BUSY -> site[s] = ABORT }
  :: any (s : Site) fair d_step { decision != BUSY && site[s] != decision -> site[s] = decision }
  :: any (s : Site) d_step { decision == BUSY && vote[s] -> heard[s] = true }
  :: d_step { decision == BUSY && forall (s : Site) { heard[s] } -> decision = COMMIT }
  :: fair d_step { decision == BUSY -> decision = ABORT }
  :: skip
  od
}
ltl consistent { [] !(exists (s : Site) { site[s] == COMMIT } && exists (s : Site) { site[s] == ABORT }) }
ltl decides { forall (s : Site) { <> (site[s] == COMMIT || site[s] == ABORT) } }
ltl commits { forall (s : Site) { [] (vote[s] -> <> (site[s] == COMMIT)) } }
"""

STORE = """#define Tx 0 .. T-1
#define Key 0 .. 1
byte store[2], snap[T][2]; bool open[T];
active proctype db() {
  do
  :: any (t : Tx) d_step { !open[t] -> open[t] = true; each (k : Key) { snap[t][k] = store[k] } }
  :: any (t : Tx, k : Key, v : 1 .. 3) d_step { open[t] && snap[t][k] != v -> snap[t][k] = v }
  :: any (t : Tx) fair d_step { open[t] -> open[t] = false; each (k : Key) { store[k] = snap[t][k]; snap[t][k] = 0 } }
  od
}
ltl closes { forall (t : Tx) { [] (open[t] -> <> !open[t]) } }
"""

ELECTION = """#define Node 0 .. N-1
mtype = { FOLLOWER, CANDIDATE, LEADER };
mtype role[N] = FOLLOWER; byte voted[N] = 255;
active proctype next() {
  do
  :: any (n : Node) fair d_step { role[n] == FOLLOWER && voted[n] == 255 -> role[n] = CANDIDATE; voted[n] = n }
  :: any (n : Node, c : Node where c != n) d_step { voted[n] == 255 && role[c] == CANDIDATE -> voted[n] = c }
  :: any (n : Node) fair d_step { role[n] == CANDIDATE && 2 * count (k : Node) { voted[k] == n } > N ->
       role[n] = LEADER }
  :: forall (n : Node) { voted[n] != 255 } -> END
  od
}
"""

# `kept` has its initial 0 until late, so among the first states none is a renaming of another by the two values.
LINGERING = """byte n[4], kept, said;
active [4] proctype P() { do :: n[_pid]++ :: n[_pid] == 200 -> assert(said == kept); kept = said od }
active proctype Q() { do :: any (v : 0 .. 1) said = v od }
"""


def orbits(t):
    return Path(t.source).resolve() / "tests" / "faults" / "orbits"


def rows(t):
    with open(orbits(t) / "expected.tsv", encoding="utf-8") as file:
        return [{**row, "n": int(row["options"].split()[1][2:])} for row in csv.DictReader(file, delimiter="\t")]


def stored(answer):
    return answer["states"]["stored"]


def info(t, *words):
    return json.loads(t.run("info", *words, "--json", "-").stdout)


def members(symmetry):
    return [c["processes"] or (c["values_of"], c["data"]) for c in symmetry["classes"]]


def agree(t, *words, status, order):
    """The verdict is the same with and without symmetry, and a lasso replays as a fair run."""
    t.check(*words, "--plan", "none", "--force", status=status)
    for way in NAMED, CHECKED, ["--reduce", "auto"], PLANNED:
        answer = t.check(*words, *way, "--trail", "t", "--force", status=status)
        assert way not in (NAMED, CHECKED) or answer["symmetry"]["order"] == order, (words, answer["symmetry"])
        if status == 1:
            t.run("trail", words[0], "t")
    return answer


@large
def check_the_small_cases_have_their_verdicts(t):
    for row in (row for row in rows(t) if row["n"] <= 4):
        members = row["n"] - ("LAZY" in row["options"])
        agree(t, orbits(t) / row["file"], *row["options"].split(), status=int(row["status"]),
              order=members if "ring" in row["file"] else math.factorial(members))


@large
def check_twelve_nodes_need_few_states(t):
    for row in (row for row in rows(t) if row["n"] == 12):
        answer = t.check(orbits(t) / row["file"], *row["options"].split(), *PLANNED)
        assert stored(answer) <= int(row["quotient"]) + 1 and answer["audit"]["sampled"] > 0, (row, answer)


def check_fairness_to_processes(t):
    words = [t.file("m.pml", LOCK), "--ltl", SERVED]
    agree(t, *words, "--fairness", "weak", status=1, order=6)
    agree(t, *words, "--fairness", "strong", status=0, order=6)
    agree(t, *words, "--fairness", "strong", "--unfair", "P", status=1, order=6)
    assert stored(t.check(*words, "--fairness", "strong", "-D", "N=12", *PLANNED)) < 200


def check_premises_are_exchanged(t):
    t.file("m.pml", LOCK)
    premise = "forall (i : User) { [] <> %s -> [] <> P[i]@in }"
    for trigger, status in ("asks[i]", 0), ("(asks[i] && owner != 255 && owner != i && !asks[owner])", 1):
        agree(t, "m.pml", "--ltl", f"({premise % trigger}) -> {SERVED}", status=status, order=6)


def check_a_formula_keeps_the_group_without_fairness(t):
    t.file("m.pml", LOCK)
    for formula, status in [(SERVED, 1), ("forall (i : User) { [] (P[i]@in -> <> (owner == 255)) }", 0),
                            ("exists (i : User) { <> P[i]@in }", 0),
                            ("forall (i : User) { [] (asks[i] -> (asks[i] W P[i]@in)) }", 0),
                            ("forall (i : User) { [] (asks[i] -> (owner == 255 W P[i]@in)) }", 1)]:
        agree(t, "m.pml", "--ltl", formula, status=status, order=6)
        for cycles in "ndfs", "owcty":
            t.check("m.pml", "--ltl", formula, *NAMED, "--cycles", cycles, "--force", status=status)


def check_the_report_names_the_value_that_fails(t):
    said = t.run("check", orbits(t) / "baton.pml", "-D", "BUG", "--claim", "live", *NAMED, "--trail", "t", status=1)
    assert "ltl live does not hold for w = " in said.stdout and "for w = 0" not in said.stdout, said.stdout


def check_marks_can_be_the_obstacle(t):
    text = "byte x = 9;\nactive proctype P() { do :: %s x = 0 :: %s x = 1 :: x = 9 od }\nltl p { [] <> (x != 9) }"
    for marks, applied in (("fair", "fair"), True), (("fair", "strongly fair"), False), (("fair", ""), False):
        t.file("m.pml", "active [2] proctype Idle() { end: false }\n" + text % marks)
        classes = members(t.check("m.pml", "--claim", "p", *CHECKED)["symmetry"])
        assert (("x", ["0", "1"]) in classes) == applied, (marks, classes)
    found = info(t, orbits(t) / "baton.pml", "-D", "N=2", "-D", "LAZY")
    assert found["symmetry"]["applied"], found["symmetry"]
    assert found["claim_symmetry"][0]["symmetry"]["obstacle"]["cause"] == "fairness tells the processes apart"


def check_other_searches_for_cycles_drop_it_and_say_so(t):
    words = [orbits(t) / "duel.pml", "--claim", "live", *NAMED, "--cycles", "owcty"]
    assert "cannot follow fairness" in t.check(*words)["symmetry"]["obstacle"]["cause"]
    t.check(*words, "-D", "BUG", "--trail", "t", status=1)


@large
def check_the_copies_of_a_divided_formula_share_a_search(t):
    answer = t.check(t.file("m.pml", QUEUE), "-D", "N=9", "--claim", "fifo", *PLANNED)
    assert len(answer["claims"]) == 72 and answer["symmetry"]["order"] == math.factorial(9), answer["symmetry"]
    assert sum(claim["shared"] for claim in answer["claims"]) == 71 and answer["audit"]["sampled"] > 0
    assert {claim["symmetry"]["order"] for claim in info(t, "m.pml", "-D", "N=9")["claim_symmetry"]} == {362880}


@large
def check_each_copy_of_a_divided_formula_has_its_own_verdict(t):
    t.file("m.pml", RELAY)
    plain, renamed = (t.check("m.pml", "-D", "N=9", "--claim", "live", *way, "--force", status=1)["claims"]
                      for way in (["--plan", "none"], NAMED))
    assert [c["verdict"] for c in plain] == [c["verdict"] for c in renamed] == ["violated"] * 8 + ["verified"] * 64


def check_a_checkpoint_goes_on_among_renamed_goals(t):
    for defined, status in ([], 0), (["-D", "BUG"], 1):
        words = [orbits(t) / "mcs.pml", "-D", "N=4", *defined, "--claim", "live", *NAMED, "--trail", "t", "--force"]
        t.run("check", *words, "--checkpoint", "saved,0.000001", "--max-visits", "20", status=3)
        resumed = t.run("check", *words, "--resume", "saved", status=status)
        assert "starts again" not in resumed.stderr and "representatives" in resumed.stdout, resumed
        (t.folder / "saved").unlink()


def check_one_process_is_symmetric_over_its_ranges(t):
    answer = t.check(t.file("m.pml", TWO_PHASE), "--claim", "consistent", "--reduce", "auto", "--threads", "1")
    assert members(answer["symmetry"]) == [(None, [f"site[{i}]" for i in range(6)])] and stored(answer) == 553
    t.file("m.pml", TWO_PHASE.replace("0 .. 5", "0 .. 2").replace("[6]", "[3]"))
    agree(t, "m.pml", "--claim", "decides", status=0, order=6)
    agree(t, "m.pml", "--claim", "commits", status=1, order=6)


def check_keys_values_and_transactions(t):
    agree(t, t.file("m.pml", STORE), "-D", "T=2", "--claim", "closes", status=0, order=2 * 2 * 6)
    assert "permutations of the values 1 to 3 of store[0]" in t.run("info", "m.pml", "-D", "T=2").stdout


def check_a_class_of_values_takes_no_member_from_another(t):
    assert info(t, t.file("m.pml", ELECTION), "-D", "N=5", "-D", "END=skip")["symmetry"]["order"] == 120
    assert info(t, t.file("m.pml", STORE), "-D", "T=4")["symmetry"]["order"] == 24 * 2 * 6


def check_renaming_goes_on_after_a_fixed_process_has_ended(t):
    t.file("m.pml", LOCK + "init { skip }")
    for fairness, status in ("strong", 0), ("weak", 1):
        agree(t, "m.pml", "--ltl", SERVED, "--fairness", fairness, status=status, order=6)
    assert stored(t.check("m.pml", "-D", "N=8", "--ltl", SERVED, "--fairness", "strong", *NAMED)) < 500
    t.file("m.pml", LOCK + "init { byte seen = 255; d_step { owner != 255 -> seen = owner }; owner != seen }")
    agree(t, "m.pml", "--ltl", SERVED, "--fairness", "weak", status=1, order=6)


def check_a_process_that_ends_stays_in_place_under_fairness(t):
    for formula, status in ("<> (voted[n] != 255)", 0), ("<> (role[n] == LEADER)", 1):
        for end in "break", "assert(_nr_pr == 1); break":
            agree(t, t.file("m.pml", ELECTION), "-D", "N=3", "-D", f"END={end}", "--ltl",
                  "forall (n : Node) { %s }" % formula, status=status, order=6)
    t.file("m.pml", "byte n; active [3] fair proctype P() { n++ }\nltl p { <> (n == 3) }")
    assert "in which processes end" in t.check("m.pml", *NAMED)["symmetry"]["obstacle"]["cause"]
    # The manual's remedy.
    t.file("m.pml", "byte n; active [3] fair proctype P() { n++; end: do :: false od }\nltl p { <> (n == 3) }")
    assert t.check("m.pml", *NAMED)["symmetry"]["order"] == 6


def check_info_names_the_obstacle_to_data(t):
    text = """byte best; bool on[4];
active proctype p() { do
 :: any (i : 0 .. 3) d_step { !on[i] -> on[i] = true }
 :: any (i : 0 .. 3) d_step { on[i] && %s -> on[i] = false; best = i }
 od }
%s"""
    found = info(t, t.file("m.pml", text % ("i >= best", "")))["symmetry"]["obstacle"]
    assert (found["cause"], found["line"]) == ("a step treats the values of a range differently", 4), found
    found = info(t, t.file("m.pml", text % ("true", "ltl p { [] (best * best != 9 || on[0] && !on[1]) }")))
    assert found["symmetry"]["obstacle"]["cause"] == "ltl p tells the values of a range apart", found["symmetry"]


def check_info_leaves_out_what_does_not_pay(t):
    t.file("m.pml", LINGERING)
    processes = [f"P[{i}]" for i in range(4)]
    bounded = ["--max-states", "100"]
    assert len(t.check("m.pml", *NAMED, *bounded, status=3)["symmetry"]["classes"]) == 2
    assert members(t.check("m.pml", "--reduce", "auto", *bounded, status=3)["symmetry"]) == [processes]
    assert members(info(t, "m.pml")["symmetry"]) == [processes]


if __name__ == "__main__":
    sys.exit(main(globals()))
