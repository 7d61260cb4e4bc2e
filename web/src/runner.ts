// Runs commands of Cairn, each in a worker of its own. Ending the worker stops a command at once, and frees its memory.
import address from "built/cairn.wasm";
import type { Command, News, Result } from "./program";

const workerAddress = URL.createObjectURL(new Blob([WORKER_TEXT], { type: "text/javascript" }));
let compiled: Promise<WebAssembly.Module> | undefined;

/** Streaming would need a server that knows the type of the file. A failed download is tried again next time. */
function program(): Promise<WebAssembly.Module> {
  compiled ??= fetch(address).then(async response => {
    if (!response.ok) throw new Error(`status ${response.status}`);
    return WebAssembly.compile(await response.arrayBuffer());
  });
  compiled.catch(() => compiled = undefined);
  return compiled;
}

export const STOPPED = "the check was stopped";

/** Never rejects. A command that is stopped or fails gives the messages and files that it has reported so far. */
export function run(command: Command, signal: AbortSignal, showProgress?: (line: string) => void): Promise<Result> {
  return new Promise(resolve => {
    let worker: Worker | undefined, sofar: Result = { status: null, output: "", messages: "", made: new Map() };
    const end = (result: Result) => {
      worker?.terminate();
      resolve(result);
    };
    const fail = (failure: string) => end({ ...sofar, failure });
    if (signal.aborted) fail(STOPPED);
    signal.addEventListener("abort", () => fail(STOPPED));
    program().then(module => {
      if (signal.aborted) return;
      worker = new Worker(workerAddress);
      worker.onerror = event => fail(`the checker has failed (${event.message})`);
      worker.onmessage = ({ data }: MessageEvent<News | Result>) => {
        if ("status" in data) end(data);
        else if ("progress" in data) showProgress?.(data.progress);
        else sofar = { ...sofar, ...data };
      };
      worker.postMessage({ module, command });
    }).catch((error: unknown) =>
      fail(`the checker could not be loaded (${String(error)}); it needs a web server and a current browser`));
  });
}
