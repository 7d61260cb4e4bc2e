#!/usr/bin/env python3
"""`cairn conform` loses no line: decorated records, Perl's patterns, --only, --split, and the reports of many logs."""

import json
import random
import re
import subprocess
import sys
from collections import Counter
from pathlib import Path
from xml.etree import ElementTree

from conform import YES, conform, one, verdict
from conform_merge import merge, records
from harness import huge, large, main

DOOR = one(r'end: do :: true -> printf("opened\n"); printf("closed\n") :: break od')
ORDER = one(r'printf("0 opened\n"); if :: printf("0 paid\n") :: assert(x); printf("0 lost\n") fi')
LEVELS, BY_LEVEL = "mtype = { INFO, DEBUG };", ["--only", "^INFO", "--ignore", "^[A-Z]+"]
TRUCKS = ["--fields", "truck {id} {event}", "--bind", "[0-9]+", "--only", "^truck"]
FIRST, SECOND = '{"id":71,"event":"enters"}\n', '{"id":72,"event":"enters"}'


def sample(t, name):
    return Path(t.source, "tests/faults/inputs", name).read_text()


def verdicts(t, model, logs, *options):
    """The headlines' verdicts, with the lines that they name."""
    names = [t.file(f"{i}.log", log) for i, log in enumerate(logs)]
    out = t.run("conform", t.file("m.pml", model), *names, "-q", *options, status=None).stdout
    heads = [line.split(": ") for line in out.splitlines()[:-1]]
    return [head[0] + head[1].partition(".log")[2] for head in heads]


def check_nothing_hides_a_record(t):
    model = sample(t, "one-forklift-in-aisle.pml")
    assert verdict(t, model, sample(t, "forklift-warning-in-colour.log"), *TRUCKS) == ("mismatch", 2)
    prefixes = ["\ufeff", "\u200b", "\u00a0", "\x1e", "\x1b[2K\x1b[1G\x1b[?25l", "\x1b]0;title\x1b\\", "web-1  | ",
                "\x1b[36mtruck-1 |\x1b[0m ", "2027-01-02T10:00:00Z stdout F ", "host app[7]: ", "[{main}] ",
                "\x1b]0;unended"]
    lines = [prefix + SECOND for prefix in prefixes] + [SECOND.replace(":", "\x1b[0m:\x1b[32m")]
    lines += ["web: " + SECOND.replace('"id"', f'{start}34m"id"{start}0m') for start in ("#033[", "\x9b", "^[[")]
    lines += [f"\x1b]0;title{SECOND}{end}" for end in ("\x1b[0m", "\x1b]0;next\a")]
    assert verdicts(t, model, [f"{FIRST}{line}\n" for line in lines], *TRUCKS) == ["mismatch:2"] * len(lines)
    assert verdicts(t, model, lines, *TRUCKS) == ["conforms"] * len(lines)
    for line in f"web {SECOND} late", f"web {SECOND[:-4]}", 'web | {"lev', f"[{SECOND}]":
        t.error("conform", "m.pml", t.file("a.log", f"{FIRST}{line}\n"), *TRUCKS, says="a.log:2 is no JSON record")
    noise = 'settings {"port": 80} read\nusing {"db": {"id": 1}}\nset {a, b}\nDEBUG got {"id": 5} twice\n'
    assert verdict(t, model, FIRST + noise, *TRUCKS, "--ignore", "^DEBUG.*") == YES
    log = '{"t":1,"e":"opened"}\nweb{"t":2,"e":"opened"}\n'
    assert verdict(t, DOOR, log, "--fields", "{t} {e}", "--ignore", r"^\S*\d\S*") == ("mismatch", 2)
    assert verdict(t, DOOR, log, "--fields", "{e}", "--only", r"^\w+$") == ("mismatch", 2)
    assert verdict(t, DOOR, "opened\n\ufeffopened\n", "--only", "^[oc]") == ("mismatch", 2)


def check_the_remains_of_a_record_are_refused(t):
    words = ["conform", t.file("m.pml", sample(t, "one-forklift-in-aisle.pml")), "a.log", *TRUCKS]
    for lines in (['{"ts":1,', SECOND[1:]], ["{", '"id":72,', '"event":"enters"'], [SECOND.replace('"', r'\"')],
                  [SECOND.replace('"id"', r'\e[1m"id"\e[0m')]):
        t.file("a.log", FIRST + "".join(f"web: {line}\n" for line in lines))
        t.error(*words, says=f"a.log:{len(lines) + 1} is no JSON record")
        t.run(*words, "--ignore", "^web.*")


def check_a_message_may_quote_an_object(t):
    model = sample(t, "one-forklift-in-aisle.pml")
    noise = ['DEBUG cache {"id":7,"hit":true}\n', 'DEBUG got {"id":7} from peer\n', 'DEBUG | {"id":7}\n',
             'DEBUG {\n"id": 7\n}\nDEBUG {\n"event": 1\n}\n']
    assert verdicts(t, model, [line + FIRST + line for line in noise], *TRUCKS) == ["conforms"] * len(noise)
    assert verdict(t, model, f'web: {FIRST}web: {{"id":7}}\n', *TRUCKS) == ("mismatch", 2)
    t.file("a.log", f'web: {{"id":7}}\nweb: {FIRST}')
    t.error("conform", "m.pml", "a.log", *TRUCKS, says="a.log:1 has only some")
    log = '{"e":"opened","n":1}\nweb: {"e":"locked"}\n'
    model = one(r'printf("opened 1\nclosed\nlocked\n")')
    assert verdict(t, model, log, "--fields", "{e} {n}", "--only", "^[ocl]") == ("mismatch", 2)


def check_a_file_or_a_record_that_the_options_lose(t):
    words = ["conform", t.file("m.pml", DOOR), t.file("a.log", "opened\n"), "--merge", "--only", "^[oc]"]
    for line in "DEBUG socket closed", "srv: opened", "web-1  | opened", "2027-01-02T10:00:00Z opened", "OPENED":
        t.error(*words, t.file("b.log", f"{line}\n"), says="b.log: --only and --ignore leave none of its lines")
    t.error(*words[:4], t.file("b.log", "closed\n"), "--ignore", "^c.*", says="b.log: --only and --ignore leave none")
    assert t.run(*words, t.file("b.log", "\n")).stderr == ""
    words = ["conform", "m.pml", "a.log", "--fields", "{event} {error}", "--fields", "{event}"]
    for key in "Event", "evnet":
        t.file("a.log", records({"event": "opened"}, {key: "opened"}))
        t.error(*words, says="a.log:2 would be the event 'opened'")
        t.error(*words, "--fields", "{msg}", says="a.log:2 would be the event 'opened'")
    for other in {"errors": 0}, {"events": "opened"}, {"log": 'a "quoted" word'}:
        t.file("a.log", records({"event": "opened"}, other))
        assert "a.log:2: a record without" in t.run(*words).stderr
    t.file("a.log", records({"event": "opened"}) + 'WARN unknown column "event": ignored\n')
    assert "a.log:2 is dropped as text" in t.run(*words, "--only", "^[oc]").stderr


def check_a_wrapped_record_is_not_dropped(t):
    opened = records({"event": "opened"})
    words = ["conform", t.file("m.pml", DOOR), "a.log", "--fields", "{event}", "--ignore", "^DEBUG.*"]
    docker = {"log": opened, "stream": "stdout"}
    spaced = {"attributes": records({"event": "heartbeat"}), **docker, "log": 'INFO { "event": "opened" }'}
    cut = {**docker, "log": "[{main}] " + opened[:-2]}
    for wrapper in docker, spaced, cut, {"MESSAGE": f"\x1b[1m{opened}", "__CURSOR": "s=1"}:
        t.file("a.log", opened + records(wrapper))
        t.error(*words, says="a.log:2 wraps a record")
    t.file("b.log", records({"message": "opened"}, {"MESSAGE": records({"message": "opened"}), "__CURSOR": "s=1"}))
    t.error("conform", "m.pml", "b.log", "--fields", "{message}", says="b.log:2 wraps a record")
    others = records({**docker, "event": "closed"}, {"log": f"sent {opened}"})
    t.file("a.log", f"{opened}{others}DEBUG {records(docker)}")
    t.run(*words)
    t.file("a.log", opened + records({**docker, "log": records({"event": "heartbeat"})}))
    t.run(*words, "--only", "^[oc]")


def check_text_that_quotes_an_escaped_object(t):
    words = ["conform", t.file("m.pml", DOOR), "a.log", "--fields", "{event}", "--only", "^[oc]"]
    log = records({"event": "opened"}) + r'DEBUG body="{\"event\":\"%s\"}"' + "\n"
    t.file("a.log", log % "ping")
    assert "a.log:2 is dropped as text" in t.run(*words).stderr
    t.file("a.log", log % "opened")
    t.error(*words, says="a.log:2 is no JSON record")


def check_a_short_record_behind_a_prefix(t):
    model, options = one(r'printf("door opened 1\ndoor closed\n")'), ["--fields", "door {e} {n}", "--only", "^door"]
    first, short, last = '{"e":"opened","n":1}\n', '{"e":"jammed"}\n', '{"e":"closed"}\n'
    assert verdict(t, model, f"{first}web-1  | {short}{last}", *options) == ("mismatch", 2)
    t.error("conform", "m.pml", t.file("a.log", f"{first}web: {short}{last}"), *options, says="a.log:2 has only some")
    logs = [t.file("a.log", first + last), t.file("b.log", f"{first}DEBUG got {short}")]
    for order in logs, logs[::-1]:
        assert "b.log:2 is dropped as text" in t.run("conform", "m.pml", *order, *options).stderr


def check_doubtful_keys(t):
    words = ["conform", t.file("m.pml", DOOR), "a.log", "--ignore", ".*:", "--split"]
    t.file("a.log", "tx=1 left: opened\ntx=2 left: closed\n")
    assert "all lines the same key" in t.run(*words, r"tx\s*=").stderr
    t.file("a.log", "1 left: opened\n2 right: opened\n")
    t.error(*words, r"^\d+ (left|right)", says="only fixed words")
    assert t.run(*words, r"^\d+ (\w+)").stderr == ""


def check_a_count_that_may_be_text_is_refused(t):
    words = ["conform", t.file("m.pml", DOOR), t.file("a.log", "opened\n")]
    for count in "{,3}", "{1, 3}", "{1 ,3}", "{ 1 }", "{1,\t}", "{,}":
        for option, item in ("--only", r"\d"), ("--ignore", "x"), ("--bind", r"[^\]]"), ("--split", r"\Q[\E"):
            t.error(*words, option, f"o|{item}{count}", says="may be a count or text")
    for text in r"x\{,3}", "x[{,3}]y", r"\Q{1, 3}\E", "x{ }", "x{1,3}", "x{1, y}":
        t.run(*words, "--ignore", text)


def check_an_anchor_of_gnu_never_becomes_a_character(t):
    words = ["conform", t.file("m.pml", DOOR), t.file("a.log", "opened\n"), "--only", "opened", "--only"]
    for pattern in r"\<a", r"\<a\s", r"\d\>", r"\`\d", r".\'", r"\<a.*?\>":
        t.error(*words, pattern, says="is ambiguous")
    for pattern in r"[\<]\d", r"\\<\d":
        t.run(*words, pattern)


def check_a_record_that_is_cut_off(t):
    logs = [FIRST + SECOND[:-1] + rest for rest in ("", ',"at":[1,', ',"at":{"a":1,"b')] + [FIRST + SECOND[:-3]]
    assert verdicts(t, sample(t, "one-forklift-in-aisle.pml"), logs, *TRUCKS) == ["mismatch:2"] * 3 + ["conforms"]
    log = records({"e": "opened"}, {"e": "closed"}) + '{"e": "op'
    assert verdict(t, DOOR, log, "--fields", "{e}", "--complete") == ("inconclusive", None)


def check_patterns(t):
    lazy = [sample(t, "lazy-pattern-printer." + end) for end in ("pml", "log")]
    assert verdict(t, *lazy, "--ignore", r"\[.*?\]") == ("mismatch", 2)
    plain = [("ab|a", "abc", "c"), ("a|ab", "acb", "cb"), (r"[\\.]", r"a\b.c", "abc"), ("x*", "axb", "ab"),
             ("[[:digit:]+?]|b", "1abc", "ac"), ("^[^ ]+ ", "\u00e9a b", "b"), (r"(a)\1", "aab", "b")]
    perl = [(r"\d+", "d12", "d"), ("(?i)A", "ab", "b"), ("(?<=a).", "aaab", "a"), (r"^\w", "\u00e9ab", "ab"),
            (r"\[[^\]]*\]", "[a]b[c]", "b"), ("a.{1,3}?", "abcd", "cd"), (r"\s*", "a b", "ab"),
            (r"n=\K\d", "n=1", "n="), (r"\ba.+?\b", "ba ab-c", "ba -c"), ("(?:)a|ab", "abc", "bc"),
            (r"(?:)[\.]", r"\.", "\\")]
    for pattern, line, rest in plain + perl:
        assert conform(t, DOOR, line + "\n", "--ignore", pattern)["compared"] == rest, pattern
    assert verdict(t, one(r'printf("n=3 7\n")'), "n=99 7\n", "--bind", r"(?<=n=)\d+") == YES


def check_patterns_that_posix_reads_differently_have_perls_meaning(t):
    for pattern, line, rest in [(r"^[0-9:\-]+", r"1-2:3\a", r"\a"), ("a|ab", "abc", "bc"), ("ab?(bc)?", "abc", "c"),
                                (r"[\.]", r"\.", "\\"), ("^.{2}", "\u00e9ab", "b"), ("[[:alpha:]]+", "a\u00e91", "1"),
                                (r"^(a|ab)\1?", "abc", "bc"), (r"[\]\<{,2}]", "a]<{b", "ab")]:
        assert conform(t, DOOR, line + "\n", "--ignore", pattern)["compared"] == rest, pattern
    log = "tx12 opened\ntx13 closed\n"
    for pattern, keys in ("tx[0-9]|tx[0-9]+", 1), ("tx[0-9]+|tx[0-9]", 2), ("tx(|1)([0-9]*)", 2):
        assert conform(t, DOOR, log, "--ignore", r"^tx\d+", "--split", pattern)["keys"] == keys, pattern
    t.error("conform", t.file("m.pml", DOOR), t.file("a.log", log), "--ignore", r"[\]", says="no regular expression")


@large
def check_anchors_see_the_text_before_a_later_match(t):
    t.need("sed")
    lines = ["123 45-6", "aab ab ba", "x1 22y _3", "a-b--a a"]
    for pattern in r"\b[0-9]", r"\b[a-z]", r"\ba*", r"[ab]\b", "^.", ".$", r"\b\w", r"\B\w", r"[12]|\b[23]":
        for line in lines:
            rest = subprocess.run(["sed", "-E", f"s/{pattern}//g"], input=line, capture_output=True, text=True,
                                  check=True).stdout.strip()
            assert conform(t, DOOR, line + "\n", "--ignore", pattern)["compared"] == (rest or None), (pattern, line)
    assert verdict(t, one(r'printf("7 a\n")'), "x1 a\n", "--bind", r"\bx[0-9]") == YES
    assert verdict(t, one(r'printf("7.1 a\n")'), "x.1 a\n", "--bind", r"x|\B\.") == YES
    result = conform(t, one(r'printf("ab1 c\n")'), "ab1 2c\n", "--ignore", r"\b2", "--split", r"\b[0-9]*")
    assert (result["verdict"], result["keys"]) == ("conforms", 1), result
    t.error("conform", "m.pml", t.file("a.log", "ab1 c\n"), "--split", r"\b[0-9]*", says="has no key")


@large
def check_a_match_in_a_long_line_depends_on_all_of_it(t):
    """Later matches are first sought in the next 1,024 bytes. Python's expressions mean the same here."""
    model = one(r'printf("-\n")')
    for pattern in r"<|\d+;?", r"<|\d\b", r"<|\d$", r"<|\d(?!\d*;)", r"<|\d(?=.*;)", r"<|\d+;|\d", r"<|\xe9+\d":
        for n in 1022, 1023, 1024, 1025, 5000:
            line = "<" + ("\u00e9" * (n // 2) if "xe9" in pattern else "7" * n) + "7;a"
            assert conform(t, model, line + "\n", "--ignore", pattern)["compared"] == re.sub(pattern, "", line), pattern


def check_a_line_has_one_encoding(t):
    """After the invalid byte, the two bytes of a letter in UTF-8 are still two characters."""
    model = one(r'printf("z\n")')
    assert verdict(t, model, b"\xff\xc3\xa9z\n", "--ignore", r"\xff|\xc3\xa9") == YES
    assert verdict(t, model, "\u00e9\u00e9z\u00e9\n", "--ignore", r"\xe9") == YES


def check_an_undecided_match_loses_no_line(t):
    assert verdict(t, DOOR, b"opened\nop\xffened\n", "--only", r"^\w.*ed$") == ("mismatch", 2)
    assert verdict(t, DOOR, b"opened\n\xff\n", "--only", r"ed|\x{100}") == ("inconclusive", None)
    slow, line = r"(*LIMIT_MATCH=1000)^(\w+)+$", "a" * 30 + "!"
    for model, log in (DOOR, f"opened\n{line}\n"), (one(rf'printf("{line}\nopened\n")'), "opened\n"):
        result = conform(t, model, log, "--only", slow)
        assert result["verdict"] == "inconclusive" and "match limit" in result["message"], result
    t.run("cover", "m.pml", "-o", "runs", "--lines", "--only", slow, status=3)


def check_only_by_text_that_the_model_lacks(t):
    logs = [sample(t, "level-selects-lines.log"), "INFO opened\nDEBUG x\nINFO opened\n", "INFO closed\n"]
    levels = one(r'printf("trace\nINFO opened\nDEBUG y\nINFO closed\n")')
    values = "mtype = { INFO };" + one(r'printf("trace\n%e opened\n%e closed\n", INFO, INFO)')
    for model, only in (DOOR, "INFO"), (DOOR, "^(?!DEBUG)"), (levels, "INFO"), (values, "INFO"):
        found = verdicts(t, model, logs, "--only", only, "--ignore", "^[A-Z]+")
        assert found == ["conforms", "mismatch:3", "mismatch:1"], (model, only, found)
    assert verdict(t, DOOR, logs[0], "--only", "INFO|opened", "--ignore", "^INFO") == YES
    t.error("conform", t.file("m.pml", DOOR), t.file("a.log", "INFO opened\nWARN closed\nINFO opened\n"),
            "--only", "INFO", "--ignore", "^[A-Z]+", says="a.log:2: --only drops this line")
    assert verdict(t, ORDER, "#7 opened\nnoise\n#7 paid\n", "--bind", "#[0-9]+", "--only", "#") == YES


def check_only_by_a_level_that_the_model_prints(t):
    """The model never prints `closed` at this level."""
    logs = ["INFO opened\n", "INFO opened\nINFO closed\n"]
    for body in (r'printf("INFO "); printf("opened\n"); printf("DEBUG closed\n")',
                 r'printf("DEBUG\nINFO opened\nDEBUG closed\n")',
                 r'printf("%e opened\n", INFO); printf("%e closed\n", DEBUG)',
                 r'printf("IN"); printf("FO opened\n"); printf("closed\n")',
                 r'printf("%e opened\n%e x\n%e opened\n", DEBUG, DEBUG, INFO)'):
        found = verdicts(t, LEVELS + one(body), logs, *BY_LEVEL)
        assert found == ["conforms", "mismatch:2"], (body, found)
    pieces = 'printf("["); printm(DEBUG); printf("] opened\\n["); printm(INFO); printf("] closed")'
    options = ["--only", r"^\[INFO]", "--ignore", r"^\[\w+]"]
    found = verdicts(t, LEVELS + one(pieces), ["[INFO] opened\n", "[INFO] closed\n"], *options)
    assert found == ["mismatch:1", "conforms"], found
    codes = one(r'printf("%d opened\n%d closed\n", 300, 500)')
    found = verdicts(t, codes, ["500 opened\n", "500 closed\n"], "--only", "^500", "--ignore", "^[0-9]+")
    assert found == ["mismatch:1", "conforms"], found


@large
def check_a_level_from_a_value_counts_like_one_in_a_format(t):
    logs = ["INFO opened\n", "INFO closed\n", "INFO opened\nINFO closed\n"]
    cases = {r"opened\n{INFO} closed\n": ["mismatch:1", "conforms", "mismatch:1"],
             r"{DEBUG} opened\n{INFO} closed\n": ["mismatch:1", "conforms", "mismatch:1"],
             r"{INFO}\n{DEBUG} opened\n": ["mismatch:1"] * 3,
             r"{DEBUG} opened\nerror\n{INFO} closed\n": ["mismatch:1"] * 3,
             r"opened\ntrace\n{INFO} opened\n{INFO} closed\n": ["conforms", "mismatch:1", "conforms"],
             r"{DEBUG} opened\n{DEBUG} closed\n": ["conforms", "mismatch:1", "conforms"]}
    for text, expected in cases.items():
        names = "".join(f", {name}" for name in re.findall(r"{(\w+)}", text))
        literal, by_value = text.format(INFO="INFO", DEBUG="DEBUG"), text.format(INFO="%e", DEBUG="%e")
        in_pieces = literal.replace("INFO", 'IN"); printf("FO')
        for body in f'printf("{literal}")', f'printf("{by_value}"{names})', f'printf("{in_pieces}")':
            found = verdicts(t, LEVELS + one(body), logs, *BY_LEVEL, "--only", "error")
            assert found == expected, (body, found)


def check_a_level_in_a_step_or_a_line_that_never_ends(t):
    cases = {r'atomic { printf("INFO opened\n"); a[x + 2] = 1 }': "violated:1",
             r'atomic { do :: printf("INFO opened\n") od }': "inconclusive:1",
             'printf("INFO opened"); do :: x++ od': "mismatch:1"}
    for rest, expected in cases.items():
        model = "byte a[2];" + one(r'printf("DEBUG closed\n");' + rest)
        found = verdicts(t, model, ["INFO closed\n", "INFO opened\n"], *BY_LEVEL)
        assert found == ["mismatch:1", expected], (rest, found)


def check_a_level_that_no_run_prints(t):
    for body in (r'printf("mode "); printf("INFO\n"); printf("opened\n")',
                 r'printf("mode INFO\nopened\n"); if :: x == 1 -> printf("INFO never\n") :: else fi'):
        assert verdict(t, one(body), "INFO mode INFO\nINFO opened\n", *BY_LEVEL) == YES, body
    long_line = one(r'int i; printf("data "); for (i : 1 .. 2500) { printf("ab") }; printf("\n")')
    assert verdict(t, long_line, f"INFO data {'ab' * 2500}\n", *BY_LEVEL) == YES
    endless = one(r'int i; printf("got %c\n  ", 97); do :: i++ :: i == -5 -> printf("never\n") od')
    assert verdict(t, endless, "INFO got a\n", *BY_LEVEL, "--max-states", "1000") == YES


def check_the_search_for_a_level(t):
    """A format could print the level, but no run does. --ignore also removes other text."""
    options = [*BY_LEVEL, "--ignore", "after [0-9]+"]
    model = "mtype = { INFO, opened };" + one(
        r'int i; printf("%e after %d\n", opened, x); do :: i < 5000 -> i++ :: break od; printf("closed\n")')
    log = "INFO opened after 9\n"
    assert verdicts(t, model, [log, "INFO closed\n"], *options) == ["conforms", "mismatch:1"]
    assert t.run("conform", "m.pml", "0.log", *options).stderr.count("such as 'opened after 0'") == 1
    first, second = json.loads(t.run("conform", "m.pml", "0.log", "0.log", *options, "--json", "-").stdout)["logs"]
    assert first["visited"] > 5000 > second["visited"], (first, second)
    result = conform(t, model, log, *options, "--max-states", "1000")
    assert result["verdict"] == "inconclusive" and "selects by ignored text" in result["message"], result


def after_a_line(prints):
    """If these print a level, the line `a` does not count, since it has none."""
    return LEVELS + one(r'printf("a\n");' + prints)


def check_a_level_from_any_values(t):
    cases = [(r'printf("%d b\n", 500)', "500", "^500", "^[0-9]+"),
             (r'printf("%d.%d b\n", 1, 2)', "1.2", r"^1\.2", "^[0-9.]+"),
             (r'printf("%c%c b\n", 79, 75)', "OK", "^OK", "^[A-Z]+"),
             (r'printf("%d b\n", -2147483647)', "-2147483647", "^-2147483647", r"^-\d+"),
             (r'printf("%x b\n", 65261)', "feed", "^feed", "^f[a-f]+"),
             (r'printf("%e:%e b\n", DEBUG, INFO)', "DEBUG:INFO", "^DEBUG:INFO", "^[A-Z:]+"),
             (r'printf("%e b\n", 900)', "900", "^900", "^[0-9]+"),
             (r'printf("%d%% b\n", 500)', "500%", "^500%", "^[0-9%]+"),
             (r'printf("b%cINFO %d\n", 10, 1)', "INFO", "^INFO", "^[A-Z]+"),
             (r'printf("IN%c\n", 0); printf("FO b\n")', "INFO", "^INFO", "^[A-Z]+"),
             (r'printf("IN%\n"); printf("FO b\n")', "INFO", "^INFO", "^[A-Z]+"),
             ('printf("\u00c4 %d\\n", 1)', "\u00c4", "^\u00c4\u00d6?\\b", "^\u00c4"),
             (r'printf("IN%c[%dmFO b\n", 27, 1)', "INFO", "^INFO", "^[A-Z]+"),
             (r'printf("^[[1m \tIN#033[0mFO %d\n", 1)', "INFO", "^INFO", "^[A-Z]+")]
    for prints, level, only, ignore in cases:
        found = verdict(t, after_a_line(prints), f"{level} a\n", "--only", only, "--ignore", ignore)
        assert found == ("mismatch", 1), (prints, found)


@large
def check_a_pattern_may_need_less_than_it_spells(t):
    patterns = ["WARN|INFO", "^(WARN|INFO)", "^IN(?:X|FO)", "^IN(X|)FO", "INX?FO", "INX*FO", "INX{0,2}FO", "IN{1}FO",
                "IN(XY)?FO", "I.FO", "I[NX]FO", r"I\wFO", r"\bINFO\b", "^^INFO", "^(^INFO)", "(?i)info",
                r"\x49NFO", r"\111NFO", r"\QIN\EFO", r"I[\]XN]FO", "I[]XN]FO", "INFO(*ACCEPT)X", "IN(?#X)FO",
                "(?x)IN FO #X", r"X\)|INFO", "INFO(?!X)", r"INX\E?FO", r"I[\\N]FO", r"I[N\]]FO",
                r"I[[:upper:]\]]FO", "I[[N]FO", "[[:<:]]INFO", "I[^[:^alpha:]]FO"]
    for only in patterns:
        found = verdict(t, after_a_line(r'printf("INFO %d\n", 1)'), "INFO a\n", "--only", only, "--ignore", "^[A-Z]+")
        assert found == ("mismatch", 1), (only, found)
    options = ["--only", r"IN{1\,2}FO|^INFO.a", "--ignore", "^[A-Z]+"]  # no count
    by_value, literal = (after_a_line(prints) for prints in (r'printf("INFO %d\n", 1)', r'printf("INFO 1\n")'))
    assert verdict(t, by_value, "INFO a\n", *options) == verdict(t, literal, "INFO a\n", *options)


def check_formats_that_rule_out_a_level_need_no_search(t):
    prints = r'printf("waiting "); printf("for %e %d\n", DEBUG, 30);'
    model = "mtype = { DEBUG, IN, FO };" + one("int i;" + prints + r'do :: i++ :: i == -5 -> printf("never\n") od')
    cases = [("INFO", "INFO", "^[A-Z]+ "), ("info", "info", r"^info "), ("30", "^(30|40)", r"^\d+"),
             ("[WARN]", r"\[(?:INFO|WARN)]", r"\[\w+]"), ("INFO", "^[A-Z]{4} ", "^INFO"),
             ("\u4fe1\u606f", "^\u4fe1\u606f", r"^\S+ (?=w)")]
    for level, only, ignore in cases:
        options = ["--only", only, "--ignore", ignore, "--max-states", "1000"]
        assert verdict(t, model, f"{level} waiting for DEBUG 30\n", *options) == YES, only


def random_pattern(rng, depth=0):
    items = ["I", "N", "F", "O", "IN", "FO", "5", "50", "-", "f", " ", "%", ".", "[NF]", r"\d", r"\b", "$"]
    alternatives = []
    for _ in range(rng.choice([1, 1, 2])):
        sequence = rng.choice(["", "", "^"])
        for _ in range(rng.randint(1, 3)):
            item = f"({random_pattern(rng, depth + 1)})" if depth < 2 and rng.random() < 0.15 else rng.choice(items)
            sequence += item + ("" if item in (r"\b", "$") else rng.choice([""] * 8 + ["?", "*", "+", "{0,2}"]))
        alternatives.append(sequence)
    return "|".join(alternatives)


def random_print(rng):
    values = {"%d": [5, 500, -50], "%x": [255, 80], "%o": [40], "%e": ["INFO", "DEBUG", 505],
              "%c": [0, 10, 15, 27, 32, 70, 78]}
    parts = rng.choices(["I", "N", "IN", "FO", "0", " ", "%%", "[0m", "^[[1m", r"\n", *values], k=rng.randint(1, 4))
    arguments = "".join(f", {rng.choice(values[part])}" for part in parts if part in values)
    return 'printf("' + "".join(parts) + rng.choice([r"\n", r"\n", ""]) + f'"{arguments});'


def compare_with_the_search_for_a_level(t, n_models):
    """A print of the level `@` that no run reaches enforces the search. It shows in the visited states."""
    rng, outcomes = random.Random(n_models), Counter()
    for _ in range(n_models):
        prints = "".join(random_print(rng) for _ in range(rng.randint(1, 3)))
        models = [after_a_line(rf'{prints} if :: x == 1 -> printf("{text}\n") :: else fi') for text in ("b", "@")]
        for _ in range(5):
            pattern = random_pattern(rng)
            options = ["--only", "^@", "--only", pattern, "--ignore", "^@", "--ignore", pattern]
            plain, searched = (conform(t, model, "@a\n", *options) for model in models)
            assert plain["verdict"] == searched["verdict"], (prints, pattern, plain, searched)
            outcomes[plain["verdict"], plain["visited"] < searched["visited"]] += 1
    assert min(outcomes["conforms", True], outcomes["mismatch", False]) >= n_models // 2, outcomes


@large
def check_random_formats_hide_no_level(t):
    compare_with_the_search_for_a_level(t, 20)


@huge
def check_many_random_formats_hide_no_level(t):
    compare_with_the_search_for_a_level(t, 600)


def check_the_beginning_of_a_word_is_no_level(t):
    options = ["--only", r"^INFO\b", "--ignore", r"^(INFO|DEBUG)\b"]
    assert verdict(t, one(r'printf("INFO"); printf("_REQ sent\n")'), "INFO INFO_REQ sent\n", *options) == YES
    assert verdict(t, one(r'printf("DEBUG sent\n"); printf("INFO")'), "INFO sent\n", *options) == ("mismatch", 1)


def check_a_log_that_shows_the_level_needs_no_search_for_it(t):
    endless = r'printf("error\n"); do :: i++ :: j++ :: i + j == -5 -> printf("error\n") od'
    ticks = r'do :: x < 200 -> x++; printf("DEBUG tick\n") :: else -> break od; printf("INFO opened\n")'
    model = one(f"int i, j; if :: {endless} :: {ticks} fi")
    limited = ["--only", "error", "--max-states", "2000"]
    assert verdict(t, model, "INFO opened\n", *BY_LEVEL, *limited) == YES
    ticks = r'do :: x < 200 -> x++; printf("%d tick\n", 200) :: else -> break od; printf("%d opened\n", 500)'
    model = one(rf'int i, j; if :: printf("%d opened\n", 200) :: printf("%d tick\n", 200); {endless} :: {ticks} fi')
    assert verdict(t, model, "500 opened\n", "--only", "^500", "--ignore", "^[0-9]+", *limited) == YES


def check_a_level_beside_another_argument(t):
    """The line with the other level matches the log's first, so the wanted lines are not reached."""
    cases = [("%e %e", "DEBUG, %s", "INFO, %s", "INFO", "INFO", "^(INFO|DEBUG) "),
             ("%d %e", "1, %s", "-1, %s", "-1", "^-1", "^-?[0-9]+ ")]
    for text, other, wanted, level, only, ignore in cases:
        arguments = [other % "opened", other % "tick", wanted % "opened", wanted % "closed"]
        model = "mtype = { INFO, DEBUG, opened, closed, tick };" + one(
            "; ".join(rf'printf("{text}\n", {values})' for values in arguments))
        logs = [f"{level} opened\n{level} {event}\n" for event in ("closed", "tick")]
        for order in 1, -1:
            found = verdicts(t, model, logs[::order], "--only", only, "--ignore", ignore)
            assert found[::order] == ["conforms", "mismatch:2"], (text, order, found)


def check_bound_text_does_not_hide_a_level(t):
    options = [*BY_LEVEL, "--only", "^tx [a-f]+", "--bind", r"\b[a-f]{2}\b"]
    log = "INFO opened\nINFO closed\ntx ab\n"
    assert verdict(t, one(r'printf("opened\nclosed\ntx 1\n")'), log, *options) == YES
    model = t.file("m.pml", one(r'printf("DEBUG opened\nINFO closed\ntx 1\n")'))
    done = t.run("conform", model, t.file("a.log", log), *options, status=1)
    assert "mismatch: a.log:1" in done.stdout and "lack the text that --bind replaces" in done.stderr, done


def check_any_key_brings_the_note_on_shortened_lines(t):
    model = t.file("m.pml", one(r'if :: printf("a\n") :: printf("b after 1\n") :: printf("c after 1\n") fi'))
    log = t.file("a.log", "k1 a\nk2 b after 7\nk3 c after 8\n")
    done = t.run("conform", model, log, "--split", "^k[0-9]", "--ignore", "^k[0-9]", "--ignore", "after [0-9]+")
    assert done.stderr.count("also shortens") == 1, done.stderr


def junit(t):
    return [(case.get("name"), case[0].tag) for case in ElementTree.parse(t.folder / "r.xml").iter("testcase")]


def check_summary_and_junit(t):
    words = ["conform", t.file("m.pml", DOOR), t.file("a.log", "opened\n"), t.file("b.log", "<&\n"), "--junit", "r.xml"]
    assert t.run(*words, status=1).stdout.endswith("\n2 logs: 1 passed, 1 failed; see b.log\n")
    assert t.run(*words, "c.log", "-q", status=2).stdout.endswith("1 failed, 1 rejected; see b.log, c.log\n")
    assert junit(t) == [("a.log", "system-out"), ("b.log", "failure"), ("c.log", "error")]
    t.error(*words[:-1], "a.log", "--force", says="names the log itself")
    t.file("m.pml", "wrong")
    t.run(*words, status=2)
    assert junit(t) == [("model", "error")]


def failed(result):
    return [(key["key"], key["verdict"], key["line"]) for key in result["failed_keys"]]


def check_split(t):
    log, bind = "11 opened\n12 opened\n12 paid\n13 opened\n11 paid\n", ["--bind", "[0-9]+"]
    for key in "^[0-9]{2}", r"(\d+) \w+", r"\p{Nd}+":
        result = conform(t, ORDER, log, *bind, "--split", key)
        assert (result["verdict"], result["keys"], result["explained"]) == ("conforms", 3, 5), result
    options = [*bind, "--split", "[0-9]+"]
    assert failed(conform(t, ORDER, log, *options, "--complete")) == [("13", "mismatch", 4)]
    result = conform(t, ORDER, log + "13 lost\n14 paid\n15 paid\n", *options, "--junit", "r.xml")
    assert failed(result) == [("13", "violated", 6), ("14", "mismatch", 7), ("15", "mismatch", 8)], result
    assert (result["key"], result["line"]) == ("14", 7) and junit(t)[-1] == ("a.log: key 15", "failure")
    out = t.run("conform", "m.pml", "a.log", *options, status=1).stdout
    assert out.startswith("mismatch: a.log:7: key 14: ") and out.endswith("5 keys: 2 passed, 3 failed\n"), out
    t.error("conform", "m.pml", t.file("a.log", log + "panic\n"), *options, says="a.log:6 has no key")
    assert failed(merge(t, ORDER, ["1 paid\n2 paid\n", "1 opened\n"], *options)) == [("2", "mismatch", None)]
    endless = one(r'printf("0 opened\n"); do :: printf("........") od')
    assert failed(conform(t, endless, "1 opened\n2 opened\n2 paid\n", *options, "--only", ".")) == \
        [("2", "inconclusive", 3)]


def check_split_by_fields(t):
    log = records(*({"tx": {"id": key}, "e": e} for key, e in [(1, "opened"), ("b", "opened"), ("1", "opened")]))
    options = ["--fields", "{e}", "--split", "{tx.id}"]
    assert failed(conform(t, DOOR, log, *options)) == [("1", "mismatch", 3)]
    t.error("conform", "m.pml", t.file("a.log", log + '{"e": "closed"}\n'), *options, says="a.log:4 has no key")
    assert verdict(t, DOOR, 'a | {"e": "opened"}\nb | {"e": "opened"}\n', *options[:3], r"^(\w+) \|") == YES


def check_split_merges_no_keys(t):
    words = ["conform", t.file("m.pml", DOOR), t.file("a.log", "tx=1 opened\nid=1 closed\n"), "--ignore", ".*=1"]
    for key, says in [("tx", "same key"), ("tx.id", "same key"), (r"^(tx)\b", "same key"),
                      ("(tx)=[0-9]+", "same key"), ("=([0-9])+", "repeats a group")]:
        t.error(*words, "--split", key, says=says)
    for key in r"tx=(\d+)|id=(\d+)", r"(?:tx|id)=(\d+)", "=(1|2)", "=(([0-9])+)":
        t.run(*words, "--split", key)
    for key, first, second, name in [(r"(\d*),(\d*)", "1,", ",1", '"" 1'), ("([0-9])?,([0-9])?", "1,", ",1", '"" 1'),
                                     ("(.*),(.*):", "a b,c", "a,b c", 'a "b c"')]:
        result = conform(t, DOOR, f"{first}: opened\n{second}: closed\n", "--split", key, "--ignore", ".*:")
        assert failed(result) == [(name, "mismatch", 2)], result
    log = records({"a": "1-", "b": "2", "e": "opened"}, {"a": "1", "b": "-2", "e": "closed"})
    for key in "{a}{b}", "{a}-{b}":
        assert verdict(t, DOOR, log, "--fields", "{e}", "--split", key) == ("mismatch", 2)


def check_split_agrees_with_separate_logs(t):
    rng = random.Random(1)
    lines = [f"{rng.randrange(30)} {rng.choice(['opened', 'opened', 'paid', 'lost'])}\n" for _ in range(60)]
    keys = list(dict.fromkeys(line.split()[0] for line in lines))
    logs = ["".join(line if line.split()[0] == key else "\n" for line in lines) for key in keys]
    alone = zip(keys, verdicts(t, ORDER, logs, "--bind", "[0-9]+"))
    together = failed(conform(t, ORDER, "".join(lines), "--bind", "[0-9]+", "--split", "[0-9]+"))
    assert [(key, f"{word}:{line}") for key, word, line in together] == \
        [pair for pair in alone if pair[1] != "conforms"]


@large
def check_equal_keys_share_a_search(t):
    """The longer log does not fit in the spool's cache."""
    visited = []
    for n in 10, 10000:
        log = "".join(f"{key} {event}\n" for event in ("opened", "paid") for key in range(n)) + "7 paid\n"
        result = conform(t, ORDER, log, "--bind", "[0-9]+", "--split", "[0-9]+")
        assert failed(result) == [("7", "mismatch", 2 * n + 1)], result
        visited.append(result["visited"])
    assert visited[0] == visited[1], visited


if __name__ == "__main__":
    sys.exit(main(globals()))
