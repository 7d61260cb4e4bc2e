// What the tests of the page share. With CAIRN_PICTURES=FOLDER, they save screenshots there.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { deflateSync } from "node:zlib";
import { address, browser } from "./site.mjs";

export const ENDLESS = "int x, y;\nactive proctype P() { do :: x++ :: y = y * 31 + x od }\nactive proctype Q() { do :: assert(x != -1 || y != 7) od }\n";

after(() => browser.close());

/** Each test has a browser profile of its own, in which nothing may fail or be asked of another site. */
export function scene(name, play, options = {}) {
  test(name, async () => {
    const context = await browser.newContext({ viewport: { width: 1280, height: 680 }, ...options }), faults = [];
    context.setDefaultTimeout(180_000); // only ends a hang
    context.on("request", request => request.url().replace(/^blob:/, "").startsWith(new URL(address).origin) || faults.push(request.url()));
    context.on("weberror", error => /on purpose/.test(error.error().message) || faults.push(error.error()));
    context.on("console", message => message.type() === "error" && !/on purpose/.test(message.text()) && faults.push(message.text()));
    try {
      const page = await context.newPage();
      await page.goto(address);
      await play(page, context);
    } finally {
      await context.close();
    }
    assert.deepEqual(faults, []);
  });
}

export const sees = (page, selector, hasText) => page.locator(selector, { hasText }).first().waitFor();
export const press = (page, name) => page.getByRole("button", { name, exact: true }).click();
export const frameOf = page => page.frameLocator("iframe");
export const textOf = page => page.locator(".cm-line").allTextContents().then(lines => lines.join("\n"));
export const linkTo = (files, settings) => `${address}#1=${deflateSync(JSON.stringify({ files, settings })).toString("base64url")}`;

export async function picture(page, name) {
  if (process.env.CAIRN_PICTURES) await page.screenshot({ path: join(process.env.CAIRN_PICTURES, `${name}.png`) });
}

export async function openExample(page, text) {
  await page.locator("#models").selectOption(await page.locator("#models option", { hasText: text }).first().getAttribute("value"));
}

export async function write(page, text) {
  await page.locator(".cm-content").press("ControlOrMeta+a");
  await page.keyboard.insertText(text);
}

export async function checks(page, verdict) {
  await page.locator(".cm-content").press("ControlOrMeta+Enter");
  await sees(page, "#verdict", /./);
  assert.match(await page.locator("#verdict span").last().textContent(), verdict);
}

export async function choose(page, button, files) {
  const chooser = page.waitForEvent("filechooser");
  await page.getByRole("button", { name: button }).click();
  await (await chooser).setFiles(files);
}

export async function downloaded(page, button) {
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: button, exact: true }).click();
  return readFileSync(await (await download).path());
}
