#!/usr/bin/env python3
"""Writing a file preserves links, permissions and its neighbours; writing a table preserves text."""

import sys

from harness import DIVIDES, ENDLESS, ROUND, main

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


if __name__ == "__main__":
    sys.exit(main(globals()))
