lang_sources += files('declare.c', 'units.c', 'uses.c')
