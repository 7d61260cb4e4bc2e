search_sources += files('buckets.c', 'heap.c', 'path_log.c', 'rebuilt.c', 'tdtree.c')
