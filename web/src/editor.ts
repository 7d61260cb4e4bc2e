// The editor, with a tab for each file, and Cairn's messages in the text and below it.
import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { bracketMatching, syntaxHighlighting } from "@codemirror/language";
import { lintGutter, lintKeymap, setDiagnostics } from "@codemirror/lint";
import { searchKeymap } from "@codemirror/search";
import { EditorState, type StateEffect, type Text } from "@codemirror/state";
import { EditorView, highlightActiveLineGutter, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import { classHighlighter } from "@lezer/highlight";
import type { Diagnostic, Place } from "./commands";
import { button, byId, element } from "./dom";
import { languageOf } from "./highlight";
import { indentation } from "./indent";
import { markEffect, markField, type Marks, NO_MARKS } from "./marks";
import type { Project, TextFile } from "./project";

/** More would bury the first, which is the one to mend. */
const MAX_LISTED = 50;

/** Cairn counts lines, and bytes of UTF-8, from 1. */
function offsetOf(text: Text, line: number, column: number): number {
  const at = text.line(Math.min(Math.max(line, 1), text.lines));
  return at.from + new TextDecoder().decode(new TextEncoder().encode(at.text).slice(0, Math.max(column - 1, 0))).length;
}

export class Editor {
  private readonly view = new EditorView({ parent: byId("editor", HTMLElement) });
  /** Of the files that are not shown, with their undo histories and scroll positions. */
  private readonly states = new WeakMap<TextFile, { state: EditorState; scroll: StateEffect<unknown> }>();
  private files: TextFile[] = [];
  private shown?: TextFile;
  private diagnostics: Diagnostic[] = [];
  private marks = NO_MARKS;

  constructor(private readonly onEdit: () => void, private readonly toolsFor: (file: TextFile) => HTMLElement[]) {}

  /** Edits change these files in place. */
  open(files: Project["files"], shown = files[0]): void {
    this.files = files;
    this.showDiagnostics([]);
    this.show(shown);
  }

  private stateOf(file: TextFile): EditorState {
    const lineEnd = file.text.includes("\r\n") ? "\r\n" : "\n";
    const keep = EditorView.updateListener.of(({ docChanged, state }) => {
      if (!docChanged) return;
      file.text = state.doc.sliceString(0, state.doc.length, lineEnd);
      this.onEdit();
    });
    return this.states.get(file)?.state ?? EditorState.create({
      doc: file.text,
      extensions: [
        lineNumbers(), highlightActiveLineGutter(), highlightSpecialChars(), history(), bracketMatching(), lintGutter(),
        languageOf(this.files[0]?.name ?? ""), syntaxHighlighting(classHighlighter), indentation(), markField, keep,
        EditorView.lineWrapping, // so that the badge after a long line is in view
        // Ctrl+Enter is the page's.
        keymap.of([...defaultKeymap.filter(({ key }) => key !== "Mod-Enter"), ...historyKeymap, ...searchKeymap, ...lintKeymap]),
        EditorView.contentAttributes.of({ "aria-label": `The text of ${file.name}` }),
      ],
    });
  }

  private show(file: TextFile): void {
    if (this.shown) this.states.set(this.shown, { state: this.view.state, scroll: this.view.scrollSnapshot() });
    if (this.shown !== file) this.view.scrollDOM.scrollTo(0, 0);
    this.shown = file;
    this.view.setState(this.stateOf(file));
    this.underline();
    this.showMarks(this.marks);
    const tabs = this.files.map(other => Object.assign(button(other.name, () => {
      this.view.focus(); // first, since it restores the last scroll position
      this.show(other);
      this.view.dispatch({ effects: this.states.get(other)?.scroll });
    }, other === this.files[0] ? "model" : ""), { ariaPressed: String(other === file) }));
    byId("tabs", HTMLElement).replaceChildren(...tabs);
    byId("file-tools", HTMLElement).replaceChildren(...this.toolsFor(file));
  }

  private fileAt({ file }: Place): TextFile | undefined {
    const path = file === null ? "" : new URL(file.split("/").map(encodeURIComponent).join("/"), "file:///").pathname;
    return this.files.find(({ name }) => `/${name}` === decodeURIComponent(path));
  }

  /** A button that goes to the place, or nothing if that is in none of the files. */
  link(place: Place): HTMLElement | undefined {
    const file = this.fileAt(place), { line } = place;
    if (!file || line === null) return undefined;
    return button(file === this.files[0] ? `line ${line}` : `${file.name}:${line}`, () => this.goTo(place), "link");
  }

  goTo(place: Place): void {
    const file = this.fileAt(place);
    if (!file || place.line === null) return;
    this.show(file);
    const anchor = offsetOf(this.view.state.doc, place.line, place.column ?? 1);
    this.view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: "center" }) });
    this.view.focus();
  }

  /** Brings the first of `wanted` that is in a file into view. The cursor and the page around the editor stay where they are. */
  showMarks(marks: Marks, wanted: Place[] = []): void {
    const { view } = this, place = wanted.find(p => this.fileAt(p)), file = place && this.fileAt(place);
    this.marks = marks;
    if (file && file !== this.shown && !view.hasFocus) this.show(file);
    view.dispatch({ effects: markEffect(marks, view.state.doc, p => this.fileAt(p) === this.shown) });
    if (!place || file !== this.shown) return;
    const { top, height } = view.lineBlockAt(offsetOf(view.state.doc, place.line ?? 1, 1)), box = view.scrollDOM;
    if (top < box.scrollTop || top + 3 * height > box.scrollTop + box.clientHeight) box.scrollTop = top - box.clientHeight / 2;
  }

  list(diagnostics: Diagnostic[]): HTMLElement[] {
    const items = diagnostics.slice(0, MAX_LISTED).map(d => element("li", {}, d.severity !== "hint" && (this.link(d) ?? d.file), " ",
      element("b", { className: d.severity }, `${d.severity}: `), d.message));
    const rest = diagnostics.length - items.length;
    return rest > 0 ? [...items, element("li", {}, `and ${rest} more`)] : items;
  }

  /** They must be those of the current texts. */
  showDiagnostics(diagnostics: Diagnostic[]): void {
    this.diagnostics = diagnostics;
    byId("messages", HTMLElement).replaceChildren(...this.list(diagnostics));
    this.underline();
  }

  private underline(): void {
    const { doc } = this.view.state;
    const marks = this.diagnostics.flatMap((d, i) => {
      if (d.line === null || d.severity === "hint" || this.fileAt(d) !== this.shown) return [];
      const from = offsetOf(doc, d.line, d.column ?? 1), next = this.diagnostics[i + 1];
      return [{
        from, to: Math.max(from, offsetOf(doc, d.end_line ?? d.line, d.end_column ?? 1)),
        severity: d.severity === "note" ? "info" as const : d.severity,
        message: next?.severity === "hint" ? `${d.message}\nhint: ${next.message}` : d.message,
      }];
    });
    this.view.dispatch(setDiagnostics(this.view.state, marks));
  }
}
