"""The experiments of the chapter on search optimisation in Spin."""
from .report import Plot, Section, listed, show
from .runs import Bench, Model, Result, figures, own

EXACT = ("full", "collapse", "automaton:bytes", "automaton:collapse", "tree", "comback")
HASH_FACTOR = 5.98795  # bits of the table per state, in the chapter's bitstate search
THOUSANDTH = 1.376  # bits per state: 0.1% of a state of Figure 9.9
WIDTHS = (16, 20, 24, 32, 48, 64)


def election(n: int) -> Model:
    return own(f"{n} stations", "election.pml", f"-D N={n} --order dfs")


def merging(section: Section, bench: Bench) -> None:
    """Spin counts the arrival at the initial state as a transition."""
    for way, options, theirs in ("without", "", [8, 12]), ("with", "--reduce merge", [4, 8]):
        got = bench.run(own("merging", "merging.pml"), options)
        section.same(f"The states and transitions of the example, rewritten as a lift *, {way} statement merging",
                     theirs, [got.stored, got.events + 1])
    got = bench.run(own("merging", "merging.pml", "-D GLOBAL"), "--reduce merge")
    section.compare("Spin does not merge statements on a global variable. Cairn does, if no other process uses it.",
                    "8; 12", listed([got.stored, got.events + 1]), got.stored == 8)


def growth(section: Section, bench: Bench) -> None:
    sizes = range(2, bench.pick(7, 9, 11))
    got = bench.grid(map(election, sizes), {"none": "--store tree", "por": "--reduce por"})
    plain, reduced = ([got[election(n), way].stored for n in sizes] for way in ("none", "por"))
    section.claim("Figure 9.3: the states of leader election grow exponentially, but only linearly with partial order "
                  "reduction.", "723,053 and 133 states for 7 processes",
                  f"{plain[-1]:,} and {reduced[-1]:,} for {election(sizes[-1]).name}",
                  all(b > 3 * a for a, b in zip(plain, plain[1:]))
                  and len({b - a for a, b in zip(reduced, reduced[1:])}) == 1)
    section.details.append(Plot("Figure 9.3: partial order reduction", "stations", "states", {
        "without": list(zip(sizes, plain)), "with": list(zip(sizes, reduced))}, "y"))


def bitstate(bits: float) -> str:
    return f"bitstate:2,{round(bits / 8)}"


def stores(section: Section, bench: Bench, model: Model, whole: Result) -> None:
    ways = {**{name: name for name in EXACT}, "compact": "compact:32", "bitstate": bitstate(HASH_FACTOR * whole.stored)}
    got = bench.map(lambda name: bench.run(model, f"--store {ways[name]}", is_timed=True), ways)
    paper = {row["store"]: row for row in figures("stores")}
    ours = {name: 100 * r.store_bytes / got["full"].store_bytes for name, r in got.items()}
    theirs = {name: 100 * float(row["megabytes"]) / float(paper["full"]["megabytes"]) for name, row in paper.items()}
    section.claim("Lossless compression changes no count.", "723,053 states in each run",
                  f"{listed({got[name].stored for name in EXACT})} on {model.name}",
                  all((got[name].stored, got[name].events) == (whole.stored, whole.events) for name in EXACT))
    for name, others, text in (
            ("collapse", ["full"], "Collapse compression saves memory."),
            ("automaton:bytes", ["full"], "The minimal automaton saves memory."),
            ("automaton:collapse", ["collapse", "automaton:bytes"], "Together they save more than either."),
            ("compact", ["full"], "Hash compaction saves memory.")):
        section.claim(text, f"{theirs[name]:.1f}% of full storage", f"{ours[name]:.1f}% on {model.name}",
                      all(ours[name] < ours[other] for other in others))
    section.compare("On the chapter's model, the automaton alone also beats collapse compression. That depends much "
                    "on the model.", f"{theirs['automaton:bytes']:.1f}% against {theirs['collapse']:.1f}%",
                    f"{ours['automaton:bytes']:.1f}% against {ours['collapse']:.1f}% on {model.name}",
                    ours["automaton:bytes"] < ours["collapse"])
    for name, text, least in (("compact", "Hash compaction with four bytes finds", 99.9),
                              ("bitstate", "Bitstate hashing, with two bits of six per state, finds", 90)):
        found = 100 * got[name].stored / whole.stored
        section.claim(f"{text} at least {least}% of the states.",
                      f"{100 * int(paper[name]['states']) / int(paper['full']['states']):.3f}% found", f"{found:.3f}%",
                      found >= least)
    slower = {name: round(100 * float(row["seconds"]) / float(paper["full"]["seconds"])) for name, row in paper.items()}
    section.table(f"The stores on {model.name}", "In percent of full storage; the chapter's are in parentheses.",
                  "store|states|bytes per state|memory|time",
                  [[ways[name], r.stored, r.store_bytes / r.stored, f"{ours[name]:.1f} ({show(theirs.get(name, '-'))})",
                    f"{100 * r.seconds / got['full'].seconds:.0f} ({slower.get(name, '-')})"]
                   for name, r in got.items()])


def coverage(section: Section, bench: Bench, model: Model, whole: Result) -> None:
    """A store that outgrows the memory covers the share of the states that fits. Compaction takes its best width."""
    bits = [0.25, 0.5, THOUSANDTH, *(2 ** i for i in range(1, 12))]
    filters = bench.map(lambda b: bench.run(model, "--store " + bitstate(b * whole.stored)), bits[:-4])
    compact = bench.map(lambda width: bench.run(model, f"--store compact:{width}"), WIDTHS)

    def covered(result: Result, b: float) -> float:
        return 100 * result.stored / whole.stored * min(1, b * whole.stored / 8 / result.store_bytes)

    double = {b: 100 * r.stored / whole.stored for b, r in filters.items()}
    hashed, exhaustive = ({b: max(covered(r, b) for r in runs) for b in bits} for runs in (compact.values(), [whole]))
    section.claim("Figure 9.9: with 1.4 bits per state, bitstate hashing still covers half of the states.", "50%",
                  f"{double[THOUSANDTH]:.0f}%", double[THOUSANDTH] >= 50)
    best = [b for b in double if hashed[b] > double[b]]
    enough = round(8 * whole.store_bytes / whole.stored)
    section.claim("Figure 9.9: as memory grows, bitstate hashing is best, then hash compaction, and then full storage.",
                  "compaction from 20 bits per state, full storage from 1,256",
                  f"from {listed(best[:1])} and from {enough:,}", len(best) > 0 and 8 < best[0] < enough)
    title = f"Figure 9.9: coverage on {model.name}. A store that outgrows the memory counts with the share that fits."
    section.details.append(Plot(title, "memory, bits per state", "% of the states", {
        "bitstate, k = 2": list(double.items()), "hash compaction": list(hashed.items()),
        "full storage": list(exhaustive.items())}, "x"))


def repeat(bench: Bench) -> Section:
    section = Section("Spin's search optimisations", "Holzmann: The Spin Model Checker (2003), chapter 9.")
    merging(section, bench)
    growth(section, bench)
    model = election(bench.pick(6, 8, 9))
    whole = bench.run(model, "--store full", is_timed=True)
    stores(section, bench, model, whole)
    coverage(section, bench, model, whole)
    return section
