store_sources += files('form.c')
