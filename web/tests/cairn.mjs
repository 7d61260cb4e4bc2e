// Runs the WebAssembly build under Node.js. As a program, it checks one model, which may include its neighbours:
//
//     node web/tests/cairn.mjs MODEL [OPTION...]
import { readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { runProgram } from "../../build-web/program.mjs";

export const ROOT = join(import.meta.dirname, "../..");
export const NATIVE = join(ROOT, "build/cairn");
const module = await WebAssembly.compile(readFileSync(join(ROOT, "build-web/web/cairn.wasm")));

export function wasm(words, files, environment, optionsOf) {
  return runProgram(module, { words, files, environment, optionsOf }, () => {});
}

/** The model and the files that it includes or refines, by their paths from its folder. */
export function filesOf(path) {
  const folder = dirname(path), files = new Map(), present = readdirSync(folder, { recursive: true });
  for (const names = [basename(path)]; names.length > 0;) {
    const name = names.pop();
    if (files.has(name) || !present.includes(name)) continue;
    files.set(name, readFileSync(join(folder, name)));
    for (const [, included, specification] of String(files.get(name)).matchAll(/#\s*include\s*"(.*?)"|--refines (\S+)/g))
      names.push(join(dirname(name), included ?? specification));
  }
  return files;
}

if (import.meta.main) {
  const [model, ...options] = process.argv.slice(2);
  const { status, failure, output, messages } = await wasm(["check", basename(model), ...options], filesOf(model));
  process.stderr.write(messages + (failure ? `${failure}\n` : ""));
  process.stdout.write(output);
  process.exitCode = status ?? 3;
}
