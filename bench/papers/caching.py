"""The experiments of the paper on state caching: on models of our own, and at the full size its Tables 2 and 3."""
from collections.abc import Callable
from statistics import fmean

from .caches import OPTIONS, ORDERS, SAMPLE, STEP, VISITS, Cache, Caches, sweep
from .report import Plot, Section, listed
from .runs import Bench, Model, Result, figures, own, published

CHAINS = {"no": False, "yes": True}
TRIES = ((60_000, 20), (200_000, 8), (10 ** 9, 4))  # with up to so many states, so many runs of each size
RECOUNTED = {"pgm_protocol.3": 200_453}  # the states of the model as BEEM publishes it
PARTITIONS = 4
ALTERNATION = "On average, alternation needs a smaller cache than depth-first search."

Cells = dict[tuple[str, str, str], Cache]  # by the model's name, chains and order


def models(bench: Bench) -> list[Model]:
    if bench.size == "smallest":
        return [own("election", "election.pml", "-D N=5"),
                own("stop and wait", "stop-and-wait.pml", "-D PACKETS=4 -D CAPACITY=3")]
    return [own("election", "election.pml", "-D N=6"),
            own("stop and wait", "stop-and-wait.pml", "-D PACKETS=10 -D CAPACITY=4"),
            own("telephone", "telephone.pml", "-D PHONES=5"), own("edge router", "edge-router.pml", "-D CAPACITY=1"),
            bench.generate("philosophers *", "automata.py", "forks", 5),
            bench.generate("schedulers *", "automata.py", "schedulers", 9)]


def mean(cells: Cells, chains: str, order: str) -> tuple[float, float]:
    column = [cell for key, cell in cells.items() if key[1:] == (chains, order)]
    return fmean(cell.size for cell in column), fmean(cell.visits for cell in column)


def table(section: Section, title: str, cells: Cells, paper: Cells) -> None:
    """With the paper's cells, if it has any."""
    def both(ours: tuple[float, float], theirs: tuple[float, float] | None) -> str:
        return "{:.3g}/{:.0f}".format(*ours) + (" ({:.3g}/{:.0f})".format(*theirs) if theirs else "")

    section.table(title, "The smallest cache and its visits, in percent of the states, with edge-lean search."
                  + " The paper's figures are in parentheses." * bool(paper), "model|chains|" + "|".join(ORDERS),
                  [*([*row, *(both(cells[(*row, order)], paper.get((*row, order))) for order in ORDERS)]
                     for row in dict.fromkeys(key[:2] for key in cells)),
                   *(["mean", chains, *(both(mean(cells, chains, order), mean(paper, chains, order) if paper else None)
                                        for order in ORDERS)] for chains in CHAINS)])


def orders(section: Section, bench: Bench) -> None:
    successes: dict[str, list[float]] = {"bfs": [], "dfs": []}  # in percent, for each model

    def search(model: Model) -> Cells:
        caches = Caches(bench, model, bench.pick(1, 3))
        cells: Cells = {}
        for order in ORDERS:
            first = cells[model.name, "no", "dfs"].size if cells else 25
            for chains in CHAINS:
                cells[model.name, chains, order] = caches.smallest(order, CHAINS[chains], first, "alt:1,8")
                first = cells[model.name, chains, order].size
                if chains == "no" and order in successes:
                    successes[order].append(100 * caches.successes(order, first) / len(SAMPLE))
        return cells

    cells = {key: cell for found in bench.map(search, models(bench)).values() for key, cell in found.items()}
    ours = {(chains, order): mean(cells, chains, order) for chains in CHAINS for order in ORDERS}
    paper = {(row["chains"], row["order"]): (float(row["cache"]), float(row["visits"])) for row in figures("caching")
             if row["model"] == "mean"}
    section.claim("State caching ends in every order (" + ", ".join(ORDERS) + "), and on average with less than half "
                  "of the states.", listed(paper["no", order][0] for order in ORDERS) + "% on 135 models",
                  listed(ours["no", order][0] for order in ORDERS) + "% on ours *",
                  all(size < 50 for size, _ in ours.values()))
    for text, figure, less, more in (
            ("Depth-first search needs a smaller cache than breadth-first search.", 0, ("no", "dfs"), ("no", "bfs")),
            ("Breadth-first search visits fewer states than depth-first search.", 1, ("no", "bfs"), ("no", "dfs")),
            ("Bounded-width search needs a smaller cache than breadth-first search.", 0, ("no", "bbfs"), ("no", "bfs")),
            ("So does the alternation of both orders.", 0, ("no", "alt"), ("no", "bfs")),
            ("Chain reduction shrinks the breadth-first cache.", 0, ("yes", "bfs"), ("no", "bfs"))):
        a, b = ours[less][figure], ours[more][figure]
        section.claim(text, f"{paper[less][figure]:.3g}% against {paper[more][figure]:.3g}%",
                      f"{a:.3g}% against {b:.3g}% *", a < b)
    a, b = fmean(successes["bfs"]), fmean(successes["dfs"])
    section.claim("With the smallest cache, more strategies succeed breadth-first than depth-first.", "66% against 25%",
                  f"{a:.0f}% against {b:.0f}% of {len(SAMPLE)} strategies *", a > b)
    a, b = ours["no", "alt"][0], ours["no", "dfs"][0]
    section.compare(f"{ALTERNATION} The difference is less than a step of {STEP}%, too little for a few models to "
                    "show; the full size judges it on Table 2.",
                    f"{paper['no', 'alt'][0]}% against {paper['no', 'dfs'][0]}%", f"{a:.3g}% against {b:.3g}% *", a < b)
    table(section, "The orders, on models of our own", cells, {})


def revisits(section: Section, bench: Bench) -> None:
    model = models(bench)[1]
    states = bench.run(model, OPTIONS).stored
    sizes = range(100, 0, -bench.pick(25, STEP))
    got = bench.grid([model], {(order[0], size): f"{OPTIONS} --order {order[0]} --reduce edge-lean --forget cache,size="
                               f"{states * size // 100} --max-visits {VISITS * states}"
                               for order in ORDERS.values() for size in sizes})
    visits = {order[0]: [(size, r.visited / states) for size in sizes if (r := got[model, (order[0], size)]).is_exact]
              for order in ORDERS.values()}
    section.details.append(Plot(f"Revisits with the default strategy, on {model.name}", "cache, % of the states",
                                "visits per state", {**visits}))


def distributed(section: Section, bench: Bench) -> None:
    def smallest(key: tuple[Model, str]) -> tuple[int, Result]:
        states = bench.run(key[0], OPTIONS).stored
        runs = ((size, bench.run(key[0], f"{OPTIONS} --threads {PARTITIONS} --max-visits {VISITS * states} "
                                 f"--forget cache,size={states * size // 100},remote={key[1]}"))
                for size in range(STEP, 1000, STEP))
        return next(run for run in runs if run[1].is_exact)

    tried = models(bench)[:2]
    got = bench.map(smallest, [(model, remote) for model in tried for remote in ("unref", "pin")])
    for remote, text in ("unref", "release remote parents by messages"), ("pin", "keep every state that they receive"):
        section.claim(f"A distributed search ends without storing all states, if its {PARTITIONS} partitions {text}.",
                      "proposed, not measured", listed(f"{got[m, remote][0]}% of {m.name}" for m in tried),
                      all(got[m, remote][0] < 100 for m in tried))


def sweep_line(section: Section, bench: Bench, title: str, paper: dict[Model, dict[str, str]]) -> list[float]:
    """Returns the mean peak without and with caching. Models of our own have no row of the paper."""
    def search(model: Model) -> list[float]:
        states = bench.run(model, OPTIONS).stored
        level, *runs = sweep(bench, model, states, range(6 if paper[model] else bench.pick(1, 3)))
        return [states, level, *(100 * n / states for r in runs for n in (r.peak, r.visited))]

    got = bench.map(search, paper)
    columns = "states level peak visits cached_peak cached_visits".split()
    section.table(title, "The best level of progress for each model. Peaks and visits are in percent of the states.",
                  "model|states|level|peak|visits|peak with caching|visits",
                  [[model.name, *(listed([n]) + (f" ({row[c]})" if row else "") for n, c in zip(got[model], columns))]
                   for model, row in paper.items()])
    if known := {model: row for model, row in paper.items() if row}:
        section.same("Table 3: the states of its models, with pgm_protocol.3 as BEEM publishes it",
                     [RECOUNTED.get(model.name, int(row["states"])) for model, row in known.items()],
                     [int(got[model][0]) for model in known])
    return [fmean(row[i] for row in got.values()) for i in (2, 4)]


def own_sweep_line(section: Section, bench: Bench) -> None:
    alone, cached = sweep_line(section, bench, "The sweep-line, on models of our own", {m: {} for m in models(bench)})
    section.claim("State caching lowers the peak of the sweep-line.", "2.0 to 2.9 times on average",
                  f"from {alone:.1f}% to {cached:.1f}% on average *", cached < alone < 100)


def table_2(section: Section, bench: Bench) -> None:
    rows = {(r["model"], r["chains"], r["order"]): r for r in figures("caching") if r["model"] != "mean"}
    paper = {key: Cache(int(row["cache"]), int(row["visits"])) for key, row in rows.items()}
    states = {row["model"]: int(row["states"]) for row in rows.values()}

    def search(name: str) -> tuple[int, Cells]:
        tries = next(tries for most, tries in TRIES if states[name] <= most)
        caches = Caches(bench, published(name, f"dve/{name}.dve"), tries)
        return caches.states, {key: caches.smallest(key[2], CHAINS[key[1]], paper[key].size,
                                                    f"{key[2]}:{row['parameter']}")
                               for key, row in rows.items() if key[0] == name}

    got = bench.map(search, sorted(states, key=states.__getitem__, reverse=True))
    cells = {key: got[key[0]][1][key] for key in paper}
    equal = sum(got[name][0] == n for name, n in states.items())
    section.claim("Table 2: the models have the paper's numbers of states.", f"{len(states)} models",
                  f"{equal} agree", equal == len(states))
    for chains in CHAINS:
        theirs, ours = ([mean(of, chains, order)[0] for order in ORDERS] for of in (paper, cells))
        worse = sum(cells[key].size > paper[key].size for key in paper if key[1] == chains)
        section.claim(f"Table 2, {'with' if CHAINS[chains] else 'without'} chain reduction: in each order, the mean "
                      "cache is at most the paper's.", listed(theirs) + "%",
                      f"{listed(ours)}%, with {worse} of {len(paper) // 2} cells larger",
                      all(a <= b for a, b in zip(ours, theirs)))
    theirs, ours = ([mean(of, "no", order)[0] for order in ("alt", "dfs")] for of in (paper, cells))
    section.claim("Table 2: " + ALTERNATION, listed(theirs) + "%", listed(ours) + "%", ours[0] < ours[1])
    table(section, "Table 2", cells, paper)


def table_3(section: Section, bench: Bench) -> None:
    paper = {published(row["model"], f"dve/{row['model']}.dve"): row for row in figures("sweep-line")}
    ours = sweep_line(section, bench, "Table 3, with the paper's figures in parentheses", paper)[1]
    theirs = fmean(float(row["cached_peak"]) for row in paper.values())
    section.claim("Table 3: the mean peak of the sweep-line with caching is at most the paper's.", f"{theirs:.1f}%",
                  f"{ours:.1f}%", ours <= theirs)


def section_of(bench: Bench, parts: list[Callable[[Section, Bench], None]]) -> Section:
    section = Section("State caching", "Evangelista and Kristensen: Search-Order Independent State Caching (2010).")
    for part in parts:
        part(section, bench)
    return section


def repeat(bench: Bench) -> Section:
    return section_of(bench, [orders, revisits, own_sweep_line, distributed, *bench.if_full(table_2, table_3)])
