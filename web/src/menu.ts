// The menu of models: the user's drafts, the tutorial's models, the examples and new ones.
import { byId, element } from "./dom";
import { lastLink, LINK, listDrafts, type Session } from "./drafts";
import { NO_SETTINGS } from "./project";

const menu = byId("models", HTMLSelectElement);

/** Undefined if a draft has been deleted meanwhile. */
export function sessionOf(choice: string): Session | undefined {
  const example = EXAMPLES.find(({ title }) => title === choice);
  if (!example) return choice === LINK ? lastLink() : listDrafts().find(({ key }) => key === choice);
  const { name, text, settings, others = [] } = example;
  return { project: { files: [{ name, text }, ...others.map(file => ({ ...file }))], settings: { ...NO_SETTINGS, ...settings } }, example: choice };
}

export function showMenu(session: Session): void {
  const groups = new Map<string, HTMLOptionElement[]>();
  const add = (group: string, value: string, text: string) =>
    groups.set(group, [...groups.get(group) ?? [], element("option", { value }, text)]);
  const drafts = listDrafts(), chosen = drafts.find(({ key }) => key === session.key)?.key ?? session.example ?? "";
  const linked = lastLink() ?? (chosen === LINK ? session : undefined);
  if (chosen === "") add("Not among your drafts", "", session.project.files[0].name);
  if (linked) add("From a link", LINK, `${linked.project.files[0].name}, from a link`);
  for (const { key, time, project } of drafts)
    add("Your drafts", key, `${project.files[0].name}, ${new Date(time).toLocaleString([], { dateStyle: "medium", timeStyle: "short" })}`);
  for (const { group, title } of EXAMPLES) add(group, title, title);
  menu.replaceChildren(...[...groups].map(([label, options]) => element("optgroup", { label }, ...options)));
  menu.value = chosen;
  byId("delete", HTMLElement).hidden = session.key === undefined;
}

export function watchMenu(current: () => Session, onChoice: (session: Session) => void): void {
  menu.onchange = () => onChoice(sessionOf(menu.value) ?? current());
  addEventListener("storage", () => showMenu(current()));
}
