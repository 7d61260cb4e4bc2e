#!/usr/bin/env python3
"""The command line, end to end: --unfair in verdicts, trails and checkpoints.

    unfair_option.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import sys
from pathlib import Path

from harness import main

WEAK = ["--fairness", "weak"]
# The send is invisible and the receive is stable, so only the exemption keeps it out of a reduced set.
HELPED = """chan c = [1] of { bit }; bit done;
active proctype Idle() { bit t; do :: t = !t od }
active proctype Waiter() { c?_; done = 1 }
active proctype Helper() { c!1 }
ltl served { <> done }
"""
NOISY = """bit done; byte noise;
active proctype Worker() { noise < 4; done = 1 }
active [3] proctype Noise() { byte n; do :: atomic { n = (n + 1) % 4; noise = n } od }
ltl served { <> done }
"""
COPIES = "byte done;\n" + "".join(
    f"process P{i} {{ state a, b; init a; trans a -> b {{ effect done = done + 1; }}; }}\n" for i in range(2)
) + "process Idle { state a; init a; trans a -> a { }; }\nsystem async;\n"


def intruder(t):
    return t.file("m.pml", (Path(t.source) / "models/intruder.pml").read_text())


def check_the_verdict_and_the_trail_name_the_exemption(t):
    assert t.check(intruder(t), *WEAK)["unfair"] == []
    answer = t.check("m.pml", *WEAK, "--unfair", "intruder", status=1)
    assert answer["unfair"] == ["intruder"] and answer["cycle"]["excluded_by"] is None
    assert [p["process"] for p in answer["cycle"]["idle"] if p.get("unfair")] == ["intruder[2]"]
    shown = t.run("trail", "m.pml", answer["trail"]).stdout
    assert shown.splitlines()[0].endswith(", under weak fairness except for intruder"), shown
    assert "intruder[2] never moves, although it could in every state; --unfair permits that" in shown
    trail = t.folder / answer["trail"]
    trail.write_text(trail.read_text().replace("option unfair=intruder\n", ""))
    t.error("trail", "m.pml", answer["trail"], says="fairness")


def check_a_proof_names_the_exemptions(t):
    t.file("m.pml", NOISY + "init { skip }\n")
    said = t.run("check", "m.pml", *WEAK, "--unfair", "Noise", "--unfair", "init", "--claim", "served", "-q").stdout
    assert said.startswith("verified") and "under weak fairness except for Noise, :init:" in said, said


def check_reduced_sets_have_no_exempt_step(t):
    t.file("m.pml", HELPED)
    words = ["m.pml", "--claim", "served", *WEAK, "--reduce", "por", "--no-audit"]
    t.check(*words)
    t.check(*words, "--unfair", "Helper", status=1)
    t.check(*words, "--unfair", "Helper", "--check", "por", status=1)


def check_exempt_processes_are_renamed_only_with_each_other(t):
    words = [t.file("m.pml", NOISY), "--claim", "served", *WEAK, "--unfair", "Noise"]
    whole, renamed = t.check(*words, "--plan", "none"), t.check(*words, "--reduce", "symmetry")
    assert renamed["symmetry"]["classes"] and 2 * renamed["states"]["stored"] < whole["states"]["stored"]
    words = [t.file("m.dve", COPIES), "--ltl", "<> done == 2", *WEAK, "--reduce", "symmetry", "--no-audit"]
    assert not t.check(*words, "--unfair", "P1", status=1)["symmetry"]["classes"]
    assert t.check(*words, "--unfair", "Idle")["symmetry"]["classes"]


def check_exempt_processes_need_no_goal(t):
    t.file("m.pml", "bit done; active [70] proctype Many() { end: false }\n"
           "active proctype One() { done = 1 }\nltl served { <> done }\n")
    t.error("check", "m.pml", *WEAK, says="at most 63 processes")
    t.check("m.pml", *WEAK, "--unfair", "Many")


def check_a_checkpoint_keeps_the_exemption(t):
    words = [t.file("m.pml", NOISY), "--claim", "served", *WEAK, "--plan", "none", "--checkpoint", "saved,0.000001"]
    t.run("check", *words, "--unfair", "Noise", "--max-visits", "20", status=3)
    for repeated in [], ["--unfair", "Noise"]:
        assert t.check("m.pml", "--resume", "saved", *repeated)["unfair"] == ["Noise"]
    t.error("check", "m.pml", "--resume", "saved", "--unfair", "Worker", says="--unfair differs")


def check_mistakes_are_refused(t):
    t.error("check", intruder(t), "--unfair", "intruder", says="--unfair has no effect without --fairness")
    for name in "spy", "intruder[2]", "sender,intruder", "arrives":
        t.error("check", "m.pml", *WEAK, "--unfair", name, says="takes one of sender, receiver, intruder")


if __name__ == "__main__":
    sys.exit(main(globals()))
