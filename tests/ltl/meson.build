# A few thousand formulas here; `make ltl` tries a hundred thousand, and prints the table of sizes.
words = executable('words', 'words.c', 'naive.c', include_directories: include,
  link_with: [lang_lib, base_lib], dependencies: external)
test('words', words, suite: 'ltl', timeout: 120, args: ['-n', (2000 / few).to_string()])
conditions = executable('conditions', 'conditions.c', 'naive.c', include_directories: include,
  link_with: [lang_lib, base_lib], dependencies: external)
test('conditions', conditions, suite: ['ltl', 'full'], timeout: 120)
sizes = executable('sizes', 'sizes.c', include_directories: include, link_with: [lang_lib, base_lib],
  dependencies: external)
test('sizes', sizes, suite: 'ltl', timeout: 60,
  args: [files('formulas.tsv'), files('bounds.txt')])
test('ltl syntax beside spin', python, args: [files('syntax.py'), '--cairn', cairn, '--count', (200 / few).to_string()],
  suite: 'ltl', timeout: 300)

test('stutter invariance', python, args: [files('stutter.py'), '--cairn', cairn, '--count', (200 / few).to_string()],
  suite: 'ltl', timeout: 300)

test('choices in formulas', python, args: [files('choices.py'), '--cairn', cairn, '--count', (40 / few).to_string()],
  suite: 'ltl', timeout: 300)

# From two texts to an answer, by the plainest search.
verdict = executable('verdict', 'verdict.c', include_directories: include,
  link_with: [lang_lib, foreign_lib, native_lib, ir_lib, ts_lib, base_lib], dependencies: external)
test('ltl verdicts', python, args: [files('verdicts.py'), '--verdict', verdict, '--source',
  meson.project_source_root()], suite: 'ltl', timeout: 300)
