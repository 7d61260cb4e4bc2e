// A session with several models and runs, on a screen of 1280x800: tables, charts, advice, notices and the keyboard.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./cairn.mjs";
import { checks, ENDLESS, frameOf, linkTo, openExample, picture, press, scene, sees, textOf, write } from "./scene.mjs";

const SCREEN = { viewport: { width: 1280, height: 800 } };
const COUNTS = "byte x, y = 255;\ninit { x = 1; skip; skip; skip; y++; x = 2; assert(x == 0) }\n";
const RELAY = `mtype = { request, forward, answer };
chan to_proxy = [1] of { mtype, byte }, to_server = [1] of { mtype, byte }, to_client = [1] of { mtype, byte };
active proctype client() { byte n; to_proxy!request,1; to_client?answer,n; assert(n == 1) }
active proctype proxy() { byte n; to_proxy?request,n; to_server!forward,n }
active proctype server() { byte n; to_server?forward,n; to_client!answer,n + 1 }`;

const rowsOf = page => frameOf(page).locator("#table tr")
  .evaluateAll(rows => rows.map(row => [...row.cells].map(cell => cell.textContent).filter(Boolean).join(" | ")));
const overflowOf = (page, selector) => frameOf(page).locator(selector).evaluate(e => e.scrollWidth - e.clientWidth);
const settles = page => page.waitForFunction(() => document.querySelectorAll("iframe").length === 1);

/** Waits for the frame that replaces the current one. */
async function reloads(page, action) {
  await page.locator("iframe").waitFor();
  const old = await page.locator("iframe").elementHandle();
  await action();
  await page.waitForFunction(frame => !frame.isConnected, old);
  await settles(page);
}

async function tabulate(page, columns) {
  await reloads(page, async () => {
    await page.getByLabel("Table").fill(columns);
    await page.keyboard.press("Enter");
  });
}

scene("a counterexample is a table, whose rows one can step through", async page => {
  await write(page, COUNTS);
  await page.getByLabel("Options").fill("--reduce none");
  await checks(page, /^violated/);
  await tabulate(page, "x, x<2 /* <b id=injected> */");
  assert.deepEqual(await rowsOf(page), ["step | process | line | statement | x | x<2 /* <b id=injected> */", "0 | initial state | 0 | true",
    "1 | :init:[0] | 2 | x = 1 | 1 | true", "2–4 | … 3 steps", "5 | :init:[0] | 2 | y++ | 1 | true",
    "y wraps around: 256 becomes 0, as its range is 0 to 255 (lock.pml:2)",
    "6 | :init:[0] | 2 | x = 2 | 2 | false", "7 | :init:[0] | 2 | assert(x == 0) | 2 | false", "fails: x == 0"]);
  assert.deepEqual(await frameOf(page).locator("#table .changed").allTextContents(), ["1", "2", "false"]);
  for (const row of [/^6/, /^5/, /^2–4/, /^1/]) {
    await page.keyboard.press("ArrowUp");
    await sees(frameOf(page), "#table .now", row);
  }
  await frameOf(page).locator("#table td", { hasText: "x = 2" }).click();
  await sees(frameOf(page), "#state .changed", /^x2/);

  await tabulate(page, "x, <i>");
  await sees(page, "#column-error", /^No table: expected an expression/);
  await sees(frameOf(page), "#steps .now", "assert");
  await tabulate(page, "y");
  assert(await page.locator("#column-error").isHidden());
  await press(page, "Simulate");
  await sees(page, "#verdict", "random run");
  await sees(frameOf(page), "#table .changed", "0");
  await press(page, "Step by step");
  await sees(frameOf(page), "#table .now", "initial state");
  await reloads(page, () => page.locator(".choice").click());
  await sees(frameOf(page), "#table .now", "x = 1");

  await openExample(page, "starve");
  assert.equal(await page.getByLabel("Table").inputValue(), "");
  await checks(page, /a cycle of 6/);
  await tabulate(page, "inside");
  await sees(frameOf(page), "#table .now", "skip");
  assert.match((await rowsOf(page)).join("\n"), /\n1–2 .*\nthe cycle begins here\n3 .*\n[^]*\nsteps 3 to 8 repeat forever$/);
  await picture(page, "table-cycle");
}, SCREEN);

scene("the table of a replication protocol and a chart of three processes fit", async page => {
  await openExample(page, "replicated-log.pml");
  await page.getByLabel("Options").fill("-D BUG --claim grows");
  await checks(page, /^violated/);
  await tabulate(page, "log, watermark, leader, committed");
  await picture(page, "table");
  assert.equal(await overflowOf(page, "#table"), 0);
  assert(await frameOf(page).locator("#table").evaluate(e => e.scrollHeight <= e.clientHeight));

  await page.getByLabel("Options").fill("");
  await page.getByLabel("Table").fill("");
  await write(page, RELAY);
  await checks(page, /^violated/);
  await press(frameOf(page), "Chart");
  await picture(page, "chart");
  assert.equal(await frameOf(page).locator("#names text").count(), 3);
  assert.equal(await overflowOf(page, "#chart"), 0);
  await sees(frameOf(page), "#writers", "to_client?answer");
  await sees(frameOf(page), "#writers tr:last-child", /^step 5sent by server\[2\]: to_client!answer,n \+ 1$/);
}, SCREEN);

scene("after Stop, the counter comes first and the advice is whole", async page => {
  await write(page, ENDLESS.replaceAll("x", "a_counter_with_a_long_name"));
  await press(page, "Check");
  await sees(page, "#progress", /^([2-9]|\d\d+) s/);
  await press(page, "Stop");
  await sees(page, "#profile tr:first-child", /^a_counter_with_a_long_name.*still growing/);
  assert.equal(await page.locator("#profile p").last().textContent(), "Advice: a_counter_with_a_long_name is still growing; bound it. How?");
  await picture(page, "advice");
  await press(page, "How?");
  await page.waitForFunction(() => {
    const top = selector => document.querySelector(selector)?.getBoundingClientRect().top;
    return Math.abs(top("#patterns [data-section=timers]") - top("#patterns")) < 2;
  });
}, SCREEN);

scene("a new model opens at its top, and each file keeps its place", async page => {
  const scroller = page.locator(".cm-scroller"), long = "/* a line */\n".repeat(300);
  const isAt = top => page.waitForFunction(wanted => Math.abs(document.querySelector(".cm-scroller").scrollTop - wanted) < 30, top);
  const wheel = async by => {
    await scroller.hover();
    await page.mouse.wheel(0, by);
    await isAt(by);
  };
  await openExample(page, "replicated-log.pml");
  await wheel(600);
  await page.goto(linkTo([{ name: "m.pml", text: `${long}#include "n.h"` }, { name: "n.h", text: `${long}init { skip }` }]));
  await sees(page, "#tabs", "n.h");
  await isAt(0);
  await wheel(2000);
  await press(page, "n.h");
  await isAt(0);
  await press(page, "m.pml");
  await isAt(2000);
  await openExample(page, "replicated-log.pml");
  await checks(page, /^verified/);
  assert.equal(await scroller.evaluate(e => e.scrollTop), 0);
}, SCREEN);

scene("a link goes when it is out of date, and a failure when it is over", async page => {
  const notice = page.locator("#notice");
  for (const change of [() => page.getByLabel("Options").fill("-D FIXED"), () => page.getByLabel("Fairness").selectOption("weak"),
    () => write(page, "init { skip }")]) {
    await press(page, "Share a link");
    await page.getByLabel("The link").waitFor();
    await change();
    assert(await notice.isHidden());
  }
  await page.goto(linkTo([]));
  await sees(page, "#notice", "damaged");
  await checks(page, /^verified/);
  assert(await notice.isHidden());

  await page.evaluate(() => {
    const Real = window.RealWorker = Worker;
    window.Worker = function () { return new Real(URL.createObjectURL(new Blob(["throw new Error('on purpose')"]))); };
  });
  await write(page, "init { skip; skip }");
  await sees(page, "#messages", "the checker has failed");
  await page.evaluate(() => { window.Worker = window.RealWorker; });
  await checks(page, /^verified/);
  await page.locator("#messages", { hasText: "has failed" }).waitFor({ state: "hidden" });
}, SCREEN);

scene("the arrow keys step through the run after a pick", async page => {
  await press(page, "Step by step");
  await reloads(page, () => page.locator(".choice").first().click());
  await reloads(page, () => press(page, "Random step"));
  await reloads(page, () => page.locator(".choice").first().click());
  for (const [key, step] of [["ArrowUp", "2"], ["ArrowUp", "1"], ["ArrowDown", "2"]]) {
    await page.keyboard.press(key);
    await sees(frameOf(page), "#steps .now > i", step);
    await sees(page, "#back", `Back to step ${step}`);
  }
  await picture(page, "choices");
  await page.locator(".cm-line").nth(3).click();
  await page.keyboard.press("ArrowUp");
  await sees(page, ".cm-activeLineGutter", /^3$/);
  await sees(page, "#back", "Back to step 2");
}, SCREEN);

scene("Simulate takes all its steps, whatever the formula", async page => {
  await openExample(page, "starve");
  for (const options of ["-D FIXED --seed 2", "-D FIXED --seed 2 --quiet --ltl '<> (inside == 1)'"]) {
    await page.getByLabel("Options").fill(options);
    await press(page, "Simulate");
    await sees(frameOf(page), "#verdict", /^a simulation/);
    assert.equal(await frameOf(page).locator("#verdict").textContent(), "a simulation: the limit of --steps was reached (--seed 2)");
    assert.equal(await frameOf(page).locator("#steps li").count(), 41);
  }
}, SCREEN);

scene("a click opens each whole model of the syntax page", async page => {
  const models = [...readFileSync(join(ROOT, "docs/start/syntax.md"), "utf8").matchAll(/^```promela\n([^]*?)^```/gm)].map(([, text]) => text);
  assert(models.length >= 5);
  for (const [i, text] of models.entries()) {
    await press(page, "Syntax");
    await page.locator("#syntax").getByRole("button", { name: "Open" }).nth(i).click();
    assert.equal(await textOf(page), text);
    if (i === 1) await picture(page, "syntax-example");
    await checks(page, /^verified/);
  }
  await sees(page, "#tabs", "printf.pml");
  assert.equal(await page.evaluate(() => localStorage.length), 0);
}, SCREEN);
