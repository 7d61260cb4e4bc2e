// Shows a run with Cairn's own page (src/report/result/page.html), in a frame that has no rights.
// That page reports its selected step, which the editor then marks.
import { diagnosticsOf, type Ended, pageOf, tabulate } from "./commands";
import { button, byId, element } from "./dom";
import type { Editor } from "./editor";
import { type Marks, NO_MARKS } from "./marks";

/** A page of this many characters has a few thousand steps. A much longer one can freeze the tab. */
const LARGE_PAGE = 1_500_000;

type Form = "steps" | "chart" | "table";

interface Selection extends Marks {
  step: number;
  isLast: boolean;
  form: Form;
  height: number;
}

export class RunView {
  private readonly box = byId("run", HTMLElement);
  private readonly content = byId("run-content", HTMLElement);
  private readonly columns = byId("columns", HTMLInputElement);
  private readonly columnError = byId("column-error", HTMLElement);
  private readonly view = { form: "table" as Form, isChosen: false, isEnlarged: false };
  private source?: Ended;
  private tabulating = new AbortController();
  private frame?: HTMLIFrameElement;
  private selection?: Selection;
  private isStale = false;
  onStep?: (step: number) => void;

  /** `onKey` gets the keys that are not the frame's own. */
  constructor(private readonly editor: Editor, onKey: (event: Partial<KeyboardEvent>) => void) {
    byId("enlarge", HTMLButtonElement).onclick = () => this.enlarge(!this.view.isEnlarged);
    addEventListener("message", ({ source, data }: MessageEvent<Selection | Partial<KeyboardEvent>>) => {
      if (source === null || source !== this.frame?.contentWindow) return;
      if ("step" in data) this.select(data);
      else onKey(data);
    });
    this.columns.onchange = () => {
      if (this.source) void this.addTable(this.source, this.view.isChosen, "table");
    };
    addEventListener("keydown", event => this.forward(event));
  }

  /** Up and Down step through the run, and c shows its chart, unless the focused element has a use for the key. */
  private forward(event: KeyboardEvent): void {
    const by = { ArrowUp: -1, ArrowDown: 1 }[event.key], togglesChart = event.key === "c" && !event.ctrlKey && !event.metaKey && !event.altKey;
    if (by === undefined && !togglesChart || !this.frame?.checkVisibility()) return;
    if (document.activeElement?.closest(togglesChart ? "#editor, input, select" : "#editor, #settings label, select, pre")) return;
    event.preventDefault();
    this.frame.contentWindow?.postMessage(togglesChart ? { ...this.view, form: this.view.form === "chart" ? "steps" : "chart" } : { by }, "*");
  }

  private select(selection: Selection): void {
    const { step, isLast, height, failing, executed, processes } = selection, isNew = step !== this.selection?.step;
    const isFirst = !this.selection?.height; // a frame may report before it has been laid out
    this.selection = selection;
    this.view.form = selection.form;
    this.content.style.setProperty("--needed", `${height}px`);
    if (isFirst && !this.view.isChosen) this.reveal();
    if (!isNew || this.isStale) return;
    this.editor.showMarks(selection, [...isLast && !this.view.isChosen ? failing : [], ...executed, ...processes]);
    this.onStep?.(step);
  }

  /** A long report would push the run out of its panel. The verdicts stay above it. */
  private reveal(): void {
    byId("results", HTMLElement).scrollBy(0, this.box.getBoundingClientRect().top - byId("summary", HTMLElement).getBoundingClientRect().bottom);
  }

  private enlarge(isOn: boolean): void {
    document.body.classList.toggle("enlarged", this.view.isEnlarged = isOn);
    byId("enlarge", HTMLElement).textContent = isOn ? "Back to the model" : "Enlarge";
    this.frame?.contentWindow?.postMessage(this.view, "*");
  }

  /** The lines of a run mean nothing in an edited text. */
  markStale(isStale: boolean): void {
    this.isStale = isStale;
    this.editor.showMarks(isStale ? NO_MARKS : this.selection ?? NO_MARKS);
  }

  clear(): void {
    this.showText();
    this.view.form = "table";
    this.enlarge(false);
    this.box.hidden = true;
  }

  clearColumns(): void {
    this.columns.value = "";
  }

  showText(...parts: (Node | string)[]): void {
    this.tabulating.abort();
    this.columnError.replaceChildren();
    this.source = this.frame = this.selection = undefined;
    this.editor.showMarks(NO_MARKS);
    this.content.replaceChildren(element("p", {}, ...parts));
    this.box.hidden = false;
  }

  /** `source` is a command that has made a page. `isChosen`: the user picks the steps. */
  show(source: Ended, isChosen = false): void {
    if (isChosen || (pageOf(source)?.length ?? 0) < LARGE_PAGE) void this.addTable(source, isChosen);
    else {
      this.showText("This run is very long, and may slow the browser down. ", button("Show it anyway", () => void this.addTable(source, false), "link"));
      this.source = source; // entering columns shows the run, as the button does
      this.view.isChosen = false;
    }
  }

  /** If Cairn refuses the columns, the run is shown without them. */
  private async addTable(source: Ended, isChosen: boolean, form?: Form): Promise<void> {
    this.tabulating.abort();
    const { signal } = this.tabulating = new AbortController(), columns = this.columns.value.trim();
    this.source = source;
    const ended = columns === "" ? source : await tabulate(source, columns, signal), page = pageOf(ended);
    if (signal.aborted) return;
    const error = ended.failure ?? diagnosticsOf(ended).find(({ severity }) => severity === "error")?.message;
    this.columnError.textContent = page === undefined ? `No table: ${error?.replace(/^--table:? /, "") ?? ""}` : "";
    this.view.form = form ?? this.view.form;
    this.load(page ?? pageOf(source) ?? "", isChosen);
  }

  /** The old content stays until the new one is ready, so that a run which grows does not flicker. */
  private load(page: string, isChosen: boolean): void {
    const frame = this.frame = element("iframe", { title: "The run, step by step" });
    const view = { ...Object.assign(this.view, { isChosen }) };
    this.selection = undefined;
    frame.setAttribute("sandbox", "allow-scripts");
    frame.srcdoc = page;
    frame.onload = () => {
      frame.contentWindow?.postMessage(view, "*");
      while (frame.previousSibling) frame.previousSibling.remove();
      // The arrow keys should step at once, but a user who is typing keeps the keyboard.
      if (!isChosen && document.activeElement?.closest("#actions, #properties, #report")) frame.focus({ preventScroll: true });
    };
    this.content.append(frame);
    this.box.hidden = false;
  }
}
