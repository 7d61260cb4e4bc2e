// Keeps the user's text in the browser's storage.
//
// Each edited project is a draft in localStorage. An example or a link becomes one at its first edit, so opening it
// replaces nothing. What a tab shows is also in sessionStorage, for a reload.
import { type Project, toProject } from "./project";

const DRAFT = "cairn draft ", SESSION = "cairn session";
/** The key of the project that came with the tab's last link. */
export const LINK = "cairn link";

export interface Draft {
  key: string;
  time: number;
  project: Project;
}

/** What a tab shows. `time` is that of the version of the draft which it has last read or written. */
export interface Session {
  project: Project;
  key?: string;
  time?: number;
  /** Its title, or LINK, until it is edited. */
  example?: string;
  /** The browser has refused to store its last edit. */
  isUnkept?: boolean;
}

/** Even naming a storage throws if the user has forbidden it. */
function read(storage: () => Storage, key: string): Session | undefined {
  try {
    const stored = JSON.parse(storage().getItem(key) ?? "") as Session;
    const project = toProject(stored.project);
    return project && { ...stored, project };
  } catch {
    return undefined;
  }
}

/** The latest first. */
export function listDrafts(): Draft[] {
  let keys: string[];
  try {
    keys = Object.keys(localStorage).filter(key => key.startsWith(DRAFT));
  } catch {
    return [];
  }
  return keys.flatMap(key => {
    const draft = read(() => localStorage, key);
    return draft ? [{ key, time: draft.time ?? 0, project: draft.project }] : [];
  }).sort((a, b) => b.time - a.time);
}

/** Another tab may have gone on with the draft. */
export function lastSession(): Session | undefined {
  const own = read(() => sessionStorage, SESSION), drafts = listDrafts();
  return own?.isUnkept ? own : drafts.find(({ key }) => !own || key === own.key) ?? own;
}

export function lastLink(): Session | undefined {
  return read(() => sessionStorage, LINK);
}

export function keepSession(session: Session, key = SESSION): void {
  try {
    sessionStorage.setItem(key, JSON.stringify(session));
  } catch {
    // An older session must not hide the draft. If there is no storage at all, keepDraft() says so.
    if (read(() => sessionStorage, key)) sessionStorage.removeItem(key);
  }
}

/** False if another tab has changed or deleted its draft. */
function isOwn({ key, time }: Session): boolean {
  return key !== undefined && read(() => localStorage, key)?.time === time;
}

/** Another tab's version is left alone, and this one gets a new key. */
export function keepDraft(session: Session): void {
  const key = isOwn(session) && session.key ? session.key : DRAFT + Math.random().toString(36).slice(2);
  const time = Math.max(Date.now(), (session.time ?? 0) + 1);
  try {
    localStorage.setItem(key, JSON.stringify({ time, project: session.project }));
    Object.assign(session, { key, time, example: undefined, isUnkept: false });
  } catch {
    session.isUnkept = true;
  }
}

/** Likewise leaves another tab's version alone. */
export function deleteDraft(session: Session): void {
  if (session.key !== undefined && isOwn(session)) localStorage.removeItem(session.key);
  session.isUnkept = false;
}
