#!/usr/bin/env python3
"""--reachable with every method: it is refused, decided and reduced exactly as the opposite --invariant is.

    reachable_methods.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import itertools
import json
import re
import sys

from harness import huge, large, main

# Each model has no error, and comes with a goal that holds in few states and one that holds in none.
STAIRS = ("m.pml", "byte a, b, c;\nactive proctype A() { a++; a++; a++ }\nactive proctype B() { b++; b++; b++ }\n"
          "active proctype C() { c = 1; c = a }\n", "a == 1 && b == 3 && c == 1", "a == 4")
RINGS = ("m.dve", "byte a, b;\n" + "".join(
    f"process {v.upper()} {{ state s, t; init s; trans s -> t {{ effect {v} = ({v} + 1) % 4; }}, t -> s {{ }}; }}\n"
    for v in "ab") + "system async;\n", "a == 1 && b == 3", "a == 4")

# Words for the placeholders in the lists of --OPTION help, and the variants that these lists abbreviate.
ARGUMENTS = {"bbfs:W": "bbfs:2", "alt:B,D": "alt:2,1", "best:EXPR": "best:a"}
VARIANTS = {
    "order": [],
    "store": ["automaton:bytes", "comback:backward", "comback:numbers+anchors=0+cache=0", "bitstate:1,1K"],
    "reduce": ["edge-lean --action-order reverse", "edge-lean,chain"],
    "forget": ["cache,size=60", "pseudo-root,size=16", "sweep-line --progress a"],
}
OTHERS = [["--engine explicit", "--engine symbolic", "--plan auto", "--plan none"], ["--threads 2", "--runs 2"],
          ["--self-check", "--check independence", "--keep-going", "--no-parents", "--max-states 9", "--max-depth 3"]]
# What a method needs beside it, unless the combination names that option itself.
NEEDS = {"tnf": "--order dfs", "sleep": "--order dfs", "chain": "--forget cache", "--runs": "--store compact",
         "best:pseudo-root": "--forget pseudo-root", "sweep-line": "--progress auto:2"}
# Partial order reduction has another proviso for a goal. The other counts depend on hashes, samples or the engine.
REDUCES = re.compile(r"por|--reduce auto|--plan auto")
OWN_COUNTS = re.compile(REDUCES.pattern + r"|symbolic|compact|bit|size=|random|sweep-line")


def dimensions(t):
    """The values of each option, as words. The program lists them, so a new method is tested at once."""
    for option, variants in VARIANTS.items():
        forms = re.findall(r"(?m)^  ([a-z][^ \[]*)", t.run("check", f"--{option}", "help").stdout)
        assert len(forms) >= 5, forms
        yield [f"--{option} {value}" for value in [ARGUMENTS.get(form, form) for form in forms] + variants]
    yield from OTHERS


def answer_of(t, *words):
    done = t.run("check", "--json", "-", *words, status=None)
    assert done.returncode in (0, 1, 2, 3) and "internal error" not in done.stderr, (words, done.stderr)
    return None if done.returncode == 2 else json.loads(done.stdout)


def compare(t, model, methods):
    """True unless the methods are refused."""
    name, text, there, nowhere = model
    for method, needed in NEEDS.items():
        methods += f" {needed}" if method in methods and needed.split()[0] not in methods else ""
    words = [t.file(name, text), "--no-deadlock", *methods.split()]
    holds = answer_of(t, *words, "--invariant", f"({there}) || !({nowhere})")
    goals = answer_of(t, *words, "--reachable", there, "--reachable", nowhere)
    assert (holds is None) == (goals is None), methods
    if holds is None:
        return False
    _, found, missing = goals["claims"]
    assert found["verdict"] != "violated" and missing["verdict"] != "verified", (methods, found, missing)
    # A reduced search with a goal has other states, so it may fit a cache, or avoid a cycle, unlike the other.
    if not (REDUCES.search(methods) and re.search(r"size=|sleep", methods)):
        assert (missing["verdict"] == "violated") == (holds["verdict"] == "verified"), (methods, missing)
        assert found["verdict"] == "verified" or missing["verdict"] == "inconclusive", (methods, found)
    assert ("holds in none" in missing["message"]) == (missing["verdict"] == "violated"), (methods, missing)
    if re.search(r"compact|bit|--max-", methods):
        assert missing["verdict"] == "inconclusive", (methods, missing)
    if found["verdict"] == "verified" and "--no-parents" not in methods:
        assert " holds after " in t.run("trail", name, found["trail"]).stdout, methods
    if holds["verdict"] == "verified" and not OWN_COUNTS.search(methods):
        assert (goals["states"], missing["events"]) == (holds["states"], holds["events"]), \
            (methods, goals["states"], holds["states"])
    return True


def compare_all(t, models, combinations, least):
    accepted = [methods for methods in map(" ".join, combinations) for model in models if compare(t, model, methods)]
    assert len(accepted) >= least, len(accepted)
    return accepted


@large
def check_each_method(t):
    values = [value for dimension in dimensions(t) for value in dimension]
    accepted = compare_all(t, [STAIRS, RINGS], zip(values), 1)
    assert set(accepted) == set(values), set(values) - set(accepted)


@huge
def check_each_pair(t):
    pairs = [pair for two in itertools.combinations(dimensions(t), 2) for pair in itertools.product(*two)]
    compare_all(t, [STAIRS], pairs, len(pairs) // 2)


@huge
def check_each_order_store_reduction_and_forgetting(t):
    compare_all(t, [RINGS], itertools.product(*itertools.islice(dimensions(t), 4)), 2000)


def check_nets(t):
    net = f"{t.source}/models/philosophers.pnml"
    with open(net, encoding="utf-8") as file:
        model = "m.pnml", file.read(), "eat == 2", "eat == 3"
    methods = ["--forget pseudo-root", "--order best:pseudo-root", "--store comback",
               "--reduce edge-lean --plan none"]
    compare_all(t, [model], zip(methods), len(methods))


def check_methods_that_leave_claims_unchecked(t):
    t.file("m.pml", STAIRS[1] + "ltl { <> (a == 3) }\n")
    answer = t.check("m.pml", "--forget", "cache", "--reachable", "a == 2", status=3)
    assert [claim["verdict"] for claim in answer["claims"]] == ["inconclusive", "verified"], answer
    answer = t.check("m.pml", "--forget", "cache", "--reachable", "a == 99", status=1)
    assert [claim["verdict"] for claim in answer["claims"]] == ["inconclusive", "violated"], answer


def check_a_goal_that_raises_an_error(t):
    t.file("m.pml", STAIRS[1])
    for methods in "--reduce edge-lean", "--reduce tnf --order dfs", "--forget pseudo-root", "--self-check":
        answer = t.check("m.pml", "--reachable", "5 / (a * 4 + b - 7) == 9", *methods.split(), status=1)
        assert answer["error"]["kind"] == "model-error", (methods, answer)


def check_the_peak_says_what_it_is_a_share_of(t):
    t.file("m.pml", STAIRS[1])
    n = t.check("m.pml")["states"]["stored"]
    for methods, status, whole in [("pseudo-root", 0, f"{n} in all"), ("cache,size=90", 0, r"an estimated \d+ in all"),
                                   ("pseudo-root --max-depth 2", 3, r"\d+ reached")]:
        words = ["m.pml", "--forget", *methods.split()]
        peak = t.check(*words, status=status)["states"]["peak_stored"]
        said = t.run("check", *words, status=status).stdout
        assert re.search(rf"(?m)^peak +{peak} states stored at a time: [\d.]+ % of {whole};", said), said


if __name__ == "__main__":
    sys.exit(main(globals()))
