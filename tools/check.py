#!/usr/bin/env python3
"""check.py - runs the tests of a build folder and sums them up.

    check.py BUILD_FOLDER [options of `meson test` …]
    check.py --selftest

Meson first builds what the tests need, unless --no-rebuild is given; a build that fails counts as one failure. A
test that reports how many cases it ran (cmocka's lines, or lines "N passed, N failed[, N
skipped]", of which the last counts) counts as that many, any other as one. One that
reports a failure, or that no case passed, has failed even with exit status 0; a test skips
itself with status 77. The tests' lines that begin with SKIP are printed, then
which tests took longest, and each test that failed with its lines
that name a failed case, or else the end of its output. The last line printed is

    N passed, N failed[, N skipped]

and the exit status is 1 if anything failed or nothing passed. With CAIRN_SKIPS=listed, as in
CI, a skip fails unless tests/skips.txt permits it.
"""

import contextlib
import io
import json
import os
import re
import subprocess
import sys
from collections import Counter
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from bench import public  # noqa: E402

SUMMARY = re.compile(r"^(\d+) passed, (\d+) failed(?:, (\d+) skipped)?(?:[,;].*)?\s*$", re.MULTILINE)
SKIP = re.compile(r"^(?:SKIP|SKIPPED|skipped):? (.*)$", re.MULTILINE)
SKIPPED_CASE = re.compile(r"^\[\s+SKIPPED\s+\] (\w+)$", re.MULTILINE)
ROOT = Path(__file__).resolve().parent.parent
SHOWN = 15  # tests that are named for taking longest
QUOTED = 8  # last lines of a test that failed without naming a case
NAMED = 30  # failed cases of a test
FAILED_CASE = re.compile(r"FAIL|\[\s+FAILED\s+\] \w+$")
CMOCKA = re.compile(r"^\[\s+(PASSED|FAILED|SKIPPED)\s+\]\s+(?:\w+:\s+)?(\d+) test\(s\)", re.MULTILINE)


def output_of(test: dict) -> str:
    return "\n".join(filter(None, (test.get("stdout"), test.get("stderr"))))


def cases(test):
    """Counter of passed, failed and skipped cases of one entry of Meson's log."""
    if test["result"] == "SKIP":
        return Counter(skipped=1)
    output = output_of(test)
    count = Counter()
    for kind, n in CMOCKA.findall(output):
        count[kind.lower()] += int(n)
    own = SUMMARY.findall(output)
    if own:
        passed, _, skipped = own[-1]
        failed = max(int(failed) for _, failed, _ in own)
        count = Counter(passed=int(passed), failed=failed, skipped=int(skipped or 0))
    if test["result"] == "EXPECTEDFAIL":
        return Counter(passed=1)
    if test["result"] != "OK":
        count["failed"] = max(count["failed"], 1)
    if not count:
        return Counter(passed=1)
    if not count["passed"]:
        count["failed"] = max(count["failed"], 1)
    return count


def has_failed(test: dict) -> bool:
    return cases(test)["failed"] > 0


def has_only_skipped(output: str) -> bool:
    """For a target of the Makefile, which cannot end with status 77."""
    return any(last[:2] == ("0", "0") and last[2] not in ("", "0") for last in SUMMARY.findall(output)[-1:])


def listed_skips() -> list[str]:
    return [line for line in (ROOT / "tests/skips.txt").read_text().splitlines() if not line.startswith("#")]


def public_models() -> Path:
    return public.SHARED / "models"


def skips(test: dict) -> list[str]:
    """What an entry of Meson's log says that it has skipped, and why."""
    said = SKIP.findall(output_of(test)) + sorted(set(SKIPPED_CASE.findall(output_of(test))))
    said += ["see the log"] * (cases(test)["skipped"] > len(said))
    return [f"{test['name'].rpartition(' / ')[2]}: {line}" for line in said]


def unlisted(test: dict, listed: list[str], has_shared: bool) -> list[str]:
    """The skips of a test that neither a pattern of the list nor the absence of the public models excuses."""
    if not has_shared and "shared" in re.split("[:+]", test["name"].partition(" / ")[0]):
        return []
    return [line for line in skips(test) if not any(re.fullmatch(pattern, line) for pattern in listed)]


def failure(test: dict) -> str:
    """The name of a test that failed and the lines that say why, indented so that none reads as a summary."""
    lines = output_of(test).splitlines()
    named = list(dict.fromkeys(filter(FAILED_CASE.match, lines)))
    if len(named) > NAMED:
        named[NAMED:] = [f"FAILED: {len(named) - NAMED} more"]
    return "\n    | ".join([f"{test['name']} ({test['result']})", *(named or lines[-QUOTED:])])


def where_time_went(tests):
    slowest = sorted(tests, key=lambda test: -test["duration"])[:SHOWN]
    return "longest: " + ", ".join("%s %.0f s" % (test["name"].rpartition(" / ")[2], test["duration"]) for test in slowest)


def finish(count, failures):
    for name in failures:
        print(f"failed: {name}")
    skipped = f", {count['skipped']} skipped" if count["skipped"] else ""
    print(f"{count['passed']} passed, {count['failed']} failed{skipped}")
    return 0 if count["passed"] and not count["failed"] else 1


def selftest():
    def of(result, stdout="", stderr=""):
        return dict(cases({"result": result, "stdout": stdout, "stderr": stderr}))

    assert of("OK") == {"passed": 1}
    assert of("OK", "all fine\n3 passed, 0 failed\n")["passed"] == 3
    assert of("OK", "3 passed, 1 failed\n")["failed"] == 1, "whatever the exit status"
    assert of("OK", "2 passed, 1 failed\n5 passed, 0 failed\n")["failed"] == 1
    assert of("OK", "", "[  PASSED  ] 4 test(s).\n[  FAILED  ] tests: 2 test(s), listed below:\n")["failed"] == 2
    assert of("FAIL", "3 passed, 0 failed\n") == {"passed": 3, "failed": 1, "skipped": 0}
    assert of("FAIL") == of("TIMEOUT") == of("ERROR") == {"failed": 1}
    assert of("SKIP", "3 passed, 0 failed\n") == {"skipped": 1}
    assert of("OK", "0 passed, 0 failed, 2 skipped\n") == {"passed": 0, "failed": 1, "skipped": 2}
    for nothing in ("0 passed, 0 failed", "0 passed, 0 failed, 0 skipped, 300 left out", "[  PASSED  ] 0 test(s)."):
        assert of("OK", nothing)["failed"] == 1, nothing
    assert of("OK", "4 passed, 2 failed, 7 not answered\n") == {"passed": 4, "failed": 2, "skipped": 0}
    assert of("EXPECTEDFAIL", "0 passed, 1 failed\n") == {"passed": 1}
    assert skips({"name": "a", "result": "OK", "stdout": "SKIP b: no c\n1 passed, 0 failed, 1 skipped\n"}) == ["a: b: no c"]
    assert skips({"name": "a", "result": "SKIP"}) == ["a: see the log"] and skips({"name": "a", "result": "OK"}) == []
    assert failure({"name": "a", "result": "FAIL", "stdout": "b\nFAIL c\nd\n"}) == "a (FAIL)\n    | FAIL c"
    assert failure({"name": "a", "result": "TIMEOUT", "stderr": "b\n" * 99}) == "a (TIMEOUT)" + "\n    | b" * QUOTED
    assert failure({"name": "a", "result": "FAIL", "stderr": "[  FAILED  ] b\n[  FAILED  ] 1 test(s)\n[  FAILED  ] b\n"}) \
        == "a (FAIL)\n    | [  FAILED  ] b"
    many = "".join(f"FAIL {i}\n" for i in range(NAMED + 2))
    assert failure({"name": "a", "result": "FAIL", "stdout": many}).endswith(f"FAIL {NAMED - 1}\n    | FAILED: 2 more")
    took = [{"name": "a", "duration": 1.2}, {"name": "b", "duration": 7}]
    assert where_time_went(took) == "longest: b 7 s, a 1 s"
    for said, line in ("[  SKIPPED ] b", "a: b"), ("SKIP b", "a: b"), ("1 passed, 0 failed, 1 skipped", "a: see the log"):
        own, public = ({"name": f"p:{suites} / a", "result": "OK", "stderr": said} for suites in ("full", "full+shared"))
        assert unlisted(own, ["a: c"], False) == unlisted(public, [], True) == [line]
        assert unlisted(own, [line], True) == unlisted(public, [], False) == []
    with contextlib.redirect_stdout(io.StringIO()):
        assert finish(Counter(passed=1, failed=1), []) == finish(Counter(skipped=1), []) == 1
        assert finish(Counter(passed=1), []) == 0
    print("check.py: selftest passed")


def main():
    if sys.argv[1:] == ["--selftest"]:
        return selftest()
    build = Path(sys.argv[1])
    listed = listed_skips()
    has_shared = not public.lack("models")
    log = build / "meson-logs" / "testlog.json"
    log.unlink(missing_ok=True)
    run = subprocess.run(["meson", "test", "-C", str(build), "--print-errorlogs"] + sys.argv[2:])
    count, failures = Counter(), []
    tests = [json.loads(line) for line in log.read_text().splitlines()] if log.exists() else []
    for test in tests:
        one = cases(test)
        count += one
        if one["failed"]:
            failures.append(failure(test))
        for line in skips(test):
            print(f"skipped: {line}")
        for line in unlisted(test, listed, has_shared) if os.environ.get("CAIRN_SKIPS") == "listed" else []:
            count["failed"] += 1
            failures.append(f"a skip that tests/skips.txt does not list: {line}")
    print(where_time_went(tests))
    if run.returncode != 0 and not count["failed"]:
        count["failed"] += 1
        failures.append("meson test" if tests else "the build")
    return finish(count, failures)


if __name__ == "__main__":
    sys.exit(main())
