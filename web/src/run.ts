// Shows a run with Cairn's own page (src/report/result/page.html), in a frame that has no rights.
// That page reports its selected step, which the editor then marks.
import { button, byId, element } from "./dom";
import type { Editor } from "./editor";
import { type Marks, NO_MARKS } from "./marks";

/** A page of this many characters has a few thousand steps. A much longer one can freeze the tab. */
const LARGE_PAGE = 1_500_000;

interface Selection extends Marks {
  step: number;
  isLast: boolean;
  isChart: boolean;
  height: number;
}

export class RunView {
  private readonly box = byId("run", HTMLElement);
  private readonly content = byId("run-content", HTMLElement);
  private readonly view = { isChart: false, isChosen: false, isEnlarged: false };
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
  }

  private select(selection: Selection): void {
    const { step, isLast, height, failing, executed, processes } = selection, isNew = step !== this.selection?.step;
    const isFirst = !this.selection?.height; // a frame may report before it has been laid out
    this.selection = selection;
    this.view.isChart = selection.isChart;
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
    this.enlarge(this.view.isChart = false);
    this.box.hidden = true;
  }

  showText(...parts: (Node | string)[]): void {
    this.frame = this.selection = undefined;
    this.editor.showMarks(NO_MARKS);
    this.content.replaceChildren(element("p", {}, ...parts));
    this.box.hidden = false;
  }

  /** `isChosen`: the user picks the steps. */
  showPage(page: string, isChosen = false): void {
    if (isChosen || page.length < LARGE_PAGE) this.load(page, isChosen);
    else this.showText("This run is very long, and may slow the browser down. ", button("Show it anyway", () => this.load(page, false), "link"));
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
