# Files, commands and programs of earlier releases.
test('compat', python, suite: 'cli', timeout: 300,
  args: [files('run.py'), '--cairn', cairn] + (has_library ? ['--library', library] : []) + (xml.found() ? [] : ['--no-pnml']))
