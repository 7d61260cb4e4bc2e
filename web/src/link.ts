// A project in the fragment of a link, which browsers do not send to the server: JSON, in zlib's format, in base64url.
// Links that users have sent must keep working, so another format needs another prefix.
import { type Project, Refusal, toProject } from "./project";

const PREFIX = "#1=";
/** Safari takes addresses of about 80,000 characters. */
const MAX_CHARACTERS = 64_000;
const MAX_BYTES = 1_000_000;

export function isLink(fragment: string): boolean {
  return /^#\d+=/.test(fragment);
}

export async function toFragment(project: Project): Promise<string> {
  const json = new Blob([JSON.stringify(project)]);
  const packed = await new Response(json.stream().pipeThrough(new CompressionStream("deflate"))).arrayBuffer();
  const text = btoa(Array.from(new Uint8Array(packed), byte => String.fromCharCode(byte)).join(""));
  const fragment = PREFIX + text.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  if (json.size > MAX_BYTES || fragment.length > MAX_CHARACTERS)
    throw new Refusal("This model is too large for a link. Save it, and send the file.");
  return fragment;
}

const TOO_LARGE = "This link is too large, and was not opened. Ask for the model as a file.";

async function unpack(text: string): Promise<unknown> {
  const packed = Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), c => c.charCodeAt(0));
  const reader = new Blob([packed]).stream().pipeThrough(new DecompressionStream("deflate")).getReader();
  const parts = [];
  for (let size = 0, part; !(part = await reader.read()).done; parts.push(part.value))
    if ((size += part.value.length) > MAX_BYTES) {
      await reader.cancel();
      throw new Refusal(TOO_LARGE);
    }
  return JSON.parse(await new Blob(parts).text());
}

export async function fromFragment(fragment: string): Promise<Project> {
  if (fragment.length > MAX_CHARACTERS) throw new Refusal(TOO_LARGE);
  if (!fragment.startsWith(PREFIX)) throw new Refusal("This link needs a later version of Cairn's page.");
  const project = toProject(await unpack(fragment.slice(PREFIX.length)).catch((error: unknown) => {
    if (error instanceof Refusal) throw error;
  }));
  if (!project) throw new Refusal("This link is damaged, and was not opened. Check that all of it was copied.");
  return project;
}
