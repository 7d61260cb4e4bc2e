// Shows the guides, which guides.mjs has turned into HTML. Their buttons open models and run checks.
import { byId, fetched } from "./dom";
import type { Session } from "./drafts";
import { sessionOf } from "./menu";
import { showPanel } from "./panels";
import { NO_SETTINGS } from "./project";

export type OpenModel = (session: Session, isChecked: boolean) => void;

/** A button names an example, or has the text of a model. With `options`, it starts a check. */
function press({ dataset: { model = "", text, options, guide } }: HTMLElement, open: OpenModel): void {
  const session: Session | undefined = text === undefined ? sessionOf(EXAMPLES.find(({ name }) => name === model)?.title ?? "")
    : { project: { files: [{ name: model, text }], settings: NO_SETTINGS } };
  if (session && options !== undefined) session.project.settings = { ...NO_SETTINGS, options };
  if (guide !== undefined) showPanel(guide);
  else if (session) open(session, options !== undefined);
}

export async function showGuide(name: string, section: string | undefined, open: OpenModel): Promise<void> {
  const address = GUIDES[name];
  if (address === undefined) return;
  const article = byId(name, HTMLElement);
  if (!article.hasChildNodes())
    article.replaceChildren(...new DOMParser().parseFromString(await (await fetched(address)).text(), "text/html").body.childNodes);
  for (const control of article.querySelectorAll("button")) control.onclick = () => press(control, open);
  [...article.querySelectorAll<HTMLElement>("[data-section]")].find(({ dataset }) => dataset.section === section)?.scrollIntoView();
}
