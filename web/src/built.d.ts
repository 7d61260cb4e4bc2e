// What build.mjs supplies.

/** The text of worker.ts, bundled. */
declare const WORKER_TEXT: string;
declare const EXAMPLES: {
  group: string; title: string; name: string; text: string; settings: object; others?: { name: string; text: string }[];
}[];
/** Those of the models that Cairn reads, such as ".pml". */
declare const EXTENSIONS: string[];
/** The addresses of the program, in gzip's format; of layout.ts, bundled; and of the guides. */
declare const PROGRAM: string, LAYOUT: string, GUIDES: Record<string, string>;

/** Emscripten's loader, with the exports that meson.build lists. */
declare module "built/cairn.mjs" {
  export interface Instance {
    callMain(words: string[]): number;
    ccall(name: string, result: "number", types: string[], values: string[]): number;
    _clock_request_stop(): void;
    ENV: Record<string, string>;
    TTY: { stream_ops: { write(stream: unknown, memory: Int8Array, offset: number, length: number): number } };
    FS: {
      mkdirTree(path: string): void;
      chdir(path: string): void;
      readdir(path: string): string[];
      readFile(path: string): Uint8Array<ArrayBuffer>;
      writeFile(path: string, contents: string | Uint8Array): void;
      stat(path: string): { mode: number };
      isFile(mode: number): boolean;
    };
  }
  export default function load(options: {
    thisProgram: string;
    instantiateWasm(imports: WebAssembly.Imports, done: (instance: WebAssembly.Instance) => void): void;
    locateFile(name: string): string;
    preRun(instance: Instance): void;
    stdin(): number | null;
    stdout(byte: number): void;
    printErr(line: string): void;
  }): Promise<Instance>;
}
