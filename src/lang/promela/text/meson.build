lang_sources += files('condition.c', 'definitions.c', 'directive.c', 'lexer.c', 'macro.c', 'macros.c', 'pool.c', 'preprocess.c',
  'origin.c', 'stream.c', 'words.c')
