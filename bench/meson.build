# Built on request: ninja bench/store_bench bench/cycles_bench
executable('store_bench', 'store_bench.c', include_directories: include,
  link_with: [store_lib, ts_lib, base_lib], dependencies: external, build_by_default: false)
executable('cycles_bench', 'cycles_bench.c', 'least.c', include_directories: include,
  link_with: [lang_lib, foreign_lib, native_lib, ir_lib, search_lib, store_lib, ts_lib, base_lib],
  dependencies: external, build_by_default: false)
