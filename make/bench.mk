# Benchmarks. See bench/README.md.
#
#   make figures        measures most figures of the README and the manual, and writes their tables (3 hours, idle);
#                       ONLY=hard,plan measures only these
#   make papers-full    `make papers` with larger sizes and the tables on public models; continues if interrupted
#   make bench          speed on twelve public models, or on generated ones
#   make bench-stores   every store beside Spin's, on the model of Spin's chapter on them
#   make bench-rate     whether a store gets slower as it fills, up to 50 million states
#   make bench-caching  of `make papers-full`, only Table 2 of state caching
#   make bench-sweep    and only its Table 3, on the sweep-line
#   make bench-nets     what an event of a net costs, from 20 to 20,000 transitions
#   make bench-cycles   what looking for cycles costs, and how long lassos are, beside Spin
#   make bench-promela  speed and memory beside Spin on thirteen models, and from text to verdict
#   make bench-events   events per second beside Spin on every large Promela model: the mean and the worst
#   make bench-plan     the automatic plan on one core, compared with spin -run on 26 cases
#   make bench-hard     the default check on large real models, on one and two cores and beside Spin, 60 s each
#   make bench-large    the default check on models of 10^7 states and more, in 2 GiB and 30 s each
#   make bench-scaling  the default check on the same models, estimated for 4, 16 and 64 cores
#   make bench-ranks    the same on two ranks against two threads, and the cost of a message
#   make bench-audit    what the audit adds to the time of the default check
#   make bench-threads  one thread against two, and against Spin's multi-core modes
#   make bench-prepare  time and memory from the text of a model to its first state
#   make bench-methods  prints the figures on reductions, caching and pseudo-root states
#   make bench-reports  compares five reports with Spin's and Rumur's, and saves them in build/reports; needs both tools
#   make bench-split    time and memory of conform --split, up to a million lines
#   make bench-timing   how a time limit is shared between two searches, and whether nets are read in linear time

.PHONY: figures bench bench-stores bench-rate bench-caching bench-sweep bench-nets bench-cycles bench-promela bench-plan bench-threads
.PHONY: bench-events bench-audit bench-hard bench-large bench-scaling bench-ranks bench-prepare bench-timing papers papers-full paper-tools
.PHONY: bench-methods bench-reports bench-split

figures: has-models all
	@bench/figures.py --cairn build/cairn $$(echo '$(ONLY)' | tr , ' ')

bench: all
	@bench/run.py --cairn build/cairn

PAPERS = bench/repeat_papers.py --cairn build/cairn
paper-tools:
	@scripts/setup papers
	@$(MAKE) --no-print-directory configure
	@ninja -C build program

papers: paper-tools
	@$(PAPERS) --folder build/papers

papers-full: has-models paper-tools
	@$(PAPERS) --folder build/papers-full --size full

bench-caching: has-models paper-tools
	@$(PAPERS) --folder build/bench-caching --size full caching-table-2

bench-sweep: has-models paper-tools
	@$(PAPERS) --folder build/bench-sweep --size full caching-table-3

bench-nets: all
	@bench/nets.py --cairn build/cairn

bench-promela: all
	@bench/promela.py --cairn build/cairn --repeat 3

bench-events: all
	@bench/event_rate.py --cairn build/cairn

bench-plan: all
	@bench/plan.py --cairn build/cairn

bench-audit: all
	@bench/audit.py --cairn build/cairn

bench-hard: all
	@bench/hard.py --cairn build/cairn

bench-large: all
	@bench/large.py --cairn build/cairn

bench-scaling: all
	@bench/scaling.py --cairn build/cairn

bench-ranks: all
	@bench/ranks.py --cairn build/cairn

bench-threads: all
	@bench/threads.py --cairn build/cairn

bench-cycles: all
	@ninja -C build bench/cycles_bench
	@bench/cycles.py --cairn build/cairn --bench build/bench/cycles_bench

# What it measured before is not measured again: RESULTS is kept.
RESULTS ?= build/chapter.jsonl
bench-stores: all
	@bench/public.py models/promela/spin-book/leader-n7.pml
	@bench/public.py --run build/cairn bench bench/suites/chapter.tsv --results $(RESULTS) --table md \
	  --chart build/chapter.svg

bench-rate: all
	@ninja -C build bench/store_bench
	@bench/rate.py

bench-prepare: all
	@bench/prepare.py --cairn build/cairn --largest

bench-timing: all
	@bench/timing.py --cairn build/cairn

bench-split: all
	@bench/split.py build/cairn

bench-methods: has-models all
	@bench/spin_states.py
	@bench/reduced.py
	@bench/reduced.py --suite beem
	@bench/later.py --callgrind --from 100000 --times 2 loyd.2 frogs.3 telephony.3 rether.3
	@bench/defaults.py
	@bench/pseudo_root.py --least 10000 --most 400000

bench-reports: all
	@bench/explain.py --cairn build/cairn
	@bench/figures.py --tables
