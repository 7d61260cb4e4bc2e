bench_lib = static_library('bench', files(
  'direct.c', 'formula.c', 'launch.c', 'plan.c', 'results.c', 'show.c', 'suite.c', 'work.c',
), include_directories: include, c_args: traced, dependencies: external)
