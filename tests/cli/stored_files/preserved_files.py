#!/usr/bin/env python3
"""Output preserves the files of others, links and permissions, the text of a table, and the screen."""

import json
import re
import subprocess
import sys

from harness import DIVIDES, ENDLESS, ROUND, large, main

WRITERS = [
    "check m.dve --json {}", "check m.dve wrong.dve --json {}", "check wrong.dve --trail {}", "info m.dve --json {}",
    "check endless.dve --max-states 500 --checkpoint {},0.000001", "graph m.dve -o {}", "sim m.dve --svg {}",
    "trail wrong.dve wrong.trail --html {}", "bench m.dve --repeat 1 -o {}", "bench m.dve --repeat 1 --results {}",
]


def check_links_modes_and_neighbours(t):
    for name, text in [("m.dve", ROUND), ("wrong.dve", DIVIDES), ("endless.dve", ENDLESS)]:
        t.file(name, text)
    t.run("check", "wrong.dve", status=1)
    for number, command in enumerate(WRITERS):
        for mode in [None, 0o600, 0o775]:  # None: the link dangles
            folder, link = t.folder / f"{number}-{mode}", t.folder / f"link-{number}-{mode}"
            folder.mkdir()
            link.symlink_to(f"{folder.name}/middle")
            (folder / "middle").symlink_to("real")
            (folder / "real.part").write_text("mine")
            real = folder / "real"
            if mode:
                real.touch()
                real.chmod(mode)
            t.run(*command.format(real if mode == 0o775 else link.name).split(), status=None, umask=0o027)
            assert link.is_symlink() and (folder / "middle").is_symlink() and real.stat().st_size > 0, command
            assert real.stat().st_mode & 0o777 == (mode or 0o640), command
            assert (folder / "real.part").read_text() == "mine" and len(list(folder.iterdir())) == 3, command


def check_a_link_to_itself(t):
    (t.folder / "loop").symlink_to("loop")
    for option in ["--json", "--checkpoint"]:
        t.error("check", t.file("m.dve", ROUND), option, "loop", says="symbolic links")


def check_a_link_to_redirected_output(t):
    (t.folder / "stdout").symlink_to("/proc/self/fd/1")
    with open(t.folder / "log", "w") as log:
        assert t.start("check", t.file("m.dve", ROUND), "--json", "stdout", stdout=log).wait(60) == 0
    text = (t.folder / "log").read_text()
    assert text.startswith("verified") and '"verdict": "verified"' in text and (t.folder / "stdout").is_symlink()


def check_cells_stay_text(t):
    cells = [("=1+1", "'=1+1", "=1+1"), ("+A1", "'+A1", "+A1"), ("-1+A1", "'-1+A1", "-1+A1"), ("@A1", "'@A1", "@A1"),
             ('"=1"', "'\"=1\"", '"=1"'), ("-5", "-5", "-5"), ("a_b", "a_b", "a_b"),
             ("<b>&lt;", "<b>&lt;", "&lt;b&gt;&amp;lt;"), ("[a](b)", "[a](b)", r"\[a\](b)"),
             (r"_a\|`*", r"_a\|`*", r"\_a\\\|\`\*")]
    t.file("m.dve", ROUND)
    t.file("s.tsv", "".join(f"model\t{name}\tm.dve\n" for name, _, _ in cells) + "run\tr\t-\nset\trepeat\t1\n")
    tsv, markdown = (t.run("bench", "s.tsv", "--table", form).stdout for form in ["tsv", "md"])
    for _, in_tsv, in_markdown in cells:
        assert f"\n{in_tsv}\tr\t" in tsv, (in_tsv, tsv)
        assert f"\n| {in_markdown} | r |" in markdown, (in_markdown, markdown)


FOREIGN = {
    "sim m.dve --html": "<!DOCTYPE html>\n<p>Written by hand</p>\n",
    "sim m.dve --svg": '<svg xmlns="http://www.w3.org/2000/svg"></svg>\n',
    "trail wrong.dve wrong.trail --svg": '<?xml version="1.0"?>\n<pnml/>\n',
    "graph m.dve -o": 'digraph "m" {}\n',
    **{f"bench m.dve --repeat 1 --table {form} -o": "# Notes\n" for form in ("text", "md")}}


def expect_only_own_replaced(t, words, text):
    t.file("out", text)
    t.error(*words, "out", says="--force")
    assert (t.folder / "out").read_text() == text, words
    t.run(*words, "out", "--force")
    assert (t.folder / "out").read_text() != text, words
    t.run(*words, "out")


def check_only_own_files_are_replaced(t):
    t.file("m.dve", ROUND)
    t.run("check", t.file("wrong.dve", DIVIDES), status=1)
    for command, text in FOREIGN.items():
        expect_only_own_replaced(t, command.split(), text)


def check_formats_without_comments_have_no_mark(t):
    t.file("m.dve", ROUND)
    for command, is_valid in [
            ("graph m.dve --format aut", lambda text: re.fullmatch(rb"des \(.*\)\n(\(.*\)\n){5}", text)),
            ("bench m.dve --repeat 1 --table tsv",
             lambda text: len({line.count(b"\t") for line in text.splitlines()}) == 1),
            ("bench m.dve --repeat 1 --table json", lambda text: json.loads(text) and text.endswith(b"]\n"))]:
        words = [*command.split(), "-o", t.file("out", "")]
        t.run(*words)
        assert is_valid((t.folder / "out").read_bytes()), command
        t.error(*words, says="this format has no mark")
        t.run(*words, "--force")


def check_aldebaran_labels_are_ascii(t):
    steps = "".join(f'<transition id="t{i}"><name><text>{name}</text></name></transition>'
                    for i, name in enumerate(["z\u00e4hlen", "z\u00f6hlen", "\u4e00" * 500]))
    net = f'<pnml><net id="n" type="ptnet"><page id="g"><place id="p"/>{steps}</page></net></pnml>'
    graph = t.run("graph", t.file("n.pnml", net), "--format", "aut").stdout
    assert graph.isascii() and 'z%C3%A4hlen"' in graph and 'z%C3%B6hlen"' in graph, graph


def check_a_write_protected_file_stays(t):
    for name, text in [("m.dve", ROUND), ("wrong.dve", DIVIDES), ("endless.dve", ENDLESS)]:
        t.file(name, text)
    t.run("check", "wrong.dve", status=1)
    for number, command in enumerate(WRITERS[:-1]):  # results are only appended to
        words, file = command.format(number).split(), t.folder / str(number)
        t.run(*words, status=None)
        file.chmod(0o444)
        before = file.stat().st_ino, file.read_bytes()
        for force in [], ["--force"]:
            t.error(*words, *force, says="Permission denied" if "--checkpoint" in words else "is write-protected")
        assert (file.stat().st_ino, file.read_bytes()) == before, command
    (t.folder / "wrong.trail").chmod(0o444)
    before = (t.folder / "wrong.trail").read_text()
    t.file("wrong.dve", DIVIDES.replace("x = 2", "x = 3"))
    assert t.check("wrong.dve", status=1)["trail"] == "wrong-2.trail"
    assert (t.folder / "wrong.trail").read_text() == before


# For each file of `cairn spin`: the flags that write it, their status if they cannot, and how Spin's own file begins.
OF_SPIN = [
    ("pan.c", ["-a"], 1, "/*** Generated by Spin Version 6.5.2 -- 6 December 2019 ***/\n"),
    ("pan", ["-run"], 0, "\x7fELF\0\t-V  print SPIN version number\0"),
    ("m.pml.trail", ["-run"], 0, "-2:1:-2\n-4:-4:-4\n1:0:6\n"),
    ("m.pml1.trail", ["-run", "-e"], 0, "1:0:6\n"),
    ("_spin_nvr.tmp", ["-a"], 0, "never low {    /* !([] ((x<1))) */\n"),
    ("_spin_nvr.tmp", ["-a", "-f", "<> x"], 1, "never low {\n"),
    ("pan.pre", ["-I"], 1, '# 0 "m.pml"\n')]


def check_spin_replaces_only_its_own_files(t):
    t.file("m.pml", "byte x; active proctype P() { x = 1 }\nltl low { [] (x < 1) }\n")
    for name, flags, status, of_spin in OF_SPIN:
        words, file = ["spin", *flags, "m.pml"], t.folder / name
        for mine in "/* my pan and tilt unit */\n", "#!/bin/sh\n# 1:2:3\n":
            t.file(name, mine)
            done = t.run(*words, status=status)
            assert re.search(f"{name} is there and is not .*: rename it\n", done.stdout + done.stderr), done
            assert file.read_text() == mine, name
        t.file(name, of_spin)
        for _ in "Spin's", "its own":
            done = t.run(*words)
            assert "is there" not in done.stdout + done.stderr and file.read_bytes() != of_spin.encode(), done
        file.chmod(0o444)
        done = t.run(*words, status=status)
        assert f"{name} is write-protected" in done.stdout + done.stderr, done
        file.unlink()


@large
def check_spin_replaces_a_compiled_pan(t):
    t.run("spin", "-a", t.file("m.pml", "init { skip }"))
    subprocess.run(["cc", "-O2", "-s", "-o", "pan", "pan.c"], cwd=t.folder, check=True)
    t.run("spin", "-run", "m.pml")
    assert (t.folder / "pan").read_bytes().startswith(b"#!/bin/sh")


@large
def check_only_an_own_plot_is_replaced(t):
    t.need("gnuplot")
    words = ["bench", t.file("m.dve", ROUND), "--repeat", "1", "--chart"]
    expect_only_own_replaced(t, words, '<?xml version="1.0"?>\n<svg/>\n')


PUMP = """byte level;
active proctype pump() { do :: level < N -> level++ :: level == 8 -> assert(false) od }
ltl three { [] (level < 3) }
ltl seven { [] (level < 7) }
"""


def check_each_counterexample_keeps_its_file(t):
    """A check that is repeated replaces only its own."""
    t.file("m.pml", PUMP)
    checks = ["--claim three", "--claim seven", "--ltl [](level<2)", "--ltl [](level<4)", "--claim none",
              "--claim none --no-deadlock", "--claim none --invariant level<2", "--claim none --invariant level<4"]
    checks = [["-D", "N=8" if "no-deadlock" in words else "N=7", *words.split()] for words in checks]
    for _ in range(2):
        names = [t.check("m.pml", *words, status=1)["trail"] for words in checks]
        assert names == ["m.trail", *(f"m-{n}.trail" for n in range(2, 9))], names
    assert "ltl three" in t.run("trail", "m.pml", "m.trail").stdout


def check_a_deadlock_and_an_assertion_keep_their_files(t):
    t.file("m.pml", "active proctype P() { if :: skip; false :: skip; skip; skip; assert(false) fi }")
    assert t.check("m.pml", status=1)["trail"] == "m.trail"
    assert t.check("m.pml", "--no-deadlock", status=1)["trail"] == "m-2.trail"


def check_models_from_a_pipe_keep_their_files(t):
    for size in 8, 9, 8:
        t.run("check", "/dev/stdin", "--claim", "none", give=f"#define N {size}\n{PUMP}", status=1)
    assert sorted(path.name for path in t.folder.glob("*.trail")) == ["stdin-2.trail", "stdin.trail"]


def check_numbered_trails_of_other_macros_stay(t):
    t.file("m.pml", PUMP)
    for size in "N=8", "N=9", "N=8":
        t.run("check", "m.pml", "-D", size, "--claim", "none", "--all-trails", status=1)
    assert "N=8" in (t.folder / "m.run-1.trail").read_text() and "N=9" in (t.folder / "m-2.run-1.trail").read_text()
    assert not list(t.folder.glob("m-3*"))


def check_a_named_trail_of_another_check_stays(t):
    t.file("m.pml", PUMP)
    for size in "N=8", "N=8", "N=9":
        done = t.run("check", "m.pml", "-D", size, "--claim", "none", "--all-trails", "--trail", "k.trail", status=1)
    assert "kept as k-2.trail" in done.stderr, done.stderr
    for name, size in ("k", "N=9"), ("k-2", "N=8"), ("k.run-1", "N=8"), ("k-2.run-1", "N=9"):
        assert size in (t.folder / f"{name}.trail").read_text(), name
    t.run("check", "m.pml", "-D", "N=8", "--claim", "none", "--trail", "k.trail", "--force", status=1)
    assert not list(t.folder.glob("k-3*"))


def check_reports_mask_control_characters(t):
    t.file("i\x1b[H.h", 'proctype Q() { printf("\\033[2J\\ra%c\u009b\\tb\\n", 7); assert(false) }')
    name = t.file("m\x1b[2J\n\u009b'.pml", '#include "i\x1b[H.h"\ninit { if :: run Q() :: false -> skip fi }')
    for command in "check", "trail", "sim", "info", "check --keep-going", "check --json no/\x1b", "cover -o \x1b":
        done = t.run(*command.split(), name, status=None)
        assert not re.search("[\x00-\x08\x0b-\x1f\x7f-\x9f]|2J\n", done.stdout + done.stderr), done
    said = t.run("check", name, status=1).stdout
    assert "> ?[2J?a??\tb\n" in said and "i?[H.h:1" in said, said
    again = said.split("this shows it again:\n")[1].splitlines()[0]
    assert subprocess.run(["bash", "-c", again], cwd=t.folder, env=t.environment, capture_output=True).returncode == 0
    assert "\x1b[2J" in t.run("sim", name, "-q", status=None).stdout  # the model's output alone is no report


if __name__ == "__main__":
    sys.exit(main(globals()))
