store_sources += files(
  'cut.c', 'halves.c', 'nodes.c', 'parts.c', 'relative.c', 'seams.c', 'tuples.c',
  'vary.c', 'work.c')
