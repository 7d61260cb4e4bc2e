#!/usr/bin/env python3
"""Symmetry reduction: the groups that are found, their counts, the traps, and the other methods under them."""

import csv
import json
import math
import sys
from pathlib import Path

from harness import huge, large, main

NAMED = ["--reduce", "symmetry"]

LOCK = """#ifndef N
#define N 3
#endif
byte owner = 255; bit wants[N];
active [N] proctype P() {
  do
  :: wants[_pid] = 1; atomic { owner == 255 -> owner = _pid };
in:  assert(owner == _pid); wants[_pid] = 0; owner = 255
  od
}
"""

# Each of these has three processes that can be permuted.
SYMMETRIC = {
    "mtype ids": """mtype = { a, b, c }; mtype last; byte n;
proctype P(mtype me) { end: do :: last != me -> last = me; n = (n + 1) % 3 od }
init { run P(a); run P(b); run P(c) }""",
    "local channels": """chan ask = [2] of { chan };
active proctype S() { chan c; end: do :: ask?c -> c!1 od }
active [3] proctype P() { chan own = [1] of { bit }; do :: ask!own; own?1 od }""",
    "options for each process": """chan c[3] = [1] of { bit }; bit busy[3];
active [3] proctype P() { do :: c[_pid]!1; busy[_pid]; busy[_pid] = 0 od }
active proctype S() { do :: c[0]?1 -> busy[0] = 1 :: c[2]?1 -> busy[2] = 1 :: c[1]?1 -> busy[1] = 1 od }""",
    "a server for each": """chan c[3] = [0] of { bit }; byte n;
active [3] proctype P() { do :: c[_pid]!0; n = (n + 1) % 4 od }
active [3] proctype S() { do :: c[_pid - 3]?0; assert(n < 4); n = 0 od }""",
    "a matrix": """typedef Row { bit of_[3] }; Row knows[3]; byte last = 9;
active [3] proctype P() { do :: last = _pid
  :: atomic { last != 9 -> knows[_pid].of_[last] = !knows[last].of_[_pid] } od }""",
    "a search loop": """bit up[3]; bit any;
active [3] proctype P() { byte j;
  do :: up[_pid] = !any :: d_step { j = 0; do :: j < 3 && !up[j] -> j++ :: else -> break od; any = j < 3 } od }""",
    "a field that is dropped": """chan c = [0] of { bit, byte }; bit seen[3];
active [3] proctype P() { do :: c!1,_pid :: c!0,0 od }
active proctype S() { byte who; do :: c?1,who -> seen[who] = !seen[who] :: c?0,_ od }""",
    "a token that init hands out": """bit has[3]; byte taken;
proctype P(byte me) { end: do :: atomic { has[me] -> has[me] = 0; taken = 1 }
  :: atomic { taken -> has[me] = 1; taken = 0 } od }
init { byte i; for (i : 0 .. 2) { run P(i) }; has[0] = 1 }""",
    "two loops of run": """byte n; bit flag[3];
proctype P(byte me) { flag[me] = 1; n++; flag[me] = n > 1 }
proctype Q() { end: n == 3 }
init { byte i; for (i : 0 .. 2) { run P(i) }; for (i : 0 .. 0) { run Q() } }""",
    "xr": """chan c[3] = [1] of { byte }; byte n;
active [3] proctype P() { xr c[_pid]; c[_pid]!_pid; n++; c[_pid]?eval(_pid) }""",
}

# The statement that is inserted into LOCK, at its line 8, and what is said about it.
OBSTACLES = {
    "if :: last < _pid -> last = _pid :: else -> last = 0 fi": "ids are compared with <",
    "for (j : 0 .. N - 1) { if :: wants[j] -> last = 0 :: else fi }": "a loop visits the ids in a fixed order",
    "c!!_pid; c?last; c!_pid; c?_": "a sorted send",
    "last = enabled(0)": "enabled()",
    "last = _last": "_last",
}


def rows(path):
    with open(path, encoding="utf-8") as file:
        return list(csv.DictReader(file, delimiter="\t"))


def inputs(t):
    return Path(t.source).resolve() / "tests" / "faults" / "symmetry"


def stored(answer):
    return answer["states"]["stored"]


def replays(t, model, answer):
    """The trail, on the model without reductions, ends in the error that was reported."""
    shown = json.loads(t.run("trail", model, answer["trail"], "--json", "-").stdout)
    assert shown["error"]["message"] == answer["error"]["message"], (shown["error"], answer["error"])
    return shown


def unreached(answer):
    return sorted((u["line"], u["column"]) for u in answer["unreached"])


@large
def check_each_orbit_is_stored_once(t):
    for row in rows(inputs(t) / "orbits.tsv"):
        n = int(row["N"])
        answer = t.check(inputs(t) / row["model"], "-D", f"N={n}", "--check", "symmetry")
        assert stored(answer) == int(row["orbits_with_dead"]), (row, stored(answer))
        assert answer["symmetry"]["order"] == (n if "ring" in row["model"] else math.factorial(n)), row


@large
def check_the_traps_stay_violated(t):
    for row in rows(inputs(t) / "traps" / "expected.tsv"):
        model, options = inputs(t) / "traps" / row["model"], row["options"].split()
        ways = [[], ["--plan-after", "1"], ["--reduce", "auto"], NAMED]
        for way in ways:
            answer = t.check(model, *options, *way, "--trail", "t", "--force", status=1)
            assert answer["error"]["kind"] == row["error"], (row, way)
            replays(t, model, answer)


def check_further_traps_stay_violated(t):
    """Each needs a detail of the analysis that the traps above do not."""
    for model, words in [("own-channel-of-init.pml", []), ("poll-inside-receive.pml", []),
                         ("own-channel-invariant.pml", ["--invariant", "!set || len(c) == 1"]),
                         ("claims-of-one-name.pml", []), ("idle-receiver.dve", []), ("failing-receiver.dve", [])]:
        for way in NAMED, ["--reduce", "auto"], ["--plan-after", "1"]:
            t.check(inputs(t) / "traps" / model, *words, *way, "--force", status=1)


def check_else_beside_a_failing_guard_is_renamed(t):
    """The guard is true whenever its index is in range, but the `else` runs beside its error."""
    for option in "if :: a[o] :: else -> o = _pid fi", "atomic { skip; if :: a[o] :: else -> o = _pid fi }":
        t.file("m.pml", f"byte o = 2, a[2] = 1;\nactive [2] proctype P() {{ {option} }}\n")
        answer = t.check("m.pml", "--check", "symmetry", "--keep-going", status=1)
        assert answer["symmetry"]["applied"] and answer["reason"] is None, answer


def check_common_idioms_are_symmetric(t):
    for name, text in SYMMETRIC.items():
        t.file("m.pml", text)
        plain = t.check("m.pml", "--reduce", "dead")
        answer = t.check("m.pml", "--check", "symmetry")
        assert answer["symmetry"]["order"] == 6, (name, answer["symmetry"])
        assert stored(answer) < stored(plain) and unreached(answer) == unreached(plain), name


def check_obstacles_are_named_with_their_line(t):
    for statement, cause in OBSTACLES.items():
        t.file("m.pml", LOCK.replace("assert(owner == _pid)", statement)
               .replace("byte owner", "chan c = [2] of { byte }; byte last, j, owner"))
        answer = t.check("m.pml", *NAMED)
        assert not answer["symmetry"]["applied"], statement
        assert stored(answer) == stored(t.check("m.pml", "--reduce", "dead")), statement
        assert cause in answer["symmetry"]["obstacle"]["cause"], (statement, answer["symmetry"])
        assert answer["symmetry"]["obstacle"]["line"] == 8, (statement, answer["symmetry"])
        assert json.loads(t.run("info", "m.pml", "--json", "-").stdout)["symmetry"]["obstacle"]["line"] == 8


def check_hidden_orders_are_obstacles(t):
    """A d_step prefers its first option, and _nr_pr shows the removals, which begin with the youngest."""
    server = """chan c[2] = [1] of { bit };
active [2] proctype Client() { c[_pid]!1; end: false }
active proctype Server() { d_step { skip; if :: c[0]?_ :: c[1]?_ :: else fi }; end: false }"""
    watch = "byte n; active proctype Watch() { end: _nr_pr == 2 -> assert(n > 0) } active [2] proctype P() { n++ }"
    for text, word, harmless in (server, "d_step", "atomic"), (watch, "_nr_pr == 2", "n == 2"):
        for instead in word, harmless:
            t.file("m.pml", text.replace(word, instead))
            assert t.check("m.pml", *NAMED)["symmetry"]["applied"] == (instead == harmless), instead


def check_the_plan_and_info_name_the_group(t):
    model = Path(t.source).resolve() / "models" / "queue-lock.pml"
    group = "permutations of user[0] to user[5] (720 renamings)"
    output = t.run("check", model, "-D", "USERS=6").stdout
    assert f"; symmetric under {group}" in output and "(representatives under symmetry)" in output, output
    assert f"\nsymmetry    {group}\n" in t.run("info", model, "-D", "USERS=6").stdout
    output = t.run("check", model, "-D", "USERS=3", "-D", "ORDERED", "--plan-after", "10").stdout
    assert f"; no symmetry because ids are compared with <, <=, > or >= at {model}:29" in output, output
    small = t.check(model, "-D", "USERS=3")
    assert not small["symmetry"]["applied"]
    assert stored(small) == stored(t.check(model, "-D", "USERS=3", "--plan", "none"))


def check_a_property_keeps_the_symmetry_of_the_others(t):
    t.file("m.pml", LOCK)
    for words, order in [(["--ltl", "[] <> !P[1]@in"], 6), (["--invariant", "!(P[0]@in && P[3]@in)"], 4),
                         (["--ltl", "[] (P[0]@in + P[1]@in + P[2]@in + P[3]@in <= 1)"], 24),
                         (["--ltl", "[] (P[0]@in -> X (P[0]@in || wants[0] || !P[1]@in))"], 2)]:
        assert t.check("m.pml", "-D", "N=4", "--check", "symmetry", *words)["symmetry"]["order"] == order, words


def check_shared_searches_respect_all_their_formulas(t):
    for k in range(3):
        t.file("m.pml", LOCK + f"ltl free {{ [] (owner != {k} || !wants[{(k + 1) % 3}] || wants[{(k + 2) % 3}]) }}\n"
               "ltl valid { [] (owner == 255 || owner < N) }\n")
        for words in ["--plan-after", "1"], ["--reduce", "auto"]:
            answer = t.check("m.pml", *words, status=1)
            assert [c["verdict"] for c in answer["claims"]] == ["verified", "violated", "verified"], (k, words)


def check_a_lasso_is_repeated_until_it_closes(t):
    t.file("m.pml", "byte turn;\n"
           "active [4] proctype P() { do :: atomic { turn == _pid -> turn = (turn + 1) % 4 } od }\n"
           "ltl stops { <> (turn > 3) }")
    for engine in "ndfs", "scc", "owcty":
        answer = t.check("m.pml", "--claim", "stops", *NAMED, "--cycles", engine, "--force", status=1)
        assert stored(answer) == 1
        assert answer["error"]["length"] - answer["error"]["cycle_start"] == 4, answer["error"]
        replays(t, "m.pml", answer)


def check_pending_removals_are_added_to_a_trail(t):
    t.file("m.pml", "byte n;\nactive proctype Waits() { n == 4 }\nactive [3] proctype P() { n++ }\n")
    for words, kind in [([], "invalid-end-state"), (["--ltl", "<> (n == 4)"], "acceptance-cycle")]:
        for reduce in "symmetry", "auto":
            answer = t.check("m.pml", "--reduce", reduce, *words, "--force", status=1)
            assert answer["symmetry"]["applied"] and answer["error"]["kind"] == kind
            assert answer["error"]["length"] >= 6
            replays(t, "m.pml", answer)


def check_the_error_is_that_of_the_real_copy(t):
    copies = "".join(f"active proctype P{i}() {{ end: atomic {{ turn == {i} -> turn = {(i + 1) % 3}; n++ }};\n"
                     "  assert(n < 2) }\n" for i in range(3))
    for first in range(3):
        t.file("m.pml", f"byte turn = {first}, n;\n" + copies)
        answer = t.check("m.pml", *NAMED, "--force", status=1)
        assert answer["symmetry"]["order"] == 3
        replays(t, "m.pml", answer)


def check_unreached_statements_of_copies(t):
    copy = ("active proctype P{0}() {{ end: do :: atomic {{ x == 9 -> x = 2 + {0} }}; n = 1; x = 9\n"
            "  :: n == 2 -> n = 3 od }}\n")
    t.file("m.pml", "byte x = 9, n;\n" + "".join(copy.format(i) for i in range(3)))
    answer = t.check("m.pml", *NAMED)
    assert answer["symmetry"]["applied"] and not answer["unreached_incomplete"]
    assert unreached(answer) == unreached(t.check("m.pml"))
    # Only the first copy ever moves.
    t.file("m.pml", "bit go[2]; byte n;\n" + "".join(
        f"active proctype P{i}() {{ end: do :: go[{i}] -> n = 1 - n :: n == 2 -> go[{i}] = 1 od }}\n" for i in range(2))
        + "init { go[0] = 1 }\n")
    answer = t.check("m.pml", *NAMED)
    assert answer["unreached_incomplete"] and set(unreached(answer)) < set(unreached(t.check("m.pml")))
    answer = t.check("m.pml", "--reduce", "auto", "--fail-vacuous")
    assert not answer["symmetry"]["applied"] and unreached(answer) == unreached(t.check("m.pml"))
    # P[0] and Q can be swapped, and both block. P[1] passes, and so marks the statements of P[0].
    body = "() { end: _pid == 1 || g; g = (_pid != 1); end2: do :: false od }\n"
    t.file("m.pml", f"bit g;\nactive [2] proctype P{body}active proctype Q{body}"
           "active proctype R() { end: g; g = 1; end2: do :: false od }\n")
    answer = t.check("m.pml", *NAMED)
    assert answer["symmetry"]["applied"] and answer["unreached_incomplete"]


@large
def check_all_methods_store_the_same_representatives(t):
    model = [inputs(t) / "b_queue_lock.pml", "-D", "N=5", *NAMED]
    for words in ([f"--store={store}"] for store in ("full", "tree", "collapse", "automaton", "comback",
                                                     "comback:shorten+actions")):
        for order in "bfs", "dfs":
            assert stored(t.check(*model, *words, "--order", order)) == 1706, (words, order)
    for words in ["--threads", "3"], ["--threads", "2", "--store", "tree"], ["--move-after", "100"]:
        assert stored(t.check(*model, *words)) == 1706, words
    for words in ["--forget", "cache,size=1500"], ["--forget", "in-degree"]:
        assert t.check(*model, *words)["symmetry"]["applied"], words


def check_trails_of_all_methods_replay(t):
    t.file("m.pml", LOCK.replace("assert(owner == _pid)", "assert(wants[0] + wants[1] + wants[2] + wants[3] < 4)"))
    for words in (["--store", "comback"], ["--store", "tree", "--order", "dfs"], ["--threads", "2"],
                  ["--forget", "cache,size=40"], ["--reduce", "por"], ["--keep-going"]):
        answer = t.check("m.pml", "-D", "N=4", *NAMED, *words, "--force", status=1)
        assert answer["symmetry"]["order"] == 24
        replays(t, "m.pml", answer)


def check_a_checkpoint_resumes_with_its_group(t):
    model = [inputs(t) / "b_queue_lock.pml", "-D", "N=5"]
    for words in NAMED, [*NAMED, "--threads", "2"], ["--plan", "auto", "--plan-after", "50", "--threads", "1"]:
        t.check(*model, *words, "--checkpoint", "c,0.000001", "--max-visits", "400", status=3)
        done = t.run("check", *model, "--resume", "c", "--json", "-")
        assert "starts again" not in done.stderr, done.stderr
        assert stored(json.loads(done.stdout)) == stored(t.check(*model, *words)), words
        (t.folder / "c").unlink()


def check_a_checkpoint_keeps_a_violation(t):
    t.file("m.pml", LOCK + "ltl idle { [] (owner == 255) } ltl again { [] <> (owner == 255 || wants[0] <= 1) }")
    words = ["m.pml", "-D", "N=5", "--plan", "auto", "--plan-after", "1", "--threads", "1", "--force"]
    whole = t.check(*words, status=1)
    for visits in 30, 60, 120:
        t.run("check", *words, "--checkpoint", "c,0.000001", "--max-visits", str(visits), status=None)
        resumed = t.check("m.pml", "-D", "N=5", "--resume", "c", "--force", status=1)
        assert [c["verdict"] for c in resumed["claims"]] == [c["verdict"] for c in whole["claims"]]
        (t.folder / "c").unlink()


def check_counting_errors_needs_it_named(t):
    t.file("m.pml", LOCK)
    assert not t.check("m.pml", "--reduce", "auto", "--keep-going")["symmetry"]["applied"]
    assert not t.check("m.pml", "--reduce", "auto", "--no-parents")["symmetry"]["applied"]
    assert t.check("m.pml", "--reduce", "auto,symmetry", "--keep-going")["symmetry"]["applied"]


def check_all_trails_are_real_runs(t):
    t.file("m.pml", LOCK.replace("assert(owner == _pid)", "assert(wants[0] + wants[1] + wants[2] < 3)"))
    errors = t.check("m.pml", *NAMED, "--all-trails", status=1)["errors"]
    trails = list(t.folder.glob("m.run-*.trail"))
    assert len(trails) == errors < t.check("m.pml", "--keep-going", "--force", status=1)["errors"]
    for trail in trails:
        assert "violated: assertion" in t.run("trail", "m.pml", trail.name).stdout
    # The invalid end state follows a failed assertion, and two removals are pending.
    t.file("e.pml", "byte g; active proctype W() { g == 9 } active [2] proctype P() { assert(g == 1) }")
    t.check("e.pml", *NAMED, "--all-trails", status=1)
    assert any("violated: invalid end" in shown
               for shown in [t.run("trail", "e.pml", trail.name).stdout for trail in t.folder.glob("e.run-*.trail")])


def check_a_group_that_does_not_pay_is_dropped(t):
    t.file("m.pml", """bit role[2]; byte x[2];
proctype P(byte me) { do :: role[me] -> x[me]++ :: !role[me] -> x[me] = x[me] + 2
  :: x[me] == 1 && !role[me] -> role[me] = 1 od }
init { atomic { role[0] = 1; run P(0); run P(1) } }""")
    assert t.check("m.pml", *NAMED)["symmetry"]["applied"]
    assert "saves too few" in t.check("m.pml", "--reduce", "auto")["symmetry"]["obstacle"]["cause"]


def check_por_keeps_a_cut_on_each_cycle_of_a_ring(t):
    """Without symmetry, one cut in the ring suffices. A representative may always have the token elsewhere."""
    for n in range(3, 9):
        runs = "".join(f"run P(c[{i}], c[{(i + 1) % n}]); " for i in range(n))
        t.file("m.pml", f"""chan c[{n}] = [1] of {{ bit }}; bit done;
proctype P(chan from, to) {{ xr from; xs to; end: do :: from?1; to!1 od }}
proctype Late() {{ done = 1; end: false }}
init {{ atomic {{ c[0]!1; {runs}run Late() }} }}
ltl never_done {{ [] (done -> <> !done) }}""")
        answer = t.check("m.pml", "--claim", "never_done", "--reduce", "por:always,symmetry", "--force", status=1)
        assert answer["symmetry"]["order"] == n


@large
def check_many_processes(t):
    answer = t.check(inputs(t) / "a_semaphore.pml", "-D", "N=60", *NAMED)
    assert stored(answer) == 15 * 60 - 9


def check_wide_representatives_are_encoded(t):
    model = t.file("m.pml", """int v[3]; int sum;
active [3] proctype P() { int own;
  end: do :: d_step { v[_pid] = (v[_pid] + 1) % 60; own = -v[_pid]; sum = (sum + 1) % 60 }
  :: assert(own == -v[_pid] && sum < 60) od }""")
    stored = math.comb(60 + 2, 3)
    for words in [["--store", "full"], [], ["--threads", "3"], ["--order", "dfs"]]:
        assert t.check(model, *NAMED, *words)["states"]["stored"] == stored, words


@huge
def check_a_lack_of_memory_is_an_obstacle(t):
    model = t.file("m.pml", """byte o = 255, a[200];
active [200] proctype P() { end: do :: atomic { o == 255 -> o = _pid }; a[_pid] = 1; a[_pid] = 0; o = 255 od }""")
    causes = set()
    for mib in range(2, 10):
        answer = t.check(model, "--reduce", "auto", "--memory", t.room(mib), status=None)
        if answer["verdict"] == "verified" and not answer["symmetry"]["applied"]:
            causes.add(answer["symmetry"]["obstacle"]["cause"])
    assert "the analysis needs more memory" in causes, causes


def check_deep_terms_are_an_obstacle(t):
    text = """#define R(v) ((v) * key + salt)
int sum = 1, key = 3, salt = 5;
active [2] proctype P() { int i; d_step { for (i : 1 .. N) { sum = R(R(R(R(sum)))) }; key = sum; salt = sum } }"""
    shallow, deep = (t.check(t.file("m.pml", f"#define N {n}\n{text}"), *NAMED) for n in (200, 15000))
    assert stored(shallow) < stored(deep) == stored(t.check("m.pml", "--plan", "none"))
    assert deep["symmetry"]["obstacle"]["cause"] == "the model is too large to analyse"


def check_a_small_group_over_many_slots_is_dropped(t):
    model = t.file("m.pml", """byte at, ones;
active [2] proctype P() { bit c[80];
  end: do :: d_step { ones = (ones + c[at]) % 3; c[at] = !c[at]; at = (at + 1) % 80 }; assert(ones < 3) od }""")
    words = [model, "--max-states", "500"]
    assert t.check(*words, *NAMED, status=3)["symmetry"]["order"] == 2
    dropped = t.check(*words, "--reduce", "auto", status=3)["symmetry"]
    assert not dropped["applied"] and "would cost more than they save" in dropped["obstacle"]["cause"]


@large
def check_a_continued_probe_lifts_its_trail(t):
    model = t.file("m.pml", """short v[3], last;
active [3] proctype P() { do :: d_step { v[_pid] < 5000 -> v[_pid]++; last = v[_pid] }; assert(last < 3000) od }""")
    answer = t.check(model, "--plan-after", "100", status=1)
    assert answer["plan"]["stage"] == "probe" and answer["plan"]["probes"] > 3 and answer["symmetry"]["applied"], answer
    t.run("trail", model, answer["trail"])


if __name__ == "__main__":
    sys.exit(main(globals()))
