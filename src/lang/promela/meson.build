lang_sources += files('language.c', 'mutate.c', 'promela.c')
foreach room : ['expand', 'flow', 'index', 'lower', 'parse', 'text']
  subdir(room)
endforeach
