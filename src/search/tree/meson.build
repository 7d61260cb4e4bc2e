search_sources += files('distinct.c', 'due.c', 'graft.c', 'keep.c', 'late.c', 'once.c', 'path.c', 'prune.c', 'unfired.c', 'when.c')
