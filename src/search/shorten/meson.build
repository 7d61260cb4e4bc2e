search_sources += files('around.c', 'nearest.c', 'shorten.c', 'slice.c')
