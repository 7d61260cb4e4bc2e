// Serves the built page on this machine, and starts Chromium, or the Firefox whose command is in CAIRN_FIREFOX.
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { chromium, firefox } from "playwright-core";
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
const { CAIRN_FIREFOX } = process.env;
const executablePath = execFileSync("sh", ["-c", 'command -v "$0"', CAIRN_FIREFOX ?? "chromium"], { encoding: "utf8" }).trim();
export const browser = await (CAIRN_FIREFOX ? firefox.launch({ executablePath, channel: "moz-firefox" }) : chromium.launch({ executablePath }));
