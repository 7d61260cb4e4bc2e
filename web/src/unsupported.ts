// The options that the page cannot honour. They get a warning and no error, so that a command from a terminal still runs.

const NO_DISK = "the browser has no disk", OWN_OUTPUT = "the page shows the result itself";
const REASONS = new Map(Object.entries({
  "--mpi": "the browser has no MPI",
  "--compiler": "the browser interprets every model",
  "--disk": NO_DISK, "--disk-folder": NO_DISK, "--checkpoint": NO_DISK, "--resume": NO_DISK,
  "--json": OWN_OUTPUT, "--junit": OWN_OUTPUT, "--color": OWN_OUTPUT, "--diagnostics": OWN_OUTPUT,
}));
const IN_EFFECT = ["--compiler none", "--compiler auto", "--disk 0", "--threads 1", "--threads auto"];

/** The words without such options, and the lines of the warnings. */
export function withoutUnsupported(words: string[]): { kept: string[]; warnings: string } {
  const rest = [...words], kept = [];
  let warnings = "";
  for (let word; (word = rest.shift()) !== undefined;) {
    const [name = "", attached] = word.split("="), reason = REASONS.get(name);
    const isInEffect = IN_EFFECT.includes(`${name} ${attached ?? rest[0] ?? ""}`);
    if (name === "--threads" && !isInEffect) warnings += "warning: --threads makes nothing faster here: the page uses one core\n";
    if (reason === undefined || isInEffect) {
      kept.push(word);
      continue;
    }
    warnings += `warning: ${name} is ignored: ${reason}\n`;
    if (name !== "--mpi" && attached === undefined && !/^-./.test(rest[0] ?? "")) rest.shift();
  }
  return { kept, warnings };
}
