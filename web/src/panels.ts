// The tabs beside the editor.
import { byId } from "./dom";

const tabs = [...byId("panels", HTMLElement).querySelectorAll("button")];
let shown = "result", onShow: (name: string, section?: string) => void;

export const shownPanel = () => shown;

/** On a small screen the panel is below the editor, so the page scrolls there. `section` is an anchor of a guide. */
export function showPanel(name: string, section?: string): void {
  const panel = tabs.find(tab => tab.value === name)?.dataset.panel;
  shown = name;
  for (const tab of tabs) {
    tab.ariaPressed = String(tab.value === name);
    byId(tab.dataset.panel ?? "", HTMLElement).hidden = tab.dataset.panel !== panel;
  }
  byId("side", HTMLElement).scrollIntoView();
  onShow(name, section);
}

export function watchPanels(action: typeof onShow): void {
  onShow = action;
  for (const tab of tabs) tab.onclick = () => showPanel(tab.value);
}
