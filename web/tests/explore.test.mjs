// The page as a place to work and learn: layout, marks, typing, simulation, drawings and guides.
import assert from "node:assert/strict";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./cairn.mjs";
import { checks, ENDLESS, frameOf, openExample, picture, press, scene, sees, textOf, write } from "./scene.mjs";
import { SITE } from "./site.mjs";

/** What a browser leaves of a screen of 1366x768. */
const LAPTOP = { viewport: { width: 1366, height: 650 } }, PHONE = { viewport: { width: 390, height: 740 } };
const DINERS = `bool fork[5];
active [5] proctype diner() {
  do
  :: atomic { !fork[_pid] -> fork[_pid] = true };
     atomic { !fork[(_pid + 1) % 5] -> fork[(_pid + 1) % 5] = true };
     fork[_pid] = false;
     fork[(_pid + 1) % 5] = false
  od
}`;
const WIDE = `mtype = { commit };
chan votes = [3] of { mtype };
active [3] proctype participant() { len(votes) == _pid -> votes!commit }
active proctype coordinator() {
  mtype decision = commit;
  full(votes) -> votes?decision; false
}
ltl bounded { [] (len(votes) <= 3) }`;
const TALK = `chan c = [1] of { byte };
active proctype sender() {
  c!7;
  c!8
}
active proctype receiver() {
  byte x;
  do
  :: c?x -> printf("<b>got</b> &lt; %d\\n", x)
  :: x == 9 -> break
  od
}`;

const isAt = (page, process, text) => sees(page, `.cm-line[data-processes*="${process}"]`, text);

/** Waits until no box cuts off these parts of the run. With `isOnScreen`, the window must not either. */
async function isWhole(page, selectors, isOnScreen) {
  const frame = await (await page.locator("iframe").elementHandle()).contentFrame();
  await frame.waitForFunction(all => all.map(s => document.querySelector(s)).every(e => {
    const { left, top, right, bottom } = e.getBoundingClientRect();
    return e.scrollWidth <= e.clientWidth && [[left + 2, top + 2], [right - 20, bottom - 2]].every(at => e.contains(document.elementFromPoint(...at)));
  }), selectors);
  const { y, height } = await page.locator("iframe").boundingBox();
  assert(!isOnScreen || y + height <= page.viewportSize().height + 1);
  assert(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
}

async function showsColumn(page, process) {
  const chart = await frameOf(page).locator("#chart").boundingBox();
  const name = await frameOf(page).locator("#names text", { hasText: process }).boundingBox();
  assert(name.x >= chart.x && name.x + name.width <= chart.x + chart.width, process);
}

for (const [name, screen] of [["laptop", LAPTOP], ["phone", PHONE]])
  scene(`a counterexample and its cause are whole on a ${name}, and the editor follows the steps`, async page => {
    await picture(page, `${name}-start`);
    await checks(page, /^violated/);
    await sees(page, ".cm-line.failing", "assert(inside == 1)");
    await isAt(page, "user[1] fails", "assert(inside == 1)");
    await isWhole(page, ["#verdict", "#writers", "#steps .now"], screen === LAPTOP);
    await picture(page, `${name}-assertion`); // docs/tasks/browser.png
    for (let i = 0; i < 2; i++) await frameOf(page).getByLabel("Previous step").click();
    await isAt(page, "user[0]", "works:");
    await isAt(page, "user[1]", "assert");

    await openExample(page, "starve");
    await checks(page, /a cycle of 6/);
    await sees(frameOf(page), "#steps .now", "steps 3 to 8 repeat forever");
    await isWhole(page, ["#cycle", "#propositions", "#steps .now"], screen === LAPTOP);
    await picture(page, `${name}-cycle`);
    await press(frameOf(page), "Chart");
    for (const part of ["#chart", "#cycle"]) await sees(frameOf(page), part, "steps 3 to 8 repeat forever");
    assert.doesNotMatch(await frameOf(page).locator("#left").textContent(), /back to/);

    await page.locator("#property").selectOption("");
    await page.locator("#options").fill("");
    await write(page, DINERS);
    assert.equal(await page.locator("[data-processes]").count(), 0);
    await checks(page, /^violated/);
    await sees(page, ".cm-line.failing", "!fork[(_pid + 1) % 5]");
    await isWhole(page, ["#stuck", "#steps .now"], screen === LAPTOP);
    await picture(page, `${name}-deadlock`);

    await write(page, WIDE);
    await checks(page, /^violated/);
    await sees(page, "#verdict", "(deadlock)");
    await sees(page, "#properties tr", /^safetyviolatedsee above/);
    await sees(frameOf(page), "#stuck", "coordinator");
    await press(frameOf(page), "Chart");
    await showsColumn(page, "coordinator[3]");
    const broken = await frameOf(page).locator("#state td:nth-child(2)").evaluateAll(cells => cells.map(cell => {
      const range = document.createRange();
      range.selectNode(cell.firstChild);
      return range.getClientRects().length > cell.firstChild.data.split(" ").length;
    }));
    assert.deepEqual(new Set(broken), new Set([false]));
    await frameOf(page).locator("#state").scrollIntoViewIfNeeded();
    await picture(page, `${name}-wide-chart`);
    await frameOf(page).locator("#chart").press("Home");
    await frameOf(page).getByLabel("Next step").click();
    await showsColumn(page, "participant[0]");
  }, screen);

scene("Enter and Tab indent, and Escape lets Tab leave", async page => {
  const text = "init { // do {\n  do\n  :: a ->\n     if\n     :: b;\n        fine\n     fi;\n     c\n  :: d\n  od\n}\n";
  await page.locator(".cm-content").press("ControlOrMeta+a");
  await page.keyboard.type(text.replace(/^ +/gm, ""));
  assert.equal(await textOf(page), text);
  for (const key of ["Tab", "Tab", "Shift+Tab", "x", "Escape", "Tab"]) await page.keyboard.press(key);
  assert.equal(await textOf(page), `${text}  x`);
  assert.notEqual(await page.evaluate(() => document.activeElement.role), "textbox");
});

scene("options that need a computer get a message, and Stop names the large variables", async page => {
  await page.locator("#options").fill("--threads 2 --mpi --checkpoint c --compiler=cc --json - -D FIXED");
  await checks(page, /^verified/);
  await sees(page, "#report", /--threads makes nothing faster.*--mpi is ignored.*--checkpoint is ignored.*--compiler is ignored.*--json is ignored/);
  await page.locator("#options").fill("");
  await write(page, ENDLESS);
  await press(page, "Check");
  await sees(page, "#progress", /\d,\d+ states/);
  await press(page, "Stop");
  await sees(page, "#profile tr", /^yline 1.*values from/);
  await picture(page, "stopped");
}, LAPTOP);

scene("one picks steps, sees the output and why others block, and goes back", async page => {
  const take = async (text, verdict) => {
    await page.locator(".choice", { hasText: text }).click();
    await sees(page, "#verdict", verdict);
    await page.waitForFunction(() => document.querySelectorAll("iframe").length === 1);
  };
  await write(page, TALK);
  await press(page, "Step by step");
  await sees(page, "#blocked", /c\?x.*c is empty/);
  await take("c!7", "choose step 2");
  await sees(page, "#blocked", /c!8.*c is full.*x == 9 is false: x is 0/);
  assert.deepEqual(await page.locator(".choice").allTextContents(), ["receiver[1]: c?x"]);
  await take("c?x", "choose step 3");
  await take("printf", "choose step 4");
  await sees(frameOf(page), "#output", "<b>got</b> &lt; 7");
  await isAt(page, "sender[0]", "c!8");
  await picture(page, "laptop-choices");
  await page.setViewportSize(PHONE.viewport);
  await press(page, "Result");
  await picture(page, "phone-choices");
  await page.setViewportSize(LAPTOP.viewport);
  await press(page, "Back");
  await sees(page, "#verdict", "choose step 3");
  await take("c!8", "choose step 4");
  await frameOf(page).locator("#steps li").nth(1).click();
  await press(page, "Back to step 1");
  await sees(page, "#verdict", "choose step 2");

  await write(page, 'init { int i; d_step { for (i : 1 .. 400) { printf("%d ", i) }; skip }; i == 0 }');
  assert(await page.locator(".choice").isDisabled());
  await press(page, "Start again");
  await take("init", "deadlock after 1 step");
  await press(page, "Simulate");
  await sees(page, "#verdict", "random run");
  await sees(frameOf(page), "#output", Array.from({ length: 400 }, (_, i) => i + 1).join(" "));
}, LAPTOP);

scene("drawings load their library on demand, after a first load below 2.5 MB", async page => {
  await checks(page, /^violated/);
  const asked = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name).join());
  const loaded = readdirSync(SITE).filter(name => name === "index.html" || asked.includes(name));
  const bytes = loaded.reduce((sum, name) => sum + statSync(join(SITE, name)).size, 0);
  assert(bytes > 1_000_000 && bytes < 2_500_000 && !asked.includes("layout"), `${bytes} in ${loaded}`);
  await press(page, "Automata");
  await page.locator("#canvas text", { hasText: "inside++" }).click();
  await sees(page, ".cm-activeLineGutter", "18");
  assert.equal(await page.locator("#canvas [id^=statement]").count(), 7);
  await picture(page, "automaton");
  await write(page, TALK);
  await page.locator("#process").selectOption("receiver");
  await sees(page, "#canvas", /printf\("<b>got<\/b> &lt;\s+%d\\n"/);
  await press(page, "State graph");
  await sees(page, "#caption", "8 states in all");
  assert.equal(await page.locator("#canvas .node [stroke=red]").count(), 1);
  await sees(page, "#canvas", /<b>got<\/b>\s+&lt;/);
  await picture(page, "states");
  await write(page, ENDLESS);
  await sees(page, "#caption", /\d\d states up to depth/);
  await write(page, "init { wrong }");
  await sees(page, "#caption", "Not drawn: undeclared name 'wrong'");
}, LAPTOP);

scene("the guides open their models and run their checks, and the syntax fits a screen", async page => {
  await press(page, "Syntax");
  await sees(page, "#syntax", "eventually");
  await picture(page, "syntax");
  assert(await page.locator("#syntax .sheet").evaluate(e => e.scrollHeight <= e.clientHeight && e.scrollWidth <= e.clientWidth));
  await sees(page, "#syntax", "d_step");
  await press(page, "Tutorial");
  await page.locator('#tutorial [data-options*="starve.trail"]').click();
  await sees(page, "#verdict", /violated: ltl .* a cycle of/);
  for (const [title, name, file] of [["Patterns", "patterns", "tasks/patterns.md"], ["Modelling", "modelling", "start/modelling.md"]]) {
    await press(page, title);
    const stages = new Set(readFileSync(join(ROOT, "docs", file), "utf8").match(/(?<=\]\(\.\.\/\.\.\/models\/)[\w-]+\.pml/g));
    assert(stages.size >= 3);
    for (const model of stages) {
      await page.locator(`#${name} .link[data-model="${model}"]`).first().click();
      await sees(page, "#tabs", model);
    }
  }
  await picture(page, "guide");
}, LAPTOP);
