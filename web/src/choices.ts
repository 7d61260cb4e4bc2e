// A simulation in which the user picks each step. After every choice, `cairn sim --interactive` runs again with all of them.
import { type Ended, type Simulation, simulationOf, type Waiter } from "./commands";
import { button, byId, element } from "./dom";
import type { Editor } from "./editor";

/** Turns "P: a | P: b | Q: c" into "P: a; b | Q: c". */
function compact(label: string): string {
  let last = "";
  return label.replace(/(?:^| \| )(\w+\[\d+\]): /g, (whole, process: string) => {
    const isSame = process === last;
    last = process;
    return isSame ? "; " : whole;
  });
}

export class Choices {
  private readonly box = byId("choices", HTMLElement);
  private readonly back = byId("back", HTMLButtonElement);
  private taken: number[] = [];

  /** `play` runs the model with the events of these numbers. */
  constructor(private readonly editor: Editor, private readonly play: (taken: number[]) => void) {
    byId("restart", HTMLButtonElement).onclick = () => play([]);
  }

  hide(): void {
    this.box.hidden = true;
  }

  /** The numbers of events mean nothing in an edited model. */
  markStale(isStale: boolean): void {
    for (const set of this.box.querySelectorAll("fieldset")) set.disabled = isStale;
  }

  /** Back returns to the step that is selected in the run, or else undoes the last one. */
  select(step: number): void {
    this.back.textContent = step < this.taken.length ? `Back to step ${step}` : "Back";
    this.back.disabled = this.taken.length === 0;
    this.back.onclick = () => this.play(this.taken.slice(0, Math.min(step, this.taken.length - 1)));
  }

  show(ended: Ended, taken: number[]): void {
    const next = simulationOf(ended)?.next, list = byId("enabled", HTMLElement), random = byId("random", HTMLButtonElement);
    const takesKeyboard = document.activeElement?.closest("#enabled, #actions");
    this.box.hidden = !next;
    if (!next) return;
    this.taken = taken;
    this.select(taken.length);
    list.replaceChildren(...next.enabled.map((event, i) => this.enabledItem(event, [...taken, i + 1])));
    byId("blocked", HTMLElement).replaceChildren(...this.blockedList(next.blocked));
    const possible = list.querySelectorAll<HTMLElement>(".choice:enabled");
    random.disabled = possible.length === 0;
    random.onclick = () => possible[Math.floor(Math.random() * possible.length)]?.click();
    if (takesKeyboard) (possible[0] ?? this.back).focus({ preventScroll: true });
  }

  private enabledItem(event: Simulation["next"]["enabled"][number], taken: number[]): HTMLElement {
    const choice = Object.assign(button(compact(event.text), () => this.play(taken), "choice"), { disabled: !event.successor });
    return element("li", {}, choice, this.editor.link(event),
      event.fault !== null && element("span", { className: "error" }, `${event.successor ? "fails" : "model error"}: ${event.fault}`));
  }

  /** Processes in the middle of their work come first. Those at a valid end are folded. */
  private blockedList(waiters: Waiter[]): HTMLElement[] {
    const stuck = waiters.filter(w => !w.ended && !w.valid_end).sort((a, b) => a.rank - b.rank);
    const idle = waiters.filter(w => !w.ended && w.valid_end), ended = waiters.filter(w => w.ended);
    const about = (some: Waiter[], one: string, several: string): string =>
      `${some.map(w => w.process).join(", ")} ${some.length === 1 ? one : several}`;
    const items = stuck.flatMap(w => this.blockedItems(w));
    if (idle.length > 0)
      items.push(element("li", {}, element("details", {}, element("summary", {}, `${about(idle, "waits", "wait")} at a valid end`),
        element("ul", { className: "messages" }, ...idle.flatMap(w => this.blockedItems(w))))));
    if (ended.length > 0) items.push(element("li", { className: "note" }, about(ended, "has ended", "have ended")));
    return items;
  }

  private blockedItems({ process, waits, left_out }: Waiter): HTMLElement[] {
    const item = (...parts: (Node | string | undefined)[]) => element("li", {}, element("code", {}, `${process}: `), ...parts);
    if (waits.length + left_out === 0) return [item("has no statement that can ever be executed")];
    const items = waits.map(wait => item(element("code", {}, wait.statement), " ", this.editor.link(wait),
      element("div", { className: "note" }, wait.because || "another step takes precedence")));
    return left_out > 0 ? [...items, item(`${left_out} more statements, which may be blocked`)] : items;
  }
}
