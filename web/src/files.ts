// Opens files from the user's computer, and saves them there.
import { strToU8, zipSync } from "fflate";
import { element } from "./dom";
import { isFileName, isTrailName, MAX_FILES, type Project, Refusal, type TextFile } from "./project";

/** Browsers store about 5 million characters for a site. */
const MAX_BYTES = 4_000_000;
/** In a folder: hidden files, and what Spin and Cairn have written. */
const NO_SOURCE = /(^|\/)(\.|pan(\.\w+)?$)|\.(trail|pdf|png|jpe?g|zip|exe)$/i;

/** UTF-16 with a byte order mark and UTF-8, as in Cairn. Anything else is taken for Windows-1252. */
function decode(bytes: Uint8Array): string {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return new TextDecoder("utf-16le").decode(bytes);
  if (first === 0xfe && second === 0xff) return new TextDecoder("utf-16be").decode(bytes);
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder("windows-1252").decode(bytes);
  }
}

/** Also gives the names of those that were left out, because they are no source or have no name of their own. */
export async function readFiles(chosen: File[]): Promise<{ files: TextFile[]; leftOut: string[] }> {
  const wanted = chosen.map(file => ({ file, name: file.webkitRelativePath.replace(/^[^/]*\//, "") || file.name }))
    .filter(({ file, name }) => !file.webkitRelativePath || !NO_SOURCE.test(name));
  if (wanted.length > MAX_FILES || wanted.reduce((sum, { file }) => sum + file.size, 0) > MAX_BYTES)
    throw new Refusal(`The page opens at most ${MAX_FILES} files and ${MAX_BYTES / 1e6} MB. Choose only the model and what it includes.`);
  const files: TextFile[] = [], leftOut = [];
  for (const { file, name } of wanted.sort((a, b) => a.name.localeCompare(b.name))) {
    const text = decode(new Uint8Array(await file.arrayBuffer()));
    if (text.includes("\0") || isTrailName(name) || !isFileName(name) || files.some(f => f.name === name)) leftOut.push(name);
    else files.push({ name, text });
  }
  return { files, leftOut };
}

function baseName(path: string): string {
  return path.replace(/.*\//, "");
}

export function download(name: string, contents: string | Uint8Array<ArrayBuffer>): void {
  const href = URL.createObjectURL(new Blob([contents], { type: "application/octet-stream" }));
  element("a", { href, download: baseName(name) }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/** Several files go into an archive, which keeps their folders. */
export function save({ files }: Project): void {
  const [{ name, text }] = files;
  if (files.length === 1) download(name, text);
  else download(name.replace(/(\.\w+)?$/, ".zip"), zipSync(Object.fromEntries(files.map(f => [f.name, strToU8(f.text)]))).slice());
}
