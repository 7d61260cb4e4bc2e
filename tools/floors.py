#!/usr/bin/env python3
"""floors.py - includes point down, never up, and never in a cycle.

The house has floors (one folder of src/ each). A file may include headers of its
own floor and of those listed for it below, nothing else; so the two wings stay
apart, and every floor can be read, tested and replaced without those above it.
Inside a floor, modules (a .c with its .h) must not include each other in a cycle.
A floor's front header (ts/ts.h) stands for itself: it is the contract that the parts
of the floor share; cycles.py sees to it that they do not call back through it.

Some folders order their subfolders as well (ORDER). These share one header, so that includes
do not show all uses; with a build folder, the same rules are applied to its symbols.

No two headers define the same tag.

The driver reads its settings from driver/config. Only COMMAND_LINES see the values of the options.

Only base/system may use what Linux and macOS do not share: other headers than HEADERS, and the
names and paths of PARTICULAR.

    floors.py [SOURCE_ROOT [BUILD_FOLDER]]    exit 1 and one line per violation
    floors.py --selftest
"""

import re
import sys
import tempfile
from pathlib import Path

from cycles import objects, uses
from digraph import cycles

BELOW_DRIVER = {"upgrade", "options", "report", "search", "store", "lang", "native", "ir", "net", "ts", "transport",
                "base"}
MAY_INCLUDE = {
    "cli": {"bench", "driver"} | BELOW_DRIVER,
    "bench": {"driver", "options", "report", "search", "lang", "base"},
    "library": {"driver", "options", "report", "search", "lang", "ts", "base"},
    "driver": BELOW_DRIVER,
    "upgrade": {"report", "lang", "ir", "ts", "base"},
    "options": {"search", "store", "base"},
    "report": {"search", "ts", "base"},
    "search": {"store", "ts", "transport", "base"},
    "store": {"ts", "base"},
    "native": {"ir", "ts", "base"},
    "foreign": {"native", "ts", "base"},
    "lang": {"ir", "net", "foreign", "base"},
    "ir": {"ts", "base"},
    "net": {"ts", "base"},
    "ts": {"base"},
    "transport": {"base"},
    "base": set(),
}

# Subfolders, lowest first: each may use those before it. "." stands for the modules of the folder itself; without
# it the folder may hold only headers, which are shared by all its subfolders.
ORDER = {
    "driver": ["config", "load", "lines", "refine", "cluster", "methods", "plan", "checkpoint", "output", "observe", "attempt", "job", "nets",
               "symbolic", "examine", "schedule", "."],
    "ir": ["model", "layout", "weak", "deps", "opt", "symmetry", "step", "explain", "values", "backward"],
    "net": [".", "decide"],
    "native/emit": ["common", "static", "dynamic", "backward", "."],
    "report": ["format", "trail", "graph", "result"],
    "search": ["measure", "stack", "nodes", "frontier", "forget", "reduce", "error", "tree", "migration", "cycles",
               "shorten", "parallel", "symbolic"],
    "search/reduce": ["commute", "por", "proviso", "."],
    "ts": [".", "product", "describe", "refine", "check"],
}
# Here the folder's own modules stand outside the order: they both drive the subfolders and serve them.
UNORDERED_MODULES = {"search"}
# Each implementation of an interface defines these tags for itself.
OPAQUE_TAGS = {"store"}
TAG = re.compile(r"^(?:struct|union|enum) (\w+) \{", re.MULTILINE)
# Folders and headers that only these files and folders may use from outside.
PRIVATE = {"search/cycles": {"search/engine.c", "driver/plan/plan.c", "driver/plan/external.c",
                             "driver/attempt/judge.c", "driver/attempt/system.c",
                             "driver/nets/soundness.c", "search/shorten/around.c", "search/shorten/shorten.c"},
           "driver/job/state.h": {"driver/job", "driver/state.h", "driver/exploration.c", "driver/summary.c"},
           "driver/state.h": {f"driver/{name}.c" for name in (
               "driver", "state", "loading", "planning", "searching", "judging", "examining", "reporting", "passes",
               "readings", "job_file", "follow")}}
# They resolve the options, compare them with a checkpoint's or a language's, change them for a pass, or guard outputs.
COMMAND_LINES = ("driver/config/", "driver/checkpoint/resume.c", "driver/load/applicable.c", "driver/load/buffers.c",
                 "driver/lines/", "driver/output/outputs.c", "driver/output/target.c")
OPTION_VALUE = re.compile(r"\bstruct option_value\b|\bis_for_spin\b|\[OPTION_|\boptions_(?:next|has_value|any_given)\(")
SYSTEM = "base/system"
# Only this file starts child processes, through SYSTEM.
STARTER = "base/process.c"
STARTS = re.compile(r"(?<![\w.>])(v?fork|_Fork|forkpty|clone3?|daemon|posix_spawnp?|popen|"
                    r"system(?:_fork|_spawn|_execute)?|f?exec[lv]p?e?)\s*\(")
NO_CODE = re.compile(r"""/\*.*?\*/|//[^\n]*|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'""", re.DOTALL)
HEADERS = set("""assert ctype dirent dlfcn errno fcntl float fnmatch ftw iconv inttypes libgen limits locale math poll
    pthread setjmp signal stdarg stdatomic stdbool stdckdint stddef stdint stdio stdlib string strings termios time
    unistd sys/file sys/ioctl sys/mman sys/resource sys/select sys/stat sys/statvfs sys/types sys/utsname sys/wait
    emmintrin immintrin cairn/cairn cairn/model jansson libtcc libxml/parser libxml/parserInternals mpi
    pcre2 xxhash zstd""".split())
PARTICULAR = re.compile(r"""(?<=")/(?:proc|sys)/|\b(?:__(?:linux|APPLE|MACH|GLIBC|EMSCRIPTEN)__|O_TMPFILE|O_PATH|
    MADV_\w+|MAP_NORESERVE|MAP_POPULATE|SI_TIMER|FNM_EXTMATCH)\b|\b(?:qsort(?:_r)?|mremap|memfd_create|pipe2|dup3|
    (?:posix_)?fallocate|gettid|syscall|fopencookie|funopen|memrchr|mempcpy|strchrnul|dlinfo|ppoll|sigtimedwait|
    timer_create|clock_nanosleep|pthread_(?:barrier_\w+|spin_\w+|condattr_setclock|\w+_np))(?=\()""", re.VERBOSE)

INCLUDE = re.compile(r'^[ \t]*#[ \t]*include[ \t]*"([^"]+)"', re.MULTILINE)


def includes(source):
    """(file, included file) for every quoted include below source, as paths in it."""
    for file in sorted(source.rglob("*")):
        if file.suffix not in (".c", ".h", ".def"):
            continue
        for name in INCLUDE.findall(file.read_text(errors="replace")):
            beside = file.parent / name
            target = beside.resolve() if beside.exists() else source / name
            try:
                yield file.relative_to(source), target.relative_to(source)
            except ValueError:
                yield file.relative_to(source), Path(name)


def module(path):
    front = path.suffix == ".h" and path.stem == path.parts[0]
    return str(path) if front or path.suffix == ".def" else str(path.with_suffix(""))


def group(source: Path, path: Path, folder: str) -> str | None:
    """The entry of ORDER[folder] that a file belongs to; None outside the folder and for shared headers.

    A header of the folder itself is shared if it has no .c file or is the front header, named after the folder."""
    if not path.is_relative_to(folder):
        return None
    parts = path.relative_to(folder).parts
    if len(parts) > 1:
        return parts[0]
    is_own_header = path.stem != Path(folder).name and (source / path).with_suffix(".c").exists()
    return "." if path.suffix == ".c" or is_own_header else None


def out_of_order(source: Path, file: Path, target: Path, how: str) -> list[str]:
    found = [f"src/{file} {how}: {folder} is private" for folder, users in PRIVATE.items()
             if target.is_relative_to(folder) and not any(map(file.is_relative_to, [folder, *users]))]
    for folder, order in ORDER.items():
        own, other = group(source, file, folder), group(source, target, folder)
        if own in order and other in order and order.index(own) < order.index(other):
            found.append(f"src/{file} {how}: {folder}/{own} is below {folder}/{other}")
    return found


def symbol_violations(source: Path, build: Path) -> list[str]:
    graph = uses(objects(build)[0])
    found = [] if graph else ["the build has no modules"]
    for file, used in graph.items():
        for target, names in used.items():
            found += out_of_order(source, Path(file), Path(target), f"uses {names}")
    return found


def system_violations(file: Path, text: str) -> list[str]:
    if file.is_relative_to(SYSTEM):
        return []
    text = NO_CODE.sub(lambda found: "" if found[0].startswith("/") else found[0], text)
    names = [f"<{name}.h>" for name in re.findall(r"(?m)^\s*#\s*include\s*<(.*)\.h>", text) if name not in HEADERS]
    found = [f"src/{file} uses {name}: that belongs in {SYSTEM}" for name in names + PARTICULAR.findall(text)]
    return found + [f"src/{file} calls {name}(): only {STARTER} starts processes"
                    for name in STARTS.findall(NO_CODE.sub("", text)) if str(file) != STARTER]


def option_violations(file: Path, text: str) -> list[str]:
    if not file.is_relative_to("driver") or str(file).startswith(COMMAND_LINES) or not OPTION_VALUE.search(text):
        return []
    return [f"src/{file} reads an option: give it a setting in driver/config/config.h"]


def tag_violations(source: Path) -> list[str]:
    headers: dict[str, list[str]] = {}
    for file in sorted(source.rglob("*.h")):
        for tag in TAG.findall(file.read_text(errors="replace")):
            headers.setdefault(tag, []).append(f"src/{file.relative_to(source)}")
    return [f"the tag '{tag}' has two meanings: {', '.join(files)}" for tag, files in headers.items()
            if len(files) > 1 and tag not in OPAQUE_TAGS]


def violations(source):
    found = [f"src/{file.relative_to(source)} belongs in a subfolder: {', '.join(order)}"
             for folder, order in ORDER.items() for file in sorted((source / folder).rglob("*.c"))
             if group(source, file.relative_to(source), folder) not in order + ["."] * (folder in UNORDERED_MODULES)]
    found += tag_violations(source)
    for file in sorted(source.rglob("*.[ch]")):
        found += system_violations(file.relative_to(source), file.read_text(errors="replace"))
        found += option_violations(file.relative_to(source), file.read_text(errors="replace"))
    graph = {}
    for file, target in includes(source):
        own, other = file.parts[0], target.parts[0]
        if own not in MAY_INCLUDE:
            found.append(f"src/{file}: the folder '{own}' is no floor of the house")
        elif other != own and other in MAY_INCLUDE and other not in MAY_INCLUDE[own]:
            found.append(f"src/{file} includes {target}: {own} must not know {other}")
        elif other not in MAY_INCLUDE and not (source / target).exists():
            found.append(f"src/{file} includes {target}, which is not there")
        found += out_of_order(source, file, target, f"includes {target}")
        if own == other and module(file) != module(target):
            graph.setdefault(module(file), {})[module(target)] = f"includes {target.name}"
    for cycle in cycles(graph):
        found.append("modules include each other in a cycle: " + cycle)
    return found


def selftest():
    def tree(files):
        with tempfile.TemporaryDirectory() as folder:
            for name, text in files.items():
                path = Path(folder) / name
                path.parent.mkdir(parents=True, exist_ok=True)
                path.write_text(text)
            return violations(Path(folder).resolve())

    good = {"base/a.h": "", "ts/ts.h": '#include "base/a.h"\n', "ts/ts.c": '#include "ts/ts.h"\n'}
    assert tree(good) == []
    up = tree({**good, "base/a.c": '#include "ts/ts.h"\n'})
    assert up == ["src/base/a.c includes ts/ts.h: base must not know ts"], up
    wing = tree({"ir/ir.h": "", "store/s.c": '  #  include "ir/ir.h"\n'})
    assert wing == ["src/store/s.c includes ir/ir.h: store must not know ir"], wing
    cycle = tree({"ts/a.h": "", "ts/b.h": "", "ts/a.c": '#include "ts/b.h"\n', "ts/b.c": '#include "a.h"\n'})
    assert len(cycle) == 1 and "ts/a" in cycle[0] and "ts/b" in cycle[0], cycle
    front = tree({"ts/ts.h": "", "ts/b.h": "", "ts/ts.c": '#include "ts/b.h"\n', "ts/b.c": '#include "ts.h"\n'})
    assert front == [], front
    other = tree({"misc/x.c": '#include "x.h"\n'})
    assert other and "no floor" in other[0], other
    assert tree({"ir/model/a.h": "", "ir/opt/b.c": '#include "ir/model/a.h"\n'}) == []
    upward = tree({"ir/opt/b.h": "", "ir/model/a.c": '#include "ir/opt/b.h"\n'})
    assert upward == ["src/ir/model/a.c includes ir/opt/b.h: ir/model is below ir/opt"], upward
    header = tree({"ts/check/b.h": "", "ts/a.c": "", "ts/a.h": '#include "ts/check/b.h"\n'})
    assert header == ["src/ts/a.h includes ts/check/b.h: ts/. is below ts/check"], header
    assert tree({"search/reduce/reduce.c": "", "search/reduce/reduce.h": "",
                 "search/reduce/por/a.c": '#include "search/reduce/reduce.h"\n'}) == []
    assert "subfolder" in tree({"ir/a.c": ""})[0] and "subfolder" in tree({"ir/misc/a.c": ""})[0]
    assert "private" in tree({"search/cycles/a.h": "", "search/b.c": '#include "search/cycles/a.h"\n'})[0]
    assert "is below" in tree({"search/tree/a.h": "", "search/forget/b.c": '#include "search/tree/a.h"\n'})[0]
    assert tree({"search/a.c": ""}) == [] and "subfolder" in tree({"search/misc/a.c": ""})[0]
    assert "two meanings" in tree({"ts/a.h": "struct x {", "base/b.h": "enum x {"})[0]
    assert "reads an option" in tree({"driver/job/a.c": "o->value[OPTION_QUIET].given"})[0]
    assert tree({"driver/config/a.c": "o->value[OPTION_QUIET].given"}) == []
    assert "calls fork()" in tree({"cli/a.c": "int a = fork();"})[0]
    assert tree({STARTER: "fork();", "cli/a.c": 'process_fork("fork()"); /* fork() */'}) == []
    for text in "#include <sys/prctl.h>", "#ifdef __APPLE__", 'open("/proc/self/exe");', "pipe2(a, 0);", "qsort(a);":
        assert "belongs in" in tree({"cli/a.c": text})[0], text
        assert tree({SYSTEM + "/a.c": text, "cli/a.c": f"/* {text} */"}) == [], text
    print("floors.py: selftest passed")


def main():
    if sys.argv[1:] == ["--selftest"]:
        return selftest()
    root = Path(sys.argv[1] if len(sys.argv) > 1 else ".").resolve()
    found = violations(root / "src")
    if len(sys.argv) > 2:
        found += symbol_violations(root / "src", Path(sys.argv[2]))
    for line in found:
        print(line)
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
