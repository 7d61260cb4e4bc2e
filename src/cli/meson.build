# All but main(), which the top builds, so that the program is build/cairn.
cli_lib = static_library('cli', files(
  'automaton.c', 'bench.c', 'by_hand.c', 'check.c', 'child.c', 'combinations.c', 'completion.c', 'expand.c',
  'folder.c', 'graph.c', 'help.c', 'info.c', 'launched.c', 'manual.c', 'set_names.c', 'several.c', 'shown.c', 'sim.c',
  'sim_run.c', 'sim_shown.c', 'trail.c', 'renamings.c', 'undone.c', 'written.c', 'sizes.c', 'open_trail.c',
  'open_trail_validate.c', 'follow.c', 'follow_print.c', 'listed.c', 'several_table.c', 'spin/listing.c',
  'sim_events.c', 'sim_from.c',
  'editor/checks.c', 'editor/dap.c', 'editor/diagnostics.c', 'editor/findings.c', 'editor/lsp.c', 'editor/navigation.c',
  'editor/places.c', 'editor/query.c', 'editor/recording.c', 'editor/rpc.c', 'editor/view.c', 'editor/workspace.c',
  'spin/flags.c', 'spin/formula.c', 'spin/model.c', 'spin/pan_c.c', 'spin/report.c', 'spin/run.c', 'spin/spin.c', 'spin/state.c',
  'spin/automata.c', 'spin/linked.c', 'spin/log.c', 'spin/c_names.c', 'spin/search.c', 'spin/table.c', 'spin/verify.c', 'spin/words.c',
), include_directories: include, c_args: [version_flag] + traced, dependencies: external, override_options: cold)

# Not in bin, where it would shadow Spin: users put this directory on their PATH.
install_symlink('spin', pointing_to: '../../../bin/cairn', install_dir: 'lib/cairn/bin')
