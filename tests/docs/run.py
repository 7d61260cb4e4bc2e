#!/usr/bin/env python3
"""What README.md and docs/ print can be typed, and gives what they show.

    run.py [--cairn BUILD/cairn] [--source SOURCE_ROOT] [-v] [PAGE...]

In blocks of code, a line that begins with "build/cairn", "cairn" or "$" is a command. It is run in a
folder with models/, bench/ and examples/ and must not be refused; after "$" what follows in the block is its
output, which must be the same but for times and bytes. In a block that is fenced as ```terminal, it runs on a terminal,
and "..." stands for omitted lines. A line with names in capitals, as MODEL, is a
synopsis. Everywhere, an option after "cairn COMMAND" is one of that command, `make` has the targets that are
named, and files that are named are there. The tutorial shows the model that it names, and the examples of syntax.md and tla.md verify; the one
in dve.md is read. The generated pages are what their scripts print, and options.md has every option of the table.
Relative links lead to existing headings, and in the manual to files that are installed with it. docs/README.md links to
every page. The pages beside the code have their links and names checked, and so has each page that the source names.
"""

import argparse
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from terminal import is_terminal_block, restore_omitted, shown_by

LOOSE = re.compile(r"[\d.,]+( (?:thousand|million|billion))? per second|[\d.,]+ (?:bytes|[KMG]iB)|[\d.]+ m?s\b")
SYNOPSIS = re.compile(r"\b(?:MODEL|FILE|FORMULA|SUITE|EXPR|STRATEGY|LEVEL|NAME)\b|[\[…]{1}[:,A-Z]")
# A run by hand ends at once, as nothing is typed.
REFUSED = 2


def installed(root):
    """The files and folders that meson.build installs side by side as the manual."""
    calls = re.findall(r"install_(?:data|subdir)\(([^()]*?)install_dir: get_option\('datadir'\) / 'doc/cairn'",
                       (root / "meson.build").read_text())
    return {root / name for call in calls for name in re.findall(r"'([^']+)'", call)}


class Checked:
    def __init__(self, cairn, root, folder, verbose):
        self.root, self.folder, self.verbose = root, folder, verbose
        self.run, self.skipped, self.wrong = 0, 0, []
        (folder / "build").mkdir()
        (folder / "build" / "cairn").symlink_to(cairn)
        for name in ("models", "bench", "examples"):
            shutil.copytree(root / name, folder / name)
        self.environment = dict(os.environ, PATH=f"{folder / 'build'}:{os.environ['PATH']}", HOME=str(folder),
                                XDG_CACHE_HOME=str(folder / "cache"), NO_COLOR="1")
        self.options = {command: self.options_of(command) for command in
                        re.findall(r"^  cairn ([a-z]+) ", self.shell("cairn --help").stdout, re.MULTILINE)}
        self.any_option = self.options_of("").union(*self.options.values())
        makefiles = "".join(path.read_text() for path in [root / "Makefile", *root.glob("make/*.mk")])
        self.targets = set(re.findall(r"^([a-z-]+):", makefiles, re.MULTILINE))
        self.installed = installed(root)

    def shell(self, line):
        return subprocess.run(["bash", "-c", line], cwd=self.folder, env=self.environment, text=True,
                              stdin=subprocess.DEVNULL, capture_output=True, timeout=120)

    def options_of(self, command):
        return set(re.findall(r"(?<![\w-])--?[a-z][a-z-]*", self.shell(f"cairn help {command}").stdout))

    def fail(self, where, line, why):
        self.wrong.append(f"{where}: {line}\n    {why}")


def blocks(text):
    """The blocks of code of a page: the number of the first line, and lines without their indent."""
    lines, number, inside = [], 0, None
    for i, line in enumerate(text.split("\n") + ["end"], 1):
        if line.startswith("```"):
            if inside == "fence":
                yield number, lines
                lines, inside = [], None
            else:
                if inside:
                    yield number, lines
                lines, number, inside = [], i + 1, "fence"
        elif inside == "fence":
            lines.append(line)
        elif line.startswith("    ") or (inside and not line.strip()):
            if not inside:
                lines, number, inside = [], i, "indent"
            lines.append(line[4:])
        elif inside:
            yield number, lines
            lines, inside = [], None


def lines_of(text):
    return [line.rstrip() for line in text.rstrip().split("\n")] + ["(its end)"]


def is_alike(a, b):
    """Whether two lines differ only in times and sizes. In a table, a longer figure takes up some of its padding."""
    return any(LOOSE.sub(mask, a) == LOOSE.sub(mask, b) for mask in ("#", lambda figure: "#".rjust(len(figure[0]))))


def same_output(checked, where, command, shown, on_terminal=False):
    real = (shown_by(command, cwd=checked.folder, env=checked.environment)[1] if on_terminal
            else checked.shell(command).stdout)
    checked.run += 1
    if on_terminal:
        shown = restore_omitted(lines_of(real)[:-1], lines_of("\n".join(shown))[:-1])
    for is_now, was in zip(lines_of(real), lines_of("\n".join(shown))):
        if not is_alike(is_now, was):
            checked.fail(where, command, f"prints   {is_now}\n    not      {was}")
            return


def one_command(checked, where, line):
    command = re.sub(r"\s{2,}#.*", "", line).rstrip()
    known(checked, where, command)
    if SYNOPSIS.search(re.sub(r"-D [A-Z]+|'[^']*'|\"[^\"]*\"", "", command)):
        return
    needs = [word for word in ("dot", "gnuplot") if ("--chart" in command if word == "gnuplot" else f"| {word} " in command)]
    if any(shutil.which(word) is None for word in needs):
        print(f"SKIP {where}: {command}: there is no {needs[0]}")
        checked.skipped += 1
        return
    began = time.monotonic()
    done = checked.shell(command)
    checked.run += 1
    if checked.verbose:
        print(f"{time.monotonic() - began:6.2f} s  exit {done.returncode}  {command}")
    if done.returncode >= REFUSED and not (done.returncode == 3 and done.stdout.startswith("inconclusive")):
        checked.fail(where, command, f"exit status {done.returncode}: {done.stderr.strip()}")


def known(checked, where, command):
    """Whether the command and its options exist."""
    words = re.search(r"\bcairn ([a-z]+)\b", command)
    if words is None or words.group(1) == "help":
        return
    if words.group(1) not in checked.options:
        checked.fail(where, command, f"there is no command '{words.group(1)}'")
        return
    rest = re.sub(r"'[^']*'|\"[^\"]*\"", "", command[words.end():]).split("|")[0]
    for option in re.findall(r"(?<=[\s\[])--[a-z][a-z-]*", rest):
        if option not in checked.options[words.group(1)] and option != "--help":
            checked.fail(where, command, f"there is no option {option} of cairn {words.group(1)}")


def check_target(checked, where, line):
    for target in re.findall(r"^make ([a-z-]+)", line):
        if target not in checked.targets:
            checked.fail(where, line, "the Makefile has no such target")


def check_block(checked, page, number, lines, on_terminal):
    for i, line in enumerate(lines):
        where = f"{page}:{number + i}"
        if line.startswith("$ "):
            ends = next((k for k in range(i + 1, len(lines)) if lines[k].startswith("$ ")), len(lines))
            known(checked, where, line)
            same_output(checked, where, line[2:], lines[i + 1:ends], on_terminal)
        elif re.match(r"(build/)?cairn ", line) and not lines[0].startswith("$ "):
            one_command(checked, where, line)
        elif line.startswith("make "):
            check_target(checked, where, line)


# By page: the options of earlier releases that it names for an upgrade.
REMOVED_OPTIONS = {"CHANGELOG.md": {"--allow-lossy"}, "tests/compat/README.md": {"--allow-lossy"}}


def check_words(checked, page, text):
    """Of what is named in the text: commands with options, targets, files."""
    for i, line in enumerate(text.split("\n"), 1):
        where = f"{page}:{i}"
        for span in re.findall(r"`([^`]+)`", line):
            if span.startswith("cairn "):
                known(checked, where, span)
            option = re.match(r"(--[a-z][a-z-]*)(?![\w-])", span)
            if option and option.group(1) not in checked.any_option | REMOVED_OPTIONS.get(str(page), set()):
                checked.fail(where, span, f"there is no option {option.group(1)}")
            check_target(checked, where, span)
            path = re.match(r"((?:src|tests|tools|docs|bench|models|scripts|include)/[\w./-]+\.[a-z0-9]+)(?:\s|$)", span)
            if path and "NAME" not in path.group(1) and not any(checked.root.glob(path.group(1))):
                checked.fail(where, span, "there is no such file")


def prose(text):
    """The page with its fenced code blocks blanked, so that line numbers stay."""
    return re.sub(r"(?ms)^```.*?^```", lambda block: "\n" * block.group().count("\n"), text)


def anchors(text):
    """The fragment of each heading, as GitHub derives it: repeated headings get -1, -2 and so on."""
    names = [re.sub(r"[^\w -]", "", heading.strip().lower()).replace(" ", "-")
             for heading in re.findall(r"(?m)^#+ (.*)", prose(text))]
    return {f"{name}-{names[:i].count(name)}" if name in names[:i] else name for i, name in enumerate(names)}


def links(text):
    """The line number and target of each relative link or image outside code."""
    code = {number + i for number, lines in blocks(text) for i in range(len(lines))}
    for number, line in enumerate(text.split("\n"), 1):
        if number not in code:
            for target in re.findall(r"(?<!\[)\]\((?![a-z]+:)([^)\s]+)", re.sub(r"`[^`]*`", "code", line)):
                yield number, target


def is_installed(checked, file):
    return not checked.installed.isdisjoint([file, *file.parents]) and file.name != "architecture.md"


def check_named_pages(checked):
    """The pages that messages, comments, models and scripts name."""
    for folder in ("src", "include", "models", "examples", "make", "scripts", "web/src", "editors/vscode/src"):
        for file in sorted(path for path in (checked.root / folder).rglob("*") if path.is_file()):
            text = "" if file.suffix == ".md" else file.read_text(errors="replace")
            for name, fragment in re.findall(r"\b((?:docs|src|tests|bench)/[\w/-]+\.md)(?:#([\w-]+))?", text):
                page = checked.root / name
                if not page.exists() or (fragment and fragment not in anchors(page.read_text())):
                    checked.fail(file.relative_to(checked.root), name, "there is no such page or heading")


def check_links(checked, page, text):
    here, linked = checked.root / page, set()
    for number, target in links(text):
        name, _, fragment = target.partition("#")
        file = (here.parent / name).resolve() if name else here
        linked.add(file)
        if not file.exists():
            checked.fail(f"{page}:{number}", target, "the link leads to no file")
        elif is_installed(checked, here) and not is_installed(checked, file):
            checked.fail(f"{page}:{number}", target, "the linked file is not installed: give its path in code font")
        elif fragment and file.suffix == ".md" and fragment not in anchors(file.read_text()):
            checked.fail(f"{page}:{number}", target, "the linked page has no such heading")
    if page == "docs/README.md":
        for file in sorted(set(here.parent.rglob("*.md")) - linked - {here, here.parent / "architecture.md"}):
            checked.fail(page, str(file.relative_to(checked.root)), "the index does not link to this page")


def check_models(checked, page, text):
    """The models that pages show."""
    if page == "docs/start/tutorial.md":
        shown = re.search(r"\[(models/[\w.-]+)\]\([^`]*```promela\n(.*?)```", text, re.DOTALL)
        file = re.sub(r"//[^\n]*|/\*.*?\*/", "", (checked.root / shown.group(1)).read_text(), flags=re.DOTALL)
        if shown.group(2).split() != file.split():
            checked.fail(page, shown.group(1), "the model that is shown is not the one in the file")
    if Path(page).name in ("modelling.md", "patterns.md", "liveness.md"):
        stages = [path.read_text() for path in (checked.root / "models").rglob("*.pml")]
        for shown in re.findall(r"```promela\n(.*?)```", text, re.DOTALL):
            if not any(shown in stage for stage in stages):
                checked.fail(page, shown.split("\n")[0], "the excerpt is in none of the models")
    if Path(page).name in ("syntax.md", "tla.md"):
        examples = re.findall(r"```promela\n(.*?)```", text, re.DOTALL)
        for shown in examples or ["no example"]:
            (checked.folder / "shown.pml").write_text(shown)
            checked.run += 1
            if checked.shell("cairn check shown.pml").returncode != 0:
                checked.fail(page, shown.split("\n")[0], "the example is not verified")
    if Path(page).name == "dve.md":
        shown = next(lines for _, lines in blocks(text) if any(line.startswith("system") for line in lines))
        (checked.folder / "shown.dve").write_text("\n".join(shown))
        one_command(checked, page, "cairn check shown.dve")


def check_keys(checked, page, text):
    """docs/reference/json.md is up to date. tests/schema.py compares its source with each object that a test gets."""
    if page != "docs/reference/json.md":
        return
    checked.run += 1
    if text != subprocess.run([sys.executable, checked.root / "tools/json_page.py"], stdout=subprocess.PIPE, text=True,
                              timeout=120).stdout:
        checked.fail(page, "tools/json_page.py", "prints another page: replace the file with its output")


def check_options(checked, page, text):
    """docs/reference/options.md is up to date, and has one entry for each option of the table."""
    if page != "docs/reference/options.md":
        return
    checked.run += 1
    printed = subprocess.run([sys.executable, checked.root / "tools/options.py", checked.folder / "build/cairn"],
                             stdout=subprocess.PIPE, text=True, timeout=120).stdout
    if text != printed:
        checked.fail(page, "tools/options.py build/cairn", "prints another page: replace the file with its output")
    table = re.findall(r'(?m)^OPTION\(\w+,\s+"([A-Za-z-]+)"', (checked.root / "src/options/options.def").read_text())
    entries = re.findall(r"(?m)^- `(?:-\w, )?--([A-Za-z-]+)", text)
    for name in sorted({*table, *entries}):
        if table.count(name) != entries.count(name):
            checked.fail(page, f"--{name}", f"{entries.count(name)} entries for {table.count(name)} in options.def")


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--cairn", type=Path, default=Path("build/cairn"))
    parser.add_argument("--source", type=Path, default=Path(__file__).parents[2])
    parser.add_argument("-v", "--verbose", action="store_true")
    parser.add_argument("page", nargs="*")
    args = parser.parse_args()
    root = args.source.resolve()
    pages = args.page or ["README.md", "CHANGELOG.md", "CONTRIBUTING.md"] + sorted(
        str(p.relative_to(root)) for folder in ("docs", "src", "tests", "bench") for p in (root / folder).rglob("*.md"))
    with tempfile.TemporaryDirectory() as folder:
        checked = Checked(args.cairn.resolve(), root, Path(folder), args.verbose)
        for page in pages:
            text = (root / page).read_text()
            check_words(checked, page, text)
            check_links(checked, page, text)
            check_models(checked, page, text)
            check_keys(checked, page, text)
            check_options(checked, page, text)
            for number, lines in blocks(text):
                check_block(checked, page, number, lines, is_terminal_block(text, number))
        if not args.page:
            check_named_pages(checked)
    print("\n".join(checked.wrong) + ("\n" if checked.wrong else "") +
          f"{len(pages)} pages, {checked.run} commands run, {checked.skipped} skipped, {len(checked.wrong)} failed")
    return 1 if checked.wrong else 0


if __name__ == "__main__":
    sys.exit(main())
