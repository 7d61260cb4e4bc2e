#!/usr/bin/env python3
"""tools/download.py against local Git repositories, and how bench/public.py finds the models.

    downloading.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import csv
import io
import os
import shutil
import subprocess
import sys
import tarfile
from pathlib import Path

from harness import main

# No test can reach a network, or depends on the user's configuration of Git.
ENVIRONMENT = {**{name: value for name, value in os.environ.items() if not name.startswith(("GIT_", "CAIRN_SHARED"))},
               "GIT_ALLOW_PROTOCOL": "file", "GIT_CONFIG_GLOBAL": os.devnull, "GIT_CONFIG_NOSYSTEM": "1"}


def git(folder, *words, give=None):
    return subprocess.run(["git", "-c", "user.name=A", "-c", "user.email=a@example.org", *words], cwd=folder,
                          env=ENVIRONMENT, input=give, capture_output=True, check=True).stdout.decode().strip()


def archive(members):
    with tarfile.open(fileobj=(packed := io.BytesIO()), mode="w:gz") as tar:
        for name, content in members.items():
            member = tarfile.TarInfo(name)
            member.size = len(content)
            tar.addfile(member, io.BytesIO(content))
    return packed.getvalue()


class Site:
    """A mirror, a list, and a checkout that has only the two scripts."""

    def __init__(self, t):
        self.folder, self.mirror, self.checkout = t.folder, t.folder / "a mirror", t.folder / "a checkout"
        self.models, self.lines = self.checkout / "public-models/models", []
        for name in "tools/download.py", "bench/public.py":
            (self.checkout / name).parent.mkdir(parents=True)
            shutil.copy(Path(t.source, name), self.checkout / name)

    def commit(self, repository, files, can_filter=True):
        folder = self.mirror / repository
        for name, content in files.items():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_bytes(content)
        git(folder, "init")
        git(folder, "config", "uploadpack.allowFilter", str(can_filter))
        git(folder, "add", ".")
        git(folder, "commit", "-m", "models")
        return git(folder, "rev-parse", "HEAD")

    def checksum(self, content):
        return git(self.folder, "hash-object", "--stdin", give=content)

    def list(self, repository, commit, files, folder="dve\t{path}"):
        self.lines += [f"repository\t{repository}\t{commit}", "licence\tMIT", f"folder\t{folder}"]
        self.lines += [f"{self.checksum(content)}\t{fields}" for fields, content in files.items()]

    def publish(self, repository, files):
        self.list(repository, self.commit(repository, files), files)

    def run(self, script, *words, status=0, **environment):
        done = subprocess.run([sys.executable, self.checkout / script, *words], env={**ENVIRONMENT, **environment},
                              cwd=self.folder, capture_output=True, text=True, timeout=600)
        assert done.returncode == status and "Traceback" not in done.stderr, done
        return done

    def download(self, *parts, errors=(), **environment):
        """There must be one line for each of `errors`, which contains it."""
        (self.checkout / "tools/public-models.txt").write_text("\n".join(self.lines) + "\n")
        done = self.run("tools/download.py", "--mirror", self.mirror.as_uri(), *parts, status=int(bool(errors)),
                        **environment)
        said = done.stderr.splitlines()
        assert len(said) == len(errors), said
        assert all(line.startswith("error: ") and error in line for line, error in zip(said, errors)), said
        return done.stdout

    def files(self):
        return {str(path.relative_to(self.models)): path.read_bytes()
                for path in self.models.rglob("*") if path.is_file()}


def check_old_commits_by_full_and_abbreviated_hashes(t):
    s, files = Site(t), {"a b/é.dve": b"one\r\n\xff\0", "empty": b"", "same": b"", "z": b"12\n"}
    for name, digits, can_filter in ("full", 40, True), ("short", 7, True), ("plain", 40, False), ("old", 12, False):
        old = s.commit("o/" + name, {"in/" + path: text for path, text in files.items()}, can_filter)
        s.commit("o/" + name, {"in/z": b"new"}, can_filter)
        # An edited file can only come from the commit, since no repository has its checksum.
        s.list("o/" + name, old[:digits], {**files, "edited\tin/z\t1\t3": b"32\n"}, name + "\tin/{path}")
    assert "20 of 20 files" in s.download()
    assert s.files() == {f"{name}/{path}": text for name in ("full", "short", "plain", "old")
                         for path, text in {**files, "edited": b"32\n"}.items()}


def check_other_files_are_not_fetched(t):
    """The mirror has lost one, so it could not send it."""
    s = Site(t)
    commit, lost = s.commit("o/r", {"a": b"1", "large": b"lost"}), s.checksum(b"lost")
    (s.mirror / "o/r/.git/objects" / lost[:2] / lost[2:]).unlink()
    s.list("o/r", commit, {"full\ta\t1\t2": b"2"})
    s.list("o/r", commit[:12], {"short\ta\t1\t3": b"3"})
    s.download()
    assert s.files() == {"dve/full": b"2", "dve/short": b"3"}


def check_archives_and_edits(t):
    s = Site(t)
    net = archive({"N/model.pnml": b"net", "N/q.xml": b"query", "../../outside": b"x"})
    commit = s.commit("o/r", {"N.tgz": net, "cut.tgz": net[:40], "ring": b"N\t5 L 10 N\t5"})
    s.list("o/r", commit, {"N.pnml": b"net"}, "nets\t{stem}.tgz:model.pnml")
    s.list("o/r", commit, {"N/q.xml": b"query", "N/r.xml": b"r", "cut/q.xml": b"q"}, "props\t{parent}.tgz:{name}")
    s.list("o/r", commit, {"ring7\tring\tN\\t5\tN\\t7\t10\t14": b"N\t7 L 14 N\t7"}, "book")
    s.download(errors=["N.tgz has no r.xml", "cut.tgz is not a sound archive"])
    assert s.files() == {"nets/N.pnml": b"net", "props/N/q.xml": b"query", "book/ring7": b"N\t7 L 14 N\t7"}
    assert not list(t.folder.rglob("outside"))


def check_a_second_run_fetches_only_what_is_lacking(t):
    s = Site(t)
    s.publish("o/first", {"a": b"1"})
    s.publish("o/second", {"b": b"2", "c": b"3", "d": b"4"})
    s.download("dve/a")
    assert s.files() == {"dve/a": b"1"}
    shutil.rmtree(s.mirror / "o/first")
    for name, content in ("b", b"2"), ("c", b"damaged"), ("d.part", b"interrupted"):
        (s.models / "dve" / name).write_bytes(content)
    assert "o/second: 2 to fetch" in s.download()
    assert s.files() == {"dve/a": b"1", "dve/b": b"2", "dve/c": b"3", "dve/d": b"4"}
    shutil.rmtree(s.mirror)
    assert s.download().startswith("4 of 4 files")
    s.download("dve/e", errors=["the list has no dve/e"])


def check_each_failure_is_one_line_and_stops_nothing_else(t):
    s, two = Site(t), {"x": b"5", "y": b"6"}
    commit = s.commit("o/r", {"good": b"1", "changed": b"2"})
    s.list("o/gone", commit, two, "gone\t{path}")
    s.list("o/r", "1" * 40, two, "full\t{path}")
    s.list("o/r", "1" * 12, two, "short\t{path}")
    s.list("o/r", commit, {"changed": b"3", "absent": b"4", "good": b"1"})
    said = s.download(errors=["o/gone: cannot read", f"cannot get commit {'1' * 40} ", f"cannot get commit {'1' * 12} ",
                              f"dve/changed has the checksum {s.checksum(b'2')}, not {s.checksum(b'3')}",
                              "the commit has no absent"])
    assert "1 of 9 files" in said and s.files() == {"dve/good": b"1"}


def check_a_file_is_found_by_its_checksum_in_another_commit(t):
    s = Site(t)
    old = s.commit("o/r", {"a": b"old"})
    s.commit("o/r", {"a": b"new", "b": b"added", "c": b"third"})
    s.list("o/r", old, {"a": b"new", "b": b"added"})
    s.list("o/r", "1" * 12, {"c": b"third"})
    s.download()
    assert s.files() == {"dve/a": b"new", "dve/b": b"added", "dve/c": b"third"}


def check_mistakes_in_the_list_stop_it_before_it_fetches(t):
    s = Site(t)
    s.publish("o/r", {"a": b"1"})
    good, one = s.lines, s.checksum(b"1")
    for lines, error in [([f"{one}\t../../b\ta"], ":5: dve/../../b is not a plain path"),
                         ([f"folder\t{t.folder}", f"{one}\tb\ta"], "is not a plain path"),
                         (["folder\t..", f"{one}\tb\ta"], "is not a plain path"),
                         ([f"{one}\ta"], "dve/a is listed twice"), ([f"{one}\tb\ta\told"], "a replacement"),
                         ([f"{one[1:]}\tb"], "expected"), ([f"repository\t../r\t{one}"], "expected"),
                         (["repository\to/r\t--all"], "expected"),
                         ([f"repository\to/r\t{one}", "folder\tdve", f"{one}\tb\ta"], "a licence")]:
        s.lines = good + lines
        assert s.download(errors=[error]) == "" and not s.models.exists()


def check_unusable_folders_and_no_git(t):
    s = Site(t)
    s.publish("o/r", {"a": b"1"})
    s.download(errors=["needs Git"], PATH=str(t.folder))
    s.download(errors=["Not a directory"], CAIRN_SHARED=t.file("plain", ""))
    s.models.mkdir(parents=True)
    (s.models / "dve").symlink_to(t.folder)
    s.download(errors=["a link leads dve/a out of"])
    assert not (t.folder / "a").exists()


def check_which_folder_is_used(t):
    s, root = Site(t), t.folder.resolve()

    def folder(**environment):
        found = s.run("bench/public.py", "--folder", **environment).stdout
        assert s.run("bench/public.py", "--run", "printenv", "CAIRN_SHARED", **environment).stdout == found
        return str(Path(found.rstrip("\n")).relative_to(root))

    assert folder() == "a checkout/public-models"
    said = s.run("bench/public.py", status=1).stderr
    assert "`make public-models`" in said and said.count("\n") == 1
    (root / "shared/models").mkdir(parents=True)
    s.list("o/r", "1" * 40, {"a": b"1"})
    s.download(errors=["cannot read"])
    assert folder() == folder(CAIRN_SHARED="") == "shared"
    s.commit("o/r", {"a": b"1"})
    s.download()
    assert folder() == "a checkout/public-models" and not list((root / "shared/models").iterdir())
    s.run("bench/public.py", "models/dve/a")
    assert folder(CAIRN_SHARED="mine") == "mine"
    s.download(CAIRN_SHARED="mine")
    assert (root / "mine/models/dve/a").read_bytes() == b"1"


def check_tables_skip_absent_models_visibly(t):
    s = Site(t)
    (s.checkout / "tests/tables").mkdir(parents=True)
    (s.checkout / "tests/tables/t.tsv").write_text("# A head.\n# models: dve/{model}.dve\nmodel\tn\na\nb\t2\n")
    (s.checkout / "bench/show.py").write_text("import public\nprint(public.table('t.tsv'))\n")
    assert "`make public-models`" in s.run("bench/show.py", status=1).stderr
    (s.models / "dve").mkdir(parents=True)
    (s.models / "dve/a.dve").touch()
    done = s.run("bench/show.py")
    assert done.stdout == "[{'model': 'a', 'n': ''}]\n" and done.stderr.startswith("SKIP 1 ") and "b.dve" in done.stderr


def check_the_list_has_the_models_of_the_tables(t):
    listing = Path(t.source, "tools/public-models.txt")
    show = "import download as d, sys\nfor files in d.read_list(d.Path(sys.argv[1])).values():\n" \
           "    print(*(file.path for file in files), sep='\\n')"
    listed = set(subprocess.check_output([sys.executable, "-c", show, listing.name], cwd=listing.parent,
                                         text=True).splitlines())
    named = set()
    for table in Path(t.source, "tests/tables").glob("*.tsv"):
        lines = table.read_text(encoding="utf-8").splitlines()
        rows = list(csv.DictReader((line for line in lines if not line.startswith("#")), delimiter="\t"))
        named |= {line.split()[2].format(**row) for line in lines if line.startswith("# models: ") for row in rows}
    admitted = tuple(line.split()[1] for line in listing.read_text(encoding="utf-8").splitlines()
                     if line.startswith(("#   pnml/", "#   promela/")))
    assert len(named) > 1000 and not [path for path in named - listed if not path.startswith(admitted)]
    assert not [path for path in listed if path.startswith(admitted)]


if __name__ == "__main__":
    sys.exit(main(globals()))
