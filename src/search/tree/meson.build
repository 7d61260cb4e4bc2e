search_sources += files('buckets.c', 'chain.c', 'distinct.c', 'due.c', 'graft.c', 'heap.c', 'keep.c', 'late.c', 'once.c', 'rebuilt.c', 'tdtree.c', 'unfired.c', 'when.c')
