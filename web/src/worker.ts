// The thread in which Cairn runs. See runner.ts.
import { type Command, runProgram } from "./program";

onmessage = ({ data }: MessageEvent<{ module: WebAssembly.Module; command: Command }>) => {
  runProgram(data.module, data.command, news => postMessage(news)).then(result => postMessage(result), reportError);
};
