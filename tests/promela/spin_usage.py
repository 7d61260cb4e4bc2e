#!/usr/bin/env python3
"""Every flag in the usage texts of the real Spin has a row in Cairn's table, and so has every macro that they name.

    spin_usage.py CAIRN

pan's usage depends on how it was compiled, so all of its lines are taken from a generated pan.c.
"""
import gzip
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

MANUAL = Path("/usr/share/man/man1/spin.1.gz")
# The placeholders of the usage texts, and words that fit them.
EXAMPLES = {"-Dyyy": ["-DX"], "-Eyyy": ["-E-DX", "-Eother"], "-Uyyy": ["-UX"], "-Pxxx": ["-Pother"],
            "-Dxxx": ["-DX"], "-Exxx": ["-Eother"], "-t[N]": ["-t", "-t2"], "-[XYZ]": ["-X", "-Y", "-Z"],
            "-S1": ["-S1", "-S2"], "-RSn": ["-RS2"], "-Rn": ["-R2"], "-a,-l,-f": ["-a", "-l", "-f"]}


def examples(word):
    return EXAMPLES.get(word) or [re.sub(r"(?<=\w)N(,M)?$", lambda m: "2,1" if m.group(1) else "2", word)]


def flags(lines):
    words = [line.split()[0] for line in lines if line.lstrip().startswith("-")]
    return {flag for word in words for flag in examples(word)} - {"--", "-->"}


def usage_texts(folder):
    """The flags of spin, those after -run, the names of macros, and the letters that pan reads as flags."""
    Path(folder, "m.pml").write_text("init { skip }\nltl p { [] true }\nltl q { <> true }\n")
    own = subprocess.run(["spin", "--"], capture_output=True, text=True, check=False).stdout.splitlines()
    subprocess.run(["spin", "-a", "m.pml"], cwd=folder, capture_output=True, check=True)
    source = Path(folder, "pan.c").read_text()
    body = re.search(r"(?ms)^usage\(FILE.*?^}", source).group(0)
    pan = [text.replace("\\t", " ").replace("\\n", "") for text in re.findall(r'"((?:[^"\\]|\\.)*)"', body)]
    macros = set(re.findall(r"-D[A-Z][A-Z_0-9]+", " ".join(re.findall(r'"(?:[^"\\\n]|\\.)*"', source))))
    before = flags(line for line in own if re.match(r"\t-", line))
    if MANUAL.exists():
        manual = gzip.decompress(MANUAL.read_bytes()).decode(errors="replace")
        before |= flags(re.findall(r'(?m)^\.B[IR]? "?(-[a-zA-Z]+)(?=$| )', manual))
    after = flags(line for line in own if re.match(r"\t\t +-", line))
    after |= flags(line for line in pan if "-D" not in line[:12])
    options = re.search(r"(?ms)switch \(argv\[1\]\[1\]\).*?^\t\tdefault", source).group(0)
    return before, after | {"-D"}, macros, set(re.findall(r"case '(\w)':", options))


def main():
    cairn = str(Path(sys.argv[1]).resolve())
    if not shutil.which("spin"):
        print("SKIP: spin is not installed")
        return 77

    def is_unknown(*words):
        """No model is named, so nothing runs."""
        done = subprocess.run([cairn, "spin", *words, "1"], cwd=folder, capture_output=True, text=True, check=False)
        return "lists those it does" in done.stderr

    with tempfile.TemporaryDirectory() as folder:
        before, after, macros, letters = usage_texts(folder)
        assert len(before) > 45 and len(after) > 45 and len(macros) > 40, (before, after, macros)
        assert is_unknown("-y") and is_unknown("-run", "-y")
        listed = set(re.findall(r"-D\w+", subprocess.check_output([cairn, "spin", "--"], text=True)))
        missing = [f"spin {flag}" for flag in sorted(before) if is_unknown(flag)]
        missing += [f"pan {flag}" for flag in sorted(after) if is_unknown("-run", flag)]
        assert len(letters) > 35, letters
        missing += [f"pan -{c}" for c in sorted(letters)
                    if is_unknown("-run", f"-{c}") and is_unknown("-run", f"-{c}2")]
        missing += sorted(macros - listed)
    for flag in missing:
        print(f"FAIL: the table lacks {flag}")
    print(f"{len(before) + len(after) + len(macros) + len(letters) - len(missing)} passed, {len(missing)} failed")
    return int(bool(missing))


if __name__ == "__main__":
    sys.exit(main())
