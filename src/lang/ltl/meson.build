lang_sources += files('acceptance.c', 'alternating.c', 'buchi.c', 'clean.c', 'claim.c', 'components.c', 'core.c', 'degeneralise.c',
  'format.c', 'format_hoa.c', 'generalised.c', 'hoa.c', 'hoa_token.c', 'kind.c',
  'label.c', 'lexer.c', 'mistakes.c', 'on_lasso.c', 'parse.c', 'premises.c', 'profiles.c', 'remove_fin.c',
  'rewrite.c', 'short_circuit.c', 'simulation.c', 'stutter.c', 'translate.c')
