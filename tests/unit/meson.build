# One executable per module: [name, libraries (topmost first), further files].
# Without cmocka the program can still be built, but not tested: that fails, and says so.
cmocka = dependency('cmocka', required: false)
unit_tests = [
  ['options', [options_lib, base_lib]],
  ['bench', [bench_lib, report_lib, base_lib]],
  ['library', [library_lib] + driver_parts],
  ['report', [report_lib, search_lib, store_lib, ts_lib, base_lib]],
  ['ir', [ir_lib, ts_lib, base_lib], ['ir_random.c', 'ir_slow.c']],
  ['operators', [ir_lib, ts_lib, base_lib]],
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
  ['inside', [lang_lib, foreign_lib, native_lib, ir_lib, ts_lib, base_lib]],
  ['schedule', [driver_lib, transport_lib, base_lib]],
  ['invariants', [driver_lib, search_lib, ts_lib, base_lib]],
  ['queue', [search_lib, store_lib, ts_lib, base_lib]],
  ['move', [search_lib, store_lib, ts_lib, base_lib],
   ['../toy.c', 'search_graph.c', 'search_store.c']],
  ['sorted', [search_lib, store_lib, ts_lib, base_lib], ['../toy.c', 'search_graph.c']],
  ['cycle_moves', [search_lib, store_lib, ts_lib, base_lib], ['search_graph.c']],
  ['elimination', [search_lib, store_lib, ts_lib, base_lib]],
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
  ['coarse_sets', [search_lib, ts_lib, base_lib]],
  ['recall', [search_lib, store_lib, ts_lib, base_lib]],
  ['seen', [search_lib, store_lib, ts_lib, base_lib]],
  ['path', [search_lib, store_lib, ts_lib, base_lib]],
  ['farkas', [net_lib, ts_lib, base_lib]],
  ['net_audit', [net_lib, ts_lib, base_lib]],
  ['survey', [ts_lib, base_lib]],
  ['base', [base_lib]],
  ['adjacency', [base_lib]],
  ['hash_table', [base_lib]],
  ['guard', [base_lib]],
  ['sink', [base_lib]],
  ['record', back_end],
]
# Units are in the parts `quick` and `sanitize`, except these, which take several seconds and are in `full`. They would
# take a minute under the sanitizers, and so run there only in `make check-all`.
slow_units = ['cleary', 'comback', 'cycle_moves', 'farkas', 'lossy', 'ltl', 'move', 'search', 'sorted', 'store']
real_time_units = ['guard', 'native'] # they wait for timers and compilers
foreach t : cmocka.found() ? unit_tests : []
  if t[0] == 'emit' and not tcc.found()
    test(t[0], python, args: ['-c', 'print("SKIP libtcc is missing"); exit(77)'],
      suite: ['unit', 'quick', 'sanitize'])
    continue
  endif
  unit = executable('test_' + t[0], 'test_' + t[0] + '.c', t.get(2, []), link_with: t[1],
    kwargs: test_program + {'dependencies': [cmocka] + external})
  is_shared = t[0] == 'dve'
  test(t[0], is_shared ? python : unit, args: is_shared ? [root / 'bench/public.py', '--run', unit] : [],
    suite: ['unit'] + (t[0] in slow_units ? ['full'] : ['quick', 'sanitize']) + (is_shared ? ['shared'] : []),
    env: fixed + (t[0] in real_time_units ? ['CAIRN_CLOCK=real'] : []), timeout: hang_seconds, priority: 1)
endforeach
if not cmocka.found()
  test('unit tests need cmocka', find_program('false'), suite: ['quick', 'full', 'sanitize'])
endif

# The language wing as a whole, under the self-check.
compiled = executable('test_compiled', 'test_compiled.c', link_with: front_end, kwargs: test_program)
