#!/usr/bin/env python3
"""tools/check_all.py on a tiny project, with the real Meson."""

import shutil
import signal
import subprocess
import sys
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "cli"))
from harness import main  # noqa: E402

MAKEFILE = """configure:
\t@test -f build/build.ninja || meson setup build
configure-sanitize:
\t@test -f build-sanitize/build.ninja || meson setup build-sanitize
fine:
\t@echo fine >>ran
broken:
\t@echo '1 passed, 0 failed'; false
absent:
\t@echo 'SKIP no tool'; echo '0 passed, 0 failed, 1 skipped'; false
"""


class Project:
    def __init__(self, t, **scripts):
        self.root = t.folder
        for name in "tools/check.py", "tools/check_all.py", "tools/fingerprints.py", "bench/public.py":
            self.write(name, "")
            shutil.copy(Path(t.source, name), self.root / name)
        tests = "".join(f"test('{name}', find_program('python3'), args: files('tests/{name}.py'), suite: 'long')\n"
                        for name in scripts)
        for name, text in {"Makefile": MAKEFILE, "meson.build": f"project('p')\n{tests}", "tests/skips.txt": "",
                           ".gitignore": "build*\nran\ngo\n__pycache__\n", "tests/helper.py": ""}.items():
            self.write(name, text)
        for name, text in scripts.items():
            self.write(f"tests/{name}.py", f"print('{name}', file=open('../ran', 'a'), flush=True)\n{text}\n")
        subprocess.run(["git", "init", "-q"], cwd=self.root, check=True)

    def write(self, name, text):
        (self.root / name).parent.mkdir(exist_ok=True)
        (self.root / name).write_text(text)

    def start(self, *words):
        self.write("ran", "")
        return subprocess.Popen([sys.executable, self.root / "tools/check_all.py", *words], text=True,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

    def ran(self):
        return sorted((self.root / "ran").read_text().split())

    def end(self, process, status):
        self.output = process.communicate(timeout=300)[0]
        assert process.returncode == status, self.output
        return self.ran()

    def run(self, *words, status=0):
        return self.end(self.start(*words), status)


def check_only_a_pass_is_recorded(t):
    p = Project(t, bad="exit(1)", empty="print('0 passed, 0 failed')", good="", partly="print('SKIP b')",
                skips="exit(77)")
    assert p.run("broken", "absent", "fine", status=1) == ["bad", "empty", "fine", "good", "partly", "skips"]
    assert p.run("broken", "absent", "fine", status=1) == ["bad", "empty", "partly", "skips"]
    assert p.output.endswith("\n2 passed, 3 failed, 3 skipped, 0 to do\n"), p.output
    assert "\nskipped: build long: partly\n    partly: b\n" in p.output, p.output
    assert p.run("--only", "partly", status=3) == ["partly"]


def check_a_change_repeats_the_tests_that_depend_on_it(t):
    p = Project(t, a="import helper", b="'README.md'")
    assert p.run() == ["a", "b"]
    for name, wanted in ("tests/helper.py", ["a"]), ("README.md", ["b"]), ("src/x.c", ["a", "b"]), ("src/x.c", []):
        p.write(name, "1\n")
        assert p.run() == wanted, name


def check_a_change_during_a_test_is_no_pass(t):
    p = Project(t, a="open('../x.c', 'w').write('same')")
    assert p.run(status=3) == p.run(status=3) == ["a"]


def check_an_interrupted_run_is_continued(t):
    p = Project(t, a="", b="import os, time\nwhile not os.path.exists('../go'): time.sleep(0.1)")
    assert p.run("--time", "0", status=3) == []
    process = p.start()
    while process.poll() is None and not ("b" in p.ran() and list(p.root.glob("build/check-all/*.passed"))):
        time.sleep(0.05)
    process.send_signal(signal.SIGINT)
    p.end(process, 3)
    assert p.output.endswith("to do: build long: b\n1 passed, 0 failed, 0 skipped, 1 to do\n"), p.output
    p.write("go", "")
    assert p.run() == ["b"]


def check_shards_divide_the_tests(t):
    p = Project(t, **dict.fromkeys("abde", ""))
    first = p.run("--shard", "1/2")
    shutil.rmtree(p.root / "build/check-all")
    assert sorted(first + p.run("--shard", "2/2")) == list("abde")
    p.run("--shard", "3/2", status=2)


if __name__ == "__main__":
    sys.exit(main(globals()))
