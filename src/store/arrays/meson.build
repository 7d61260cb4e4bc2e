store_sources += files('save.c', 'segments.c', 'vacant.c', 'vectors.c')
