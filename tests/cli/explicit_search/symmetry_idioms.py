#!/usr/bin/env python3
"""The idioms that symmetry reduction has rules for, and the near misses of each."""

import json
import sys

from harness import large, main
from symmetry import replays, unreached

CHECKED = ["--check", "symmetry", "--reduce", "merge,symmetry"]
WAYS = [CHECKED, ["--reduce", "auto,symmetry"], ["--plan-after", "1"]]


def verdicts(answer):
    return [answer["verdict"]] + [claim["verdict"] for claim in answer["claims"]]


def agrees(t, text, order, *words, status=0):
    """The model has a group of this order, and all searches have the results of the unreduced one."""
    t.file("m.pml", text)
    plain = t.check("m.pml", "--plan", "none", *words, "--force", status=status)
    for way in reversed(WAYS):
        answer = t.check("m.pml", *way, *words, "--force", status=status)
        assert verdicts(answer) == verdicts(plain) and not (answer["audit"] or {}).get("failed"), (text, way, answer)
        if status == 0 and not answer["claims"]:
            assert unreached(answer) == unreached(plain), (text, way)
        elif status == 1:
            replays(t, "m.pml", answer)
    assert (answer["symmetry"]["order"] if answer["symmetry"]["applied"] else 1) == order, (text, answer["symmetry"])
    return answer


def obstacle(t):
    found = json.loads(t.run("info", "m.pml", "--json", "-").stdout)["symmetry"]["obstacle"]
    return found["cause"], found["line"]


# ---- broadcasts ----

BROADCAST = """chan c[3] = [2] of { byte }; chan q = [3] of { byte }; bit got[3]; byte who = 3;
active [3] proctype P() { byte v; end: do :: c[_pid]?v -> got[_pid] = 1; who = _pid
  :: q?v -> got[_pid] = (v == _pid) od }
active proctype Sender() { byte i; end: do :: empty(c[0]) && empty(c[1]) && empty(c[2]) && empty(q) -> q!who; empty(q);
  STEP { GUARD; for (i : 0 .. 2) { BODY }; i = 0 } od }
"""


def broadcast(step, body, guard="skip"):
    return BROADCAST.replace("STEP", step).replace("BODY", body).replace("GUARD", guard)


@large
def check_a_broadcast_is_one_step(t):
    for step, body, guard in [("d_step", "c[i]!1", "skip"), ("d_step", "c[i]!who", "skip"),
                              ("d_step", "if :: i != who -> c[i]!got[i] :: else fi", "skip"),
                              ("d_step", "c[i]!1; got[i] = len(c[i]) > 1", "skip"),
                              ("atomic", "if :: c[i]!1 :: else fi", "skip"),
                              ("atomic", "if :: len(c[i]) < 2 -> c[i]!1 :: else fi", "skip"),
                              ("atomic", "c[i]!1", "nfull(c[0]) && nfull(c[1]) && nfull(c[2])")]:
        agrees(t, broadcast(step, body, guard), 6)
    agrees(t, broadcast("atomic", "c[i]!1"), 6, "--send-full", "lose")


def check_rounds_that_do_not_commute(t):
    for body in ["if :: q!i :: else fi", "c[i]!len(c[(i + 1) % 3])", "c[i]!1; if :: got[i] -> break :: else fi",
                 "c[i]!1; got[i] = c[(i + 1) % 3]?[1]"]:
        agrees(t, broadcast("d_step", body), 1)


def check_a_broadcast_may_block_halfway(t):
    """Only the first channel can get a second message while another is full."""
    text = """chan c[2] = [1] of { bit }; byte n[2], ahead = 2;
active [2] proctype P() { end: do :: atomic { c[_pid]?_ -> n[_pid]++; ahead = (n[_pid] > n[1 - _pid] + 1 -> _pid : 2) };
  assert(ahead != _pid) od }
active proctype Sender() { byte i, round;
  for (round : 1 .. 2) { atomic { for (i : 0 .. 1) {
    c[i]!1 }; i = 0 } } }
"""
    agrees(t, text, 1, status=1)
    assert obstacle(t) == ("a loop over the ids may block at a send, or sends twice to one channel", 6), obstacle(t)
    assert agrees(t, text.replace("atomic { for", "d_step { for"), 2, status=1)["error"]["kind"] == "model-error"


# ---- invariants that leave their loops early ----

EARLY = """byte phase[4]; hidden byte i, found;
inline check() { found = 0;
  for (i : 0 .. 3) { if :: phase[i] == 2 -> found = 1; LEAVE :: else fi };
  done: i = 0; assert(found || phase[_pid] != 2); found = 0 }
active [4] proctype P() { end: do :: d_step { phase[_pid] = (phase[_pid] + 1) % 6; check() } od }
"""


def check_an_inexact_unreached_list_keeps_the_group(t):
    for leave in "break", "goto done":
        t.file("m.pml", EARLY.replace("LEAVE", leave))
        plain = t.check("m.pml", "--reduce", "none")
        assert plain["states"]["stored"] == 6 ** 4 and not plain["unreached_incomplete"], plain
        for way in ["--reduce", "auto"], ["--plan-after", "1"]:
            answer = t.check("m.pml", *way)
            assert answer["symmetry"]["applied"] and answer["states"]["stored"] == 126, (way, answer)
            assert answer["unreached_incomplete"] and set(unreached(answer)) <= set(unreached(plain))
            assert "unreached statements may go unnoticed" in t.run("check", "m.pml", *way).stdout
            strict = t.check("m.pml", *way, "--fail-vacuous")
            assert not strict["unreached_incomplete"] and unreached(strict) == unreached(plain), (way, strict)
    t.file("m.pml", EARLY.replace("LEAVE", "break").replace("!= 2", "!= 3"))
    replays(t, "m.pml", t.check("m.pml", "--reduce", "auto", status=1))


# ---- joins ----

JOIN = """byte last = 9, n; bit done[3];
proctype W(byte me) { n++; last = me; done[me] = (n == 3) }
init { atomic { run W(0); run W(1); run W(2) };
  WAIT }
"""


def check_a_join_waits_for_all(t):
    for wait in ["_nr_pr == 1", "_nr_pr < 2", "1 >= _nr_pr", "do :: _nr_pr != 1 :: else -> break od",
                 "atomic { skip; _nr_pr == 1 }"]:
        agrees(t, JOIN.replace("WAIT", f"{wait}; assert(n == 3 && done[last])"), 6)
    agrees(t, JOIN.replace("WAIT", "_nr_pr == 1") + "ltl joined { <> [] (_nr_pr <= 1 && n == 3) }", 6)


def check_the_run_after_a_join_is_renamed_back(t):
    text = JOIN.replace("WAIT", "_nr_pr == 1; done[last] = 0; assert(done[0] || done[1] || done[2])")
    agrees(t, text, 6, status=1)
    text = JOIN.replace("WAIT", "_nr_pr == 1; do :: done[last] = !done[last] od")
    agrees(t, text + "ltl rests { <> [] (done[0] || done[1] || done[2]) }", 6, status=1)


@large
def check_other_counts_show_the_order(t):
    """Only the oldest worker can be the one that is left."""
    for k in range(3):
        text = JOIN.replace("n++;", "n++; end: (last == 9 || last == me || n == 3);").replace(
            "WAIT", f"end: _nr_pr == 2 -> assert(done[{k}] || last != {k})")
        t.file("m.pml", text)
        agrees(t, text, 2 if k == 0 else 1, status=t.run("check", "m.pml", "--force", status=None).returncode)
    agrees(t, JOIN.replace("WAIT", "end: _nr_pr == 2 -> assert(n == 3)"), 2, status=1)
    for wait in "_nr_pr == 3", "_nr_pr - n == 1", "_nr_pr % 2":
        agrees(t, JOIN.replace("WAIT", f"end: {wait}; end2: _nr_pr == 2 -> assert(n == 3)"), 1, status=1)
        assert obstacle(t) == ("processes end in a fixed order, which _nr_pr can show", 4), obstacle(t)


def check_a_process_that_stays_blocks_the_removal_of_older_ones(t):
    text = JOIN.replace("WAIT", "_nr_pr == 1")
    agrees(t, text.replace("n++;", "n++; end: n < 3;"), 6, status=1)
    stays = "proctype Stays() { end: false }\n" + text.replace("run W(2)", "run W(2); run Stays()")
    assert agrees(t, stays, 6, status=1)["error"]["kind"] == "invalid-end-state"


def check_processes_below_a_join_end_one_by_one(t):
    text = """bit go[2];
active proctype Watch() { end: _nr_pr == 2; assert(go[0]) }
active [2] proctype Old() { go[_pid - 1] = 1 }
active [2] proctype Young() { skip; end: _nr_pr > 3 }
"""
    agrees(t, text, 2, status=1)


# ---- timeouts ----

RETRY = """chan net = [1] of { byte }; bit acked[4]; byte tries;
active proctype Server() { byte who; end: do :: net?who -> if :: acked[who] = 1 :: skip fi od }
active [3] proctype Client() { net!_pid; do :: acked[_pid] -> break
  :: timeout -> LATE; net!_pid od }
"""


def check_removals_precede_a_timeout(t):
    agrees(t, RETRY.replace("LATE", "skip"), 6)
    agrees(t, RETRY.replace("LATE", "assert(acked[1] + acked[2] + acked[3] < 2)"), 6, status=1)
    text = "byte n; active proctype Watch() { timeout -> assert(n < 3) } active [3] proctype P() { n++ }"
    assert agrees(t, text, 6, status=1)["error"]["length"] == 8


@large
def check_a_claim_waits_for_the_removals(t):
    text = "byte n, g; active proctype Watch() { do :: timeout -> g = 1 - g od } active [3] proctype P() { n++ }\n"
    for formula in "[] (g == 0)", "<> [] (g == 0)", "(n < 3) U (g == 1)", "[] (n == 3 -> <> (g == 2))":
        agrees(t, f"{text}ltl f {{ {formula} }}", 6, status=1)
    agrees(t, text + "ltl f { [] <> (g == 1) }", 6)
    agrees(t, text + "ltl f { [] !timeout }", 1, status=1)


def check_waiting_ends_the_claim_on_a_channel(t):
    """Both would violate the xs of a process that was kept."""
    for wait in "timeout", "_nr_pr == 1":
        agrees(t, f"""chan c[2] = [1] of {{ bit }}; byte n;
active proctype Watch() {{ {wait}; if :: c[0]!1 :: c[1]!1 fi }}
active [2] proctype P() {{ xs c[_pid - 1]; n++ }}""", 1)
        assert obstacle(t) == ("a process that ends gives up its xr or xs", 3), obstacle(t)


def check_a_timeout_and_a_join_are_not_combined(t):
    agrees(t, JOIN.replace("WAIT", "timeout; _nr_pr == 1; assert(n < 3)"), 1, status=1)


# ---- a formula for each process ----

LOCK = """byte owner = 9, only = ONLY; bit inside[4];
active [4] proctype P() { end: do :: atomic { owner == 9 && (only == 9 || only == _pid) -> owner = _pid };
  inside[_pid] = 1; only = (only == 9 -> 9 : _pid); inside[_pid] = 0; owner = 9 :: owner == _pid -> only = 9 od }
"""
SHARING = [["--reduce", "auto,symmetry", "--check", "symmetry"], ["--reduce", "auto,symmetry", "--threads", "2"],
           ["--plan-after", "1"]]


def for_each(formula, processes=range(4), only=9):
    formulas = (f"ltl f{k} {{ [] ({formula.replace('K', str(k))}) }}\n" for k in processes)
    return LOCK.replace("ONLY", str(only)) + "".join(formulas)


def orders(t):
    info = json.loads(t.run("info", "m.pml", "--json", "-").stdout)
    return [one["symmetry"]["order"] for one in [info, *info["claim_symmetry"]]]


def check_a_group_may_exchange_formulas(t):
    t.file("m.pml", for_each("inside[K] -> owner == K"))
    assert orders(t) == [24, 6, 6, 6, 6]
    answer = t.check("m.pml", "--plan-after", "1", "--threads", "1")
    assert all(claim["shared"] for claim in answer["claims"][1:]) and answer["symmetry"]["order"] == 24, answer
    t.file("m.pml", for_each("inside[K] -> owner == K", range(3)))
    assert orders(t) == [6, 2, 2, 2]
    t.file("m.pml", for_each("inside[K] -> owner == K", range(3)) + "ltl other { [] (inside[3] -> owner != 0) }")
    assert orders(t)[0] == 2


@large
def check_exchanged_formulas_keep_their_own_verdicts(t):
    """A representative has the owner in one place only. If only one process may enter, only its formula fails."""
    for only in 9, 0, 1, 2, 3:
        t.file("m.pml", for_each("!inside[K]", only=only) + "ltl valid { [] (owner == 9 || owner < 4) }")
        assert orders(t)[0] == 24
        expected = ["verified", *("violated" if only in (9, k) else "verified" for k in range(4)), "verified"]
        for way in SHARING:
            answer = t.check("m.pml", *way, "--force", status=1)
            assert verdicts(answer)[1:] == expected, (only, way, verdicts(answer))


def check_a_selected_formula_is_not_exchanged(t):
    for k in range(4):
        t.file("m.pml", for_each("!inside[K]"))
        for way in SHARING:
            t.check("m.pml", "--claim", f"f{k}", *way, "--force", status=1)


# ---- select ----

ARBITER = """bit waits[3]; byte owner = 3, k;
active [3] proctype P() { end: do :: waits[_pid] = 1; end2: owner == _pid; CHECK; waits[_pid] = 0; owner = 3 od }
active proctype Arbiter() { byte j; do :: owner == 3 ->
  CHOICE;
  if :: waits[j] -> owner = j :: else fi od }
"""


def arbiter(choice, check="skip"):
    return ARBITER.replace("CHOICE", choice).replace("CHECK", check)


@large
def check_select_is_a_free_choice(t):
    for choice in ["select (j : 0 .. 3 - 1)", "atomic { select (j : 0 .. 3 - 1) }",
                   "j = 0; do :: j < 2 -> j++ :: break od"]:
        agrees(t, arbiter(choice), 6)
        agrees(t, arbiter(choice, "assert(waits[0] + waits[1] + waits[2] < 3)"), 6, status=1)
    agrees(t, arbiter("select (j : 0 .. 3 - 1)") + "ltl f { [] <> (owner == 3) -> [] <> (owner != 3) }", 6, status=1)


def check_choices_that_prefer_some_ids(t):
    agrees(t, arbiter("select (j : 0 .. 3 - 2)"), 2)
    for choice in ["d_step { j = 0; do :: j < 2 -> j++ :: break od }",
                   "j = 0; do :: j < 2 -> j++ :: waits[j] -> break od",
                   "j = 0; do :: j < 2 -> j++; waits[j] = waits[0] :: break od"]:
        t.file("m.pml", arbiter(choice))
        assert orders(t)[0] < 6, choice
        t.check("m.pml", *CHECKED, "--no-deadlock")


def check_a_select_that_is_seen_stays_a_loop(t):
    """The watcher sees a value that the choice passes on its way."""
    text = arbiter("select (k : 0 .. 3 - 1); j = k") + "active proctype Watch() { end: k == 1; assert(k != 2) }"
    agrees(t, text, 1, status=1)
    assert obstacle(t)[1] == 4, obstacle(t)


def check_a_loop_of_selects_lets_others_move(t):
    text = "bit g; active proctype Spin() { byte j; do :: select (j : 0 .. 3 - 1) od }\n"
    text += "active proctype Q() { g = 1; assert(!g) }"
    agrees(t, text, 1, status=1)


def check_a_trail_says_whether_selects_are_merged(t):
    t.file("m.pml", arbiter("select (j : 0 .. 3 - 1)", "assert(_pid != 2)"))
    for words, line in ([], "merge select"), (["--fairness", "weak"], "merge fair"):
        answer = t.check("m.pml", "--reduce", "merge", *words, "--force", status=1)
        assert line in (t.folder / answer["trail"]).read_text().splitlines(), words
        replays(t, "m.pml", answer)


# ---- starts ----

WORKERS = """DECLARED byte i, j; byte stage[6], peer[3], inside;
proctype W(byte me; byte x) { end: do
  :: d_step { stage[me] < 2 -> stage[me]++; inside = 0; for (i : 0 .. 5) { inside = inside + (stage[i] == 2) }; i = 0 }
  :: d_step { stage[me] == 2 && TEST -> stage[me] = 0; j = 1; inside = inside - j; j = 0 } od }
init { byte n; START }
"""
LOOP = "for (i : 0 .. 2) { run W(i, 0) }"


def workers(start, declared="", test="true"):
    return WORKERS.replace("START", start).replace("DECLARED", declared).replace("TEST", test)


def order_of(t, text):
    t.file("m.pml", text)
    return orders(t)[0]


def check_a_start_may_count_with_scratch(t):
    agrees(t, workers(f"atomic {{ {LOOP} }}", "hidden"), 6)
    long_setup = "for (i : 0 .. 199) { for (j : 0 .. 199) { inside = 0 } }"
    for start in [f"atomic {{ {LOOP} }}", f"atomic {{ {LOOP}; i = 0 }}", f"atomic {{ {long_setup}; {LOOP} }}",
                  "atomic { do :: i < 3 -> run W(i, 0); i++ :: i >= 3 -> break od }",
                  "j = 3; atomic { for (i : 1 .. j) { run W(i - 1, 0) } }",
                  f"for (i : 0 .. 2) {{ stage[i] = 1 }}; atomic {{ {LOOP} }}",
                  "for (n : 0 .. 2) { run W(n, 0) }"]:
        for declared in "", "hidden":
            assert order_of(t, workers(start, declared)) == 6, (start, declared)


def check_a_counter_that_others_can_change_is_unknown(t):
    """In each start, another process can set the counter back, so that a third worker is run."""
    text = """byte i, n; bit go; chan c = [0] of { bit };
proctype W() { n++; assert(n < 3); end: do :: atomic { !go -> i = 0; go = 1 } :: atomic { c?_ -> i = 0 } od }
init { START }
"""
    loop = "for (i : 0 .. 1) { run W(); STEP }"
    for start in [loop.replace("STEP", "skip"), f"atomic {{ {loop.replace('STEP', '(i == 0 || go)')} }}",
                  "go = 1; atomic { run W(); i = 1; c!1; run W(); if :: i == 0 -> run W() :: else fi }",
                  "atomic { run W(); i = 1 }; atomic { run W(); if :: i == 0 -> run W() :: else fi }"]:
        t.file("m.pml", text.replace("START", start))
        assert orders(t)[0] != 2, start
        answer = t.check("m.pml", *CHECKED, "--force", status=1)
        assert answer["error"]["kind"] == "assertion", start


def check_an_initial_process_may_change_the_counter_first(t):
    text = """byte i = 1, n; active proctype Early() { i = 0; end: false }
proctype W() { n++; assert(n < 3); end: false }
init { atomic { START do :: i < 3 -> run W(); i++ :: else -> break od } }
"""
    agrees(t, text.replace("START", ""), 1, status=1)
    agrees(t, text.replace("START", "i = 1;"), 2)


def check_a_sender_may_change_the_counter(t):
    agrees(t, """byte i, n; chan c = [0] of { bit };
proctype W() { n++; assert(n < 3); end: false }
proctype S() { i = 0; c!1; end: false }
init { atomic { run S(); i = 1; c?_; run W(); run W(); if :: i == 0 -> run W() :: else fi } }
""", 6, status=1)


@large
def check_a_start_may_choose_for_each_process(t):
    each = "atomic {{ for (i : 0 .. 2) {{ {} }} }}".format
    for start, test in [(each("select (j : 0 .. 2); stage[i] = j; run W(i, 0)"), "true"),
                        (each("if :: stage[i] = 1 :: skip fi") + f"; atomic {{ {LOOP} }}", "true"),
                        (each("select (j : 0 .. 2); run W(i, j)"), "stage[x] > 0"),
                        (each("select (n : 0 .. 3 - 1); peer[i] = n; run W(i, 0)"), "stage[peer[me]] > 0"),
                        (each("peer[i] = i; run W(i, 0)"), "stage[peer[me]] > 0")]:
        agrees(t, workers(start, "hidden", test), 6)
        agrees(t, workers(start, "", test).replace("j = 1;", "assert(inside < 3); j = 1;"), 6, status=1)


def check_all_values_that_a_start_chooses_count(t):
    """Only the last value of the choice tells the processes apart, and only for one of them."""
    for choice, value in ("select (j : 0 .. 3); run W(i, j)", "x"), \
            ("j = 0; do :: j < 3 -> j++ :: break od; peer[i] = j; run W(i, 0)", "peer[me]"), \
            ("peer[i] = i + 1; run W(i, 0)", "peer[me]"):
        text = workers(f"atomic {{ for (i : 0 .. 2) {{ {choice} }} }}", "hidden")
        agrees(t, text.replace("j = 1;", f"assert({value} != 3 || me != 2); j = 1;"), 2, status=1)


# ---- invariants in loops ----

PORT = """byte phase[3], slot[3], used[2], i, j; hidden int ok;
active [3] proctype P() { end: do
  :: STEP { phase[_pid] == 0 -> phase[_pid] = 1; slot[_pid] = 1 - slot[_pid]; ok = 1; CHECK; assert(ok); i = 0; j = 0 }
  :: phase[_pid] = 0 od }
"""
PAIRS = "for (i : 0 .. 2) {{ for (j : 0 .. 2) {{ if :: i != j && phase[i] && phase[j] -> {} :: else fi }} }}".format
EACH = "for (i : 0 .. 2) {{ if :: phase[i] -> {} :: else fi }}".format


@large
def check_rounds_that_update_a_flag_or_a_count(t):
    for check, status in [(PAIRS("ok = ok && slot[i] + slot[j] < 3"), 0), (PAIRS("ok = ok && slot[i] != slot[j]"), 1),
                          (PAIRS("if :: slot[i] == slot[j] -> ok = 0 :: else fi"), 1),
                          (PAIRS("if :: slot[i] == slot[j] -> ok = 0; break :: else fi"), 1),
                          ("ok = 0; " + EACH("ok = ok || slot[i] == slot[_pid]"), 0),
                          ("j = 0; " + EACH("if :: slot[i] -> j++ :: else fi") + "; ok = j < 3", 1),
                          ("j = 0; " + EACH("j = j + slot[i]") + "; ok = j < 4", 0),
                          (EACH("used[slot[i]]++") + "; ok = used[1] < 3; used[0] = 0; used[1] = 0", 1)]:
        for step in "d_step", "atomic":
            agrees(t, PORT.replace("CHECK", check).replace("STEP", step), 6, status=status)


def check_rounds_whose_order_decides_a_flag(t):
    for check in [EACH("ok = slot[i]"), EACH("ok = (ok && slot[i]) || !slot[_pid]") + "; ok = ok || phase[0]",
                  EACH("ok = slot[i]; break"), "j = 0; " + EACH("j = 2 * j + slot[i]") + "; ok = j != 6",
                  EACH("used[slot[i]] = used[0] + 1") + "; ok = used[1] != 3; used[0] = 0; used[1] = 0"]:
        assert order_of(t, PORT.replace("CHECK", check).replace("STEP", "d_step")) < 6, check
        t.check("m.pml", *CHECKED, "--keep-going", "--force", status=1)


# ---- processes that end ----

def check_private_channels_may_end_with_their_process(t):
    text = """byte n; chan shared = [3] of { chan };
active proctype Reader() { chan c; end: shared?c; len(c) }
active [2] proctype P() { chan own = [1] of { bit }; own!1; USE; n++ }
"""
    agrees(t, text.replace("USE", "own?_").replace("chan c; end: shared?c; len(c)", "assert(n < 3)"), 2)
    agrees(t, text.replace("USE", "shared!own").replace("; len(c)", "; assert(len(c) < 2)"), 1, status=1)
    assert obstacle(t) == ("a process that ends takes its channels with it", 3), obstacle(t)


PROVIDED = """byte n; bit held[4];
active proctype Watch() { WAIT }
active [3] proctype P() provided (!held[_pid]) { d_step { n++; held[_pid] = (n == LAST) } }
"""


@large
def check_a_trail_gets_the_removals_that_provided_allows(t):
    for last in "1", "3", "4":
        for wait in "n == 4", "timeout -> assert(n < 3)":
            agrees(t, PROVIDED.replace("LAST", last).replace("WAIT", wait), 6, status=1)
    text = PROVIDED.replace("LAST", "1")
    agrees(t, text.replace("WAIT", "timeout -> n = 0") + "ltl f { [] <> (n == 3) }", 6, status=1)
    agrees(t, text.replace("WAIT", "timeout -> assert(n == 3)"), 6)


def check_provided_clauses_that_show_removals(t):
    """A removal cannot be postponed until all have ended, and the clause may fail only at the end."""
    agrees(t, """byte n, m; active proctype Watch() { end: _nr_pr == 1; assert(n != 2) }
active [2] proctype P() provided (n < 2 || m == _pid) { d_step { n++; m = _pid } }""", 1, status=1)
    agrees(t, "bit a[1]; active [2] proctype P(byte k) provided (a[k] == 0) { k = 1 }", 1, status=1)
    agrees(t, """chan c = [1] of { bit }; active proctype Watch() { false }
active [2] proctype P() provided (len(c) == 0) { skip }""", 1, status=1)


# ---- obstacles ----

def check_the_line_that_counts_an_id_is_blamed(t):
    """The comparison in line 2 is the first to fail, but only because `owner` has too many values."""
    for choice in "j = k; k++", "select (k : 0 .. 3 - 1); j = k":
        t.file("m.pml", arbiter(choice) + "active proctype Watch() { end: k == 7 }")
        assert obstacle(t) == ("a variable that holds ids is counted up or down", 4), obstacle(t)


def check_a_loop_over_channels_is_blamed(t):
    t.file("m.pml", BROADCAST.replace("STEP { GUARD;", "{").replace("BODY", "\nc[i]!1"))
    assert obstacle(t) == ("a loop visits the ids in a fixed order", 6), obstacle(t)


def check_a_loop_over_received_ids_is_blamed(t):
    model = """chan c = [%d] of { byte };
active [3] proctype voter() { do :: c!_pid od }
active proctype teller() { bool seen[3]; byte who, count, i; chan own = c;
  do :: %s?who -> if :: !seen[who] -> seen[who] = true; count++ :: else fi
     :: count == 3 -> count = 0;
        %s
  od }"""
    for capacity, channel, reset in [
            (2, "c", "for (i : 0 .. 2) { seen[i] = false }"), (0, "own", "for (i : 1 .. 3) { seen[i - 1] = false }"),
            (1, "c", "who = 0; do :: who < 3 -> seen[who] = 0; who++ :: else -> break od")]:
        t.file("m.pml", model % (capacity, channel, reset))
        assert obstacle(t) == ("a loop visits the ids in a fixed order", 6), (reset, obstacle(t))
    t.file("m.pml", model.replace("3", "2") % (1, "c", "who = 0; seen[who] = 0"))
    assert obstacle(t) == ("an id is set to a constant", 6), obstacle(t)


if __name__ == "__main__":
    sys.exit(main(globals()))
