search_sources += files(
  'apply.c', 'choose.c', 'covering.c', 'reduce.c', 'reducer.c',
  'commute/edge_lean.c', 'commute/sleep.c', 'commute/tnf.c',
  'por/accord.c', 'por/choice_cache.c', 'por/coarse_sets.c', 'por/conflict.c', 'por/cost_model.c',
  'por/dependencies.c', 'por/fair_steps.c',
  'por/guard_cache.c', 'por/guard_effects.c', 'por/local_steps.c', 'por/por.c',
  'por/process_view.c', 'por/relations.c', 'por/stubborn.c',
  'proviso/queue_proviso.c', 'proviso/stack_proviso.c', 'proviso/tentative.c',
)
