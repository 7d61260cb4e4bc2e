lang_sources += files('acceptance.c', 'claim.c', 'condition.c', 'dve.c', 'handshake.c', 'lexer.c', 'lower.c', 'lower_decl.c', 'lower_expr.c',
  'lower_process.c', 'lower_sync.c', 'mutate.c', 'names.c', 'parse_decl.c', 'parse_expr.c', 'parse_file.c',
  'parse_process.c', 'parser.c')
