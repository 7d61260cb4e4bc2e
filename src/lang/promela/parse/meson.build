lang_sources += files('binder.c', 'bound.c', 'evaluate.c', 'family.c', 'let.c', 'quantifier.c',
  'check.c', 'decl.c', 'differs.c', 'expr.c', 'expr_text.c', 'file.c', 'habits.c', 'locals.c', 'message.c', 'names.c', 'parser.c', 'primary.c',
  'lvalue.c',
  'remark.c', 'report.c', 'resolve.c', 'shown.c', 'simple.c', 'spin_text.c', 'stmt.c', 'suspect.c', 'type.c')
