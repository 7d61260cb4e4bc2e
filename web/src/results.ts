// Shows the result of a check or a simulation. Runs are shown by Cairn's own page, in a frame that has no rights.
import { join } from "shlex";
import { diagnosticsOf, type Ended, pageOf, replay, type Report, reportOf, type Statement, type Verdict } from "./commands";
import { button, byId, copy, element } from "./dom";
import type { Editor } from "./editor";
import { download } from "./files";
import { STOPPED } from "./runner";

/** A page of this many characters has a few thousand steps. A much longer one can freeze the tab. */
const LARGE_PAGE = 1_500_000;
const MARKS = { verified: "✓", violated: "✗", inconclusive: "?", rejected: "!", simulated: "↝" };

function section(title: string, open: boolean, ...children: (Node | false)[]): HTMLElement {
  return element("details", { open }, element("summary", {}, title), ...children);
}

function commandLine({ words }: Ended): HTMLElement {
  const text = join(["cairn", ...words]);
  const copier = button("Copy", () => void copy(text).then(isDone => copier.textContent = isDone ? "Copied" : "Select it to copy"), "link");
  return element("p", { className: "command" }, "In a terminal: ", element("code", {}, text), " ", copier);
}

/** What a verdict does not say. */
function gapsOf({ verdict, not_covered, deadlocks }: Report): string[] {
  const partly = not_covered?.filter(what => what !== "deadlocks") ?? [], gaps = [];
  if (not_covered?.includes("deadlocks")) gaps.push("Deadlocks were not checked.");
  if (partly.length > 0) gaps.push(`Checked only in the states that the claim reaches: ${partly.join(", ")}.`);
  if (verdict === "verified" && deadlocks)
    gaps.push(`The model has ${deadlocks === 1 ? "a deadlock" : "deadlocks"}, which this check does not count as an error.`);
  return gaps;
}

export class Results {
  private readonly panel = byId("results", HTMLElement);
  private readonly report = byId("report", HTMLElement);
  private readonly run = byId("run", HTMLElement);
  private replaying = new AbortController();

  constructor(private readonly editor: Editor) {
    const enlarge = byId("enlarge", HTMLButtonElement);
    enlarge.onclick = () => this.enlarge(!document.body.classList.contains("enlarged"));
  }

  private enlarge(isOn: boolean): void {
    document.body.classList.toggle("enlarged", isOn);
    byId("enlarge", HTMLElement).textContent = isOn ? "Back to the model" : "Enlarge";
  }

  /** Without a result, the panel explains the page. */
  clear(isBusy = false): void {
    this.replaying.abort();
    this.enlarge(false);
    this.markStale(false);
    this.report.replaceChildren();
    this.showRun("");
    this.run.hidden = true;
    this.headline(undefined, "");
    byId("welcome", HTMLElement).hidden = isBusy;
  }

  markStale(isStale: boolean): void {
    this.panel.classList.toggle("stale", isStale);
  }

  private headline(kind: Verdict | "simulated" | undefined, text: string): void {
    const line = byId("verdict", HTMLElement);
    line.className = kind ?? "";
    line.replaceChildren(...kind ? [element("span", { ariaHidden: "true" }, MARKS[kind]), element("span", {}, text)] : []);
  }

  showRefusal(text: string): void {
    this.headline("rejected", text);
  }

  private showMessages(ended: Ended): void {
    this.report.append(element("ul", { className: "messages" }, ...this.editor.list(diagnosticsOf(ended))));
  }

  /** `progress` is the last progress line. */
  showCheck(ended: Ended, progress: string): void {
    const report = reportOf(ended), trails = [...ended.made.keys()].filter(name => name.endsWith(".trail"));
    if (ended.failure !== undefined) {
      const sofar = ended.failure === STOPPED && progress ? ` at ${progress}` : "";
      // A trail is written only once its run has been replayed.
      if (diagnosticsOf(ended).some(d => d.message.startsWith("violated: ")))
        this.headline("violated", `violated, as noted below; the rest is undecided, because ${ended.failure}${sofar}`);
      else this.headline("inconclusive", `inconclusive: ${ended.failure}${sofar}`);
    } else if (report && report.verdict !== "rejected") {
      this.headline(report.verdict, ended.output.split("\n")[0] ?? "");
      this.report.append(...gapsOf(report).map(text => element("p", { className: "warning" }, text)));
    } else if (ended.status !== 0) this.headline("rejected", "not checked");
    this.showMessages(ended);
    if (report) this.showFindings(ended, report);
    const listed = report?.claims.map(claim => claim.trail) ?? [], others = trails.filter(name => !listed.includes(name));
    if (trails.length > 1 && others.length > 0)
      this.report.append(element("p", {}, ...others.flatMap(name => [this.trailButton(ended, name, name), " "])));
    const first = report?.trail ?? trails[0];
    this.report.append(commandLine(ended));
    if (ended.output !== "")
      this.report.append(section("Full report", first === undefined, element("pre", { tabIndex: 0 }, ended.output)));
    if (first !== undefined) void this.showTrail(ended, first);
  }

  private showFindings(ended: Ended, report: Report): void {
    const { claims, vacuity, not_covered, unreached, never_possible, unreached_incomplete } = report;
    const findings = vacuity?.findings ?? [];
    const rows = claims.map(({ name, what, verdict, message, trail }) => element("tr", {},
      element("th", { scope: "row" }, name !== null ? what : not_covered?.includes("deadlocks") ? "safety, without deadlocks" : "safety"),
      element("td", { className: verdict }, verdict, findings.some(f => f.claim === name) && element("span", { className: "warning" }, ", vacuously")),
      element("td", {}, message, " ", trail !== null && this.trailButton(ended, trail, "Show the run"))));
    if (rows.length > 1) this.report.append(element("table", { ariaLabel: "Properties" }, ...rows));
    this.report.append(element("ul", { className: "messages" }, ...findings.map(f => element("li", {}, this.editor.link(f), " ",
      element("b", { className: "warning" }, "vacuous: "), f.claim !== null && claims.length > 1 && `${f.claim}: `, f.message))));
    const note = unreached_incomplete && "Under symmetry, a statement counts as reached if its copy for another process is.";
    // An end that could be reached has a statement before it on these lists.
    this.showStatements("never reached", unreached?.filter(s => s.text !== "-end-") ?? null, note);
    this.showStatements("reached but never possible", never_possible, note);
  }

  private showStatements(what: string, statements: Statement[] | null, note: string | false | null): void {
    if (!statements?.length) return;
    const items = statements.map(s => element("li", {}, this.editor.link(s), ` ${s.process}: `, element("code", {}, s.text)));
    this.report.append(section(`${items.length} ${items.length === 1 ? "statement" : "statements"} ${what}`, items.length <= 10,
      element("ul", { className: "messages" }, ...items, note && element("li", {}, note))));
  }

  private trailButton(ended: Ended, trail: string, text: string): HTMLElement {
    return button(text, () => void this.showTrail(ended, trail), "link");
  }

  private async showTrail(check: Ended, trail: string): Promise<void> {
    this.replaying.abort();
    const { signal } = this.replaying = new AbortController();
    const bytes = check.made.get(trail);
    if (!bytes) {
      this.showRun("The run cannot be shown, because its trail is outside the model's folder.");
      return;
    }
    const saver = button(`Save ${trail}`, () => download(trail, bytes), "link");
    this.showRun("Replaying the run…", saver);
    const ended = await replay(check, trail, bytes, signal), page = pageOf(ended);
    if (signal.aborted) return;
    if (page !== undefined) this.showPage(page, saver);
    else this.showRun(`The run cannot be shown: ${ended.failure ?? diagnosticsOf(ended).at(-1)?.message ?? ""}`, saver);
  }

  showSimulation(ended: Ended): void {
    const page = pageOf(ended);
    if (ended.failure !== undefined) this.headline("inconclusive", ended.failure === STOPPED ? "the simulation was stopped" : ended.failure);
    else if (page === undefined) this.headline("rejected", "not simulated");
    else if (ended.status === 1) this.headline("violated", "this random run meets an error");
    else this.headline("simulated", "one random run; only a check covers them all");
    this.showMessages(ended);
    this.report.append(commandLine(ended));
    if (page !== undefined) this.showPage(page);
  }

  private showPage(page: string, ...tools: HTMLElement[]): void {
    const frame = element("iframe", { title: "The run, step by step" });
    frame.setAttribute("sandbox", "allow-scripts");
    frame.srcdoc = page;
    // The arrow keys should step at once, but a user who is typing keeps the keyboard.
    frame.onload = () => {
      if (document.activeElement?.closest("#actions, #report")) frame.focus();
    };
    const show = () => this.showRun(frame, ...tools);
    if (page.length < LARGE_PAGE) show();
    else this.showRun(element("p", {}, "This run is very long, and may slow the browser down. ", button("Show it anyway", show, "link")), ...tools);
  }

  private showRun(content: HTMLElement | string, ...tools: HTMLElement[]): void {
    byId("run-tools", HTMLElement).replaceChildren(...tools);
    byId("run-content", HTMLElement).replaceChildren(typeof content === "string" ? element("p", {}, content) : content);
    this.run.hidden = false;
  }
}
