# Cairn in the browser. Only these targets need Emscripten. See docs/tasks/editors.md.
#
#   make web            the page, as static files in build-web/site
#   make lint-web       its linter and type checker, which need only Node.js
#   make check-web      both, and its tests under Node.js and in Chromium
#   make check-web-all  the same with more models, every example, and all of the 32-bit memory

.PHONY: web lint-web check-web check-web-all check-web-changes

web/node_modules: web/package-lock.json
	@command -v npm >/dev/null || { echo "make web needs Node.js 26 and npm; please install them." >&2; exit 1; }
	@cd web && npm ci --no-audit --no-fund && touch node_modules

web: setup-build web/node_modules
	@scripts/web
	@cd web && npm run -s build
	@echo "serve it with: python3 -m http.server --bind localhost --directory build-web/site"

lint-web: web/node_modules
	@cd web && npm run -s lint
	@echo "1 passed, 0 failed"

check-web: setup lint-web web
	@$(MAKE) --no-print-directory all
	@scripts/web --lint
	@cd web && npm run -s test

# For .ci/run. Building the page takes minutes, so its tests run only if web/ differs from the last clean commit.
check-web-changes:
	@if git diff --quiet "$$(cat .ci/tidy-base)" -- web; then target=lint-web; else target=check-web; fi; \
	  $(MAKE) --no-print-directory $$target

check-web-all:
	@CAIRN_WEB_ALL=1 $(MAKE) --no-print-directory check-web
