// The commands that the page runs, and the parts of their JSON that it reads (docs/reference/json.md).
import { split } from "shlex";
import type { Files, Result } from "./program";
import { isTrailName, type Project, Refusal, type Settings } from "./project";
import { type Outcome, run } from "./runner";
import { withoutUnsupported } from "./unsupported";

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

export interface ProfileRow extends Place {
  name: string;
  kind: "variable" | "array" | "channel" | "process";
  values: number;
  estimated: boolean;
  low: number;
  high: number;
  names?: string[];
  follows?: string;
  trend: "steady" | "spreading" | "exhausted" | "growing";
}

export interface Claim {
  name: string | null;
  what: string;
  verdict: Verdict;
  message: string;
  error: string | null;
  trail: string | null;
}

export interface Report {
  verdict: Verdict;
  trail: string | null;
  claims: Claim[];
  not_covered: string[] | null;
  unselected: string[];
  deadlocks: number | null;
  vacuity: { findings: (Place & { claim: string | null; message: string })[] } | null;
  unreached: Statement[] | null;
  never_possible: Statement[] | null;
  unreached_incomplete: boolean | null;
  profile: { samples: number; rows: ProfileRow[]; advice: { text: string; see: string | null }[] } | null;
}

export interface Waiter {
  process: string;
  ended: boolean;
  valid_end: boolean;
  rank: number;
  waits: (Place & { statement: string; because: string })[];
  left_out: number;
}

export interface Simulation {
  end: string;
  error: { step: number; message: string } | null;
  next: { enabled: (Place & { text: string; fault: string | null; successor: boolean })[]; blocked: Waiter[] };
}

export interface Process {
  name: string;
  initial: string;
  locations: { name: string; valid_end: boolean; accepting: boolean }[];
  edges: (Place & { from: number; to: number; text: string; atomic: boolean })[];
}

/** A command that has ended. It keeps the files, so that its trails replay after the user has edited them. */
export interface Ended extends Outcome {
  /** As one would type them after `cairn`. */
  words: string[];
  files: Files;
  input?: string;
}

const JSON_FILE = "cairn-output.json", PAGE_FILE = "cairn-output.html";

function textOf(result: Result, name: string): string | undefined {
  const bytes = result.made.get(name);
  return bytes && new TextDecoder().decode(bytes);
}

export const reportOf = (check: Result) => JSON.parse(textOf(check, JSON_FILE) ?? "null") as Report | null;
export const simulationOf = (sim: Result) => JSON.parse(textOf(sim, JSON_FILE) ?? "null") as Simulation | null;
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
  const isOutput = (name: string) => isTrailName(name) || name === JSON_FILE || name === PAGE_FILE;
  return new Map(project.files.filter(({ name }) => !isOutput(name)).map(({ name, text }) => [name, text]));
}

async function cairn(words: string[], output: string[], files: Files, signal: AbortSignal,
  { showProgress, input }: { showProgress?: (line: string) => void; input?: string } = {}): Promise<Ended> {
  const { kept, warnings } = withoutUnsupported(words);
  // In front, where the user's last option cannot take them for its value.
  const outcome = await run({ words: kept.toSpliced(1, 0, "--diagnostics", "json", ...output), files, input }, signal, showProgress);
  return { ...outcome, messages: warnings + outcome.messages, words, files, input };
}

interface Request {
  command: string;
  /** Those of the check. The command gets the ones that it takes too, as `adapt` changes them. */
  options: string[];
  adapt?: (options: string[]) => string[];
  output?: string[];
  input?: string;
}

async function withOptions(project: Project, { command, options, adapt = same => same, output = [], input }: Request,
  signal: AbortSignal): Promise<Ended> {
  const words = [command, project.files[0].name], files = filesOf(project), shared = [];
  if (options.length > 0) {
    const taken = await run({ words: ["check", project.files[0].name, ...options], files: new Map(), optionsOf: command }, signal);
    if (taken.status !== 0) return { ...taken, words: [...words, ...options], files };
    shared.push(...taken.output.split("\n").slice(0, -1));
  }
  return cairn([...words, ...adapt(shared)], output, files, signal, { input });
}

/** Removes options that have a value. */
function without(options: string[], ...names: string[]): string[] {
  return options.filter((word, i) => !names.includes(word) && !names.includes(options[i - 1] ?? ""));
}

const CLAIMS = ["--ltl", "--claim", "--claim-file"];
const isNotQuiet = (word: string) => word !== "--quiet";
const typedOptions = ({ settings }: Project) => optionWords({ ...settings, property: "", fairness: "none" });

export function check(project: Project, signal: AbortSignal, showProgress: (line: string) => void): Promise<Ended> {
  const words = ["check", project.files[0].name, ...optionWords(project.settings)];
  return cairn(words, ["--json", JSON_FILE], filesOf(project), signal, { showProgress });
}

export function replay(ended: Ended, trail: string, bytes: Uint8Array<ArrayBuffer>, signal: AbortSignal): Promise<Ended> {
  const files = new Map([...ended.files, [trail, bytes]]);
  return cairn(["trail", ended.words[1] ?? "", trail], ["--html", PAGE_FILE], files, signal);
}

/** Repeats a replay or a simulation, so that its page has a table. */
export function tabulate({ words, files, input }: Ended, columns: string, signal: AbortSignal): Promise<Ended> {
  return cairn([...words, `--table=${columns}`], ["--html", PAGE_FILE], files, signal, { input });
}

/** Leaves out the claim, which would end the run as soon as that satisfies the formula. */
export function simulate(project: Project, steps: string, signal: AbortSignal): Promise<Ended> {
  const seed = ["--seed", String(Math.floor(Math.random() * 1e6))];
  return withOptions(project, {
    command: "sim", options: typedOptions(project), output: ["--html", PAGE_FILE],
    adapt: options => [...without(options, ...CLAIMS).filter(isNotQuiet), "--steps", steps, ...options.includes("--seed") ? [] : seed],
  }, signal);
}

/** Takes the events with these numbers, in the model without a claim. */
export function follow(project: Project, taken: number[], signal: AbortSignal): Promise<Ended> {
  // Such a model would read the numbers as its own input.
  if (project.files.some(({ text }) => /\bchan\s+STDIN\b/.test(text)))
    throw new Refusal("A model that reads STDIN needs a terminal: run cairn sim --interactive there.");
  return withOptions(project, {
    command: "sim", options: typedOptions(project), output: ["--html", PAGE_FILE, "--json", JSON_FILE], input: taken.join("\n"),
    adapt: options => [...without(options, "--seed", ...CLAIMS).filter(isNotQuiet), "--interactive"],
  }, signal);
}

/** The output is the state graph of the model without a claim. `depth` may be "". */
export function graph(project: Project, maxStates: number, depth: string, signal: AbortSignal): Promise<Ended> {
  return withOptions(project, {
    command: "graph", options: typedOptions(project),
    adapt: options => [...without(options, "--max-states", ...CLAIMS), "--max-states", String(maxStates), ...depth === "" ? [] : ["--depth", depth]],
  }, signal);
}

/** Reads the model without searching it. `claims` and `processes` are undefined if that fails. */
export async function read(project: Project, signal: AbortSignal): Promise<Ended & { claims?: string[]; processes?: Process[] }> {
  let options: string[] = [];
  try {
    options = split(project.settings.options);
  } catch { /* they are still being typed */ }
  const ended = await withOptions(project, { command: "info", options: withoutUnsupported(options).kept, output: ["--json", JSON_FILE] }, signal);
  const info = JSON.parse(textOf(ended, JSON_FILE) ?? "null") as { claim_symmetry: { name: string }[]; processes: Process[] } | null;
  return { ...ended, claims: info?.claim_symmetry.map(claim => claim.name), processes: info?.processes };
}
