search_sources += files('drain.c', 'move.c', 'next_store.c', 'old_copy.c', 'sample.c', 'target.c', 'to_sorted.c',
  'trigger.c')
