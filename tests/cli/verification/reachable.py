#!/usr/bin/env python3
"""--reachable: verdicts, witnesses, and the search that it shares."""

import json
import sys

from harness import ROUND, large, main

GRID = """byte a, b, c;
active proctype A() { end: do :: a < 15 -> a++ :: b > 3 -> a = 0 od }
active proctype B() { end: do :: b < 15 -> b++ :: c > 3 -> b = 0 od }
active proctype C() { end: do :: c < 15 -> c++ :: a > 3 -> c = 0 od }
"""
C_MODEL = """#include <cairn/model.h>
struct state { uint8_t x; };
static void successors(const void *state, struct cairn_out *out) {
  cairn_next(out, 0, &(struct state){(((const struct state *)state)->x + 1) % 4});
}
static void initial(uint32_t which, void *state) { (void)which; (void)state; }
static const struct cairn_variable variables[] = {CAIRN_VARIABLE(struct state, x)};
const struct cairn_model cairn_model = {.abi = CAIRN_MODEL_ABI, .state_bytes = sizeof(struct state), .n_actions = 1,
  .initial = initial, .successors = successors, .variable = variables, .n_variables = 1};
"""


def verdicts(answer):
    return [claim["verdict"] for claim in answer["claims"]]


def check_a_witness_ends_where_the_expression_holds(t):
    answer = t.check(t.file("m.pml", GRID), "--reachable", "a == 2", "--reachable", "c == 0")
    assert verdicts(answer) == ["verified"] * 3 and answer["error"] is None
    assert [(c["trail"], c["length"]) for c in answer["claims"][1:]] == [("m.reachable-1.trail", 4),
                                                                         ("m.reachable-2.trail", 0)]
    out = t.run("trail", "m.pml", "m.reachable-1.trail").stdout
    assert out.startswith("verified: 'a == 2' holds after 4 steps") and "a: 1 -> 2" in out, out
    assert " trail n.pml n.reachable-1.trail" in t.run("check", t.file("n.pml", GRID), "--reachable", "a == 2").stdout


def check_it_fails_if_no_state_satisfies_it(t):
    out = t.run("check", t.file("m.pml", GRID), "--reachable", "a == 16", "--junit", "r.xml", status=1).stdout
    assert out.startswith("not reachable: 'a == 16' holds in none of ") and "ended at this error" not in out, out
    assert t.files() == ["m.pml", "r.xml"] and 'failures="1"' in (t.folder / "r.xml").read_text()


def check_an_incomplete_search_proves_only_a_witness(t):
    for options in (["--store", "bitstate"], ["--max-states", "500"]):
        answer = t.check(t.file("m.pml", GRID), "--reachable", "a == 16", "--reachable", "a == 1", *options, status=3)
        assert verdicts(answer) == ["inconclusive", "inconclusive", "verified"]
        assert answer["claims"][2]["guarantee"] == "exact"


@large
def check_it_shares_the_search(t):
    for options in ([], ["--threads", "2"]):
        answer = t.check(t.file("m.pml", GRID), "--plan-after", "50", "--reachable", "a + b + c == 45",
                         "--reachable", "a == 16", "--invariant", "a < 16", *options, status=1)
        assert verdicts(answer) == ["verified", "verified", "violated"]
        assert [c["shared"] for c in answer["claims"]] == [False, True, True]
        assert "'a + b + c == 45' holds" in t.run("trail", "m.pml", answer["claims"][1]["trail"]).stdout


def check_a_counterexample_keeps_its_file(t):
    t.check(t.file("m.pml", GRID), "--reachable", "a == 1", "--trail", "w.trail")
    assert "holds after 2 steps" in t.run("trail", "m.pml", "w.trail").stdout
    answer = t.check("m.pml", "--reachable", "a == 1", "--reachable", "a == 16", "--ltl", "[] (b < 9)", "--trail",
                     "w.trail", status=1)
    assert [c["trail"] for c in answer["claims"]] == ["w.trail", "w.reachable-1.trail", None]


def check_one_witness_is_enough(t):
    t.run("check", t.file("m.pml", GRID), "--reachable", "a == 1", "--all-trails")
    assert t.files() == ["m.pml", "m.reachable-1.trail"]
    t.file("n.pml", GRID)
    assert " trail n.pml n.reachable-1.trail" in t.run("check", "m.pml", "n.pml", "--reachable", "a == 1").stdout


def check_a_model_error_is_no_witness(t):
    answer = t.check(t.file("m.pml", GRID), "--reachable", "5 / a == 7", status=1)
    assert answer["error"]["kind"] == "model-error" and verdicts(answer)[1] == "inconclusive"
    t.error("check", "m.pml", "--reachable", "d == 1", says="--reachable:1:1")


@large
def check_other_languages(t):
    net = f"{t.source}/models/philosophers.pnml"
    has_nets = t.run("info", net, status=None).returncode == 0
    for model, there, nowhere in [(t.file("m.dve", ROUND), "x == 4", "x == 5"),
                                  (t.file("m.c", C_MODEL), "x == 2", "x == 9"),
                                  *[(net, "think == 4 -> eat == 7", "eat == 3")] * has_nets]:
        answer = t.check(model, "--reachable", there, "--reachable", nowhere, status=1)
        assert verdicts(answer)[1:] == ["verified", "violated"], model
        t.run("trail", model, answer["claims"][1]["trail"])


def check_a_witness_survives_a_checkpoint(t):
    endless = t.file("m.pml", "int n; byte k;\nactive proctype P() { do :: n = 5*n + 1; k = 1 :: n == -1 -> k = 2 od }")
    t.run("check", endless, "--reachable", "k == 1", "--time", "0.5", "--checkpoint", "saved", status=3)
    (t.folder / "m.reachable-1.trail").unlink()
    answer = json.loads(t.run("check", endless, "--resume", "saved", "--time", "0.3", "--json", "-", status=3).stdout)
    assert verdicts(answer) == ["inconclusive", "verified"]
    t.run("trail", endless, "m.reachable-1.trail")


if __name__ == "__main__":
    sys.exit(main(globals()))
