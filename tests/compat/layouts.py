#!/usr/bin/env python3
"""Pins the structs that checkpoints hold as raw arrays, and the enumerations that they hold as numbers.

A change to one of them needs a new checkpoint format and a reader for the old layout.
"""

import os
import shlex
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]

# File, struct, size, and the offset and size of each member.
STRUCTS = [
    ("ts/abi.h", "ts_event", 8, "action:0:4 choice:4:4"),
    ("ts/abi.h", "ts_edge", 32, "event:0:8 length:8:4 kind:12:2 note:14:2 fault:16:4 source:20:4 changed:24:8"),
    ("net/survey.h", "net_maxima", 16, "in_marking:0:8 in_place:8:8"),
    ("search/parallel/team.h", "waiter", 32,
     "number:0:8 ref:8:8 sent:16:8 length:24:4 skipped:28:1 n_migrations:30:1 flags:31:1"),
    ("search/error/parents.h", "parents_far", 16, "id:0:8 nth:8:4"),
    ("search/reduce/commute/tnf.c", "link", 8, "prev:0:4 next:4:4"),
    ("search/reduce/commute/tnf.c", "undo_record", 8, "action:0:4 next:4:4"),
    ("search/nodes/buckets.h", "bucket_link", 12, "next:0:4 prev:4:4 key:8:2 is_queued:10:1"),
    ("search/nodes/heap.h", "heap_item", 16, "key:0:8 age:8:4 node:12:4"),
    ("search/nodes/tdtree.h", "tdtree_node", 32,
     "pred:0:4 refs:4:4 event:8:8 depth:16:4 flags:20:1 entry:21:1 degree:22:1 child_shares:23:1 ref:24:8"),
    ("search/cycles/scc.c", "root", 32, "number:0:8 goals:8:8 enter:16:8 stage:24:1"),
    ("search/cycles/arc_graph.h", "arc_sweep", 2112,
     "rule:0:8 goal:8:8 target:16:8 source:24:8 pass:32:8 done:40:8 now:48:8 pass_began:56:8 changed_at:64:2048"),
    ("search/cycles/arc_graph.h", "arc_graph_block", 56, "at:0:8 bytes:8:8 read_at:16:8 regions:24:32"),
    ("search/cycles/arc_log.h", "arc_entry", 12, "hash:0:8 node:8:4"),
    ("search/forget/counters.h", "counters_cost", 32, "visited:0:8 events:8:8 seconds:16:8 is_complete:24:1"),
    ("search/frontier/levels.c", "level", 32, "begin:0:8 head:8:8 cursor:16:8 noted:24:8"),
    ("store/store.h", "store_halves", 8, "middle:0:4 has_front:4:2 is_fixed:6:2"),
    ("store/index/place.h", "index_overflow", 16, "top:0:8 id:8:8"),
    ("store/cleary/set.h", "cleary_entry", 24, "key:0:12 extra:16:8"),
    ("store/back/backedges.h", "backedges_block", 56,
     "at:0:8 whole:8:32 rank:40:8 distance_bits:48:1 event_bits:49:1"),
    ("store/parts/tuples.h", "tuples_epoch", 24, "first:0:8 offset:8:8 bytes:16:4"),
    ("store/parts/tuples.h", "tuples_field", 8, "at:0:4 width:4:4"),
]

# New constants go at the end.
ENUMERATIONS = [
    ("search/search.h", "SEARCH_VERIFIED SEARCH_VIOLATED SEARCH_INCONCLUSIVE"),
    ("search/search.h", "SEARCH_EXACT SEARCH_PROBABLE SEARCH_PARTIAL"),
    ("search/search.h", """SEARCH_NO_LIMIT SEARCH_MEMORY SEARCH_TIME SEARCH_MAX_STATES SEARCH_MAX_DEPTH
        SEARCH_INTERRUPTED SEARCH_TREE SEARCH_MAX_VISITS SEARCH_PROCESS_SLOTS SEARCH_REVISITS SEARCH_UNREADABLE
        SEARCH_ANSWERED
        SEARCH_CYCLE SEARCH_ABANDONED SEARCH_MAX_ERRORS"""),
    ("search/search.h", """SEARCH_NO_ERROR SEARCH_ASSERTION SEARCH_DEADLOCK SEARCH_INVARIANT SEARCH_MODEL_ERROR
        SEARCH_INVALID_END SEARCH_CLAIM SEARCH_ACCEPTANCE SEARCH_NONPROGRESS SEARCH_EXCLUSIVE SEARCH_UNBOUNDED
        SEARCH_UNSOUND SEARCH_NOT_LIVE SEARCH_NOT_REVERSIBLE"""),
    ("search/cycles/arc_graph.h", "SWEEP_TRIM SWEEP_REACH SWEEP_FOLLOW SWEEP_DROP SWEEP_CUT"),
    ("search/cycles/elimination.h", """ELIMINATION_JOINING ELIMINATION_TRIMMING ELIMINATION_REACHING
        ELIMINATION_DROPPING ELIMINATION_PIVOTING ELIMINATION_CUTTING ELIMINATION_TOURING ELIMINATION_RETURNING
        ELIMINATION_DESCENDING ELIMINATION_NO_CYCLE ELIMINATION_CYCLE"""),
    ("ts/ts.h", "TS_MERGE_DEFAULT TS_MERGE_FAIR TS_MERGE_LEGACY"),
    ("report/result/plan.h", "PLAN_FIRST PLAN_MAIN PLAN_PROBE"),
]


def conditions():
    for file, name, size, members in STRUCTS:
        found = [f"sizeof(struct {name}) == {size}"]
        for member, offset, length in (word.split(":") for word in members.split()):
            found.append(f"offsetof(struct {name}, {member}) == {offset}")
            found.append(f"sizeof(((struct {name} *)0)->{member}) == {length}")
        yield file, found
    for file, names in ENUMERATIONS:
        yield file, [f"{name} == {value}" for value, name in enumerate(names.split())]


def main():
    passed = failed = 0
    for file, found in conditions():
        text = f'#include "{file}"\n#include <stddef.h>\n' + "".join(f'_Static_assert({c}, "{c}");\n' for c in found)
        done = subprocess.run([*shlex.split(os.environ.get("CC", "cc")), "-fsyntax-only", "-D_GNU_SOURCE", "-Isrc",
                               "-Iinclude", "-xc", "-"], cwd=ROOT, input=text, capture_output=True, text=True,
                              timeout=120)
        passed, failed = passed + (done.returncode == 0), failed + (done.returncode != 0)
        if done.returncode != 0:
            print(f"FAILED {file}: stored checkpoints would be misread\n{done.stderr}")
    print(f"{passed} passed, {failed} failed")
    return failed > 0


if __name__ == "__main__":
    sys.exit(main())
