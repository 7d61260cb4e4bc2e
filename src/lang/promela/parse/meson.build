lang_sources += files('binder.c', 'bound.c', 'check.c', 'decl.c', 'differs.c', 'evaluate.c', 'expr.c', 'expr_text.c', 'fairness.c', 'family.c', 'file.c',
  'find.c', 'habits.c', 'let.c', 'locals.c', 'lvalue.c', 'message.c', 'names.c', 'parser.c', 'primary.c', 'quantifier.c',
  'remark.c', 'report.c', 'resolve.c', 'shown.c', 'simple.c', 'spin_text.c', 'steps.c', 'stmt.c', 'suspect.c', 'type.c')
