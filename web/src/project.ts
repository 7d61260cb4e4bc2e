// A project is a model, its included files and the settings of its check.

export interface TextFile {
  name: string;
  text: string;
}

export interface Settings {
  /** "", "ltl", or an option with its value, such as "--claim p". */
  property: string;
  formula: string;
  fairness: string;
  options: string;
}

export interface Project {
  /** The first is the model. */
  files: [TextFile, ...TextFile[]];
  settings: Settings;
}

export const NO_SETTINGS: Settings = { property: "", formula: "", fairness: "none", options: "" };
export const MAX_FILES = 200;

/** What a user can understand and mend. */
export class Refusal extends Error {}

export const isTrailName = (name: string): boolean => name.endsWith(".trail");

/** A relative path that stays in its folder, and that no command takes for an option. */
export function isFileName(name: string): boolean {
  return name.length < 250 && !/^-|\p{Cc}/u.test(name) && name.split("/").every(part => !["", ".", ".."].includes(part));
}

function members(value: unknown): Record<string, unknown> {
  return typeof value === "object" && value !== null ? value as Record<string, unknown> : {};
}

/** Reads what a link or the browser's storage holds, which may be anything. Undefined if it is no project. */
export function toProject(value: unknown): Project | undefined {
  const { files: given, settings: chosen } = members(value);
  const files: TextFile[] = [], settings = { ...NO_SETTINGS };
  if (!Array.isArray(given) || given.length > MAX_FILES) return undefined;
  for (const { name, text } of given.map(members)) {
    if (typeof name !== "string" || typeof text !== "string" || !isFileName(name) || files.some(f => f.name === name))
      return undefined;
    files.push({ name, text });
  }
  for (const key of Object.keys(settings) as (keyof Settings)[]) {
    const text = members(chosen)[key] ?? settings[key];
    if (typeof text !== "string" || /[\r\n]/.test(text)) return undefined;
    settings[key] = text;
  }
  // The menus must be able to show all that a check would be given.
  const isShown = /^(|ltl|--claim \S+|--property (safety|deadlock|acceptance|progress))$/.test(settings.property) &&
    ["none", "weak", "strong"].includes(settings.fairness);
  const [model, ...others] = files;
  return model && isShown ? { files: [model, ...others], settings } : undefined;
}
