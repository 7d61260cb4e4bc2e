lang_sources += files('language.c')
