// Indentation with Enter and Tab, for Promela and DVE.
import { indentLess, indentMore } from "@codemirror/commands";
import { type IndentContext, indentOnInput, indentService } from "@codemirror/language";
import { EditorState, type Extension } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";

const NO_CODE = /\/\*[^]*?(\*\/|$)|\/\/.*|"(\\.|[^"\\\n])*"|'\\?.'|(?<=^|\n)[ \t]*#.*/g;
/** Lines that are indented anew as they are typed. After "fi", a further letter undoes that. */
const TYPED = /^\s*(::|\}|(od|fi)\w?)$/;

/** The columns of a block's end, and of its next statement. */
interface Block {
  end: number;
  body: number;
  /** That of its last `::`. */
  option?: number;
}

/** The innermost one that is open after the text. The user's own indentation is continued. */
function blockAfter(text: string, context: IndentContext): Block {
  const outer: Block[] = [];
  let block: Block = { end: 0, body: 0 };
  for (const line of text.replace(NO_CODE, part => part.replace(/\S/g, " ")).split("\n")) {
    const start = line.search(/\S/), column = (offset: number) => context.countColumn(line, offset);
    if (start >= 0 && !/^\s*\w+\s*:/.test(line)) block.body = column(start);
    for (const { 0: word, index } of line.matchAll(/[{}]|::|\b(do|od|if|fi)\b/g))
      if (word === "::") block = { ...block, option: column(index), body: column(index) + ":: ".length };
      else if (["}", "od", "fi"].includes(word)) block = outer.pop() ?? block;
      else {
        outer.push(block);
        block = word === "{" ? { end: block.body, body: block.body + context.unit } : { end: column(index), body: column(index) };
      }
  }
  return block;
}

function indentationAt(context: IndentContext, position: number): number {
  const { end, body, option } = blockAfter(context.state.sliceDoc(0, position), context), next = context.textAfterPos(position);
  return /^\s*::/.test(next) ? option ?? end : /^\s*(\}|od\b|fi\b)/.test(next) ? end : body;
}

/** Tab passes through the editor until the user clicks or types there, and again after Escape. */
export function indentation(): Extension {
  let isInUse = false;
  return [
    indentService.of(indentationAt), indentOnInput(), EditorState.languageData.of(() => [{ indentOnInput: TYPED }]),
    keymap.of([{ key: "Tab", run: view => isInUse && indentMore(view), shift: view => isInUse && indentLess(view) }]),
    EditorView.domEventObservers({
      mousedown: () => { isInUse = true; },
      keydown: ({ key }) => { if (key !== "Tab" && key !== "Shift") isInUse = key !== "Escape"; },
      blur: () => { if (document.hasFocus()) isInUse = false; },
    }),
  ];
}
