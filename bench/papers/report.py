"""What was found for each paper, as text and as a page. gnuplot draws the plots of the page."""
import html
import re
import shutil
import subprocess
import textwrap
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

Cell = str | int | float
Points = Sequence[tuple[float, float]]
VERDICTS = {True: "holds", False: "FAILS", None: "not judged"}
LEGEND = ("Every figure of Cairn comes from this run. A model marked * is not the paper's, so only its proportions "
          "compare. Times depend on the machine, and are shown but not judged. A result that differs comes from "
          "another model or baseline than the paper's; its line says which.")
STYLE = """
body { font: 16px/1.45 system-ui, sans-serif; max-width: 62em; margin: 2em auto; padding: 0 1em; color: #1b1b1b }
h2 { margin-top: 2.2em; border-bottom: 1px solid #bbb } h3 { font-size: 1em; margin: 1.6em 0 .3em }
table { border-collapse: collapse; display: block; overflow-x: auto; font-variant-numeric: tabular-nums }
th, td { padding: .25em .6em; border-bottom: 1px solid #ddd; text-align: right; vertical-align: top }
:is(th, td):first-child, .claims :is(th, td) { text-align: left } .claims td:first-child { width: 42% }
.holds { color: #14622a } .FAILS { color: #b00020; font-weight: bold } .note { color: #555; margin: .3em 0 }
.differs { color: #8a5200 } svg { max-width: 100%; height: auto }
"""


class Claim(NamedTuple):
    text: str
    theirs: str
    ours: str
    verdict: str


class Table(NamedTuple):
    title: str
    note: str
    rows: list[list[str]]  # the first is the head


class Plot(NamedTuple):
    title: str
    x: str
    y: str
    lines: dict[str, Points]
    logarithmic: str = ""  # the axes that are: x, y or xy


def show(cell: Cell) -> str:
    return cell if isinstance(cell, str) else f"{cell:,}" if isinstance(cell, int) else f"{cell:,.1f}"


def listed(values: Iterable[Cell]) -> str:
    return "; ".join(map(show, values))


def span(values: Iterable[int | float]) -> str:
    low, *_, high = sorted([*values] * 2)
    return show(low) if show(low) == show(high) else f"{show(low)} to {show(high)}"


@dataclass
class Section:
    title: str
    source: str
    claims: list[Claim] = field(default_factory=list)
    details: list[Table | Plot] = field(default_factory=list)

    def claim(self, text: str, theirs: Cell, ours: Cell, holds: bool | None) -> None:
        self.claims.append(Claim(text, show(theirs), show(ours), VERDICTS[holds]))

    def compare(self, text: str, theirs: Cell, ours: Cell, agrees: bool) -> None:
        """A result that another model or baseline cannot refute. The text says why."""
        self.claims.append(Claim(text, show(theirs), show(ours), "holds" if agrees else "differs"))

    def same(self, text: str, theirs: Sequence[int], ours: Sequence[int]) -> None:
        """A claim that exact counts agree."""
        self.claim(text, listed(theirs), listed(ours), len(ours) > 0 and list(theirs) == list(ours))

    def table(self, title: str, note: str, head: str, rows: Iterable[Iterable[Cell]]) -> None:
        """| separates the columns of the head."""
        self.details.append(Table(title, note, [head.split("|"), *([show(cell) for cell in row] for row in rows)]))


def summary(sections: list[Section]) -> str:
    n = Counter(claim.verdict for section in sections for claim in section.claims)
    return f"{n['holds']} claims hold, {n['FAILS']} fail, {n['differs']} differ, {n['not judged']} are not judged"


def claim_text(claim: Claim) -> str:
    parts = {claim.verdict: claim.text, "  paper": claim.theirs, "  Cairn": claim.ours}
    return "\n".join(textwrap.fill(text, 100, initial_indent=f"{label:12}", subsequent_indent=" " * 12,
                                   break_on_hyphens=False)
                     for label, text in parts.items())


def table_text(table: Table) -> str:
    widths = [max(map(len, column)) for column in zip(*table.rows)]
    lines = ["  ".join([row[0].ljust(widths[0]), *map(str.rjust, row[1:], widths[1:])]) for row in table.rows]
    return "\n".join([table.title, *textwrap.wrap(table.note, 100), "", *lines])


def as_text(sections: list[Section]) -> str:
    parts = [textwrap.fill(LEGEND, 100)]
    for section in sections:
        parts += [f"== {section.title}\n{textwrap.fill(section.source, 100)}", *map(claim_text, section.claims),
                  *(table_text(table) for table in section.details if isinstance(table, Table))]
    return "\n\n".join([*parts, summary(sections)]) + "\n"


def can_plot() -> bool:
    return shutil.which("gnuplot") is not None


def plot_html(plot: Plot) -> str:
    if not can_plot():
        return "<p class=note>Install gnuplot to see this plot.</p>"
    script = ["set terminal svg size 800,360 font 'sans-serif,13' noenhanced name 'plot" + re.sub(r"\W", "", plot.title)
              + "'", f'set xlabel "{plot.x}"', f'set ylabel "{plot.y}"', "set key outside right top Left reverse",
              "set grid", *(f"set logscale {axis}" for axis in plot.logarithmic),
              "plot " + ", ".join(f"'-' with linespoints linewidth 2 title \"{name}\"" for name in plot.lines),
              *("".join(f"{x} {y}\n" for x, y in points) + "e" for points in plot.lines.values())]
    svg = subprocess.check_output(["gnuplot"], input="\n".join(script) + "\n", encoding="utf-8")
    return svg[svg.index("<svg"):]


def row_html(cells: Iterable[str], tag: str = "td") -> str:
    return "<tr>" + "".join(f"<{tag}>{html.escape(cell)}</{tag}>" for cell in cells)


def as_html(sections: list[Section]) -> str:
    parts = ["<!DOCTYPE html><html lang=en><meta charset=utf-8><meta name=viewport content='width=device-width'>",
             f"<title>Cairn and its papers</title><style>{STYLE}</style><h1>Cairn and its papers</h1>",
             f"<p><b>{summary(sections)}.</b> {LEGEND}</p><ul>",
             *(f"<li><a href=#paper{i}>{html.escape(s.title)}</a>: {summary([s])}" for i, s in enumerate(sections)),
             "</ul>"]
    for i, section in enumerate(sections):
        parts += [f"<h2 id=paper{i}>{html.escape(section.title)}</h2><p>{html.escape(section.source)}</p>",
                  "<table class=claims>" + row_html(["Claim", "Paper", "Cairn", "Result"], "th"),
                  *(f"{row_html(c[:3])}<td class='{c.verdict}'>{c.verdict}" for c in section.claims),
                  "</table>"]
        for detail in section.details:
            parts += [f"<h3>{html.escape(detail.title)}</h3>"] + (
                [plot_html(detail)] if isinstance(detail, Plot) else
                [f"<p class=note>{html.escape(detail.note)}</p><table>", row_html(detail.rows[0], "th"),
                 *map(row_html, detail.rows[1:]), "</table>"])
    return "\n".join(parts) + "\n"
