#!/usr/bin/env python3
"""Downloads the public models with Git, into $CAIRN_SHARED or else public-models/.

    tools/download.py [--list FILE] [--mirror URL] [PART...]

A PART is a file or folder below models/, such as dve; the default is all. Only files that are absent or have a wrong
checksum are fetched, so a second run continues the first. A repository that fails does not stop the others.
"""
from __future__ import annotations

import argparse
import hashlib
import io
import os
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
import zlib
from collections.abc import Iterable
from pathlib import Path, PurePosixPath
from typing import NamedTuple

sys.path.append(str(Path(__file__).resolve().parents[1]))
from bench import public  # noqa: E402

FULL_HASH = re.compile(r"[0-9a-f]{40}")
# A stalled transfer ends after a minute. No commit is worth negotiating, and nothing may run in the background.
SETTINGS = ["http.lowSpeedLimit=1", "http.lowSpeedTime=60", "fetch.negotiationAlgorithm=noop", "protocol.version=2",
            "gc.auto=0", "maintenance.auto=false"]


class Failure(Exception):
    """One line for the user."""


class Origin(NamedTuple):
    repository: str
    commit: str


class File(NamedTuple):
    path: str  # below models/
    checksum: str
    source: str  # in the repository
    member: str  # of the source, if that is an archive
    edits: list[tuple[bytes, bytes]]


def checksum(content: bytes) -> str:
    """Git's name for a file with this content."""
    return hashlib.sha1(b"blob %d\0" % len(content) + content).hexdigest()


def read_file(folder: str, pattern: str, fields: list[str]) -> File:
    expected, name, *rest = fields
    path, short = f"{folder}/{name}", PurePosixPath(name)
    if {"", ".", ".."} & set(path.split("/")):
        raise Failure(f"{path} is not a plain path inside the folder")
    source = rest[0] if rest else pattern
    for key, value in ("path", name), ("parent", str(short.parent)), ("name", short.name), ("stem", short.stem):
        source = source.replace("{" + key + "}", value)
    texts = [text.replace("\\t", "\t").encode() for text in rest[1:]]
    if not source or len(texts) % 2:
        raise Failure(f"{path} needs a source, and a replacement for each text to replace")
    archive, suffix, member = source.partition(".tgz:")
    return File(path, expected, archive + suffix.rstrip(":"), member, list(zip(texts[::2], texts[1::2])))


def read_list(listing: Path) -> dict[Origin, list[File]]:
    """The head of public-models.txt describes the format."""
    origins: dict[Origin, list[File]] = {}
    files: list[File] = []
    paths: set[str] = set()
    licence = folder = pattern = ""
    for number, line in enumerate(listing.read_text(encoding="utf-8", errors="replace").splitlines(), 1):
        fields = line.split("\t")
        try:
            if re.fullmatch(r"repository\t\w[\w-]*/\w[\w.-]*\t[0-9a-f]{7,40}", line):
                files, licence, folder = origins.setdefault(Origin(*fields[1:]), []), "", ""
            elif fields[0] == "licence" and len(fields) == 2 and origins:
                licence = fields[1]
            elif fields[0] == "folder" and len(fields) in (2, 3):
                folder, pattern = fields[1], "".join(fields[2:])
            elif FULL_HASH.fullmatch(fields[0]) and len(fields) > 1:
                if not licence or not folder:
                    raise Failure("a file needs a repository, a licence and a folder before it")
                files.append(read_file(folder, pattern, fields))
                if files[-1].path in paths:
                    raise Failure(f"{files[-1].path} is listed twice")
                paths.add(files[-1].path)
            elif line and not line.startswith("#"):
                raise Failure("expected a repository and its commit, a licence, a folder, or a checksum and a file")
        except Failure as failure:
            raise Failure(f"{listing}:{number}: {failure}") from None
    return origins


class Clone:
    """A partial clone, which holds only the objects that were asked for."""

    def __init__(self, folder: str, url: str) -> None:
        self.folder = folder
        self.git("init", "--bare", "--template=")
        for key, value in ("url", url), ("promisor", "true"), ("partialclonefilter", "blob:none"):
            self.git("config", "--", "remote.origin." + key, value)
        try:
            self.git("ls-remote", "origin", "HEAD")
        except Failure as failure:
            raise Failure(f"cannot read {url} ({failure})") from None

    def git(self, *words: str, lines: Iterable[str] = ()) -> bytes:
        # GitHub answers a request for a missing repository by asking for a password.
        done = subprocess.run(["git", "--git-dir", self.folder, *(w for s in SETTINGS for w in ("-c", s)), *words],
                              input="".join(line + "\n" for line in lines).encode(), capture_output=True, check=False,
                              env={**os.environ, "GIT_TERMINAL_PROMPT": "0", "LC_ALL": "C"})
        if done.returncode != 0:
            said = re.search(r"^(?:fatal|error): (.*)", done.stderr.decode(errors="replace"), re.MULTILINE)
            raise Failure("git: " + (said[1] if said else f"status {done.returncode}"))
        return done.stdout

    def fetch(self, names: Iterable[str], *options: str) -> None:
        self.git("fetch", "--quiet", "--no-tags", "--no-write-fetch-head", *options, "--stdin", "origin", lines=names)

    def tree(self, commit: str) -> dict[str, str]:
        """The checksum of each file of a commit."""
        try:
            if FULL_HASH.fullmatch(commit):
                self.fetch([commit], "--depth=1", "--filter=blob:none")
            else:  # a server does not resolve abbreviations
                self.fetch(["refs/heads/*:refs/heads/*", "refs/tags/*:refs/tags/*"], "--filter=tree:0")
            listed = self.git("ls-tree", "-rz", commit + "^{commit}").decode(errors="replace")
        except Failure as failure:
            raise Failure(f"cannot get commit {commit} ({failure})") from None
        return {path: blob for blob, path in re.findall(r"\d+ blob (\w+)\t([^\0]*)\0", listed)}

    def read(self, commit: str, paths: set[str]) -> dict[str, bytes]:
        """Those of these files that the commit has, fetched in one request."""
        blobs = {path: blob for path, blob in self.tree(commit).items() if path in paths}
        if blobs:
            self.fetch(set(blobs.values()), "--filter=blob:none")
        stream, contents = io.BytesIO(self.git("cat-file", "--batch=%(objectsize)", lines=blobs.values())), {}
        for path in blobs:
            size = stream.readline().strip()
            if not size.isdigit():
                raise Failure(f"the server did not send {path}")
            contents[path] = stream.read(int(size) + 1)[:-1]
        return contents

    def search(self, file: File) -> bytes | None:
        """The listed version of a file, from whichever commit has it."""
        try:
            return self.git("cat-file", "blob", file.checksum)
        except Failure:
            return None


def unpack(file: File, archive: bytes) -> bytes:
    """The member is read into memory, so the paths in the archive decide nothing."""
    try:
        with tarfile.open(fileobj=io.BytesIO(archive), mode="r:gz") as tar:
            for member in tar:
                if member.isfile() and PurePosixPath(member.name).name == file.member:
                    return (tar.extractfile(member) or io.BytesIO()).read()
    except (tarfile.TarError, EOFError, OSError, zlib.error):
        raise Failure(f"{file.source} is not a sound archive") from None
    raise Failure(f"{file.source} has no {file.member}")


def content_of(file: File, sources: dict[str, bytes]) -> bytes:
    if file.source not in sources:
        raise Failure(f"the commit has no {file.source}")
    content = unpack(file, sources[file.source]) if file.member else sources[file.source]
    for old, new in file.edits:
        content = content.replace(old, new)
    if checksum(content) != file.checksum:
        raise Failure(f"{file.path} has the checksum {checksum(content)}, not {file.checksum}")
    return content


def write(path: Path, content: bytes) -> None:
    """An interruption leaves no part of a file under its name."""
    path.parent.mkdir(parents=True, exist_ok=True)
    draft = path.with_name(path.name + ".part")
    draft.unlink(missing_ok=True)
    draft.write_bytes(content)
    draft.replace(path)


def download(url: str, commit: str, files: list[File], models: Path) -> list[str]:
    """Returns the errors. A commit that cannot be read is one error, however many files it has."""
    errors, unreadable = [], ""
    with tempfile.TemporaryDirectory() as folder:
        try:
            clone = Clone(folder, url)
        except Failure as failure:
            return [str(failure)]
        try:
            sources = clone.read(commit, {file.source for file in files})
        except Failure as failure:
            sources, unreadable = {}, str(failure)
        for file in files:
            try:
                write(models / file.path, content_of(file, sources))
            except Failure as failure:
                content = None if file.member or file.edits else clone.search(file)
                if content is not None:
                    write(models / file.path, content)
                elif unreadable:
                    return [unreadable]
                else:
                    errors.append(str(failure))
    return errors


def lacking(files: list[File], models: Path) -> list[File]:
    for file in files:
        if not (models / file.path).resolve().is_relative_to(models):
            raise Failure(f"a link leads {file.path} out of {models}")
    return [file for file in files
            if not (models / file.path).is_file() or checksum((models / file.path).read_bytes()) != file.checksum]


def choose(origins: dict[Origin, list[File]], parts: list[str]) -> dict[Origin, list[File]]:
    for part in parts:
        if not any(Path(file.path).is_relative_to(part) for files in origins.values() for file in files):
            raise Failure(f"the list has no {part}")
    return {origin: [file for file in files if not parts or any(map(Path(file.path).is_relative_to, parts))]
            for origin, files in origins.items()}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--list", type=Path, default=public.ROOT / "tools/public-models.txt")
    parser.add_argument("--mirror", default="https://github.com", help="the URL or folder that has each OWNER/NAME")
    parser.add_argument("parts", nargs="*", metavar="PART")
    args = parser.parse_args()
    if shutil.which("git") is None:
        raise Failure("the download needs Git: install it (Debian: apt-get install git)")
    models = (public.DOWNLOAD / "models").resolve()
    origins = choose(read_list(args.list), args.parts)
    wanted = {origin: lacking(files, models) for origin, files in origins.items()}
    absent = 0
    for (repository, commit), files in wanted.items():
        if files:
            print(f"{repository}: {len(files)} to fetch", flush=True)
            for error in download(f"{args.mirror.rstrip('/')}/{repository}", commit, files, models):
                print(f"error: {repository}: {error}", file=sys.stderr)
            absent += len(lacking(files, models))
    total = sum(map(len, origins.values()))
    print(f"{total - absent} of {total} files are in {models}" + ("; run this again for the others" if absent else ""))
    return 1 if absent else 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (Failure, OSError) as problem:
        sys.exit(f"error: {problem}")
    except KeyboardInterrupt:
        sys.exit("interrupted; run this again to continue")
