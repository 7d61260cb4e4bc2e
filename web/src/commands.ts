// The commands that the page runs, and the parts of their JSON that it reads (docs/reference/json.md).
import { split } from "shlex";
import type { Files, Result } from "./program";
import { type Project, Refusal, type Settings } from "./project";
import { run } from "./runner";

export interface Place {
  file: string | null;
  line: number | null;
  column?: number | null;
}

export interface Diagnostic extends Place {
  severity: "error" | "warning" | "note" | "hint";
  message: string;
  end_line?: number | null;
  end_column?: number | null;
}

export type Verdict = "verified" | "violated" | "inconclusive" | "rejected";
export type Statement = Place & { process: string; text: string };

export interface Report {
  verdict: Verdict;
  trail: string | null;
  claims: { name: string | null; what: string; verdict: Verdict; message: string; trail: string | null }[];
  not_covered: string[] | null;
  deadlocks: number | null;
  vacuity: { findings: (Place & { claim: string | null; message: string })[] } | null;
  unreached: Statement[] | null;
  never_possible: Statement[] | null;
  unreached_incomplete: boolean | null;
}

/** A command that has ended. It keeps the files, so that its trails replay after the user has edited them. */
export interface Ended extends Result {
  /** As one would type them after `cairn`. */
  words: string[];
  files: Files;
}

const JSON_FILE = "cairn-output.json", PAGE_FILE = "cairn-output.html";

function textOf(result: Result, name: string): string | undefined {
  const bytes = result.made.get(name);
  return bytes && new TextDecoder().decode(bytes);
}

export const reportOf = (check: Result) => JSON.parse(textOf(check, JSON_FILE) ?? "null") as Report | null;
export const pageOf = (result: Result) => textOf(result, PAGE_FILE);

/** Messages about the model are JSON. Others, such as those about the options, are plain lines. */
export function diagnosticsOf({ messages }: Result): Diagnostic[] {
  return messages.split("\n").filter(line => line !== "").map(line => {
    try {
      if (line.startsWith("{\"severity\"")) return JSON.parse(line) as Diagnostic;
    } catch { /* it only looks like one */ }
    const [, severity = "note", message = line] = /^(error|warning|note|hint): (.*)/.exec(line) ?? [];
    return { severity: severity as Diagnostic["severity"], message, file: null, line: null };
  });
}

function optionWords({ property, formula, fairness, options }: Settings): string[] {
  if (property === "ltl" && formula.trim() === "") throw new Refusal("Type a formula, such as [] (x > 0).");
  const chosen = property === "ltl" ? ["--ltl", formula] : property === "" ? [] : property.split(" ");
  try {
    return [...split(options), ...chosen, ...fairness === "none" ? [] : ["--fairness", fairness]];
  } catch {
    throw new Refusal("The options have a quote or a backslash that is not closed.");
  }
}

/** Without any that a command might write, since only new files come back. */
function filesOf(project: Project): Files {
  const isOutput = (name: string) => name.endsWith(".trail") || name === JSON_FILE || name === PAGE_FILE;
  return new Map(project.files.filter(({ name }) => !isOutput(name)).map(({ name, text }) => [name, text]));
}

async function cairn(words: string[], output: string[], files: Files, signal: AbortSignal,
  showProgress?: (line: string) => void): Promise<Ended> {
  // In front, where the user's last option cannot take them for its value.
  const all = words.toSpliced(1, 0, "--diagnostics", "json", ...output);
  return { ...await run({ words: all, files }, signal, showProgress), words, files };
}

/** Runs a command on the model, with those options of the check that it takes too, and with those that `more` adds. */
async function withOptions(command: string, project: Project, options: string[], output: string[], signal: AbortSignal,
  more: (words: string[]) => string[] = () => []): Promise<Ended> {
  const words = [command, project.files[0].name], files = filesOf(project);
  if (options.length > 0) {
    const taken = await run({ words: ["check", project.files[0].name, ...options], files: new Map(), optionsOf: command }, signal);
    if (taken.status !== 0) return { ...taken, words: [...words, ...options], files };
    words.push(...taken.output.split("\n").slice(0, -1));
  }
  return cairn([...words, ...more(words)], output, files, signal);
}

export function check(project: Project, signal: AbortSignal, showProgress: (line: string) => void): Promise<Ended> {
  const words = ["check", project.files[0].name, ...optionWords(project.settings)];
  return cairn(words, ["--json", JSON_FILE], filesOf(project), signal, showProgress);
}

export function replay(ended: Ended, trail: string, bytes: Uint8Array<ArrayBuffer>, signal: AbortSignal): Promise<Ended> {
  const files = new Map([...ended.files, [trail, bytes]]);
  return cairn(["trail", ended.words[1] ?? "", trail], ["--html", PAGE_FILE], files, signal);
}

export function simulate(project: Project, steps: string, signal: AbortSignal): Promise<Ended> {
  const seed = ["--seed", String(Math.floor(Math.random() * 1e6))];
  return withOptions("sim", project, optionWords(project.settings), ["--html", PAGE_FILE], signal,
    words => ["--steps", steps, ...words.includes("--seed") ? [] : seed]);
}

/** Reads the model without searching it. `claims` is undefined if that fails. */
export async function read(project: Project, signal: AbortSignal): Promise<Ended & { claims?: string[] }> {
  let options: string[] = [];
  try {
    options = split(project.settings.options);
  } catch { /* they are still being typed */ }
  const ended = await withOptions("info", project, options, ["--json", JSON_FILE], signal);
  const info = JSON.parse(textOf(ended, JSON_FILE) ?? "null") as { claim_symmetry: { name: string }[] } | null;
  return { ...ended, claims: info?.claim_symmetry.map(claim => claim.name) };
}
