#!/usr/bin/env python3
"""The command line, end to end: what the less common flags of spin and pan do.

    spin_flags.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]

../promela/scripts.py compares many of them with Spin itself.
"""

import os
import re
import subprocess
import sys

from harness import huge, large, main
from symbolic import dials

TOO_DEEP = "error: max search depth too small"
CUT = "Warning: Search not completed"
COUNT_TO = "int x; init { do :: d_step { x < %d -> x++ } :: else -> break od; assert(false) }\n"
CASES = 'byte x; init { if :: x = 1 :: x = 2 :: x = 3 :: x = 4 fi; printf("case %d\\n", x); assert(x == 0) }\n'
COUNTER = "int x; active proctype P() { do :: x++ od }\n"
GRID = "byte c[3]; active [3] proctype P() { do :: atomic { c[_pid] = (c[_pid] + 1) %% 40; assert(%s) } od }\n"


def verify(t, text, *flags):
    return t.run("spin", "-run", *flags, t.file("m.pml", text)).stdout


def shell(t, command):
    return subprocess.run(command, shell=True, cwd=t.folder, env=t.environment, capture_output=True, text=True,
                          timeout=120, check=False)


def errors(said):
    return re.findall(r"(?m)^pan:\d+: (.*) \(at depth", said)


def check_refused_flags_are_named(t):
    t.file("m.pml", CASES)
    for words in ["-J", "-o6", "-pp", "-S1", "-run -bcs", "-run -L2", "-run -DNOSTUTTER"]:
        said = t.error("spin", *words.split(), "m.pml", status=1, says=f"'{words.split()[-1]}': ").stderr
        assert "lists those" not in said, said
    t.error("spin", "-run", "-P1", "m.pml", status=1, says="-P only in a replay")
    assert "warning: -DPEG has no effect on the search" in verify(t, CASES, "-DPEG")


def check_flags_of_spin_do_not_turn_a_search_into_a_replay(t):
    assert "errors: 1" in t.run("spin", "-c100", "-plgrc", "-run", t.file("m.pml", CASES)).stdout


def check_flags_as_loosely_as_pan_reads_them(t):
    for flags, n in [("-u2", 1), ("-m100k", 1), ("-m", 1), ("-c", 4), ("-UFOO", 1), ("-DSAFETY -USAFETY -a", 1)]:
        assert f"errors: {n}" in verify(t, CASES, *flags.split()), flags
    assert "errors: 1" in t.run("spin", "-noreduce", "-run", "m.pml").stdout
    assert "no effect" not in verify(t, CASES, "-DX=1", "-UX")
    done = t.run("spin", "-run", "-N", "p", "m.pml")
    assert "-N ignored" in done.stderr and "-N ignored" not in done.stdout


def check_l_bound_finds_cycles(t):
    model = "byte x; init { x = 1; do :: x = 3 - x od }\nltl p { []<> (x == 0) }\n"
    assert errors(verify(t, model, "-bfspar", "-DL_BOUND=10")) == ["acceptance cycle"]
    for command in ["./pan", "./pan -a", "./pan -a5"]:
        assert errors(shell(t, command).stdout) == ["acceptance cycle"], command
    assert CUT in verify(t, "init { accept: do :: skip od }\n", "-bfspar", "-DL_BOUND=10")


def check_undefine(t):
    t.file("m.pml", "#ifdef A\n#error\n#endif\ninit { assert(AB == 2) }\n")
    assert "errors: 0" in t.run("spin", "-DA=1", "-DAB=2", "-UA", "-run", "m.pml").stdout
    t.run("spin", "-UA", "-DA", "-DAB=2", "-run", "m.pml", status=1)


def check_old_rules_for_semicolons(t):
    t.file("m.pml", "init { byte x; x = 3\n - 1;\n assert(x == 3) }\n")
    assert "errors: 0" in t.run("spin", "-run", "m.pml").stdout
    assert "errors: 1" in t.run("spin", "-o7", "-run", "m.pml").stdout
    assert "assertion violated" in t.run("spin", "-t", "m.pml").stdout


def check_angle_brackets_search_only_the_named_directories(t):
    (t.folder / "i" / "a-b").mkdir(parents=True)
    t.file("i/a-b/2n.h", "#define N 1\n")
    t.file("n.h", "")
    t.run("check", "-Ii", t.file("m.pml", "#include <a-b/2n.h>\ninit { assert(N == 1) }\n"))
    t.error("check", "-Ii", t.file("m.pml", "#include <n.h>\n"), says="no directory of -I has the file 'n.h'")
    for line in ["<>", "<n.h", "<"]:
        t.error("check", t.file("m.pml", f"#include {line}\n"), says="between < and >")


def check_claims_by_number(t):
    model = "byte x; init { x = 1 }\nltl a { [] (x < 2) }\nnever n { do :: x < 2 od }\nltl b { [] (x < 3) }\n"
    for number, name in enumerate("ban"):
        assert f"+ ({name})" in verify(t, model, f"-N{number}")
    assert errors(verify(t, model, "-N3")) == ["non-existing claim"]


def check_without_assertions(t):
    said = verify(t, CASES, "-A")
    assert "errors: 0" in said and "disabled by -A" in said and "not completed" not in said, said
    assert errors(verify(t, "byte x; init { assert(x); accept: do :: x = 1 - x od }\n", "-A")) == ["acceptance cycle"]
    assert errors(verify(t, "byte x; init { assert(x); x == 1 }\n", "-A", "-c0")) == ["invalid end state"]


def check_noreduce_keeps_the_other_reductions(t):
    model = "bit odd; active [3] proctype P() { byte v; do :: select (v : 0 .. 30); odd = v % 2; skip od }\n"
    said = verify(t, model, "-DNOREDUCE")
    assert "Partial Order" not in said and int(re.search(r"(\d+) states, stored", said).group(1)) < 100000, said


def check_finite_model_deeper_than_m_is_complete(t):
    said = verify(t, "int x; init { do :: x < 3000 -> x++ :: else -> break od; assert(x == 3000) }\n", "-m50", "-b")
    assert "errors: 0" in said and TOO_DEEP not in said and "not completed" not in said, said


@large
def check_depth_bounds_a_counter(t):
    said = verify(t, COUNTER + "ltl p { []<> (x != -1) }\n", "-m50")
    assert TOO_DEEP in said and "errors: 0" in said and "unreached" not in said, said
    assert CUT in said and "became too large" in said, said
    said = verify(t, COUNTER.replace("x++", "x++; assert(x != 5 && x != 500)"), "-m50", "-e", "-b")
    assert errors(said) == ["assertion violated ((x!=5)&&(x!=500))", "depth limit reached"], said
    assert "errors: 2" in said and [name for name in t.files() if "trail" in name] == ["m.pml1.trail"]
    said = verify(t, COUNTER.replace("x++", "x++; assert(x < 5)"), "-m50", "-e")
    # The two statements are merged, so x reaches 50.
    assert TOO_DEEP in said and "errors: 46" in said and sum("trail" in name for name in t.files()) == 46, said[-900:]


@huge
def check_allowance_is_a_number_of_states(t):
    """-m10 allows 1,020,000 states. The model has three for each step."""
    model = ("int x; byte y; init { if :: y = 1 :: y = 2 :: y = 3 fi;\n"
             "do :: d_step { x < %d && y > 0 -> x++ } :: else -> break od; assert(false) }\n")
    flags = ["-DBFS", "-DNOREDUCE"]
    assert "errors: 1" in verify(t, model % (1019000 // 3), *flags, "-m10")
    said = verify(t, model % (1021000 // 3), *flags, "-m10")
    assert "errors: 0" in said and TOO_DEEP in said and CUT in said, said
    assert "errors: 1" in verify(t, model % (1021000 // 3), *flags, "-m100")
    t.need("cc")
    t.run("spin", "-a", t.file("m.pml", COUNT_TO % 1021000))
    assert "errors: 1" in shell(t, "cc -DSC -o pan pan.c && ./pan -m10").stdout


@large
def check_a_linear_run_ends_soon_after_the_depth(t):
    """It may go 490,000 steps further. Spin too reports no error beyond -m."""
    for depth, flags in (10000, []), (10000, ["-a"]), (50000, []):
        assert "errors: 1" in verify(t, COUNT_TO % (depth + 489000), f"-m{depth}", *flags)
        said = verify(t, COUNT_TO % (depth + 491000), f"-m{depth}", *flags)
        assert f"depth reached {depth}, errors: 0" in said and TOO_DEEP in said and CUT in said, said


def check_only_cairn_check_uses_the_disk(t):
    model = "int x, y; init { do :: x = x * 69069 + y + 1 :: y = y * 1664525 + x + 1 :: x == y -> skip od }\n"
    said = verify(t, model, "-DBFS", "-DBFS_DISK", "-DMEMLIM=1", "-DNOREDUCE")
    assert "warning: -DBFS_DISK has no effect on the search: only cairn check" in said, said
    assert "out of memory" in said and said.count("hint: cairn check can go on on disk") == 1, said
    assert "disk" not in verify(t, CASES)
    lists = re.findall(r"not needed:((?:\n .*)*)", t.run("spin", "--").stdout)
    assert lists
    for needless in lists:
        assert "-DBFS_DISK" not in needless and "-DUSE_DISK" not in needless, needless


@large
def check_error_beyond_the_bound_is_kept(t):
    for flags, trails in [("-t_reverse -c0", []), ("-e", ["m.pml1.trail"])]:
        said = verify(t, "int x; init { do :: d_step { x++; assert(x != 5000) } od }\n", "-m10", *flags.split())
        assert errors(said) == ["assertion violated (x!=5000)"] and "errors: 1" in said and CUT in said, said
        assert [name for name in t.files() if "trail" in name] == trails
    assert "x = 5000" in t.run("spin", "-t1", "m.pml").stdout


@large
def check_bound_counts_merged_statements_once(t):
    model = ("int g; active proctype A() { int a, b, c;\n"
             "do :: g++; a = g; b = a + 1; c = b + 1; a = c; b = a; assert(b != 3); g >= 0; assert(b != 12) od }\n")
    said = verify(t, model, "-e", "-m40")
    assert TOO_DEEP in said and errors(said) == ["assertion violated (b!=3)", "assertion violated (b!=12)"], said
    assert "assert((b!=12))" in t.run("spin", "-t2", "m.pml").stdout


@large
def check_second_try_keeps_the_trails_of_the_bounded_search(t):
    said = verify(t, "int a, b, c, d; init { c_code { putrail(); }; do :: a++ :: b++ :: c++ :: d++ od }\n", "-m52")
    assert TOO_DEEP in said and "pan: wrote m.pml.trail" in said, said
    assert [name for name in t.files() if "trail" in name] == ["m.pml.trail"]


@huge
def check_bound_in_other_searches(t):
    """One that cannot merge statements, a parallel one, and a swarm."""
    said = verify(t, COUNTER.replace("x++", "x++; assert(c_expr { now.x < 5 })"), "-e", "-m20")
    assert TOO_DEEP in said and "errors: 6" in said and sum("trail" in name for name in t.files()) == 6, said
    wide = "int x, y; init { do :: x++ :: y++ :: x + y < 0 -> break od }\n"
    for flags in ["-DNCORE=2", "-bitstate -w30 -R2"]:
        assert TOO_DEEP in verify(t, wide, "-m20", *flags.split()), flags


@large
def check_search_without_m_is_not_replaced(t):
    said = verify(t, COUNT_TO % 30000000, "-DMEMLIM=20")
    assert CUT in said and "out of memory" in said, said
    assert int(re.search(r"depth reached (\d+)", said).group(1)) > 10000, said


@large
def check_trails_within_the_allowance_are_all_written(t):
    said = verify(t, "short x; init { do :: x < 1200 -> x++ :: assert(false); break od }\n", "-e", "-m1000")
    assert "errors: 1201" in said and sum("trail" in name for name in t.files()) == 1201, said[-900:]


def check_each_distinct_error_has_one_line(t):
    model = "byte x; init { select (x : 1 .. 6); if :: assert(x < 3) :: assert(x != 1) :: x == 9 -> skip fi; x == 2 }\n"
    for flags in [["-c0"], ["-e"], ["-c0", "-DNCORE=2"]]:
        assert sorted(errors(verify(t, model, *flags))) == [
            "assertion violated (x!=1)", "assertion violated (x<3)", "invalid end state"], flags
    assert errors(verify(t, "byte x; init { assert(x); accept: do :: x = 1 - x od }\n", "-c0")) == [
        "assertion violated x", "acceptance cycle"]


# A test generator: each of the four pairs of choices is a test case.
GENERATOR = """byte got[2];
proctype T(byte me) { byte i; do :: i < 5 -> i++ :: else -> break od; if :: got[me] = 1 :: got[me] = 2 fi }
init { run T(0); run T(1); _nr_pr == 1; printf("case %d%d\\n", got[0], got[1]); assert(false) }
"""


def stored(said):
    return int(re.search(r"(\d+) states, stored", said).group(1))


def check_searches_for_several_errors_are_reduced(t):
    never = "bit b; never { do :: true :: b -> break od; accept: do :: b od }\n"
    for claim, flags in [("", "-e"), ("", "-c0"), ("", "-e -c9"), ("", "-e -DBFS"), ("", "-e -bitstate"),
                         (never, "-a -e"), (never, "-a -c0"), (never, "-a -f -e"), (never, "-a -f -c0")]:
        model = GENERATOR.replace("== 1", "== 2") + claim if claim else GENERATOR  # _nr_pr counts the claim
        said, full = (verify(t, model, *flags.split(), *more) for more in ([], ["-DNOREDUCE"]))
        assert "+ Partial Order" in said and "+ Partial Order" not in full, (flags, said, full)
        assert "errors: 4" in said and stored(said) < stored(full), (flags, said, full)
        if "-e" in flags:
            verify(t, model, *flags.split())
            assert "assertion violated" in t.run("spin", "-t4", "m.pml").stdout, flags
    plain = t.check(t.file("m.pml", GENERATOR), "--all-trails", status=1)
    assert stored(verify(t, GENERATOR, "-e", "-DNOREDUCE")) == plain["states"]["stored"]


def check_reduced_search_has_a_trail_for_each_case(t):
    assert verify(t, GENERATOR, "-E", "-c0", "-e").count("pan: wrote") == 4
    replays = "".join(t.run("spin", f"-t{n}", "m.pml").stdout for n in range(1, 5))
    assert sorted(re.findall(r"case (\d+)", replays)) == ["11", "12", "21", "22"], replays


@large
def check_counter_postpones_no_error_beyond_the_bound(t):
    for flags in "-e -m30", "-c0 -m30", "-c2":
        said = verify(t, COUNTER + "byte g; init { g = 1; assert(g == 0) }\n", "-DMEMLIM=20", *flags.split())
        assert errors(said) == ["assertion violated (g==0)"], (flags, said)


def check_all_trails_takes_reductions(t):
    t.file("m.pml", GENERATOR)
    for reduction in "por", "auto":
        assert t.check("m.pml", "--all-trails", "--reduce", reduction, status=1)["errors"] == 4
        replays = "".join(t.run("trail", "m.pml", name, status=None).stdout for name in t.files() if ".run-" in name)
        assert set(re.findall(r"case (\d+)", replays)) == {"11", "12", "21", "22"}, replays
    t.error("check", "m.pml", "--all-trails", "--plan", "auto", says="use --reduce auto")


def check_merging_hides_no_assertion(t):
    said = verify(t, "init { byte x;\nassert(x == 1);\nx++;\nassert(x == 2) }\n", "-e")
    assert errors(said) == ["assertion violated (x==1)", "assertion violated (x==2)"], said
    assert "assertion: assert((x==2))" in t.run("spin", "-t2", "m.pml").stdout
    assert t.check("m.pml", "--keep-going", "--reduce", "auto", status=1)["errors"] == 2
    assert t.check("m.pml", "--keep-going", "--reduce", "merge", "--threads", "2", status=1)["errors"] == 2
    t.environment["CAIRN_SCALE"] = "1000000"
    said = verify(t, "byte g; active proctype P() { byte x; do :: g < 9 -> g++ :: else -> break od;\n"
                  "assert(g == 1);\nx++;\nassert(x == 2) }\nactive proctype Q() { g++ }\n", "-c0")
    assert errors(said) == ["assertion violated (g==1)", "assertion violated (x==2)"], said


def check_merging_hides_no_assertion_behind_a_message(t):
    for text in ["chan c = [0] of { bit }; active proctype S() { atomic { assert(false); c!0 } }\n"
                 "active proctype R() { bit b; c?b;\nassert(b) }\n",
                 "chan c = [1] of { bit }; active proctype S() { bit b; c!0;\nassert(b) }\ntrace { c!1 }\n"]:
        assert t.check(t.file("m.pml", text), "--keep-going", "--reduce", "merge", status=1)["errors"] == 2


def check_an_ignored_assertion_hides_no_error_of_a_trace(t):
    for body in "atomic { assert(false); c!0 }", "d_step { assert(false); c!0 }", "c!0; assert(false)":
        for declaration in "trace { c!1 }", "notrace { c!0 }", "trace { c!1 }\nnever { do :: assert(false) od }":
            said = verify(t, f"chan c = [1] of {{ bit }}; init {{ {body} }}\n{declaration}\n", "-A")
            assert [error.partition(":")[0] for error in errors(said)] == ["event_trace error"], (body, said)
            assert "assertion violated" not in t.run("spin", "-t", "m.pml").stdout
    conforming = "chan c = [1] of { bit }; init { atomic { assert(false); c!1 } }\ntrace { c!1 }\n"
    assert not errors(verify(t, conforming, "-A"))


def check_ordinary_preprocessors_are_accepted(t):
    t.file("m.pml", "#ifndef N\n#define N 1\n#endif\n#ifndef M\n#define M 1\n#endif\ninit { assert(N + M == 9) }\n")
    for flag, sum_of in [("-Pcpp", "1+1"), ("-Pgcc -std=gnu99 -E -x c", "1+1"), ("-P/usr/bin/clang-14 -E -xc", "1+1"),
                         ("-Px86_64-linux-gnu-cpp-12 -P -D N=2 -DM=3", "2+3"), ("-Pcc -E -w -DN=4 -UN", "1+1"),
                         ("-E-DN=5 -DM=6", "5+6"), ("-E-std=gnu99", "1+1"),
                         ("-Pg++ -E -x c -C", "1+1"), ("-Pmcpp -DN=2", "2+1"), ("-Ptcc -E", "1+1")]:
        assert errors(t.run("spin", flag, "-run", "m.pml").stdout) == [f"assertion violated (({sum_of})==9)"], flag
        t.run("spin", flag, "-a", "m.pml")
    for flag in "-Pm4", "-Ptcpp", "-Pcpp -traditional", "-Pgcc -E -x c++", "-Pcpp | sed s/a/b/", "-E-include", "-P":
        t.error("spin", flag, "-a", "m.pml", status=1, says="its own preprocessor")


def check_orders(t):
    def case(*flags):
        verify(t, CASES, *flags)
        return t.run("spin", "-T", "-t", "m.pml").stdout.split("\n")[0]

    assert [case(flag) for flag in ["-p_normal", "-t_reverse", "-DT_REVERSE"]] == ["case 1", "case 4", "case 4"]
    for flags in ["-DT_RAND -RS{}", "-p_permute -h{}", "-DP_RAND={}"]:
        assert len({case(*flags.format(seed).split()) for seed in range(1, 7)}) > 1, flags


def check_swarm_grows_its_table_until_it_finds_the_error(t):
    deep = GRID % "c[0] != 17 || c[1] != 29 || c[2] != 11"
    assert "errors: 0" in verify(t, deep, "-swarm2,1", "-w6")
    for flag in ["-swarm", "-biterate20,2"]:
        said = verify(t, deep, flag, "-w11")
        trail = re.search(r"pan: wrote (m\.pml_pan_\d+\.trail)", said).group(1)
        assert "assertion violated" in t.run("spin", "-k", trail, "m.pml").stdout
    two_states = "byte b; init { do :: atomic { b = 1 - b; assert(b < 2) } od }\n"
    assert "hash factor: 4.1943e+06" in verify(t, two_states, "-bitstate", "-M1", "-R2")


def check_full_table_is_searched_again_in_other_orders(t):
    last = ("int n; init { if :: do :: n = n * 5 + 1 :: n = n * 7 + 3 :: n == 77 -> skip od\n"
            ":: do :: n > -6 -> n-- :: else -> break od; assert(n != -6) fi }\n")
    assert errors(verify(t, last, "-bitstate", "-w10", "-k1")) == ["assertion violated (n!= -(6))"]


def check_protected_trails(t):
    assert "wrote m.pml.trail" in verify(t, CASES, "-x", "-T")
    assert os.stat(t.folder / "m.pml.trail").st_mode & 0o222 == 0
    assert "wrote m.trail" in verify(t, CASES, "-x")
    assert "pan: wrote" not in verify(t, CASES, "-x")


def check_warnings_go_to_standard_output(t):
    t.file("m.pml", CASES)
    for words in ["-a", "-run", "-v -t", "-v -n1"]:
        done = t.run("spin", "-DUNUSED", *words.split(), "m.pml", status=None)
        assert "UNUSED has no effect" in done.stdout and not done.stderr, words
    assert t.run("spin", "-DUNUSED", "-T", "-t", "m.pml").stdout.startswith("case")
    os.utime(t.folder / "m.pml.trail", (0, 0))
    assert 'spin: warning, "m.pml" is newer than m.pml.trail' in t.run("spin", "-t", "m.pml").stdout


def check_run_leaves_a_pan(t):
    name = t.file("it's $m.pml", "byte x; init { x = N; assert(x == 1); x == 0 }\nltl p { [] (x < 9) }\n")
    t.run("spin", "-DN=2", "-run", "-noclaim", "-E", "-A", name)
    t.file(name, "spoilt")
    assert errors(shell(t, "./pan").stdout) == ["assertion violated (x==1)"]
    assert errors(shell(t, "./pan -A").stdout) == ["invalid end state"]
    assert " x:\t2\n" in shell(t, "./pan -r").stdout
    assert "not available" in shell(t, "./pan -X -l").stdout
    (t.folder / "pan").unlink()
    (t.folder / "pan").mkdir()
    assert "pan is not written" in verify(t, CASES)


def check_automata(t):
    t.file("m.pml", 'byte g; active proctype P() { byte v; accept: atomic { v++; g = v }; printf("\\"") }\n'
                    "ltl p { [] g }\n")
    table = t.run("spin", "-run", "-d", "m.pml").stdout
    assert table == t.run("spin", "-x", "m.pml").stdout and table.startswith("proctype P\n") and "\nclaim p\n" in table
    assert re.findall(r"\[(.....)\] m.pml:1 => (.{3})", table) == [
        ("Aa--L", "v++"), ("----G", "g ="), ("----L", "pri"), ("--e-L", "-en")], table
    graphs = shell(t, "./pan -D").stdout
    assert re.findall(r"digraph (\w+)", graphs) == ["p_P", "claim_p"] and r'label="printf(\"\\\"\")"' in graphs, graphs


def check_compiler_line_reaches_embedded_c(t):
    t.need("cc")
    t.file("lib.c", "int base = 5;\nint scaled(int a) { return FACTOR * a; }\n")
    t.file("lib.h", "extern int base;\nint scaled(int);\n#define VALUE (scaled(LIMIT) + base)\n")
    t.file("m.pml", 'c_decl {\n\\#include "lib.h"\n}\nint x; /* this and that */\n'
                    "init { c_code { now.x = VALUE; }; end: assert(x != 47) }\n")
    t.run("spin", "-a", "m.pml")
    done = shell(t, "cc -fPIE -pie -DLIMIT=21 -DFACTOR=2 -o pan pan.c lib.c && ./pan && ./pan -r")
    assert "errors: 1" in done.stdout and " x:\t47\n" in done.stdout, done.stdout + done.stderr
    assert "errors: 1" in verify(t, "init { assert(c_expr { VECTORSZ != 7 }) }\n", "-DVECTORSZ=7")


def check_linked_file_replaces_the_c_library(t):
    t.need("cc")
    t.file("lib.c", "int rand(void) { return 4; }\nint getppid(void) { return -3; }\n")
    t.run("spin", "-a", t.file("m.pml", "c_decl { int getppid(void); }\n"
                                        "int x; init { c_code { now.x = rand() - getppid(); }; assert(x != 7) }\n"))
    assert "errors: 1" in shell(t, "cc -fPIE -pie -o pan pan.c lib.c && ./pan").stdout
    done = shell(t, "cc -fPIE -no-pie -o pan pan.c lib.c && ./pan")
    assert done.returncode == 1 and "pan defines 'getppid'" in done.stderr, done
    assert "errors: 0" in shell(t, "cc -fPIE -no-pie -o pan pan.c && ./pan").stdout
    assert "cannot use files" in shell(t, "cc -fno-pie -no-pie -o pan pan.c lib.c && ./pan").stdout
    t.file("lib.c", "static int k; int rand(void) { return 7 + k++; }\nint getppid(void) { return 0; }\n")
    said = shell(t, "cc -fPIE -pie -o pan pan.c lib.c && ./pan").stdout
    assert "assertion violated (x!=7) (at depth 2)\npan: wrote" in said


def check_macro_of_a_header_in_angle_brackets(t):
    t.need("cc")
    (t.folder / "inc").mkdir()
    t.file("inc/cfg.h", "#ifdef BIG\n#define SIZE 9\n#else\n#define SIZE 1\n#endif\n")
    t.file("m.pml", "c_decl {\n\\#include <cfg.h>\n}\ninit { assert(c_expr { SIZE < 5 }) }\n")
    t.run("spin", "-E-Iinc", "-a", "m.pml")
    assert "errors: 1" in shell(t, "cc -Iinc -DBIG -o pan pan.c && ./pan").stdout


def check_what_a_run_shows(t):
    t.file("m.pml", "chan a = [1] of { bit }, b = [1] of { bit };\n"
                    "active proctype P() { a!1; b!1 } init { b?_; assert(0) }\n")
    said = t.run("spin", "-s", "-q1", "-h", "m.pml", status=1).stdout
    assert "queue 2 (b)" in said and "-> queue 1" not in said, said
    seed = re.search(r"seed used: (\d+)", said).group(1)
    assert said == t.run("spin", "-s", "-q1", "-h", f"-n{seed}", "m.pml", status=1).stdout
    t.run("spin", "-run", "m.pml")
    assert set(re.findall(r"proc +(\d).*\t\[", shell(t, "./pan -r -P1").stdout)) == {"1"}


def check_collapse_with_the_automaton_is_the_automaton(t):
    """Threads tell the two stores apart, since only collapse compression can be partitioned."""
    for flags in ["-DCOLLAPSE"], ["-DCOLLAPSE", "-DMA=9"], ["-DMA=9", "-DCOLLAPSE"]:
        assert "errors: 0" in verify(t, "byte x; init { x++ }", *flags)
        said = verify(t, "byte x; init { x++ }", "-DNCORE=2", *flags)
        assert ("the storage flag cannot be combined" in said) == (len(flags) == 2), said


@large
def check_long_searches_get_the_symbolic_engine(t):
    t.environment.update(CAIRN_CPUS="2", CAIRN_SCALE="10000", CAIRN_SYMBOLIC="first")
    model, mark = dials(4), "symbolic engine:"
    for flags in [], ["-m100000"], ["-E"]:
        said = verify(t, model, *flags)
        assert mark in said and "errors: 0" in said and "unreached in" in said and CUT not in said, said
    for flag in "-c0", "-e", "-m100", "-b", "-A", "-i", "-DNOREDUCE", "-DCOLLAPSE", "-DT_RAND":
        assert mark not in verify(t, model, flag), flag
    full = "d0 + d1 + d2 + d3 == 16"
    for more, error in [(f"init {{ {full} -> assert(false) }}", "assertion violated"),
                        (f"ltl {{ [] !({full}) }}", "assertion violated"),
                        (f"never {{ do :: {full} -> break :: else od }}", "end state in claim"),
                        (f"ltl {{ <> [] !({full}) }}", "acceptance cycle")]:
        said = verify(t, model + more)
        assert mark in said and "errors: 1" in said and errors(said)[0].startswith(error), said
        assert "trail ends after" in t.run("spin", "-t", "m.pml").stdout
    assert "errors: 0" in verify(t, model + more, "-DSAFETY")


if __name__ == "__main__":
    sys.exit(main(globals()))
