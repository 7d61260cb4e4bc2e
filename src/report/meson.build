page_text = custom_target('page_text', input: ['../native/embed.py', 'page.html'], output: 'page_text.c',
  command: [python, '@INPUT0@', 'page_text', '@INPUT1@', '@OUTPUT@', 'report/page.h'])
report_lib = static_library('report',
  files('aut.c', 'checked.c', 'cycle.c', 'diagnostics.c', 'dot.c', 'figures.c', 'json.c', 'number.c', 'outfile.c', 'page.c', 'progress.c', 'run_json.c', 'sequence.c', 'sequence_text.c', 'sequence_svg.c',
    'figures_json.c', 'inside.c', 'steps.c', 'trailfile.c', 'trailhead.c', 'unreached.c', 'value.c', 'verdict.c', 'why.c', 'chart.c',
    'advice.c', 'json_read.c', 'junit.c', 'plan.c', 'propositions.c', 'table.c'),
  page_text, include_directories: include, c_args: traced, dependencies: external, override_options: cold)
