store_sources += files('index.c', 'place.c')
