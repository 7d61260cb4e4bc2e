# Built on request: ninja bench/store_bench bench/search_bench bench/cycles_bench
executable('store_bench', 'store_bench.c', include_directories: include,
  link_with: [store_lib, ts_lib, base_lib], dependencies: external, build_by_default: false)
executable('search_bench', 'search_bench.c', include_directories: include,
  link_with: [lang_lib, foreign_lib, native_lib, ir_lib, search_lib, store_lib, ts_lib, base_lib],
  dependencies: external, build_by_default: false)
executable('cycles_bench', 'cycles_bench.c', 'least.c', include_directories: include,
  link_with: [lang_lib, foreign_lib, native_lib, ir_lib, search_lib, store_lib, ts_lib, base_lib],
  dependencies: external, build_by_default: false)

# Models are ready to be searched within 50 MiB: those that the script writes, and all that are at hand. Sanitizers
# need more. `make bench-prepare` also holds them to a time.
if get_option('b_sanitize') == 'none'
  test('preparation', python, args: [files('prepare.py'), '--cairn', cairn, '--largest', '--untimed'] + (quick ? ['--own'] : []), suite: 'models',
    timeout: 600, priority: 10)
endif
