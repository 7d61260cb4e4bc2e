"""Table 6.1 of the paper on ComBack, and what its text concludes."""
from itertools import product

from .report import Plot, Section, listed, span
from .runs import Bench, Model, Result, figures, own

CACHES = {"ComBack": 0, "ComBack 100": 100, "ComBack 1000": 1000}
OTHERS = {"Hash compaction": "compact:31", "Bit-state": "bitstate:15,12800K", "Standard": "full"}
ORDERS = ("dfs", "bfs")
WORDS = 5  # of 32 bits, for each state

Results = dict[tuple[Model, tuple[str, str]], Result]


def models(bench: Bench) -> dict[Model, str]:
    """Each with the name of the paper's model. The paper does not define SW, TS and ERDP in enough detail."""
    table = [(bench.generate("DB9", "nets.py", "database", 9), "DB9"),
             (own("SW30,6", "stop-and-wait.pml", "-D PACKETS=30 -D CAPACITY=6"), "SW7,4"),
             (bench.generate("DP22", "nets.py", "philosophers", 22), "DP22"),
             (bench.generate("DB10", "nets.py", "database", 10), "DB10"),
             (own("TS7", "telephone.pml", "-D PHONES=7"), "TS5"), (own("ERDP2,2", "edge-router.pml"), "ERDP6,2"),
             (own("ERDP2,3", "edge-router.pml", "-D CAPACITY=3"), "ERDP6,3")]
    return dict(table[:bench.pick(1, 6, 7)])


def store(method: str, has_anchors: bool) -> str:
    """The paper's algorithm fires events forward from the initial state, and keeps 31 bits of a hash."""
    return "--store " + (OTHERS[method] if method in OTHERS else
                         f"comback:forward+hash=31+cache={CACHES[method]}" + ("" if has_anchors else "+anchors=0"))


def coverage(section: Section, names: dict[Model, str], got: Results) -> None:
    paper = {(row["model"], row["method"]): row for row in figures("comback")}
    whole = {model: got[model, ("Standard", "bfs")] for model in names}
    exact = [model for model in names if model.name == names[model]]
    section.same("The states and arcs of " + ", ".join(model.name for model in exact),
                 [int(paper[model.name, "Standard"][count]) for model in exact for count in ("states", "arcs")],
                 [count for model in exact for count in (whole[model].stored, whole[model].events)])

    def missed(method: str) -> tuple[list[int], list[int]]:
        return ([int(paper[name, "ComBack"]["states"]) - int(paper[name, method]["states"]) for name in names.values()],
                [whole[model].stored - got[model, (method, order)].stored for model in names for order in ORDERS])

    complete = [(r.stored, r.events, r.is_exact) == (whole[model].stored, whole[model].events, True)
                for (model, (method, _)), r in got.items() if method in CACHES]
    section.claim("ComBack finds every state and arc, with any cache and in both orders.", "all runs",
                  f"{sum(complete)} of {len(complete)} runs", all(complete))
    theirs, ours = missed("Hash compaction")
    expected = sum(r.stored ** 2 / 2 ** 32 for r in whole.values())
    section.claim("Hash compaction with the same 31 bits misses states.", span(theirs) + " missed",
                  span(ours) + " missed", sum(ours) > 0 if expected > 5 else None)
    theirs, ours = missed("Bit-state")
    section.claim("Bitstate hashing with 15 bits in 12.5 MiB misses at most one state in a million.",
                  span(theirs) + " missed", span(ours) + " missed",
                  all(n <= whole[model].stored / 1e6 for n, (model, _) in zip(ours, product(names, ORDERS))))


def costs(section: Section, bench: Bench, names: dict[Model, str], got: Results) -> None:
    bytes_ = [r.store_bytes / r.stored for (_, way), r in got.items() if way == ("ComBack", "bfs")]
    section.claim("A state takes five words in the tables, however long it is.", f"{4 * WORDS} bytes in theory",
                  span(bytes_) + " bytes", max(bytes_) <= 4 * WORDS)
    shares = [100 * memory(got[model, ("ComBack", "bfs")]) / memory(got[model, ("Standard", "bfs")])
              for model in names if model.name.startswith("DB")]
    section.claim("With long states (DB), ComBack needs less memory than the standard search.", "less",
                  span(shares) + "% of a standard search that packs its states", max(shares) < 100)
    section.compare("It needs about a quarter. Cairn's standard search packs its states, so the shares do not compare.",
                    "25 to 28%", span(shares) + "%", max(shares) <= 28)
    times = [got[model, ("ComBack", "bfs")].seconds / got[model, ("Standard", "bfs")].seconds for model in names]
    section.claim("Breadth-first, reconstruction costs a small factor in time.", "0.5 to 7.6 times",
                  span(times) + " times", None)
    n = bench.pick(12, 15, 17)
    deep = bench.generate(f"DP{n} *", "nets.py", "philosophers", n)
    runs = bench.grid([deep], {method: store(method, False) + " --order dfs" for method in CACHES}).values()
    again = [r.refired / r.events for r in runs]
    section.claim("Depth-first paths are long, and then a cache of 100 or 1,000 states saves most of the work.",
                  "103; 30; 3.6 times the standard time on DP22", f"{listed(again)} events fired again per arc on "
                  f"{deep.name}", again[0] > again[1] > again[2] and again[2] < again[0] / 10)


def memory(result: Result) -> float:
    """Bytes per state, with the open states."""
    return (result.store_bytes + result.open_bytes) / result.stored


def repeat(bench: Bench) -> Section:
    section = Section("ComBack", "Westergaard, Kristensen, Brodal and Arge: The ComBack Method. Extending Hash "
                      "Compaction with Backtracking (2007).")
    names, methods = models(bench), [*CACHES, *OTHERS]
    got = bench.grid(names, {(method, order): f"{store(method, order == 'dfs')} --order {order}"
                             for method in methods for order in ORDERS}, is_timed=True)
    coverage(section, names, got)
    costs(section, bench, names, got)
    paper = {(row["model"], row["method"]): row for row in figures("comback")}

    def cells(model: Model, method: str, order: str) -> list[str]:
        ours, theirs = got[model, (method, order)], paper[names[model], method]
        time = 100 * ours.seconds / got[model, ("Standard", "dfs")].seconds
        return [f"{time:.0f} ({theirs[order + '_time']})", f"{memory(ours):.0f} ({theirs[order + '_bytes']})"]

    section.table("Table 6.1", "The paper's models and figures are in parentheses, with ? if doubtful. Time is in "
                  "percent of the standard depth-first search, and memory in bytes per state. Depth-first, Cairn "
                  "keeps anchors, which the paper lacks.",
                  "model|method|states|dfs time|dfs memory|bfs time|bfs memory",
                  [[model.name + f" ({name})" * (name != model.name), method,
                    f"{got[model, (method, 'dfs')].stored} ({paper[name, method]['states']})",
                    *cells(model, method, "dfs"), *cells(model, method, "bfs")]
                   for model, name in names.items() for method in methods])
    again = {model.name: [(size, got[model, (method, "bfs")].refired / got[model, (method, "bfs")].events)
                          for method, size in CACHES.items()] for model in names}
    section.details.append(Plot("What the cache saves, breadth-first", "states in the cache",
                                "events fired again per arc", {**again}))
    return section
