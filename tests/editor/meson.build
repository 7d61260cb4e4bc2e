# The language server and the debug adapter. vscode.py needs the extension, so `make check-vscode` runs it.
foreach name : ['dap', 'lsp', 'neovim', 'public_models']
  test('editor-' + name, python, args: [files(name + '.py'), cli_args], suite: 'cli', timeout: 300, priority: 10)
endforeach
