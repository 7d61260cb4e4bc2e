search_sources += files('around.c', 'each.c', 'errors.c', 'lasso.c', 'nearest.c', 'parents.c', 'shorten.c', 'slice.c', 'trail.c', 'walk.c', 'paths.c')
