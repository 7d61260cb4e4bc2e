# Everything of the program but its main(), which the top builds into `cairn`, so
# that the program lands at the top of the build folder.
cli_version = '-DCAIRN_VERSION="' + meson.project_version() + '"'
cli_files = []
foreach name : ['rerun', 'automaton', 'beside', 'driver', 'runner', 'outputs', 'checked', 'checkpoint', 'claim_names', 'plan', 'combinations', 'completion', 'expand', 'fail', 'judge', 'graph', 'help', 'info', 'library', 'library_fail', 'library_said', 'library_steps', 'loaded', 'manual', 'methods', 'old_trail', 'options', 'pilot', 'queries', 'quoted',
    'rebuilding', 'reducing', 'replay', 'resume', 'seams', 'settings', 'folder', 'several', 'set_names', 'shown', 'sim', 'sim_run', 'sim_shown', 'by_hand', 'target', 'print', 'together', 'trail', 'undone', 'system', 'written', 'bench/bench', 'bench/direct', 'bench/formula',
    'bench/launch', 'bench/plan', 'bench/results', 'bench/show', 'bench/suite', 'bench/work']
  cli_files += files(name + '.c')
endforeach
cli_lib = static_library('cli', cli_files, include_directories: include, c_args: [cli_version] + traced,
  dependencies: external)
