#!/usr/bin/env python3
"""Every predefined name of Promela, in every position and context where it can be typed.

    special_names.py --cairn PROGRAM [--count N] [--seed S] [--compiler cc] [WORD...]

A model is either refused with a message and status 2, or the compiled code and the interpreter give the same result,
and the reductions the same verdict.
A name that is no variable must be refused wherever it would be assigned. Without --count all combinations are tried,
or those whose labels contain every WORD; a sample always has those of KNOWN.
"""
import argparse
import itertools
import json
import os
import random
import subprocess
import sys
import tempfile

NAMES = ["_", "_priority", "_pid", "_nr_pr", "_last", "timeout", "np_", "STDIN", "true", "false", "skip", "else",
         "pc_value(0)", "enabled(0)", "get_priority(0)", "len(c)", "nfull(c)", "c?[1]", "eval(1)", "red", "Other",
         "init", "there", "Other@there", "Other[0]@there", "Other:v", "Other[0]:v", "Other[0]:_p", "Other[0]:_pid",
         "_p", "run Later()"]
ASSIGNABLE = {"_", "_priority", "Other:v", "Other[0]:v", "STDIN"}

# Statements that store into the name, and nothing else.
STORES = ["$ = 1", "$++", "$--", "select ($ : 0 .. 1)", "select ($ : x .. 1)", "for ($ : 0 .. 1) { x = 1 }",
          "for ($ in a) { x = 1 }", "for ($ in records) { x = 1 }", "$ = run Later()", "set($)", "pick($)",
          "$[0] = 1", "$[1]++", "$.f = 1", "select ($[0] : 0 .. 1)", "for ($.f : 0 .. 1) { x = 1 }"]
MESSAGES = ["c?$", "c??$", "c?<$>", "c??<$>", "c?eval($)", "c??eval($)", "c?$.f", "c?$[0]", "c?a[$]", "c!$", "c!!$",
            "r?$", "r?eval($)", "r!$", "$!1", "$?x", "take($)", "two?x($)", "two!1($)", "many[$]!1", "many[$]?x"]
STATEMENTS = ["x = $", "a[$] = 1", "assert($)", 'printf("%d", $)', "printm($)", "for (x in $) { a[0] = 1 }",
              "for (x : $ .. 1) { a[0] = 1 }", "select (x : 0 .. $)", "run Given($)", "run Later() priority $",
              "run $()", "set_priority($, 2)", "set_priority(0, $)", "goto $", "$: x = 1", "xr $", "byte $ = 1",
              "byte b[$]"]
EXPRESSIONS = ["$", "$ == 1", "!$", "-$ < 0", "(x -> $ : 1)", "a[$]", "$[0]", "$.f", "c?[$]", "c??[$]",
               "c?[eval($)]", "len($)", "$?[1]", "enabled($)", "pc_value($) > 0", "get_priority($)",
               "Other[$]@there", "Other[$]:v", "Other@$", "Other:$", "$@there"]

# Where a statement can stand, and where only an expression can.
BODIES = {
    "proctype": "active [2] proctype P() { end: # }",
    "init": "init { # }",
    "d_step": "active proctype P() { end: d_step { #; x = 0 } }",
    "atomic": "active proctype P() { atomic { x = 0; end: # } unless { x == 2 } }",
    "never": "never { do :: # :: true od }",
    "trace": "trace { end: do :: # od }",
    "notrace": "notrace { # }",
}
VALUES = {
    "ltl": "ltl f { [] <> (#) }",
    "invariant": "ltl f { [] (#) }",
    "provided": "active proctype P() provided (#) { end: x = 1 }",
    "global": "byte g = #;",
    "local": "active proctype P() { byte l = #; assert(l < 2) }",
    "started": "proctype P() { byte l = #; assert(l < 2) } init { run P() }",
    "field": "typedef U { byte g = # }; active proctype P() { U u; assert(u.g < 2) }",
    "claim's local": "never { byte l = #; do :: l < 2 od }",
    "trace field": "trace { end: do :: c?eval(#) od }",
}
MODEL = """mtype = { red, green };
typedef T { byte f };
byte x, a[2];
chan c = [2] of { byte }, r = [0] of { byte }, two = [1] of { byte, byte }, records = [1] of { T };
chan many[2] = [1] of { byte };
inline set(p) { p = 1 }
inline pick(p) { select (p : 0 .. 1) }
inline take(p) { c?p }
proctype Later() { skip }
proctype Given(byte n) { skip }
active proctype Other() { byte v; c!1; two!1,1; there: c!0; end0: c?v; end1: if :: r!1 :: r?v :: timeout fi }
#
"""
KNOWN = [("_pid", "select ($ : 0 .. 1)", "proctype"), ("_last", "pick($)", "never"), ("_pid", "c?eval($)", "trace"),
         ("_priority", "r?eval($)", "trace"), ("timeout", "c?eval($)", "trace"),
         ("timeout", "c?[eval($)]", "trace field"), ("_priority", "a[$]", "trace field")]


def combinations():
    yield from itertools.product(NAMES, STORES + MESSAGES + STATEMENTS + EXPRESSIONS, BODIES)
    yield from itertools.product(NAMES, EXPRESSIONS, VALUES)


def model_of(name, position, context):
    declarations = "chan STDIN;\n" if name == "STDIN" else ""
    return declarations + MODEL.replace("#", {**BODIES, **VALUES}[context].replace("#", position.replace("$", name)))


def check(cairn, folder, compiler, reductions="none"):
    """The exit status, what must not depend on the compiler, and the messages."""
    command = [cairn, "check", "m.pml", "--compiler", compiler, "--reduce", reductions, "--max-states", "3000",
               "--warn", "no-spin", "--force", "--json", "-"] + ["--keep-going"] * (reductions == "none")
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, timeout=120)
    try:
        report = json.loads(done.stdout)
    except ValueError:
        report = {}
    result = [report.get(key) for key in ("verdict", "error", "events", "deadlocks", "unchecked")]
    return done.returncode, result, done.stderr


def is_broken(status, said):
    return status not in (0, 1, 2, 3) or any(words in said for words in ("internal", "fault in Cairn", "audit"))


def judge(cairn, folder, compiler, case):
    """Whether the model was accepted, and what is wrong, or None."""
    name, position, _ = case
    with open(os.path.join(folder, "m.pml"), "w", encoding="utf-8") as f:
        f.write(model_of(*case))
    status, result, said = check(cairn, folder, compiler)
    if is_broken(status, said):
        return False, f"status {status}: {said[:300]}"
    if status == 2:
        return False, None if "m.pml:" in said and "error:" in said else f"no error with a position: {said[-300:]}"
    if position in STORES and name not in ASSIGNABLE:
        return True, "it is not refused"
    other = check(cairn, folder, "none")
    if other[:2] != (status, result):
        return True, f"compiled: {status} {result}; interpreted: {other}"
    reduced, _, said = check(cairn, folder, compiler, "auto")
    if is_broken(reduced, said) or (status != 3 and reduced != status):
        return True, f"status {status}, but {reduced} with reductions: {said[:300]}"
    return True, None


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", default="build/cairn")
    parser.add_argument("--count", type=int)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--compiler", default="tcc")
    parser.add_argument("words", nargs="*")
    options = parser.parse_args()
    cases = [case for case in combinations() if all(word in " | ".join(case) for word in options.words)]
    if options.count is not None and options.count < len(cases):
        cases = KNOWN + random.Random(options.seed).sample(cases, options.count)
    n_accepted = n_failed = 0
    with tempfile.TemporaryDirectory() as folder:
        for case in cases:
            is_accepted, wrong = judge(os.path.abspath(options.cairn), folder, options.compiler, case)
            n_accepted += is_accepted
            if wrong is not None:
                n_failed += 1
                print("FAILED", " | ".join(case), "|", " ".join(wrong.split()), flush=True)
    print(f"{len(cases)} models, {n_accepted} compared, {n_failed} failed")
    return n_failed > 0 or (not options.words and n_accepted < len(cases) // 10)


if __name__ == "__main__":
    sys.exit(main())
