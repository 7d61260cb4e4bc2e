# What .ci/run calls after `make check`, and more of the same. See tests/README.md.
#
#   make check-full     the other tests on the release build: larger samples, MPI and the reference models
#   make style          clang-format, cppcheck, flake8 and mypy
#   make lint           clang-tidy on the files affected by changes since the commit in .ci/tidy-base
#   make lint-all       cppcheck and clang-tidy on every file
#   make lint-base      `make lint` and the tests of a changed web page, then records HEAD there
#   make sanitize       units, faults and other seeds under AddressSanitizer and UndefinedBehaviorSanitizer
#   make race           the tests of threads under ThreadSanitizer
#   make fuzz           every fuzz target for FUZZ_SECONDS over its corpus
#   make check-cluster  --mpi on hosts in network namespaces, with Open MPI, MPICH and Slurm; needs root
#   make check-all      every test that has not passed with the current files; TIME=90m, SHARD=2/8 and ONLY=TEXT limit it

FUZZ_SECONDS ?= 30
# Line numbers are all the debug information that a sanitizer's report uses.
LINE_NUMBERS = -Ddebug=false -Dc_args=-g1

.PHONY: check-full style lint lint-all lint-base sanitize race fuzz check-cluster check-all configure-sanitize compile-sanitize

check-full: setup
	@$(MAKE) --no-print-directory configure
	@tools/check.py build --suite full --no-suite deferred

style:
	@scripts/setup style
	@$(MAKE) --no-print-directory configure
	@tools/check.py build --no-rebuild --suite lint

# The files that only the browser's build compiles need Emscripten's headers.
lint: setup
	@$(MAKE) --no-print-directory all
	@git diff --quiet "$$(cat .ci/tidy-base)" -- src/base/system/wasm.c src/cli/browser.c; test $$? -ne 1 || scripts/web --lint
	@tools/lint.py tidy

lint-all: setup
	@$(MAKE) --no-print-directory all
	@tools/lint.py cppcheck-all; status=$$?; tools/lint.py tidy-all && exit $$status

lint-base: lint check-web-changes
	@tools/lint.py cppcheck
	@test -z "$$(git status --porcelain)" || { echo "Commit your changes first." >&2; exit 1; }
	@git rev-parse HEAD >.ci/tidy-base

# clang, so that both compilers see the code every time. Fuzzing takes the same build.
# Most tests start many short processes. Without -no-pie, each first relocates the sanitizers' tables.
configure-sanitize build-sanitize/build.ninja: setup
	@CC=clang-22 scripts/configure build-sanitize --werror -Dfuzz=true -Doptimization=1 $(LINE_NUMBERS) -Db_ndebug=false \
	  -Db_sanitize=address,undefined -Db_lundef=false -Dc_link_args=-no-pie

compile-sanitize: configure-sanitize
	@ninja -C build-sanitize cairn

sanitize: configure-sanitize
	@tools/check.py build-sanitize --suite sanitize --no-suite deferred

# Its models are small, so optimising would take longer than it saves.
race: setup
	@scripts/configure build-race -Doptimization=0 $(LINE_NUMBERS) -Db_sanitize=thread
	@ninja -C build-race cairn
	@tests/cli/run.py races.py --cairn build-race/cairn --source .

fuzz: configure-sanitize
	@tools/fuzz.py build-sanitize $(FUZZ_SECONDS)

check-cluster:
	@if unshare -n -u -m true 2>/dev/null && test "$$(id -u)" -eq 0; then \
	  scripts/setup cluster && $(MAKE) --no-print-directory all && tests/cluster/run.py --cairn build/cairn --source .; \
	else echo "SKIPPED: make check-cluster needs root, and network namespaces"; fi

# GNU time takes its format from a variable TIME, so only that of the command line counts.
given = $(if $(filter command line,$(origin $(1))),$(2) '$($(1))')
unexport TIME
check-all: setup
	@MAKEFLAGS= tools/check_all.py $(call given,TIME,--time) $(call given,SHARD,--shard) $(call given,ONLY,--only) \
	  race fuzz lint-all vscode check-vscode check-web-all check-cluster $(addprefix platform-,$(PLATFORMS))
