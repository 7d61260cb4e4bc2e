// The WebAssembly build against the native program, and its limits.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { test } from "node:test";
import { split } from "shlex";
import { filesOf, NATIVE, ROOT, wasm } from "./cairn.mjs";

const ALL = process.env.CAIRN_WEB_ALL !== undefined;
/** With these, both programs make the same decisions (tests/README.md). */
const REPEATABLE = { CAIRN_CLOCK: "work", CAIRN_CPUS: "1", CAIRN_SYMBOLIC: "inline" };
const EMBEDDED_C = /^\s*c_(code|decl|state|track)|c_expr\s*[[{]|\bc_code\s*[[{]/m;

const text = bytes => new TextDecoder().decode(bytes);
const modelsIn = folder => readdirSync(folder).filter(name => /\.(pml|dve)$/.test(name)).map(name => join(folder, name));

function essentials(report) {
  const { verdict, guarantee, events, deadlocks, engine, error, unreached, vacuity, counterexample } = report;
  return {
    verdict, guarantee, events, deadlocks, engine, error, unreached, vacuity, counterexample, states: report.states?.digits,
    claims: report.claims?.map(({ what, verdict, stored, events, trail }) => ({ what, verdict, stored, events, trail })),
  };
}

/** Both must give the same report and trails, and the native program must replay those. Returns the report. */
async function compare(path, options, files = filesOf(path)) {
  const model = basename(path), words = ["check", model, "--json", "-", "--memory", "900M", ...options];
  const ours = await wasm(words, files, REPEATABLE), folder = mkdtempSync(join(tmpdir(), "cairn-web-"));
  const native = given => spawnSync(NATIVE, given,
    { cwd: folder, encoding: "utf8", maxBuffer: 1 << 28, timeout: 600_000, env: { ...process.env, ...REPEATABLE, XDG_CACHE_HOME: folder } });
  const what = `${model} ${options.join(" ")}: ${ours.failure ?? ""} ${ours.messages}`;
  try {
    for (const [name, contents] of files) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), contents);
    }
    const theirs = native(words);
    assert.equal(ours.status, theirs.status, what);
    assert.deepEqual(essentials(JSON.parse(ours.output)), essentials(JSON.parse(theirs.stdout)), what);
    assert.deepEqual([...ours.made.keys()].sort(), readdirSync(folder).filter(name => name.endsWith(".trail")).sort(), what);
    for (const [name, trail] of ours.made) {
      assert.equal(text(trail), readFileSync(join(folder, name), "utf8"), what);
      writeFileSync(join(folder, "ours.trail"), trail);
      const replayed = native(["trail", model, "ours.trail"]);
      assert.equal(replayed.status, 0, what + replayed.stderr);
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
  return JSON.parse(ours.output);
}

const withoutC = paths => paths.filter(path => !EMBEDDED_C.test(readFileSync(path, "utf8")));
const check = (name, model, ...options) => wasm(["check", name, ...options], new Map([[name, model]]));

test("the models, with each of their tests and on sets", async () => {
  const verdicts = [];
  for (const path of withoutC(modelsIn(join(ROOT, "models")))) {
    const listed = [...readFileSync(path, "utf8").matchAll(/cairn test:(.*?)(\*\/)?$/gm)].map(([, line]) => split(line));
    for (const options of [[], ["--engine", "symbolic"], ...listed.filter(line => !line.includes("--vary"))])
      verdicts.push((await compare(path, options)).verdict);
  }
  assert(verdicts.length > 60 && verdicts.includes("verified") && verdicts.includes("violated"));
});

test("the cases", async () => {
  const OPTIONS = { "claim=none": "--claim none", "queues=empty": "--end-queues empty", "sendfull=lose": "--send-full lose",
    "fairness=weak": "--fairness weak", acceptance: "--property acceptance", nonprogress: "--property progress" };
  const rows = readFileSync(join(ROOT, "tests/cases/expected.tsv"), "utf8").trim().split("\n").slice(1).map(row => row.split("\t"));
  let compared = 0;
  for (const [file, , mode, options] of rows)
    for (const path of withoutC([join(ROOT, "tests/cases", file)])) {
      await compare(path, [mode, ...options.split(" ")].flatMap(word =>
        word.startsWith("ltl:") ? ["--claim", word.slice(4)] : split(OPTIONS[word] ?? "")));
      compared++;
    }
  assert(compared > rows.length * 0.9);
});

test("the models of the test suite", { skip: !ALL && "make check-web-all runs it" }, async () => {
  const paths = withoutC(readdirSync(join(ROOT, "tests/models"), { recursive: true }).filter(name => /\.(pml|dve)$/.test(name))
    .map(name => join(ROOT, "tests/models", name)));
  for (const path of paths) await compare(path, []);
  assert(paths.length > 100);
});

test("each store and method", async () => {
  const methods = ["--store full", "--store tree", "--store collapse", "--store automaton", "--store comback", "--store compact",
    "--store bitstate:3,1M", "--store bitline:3,1M", "--move-after 300", "--order dfs --reduce edge-lean", "--reduce auto",
    "--forget cache:age,size=3000", "--forget in-degree", "--threads 3 --plan none"];
  for (const method of methods)
    assert((await compare(join(ROOT, "models/telephone.pml"), ["-D", "PHONES=4", ...split(method)])).states.visited > 10, method);
});

test("the plan gives the symbolic engine its turn, and counts beyond 64 bits", async () => {
  const railway = join(ROOT, "models/railway.pml");
  const report = await compare(railway, ["-D", "SECTIONS=16", "--compiler", "none"]);
  assert(report.engine === "symbolic" && report.verdict === "verified" && BigInt(report.states.digits) > 2n ** 64n);
});

test("sizes beyond 32 bits are limits", async () => {
  const small = "byte x; active proctype P() { do :: x++ od }";
  for (const options of [["--memory", "4G"], ["--memory", "4097M"], ["--store", "bitstate:3,4097M"], ["--forget", "in-degree:33"]]) {
    const { status, output, messages } = await check("m.pml", small, ...options);
    assert([2, 3].includes(status) && /memory|budget/.test(output + messages), `${options}: ${status} ${output}${messages}`);
  }
  // These are 1 modulo 2^32.
  for (const option of ["--max-states", "--max-visits"])
    assert.match((await check("m.pml", small, option, "4294967297")).output, /^verified: no error in 256 states/);
});

test("a model with too many levels for the stack is left to the explicit search", async () => {
  const wide = "byte a[8000], x, y; active proctype P() { short i; d_step { for (i : 0 .. 7999) { a[i] = 1 }; skip };" +
    "do :: x++ :: y = (y + x) % 50 :: assert(a[x * 31] + y > 0) od }";
  const { status, failure, output } = await check("m.pml", wide, "--plan-after", "100");
  assert(status === 0 && output.startsWith("verified: no error in 12,801 states"), failure ?? output);
  const alone = await check("m.pml", wide, "--engine", "symbolic");
  assert([0, 3].includes(alone.status), alone.failure ?? alone.output);
});

test("what needs the installed program says so", async () => {
  const own = name => [name, readFileSync(join(ROOT, "models", name))];
  for (const command of [own("bounded-stack.pml"), [...own("bounded-stack.pml"), "--allow-c"], own("frogs.c"), own("order.pnml"),
    [...own("telephone.pml"), "--vary", "PHONES=2..3"]]) {
    const { status, messages } = await check(...command);
    assert(status === 2 && messages.includes("install Cairn on your computer"), messages);
  }
});

test("other commands get their share of the options", async () => {
  const share = (command, ...more) =>
    wasm(["check", "m.pml", "-DN=2", "--fairness", "weak", "--spin", "--ltl=[] a", ...more], new Map(), {}, command);
  assert.equal((await share("info")).output, "--define\nN=2\n--spin\n");
  assert.equal((await share("sim")).output, "--define\nN=2\n--spin\n--ltl\n[] a\n");
  const { status, messages } = await share("sim", "--defin", "X");
  assert(status === 2 && messages.includes("did you mean '--define'"), messages);
});
