// Draws the automaton of a process, from `cairn info`, and the state graph, from `cairn graph`.
import { automatonOf } from "./automaton";
import { diagnosticsOf, type Ended, graph, read } from "./commands";
import { byId, element, fetched } from "./dom";
import type { Editor } from "./editor";
import { download } from "./files";
import { type Project, Refusal } from "./project";

/** Larger graphs take long to lay out, and cannot be read. */
const MAX_STATES = 100, MAX_EDGES = 600;
/** A drawing starts at the size that fits, but no smaller than this. */
const READABLE = 0.85;
let layoutAddress: string | undefined;

/** A worker from a blob inherits the page's security policy. */
async function layOut(dot: string, signal: AbortSignal): Promise<string> {
  layoutAddress ??= URL.createObjectURL(new Blob([await (await fetched(LAYOUT)).blob()], { type: "text/javascript" }));
  signal.throwIfAborted();
  const worker = new Worker(layoutAddress);
  return new Promise<string>((resolve, reject) => {
    signal.addEventListener("abort", () => reject(new Error("stopped")));
    worker.onerror = ({ message }) => reject(new Error(message));
    worker.onmessage = ({ data }: MessageEvent<string>) => resolve(data);
    worker.postMessage(dot);
  }).finally(() => worker.terminate());
}

/** Puts the states in the order of their numbers, which is breadth-first. Graphviz's own is far taller, and slow to lay out. */
function downward(dot: string): string {
  return dot.replace(/^ {2}s(\d+) -> s(\d+) \[/gm, (edge, from: string, to: string) => +to < +from ? `s${to} -> s${from} [dir=back, ` : edge);
}

function refusalOf(ended: Ended): Refusal {
  return new Refusal(ended.failure ?? diagnosticsOf(ended).find(({ severity }) => severity === "error")?.message ?? ended.messages);
}

export class Drawings {
  private readonly canvas = byId("canvas", HTMLElement);
  private readonly caption = byId("caption", HTMLElement);
  private readonly process = byId("process", HTMLSelectElement);
  private readonly depth = byId("depth", HTMLInputElement);
  private readonly saver = byId("save-drawing", HTMLButtonElement);
  private drawing = new AbortController();
  private size = { width: 1, height: 1 };
  private scale = 1;

  constructor(private readonly editor: Editor, redraw: () => void) {
    this.process.onchange = this.depth.oninput = redraw;
    byId("zoom-in", HTMLButtonElement).onclick = () => this.zoom(this.scale * 1.3);
    byId("zoom-out", HTMLButtonElement).onclick = () => this.zoom(this.scale / 1.3);
    byId("fit", HTMLButtonElement).onclick = () => this.zoom(this.fittingScale());
  }

  private fittingScale(): number {
    return Math.min(1.1, (this.canvas.offsetWidth - 20) / this.size.width, (this.canvas.offsetHeight - 20) / this.size.height);
  }

  private zoom(scale: number): void {
    const { canvas } = this, middle = (canvas.scrollLeft + canvas.clientWidth / 2) / canvas.scrollWidth, top = canvas.scrollTop / this.scale;
    this.scale = scale;
    canvas.style.setProperty("--width", `${this.size.width * scale}px`);
    canvas.scrollTo(middle * canvas.scrollWidth - canvas.clientWidth / 2, top * scale);
  }

  /** For any other panel, it only stops drawing. */
  async show(panel: string, project: Project): Promise<void> {
    this.drawing.abort();
    if (panel !== "automata" && panel !== "states") return;
    const { signal } = this.drawing = new AbortController();
    byId("drawing", HTMLElement).className = panel;
    this.caption.textContent = "Drawing…";
    this.canvas.replaceChildren();
    this.saver.disabled = true;
    try {
      this.caption.textContent = await (panel === "automata" ? this.drawAutomaton(project, signal) : this.drawStates(project, signal));
    } catch (error) {
      if (!signal.aborted) this.caption.textContent = `Not drawn: ${error instanceof Refusal ? error.message : String(error)}`;
    }
  }

  private async draw(dot: string, name: string, signal: AbortSignal): Promise<void> {
    const text = await layOut(dot, signal), svg = new DOMParser().parseFromString(text, "text/html").querySelector("svg");
    if (!svg) throw new Error("Graphviz has drawn nothing");
    for (const title of svg.querySelectorAll("title")) title.remove();
    this.canvas.replaceChildren(svg);
    this.size = { width: svg.width.baseVal.value, height: svg.height.baseVal.value };
    this.zoom(Math.max(this.fittingScale(), READABLE));
    const start = svg.querySelector(".node")?.getBoundingClientRect().x ?? 0, { x, width } = this.canvas.getBoundingClientRect();
    this.canvas.scrollBy(start - x - width / 2, 0);
    this.saver.disabled = false;
    this.saver.onclick = () => download(`${name}.svg`, new TextEncoder().encode(new XMLSerializer().serializeToString(svg)));
  }

  /** This and the next return the caption. */
  private async drawAutomaton(project: Project, signal: AbortSignal): Promise<string> {
    const ended = await read(project, signal), { processes } = ended;
    if (!processes) throw refusalOf(ended);
    const chosen = processes.find(({ name }) => name === this.process.value) ?? processes[0];
    this.process.replaceChildren(...processes.map(p => element("option", { selected: p === chosen }, p.name)));
    if (!chosen) throw new Refusal("the model has no process");
    if (chosen.edges.length > MAX_EDGES) throw new Refusal(`${chosen.name} has more than ${MAX_EDGES} statements`);
    await this.draw(automatonOf(chosen), chosen.name, signal);
    chosen.edges.forEach((edge, i) => this.canvas.querySelector(`#statement-${i}`)?.addEventListener("click", () => this.editor.goTo(edge)));
    return "Click a statement to go to its line. Double frame: a valid end, or accepting. Dashed: an atomic sequence continues.";
  }

  private async drawStates(project: Project, signal: AbortSignal): Promise<string> {
    let depth = this.depth.value, ended = await graph(project, MAX_STATES, depth, signal);
    if (ended.messages.includes("too many for a readable picture")) {
      if (depth !== "") throw new Refusal(`more than ${MAX_STATES} states are within that depth; choose a smaller one`);
      depth = /--depth (\d+) shows/.exec(ended.messages)?.[1] ?? "0";
      ended = await graph(project, MAX_STATES, depth, signal);
    }
    if (ended.status !== 0) throw refusalOf(ended);
    const count = (pattern: RegExp) => ended.output.match(pattern)?.length ?? 0, states = count(/^ {2}s\d+ \[/gm);
    if (count(/^ {2}s\d+ ->/gm) > MAX_EDGES) throw new Refusal(`the graph has more than ${MAX_EDGES} steps; choose a smaller depth`);
    await this.draw(downward(ended.output), "states", signal);
    return `${states} ${states === 1 ? "state" : "states"} ${depth === "" ? "in all" : `up to depth ${depth}; dashed ones have more successors`}. ` +
      "Red: a deadlock or an error. Variables that are 0 are left out.";
  }
}
