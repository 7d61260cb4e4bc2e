// Runs commands of Cairn, each in a worker of its own. Ending the worker stops a command at once, and frees its memory.
//
// A search is interrupted first, so that it can report. A busy worker gets no messages, and shared memory needs special
// headers from the server. So the worker polls the address of a blob, its permit, which the page revokes.
import { fetched } from "./dom";
import type { Command, News, Result } from "./program";

const workerAddress = URL.createObjectURL(new Blob([WORKER_TEXT], { type: "text/javascript" }));
let compiled: Promise<WebAssembly.Module> | undefined;

/** The file is compressed, since a plain server would not do that. A failed download is tried again next time. */
function program(): Promise<WebAssembly.Module> {
  compiled ??= fetched(PROGRAM).then(async ({ body }) =>
    WebAssembly.compile(await new Response(body?.pipeThrough(new DecompressionStream("gzip"))).arrayBuffer()));
  compiled.catch(() => compiled = undefined);
  return compiled;
}

export const STOPPED = "the check was stopped";
/** The reason of an abort after which the search's report is still wanted. */
export const INTERRUPT = "interrupt";
const REPORT_LIMIT_MS = 20_000;

export interface Outcome extends Result {
  /** What an interrupted search reports a moment later. */
  final?: Promise<Result>;
}

/** Never rejects. A command that is stopped or fails gives the messages and files that it has reported so far. */
export function run(command: Command, signal: AbortSignal, showProgress?: (line: string) => void): Promise<Outcome> {
  return new Promise(resolve => {
    const permit = URL.createObjectURL(new Blob());
    let worker: Worker | undefined, sofar: Result = { status: null, output: "", messages: "", made: new Map() };
    let deliver: (result: Result) => void = resolve, isSearching = false;
    const end = (result: Result) => {
      worker?.terminate();
      URL.revokeObjectURL(permit);
      deliver(result);
    };
    const fail = (failure: string) => end({ ...sofar, failure });
    const interrupt = () => {
      URL.revokeObjectURL(permit);
      setTimeout(() => fail(STOPPED), REPORT_LIMIT_MS);
      resolve({ ...sofar, failure: STOPPED, final: new Promise(later => deliver = later) });
    };
    if (signal.aborted) fail(STOPPED);
    signal.addEventListener("abort", () => isSearching && signal.reason === INTERRUPT ? interrupt() : fail(STOPPED));
    program().then(module => {
      if (signal.aborted) return;
      worker = new Worker(workerAddress);
      worker.onerror = event => fail(`the checker has failed (${event.message})`);
      worker.onmessage = ({ data }: MessageEvent<News | Result>) => {
        if ("status" in data) end(data);
        else if ("progress" in data) {
          isSearching = true;
          if (!signal.aborted) showProgress?.(data.progress);
        } else sofar = { ...sofar, ...data };
      };
      worker.postMessage({ module, command, permit });
    }).catch((error: unknown) =>
      fail(`the checker could not be loaded (${String(error)}); it needs a web server and a current browser`));
  });
}
