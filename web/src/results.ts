// Shows the result of a check or a simulation.
import { join } from "shlex";
import { diagnosticsOf, type Ended, pageOf, replay, type Report, reportOf, simulationOf, type Statement, type Verdict } from "./commands";
import { button, byId, copy, element } from "./dom";
import type { Editor } from "./editor";
import { download } from "./files";
import { profileOf } from "./profile";
import { isTrailName } from "./project";
import type { RunView } from "./run";
import { STOPPED } from "./runner";

const MARKS = { verified: "✓", violated: "✗", inconclusive: "?", rejected: "!", simulated: "↝" };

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
  private readonly tools = byId("run-tools", HTMLElement);
  private replaying = new AbortController();

  constructor(private readonly editor: Editor, private readonly run: RunView) {}

  /** Without a result, the panel explains the page. */
  clear(isBusy = false): void {
    this.replaying.abort();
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

  private showMessages(ended: Ended): void {
    this.report.append(element("ul", { className: "messages" }, ...this.editor.list(diagnosticsOf(ended))));
  }

  /** `progress` is the last progress line. */
  showCheck(ended: Ended, progress: string): void {
    const report = reportOf(ended), trails = [...ended.made.keys()].filter(isTrailName);
    if (ended.failure !== undefined) {
      const sofar = ended.failure === STOPPED && progress ? ` at ${progress.replace(/ states.*/, " states")}` : "";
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
      this.showCheck(ended, "");
      return;
    }
    if (profile.length > 0) waiting.replaceWith(...profile);
    else waiting.textContent = "The search has not reported the values of its variables.";
    footer?.append(...fullReport(ended, false));
  }

  private showFindings(ended: Ended, report: Report): void {
    const { claims, vacuity, not_covered, unreached, never_possible, unreached_incomplete } = report;
    const findings = vacuity?.findings ?? [];
    const rows = claims.map(({ name, what, verdict, message, trail }) => element("tr", {},
      element("th", { scope: "row" }, name !== null ? what : not_covered?.includes("deadlocks") ? "safety, without deadlocks" : "safety"),
      element("td", { className: verdict }, verdict, findings.some(f => f.claim === name) && element("span", { className: "warning" }, ", vacuously")),
      element("td", {}, message, ended.output.includes(`${message} (deadlock)`) ? " (deadlock) " : " ",
        trail !== null && this.trailButton(ended, trail, "Show the run"))));
    if (rows.length > 1) this.report.append(element("table", { ariaLabel: "Properties" }, ...rows));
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
    if (!bytes) {
      this.tools.replaceChildren();
      this.run.showText("The run cannot be shown, because its trail is outside the model's folder.");
      return;
    }
    this.tools.replaceChildren(button(`Save ${trail}`, () => download(trail, bytes), "link"));
    this.run.showText("Replaying the run…");
    const ended = await replay(check, trail, bytes, signal), page = pageOf(ended);
    if (signal.aborted) return;
    if (page !== undefined) this.run.showPage(page);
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
    if (page !== undefined) this.run.showPage(page);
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
    this.run.showPage(page, true);
  }
}
