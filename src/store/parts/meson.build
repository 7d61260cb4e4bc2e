store_sources += files(
  'cut.c', 'halves.c', 'nodes.c', 'parts.c', 'relative.c', 'boundaries.c', 'tuples.c',
  'vary.c', 'work.c')
