// Keeps the user's text in the browser's storage.
//
// Each edited project is a draft in localStorage. An example or a link becomes one at its first edit, so opening it
// replaces nothing. What a tab shows is also in sessionStorage, for a reload.
import { type Project, toProject } from "./project";

const DRAFT = "cairn draft ", SESSION = "cairn session";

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
  /** Its title, until it is edited. */
  example?: string;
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

export function lastSession(): Session | undefined {
  return read(() => sessionStorage, SESSION) ?? listDrafts()[0];
}

export function keepSession(session: Session): void {
  try {
    sessionStorage.setItem(SESSION, JSON.stringify(session));
  } catch {
    // An older session must not hide the draft. If there is no storage at all, keepDraft() says so.
    if (read(() => sessionStorage, SESSION)) sessionStorage.removeItem(SESSION);
  }
}

/** A draft that another tab has changed meanwhile is left alone, and this one gets a new key. False on failure. */
export function keepDraft(session: Session): boolean {
  const isOwn = session.key !== undefined && read(() => localStorage, session.key)?.time === session.time;
  const key = isOwn && session.key ? session.key : DRAFT + Math.random().toString(36).slice(2);
  const time = Math.max(Date.now(), (session.time ?? 0) + 1);
  try {
    localStorage.setItem(key, JSON.stringify({ time, project: session.project }));
  } catch {
    return false;
  }
  Object.assign(session, { key, time, example: undefined });
  return true;
}

export function deleteDraft(key: string): void {
  localStorage.removeItem(key);
}
