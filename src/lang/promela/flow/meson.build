lang_sources += files('build.c', 'edges.c', 'labels.c', 'link.c')
