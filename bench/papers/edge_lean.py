"""Figure 1 of the paper on edge-lean search, its applications, and its Table 1."""
from pathlib import Path

from .report import Plot, Section, listed, span
from .runs import Bench, Model, figures, own, published

WAYS = {name: f"--order dfs --keep-going --reduce {reduction}" for name, reduction in
        {"plain": "none", "lean": "edge-lean", "tnf": "tnf:force", "sleep": "sleep:2"}.items()}
ACYCLIC = ("itemsets", "auctions", "vote", "bidding")
PUBLIC = {"petersonN": "case-studies/Tests/peterson3", "pftp": "spin/LTL/pftp.pml", "snoopy": "spin/snoopy.pml",
          "leader": "spin/LTL/leader.pml", "sort": "spin/sort.pml"}


def figure(section: Section, bench: Bench) -> None:
    model = Model("Figure 1", Path(__file__).with_name("figure1.c"))
    got = {way: bench.run(model, options) for way, options in WAYS.items()}
    section.same("Figure 1: the states that plain search, edge-lean search and sleep sets with removal find", [7, 7, 7],
                 [got[way].stored for way in ("plain", "lean", "sleep")])
    section.claim("Figure 1: trace normal forms miss a state, because there is a cycle.", "6 states",
                  f"{got['tnf'].stored} states, and the search calls itself {got['tnf'].guarantee}",
                  got["tnf"].stored == 6 and not got["tnf"].is_exact)


def applications(section: Section, bench: Bench) -> None:
    models = [own(name, name + ".dve") for name in (*ACYCLIC, "life")]
    got = bench.grid(models, {**WAYS, "bfs": "--order bfs --reduce edge-lean",
                              "sleep:1": "--order dfs --reduce sleep:1"})
    acyclic, events = models[:len(ACYCLIC)], {way: sum(got[m, way].events for m in models) for way in WAYS}
    section.claim("Edge-lean search finds every state of the five applications, depth-first and breadth-first, with "
                  "fewer events.", "no figures", f"{events['lean']:,} of {events['plain']:,} events",
                  all(got[m, way].stored == got[m, "plain"].stored for m in models for way in ("lean", "bfs"))
                  and events["lean"] < events["plain"])
    section.claim("Without cycles, trace normal forms find every state too, and fire no more events.", "Theorem 2",
                  f"{listed(got[m, 'tnf'].events for m in acyclic)} events",
                  all(got[m, "tnf"].is_exact and got[m, "tnf"].stored == got[m, "plain"].stored
                      and got[m, "tnf"].events <= got[m, "lean"].events for m in acyclic))
    section.claim("Trace normal forms fire the same events as sleep sets without removal.", "Lemma 5",
                  f"{listed(got[m, 'sleep:1'].events for m in acyclic)} events",
                  all(got[m, "sleep:1"].events == got[m, "tnf"].events for m in acyclic))
    section.table("The applications of section 6", "The paper describes them, but gives no instances.",
                  "model|states|events|edge-lean|trace normal forms",
                  [[m.name, got[m, "plain"].stored, *(got[m, way].events for way in ("plain", "lean", "tnf"))]
                   for m in models])


def stacks(section: Section, bench: Bench) -> None:
    models = {n: bench.generate(f"{n} philosophers *", "automata.py", "forks", n) for n in range(3, bench.pick(6, 8))}
    got = bench.grid(models.values(), {way: WAYS[way] for way in ("plain", "lean")})
    plain, lean = got[models[max(models)], "plain"], got[models[max(models)], "lean"]
    section.claim("With cycles, edge-lean search still finds every state, and its stack is shorter.",
                  "1,035 of 5,837 on petersonN", f"{lean.depth:,} of {plain.depth:,} on {models[max(models)].name}",
                  lean.stored == plain.stored and lean.depth < plain.depth)
    section.details.append(Plot("Events and depth", "philosophers", "edge-lean, % of the plain search", {
        "events": [(n, 100 * got[m, "lean"].events / got[m, "plain"].events) for n, m in models.items()],
        "depth": [(n, 100 * got[m, "lean"].depth / got[m, "plain"].depth) for n, m in models.items()]}))


def table_1(section: Section, bench: Bench) -> None:
    paper = {published(row["model"] + " *" * (row["model"] != "petersonN"), "promela/" + PUBLIC[row["model"]]): row
             for row in figures("edge-lean")}
    got = bench.grid(paper, {way: WAYS[way] for way in ("plain", "lean", "tnf")})
    ours = {(m, way): 100 * r.events / got[m, "plain"].events for (m, way), r in got.items()}
    theirs = {(m, way): 100 * int(row[way + "_events"]) / int(row["events"]) for m, row in paper.items()
              for way in ("lean", "tnf")}
    for way, name in ("lean", "Edge-lean search finds"), ("tnf", "Trace normal forms find"):
        section.claim(f"Table 1: {name} all states, with at most the paper's share of the events.",
                      span(theirs[m, way] for m in paper) + "%", span(ours[m, way] for m in paper) + "%",
                      all(got[m, way].stored == got[m, "plain"].stored and ours[m, way] <= theirs[m, way]
                          for m in paper))
    peterson, row = next(item for item in paper.items() if item[0].name == "petersonN")
    lean, tnf = (got[peterson, way].depth for way in ("lean", "tnf"))
    section.claim("Table 1: on petersonN, trace normal forms need a smaller stack than edge-lean search.",
                  f"{row['tnf_depth']} against {row['lean_depth']}", f"{tnf} against {lean}", tnf < lean)
    section.table("Table 1", "The paper's figures are in parentheses. They include Spin's statement merging and resets "
                  "of dead variables, and Cairn's do not. Its five other models are not public.",
                  "model|states|edge-lean, % of events|TNF, %|depth|edge-lean|TNF",
                  [[m.name, f"{got[m, 'plain'].stored} ({row['states']})",
                    *(f"{ours[m, way]:.1f} ({theirs[m, way]:.1f})" for way in ("lean", "tnf")),
                    *(f"{got[m, way].depth} ({row[column]})" for way, column in
                      (("plain", "depth"), ("lean", "lean_depth"), ("tnf", "tnf_depth")))] for m, row in paper.items()])


def repeat(bench: Bench) -> Section:
    section = Section("Edge-lean search", "Bošnački, Elkind, Genest and Peled: On Commutativity Based Edge Lean Search "
                      "(2007).")
    for part in [figure, applications, stacks, *bench.if_full(table_1)]:
        part(section, bench)
    return section
