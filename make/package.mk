# Packaging. See docs/start/install.md.
#
#   make dist           an archive whose program needs only the C library, build/cairn-VERSION-SYSTEM-PROCESSOR.tar.gz
#   make dist-sources   that, and the sources that must be offered with it
#   make deb            a Debian package, build/cairn_VERSION_ARCHITECTURE.deb
#   make walk           what a newcomer does, in a fresh clone without the libraries of the tests: try, install, uninstall, deb
#   make platforms      the checks for Arm, macOS, plain POSIX, conda-forge and a minimal Debian; PLATFORMS selects some

PLATFORMS = arm macos posix conda debian

.PHONY: dist dist-sources deb walk platforms

dist: setup-build
	@$(MAKE) --no-print-directory all
	@ninja -C build standalone
	@scripts/dist build build

dist-sources: dist
	@scripts/dist build build --sources

deb: configure
	@scripts/deb

walk:
	@scripts/setup walk
	@tests/cli/run.py fresh_clone.py

platform-%:
	@$(MAKE) --no-print-directory platforms PLATFORMS=$*

# A check that lacks a tool says so, and ends with status 77. The target then fails: leave it out of PLATFORMS.
platforms:
	@scripts/setup platforms
	@$(MAKE) --no-print-directory all
	@passed=0 failed=0 skipped=0; for name in $(PLATFORMS); do \
	  echo "== $$name"; tests/platforms/$$name.py; \
	  case $$? in \
	    0) passed=$$((passed + 1)) ;; \
	    77) skipped=$$((skipped + 1)) ;; \
	    *) failed=$$((failed + 1)); echo "failed: $$name" ;; \
	  esac; \
	done; echo "$$passed passed, $$failed failed, $$skipped skipped"; test $$((failed + skipped)) -eq 0
