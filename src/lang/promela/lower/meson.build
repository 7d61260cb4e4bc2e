lang_sources += files('assertions.c', 'c_frames.c', 'c_headers.c', 'c_initial.c', 'c_mentions.c', 'c_names.c', 'c_order.c', 'c_state.c', 'c_uses.c', 'c_words.c', 'claim.c', 'claim_selection.c', 'embedded.c', 'members.c', 'exclusive.c', 'expr.c', 'fold.c', 'formula.c', 'hidden.c', 'labels.c', 'lower.c', 'message.c', 'print.c', 'process.c', 'remote.c', 'scan.c', 'step.c',
  'forms.c', 'initially.c', 'preemption.c', 'shared.c',
  'synthetic.c', 'trace.c', 'variables.c')
