// Finds the model among a user's files. A wrong guess could put a private note into a shared link.
import { withoutComments, withoutUnused } from "./includes";
import { NO_SETTINGS, type Project, type TextFile } from "./project";

/** A process in Promela or DVE, a net, or a model in C. */
const PROCESS = /(\b|D_)proctype\s+\w+\s*\(|\binit\s*(priority\s+\w+\s*)?\{|\bprocess\s+\w+\s*\{|<pnml\b|\bcairn_model\b/;

const hasExtension = ({ name }: TextFile) => EXTENSIONS.some(extension => name.toLowerCase().endsWith(extension));
const hasProcess = ({ text }: TextFile) => PROCESS.test(withoutComments(text));

export const mayBeModel = (file: TextFile): boolean => hasExtension(file) || hasProcess(file);

export function withModel(model: TextFile, files: TextFile[]): Project["files"] {
  return [model, ...files.filter(file => file !== model)];
}

/** The files that may be the model. Unless `isCertain`, the user must choose. */
export function findModels(files: TextFile[]): { models: TextFile[]; isCertain: boolean } {
  const possible = files.filter(mayBeModel), processes = new Set(files.filter(hasProcess));
  const used = new Map(possible.map(file => [file, withoutUnused({ files: withModel(file, files), settings: NO_SETTINGS }).files]));
  const includes = (file: TextFile, other: TextFile) => used.get(file)?.includes(other);
  const runs = (file: TextFile) => used.get(file)?.some(part => processes.has(part)) === true;
  const likely = possible.filter(file => hasExtension(file) && runs(file)), best = likely.length > 0 ? likely : possible;
  const models = best.filter(file => !best.some(other => includes(other, file) && !includes(file, other)));
  return { models, isCertain: models.length === 1 && models.every(runs) };
}
