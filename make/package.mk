# Packaging. See docs/guide/install.md.
#
#   make deb            a Debian package, build/cairn_VERSION_ARCHITECTURE.deb
#   make walk           what a newcomer does, in a fresh clone without the libraries of the tests: try, install, uninstall, deb

.PHONY: deb walk

deb: configure
	@scripts/deb

walk:
	@scripts/setup walk
	@tests/cli/fresh_clone.py
