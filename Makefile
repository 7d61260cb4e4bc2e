# Meson does the work (see meson.build). `make help` prints the lines below that begin with two #.
# This file and those in make/ keep to GNU Make 3.81 and the tools of BSD, which macOS has.
#
## make            build the program (build/cairn), the library and the man page
## make try        install what is missing, build the program, and check the README's example
## make check      install what is missing, and run the quick test suite
## make papers     repeat the experiments of the five papers, and write a report
## make install    install to PREFIX (default /usr/local), with DESTDIR in front
## make uninstall  remove it again
## make clean      delete the build folders
##
## Each of these files lists further targets at its top:
##   make/ci.mk        the full test suite, linters, sanitizers and fuzzing
##   make/validate.mk  long comparisons with Spin and with published results
##   make/bench.mk     benchmarks
##   make/package.mk   the archive, the Debian package, and tests of installing and of other platforms
##   make/editors.mk   the extension for VS Code
##   make/web.mk       Cairn in the browser

PREFIX ?= /usr/local
# conda-forge's pkg-config would look for libraries in PREFIX, not in its environment.
unexport PREFIX
# The absolute path. Spaces are hidden from abspath, which would split it there.
empty :=
space := $(empty) $(empty)
prefix := $(subst <space>,$(space),$(abspath $(subst $(space),<space>,$(PREFIX))))
# .ci/run makes warnings errors. A user's compiler may know new ones.
STRICT = $(if $(CAIRN_WERROR),--werror)

.PHONY: all try check install uninstall clean help configure setup setup-build

all: configure
	@ninja -C build product

# The model is wrong on purpose, so the first search must end with status 1.
try: setup-build
	@$(MAKE) --no-print-directory configure
	@ninja -C build program
	@echo
	@echo '$$ build/cairn check models/lock.pml'
	@build/cairn check models/lock.pml; test $$? -eq 1
	@echo '$$ build/cairn check models/lock.pml -D FIXED --quiet'
	@build/cairn check models/lock.pml -D FIXED --quiet

check:
	@scripts/setup check
	@$(MAKE) --no-print-directory configure
	@tools/check.py build --suite quick

# The prefix may differ from the one that the folder was configured with.
install: configure
	@meson configure build -Dprefix="$(prefix)"
	@ninja -C build product
	@meson install -C build --no-rebuild --quiet
	@echo "installed to $(DESTDIR)$(prefix)"

# What is installed, below PREFIX.
SHARED_SUFFIXES = $(if $(filter Darwin,$(shell uname -s)),dylib 1.dylib,so so.1)
INSTALLED = bin/cairn include/cairn/cairn.h include/cairn/model.h $(addprefix lib/libcairn.,$(SHARED_SUFFIXES)) lib/libcairn.a \
  lib/cairn/cairn-mpi.so lib/cairn/bin/spin lib/pkgconfig/cairn.pc share/man/man1/cairn.1 share/bash-completion/completions/cairn.bash \
  share/zsh/site-functions/_cairn share/fish/vendor_completions.d/cairn.fish share/cairn/mpi/mpi.c share/cairn/mpi/ranks.h

uninstall:
	@rm -f $(foreach file,$(INSTALLED),"$(DESTDIR)$(prefix)/$(file)")
	@rm -rf "$(DESTDIR)$(prefix)/share/doc/cairn"
	@rmdir "$(DESTDIR)$(prefix)/lib/cairn/bin" "$(DESTDIR)$(prefix)/lib/cairn" \
	  "$(DESTDIR)$(prefix)/share/cairn/mpi" "$(DESTDIR)$(prefix)/share/cairn" 2>/dev/null || true

clean:
	rm -rf build build-sanitize build-race build-arm build-macos build-posix build-web

help:
	@sed -n 's/^## \{0,1\}//p' Makefile

configure build/build.ninja:
	@scripts/configure build --prefix="$(prefix)" $(STRICT)

setup-build:
	@scripts/setup build

setup:
	@scripts/setup

include make/ci.mk make/validate.mk make/bench.mk make/package.mk make/editors.mk make/web.mk
