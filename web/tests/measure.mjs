// Times a check in Chromium, from the click to the verdict, and the native interpreter on one thread. Medians of five.
//
//     node web/tests/measure.mjs MODEL [OPTION...]
import { spawnSync } from "node:child_process";
import { tmpdir } from "node:os";
import { basename, resolve } from "node:path";
import { join } from "shlex";
import { NATIVE } from "./cairn.mjs";
import { address, browser } from "./site.mjs";

const [model, ...options] = process.argv.slice(2), web = [], native = [];
const median = times => times.sort((a, b) => a - b)[times.length >> 1];
let verdict;

for (let i = 0; i < 5; i++) {
  const page = await browser.newPage(), chooser = page.waitForEvent("filechooser"); // with an empty cache
  await page.goto(address);
  await page.getByRole("button", { name: "Open files…" }).click();
  await (await chooser).setFiles(model);
  await page.locator("#tabs", { hasText: basename(model) }).waitFor();
  await page.getByLabel("Options").fill(join(options));
  web.push(await page.evaluate(() => new Promise(done => {
    const began = performance.now(), line = document.getElementById("verdict");
    new MutationObserver(() => line.textContent && done(performance.now() - began)).observe(line, { childList: true });
    document.getElementById("check").click();
  })));
  verdict = await page.locator("#verdict span").last().textContent();
  await page.close();
  const began = performance.now();
  spawnSync(NATIVE, ["check", resolve(model), ...options, "--compiler", "none", "--threads", "1"], { cwd: tmpdir() });
  native.push(performance.now() - began);
}
await browser.close();
console.log(`${verdict}\nbrowser ${median(web).toFixed(0)} ms, native ${median(native).toFixed(0)} ms, ratio ${(median(web) / median(native)).toFixed(2)}`);
