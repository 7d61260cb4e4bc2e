// What the page puts first, and what it folds, when a model has many properties and processes.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./cairn.mjs";
import { frameOf, picture, scene, sees, write } from "./scene.mjs";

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
ltl endless { [] (mode != 1) -> [] (x != -1 || y != 7) }`);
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
