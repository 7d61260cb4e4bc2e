// Shows the guides, which guides.mjs has turned into HTML. Their buttons open models and run checks.
import { byId, fetched } from "./dom";
import { showPanel } from "./panels";

/** `options` are those of a check that is to start. */
export type OpenExample = (name: string, options?: string) => void;

export async function showGuide(name: string, open: OpenExample): Promise<void> {
  const address = GUIDES[name];
  if (address === undefined) return;
  const article = byId(name, HTMLElement);
  if (article.hasChildNodes()) return;
  article.replaceChildren(...new DOMParser().parseFromString(await (await fetched(address)).text(), "text/html").body.childNodes);
  for (const control of article.querySelectorAll("button")) {
    const { model = "", options, guide } = control.dataset;
    control.onclick = () => guide === undefined ? open(model, options) : showPanel(guide);
  }
}
