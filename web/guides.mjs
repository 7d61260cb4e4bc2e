// Turns a guide into HTML for the page (src/guides.ts). Links to the examples, their checks and whole models get buttons.
import { basename } from "node:path";
import { Marked } from "marked";
import { join, split } from "shlex";

export const GUIDES = {
  tutorial: "../docs/start/tutorial.md",
  modelling: "../docs/start/modelling.md",
  patterns: "../docs/tasks/patterns.md",
  syntax: "../docs/start/syntax.md",
};

const escaped = text => text.replace(/[&<>"]/g, c => `&#${c.charCodeAt(0)};`);

/** Without the pipe and --quiet, which shorten the output in a terminal. */
function checkButton(line, models) {
  const [, model, rest] = /^(?:\$ )?cairn check models\/(\S+)(.*?)(?: \| .*)?$/.exec(line) ?? [];
  if (!models.includes(model) || rest.includes("--vary")) return "";
  const options = join(split(rest).filter(word => word !== "--quiet" && word !== "-q"));
  return `<button data-model="${model}" data-options="${escaped(options)}">Run</button>`;
}

/** In the guide to the syntax, each block of Promela is a whole model. It is named after its section. */
function openButton(text, section) {
  return `<button class="open" data-model="${section}.pml" data-text="${escaped(text)}\n">Open</button>`;
}

/** The site has no other pages of the manual, so links to them become text. */
export function guideOf(markdown, models, hasWholeModels) {
  let section = "";
  const renderer = {
    heading({ depth, text, tokens }) {
      section = text.toLowerCase().replace(/[^\w -]/g, "").replaceAll(" ", "-");
      return `<h${depth} data-section="${section}">${this.parser.parseInline(tokens)}</h${depth}>`;
    },
    code: ({ text, lang }) => `<pre>${hasWholeModels && lang === "promela" ? openButton(text, section) : ""}${text.split("\n").map(line => checkButton(line, models) + escaped(line)).join("\n")}</pre>`,
    html: () => "",
    image: () => "",
    link({ href, tokens }) {
      const text = this.parser.parseInline(tokens), guide = /(\w+)\.md/.exec(href)?.[1];
      if (models.includes(basename(href))) return `<button class="link" data-model="${basename(href)}">${text}</button>`;
      return guide in GUIDES ? `<button class="link" data-guide="${guide}">${text}</button>` : text;
    },
  };
  const html = new Marked({ renderer }).parse(markdown);
  const note = html.includes("data-options") ? '<p class="notice">Here, a model\'s name opens it in the editor, and Run starts a check.</p>' : "";
  const sections = html.split(/(?=<h2 )/).map(part => `<section>${part}</section>`);
  const rest = sections.findIndex(part => part.includes('data-section="not-in-spin"'));
  // The tables of plain Promela fill one screen, without the introduction.
  return rest < 0 ? note + sections.join("")
    : `<div class="sheet">${sections.slice(1, rest).join("")}</div>${sections.slice(rest).join("")}`;
}
