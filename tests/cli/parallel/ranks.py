#!/usr/bin/env python3
"""The command line, end to end: --mpi under a real mpirun.

    ranks.py --cairn BUILD/cairn --source SOURCE_ROOT [NAME...]
"""

import json
import lzma
import shutil
import signal
import subprocess
import sys
from pathlib import Path

import mpirun
from harness import ENDLESS, MIXED, main
from mpirun import answer_of, check, finish, signal_rank, start
from readiness import wait_until
from sharing import LARGE, MANY, VERDICTS, trails_replay, verdicts
from sorted_store import expect_all, hanoi
from threads import C_MODEL, FAILS, GRID, HOLDS, PLANNED, WORKERS, counts, nets
from wide_states import GROWS, MARKER

# More processes than the first layout has slots for.
SPAWNS = """byte n;
proctype W() { end: false }
init { end: do :: _nr_pr < 70 -> run W() :: n = 1 - n od }
"""

# A million states of 64 bytes.
WIDE = "int pad[15];\n" + "".join(
    f"process P{i} {{ byte n; state a; init a; trans a -> a "
    f"{{ effect n = (n + 1) % 100, {', '.join(f'pad[{5 * i + k}] = n' for k in range(5))}; }}; }}\n"
    for i in range(3)) + "system async;\n"

STOP = ["--checkpoint", "c,0.000001", "--max-visits", "400"]


def ranks(answer):
    return (answer["parallel"] or {"ranks": 0})["ranks"]


def refused(t, says, *groups):
    out, err = finish(start(t, *groups), 2)
    assert out == "" and err.count("error:") == 1 and says in err, (says, out, err)


# ---- the same answers ---------------------------------------------------------------------


def check_symmetry_stores_the_same_representatives(t):
    model = Path(t.source).resolve() / "tests" / "faults" / "symmetry" / "b_queue_lock.pml"
    answer = check(t, 2, str(model), "-D", "N=5", "--reduce", "symmetry")
    assert ranks(answer) == 2 and answer["states"]["stored"] == 1706


def check_counts_stores_and_migration(t):
    t.file("m.dve", GRID)
    t.file("m.pml", WORKERS)
    for n, tcp, words in [(2, False, ["m.dve", "--store", "tree"]), (3, True, ["m.dve", "--move-after", "50"]),
                          (3, False, ["m.pml", "--no-deadlock", "--store", "collapse"]),
                          (2, True, ["m.dve", "--store", "compact"]),
                          (2, False, [t.file("m.c", C_MODEL), "-D", "FLAGS=CAIRN_THREAD_SAFE"])]:
        answer, alone = check(t, n, *words, status=None, tcp=tcp), t.check(*words, status=None)
        assert counts(answer) == counts(alone) and ranks(answer) == n, (words, answer)
        assert answer["unreached"] or words[0] != "m.pml", answer


def check_encoded_states(t):
    for n, text in [(2, GROWS), (3, MARKER)]:
        model = t.file("m.pml", text)
        assert counts(check(t, n, model, "--plan", "none")) == counts(t.check(model, "--store", "full"))


def check_formulas_share_a_search(t):
    answer = check(t, 2, t.file("m.pml", MANY), *LARGE, status=1)
    assert verdicts(answer) == VERDICTS and all(claim["shared"] for claim in answer["claims"][1:]), answer
    trails_replay(t, "m.pml", answer)


def check_one_rank_needs_no_mpirun(t):
    answer = t.check(t.file("m.dve", GRID), "--mpi")
    assert counts(answer) == counts(t.check("m.dve")) and ranks(answer) == 1, answer


def check_reduction_and_caching_equal_threads(t):
    t.file("m.dve", GRID)
    for words in [[t.file("m.pml", WORKERS), "--no-deadlock", "--reduce", "por"],
                  ["m.dve", "--forget", "cache,size=900,remote=unref"], ["m.dve", "--forget", "cache,remote=pin"]]:
        answer, threads = check(t, 3, *words), t.check(*words, "--threads", "3")
        assert (answer["states"], answer["events"]) == (threads["states"], threads["events"]), (answer, threads)


def check_one_report_and_one_trail(t):
    t.file("m.dve", GRID)
    words = ["m.dve", "--invariant", "n0 + n1 + n2 < 25", "--plan", "none"]
    out, err = finish(start(t, [3, *words, "--json", "out.json"], tcp=True), 1)
    assert out.count("initial state") == out.count("\nranks       3\n") == 1, out
    assert err == "" and "\033" not in out, (out, err)
    assert t.files() == ["m.dve", "m.trail", "out.json"], t.files()
    assert json.loads((t.folder / "out.json").read_text())["error"]["length"] == 25
    t.run("trail", "m.dve", "m.trail")


def check_liveness_and_the_plan(t):
    t.file("m.dve", GRID)
    answer = check(t, 3, "m.dve", "--ltl", FAILS, "--plan", "none", "--trail", "t", status=1)
    assert answer["error"]["cycle_start"] is not None and ranks(answer) == 3, answer
    t.run("trail", "m.dve", "t")
    answer = check(t, 3, t.file("m.pml", WORKERS), *PLANNED, "--reduce", "por", "--trail", "t", status=1)
    assert ranks(answer) == 3, answer
    t.run("trail", "m.pml", "t")
    for plan in [PLANNED, ["--plan", "none", "--plan-after", "20"]]:  # with turns in the pauses
        answer = check(t, 2, "m.dve", "--ltl", HOLDS, "--ltl", "[]<>(n1 == 3) -> []<>(n1 > 2)", *plan, tcp=True)
        assert ranks(answer) == 2 and answer["order"] == "bfs", answer


def check_queries(t):
    for net in nets(t):
        words = [net, "--queries", net.replace(".pnml", ".xml"), "--queries", "QuasiLiveness"]
        assert check(t, 3, *words)["queries"] == t.check(*words)["queries"]


def check_more_process_slots(t):
    words = [t.file("m.pml", SPAWNS), "--plan", "none"]
    answer = check(t, 2, *words)
    assert counts(answer) == counts(t.check(*words)) and answer["totals"]["searches"] > 1, answer


# ---- limits and faults --------------------------------------------------------------------


def check_limits(t):
    t.file("m.dve", ENDLESS)
    for words in [["--max-states", "5000"], ["--time", "0.05"]]:
        assert check(t, 2, "m.dve", *words, status=3)["limit"] == t.check("m.dve", *words, status=3)["limit"]


def check_interrupts_and_a_killed_rank(t):
    words = [2, t.file("m.dve", ENDLESS), "--json", "-", "--checkpoint"]
    for file, stop in [("a", lambda p: signal_rank(p, 1, signal.SIGINT)),
                       ("b", lambda p: [signal_rank(p, 0, signal.SIGUSR1), p.send_signal(signal.SIGUSR1)])]:
        process = start(t, [*words, file + ",0.02"])
        wait_until(process, (t.folder / file).exists)
        stop(process)
        out, err = finish(process, 3)
        assert "interrupt" in json.loads(out)["limit"] and "\nmpirun -np 2 " in err, (out, err)
    process = start(t, [*words, "c,0.02"])
    wait_until(process, (t.folder / "c").exists)
    signal_rank(process, 1, signal.SIGKILL)
    out, _ = finish(process, None)
    assert process.returncode not in (0, 1) and "verified" not in out, out
    assert "time" in check(t, 2, "m.dve", "--resume", "c", "--time", "0.05", status=3)["limit"]


def check_output_is_plain_and_a_missing_option_is_named(t):
    t.environment["TERM"] = "xterm"
    t.environment.pop("NO_COLOR", None)
    finish(start(t, [2, t.file("m.dve", GRID), *STOP]), 3)
    assert finish(start(t, [2, "m.dve", "--resume", "c"]), 0)[0].startswith("verified")
    t.environment.update(OMPI_COMM_WORLD_SIZE="2", OMPI_COMM_WORLD_RANK="0")
    assert "add --mpi" in t.run("check", "m.dve").stderr


def check_a_stored_set_resumes(t):
    """Stopped after 400 visits of a 13 x 11 x 7 grid."""
    for file in Path(t.source, "tests/compat/golden/checkpoint17").glob("*.xz"):
        (t.folder / file.stem).write_bytes(lzma.decompress(file.read_bytes()))
    words = ["grid.dve", "--resume", "set"]
    for answer in t.check(*words), *(check(t, n, *words) for n in (1, 2, 3)):
        assert (answer["states"]["stored"], answer["events"], answer["verdict"]) == (1001, 3003, "verified"), answer


def check_the_thread_level_is_checked(t):
    t.file("single.c", """#define _GNU_SOURCE
        #include <dlfcn.h>
        int MPI_Init_thread(int *n, char ***words, int wanted, int *granted) {
          int (*real)(int *, char ***, int, int *) = dlsym(RTLD_DEFAULT, "PMPI_Init_thread");
          return real(n, words, 0, granted);
        }""")
    subprocess.run(["cc", "-shared", "-fPIC", "single.c", "-o", "single.so"], cwd=t.folder, check=True)
    t.environment.update(LD_PRELOAD=str(t.folder / "single.so"), ASAN_OPTIONS="verify_asan_link_order=0:detect_leaks=0")
    t.error("check", t.file("m.dve", GRID), "--mpi", says="MPI_THREAD_FUNNELED")


def check_other_ranks_keep_the_time_limit(t):
    """Every rank samples states for its store, and these events never end."""
    t.file("m.pml", """int n; active proctype p() { int x;
        do :: d_step { do :: x < 2000000000 -> x++ :: else -> break od; x = 0; n++ } od }""")
    answer = check(t, 2, "m.pml", "--store", "tree", "--compiler", "tcc", "--time", "0.5", status=3)
    assert "time limit" in answer["limit"], answer


def check_ranks_go_on_with_sorted_runs(t):
    t.environment["CAIRN_SCALE"] = "100"
    words = [t.file("m.dve", hanoi(7)), "--move-after", "500", "--memory", t.room(60), "--disk-folder", "."]
    assert check(t, 3, *words, "--invariant", "d != 127", status=1)["error"]["length"] == 25
    out, err = finish(start(t, [2, *words, "--checkpoint", "c", "--max-visits", "9000"]), 3)
    assert err.count("note: memory is full") == 1 and "\ndisk  " in out, (out, err)
    for answer in check(t, 3, "m.dve", "--resume", "c"), t.check("m.dve", "--resume", "c", "--threads", "2"):
        expect_all(answer, 7)
        assert answer["store_in_use"] == "sorted", answer
    answer = check(t, 2, *words, "--disk", "40K")  # the runs that the disk does not take stay in memory
    expect_all(answer, 7)
    assert 0 < answer["memory"]["disk"] <= 40 << 10, answer["memory"]


def check_memory(t):
    words = [t.file("m.dve", MIXED), "--store", "full", "--json", "-", "--memory"]
    for first, second in [("1G", t.room(35)), (t.room(35), "1G")]:
        assert "memory" in answer_of(start(t, [1, *words, first], [1, *words, second]), 3)["limit"]
    words = [t.file("wide.dve", WIDE), "--store", "full", "--memory", t.room(39)]
    assert "memory" in check(t, 1, *words, status=3)["limit"]
    answer = check(t, 4, *words)
    assert (answer["verdict"], answer["states"]["stored"]) == ("verified", 100 ** 3), answer


def check_ranks_must_agree(t):
    t.file("m.pml", '#include "n.h"\nactive proctype P() { byte x = N }\n')
    t.file("n.h", "#define N 1\n")
    (t.folder / "other").mkdir()
    shutil.copy(t.folder / "m.pml", t.folder / "other")
    t.file("other/n.h", "#define N 2\n")
    refused(t, "rank 2: its model differs", [2, "m.pml"], [1, "other/m.pml"])
    for folder in [".", "other"]:
        t.file(f"{folder}/m.c", '#include "n.h"\n#define FLAGS CAIRN_THREAD_SAFE\n' + C_MODEL)
    refused(t, "rank 1: its model differs", [1, "m.c"], [1, "other/m.c"])
    refused(t, "rank 1: its options differ", [1, "m.pml", "--max-states", "9"], [2, "m.pml", "--max-states", "8"])
    refused(t, "rank 1: none.pml", [1, "m.pml"], [1, "none.pml"])
    refused(t, "its options differ", [1, "m.pml", "--checkpoint", "c"], [1, "m.pml", "--checkpoint", "other/c"])
    refused(t, "none.pml", [1, "none.pml"], [1, "m.pml"])
    refused(t, "--nonsense", [2, "m.pml", "--nonsense"])


def check_the_module_and_the_build(t):
    t.file("m.dve", GRID)
    for folder in ["bin", "lib/cairn"]:
        (t.folder / folder).mkdir(parents=True)
    built, t.cairn = t.cairn, shutil.copy(t.cairn, t.folder / "bin")
    t.error("check", "m.dve", "--mpi", says="openmpi-bin and libopenmpi-dev")
    for words in [["--order", "dfs"], ["--store", "comback"], ["--reduce", "edge-lean"], ["--forget", "in-degree"],
                  ["--self-check"], ["--threads", "2"]]:
        assert "libopenmpi" not in t.error("check", "m.dve", "--mpi", *words, says="--mpi").stderr
    t.error("check", "m.dve", "m.dve", "--mpi", says="openmpi-bin and libopenmpi-dev")
    shutil.copy(built + "-mpi.so", t.folder / "lib/cairn")
    with open(t.cairn, "ab") as program:
        program.write(b"\0")
    t.cairn = built
    refused(t, "rank 1: its build", [1, "m.dve"], [1, t.folder / "bin/cairn", "m.dve"])
    refused(t, "rank 1: its build", [1, "m.dve", "m.dve"], [1, t.folder / "bin/cairn", "m.dve", "m.dve"])


# ---- checkpoints --------------------------------------------------------------------------


def check_checkpoints(t):
    t.file("m.dve", GRID)
    check(t, 2, "m.dve", "--store", "tree", *STOP, status=3)
    old = next(t.folder.glob("c.*.rank1")).read_bytes()
    check(t, 2, "m.dve", "--resume", "c", "--checkpoint", "c,0.000001", "--max-visits", "700", status=3)
    part, = t.folder.glob("c.*.rank1")
    assert counts(check(t, 2, "m.dve", "--resume", "c", tcp=True)) == counts(t.check("m.dve"))
    assert counts(check(t, 3, "m.dve", "--resume", "c")) == counts(t.check("m.dve", "--resume", "c"))
    t.error("check", "m.dve", "--resume", part.name, says="part of one rank")
    whole = part.read_bytes()
    for content, says in [(old, "another checkpoint"), (whole[:-1], "truncated"), (None, "cannot be read")]:
        part.unlink()
        if content is not None:
            part.write_bytes(content)
        refused(t, says, [2, "m.dve", "--resume", "c"])
    t.run("check", "m.dve", *STOP, status=3)
    assert counts(check(t, 2, "m.dve", "--resume", "c")) == counts(t.check("m.dve"))


def check_a_first_stage_is_saved_and_an_old_set_is_kept(t):
    words = [t.file("m.dve", ENDLESS), "--checkpoint", "c", "--time", "0.05"]
    check(t, 2, *words, "--plan", "auto", "--plan-after", "1000000000", status=3)
    assert len(list(t.folder.glob("c.*.rank*"))) == 1, t.files()
    check(t, 2, *words, status=3)
    assert len(list(t.folder.glob("c.*.rank*"))) == 1 + 12, t.files()
    assert check(t, 2, "m.dve", "--resume", "c.1", "--time", "0.05", status=3)["parallel"] is None


if __name__ == "__main__":
    mpirun.skip_without_mpi()
    sys.exit(main(globals()))
