// The page in Chromium, as a user meets it.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { after, test } from "node:test";
import { gzipSync, inflateSync } from "node:zlib";
import { strFromU8, unzipSync } from "fflate";
import { join as quoted, split } from "shlex";
import { NATIVE, ROOT } from "./cairn.mjs";
import { checks, choose, downloaded, ENDLESS, frameOf, linkTo, openExample, picture, press, scene, sees, textOf, write } from "./scene.mjs";
import { address, SITE } from "./site.mjs";

const folder = mkdtempSync(join(tmpdir(), "cairn-page-"));

after(() => rmSync(folder, { recursive: true }));

test("the site is at most 2.5 MB compressed", () => {
  const bytes = readdirSync(SITE).reduce((sum, name) => sum + gzipSync(readFileSync(join(SITE, name))).length, 0);
  assert(bytes > 500_000 && bytes <= 2_500_000, String(bytes));
});

scene("the tutorial, from a typing mistake to a fair lasso", async page => {
  await sees(page, ".tok-keyword", "atomic");
  await picture(page, "start");
  await page.locator(".cm-line", { hasText: "inside--" }).click();
  await page.keyboard.press("End");
  await page.keyboard.type(" /* é */ insde++;");
  await sees(page, "#messages", /line 20 error: undeclared name 'insde'.*inside/);
  assert.equal(await page.locator(".cm-lintRange-error").textContent(), "insde");
  await checks(page, /^not checked/);
  await picture(page, "mistake");
  for (let i = 0; i < "insde++;".length; i++) await page.keyboard.press("Backspace");
  await page.locator("#messages").waitFor({ state: "hidden" });

  await page.getByRole("button", { name: "Check" }).click();
  await sees(page, "#verdict", "violated: assertion: inside == 1 (lock.pml:19) after 9 steps");
  await sees(frameOf(page), "#steps li.now", "assert(inside == 1)");
  await page.waitForFunction(() => document.activeElement.tagName === "IFRAME");
  await page.keyboard.press("ArrowUp");
  await sees(frameOf(page), "#steps li.now i", "8");
  await page.keyboard.press("ArrowDown");
  await sees(frameOf(page), "#steps li.now i", "9");
  await picture(page, "counterexample");
  await page.keyboard.press("c");
  await sees(frameOf(page), "#chart #names", "user[1]");
  writeFileSync(join(folder, "lock.pml"), await downloaded(page, "Save"));
  writeFileSync(join(folder, "lock.trail"), await downloaded(page, "Save lock.trail"));
  assert.match(execFileSync(NATIVE, ["trail", "lock.pml", "lock.trail"], { cwd: folder, encoding: "utf8" }), /where inside = 2/);

  await page.getByLabel("Options").fill("-D FIXED");
  await page.locator("#stale").waitFor();
  await checks(page, /^verified: no error in 20 states/);
  await page.getByLabel("Property").selectOption("ltl");
  await page.locator("#formula").fill("user[0]@waits -> <> user[0]@works");
  await checks(page, /^verified/);
  await sees(page, "#report", /vacuous: .*the initial state alone decides it/);
  await page.locator("#formula").fill("[] (user[0]@waits -> <> user[0]@works)");
  await page.getByLabel("Fairness").selectOption("weak");
  await checks(page, /a cycle of 6, under weak fairness$/);
  await sees(frameOf(page), "#cycle", "--fairness strong excludes it");
  await picture(page, "lasso");
  const typed = spawnSync("sh", ["-c", await page.locator(".command code").textContent()],
    { cwd: folder, encoding: "utf8", env: { ...process.env, PATH: `${dirname(NATIVE)}:${process.env.PATH}` } });
  assert.equal(typed.stdout.split("\n")[0], await page.locator("#verdict span").last().textContent());
  await page.getByLabel("Fairness").selectOption("strong");
  await checks(page, /^verified: no error in 28 states \(exact\), under strong fairness/);
  await page.getByLabel("Fairness").selectOption("none");
  await write(page, readFileSync(join(folder, "lock.pml"), "utf8").replace("proctype", "strongly fair proctype"));
  await checks(page, /^verified: no error in 28 states \(exact\), under stated fairness/);
});

scene("a verdict for each property, and a simulation, on a small dark screen", async page => {
  await write(page, "chan c = [1] of { byte };\nbyte x;\nactive proctype P() { do :: c!1 :: c!2 od }\nactive proctype Q() {\n  do\n  :: c?x\n" +
    "  :: x == 7 -> x = 0\n  od\n}\nltl small { [] (x < 3) }\nltl idle { [] (x == 9 -> <> x == 1) }\nltl often { []<> (x == 1) }\nltl one { [] (x < 2) }\n");
  await checks(page, /^violated/);
  assert.deepEqual(await page.locator("#properties tr :is(th, th + td)").allTextContents(),
    ["safety", "verified", "ltl small", "verified", "ltl idle", "verified, vacuously", "ltl often", "violated", "ltl one", "violated"]);
  for (const name of ["one", "often"]) {
    // The previous run scrolls the report and may take the focus; then it marks the text.
    await page.locator(".cm-line[data-processes]").first().waitFor();
    await page.locator("tr", { hasText: `ltl ${name}` }).getByRole("button").click();
    await sees(frameOf(page), "#verdict", `ltl ${name}`);
  }
  await page.locator(".cm-line[data-processes]").first().waitFor();
  await picture(page, "properties");
  const table = await page.locator("#properties").boundingBox();
  const gap = (await page.locator("#run").boundingBox()).y - table.y - table.height;
  assert(Math.abs(gap) <= 1, `the run begins ${gap} pixels below the table`);
  await page.getByLabel("Property").selectOption("claim small");
  await checks(page, /^verified/);
  await sees(page, "#report > p", "The model's formulas were not checked: idle, often, one.");
  await page.getByLabel("Property").selectOption("--property safety");
  await checks(page, /^verified/);
  await sees(page, "#report > p", "The model's formulas were not checked: small, idle, often, one.");
  await sees(page, "details", /1 statement never reached.*line 7 Q: x = 0/);
  await picture(page, "unreached");
  await page.getByLabel("Options").fill("--seed 3");
  await page.getByRole("button", { name: "Simulate" }).click();
  await sees(frameOf(page), "#verdict", "a simulation: the limit of --steps was reached (--seed 3)");
  assert.equal(await frameOf(page).locator("#steps li").count(), 41);
  await page.getByRole("button", { name: "Enlarge" }).click();
  await frameOf(page).getByRole("button", { name: "Chart" }).click();
  await picture(page, "simulation");
  assert(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth && document.documentElement.scrollHeight <= innerHeight));
}, { colorScheme: "dark", viewport: { width: 1024, height: 600 } });

scene("a verdict names what it leaves out, and a very long run waits to be asked for", async page => {
  await write(page, "byte x; active proctype P() { x = 1; assert(x == 1); x == 2 }");
  await page.getByLabel("Property").selectOption("ltl");
  await page.locator("#formula").fill("<> (x == 1)");
  await checks(page, /^verified/);
  await sees(page, "#report > p", "Deadlocks were not checked");
  await sees(page, "#properties th", "safety, without deadlocks");
  await page.getByLabel("Property").selectOption("");
  await write(page, "int i; init { do :: i < 3000 -> i++ :: else -> break od; assert(false) }");
  await checks(page, /^violated/);
  await sees(page, "#run", "Show it anyway");
  assert.equal(page.frames().length, 1);
  await page.getByLabel("Options").fill("--defin X");
  await page.getByRole("button", { name: "Simulate" }).click();
  await sees(page, "#report", "did you mean '--define'");
});

scene("each example can be checked", async page => {
  const titles = await page.locator("#models option").allTextContents();
  assert(titles.length > 20);
  for (const label of process.env.CAIRN_WEB_ALL ? titles : titles.filter((_, i) => i % 5 === 2)) {
    await page.getByLabel("Model", { exact: true }).selectOption({ label });
    await checks(page, /^(verified|violated): /);
  }
  await page.getByLabel("Model", { exact: true }).selectOption({ label: titles.find(title => title.startsWith("philosophers.dve")) });
  await checks(page, /^violated: deadlock after 4 steps/);
  assert.equal(await page.evaluate(() => localStorage.length), 0);
});

/** The options of a model's test lines. The page takes one size, so a range gives its first. */
function testsOf(name) {
  return [...readFileSync(join(ROOT, "models", name), "utf8").matchAll(/cairn test:(.*?)(\*\/)?$/gm)]
    .map(([, line]) => split(line.replace(/(--vary \w+=\d+)\.\.\d+/, "$1")));
}

scene("each example, as the menu opens it, has the verdicts that its comments expect", async page => {
  const titles = await page.locator("#models option").allTextContents();
  const names = new Set(titles.flatMap(title => /^\S+\.(pml|dve)/.exec(title)?.[0] ?? []));
  assert(names.size > 30 && names.has("replicated-log.pml"));
  for (const name of names) {
    await openExample(page, new RegExp(`^${name}`));
    assert(testsOf(name).length > 0, name);
    for (const words of testsOf(name)) {
      const expected = words.filter((_, i) => words[i - 1] === "--expect");
      await page.getByLabel("Options").fill(quoted(words));
      await press(page, "Check");
      await sees(page, "#verdict", /./);
      const report = await page.locator("#report").textContent(), about = `${name} ${quoted(words)}: ${report}`;
      assert.equal(await page.locator("#verdict").getAttribute("class"), expected.some(e => e.endsWith("violated")) ? "violated" : "verified", about);
      assert.equal(report.includes("as expected"), expected.length > 0, about);
    }
  }
});

scene("Stop ends an endless check, and keeps a violation that was found", async page => {
  await write(page, ENDLESS);
  await page.getByRole("button", { name: "Check" }).click();
  await sees(page, "#progress", /[1-9][\d,]* states/);
  await picture(page, "progress");
  await page.getByRole("button", { name: "Stop" }).click();
  assert.match(await page.locator("#verdict").textContent(), /inconclusive: the check was stopped at .* states/);
  while (page.workers().length > 0) await page.workers()[0].waitForEvent("close");

  await write(page, `${ENDLESS}ltl low { [] (x < 3) }`);
  await page.keyboard.press("ControlOrMeta+Enter");
  await sees(page, "#progress", /^([2-9]|\d\d+) s, 1\/2 decided/);
  await page.keyboard.press("Escape");
  await sees(page, "#verdict", /violated.*the rest is undecided/);
  await sees(frameOf(page), "#verdict", "ltl low");
});

scene("a search that outgrows the memory is inconclusive", async page => {
  // Each step changes a whole wide state, so that no store or reduction helps.
  await write(page, "int a[2000], n;\nactive proctype P() { short i; do :: d_step { n++; a[n % 2000] = n * 1103515245; assert(a[n % 1999] != 1) } od }\n");
  // The second budget is more than the tab's 32-bit memory can give, once tables are copied.
  for (const options of ["--store full", ...process.env.CAIRN_WEB_ALL ? ["--store full --memory 3800M"] : []]) {
    await page.getByLabel("Options").fill(options);
    await checks(page, /^inconclusive: the memory/);
  }
  await picture(page, "memory");
  await write(page, "init { skip }");
  await checks(page, /^verified/);
});

scene("the text survives a reload, a crash of the worker and another tab", async (page, context) => {
  await write(page, ENDLESS);
  await page.getByLabel("Options").fill("--seed 1");
  await page.reload();
  assert.equal(await textOf(page), ENDLESS);
  assert.equal(await page.getByLabel("Options").inputValue(), "--seed 1");
  await page.evaluate(() => {
    const Real = window.RealWorker = Worker;
    window.Worker = function () { return new Real(URL.createObjectURL(new Blob(["throw new Error('on purpose')"]))); };
  });
  await checks(page, /^inconclusive: the checker has failed .*on purpose/);
  await page.getByRole("button", { name: "Simulate" }).click();
  await sees(page, "#verdict", /^.the checker has failed/);
  await page.evaluate(() => { window.Worker = window.RealWorker; });
  assert.equal(await textOf(page), ENDLESS);

  const other = await context.newPage();
  await other.goto(address);
  assert.equal(await textOf(other), ENDLESS);
  await write(other, "init { printf(\"other\") }");
  // The browser passes a change of the storage to its other tabs a moment later.
  await page.waitForFunction(() => Object.values(localStorage).join().includes("other"), null, { polling: 50 });
  await write(page, "init { printf(\"first\") }");
  await checks(page, /^verified/);
  const stored = await page.evaluate(() => Object.values(localStorage).join());
  assert(stored.includes("other") && stored.includes("first"), stored);

  await page.evaluate(() => { Storage.prototype.setItem = () => { throw new Error("full"); }; });
  await write(page, "init { skip }");
  await page.locator("#unkept").waitFor();
});

scene("a link starts no check, replaces no draft, and its markup stays text", async (page, context) => {
  const markup = "</script><img src=x onerror=alert(1)><b id=injected>";
  const text = `/* ${markup} */\ninit { printf("${markup}\\n"); assert(false) }\n`, name = "<b id=injected>'.pml";
  await write(page, "init { printf(\"mine\") }");
  await page.goto(linkTo([{ name, text }], { options: `-D 'X=${markup}'` }));
  await sees(page, "#notice", "came with the link");
  assert.equal(await textOf(page), text);
  await sees(page, "#messages", "warning");
  assert(await page.locator("#welcome").isVisible());
  await checks(page, /^violated/);
  await sees(frameOf(page), "#steps", markup);
  await picture(page, "markup");
  for (const frame of page.frames()) assert.equal(await frame.locator("#injected, img").count(), 0);
  assert.equal(await page.frames()[1].evaluate(() => origin), "null");

  await page.getByRole("button", { name: "Share a link" }).click();
  const student = await context.newPage();
  await student.goto(await page.getByLabel("The link").inputValue());
  await sees(student, "#notice", "came with the link");
  assert.equal(await student.getByLabel("Options").inputValue(), `-D 'X=${markup}'`);
  await write(student, "init { printf(\"edited\") }");
  await student.reload();
  assert.match(await textOf(student), /edited/);
  await student.getByLabel("Model", { exact: true }).selectOption({ index: 0 });
  assert.equal(await textOf(student), text);
  await student.getByLabel("Model", { exact: true }).selectOption({ index: 2 });
  assert.match(await textOf(student), /mine/);

  const noise = randomBytes(60_000).toString("base64");
  for (const [link, refusal] of [
    [linkTo([{ name: "m.pml", text: noise }]), "too large"], [linkTo([{ name: "m.pml", text: " ".repeat(40e6) }]), "too large"],
    [linkTo([{ name, text }]).slice(0, -9), "damaged"], [linkTo([{ name: "../m.pml", text }]), "damaged"],
    [linkTo([{ name, text }], { property: "--allow-c" }), "damaged"], [`${address}#2=x`, "later version"]]) {
    await student.goto(link);
    await student.locator("#notice", { hasText: refusal }).getByRole("button").click();
    assert.match(await textOf(student), /mine/);
  }
  await write(student, `/* ${noise} */`);
  await student.getByRole("button", { name: "Share a link" }).click();
  await sees(student, "#notice", "too large for a link");
});

scene("a model with included files opens, checks and saves", async page => {
  const course = join(folder, "course"), model = "#include \"lib/limits.pml\"\r\ninit { assert(LIMIT == 3) } /* é */\r\n";
  mkdirSync(join(course, "lib"), { recursive: true });
  writeFileSync(join(course, "main.pml"), Buffer.from(`\ufeff${model}`, "utf16le"));
  writeFileSync(join(course, "lib/limits.pml"), Buffer.from("/* é */\n#define LIMIT 3\nbyte b = wrong;\n", "latin1"));
  writeFileSync(join(course, "marks.txt"), "private\n");
  await choose(page, "Open folder…", course);
  await page.getByRole("button", { name: "Share a link" }).click();
  const [, packed] = (await page.getByLabel("The link").inputValue()).split("#1=");
  assert.deepEqual(JSON.parse(inflateSync(Buffer.from(packed, "base64url"))).files.map(f => f.name), ["main.pml", "lib/limits.pml"]);
  await page.locator("#messages").getByRole("button", { name: "lib/limits.pml:3" }).click();
  await page.keyboard.type("1; byte ");
  await checks(page, /^verified/);
  const saved = unzipSync(await downloaded(page, "Save"));
  assert.equal(strFromU8(saved["main.pml"]), model);
  assert.equal(strFromU8(saved["lib/limits.pml"]), "/* é */\n#define LIMIT 3\nbyte b = 1; byte wrong;\n");

  const file = (name, text) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
  await choose(page, "Open files…", [file("m.pml", "#include \"n.h\"\ninit { assert(N) }\n")]);
  await sees(page, "#messages", "n.h");
  await choose(page, "Add files…", [file("N.h", "#define N 0\n"), file("m.trail", "cairn trail 7")]);
  await sees(page, "#notice", "m.trail");
  await page.locator("#tabs").getByRole("button", { name: "N.h" }).click();
  page.once("dialog", dialog => dialog.accept("n.h"));
  await page.getByRole("button", { name: "Rename" }).click();
  await checks(page, /^violated/);
  await sees(frameOf(page), "#steps", "assert");
  page.once("dialog", dialog => dialog.accept());
  await page.getByRole("button", { name: "Remove" }).click();
  await sees(page, "#messages", "n.h");
  for (const name of ["bounded-stack.pml", "order.pnml"]) {
    await choose(page, "Open files…", [join(ROOT, "models", name)]);
    await sees(page, "#tabs", name);
    await sees(page, "#messages", "install Cairn on your computer");
  }
});

scene("the model of a folder is a file with a process, and the user chooses among several", async page => {
  const MODEL = "active proctype P() { skip }\n", NOTE = "private: the proctype P needs an init\n";
  async function openFolder(files) {
    const path = mkdtempSync(join(folder, "course-"));
    for (const [name, text] of Object.entries(files)) writeFileSync(join(path, name), text);
    await choose(page, "Open folder…", path);
  }
  async function isShared(...names) {
    await sees(page, "#tabs button:first-child", new RegExp(`^${names[0]}$`));
    await press(page, "Share a link");
    const [, packed] = (await page.getByLabel("The link").inputValue()).split("#1=");
    assert.deepEqual(JSON.parse(inflateSync(Buffer.from(packed, "base64url"))).files.map(f => f.name), names);
  }
  for (const name of ["m.prm", "m.SPIN", "m.promela", "no-extension"]) {
    await openFolder({ "a-note.txt": NOTE, [name]: MODEL });
    await isShared(name);
  }
  await openFolder({ "a.pml": `/* ${MODEL} */`, "b.md": `#include "z.pml"\n${MODEL}`, "c.pml": MODEL, "z.pml": "#include \"c.pml\"\n" });
  await isShared("z.pml", "c.pml");
  await openFolder({ "a-note.txt": NOTE, "net.pnml": "<pnml></pnml>" });
  await isShared("net.pnml");

  await openFolder({ "a-note.txt": NOTE });
  await sees(page, "#notice", "There is no model among these files");
  await openFolder({ "a-note.txt": NOTE, "marks.c": NOTE });
  await sees(page, "#notice", /Which file is the model\?marks.c/);
  await openFolder({ "a-note.txt": NOTE, "one.pml": MODEL, "two.dve": "process P { state a; init a; }\nsystem async;\n" });
  await sees(page, "#notice", "one.pml");
  assert.deepEqual(await page.locator(".question button").allTextContents(), ["one.pml", "two.dve"]);
  await picture(page, "which-model");
  await press(page, "two.dve");
  await isShared("two.dve");
  await checks(page, /^verified/);
});

scene("the keyboard reaches every control, and leaves the editor", async page => {
  await checks(page, /^violated/);
  await sees(frameOf(page), "#steps li.now", "assert");
  const reached = [];
  await page.locator("#models").focus();
  while (reached.at(-1) !== "IFRAME") {
    await page.keyboard.press("Tab");
    reached.push(await page.evaluate(() => document.activeElement.id || document.activeElement.role || document.activeElement.tagName));
    assert(reached.length < 40, reached.join());
  }
  for (const id of ["open", "save", "share", "property", "fairness", "options", "check", "interact", "simulate", "textbox", "SUMMARY", "enlarge"])
    assert(reached.includes(id), `${id} in ${reached}`);
  // This key removes the frame, in which Playwright's own key press would then wait forever.
  await frameOf(page).locator("#steps").evaluate(steps => void setTimeout(() =>
    steps.dispatchEvent(new KeyboardEvent("keydown", { key: "Enter", ctrlKey: true, shiftKey: true, bubbles: true })), 200));
  await sees(page, "#verdict", "random run");
});
