store_sources += files('cleary.c', 'grow.c', 'settle.c')
