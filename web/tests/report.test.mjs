// What the page puts first, and what it folds, when a model has many properties and processes.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./cairn.mjs";
import { checks, ENDLESS, frameOf, picture, press, scene, sees, write } from "./scene.mjs";

const LAPTOP = { viewport: { width: 1366, height: 650 } };
const model = path => readFileSync(join(ROOT, "tests", path), "utf8");
const rowOf = (page, name) => page.locator("#properties tr", { has: page.getByRole("rowheader", { name, exact: true }) });

/** The editor gets its marks after the panel has scrolled to the run. */
async function showsRun(page, verdict) {
  await sees(frameOf(page), "#verdict", verdict);
  await page.locator(".cm-line[data-processes]").first().waitFor();
}

async function check(page, options, verdict) {
  await page.locator("#options").fill(options);
  await page.getByRole("button", { name: "Check" }).click();
  await showsRun(page, verdict);
}

/** For each element, whether a click in its middle would reach it. */
const inSight = locator => locator.evaluateAll(all => all.map(e => {
  const { x, y, width, height } = e.getBoundingClientRect();
  return e.contains(document.elementFromPoint(x + width / 2, y + height / 2));
}));

scene("the most useful violation leads, and a click shows another", async page => {
  await write(page, model("faults/inputs/chain-polling-master.pml"));
  await check(page, "-D BUG", /^assertion: .*applied\[2\] = 0/);
  await sees(page, "#run-tools", "lock.safety.trail");
  assert.equal(await rowOf(page, "safety").getByRole("button").textContent(), "Shown below");
  assert.doesNotMatch(await page.locator("#report").innerText(), /note:/);
  await picture(page, "chain");
  await rowOf(page, "ltl finishes").getByRole("button").click();
  await showsRun(page, "ltl finishes");
  assert.deepEqual(await page.locator("#properties button").allTextContents(), ["Show the run", "Show the run", "Shown below"]);
  await sees(frameOf(page), "#cycle", /client\[3\] and fault\[4\] never move.*unfair.*node\[0\] to node\[2\] wait at a valid end/);
}, LAPTOP);

scene("the verdicts stay in sight from check to check", async page => {
  const rows = page.locator("#properties tr");
  // The warnings make the report long enough to scroll.
  const options = "-D N=5 --threads 2 --mpi --checkpoint c --compiler=cc";
  await write(page, model("screens/commit.pml"));
  for (const [bug, verdict] of [["DEAF", "deadlock"], ["HASTY", "assertion"]]) {
    await check(page, `${options} -D ${bug}`, verdict);
    assert(await page.locator("#results").evaluate(e => e.scrollTop > 0));
    assert.deepEqual(await inSight(rows), Array(5).fill(true));
    assert.deepEqual(await inSight(page.locator("iframe")), [true]);
    await picture(page, `commit-${bug}`);
  }
  assert.equal(await rowOf(page, "ltl agreement").textContent(), "ltl agreementundecidedits search ended at an error of safety");
  await rowOf(page, "ltl validity").getByRole("button").click();
  await showsRun(page, /ltl validity does not hold: decision = commit, refusals = 1/);
  assert.deepEqual(await inSight(rows), Array(5).fill(true));

  await write(page, `byte x; init { x = 1 }\n${Array.from({ length: 20 }, (_, i) => `ltl p${i} { [] (x != ${20 - i}) }\n`).join("")}`);
  await check(page, "", "ltl p19");
  assert.deepEqual(await inSight(rowOf(page, "ltl p19")), [true]);
  assert.deepEqual(await inSight(page.locator("iframe")), [true]);
}, LAPTOP);

scene("a stopped check shows the failed assertion, not the lasso that was found before it", async page => {
  await write(page, `int x, y; byte mode;
init { if
  :: mode = 1; do :: x < 60 -> x++ :: y < 60 -> y++ :: assert(x != 30 || y != 30) od
  :: mode = 2; do :: x++ :: y = y * 31 + x od
  :: mode = 3; do :: y = 1 - y od fi }
ltl lasso { [] (mode == 3 -> <> (x == 1)) }
ltl endless { ([] (mode != 1)) -> [] (x != -1 || y != 7) }`);
  await page.getByRole("button", { name: "Check" }).click();
  await sees(page, "#progress", "2/3 decided");
  await page.getByRole("button", { name: "Stop" }).click();
  await sees(page, "#report", /written to lock.trail.*written to lock.safety.trail/);
  assert.equal(await page.locator("#run-tools").textContent(), "Save lock.safety.trail");
}, LAPTOP);

scene("step by step, the stuck processes come first, and the idle ones unfold", async page => {
  await write(page, `chan c = [1] of { byte }; byte x;
active [2] proctype server() { end: do :: c?_ od }
active proctype poller() { do :: x == 1 od }
active proctype client() { x == 2 }
active proctype clock() { x = 3 }`);
  await page.getByRole("button", { name: "Step by step" }).click();
  await sees(page, "#blocked", /^client\[3\].*x == 2 is false: x is 0.*poller\[2\].*server\[0\], server\[1\] wait at a valid end/);
  assert.doesNotMatch(await page.locator("#blocked").innerText(), /c is empty/);
  await page.locator("#blocked summary").click();
  assert.match(await page.locator("#blocked").innerText(), /c is empty/);
}, LAPTOP);

const SCREEN = { viewport: { width: 1280, height: 800 } };
const BANK = `byte balance_of_account[4], pending_transfers[4], total_in_system, a, b, ab; chan c = [1] of { byte };
active [2] proctype teller() {
  c!1; c?_;
  atomic { balance_of_account[_pid] = balance_of_account[_pid] + pending_transfers[_pid + 2] + 1; total_in_system++ };
  assert(total_in_system < 2 || balance_of_account[0] + balance_of_account[1] + pending_transfers[0] == 7)
}`;

async function tabulate(page, columns) {
  await page.locator("#columns").click();
  await page.locator("#columns").fill(columns);
  await page.keyboard.press("Enter");
}

scene("at 1280 by 800, nothing is cut off, squeezed or covered", async page => {
  await press(page, "Syntax");
  await sees(page, "#syntax", "eventually");
  await picture(page, "syntax-1280");
  assert(await page.locator("#syntax").evaluate(e => e.scrollWidth <= e.clientWidth));
  const gap = await page.locator("#syntax .sheet").evaluate(e => e.nextElementSibling.getBoundingClientRect().top -
    Math.max(...[...e.children].map(part => part.getBoundingClientRect().bottom)));
  assert(gap < 30, `${gap} pixels follow the sheet`);

  await press(page, "Result");
  await write(page, BANK);
  await checks(page, /^violated/);
  await sees(frameOf(page), "#writers", "total_in_system");
  await tabulate(page, "balance_of_account, pending_transfers, total_in_system");
  await frameOf(page).last().locator("body.stacked #table th").first().waitFor();
  await picture(page, "wide-table");
  assert(await frameOf(page).last().locator("#writers td:last-child").first().evaluate(e => e.offsetWidth > 200));
  const badge = page.locator(".cm-line[data-processes]", { hasText: "assert" });
  assert.equal(await badge.evaluate(e => getComputedStyle(e, "::after").position), "static");
  assert(await page.locator(".cm-scroller").evaluate(e => e.scrollWidth <= e.clientWidth));
}, SCREEN);

scene("Table takes a very long run, and misses a comma", async page => {
  await write(page, "int i, a, b, ab; init { do :: i < 3000 -> i++ :: else -> break od; ab = 1; assert(false) }");
  await checks(page, /^violated/);
  await sees(page, "#run", "Show it anyway");
  await tabulate(page, "ab");
  await sees(frameOf(page), "#table th", "ab");
  await tabulate(page, "a b");
  await sees(page, "#column-error", "a comma is missing before 'b'");
}, SCREEN);

scene("c shows the chart of a run whose steps are chosen", async page => {
  await write(page, BANK);
  await press(page, "Step by step");
  await page.locator(".choice").first().click();
  await sees(page, "#verdict", "choose step 2");
  await sees(page, ".cm-line.executed", "c!1");
  await page.keyboard.press("c");
  await sees(frameOf(page).last(), "#chart", "c!1");
  await page.keyboard.press("c");
  await frameOf(page).last().locator("#steps").waitFor();
}, SCREEN);

scene("after Stop, the headline has the largest count so far, and no other part of the progress line", async page => {
  await write(page, `${ENDLESS}ltl often { [] <> (x != 7 || y != 7 || x == y) }\nltl far { [] (x != -5 || y != 3) }`);
  await page.locator("#progress").evaluate(line => {
    globalThis.counts = [];
    new MutationObserver(() => globalThis.counts.push(/(?<!sets): ([\d,]+) states/.exec(line.textContent)?.[1] ?? "0"))
      .observe(line, { childList: true });
  });
  await press(page, "Check");
  await sees(page, "#progress", /^([3-9]|\d\d+) s, \d\/3 decided/);
  await press(page, "Stop");
  const most = Math.max(...await page.evaluate(() => globalThis.counts.map(text => Number(text.replaceAll(",", "")))));
  assert.equal(await page.locator("#verdict span").last().textContent(),
    `inconclusive: the check was stopped at ${most.toLocaleString("en-US")} states`);
}, SCREEN);
