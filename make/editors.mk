# The extension for VS Code. Only these targets need Node.js. See docs/tasks/editors.md.
#
#   make lint-vscode    lint and type-check the extension
#   make vscode         that, and pack it as build/cairn.vsix
#   make check-vscode   that, and its tests in code-server (on the PATH, or in CODE_SERVER) and Chromium

.PHONY: lint-vscode vscode check-vscode

EXTENSION = editors/vscode

$(EXTENSION)/node_modules: $(EXTENSION)/package-lock.json
	@command -v npm >/dev/null || { echo "make vscode needs Node.js 26 and npm; please install them." >&2; exit 1; }
	@cd $(EXTENSION) && npm ci --no-audit --no-fund && touch node_modules

lint-vscode: $(EXTENSION)/node_modules
	@cd $(EXTENSION) && npm run -s lint
	@echo "1 passed, 0 failed"

# The bundle contains the run-time dependencies, so their licences go with it.
vscode: lint-vscode
	@mkdir -p build
	@cp LICENSE $(EXTENSION)/LICENSE
	@cd $(EXTENSION) && for package in $$(npm ls --omit=dev --all --parseable | sed -n 's|.*/editors/vscode/||p'); do \
	  echo "== $${package##*node_modules/}"; cat $$package/[Ll][Ii][Cc]*; done >THIRD-PARTY.txt
	@cd $(EXTENSION) && npm run -s build && npm run -s package -- --out ../../build/cairn.vsix
	@echo "1 passed, 0 failed; install it with: code --install-extension build/cairn.vsix"

check-vscode: all vscode
	@tests/editor/vscode.py --cairn build/cairn --source .
