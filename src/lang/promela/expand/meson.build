lang_sources += files('channels.c', 'declarations.c', 'expand.c', 'expressions.c', 'fairness.c', 'formulas.c',
  'names.c', 'premises.c', 'processes.c', 'statements.c', 'steps.c', 'writer.c')
