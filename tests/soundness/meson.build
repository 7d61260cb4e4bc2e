# A few seconds here; `make soundness` searches a million systems, and real models.
# Systems are given by number and not by time, so that each machine tests the same ones.
tiny = few * few # the sanitizers slow tiny searches most
cheap = ['-Wl,--wrap=budget_map,--wrap=budget_unmap,--wrap=budget_peak_resident'] # see regions.c
soundness = executable('soundness', 'combination.c', 'control.c', 'judge.c', 'regions.c', 'resumed.c', 'soundness.c', 'system.c', 'table.c',
  include_directories: include, link_args: cheap, link_with: [search_lib, store_lib, ts_lib, base_lib],
  dependencies: external)
test('soundness', soundness, suite: 'soundness', timeout: 120, args: ['-n', (2400 / tiny).to_string()])
test('resumed', soundness, suite: 'soundness', timeout: 120, args: ['-r', '-n', (4000 / tiny).to_string(), '-f', '1000000'])
# A counter shared by two states is used up by an event to one of them, then a second one comes to each.
test('shared counters', soundness, suite: 'soundness', timeout: 120, args: ['-n', '1', '-f', '9911', '-c', 'bfs/full~/in-degree:age/edge-lean<'])
reductions = executable('reductions', 'control.c', 'plain.c', 'reductions.c', 'system.c', 'table.c',
  include_directories: include, link_with: [ts_lib, base_lib], dependencies: external)
test('reductions', reductions, suite: 'soundness', timeout: 120, args: ['-n', (50000 / few).to_string()])
cycles = executable('cycles', 'control.c', 'cycles.c', 'resumed.c', 'seeds.c', 'system.c', 'table.c', include_directories: include,
  link_with: [search_lib, store_lib, ts_lib, base_lib], dependencies: external)
formulas = executable('formulas', 'control.c', 'formulas.c', 'regions.c', 'seeds.c', 'system.c', 'table.c', '../ltl/naive.c', include_directories: include,
  link_args: cheap,
  link_with: [search_lib, store_lib, lang_lib, ts_lib, base_lib], dependencies: external)
test('por of formulas', formulas, suite: 'soundness', timeout: 120, args: ['-n', (2400 / tiny).to_string()])
test('accepting cycles', cycles, suite: 'soundness', timeout: 120, args: ['-n', (320 / tiny).to_string()])
# Memory is refused there between a state and its arcs, while a stem is made shorter.
test('stems beyond what is known', cycles, suite: 'soundness', timeout: 120, args: ['-n', '300', '-f', '2000000'])
test('applications', python, args: [files('applications.py'), cairn, meson.project_source_root() / 'models'],
  suite: 'soundness', timeout: 120)
pressure = executable('pressure', 'combination.c', 'pressure.c', '../toy.c', '../unit/search_graph.c',
  include_directories: include, link_with: [search_lib, store_lib, ts_lib, base_lib],
  dependencies: external)
test('pressure', pressure, suite: 'soundness', timeout: 120, args: ['-n', (400 / tiny).to_string()])
test('independence', python, args: [files('independence.py'), '--turns', '--cairn', cairn, meson.project_source_root() / 'tests/models'],
  suite: ['soundness', 'full'], timeout: 240)
test('por', python, args: [files('por.py'), '--turns', '--cairn', cairn, meson.project_source_root() / 'models', meson.project_source_root() / 'tests/models'],
  env: unfilled, suite: ['soundness', 'full'], timeout: 300)
test('merge', python, args: [files('por.py'), '--turns', '--cairn', cairn, '--reduce', 'merge',
  meson.project_source_root() / 'models', meson.project_source_root() / 'tests/models'], env: unfilled, suite: ['soundness', 'full'], timeout: 300)
test('dead variables', python, args: [files('por.py'), '--turns', '--cairn', cairn, '--reduce', 'dead',
  meson.project_source_root() / 'models', meson.project_source_root() / 'tests/models', meson.current_source_dir() / 'dead'],
  env: unfilled, suite: ['soundness', 'full'], timeout: 300)
test('pseudo-root of random systems', soundness, suite: 'soundness', timeout: 120, args: ['-n', (2000 / tiny).to_string(), '-w', '2', '-c', 'pseudo-root'])
test('comback with a cache', soundness, suite: 'soundness', timeout: 120, args: ['-n', quick ? '30' : (1000 / few).to_string(), '-w', '2', '-c', 'comback/cache'])
test('comback with narrow hashes', soundness, suite: 'soundness', timeout: 120, args: ['-n', (1000 / tiny).to_string(), '-w', '2', '-c', 'comback~/cache'])
test('comback with little memory', pressure, suite: 'soundness', timeout: 120, args: ['-n', (100 / tiny).to_string(), '-c', 'comback/cache'])
test('por of random systems', soundness, suite: 'soundness', timeout: 120, args: ['-n', (2000 / tiny).to_string(), '-c', 'none/por'])
test('por of random systems, long', soundness, suite: ['soundness', 'long'], timeout: 120, args: ['-n', (6000 / tiny).to_string(), '-c', 'none/por'])
test('por and edge-lean of random systems', soundness, suite: 'soundness', timeout: 120, args: ['-n', (1000 / tiny).to_string(), '-c', 'por+edge-lean'])
test('por and edge-lean of random systems, long', soundness, suite: ['soundness', 'long'], timeout: 120, args: ['-n', (3000 / tiny).to_string(), '-c', 'por+edge-lean'])
# No grade is tried in a state on the way to the error, and edge-lean leaves something out there.
test('way back beside por', soundness, suite: 'soundness', timeout: 120, args: ['-n', '1', '-f', '4753', '-c', 'bfs/full/none/por+edge-lean'])
test('por and sleep sets of random systems', soundness, suite: 'soundness', timeout: 120, args: ['-n', (1000 / tiny).to_string(), '-c', 'por+sleep'])
test('por and edge-lean', python, args: [files('por.py'), '--turns', '--cairn', cairn, '--reduce', 'por,edge-lean',
  meson.project_source_root() / 'models', meson.project_source_root() / 'tests/models'], env: unfilled, suite: ['soundness', 'release', 'full'], timeout: 300)
test('random indices', python, args: [files('random_indices.py'), '--cairn', cairn, '--count', (60 / few).to_string()],
  env: unfilled, suite: 'soundness', timeout: 240, workdir: meson.current_build_dir())
# The first seed: soon after it is a model that shows whether an index may be received by the same action.
test('random indices in Promela', python, args: [files('random_indices.py'), '--cairn', cairn, '--language', 'pml', '--first', '75',
  '--count', (60 / few).to_string()], env: unfilled, suite: 'soundness', timeout: 240, workdir: meson.current_build_dir())
test('pseudo-root on real models', python, args: [files('once.py'), '--cairn', cairn, '--dve', '1500', '--nets', '20', '--promela', '5'],
  env: unfilled, suite: 'soundness', timeout: 240)
# The parallel search with 1 to 5 partitions, on one thread.
test('partitions', soundness, suite: 'soundness', timeout: 120, args: ['-p', '5', '-w', '2', '-c', '/none', '-n', (2000 / tiny).to_string()])
test('partitions with a cache', soundness, suite: 'soundness', timeout: 120, args: ['-p', '5', '-w', '2', '-c', 'cache', '-n', (1000 / tiny).to_string()])
test('cycles in partitions', cycles, suite: 'soundness', timeout: 120, args: ['-p', '5', '-n', (1600 / tiny).to_string()])
test('formulas in partitions', formulas, suite: 'soundness', timeout: 120, args: ['-p', '5', '-n', (1600 / tiny).to_string()])
trusting = executable('trusting', 'trusting.c', objects: soundness.extract_all_objects(recursive: false), include_directories: include,
  link_args: cheap + ['-Wl,--wrap=worker_mark_of'], link_with: [search_lib, store_lib, ts_lib, base_lib], dependencies: external)
test('a trusting proviso is caught', find_program('sh'), suite: 'soundness', timeout: 120,
  args: ['-c', '"$0" -p 5 -w 1 -n 20000 -c bfs/full/none/por | grep "^FAIL: seed.*verified without a reason"', trusting])
foreach point : ['claims', 'fairness']
  test('random ' + point + ' with reductions', python, args: [files('random_runs.py'), '--cairn', cairn, point,
    '--count', (120 / few).to_string()], env: unfilled, suite: 'soundness', timeout: 300)
endforeach
test('grammar', python, args: [files('grammar/run.py'), '--cairn', cairn, '--count', few == 1 ? '2000' : '500'],
  env: unfilled, suite: 'soundness', timeout: 900, priority: 20)
# `make symbolic` compares the engines on 20,000 random models and on all files.
test('engines', python, args: [files('grammar/engines.py'), '--cairn', cairn, '--count', few == 1 ? '200' : '20'],
  env: unfilled, suite: 'soundness', timeout: 600)
test('cycles on sets', python, args: [files('grammar/cycles.py'), '--cairn', cairn, '--count', few == 1 ? '100' : '12'],
  env: unfilled, suite: 'soundness', timeout: 600)
test('priorities', python, args: [files('grammar/priorities.py'), '--cairn', cairn, '--count', few == 1 ? '200' : '12'],
  env: unfilled, suite: 'soundness', timeout: 600)
in_files = [files('grammar/engines_files.py'), '--cairn', cairn, '--explicit', '3000']
test('engines on small models', python, args: in_files + ['own', '--only', 'models/',
  '--every', few == 1 ? '3' : '24'], env: unfilled, suite: 'soundness', timeout: 600)
test('engines on cases', python, args: in_files + ['cases', '--every', '2'], env: unfilled, suite: 'counts', timeout: 600)
test('engines on reference models', python, args: in_files + ['reference', '--most', '20000', '--every', '12'],
  env: unfilled, suite: 'counts', timeout: 600)
# `make por` tests all reference models.
conditions = [files('por_conditions.py'), '--cairn', cairn]
small_models = [meson.project_source_root() / 'models', meson.project_source_root() / 'tests/models']
foreach name : ['atomic-loop-hides-violation', 'channel-variable-cuts-no-cycle', 'local-goto-loop-small',
    'receiver-loop-hides-violation', 'sorted-send-cuts-no-cycle', 'xr-and-escape-of-sender', 'xs-and-initialiser',
    'xs-and-nempty-inside-atomic']
  small_models += files('../faults/inputs' / name + '.pml')
endforeach
test('por conditions', python, args: conditions + small_models, env: unfilled, suite: 'soundness', timeout: 300)
test('por conditions with threads', python, args: conditions + ['--threads', '3'] + small_models,
  env: unfilled, suite: ['soundness', 'full'], timeout: 300)
test('por conditions of reference models', python, args: conditions + ['--shared', '--every', '60', '--states', '2000'],
  env: unfilled, suite: 'counts', timeout: 600)
foreach name : ['joins', 'sharing']
  test('random ' + name, python, args: [files('random_' + name + '.py'), '--cairn', cairn, '--count', (100 / few).to_string()],
    env: unfilled, suite: 'soundness', timeout: 300)
endforeach
test('random vacuity', python, args: [files('random_vacuity.py'), '--cairn', cairn, '--count', (300 / few).to_string()],
  env: unfilled, suite: 'soundness', timeout: 300)
test('random symmetry', python, args: [files('random_symmetry.py'), '--cairn', cairn, '--count', (1000 / few).to_string()],
  env: unfilled, suite: 'soundness', timeout: 300, priority: 20)
