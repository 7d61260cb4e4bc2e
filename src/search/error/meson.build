search_sources += files('around.c', 'errors.c', 'lasso.c', 'nearest.c', 'parents.c', 'shorten.c', 'slice.c', 'trail.c', 'walk.c', 'ways.c')
