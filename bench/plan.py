#!/usr/bin/env python3
"""Whole commands: the automatic plan on one core, compared with `spin -run -O2` and with Cairn's manual choices.

    bench/plan.py [--cairn PROGRAM] [--seconds N] [--only-plan] [--tsv FILE] [MODEL...]

Every command starts with an empty compiler cache and is timed by the wall clock, once. Spin gets a depth limit that
is large enough. The manual choices are --plan none, --reduce auto and --order dfs; each is
stopped once it cannot be the fastest. A verdict that differs between the tools fails the benchmark.
"""
import argparse
import statistics
import sys
from pathlib import Path
from typing import NamedTuple

import public
from commands import on_cores, spin_status, timed

MANUAL = (["--reduce", "auto"], ["--order", "dfs"], ["--plan", "none"])
# What is asked: the options of Cairn and of Spin.
SAFETY = (["--claim", "none"], ["-DNOCLAIM", "-DSAFETY"])
NO_ENDS = (["--claim", "none", "--no-deadlock"], ["-DNOCLAIM", "-DSAFETY", "-E"])


class Case(NamedTuple):
    file: str
    name: str
    asked: tuple[list[str], list[str]]
    depth: int = 2000000


def ltl(file: str, claim: str, fair: bool = False) -> Case:
    cairn, spin = (["--fairness", "weak"], ["-f", "-DNFAIR=5"]) if fair else ([], [])
    return Case(file, claim + (", fair" if fair else ""), (["--claim", claim, *cairn], ["-a", "-ltl", claim, *spin]))


CASES = [
    *(Case(file, "safety", SAFETY) for file in (
        "beem/iprotocol.3.pm", "beem/iprotocol.4.pm", "beem/szymanski.3.pm", "beem/peterson.4.pm", "beem/at.4.pm",
        "beem/frogs.3.pm", "case-studies/Tests/peterson4", "case-studies/brp/brp.prm",
        "case-studies/i-protocol/code/spin/i2", "case-studies/phils/philo.pml",
        "case-studies/sumo/bench-01-average.sumo", "field/distributed-algos/ricarts.pml", "field/learning/elevator.pml",
        "field/noc-request-response/request_response_virtual_networks.pml", "field/perfbook/qrcu.spin",
        "spin-book/leader-n7.pml", "spin/LTL/pftp.pml", "spin/sort.pml")),
    *(Case(file, "assertions", NO_ENDS) for file in ("beem/brp.3.pm", "beem/firewire_link.7.pm")),
    ltl("spin/LTL/leader.pml", "p1"), ltl("spin/LTL/leader.pml", "p1", fair=True),
    ltl("spin/LTL/pftp.pml", "p3"), ltl("spin/LTL/pftp.pml", "p2", fair=True),
    ltl("field/learning/elevator.pml", "no_hunger_w1"), ltl("field/learning/elevator.pml", "no_hunger_w1", fair=True),
]


def measure(args: argparse.Namespace, case: Case) -> tuple[str, float, float, float]:
    """The verdict, and the seconds of the plan, of Spin and of the best manual choice."""
    model = Path(public.promela(case.file)).resolve()
    check = [*on_cores(1), str(Path(args.cairn).resolve()), "check", "--threads", "1", *case.asked[0]]
    plan, status, output = timed(check, model, args.seconds)
    if status not in (0, 1):
        sys.exit(f"{case.file}, {case.name}: no verdict\n{output}")
    verdict = "verified" if status == 0 else "violated"
    if args.only_plan:
        return verdict, plan, plan, plan
    run_spin = [*on_cores(1), "spin", "-run", "-O2", f"-m{case.depth}", *case.asked[1]]
    spin, ended, output = timed(run_spin, model, args.seconds)
    if ended is not None and spin_status(output) != status:
        sys.exit(f"{case.file}, {case.name}: Cairn's status is {status}, but Spin says\n{output}")
    best = args.seconds
    for options in MANUAL:
        seconds, ended, _ = timed(check + options, model, best)
        best = seconds if ended == status else best
    return verdict, plan, spin, best


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--cairn", default="build/cairn")
    parser.add_argument("--seconds", type=float, default=120, help="limit of one command")
    parser.add_argument("--only-plan", action="store_true", help="run neither Spin nor the manual choices")
    parser.add_argument("--tsv", type=Path)
    parser.add_argument("models", nargs="*")
    args = parser.parse_args()
    public.require("models/promela")
    public.require_spin()
    lines, rows = ["model\tproperty\tverdict\tplan_s\tspin_s\tbest_manual_s\tspeedup"], []
    print(lines[0])
    for case in CASES:
        if any(name in case.file for name in args.models or [""]):
            verdict, plan, spin, best = measure(args, case)
            rows.append((plan, spin, best))
            lines.append(f"{case.file}\t{case.name}\t{verdict}\t"
                         f"{plan:.3f}\t{spin:.3f}\t{best:.3f}\t{spin / plan:.1f}")
            print(lines[-1], flush=True)
    if not rows:
        sys.exit("no model has such a name")
    if args.tsv is not None:
        args.tsv.write_text("\n".join(lines) + "\n")
    print(f"{statistics.geometric_mean(spin / plan for plan, spin, _ in rows):.1f} times as fast as Spin; "
          f"slower on {sum(plan > spin for plan, spin, _ in rows)} of {len(rows)}; "
          f"{sum(plan > 1.5 * best + 0.3 for plan, _, best in rows)} above 1.5 times the best manual choice plus 0.3 s")


if __name__ == "__main__":
    main()
