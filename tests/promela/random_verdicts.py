#!/usr/bin/env python3
"""Random Promela models must get the same verdicts with a reduction as without.

    random_verdicts.py [--cairn PROGRAM] [--count N] [--first SEED] [--jobs N] [--reduce NAMES] [--facts] [--plan]
                       [--fallbacks]
    random_verdicts.py --show SEED

random_model.py avoids what Spin cannot judge (endless and failing steps), and most of its models end or fail
an assertion before fairness matters. The models here are small servers and clients that loop forever. They
mix private steps, which get merged, with everything that makes one process's enabledness depend on another's
location: rendezvous, timeout, else, unless and provided. Some have endless atomic sequences or failing steps.

Each model is asked for safety (also with --keep-going, comparing unreached statements), and for a formula
and for progress under each fairness. --facts runs --check merge in place of the reduced search.
--plan runs the automatic plan, with a first stage of a few states, and also asks for several formulas at once.
--fallbacks adds atomic sequences, and idle processes that exhaust one of the analyses' work budgets.
"""
import argparse
import collections
import concurrent.futures
import json
import os
import random
import subprocess
import sys
import tempfile

HEAD = "chan r = [0] of { bit };\nchan s = [0] of { bit };\nchan q = [1] of { bit };\nbit g, h, done;\n"
PRIVATE = ["y = x", "x = 1 - x", "skip", "y = 0", "x = 0", "if :: x -> y = 1 :: else fi",
           "if :: x = 0 :: x = 1 fi", "atomic { x = y; y = 0 }", "atomic { do :: x -> x = 0 :: else -> break od }"]
SHARED = ["g = 1", "g = 0", "g = 1 - g", "h = g", "h = x", "x = g", "g", "!g", "!h"]
FEATURES = {
    "rendezvous": ["r!0", "r!x", "r?x", "r?x", "r!1", "r?0", "s!0", "s?y", "atomic { r?x; s!x }", "r?g",
                   "r!1; s?g", "atomic { r?x; h = x }", "atomic { !h -> r!1 }"],
    "timeout": ["timeout", "timeout", "timeout && !h", "g || timeout"],
    "queue": ["q!x", "q?x", "nempty(q)", "atomic { nfull(q) -> q!0 }"],
    "assertion": ["assert(!g)", "assert(g || !h)", "assert(!done)"],
    "endless": ["atomic { do :: x = 1 - x od }", "atomic { y = 0; do :: x -> skip :: else -> break od }",
                "atomic { do :: y = 0 :: break od }", "atomic { do :: g -> skip :: else -> break od }",
                "atomic { y = 0; do :: !h -> y = 0 :: else -> break od; g = 1 }",
                "atomic { r?x; do :: !g -> y = 0 :: else -> break od }",
                "atomic { do :: x -> assert(!y) :: else -> break od }"],
    "failing": ["a[x + 1] = 0", "y = 1 / x", "d_step { y = 0; x }", "d_step { do :: x -> y = 0 :: else -> break od }",
                "a[x + y] == 0"],
}
CHANCE = {"rendezvous": 0.6, "timeout": 0.3, "queue": 0.2, "assertion": 0.2, "endless": 0.25, "failing": 0.15}
FORMULAS = ["<> done", "<> done", "<> done", "[] <> g", "<> [] !g", "[] (g -> <> done)", "!h U done",
            "([] <> g) -> <> done", "[] !(g && h)"]
# Changes no verdict, but makes the plain search large, and so gives the first probe a large allowance.
NOISE = "active [12] proctype N() { bit b; if :: b = 1 :: skip fi; b = 0; end: false }\n"
FAIRNESS = ("none", "weak", "strong")
REPEAT = ("#define R4(s) s; s; s; s\n#define R32(s) R4(R4(s)); R4(R4(s))\n"
          "#define R512(s) R4(R4(R32(s)))\n#define IDLE(n) active [n] proctype Pad() { end: false;\n")
MORE_IDLE = "#ifndef MORE\n#define MORE 1\n#endif\nactive [MORE] proctype More() { end: false }\n"
# The fallback that each forces (src/native/README.md): (declarations, further options).
LONG_SEQUENCE = "IDLE(1) atomic { R512(skip) } }"
PADDINGS = [
    (LONG_SEQUENCE, []),  # only steps that begin an event include their sequence
    ("byte u[64], v; IDLE(2) R512(u[v]++) }", []),  # no step relations
    (LONG_SEQUENCE, []),
    ("byte u[9000]; short v; IDLE(2) u[v] = 0; R4(R512(skip)) }", []),  # conflicts by process
    (LONG_SEQUENCE, []),
    # All conflict. With over 64 processes, the table by process takes 8.2 MiB, more than a sixteenth of this budget.
    (MORE_IDLE + "byte u[60000]; int v; IDLE(2) u[v] = 0; R4(R512(skip)) }", ["--memory", "100M", "-D", "MORE=64"]),
    ("bit u; IDLE(1) atomic { R4(R512(u)) } }", []),  # no facts
]


class Model:
    def __init__(self, seed, fallbacks=False):
        self.r = random.Random(seed)
        self.fallbacks, self.options = fallbacks, []
        self.features = [name for name, chance in CHANCE.items() if self.r.random() < chance]
        if "endless" in self.features and self.r.random() < 0.5:
            self.features.append("assertion")
        self.text = HEAD + "".join(self.process(i) for i in range(self.r.choice([2, 3, 3])))
        self.formula = self.r.choice(FORMULAS)
        if fallbacks:
            padding, self.options = PADDINGS[seed % len(PADDINGS)]
            self.text = REPEAT + padding + "\n" + self.text

    def visible(self):
        r = self.r
        return r.choice(FEATURES[r.choice(self.features)] if self.features and r.random() < 0.7 else SHARED)

    def sequence(self):
        r, steps = self.r, []
        for _ in range(r.choice([1, 1, 1, 2])):
            step = self.visible()
            if r.random() < 0.08:
                step = "if :: %s :: else fi" % r.choice(["g", "!h", "r!0"])
            steps += [step] + r.choices(PRIVATE, k=r.choice([0, 1, 1, 2]))
        if self.fallbacks and r.random() < 0.6:
            steps += [self.visible(), r.choice(PRIVATE), r.choice(SHARED)]
            return "atomic { %s }" % "; ".join(steps)
        if r.random() < 0.08:
            return "skip; { %s } unless { %s }" % ("; ".join(steps), r.choice(["g", "x", "r?x", "timeout"]))
        return "; ".join(steps)

    def process(self, number):
        r = self.r
        if number == 0:
            body = self.sequence() + "; done = 1; progress: " + r.choice(["skip", "false"])
        else:
            options = [self.sequence() for _ in range(r.choice([1, 1, 2]))]
            if sum("else" in option.split(";")[0] for option in options) > 1:  # two else at one location are refused
                options[0] = "skip; " + options[0]
            body = "do %s od" % " ".join(":: " + option for option in options)
        provided = " provided (%s)" % r.choice(["!h", "g || !h", "!done"]) if r.random() < 0.1 else ""
        return "active proctype P%d()%s { bit x, y; byte a[2]; %s }\n" % (number, provided, body)

    def questions(self):
        yield "safety", ["--no-deadlock"]
        yield "all errors", ["--keep-going", "--order", self.r.choice(["bfs", "dfs"])]
        for fairness in FAIRNESS:
            how = ["--fairness", fairness]
            if fairness == "none":
                how = ["--cycles", self.r.choice(["ndfs", "scc", "owcty"])]
            yield "ltl " + fairness, ["--ltl", self.formula, *how]
            yield "progress " + fairness, ["--property", "progress", *how]

    def plan_questions(self):
        """Without a method, so that there are probes."""
        yield "ends", []
        yield "ltl auto", ["--ltl", self.formula]
        yield "several", [word for formula in self.r.sample(FORMULAS[2:], 3) for word in ("--ltl", formula)]


def ask(cairn, path, words):
    """(what must not depend on the reduction, the answer); raises if there is no complete answer."""
    if "--property" not in words:  # progress is a question of its own
        words = [*words, "-D", "progress=works"]
    done = subprocess.run([cairn, "check", path, "--compiler", "tcc", "--trail", os.devnull, "--json", "-", *words],
                          capture_output=True, text=True, timeout=120, check=False)
    if done.returncode not in (0, 1, 3) or "internal error" in done.stderr or "the audit has found" in done.stderr:
        raise RuntimeError("status %d: %s" % (done.returncode, done.stderr[-400:]))
    answer = json.loads(done.stdout)
    if answer["limit"]:
        raise RuntimeError(answer["limit"])
    facts = [answer["verdict"]]
    if "--keep-going" in words:
        facts += [answer["deadlocks"] > 0, sorted((u["line"], u["column"]) for u in answer["unreached"])]
    return facts, answer


def claim_verdicts(answer):
    """Of each formula; None if a search for one has ended at an error of the system."""
    own = (None, "claim-violated", "acceptance-cycle")
    claims = [c for c in answer["claims"] if c["name"] is not None]
    return [c["verdict"] for c in claims] if all(c["error"] in own for c in claims) else None


def compare(args, seed):
    model, wrong, seen = Model(seed, args.fallbacks), [], collections.Counter()
    other = ["--check", "merge"] if args.facts else ["--reduce", args.reduce, *model.options]
    questions = list(model.questions())
    if args.plan:
        other = ["--plan", "auto", "--plan-after", str(1 + seed % 8)]
        questions += model.plan_questions()
    with tempfile.NamedTemporaryFile("w", suffix=".pml") as file, \
            tempfile.NamedTemporaryFile("w", suffix=".pml") as noisy:
        for out, text in (file, model.text), (noisy, model.text + NOISE):
            out.write(text)
            out.flush()
        for name, words in questions:
            if "por" in args.reduce and "--fairness" in words:  # refused
                continue
            try:
                plain, whole = ask(args.cairn, file.name, words + ["--plan", "none"])
                if args.plan and seed % 2 and name in ("safety", "ends", "ltl auto", "several"):
                    reduced, answer = ask(args.cairn, noisy.name, words + ["--plan-after", "400"])
                elif "--memory" in other:
                    # The budget that forces this fallback has no room for a second variant of the model, and
                    # fairness does not allow so many processes.
                    is_fair = "weak" in words or "strong" in words
                    way = ["--reduce", args.reduce] if is_fair else ["--reduce", "por", *model.options]
                    reduced, answer = ask(args.cairn, file.name, words + way)
                else:
                    reduced, answer = ask(args.cairn, file.name, words + other)
            except (RuntimeError, subprocess.TimeoutExpired) as problem:
                wrong.append("%s %s: %s" % (name, words, problem))
                continue
            seen[name, plain[0]] += 1
            seen[name, "reduced"] += answer["states"]["stored"] < whole["states"]["stored"]
            if args.plan:
                seen["safety", "probe"] += answer["plan"]["stage"] == "probe"
            if name == "several" and claim_verdicts(whole) and claim_verdicts(answer):
                plain, reduced = plain + claim_verdicts(whole), reduced + claim_verdicts(answer)
            if plain != reduced:
                wrong.append("%s %s: %s, not %s" % (name, words, reduced, plain))
    return seed, wrong, seen


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn")
    parser.add_argument("--count", type=int, default=300)
    parser.add_argument("--first", type=int, default=1)
    parser.add_argument("--jobs", type=int, default=2)
    parser.add_argument("--reduce", default="auto")
    parser.add_argument("--facts", action="store_true")
    parser.add_argument("--plan", action="store_true")
    parser.add_argument("--fallbacks", action="store_true")
    parser.add_argument("--show", type=int)
    args = parser.parse_args()
    if args.show is not None:
        print(Model(args.show, args.fallbacks).text, end="")
        return 0
    passed, failed, total = 0, 0, collections.Counter()
    with concurrent.futures.ThreadPoolExecutor(args.jobs) as pool:
        for seed, wrong, seen in pool.map(lambda s: compare(args, s), range(args.first, args.first + args.count)):
            total += seen
            passed += not wrong
            failed += bool(wrong)
            for sentence in wrong:
                print("FAILED: seed %d: %s" % (seed, sentence), flush=True)
    needed = ["verified", "violated"] + ([] if args.facts else ["reduced"])
    for name in dict.fromkeys(name for name, _ in total):
        print("%-16s %s" % (name, ", ".join("%d %s" % (total[name, k], k) for k in needed + ["inconclusive"])))
        if args.count >= 50 and not all(total[name, kind] for kind in needed):
            print("FAILED: the sample is one-sided for " + name)
            failed += 1
    if args.plan:
        print("%d searches were decided by a probe" % total["safety", "probe"])
        failed += args.count >= 50 and not total["safety", "probe"]
    print("%d passed, %d failed" % (passed, failed))
    return 1 if failed or not passed else 0


if __name__ == "__main__":
    sys.exit(main())
