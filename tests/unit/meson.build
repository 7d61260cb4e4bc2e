# One executable per module: [name, libraries (topmost first), further files].
# Without cmocka the program can still be built, but not tested: that fails, and says so.
cmocka = dependency('cmocka', required: false)
unit_tests = [
  ['options', [options_lib, base_lib]],
  ['bench', [bench_lib, report_lib, base_lib]],
  ['library', [library_lib] + driver_parts],
  ['report', [report_lib, search_lib, store_lib, ts_lib, base_lib]],
  ['ir', [ir_lib, ts_lib, base_lib], ['ir_random.c', 'ir_slow.c']],
  ['values', [ir_lib, ts_lib, base_lib]],
  ['boxes', [ir_lib, ts_lib, base_lib]],
  ['emit', [native_lib, ir_lib, ts_lib, base_lib], ['ir_random.c', 'ir_slow.c']],
  ['run', [native_lib, ir_lib, ts_lib, base_lib]],
  ['dve', [lang_lib, base_lib], ['dve_dump.c', 'golden.c']],
  ['ltl', [lang_lib, base_lib]],
  ['promela_front', [lang_lib, base_lib], ['golden.c']],
  ['search', [search_lib, store_lib, ts_lib, base_lib],
   ['../toy.c', 'search_graph.c', 'search_store.c']],
  ['symbolic', [search_lib, store_lib, ts_lib, base_lib]],
  ['step', [lang_lib, foreign_lib, native_lib, ir_lib, ts_lib, base_lib]],
  ['schedule', [driver_lib, base_lib]],
  ['curve', [search_lib, store_lib, ts_lib, base_lib]],
  ['move', [search_lib, store_lib, ts_lib, base_lib],
   ['../toy.c', 'search_graph.c', 'search_store.c']],
  ['cycle_moves', [search_lib, store_lib, ts_lib, base_lib], ['search_graph.c']],
  ['forget', [search_lib, store_lib, ts_lib, base_lib],
   ['../toy.c', 'search_graph.c', 'search_store.c']],
  ['hash', [ts_lib, base_lib]],
  ['pack', [ts_lib, base_lib]],
  ['codec', [store_lib, ts_lib, base_lib]],
  ['store', [store_lib, ts_lib, base_lib]],
  ['comback', [store_lib, ts_lib, base_lib], ['search_graph.c']],
  ['cut', [store_lib, ts_lib, base_lib]],
  ['halves', [store_lib, ts_lib, base_lib]],
  ['cleary', [store_lib, base_lib]],
  ['lossy', [store_lib, ts_lib, base_lib]],
  ['native', [native_lib, ts_lib, base_lib]],
  ['ts', [ts_lib, base_lib]],
  ['product', [ts_lib, base_lib]],
  ['ways', [ts_lib, base_lib]],
  ['independence', [ts_lib, base_lib]],
  ['por_check', [ts_lib, base_lib]],
  ['reduce', [search_lib, store_lib, ts_lib, base_lib]],
  ['recall', [search_lib, store_lib, ts_lib, base_lib]],
  ['seen', [search_lib, store_lib, ts_lib, base_lib]],
  ['observed', [ts_lib, base_lib]],
  ['path', [search_lib, store_lib, ts_lib, base_lib]],
  ['farkas', [net_lib, ts_lib, base_lib]],
  ['net_audit', [net_lib, ts_lib, base_lib]],
  ['survey', [ts_lib, base_lib]],
  ['base', [base_lib]],
  ['adjacency', [base_lib]],
  ['hash_table', [base_lib]],
  ['guard', [base_lib]],
  ['sink', [base_lib]],
]
slow_units = ['cycle_moves', 'farkas', 'ltl', 'move', 'search', 'store']
foreach t : cmocka.found() ? unit_tests : []
  test(t[0], executable('test_' + t[0], 'test_' + t[0] + '.c', t.get(2, []),
      include_directories: include, link_with: t[1], dependencies: [cmocka] + external),
    suite: t[0] in slow_units ? ['unit', 'full'] : 'unit', timeout: 120, env: {'CAIRN_SOURCE': meson.project_source_root()})
endforeach
if not cmocka.found()
  test('unit tests need cmocka', find_program('false'), suite: 'unit')
endif

# The language wing as a whole, under the self-check.
compiled = executable('test_compiled', 'test_compiled.c', include_directories: include,
  link_with: [lang_lib, foreign_lib, native_lib, ir_lib, ts_lib, base_lib], dependencies: external)
source_root = meson.project_source_root()
test('compiled models', compiled, suite: 'unit', timeout: 240,
  args: [source_root / 'tests/models', source_root / 'tests/dve', '-c', source_root / 'models'])
test('compiled models that share code', compiled, suite: 'unit', timeout: 240,
  args: ['-f', source_root / 'tests/models', source_root / 'tests/effects', source_root / 'models'])
test('compiled models of BEEM', compiled, suite: ['unit', 'full'], timeout: 240,
  args: ['-n', (150 / few).to_string(), '-s', source_root])
