"""What the tests of the command line share: a folder and the program in it, small models, and the loop.

Each function of a test program whose name begins with "check_" is one test and gets a folder of its own.
The last line is "N passed, N failed, N skipped".
"""

import argparse
import fcntl
import json
import os
import pty
import re
import select
import shutil
import signal
import struct
import subprocess
import sys
import tempfile
import termios
import time
import traceback
from pathlib import Path

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
# The scripts in these folders import each other by name. run.py starts them.
GROUPS = sorted(path for path in Path(__file__).resolve().parent.iterdir() if any(path.glob("*.py")))
sys.path[1:1] = map(str, GROUPS)
import schema  # noqa: E402
from budgets import with_room  # noqa: E402
from figures import complaints as contradictions, is_sanitized  # noqa: E402
from loopback import confined  # noqa: E402
from readiness import HANG_SECONDS  # noqa: E402

LOCKS = """byte x;
process P { byte y = 5; state a, b; init a; trans a -> b { effect x = x + 1; }; }
process Q { state a, b; init a; trans a -> b { effect x = x + 1; }; }
system async;
"""

ROUND = """byte x;
process P { state a; init a; trans a -> a { effect x = (x + 1) % 5; }; }
system async;
"""

DIVIDES = """byte x = 2, y;
process P { state a; init a; trans a -> a { guard x > 0; effect x = x - 1, y = 6 / x; }; }
system async;
"""

CHATTER = """channel c;
process P { byte v; state a, b; init a; trans a -> b { sync c!7; effect v = 1; }; }
process Q { byte w; state a, b; init a; trans a -> b { sync c?w; }; }
system async;
"""

# 250 ** 4 states: no machine finishes it within a test.
ENDLESS = "".join(f"process P{i} {{ byte n; state a; init a; trans a -> a "
                  "{ guard n < 250; effect n = (n + 1) % 250; }; }\n" for i in range(4)) + "system async;\n"

# 2 ** 64 states that have nothing in common: whatever the store, memory is full at once.
MIXED = """int x = 1, y = 2;
process P { state a; init a; trans a -> a { effect x = x * 69069 + y; }; }
process Q { state a; init a; trans a -> a { effect y = y * 1664525 + x + 1; }; }
system async;
"""

# Five ints that only rise: more bits than a measure has, if each took all of its own.
RISING = "".join(f"int v{i};\nprocess P{i} {{ state a; init a; trans a -> a "
                 f"{{ guard v{i} < 3; effect v{i} = v{i} + 1; }}; }}\n" for i in range(5)) + "system async;\n"

LTL = """byte x;
process P { state a; init a; trans a -> a { effect x = 1 - x; }; }
process never { state q; init q; accept q; trans q -> q { guard x == 1; }; }
system async property never;
"""

KEYS = {
    "format", "cairn", "model", "verdict", "guarantee", "expected_wrong_matches", "error", "errors",
    "unchecked", "states", "events", "deadlocks", "levels", "back_level_edges", "depth", "seconds",
    "memory"}

WRITES_JSON = ["check", "test", "sim", "trail", "info", "mutate", "conform", "cover"]
COMMANDS = ["check", "sim", "trail", "info", "graph", "expand", "automaton", "bench"]


def in_format(text, number):
    """A trail without the statements, as an earlier format has it."""
    text = re.sub(r"(?m)^statement .*\n", "", text.replace("cairn trail 11", f"cairn trail {number}"))
    return re.sub(r"(?m)^(\d+ \d+) .*", r"\1", text)


def json_file(words, folder):
    """What is in the file for JSON, if there is one."""
    name = str(words[words.index("--json") + 1]) if "--json" in words[:-1] else "-"
    if name == "-" or not os.path.isfile(folder / name):
        return ""
    return (folder / name).read_text(errors="surrogateescape")


def json_complaints(command, text):
    """What is wrong with JSON that a run has written, by the schema; of a run that failed there may be none."""
    if not text.startswith("{") or command not in WRITES_JSON:
        return []
    answer = json.loads(text)
    return schema.complaints(answer, "several" if "models" in answer else "fences" if "fences" in answer else command)


class Skipped(Exception):
    """Ends a test that cannot run here. The argument says why."""


def large(test):
    """Moves a test to the part `full`: it takes over half a second, or needs a tool that `make check` lacks."""
    test.part = "full"
    return test


def huge(test):
    """Moves a test to `make check-all`: it takes many seconds, and a smaller one touches the same code."""
    test.part = "long"
    return test


class Test:
    """One test's folder, and the program in it."""

    def __init__(self, cairn, source, folder):
        self.cairn, self.source, self.folder = cairn, source, folder
        self.started, self.skipped_parts = [], []
        self.environment = dict(os.environ, XDG_CACHE_HOME=str(folder / "cache"), TERM="xterm", CAIRN_CPUS="1")
        self.environment.update(confined(folder / "cache"), CAIRN_CLOCK="work")
        self.environment.pop("NO_COLOR", None)

    def file(self, name, text):
        path = self.folder / name
        path.write_bytes(text if isinstance(text, bytes) else text.encode())
        return name

    def is_faulty(self):
        return bool(self.environment.get("CAIRN_FAULT")) or "CAIRN_Z3" in self.environment

    def run(self, *words, status=0, give=None, **more):
        before = json_file(words, self.folder)
        done = subprocess.run([self.cairn, *words], cwd=self.folder, env=self.environment, timeout=HANG_SECONDS,
                              input=give, capture_output=True, text=True, errors="surrogateescape", **more)
        if status is not None:
            assert done.returncode == status, \
                f"cairn {' '.join(map(str, words))}: status {done.returncode}, not {status}\n" \
                f"{done.stdout[-1500:]}{done.stderr[-1500:]}"
        # The audit repairs the verdict of a wrong reduction, so the status alone would hide it.
        assert self.is_faulty() or "the audit has found a fault" not in done.stderr, (words, done.stderr)
        if "--json" in words[:-1]:
            after = json_file(words, self.folder)
            wrong = json_complaints(words[0], done.stdout if words[words.index("--json") + 1] == "-" else after if after != before else "")
            assert not wrong, f"cairn {' '.join(map(str, words))}: {wrong}"
        return done

    def start(self, *words, **more):
        """A process that goes on beside the test; at the latest it ends with it."""
        pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "cwd": self.folder, "env": self.environment, **more}
        self.started.append(subprocess.Popen([self.cairn, *words], **pipes))
        return self.started[-1]

    def end(self):
        for process in self.started:
            with process:
                if process.poll() is None and os.getpgid(process.pid) == process.pid:
                    os.killpg(process.pid, signal.SIGKILL)
                process.kill()

    def error(self, *words, status=2, says=""):
        done = self.run(*words, status=status)
        errors = [line for line in done.stderr.splitlines() if "error:" in line]
        assert len(errors) == 1, f"{words}: not one error:\n{done.stderr}"
        assert says in done.stderr, f"{words}: {says!r} is not in:\n{done.stderr}"
        return done

    def room(self, mib):
        """A value for --memory: this much more than the program itself needs."""
        return with_room(self.cairn, mib)

    def is_sanitized(self):
        return is_sanitized(self.cairn)

    def skip(self, reason):
        raise Skipped(reason)

    def need(self, program):
        """Skips the test unless the program is installed."""
        if shutil.which(program) is None:
            self.skip(f"{program} is not installed")

    def has(self, program):
        """Whether a part of the test can use the program. If not, that part is reported as skipped."""
        if shutil.which(program) is None:
            self.skipped_parts.append(f"in part: {program} is not installed")
            return False
        return True

    def check(self, *words, status=0):
        """check --json -: the object."""
        done = self.run("check", "--json", "-", *words, status=status)
        assert done.stdout, f"{words}: no JSON, and status {done.returncode}: {done.stderr[:1500]}"
        answer = json.loads(done.stdout)
        if "--fail-vacuous" in words and answer["verdict"] == "verified" and answer["vacuity"]["findings"]:
            assert status == 1, f"{words}: a vacuous pass ended with status {status}"
            status = 0
        wrong = contradictions(answer, status, self.is_faulty())
        assert not wrong, f"{words}: {wrong}"
        return answer

    def timed(self, seconds, *words, status=3):
        """check --time, with a limit that lets the model run: the report and the object."""
        done = self.run("check", "--time", str(seconds), "--json", "timed.json", *words, status=status)
        answer = json.loads((self.folder / "timed.json").read_text())
        (self.folder / "timed.json").unlink()
        wrong = contradictions(answer, status, self.is_faulty())
        assert not wrong and "before the model could run" not in done.stderr, (wrong, done)
        return done.stdout, answer

    def use_real_time(self):
        """For the few tests that the work clock cannot serve. They must hold however slow the machine is."""
        del self.environment["CAIRN_CLOCK"]

    def files(self):
        return sorted(p.name for p in self.folder.iterdir() if p.name != "cache")


def on_terminal(t, *words, seconds=HANG_SECONDS):
    """Runs with standard error on a terminal; gives status, output, what the terminal got."""
    ours, theirs = pty.openpty()
    process = t.start(*words, stdin=subprocess.DEVNULL, stderr=theirs)
    os.close(theirs)
    shown, end = b"", time.monotonic() + seconds
    while time.monotonic() < end:
        ready, _, _ = select.select([ours], [], [], 0.2)
        try:
            more = os.read(ours, 65536) if ready else b""
        except OSError:
            break
        shown += more
        if not more and process.poll() is not None:
            break
    out = process.stdout.read()
    os.close(ours)
    return process.wait(timeout=HANG_SECONDS), out, shown


def on_wide_terminal(t, columns, *words, rows=50):
    """What a terminal of that width shows of it, output and messages: lines without colours."""
    ours, theirs = pty.openpty()
    fcntl.ioctl(theirs, termios.TIOCSWINSZ, struct.pack("HHHH", rows, columns, 0, 0))
    process = t.start(*words, stdin=subprocess.DEVNULL, stdout=theirs, stderr=theirs)
    os.close(theirs)
    shown = b""
    while True:
        try:
            more = os.read(ours, 65536)
        except OSError:
            break
        if not more:
            break
        shown += more
    os.close(ours)
    process.wait(timeout=60)
    text = re.sub(r"\x1b\[[0-9;]*[A-Za-z]", "", shown.decode().replace("\r\n", "\n"))
    return [line.rsplit("\r", 1)[-1] for line in text.rstrip("\n").split("\n")]


def restore_signals():
    """Keeps children from inheriting a signal that nohup, or a shell's background job, ignores."""
    for number in (signal.SIGINT, signal.SIGHUP, signal.SIGTERM, signal.SIGXCPU):
        if signal.getsignal(number) == signal.SIG_IGN:
            signal.signal(number, lambda *_: None)  # a handler, unlike SIG_IGN, ends at exec


def main(tests):
    options = argparse.ArgumentParser()
    options.add_argument("--cairn", required=True)
    options.add_argument("--source", required=True)
    options.add_argument("--part", choices=["quick", "full", "long"], help="only the tests of this part")
    options.add_argument("names", nargs="*")
    options = options.parse_args()
    if unknown := [name for name in options.names if "check_" + name not in tests]:
        sys.exit(f"no such test: {' '.join(unknown)}")
    restore_signals()
    passed = failed = skipped = 0
    for name, test in list(tests.items()):
        if not name.startswith("check_") or (options.names and name[6:] not in options.names):
            continue
        if options.part not in (None, getattr(test, "part", "quick")):
            continue
        with tempfile.TemporaryDirectory() as folder:
            t = Test(os.path.abspath(options.cairn), options.source, Path(folder))
            try:
                test(t)
                passed += 1
            except Skipped as reason:
                t.skipped_parts.append(reason)
            except Exception as problem:  # any of them is a failed test
                failed += 1
                lines = ", ".join(f"{Path(f.filename).name}:{f.lineno}" for f in traceback.extract_tb(problem.__traceback__)[1:4])
                print(f"FAILED {name[6:]} ({lines}): {type(problem).__name__}: {problem}", flush=True)
            finally:
                t.end()
            for reason in t.skipped_parts:
                skipped += 1
                print(f"SKIP {name[6:]}: {reason}", flush=True)
    print(f"{passed} passed, {failed} failed, {skipped} skipped")
    if (skipped or (options.names and options.part)) and not passed and not failed:
        return 77
    return failed > 0 or passed == 0
