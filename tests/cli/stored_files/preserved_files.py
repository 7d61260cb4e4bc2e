#!/usr/bin/env python3
"""Output preserves the files of others, links and permissions, the text of a table, and the screen."""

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
    "graph m.dve --format aut -o": 'des (0, 1, 1)\n(0, "a", 0)\n\n',
    **{f"bench m.dve --repeat 1 --table {form} -o": "# Notes\n" for form in ("text", "md", "tsv", "json")}}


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
