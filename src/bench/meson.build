bench_lib = static_library('bench', files(
  'formula.c', 'launch.c', 'model_suite.c', 'plan.c', 'results.c', 'run_rows.c', 'show.c', 'suite.c',
), include_directories: include, c_args: traced, dependencies: external, override_options: cold)
