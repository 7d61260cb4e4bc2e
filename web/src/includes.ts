// Finds the files of a project that its check may read. Conditions are not evaluated, since a user may change the macros.
import { split } from "shlex";
import type { Project, TextFile } from "./project";

const LITERAL_OR_COMMENT = /("(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])')|\/\/.*|\/\*[^]*?(?:\*\/|$)/g;

export function withoutComments(text: string): string {
  return text.replace(/\\\r?\n/g, "").replace(LITERAL_OR_COMMENT, (_all, literal?: string) => literal ?? " ");
}

function normalised(path: string): string {
  const parts: string[] = [];
  for (const part of path.split("/"))
    if (part === ".." && parts.length > 0 && parts.at(-1) !== "..") parts.pop();
    else if (part !== "." && part !== "") parts.push(part);
  return parts.join("/");
}

/** The values of an option, whether they follow as a word or are attached to its name. */
function valuesOf(words: string[], name: RegExp): string[] {
  return words.flatMap((word, i) => name.test(word) ? [word.replace(name, "") || (words[i + 1] ?? "")] : []);
}

/** The names that follow `#include`. A macro stands for those of all its definitions. */
function namesIn(operand: string, definitions: string, seen: string[] = []): string[] {
  const [, quoted, bracketed, macro = ""] = /^(?:"(.*?)"|<(.*?)>|(\w+))/.exec(operand) ?? [];
  if (macro === "") return [quoted ?? bracketed ?? ""];
  if (seen.includes(macro)) return [];
  const bodies = definitions.matchAll(new RegExp(`^[ \\t]*#[ \\t]*define[ \\t]+${macro}[ \\t]+(.*)`, "gm"));
  return [...bodies].flatMap(([, body = ""]) => namesIn(body, definitions, [...seen, macro]));
}

function wordsOf(options: string): string[] {
  try {
    return split(options);
  } catch {
    return []; // a check would refuse them
  }
}

/** The project with only its model, the claims and the specification that its options name, and what these include. */
export function withoutUnused({ files, settings }: Project): Project {
  const words = wordsOf(settings.options), folders = valuesOf(words, /^(-I|--include(=|$))/);
  const find = (paths: string[]) => paths.flatMap(path => files.filter(file => file.name === normalised(path))).slice(0, 1);
  const used = new Set<TextFile>([files[0], ...valuesOf(words, /^--(claim|claim-file|refines)(=|$)/).flatMap(path => find([path]))]);
  let definitions = valuesOf(words, /^(-D|--define(=|$))/).map(macro => `#define ${macro.replace("=", " ")}\n`).join("");
  for (let before = 0; before < used.size;) {
    before = used.size;
    const texts = [...used].map(({ name, text }) => ({ folder: `${name}/..`, text: withoutComments(text) }));
    definitions += texts.map(({ text }) => `${text}\n`).join("");
    for (const { folder, text } of texts)
      for (const [, operand = ""] of text.matchAll(/^[ \t]*#[ \t]*include[ \t]*(.*)/gm))
        for (const name of namesIn(operand, definitions))
          for (const file of find([folder, ...folders].map(place => `${place}/${name}`))) used.add(file);
  }
  return { files: [files[0], ...files.slice(1).filter(file => used.has(file))], settings };
}
