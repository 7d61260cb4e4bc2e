#!/usr/bin/env python3
"""The language server in a headless Neovim, set up with the lines of the guide."""

import json
import os
import re
import subprocess
import sys
from pathlib import Path

from clients import main

MODEL = "byte count;\r\nactive proctype P() {\r\n  /* é😀 */ cuont++;\r\n  assert(count == 0)\r\n}\r\n"
SESSION = """
local seen = {}
local function await(what, condition) assert(vim.wait(60000, condition, 10), what) end
local function note_diagnostics(name)
  seen[name] = vim.tbl_map(function(d) return { d.lnum + 1, d.col, d.message } end, vim.diagnostic.get(0))
end
local function ask(method)
  local parameters = vim.lsp.util.make_position_params(0, "utf-16")
  return select(2, next(vim.lsp.buf_request_sync(0, method, parameters, 60000))).result
end
vim.cmd("edit " .. vim.fn.fnameescape("un modèle.pml"))
await("the mistake", function() return #vim.diagnostic.get(0) > 0 end)
note_diagnostics("typo")
vim.cmd("3s/cuont/count/")
await("its correction", function() return #vim.diagnostic.get(0) == 0 end)
vim.fn.search("count++")
seen.hover = ask("textDocument/hover").contents.value
vim.lsp.buf.definition()
await("the jump", function() return vim.fn.line(".") == 1 end)
seen.column = vim.fn.col(".")
vim.lsp.codelens.refresh()
await("the lens", function() return #vim.lsp.codelens.get(vim.fn.bufnr()) > 0 end)
vim.lsp.codelens.run()
await("the verdict", function() return #vim.diagnostic.get(0) > 0 end)
note_diagnostics("checked")
vim.cmd("split other.pml")
await("the other file", function() return #vim.diagnostic.get(0) > 0 end)
seen.servers = #(vim.lsp.get_clients or vim.lsp.get_active_clients)()
vim.fn.writefile({ vim.fn.json_encode(seen) }, "seen.json")
"""


def check_from_a_typing_mistake_to_a_verdict(t):
    t.need("nvim")
    t.file("init.lua", re.search(r"```lua\n(.*?)```", Path(t.source, "docs/tasks/editors.md").read_text(), re.S)[1])
    t.file("session.lua", SESSION)
    t.file("un modèle.pml", MODEL)
    t.file("other.pml", MODEL)
    environment = dict(
        t.environment,
        PATH=os.path.dirname(t.cairn) + os.pathsep + os.environ["PATH"],
        HOME=str(t.folder),
        LC_ALL="C.UTF-8",
    )
    done = subprocess.run(
        ["nvim", "--headless", "-n", "-i", "NONE", "-u", "init.lua", "-c", "luafile session.lua", "-c", "qa!"],
        cwd=t.folder,
        env=environment,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        timeout=280,
    )
    assert (t.folder / "seen.json").exists(), done.stderr
    seen = json.loads((t.folder / "seen.json").read_text())
    assert seen["servers"] == 1, seen
    assert seen["typo"] == [
        [3, len("  /* é😀 */ ".encode()), "undeclared name 'cuont'\nhint: did you mean 'count'?"]
    ], seen
    assert "byte count" in seen["hover"] and seen["column"] == 6, seen
    assert seen["checked"][0][0] == 4 and seen["checked"][0][2].startswith("violated: assertion: count == 0"), seen


if __name__ == "__main__":
    sys.exit(main(globals()))
