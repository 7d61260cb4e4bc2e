#!/usr/bin/env python3
"""The racers of the symbolic engine on several cores: whichever wins, the answers are those of one core."""

import json
import signal
import sys

from harness import large, main
from readiness import HANG_SECONDS, Progress, wait_until
from symbolic import SCRAMBLED, SETS, UNREDUCED, counts, dials, says_how_far_it_got, verdicts

FORMULAS = """ltl low { [] (d0 < 9) }
ltl often { [] <> (d1 < 9) }
ltl turns { [] <> (d0 == 0) }
ltl stays { <> [] (d2 == 1) }
ltl waits { [] ((d3 == 1) -> <> (d3 < 4)) }
ltl apart { [] (d0 + d1 < 8) }
"""
# No random walk opens the lock, so Late has no levels until a racer gets there.
HIDDEN = """byte opened, n;
proctype Late() { byte i; end: do :: i < 3 -> i++; n++ od }
active proctype Lock() {
  do :: opened < 40 -> opened++ :: opened < 40 -> opened = 0 :: opened == 40 -> break od; run Late()
}
"""
# Only a coarse run gets through the values of t.
WIDE = """int t; byte b;
active proctype P() { do :: t = (t + 1) % 2000000000; assert(t >= 0) od }
active proctype Q() { do :: b = (b + 1) % 3 od }
ltl natural { [] (t >= 0) }
ltl low { [] (b < 3) }
"""


def use(t, cores, words=""):
    t.environment.update(CAIRN_CPUS=str(cores), CAIRN_SYMBOLIC=words)


def check_each_order_can_win(t):
    """The size of the diagram tells the orders apart."""
    t.file("m.pml", dials(4) + HIDDEN)
    expected, sizes = counts(t.check("m.pml", "--engine", "explicit", "--plan", "none")), set()
    for order in range(5):
        answers = []
        for cores in 1, 8:
            use(t, cores, f"crowd,winner={order}")
            answers.append(t.check("m.pml", *UNREDUCED, "--threads", "auto"))
        assert [counts(answer) for answer in answers] == [expected] * 2, (order, answers)
        assert answers[0]["sets"]["nodes"] == answers[1]["sets"]["nodes"], (order, answers)
        sizes.add(answers[0]["sets"]["nodes"])
    assert len(sizes) > 1, sizes


def check_a_new_variable_restarts_all_racers(t):
    t.file("m.pml", dials(3) + HIDDEN)
    expected = counts(t.check("m.pml", "--engine", "explicit", "--plan", "none"))
    for cores, words in (3, "crowd"), (8, "crowd,juggle"), (8, "crowd,reorder"):
        use(t, cores, words)
        assert counts(t.check("m.pml", *UNREDUCED, "--threads", "auto")) == expected, (cores, words)


def check_helpers_share_the_late_questions(t):
    t.file("m.pml", dials(5) + FORMULAS)
    expected = verdicts(t.check("m.pml", "--engine", "explicit", "--force", status=1))
    for cores, words in (2, "crowd"), (8, "crowd"), (8, "crowd,juggle,collect"):
        use(t, cores, words)
        answer = t.check("m.pml", *SETS, "--force", status=1)
        assert verdicts(answer) == expected and all(claim["events"] == 0 for claim in answer["claims"]), answer
        for trail in filter(None, (claim["trail"] for claim in answer["claims"])):
            assert t.run("trail", "m.pml", trail).stdout.startswith("violated: ")


def check_a_coarse_run_wins_beside_the_others(t):
    t.file("m.pml", WIDE)
    for cores, words in (2, "crowd,ranges,winner=coarse"), (8, "crowd,juggle,ranges"):
        use(t, cores, words)
        answer = t.check("m.pml", *SETS)
        assert verdicts(answer) == ["verified"] * 3 and answer["abstraction"]["counters"], answer


@large
def check_all_racers_give_up_on_a_wide_counter(t):
    t.file("m.pml", "int t;\nactive proctype P() { do :: t = (t + 1) % 70000; assert(t != -1) od }\n" + dials(1))
    use(t, 8, "crowd")
    assert "values" in t.check("m.pml", *UNREDUCED, "--threads", "auto", status=3)["limit"]
    use(t, 8, "crowd,first")
    t.environment["CAIRN_SCALE"] = "1000"
    assert t.check("m.pml", "--no-abstraction")["engine"] == "explicit"


def check_a_limit_stops_all_racers(t):
    use(t, 8, "crowd")
    out, answer = t.timed(0.3, t.file("m.pml", SCRAMBLED), *UNREDUCED, "--threads", "auto")
    says_how_far_it_got(out, answer)
    assert "time limit" in answer["limit"], out


@large
def check_an_interrupt_stops_all_racers(t):
    use(t, 8)
    t.file("m.pml", SCRAMBLED)
    with Progress() as progress:
        process = t.start("check", "m.pml", *UNREDUCED, "--threads", "auto", "--memory", "2G", "--json", "a.json",
                          text=True, stderr=progress.theirs)
        wait_until(process, lambda: progress.exceeds(1, "states"))
        process.send_signal(signal.SIGINT)
        out = process.communicate(timeout=HANG_SECONDS)[0]
    assert process.returncode == 3, process.returncode
    says_how_far_it_got(out, json.loads((t.folder / "a.json").read_text()))


@large
def check_the_racers_share_a_small_budget(t):
    t.file("m.pml", SCRAMBLED)
    for words in "", "crowd":
        use(t, 8, words)
        answer = t.check("m.pml", *UNREDUCED, "--threads", "8", "--memory", t.room(30), status=3)
        assert "memory" in answer["limit"] and answer["states"]["stored"] > 1, answer
        assert answer["memory"]["peak_resident"] <= answer["memory"]["budget"], answer


if __name__ == "__main__":
    sys.exit(main(globals()))
