net_lib = static_library('net',
  files('backward.c', 'change.c', 'conserve.c', 'control.c', 'explain.c', 'farkas.c', 'final.c', 'fire.c', 'layout.c', 'marking.c', 'model.c', 'pump.c', 'query.c', 'sums.c', 'survey.c', 'tables.c', 'terminal.c', 'trim.c'),
  include_directories: include, c_args: traced, dependencies: external, override_options: hot)
