store_sources += files('encoded.c', 'save.c', 'segments.c', 'vacant.c', 'vectors.c')
