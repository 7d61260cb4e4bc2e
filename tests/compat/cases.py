"""The commands from which generate.py makes golden files. A release is given those that it accepts."""

HOLDS = "--ltl '[]<>(a == 3) -> []<>(a > 2)'"
FAILS = "--ltl '<>[](a == 0)'"

# Arguments of `cairn check` that find an error or a witness, or with a log those of `cairn conform`.
TRAILS = {
    "log-mismatch": "logged.pml logged.log -D STEP=2",
    "log-violated": "logged.pml logged.log -D STEP=1",
    "dve-invariant": "counters.dve --invariant 'a + c < 4'",
    "dve-model-error": "handshake.dve",
    "dve-ltl": f"counters.dve {FAILS}",
    "dve-ltl-two-errors": "counters.dve --ltl '[](6 / a > 0 && 6 % b < 9)'",
    "dve-hoa": "counters.dve --claim stays.hoa",
    "dve-auto": "counters.dve --invariant 'a + c < 4' --reduce auto",
    "promela-assertion": "workers.pml -D LIMIT=3",
    "promela-invariant": "workers.pml --invariant 'a < 2' --invariant 'b < 2'",
    "promela-include": "queue.pml",
    "promela-channels": "queue.pml --send-full lose --end-queues empty",
    "promela-spin": "queue.pml --spin",
    "promela-layout": "spawn.pml",
    **{f"promela-bound-{n}": f"bounds.pml -D CASE={n}" for n in range(1, 6)},
    "promela-no-claim": "formulas.pml --claim none --invariant 'a < 2'",
    "promela-never": "never.pml",
    "promela-progress": "workers.pml --property progress",
    "promela-hoa": "workers.pml --claim stays.hoa",
    "promela-hoa-stream": "workers.pml --claim stream.hoa",
    "promela-generalised": "workers.pml --cycles scc --ltl '<>[](a != 1) || <>[](b != 1)'",
    "unnamed": "unnamed.pml",
    "unnamed-2": "unnamed.pml --claim ltl_2",
    "formulas": "formulas.pml",
    "formulas-2": "formulas.pml --claim ltl_2",
    "formulas-3": "formulas.pml --claim ltl_3",
    "formulas-ltl": f"formulas.pml --claim none {FAILS}",
    "rendezvous-weak": "fair-rendezvous.pml --fairness weak",
    "rendezvous-auto": "fair-rendezvous.pml --reduce auto",
    "endless": "endless-assert.pml",
    "embedded": "embedded.pml --allow-c",
    "embedded-ltl": "embedded.pml --allow-c --ltl '<>(b == 1)'",
    "initial-values": "initial-values.pml --allow-c",
    "pnml": "ring.pnml --invariant 'd < 2'",
    "pnml-ltl": "ring.pnml --ltl '<>(d == 14)'",
    "pnml-hoa-stream": "ring.pnml --claim stream.hoa",
    "c": "grid.c --invariant '!corner'",
    "c-ltl": "grid.c --ltl '<>corner'",
}

# Arguments of `cairn check` for searches that are saved midway.
CHECKPOINTS = {
    "default": "counters.dve",
    "auto": "counters.dve --reduce auto",
    "auto-dfs": "counters.dve --reduce auto --order dfs",
    "migrated": "counters.dve --move-after 20",
    "late-error": "counters.dve --invariant 'a + b + c < 17' --invariant 'a - -b < 99' --seed 7 --stats",
    "early-error": "counters.dve --invariant 'a < 1' --keep-going",
    "edge-lean": "counters.dve --reduce edge-lean",
    "sleep": "counters.dve --order dfs --reduce sleep:2",
    "goal": "counters.dve --plan none --reachable 'a + b + c == 17'",
    "cache": "counters.dve --store full --forget cache,size=900",
    "sweep-line": "counters.dve --store full --forget sweep-line --progress c",
    "pseudo-root": "ring.pnml --order best:pseudo-root --forget pseudo-root",
    "ltl-invariant": f"counters.dve {HOLDS} --invariant 'c < 8'",
    "hoa": "counters.dve --claim empty.hoa",
    "promela-hoa": "workers.pml --claim empty.hoa",
    "promela-define": "workers.pml -D LIMIT=50 --spin",
    "formulas-named": "formulas.pml --claim named",
    "formulas-1": "formulas.pml --claim ltl_1",
    "formulas-2": "formulas.pml --claim ltl_2",
    "embedded": "embedded.pml --allow-c --keep-going",
    "pnml": "ring.pnml",
    "pnml-ltl": f"ring.pnml {HOLDS}",
    "c": "grid.c",
}

for store in ["full", "tree", "collapse", "automaton", "comback", "compact:40", "bitstate:3,1M", "bitline:3,1M"]:
    CHECKPOINTS["store-" + store.split(":")[0]] = f"counters.dve --store {store}"
# The invariant makes the queue proviso necessary.
for name, words in [("tree", "--store tree"), ("collapse", "--store collapse"), ("automaton", "--store automaton"),
                    ("migrated", "--move-after 20")]:
    CHECKPOINTS["proviso-" + name] = f"counters.dve --reduce auto --invariant 'c < 8' {words}"
for order in ["bfs", "dfs", "bbfs:5", "alt:2,3", "best:a+b", "random"]:
    CHECKPOINTS["order-" + order.split(":")[0]] = f"counters.dve --order {order}"
for engine in ["ndfs", "scc", "owcty"]:
    CHECKPOINTS[engine] = f"counters.dve {HOLDS} --cycles {engine}"
    CHECKPOINTS[engine + "-auto"] = f"workers.pml {HOLDS} --cycles {engine} --reduce auto"
for model in ["workers", "atomic", "spinning"]:
    for reduction in ["none", "merge", "auto"]:
        name, words = f"{model}-{reduction}", f"{model}.pml" + ("" if reduction == "none" else f" --reduce {reduction}")
        TRAILS[name] = f"{words} --invariant 'a < 2 || b < 2'"
        TRAILS[name + "-ltl"] = f"{words} {FAILS}"
        TRAILS[name + "-weak"] = f"{words} {FAILS} --fairness weak"
        CHECKPOINTS[name] = words
        if model != "spinning":  # a liveness verdict would depend on the runs that never leave `atomic`
            CHECKPOINTS[name + "-ltl"] = f"{words} {HOLDS}"
            CHECKPOINTS[name + "-weak"] = f"{words} {HOLDS} --fairness weak"
TRAILS["workers-auto-strong"] = f"workers.pml --reduce auto {FAILS} --fairness strong"
CHECKPOINTS["store-sorted"] = "counters.dve --store sorted --invariant 'a + b + c < 17'"
CHECKPOINTS["threads-sorted-por"] = "counters.dve --threads 2 --store sorted --reduce auto --invariant 'c < 8'"
# Small trees are pruned only under a scale, and the number of stored states depends on it.
VARIABLES = dict.fromkeys(["pruned-cache", "pruned-sweep"], {"CAIRN_SCALE": "1000000"})
CHECKPOINTS["pruned-cache"] = "counters.dve --forget cache --memory 1G --invariant 'a + b + c < 17'"
CHECKPOINTS["pruned-sweep"] = "counters.dve --forget sweep-line --progress c,a --invariant 'a + b + c < 17'"
CHECKPOINTS["threads"] = "counters.dve --threads 3"
CHECKPOINTS["threads-tree-por"] = "counters.dve --threads 2 --store tree --reduce auto --invariant 'c < 8'"
CHECKPOINTS["threads-owcty"] = f"counters.dve --threads 2 {HOLDS}"
# The last two end before their limit, so their checkpoints are from the last sweeps over the arcs.
for name, words in [("arcs-logging", f"{HOLDS} --fairness weak"),
                    ("arcs-sweeping", "--ltl '[]<>(a == 3)' --fairness weak"),
                    ("arcs-violated", f"{FAILS} --fairness strong --keep-going")]:
    CHECKPOINTS[name], VARIABLES[name] = f"counters.dve {words} --store sorted --memory 1G", {"CAIRN_SCALE": "300"}
# Every cycle has states that were expanded before the checkpoint.
CHECKPOINTS["owcty-violated"] = "counters.dve --ltl '<>(c > 0)' --cycles owcty --keep-going"
CHECKPOINTS["threads-net"] = "ring.pnml --threads 2"
CHECKPOINTS["implied-safety"] = "workers.pml --ltl '<> (a == 0)' --reduce merge"
CHECKPOINTS["workers-auto-strong"] = f"workers.pml --reduce auto {HOLDS} --fairness strong"
CHECKPOINTS["planned"] = "workers.pml --plan auto --plan-after 20 --ltl '<> (a == 0)' --ltl '[] (a < 4)'"

# Several properties: one is verified and one violated when the third is saved.
SEVERAL = f"--ltl '<> (a == 0)' --ltl '[] (a < 1)' {HOLDS}"
PLANNED = "--plan auto --plan-after 20"
CHECKPOINTS["several"] = f"workers.pml --plan none {SEVERAL}"
CHECKPOINTS["several-threads"] = f"counters.dve --threads 2 {SEVERAL}"
CHECKPOINTS["several-planned"] = f"workers.pml {PLANNED} {SEVERAL}"
CHECKPOINTS["planned-safety"] = f"counters.dve {PLANNED} --invariant 'c < 8'"
CHECKPOINTS["planned-threads"] = f"counters.dve {PLANNED} --invariant 'c < 8' --threads 2"
CHECKPOINTS["threads-cache"] = "counters.dve --threads 2 --forget cache,size=900"
CHECKPOINTS["shared"] = "paths.pml -D LAST --plan auto --plan-after 20 --threads 1"
CHECKPOINTS["shared-threads"] = "paths.pml -D LAST --plan auto --plan-after 20 --threads 2"
CHECKPOINTS["symmetric"] = "users.pml --reduce symmetry"
CHECKPOINTS["symmetric-planned"] = f"users.pml {PLANNED} --threads 1"
CHECKPOINTS["orbits-safety"] = "orbits.pml --reduce symmetry --claim none"
CHECKPOINTS["orbits-served"] = "orbits.pml --reduce symmetry --claim served"
CHECKPOINTS["orbits-waits"] = "orbits.pml --reduce symmetry --claim waits"
CHECKPOINTS["orbits-planned"] = f"orbits.pml {PLANNED} --threads 1"
TRAILS["blocked-start"] = "starts.pml -D BLOCKS"
TRAILS["many-starts"] = "starts.pml"
CHECKPOINTS["encoded"] = "wide.pml --plan none --threads 2"
CHECKPOINTS["joined"] = "paths.pml --reduce auto --property safety"
TRAILS["paths"] = "paths.pml --reduce auto --claim low"
TRAILS["paths-weak"] = "paths.pml --reduce auto --ltl '<> [] (y == 2)' --fairness weak"
CHECKPOINTS["xs-unreduced"] = "xs-and-else-of-receiver.pml --plan none --order dfs --keep-going"
TRAILS["large-process"] = "large-process-slots.pml -D CASE=1 -D PID=5"
CHECKPOINTS["large-process"] = "large-process-slots.pml -D CASE=1 -D PID=0"

# Both causes of a failed access to an array of channels are one fault, and those of claims follow it.
for name, words in [("missing", "-D CASE=1"), ("index", "-D CASE=2"), ("claim", "-D CASE=3 --claim never_0")]:
    TRAILS["channel-array-" + name] = f"channel-array.pml {words}"
    CHECKPOINTS["channel-array-" + name] = f"channel-array.pml {words} --keep-going"
TRAILS["channel-array-invariant"] = "channel-array.pml --invariant 'len(a[i]) < 5'"

# Models with errors that 2336d194 misses. In "finished" cases, it has wrongly verified the first property.
MISSED = {
    "missed-goto": "goto-loop.pml --reduce auto --ltl '[] (g == 0)'",
    "missed-goto-planned": f"goto-loop.pml {PLANNED} --ltl '<> [] (g == 0)'",
    "missed-goto-threads": "goto-loop.pml --reduce auto --threads 2 --ltl '[] (g == 0)'",
    "missed-goto-finished": "goto-loop.pml --reduce auto --ltl '[] (g == 0)' --ltl '[] (g < 2)'",
    "missed-channel": "channel-variable-cuts-no-cycle.pml --reduce auto",
    "missed-xs": "xs-and-else-of-receiver.pml --reduce auto",
    "missed-xs-planned": f"xs-and-else-of-receiver.pml {PLANNED}",
    "missed-computed": "computed-constant.pml --reduce por:always",
    "missed-provided": "provided.pml",
    "missed-provided-finished": "provided.pml --plan none --ltl '<> (turn == 1)' --ltl '[] (turn < 3)'",
    **{f"missed-{place}": f"dropped.pml -D CASE={i + 1}"
       for i, place in enumerate(["print", "discard", "initial", "enabled"])},
}
CHECKPOINTS.update(MISSED)
# Likewise for d2d5d3e0.
LOST = {
    "lost-receive": "receive-from-indexed-channel.pml --reduce auto",
    "lost-initial": "initial-value-copied-then-overwritten.pml --reduce auto",
    "lost-initial-planned": f"initial-value-copied-then-overwritten.pml {PLANNED}",
    "lost-initial-finished": "copied.pml --reduce dead --property safety --ltl '<> (n == 0)'",
    "lost-pid": "initialiser-indexed-by-pid.pml --reduce auto",
    "lost-element": "array-indexed-by-own-element.pml --reduce auto",
    "lost-rendezvous": "run-starts-rendezvous-receiver.pml --reduce auto",
    "lost-folded": "bad-index-beside-constant-test.pml --reduce auto",
    "lost-restart": "restarted-worker-passes-guard.pml --reduce auto",
    "lost-xr": "xr-with-variable-index.pml --reduce auto",
    "lost-location": "symmetry-location-of-ended-worker.pml --reduce auto",
    "lost-symmetric-xr": "symmetry-xr-name-and-variable.pml --reduce auto",
    "lost-else": "else-beside-send.pml --reduce por:stubborn",
    "lost-priority": "priority-of-ended-process-in-option.pml --ltl '[] (get_priority(1) != 0)'",
}
CHECKPOINTS.update(LOST)
TRAILS["paths-formula"] = "paths.pml --reduce auto --claim none --ltl '[] (y != 1)'"
TRAILS["symmetric"] = "users.pml --reduce symmetry --ltl '<> (1 == 0)'"
TRAILS["merged-initialiser"] = "merged-initialiser.pml --reduce merge"
TRAILS["merged-priority"] = "setup-priority.pml -D BAD --reduce merge"
CHECKPOINTS["priority-auto"] = "setup-priority.pml --reduce auto"
CHECKPOINTS["priority-planned"] = f"setup-priority.pml {PLANNED}"
# The writers of format 24 misread these, or reduced them unsoundly.
CHECKPOINTS["overlooked-receiver"] = "started-receiver.pml --reduce auto --no-audit"
CHECKPOINTS["overlooked-stall"] = "held-up.pml --reduce merge"
CHECKPOINTS["stall-violated"] = "held-up.pml --reduce merge --ltl '[] !raised' --ltl '<> [] (begun < 2)'"
CHECKPOINTS.update({f"overlooked-meaning-{n}": f"revised.pml -D CASE={n}" for n in range(1, 8)})
TRAILS.update({f"revised-{n}": f"revised.pml -D CASE={n} -D ALARM" for n in range(1, 8)})
CHECKPOINTS.update({f"overlooked-scope-{n}": f"scoped.pml -D CASE={n}" for n in (1, 2, 4, 5)})
TRAILS.update({f"scoped-{n}": f"scoped.pml -D CASE={n} -D ALARM" for n in (1, 2, 3, 4, 6)})
TRAILS["both-revisions"] = "scoped.pml -D CASE=6 --invariant 'P[0]:late[1] == 0'"
CHECKPOINTS["overlooked-accept"] = "accepting.pml --property acceptance"
TRAILS["idle-accept"] = "accepting.pml -D ALARM --property safety,acceptance --reduce auto"
TRAILS["merged-stall"] = "held-up.pml --reduce merge --invariant !raised"
TRAILS["merged-xr"] = "merged-xr.pml --reduce merge"
CHECKPOINTS["provided-violated"] = "provided.pml --plan none --ltl '[] (n < 2)' --ltl '[] (turn < 3)'"

for memory in ["tso", "pso", "ra"]:
    words = f"delayed.pml --memory-model {memory}"
    TRAILS[f"delayed-{memory}"] = f"{words} -D CASE=0"
    TRAILS[f"delayed-{memory}-ltl"] = f"{words} -D CASE=1 --ltl '<> (inside == 1)'"
    TRAILS.update({f"delayed-{memory}-{n}": f"{words} -D CASE={n} --invariant 'inside == 0'" for n in (2, 3, 4)})
    CHECKPOINTS[f"delayed-{memory}"] = f"{words} -D CASE=1"
# The writer of format 30 takes these atomic instructions for fences.
for memory, n in [("pso", 2), ("ra", 4)]:
    CHECKPOINTS[f"overlooked-delayed-{memory}-{n}"] = f"delayed.pml --memory-model {memory} -D CASE={n}"
CHECKPOINTS["delayed-tso-2"] = "delayed.pml --memory-model tso -D CASE=2"
# Version 1.1.0 records only the first of these headers.
for name in "plain", "comment", "macro":
    CHECKPOINTS[f"included-{name}"] = f"included-{name}.pml --allow-c"
    TRAILS[f"included-{name}"] = f"included-{name}.pml --allow-c --invariant 'a < 3'"
CHECKPOINTS["included-continued"] = "included.c"
# Up to version 1.1.0, fairness premises are translated.
for name, words in [("", ""), ("-weak", " --fairness weak"), ("-ndfs", " --cycles ndfs")]:
    TRAILS["premises" + name] = "links.pml --claim stuck" + words
    CHECKPOINTS["premises" + name] = "links.pml --claim goes_round --plan none" + words
# Several initial states, stated fairness and properties of steps.
TRAILS |= {"marked-stop": "marked.pml --claim second", "marked-step": "marked.pml --claim rises"}
CHECKPOINTS |= {"marked-fair": "marked.pml --claim first --plan none",
                "marked-step": "marked.pml --claim first_rises --plan none"}
# Binders, definitions, arrays of two dimensions and an unordered channel.
TRAILS |= {"votes-count": "votes.pml -D FICKLE --claim one_leader",
           "votes-forall": "votes.pml --claim each_leads",
           "votes-overflow": "votes.pml --claim none --property no-overflow",
           "votes-witness": "votes.pml --claim none --reachable '<> [] elected(1)'"}
CHECKPOINTS |= {"votes": "votes.pml", "votes-reduced": "votes.pml --property safety --reduce auto",
                "votes-fair": "votes.pml --claim some_leader --plan none",
                "votes-step": "votes.pml --claim votes_stay --plan none"}
# Cycles on disk, under stated fairness and with premises.
TRAILS |= {"arcs-stated": "votes.pml --claim each_leads --store sorted",
           "arcs-premises": "links.pml --claim stuck --store sorted"}
for name, words in [("arcs-stated", "votes.pml --claim some_leader"),
                    ("arcs-premises", "links.pml --claim goes_round")]:
    CHECKPOINTS[name], VARIABLES[name] = f"{words} --store sorted --memory 1G", {"CAIRN_SCALE": "300"}

# Refinement, by lines and by values.
for name, words in [("lines", ""), ("selected", " -D RACE --only ticket"), ("ignored", " -D RACE --ignore DEBUG.*"),
                    ("values", " -D RACE -D SHOWN"), ("reduced", " --reduce auto")]:
    TRAILS["refines-" + name] = "tickets.pml --refines tickets-spec.pml" + words
# Lassos that are found among representatives: of processes under each kind of fairness, and of values.
SETTLES = "--reduce symmetry --claim none --ltl 'forall (i : 0 .. 3) { <> [] (owner != i) }'"
TRAILS |= {"orbits-stated": f"orbits.pml {SETTLES}",
           "orbits-weak": f"users.pml {SETTLES} --fairness weak",
           "orbits-strong": f"users.pml {SETTLES} --fairness strong",
           "orbits-values": "orbits.pml " + SETTLES.replace("0 .. 3", "1 .. 3").replace("owner", "note")}
# Recursive definitions, binders over messages and actions.
TRAILS["routes"] = "routes.pml --claim acyclic"
CHECKPOINTS["routes"] = "routes.pml --claim bounded --plan none"

# The same as CHECKPOINTS, on two MPI ranks.
SETS = {
    "ranks": "counters.dve",
    "ranks-several": f"counters.dve {SEVERAL}",
    "ranks-planned": f"counters.dve {PLANNED} --invariant 'c < 8'",
    "ranks-shared": f"paths.pml -D LAST {PLANNED}",
    "ranks-symmetric": "users.pml --reduce symmetry",
    "ranks-votes": "votes.pml --property safety",
    "ranks-missed-goto": MISSED["missed-goto"],
    "ranks-missed-provided": "provided.pml --plan none",
    "ranks-lost-initial": LOST["lost-initial"],
}

# Checks by the symbolic engine, with the seconds between checkpoints and the environment. The last file is kept.
INLINE = {"CAIRN_SYMBOLIC": "inline"}
SNAPSHOTS = {
    "sets-planned": ("mixers.pml", "0.01", {"CAIRN_SCALE": "1000"}),
    "sets-alone": ("wheels.pml --engine symbolic", "0.000001", INLINE),
    "sets-premises": ("links.pml --claim goes_round --engine symbolic", "0.000001", INLINE),
    "sets-votes": ("votes.pml --claim some_leader --engine symbolic", "0.000001", INLINE),
}

# The last checkpoint is written before this many visits of a search; by default 150.
VISITS = {"arcs-sweeping": 100000, "arcs-violated": 100000, "owcty-violated": 270,
          "encoded": 18000, "shared": 300, "shared-threads": 300, "ranks-shared": 300,
          "missed-goto-finished": 100000, "missed-channel": 100, "missed-computed": 50,
          "missed-xs": 100, "missed-xs-planned": 100, "lost-initial-finished": 1000, "lost-location": 20,
          "orbits-safety": 15, "orbits-served": 40, "orbits-waits": 40, "orbits-planned": 40}

# Migrations that only the releases up to 2.0.0 make, and what follows the name of the checkpoint to stop each search
# there. The limits suit 7a918840, built without optimisation. generate.py writes these cases only if they are named.
LOSSY, LATTICE_CYCLES = "counters.dve --allow-lossy", "lattice.dve --ltl '<>[](P0.n > 3)' --cycles ndfs"
MIGRATIONS = {
    "lossy-allowed": (LOSSY, ",0.000001 --max-visits 150"),
    "lossy-allowed-tree": (f"{LOSSY} --move-after 600", ",0.000001 --max-visits 700"),
    "lossy-compact": (f"{LOSSY} --move-after 300", ",0.000001 --memory 13M --max-visits 700"),
    "lossy-bitline": (f"{LOSSY} --move-after 20", ",0.000001 --memory 13M --max-visits 150"),
    "lossy-threads": (f"{LOSSY} --move-after 100 --threads 2", ",0.000001 --memory 16M --max-visits 500"),
    # By 1f784288. The first partition is in tree, from which it now goes on to sorted, and the second in compact.
    "lossy-partition": (f"{LOSSY} --move-after 200 --seed 3 --threads 2", ",0.000001 --memory 16M --max-visits 330"),
    "lossy-into-compact": (f"{LOSSY} --move-after 300", " --memory 13M --time 0.014131"),
    "lossy-into-bitline": (f"{LOSSY} --move-after 300", " --memory 13M --time 0.01486"),
    "lossy-into-compact-ndfs": (f"{LOSSY} --move-after 300 {HOLDS} --cycles ndfs", " --memory 13M --time 0.02037"),
    "estimates": ("lattice.dve --order dfs", " --memory 10950K --compiler tcc --max-visits 50000"),
    "copying-states": (LATTICE_CYCLES, " --memory 13M --compiler tcc --time 6"),
    "copying-colours": (LATTICE_CYCLES, " --memory 13M --compiler tcc --time 8.4"),
}
VARIABLES.update({name: {"CAIRN_CLOCK": "work"} | ({"CAIRN_SCALE": "1000"} if "lossy" in name else {})
                  for name in MIGRATIONS})

# Commands whose JSON keys and value types are recorded.
JSON = [
    "check counters.dve",
    "check counters.dve --store bitstate:3,1M --runs 2",
    "check counters.dve --order dfs --forget cache,size=900 --reduce edge-lean",
    "check handshake.dve",
    "check queue.pml",
    "check workers.pml --reduce auto",
    f"check workers.pml {FAILS}",
    "check ring.pnml",
    "check counters.dve workers.pml",
    "info handshake.dve",
    "info queue.pml",
    "info ring.pnml",
    "sim queue.pml --seed 1",
    "trail queue.pml promela-include.trail",
]
# These commands were inconclusive, since their methods could not check a claim. It is violated.
NOW_VIOLATED = ["check never.pml --order bfs --store tree"]

# A later release may decide these in another way: by a walk, a proof or a reduced search. Their keys must stay, but may
# become null or empty.
DECIDED = [
    *(f"check {model} --plan auto --plan-after 1 {question}" for model, questions in [
        ("ring.pnml", ["--invariant 'd < 2'", "--invariant 'd < 99'", "--property deadlock", "--property one-safe",
                       "--queries ReachabilityDeadlock", "--queries StateSpace", "--ltl '<>(d == 14)'"]),
        ("users.pml", ["", "--reachable true", "--profile"]),
        ("formulas.pml", ["", "--threads 2"])] for question in questions),
    *(f"check seventeen-fuses.pnml {question}" for question in [
        "--property reversible", "--property live", "--property one-safe", "--property deadlock",
        "--property deadlock --reduce auto", "--queries QuasiLiveness", "--queries ReachabilityDeadlock"]),
    "check counters.dve --threads 2",
    "check counters.dve --max-states 10",
    "check formulas.pml",
    "check grid.c",
]
JSON += DECIDED

# Commands whose exit status is recorded.
COMMANDS = [
    "graph formulas.pml --max-states 1000",
    *(f"check never.pml {method}{invariant}" for invariant in ["", " --invariant a<2"]
      for method in ["--forget cache", "--order random", "--reduce edge-lean", "--order bfs --store tree"]),
    "graph counters.dve --format aut",
    *(f"{command} handshake.dve {option}" for command in ["check", "sim --seed 1", "info", "graph"]
      for option in ["-D N=1", "--send-full lose", "--end-queues empty"]),
]

# Arguments for the release's example programs, which are linked with the current library.
CLIENTS = {"verdict": ["handshake.dve", "store=tree"], "functions": []}
