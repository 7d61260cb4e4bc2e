"""Tables 1 and 2 of the paper on pseudo-root states, and its puzzle."""
from .report import Plot, Section, listed, span
from .runs import Bench, figures

# Each family has a size beyond the paper's that is timed, and a larger one for the full size.
FAMILIES = {"forks": ("philosophers", 8, 10), "schedulers": ("schedulers", 15, 19)}
FORGET = "--forget pseudo-root --store full"


def family(section: Section, bench: Bench, name: str, table: str) -> list[tuple[float, float]]:
    """Returns the share of the states that is stored at each size."""
    noun, timed, largest = FAMILIES[name]
    paper = {int(row["size"]): (int(row["states"]), int(row["peak"])) for row in figures("pseudo-root")
             if row["family"] == name}
    sizes = [*paper, timed, largest][:len(paper) + bench.pick(0, 1, 2)]
    models = {n: bench.generate(f"{n} {noun}", "automata.py", name, n) for n in sizes}
    ways = {"plain": "", "forget": FORGET}
    *smaller, last = (models[n] for n in sorted(sizes))
    got = bench.grid(smaller, ways) | bench.grid([last], ways, is_timed=True)
    plain, forget = ({n: got[model, way] for n, model in models.items()} for way in ("plain", "forget"))
    section.same(f"The states of {span(paper)} {noun}", [paper[n][0] for n in paper],
                 [plain[n].stored for n in paper])
    section.claim(f"The most states stored at a time, for these {noun}, are no more than in {table}.",
                  listed(paper[n][1] for n in paper), listed(forget[n].peak for n in paper),
                  all(forget[n].is_exact and 0 < forget[n].peak <= paper[n][1] for n in paper))
    section.claim(f"No state of the {noun} is visited twice.", "one visit per state",
                  f"{sum(r.visited for r in forget.values()):,} visits to {sum(r.stored for r in plain.values()):,}",
                  all(forget[n].visited == plain[n].stored and forget[n].events == plain[n].events for n in models))
    shares = {n: 100 * forget[n].peak / plain[n].stored for n in models}
    if name == "schedulers":
        section.claim("The saving grows with the number of schedulers.",
                      listed(100 * peak / states for states, peak in paper.values()) + "% stored",
                      listed(shares.values()) + "% stored", [*shares.values()] == sorted(shares.values(), reverse=True))
    section.claim(f"The search of the {noun} takes at most twice as long.", "2 times",
                  f"{forget[max(models)].seconds / plain[max(models)].seconds:.1f} times at size {max(models)}", None)
    section.table(table, "Breadth-first. The models are written so that events come in a favourable order.",
                  "model|states|peak|%|the paper's peak",
                  [[model.name, plain[n].stored, forget[n].peak, shares[n], paper[n][1] if n in paper else "-"]
                   for n, model in models.items()])
    return list(shares.items())


def puzzle(section: Section, bench: Bench) -> None:
    paper = next(row for row in figures("pseudo-root") if row["family"] == "puzzle")
    states, peak = int(paper["states"]), int(paper["peak"])
    got = bench.run(bench.generate("puzzle *", "nets.py", "puzzle", 0), f"{FORGET} --invariant 'big_1_3 == 0'")
    section.claim("Until the puzzle is solved, less than a sixteenth of the visited states is stored.",
                  f"{peak:,} of {states:,}", f"{got.peak:,} of {got.visited:,} on our net of the puzzle *",
                  got.verdict == "violated" and 0 < 16 * got.peak < got.visited)


def repeat(bench: Bench) -> Section:
    section = Section("Pseudo-root states", "Parashkevov and Yantchev: Space Efficient Reachability Analysis Through "
                      "Use of Pseudo-Root States (1997).")
    shares = {"philosophers": family(section, bench, "forks", "Table 1"),
              "schedulers": family(section, bench, "schedulers", "Table 2")}
    puzzle(section, bench)
    section.details.append(Plot("The share that is stored", "processes", "peak, % of the states", {**shares}))
    return section
