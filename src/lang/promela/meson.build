lang_sources += files('language.c', 'mutate.c', 'mutate_operators.c', 'promela.c', 'varied.c')
foreach room : ['flow', 'index', 'lower', 'parse', 'text']
  subdir(room)
endforeach
