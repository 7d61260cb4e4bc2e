// Connects the parts of the page. See src/base/system/README.md.
import { Choices } from "./choices";
import { check, diagnosticsOf, type Ended, follow, read, simulate } from "./commands";
import { button, byId, copy, element } from "./dom";
import { deleteDraft, keepDraft, keepSession, lastSession, LINK, type Session } from "./drafts";
import { Drawings } from "./drawings";
import { Editor } from "./editor";
import { readFiles, save } from "./files";
import { showGuide } from "./guides";
import { withoutUnused } from "./includes";
import { fromFragment, isLink, toFragment } from "./link";
import { sessionOf, showMenu, watchMenu } from "./menu";
import { findModels, mayBeModel, withModel } from "./models";
import { shownPanel, showPanel, watchPanels } from "./panels";
import { isFileName, MAX_FILES, NO_SETTINGS, type Project, Refusal, type TextFile } from "./project";
import { Results } from "./results";
import { RunView } from "./run";
import { INTERRUPT, STOPPED } from "./runner";
import { showProperties, showSettings, watchSettings } from "./settings";

/** The model is read this long after the last key, and for at most that long. */
const READ_DELAY_MS = 250, READ_LIMIT_MS = 10_000;

const editor = new Editor(() => changed(true), fileTools), runView = new RunView(editor, takeKey), results = new Results(editor, runView);
const choices = new Choices(editor, startChosen), drawings = new Drawings(editor, redraw);
let session = lastSession() ?? firstExample();
let checked: string | undefined; // the project of the result that is shown or awaited, as JSON
let hasReadFailed = false, showsFailure = false;
let reading = new AbortController(), running: AbortController | undefined;

function firstExample(): Session {
  const first = sessionOf(EXAMPLES[0]?.title ?? "");
  if (!first) throw new Error("there are no examples");
  return first;
}

// ---- notices ----

/** A notice stays until the project changes. */
function notify(...parts: (Node | string)[]): void {
  showsFailure = false;
  const dismiss = button("Dismiss", () => notify(), "link");
  byId("notice", HTMLElement).replaceChildren(...parts, ...parts.length > 0 ? [dismiss] : []);
}

/** This one also goes when a command starts or a panel is chosen. */
function showFailure(text: string): void {
  notify(text);
  showsFailure = true;
}

function attempt(action: Promise<void>): void {
  action.catch((error: unknown) => showFailure(error instanceof Refusal ? error.message : `That has failed: ${String(error)}`));
}

// ---- the project ----

async function readModel(signal: AbortSignal): Promise<void> {
  const limit = new AbortController(), timer = setTimeout(() => limit.abort(), READ_LIMIT_MS);
  signal.addEventListener("abort", () => limit.abort());
  const ended = await read(session.project, limit.signal);
  clearTimeout(timer);
  if (signal.aborted) return;
  hasReadFailed = ended.failure !== undefined && ended.failure !== STOPPED;
  const message = ended.failure === STOPPED ? "the model takes too long to read while typing; check it" : ended.failure;
  editor.showDiagnostics(message === undefined ? diagnosticsOf(ended) : [{ severity: "warning", message, file: null, line: null }]);
  if (ended.claims) showProperties(session.project, ended.claims);
}

function redraw(): void {
  attempt(drawings.show(shownPanel(), session.project));
}

function markStale(): void {
  const isStale = checked !== undefined && checked !== JSON.stringify(session.project);
  results.markStale(isStale);
  choices.markStale(isStale);
}

function readSoon(delay: number): void {
  reading.abort();
  const { signal } = reading = new AbortController();
  setTimeout(() => {
    if (signal.aborted) return;
    attempt(readModel(signal));
    redraw();
  }, delay);
}

/** A choice in a menu makes no draft of an example. */
function changed(hasNewText: boolean): void {
  const before = session.key;
  if (hasNewText || before !== undefined) keepDraft(session);
  keepSession(session);
  byId("unkept", HTMLElement).hidden = !session.isUnkept;
  if (session.key !== before) showMenu(session);
  notify();
  markStale();
  readSoon(READ_DELAY_MS);
}

/** False if the user prefers to stay with a text that is stored nowhere. */
function open(next: Session): boolean {
  const isLeft = !session.isUnkept || next === session || confirm("The browser could not store your changes. Leave them?");
  if (isLeft) session = next;
  byId("unkept", HTMLElement).hidden = !session.isUnkept;
  showMenu(session);
  if (!isLeft) return false;
  running?.abort();
  checked = running = undefined;
  showBusy(false);
  notify();
  results.clear();
  choices.hide();
  markStale();
  runView.clearColumns();
  editor.open(session.project.files);
  showSettings(session.project);
  keepSession(session);
  readSoon(0);
  return true;
}

function openFromGuide(next: Session, isChecked: boolean): void {
  if (!open(next)) return;
  if (isChecked) startCheck();
  else scrollTo(0, 0);
}

function setFiles(files: Project["files"], shown?: TextFile): void {
  session.project.files = files;
  editor.open(files, shown);
  changed(true);
  showMenu(session);
  byId("add", HTMLElement).focus();
}

function rename(file: TextFile): void {
  const { files } = session.project, name = prompt("The file's name, with its folder if an #include has one:", file.name)?.trim();
  if (name === undefined || name === file.name) return;
  const renamed = { ...file, name };
  if (!isFileName(name) || files.some(other => other.name === name)) showFailure("That name is taken, or is no name of a file.");
  else setFiles(files.map(other => other === file ? renamed : other) as Project["files"], renamed);
}

function fileTools(file: TextFile): HTMLElement[] {
  const [model, ...included] = session.project.files, others = included.filter(other => other !== file);
  const tools = [button("Rename", () => rename(file), "link")];
  if (file === model) return tools;
  if (mayBeModel(file)) tools.unshift(button("Make it the model", () => setFiles([file, model, ...others]), "link"));
  return [...tools, button("Remove", () => {
    if (confirm(`Remove ${file.name} from this draft?`)) setFiles([model, ...others]);
  }, "link")];
}

function noteLeftOut(names: string[]): void {
  if (names.length > 0) notify(`Left out, as no source file or for its name: ${names.join(", ")}.`);
}

/** The files go into a new draft if they replace others. */
async function addFiles(chosen: File[]): Promise<void> {
  const { files, leftOut } = await readFiles(chosen), old = session.project;
  const newer = (file: TextFile) => files.find(({ name }) => name === file.name) ?? { ...file };
  const all: Project["files"] = [newer(old.files[0]), ...old.files.slice(1).map(newer)];
  all.push(...files.filter(({ name }) => !old.files.some(file => file.name === name)));
  if (all.length > MAX_FILES) throw new Refusal(`A model may have at most ${MAX_FILES} files here.`);
  const onlyAdds = all.length === old.files.length + files.length;
  if (files.length > 0 && open({ ...onlyAdds && session, project: { files: all, settings: old.settings } })) changed(true);
  noteLeftOut(leftOut);
}

function askForModel(models: TextFile[], take: (model: TextFile) => void): void {
  const buttons = models.map(model => button(model.name, () => take(model)));
  notify(element("span", { className: "question" }, "Which file is the model?", ...buttons));
  buttons[0]?.focus();
}

/** A single file that the user has picked is the model, whatever it holds. */
async function openFiles(chosen: File[]): Promise<void> {
  const { files, leftOut } = await readFiles(chosen), isPicked = chosen.length === 1 && !chosen[0]?.webkitRelativePath;
  const { models, isCertain } = isPicked ? { models: files, isCertain: true } : findModels(files), [first] = models;
  const take = (model: TextFile) => {
    if (open({ project: { files: withModel(model, files), settings: NO_SETTINGS } })) changed(true);
    noteLeftOut(leftOut);
  };
  if (!first) throw new Refusal(`There is no model among these files${leftOut.length > 0 ? `; left out: ${leftOut.join(", ")}` : ""}.`);
  if (isCertain) take(first);
  else askForModel(models, take);
}

/** The fragment is removed, so that a reload shows the user's edits. */
async function openLink(): Promise<void> {
  const fragment = location.hash;
  if (!isLink(fragment)) return;
  history.replaceState(null, "", location.pathname + location.search);
  const linked = { project: await fromFragment(fragment), example: LINK };
  const options = linked.project.settings.options.replace(/\s+/g, " ").trim();
  keepSession(linked, LINK);
  if (open(linked))
    notify(`This model came with the link${options && `, with the options ${options}`}. Your own drafts are still in the menu.`);
}

async function share(): Promise<void> {
  const shared = withoutUnused(session.project), names = shared.files.map(file => file.name).join(", ");
  const value = location.href.replace(/#.*/, "") + await toFragment(shared);
  const field = element("input", { value, readOnly: true, ariaLabel: "The link" });
  notify(`${await copy(value) ? "Copied. " : ""}This link holds ${names} and the options:`, field);
  field.focus();
  field.select();
}

// ---- running ----

function showBusy(isBusy: boolean): void {
  const stop = byId("stop", HTMLButtonElement);
  if (!isBusy && document.activeElement === stop) byId("check", HTMLElement).focus();
  stop.disabled = !isBusy;
  byId("busy", HTMLElement).hidden = !isBusy;
  byId("progress", HTMLElement).textContent = "starting";
}

/** With `continues`, the last result stays in view until `show` replaces it. */
async function start(command: (signal: AbortSignal) => Promise<Ended>, show: (ended: Ended) => void, continues = false): Promise<void> {
  running?.abort();
  const own = running = new AbortController();
  checked = JSON.stringify(session.project);
  if (!continues) {
    results.clear(true);
    choices.hide();
    showPanel("result");
  }
  markStale();
  showBusy(true);
  try {
    const ended = await command(own.signal);
    if (running === own) show(ended);
    if (hasReadFailed && ended.failure === undefined) readSoon(0);
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    results.showRefusal(error.message);
  } finally {
    if (running === own) {
      running = undefined;
      showBusy(false);
    }
  }
}

function startCheck(): void {
  let most = 0; // searches take turns, and the line shows the current one
  const showProgress = (line: string) => {
    byId("progress", HTMLElement).textContent = line;
    most = Math.max(most, Number(/(?<!sets): ([\d,]+) states/.exec(line)?.[1]?.replaceAll(",", "") ?? 0));
  };
  attempt(start(signal => check(session.project, signal, showProgress), ended => results.showCheck(ended, most)));
}

function startRandom(): void {
  const steps = byId("steps", HTMLInputElement);
  if (steps.reportValidity()) attempt(start(signal => simulate(session.project, steps.value, signal), ended => results.showSimulation(ended)));
}

function startChosen(taken: number[]): void {
  attempt(start(signal => follow(session.project, taken, signal), ended => {
    results.showChosen(ended, taken.length);
    choices.show(ended, taken);
  }, taken.length > 0));
}

// ---- controls ----

function onClick(id: string, action: () => void): void {
  byId(id, HTMLButtonElement).onclick = action;
}

function choose(properties: Partial<HTMLInputElement>, take: (chosen: File[]) => Promise<void>): void {
  const input = element("input", { type: "file", multiple: true, hidden: true, ...properties });
  input.onchange = () => attempt(take([...input.files ?? []]));
  byId("chooser", HTMLElement).replaceChildren(input);
  input.click();
}

onClick("open", () => choose({}, openFiles));
onClick("open-folder", () => choose({ webkitdirectory: true }, openFiles));
onClick("add", () => choose({}, addFiles));
onClick("save", () => save(session.project));
onClick("share", () => attempt(share()));
onClick("simulate", startRandom);
onClick("interact", () => startChosen([]));
onClick("stop", () => running?.abort(INTERRUPT));
onClick("delete", () => {
  if (session.key === undefined || !confirm(`Delete this draft of ${session.project.files[0].name}?`)) return;
  deleteDraft(session);
  open(firstExample());
  byId("models", HTMLElement).focus();
});
byId("settings", HTMLFormElement).onsubmit = event => {
  event.preventDefault();
  startCheck();
};
runView.onStep = step => choices.select(step);
watchPanels((name, section) => {
  if (showsFailure) notify();
  redraw();
  attempt(showGuide(name, section, openFromGuide));
});
watchMenu(() => session, open);
watchSettings((settings, isTyped) => {
  session.project.settings = settings;
  changed(isTyped);
});

/** False if the key means nothing here. */
function takeKey({ key, ctrlKey, metaKey, altKey, shiftKey }: Partial<KeyboardEvent>): boolean {
  const isCommand = (ctrlKey === true || metaKey === true) && !altKey;
  if (isCommand && key === "Enter") (shiftKey ? startRandom : startCheck)();
  else if (isCommand && key === "s") save(session.project);
  else if (key === "Escape" && running) running.abort(INTERRUPT);
  else return false;
  return true;
}

addEventListener("keydown", event => {
  if (takeKey(event)) event.preventDefault();
}, true);
// Before the editor, which would paste the file's text.
for (const kind of ["dragover", "drop"] as const)
  addEventListener(kind, event => {
    if (!event.dataTransfer?.types.includes("Files")) return;
    event.preventDefault();
    event.stopPropagation();
    if (kind === "drop") attempt(openFiles([...event.dataTransfer.files]));
  }, true);
addEventListener("beforeunload", event => {
  if (session.isUnkept) event.preventDefault();
});
addEventListener("hashchange", () => attempt(openLink()));

open(session);
attempt(openLink());
