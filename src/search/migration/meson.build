search_sources += files('copy.c', 'curve.c', 'drain.c', 'estimate.c', 'move.c', 'next_store.c', 'sample.c',
  'target.c', 'to_sorted.c', 'trials.c', 'trigger.c')
