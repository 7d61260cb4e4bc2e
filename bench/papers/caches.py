"""Searches for the smallest cache with which state caching succeeds, by the rules of its paper.

A run fails at five visits per state. Of those that succeed, the one with the smallest cache counts, and then the one
with the fewest visits. The paper tried 60 strategies. Only the likeliest runs are tried here, so a result may miss a
better run, but is never better than a run that was made.
"""
import math
from typing import NamedTuple

from .runs import Bench, Model, Result

VISITS = 5  # per state
STEP = 5  # percent of the states
OPTIONS = "--store full --keep-going"
ORDERS = {"dfs": ["dfs"], "bfs": ["bfs"], "bbfs": ["bbfs:4", "bbfs:256", "bbfs:16"],
          "alt": [f"alt:{pair}" for pair in "8,1 1,8 8,4 4,4 1,1 8,8 4,1 4,8 1,4".split()]}
SHARES = (5, 8, 12, 16, 24, 32, 64)
BY_DEGREE = ["share/24+in-degree+random", "out-degree+near+random", "stratified/20+in-degree+random"]
BREADTH_FIRST = [*BY_DEGREE, "share/8+random", "in-degree+age", "share/8+age", "out-degree+near+age", "share/3+age",
                 "share/24+in-degree+age", "near+age"]
SAMPLE = ["random", "age", "near+random", "in-degree+random", "out-degree+random", "stratified/8+random",
          "stratified/20+in-degree+random", "share/8+random"]  # one strategy of each kind
SWEEP_STRATEGIES = ("share/16+random", "share/48+random")
SWEEP_STEPS = 20  # of what the sweep-line alone stores


class Way(NamedTuple):
    order: str
    actions: str  # which of two commuting events comes first
    strategy: str


class Cache(NamedTuple):
    """Both in percent of the states."""
    size: int
    visits: int


class Caches:
    """The searches of one model. With each size, `tries` runs are made."""

    def __init__(self, bench: Bench, model: Model, tries: int) -> None:
        self.bench, self.model, self.tries = bench, model, tries
        self.states = bench.run(model, OPTIONS).stored
        self.unlimited = {(order, actions): self.run(Way(order, actions, "random"), 100, False, self.states)
                          for order in ("dfs", "bfs") for actions in ("model", "reverse")}
        self.winner: dict[str, Way] = {}

    def run(self, way: Way, percent: int, chains: bool, visits: int) -> Result:
        return self.bench.run(self.model, f"{OPTIONS} --order {way.order} --action-order {way.actions} --forget cache:"
                              f"{way.strategy},size={self.states * percent // 100} --max-visits {visits} "
                              f"--reduce edge-lean{',chain' if chains else ''}")

    def ways(self, family: str, favourite: str, percent: int, chains: bool) -> list[Way]:
        """The likeliest first. The less room the search tree leaves in the cache, the larger the share must be."""
        kind = "bfs" if family == "bfs" else "dfs"
        costs = {actions: (r.tree if kind == "bfs" else r.events, r.tree)
                 for (order, actions), r in self.unlimited.items() if order == kind}
        ranked = []
        for i, actions in enumerate(sorted(costs, key=costs.__getitem__)[:len(set(costs.values()))]):
            room = percent - 100 * costs[actions][1] / self.states
            if room < 0 and family == kind and not chains:
                continue
            ideal = min(max(120 / max(room, 1), 4), 64)
            shares = [f"share/{n}+random" for n in sorted(SHARES, key=lambda n: abs(math.log(n / ideal)))]
            strategies = BREADTH_FIRST if kind == "bfs" else [*shares[:2], BY_DEGREE[0], *shares[2:], *BY_DEGREE[1:]]
            ranked += [(2.5 * i + 1.3 * j + 1.5 * k, Way(order, actions, strategy))
                       for j, order in enumerate(sorted(ORDERS[family], key=lambda order: order != favourite))
                       for k, strategy in enumerate(strategies)]
        last = [self.winner[family]] if family in self.winner else []
        return list(dict.fromkeys(last + [way for _, way in sorted(ranked)]))

    def smallest(self, family: str, chains: bool, first: int, favourite: str) -> Cache:
        """Goes down from the size `first` while a run succeeds, or else up until one does. `favourite` is the order
        of the family that is tried first."""
        def attempt(percent: int, goes_on: bool) -> int | None:
            fewest: int | None = None
            tries = max(self.tries, len(BREADTH_FIRST)) if family == "bfs" else self.tries
            for way in self.ways(family, favourite, percent, chains)[:tries]:
                got = self.run(way, percent, chains, VISITS * self.states if fewest is None else fewest - 1)
                if got.is_exact:
                    fewest, self.winner[family] = got.visited, way
                    if not goes_on:
                        break
            return fewest

        size = next(percent for percent in range(first, 100 + STEP, STEP) if attempt(percent, False))
        while STEP < size <= first and attempt(size - STEP, False):
            size -= STEP
        visits = attempt(size, True)
        assert visits is not None
        return Cache(size, round(100 * visits / self.states))

    def successes(self, order: str, percent: int) -> int:
        """How many strategies of the sample succeed, in the action order that has won."""
        ways = (self.winner[order]._replace(strategy=strategy) for strategy in SAMPLE)
        return sum(self.run(way, percent, False, VISITS * self.states).is_exact for way in ways)


def sweep(bench: Bench, model: Model, states: int, levels: range) -> tuple[int, Result, Result]:
    """The level of progress that stores least with caching, and its runs without and with. Sizes are bisected."""
    def run(level: int, cache: str) -> Result:
        return bench.run(model, f"{OPTIONS} --order dfs --reduce edge-lean --forget sweep-line{cache} "
                         f"--progress auto:{level} --max-visits {VISITS * states}")

    found: list[tuple[int, Result, Result]] = []
    for level in levels:
        best = alone = run(level, "")
        if not alone.is_exact or any((alone.peak, alone.events) == (r.peak, r.events) for _, r, _ in found):
            continue  # several levels may give the same measure
        fails, succeeds = SWEEP_STEPS * alone.persistent // alone.peak, SWEEP_STEPS
        while succeeds - fails > 1:
            middle = (fails + succeeds) // 2
            size = alone.peak * middle // SWEEP_STEPS
            runs = (run(level, f":{strategy},size={size}") for strategy in SWEEP_STRATEGIES)
            if got := next((r for r in runs if r.is_exact), None):
                best, succeeds = got, middle
            else:
                fails = middle
        found.append((level, alone, best))
    return min(found, key=lambda runs: runs[2].peak)
