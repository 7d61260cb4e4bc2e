// Serves the built page on this machine, and starts Chromium.
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { chromium } from "playwright-core";
import { ROOT } from "./cairn.mjs";

export const SITE = join(ROOT, "build-web/site");

// As plain as can be: below a path, and with no type for WebAssembly.
const server = createServer((request, response) => {
  const name = request.url.replace(/^\/course\//, "") || "index.html";
  if (!readdirSync(SITE).includes(name)) return response.writeHead(404).end();
  const type = { html: "text/html", css: "text/css", js: "text/javascript" }[name.split(".").pop()];
  response.writeHead(200, { "Content-Type": type ?? "application/octet-stream" }).end(readFileSync(join(SITE, name)));
});

await new Promise(resolve => server.listen(0, "127.0.0.1", resolve));
server.unref();
export const address = `http://127.0.0.1:${server.address().port}/course/`;
export const browser = await chromium.launch({ executablePath: execFileSync("sh", ["-c", "command -v chromium"], { encoding: "utf8" }).trim() });
