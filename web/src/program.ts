// Runs one command of Cairn in a fresh instance of its WebAssembly module, on files in memory.
import load, { type Instance } from "built/cairn.mjs";

export type Files = Map<string, string | Uint8Array<ArrayBuffer>>;

export interface Command {
  words: string[];
  files: Files;
  /** If set, nothing runs: the output has those options in `words` that this command takes, a word to a line. */
  optionsOf?: string;
  input?: string;
  environment?: Record<string, string>;
}

export interface Result {
  /** Null if the program did not exit, and `failure` then says why. */
  status: number | null;
  failure?: string;
  output: string;
  /** Standard error, without the progress line. */
  messages: string;
  /** The files that it has made in its folder. */
  made: Map<string, Uint8Array<ArrayBuffer>>;
}

/** What is known before the end. */
export type News = { progress: string } | Pick<Result, "messages" | "made">;

const FOLDER = "/model";
/** Cairn writes this before each progress line. */
const ERASE = "\r\x1b[K";

function madeFiles({ FS }: Instance, given: Files): Result["made"] {
  const names = FS.readdir(FOLDER).filter(name => !given.has(name) && FS.isFile(FS.stat(name).mode));
  return new Map(names.map(name => [name, FS.readFile(name)]));
}

function describe(error: unknown): string {
  const text = error instanceof Error ? error.message : "its files could not be set up";
  return /call stack|recursion/i.test(text)
    ? "this model needs a deeper stack than the browser has; check it with the installed program"
    : `the checker has failed (${text})`;
}

function start(cairn: Instance, { words, files, optionsOf }: Command): number {
  for (const [name, contents] of files) {
    cairn.FS.mkdirTree(`${FOLDER}/${name}`.replace(/\/[^/]*$/, ""));
    cairn.FS.writeFile(name, contents);
  }
  if (optionsOf === undefined) return cairn.callMain([...words]);
  return cairn.ccall("browser_print_options", "number", ["string", "string"], [optionsOf, ["cairn", ...words].join("\n")]);
}

/** `isInterrupted` is asked at each progress line, and has the effect of Ctrl+C. */
export async function runProgram(module: WebAssembly.Module, command: Command, tell: (news: News) => void,
  isInterrupted = () => false): Promise<Result> {
  const output: number[] = [], decoder = new TextDecoder(), input = new TextEncoder().encode(command.input).values();
  let messages = "", line = "";
  const loaded = new Promise<Instance>((resolve, reject) => {
    load({
      thisProgram: "cairn",
      instantiateWasm: (imports, done) => void WebAssembly.instantiate(module, imports).then(done, reject),
      locateFile: name => name,
      preRun: ({ ENV }) => Object.assign(ENV, { NO_COLOR: "1", COLUMNS: "140" }, command.environment),
      stdin: () => input.next().value ?? null,
      stdout: byte => output.push(byte),
      printErr: text => messages += text + "\n",
    }).then(resolve, reject);
  });
  const cairn = await loaded;

  // Standard error is a terminal, so that it gets the progress line.
  cairn.TTY.stream_ops.write = (_stream, memory, offset, length) => {
    const lines = (line + decoder.decode(memory.slice(offset, offset + length), { stream: true })).split("\n");
    const shown = lines.map(text => text.slice(Math.max(text.lastIndexOf(ERASE), 0)));
    line = shown.pop() ?? "";
    const complete = shown.map(text => text.replace(ERASE, "") + "\n");
    messages += complete.join("");
    if (complete.some(text => text.startsWith("note: "))) tell({ messages, made: madeFiles(cairn, command.files) });
    if (line.startsWith(ERASE) && line !== ERASE) {
      if (isInterrupted()) cairn._clock_request_stop();
      tell({ progress: line.slice(ERASE.length) });
    }
    return length;
  };

  let status = null, failure;
  cairn.FS.mkdirTree(FOLDER);
  cairn.FS.chdir(FOLDER);
  try {
    status = start(cairn, command);
  } catch (error) {
    failure = describe(error);
  }
  return { status, failure, messages, made: madeFiles(cairn, command.files), output: decoder.decode(Uint8Array.from(output)) };
}
