search_sources += files('buckets.c', 'heap.c', 'rebuilt.c', 'tdtree.c')
