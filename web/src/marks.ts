// Marks the lines of a run in the editor.
import { StateEffect, StateField, type Text } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView } from "@codemirror/view";
import type { Place } from "./commands";

export interface Marks {
  /** Where the run fails, or its processes are stuck. */
  failing: Place[];
  /** The statements of the selected step, and the processes after it. */
  executed: Place[];
  processes: (Place & { process: string; hasFailed?: boolean })[];
}

export const NO_MARKS: Marks = { failing: [], executed: [], processes: [] };
const MAX_NAMES = 3;

const replace = StateEffect.define<DecorationSet>();

export const markField = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (old, { effects, docChanged }) => effects.find(effect => effect.is(replace))?.value ?? (docChanged ? Decoration.none : old),
  provide: field => EditorView.decorations.from(field),
});

export function markEffect(marks: Marks, text: Text, isInText: (place: Place) => boolean): StateEffect<DecorationSet> {
  const linesOf = (places: Place[]) => [...new Set(places.filter(isInText).map(({ line }) => line ?? 0))].filter(n => n >= 1 && n <= text.lines);
  const mark = (line: number, attributes: Record<string, string>) => Decoration.line({ attributes }).range(text.line(line).from);
  const named = linesOf(marks.processes).map(line => {
    const here = marks.processes.filter(p => p.line === line && isInText(p)), title = here.map(p => p.process).join(", ");
    const failed = here.find(p => p.hasFailed), label = here.length > MAX_NAMES ? `${here.length} processes` : title;
    return mark(line, { title, "data-processes": failed ? `${failed.process} fails` : label });
  });
  const shaded = (["failing", "executed"] as const).flatMap(kind => linesOf(marks[kind]).map(line => mark(line, { class: kind })));
  return replace.of(Decoration.set([...named, ...shaded], true));
}
