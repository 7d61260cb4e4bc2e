lang_sources += files('language.c', 'mutate.c', 'promela.c', 'shown_names.c')
foreach room : ['expand', 'flow', 'index', 'lower', 'parse', 'text']
  subdir(room)
endforeach
