lang_sources += files('channels.c', 'declarations.c', 'expand.c', 'expressions.c', 'formulas.c', 'names.c',
  'processes.c', 'statements.c', 'writer.c')
