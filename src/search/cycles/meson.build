search_sources += files(
  'arc_graph.c', 'arc_log.c', 'elimination.c', 'fairness.c', 'goal_maps.c', 'ndfs.c', 'owcty.c', 'region.c',
  'round_robin.c', 'scc.c', 'terminal.c',
)
