# These commands need child processes, a compiler, Jansson, PCRE2 or the files of a real program.
installed_only = is_browser ? files('browser.c') : files(
  'bench.c', 'check/test_comments.c',
  'conform/bindings.c', 'conform/conform.c', 'conform/cuts.c', 'conform/decide.c', 'conform/fields.c', 'conform/formats.c',
  'conform/keys.c', 'conform/level.c', 'conform/log.c', 'conform/match.c', 'conform/mismatch.c',
  'conform/only.c', 'conform/reading.c', 'conform/report.c', 'conform/split.c', 'conform/spool.c',
  'conform/stretches.c', 'conform/summary.c', 'conform/words.c',
  'cover/choice.c', 'cover/collect.c', 'cover/cover.c', 'cover/files.c', 'cover/goals.c',
  'runs/invariants.c', 'runs/runs.c', 'runs/search.c',
  'editor/checks.c', 'editor/dap.c', 'editor/diagnostics.c', 'editor/includers.c', 'editor/lsp.c',
  'editor/navigation.c', 'editor/places.c', 'editor/query.c', 'editor/recording.c', 'editor/rpc.c', 'editor/view.c',
  'editor/workspace.c',
  'fences/choice.c', 'fences/fences.c', 'fences/trials.c',
  'mutate/idle_code.c',
  'mutate/baseline.c', 'mutate/comments.c', 'mutate/findings.c', 'mutate/hooks.c', 'mutate/mutants.c',
  'mutate/mutate.c', 'mutate/rounds.c', 'mutate/suite.c', 'mutate/texts.c', 'mutate/entry.c', 'mutate/unchecked.c',
  'spin/automata.c', 'spin/c_names.c', 'spin/files.c', 'spin/flags.c', 'spin/formula.c', 'spin/linked.c',
  'spin/listing.c', 'spin/log.c', 'spin/model.c', 'spin/pan_c.c', 'spin/report.c', 'spin/run.c', 'spin/search.c',
  'spin/spin.c', 'spin/state.c', 'spin/table.c', 'spin/verify.c', 'spin/words.c',
)
topic_pages = {'promela': 'docs/start/syntax.md', 'patterns': 'docs/tasks/patterns.md', 'fairness': 'docs/tasks/liveness.md'}
topic_words = []
topic_files = []
foreach name, page : topic_pages
  topic_words += name + '=' + page
  topic_files += files('../..' / page)
endforeach
topics = custom_target('topics', input: '../../tools/topics.py', output: 'topics.c', depend_files: topic_files,
  command: [python, '@INPUT@', '@OUTPUT@', meson.project_source_root(), topic_words])
# All but main(), which the top builds, so that the program is build/cairn.
cli_lib = static_library('cli', installed_only, topics, files(
  'automaton.c', 'expand.c', 'graph.c',
  'check/batch.c', 'check/check.c', 'check/child.c',
  'check/mpi_launch.c', 'check/remote.c', 'check/serve.c', 'check/side_by_side.c',
  'check/sizes.c',
  'common/expand.c', 'common/json_escapes.c', 'common/option_file.c', 'common/supervisor.c',
  'help/combinations.c', 'help/completion.c', 'help/groups.c', 'help/help.c', 'help/man_page.c', 'help/manual.c',
  'info/info.c', 'info/symmetry_info.c',
  'sim/events.c', 'sim/from_trail.c', 'sim/interactive.c', 'sim/output.c', 'sim/run.c', 'sim/sim.c',
  'trail/columns.c', 'trail/expression.c',
  'trail/display.c', 'trail/follow.c', 'trail/follow_print.c', 'trail/open_trail.c', 'trail/trail.c',
), include_directories: include, c_args: [version_flag] + traced, dependencies: external,
  override_options: cold)

# Not in bin, where it would shadow Spin: users put this directory on their PATH.
install_symlink('spin', pointing_to: '../../../bin/cairn', install_dir: 'lib/cairn/bin')
