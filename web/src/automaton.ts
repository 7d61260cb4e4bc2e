// The automaton of a process, in Graphviz's language.
import type { Process } from "./commands";

const MAX_LABEL = 120;

/** Graphviz would read backslashes and entities. */
function label(text: string): string {
  const short = text.length > MAX_LABEL ? `${text.slice(0, MAX_LABEL)}…` : text;
  const lines = short.replace(/[\p{Cc}\p{Cs}]/gu, " ").match(/.{1,28}(?: |$)|\S+/g) ?? [];
  return `label="${lines.map(line => ` ${line.trim().replace(/["\\]/g, "\\$&").replaceAll("&", "&amp;")} `).join("\\n")}"`;
}

/** Edge i has the id "statement-i". */
export function automatonOf({ initial, locations, edges }: Process): string {
  const used = new Set(edges.flatMap(({ from, to }) => [from, to]));
  return [
    'digraph { graph [nodesep=0.3, ranksep=0.2]; edge [fontsize=10, arrowsize=0.7];',
    'node [shape=box, style=rounded, height=0.28, fontsize=10]; start [shape=point, height=0.08];',
    `start -> ${locations.findIndex(({ name }) => name === initial)};`,
    ...locations.map(({ name, valid_end, accepting }, i) =>
      name === initial || used.has(i) ? `${i} [${label(name === "-end-" ? "has ended" : name)}, peripheries=${valid_end || accepting ? 2 : 1}];` : ""),
    ...edges.map(({ from, to, text, atomic }, i) => `${from} -> ${to} [id="statement-${i}", ${label(text)}, style=${atomic ? "dashed" : "solid"}];`),
    "}",
  ].join("\n");
}
