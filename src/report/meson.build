page_text = custom_target('page_text', input: ['../native/embed.py', 'result/page.html'], output: 'page_text.c',
  command: [python, '@INPUT0@', 'page_text', '@INPUT1@', '@OUTPUT@', 'report/result/page.h'])
report_lib = static_library('report', files(
  'format/chart.c', 'format/diagnostics.c', 'format/json.c', 'format/number.c',
  'format/outfile.c', 'format/table.c',
  'trail/bad_step.c', 'trail/cause.c', 'trail/cycle.c', 'trail/met_conditions.c', 'trail/met_premises.c',
  'trail/propositions.c', 'trail/run_json.c', 'trail/sequence.c',
  'trail/sequence_svg.c', 'trail/sequence_text.c', 'trail/steps.c', 'trail/trailfile.c',
  'trail/steps_label.c', 'trail/details.c', 'trail/filter.c', 'trail/sequence_json.c', 'trail/waiters.c',
  'trail/claim_end.c', 'trail/roster.c', 'trail/statements.c', 'trail/why.c',
  'trail/origins.c', 'trail/reordering.c', 'trail/stale_loads.c', 'trail/unfairness.c', 'trail/untaken.c', 'trail/writers.c',
  'graph/aut.c', 'graph/dot.c',
  'result/abstracted.c', 'result/activities.c', 'result/advice.c', 'result/answers.c', 'result/audit.c',
  'result/checked.c', 'result/expected.c', 'result/sets.c', 'result/statistics.c', 'result/statistics_json.c', 'result/junit.c',
  'result/fairness.c', 'result/overview.c',
  'result/page.c', 'result/plan.c', 'result/progress.c', 'result/symmetry.c', 'result/unreached.c', 'result/unreached_text.c',
  'result/profile.c', 'result/properties.c', 'result/vacuous.c', 'result/verdict.c', 'result/weak_memory.c',
), page_text, include_directories: include, c_args: traced, dependencies: external, override_options: cold)
