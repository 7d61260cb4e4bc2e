# Long runs that CI only samples. See tests/README.md.
#
#   make public-models  downloads the reference models, which most of these need, into public-models/
#   make counts         counts of all reference models up to two million states, both compilers, every exact store
#   make promela        Promela: counts of all reference models, their automata and random models beside Spin
#   make spin           30 command sequences of Spin's users and 2,000 random models, with the real Spin and with cairn spin
#   make spin-answers   renews tests/spin-answers: the tests of Meson's suite `spin` ask the real Spin
#   make nets           Petri nets: counts of all reference nets up to two million markings, formulas, random nets
#   make soundness      every way to search: on a million tiny random systems, then on real models (hours)
#   make por            --check por on all reference models
#   make audit          the audit passes on all reference models, and catches the false proofs of the past (an hour)
#   make grammar        the reductions on 100,000 random models from the grammars of Promela and DVE (an hour of CPU)
#   make grammar-coverage  the branches of the reductions that the first 3,000 of these take
#   make symbolic       the symbolic engine against the explicit one and published counts, also on 20,000 random models (hours)
#   make ltl            a hundred thousand formulas against their meaning, and the table of sizes beside Spin's
#   make budget         is the memory budget kept: every store and order, on models far too large
#   make models         the small models in every way to search (minutes)
#   make checkpoint     searches with every method are killed and resumed, and must end with the same results (minutes)
#   make ranks          --mpi: counts of 60 reference models on 2, 3 and 4 ranks; 20 runs lose a rank and resume
#   make mutants        do the tests notice small wrong changes of the program? (hours)
#   make truth          what lossy stores print against what they omit; 5,000 random combinations of options

.PHONY: counts promela spin nets soundness por ltl budget models checkpoint ranks mutants truth
.PHONY: audit grammar grammar-coverage symbolic spin-answers test-programs public-models has-models

test-programs: configure
	@ninja -C build

CORES = $$(nproc 2>/dev/null || sysctl -n hw.ncpu)

public-models:
	@tools/download.py

# The tests skip what needs the public models. A target that is asked for by name fails instead: at once, or after its
# random part if it has one that needs none.
has-models:
	@bench/public.py

checkpoint: all
	@tests/checkpoint/run.py --cairn build/cairn --kills 10 -v

ranks: has-models all
	@tests/cli/run.py ranks_long.py --cairn build/cairn --source .

counts: has-models all
	@tests/counts/run.py --cairn build/cairn --most 2000000 --compilers tcc,cc
	@for store in tree collapse automaton; do tests/counts/run.py --cairn build/cairn --most 2000000 --store $$store || exit 1; done
	@tests/counts/orders.py --cairn build/cairn --most 50000 --lean 200000

spin: all
	@tests/promela/scripts.py --cairn build/cairn --all
	@tests/promela/random_scripts.py --cairn build/cairn --count 2000
	@bench/deep_errors.py --cairn build/cairn

# The stored answers are replaced only if all tests pass.
spin-answers: setup test-programs
	@rm -rf build/spin-answers && mkdir build/spin-answers
	@CAIRN_RENEW_SPIN="$(CURDIR)/build/spin-answers" tools/check.py build --suite spin
	@tests/spin_answers.py build/spin-answers

promela: has-models test-programs
	@tests/promela/counts.py --cairn build/cairn --compilers tcc,cc
	@tests/promela/counts.py --cairn build/cairn --most 500000 --stores tree,collapse,automaton
	@tests/promela/cases.py --cairn build/cairn
	@tests/promela/differences.py --cairn build/cairn
	@tests/promela/automata.py --dump build/tests/promela/promela_dump
	@tests/promela/random_spin.py --cairn build/cairn --count 10000
	@tests/promela/random_verdicts.py --cairn build/cairn --count 20000
	@tests/promela/random_verdicts.py --cairn build/cairn --count 5000 --plan
	@tests/promela/plan.py --cairn build/cairn

nets: has-models all
	@tests/pnml/counts.py --cairn build/cairn --most 2000000 --stores full,tree,comback,comback:numbers+cache=100+shorten
	@tests/pnml/formulas.py --cairn build/cairn --most 2000000
	@tests/pnml/random_nets.py --cairn build/cairn --count 2000
	@tests/pnml/special_nets.py --cairn build/cairn --count 5000
	@tests/pnml/questions.py --cairn build/cairn --most 500000
	@tests/pnml/techniques.py --cairn build/cairn --count 5000
	@tests/pnml/techniques.py --cairn build/cairn --count 5000 --temporal
	@tests/pnml/contest.py --cairn build/cairn
	@tests/pnml/contest.py --cairn build/cairn --table contest-all --time 10

soundness: test-programs
	@build/tests/soundness/reductions -n 1000000
	@build/tests/soundness/soundness -n 1000000
	@build/tests/soundness/soundness -n 1000000 -w 4 -c por
	@for way in comback/cache comback~/cache; do build/tests/soundness/soundness -n 50000 -w 4 -c $$way || exit 1; done
	@build/tests/soundness/formulas -n 1000000 -s 1000000
	@for point in claims fairness; do tests/soundness/random_runs.py $$point --count 5000 || exit 1; done
	@tests/soundness/random_joins.py --count 5000
	@tests/soundness/random_sharing.py --count 5000
	@tests/soundness/random_vacuity.py --count 2000
	@build/tests/soundness/pressure -n 100000
	@build/tests/soundness/cycles -n 1000000
	@build/tests/soundness/soundness -p 5 -w 2 -n 100000 -c /none
	@build/tests/soundness/soundness -p 5 -w 2 -n 50000 -c cache
	@build/tests/soundness/formulas -p 5 -n 100000
	@build/tests/soundness/cycles -p 5 -n 100000
	@bench/public.py
	@tests/soundness/models.py --cairn build/cairn
	@python3 tests/soundness/por.py --cairn build/cairn --most 200000 $(addprefix --reduce ,por por:alone por:chosen por:stubborn)
	@tests/soundness/once.py --cairn build/cairn --dve 20000 --nets 60 --promela 100 --limits
	@for kind in mixed sync promela; do tests/backward/random_models.py --kind $$kind --count 1000 || exit 1; done
	@for kind in mixed promela; do tests/backward/random_models.py --lists --kind $$kind --count 1000 || exit 1; done
	@tests/soundness/independence.py --cairn build/cairn --most 10000

audit: has-models all
	@tests/audit/reference_models.py --cairn build/cairn
	@tests/audit/without_fixes.py

grammar: all
	@CAIRN_CPUS=1 tests/soundness/grammar/run.py --cairn build/cairn --count 100000 --jobs $(CORES)
	@CAIRN_CPUS=1 tests/soundness/grammar/priorities.py --cairn build/cairn --count 10000 --jobs $(CORES)

grammar-coverage: all
	@CAIRN_CPUS=1 tests/soundness/grammar/coverage.py --count 3000

IN_FILES = CAIRN_CPUS=1 tests/soundness/grammar/engines_files.py --cairn build/cairn
symbolic: all
	@CAIRN_CPUS=1 tests/soundness/grammar/engines.py --cairn build/cairn --count 20000 --jobs $(CORES)
	@CAIRN_CPUS=1 tests/soundness/grammar/cycles.py --cairn build/cairn --count 12000 --jobs $(CORES)
	@CAIRN_CPUS=1 tests/soundness/grammar/coarse.py --cairn build/cairn --count 5000 --jobs $(CORES)
	@CAIRN_CPUS=1 tests/soundness/grammar/data.py --cairn build/cairn --count 5000 --jobs $(CORES)
	@tests/pnml/special_nets.py --cairn build/cairn --symbolic --count 5000
	@tests/pnml/examinations.py --cairn build/cairn --count 5000
	@bench/public.py
	@$(IN_FILES) own cases
	@$(IN_FILES) own cases --stress collect,retrace
	@$(IN_FILES) reference --stress ranges --most 100000 --explicit 100000 --seconds 3
	@$(IN_FILES) reference --stress sets --most 100000 --explicit 100000 --seconds 3
	@$(IN_FILES) own reference --stress hide --most 100000 --explicit 100000 --seconds 3
	@$(IN_FILES) reference ltsmin --seconds 30 --explicit 1000000
	@tests/ltl/beem.py --cairn build/cairn --engine symbolic

por: has-models all
	@tests/soundness/por_conditions.py --cairn build/cairn --shared --jobs $(CORES)

models: all
	@tests/models/run.py --all build/cairn

mutants:
	@tools/mutants.py

ltl: test-programs
	@build/tests/ltl/words -n 100000
	@tests/ltl/table.py --sizes build/tests/ltl/sizes

budget: all
	@tests/budget/run.py --cairn build/cairn
	@tests/budget/cycles.py --cairn build/cairn

truth: has-models test-programs
	@bench/public.py --run build/tests/truth/truth -t -r 20 -m 30 -n 30000 -s
	@tests/truth/options.py --cairn build/cairn -n 5000
