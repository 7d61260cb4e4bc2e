// Connects the parts of the page. See docs/internals/systems.md.
import { check, diagnosticsOf, read, simulate } from "./commands";
import { button, byId, copy, element } from "./dom";
import { deleteDraft, keepDraft, keepSession, lastSession, type Session } from "./drafts";
import { Editor } from "./editor";
import { modelFirst, readFiles, save } from "./files";
import { fromFragment, isLink, toFragment } from "./link";
import { sessionOf, showMenu, watchMenu } from "./menu";
import { MAX_FILES, NO_SETTINGS, type Project, Refusal, type TextFile } from "./project";
import { Results } from "./results";
import { STOPPED } from "./runner";
import { showProperties, showSettings, watchSettings } from "./settings";

/** The model is read this long after the last key, and for at most that long. */
const READ_DELAY_MS = 250, READ_LIMIT_MS = 10_000;

const editor = new Editor(() => changed(true), chooseModel), results = new Results(editor);
let session = lastSession() ?? firstExample();
let isKept = true; // false while the browser refuses to store an edit
let checked: string | undefined; // the project of the result that is shown or awaited, as JSON
let reading = new AbortController(), running: AbortController | undefined;

function firstExample(): Session {
  const first = sessionOf(EXAMPLES[0]?.title ?? "");
  if (!first) throw new Error("there are no examples");
  return first;
}

// ---- notices ----

function notify(...parts: (Node | string)[]): void {
  const dismiss = button("Dismiss", () => notify(), "link");
  byId("notice", HTMLElement).replaceChildren(...parts, ...parts.length > 0 ? [dismiss] : []);
}

function attempt(action: Promise<void>): void {
  action.catch((error: unknown) => notify(error instanceof Refusal ? error.message : `That has failed: ${String(error)}`));
}

// ---- the project ----

async function readModel(signal: AbortSignal): Promise<void> {
  const limit = new AbortController(), timer = setTimeout(() => limit.abort(), READ_LIMIT_MS);
  signal.addEventListener("abort", () => limit.abort());
  const ended = await read(session.project, limit.signal);
  clearTimeout(timer);
  if (signal.aborted) return;
  const message = ended.failure === STOPPED ? "the model takes too long to read while typing; check it" : ended.failure;
  editor.showDiagnostics(message === undefined ? diagnosticsOf(ended) : [{ severity: "warning", message, file: null, line: null }]);
  if (ended.claims) showProperties(session.project, ended.claims);
}

function readSoon(delay: number): void {
  reading.abort();
  const { signal } = reading = new AbortController();
  setTimeout(() => {
    if (!signal.aborted) attempt(readModel(signal));
  }, delay);
}

/** Settings alone make no draft of an example. */
function changed(hasNewText: boolean): void {
  const before = session.key;
  if (hasNewText || before !== undefined) isKept = keepDraft(session);
  keepSession(session);
  byId("unkept", HTMLElement).hidden = isKept;
  if (session.key !== before) showMenu(session);
  results.markStale(checked !== undefined && checked !== JSON.stringify(session.project));
  readSoon(READ_DELAY_MS);
}

/** False if the user prefers to stay with a text that is stored nowhere. */
function open(next: Session): boolean {
  const isLeft = isKept || next === session || confirm("The browser could not store your changes. Leave them?");
  if (isLeft && next !== session) {
    session = next;
    isKept = byId("unkept", HTMLElement).hidden = true;
  }
  showMenu(session);
  if (!isLeft) return false;
  running?.abort();
  checked = running = undefined;
  showBusy(false);
  notify();
  results.clear();
  editor.open(session.project.files);
  showSettings(session.project);
  keepSession(session);
  readSoon(0);
  return true;
}

function chooseModel(file: TextFile): void {
  session.project.files = [file, ...session.project.files.filter(other => other !== file)];
  editor.open(session.project.files);
  changed(false);
}

/** Added files go into a new draft if they replace others. */
async function openFiles(chosen: File[], areAdded: boolean): Promise<void> {
  const { files, leftOut } = await readFiles(chosen), old = session.project;
  let all: Project["files"] | undefined = modelFirst(files);
  if (all && areAdded) {
    const newer = (file: TextFile) => files.find(({ name }) => name === file.name) ?? { ...file };
    all = [newer(old.files[0]), ...old.files.slice(1).map(newer)];
    all.push(...files.filter(({ name }) => !old.files.some(file => file.name === name)));
    if (all.length > MAX_FILES) throw new Refusal(`A model may have at most ${MAX_FILES} files here.`);
  }
  const onlyAdds = areAdded && all?.length === old.files.length + files.length;
  if (all && open({ ...onlyAdds && session, project: { files: all, settings: areAdded ? old.settings : NO_SETTINGS } })) changed(true);
  if (leftOut.length > 0) notify(`Left out, as no text or for its name: ${leftOut.join(", ")}.`);
  else if (!all) notify("There is no model among these files.");
}

/** The fragment is removed, so that a reload shows the user's edits. */
async function openLink(): Promise<void> {
  const fragment = location.hash;
  if (!isLink(fragment)) return;
  history.replaceState(null, "", location.pathname + location.search);
  if (open({ project: await fromFragment(fragment) }))
    notify("This model came with the link. Press Check to check it. Your own drafts are still in the menu.");
}

async function share(): Promise<void> {
  const value = location.href.replace(/#.*/, "") + await toFragment(session.project);
  const field = element("input", { value, readOnly: true, ariaLabel: "The link" });
  notify(await copy(value) ? "Copied. This link holds the model and its options:" : "This link holds the model and its options:", field);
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

async function start(isCheck: boolean): Promise<void> {
  const steps = byId("steps", HTMLInputElement);
  if (!isCheck && !steps.reportValidity()) return;
  running?.abort();
  const own = running = new AbortController();
  let progress = "";
  const showProgress = (line: string) => byId("progress", HTMLElement).textContent = progress = line;
  checked = JSON.stringify(session.project);
  results.clear(true);
  showBusy(true);
  try {
    const ended = await (isCheck ? check(session.project, own.signal, showProgress) : simulate(session.project, steps.value, own.signal));
    if (running === own && isCheck) results.showCheck(ended, progress);
    else if (running === own) results.showSimulation(ended);
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    results.showRefusal(error.message);
  } finally {
    if (running === own) showBusy(false);
  }
}

// ---- controls ----

function onClick(id: string, action: () => void): void {
  byId(id, HTMLButtonElement).onclick = action;
}

function choose(properties: Partial<HTMLInputElement>, areAdded: boolean): void {
  const input = element("input", { type: "file", multiple: true, hidden: true, ...properties });
  input.onchange = () => attempt(openFiles([...input.files ?? []], areAdded));
  byId("chooser", HTMLElement).replaceChildren(input);
  input.click();
}

onClick("open", () => choose({}, false));
onClick("open-folder", () => choose({ webkitdirectory: true }, false));
onClick("add", () => choose({}, true));
onClick("save", () => save(session.project));
onClick("share", () => attempt(share()));
onClick("simulate", () => attempt(start(false)));
onClick("stop", () => running?.abort());
onClick("delete", () => {
  if (session.key === undefined || !confirm(`Delete this draft of ${session.project.files[0].name}?`)) return;
  deleteDraft(session.key);
  isKept = true;
  open(firstExample());
  byId("models", HTMLElement).focus();
});
byId("settings", HTMLFormElement).onsubmit = event => {
  event.preventDefault();
  attempt(start(true));
};
watchMenu(() => session, open);
watchSettings(settings => {
  session.project.settings = settings;
  changed(false);
});

addEventListener("keydown", event => {
  const isCommand = (event.ctrlKey || event.metaKey) && !event.altKey;
  if (event.defaultPrevented) return;
  if (isCommand && event.key === "Enter") attempt(start(!event.shiftKey));
  else if (isCommand && event.key === "s") save(session.project);
  else if (event.key === "Escape" && running) running.abort();
  else return;
  event.preventDefault();
});
// Before the editor, which would paste the file's text.
for (const kind of ["dragover", "drop"] as const)
  addEventListener(kind, event => {
    if (!event.dataTransfer?.types.includes("Files")) return;
    event.preventDefault();
    event.stopPropagation();
    if (kind === "drop") attempt(openFiles([...event.dataTransfer.files], false));
  }, true);
addEventListener("beforeunload", event => {
  if (!isKept) event.preventDefault();
});
addEventListener("hashchange", () => attempt(openLink()));

open(session);
attempt(openLink());
