search_sources += files('each.c', 'errors.c', 'lasso.c', 'parents.c', 'trail.c', 'walk.c', 'paths.c')
