subdir('system')
regex_source = is_browser ? [] : files('regex.c')
base_lib = static_library('base', system_sources, regex_source,
  files('arena.c', 'array.c', 'budget.c', 'capture.c', 'characters.c', 'clean.c', 'clock.c', 'cut.c', 'diag.c', 'disk.c', 'file.c', 'guard.c', 'hash_table.c', 'include.c', 'input.c', 'machine.c', 'pair_map.c', 'phase.c', 'pipes.c', 'process.c', 'record.c', 'sink.c', 'source.c', 'staged.c', 'switches.c', 'terminal.c', 'text.c', 'thread.c'),
  include_directories: include, c_args: traced, dependencies: external)
