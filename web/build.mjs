// Bundles the page, with the output of scripts/web, into build-web/site. Also bundles program.ts for the tests.
import { createHash } from "node:crypto";
import { globSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import { gzipSync } from "node:zlib";
import { build } from "esbuild";
import { guideOf, GUIDES } from "./guides.mjs";

const BUILT = "../build-web", SITE = `${BUILT}/site`;
const STARVATION = { options: "-D FIXED", property: "ltl", formula: "[] (user[0]@waits -> <> user[0]@works)" };
const TUTORIAL = [
  ["lock.pml", "A lock with a race", {}],
  ["lock.pml", "The repaired lock", { options: "-D FIXED" }],
  ["lock.pml", "Can a user starve?", STARVATION],
  ["queue-lock.pml", "A queue lock of any size", { options: "-D USERS=3" }],
];
const NEW = [
  { title: "A new model in Promela", name: "model.pml", text: "active proctype P() {\n  skip\n}\n" },
  { title: "A new model in DVE", name: "model.dve", text: "process P {\n  state a, b;\n  init a;\n  trans a -> b {};\n}\n\nsystem async;\n" },
];

const read = path => readFileSync(path, "utf8");

/** The --property or the --refines with which a model's first test begins, and the file of the latter. */
function firstTest(text) {
  const [, property = "", specification] = /cairn test: (?:(--property \S+)|--refines (\S+))?/.exec(text) ?? [];
  if (specification === undefined) return { settings: { property } };
  return { settings: { options: `--refines ${specification}` }, others: [{ name: specification, text: read(`../models/${specification}`) }] };
}

/** A model's title is the start of its first comment. */
function examples() {
  const tutorial = TUTORIAL.map(([name, title, settings]) =>
    ({ group: "Tutorial", title: `${name}: ${title}`, name, text: read(`../models/${name}`), settings }));
  const others = readdirSync("../models").filter(name => /\.(pml|dve)$/.test(name) && !tutorial.some(t => t.name === name))
    .map(name => ({ name, text: read(`../models/${name}`) })).filter(({ text }) => !text.includes("c_code"))
    .map(({ name, text }) => ({
      group: name.endsWith(".dve") ? "Examples in DVE" : "Examples in Promela",
      title: `${name}: ${/^\/[/*] (.*?)(?:[:,.]| \(| with |$)/m.exec(text.replace(/, stage \d+ of \S+/, " –"))[1]}`, name, text,
      ...firstTest(text),
    }));
  const linked = new Set([...(read(GUIDES.modelling) + read(GUIDES.patterns)).matchAll(/\]\(\S*models\/(\S+?)\)/g)].map(([, name]) => name));
  const stages = [...linked].flatMap(name => others.filter(other => other.name === name)).map(model => ({ ...model, group: "Guide to modelling" }));
  const inOrder = others.filter(({ name }) => !linked.has(name)).sort((a, b) => b.group.localeCompare(a.group) || a.name.localeCompare(b.name));
  return [...tutorial, ...stages, ...NEW.map(model => ({ ...model, group: "New", settings: {} })), ...inOrder];
}

/** The extensions of models, as the front ends declare them. */
function extensions() {
  return globSync("../src/lang/*/*.c").flatMap(path => /\.extensions = "(.*)"/.exec(read(path))?.[1].split(" ") ?? []);
}

/** Those of the packages in the bundle, and of the C code that scripts/web has collected. */
function licences(inputs) {
  const packages = new Set(inputs.flatMap(path => /^node_modules\/(@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? []));
  const own = folder => `${folder}/${readdirSync(folder).find(name => /^licen[cs]e/i.test(name))}`;
  return [
    ["Cairn", "../LICENSE"],
    ...readdirSync(`${BUILT}/licences`).map(name => [name, `${BUILT}/licences/${name}`]),
    ["Viz.js, Graphviz and Expat", "layout-licences.txt"],
    ...[...packages].sort().map(folder => [folder.replace("node_modules/", ""), own(folder)]),
  ].map(([name, path]) => `==== ${name} ====\n\n${read(path)}\n`).join("");
}

/** Returns the file's name. All names have hashes, so that a browser never combines files of two versions. */
function publish(name, contents) {
  const hashed = name.replace(".", `-${createHash("sha256").update(contents).digest("hex").slice(0, 8)}.`);
  writeFileSync(`${SITE}/${hashed}`, contents);
  return hashed;
}

const common = { bundle: true, minify: true, target: "es2022", alias: { built: `${BUILT}/web` }, logLevel: "warning" };
rmSync(SITE, { recursive: true, force: true });
mkdirSync(SITE);
await build({ ...common, entryPoints: ["src/program.ts"], format: "esm", outfile: `${BUILT}/program.mjs` });
const worker = async path => (await build({ ...common, entryPoints: [path], write: false, charset: "utf8", define: { "import.meta.url": '""' } })).outputFiles[0].text;
const models = examples(), names = models.map(({ name }) => name);
const constants = {
  WORKER_TEXT: await worker("src/worker.ts"),
  EXAMPLES: models,
  EXTENSIONS: extensions(),
  PROGRAM: publish("cairn.bin", gzipSync(readFileSync(`${BUILT}/web/cairn.wasm`), { level: 9 })),
  LAYOUT: publish("layout.js", await worker("src/layout.ts")),
  GUIDES: Object.fromEntries(Object.entries(GUIDES).map(([name, path]) => [name, publish(`${name}.html`, guideOf(read(path), names, name === "syntax"))])),
};
const { metafile } = await build({
  ...common, entryPoints: ["src/main.ts", "src/style.css"], outdir: SITE, entryNames: "[name]-[hash]", metafile: true,
  define: Object.fromEntries(Object.entries(constants).map(([name, value]) => [name, JSON.stringify(value)])),
});

// A frame inherits the page's security policy, which must therefore name the script of the trail page.
const trailScript = /<script>(.*)<\/script>/s.exec(read("../src/report/result/page.html"))[1];
const output = ending => basename(Object.keys(metafile.outputs).find(path => path.endsWith(ending)));
writeFileSync(`${SITE}/index.html`, read("src/index.html").replace("@SCRIPT@", output(".js")).replace("@STYLE@", output(".css"))
  .replace("@TRAIL_SCRIPT@", `sha256-${createHash("sha256").update(trailScript).digest("base64")}`));
writeFileSync(`${SITE}/licences.txt`, licences(Object.keys(metafile.inputs)));
