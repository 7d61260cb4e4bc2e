#!/usr/bin/env python3
"""Formulas of the form [] p that share the search for safety, or that of one of them."""

import json
import sys

from harness import large, main

GRID = """byte a, b, c;
active proctype A() { end: do :: a < 15 -> a++ :: b > 3 -> a = 0 od }
active proctype B() { end: do :: b < 15 -> b++ :: c > 3 -> b = 0 od }
active proctype C() { end: do :: c < 15 -> c++ :: a > 3 -> c = 0 %s od }
"""
FORMULAS = ["a < 16", "a + b < 25", "b < 16", "a + b + c < 44", "c < 16", "a + c < 31", "a + b + c < 46"]
MANY = GRID % "" + "".join(f"ltl f{i} {{ [] ({p}) }}\n" for i, p in enumerate(FORMULAS))
VERDICTS = ["verified", "verified", "violated", "verified", "violated", "verified", "verified", "verified"]
LARGE = ["--plan-after", "50"]


def verdicts(answer):
    return [claim["verdict"] for claim in answer["claims"]]


def trails_replay(t, model, answer):
    for claim in answer["claims"]:
        if claim["verdict"] == "violated" and claim["name"] is not None:
            assert t.run("trail", model, claim["trail"]).stdout.startswith(f"violated: {claim['what']} does not hold")


@large
def check_one_search_answers_all(t):
    visible = ["--invariant", FORMULAS[0]]  # rules out symmetry, as the formulas do
    alone = t.check(t.file("m.pml", MANY), "--property", "safety", *visible, *LARGE)["states"]["stored"]
    for words in ([], ["--threads", "2"], ["--reduce", "auto"], ["--reduce", "auto", "--order", "dfs"],
                  ["--time", "100"]):
        answer = t.check("m.pml", *LARGE, *words, status=1)
        assert verdicts(answer) == VERDICTS and all(claim["shared"] for claim in answer["claims"][1:]), (words, answer)
        assert answer["totals"]["states"] < 1.5 * alone, (words, answer["totals"], alone)
        trails_replay(t, "m.pml", answer)
    assert "; 7 claims shared a search" in t.run("check", "m.pml", *LARGE, status=1).stdout


@large
def check_formulas_share_without_safety(t):
    answer = t.check(t.file("m.pml", MANY), "--property", "acceptance", *LARGE, status=1)
    assert verdicts(answer) == VERDICTS[1:] and all(claim["shared"] for claim in answer["claims"][1:]), answer
    trails_replay(t, "m.pml", answer)
    t.file("m.pml", GRID % ":: assert(a < 16)")
    answer = t.check("m.pml", "--ltl", "[] (a < 16)", "--ltl", "[] (b < 16)", *LARGE)
    assert [claim["shared"] for claim in answer["claims"]] == [True, True, False], answer


@large
def check_small_models_and_named_methods_do_not_share(t):
    t.file("m.pml", MANY)
    small = ["--plan-after", "200000"]
    plain = t.check("m.pml", "--plan", "none", *LARGE, status=1)
    for words in small, ["--reduce", "por", *LARGE], ["--reduce", "auto", "--keep-going", *LARGE]:
        answer = t.check("m.pml", *words, status=1)
        assert not any(claim["shared"] for claim in answer["claims"] + plain["claims"]), words
        assert words != small or [c["message"] for c in answer["claims"]] == [c["message"] for c in plain["claims"]]


def check_only_invariants_ride(t):
    t.file("m.pml", GRID % "" + "ltl always { [] (a < 16) } ltl responds { [] (a > 20 -> <> (b == 0)) }")
    assert [claim["shared"] for claim in t.check("m.pml", *LARGE)["claims"]] == [False, True, False]


def check_a_claim_that_blocks_is_no_host(t):
    t.file("m.pml", GRID % "" + "never blocks { do :: a < 8 :: a > 20 -> break od }\n"
                                "never fails { do :: a > 12 -> break :: else od }")
    for words in ([], ["--reduce", "auto"]):
        answer = t.check("m.pml", "--property", "acceptance", *LARGE, *words, status=1)
        assert verdicts(answer) == ["verified", "violated"], words


def check_reduction_keeps_what_the_formulas_read(t):
    """Nothing but the formulas depends on the order of these steps, and the DVE model needs no proviso for safety."""
    steps = "; ".join(f"{{0}} = {i}" for i in range(1, 9))
    t.file("m.pml", "byte a, b;\n" + "".join(f"active proctype P{v}() {{ {steps.format(v)} }}\n" for v in "ab"))
    loop = "process L { byte x; state s; init s; trans s -> s { effect x = (x + 1) % 9; }; }\n"
    t.file("m.dve", "byte a, b;\n" + loop + "".join(
        f"process P{v} {{ state s; init s; trans s -> s {{ guard {v} < 8; effect {v} = {v} + 1; }}; }}\n" for v in "ab")
        + "system async;")
    formulas = ["--ltl", "[] (a != 7 || b != 3)", "--ltl", "[] (a != 3 || b != 7)"]
    for model in "m.pml", "m.dve":
        for words in ["--reduce", "auto"], ["--threads", "1"], ["--threads", "2"]:
            answer = t.check(model, "--property", "safety", *formulas, "--plan-after", "1", *words, status=1)
            assert verdicts(answer) == ["verified", "violated", "violated"], (model, words, answer)
            trails_replay(t, model, answer)


@large
def check_separate_searches_win_where_they_reduce_more(t):
    """With all variables visible there are 10^12 states, and with one of them about a thousand."""
    t.file("m.pml", "".join(f"byte v{i};\nactive proctype P{i}() {{ {'; '.join([f'v{i}++'] * 9)} }}\n"
                            f"ltl f{i} {{ [] (v{i} < 10) }}\n" for i in range(12)))
    assert t.check("m.pml", "--plan-after", "1000", "--time", "60")["totals"]["states"] < 3000000
    t.check("m.pml", "--reduce", "auto", "--plan-after", "1", "--max-states", "20000")


@large
def check_errors_stay_with_their_properties(t):
    formulas = "ltl holds { [] (a < 16) } ltl fails { [] (a + b < 30) } ltl divides { [] ! (1 / (29 - a - c) > 1) }"
    t.file("m.pml", GRID % "" + formulas)
    answer = t.check("m.pml", *LARGE, status=1)
    assert verdicts(answer) == ["verified", "verified", "violated", "inconclusive"], answer
    assert answer["claims"][3]["error"] == "model-error"
    t.file("m.pml", "byte a, b, c; active proctype A() { do :: a < 15 -> a++ :: b < 15 -> b++ od }\n" + formulas)
    answer = t.check("m.pml", *LARGE, status=1)
    assert verdicts(answer) == ["violated", "verified", "violated", "verified"], answer
    assert answer["claims"][0]["error"] == "invalid-end-state"
    t.file("m.pml", GRID % ":: assert(a + b + c < 40)" + formulas)
    answer = t.check("m.pml", *LARGE, status=1)
    assert verdicts(answer)[:2] == ["violated", "inconclusive"] and answer["claims"][1]["error"] == "assertion", answer


@large
def check_a_checkpoint_keeps_the_riders(t):
    """With _last there is no partial order reduction, so the limit ends the search for all properties at once."""
    t.file("m.pml", MANY.replace("c < 15 ->", "c < 15 && _last < 3 ->"))
    for threads, sets_answer in ("1", "last"), ("2", "last"), ("2", "first"):
        t.environment["CAIRN_SYMBOLIC"] = sets_answer
        for visits in "100", "400":
            words = ["m.pml", "--plan", "auto", *LARGE, "--threads", threads]
            t.run("check", *words, "--checkpoint", "c,0.000001", "--max-visits", visits, status=None)
            answer = t.check(*words, "--resume", "c", status=1)
            assert verdicts(answer) == VERDICTS, (threads, sets_answer, visits, verdicts(answer))
            assert answer["claims"][-1]["shared"] == (sets_answer == "last"), (threads, sets_answer, visits)
            trails_replay(t, "m.pml", answer)
            (t.folder / "c").unlink()


@large
def check_a_reduced_shared_search_resumes(t):
    """The first runs have no time at all, and must still continue the saved search. The others get ever more time."""
    t.file("m.pml", MANY)
    instants, growing = ["0.000001"] * 12, [f"{0.001 * 1.2 ** i:.6f}" for i in range(64)]
    for threads in "1", "2":
        words = ["m.pml", *LARGE, "--threads", threads, "--checkpoint", "c", "--json", "-"]
        stored = []
        for seconds in instants + growing:
            resume = ["--resume", "c"] if stored else []
            answer = json.loads(t.run("check", *words, *resume, "--time", seconds, status=None).stdout)
            stored.append(answer["states"]["stored"])
            if "inconclusive" not in verdicts(answer):
                break
        assert len(stored) > len(instants) and stored[3] < stored[7] < stored[11], (threads, stored)
        assert verdicts(answer) == VERDICTS and answer["claims"][-1]["shared"], (threads, verdicts(answer))
        trails_replay(t, "m.pml", answer)
        (t.folder / "c").unlink()


if __name__ == "__main__":
    sys.exit(main(globals()))
