// A thin client of `cairn lsp` and `cairn dap`. It starts no program in an untrusted workspace.
import { execFile } from "node:child_process";
import * as path from "node:path";
import { promisify } from "node:util";
import * as vscode from "vscode";
import { LanguageClient } from "vscode-languageclient/node";

const run = promisify(execFile);
const PAGE_BYTES = 256 << 20;

/** The reply to the command cairn.check. `model` is a URI. */
interface Checked {
  model: string;
  trail: string | null;
}

/** By the path of a model: the trail of the violation that has led its last check. */
const leadingTrails = new Map<string, string | null>();
let client: LanguageClient | undefined;
let watcher: vscode.FileSystemWatcher | undefined;
let restarting: Promise<void> = Promise.resolve();

function settings(): { program: string; defines: string[]; arguments: string[] } {
  const section = vscode.workspace.getConfiguration("cairn");
  return {
    program: section.get("path", "cairn"),
    defines: section.get("defines", []),
    arguments: section.get("arguments", []),
  };
}

/** Where the servers run, so that a relative path in a trail means the same to all. */
function folder(): string | undefined {
  return vscode.workspace.workspaceFolders?.[0]?.uri.fsPath;
}

/** A path below that folder is given relative to it, which keeps the positions in messages short. */
function shortened(file: string): string {
  const base = folder();
  return base !== undefined && file.startsWith(base + path.sep) ? path.relative(base, file) : file;
}

/** A trail records the options of its model, but not the permission to run C code. */
function permissions(): string[] {
  return settings().arguments.filter((word) => word === "--allow-c");
}

function requireTrust(): void {
  if (!vscode.workspace.isTrusted) {
    throw new Error("Cairn runs nothing in an untrusted workspace. Trust this one to check its models.");
  }
}

// ---- the language server ----

async function isInstalled(program: string): Promise<boolean> {
  try {
    await run(program, ["lsp", "--help"], { cwd: folder() });
    return true;
  } catch {
    const message =
      `The program "${program}" was not found, or is too old to have "cairn lsp". ` +
      'Install Cairn with "make install", or give its path in the setting cairn.path.';
    void vscode.window.showErrorMessage(message, "Open the setting").then(async (choice) => {
      if (choice !== undefined) {
        await vscode.commands.executeCommand("workbench.action.openSettings", "cairn.path");
      }
    });
    return false;
  }
}

async function startServer(): Promise<void> {
  const stopping = client;
  client = undefined;
  await stopping?.dispose();
  if (!vscode.workspace.isTrusted || !(await isInstalled(settings().program))) {
    return;
  }
  client = new LanguageClient(
    "cairn",
    "Cairn",
    { command: settings().program, args: ["lsp"], options: { cwd: folder() } },
    {
      documentSelector: [{ language: "promela" }, { language: "dve" }],
      initializationOptions: () => ({ ...settings(), showsTrails: true }),
      middleware: {
        executeCommand: async (command, words, next): Promise<Checked | undefined> => {
          const checked = (await next(command, words)) as Checked | undefined;
          if (checked) {
            leadingTrails.set(vscode.Uri.parse(checked.model).fsPath, checked.trail);
          }
          return checked;
        },
      },
      // eslint-disable-next-line @typescript-eslint/no-deprecated -- the server takes pushed settings
      synchronize: { configurationSection: "cairn", fileEvents: watcher },
    },
  );
  await client.start();
}

function restart(): Promise<void> {
  restarting = restarting.then(startServer, startServer);
  return restarting;
}

// ---- counterexamples ----

/** The debugger and the page read files, while a check takes the texts in the editor. */
async function saveModels(): Promise<void> {
  for (const document of vscode.workspace.textDocuments) {
    if (document.isDirty && !document.isUntitled && ["promela", "dve"].includes(document.languageId)) {
      await document.save();
    }
  }
}

async function debug(options: Record<string, unknown>): Promise<void> {
  requireTrust();
  await saveModels();
  await vscode.debug.startDebugging(undefined, { type: "cairn", request: "launch", name: "Cairn", ...options });
}

async function showPage(model: string, trail: string): Promise<void> {
  requireTrust();
  await saveModels();
  const words = ["trail", ...permissions(), "--html", "-", "--", shortened(vscode.Uri.parse(model).fsPath), trail];
  const page = await run(settings().program, words, { cwd: folder(), maxBuffer: PAGE_BYTES });
  const options = { enableScripts: true, localResourceRoots: [] };
  const panel = vscode.window.createWebviewPanel("cairn.page", path.basename(trail), vscode.ViewColumn.Active, options);
  panel.webview.html = page.stdout;
}

/** Without a launch.json, F5 replays the counterexample that has led the last check of the active model. */
function complete(given: vscode.DebugConfiguration): vscode.DebugConfiguration {
  const active = vscode.window.activeTextEditor?.document.uri.fsPath ?? "";
  const model = typeof given.model === "string" ? given.model : active;
  const { dir, name } = path.parse(model);
  const defines = given.simulate === true ? settings().defines.map((define) => `-D${define}`) : [];
  const base = typeof given.cwd === "string" ? given.cwd : (folder() ?? "");
  const trail = leadingTrails.get(path.resolve(base, model)) ?? path.join(dir, `${name}.trail`);
  const defaults = { trail, arguments: [...defines, ...permissions()] };
  return { ...defaults, cwd: folder(), ...given, model: "cwd" in given ? model : shortened(model) };
}

export async function activate(context: vscode.ExtensionContext): Promise<void> {
  const command = vscode.commands.registerCommand;
  watcher = vscode.workspace.createFileSystemWatcher("**/*.{pml,prom,promela,prm,pm,pr,spin,h,inc,ltl,hoa}");
  context.subscriptions.push(
    watcher,
    command("cairn.restart", restart),
    command("cairn.page", showPage),
    command("cairn.debug", (model: string, trail: string) => debug({ model: vscode.Uri.parse(model).fsPath, trail })),
    command("cairn.simulate", () => debug({ simulate: true, stopOnEntry: true })),
    command("cairn.checkFile", async () => {
      requireTrust();
      await (client === undefined ? restart() : restarting);
      if (client !== undefined) {
        await vscode.commands.executeCommand("cairn.check", vscode.window.activeTextEditor?.document.uri.toString());
      }
    }),
    vscode.debug.registerDebugConfigurationProvider("cairn", {
      resolveDebugConfiguration: (_, given) =>
        "type" in (given as object) ? given : { type: "cairn", request: "launch", name: "Cairn" },
      resolveDebugConfigurationWithSubstitutedVariables: (_, given) => complete(given),
    }),
    vscode.debug.registerDebugAdapterDescriptorFactory("cairn", {
      createDebugAdapterDescriptor: () => {
        requireTrust();
        return new vscode.DebugAdapterExecutable(settings().program, ["dap"], { cwd: folder() });
      },
    }),
    vscode.workspace.onDidGrantWorkspaceTrust(restart),
    vscode.workspace.onDidChangeConfiguration(async (change) => {
      if (change.affectsConfiguration("cairn.path")) {
        await restart();
      }
    }),
  );
  await restart();
}

export async function deactivate(): Promise<void> {
  await client?.dispose();
}
