search_sources += files(
  'fairness.c', 'ndfs.c', 'owcty.c', 'region.c', 'round_robin.c', 'scc.c', 'terminal.c',
)
