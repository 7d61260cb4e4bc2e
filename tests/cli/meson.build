# The command line, end to end, by theme.
cli_args = ['--cairn', cairn, '--source', meson.project_source_root()] + (quick ? ['--quick'] : [])
foreach name : ['acceptance', 'automaton', 'bench', 'claims', 'commands', 'disk', 'effort', 'embedded', 'environment', 'figures', 'files', 'foreign', 'joining', 'lassos', 'limits', 'methods', 'migration', 'newcomer', 'options', 'output', 'plan', 'preserved', 'priorities', 'properties', 'resume', 'several', 'sharing', 'spin', 'symbolic', 'symmetry', 'texts', 'threads', 'trails', 'verdicts', 'why', 'widths']
  test('cli-' + name, python, args: [files(name + '.py'), cli_args],
    suite: 'cli', timeout: 600, priority: name == 'effort' ? 30 : 10)
endforeach
foreach name : ['expressions', 'profile', 'reachable', 'sizes', 'vacuity']
  test('cli-' + name, python, args: [files('check_' + name + '.py'), cli_args], suite: 'cli', timeout: 300, priority: 10)
endforeach
foreach name : ['author', 'causes', 'edited', 'expect', 'explained']
  test('cli-' + name, python, args: [files(name + '.py'), cli_args], suite: 'cli', timeout: 300, priority: 10)
endforeach
test('cli-symmetry-idioms', python, args: [files('symmetry_idioms.py'), cli_args], suite: 'cli', timeout: 300, priority: 10)
test('cli-wide-states', python, args: [files('wide_states.py'), cli_args], suite: 'cli', timeout: 300, priority: 10)
test('cli-ranks', python, args: [files('ranks.py'), cli_args],
  suite: 'cli', timeout: 300, priority: 10, depends: modules)
# What goes together, from the program's own page about it.
test('rules', python, args: [files('rules.py'), cairn, meson.project_source_root()], suite: ['cli', 'full'], timeout: 300)
if xml.found()
  test('cli-nets', python, args: [files('nets.py'), cli_args],
    suite: 'cli', timeout: 300)
  test('cli-large-nets', python, args: [files('check_large_nets.py'), cli_args], suite: 'cli', timeout: 300)
else
  warning('the tests of Petri nets are left out: there is no libxml2')
endif
test('cli-simulation', python, args: [files('simulation.py'), cli_args], suite: 'cli', timeout: 300)
test('cli-spin-flags', python, args: [files('spin_flags.py'), cli_args], suite: 'cli', timeout: 300)
test('spin-usage', python, args: [files('../promela/spin_usage.py'), cairn], suite: 'cli', timeout: 300)
test('spin-scripts', python, args: [files('../promela/scripts.py'), '--cairn', cairn], suite: 'cli', timeout: 300)
test('spin-random', python, args: [files('../promela/random_scripts.py'), '--cairn', cairn] + (few == 1 ? [] : ['--count', '4']), suite: 'cli', timeout: 300)
