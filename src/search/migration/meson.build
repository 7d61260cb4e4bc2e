search_sources += files('copy.c', 'curve.c', 'drain.c', 'estimate.c', 'install.c', 'move.c', 'next_store.c', 'sample.c',
  'to_sorted.c', 'trials.c', 'trigger.c')
