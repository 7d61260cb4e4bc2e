// Shows which variables made a search large.
import { type Ended, type ProfileRow, reportOf } from "./commands";
import { button, element } from "./dom";
import type { Editor } from "./editor";
import { showPanel } from "./panels";

const TRENDS = { steady: "", spreading: "new ones keep appearing", exhausted: "fills its type", growing: "still growing" };
const grouped = (n: number) => n.toLocaleString("en");

function valuesOf({ kind, values, estimated, low, high, names }: ProfileRow): string {
  const range = names ? `in {${names.join(", ")}}` : `from ${grouped(low)} to ${grouped(high)}`;
  const unit = 10 ** Math.max(String(values).length - 2, 0); // an estimate keeps two digits, as in the report
  const what = { variable: `values ${range}`, array: `contents, with elements ${range}`, channel: "contents", process: "control locations" };
  return `${estimated ? `about ${grouped(values - values % unit)}` : grouped(values)} ${what[kind]}`;
}

/** Nothing if the site lacks that page of the manual. */
function linkTo(place: string | null): (HTMLElement | string)[] {
  const [, guide = "", section] = /(\w+)\.md#(.*)/.exec(place ?? "") ?? [];
  return guide in GUIDES ? [" ", button("How?", () => showPanel(guide, section), "link")] : [];
}

/** Nothing if the check has no profile. */
export function profileOf(check: Ended, editor: Editor): HTMLElement[] {
  const profile = reportOf(check)?.profile;
  if (!profile?.rows.length) return [];
  const advice = profile.advice.map(({ text, see }, i) => element("p", {}, `${i === 0 ? "Advice: " : "… "}${text}.`, ...linkTo(see)));
  const rows = profile.rows.map(row => element("tr", {},
    element("th", { scope: "row" }, element("code", {}, row.name)), element("td", {}, editor.link(row)),
    element("td", {}, valuesOf(row)),
    element("td", { className: "warning" }, TRENDS[row.trend] + (row.follows ? `; follows ${row.follows}` : ""))));
  return [element("section", { id: "profile" }, element("h2", {}, "What makes the search large"), element("table", {}, ...rows),
    element("p", { className: "note" }, `Counted in ${grouped(profile.samples)} states.`), ...advice)];
}
