"""Turns the files in bench/results into the tables of the READMEs and the manual.

In a page, the lines between `<!-- figures:NAME -->` and `<!-- end -->` are the text that TABLES[NAME] returns.
"""
import re
import sys
from collections.abc import Callable, Iterable, Sequence
from pathlib import Path
from statistics import geometric_mean, median

import hard
import proofs
import public
import scaling
from least_memory import METHODS, MODELS

HEAD = "# make figures ONLY="  # begins a file of results, before its benchmark, its date and its conditions
BLOCK = re.compile(r"^(<!-- figures:([\w-]+) -->\n).*?^(<!-- end -->)$", re.MULTILINE | re.DOTALL)
PAGE = "docs/background/measurements.md"
LEAST_PARALLEL_STATES = 1_000_000  # a smaller search mostly measures the start of its threads
LONG_SEARCH_MS = 50

Row = dict[str, str]


class Results:
    """The files in a folder."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.heads_read: dict[str, None] = {}  # the first lines of the files that rows() has read, in order

    def head_of(self, name: str) -> str:
        return (self.folder / f"{name}.tsv").read_text(encoding="utf-8").partition("\n")[0]

    def rows(self, name: str, **wanted: str) -> list[Row]:
        self.heads_read[self.head_of(name).removeprefix(HEAD)] = None
        return [row for row in public.rows_of(self.folder / f"{name}.tsv") if wanted.items() <= row.items()]

    def separate_rows(self, name: str) -> list[Row]:
        """The rows of a file that `make figures` does not renew."""
        return public.rows_of(self.folder / f"{name}.tsv")


def column(rows: Iterable[Row], name: str) -> list[float]:
    return [float(row[name]) for row in rows]


def ratios(rows: Iterable[Row], numerator: str, denominator: str) -> list[float]:
    return [float(row[numerator]) / float(row[denominator]) for row in rows]


def short(number: float) -> str:
    """Two significant digits, or the whole number if it has more."""
    return f"{number:,.0f}" if number >= 9.95 else f"{number:#.2g}"


def span(numbers: Sequence[float]) -> str:
    return f"{short(min(numbers))} to {short(max(numbers))}"


def table(head: Sequence[str], rows: Iterable[Sequence[object]]) -> str:
    """The first column is text, and the others are figures."""
    rule = ["---"] + ["---:"] * (len(head) - 1)
    return "\n".join("| " + " | ".join(map(str, cells)) + " |" for cells in [head, rule, *rows])


def origin(head: str) -> str:
    date, commit, *others = head.split("; ")
    return f"at {commit}, on {date}: {'; '.join(others)}"


def conditions(results: Results) -> str:
    heads = (results.head_of(file.stem) for file in sorted(results.folder.glob("*.tsv")))
    machines = dict.fromkeys(head.split("; ", 2)[2] for head in heads if head.startswith(HEAD))
    return f"`make figures` ran on {' and on '.join(machines)}."


def time_to_verdict(results: Results) -> str:
    rows = results.rows("time-to-verdict")
    return table([f"Median of {len(rows)} models", "Cairn, ms", "Spin, ms", "Speed-up"], [
        [name, *(short(1000 * median(column(rows, f"{tool}_{clock}_s"))) for tool in ("cairn", "spin")),
         short(median(ratios(rows, f"spin_{clock}_s", f"cairn_{clock}_s")))]
        for name, clock in (("wall clock", "wall"), ("CPU", "cpu"))])


def plan(results: Results) -> str:
    def line(name: str, rows: list[Row]) -> list[object]:
        speed_ups = ratios(rows, "spin_s", "plan_s")
        loss = max(float(row["plan_s"]) - float(row["best_manual_s"]) for row in rows)
        return [f"{len(rows)} {name}", short(geometric_mean(speed_ups)), span(speed_ups),
                span(column(rows, "spin_s")), f"{max(loss, 0):.2f}"]

    return table(["Cases", "Speed-up", "Range", "Spin, s", "Most lost to a manual choice, s"],
                 [line("proofs", results.rows("plan", verdict="verified")),
                  line("violations", results.rows("plan", verdict="violated"))])


def hard_results(results: Results) -> dict[hard.Check, hard.Results]:
    measured: dict[hard.Check, hard.Results] = {}
    for row in results.rows("hard"):
        measured.setdefault(hard.Check(row["model"], row["options"]), {})[row["tool"]] = hard.Result(
            row["verdict"], float(row["seconds"]), int(row["megabytes"]), int(row["states"]), row["engine"],
            int(row["properties"]), int(row["undecided"]))
    return measured


def hard_checks(results: Results, is_refused: bool) -> list[hard.Results]:
    """Those whose model Spin refuses, or the others."""
    return [check for check in hard_results(results).values() if (check["pan"].verdict == "refused") == is_refused]


def decided(checks: list[hard.Results], tool: str) -> int:
    return sum(check[tool].is_decided() for check in checks)


def hard_summary(results: Results) -> str:
    read, refused = hard_checks(results, False), hard_checks(results, True)
    return table(["Checks", "Cairn decides", "Spin decides"],
                 [[f"{len(read)} that both read", decided(read, "two"), decided(read, "pan")],
                  [f"{len(refused)} that Spin refuses", decided(refused, "two"), ""]])


def search_speed(results: Results) -> str:
    def microseconds(search: str) -> list[float]:
        return [1e6 * seconds for seconds in ratios(results.rows("speed-promela", search=search), "seconds", "events")]

    def line(name: str, search: str) -> list[object]:
        speed_ups = [theirs / own for theirs, own in zip(microseconds("spin"), microseconds(search))]
        compared = ["", ""] if search == "spin" else [short(geometric_mean(speed_ups)), span(speed_ups)]
        return [name, span(microseconds(search)), *compared,
                span(column(results.rows("speed-promela", search=search), "bytes_per_state"))]

    return table([f"{len(microseconds('spin'))} models", "µs per event", "Speed-up", "Range", "Bytes per state"],
                 [line("`pan`", "spin"), line("Cairn, `bfs`", "bfs"), line("Cairn, `dfs`", "dfs")])


def event_rate(results: Results) -> str:
    rows = results.rows("event-rate", mode="plan")
    rates, worst = column(rows, "ratio"), min(rows, key=lambda row: float(row["ratio"]))
    return table(["Checks", "Cairn's rate over `pan`'s", "Checks below 1", "Worst"],
                 [[len(rows), short(geometric_mean(rates)), sum(rate < 1 for rate in rates),
                   f"{worst['ratio']} ({Path(worst['check'].split()[0]).name})"]])


def threads(results: Results) -> str:
    def line(name: str, rows: list[Row]) -> list[object]:
        speed_ups = column((row for row in rows if int(row["states"]) >= LEAST_PARALLEL_STATES), "ratio")
        figures = [short(median(speed_ups)), span(speed_ups)] if speed_ups else ["", ""]
        return [name, len(speed_ups), *figures]

    groups = {f"2 threads over 1, `{method}`": results.rows("threads-speed", method=method)
              for method in ("--store full", "--store tree", "--reduce auto")}
    groups["2 ranks over 1 thread"] = results.rows("threads-ranks")
    groups["2 threads over Spin on 2 cores"] = results.rows("threads-spin")
    return table(["Speed-up of the search", "Models", "Median", "Range"],
                 [line(name, rows) for name, rows in groups.items()])


def ranks(results: Results) -> str:
    rows, [cost] = results.rows("ranks"), results.rows("ranks-message")
    shares = [float(row["ranks"]) / (float(row["threads"]) + float(row["launcher"])) for row in rows]
    events = int(float(f"{float(cost['message_us']) / float(cost['event_us']):.2g}"))
    return table(["Two ranks on one host", ""], [
        [f"time of {len(rows)} checks, over that of two threads plus the launcher's",
         f"{short(geometric_mean(shares))} ({span(shares)})"],
        ["the launcher's time, s", span(column(rows, "launcher"))],
        ["a message over TCP, µs", short(float(cost["message_us"]))],
        ["the same, in events of an unreduced search", f"{events:,}"]])


def more_cores(results: Results) -> str:
    real: dict[hard.Check, scaling.Run] = {}
    estimates: dict[int, dict[hard.Check, scaling.Run]] = {}
    for row in results.rows("scaling"):
        runs = real if row["planned"] == row["real"] else estimates.setdefault(int(row["planned"]), {})
        runs[hard.Check(row["model"], row["options"])] = scaling.Run(
            row["verdict"], float(row["seconds"]), float(row["path"]), float(row["cpu"]))
    return scaling.table_of(real, estimates)


def deep_errors(results: Results) -> str:
    names = {"bitstate": "`-DBITSTATE`", "random": "with `-DP_RAND -DT_RAND`", "swarm": "`-swarm` and `-biterate`"}
    return table(["Command lines", "Searches", "Spin", "Cairn"], [
        [name, *(sum(int(row[key]) for row in results.rows("deep-errors", kind=kind))
                 for key in ("searches", "spin", "cairn"))]
        for kind, name in names.items()])


def fences(results: Results) -> str:
    rows = results.rows("fences")
    return table(["Model", "Fences", "Seconds"],
                 [[Path(rows[0]["model"]).name, rows[0]["fences"], short(median(column(rows, "seconds")))]])


def nets(results: Results) -> str:
    questions = {row["technique"]: int(row["questions"]) for row in results.rows("contest")}
    left_open = questions.pop("CANNOT_COMPUTE", 0)
    return table(["Technique", "Questions"], [*([f"`{name}`", n] for name, n in questions.items()),
                                              ["all answered", sum(questions.values())], ["left open", left_open]])


def full_memory_ways(results: Results, way: str) -> dict[str, dict[str, Row]]:
    """The rows of each model that was searched in this way, by their ways."""
    return {row["model"]: {other["way"]: other for other in results.rows("full-memory", model=row["model"])}
            for row in results.rows("full-memory", way=way)}


def full_memory(results: Results) -> str:
    def figures_of(ways: dict[str, Row]) -> list[float]:
        if any(row["complete"] != "1" or row["states"] != ways["tree"]["states"] for row in ways.values()):
            sys.exit(f"error: in full-memory.tsv, a search of {ways['tree']['model']} is incomplete or differs")
        seconds, alone = {way: float(row["seconds"]) for way, row in ways.items()}, ways["sorted"]
        return [seconds["sorted"] / seconds["tree"], seconds["sorted"] / seconds["threads"],
                *(int(alone[part]) / int(alone["states"]) for part in ("store", "parents")),
                seconds["small"] / seconds["tree"], int(ways["small"]["peak_resident"]) / 2**20]

    models = full_memory_ways(results, "tree")
    means = map(geometric_mean, zip(*map(figures_of, models.values())))
    return table(["Model", "States", "`tree`, s", "`sorted`, relative time", "Speed-up on two threads",
                  "Bytes per state", "and for its parent", "`--memory 16M`, relative time", "MiB resident"],
                 [*([name, f"{int(ways['tree']['states']):,}", short(float(ways["tree"]["seconds"])),
                     *map(short, figures_of(ways))] for name, ways in models.items()),
                  ["mean", "", "", *map(short, means)]])


def full_memory_spin(results: Results) -> str:
    def cell(row: Row) -> str:
        extent = "all" if row["complete"] == "1" else "stops at"
        disk = f", with {int(row['disk']) / 2**20:.0f} MiB on disk" if row["disk"] else ""
        return f"{extent} {int(row['states']):,} in {short(float(row['seconds']))} s{disk}"

    return table(["States in 16 MiB", "Cairn", "Spin, `-DCOLLAPSE`", "Spin, `-DMA`"],
                 [[name, *(cell(ways[way]) for way in ("small", "collapse", "ma"))]
                  for name, ways in full_memory_ways(results, "ma").items()])


def disk_cycles(results: Results) -> str:
    return table(["Check", "Million states", "Memory, MiB", "Disk, MiB", "Seconds", "Seconds in 2 GiB"],
                 [[row["check"], short(int(row["states"]) / 1e6), row["mib"], f"{int(row['disk']) / 2**20:.0f}",
                   short(float(row["seconds"])), short(float(row["ample_seconds"]))]
                  for row in results.rows("disk-cycles")])


def proofs_of(subject: str, results: Results) -> str:
    def line(check: str) -> list[object]:
        rows = results.rows(subject, check=check)
        plain = rows[0]
        if not plain["seconds"]:
            sys.exit(f"error: in {subject}.tsv, the plain command has not proved '{check}'")
        return [check, plain["engine"], f"{int(plain['states']):,}",
                *(short(float(row["seconds"])) if row["seconds"] else "undecided" for row in rows)]

    return table(["Model", "Engine", "States", "Seconds", *(f"With `{method}`" for method in proofs.METHODS[subject])],
                 map(line, proofs.CHECKS[subject]))


def least_memory(results: Results) -> str:
    def cell(row: Row) -> str:
        if row["end"] != "finished":
            return "too slow" if row["end"] == "time" else f"over {row['mib']}"
        choice = "†" * METHODS[row["method"]].index(row["options"])
        return f"**{row['mib']}**{choice} / {int(row['disk']) / 2**20:.0f} / {short(float(row['cpu_seconds']))}"

    return table(["Method", *MODELS],
                 [["million states", *(short(model.states / 1e6) for model in MODELS.values())],
                  *([name, *(cell(*results.rows("least-memory", method=name, model=model)) for model in MODELS)]
                    for name in METHODS)])


def least_memory_options(_: Results) -> str:
    return "\n".join(f"- {name}: " + "; ".join(f"`{options}`{'†' * i}" for i, options in enumerate(choices))
                     for name, choices in METHODS.items())


def reductions(results: Results) -> str:
    def line(language: str, option: str) -> list[object]:
        rows, key = results.separate_rows(f"reductions-{language.lower()}"), re.sub(r"\W", "_", option)
        long = [row for row in rows if float(row["search_ms"]) >= LONG_SEARCH_MS]
        # The files round times to hundredths, so 0.00 stands for anything up to 0.005.
        times = ([max(time, 0.005) for time in column(part, f"{key}_time")] for part in (rows, long))
        return [f"{len(rows)} {language}", f"`{option}`",
                *(f"{geometric_mean(shares):.2f}" for shares in (ratios(rows, f"{key}_states", "states"), *times))]

    pan = geometric_mean(ratios(results.separate_rows("reductions-promela"), "pan_states", "states"))
    return table(["Models", "`--reduce`", "States", "Time", "Time of long searches"],
                 [line(language, option) for language in ("Promela", "BEEM")
                  for option in ("por", "por:always", "merge,dead", "auto")]
                 ) + f"\n\nSpin's default reductions keep {pan:.2f} of the states of the Promela models."


def pseudo_root(results: Results) -> str:
    rows = results.separate_rows("pseudo-root-beem")
    keys = {"pseudo-root": "pseudo_root_pct", "in-degree": "in_degree_pct"}
    return table([f"Mean of {len(rows)} models", "Peak stored states", "Relative CPU time"], [
        [f"`--forget {name}`", f"{geometric_mean(column(rows, key)):.0f}%",
         short(geometric_mean(column(rows, "cpu_ratio"))) if name == "pseudo-root" else ""]
        for name, key in keys.items()])


def reports(results: Results) -> str:
    keys = ["model", "tool", "steps", "lines", "failure", "cause"]
    entries = table([key.capitalize() for key in keys],
                    [[row[key] for key in keys] for row in results.separate_rows("reports")])
    return f"{entries}\n\n`make bench-reports` measured this {origin(results.head_of('reports').partition(': ')[2])}."


def headlines(results: Results) -> str:
    small, proofs = results.rows("time-to-verdict"), results.rows("plan", verdict="verified")
    read, refused = hard_checks(results, False), hard_checks(results, True)
    ways = max(full_memory_ways(results, "ma").values(), key=lambda model: int(model["small"]["states"]))
    spins = max(int(ways[way]["states"]) for way in ("collapse", "ma"))
    return table(["", "Cairn", "Spin"], [
        [f"[States of one large model]({PAGE}#compared-with-spins-compression) searched in 16 MiB of memory",
         f"{'all ' * (ways['small']['complete'] == '1')}{int(ways['small']['states']):,}, "
         f"with {int(ways['small']['disk']) / 2**20:.0f} MiB on disk", f"{spins:,}"],
        [f"[{len(small)} small models]({PAGE}#time-to-a-verdict), median time",
         *(f"{short(1000 * median(column(small, key)))} ms" for key in ("cairn_wall_s", "spin_wall_s"))],
        [f"[{len(proofs)} proofs on medium models]({PAGE}#the-automatic-plan), relative time on one core",
         1, short(geometric_mean(ratios(proofs, "spin_s", "plan_s")))],
        [f"[{len(read) + len(refused)} checks of hard real models]({PAGE}#hard-models), decided within 60 s",
         decided(read, "two") + decided(refused, "two"), f"{decided(read, 'pan')}; it cannot read {len(refused)}"]])


TABLES: dict[str, Callable[[Results], str]] = {
    "conditions": conditions, "headlines": headlines, "time-to-verdict": time_to_verdict, "plan": plan,
    "hard-summary": hard_summary, "hard": lambda results: hard.table_of(hard_results(results)),
    "search-speed": search_speed, "event-rate": event_rate, "threads": threads, "ranks": ranks,
    "more-cores": more_cores, "deep-errors": deep_errors, "fences": fences, "nets": nets,
    "full-memory": full_memory, "full-memory-spin": full_memory_spin, "least-memory": least_memory,
    "least-memory-options": least_memory_options, "reductions": reductions, "pseudo-root": pseudo_root,
    "reports": reports, "disk-cycles": disk_cycles,
    "refinement": lambda results: proofs_of("refinement", results),
    "symmetry": lambda results: proofs_of("symmetry", results)}


def with_caption(name: str, results: Results) -> str:
    """A table, and the commits and benchmarks of `make figures` that it rests on."""
    results.heads_read.clear()
    text = TABLES[name](results)
    if name == "headlines":  # each row links to a table that has them
        return text
    by_commit: dict[str, list[str]] = {}
    for head in results.heads_read:
        by_commit.setdefault(head.split("; ")[1], []).append(head.partition(":")[0])
    captions = [f"`make figures ONLY={','.join(names)}` at {commit}" for commit, names in by_commit.items()]
    return f"{text}\n\nMeasured by {'; '.join(captions)}." if captions else text


def fill(page: str, results: Results) -> str:
    """The text of a page, with each of its tables made anew."""
    return BLOCK.sub(lambda block: f"{block[1]}\n{with_caption(block[2], results)}\n\n{block[3]}", page)
