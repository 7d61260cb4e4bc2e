search_sources += files('distinct.c', 'due.c', 'graft.c', 'keep.c', 'late.c', 'once.c', 'unfired.c', 'when.c')
