// The thread in which Cairn runs. See runner.ts.
import { type Command, runProgram } from "./program";

/** The search waits for each request. */
const POLL_MS = 400;

function exists(address: string): boolean {
  const request = new XMLHttpRequest();
  try {
    request.open("GET", address, false);
    request.send();
    return request.status === 200;
  } catch {
    return false;
  }
}

/** A browser in which the first request fails never interrupts. */
function watch(permit: string): () => boolean {
  let isWatched: boolean | undefined, next = 0;
  return () => {
    if (isWatched === false || performance.now() < next) return false;
    const didExist = isWatched === true;
    isWatched = exists(permit);
    next = performance.now() + POLL_MS;
    return didExist && !isWatched;
  };
}

onmessage = ({ data }: MessageEvent<{ module: WebAssembly.Module; command: Command; permit: string }>) => {
  runProgram(data.module, data.command, news => postMessage(news), watch(data.permit)).then(result => postMessage(result), reportError);
};
