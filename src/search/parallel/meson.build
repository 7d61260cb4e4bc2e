search_sources += files('caching.c', 'statistics.c', 'parent_log.c', 'locality.c', 'owcty.c',
  'pace.c', 'parallel.c', 'partition.c', 'round.c', 'saved.c', 'team.c', 'trace.c', 'waiting.c',
  'wire.c')
