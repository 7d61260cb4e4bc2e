// Shows the result of a check or a simulation.
import { join } from "shlex";
import { type Claim, diagnosticsOf, type Ended, pageOf, replay, type Report, reportOf, simulationOf, type Statement, type Verdict } from "./commands";
import { button, byId, copy, element } from "./dom";
import type { Editor } from "./editor";
import { download } from "./files";
import { profileOf } from "./profile";
import { isTrailName } from "./project";
import type { RunView } from "./run";
import { STOPPED } from "./runner";

const MARKS = { verified: "✓", violated: "✗", inconclusive: "?", rejected: "!", simulated: "↝" };
const SHOW = "Show the run";
/** Notes about violations during a search, which its report repeats. */
const INTERIM = /^violated: |the search goes on for \d+ more|; shortening a \w+ of [\d,]+ steps$/;

function section(title: string, open: boolean, ...children: (Node | false)[]): HTMLElement {
  return element("details", { open }, element("summary", {}, title), ...children);
}

function fullReport({ output }: Ended, open: boolean): HTMLElement[] {
  return output === "" ? [] : [section("Full report", open, element("pre", { tabIndex: 0 }, output))];
}

function commandLine({ words }: Ended): HTMLElement {
  const text = join(["cairn", ...words]);
  const copier = button("Copy", () => void copy(text).then(isDone => copier.textContent = isDone ? "Copied" : "Select it to copy"), "link");
  return element("p", { className: "command" }, "In a terminal: ", element("code", {}, text), " ", copier);
}

/** What a verdict does not say. */
function gapsOf({ verdict, not_covered, unselected, deadlocks }: Report): string[] {
  const partly = not_covered?.filter(what => what !== "deadlocks") ?? [], gaps = [];
  if (unselected.length > 0) gaps.push(`The model's ${unselected.length === 1 ? "formula was" : "formulas were"} not checked: ${unselected.join(", ")}.`);
  if (not_covered?.includes("deadlocks")) gaps.push("Deadlocks were not checked.");
  if (partly.length > 0) gaps.push(`Not checked in the states that no claim reaches: ${partly.join(", ")}.`);
  if (verdict === "verified" && deadlocks)
    gaps.push(`The model has ${deadlocks === 1 ? "a deadlock" : "deadlocks"}, which this check does not count as an error.`);
  return gaps;
}

/** The search for this claim has ended at an error of the system. */
function isUndecided({ name, verdict, error }: Claim): boolean {
  return name !== null && verdict === "inconclusive" && error !== null && !/claim|cycle/.test(error);
}

/** What follows a property's verdict, without repeating the headline. */
function remarkOf({ output }: Ended, report: Report, claim: Claim): string {
  const { verdict, message, trail } = claim;
  if (isUndecided(claim)) return "its search ended at an error of safety";
  if (verdict === "violated" && trail !== null && trail === report.trail) return "see above";
  return output.includes(`${message} (deadlock)`) ? `${message} (deadlock)` : message;
}

export class Results {
  private readonly panel = byId("results", HTMLElement);
  private readonly properties = byId("properties", HTMLElement);
  private readonly report = byId("report", HTMLElement);
  private readonly tools = byId("run-tools", HTMLElement);
  private replaying = new AbortController();

  constructor(private readonly editor: Editor, private readonly run: RunView) {}

  /** Without a result, the panel explains the page. */
  clear(isBusy = false): void {
    this.replaying.abort();
    this.properties.replaceChildren();
    this.report.replaceChildren();
    this.tools.replaceChildren();
    this.run.clear();
    this.headline(undefined, "");
    byId("welcome", HTMLElement).hidden = isBusy;
  }

  markStale(isStale: boolean): void {
    this.panel.classList.toggle("stale", isStale);
    this.run.markStale(isStale);
  }

  private headline(kind: Verdict | "simulated" | undefined, text: string): void {
    const line = byId("verdict", HTMLElement);
    line.className = kind ?? "";
    line.replaceChildren(...kind ? [element("span", { ariaHidden: "true" }, MARKS[kind]), element("span", {}, text)] : []);
  }

  showRefusal(text: string): void {
    this.headline("rejected", text);
  }

  private showMessages(ended: Ended, hasReport = false): void {
    const messages = diagnosticsOf(ended).filter(d => !(hasReport && d.severity === "note" && d.file === null && INTERIM.test(d.message)));
    this.report.append(element("ul", { className: "messages" }, ...this.editor.list(messages)));
  }

  /** `states` is the largest count in the progress line, or 0. */
  showCheck(ended: Ended, states = 0): void {
    const report = reportOf(ended), trails = [...ended.made.keys()].filter(isTrailName);
    if (ended.failure !== undefined) {
      const sofar = ended.failure === STOPPED && states > 0 ? ` at ${states.toLocaleString("en-US")} states` : "";
      // A trail is written only once its run has been replayed.
      if (diagnosticsOf(ended).some(d => d.message.startsWith("violated: ")))
        this.headline("violated", `violated, as noted below; the rest is undecided, because ${ended.failure}${sofar}`);
      else this.headline("inconclusive", `inconclusive: ${ended.failure}${sofar}`);
    } else if (report && report.verdict !== "rejected") {
      this.headline(report.verdict, ended.output.split("\n")[0] ?? "");
      this.report.append(...gapsOf(report).map(text => element("p", { className: "warning" }, text)));
    } else if (ended.status !== 0) this.headline("rejected", "not checked");
    this.showMessages(ended, report !== null && ended.failure === undefined);
    if (report) this.showFindings(ended, report);
    const listed = report?.claims.map(claim => claim.trail) ?? [], others = trails.filter(name => !listed.includes(name));
    if (trails.length > 1 && others.length > 0)
      this.report.append(element("p", {}, ...others.flatMap(name => [this.trailButton(ended, name, name), " "])));
    // A stopped check has no report to name the violation that leads.
    const first = report?.trail ?? trails.find(name => name.endsWith(".safety.trail")) ?? trails[0];
    this.report.append(...profileOf(ended, this.editor), element("footer", {}, commandLine(ended), ...fullReport(ended, first === undefined)));
    if (first !== undefined) void this.showTrail(ended, first);
    void this.showFinal(ended);
  }

  /** Adds the report of an interrupted search, unless another result has replaced this one by then. */
  private async showFinal(stopped: Ended): Promise<void> {
    if (!stopped.final) return;
    const waiting = element("p", { className: "note" }, "Counting the values of the variables…"), footer = this.report.lastElementChild;
    footer?.before(waiting);
    const ended = { ...await stopped.final, words: stopped.words, files: stopped.files }, profile = profileOf(ended, this.editor);
    const verdict = reportOf(ended)?.verdict;
    if (!waiting.isConnected) return;
    if (stopped.made.size === 0 && (verdict === "verified" || verdict === "violated")) { // at the last moment
      this.clear(true);
      this.showCheck(ended);
      return;
    }
    if (profile.length > 0) waiting.replaceWith(...profile);
    else waiting.textContent = "The search has not reported the values of its variables.";
    footer?.append(...fullReport(ended, false));
  }

  private propertyRow(ended: Ended, report: Report, claim: Claim): HTMLElement {
    const { name, what, verdict, trail } = claim;
    const title = name !== null ? what : report.not_covered?.includes("deadlocks") ? "safety, without deadlocks" : "safety";
    const isBorrowed = isUndecided(claim) && report.claims.some(other => other.verdict === "violated" && other.trail === trail);
    return element("tr", {},
      element("th", { scope: "row" }, element("div", {}, title)),
      element("td", { className: verdict }, isUndecided(claim) ? "undecided" : verdict,
        report.vacuity?.findings.some(f => f.claim === name) && element("span", { className: "warning" }, ", vacuously")),
      element("td", {}, remarkOf(ended, report, claim)),
      element("td", {}, trail !== null && !isBorrowed && Object.assign(this.trailButton(ended, trail, SHOW), { value: trail })));
  }

  /** Says in the table whose run is below it, and scrolls the table to that row. */
  private markShown(trail: string): void {
    const buttons = [...this.properties.querySelectorAll("button")];
    for (const each of buttons) {
      each.ariaPressed = String(each.value === trail);
      each.textContent = each.value === trail ? "Shown below" : SHOW;
    }
    const row = this.properties.querySelector("tr:has([aria-pressed=true])")?.getBoundingClientRect();
    const box = this.properties.getBoundingClientRect();
    if (row) this.properties.scrollBy(0, Math.min(row.top - box.top, Math.max(0, row.bottom - box.bottom)));
  }

  private showFindings(ended: Ended, report: Report): void {
    const { claims, vacuity, unreached, never_possible, unreached_incomplete } = report;
    const findings = vacuity?.findings ?? [];
    if (claims.length > 1)
      this.properties.append(element("table", { ariaLabel: "Properties" }, ...claims.map(claim => this.propertyRow(ended, report, claim))));
    this.report.append(element("ul", { className: "messages" }, ...findings.map(f => element("li", {}, this.editor.link(f), " ",
      element("b", { className: "warning" }, "vacuous: "), f.claim !== null && claims.length > 1 && `${f.claim}: `, f.message))));
    const note = unreached_incomplete && "Under symmetry, unreached statements may go unnoticed.";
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
    this.markShown(trail);
    if (!bytes) {
      this.tools.replaceChildren();
      this.run.showText("The run cannot be shown, because its trail is outside the model's folder.");
      return;
    }
    this.tools.replaceChildren(button(`Save ${trail}`, () => download(trail, bytes), "link"));
    this.run.showText("Replaying the run…");
    const ended = await replay(check, trail, bytes, signal);
    if (signal.aborted) return;
    if (pageOf(ended) !== undefined) this.run.show(ended);
    else this.run.showText(`The run cannot be shown: ${ended.failure ?? diagnosticsOf(ended).at(-1)?.message ?? ""}`);
  }

  showSimulation(ended: Ended): void {
    const page = pageOf(ended);
    if (ended.failure !== undefined) this.headline("inconclusive", ended.failure === STOPPED ? "the simulation was stopped" : ended.failure);
    else if (page === undefined) this.headline("rejected", "not simulated");
    else if (ended.status === 1) this.headline("violated", "this random run meets an error");
    else this.headline("simulated", "one random run; only a check covers them all");
    this.showMessages(ended);
    this.report.append(commandLine(ended));
    if (page !== undefined) this.run.show(ended);
  }

  /** A run of `length` steps that the user has picked. It replaces the previous one. */
  showChosen(ended: Ended, length: number): void {
    const page = pageOf(ended), simulation = simulationOf(ended), after = `after ${length} ${length === 1 ? "step" : "steps"}`;
    this.report.replaceChildren();
    if (page === undefined || !simulation) {
      this.run.clear();
      this.showSimulation(ended);
      return;
    }
    if (simulation.error) this.headline("violated", `step ${simulation.error.step}: ${simulation.error.message}`);
    else if (simulation.end === "deadlock") this.headline("violated", `deadlock ${after}: no process can move`);
    else if (simulation.end === "end") this.headline("simulated", `the run ends properly ${after}`);
    else this.headline("simulated", `choose step ${length + 1}`);
    const aboutOptions = diagnosticsOf(ended).filter(({ file }) => file === null);
    if (aboutOptions.length > 0) this.report.append(element("ul", { className: "messages" }, ...this.editor.list(aboutOptions)));
    this.run.show(ended, true);
  }
}
